//! The start screen, shown until a request is followed: what etcd is, its picture, and the ways in.
//!
//! `web/site/templates/first-screen.eta` shows the same while the page is downloaded.

use i18n::{msg, say};
use protocol::ViewKind;
use protocol::scenario::Example;
use yew::prelude::*;

use super::picture::SimplePicture;
use crate::components::learn_link;
use crate::components::popover::use_menu;
use crate::components::upload;
use crate::host;
use crate::state::components::files::upload::UploadTarget;
use crate::state::frame::transport::primary::Primary;
use crate::state::frame::transport::start_screen_has_primary;
use crate::state::learn::catalog::ILLUSTRATED;
use crate::state::learn::course::NextLesson;
use crate::state::learn::{Launch, LearnPage};
use crate::state::page::CommandIntent;
use crate::state::view::ViewAction;
use crate::state::views::bytes::{BytesAction, Subject};
use crate::state::views::overview::example;
use crate::ui::{Icon, PageProps, Ui, icon};

/// The command that the heading names.
const APPLY: &str = "kubectl apply";
/// The part that the text introduces.
const ETCD: &str = "etcd";
/// The command that is followed in a cluster without an API server.
const PUT: &str = "etcdctl put /demo/greeting hello";
/// The command that a connected page suggests.
const CREATE: &str = "kubectl create configmap hello";

#[component(Start)]
pub fn start(props @ PageProps { ui, session, .. }: &PageProps) -> Html {
    // The page that embeds the view has its own instructions, and an embed has no terminal.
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
                <p class="start-text">
                    { marked(t.s(msg::START_TEXT), ETCD, html! { <b class="part-etcd">{ ETCD }</b> }) }
                </p>
                <SimplePicture ui={ui.clone()} session={session.clone()} />
                if embedded {
                    <div class="start-buttons">{ explore(props) }</div>
                } else {
                    <div class="start-buttons">
                        { learn(props) }
                        { explore(props) }
                        <span class="needs-dock">{ t.s(msg::START_TYPE) }</span>
                    </div>
                    <div class="start-tiles">{ examples(props) }{ article(ui) }{ own_data(ui) }</div>
                    <p class="start-status" role="status">{ status(props) }</p>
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

/// Renders the button that starts or continues the course.
fn learn(PageProps { ui, session, view }: &PageProps) -> Html {
    let (t, dispatcher, next) = (ui.t, ui.dispatcher.clone(), session.course.next_lesson);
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
            { icon(Icon::ArrowRight) }
        </button>
    }
}

/// Renders the button that follows the editor's manifest, or a write of one key if no manifest can be applied.
fn explore(PageProps { ui, session, view }: &PageProps) -> Html {
    let t = ui.t;
    let put = !session.has_api_server() && !view.editor.doc.is_script();
    let label = if put { t.s(msg::START_PUT).to_owned() } else { Primary::Apply.label(t, session, view) };
    let (id, disabled) = (start_screen_has_primary(session, view).then_some("primary"), !session.is_usable());
    let intent = if put { CommandIntent::StepThrough(PUT.into()) } else { CommandIntent::Apply(true) };
    let onclick = (!session.stepping()).then(|| ui.on(intent));
    html! {
        <button class="button large" {id} data-do="start-explore" {disabled} {onclick}>
            { icon(Icon::Play) }
            { label }
        </button>
    }
}

/// Renders what is in a tile.
fn tile(sign: Icon, title: &str, note: &str) -> Html {
    html! {
        <><span class="tile-icon">{ icon(sign) }</span><b>{ title }</b><span class="label">{ note }</span></>
    }
}

#[derive(Properties, PartialEq)]
struct TileMenuProps {
    /// The `data-do` of the tile.
    name: &'static str,
    /// The class of the part whose color the icon has.
    part: &'static str,
    tile: Html,
    /// The menu's buttons.
    children: Html,
}

/// A tile that opens a menu. Choosing from the menu closes it.
#[component(TileMenu)]
fn tile_menu(TileMenuProps { name, part, tile, children }: &TileMenuProps) -> Html {
    let menu = use_menu(".start-tiles .menu-items button:enabled");
    let onclick = menu.close.reform(|_| ());
    html! {
        <div class={*part} ref={menu.root} onkeydown={menu.onkeydown}>
            { menu.button.render("tile", name, tile.clone()) }
            if menu.open { <div class="menu-items" {onclick}>{ children.clone() }</div> }
        </div>
    }
}

/// Renders the tile of the examples that the cluster can run. Only one runs at a time.
fn examples(PageProps { ui, session, view }: &PageProps) -> Html {
    let (t, is_busy) = (ui.t, view.cluster.scenario.as_ref().is_some_and(|s| s.example().is_some()));
    let button = |example: Example| {
        let (label, description) = example::texts(example);
        let onclick = ui.on(ViewAction::Launch(Some(Launch::Example(example))));
        html! {
            <button data-example={example.name()} disabled={is_busy} {onclick}>
                { t.s(label) }
                <span class="label">{ t.s(description) }</span>
            </button>
        }
    };
    let available = Example::ALL.into_iter().filter(|e| example::is_available(*e, session));
    let buttons: Vec<Html> = available.map(button).collect();
    let tile = tile(Icon::Clapperboard, t.s(msg::START_EXAMPLES), t.s(msg::START_EXAMPLES_TEXT));
    html! {
        if !buttons.is_empty() {
            <TileMenu name="start-examples" part="part-api" {tile}>{ for buttons }</TileMenu>
        }
    }
}

/// Renders the tile that links to the illustrated article.
fn article(ui: &Ui) -> Html {
    let (t, view) = (ui.t, ui.dispatcher.clone());
    let page = || LearnPage::Answer(ILLUSTRATED.to_owned());
    let onclick = move |click| learn_link::follow(&view, &click, ViewAction::Learn(Some(page())));
    html! {
        <a class="tile part-client" href={format!("#learn={ILLUSTRATED}")} {onclick}>
            { tile(Icon::BookOpen, t.s(msg::START_READ), t.s(msg::ILLUSTRATED_TITLE)) }
        </a>
    }
}

/// Renders the tile that leads to the snapshot viewer and to the value decoder.
fn own_data(ui: &Ui) -> Html {
    let (t, view) = (ui.t, ui.dispatcher.clone());
    let decode = move |click: MouseEvent| {
        // Closing the menu would return the focus to the tile.
        click.stop_propagation();
        view.dispatch(ViewAction::Bytes(BytesAction::Subject(Subject::Pasted)));
        view.dispatch(ViewAction::Show(ViewKind::Bytes));
        crate::dom::focus("#region-main");
    };
    let tile = tile(Icon::Archive, t.s(msg::START_OWN), t.s(msg::START_OWN_TEXT));
    html! {
        <TileMenu name="start-own" part="part-etcd" {tile}>
            <button data-do="start-snapshot" onclick={upload::on_click(ui, UploadTarget::Snapshot)}>
                { t.s(msg::START_OWN_SNAPSHOT) }
            </button>
            <button data-do="start-value" onclick={decode}>{ t.s(msg::START_OWN_VALUE) }</button>
        </TileMenu>
    }
}

/// Says what the chosen example or lesson is waiting for.
fn status(PageProps { ui, view, .. }: &PageProps) -> Option<String> {
    let running = view.cluster.scenario.as_ref().filter(|playing| playing.example().is_some());
    let queued = view.launch.as_ref().filter(|launch| launch.is_on_start_screen());
    let note = running.map(|playing| playing.now.caption.note.get(ui.t.0).as_str());
    note.or(queued.map(|_| ui.t.s(msg::START_QUEUED))).map(String::from)
}
