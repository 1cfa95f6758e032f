//! Reads a YAML file, and collects its problems with their lines.

use apimachinery::json::Json;
use protocol::teach::{Problem, ProblemKind, Warning};
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::cell::RefCell;

/// The requirements that a lesson file must meet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rules {
    /// Only an ID, a title and steps are required, in any one language.
    Basic,
    /// For built-in lessons: three languages, titles, hints, solutions, evidence, and work for the learner.
    Strict,
}

const MAX_DIAGNOSTICS: usize = 100;

/// Collects the diagnostics of one file.
pub struct Diagnostics {
    list: RefCell<Vec<Problem>>,
    rules: Rules,
    positions: Vec<apimachinery::yaml::Position>,
}

impl Diagnostics {
    /// Indexes `text` so that paths can be mapped to lines.
    pub fn new(text: &str, rules: Rules) -> Diagnostics {
        let positions = apimachinery::yaml::positions(text.as_bytes()).unwrap_or_default();
        Diagnostics { list: RefCell::default(), rules, positions }
    }

    /// Reports a problem at `path`.
    pub fn report(&self, path: &str, message: impl Into<String>) {
        self.add(path, message.into(), ProblemKind::Other);
    }

    /// Reports something at `path` that does not make the file invalid.
    pub fn warn(&self, path: &str, warning: Warning, message: impl Into<String>) {
        self.add(path, message.into(), ProblemKind::Warning(warning));
    }

    /// Reports a problem of any kind at `path`.
    pub fn add(&self, path: &str, message: String, kind: ProblemKind) {
        if self.list.borrow().len() >= MAX_DIAGNOSTICS {
            return;
        }
        // A missing field uses the line of its nearest ancestor.
        let mut prefix = path;
        let line = loop {
            if let Some(p) = self.positions.iter().find(|p| p.path == prefix) {
                break p.line;
            }
            match prefix.rfind(['.', '[']) {
                Some(cut) => prefix = &prefix[..cut],
                None => break self.positions.first().map_or(0, |p| p.line),
            }
        };
        let problem = Problem { line, path: path.to_owned(), message, kind };
        // The check plays a lesson several times.
        if !self.list.borrow().contains(&problem) {
            self.list.borrow_mut().push(problem);
        }
    }

    /// Reports whether the rules for built-in lessons apply.
    pub fn is_strict(&self) -> bool {
        self.rules == Rules::Strict
    }

    /// Reports whether anything but a warning has been reported.
    pub fn has_errors(&self) -> bool {
        self.list.borrow().iter().any(|problem| !problem.is_warning())
    }

    /// Returns the diagnostics, sorted by line.
    pub fn into_list(self) -> Vec<Problem> {
        let mut list = self.list.into_inner();
        list.sort_by_key(|f| f.line);
        list
    }
}

/// Converts what the YAML parser returns.
pub fn to_value(json: &Json) -> Value {
    match json {
        Json::Null => Value::Null,
        Json::Bool(value) => (*value).into(),
        Json::Int(number) => (*number).into(),
        Json::Float(number) => (*number).into(),
        Json::Str(text) => text.clone().into(),
        Json::Arr(items) => items.iter().map(to_value).collect(),
        Json::Obj(fields) => {
            let mut object = serde_json::Map::new();
            object.extend(fields.iter().map(|(name, value)| (name.clone(), to_value(value))));
            object.into()
        }
    }
}

/// A place in a document, at which a problem can be reported.
#[derive(Clone)]
pub struct Node<'a> {
    /// What is written there; null if it is missing.
    pub value: &'a Value,
    /// For example, `steps[0].goals`.
    pub path: String,
    diagnostics: &'a Diagnostics,
}

impl<'a> Node<'a> {
    pub fn root(value: &'a Value, diagnostics: &'a Diagnostics) -> Node<'a> {
        Node { value, path: String::new(), diagnostics }
    }

    /// Reads the value as a type of the format, or reports why it has another shape.
    pub fn read<T: DeserializeOwned>(&self) -> Option<T> {
        let is_known =
            |node: &Node| self.diagnostics.list.borrow().iter().any(|known| known.path == node.path);
        let report = |error: script::ShapeError| match (self.get(&error.path), error.message) {
            (node, _) if is_known(&node) => {}
            (node, Some(message)) => node.report(message),
            (node, None) => node.report_missing(),
        };
        script::read(self.value).map_err(|errors| errors.into_iter().for_each(report)).ok()
    }

    pub fn get(&self, field: &str) -> Node<'a> {
        let dot = if self.path.is_empty() || field.is_empty() || field.starts_with('[') { "" } else { "." };
        Node { value: &self.value[field], path: format!("{}{dot}{field}", self.path), ..*self }
    }

    /// Returns the items of a list. Anything else has none.
    pub fn items(&self) -> Vec<Node<'a>> {
        let item = |(index, value)| Node { value, path: format!("{}[{index}]", self.path), ..*self };
        self.value.as_array().into_iter().flatten().enumerate().map(item).collect()
    }

    /// Converts each item that was read from a list here, or the one value that stands for a list.
    pub fn convert<T, U>(&self, items: Vec<T>, mut convert: impl FnMut(T, &Node) -> Option<U>) -> Vec<U> {
        let nodes = if self.value.is_array() { self.items() } else { vec![self.clone()] };
        items.into_iter().zip(nodes).filter_map(|(item, node)| convert(item, &node)).collect()
    }

    pub fn is_missing(&self) -> bool {
        self.value.is_null() || self.value == ""
    }

    pub fn report(&self, message: impl Into<String>) {
        self.diagnostics.report(&self.path, message);
    }

    pub fn report_missing(&self) {
        self.diagnostics.add(&self.path, "is missing".to_owned(), ProblemKind::Missing);
    }

    /// Reports a problem with a field, unless the rule `holds`.
    pub fn require(&self, holds: bool, field: &str, message: &str) {
        if !holds {
            self.get(field).report(message);
        }
    }

    /// Reports each of these fields that is missing.
    pub fn require_fields(&self, fields: &[&str]) {
        fields
            .iter()
            .map(|field| self.get(field))
            .filter(Node::is_missing)
            .for_each(|node| node.report_missing());
    }

    pub fn require_one_of(&self, word: &str, words: &[&str]) {
        self.require(words.contains(&word), "", &format!("{word:?} is not one of {}", words.join(", ")));
    }

    /// Reports the fields of an object other than `names`.
    pub fn allow_fields(&self, names: &[&str]) {
        let fields = self.value.as_object().into_iter().flat_map(|fields| fields.keys());
        for name in fields.filter(|name| !names.contains(&name.as_str())) {
            self.get(name).report(format!("unknown field; expected one of {}", names.join(", ")));
        }
    }
}
