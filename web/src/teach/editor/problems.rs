//! Shows the problems of a draft: in a list, and at their fields.

use std::rc::Rc;

use protocol::teach::Problem;
use yew::prelude::*;

use crate::host::exercise::Exercise;
use crate::state::teach::editor::Editor;
use crate::state::teach::problems::{Place, State, assess, describe};
use crate::ui::{Icon, icon};
use i18n::{T, msg, say};

/// The errors and warnings of a draft; see [`use_problems`].
pub struct Problems {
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

/// Focuses the problem of a part of the form after the next render, and scrolls that part into view with it.
pub fn go_to(anchor: &str) {
    let problem = format!("[data-problem='{anchor}']");
    super::fields::focus(problem.clone());
    crate::host::timeout(0, move || {
        // The part is the list item that has the problem, or else the fields before it.
        crate::dom::reveal_in_pane(&format!("li:has(> {problem}), :has(+ {problem})"), 0);
        crate::dom::reveal_in_pane(&problem, 0);
    })
    .forget();
}

/// Returns what is known of `text`, which is parsed as `exercise`.
#[hook]
pub fn use_problems(editor: &Editor, text: &str, exercise: Option<&Exercise>) -> Problems {
    let valid = editor.valid_draft().is_some_and(|draft| draft.text == text);
    let is_empty = |path: &str| exercise.is_some_and(|e| e.is_scalar(path) && e.get(path).is_empty());
    let ((state, list), shown) =
        (assess(text, &editor.parsed, &editor.checked, is_empty), use_mut_ref(Vec::new));
    // Keep the previous problems meanwhile, so that the list does not flicker.
    if state != State::Validating {
        shown.replace(list);
    }
    let list = shown.borrow().clone();
    Problems { state, valid, list }
}

impl Problems {
    /// Reports whether the current text is known to be a valid exercise.
    pub fn is_valid(&self) -> bool {
        self.valid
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
