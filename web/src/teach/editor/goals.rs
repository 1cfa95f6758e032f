//! A step's goals with their live state, its keep conditions, and the list of common goals that writes their CEL.

use i18n::{Msg, T, msg, say};
use protocol::lesson::{Action, ActionKind, ActionStatus};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::fields::{Form, Kind, focus};
use crate::components::text_field::TextField;
use crate::effects::query::use_query;
use crate::state::teach::edits::{self, Document};
use crate::state::teach::goal_presets::{GoalForm, Offer, PRESETS, Parameter, Preset};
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
        let (problems, parameters) = (form.problems(&path), parameters(form, &path));
        html! {
            <li
                class="tile exercise-goal"
                data-met={live.map(|goal| (goal.status == ActionStatus::Met).to_string())}
            >
                <div class="field-row">
                    { form.text(&name, &text, Kind::Text) }
                    { form.remove(&name, move |form| form.exercise.remove(&path)) }
                </div>
                { parameters }
                { problems }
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
            <div class="row wrap">
                { append(form, "add-condition", msg::EXERCISE_GOAL_CEL_ADD, list.clone(), "cel") }
                { append(form, "add-value", msg::EXERCISE_GOAL_VALUE_ADD, list.clone(), "enter") }
            </div>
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
    let chosen = use_state(|| None::<&'static Preset>);
    let current = chosen.map_or("", |preset| preset.id);
    use_effect_with(current, |_| crate::dom::reveal("[data-do=add-goal]"));
    let setter = chosen.setter();
    let onchange = move |e: Event| {
        let id = e.target_unchecked_into::<HtmlSelectElement>().value();
        setter.set(PRESETS.iter().find(|preset| preset.id == id));
    };
    let presets = PRESETS.iter().map(|preset| (preset.id, preset.label));
    let add = chosen.map(|preset| {
        let setter = chosen.setter();
        form.button("add-goal", t.s(msg::EXERCISE_GOAL_ADD), move |form| {
            setter.set(None);
            let list = format!("steps.{step}.goals");
            let first =
                preset.parameters.first().map_or("text".into(), |first| format!("form.{}", first.name));
            focus(format!("[data-field='{list}.{}.{first}']", form.exercise.count(&list)));
            form.change(|draft| edits::add_goal(draft, t, step, preset))
        })
    });
    html! {
        <div class="goal-picker row wrap">
            <select
                autocomplete="off"
                class="pick"
                data-do="goal-kind"
                aria-label={t.s(msg::EXERCISE_GOAL_CHOOSE)}
                {onchange}
            >
                { options(t, std::iter::once(("", msg::EXERCISE_GOAL_CHOOSE)).chain(presets), current) }
            </select>
            { add }
        </div>
    }
}

/// Renders the options of a list. A browser ignores `selected` on one that was chosen before, so that one is replaced.
fn options(t: T, all: impl Iterator<Item = (&'static str, Msg)>, current: &str) -> Html {
    all.map(|(value, label)| {
        let selected = value == current;
        html! { <option key={format!("{value}-{selected}")} {value} {selected}>{ t.s(label) }</option> }
    })
    .collect()
}

#[derive(Properties, PartialEq)]
struct SuggestionsProps {
    id: String,
    goal: GoalForm,
    offer: Offer,
}

/// What the preview's cluster has for a field of a goal's form.
#[component(Suggestions)]
fn suggestions(SuggestionsProps { id, goal, offer }: &SuggestionsProps) -> Html {
    let keys = use_query(goal.query(*offer)).found();
    let values = keys.iter().flat_map(|keys| goal.suggestions(*offer, keys));
    html! {
        <datalist id={id.clone()}>
            for value in values { <option key={value} value={value.to_owned()} /> }
        </datalist>
    }
}

/// Renders the form of the goal at this path, if it has one.
fn parameters(form: &Form, goal: &str) -> Option<Html> {
    let (t, filled) = (form.t, edits::goal_form(&form.draft(), goal)?);
    let parameter = |(index, Parameter { name, label, offer, .. }): (usize, &Parameter)| {
        let (path, value) = (format!("{goal}.form.{name}"), filled.values[index].clone());
        let (goal, before) = (goal.to_owned(), filled.clone());
        let set = form.on(move |form, value: String| {
            form.change(|draft| edits::fill_goal(draft, t, &goal, before.clone(), index, value))
        });
        let list = format!("{path}.offers");
        let example = if let Offer::Example(example) = offer { Some(*example) } else { None };
        html! {
            <label class="field" key={*name}>
                <span>{ t.s(*label) }</span>
                if let Offer::Choices(choices) = offer {
                    <select
                        autocomplete="off"
                        class="pick"
                        data-field={path}
                        onchange={set.reform(|e: Event| e.target_unchecked_into::<HtmlSelectElement>().value())}
                    >
                        { options(t, choices.iter().copied(), &value) }
                    </select>
                } else {
                    <TextField>
                        <input
                            class="mono"
                            data-field={path}
                            list={example.is_none().then(|| list.clone())}
                            placeholder={example}
                            {value}
                            oninput={set.reform(|e: InputEvent| typed(&e))}
                        />
                    </TextField>
                    if form.has_preview { <Suggestions id={list} goal={filled.clone()} offer={*offer} /> }
                }
            </label>
        }
    };
    let fields: Html = filled.preset.parameters.iter().enumerate().map(parameter).collect();
    Some(html! {
        <div class="field-row goal-form" role="group" aria-label={t.s(filled.preset.label)}>{ fields }</div>
    })
}
