//! The start screen, shown until a request is followed: what etcd is, three ways in, the examples and some answers.
//!
//! `web/site/templates/first-screen.eta` shows the same while the page is downloaded.

use i18n::{Msg, msg, say};
use protocol::ViewKind;
use protocol::scenario::Example;
use yew::prelude::*;

use crate::actions::primary;
use crate::actions::{apply, upload};
use crate::components::learn_link;
use crate::components::popover::{MenuHandle, use_menu};
use crate::host;
use crate::state::components::files::upload::Target;
use crate::state::components::lesson::course::NextLesson;
use crate::state::frame::transport::primary::Primary;
use crate::state::learn::{Launch, LearnPage};
use crate::state::scenario::translate;
use crate::state::session::Session;
use crate::state::view::{Subject, View, ViewAction};
use crate::state::views::bytes::BytesAction;
use crate::state::views::overview::example;
use crate::store::Handle;
use crate::ui::{Ui, icon};

/// The command that the heading names.
const APPLY: &str = "kubectl apply";
/// The command that is followed in a cluster without an API server.
const PUT: &str = "etcdctl put /demo/greeting hello";
/// The command that a connected page suggests.
const CREATE: &str = "kubectl create configmap hello";

/// The state that the start screen acts on. It is a context, so that Overview is not rendered whenever it changes.
#[derive(Clone, PartialEq)]
pub struct StartContext {
    pub session: Handle<Session>,
    pub view: Handle<View>,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
}

#[component(Start)]
pub fn start(Props { ui }: &Props) -> Html {
    let state = use_context::<StartContext>().expect("the main area provides it");
    let embedded = use_memo((), |()| host::embedded());
    let t = ui.t;
    // A lesson, or the page that embeds the view, has its own instructions.
    if ui.in_lesson() {
        return Html::default();
    }
    if let Some(relay) = &state.session.relay {
        return connected(ui, &relay.setup, if state.session.has_api_server() { CREATE } else { PUT });
    }
    html! {
        <div class="start scroll" tabindex="0" role="group" aria-labelledby="start-title">
            <div class="start-content">
                <h2 id="start-title">
                    { marked(t.s(msg::START_TITLE), APPLY, html! { <code lang="en">{ APPLY }</code> }) }
                </h2>
                <p class="start-text">
                    { marked(t.s(msg::START_TEXT), "etcd", html! { <b lang="en">{ "etcd" }</b> }) }
                </p>
                if !*embedded {
                    <div class="start-cards">
                        { learn(ui, &state) }
                        { explore(ui, &state) }
                        { card(t.s(msg::START_OWN), t.s(msg::START_OWN_TEXT), html! { <OpenMenu ui={ui.clone()} /> }) }
                    </div>
                    { examples(ui, &state) }
                    { answers(ui) }
                }
            </div>
        </div>
    }
}

/// Says how to send a first request from a real program. It offers no lesson, which would disconnect the programs.
///
/// The command always follows the `setup`, without which it would reach the user's real cluster.
fn connected(ui: &Ui, setup: &str, command: &str) -> Html {
    html! {
        <div class="start scroll" tabindex="0" role="group" aria-labelledby="start-title">
            <div class="start-content">
                <h2 id="start-title">{ ui.t.s(msg::START_CONNECTED_TITLE) }</h2>
                <p class="start-text">{ ui.t.s(msg::START_CONNECTED_TEXT) }</p>
                <pre class="start-commands mono" lang="en">{ format!("{setup}\n{command}") }</pre>
            </div>
        </div>
    }
}

/// Renders a text with `markup` in place of the first occurrence of a word.
fn marked(text: &str, word: &str, markup: Html) -> Html {
    match text.split_once(word) {
        Some((before, after)) => html! { <>{ before }{ markup }{ after }</> },
        None => text.into(),
    }
}

fn card(title: &str, text: &str, button: Html) -> Html {
    html! { <div class="start-card"><h3>{ title }</h3><p>{ text }</p>{ button }</div> }
}

/// Renders the card that starts or continues the course.
fn learn(ui: &Ui, state: &StartContext) -> Html {
    let (t, view, next) = (ui.t, ui.view.clone(), state.session.course.next_lesson);
    let (title, text, label) = match next {
        NextLesson::First | NextLesson::Continue(0) => {
            (t.s(msg::START_LEARN), t.s(msg::START_LEARN_TEXT), t.s(msg::START_LEARN_FIRST).to_owned())
        }
        NextLesson::Continue(n) => {
            (t.s(msg::START_BACK), t.s(msg::START_BACK_TEXT), say!(t, msg::START_BACK_CONTINUE, n))
        }
        NextLesson::Finished => {
            (t.s(msg::START_BACK), t.s(msg::START_FINISHED_TEXT), t.s(msg::START_FINISHED_LIST).to_owned())
        }
    };
    let onclick = move |_| match next {
        NextLesson::First => view.dispatch(ViewAction::Launch(Some(Launch::Course(0)))),
        NextLesson::Continue(number) => view.dispatch(ViewAction::Launch(Some(Launch::Course(number)))),
        NextLesson::Finished => view.dispatch(ViewAction::Learn(Some(LearnPage::Index))),
    };
    let current = matches!(state.view.launch, Some(Launch::Course(_))).then_some("true");
    card(
        title,
        text,
        html! {
            <button class="btn primary" data-do="start-lesson" aria-current={current} {onclick}>
                { label }
            </button>
        },
    )
}

/// Moves the keyboard focus to the transport, because the first request replaces the start screen.
fn keep_focus() {
    crate::dom::focus_primary();
}

