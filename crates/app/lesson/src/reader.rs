//! Reading a file's parts by their paths: every fault is noted with its line, and reading goes on.

use crate::markup::{Prose, Text};
use apimachinery::json::Json;
use cel::Program;
use std::cell::RefCell;
use trace::Stage;

/// Something wrong with a lesson's file.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line}: {}{}{what}", .path, if .path.is_empty() { "" } else { ": " })]
pub struct Fault {
    /// From 1; 0 where none can be named.
    pub line: u32,
    /// `steps[0].text.ko`; empty for the file.
    pub path: String,
    /// What is wrong with the part, to be read after its path.
    pub what: String,
}

/// Faults that are told of one file.
const MOST: usize = 100;

/// Where faults are noted.
pub struct Faults {
    list: RefCell<Vec<Fault>>,
    positions: Vec<apimachinery::yaml::Position>,
}

impl Faults {
    /// For a file's text, in whose lines the faults are placed.
    pub fn new(text: &str) -> Faults {
        let positions = apimachinery::yaml::positions(text.as_bytes()).unwrap_or_default();
        Faults { list: RefCell::default(), positions }
    }

    /// Notes what is wrong with the part at `path`, or that it is missing.
    pub fn note(&self, path: &str, what: impl Into<String>) {
        if self.list.borrow().len() >= MOST {
            return;
        }
        // A part that is not there has the line of what it would stand in.
        let mut at = path;
        let line = loop {
            if let Some(p) = self.positions.iter().find(|p| p.path == at) {
                break p.line;
            }
            match at.rfind(['.', '[']) {
                Some(cut) => at = &at[..cut],
                None => break self.positions.first().map_or(0, |p| p.line),
            }
        };
        self.list.borrow_mut().push(Fault { line, path: path.to_owned(), what: what.into() });
    }

    /// All that was noted, by line.
    pub fn into_list(self) -> Vec<Fault> {
        let mut list = self.list.into_inner();
        list.sort_by_key(|f| f.line);
        list
    }
}

/// A part of the file with its path.
#[derive(Clone)]
pub struct At<'a> {
    /// The part itself; null if it is missing.
    pub json: &'a Json,
    /// Where it stands: `steps[0].goals`.
    pub path: String,
    faults: &'a Faults,
}

const NOTHING: Json = Json::Null;

impl<'a> At<'a> {
    /// The whole file.
    pub fn root(json: &'a Json, faults: &'a Faults) -> At<'a> {
        At { json, path: String::new(), faults }
    }

    /// Notes what is wrong with this part.
    pub fn fault(&self, what: impl Into<String>) {
        self.faults.note(&self.path, what);
    }

    /// A field; a missing one is null.
    pub fn get(&self, name: &str) -> At<'a> {
        let path = if self.path.is_empty() { name.to_owned() } else { format!("{}.{name}", self.path) };
        At { json: self.json.get(name).unwrap_or(&NOTHING), path, faults: self.faults }
    }

    /// Whether the file does not have it.
    pub fn missing(&self) -> bool {
        self.json.is_null()
    }

    /// Every field must have one of these names.
    pub fn only(&self, names: &[&str]) {
        match self.json {
            Json::Obj(fields) => {
                for name in fields.keys().filter(|n| !names.contains(&n.as_str())) {
                    self.get(name).fault(format!("no such field; there are {}", names.join(", ")));
                }
            }
            Json::Null => self.fault("is missing"),
            other => self.fault(format!("must have fields, not be a {}", other.kind_name())),
        }
    }

    /// The elements of a list; none if it is missing.
    pub fn items(&self) -> Vec<At<'a>> {
        match self.json {
            Json::Arr(list) => {
                let at = |(i, json)| At { json, path: format!("{}[{i}]", self.path), faults: self.faults };
                list.iter().enumerate().map(at).collect()
            }
            Json::Null => Vec::new(),
            other => {
                self.fault(format!("must be a list, not a {}", other.kind_name()));
                Vec::new()
            }
        }
    }

    /// A text that may be missing.
    pub fn string(&self) -> String {
        match self.json {
            Json::Str(s) => s.clone(),
            Json::Null => String::new(),
            other => {
                self.fault(format!("must be a text, not a {}", other.kind_name()));
                String::new()
            }
        }
    }

    /// A text that must be there.
    pub fn needed(&self) -> String {
        let text = self.string();
        if text.is_empty() && matches!(self.json, Json::Null | Json::Str(_)) {
            self.fault("is missing");
        }
        text
    }

    /// A whole number within these bounds; the lower one if it is missing and `default` says so.
    pub fn number(&self, from: u64, to: u64, default: Option<u64>) -> u64 {
        let given = self.json.as_int().and_then(|i| u64::try_from(i).ok());
        match (given.filter(|n| (from..=to).contains(n)), default) {
            (Some(n), _) => n,
            (None, Some(n)) if self.missing() => n,
            _ => {
                self.fault(format!("must be a number from {from} to {to}"));
                from
            }
        }
    }

    /// True or false; `default` if it is missing.
    pub fn flag(&self, default: bool) -> bool {
        match self.json {
            Json::Bool(b) => *b,
            Json::Null => default,
            _ => {
                self.fault("must be true or false");
                default
            }
        }
    }

    /// One of these words, or nothing.
    pub fn word(&self, words: &[&str]) -> String {
        let word = self.string();
        if !word.is_empty() && !words.contains(&word.as_str()) {
            self.fault(format!("{word:?} is none of {}", words.join(", ")));
        }
        word
    }

    /// Reads an optional stage identifier.
    pub fn stage(&self) -> Option<Stage> {
        self.json.as_str().and_then(Stage::from_id).or_else(|| {
            // Reports anything but a missing value.
            self.word(&Stage::ALL.iter().map(|stage| stage.id()).collect::<Vec<_>>());
            None
        })
    }

    /// An expression.
    pub fn program(&self) -> Option<Program> {
        let source = self.needed();
        match Program::new(&source) {
            Ok(p) => {
                self.names(&p);
                Some(p)
            }
            Err(why) => {
                if !source.is_empty() {
                    self.fault(why);
                }
                None
            }
        }
    }

    /// Notes a name that means nothing.
    fn names(&self, program: &Program) {
        if let Some(name) = crate::goal_context::unknown(program) {
            self.fault(format!("there is nothing called {name}"));
        }
    }

    /// A text in all three languages; nothing if it is missing.
    pub fn text(&self) -> Option<Text> {
        if self.missing() {
            return None;
        }
        self.only(&["en", "ko", "ja"]);
        let prose = |lang: &str| {
            let at = self.get(lang);
            let prose = Prose::parse(&at.needed()).unwrap_or_else(|why| {
                at.fault(why);
                Prose::default()
            });
            prose.fills().for_each(|p| at.names(p));
            prose
        };
        Some(Text { en: prose("en"), ko: prose("ko"), ja: prose("ja") })
    }

    /// A text in all three languages that must be there.
    pub fn needed_text(&self) -> Text {
        self.text().unwrap_or_else(|| {
            self.fault("is missing");
            Text::default()
        })
    }
}
