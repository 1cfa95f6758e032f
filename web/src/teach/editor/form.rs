//! The form: the exercise's common fields, and one step at a time. Other fields are edited in the YAML.

use i18n::{Msg, msg, say, terms};
use protocol::lesson::Action;
use protocol::{Profile, Topology, ViewKind};
use yew::prelude::*;

use super::fields::{Form, Kind, focus};
use super::recording::Recorder;
use super::{demonstration, goals, variables};
use crate::state::teach::edits::{self, Part};

/// Renders the form with the step of this index, or a list of all. `goals` are that step's goals in the preview.
pub fn render(
    form: &Form,
    step: Option<usize>,
    select: &Callback<Option<usize>>,
    goals: &[Action],
    recorder: &Recorder,
) -> Html {
    let t = form.t;
    html! {
        <>
            if form.exercise.is_translated("title") {
                <p class="ink2">{ say!(t, msg::EXERCISE_TRANSLATED, language = t.0.own_name()) }</p>
            }
            <div
                class="field-row"
            >
                { form.text(t.s(msg::EXERCISE_TITLE), "title", Kind::Text) }
                { form.text(t.s(msg::EXERCISE_ID), "id", Kind::Code) }
            </div>
            { form.problems("title") }
            { form.problems("id") }
            { variables::render(form) }
            { cluster(form, recorder) }
            { step_tabs(form, step, select, recorder.active().is_some()) }
            if let Some(step) = step.filter(|step| *step < form.exercise.count("steps")) {
                { step_fields(form, step, goals, recorder) }
            } else {
                { demonstration::outline(form, recorder) }
            }
            { recap(form) }
        </>
    }
}

fn recap(form: &Form) -> Html {
    let t = form.t;
    html! {
        <details data-cell="recap">
            <summary>{ t.s(msg::LESSON_RECAP) }</summary>
            { form.list(msg::EXERCISE_RECAP_POINT, "recap.points", Kind::Text) }
            { form.problems("recap") }
            if form.exercise.count("recap.points") < 3 {
                <div>{ form.add("add-point", t.s(msg::EXERCISE_RECAP_ADD), "recap.points") }</div>
            }
            <p
                class="ink2"
            >
                { t.s(msg::LESSON_RECAP_REAL) }
            </p>
            { form.list(msg::EXERCISE_COMMAND, "recap.commands", Kind::Code) }
            <div>{ form.add("add-recap-command", t.s(msg::EXERCISE_COMMAND_ADD), "recap.commands") }</div>
        </details>
    }
}

fn numbers(values: impl IntoIterator<Item = usize>) -> Vec<(String, String)> {
    values.into_iter().map(|n| (n.to_string(), n.to_string())).collect()
}

fn cluster(form: &Form, recorder: &Recorder) -> Html {
    let t = form.t;
    let count = |label, path, values: &[usize]| {
        let default = vec![(String::new(), t.s(msg::EXERCISE_DEFAULT).to_owned())];
        form.choice(t.s(label), path, [default, numbers(values.iter().copied())].concat())
    };
    let named = |field: &str, names: [&str; 2], (title, labels): (Msg, [Msg; 2])| {
        let default = (String::new(), t.s(msg::EXERCISE_DEFAULT).to_owned());
        let options = names.into_iter().zip(labels).map(|(name, label)| (name.into(), t.s(label).into()));
        form.choice(t.s(title), &format!("world.{field}"), [default].into_iter().chain(options).collect())
    };
    html! {
        <details data-cell="setup">
            <summary>{ say!(t, msg::EXERCISE_SETUP, n = form.exercise.count("setup")) }</summary>
            <div class="field-row">
                { count(msg::EXERCISE_MEMBERS, "world.members", &[1, 2, 3, 4, 5]) }
                { count(msg::EXERCISE_APISERVERS, "world.apiservers", &[1, 2, 3]) }
                { count(msg::EXERCISE_NODES, "world.nodes", &[0, 1, 2, 3]) }
            </div>
            <div class="field-row">
                { named("profile", Profile::NAMES, terms::PROFILES) }
                { named("topology", Topology::NAMES, terms::TOPOLOGIES) }
            </div>
            <p class="ink2">{ t.s(msg::EXERCISE_SETUP_HELP) }</p>
            { moves(form, Part::Setup, recorder) }
            { form.problems("setup") }
            { form.checkbox(t.s(msg::EXERCISE_CHALLENGE), "challenge") }
        </details>
    }
}

