//! The list of a step's actions. Only the current one has a button, and hints. In a challenge it is the checklist.

use protocol::Input;
use protocol::lesson::{Action, ActionKind, ActionStatus, LessonAction, Line, Miss, Predict, Reading, Step};
use yew::prelude::*;

use super::submit::{Confirm, ValueForm};
use super::text::{control, words};
use super::{Props, Render};
use crate::state::frame::step::{Offer, is_measuring};
use crate::state::page::LessonIntent;
use crate::ui::{Icon, icon};
use i18n::{T, msg, say, terms};

/// Renders the prediction and the actions.
pub fn list(props: &Props, render: Render, step: &Step) -> Html {
    let (t, first) = (props.ui.t, step.current().map(|(index, _)| index));
    let (is_challenge, is_broken) = (step.is_challenge, step.losses().next().is_some());
    let action = |(index, action): (usize, &Action)| {
        let is_current = action.status == ActionStatus::Current;
        let (is_open, is_listed_goal) = (is_current && !is_broken, is_challenge && index >= step.ordered);
        let content = html! {
            <>
                { instruction(t, render, action) }
                { reading(props, render, action) }
                if is_open && action.kind == ActionKind::Enter {
                    <ValueForm
                        ui={props.ui.clone()}
                        step={props.index as u16 + 1}
                        action={index as u16 + 1}
                        label={super::text::plain(&action.text)}
                    />
                }
                if is_open {
                    { guidance(t, render, action) }
                }
                if is_open && first == Some(index) && !is_listed_goal {
                    { help(props, render, step, button(props, render, action)) }
                }
            </>
        };
        let status = match action.status {
            ActionStatus::Met => Status::Met,
            ActionStatus::Current if is_listed_goal => Status::Open,
            ActionStatus::Current => Status::Current,
            ActionStatus::Later => Status::Later,
        };
        item(t, status, content)
    };
    html! {
        if step.predict.is_some() || !step.actions.is_empty() {
            <ol class="plain step-actions">
                { step.predict.as_ref().map(|predict| prediction(props, render, step, predict)) }
                { for step.listed_actions().iter().enumerate().map(action) }
            </ol>
        }
    }
}

/// The mark of an item of a list of actions, goals or keep conditions.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Status {
    Met,
    Current,
    Later,
    /// A goal of a checklist that is not met.
    Open,
    /// A prediction that is answered, and not known to be right.
    Chosen,
    Holds,
    Unknown,
    Broken,
}

/// Renders an item with its mark. The style sheet numbers a mark that has no sign.
pub fn item(t: T, status: Status, content: Html) -> Html {
    let (name, sign, state) = match status {
        Status::Met => ("met", Some(icon(Icon::Check)), msg::GOAL_MET),
        Status::Current => ("current", None, msg::GOAL_OPEN),
        Status::Later => ("later", None, msg::GOAL_OPEN),
        Status::Open => ("open", None, msg::GOAL_OPEN),
        Status::Chosen => ("answered", None, msg::LESSON_PREDICTED),
        Status::Holds => ("holds", Some(icon(Icon::Check)), msg::LESSON_KEEP_HOLDS),
        Status::Unknown => ("unknown", Some("?".into()), msg::LESSON_KEEP_UNKNOWN),
        Status::Broken => ("broken", Some(icon(Icon::X)), msg::LESSON_KEEP_BROKEN),
    };
    html! {
        <li data-status={name} aria-current={(status == Status::Current).then_some("step")} tabindex="-1">
            <span class="task-mark" aria-hidden="true">{ sign }</span>
            <div><span class="visually-hidden">{ t.s(state) }{ ": " }</span>{ content }</div>
        </li>
    }
}

/// Says what is true now of a goal, or which value was accepted, and offers the view that shows it.
fn reading(props: &Props, render: Render, action: &Action) -> Option<Html> {
    let t = props.ui.t;
    let show = action.show.clone().filter(|_| action.status == ActionStatus::Current).map(|view| {
        let onclick = props.ui.on(LessonIntent::OpenView(Box::new(view)));
        html! {
            <>
                { " " }
                <button class="link" data-do="show-goal" {onclick}>{ t.s(msg::LESSON_NOW_SHOW) }</button>
            </>
        }
    });
    let now = action.now.as_ref().map(|now| match now {
        Reading::Known(value) if action.kind == ActionKind::Enter => render(value),
        Reading::Known(text) => html! { <>{ t.s(msg::LESSON_NOW) }{ " " }{ render(text) }</> },
        Reading::Unknown if action.kind == ActionKind::Enter => t.s(msg::LESSON_NOW_NO_VALUE).into(),
        Reading::Unknown => html! { <>{ t.s(msg::LESSON_NOW) }{ " " }{ t.s(msg::LESSON_NOW_UNKNOWN) }</> },
    });
    (now.is_some() || show.is_some())
        .then(|| html! { <p class="label" data-cell="reading">{ now }{ show }</p> })
}

