//! Validates the draft after each change, checks it on request, and shows its problems: in a list, and at their fields.

use std::rc::Rc;

use protocol::teach::{Job, Problem};
use yew::prelude::*;

use crate::host::{exercise::Exercise, jobs};
use crate::state::teach::problems::{Place, Report, State, assess, describe, found};
use crate::ui::{Icon, icon};
use i18n::{T, msg, say};

/// How long a draft must stay unchanged before it is validated, in milliseconds.
const DELAY: u32 = 200;

/// The errors and warnings of a draft; see [`use_problems`].
pub struct Problems {
    /// Plays the draft's solution.
    pub check: Callback<()>,
    state: State,
    valid: bool,
    list: Vec<Problem>,
}

/// The problems that have a place in the form, each with its [`Place::anchor`].
pub type Located = Rc<[(String, Problem)]>;

fn class(problem: &Problem) -> &'static str {
    if problem.is_warning() { "warn" } else { "bad" }
}

fn description(t: T, problem: &Problem) -> Html {
    let (sentence, detail) = describe(t, problem);
    html! { <>{ sentence }{ " " }<span lang="en">{ detail }</span></> }
}

/// Renders the problems of one part of the form.
pub fn at(t: T, all: &Located, anchor: &str) -> Html {
    html! {
        for (anchor, problem) in all.iter().filter(|(own, _)| own == anchor) {
            <p class={classes!("field-problem", class(problem))} data-problem={anchor.clone()} tabindex="-1">
                { description(t, problem) }
            </p>
        }
    }
}

/// Validates `text` in the background whenever it changes.
#[hook]
pub fn use_problems(text: &str, exercise: Option<&Exercise>) -> Problems {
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
    let valid = matches!(&*parsed, Some((of, Some(errors))) if of == text && errors.is_empty());
    let is_empty = |path: &str| exercise.is_some_and(|e| e.is_scalar(path) && e.get(path).is_empty());
    let ((state, list), shown) = (assess(text, &parsed, &checked, is_empty), use_mut_ref(Vec::new));
    // Keep the previous problems meanwhile, so that the list does not flicker.
    if state != State::Validating {
        shown.replace(list);
    }
    let list = shown.borrow().clone();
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
        self.state == State::Failed && self.list.iter().any(|problem| !problem.is_warning())
    }

    /// Returns the errors that have a line number, without the warnings.
    pub fn errors(&self) -> Vec<Problem> {
        self.list.iter().filter(|problem| !problem.is_warning() && problem.line > 0).cloned().collect()
    }

    /// Returns the problems for the form.
    pub fn located(&self, t: T) -> Located {
        self.list
            .iter()
            .filter_map(|problem| Some((Place::of(t, problem)?.anchor, problem.clone())))
            .collect()
    }

    /// Renders the list. Each problem links to its place in the form, and to its line.
    pub fn render(&self, t: T, go_to_place: &Callback<Place>, go_to_line: &Callback<u32>) -> Html {
        let item = |problem: &Problem| {
            let line = problem.line;
            html! {
                <li data-line={line.to_string()} class={class(problem)}>
                    if let Some(place) = Place::of(t, problem) {
                        <button
                            class="link"
                            data-do="go-to-problem"
                            onclick={go_to_place.reform({ let place = place.clone(); move |_| place.clone() })}
                        >
                            { &place.label }
                        </button>
                    } else {
                        <code lang="en">
                            { problem.path.split(['.', '[']).rfind(|part| !part.ends_with(']')) }
                        </code>
                    }
                    { " " }
                    { description(t, problem) }
                    { " " }
                    if line > 0 {
                        <button class="link" onclick={go_to_line.reform(move |_| line)}>
                            { say!(t, msg::EXERCISE_LINE, n = line) }
                        </button>
                    }
                </li>
            }
        };
        let status = match self.state {
            State::Validating => t.s(msg::EXERCISE_STATE_VALIDATING).into(),
            State::Incomplete => t.s(msg::EXERCISE_STATE_INCOMPLETE).into(),
            State::Invalid => say!(t, msg::EXERCISE_STATE_INVALID, n = self.list.len()),
            State::Valid => t.s(msg::EXERCISE_STATE_VALID).into(),
            State::Checking => t.s(msg::EXERCISE_STATE_CHECKING).into(),
            State::Passed => t.s(msg::EXERCISE_STATE_PASSED).into(),
            State::Failed => say!(t, msg::EXERCISE_STATE_FAILED, n = self.list.len()),
        };
        html! {
            <div
                class="exercise-problems scroll"
                data-state={self.state.id()}
                tabindex="0"
                role="group"
                aria-label={t.s(msg::EXERCISE_PROBLEMS)}
            >
                <p class="row" role="status" aria-busy={(self.state == State::Validating).to_string()}>
                    if self.state == State::Passed { { icon(Icon::Check) } }
                    { status }
                </p>
                <ul>{ for self.list.iter().map(item) }</ul>
            </div>
        }
    }
}