fn moves(form: &Form, part: Part, recorder: &Recorder) -> Html {
    let path = part.path(&form.draft());
    html! {
        <>
            { form.list(msg::EXERCISE_COMMAND, &path, Kind::Code) }
            <div class="row wrap">
                { form.add("add-command", form.t.s(msg::EXERCISE_COMMAND_ADD), &path) }
                { recorder.controls(form.t, part) }
            </div>
        </>
    }
}

fn step_tabs(form: &Form, step: Option<usize>, select: &Callback<Option<usize>>, recording: bool) -> Html {
    let (t, count) = (form.t, form.exercise.count("steps"));
    let name = |index: usize| say!(t, msg::EXERCISE_STEP, n = index + 1);
    let tab = |index: Option<usize>| {
        html! {
            <button
                data-step={index.map_or("all".into(), |index| (index + 1).to_string())}
                aria-current={(index == step).then_some("step")}
                onclick={select.reform(move |_| index)}
            >
                { index.map_or(t.s(msg::EXERCISE_STEPS_ALL).into(), name) }
            </button>
        }
    };
    let select = select.clone();
    let add = move |form: &Form| {
        select.emit(Some(count));
        focus(format!("[data-field='steps.{count}.text']"));
        form.change(|draft| edits::add_step(draft, t))
    };
    let remove =
        |step| form.remove(&name(step), move |form| form.change(|draft| edits::remove_step(draft, step)));
    html! {
        <fieldset class="step-tabs" disabled={recording} aria-label={t.s(msg::EXERCISE_STEPS)}>
            <div class="segmented">{ tab(None) }{ for (0..count).map(Some).map(tab) }</div>
            <span class="row">
                { form.button("add-step", t.s(msg::EXERCISE_STEP_ADD), add) }
                { step.filter(|_| count > 1).map(remove) }
            </span>
        </fieldset>
    }
}

fn step_fields(form: &Form, step: usize, evaluated: &[Action], recorder: &Recorder) -> Html {
    let (t, path) = (form.t, |field: &str| format!("steps.{step}.{field}"));
    let views = ViewKind::ALL.map(|view| (view.id().to_owned(), t.s(terms::view(view)).to_owned()));
    let views = [(String::new(), t.s(msg::EXERCISE_DEFAULT).to_owned())].into_iter().chain(views).collect();
    let has_actions = form.exercise.count(&path("actions")) > 0;
    html! {
        <>
            { form.text(t.s(msg::EXERCISE_TEXT), &path("text"), if has_actions { Kind::Optional } else { Kind::Text }) }
            { form.problems(&path("text")) }
            <h2>{ t.s(msg::EXERCISE_QUESTION) }</h2>
            { question(form, step) }
            { form.problems(&path("predict")) }
            <h2>{ t.s(msg::EXERCISE_ACTIONS) }</h2>
            { actions(form, step, recorder) }
            <h2>{ t.s(msg::EXERCISE_GOALS) }</h2>
            { goals::render(form, step, evaluated) }
            <h2>{ t.s(msg::LESSON_SOLUTION) }</h2>
            <p class="ink2">{ t.s(msg::EXERCISE_SOLUTION_HELP) }</p>
            { moves(form, Part::Solution(step), recorder) }
            { form.problems(&path("solution")) }
            <h2>{ t.s(msg::EXERCISE_HINTS) }</h2>
            { form.list(msg::LESSON_HINT_NAME, &path("hints"), Kind::Text) }
            { form.problems(&path("hints")) }
            <div>{ form.add("add-hint", t.s(msg::EXERCISE_HINT_ADD), &path("hints")) }</div>
            <h2>{ t.s(msg::LESSON_KEEP) }</h2>
            { goals::keep_conditions(form, step) }
            <h2>{ t.s(msg::EXERCISE_OPTIONAL) }</h2>
            { form.text(t.s(msg::EXERCISE_STEP_TITLE), &path("title"), Kind::Optional) }
            { form.problems(&path("title")) }
            { form.choice(t.s(msg::EXERCISE_VIEW), &path("stage.view"), views) }
            { form.problems(&path("stage")) }
            { form.text(t.s(msg::EXERCISE_AFTER), &path("after"), Kind::Optional) }
            { form.problems(&path("after")) }
        </>
    }
}