fn prediction(props: &Props, render: Render, step: &Step, p: &Predict) -> Html {
    let is_judged = p.right.is_some() && !is_measuring(step, &props.view);
    let (t, step) = (props.ui.t, props.index as u16 + 1);
    let question = html! { <>{ t.s(msg::LESSON_PREDICT) }{ " " }{ render(&p.question) }</> };
    let class = classes!("chosen", (is_judged && p.right != p.choice).then_some("wrong"));
    match p.choice.and_then(|n| p.options.get(usize::from(n) - 1)) {
        Some(choice) => item(
            t,
            if is_judged && p.right == p.choice { Status::Met } else { Status::Chosen },
            html! { <>{ question }<p {class}>{ t.s(msg::LESSON_CHOSEN) }{ " " }{ render(choice) }</p></> },
        ),
        None => item(
            t,
            Status::Current,
            html! {
                <fieldset class="predict">
                    <legend>{ question }</legend>
                    for (option, text) in (1..).zip(&p.options) {
                        <button
                            class="button option"
                            data-option={option.to_string()}
                            onclick={props.ui.on(LessonAction::Choose { step, option })}
                        >
                            { render(text) }
                        </button>
                    }
                </fieldset>
            },
        ),
    }
}

/// Renders the action's text, or else says what it does. A current command or control is always shown.
fn instruction(t: T, render: Render, action: &Action) -> Html {
    let (has_text, is_current) = (!action.text.is_empty(), action.status == ActionStatus::Current);
    let typed_in = match action.kind {
        ActionKind::Run { terminal, .. } => action.is_typed.then_some(terminal),
        _ => None,
    };
    let class = classes!(is_current.then_some("command"), (!has_text && !action.is_typed).then_some("alone"));
    html! {
        <>
            { render(&action.text) }
            { match &action.kind {
                ActionKind::Run { line, .. } => html! {
                    <>
                        if !has_text && !is_current { { t.s(msg::LESSON_RUN_TEXT) }{ " " } }
                        if let Some(n) = typed_in.filter(|_| is_current) {
                            <div>{ say!(t, msg::LESSON_TYPE, n) }</div>
                        }
                        if is_current || !has_text {
                            <code lang="en" {class}>{ words(line) }</code>
                        }
                    </>
                },
                ActionKind::Control(inputs) if is_current || !has_text => html! {
                    for each in i18n::lesson::controls(t, inputs) {
                        <div class={has_text.then_some("label control-path")}>{ each.path() }</div>
                    }
                },
                ActionKind::Step(phase) if !has_text => {
                    say!(t, msg::LESSON_STEP_TEXT, phase = t.s(terms::phase(*phase))).into()
                }
                _ => Html::default(),
            } }
        </>
    }
}

/// Says what is missing: why the last try did not count, and the author's guidance.
fn guidance(t: T, render: Render, action: &Action) -> Html {
    html! {
        <div class="reason" role="status">
            if let Some(miss) = &action.miss {
                <p class={(*miss != Miss::NoEffect).then_some("miss")}>
                    { i18n::lesson::miss(t, miss) }
                    if let Miss::OtherCommand(line) = miss { { " " }<code lang="en">{ line }</code> }
                </p>
            }
            if !action.unmet.is_empty() {
                <p>{ render(&action.unmet) }</p>
            }
        </div>
    }
}

