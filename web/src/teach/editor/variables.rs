//! The form's list of variables.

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
        html! {
            <li class="recorded-action">
                <div class="field-row">
                    { form.text(t.s("variable.name"), &field("name"), Kind::Code) }
                    { form.text(t.s("variable.default"), &field("default"), Kind::Code) }
                    { form.remove(&usage, move |form| form.exercise.remove(&format!("variables.{index}"))) }
                </div>
                <p class="ink2"><code>{ usage }</code>{ " " }{ t.get(&format!("variable.drawn.{kind}")) }</p>
                if kind == "choice" {
                    { form.list("exercise.option", &field("choices"), Kind::Code) }
                    <div>{ form.add("add-choice", t.s("exercise.option.add"), &field("choices")) }</div>
                }
            </li>
        }
    };
    let add = |new: NewVariable| {
        form.button("add-variable", &t.f(&format!("variable.add.{}", new.kind), &[]), move |form| {
            focus(format!("[data-field='variables.{count}.default']"));
            form.exercise.append("variables", &[&new])
        })
    };
    html! {
        <details data-cell="variables">
            <summary>{ t.say("variable.title", &[("n", &count)]) }</summary>
            <p class="ink2">{ t.s("variable.help") }</p>
            <ol class="plain">{ for names.iter().enumerate().map(variable) }</ol>
            <div class="row wrap">{ for NewVariable::examples(&names).map(add) }</div>
        </details>
    }
}
