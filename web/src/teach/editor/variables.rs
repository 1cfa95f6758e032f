//! The form's list of variables.

use i18n::{Msg, msg, say};
use yew::prelude::*;

use super::fields::{Form, Kind, focus};
use crate::state::teach::names::NewVariable;

/// Renders the variables, folded under their number.
pub fn render(form: &Form) -> Html {
    let (t, count) = (form.t, form.exercise.count("variables"));
    let names: Vec<_> = (0..count).map(|i| form.exercise.get(&format!("variables.{i}.name"))).collect();
    let variable = |(index, name): (usize, &String)| {
        let field = |name| format!("variables.{index}.{name}");
        let kind = Some(form.exercise.get(&field("kind"))).filter(|kind| !kind.is_empty());
        let (kind, usage) = (kind.unwrap_or("name".into()), format!("<<{name}>>"));
        let drawn = match kind.as_str() {
            "name" => Some(t.s(msg::VARIABLE_DRAWN_NAME)),
            "password" => Some(t.s(msg::VARIABLE_DRAWN_PASSWORD)),
            "choice" => Some(t.s(msg::VARIABLE_DRAWN_CHOICE)),
            _ => None,
        };
        html! {
            <li class="recorded-action">
                <div class="field-row">
                    { form.text(t.s(msg::VARIABLE_NAME), &field("name"), Kind::Code) }
                    { form.text(t.s(msg::VARIABLE_DEFAULT), &field("default"), Kind::Code) }
                    { form.remove(&usage, move |form| form.exercise.remove(&format!("variables.{index}"))) }
                </div>
                <p class="ink2"><code>{ usage }</code>{ " " }{ drawn }</p>
                if kind == "choice" {
                    { form.list(msg::EXERCISE_OPTION, &field("choices"), Kind::Code) }
                    <div>{ form.add("add-choice", t.s(msg::EXERCISE_OPTION_ADD), &field("choices")) }</div>
                }
            </li>
        }
    };
    let add = |(label, new): (Msg, NewVariable)| {
        form.button("add-variable", t.s(label), move |form| {
            focus(format!("[data-field='variables.{count}.default']"));
            form.exercise.append("variables", &[&new])
        })
    };
    html! {
        <details data-cell="variables">
            <summary>{ say!(t, msg::VARIABLE_TITLE, n = count) }</summary>
            <p class="ink2">{ t.s(msg::VARIABLE_HELP) }</p>
            <ol class="plain">{ for names.iter().enumerate().map(variable) }</ol>
            <div class="row wrap">{ for NewVariable::examples(&names).map(add) }</div>
        </details>
    }
}
