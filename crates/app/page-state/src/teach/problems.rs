//! Decides what the exercise editor says about a draft.

use protocol::teach::{JobResult, Problem};

use super::JobError;

/// The problems of a text. They are `None` while its job runs.
pub type Report = Option<(String, Option<Vec<Problem>>)>;

/// How far a draft is known to work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// It has changed, and is being parsed.
    Validating,
    /// Its only errors are fields that have yet to be filled in.
    Incomplete,
    /// It has errors.
    Invalid,
    /// It has none, but has not been played.
    Valid,
    /// It is being played.
    Checking,
    /// It was played without a problem.
    Passed,
    /// It was played with errors or warnings.
    Failed,
}

impl State {
    /// Returns the name used in CSS.
    pub fn id(self) -> String {
        format!("{self:?}").to_lowercase()
    }
}

/// Returns the problems that a job found, or why it did not finish.
pub fn found(outcome: Result<JobResult, JobError>) -> Vec<Problem> {
    let message = match outcome {
        Ok(JobResult::Parse(problems) | JobResult::Check(problems)) => return problems,
        Ok(JobResult::Solve(Err(reason)) | JobResult::Worksheet(Err(reason)))
        | Err(JobError::Crashed(reason)) => reason,
        Ok(_) => return Vec::new(),
        Err(JobError::Timeout { seconds }) => format!("did not finish within {seconds} seconds"),
    };
    vec![Problem { line: 0, path: String::new(), message, warning: None }]
}

/// Returns the state of `text` and the problems to list. Until it is checked, those of empty fields are left out;
/// `is_empty` gets the form's path of a field, such as `steps.0.text`.
pub fn assess(
    text: &str,
    parsed: &Report,
    checked: &Report,
    is_empty: impl Fn(&str) -> bool,
) -> (State, Vec<Problem>) {
    let current = |report: &Report| report.clone().filter(|(of, _)| of == text).map(|(_, problems)| problems);
    let is_filled = |problem: &Problem| !is_empty(&problem.path.replace('[', ".").replace(']', ""));
    match (current(checked), current(parsed).flatten()) {
        (checked, Some(mut errors)) if !errors.is_empty() => {
            errors.retain(|error| checked.is_some() || is_filled(error));
            (if errors.is_empty() { State::Incomplete } else { State::Invalid }, errors)
        }
        (Some(Some(problems)), _) => {
            (if problems.is_empty() { State::Passed } else { State::Failed }, problems)
        }
        (Some(None), _) => (State::Checking, Vec::new()),
        (None, Some(_)) => (State::Valid, Vec::new()),
        (None, None) => (State::Validating, Vec::new()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_empty_field_is_an_error_only_after_check() {
        let missing =
            Problem { line: 9, path: "steps[0].hints[1]".into(), message: String::new(), warning: None };
        let parsed = Some(("draft".to_owned(), Some(vec![missing.clone()])));
        let assess = |checked, empty| assess("draft", &parsed, checked, |path| path == empty);
        assert_eq!(assess(&None, "steps.0.hints.1"), (State::Incomplete, Vec::new()));
        assert_eq!(assess(&None, "title"), (State::Invalid, vec![missing.clone()]));
        assert_eq!(assess(&parsed, "steps.0.hints.1"), (State::Invalid, vec![missing]));
    }
}
