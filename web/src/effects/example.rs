//! Takes the steps of the running example, whichever view is shown.

use protocol::query::{EncryptionQuery, MessagesQuery};
use yew::prelude::*;

use crate::actions::example;
use crate::query::{self, QueryState, use_query};
use crate::state::components::notice::Topic;
use crate::state::session::{Session, SessionAction};
use crate::state::stepper::StepperAction;
use crate::state::view::{Panel, View, ViewAction};
use crate::state::views::overview::OverviewAction;
use crate::state::views::overview::example::{Next, Observed};
use crate::store::Handle;
use crate::ui::Ui;

/// Performs each step of the example as soon as the cluster is ready for it.
#[hook]
pub fn use_example(ui: &Ui, session: &Handle<Session>, view: &View) {
    let running = view.cluster.overview.example.as_ref();
    let encryption = use_query(running.map(|_| EncryptionQuery { draft: None })).found();
    let messages = use_query(running.map(|_| MessagesQuery { count: 0, heartbeats: false })).found();
    let keys = use_query(running.map(|progress| query::keys_containing(progress.example.object().0)));
    let keys = match keys {
        // The first step restarts the members.
        QueryState::Unavailable => Some(Vec::new()),
        keys => keys.found().map(|keys| keys.rows.clone()),
    };
    let results = encryption.zip(keys.zip(messages));
    let (ui, session) = (ui.clone(), session.clone());
    let next = running.zip(results.as_ref()).map(|(progress, (encryption, (keys, _)))| {
        progress.next(Observed { session: &session, server: ui.server.index, encryption, keys })
    });
    // The progress alone identifies a step. Its successor contains the time, which changes with every update.
    let due = running.cloned().filter(|_| next.as_ref().is_some_and(|next| *next != Next::Wait));
    use_effect_with(due, move |due| {
        let (Some(progress), Some(next), Some((encryption, (keys, messages)))) = (due, next, &results) else {
            return;
        };
        let observed = Observed { session: &session, server: ui.server.index, encryption, keys };
        let after = match next {
            Next::Perform(action, after) => {
                example::perform(&ui, &action, progress.terminal, observed, messages);
                if after.is_none() {
                    ui.stepper(StepperAction::BeginAt(progress.example.phase()));
                    if progress.example.shows_availability() {
                        ui.view.dispatch(ViewAction::Panel(Some(Panel::Cluster)));
                    }
                }
                after
            }
            Next::Fail => {
                ui.session.dispatch(SessionAction::Notify(Topic::ExampleFailed, String::new()));
                None
            }
            Next::Wait | Next::Cancel => None,
        };
        ui.view.dispatch(ViewAction::Overview(OverviewAction::Example(after)));
    });
}