/// Renders the card that repeats the transport's primary button, or writes a key if no manifest can be applied.
fn explore(ui: &Ui, state: &StartContext) -> Html {
    let (t, ui, StartContext { session, view }) = (ui.t, ui.clone(), state.clone());
    let action = Primary::of(&session, &view);
    let put = action == Primary::NoApiServer;
    let text =
        if session.has_api_server() { t.s(msg::START_EXPLORE_TEXT) } else { t.s(msg::START_EXPLORE_ETCD) };
    let label = if put { t.s(msg::START_EXPLORE_PUT).to_owned() } else { action.label(t, &session, &view) };
    let disabled = action.is_disabled() && !put;
    let onclick = move |_| {
        keep_focus();
        match put {
            true => apply::run_and_follow(&ui, &session, &view, PUT),
            false => primary::press(&ui, &session, &view),
        }
    };
    let button =
        html! { <button class="btn" data-do="start-explore" {disabled} {onclick}>{ label }</button> };
    card(t.s(msg::START_EXPLORE), text, button)
}

/// The choice between the snapshot viewer and the value decoder.
#[component(OpenMenu)]
fn open_menu(Props { ui }: &Props) -> Html {
    let MenuHandle { root, button, open, close, onkeydown } = use_menu(".start .menu button");
    let snapshot = upload::on_click(ui, Target::Snapshot).reform(move |_: MouseEvent| close.emit(()));
    let (t, view, toggle) = (ui.t, ui.view.clone(), open.clone());
    let decode = move |_| {
        view.dispatch(ViewAction::Bytes(BytesAction::Subject(Subject::Pasted)));
        view.dispatch(ViewAction::Show(ViewKind::Bytes));
        crate::dom::focus("#region-main");
    };
    html! {
        <div class="menu" ref={root} {onkeydown}>
            <button
                class="btn"
                ref={button}
                data-do="start-open"
                aria-expanded={open.to_string()}
                onclick={move |_| toggle.set(!*toggle)}
            >
                { t.s(msg::START_OWN_OPEN) }
                { icon("up") }
            </button>
            if *open {
                <ul class="menu-items">
                    <li>
                        <button data-do="start-snapshot" onclick={snapshot}>
                            { t.s(msg::SNAPSHOT_OPEN) }
                        </button>
                    </li>
                    <li>
                        <button data-do="start-value" onclick={decode}>{ t.s(msg::START_OWN_VALUE) }</button>
                    </li>
                </ul>
            }
        </div>
    }
}

/// Renders the examples that the cluster can run, and what the running one is waiting for.
fn examples(ui: &Ui, StartContext { session, view }: &StartContext) -> Html {
    let (t, running) = (ui.t, view.cluster.scenario.as_ref().filter(|playing| playing.example().is_some()));
    let available: Vec<Example> =
        Example::ALL.into_iter().filter(|e| example::is_available(*e, session)).collect();
    let button = |example: Example| {
        let (ui, name) = (ui.clone(), example.name());
        let is_chosen = running.is_some_and(|playing| playing.example() == Some(example))
            || view.launch == Some(Launch::Example(example));
        let idle = running.is_none();
        let onclick = move |_| {
            if idle {
                keep_focus();
                ui.view.dispatch(ViewAction::Launch(Some(Launch::Example(example))));
            }
        };
        let (label, description) = texts(example);
        html! {
            <button
                class="link"
                data-example={name}
                title={t.s(description)}
                aria-disabled={(!idle).then_some("true")}
                aria-current={is_chosen.then_some("true")}
                {onclick}
            >
                { t.s(label) }
            </button>
        }
    };
    let queued =
        view.launch.as_ref().filter(|launch| launch.is_on_start_screen()).map(|_| t.s(msg::START_QUEUED));
    let status = running.map(|playing| translate(t, &playing.now.caption.note)).or(queued);
    html! {
        if !available.is_empty() {
            <div class="start-examples" role="group" aria-labelledby="start-examples">
                <span id="start-examples">{ t.s(msg::START_EXAMPLES) }</span>
                { for available.into_iter().map(button) }
                <span role="status">{ status.map(String::from) }</span>
            </div>
        }
    }
}

/// Renders links to a few answers, and to all.
fn answers(ui: &Ui) -> Html {
    let (t, link) = (ui.t, |id, key| learn_link::to_answer(ui, id, ui.t.s(key).into()));
    html! {
        <div class="start-answers">
            <span>{ t.s(msg::START_ANSWERS) }</span>
            { link("what-is-etcd", msg::START_ANSWERS_WHAT_IS_ETCD) }
            { link("secrets-base64", msg::START_ANSWERS_SECRETS_BASE64) }
            { link("odd-number-of-members", msg::START_ANSWERS_ODD_NUMBER_OF_MEMBERS) }
            { learn_link::to_page(ui, LearnPage::Answers, t.s(msg::LEARN_ALL).into()) }
        </div>
    }
}

/// Returns the label and the description of an example.
fn texts(example: Example) -> (Msg, Msg) {
    match example {
        Example::Deployment => (msg::EXAMPLE_DEPLOYMENT, msg::EXAMPLE_DEPLOYMENT_TEXT),
        Example::EncryptedSecret => (msg::EXAMPLE_SECRET, msg::EXAMPLE_SECRET_TEXT),
        Example::Conflict => (msg::EXAMPLE_CONFLICT, msg::EXAMPLE_CONFLICT_TEXT),
        Example::Finalizer => (msg::EXAMPLE_FINALIZER, msg::EXAMPLE_FINALIZER_TEXT),
        Example::LeaderCrash => (msg::EXAMPLE_CRASH, msg::EXAMPLE_CRASH_TEXT),
        Example::Outage => (msg::EXAMPLE_OUTAGE, msg::EXAMPLE_OUTAGE_TEXT),
    }
}
