//! Reacts to a cluster starting, being written to or rewinding.

use protocol::Run;
use protocol::worker::ClusterKind;
use yew::prelude::*;

use crate::actions::{cluster, step};
use crate::host;
use crate::state::highlight::HighlightAction;
use crate::state::session::Session;
use crate::state::share;
use crate::state::stepper::StepperAction;
use crate::state::view::{KeysAction, View, ViewAction};
use crate::state::views::keys::list::KeyListAction;
use crate::ui::Ui;

/// Runs each new cluster, and updates the selections after a start, a write or a rewind.
#[hook]
pub fn use_lifecycle(ui: &Ui, session: &Session, view: &View) {
    // A cluster runs from the start, unless it is a replay or was shared while paused. Only the first one keeps the
    // selection, which came from the URL.
    let (target, replay) = (ui.clone(), session.kind == ClusterKind::Replay);
    let focus = session.following.linked.unwrap_or_default();
    let relay = session.relay.clone();
    use_effect_with(session.cluster_number, move |number| {
        if let Some(trace) = focus.request {
            step::follow(&target, trace);
            target.stepper(StepperAction::Go(Some(trace), share::position(focus)));
        }
        if let Some(relay) = &relay {
            cluster::catch_up(&target, relay);
        } else if *number > 0 && !replay && !focus.paused {
            host::run(Run::Go { speed: 1000 });
        }
        if *number > 1 {
            target.view.dispatch(ViewAction::NewCluster);
            target.highlight.dispatch(HighlightAction::NewCluster);
        }
    });
    // Keys opens on the user's latest write.
    let dispatcher = ui.view.clone();
    let request = &session.path.request;
    let written = session.path.written.clone().filter(|_| request.client.is_user());
    use_effect_with((request.trace, written), move |(_, written)| {
        if let Some(key) = written {
            dispatcher.dispatch(ViewAction::Keys(KeysAction::List(KeyListAction::Written(
                key.clone().into_bytes(),
            ))));
        }
    });
    // Once the whole cluster is rewound to the revision being read, that revision is the latest.
    let (dispatcher, reached) = (ui.view.clone(), view.keys.at == Some(session.progress.revision as i64));
    use_effect_with(session.timeline.restores, move |_| {
        if reached {
            dispatcher.dispatch(ViewAction::Keys(KeysAction::At(None)));
        }
    });
}
