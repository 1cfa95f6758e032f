//! Starts and leaves the start screen's examples and Raft's scenarios.

use protocol::TermId;
use protocol::scenario::{Example, Position, ScenarioId};

use super::{cluster, step};
use crate::state::scenario::ScenarioAction;
use crate::state::session::Session;
use crate::state::stepper::StepperAction;
use crate::state::view::ViewAction;
use crate::terminals;
use crate::ui::Ui;

/// Starts a scenario whose commands run in `terminal`.
pub fn start(ui: &Ui, scenario: ScenarioId, terminal: TermId) {
    let position = Position::start(scenario, terminal, &ui.server.name);
    ui.view.dispatch(ViewAction::Scenario(ScenarioAction::Start(position)));
}

/// Starts an example in the present, in a free terminal.
pub fn start_example(ui: &Ui, session: &Session, example: Example) {
    let Some(terminal) = terminals::free() else { return };
    if session.is_rewound() {
        step::return_to_now(ui, session);
    }
    start(ui, ScenarioId::Example(example), terminal);
}

/// Goes on after a pause.
pub fn resume(ui: &Ui) {
    ui.view.dispatch(ViewAction::Scenario(ScenarioAction::Resume));
}

/// Leaves the scenario and lets the cluster run. Its faults remain.
pub fn exit(ui: &Ui) {
    ui.view.dispatch(ViewAction::Scenario(ScenarioAction::Exit));
    ui.stepper(StepperAction::Play(false));
    ui.view.dispatch(ViewAction::Speed(1000));
    cluster::run(1000);
}
