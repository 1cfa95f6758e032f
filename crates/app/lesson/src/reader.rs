//! Typed access to a lesson's YAML. On invalid input, accessors report a diagnostic and return a default, so
//! that one pass finds every problem.

use crate::markup::{Markup, Text};
use apimachinery::json::Json;
use cel::Program;
use std::cell::RefCell;
use trace::Stage;

/// A problem in a lesson file.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line}: {}{}{message}", .path, if .path.is_empty() { "" } else { ": " })]
pub struct Diagnostic {
    /// The line, counted from 1; 0 if unknown.
    pub line: u32,
    /// The field path, such as `steps[0].text.ko`; empty for the whole file.
    pub path: String,
    /// The description, which is printed after the path.
    pub message: String,
}

const MAX_DIAGNOSTICS: usize = 100;

/// Collects the diagnostics of one file.
pub struct Diagnostics {
    list: RefCell<Vec<Diagnostic>>,
    positions: Vec<apimachinery::yaml::Position>,
}

impl Diagnostics {
    /// Indexes `text` so that paths can be mapped to lines.
    pub fn new(text: &str) -> Diagnostics {
        let positions = apimachinery::yaml::positions(text.as_bytes()).unwrap_or_default();
        Diagnostics { list: RefCell::default(), positions }
    }

    /// Reports a problem at `path`.
    pub fn report(&self, path: &str, message: impl Into<String>) {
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
        self.list.borrow_mut().push(Diagnostic { line, path: path.to_owned(), message: message.into() });
    }

    /// Returns the diagnostics, sorted by line.
    pub fn into_list(self) -> Vec<Diagnostic> {
        let mut list = self.list.into_inner();
        list.sort_by_key(|f| f.line);
        list
    }
}

/// A YAML node and its path.
#[derive(Clone)]
pub struct Node<'a> {
    /// The value; null if the node is missing.
    pub json: &'a Json,
    /// For example, `steps[0].goals`.
    pub path: String,
    diagnostics: &'a Diagnostics,
}

const NULL: Json = Json::Null;

impl<'a> Node<'a> {
    pub fn root(json: &'a Json, diagnostics: &'a Diagnostics) -> Node<'a> {
        Node { json, path: String::new(), diagnostics }
    }

    /// Reports a problem with this node.
    pub fn report(&self, message: impl Into<String>) {
        self.diagnostics.report(&self.path, message);
    }

    /// Returns a field, which is null if it is missing.
    pub fn get(&self, name: &str) -> Node<'a> {
        let path = if self.path.is_empty() { name.to_owned() } else { format!("{}.{name}", self.path) };
        Node { json: self.json.get(name).unwrap_or(&NULL), path, diagnostics: self.diagnostics }
    }

    pub fn is_missing(&self) -> bool {
        self.json.is_null()
    }

    /// Requires an object with no fields other than `names`.
    pub fn allow_fields(&self, names: &[&str]) {
        match self.json {
            Json::Obj(fields) => {
                for name in fields.keys().filter(|n| !names.contains(&n.as_str())) {
                    self.get(name).report(format!("unknown field; expected one of {}", names.join(", ")));
                }
            }
            Json::Null => self.report("is missing"),
            other => self.report(format!("must be an object, not a {}", other.kind_name())),
        }
    }

    /// Reads an optional list.
    pub fn items(&self) -> Vec<Node<'a>> {
        match self.json {
            Json::Arr(list) => {
                let node = |(i, json)| Node {
                    json,
                    path: format!("{}[{i}]", self.path),
                    diagnostics: self.diagnostics,
                };
                list.iter().enumerate().map(node).collect()
            }
            Json::Null => Vec::new(),
            other => {
                self.report(format!("must be a list, not a {}", other.kind_name()));
                Vec::new()
            }
        }
    }

    /// Reads an optional string.
    pub fn string(&self) -> String {
        match self.json {
            Json::Str(s) => s.clone(),
            Json::Null => String::new(),
            other => {
                self.report(format!("must be a string, not a {}", other.kind_name()));
                String::new()
            }
        }
    }

    /// Reads a non-empty string.
    pub fn required_string(&self) -> String {
        let text = self.string();
        if text.is_empty() && matches!(self.json, Json::Null | Json::Str(_)) {
            self.report("is missing");
        }
        text
    }

    /// Reads an integer in `from..=to`. It is required unless there is a `default`.
    pub fn number(&self, from: u64, to: u64, default: Option<u64>) -> u64 {
        let given = self.json.as_int().and_then(|i| u64::try_from(i).ok());
        match (given.filter(|n| (from..=to).contains(n)), default) {
            (Some(n), _) => n,
            (None, Some(n)) if self.is_missing() => n,
            _ => {
                self.report(format!("must be a number from {from} to {to}"));
                from
            }
        }
    }

    /// Reads an optional boolean.
    pub fn boolean(&self, default: bool) -> bool {
        match self.json {
            Json::Bool(b) => *b,
            Json::Null => default,
            _ => {
                self.report("must be true or false");
                default
            }
        }
    }

    /// Reads an optional string that must be one of `words`.
    pub fn one_of(&self, words: &[&str]) -> String {
        let word = self.string();
        if !word.is_empty() && !words.contains(&word.as_str()) {
            self.report(format!("{word:?} is not one of {}", words.join(", ")));
        }
        word
    }

    /// Reads an optional stage identifier.
    pub fn stage(&self) -> Option<Stage> {
        self.json.as_str().and_then(Stage::from_id).or_else(|| {
            // Reports anything but a missing value.
            self.one_of(&Stage::ALL.iter().map(|stage| stage.id()).collect::<Vec<_>>());
            None
        })
    }

    /// Reads a required CEL expression.
    pub fn program(&self) -> Option<Program> {
        let source = self.required_string();
        match Program::new(&source) {
            Ok(p) => {
                self.check_names(&p);
                Some(p)
            }
            Err(why) => {
                if !source.is_empty() {
                    self.report(why.to_string());
                }
                None
            }
        }
    }

    /// Reports an undefined name in `program`.
    fn check_names(&self, program: &Program) {
        if let Some(name) = crate::goal_context::undefined_name(program) {
            self.report(format!("undefined name: {name}"));
        }
    }

    /// Reads optional markup in all three languages.
    pub fn text(&self) -> Option<Text> {
        if self.is_missing() {
            return None;
        }
        self.allow_fields(&["en", "ko", "ja"]);
        let markup = |lang: &str| {
            let node = self.get(lang);
            let markup = Markup::parse(&node.required_string()).unwrap_or_else(|why| {
                node.report(why);
                Markup::default()
            });
            markup.placeholders().for_each(|p| node.check_names(p));
            markup
        };
        Some(Text { en: markup("en"), ko: markup("ko"), ja: markup("ja") })
    }

    /// Reads required markup in all three languages.
    pub fn required_text(&self) -> Text {
        self.text().unwrap_or_else(|| {
            self.report("is missing");
            Text::default()
        })
    }
}
