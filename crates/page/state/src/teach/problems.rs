//! Decides what the exercise editor says about a draft.

use i18n::{Msg, T, msg, say, vars};
use protocol::teach::{JobResult, Problem, ProblemKind, Warning};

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
    vec![Problem::at_line(0, message)]
}

/// Returns the same as one text.
pub fn message(outcome: Result<JobResult, JobError>) -> String {
    found(outcome).into_iter().map(|problem| problem.message).collect()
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

/// The part of the form that a problem is shown at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    /// The index of its step, if it is in one.
    pub step: Option<usize>,
    /// Its path, such as `steps.1.goals.0`.
    pub anchor: String,
    /// Its name in the form, such as "Step 2 › Goal 1".
    pub label: String,
}

impl Place {
    /// Returns the place of a problem, or `None` if its field is only in the YAML.
    pub fn of(t: T, problem: &Problem) -> Option<Place> {
        let parts: Vec<&str> = problem.path.split(['.', '[', ']']).filter(|part| !part.is_empty()).collect();
        let index = |at: usize| parts.get(at)?.parse::<usize>().ok();
        let whole = |label| Some(Place { step: None, anchor: parts[0].into(), label: t.s(label).into() });
        let field = match *parts.first()? {
            "title" => return whole(msg::EXERCISE_TITLE),
            "id" => return whole(msg::EXERCISE_ID),
            "setup" => return whole(msg::EXERCISE_SETUP_NAME),
            "recap" => return whole(msg::LESSON_RECAP),
            "solution" => "solution",
            "steps" => parts.get(2).copied().unwrap_or("text"),
            _ => return None,
        };
        let step = index(1)?;
        let item = |name: Msg<vars::N>| index(3).map(|n| (format!("{field}.{n}"), say!(t, name, n = n + 1)));
        let single = |label| Some((field.to_owned(), t.s(label).to_owned()));
        let (anchor, label) = match field {
            "actions" => item(msg::EXERCISE_ACTION),
            "goals" => item(msg::EXERCISE_GOAL),
            "keep" => item(msg::EXERCISE_KEEP),
            "hints" => single(msg::EXERCISE_HINTS),
            "text" => single(msg::EXERCISE_TEXT),
            "solution" => single(msg::LESSON_SOLUTION),
            "predict" => single(msg::EXERCISE_QUESTION),
            "title" => single(msg::EXERCISE_STEP_TITLE),
            "stage" => single(msg::EXERCISE_VIEW),
            "after" => single(msg::EXERCISE_AFTER),
            _ => None,
        }?;
        let label = format!("{} › {label}", say!(t, msg::EXERCISE_STEP, n = step + 1));
        Some(Place { step: Some(step), anchor: format!("steps.{step}.{anchor}"), label })
    }
}

/// Returns what the form says of a problem: a sentence, and a detail in English. Either can be empty.
pub fn describe(t: T, problem: &Problem) -> (String, &str) {
    let (sentence, detail) = match &problem.kind {
        ProblemKind::Other => return (String::new(), &problem.message),
        ProblemKind::Missing => (msg::EXERCISE_PROBLEM_MISSING, ""),
        ProblemKind::NoSolution => (msg::EXERCISE_PROBLEM_SOLUTION, ""),
        ProblemKind::Unmet(found) => (msg::EXERCISE_PROBLEM_UNMET, found.as_str()),
        ProblemKind::Broken => (msg::EXERCISE_PROBLEM_BROKEN, ""),
        ProblemKind::NoAnswer => (msg::EXERCISE_PROBLEM_ANSWER, ""),
        ProblemKind::CommandFailed(output) => (msg::EXERCISE_PROBLEM_FAILED, output.as_str()),
        ProblemKind::CommandSucceeded => (msg::EXERCISE_PROBLEM_SUCCEEDED, ""),
        ProblemKind::OtherFailure(output) => (msg::EXERCISE_PROBLEM_OTHER_FAILURE, output.as_str()),
        ProblemKind::OtherCode(Some(code), output) => {
            return (say!(t, msg::EXERCISE_PROBLEM_OTHER_CODE, code), output);
        }
        ProblemKind::OtherCode(None, output) => (msg::EXERCISE_PROBLEM_NO_CODE, output.as_str()),
        ProblemKind::Placeholder => (msg::EXERCISE_PROBLEM_PLACEHOLDER, ""),
        ProblemKind::NeedsHaste => (msg::EXERCISE_PROBLEM_HASTE, ""),
        ProblemKind::Warning(Warning::MetByDoingNothing) => (msg::EXERCISE_WARNING_IDLE, ""),
        ProblemKind::Warning(Warning::SolutionHidden) => (msg::EXERCISE_WARNING_SOLUTION, ""),
        ProblemKind::Warning(Warning::SameSolution) => (msg::EXERCISE_WARNING_VARIABLES, ""),
        ProblemKind::Warning(Warning::MetByEcho) => (msg::EXERCISE_WARNING_ECHO, ""),
        ProblemKind::Warning(Warning::MetByAnyError(code)) => {
            (msg::EXERCISE_WARNING_ANY_ERROR, code.as_str())
        }
        ProblemKind::Warning(Warning::SetupFailed) => (msg::EXERCISE_WARNING_SETUP, problem.message.as_str()),
    };
    (t.s(sentence).into(), detail)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_place_has_the_words_and_numbers_of_the_form() {
        let place = |path: &str| {
            let place =
                Place::of(T::default(), &Problem { path: path.into(), ..Problem::at_line(1, String::new()) });
            place.map(|place| format!("{} at {}", place.label, place.anchor)).unwrap_or_default()
        };
        assert_eq!(
            ["steps[1].goals[0].cel", "solution[2][0]", "steps[0]", "title.ko", "also[0]", ""].map(place),
            [
                "Step 2 › Goal 1 at steps.1.goals.0",
                "Step 3 › Solution at steps.2.solution",
                "Step 1 › Instructions at steps.0.text",
                "Title at title",
                "",
                ""
            ]
        );
    }

    #[test]
    fn an_empty_field_is_an_error_only_after_check() {
        let missing = Problem {
            line: 9,
            path: "steps[0].hints[1]".into(),
            message: String::new(),
            kind: ProblemKind::Missing,
        };
        let parsed = Some(("draft".to_owned(), Some(vec![missing.clone()])));
        let assess = |checked, empty| assess("draft", &parsed, checked, |path| path == empty);
        assert_eq!(assess(&None, "steps.0.hints.1"), (State::Incomplete, Vec::new()));
        assert_eq!(assess(&None, "title"), (State::Invalid, vec![missing.clone()]));
        assert_eq!(assess(&parsed, "steps.0.hints.1"), (State::Invalid, vec![missing]));
    }
}
