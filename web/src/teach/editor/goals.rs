//! A step's goals with their live state, its keep conditions, and the list of common goals that writes their CEL.

use i18n::{Msg, msg, say};
use protocol::lesson::{Action, ActionKind, ActionStatus};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::fields::{Form, Kind, focus};
use crate::components::text_field::TextField;
use crate::state::teach::edits::{self, Document};
use crate::state::teach::goal_presets::{PRESETS, Parameter};
use crate::ui::{Icon, icon, typed};

/// Renders the goals of the step with this index. `evaluated` is empty while the preview is behind the draft.
pub fn render(form: &Form, step: usize, evaluated: &[Action]) -> Html {
    let (t, list) = (form.t, format!("steps.{step}.goals"));
    let (is_whole, own) = (form.exercise.get("challenge") == "true", format!("steps.{step}.challenge"));
    let is_challenge = is_whole || form.exercise.get(&own) == "true";
    let goal = |index: usize| {
        let (path, name) = (format!("{list}.{index}"), say!(t, msg::EXERCISE_GOAL, n = index + 1));
        let (text, cel, live) = (format!("{path}.text"), format!("{path}.cel"), evaluated.get(index));
        let (value, now) = (format!("{path}.enter"), format!("{path}.now"));
        let problems = form.problems(&path);
        html! {
            <li
                class="tile exercise-goal"
                data-met={live.map(|goal| (goal.status == ActionStatus::Met).to_string())}
            >
                <div class="field-row">
                    { form.text(&name, &text, Kind::Text) }
                    { form.remove(&name, move |form| form.exercise.remove(&path)) }
                </div>
                if form.exercise.is_scalar(&value) {
                    { form.text(t.s(msg::EXERCISE_GOAL_VALUE), &value, Kind::Code) }
                } else {
                    { form.text(t.s(msg::EXERCISE_PARAMETER_CEL), &cel, Kind::Code) }
                    if is_challenge { { form.text(t.s(msg::EXERCISE_GOAL_NOW), &now, Kind::Optional) } }
                }
                { match live {
                    Some(goal) if goal.status == ActionStatus::Met => html! {
                        <p class="row ok">{ icon(Icon::Check) }{ t.s(msg::EXERCISE_GOAL_MET) }</p>
                    },
                    Some(goal) if goal.kind == ActionKind::Enter && goal.error.is_empty() => html! {
                        <p class="ink2">{ t.s(msg::EXERCISE_GOAL_ENTERED) }</p>
                    },
                    Some(goal) => html! {
                        <p class="ink2">
                            { t.s(msg::EXERCISE_GOAL_UNMET) }
                            { " " }
                            <code lang="en">{ &goal.error }</code>
                        </p>
                    },
                    None => html! { <p class="ink2">{ t.s(msg::EXERCISE_GOAL_WAITING) }</p> },
                } }
                { problems }
            </li>
        }
    };
    let count = form.exercise.count(&list);
    html! {
        <>
            if count == 0 {
                <p class="ink2">{ t.s(msg::EXERCISE_GOALS_NONE) }</p>
            } else {
                <ol>{ for (0..count).map(goal) }</ol>
            }
            <Picker
                form={form.clone()}
                {step}
            />
            <div>{ append(form, "add-value", msg::EXERCISE_GOAL_VALUE_ADD, list.clone(), "enter") }</div>
            if !is_whole { { form.checkbox(t.s(msg::EXERCISE_CHALLENGE_STEP), &own) } }
        </>
    }
}

