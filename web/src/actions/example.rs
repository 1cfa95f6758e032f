//! Runs the examples of the start screen.

use protocol::query::network::Network;
use protocol::query::raft::Messages;
use protocol::{Fault, Run, TermId};

use super::{cluster, encrypt, hold, scenario, step};
use crate::state::session::Session;
use crate::state::view::ViewAction;
use crate::state::views::overview::OverviewAction;
use crate::state::views::overview::example::{Action, Example, Observed, Progress};
use crate::state::views::raft::faults;
use crate::terminals;
use crate::ui::Ui;

/// Starts an example in the present. [`crate::effects::example`] takes its steps.
pub fn start(ui: &Ui, session: &Session, example: Example) {
    let Some(terminal) = terminals::free() else { return };
    if session.is_rewound() {
        step::return_to_now(ui, session);
    }
    ui.view.dispatch(ViewAction::Overview(OverviewAction::Example(Some(Progress::new(example, terminal)))));
}

/// Performs the action of a step. `messages` has the rules that hold Raft messages.
pub fn perform(ui: &Ui, action: &Action, terminal: TermId, observed: Observed, messages: &Messages) {
    match action {
        Action::Recover => recover(ui, observed.session, messages),
        Action::Encrypt(resource) => encrypt::turn_on(ui, observed.encryption, resource, false),
        Action::Crash(members) => members.iter().for_each(|member| hold::crash(member)),
        // The run overrides "Step commands", which would pause at each command.
        Action::Type(line) => {
            terminals::run_line(terminal, &ui.server.address(line), Some(Run::Go { speed: 1000 }))
        }
    }
}

/// Restores every process and link, removes the holds, and runs the cluster.
fn recover(ui: &Ui, session: &Session, messages: &Messages) {
    let network = Network { cluster: &session.cluster, holds: &messages.rules };
    let is_member = |name: &str| session.cluster.members.iter().any(|member| member.name == name);
    let others = session.cluster.processes.iter().filter(|p| !is_member(&p.name)).filter_map(|p| {
        let process = p.name.clone();
        if p.alive { p.paused.then_some(Fault::Resume { process }) } else { Some(Fault::Restart { process }) }
    });
    faults::recover(network).into_iter().chain(others).for_each(cluster::inject);
    session.now.holds.iter().for_each(hold::release);
    scenario::exit(ui);
}
