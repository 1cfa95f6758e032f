//! Controls virtual time, and reports how far it has come.

use crate::query::Stride;
use cluster_types::TermId;
use serde::{Deserialize, Serialize};
use trace::Stage;

/// Controls virtual time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum Run {
    /// Stops processing events.
    Pause,
    /// Runs at `speed`/1000 times real time.
    Go { speed: u32 },
    /// Runs as fast as possible.
    Fast,
    /// Processes one event, then pauses.
    StepEvent,
    /// Pauses at the next step of the followed request (or the next stage of any request, if none is followed), at
    /// its end, or after a virtual minute without progress.
    StepStage,
    /// Pauses when the followed request reaches a stage.
    UntilStage {
        #[cfg_attr(test, ts(type = "string"))]
        stage: Stage,
    },
    /// Pauses when no terminal is running a command, or after `limit` nanoseconds.
    UntilIdle { limit: u64 },
    /// Runs like [`Run::StepStage`] until [`crate::query::Steps::landing`] has a result for these arguments.
    UntilStep { index: usize, stride: Stride },
    /// Pauses when a member sends a Raft message, or after a virtual minute without one.
    StepMessage,
    /// Follows the main request of the command that the last line in a terminal has begun, and pauses at its first
    /// step. A cluster that runs in real time does so until then, and goes on if the command sends no request. A paused
    /// one runs at most to the end of the command. Does nothing if the line has begun no command.
    StepCommand { term: TermId, stride: Stride },
}

/// The state of the simulation after a call. The worker uses it to schedule the next one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct RunProgress {
    /// Index of the last processed event.
    pub event: u64,
    /// Virtual time in nanoseconds.
    pub now: u64,
    /// Virtual time of the next scheduled event.
    pub next: Option<u64>,
    /// The highest store revision among the members.
    pub revision: u64,
    /// Whether the caller should run another slice, and when.
    pub mode: Mode,
    /// Whether a disk or file has changed since the last save.
    pub dirty: bool,
    /// Whether events such as terminal output are queued for the page.
    pub pending_events: bool,
    /// Whether the last event hit a breakpoint. The request that hit it is followed.
    pub at_breakpoint: bool,
    /// Whether the terminal that received the last input is running a command.
    pub command_running: bool,
}

/// How virtual time advances.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default, Serialize, Deserialize)]
pub enum Mode {
    /// Nothing happens until the next [`Run`].
    #[default]
    Paused,
    /// At `speed`/1000 times real time.
    RealTime { speed: u32 },
    /// As fast as possible, including while a step is in progress.
    Fast,
}
