//! A step's keep conditions: whether each holds, what was lost, and the way back.

use i18n::lesson::Control;
use i18n::msg;
use protocol::lesson::{Keep, KeepStatus, Loss, Step};
use protocol::{Fault, Input};
use yew::prelude::*;

use super::actions::{Status, item};
use super::text::words;
use super::{Props, Render};
use crate::state::page::LessonIntent;

/// Renders the conditions. A guided step shows only those that are broken.
pub fn list(props: &Props, render: Render, step: &Step) -> Html {
    let (t, is_challenge) = (props.ui.t, step.is_challenge);
    let condition = |keep: &Keep| {
        let (status, detail) = match &keep.status {
            KeepStatus::Broken(loss) => (Status::Broken, self::loss(props, render, loss)),
            _ if !is_challenge => return None,
            KeepStatus::Holds => (Status::Holds, Html::default()),
            KeepStatus::Unknown => (
                Status::Unknown,
                html! { <p class="label">{ t.s(msg::LESSON_NOW) }{ " " }{ t.s(msg::LESSON_NOW_UNKNOWN) }</p> },
            ),
        };
        Some(item(t, status, html! { <>{ render(&keep.text) }{ detail }</> }))
    };
    let items: Vec<Html> = step.keep.iter().filter_map(condition).collect();
    let title = if is_challenge { msg::LESSON_KEEP } else { msg::LESSON_KEEP_NEEDED };
    let earliest = step.losses().min_by_key(|loss| (loss.before.event, loss.before.inputs));
    html! {
        <div class="keep" aria-live="polite">
            if !items.is_empty() {
                <h3 class="part-title">{ t.s(title) }</h3>
                <ul class="plain step-actions">{ items }</ul>
                { earliest.map(|loss| way_back(props, loss)) }
            }
        </div>
    }
}

fn loss(props: &Props, render: Render, loss: &Loss) -> Html {
    let t = props.ui.t;
    let input = match (&loss.inputs[..], &i18n::lesson::controls(t, &loss.inputs)[..]) {
        ([Input::TermLine { line, .. }], _) => Some(html! { <code lang="en">{ words(line) }</code> }),
        (_, []) => None,
        (_, [control]) => Some(control.path().into()),
        ([Input::Fault(Fault::Cut { .. } | Fault::Heal { .. }), ..], _) => {
            Some(t.s(msg::LESSON_KEEP_LINKS).into())
        }
        (_, controls) => Some(controls.iter().map(Control::path).collect::<Vec<_>>().join(", ").into()),
    };
    html! {
        <div class="reason miss" data-cell="loss">
            if !loss.what.is_empty() { <p>{ render(&loss.what) }</p> }
            if let Some(input) = input { <p>{ t.s(msg::LESSON_KEEP_SINCE) }{ " " }{ input }</p> }
        </div>
    }
}

fn way_back(props: &Props, loss: &Loss) -> Html {
    let label = match loss.inputs.first() {
        Some(Input::TermLine { .. }) => msg::LESSON_KEEP_BACK_COMMAND,
        Some(_) => msg::LESSON_KEEP_BACK_INPUT,
        None => msg::LESSON_KEEP_BACK,
    };
    let onclick = props.ui.on(LessonIntent::GoBack(loss.before));
    html! { <button class="button primary" data-do="go-back" {onclick}>{ props.ui.t.s(label) }</button> }
}
