//! Performs the effects that the page's [`update`](crate::state::page::update) returns.

use yew::prelude::*;

use crate::actions::{cluster, edit, lesson};
use crate::state::highlight::HighlightAction;
use crate::state::page::{Effect, Message};
use crate::state::view::{DocumentAction, ViewAction};
use crate::store::Channels;
use crate::ui::Ui;
use crate::{host, terminals};

/// Performs effects with the latest `ui`, and reports each render.
#[hook]
pub fn use_effects(ui: &Ui, channels: &Channels) {
    let (ui, send) = (ui.clone(), channels.send.clone());
    channels.perform.replace(Callback::from(move |effect| perform(&ui, effect)));
    use_effect(move || send.emit(Message::Rendered));
}

fn perform(ui: &Ui, effect: Effect) {
    match effect {
        Effect::Send(command) => host::send(command),
        Effect::CatchUp(relay) => cluster::catch_up(ui, &relay),
        Effect::ClearHighlight => ui.highlight.dispatch(HighlightAction::NewCluster),
        Effect::DiscardText => {
            ui.view.dispatch(ViewAction::Editor(DocumentAction::Replace(edit::initial_view().editor.into())));
            terminals::forget();
        }
        Effect::OpenLesson(linked) => lesson::follow(ui, &linked),
    }
}
