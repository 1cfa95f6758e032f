//! Validates the draft after each change, checks it on request, and lists its problems by line.

use protocol::teach::{Job, JobResult, Problem, Warning};
use yew::prelude::*;

use crate::host::jobs::{self, JobError};
use crate::ui::icon;
use i18n::T;

/// How long a draft must stay unchanged before it is validated, in milliseconds.
const DELAY: u32 = 200;

/// The problems of a text. They are `None` while its job runs.
type Report = Option<(String, Option<Vec<Problem>>)>;

/// The errors and warnings of a draft; see [`use_problems`].
pub struct Problems {
    /// Plays the draft's solution.
    pub check: Callback<()>,
    /// One of `validating`, `invalid`, `valid`, `checking`, `passed` and `failed`.
    state: &'static str,
    valid: bool,
    list: Vec<Problem>,
}

/// Returns the problems that a job found, or why it did not finish.
pub fn found(outcome: Result<JobResult, JobError>) -> Vec<Problem> {
    let message = match outcome {
        Ok(JobResult::Parse(problems) | JobResult::Check(problems)) => return problems,
        Ok(JobResult::Solve(Err(reason))) | Err(JobError::Crashed(reason)) => reason,
        Ok(_) => return Vec::new(),
        Err(JobError::Timeout) => format!("did not finish within {} seconds", jobs::TIMEOUT),
    };
    vec![Problem { line: 0, path: String::new(), message, warning: None }]
}

/// Validates `text` in the background whenever it changes.
#[hook]
pub fn use_problems(text: &str) -> Problems {
    let (parsed, checked) = (use_state(Report::default), use_state(Report::default));
    let latest = use_mut_ref(String::new);
    latest.replace(text.to_owned());
    // Jobs can end in any order, so only the result for the latest text is kept.
    let run = move |job: Job, text: String, report: UseStateSetter<Report>| {
        let latest = latest.clone();
        jobs::run(&job, move |outcome| {
            let is_latest = *latest.borrow() == text;
            if is_latest {
                report.set(Some((text, Some(found(outcome)))));
            }
        });
    };
    use_effect_with(text.to_owned(), {
        let (parsed, checked, run) = (parsed.setter(), checked.setter(), run.clone());
        move |text| {
            checked.set(None);
            let text = text.clone();
            let timer =
                crate::host::timeout(DELAY, move || run(Job::Parse { exercise: text.clone() }, text, parsed));
            move || drop(timer)
        }
    });
    let current = |report: &Report| report.clone().filter(|(of, _)| of == text).map(|(_, problems)| problems);
    let errors = current(&parsed).flatten();
    let valid = errors.as_ref().is_some_and(Vec::is_empty);
    let (state, list) = match (current(&checked), errors) {
        (_, Some(errors)) if !valid => ("invalid", errors),
        (Some(Some(problems)), _) => (if problems.is_empty() { "passed" } else { "failed" }, problems),
        (Some(None), _) => ("checking", Vec::new()),
        (None, Some(_)) => ("valid", Vec::new()),
        // Keep the previous errors meanwhile, so that the list does not flicker.
        (None, None) => ("validating", (*parsed).clone().and_then(|(_, errors)| errors).unwrap_or_default()),
    };
    let (text, checked) = (text.to_owned(), checked.setter());
    let check = Callback::from(move |()| {
        checked.set(Some((text.clone(), None)));
        run(Job::Check { exercise: text.clone() }, text.clone(), checked.clone());
    });
    Problems { check, state, valid, list }
}

impl Problems {
    /// Reports whether the current text is known to be a valid exercise.
    pub fn is_valid(&self) -> bool {
        self.valid
    }

    /// Reports whether Check has found an error in the current text, such as a solution that does not work.
    pub fn failed_check(&self) -> bool {
        self.state == "failed" && self.list.iter().any(|problem| problem.warning.is_none())
    }

    /// Returns the errors that have a line number, without the warnings.
    pub fn errors(&self) -> Vec<Problem> {
        self.list.iter().filter(|problem| problem.warning.is_none() && problem.line > 0).cloned().collect()
    }

    /// Renders the problems. A click on a line number calls `go_to_line`.
    pub fn render(&self, t: T, go_to_line: &Callback<u32>) -> Html {
        let item = |problem: &Problem| {
            let line = problem.line;
            let english = html! { <span lang="en">{ &problem.message }</span> };
            html! {
                <li
                    data-line={line.to_string()}
                    class={if problem.warning.is_some() { "warn" } else { "bad" }}
                >
                    if line > 0 {
                        <button class="l" onclick={go_to_line.reform(move |_| line)}>
                            { t.f("exercise.line", &[("n", line.to_string())]) }
                        </button>
                    }
                    { " " }
                    <code
                        lang="en"
                    >
                        { &problem.path }
                    </code>
                    { " " }
                    { match problem.warning {
                        None => english,
                        Some(Warning::MetByDoingNothing) => t.s("exercise.warning.idle").into(),
                        Some(Warning::NoSolution) => t.s("exercise.warning.solution").into(),
                        Some(Warning::SetupFailed) => html! {
                            <>{ t.s("exercise.warning.setup") }{ " " }{ english }</>
                        },
                    } }
                </li>
            }
        };
        let status = t.f(&format!("exercise.state.{}", self.state), &[("n", self.list.len().to_string())]);
        html! {
            <div
                class="exercise-problems scroll"
                data-state={self.state}
                tabindex="0"
                role="group"
                aria-label={t.s("exercise.problems")}
            >
                <p class="row" role="status" aria-busy={(self.state == "validating").to_string()}>
                    if self.state == "passed" { { icon("check") } }
                    { status }
                </p>
                <ul>{ for self.list.iter().map(item) }</ul>
            </div>
        }
    }
}
