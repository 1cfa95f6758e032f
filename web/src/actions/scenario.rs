//! Runs the steps of a Raft scenario on the cluster.

use protocol::Run;
use protocol::query::network::Network;

use super::cluster;
use crate::state::session::Session;
use crate::state::stepper::StepperAction;
use crate::state::view::ViewAction;
use crate::state::views::raft::scenario::Progress;
use crate::state::views::raft::{RaftAction, faults};
use crate::terminals;
use crate::ui::Ui;

/// Speeds of virtual time, in thousandths. The write is slowed so that the cluster pauses long before any timeout.
const WRITE_SPEED: u32 = 100;
const SPEED: u32 = 1000;

fn run(ui: &Ui) {
    ui.stepper(StepperAction::Play(false));
    ui.view.dispatch(ViewAction::Speed(SPEED));
    cluster::run(SPEED);
}

/// Injects the faults of the next step and runs the cluster. `event` is the current event.
pub fn begin_step(ui: &Ui, network: Network, event: u64, progress: Progress) {
    let leader = network.cluster.members.iter().find(|m| m.name == progress.leader);
    let (Some(step), Some(leader)) = (progress.step(), leader) else {
        return exit(ui);
    };
    ui.stepper(StepperAction::Play(false));
    cluster::pause();
    faults::step_faults(step, network, leader).into_iter().for_each(cluster::inject);
    if progress.index() == 0 {
        let command = progress.scenario.command(&leader.client_url);
        terminals::run_line(progress.terminal, &command, Some(Run::Go { speed: WRITE_SPEED }));
    } else {
        run(ui);
    }
    ui.view.dispatch(ViewAction::Raft(RaftAction::Scenario(Some(progress.advance(event)))));
}

/// Begins the next step, or resumes the one that the user has paused.
pub fn next(ui: &Ui, session: &Session, progress: &Progress) {
    match (progress.is_running(), progress.index()) {
        (true, 0) => cluster::run(WRITE_SPEED),
        (true, _) => run(ui),
        _ => begin_step(ui, session.network(), session.progress.event, progress.clone()),
    }
}

/// Leaves the scenario and lets the cluster run. Its faults remain.
pub fn exit(ui: &Ui) {
    ui.view.dispatch(ViewAction::Raft(RaftAction::Scenario(None)));
    run(ui);
}
