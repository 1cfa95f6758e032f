//! A step's goals with their live state, and the list of common goals that writes their CEL.

use protocol::lesson::{Action, ActionStatus};
use serde::Serialize;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::fields::{Form, Kind, focus};
use crate::state::teach::goal_presets::{PRESETS, Preset};
use crate::ui::{icon, typed};

/// Renders the goals of the step with this index. `evaluated` is empty while the preview is behind the draft.
pub fn render(form: &Form, step: usize, evaluated: &[Action]) -> Html {
    let (t, list) = (form.t, format!("steps.{step}.goals"));
    let goal = |index: usize| {
        let (path, name) =
            (format!("{list}.{index}"), t.f("exercise.goal", &[("n", (index + 1).to_string())]));
        let (text, cel, live) = (format!("{path}.text"), format!("{path}.cel"), evaluated.get(index));
        html! {
            <li
                class="exercise-goal"
                data-met={live.map(|goal| (goal.status == ActionStatus::Met).to_string())}
            >
                <div class="field-row">
                    { form.text(&name, &text, Kind::Text) }
                    { form.remove(&name, move |form| form.exercise.remove(&path)) }
                </div>
                { form.text(t.s("exercise.parameter.cel"), &cel, Kind::Code) }
                { match live {
                    Some(goal) if goal.status == ActionStatus::Met => html! {
                        <p class="row ok">{ icon("check") }{ t.s("exercise.goal.met") }</p>
                    },
                    Some(goal) => html! {
                        <p class="ink2">{ t.s("exercise.goal.unmet") }{ " " }<code lang="en">{ &goal.error }</code></p>
                    },
                    None => html! { <p class="ink2">{ t.s("exercise.goal.waiting") }</p> },
                } }
            </li>
        }
    };
    let count = form.exercise.count(&list);
    html! {
        <>
            if count == 0 {
                <p class="ink2">{ t.s("exercise.goals.none") }</p>
            } else {
                <ol>{ for (0..count).map(goal) }</ol>
            }
            <Picker
                form={form.clone()}
                {step}
            />
        </>
    }
}

#[derive(Serialize)]
struct NewGoal {
    text: String,
    cel: String,
}

#[derive(Properties, PartialEq)]
struct Props {
    form: Form,
    step: usize,
}

#[component(Picker)]
fn picker(Props { form, step }: &Props) -> Html {
    let (t, step) = (form.t, *step);
    // The index of the chosen preset, and the values of its parameters.
    let chosen = use_state(|| None::<(usize, Vec<String>)>);
    use_effect_with(chosen.as_ref().map(|(index, _)| *index), |_| crate::dom::reveal("[data-do=add-goal]"));
    let setter = chosen.setter();
    let onchange = move |e: Event| {
        let id = e.target_unchecked_into::<HtmlSelectElement>().value();
        let examples =
            |index: usize| PRESETS[index].parameters.iter().map(|(_, example)| example.to_string()).collect();
        setter.set(PRESETS.iter().position(|preset| preset.id == id).map(|index| (index, examples(index))));
    };
    let current = chosen.as_ref().map_or("", |(index, _)| PRESETS[*index].id);
    let option = |id: &'static str, label: String| {
        html! {
            <option key={format!("{id}-{}", id == current)} value={id} selected={id == current}>
                { label }
            </option>
        }
    };
    let presets =
        PRESETS.iter().map(|preset| option(preset.id, t.f(&format!("exercise.preset.{}", preset.id), &[])));
    let options = std::iter::once(option("", t.s("exercise.goal.choose").into())).chain(presets);
    let details = (*chosen).clone().map(|(index, values)| {
        let preset = &PRESETS[index];
        let parameter = |(n, (name, _)): (usize, &(&'static str, &str))| {
            let (setter, all) = (chosen.setter(), values.clone());
            let oninput = move |e: InputEvent| {
                let mut values = all.clone();
                values[n] = typed(&e);
                setter.set(Some((index, values)));
            };
            html! {
                <label class="field">
                    <span>{ t.f(&format!("exercise.parameter.{name}"), &[]) }</span>
                    <input
                        class="mono"
                        data-parameter={*name}
                        spellcheck="false"
                        autocapitalize="off"
                        value={values[n].clone()}
                        {oninput}
                    />
                </label>
            }
        };
        let parameters: Html = preset.parameters.iter().enumerate().map(parameter).collect();
        let setter = chosen.setter();
        let add = move |form: &Form| {
            setter.set(None);
            add(form, step, preset, &values)
        };
        html! {
            <>
                <div class="field-row">{ parameters }</div>
                <div>{ form.button("add-goal", t.s("exercise.goal.add"), add) }</div>
            </>
        }
    });
    html! {
        <div class="goal-picker">
            <select class="pick" data-do="goal-kind" aria-label={t.s("exercise.goal.choose")} {onchange}>
                { for options }
            </select>
            { details }
        </div>
    }
}

/// Returns the draft with a new goal in the step of this index.
fn add(form: &Form, step: usize, preset: &Preset, values: &[String]) -> String {
    let values: Vec<String> = values.iter().map(|value| value.trim().to_owned()).collect();
    let arguments: Vec<_> =
        preset.parameters.iter().map(|(name, _)| *name).zip(values.iter().cloned()).collect();
    let text = form.t.f(&format!("exercise.preset.{}.text", preset.id), &arguments);
    let list = format!("steps.{step}.goals");
    focus(format!("[data-field='{list}.{}.text']", form.exercise.count(&list)));
    let draft = form.exercise.append(&list, &[NewGoal { text, cel: (preset.cel)(&values) }]);
    match preset.remember {
        Some(name) => {
            form.then(draft, |exercise| exercise.set(&format!("steps.{step}.remember.{name}"), name))
        }
        None => draft,
    }
}
