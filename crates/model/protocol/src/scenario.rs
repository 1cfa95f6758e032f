//! The scenarios that play in the running cluster: the start screen's examples, and those of the Raft view.
//!
//! ```text
//!   page ── ScenarioQuery { Position } ──▶ engine: the scenario's YAML, and the cluster
//!     ▲ └── the turn's inputs ───────────▶   │
//!     └──── Turn, once a move is due ◀───────┘
//! ```
//!
//! The page keeps the position, and sends the inputs as if the user had. The input log therefore has only ordinary
//! inputs, which can be undone and shared, and whose replay does not depend on the scenario's file.

use serde::{Deserialize, Serialize};

use crate::lesson::Translated;
use crate::{Input, TermId};
use trace::Phase;

/// An example of the start screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Example {
    /// Creates a Deployment.
    Deployment,
    /// Turns encryption on, and creates a Secret.
    EncryptedSecret,
    /// Replaces a ConfigMap with an outdated copy.
    Conflict,
    /// Deletes a ConfigMap that has a finalizer.
    Finalizer,
    /// Writes a key before and after the leader crashes.
    LeaderCrash,
    /// Runs a Pod, takes the quorum away, and tries a write.
    Outage,
}

impl Example {
    /// Every example, in the order of the start screen.
    pub const ALL: [Self; 6] = [
        Self::Deployment,
        Self::EncryptedSecret,
        Self::Conflict,
        Self::Finalizer,
        Self::LeaderCrash,
        Self::Outage,
    ];

    /// Returns its name in `static/scenarios/examples.yaml` and in `data-example` attributes.
    pub fn name(self) -> &'static str {
        match self {
            Self::Deployment => "deployment",
            Self::EncryptedSecret => "secret",
            Self::Conflict => "conflict",
            Self::Finalizer => "finalizer",
            Self::LeaderCrash => "crash",
            Self::Outage => "outage",
        }
    }

    /// Returns the phase of its last command that shows its point.
    pub fn phase(self) -> Phase {
        match self {
            Self::Deployment => Phase::Request,
            Self::EncryptedSecret => Phase::Encrypt,
            Self::Conflict => Phase::Read,
            Self::Finalizer => Phase::Admission,
            Self::LeaderCrash | Self::Outage => Phase::Replicate,
        }
    }

    /// Reports whether its point includes what the controllers write in response.
    pub fn is_about_controllers(self) -> bool {
        self == Self::Deployment
    }
}

/// A scenario of the Raft view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RaftScenario {
    /// The leader is partitioned from the majority during a write.
    MinorityLeader,
    /// The leader crashes after a write.
    LeaderCrash,
    /// A majority crashes before a write.
    QuorumLoss,
}

impl RaftScenario {
    /// Every one, in the order of the menu.
    pub const ALL: [Self; 3] = [Self::MinorityLeader, Self::LeaderCrash, Self::QuorumLoss];

    /// Returns its name in `static/scenarios/raft.yaml` and in `data-scenario` attributes.
    pub fn name(self) -> &'static str {
        match self {
            Self::MinorityLeader => "minority",
            Self::LeaderCrash => "crash",
            Self::QuorumLoss => "quorum",
        }
    }
}

/// Identifies a scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ScenarioId {
    Example(Example),
    Raft(RaftScenario),
}

/// How far a scenario has been played. Only the engine advances it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScenarioPosition {
    pub scenario: ScenarioId,
    /// The terminal that runs its commands.
    pub terminal: TermId,
    /// The value of each `<<name>>` in its file.
    pub values: Vec<(String, String)>,
    /// The index of the step.
    pub step: usize,
    /// The index of the move in that step.
    pub next: usize,
    /// How far that move has come.
    pub progress: MoveProgress,
}

/// How far one move has been played.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoveProgress {
    /// The virtual time at which it began, in nanoseconds.
    pub since: Option<u64>,
    /// Set once its inputs have been sent, to the number of lines that its terminal has when they have all arrived.
    pub sent: Option<u64>,
}

impl ScenarioPosition {
    /// Returns the start of a scenario. `server` names the API server that its commands go to.
    pub fn start(scenario: ScenarioId, terminal: TermId, server: &str) -> ScenarioPosition {
        let values = vec![("server".to_owned(), server.to_owned())];
        ScenarioPosition { scenario, terminal, values, step: 0, next: 0, progress: MoveProgress::default() }
    }
}

/// What the page must do for a scenario to go on.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Turn {
    /// The position that it applies to.
    pub from: ScenarioPosition,
    /// The inputs to send, in order.
    pub inputs: Vec<Input>,
    /// The position afterwards.
    pub to: ScenarioPosition,
    /// The step at that position.
    pub caption: Caption,
    pub state: State,
}

/// Describes a step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Caption {
    /// The number of steps in the scenario.
    pub steps: usize,
    /// What this one does.
    pub note: Translated,
    /// Whether the cluster runs slowly during it.
    pub is_slow: bool,
}

/// What a scenario does after a [`Turn`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum State {
    Running,
    /// The cluster pauses until the user goes on.
    Paused {
        /// Names what follows.
        label: Translated,
        /// Whether the next move restores every link.
        heals: bool,
    },
    Finished,
    /// A move is impossible in this cluster, or has waited too long. The text is untranslated.
    Failed(String),
    /// A command of the user keeps its terminal busy.
    Displaced,
}
