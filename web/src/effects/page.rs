//! Performs the effects that the page's [`update`](crate::state::page::update) returns.

use protocol::slides::Script;
use serde_bytes::Bytes;
use yew::prelude::*;

use crate::actions::{assignment, cluster, edit, lesson, present, scenario};
use crate::host::{self, learn::use_catalog, messages::Request};
use crate::state::highlight::HighlightAction;
use crate::state::learn::Launch;
use crate::state::page::{Effect, Message};
use crate::state::session::Session;
use crate::state::view::{DocumentAction, View, ViewAction};
use crate::store::{Channels, Handle};
use crate::terminals;
use crate::ui::Ui;

/// Performs effects with the latest `ui`, loads the answers for a launch, and reports each render.
#[hook]
pub fn use_effects(ui: &Ui, session: &Handle<Session>, view: &View, channels: &Channels) {
    let catalog = use_catalog(ui.t.0, matches!(view.launch, Some(Launch::Scenario { .. })));
    let send = channels.send.clone();
    use_effect_with(catalog, move |catalog| {
        catalog.iter().for_each(|c| send.emit(Message::Catalog(c.clone())))
    });
    let (ui, session, send) = (ui.clone(), session.clone(), channels.send.clone());
    channels.perform.replace(Callback::from(move |effect| perform(&ui, &session, effect)));
    use_effect(move || send.emit(Message::Rendered));
}

fn perform(ui: &Ui, session: &Session, effect: Effect) {
    match effect {
        Effect::Send(command) => host::send(command),
        Effect::Input(input) => host::input(input),
        Effect::Type { term, line, speed } => {
            terminals::run_line(term, &ui.server.address(&line), Some(protocol::Run::Go { speed }))
        }
        Effect::CatchUp(relay) => cluster::catch_up(ui, &relay),
        Effect::Rewind(event) => host::post(Request::Rewind { event }),
        Effect::LeaveGuest => cluster::leave_guest(),
        Effect::ClearHighlight => ui.highlight.dispatch(HighlightAction::NewCluster),
        Effect::DiscardText => {
            ui.view.dispatch(ViewAction::Editor(DocumentAction::Replace(edit::initial_view().editor.into())));
            terminals::forget();
        }
        Effect::OpenLesson(linked) if linked.is_presented => present::follow(ui, &linked.source),
        Effect::OpenLesson(linked) => lesson::follow(ui, &linked),
        Effect::StartNumberedLesson(number) => lesson::begin_numbered(number),
        Effect::StartNamedLesson(id) => lesson::begin_named(id),
        Effect::StartExample(chosen) => scenario::start_example(ui, session, chosen),
        Effect::StartScenario { answer, text } => {
            host::post(Request::StartScenario { answer: &answer, text: &text, keep_edited: true })
        }
        Effect::Assign(exercises) => assignment::assign(ui, exercises),
        Effect::Prepare(text, origin) => present::start(ui, Script::Exercise(text), origin),
        Effect::Present(deck) => host::post(Request::Present { log: Bytes::new(&deck.log) }),
        Effect::Seek { to, time, duration } => {
            host::post(Request::Seek { event: to.event, inputs: to.inputs, time, duration })
        }
        Effect::Highlight(view, selections) => lesson::highlight(ui, &view, &selections),
    }
}
