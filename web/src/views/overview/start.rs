//! The start screen, shown until a request is followed: what etcd is, its picture, and the ways in.
//!
//! `web/site/templates/first-screen.eta` shows the same while the page is downloaded.

use i18n::{msg, say};
use protocol::ViewKind;
use protocol::scenario::Example;
use yew::prelude::*;

use super::picture::SimplePicture;
use crate::actions::{apply, upload};
use crate::components::learn_link;
use crate::host;
use crate::state::components::files::upload::Target;
use crate::state::components::lesson::course::NextLesson;
use crate::state::frame::transport::primary::Primary;
use crate::state::frame::transport::start_screen_has_primary;
use crate::state::learn::catalog::ILLUSTRATED;
use crate::state::learn::{Launch, LearnPage};
use crate::state::scenario::translate;
use crate::state::session::Session;
use crate::state::view::{Subject, View, ViewAction};
use crate::state::views::bytes::BytesAction;
use crate::state::views::overview::example;
use crate::store::Handle;
use crate::ui::Ui;

/// The command that the heading names.
const APPLY: &str = "kubectl apply";
/// The command that is followed in a cluster without an API server.
const PUT: &str = "etcdctl put /demo/greeting hello";
/// The command that a connected page suggests.
const CREATE: &str = "kubectl create configmap hello";

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub session: Handle<Session>,
    pub view: Handle<View>,
}

#[component(Start)]
pub fn start(props @ Props { ui, session, .. }: &Props) -> Html {
    // The page that embeds the view has its own instructions.
    let (t, embedded) = (ui.t, *use_memo((), |()| host::embedded()));
    if let Some(relay) = &session.relay {
        return connected(ui, &relay.setup, if session.has_api_server() { CREATE } else { PUT });
    }
    html! {
        <div class="start scroll" tabindex="0" role="group" aria-labelledby="start-title">
            <div class="start-content">
                <h2 id="start-title">
                    { marked(t.s(msg::START_TITLE), APPLY, html! { <code lang="en">{ APPLY }</code> }) }
                </h2>
                <p class="start-text">{ t.s(msg::START_TEXT) }</p>
                <SimplePicture ui={ui.clone()} session={session.clone()} />
                <div class="start-buttons">
                    if !embedded { { learn(props) } }
                    { explore(props) }
                    <span class="needs-dock">{ t.s(msg::START_TYPE) }</span>
                </div>
                if !embedded { { examples(props) }{ answers(ui) }{ own_data(ui) } }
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

/// Renders the button that starts or continues the course.
fn learn(Props { ui, session, view }: &Props) -> Html {
    let (t, dispatcher, next) = (ui.t, ui.view.clone(), session.course.next_lesson);
    let label = match next {
        NextLesson::First | NextLesson::Continue(0) => t.s(msg::START_TOUR).to_owned(),
        NextLesson::Continue(n) => say!(t, msg::START_CONTINUE, n),
        NextLesson::Finished => t.s(msg::START_LESSONS).to_owned(),
    };
    let onclick = move |_| {
        dispatcher.dispatch(match next {
            NextLesson::First => ViewAction::Launch(Some(Launch::Course(0))),
            NextLesson::Continue(number) => ViewAction::Launch(Some(Launch::Course(number))),
            NextLesson::Finished => ViewAction::Learn(Some(LearnPage::Index)),
        })
    };
    let current = matches!(view.launch, Some(Launch::Course(_))).then_some("true");
    html! {
        <button class="button primary large" data-do="start-lesson" aria-current={current} {onclick}>
            { label }
        </button>
    }
}

/// Renders the button that follows the editor's manifest, or a write of one key if no manifest can be applied.
fn explore(Props { ui, session, view }: &Props) -> Html {
    let (t, ui, session, view) = (ui.t, ui.clone(), session.clone(), view.clone());
    let put = !session.has_api_server() && !view.editor.doc.is_script();
    let label = if put { t.s(msg::START_PUT).to_owned() } else { Primary::Apply.label(t, &session, &view) };
    let (id, disabled) =
        (start_screen_has_primary(&session, &view).then_some("primary"), !session.is_usable());
    let onclick = move |_| match put {
        _ if session.stepping() => {}
        true => apply::run_and_follow(&ui, &session, &view, PUT),
        false => apply::apply_and_follow(&ui, &session, &view),
    };
    html! { <button class="button large" {id} data-do="start-explore" {disabled} {onclick}>{ label }</button> }
}

/// Renders the links to the snapshot viewer and to the value decoder.
fn own_data(ui: &Ui) -> Html {
    let (t, view) = (ui.t, ui.view.clone());
    let decode = move |_| {
        view.dispatch(ViewAction::Bytes(BytesAction::Subject(Subject::Pasted)));
        view.dispatch(ViewAction::Show(ViewKind::Bytes));
        crate::dom::focus("#region-main");
    };
    html! {
        <div class="start-links">
            <span>{ t.s(msg::START_OWN) }</span>
            <button class="link" data-do="start-snapshot" onclick={upload::on_click(ui, Target::Snapshot)}>
                { t.s(msg::START_OWN_SNAPSHOT) }
            </button>
            <button class="link" data-do="start-value" onclick={decode}>{ t.s(msg::START_OWN_VALUE) }</button>
        </div>
    }
}

/// Renders the examples that the cluster can run, and what the running one is waiting for.
fn examples(Props { ui, session, view }: &Props) -> Html {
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
                ui.view.dispatch(ViewAction::Launch(Some(Launch::Example(example))));
            }
        };
        let (label, description) = example::texts(example);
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
            <div class="start-links" role="group" aria-labelledby="start-examples">
                <span id="start-examples">{ t.s(msg::START_EXAMPLES) }</span>
                { for available.into_iter().map(button) }
                <span role="status">{ status.map(String::from) }</span>
            </div>
        }
    }
}

/// Renders links to the illustrated article and to the answers.
fn answers(ui: &Ui) -> Html {
    let t = ui.t;
    html! {
        <div class="start-links">
            <span>{ t.s(msg::START_ANSWERS) }</span>
            { learn_link::to_answer(ui, ILLUSTRATED, t.s(msg::ILLUSTRATED_TITLE).into()) }
            { learn_link::to_page(ui, LearnPage::Answers, t.s(msg::LEARN_ALL).into()) }
        </div>
    }
}
