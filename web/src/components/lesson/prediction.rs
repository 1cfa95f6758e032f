//! The multiple-choice question that a step asks before its command is run.

use protocol::lesson::{LessonAction, Predict};
use yew::prelude::*;

use super::{Render, send};
use crate::ui::icon;
use i18n::T;

/// Renders the question. The correct option is revealed only after the step's goals are met (`ran`).
pub fn prediction(t: T, render: Render, p: &Predict, step: u16, ran: bool) -> Html {
    let right = p.answer.is_some() && p.answer == p.right;
    html! {
        <fieldset class="predict">
            <legend>{ render(&p.question) }</legend>
            { for p.options.iter().enumerate().map(|(i, option)| {
                let n = i as u16 + 1;
                let chosen = p.answer == Some(n);
                let verdict = match p.right.filter(|_| ran) {
                    Some(right) if right == n => Some((t.s("lesson.right"), "ok")),
                    Some(_) if chosen => Some((t.s("lesson.wrong"), "bad")),
                    _ => None,
                };
                html! {
                    <button
                        type="button"
                        class={classes!("opt", chosen.then_some("on"), verdict.map(|v| v.1))}
                        aria-pressed={chosen.to_string()}
                        disabled={p.answer.is_some()}
                        data-option={n.to_string()}
                        onclick={send(LessonAction::Answer { step, option: n })}
                    >
                        <span>{ render(option) }</span>
                        if let Some((word, class)) = verdict {
                            <span class={classes!("lab", class)}>
                                { icon(if class == "ok" { "check" } else { "cross" }) }
                                { word }
                            </span>
                        }
                    </button>
                }
            }) }
            if p.answer.is_some() && !ran { <p class="lab" role="status">{ t.s("lesson.kept") }</p> }
            if p.answer.is_some() && ran && !p.why.is_empty() {
                <p class={if right { "why ok" } else { "why" }} role="status">{ render(&p.why) }</p>
            }
        </fieldset>
    }
}
