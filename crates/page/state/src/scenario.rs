//! The example or Raft scenario that is playing. The engine decides its moves; see [`protocol::scenario`].

use i18n::{Msg, T, msg, say};
use protocol::scenario::{Caption, Example, RaftScenario, ScenarioId, ScenarioPosition, State};

/// Speeds of virtual time, in thousandths.
const SLOW: u32 = 100;
const NORMAL: u32 = 1000;

/// The state of a scenario from an event on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    /// That event.
    pub event: u64,
    /// Where the scenario is.
    pub position: ScenarioPosition,
    /// Its step. It is empty until the engine's first turn.
    pub caption: Caption,
    /// Whether it is running.
    pub state: State,
}

/// A scenario that has been started.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Playing {
    /// Its present state.
    pub now: Moment,
    /// The earlier ones, oldest first, for a rewind.
    pub past: Vec<Moment>,
    /// Whether the user has asked it to go on, and the cluster has not been told to run yet.
    pub is_resuming: bool,
}

/// A change to the scenario.
#[derive(Clone)]
pub enum ScenarioAction {
    /// Replaces any scenario with this one. It begins once the cluster is in the present.
    Start(ScenarioPosition),
    /// Goes on after a pause, whether the scenario's or the user's.
    Resume,
    /// Leaves the scenario. Its faults remain.
    Exit,
}

impl ScenarioAction {
    /// Applies the action.
    pub(crate) fn apply(self, scenario: &mut Option<Playing>) {
        match self {
            ScenarioAction::Start(position) => {
                let now = Moment { event: 0, position, caption: Caption::default(), state: State::Running };
                *scenario = Some(Playing { now, past: Vec::new(), is_resuming: true });
            }
            ScenarioAction::Resume => scenario.iter_mut().for_each(|playing| playing.is_resuming = true),
            ScenarioAction::Exit => *scenario = None,
        }
    }
}

impl Playing {
    /// Makes `next` the present state.
    pub(crate) fn push(&mut self, next: Moment) {
        self.past.push(std::mem::replace(&mut self.now, next));
    }

    /// Returns the state as of an event, or `None` if the scenario had taken no turn by then.
    pub fn at(&self, event: u64) -> Option<&Moment> {
        self.past.iter().chain([&self.now]).rfind(|moment| moment.event <= event && moment.caption.steps > 0)
    }

    /// Returns the example that is playing, unless it is a Raft scenario.
    pub fn example(&self) -> Option<Example> {
        if let ScenarioId::Example(example) = self.now.position.scenario { Some(example) } else { None }
    }
}

impl Moment {
    /// Returns the speed at which the cluster runs, in thousandths of real time.
    pub fn speed(&self) -> u32 {
        if self.caption.is_slow { SLOW } else { NORMAL }
    }

    /// Returns the title of a Raft scenario and the description of its step, or `None` for an example.
    pub fn describe(&self, t: T) -> Option<(String, String)> {
        let ScenarioId::Raft(scenario) = self.position.scenario else { return None };
        let step = say!(t, msg::RAFT_STEP, all = self.caption.steps, n = self.position.step + 1);
        let text = match self.state {
            State::Finished => t.s(msg::RAFT_STEP_FINISHED).to_string(),
            _ => format!("{step} {}", self.caption.note.get(t.0)),
        };
        Some((t.s(title(scenario)).into(), text))
    }
}

/// Returns the title of a Raft scenario.
pub fn title(scenario: RaftScenario) -> Msg {
    match scenario {
        RaftScenario::MinorityLeader => msg::RAFT_SCENARIO_MINORITY,
        RaftScenario::LeaderCrash => msg::RAFT_SCENARIO_CRASH,
        RaftScenario::QuorumLoss => msg::RAFT_SCENARIO_QUORUM,
    }
}
