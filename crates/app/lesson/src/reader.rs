//! Typed access to a lesson's YAML. On invalid input, accessors report a diagnostic and return a default, so
//! that one pass finds every problem.

use crate::markup::{Markup, Template, Text};
use apimachinery::json::Json;
use cel::Program;
use protocol::teach::{Problem, ProblemKind, Warning};
use std::cell::RefCell;
use trace::{Phase, Pipeline, Stage};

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

    fn report_missing(&self) {
        self.diagnostics.add(&self.path, "is missing".to_owned(), ProblemKind::Missing);
    }

    /// Returns a field, which is null if it is missing.
    pub fn get(&self, name: &str) -> Node<'a> {
        let path = if self.path.is_empty() { name.to_owned() } else { format!("{}.{name}", self.path) };
        Node { json: self.json.get(name).unwrap_or(&NULL), path, diagnostics: self.diagnostics }
    }

    pub fn is_strict(&self) -> bool {
        self.diagnostics.is_strict()
    }

    /// Reports a missing value under the strict rules, and returns the node.
    pub fn required_if_strict(self) -> Node<'a> {
        if self.is_strict() && self.is_missing() {
            self.report_missing();
        }
        self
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
            Json::Null => self.report_missing(),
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
            self.report_missing();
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

    /// Reads an optional phase identifier.
    pub fn phase(&self) -> Option<Phase> {
        let mut phases =
            [Pipeline::Write.phases(), Pipeline::Read.phases(), Pipeline::Update.phases(), &[Phase::Client]]
                .concat();
        phases.sort();
        phases.dedup();
        phases.iter().copied().find(|phase| self.json.as_str() == Some(phase.id())).or_else(|| {
            // Reports anything but a missing value.
            self.one_of(&phases.iter().map(|phase| phase.id()).collect::<Vec<_>>());
            None
        })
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

    /// Reads an optional object of named CEL expressions.
    pub fn programs(&self) -> Vec<(String, Program)> {
        let names = self.json.as_obj().into_iter().flat_map(|fields| fields.keys());
        names.filter_map(|name| Some((name.clone(), self.get(name).program()?))).collect()
    }

    /// Reports an undefined name in `program`.
    fn check_names(&self, program: &Program) {
        if let Some(name) = crate::goal_names::undefined_name(program) {
            self.report(format!("undefined name: {name}"));
        }
    }

    fn markup(&self) -> Markup {
        // YAML reads an option such as `2` or `true` as another type.
        let source = match self.json {
            Json::Null | Json::Str(_) | Json::Arr(_) | Json::Obj(_) => self.required_string(),
            scalar => scalar.to_text(),
        };
        let markup = Markup::parse(&source).unwrap_or_else(|why| {
            self.report(why);
            Markup::default()
        });
        markup.placeholders().for_each(|p| self.check_names(p));
        markup
    }

    /// Reads an optional string or integer that may have placeholders.
    pub fn template(&self) -> Option<Template> {
        if self.is_missing() {
            return None;
        }
        let source = self.json.as_int().map_or_else(|| self.required_string(), |n| n.to_string());
        let template = Template::parse(&source).map_err(|why| self.report(why)).unwrap_or_default();
        template.placeholders().for_each(|p| self.check_names(p));
        Some(template)
    }

    /// Like [`Node::template`], but reports a missing value.
    pub fn required_template(&self) -> Template {
        self.template().unwrap_or_else(|| {
            self.report_missing();
            Template::default()
        })
    }

    /// Reads a list, or one value as a list of one.
    pub fn one_or_more(&self) -> Vec<Node<'a>> {
        if matches!(self.json, Json::Arr(all) if !all.is_empty()) { self.items() } else { vec![self.clone()] }
    }

    /// Reads the name of one of `choices`, if the node is not missing.
    pub fn choice<T: Copy>(&self, choices: &[T], name: impl Fn(T) -> &'static str) -> Option<T> {
        let word = self.one_of(&choices.iter().copied().map(&name).collect::<Vec<_>>());
        choices.iter().copied().find(|choice| name(*choice) == word)
    }

    /// Reads optional markup: a string, or one for each language. A missing language takes the first that is given.
    pub fn text(&self) -> Option<Text> {
        const LANGUAGES: [&str; 3] = ["en", "ko", "ja"];
        if self.is_missing() {
            return None;
        }
        let given = if self.json.as_obj().is_some() || self.is_strict() {
            self.allow_fields(&LANGUAGES);
            let node = |lang| Some(self.get(lang)).filter(|node| !node.is_missing() || self.is_strict());
            LANGUAGES.map(|lang| node(lang).map(|node| node.markup()))
        } else {
            [Some(self.markup()), None, None]
        };
        let fallback = given.iter().flatten().next().cloned()?;
        let [en, ko, ja] = given.map(|markup| markup.unwrap_or_else(|| fallback.clone()));
        Some(Text { en, ko, ja })
    }

    /// Reads required markup.
    pub fn required_text(&self) -> Text {
        self.text().unwrap_or_else(|| {
            self.report_missing();
            Text::default()
        })
    }
}
