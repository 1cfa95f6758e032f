//! Finds the texts that the exercise editor wrote for the author to replace.

use crate::format::diagnostics::{Diagnostics, Node, Rules, to_value};
use protocol::teach::{Problem, ProblemKind};
use serde_json::Value;

/// Those texts in every language, one a line. The engine does not contain the locale files, so a test compares the two.
const PLACEHOLDERS: &str = include_str!("placeholders.txt");

/// Reports whether a text, or one of its translations, is a placeholder.
fn is_placeholder(text: &Value) -> bool {
    match text {
        Value::String(text) => PLACEHOLDERS.lines().any(|line| line == text.trim()),
        Value::Object(translations) => translations.values().any(is_placeholder),
        _ => false,
    }
}

/// Returns a problem for each step, action and goal whose `text` is a placeholder. The exercise need not be valid.
pub fn check(text: &str) -> Vec<Problem> {
    let is_readable = text.len() <= crate::format::MAX_FILE_SIZE;
    let json = is_readable.then(|| apimachinery::yaml::to_json_strict(text.as_bytes()).ok()).flatten();
    let Some(document) = json.as_ref().map(to_value) else { return Vec::new() };
    let problems = Diagnostics::new(text, Rules::Basic);
    for step in Node::root(&document, &problems).get("steps").items() {
        let parts = [step.get("actions").items(), step.get("goals").items(), vec![step]].concat();
        for text in parts.iter().map(|part| part.get("text")).filter(|text| is_placeholder(text.value)) {
            let message = "is still the editor's placeholder; replace it".to_owned();
            problems.add(&text.path, message, ProblemKind::Placeholder);
        }
    }
    problems.into_list()
}
