//! Says how far the learner has got, in the course and in assignments.

use i18n::{T, msg, say};
use yew::prelude::*;

use crate::state::learn::course::Standing;
use crate::ui::{Icon, icon};

/// Counts the finished exercises.
pub fn finished(t: T, standings: &[Standing]) -> Html {
    let n = standings.iter().filter(|standing| **standing == Standing::Finished).count();
    html! {
        <span class="label" data-cell="finished">
            { say!(t, msg::COURSE_FINISHED, n, all = standings.len()) }
        </span>
    }
}

/// Says where an exercise resumes. That it is finished is said only to a screen reader, since a mark shows it.
pub fn status(t: T, standing: Option<Standing>) -> Option<Html> {
    let (class, text) = match standing? {
        Standing::Finished => ("visually-hidden", t.s(msg::LESSON_FINISHED).into()),
        Standing::Started { step, of } => {
            ("lesson-reached", say!(t, msg::LESSON_REACHED, all = of, n = step))
        }
        Standing::New => return None,
    };
    Some(html! { <>{ " " }<span {class}>{ text }</span></> })
}

/// Returns the `data-status` of an exercise, and the circle with its number or a check mark.
pub fn mark(number: usize, standing: Option<Standing>) -> (Option<&'static str>, Html) {
    let is_finished = standing == Some(Standing::Finished);
    let sign = if is_finished { icon(Icon::Check) } else { number.into() };
    (is_finished.then_some("met"), html! { <span class="task-mark" aria-hidden="true">{ sign }</span> })
}

/// Says how long an exercise takes, if its author has said so.
pub fn minutes(t: T, n: u16) -> Html {
    html! { if n > 0 { <span class="label">{ say!(t, msg::LESSON_MINUTES, n) }</span> } }
}