/// Renders each action with its text. What it does is recorded, or written in the YAML.
fn actions(form: &Form, step: usize, recorder: &Recorder) -> Html {
    let (t, list) = (form.t, format!("steps.{step}.actions"));
    let action = |index: usize| {
        let (name, path) = (say!(t, msg::EXERCISE_ACTION, n = index + 1), format!("{list}.{index}"));
        let field = |name: &str| format!("{path}.{name}");
        let what = ["control", "find", "step", "wait", "goal", "enter"].into_iter().find_map(|kind| {
            Some(form.exercise.get(&field(kind)))
                .filter(|yaml| !yaml.is_empty())
                .map(|yaml| format!("{kind}: {yaml}"))
        });
        let last = form.exercise.count(&field("requests")).checked_sub(1);
        let request = |name| last.map(|last| form.exercise.get(&field(&format!("requests.{last}.{name}"))));
        let judged = match ["verb", "target", "status"].map(request) {
            _ if form.exercise.is_scalar(&field("cel")) => String::new(),
            [Some(verb), Some(target), Some(status)] => {
                say!(
                    t,
                    msg::EXERCISE_JUDGED_REQUESTS,
                    request = format!("{verb} {target} {status}").trim_end()
                )
            }
            _ => t.s(msg::EXERCISE_JUDGED_TEXT).into(),
        };
        let removed = path.clone();
        html! {
            <li class="recorded-action">
                <div class="field-row">
                    { form.text(&name, &field("text"), Kind::Optional) }
                    { form.remove(&name, move |form| form.exercise.remove(&removed)) }
                </div>
                if let Some(what) = what {
                    <code class="area" lang="en">{ what }</code>
                } else {
                    { form.text(t.s(msg::EXERCISE_TYPE), &field("run"), Kind::Command) }
                    { form.checkbox(t.s(msg::EXERCISE_FAILS), &field("fails")) }
                    if form.exercise.get(&field("fails")) == "true" {
                        { form.text(t.s(msg::EXERCISE_CODE), &field("code"), Kind::OptionalCode) }
                    }
                    <p
                        class="label"
                        data-cell="judged"
                    >
                        { judged }
                    </p>
                }
                { form.problems(&path) }
            </li>
        }
    };
    html! {
        <>
            <p class="ink2">{ t.s(msg::EXERCISE_ACTIONS_HELP) }</p>
            <ol class="plain">{ for (0..form.exercise.count(&list)).map(action) }</ol>
            <div class="row wrap">{ recorder.controls(t, Part::Actions(step)) }</div>
        </>
    }
}

fn question(form: &Form, step: usize) -> Html {
    let (t, path) = (form.t, format!("steps.{step}.predict"));
    let [question, options, right, why] =
        ["question", "options", "right", "why"].map(|field| format!("{path}.{field}"));
    if form.exercise.get(&path).is_empty() {
        let add = move |form: &Form| {
            focus(format!("[data-field='{question}']"));
            form.change(|draft| edits::add_question(draft, step))
        };
        return html! { <div>{ form.button("add-question", t.s(msg::EXERCISE_QUESTION_ADD), add) }</div> };
    }
    html! {
        <>
            <div class="field-row">
                { form.text(t.s(msg::EXERCISE_QUESTION_TEXT), &question, Kind::Text) }
                { form.remove(t.s(msg::EXERCISE_QUESTION), move |form| form.exercise.remove(&path)) }
            </div>
            { form.list(msg::EXERCISE_OPTION, &options, Kind::Text) }
            <div>{ form.add("add-option", t.s(msg::EXERCISE_OPTION_ADD), &options) }</div>
            { form.choice(t.s(msg::EXERCISE_RIGHT), &right, numbers(1..=form.exercise.count(&options))) }
            { form.text(t.s(msg::EXERCISE_WHY), &why, Kind::Optional) }
        </>
    }
}