/// Renders the keep conditions of the step with this index. The preview shows whether they hold.
pub fn keep_conditions(form: &Form, step: usize) -> Html {
    let (t, list) = (form.t, format!("steps.{step}.keep"));
    let condition = |index: usize| {
        let (path, name) = (format!("{list}.{index}"), say!(t, msg::EXERCISE_KEEP, n = index + 1));
        let [text, cel, lost] = ["text", "cel", "lost"].map(|field| format!("{path}.{field}"));
        let problems = form.problems(&path);
        html! {
            <li class="tile exercise-goal">
                <div class="field-row">
                    { form.text(&name, &text, Kind::Text) }
                    { form.remove(&name, move |form| form.exercise.remove(&path)) }
                </div>
                { form.text(t.s(msg::EXERCISE_PARAMETER_CEL), &cel, Kind::Code) }
                { form.text(t.s(msg::EXERCISE_KEEP_LOST), &lost, Kind::Optional) }
                { problems }
            </li>
        }
    };
    html! {
        <>
            <p class="ink2">{ t.s(msg::EXERCISE_KEEP_HELP) }</p>
            <ol>{ for (0..form.exercise.count(&list)).map(condition) }</ol>
            <div>{ append(form, "add-keep", msg::EXERCISE_KEEP_ADD, list.clone(), "cel") }</div>
        </>
    }
}

/// Renders a button that appends an item to a list, with an empty text and an empty `expression`.
fn append(form: &Form, action: &'static str, label: Msg, list: String, expression: &'static str) -> Html {
    form.button(action, form.t.s(label), move |form| {
        let item = format!("{list}.{}", form.exercise.count(&list));
        focus(format!("[data-field='{item}.text']"));
        form.change(|draft| {
            ["text", expression].into_iter().for_each(|field| draft.set(&format!("{item}.{field}"), ""))
        })
    })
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
        let examples = |index: usize| {
            PRESETS[index].parameters.iter().map(|parameter| parameter.example.to_owned()).collect()
        };
        setter.set(PRESETS.iter().position(|preset| preset.id == id).map(|index| (index, examples(index))));
    };
    let current = chosen.as_ref().map_or("", |(index, _)| PRESETS[*index].id);
    let option = |id: &'static str, label: &str| {
        html! {
            <option key={format!("{id}-{}", id == current)} value={id} selected={id == current}>
                { label }
            </option>
        }
    };
    let presets = PRESETS.iter().map(|preset| option(preset.id, t.s(preset.label)));
    let options = std::iter::once(option("", t.s(msg::EXERCISE_GOAL_CHOOSE))).chain(presets);
    let details = (*chosen).clone().map(|(index, values)| {
        let preset = &PRESETS[index];
        let parameter = |(n, Parameter { name, label, choices, .. }): (usize, &Parameter)| {
            let (setter, all) = (chosen.setter(), values.clone());
            let set = Callback::from(move |value| {
                let mut values = all.clone();
                values[n] = value;
                setter.set(Some((index, values)));
            });
            html! {
                <label class="field" key={format!("{index}-{n}")}>
                    <span>{ t.s(*label) }</span>
                    if choices.is_empty() {
                        <TextField>
                            <input
                                class="mono"
                                data-parameter={*name}
                                value={values[n].clone()}
                                oninput={set.reform(|e: InputEvent| typed(&e))}
                            />
                        </TextField>
                    } else {
                        <select
                            autocomplete="off"
                            class="pick"
                            data-parameter={*name}
                            onchange={set.reform(|e: Event| e.target_unchecked_into::<HtmlSelectElement>().value())}
                        >
                            for (value, label) in choices.iter() {
                                <option value={*value} selected={*value == values[n]}>{ t.s(*label) }</option>
                            }
                        </select>
                    }
                </label>
            }
        };
        let parameters: Html = preset.parameters.iter().enumerate().map(parameter).collect();
        let setter = chosen.setter();
        let add = move |form: &Form| {
            setter.set(None);
            let list = format!("steps.{step}.goals");
            focus(format!("[data-field='{list}.{}.text']", form.exercise.count(&list)));
            form.change(|draft| edits::add_goal(draft, t, step, preset, &values))
        };
        html! {
            <>
                <div class="field-row">{ parameters }</div>
                <div>{ form.button("add-goal", t.s(msg::EXERCISE_GOAL_ADD), add) }</div>
            </>
        }
    });
    html! {
        <div class="goal-picker">
            <select
                autocomplete="off"
                class="pick"
                data-do="goal-kind"
                aria-label={t.s(msg::EXERCISE_GOAL_CHOOSE)}
                {onchange}
            >
                { for options }
            </select>
            { details }
        </div>
    }
}