fn button(props: &Props, render: Render, action: &Action) -> Option<Html> {
    if let ActionKind::Find(kind) = action.kind {
        let (ui, step, session, view) =
            (props.ui.clone(), props.index as u16 + 1, props.session.clone(), props.view.clone());
        return Some(html! { <Confirm {ui} {step} {kind} {session} {view} /> });
    }
    if !action.shortcuts.is_empty() {
        return Some(shortcuts(props, render, action));
    }
    let (t, offer) = (props.ui.t, Offer::of(action, &props.session)?);
    // The button of a command that the learner should type is for those without a keyboard.
    let is_typed = action.is_typed && matches!(offer, Offer::Run(..));
    let (name, label) = match &offer {
        Offer::Run(..) if is_typed => ("run", t.s(msg::LESSON_TYPE_FOR_ME).to_owned()),
        Offer::Run(1, _) => ("run", t.s(msg::LESSON_RUN).to_owned()),
        Offer::Run(terminal, _) => ("run", say!(t, msg::LESSON_RUN_IN, n = terminal)),
        Offer::Interrupt(terminal) => ("interrupt", say!(t, msg::LESSON_INTERRUPT, n = terminal)),
        // A focused lesson does not show the control whose label it would have.
        Offer::Control(_) if props.lesson.about.is_focused => ("control", t.s(msg::LESSON_RUN).to_owned()),
        Offer::Control(inputs) => {
            let mut labels: Vec<_> = i18n::lesson::controls(t, inputs).into_iter().map(|c| c.label).collect();
            labels.dedup();
            ("control", labels.join(" + "))
        }
        Offer::Next => ("next", t.s(msg::LESSON_NEXT_PHASE).to_owned()),
        Offer::Play => ("play", t.s(msg::LESSON_PLAY).to_owned()),
        Offer::SpeedUp => ("speed-up", t.s(msg::LESSON_SPEED).to_owned()),
    };
    let ui = props.ui.clone();
    let onclick = move |_| {
        ui.dispatch(LessonIntent::Take(offer.clone()));
        // The instruction ends in Enter, which must not press Continue.
        if let (Offer::Run(terminal, _), true) = (&offer, is_typed && !crate::dom::exists(".app.narrow")) {
            crate::effects::terminals::focus(*terminal);
        }
    };
    let class = if is_typed { "button small" } else { "button small primary" };
    Some(html! { <button {class} data-offer={name} {onclick}>{ label }</button> })
}

/// Renders the buttons that stand in for a keyboard. The style sheet shows them only where there may be none.
fn shortcuts(props: &Props, render: Render, action: &Action) -> Html {
    let shortcut = |(label, inputs): &(Line, Vec<Input>)| {
        let disabled = props.session.busy(1);
        html! {
            <button
                class="button tap"
                data-offer="tap"
                {disabled}
                onclick={props.ui.on(LessonIntent::Shortcut(inputs.clone()))}
            >
                <span>{ render(label) }</span>
            </button>
        }
    };
    action.shortcuts.iter().map(shortcut).collect()
}

/// Renders the action's button, the revealed hints and solution, and the button that reveals more.
pub fn help(props: &Props, render: Render, step: &Step, button: Option<Html>) -> Html {
    let t = props.ui.t;
    let is_solved = !step.solution.is_empty() || step.found.is_some();
    let (n, all) = (step.hints.len() + 1, step.hint_count);
    let has_hint = n <= usize::from(all);
    let hint = if all > 1 { say!(t, msg::LESSON_HINT, n, all) } else { t.s(msg::LESSON_HINT_ONE).into() };
    let select = step.found.clone().map(|found| {
        let name = i18n::lesson::selected(t, &found);
        let json = serde_wasm_bindgen::to_value(&found.selection)
            .ok()
            .and_then(|v| js_sys::JSON::stringify(&v).ok());
        let onclick = props.ui.on(LessonIntent::SelectSolution(found.selection));
        html! {
            <p data-selection={json.map(String::from)}>
                { name }
                { " " }
                <button class="link" data-do="select-solution" {onclick}>{ t.s(msg::LESSON_SELECT) }</button>
            </p>
        }
    });
    html! {
        <>
            <div class="lesson-help" aria-live="polite">
                for hint in &step.hints { <p class="hint">{ render(hint) }</p> }
                if is_solved {
                    <div class="solution">
                        <b>{ t.s(msg::LESSON_SOLUTION) }</b>
                        <ol>{ for i18n::lesson::controls(t, &step.solution).iter().map(control) }</ol>
                        { select }
                    </div>
                }
            </div>
            <div class="row wrap action-buttons">
                { button }
                if has_hint {
                    <button class="button small" data-do="hint" onclick={props.ui.on(LessonAction::Hint)}>
                        { icon(Icon::Lightbulb) }
                        { hint }
                    </button>
                }
                if step.has_solution && !is_solved && (!has_hint || !step.is_challenge) {
                    <button
                        class="button small quiet"
                        data-do="solution"
                        onclick={props.ui.on(LessonAction::Solution)}
                    >
                        { t.s(msg::LESSON_SOLUTION_SHOW) }
                    </button>
                }
            </div>
        </>
    }
}
