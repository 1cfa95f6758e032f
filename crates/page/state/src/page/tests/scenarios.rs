//! The page's part in an example or a Raft scenario. `lesson` tests the moves.

use protocol::scenario::{self, Caption, Example, RaftScenario, ScenarioId, State, Turn};
use protocol::{Fault, Mode};

use super::*;
use crate::scenario::ScenarioAction;

const RAFT: ScenarioId = ScenarioId::Raft(RaftScenario::QuorumLoss);
const EXAMPLE: ScenarioId = ScenarioId::Example(Example::Outage);
const RUNNING: Mode = Mode::RealTime { speed: 1000 };

fn paused() -> State {
    State::Paused { label: Default::default(), heals: false }
}

/// Returns a page whose scenario has just begun to run, at event 10.
fn playing(id: ScenarioId) -> Page {
    let mut page = running(ClusterKind::Own);
    page.reach(Cause::Update, 10, 10, RUNNING);
    assert_eq!(page.tell(ClusterIntent::StartScenario(id)), [GO]);
    page
}

impl Page {
    fn reach(&mut self, cause: Cause, event: u64, newest: u64, mode: Mode) {
        let progress = RunProgress { event, mode, ..RunProgress::default() };
        self.tell(SessionAction::Response(EngineResponse { progress, newest, ..response(cause, event) }));
    }

    /// Returns a turn from the present position to a step. The first step is slow.
    fn turn(&self, step: usize, inputs: Vec<Input>, state: State) -> Ptr<Turn> {
        let from = self.view.cluster.scenario.as_ref().unwrap().now.position.clone();
        let to = scenario::ScenarioPosition { step, next: from.next + 1, ..from.clone() };
        let caption = Caption { steps: 3, is_slow: step == 0, ..Caption::default() };
        Ptr::new(Turn { from, inputs, to, caption, state })
    }

    fn take(&mut self, step: usize, inputs: Vec<Input>, state: State) -> Vec<Effect> {
        self.tell(SessionAction::Turn(Some(self.turn(step, inputs, state))))
    }

    fn step_at(&self, event: u64) -> Option<usize> {
        Some(self.view.cluster.scenario.as_ref()?.at(event)?.position.step)
    }
}

#[test]
fn a_turn_is_taken_once_and_only_while_the_cluster_runs() {
    let mut page = playing(RAFT);
    let crash = Input::Fault(Fault::Crash { process: "m1".into() });
    let turn = page.turn(0, vec![crash.clone()], State::Running);
    page.reach(Cause::Update, 11, 11, Mode::Paused);
    assert_eq!(page.tell(SessionAction::Turn(Some(turn.clone()))), []);
    page.tell(SessionAction::Turn(None));
    page.reach(Cause::Update, 11, 11, RUNNING);
    let slow = || Effect::Send(Command::Run(Run::Go { speed: 100 }));
    assert_eq!(page.tell(SessionAction::Turn(Some(turn.clone()))), [slow(), input(crash)]);
    assert_eq!(page.tell(SessionAction::Turn(Some(turn))), []);
    let line = Input::TermLine { term: 1, line: "ls".into() };
    let Some(Effect::Terminals(TerminalEffect::Prompt(line))) =
        page.take(0, vec![line], State::Running).pop()
    else {
        panic!("the line is not typed")
    };
    assert_eq!(
        page.tell(EffectResult::Prompt(line)),
        [Effect::Terminals(TerminalEffect::Type(1, "ls".into())), slow()]
    );
}

#[test]
fn a_raft_scenario_pauses_follows_a_rewind_and_ends_with_its_timeline() {
    let mut page = playing(RAFT);
    page.take(0, vec![], State::Running);
    page.reach(Cause::Update, 20, 20, RUNNING);
    assert_eq!(page.take(1, vec![], paused()), [Effect::Send(Command::Run(Run::Pause))]);
    assert_eq!(page.tell(ViewAction::Scenario(ScenarioAction::Resume)), [GO]);
    page.reach(Cause::Update, 30, 30, RUNNING);
    page.take(2, vec![], paused());
    page.reach(Cause::Rewound, 25, 30, Mode::Paused);
    assert_eq!([9, 10, 25, 30].map(|event| page.step_at(event)), [None, Some(0), Some(1), Some(2)]);
    // An input here discards the end of the second step.
    page.reach(Cause::Update, 25, 25, Mode::Paused);
    assert_eq!(
        page.view.raft_scenario().map(|now| (now.position.step, &now.state)),
        Some((1, &State::Running))
    );
    page.hear(worker::Message::Forked { end: 25, first_line: String::new() });
    assert_eq!(page.view.cluster.scenario, None);
}

#[test]
fn an_example_starts_in_the_present_and_a_rewind_ends_it() {
    let mut page = running(ClusterKind::Own);
    page.reach(Cause::Rewound, 5, 9, Mode::Paused);
    assert_eq!(
        page.tell(ClusterIntent::StartScenario(EXAMPLE)),
        [Effect::Post(Request::Rewind { event: 9 })]
    );
    assert_eq!(page.respond(response(Cause::Rewound, 9)), [GO]);
    page.reach(Cause::Rewound, 8, 9, Mode::Paused);
    assert_eq!(page.view.cluster.scenario, None);
}

#[test]
fn an_example_ends_with_its_picture_or_a_notice() {
    let mut page = playing(EXAMPLE);
    page.take(2, vec![], State::Finished);
    assert_eq!((&page.view.cluster.scenario, page.view.panel), (&None, Some(Panel::Cluster)));
    for (id, state, notice) in [
        (EXAMPLE, State::Failed(String::new()), Topic::ExampleFailed),
        (RAFT, State::Failed(String::new()), Topic::ScenarioFailed),
        (EXAMPLE, State::Displaced, Topic::ScenarioDisplaced),
    ] {
        let mut page = playing(id);
        page.take(1, vec![], state);
        assert_eq!(page.view.cluster.scenario, None);
        assert!(page.session.visible_notices().any(|(topic, _)| *topic == notice));
        page.tell(ClusterIntent::StartScenario(id));
        assert_eq!(page.session.visible_notices().count(), 0);
    }
}
