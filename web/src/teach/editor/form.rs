//! The form: the exercise's common fields, and one step at a time. Other fields are edited in the YAML.

use protocol::lesson::Action;
use protocol::{Profile, Topology};
use serde::Serialize;
use yew::prelude::*;

use super::fields::{Form, Kind, focus};
use super::recording::{Part, Recorder};
use super::{goals, variables};
use crate::state::view::ViewKind;

#[derive(Serialize)]
struct NewStep {
    text: &'static str,
}

#[derive(Serialize)]
struct NewQuestion {
    question: &'static str,
    options: [&'static str; 2],
    right: u32,
}

/// Renders the form with the step of this index. `goals` are that step's goals in the preview.
pub fn render(
    form: &Form,
    step: usize,
    select: &Callback<usize>,
    goals: &[Action],
    recorder: &Recorder,
) -> Html {
    let t = form.t;
    html! {
        <>
            if form.exercise.is_translated("title") {
                <p class="ink2">{ t.f("exercise.translated", &[("language", t.0.own_name().into())]) }</p>
            }
            <div
                class="field-row"
            >
                { form.text(t.s("exercise.title"), "title", Kind::Text) }
                { form.text(t.s("exercise.id"), "id", Kind::Code) }
            </div>
            { variables::render(form) }
            { cluster(form, recorder) }
            { step_tabs(form, step, select, recorder.active().is_some()) }
            if step < form.exercise.count("steps") { { step_fields(form, step, goals, recorder) } }
        </>
    }
}

fn numbers(values: impl IntoIterator<Item = usize>) -> Vec<(String, String)> {
    values.into_iter().map(|n| (n.to_string(), n.to_string())).collect()
}

fn cluster(form: &Form, recorder: &Recorder) -> Html {
    let t = form.t;
    let count = |label, path, values: &[usize]| {
        let default = vec![(String::new(), t.s("exercise.default").to_owned())];
        form.choice(t.s(label), path, [default, numbers(values.iter().copied())].concat())
    };
    let named = |field: &str, names: [&str; 2]| {
        let default = (String::new(), t.s("exercise.default").to_owned());
        let options = names.map(|name| (name.to_owned(), t.f(&format!("{field}.{name}"), &[])));
        let label = t.f(&format!("{field}.title"), &[]);
        form.choice(&label, &format!("world.{field}"), [default].into_iter().chain(options).collect())
    };
    html! {
        <details data-cell="setup">
            <summary>{ t.f("exercise.setup", &[("n", form.exercise.count("setup").to_string())]) }</summary>
            <div class="field-row">
                { count("exercise.members", "world.members", &[1, 3, 5]) }
                { count("exercise.apiservers", "world.apiservers", &[1, 2, 3]) }
                { count("exercise.nodes", "world.nodes", &[0, 1, 2, 3]) }
            </div>
            <div class="field-row">
                { named("profile", Profile::NAMES) }
                { named("topology", Topology::NAMES) }
            </div>
            <p class="ink2">{ t.s("exercise.setup.help") }</p>
            { moves(form, Part::Setup, recorder) }
        </details>
    }
}

fn moves(form: &Form, part: Part, recorder: &Recorder) -> Html {
    html! {
        <>
            { form.list("exercise.command", &part.path(), Kind::Code) }
            <div class="row wrap">
                { form.add("add-command", form.t.s("exercise.command.add"), &part.path()) }
                { recorder.controls(form.t, part) }
            </div>
        </>
    }
}

fn step_tabs(form: &Form, step: usize, select: &Callback<usize>, recording: bool) -> Html {
    let (t, count) = (form.t, form.exercise.count("steps"));
    let name = |index: usize| t.f("exercise.step", &[("n", (index + 1).to_string())]);
    let tab = |index: usize| {
        html! {
            <button
                class="tab"
                data-step={(index + 1).to_string()}
                aria-current={(index == step).then_some("step")}
                onclick={select.reform(move |_| index)}
            >
                { name(index) }
            </button>
        }
    };
    let select = select.clone();
    let add = move |form: &Form| {
        select.emit(count);
        focus(format!("[data-field='steps.{count}.text']"));
        form.exercise.append("steps", &[NewStep { text: t.s("exercise.step.text") }])
    };
    let remove = move |form: &Form| {
        form.then(form.exercise.remove(&format!("steps.{step}")), |exercise| {
            exercise.remove(&Part::Solution(step).path())
        })
    };
    html! {
        <fieldset class="step-tabs" disabled={recording} aria-label={t.s("exercise.steps")}>
            { for (0..count).map(tab) }
            <span class="row">
                { form.button("add-step", t.s("exercise.step.add"), add) }
                if count > 1 { { form.remove(&name(step), remove) } }
            </span>
        </fieldset>
    }
}

fn step_fields(form: &Form, step: usize, evaluated: &[Action], recorder: &Recorder) -> Html {
    let (t, path) = (form.t, |field: &str| format!("steps.{step}.{field}"));
    let views = ViewKind::ALL.map(|view| (view.id().to_owned(), t.s(view.key()).to_owned()));
    let views = [(String::new(), t.s("exercise.default").to_owned())].into_iter().chain(views).collect();
    html! {
        <>
            { form.text(t.s("exercise.text"), &path("text"), Kind::Text) }
            <h2>{ t.s("exercise.actions") }</h2>
            { actions(form, step, recorder) }
            <h2>{ t.s("exercise.goals") }</h2>
            { goals::render(form, step, evaluated) }
            <h2>{ t.s("lesson.solution") }</h2>
            { moves(form, Part::Solution(step), recorder) }
            <h2>{ t.s("exercise.hints") }</h2>
            { form.list("lesson.hint.name", &path("hints"), Kind::Text) }
            <div>{ form.add("add-hint", t.s("exercise.hint.add"), &path("hints")) }</div>
            <h2>{ t.s("exercise.question") }</h2>
            { question(form, path("predict")) }
            <h2>{ t.s("exercise.optional") }</h2>
            { form.text(t.s("exercise.step.title"), &path("title"), Kind::Optional) }
            { form.choice(t.s("exercise.view"), &path("stage.view"), views) }
            { form.text(t.s("exercise.after"), &path("after"), Kind::Optional) }
        </>
    }
}

/// Renders each action with its text. What it does is recorded, or written in the YAML.
fn actions(form: &Form, step: usize, recorder: &Recorder) -> Html {
    let (t, list) = (form.t, Part::Actions(step).path());
    let action =
        |index: usize| {
            let (name, path) = (t.say("exercise.action", &[("n", &(index + 1))]), format!("{list}.{index}"));
            let field = |name: &str| format!("{path}.{name}");
            let what = ["control", "find", "step", "wait", "goal"].into_iter().find_map(|kind| {
                Some(form.exercise.get(&field(kind)))
                    .filter(|yaml| !yaml.is_empty())
                    .map(|yaml| format!("{kind}: {yaml}"))
            });
            let (fails, removed) = (field("fails"), path.clone());
            let is_failing = form.exercise.get(&fails) == "true";
            let onchange = form.on(move |form, _: Event| {
                if is_failing { form.exercise.remove(&fails) } else { form.exercise.set(&fails, true) }
            });
            html! {
                <li class="recorded-action">
                    <div class="field-row">
                        { form.text(&name, &field("text"), Kind::Optional) }
                        { form.remove(&name, move |form| form.exercise.remove(&removed)) }
                    </div>
                    if let Some(what) = what {
                        <code class="area" lang="en">{ what }</code>
                    } else {
                        { form.text(t.s("exercise.type"), &field("run"), Kind::Code) }
                        <label class="row">
                            <input type="checkbox" checked={is_failing} {onchange} />
                            { t.s("exercise.fails") }
                        </label>
                    }
                </li>
            }
        };
    html! {
        <>
            <p class="ink2">{ t.s("exercise.actions.help") }</p>
            <ol class="plain">{ for (0..form.exercise.count(&list)).map(action) }</ol>
            <div class="row wrap">{ recorder.controls(t, Part::Actions(step)) }</div>
        </>
    }
}

fn question(form: &Form, path: String) -> Html {
    let t = form.t;
    let [question, options, right, why] =
        ["question", "options", "right", "why"].map(|field| format!("{path}.{field}"));
    if form.exercise.get(&path).is_empty() {
        let add = move |form: &Form| {
            focus(format!("[data-field='{question}']"));
            form.exercise.set(&path, NewQuestion { question: "", options: ["", ""], right: 1 })
        };
        return html! { <div>{ form.button("add-question", t.s("exercise.question.add"), add) }</div> };
    }
    html! {
        <>
            <div class="field-row">
                { form.text(t.s("exercise.question.text"), &question, Kind::Text) }
                { form.remove(t.s("exercise.question"), move |form| form.exercise.remove(&path)) }
            </div>
            { form.list("exercise.option", &options, Kind::Text) }
            <div>{ form.add("add-option", t.s("exercise.option.add"), &options) }</div>
            { form.choice(t.s("exercise.right"), &right, numbers(1..=form.exercise.count(&options))) }
            { form.text(t.s("exercise.why"), &why, Kind::Optional) }
        </>
    }
}
