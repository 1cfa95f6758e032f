//! Ends the steps of a Raft scenario, whichever view is shown.

use yew::prelude::*;

use crate::actions::cluster;
use crate::state::session::Session;
use crate::state::view::{View, ViewAction};
use crate::state::views::raft::RaftAction;
use crate::state::views::raft::scenario::Progress;
use crate::ui::Ui;
use crate::views::raft;

/// Ends a step once it has had its effect, and drops the progress that an input in the past discards.
#[hook]
pub fn use_scenario(ui: &Ui, session: &Session, view: &View) {
    // The cluster pauses between steps, and keeps running after the last.
    let ended =
        view.cluster.raft.active_scenario().filter(|progress| step_is_done(session, progress)).cloned();
    let (dispatcher, event) = (ui.view.clone(), session.progress.event);
    use_effect_with(ended, move |ended| {
        if let Some(progress) = ended.clone().map(|progress| progress.advance(event)) {
            if progress.step().is_some() {
                cluster::pause();
            }
            dispatcher.dispatch(ViewAction::Raft(RaftAction::Scenario(Some(progress))));
        }
    });
    // An input in the past discards the later events, which can include the end of a step.
    let remaining =
        view.cluster.raft.scenario.as_ref().and_then(|progress| progress.at(session.timeline.newest));
    let dispatcher = ui.view.clone();
    use_effect_with((remaining != view.cluster.raft.scenario).then_some(remaining), move |remaining| {
        remaining.iter().for_each(|progress| {
            dispatcher.dispatch(ViewAction::Raft(RaftAction::Scenario(progress.clone())))
        });
    });
    // If it also abandons other inputs, such as the faults of a step, the scenario is over.
    let dispatcher = ui.view.clone();
    use_effect_with(session.timeline.fork.clone(), move |abandoned| {
        if abandoned.is_some() {
            dispatcher.dispatch(ViewAction::Raft(RaftAction::Scenario(None)));
        }
    });
}

fn step_is_done(session: &Session, progress: &Progress) -> bool {
    // After a rewind the cluster is paused, and the query results may still be those of another time.
    let live = session.in_real_time() && !session.is_rewound();
    let written = session.replication.write.as_ref().map(|write| write.trace) != progress.previous_write;
    let step = progress.step().filter(|_| live && written && progress.is_running());
    step.is_some_and(|step| {
        raft::scenario::is_done(
            step,
            session.network(),
            &session.replication,
            &progress.leader,
            session.busy(progress.terminal),
        )
    })
}
