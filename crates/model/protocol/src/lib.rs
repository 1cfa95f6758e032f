//! The messages between the page and the engine, encoded with postcard.
//!
//! The page sends [`Command`]s and receives [`Event`]s. A view subscribes to a [`Query`] and receives a new
//! [`QueryResult`] whenever it changes, so the page's state does not grow with the cluster.
//!
//! There are three groups of commands:
//! - [`Input`]: changes the cluster. It is logged with its event index and replayed when stepping back.
//! - [`View`]: read-only. It must not draw random numbers or advance the event index.
//! - [`Run`]: controls virtual time.
//!
//! [`Input`] and [`Config`] are saved, and are declared in [`cluster_types`]. The other types are only exchanged within
//! one build. [`host`] describes the framing.

pub mod backup;
pub mod explanation;
pub mod host;
pub mod json;
pub mod lesson;
pub mod query;
pub mod scenario;
mod size;
pub mod sizing;
pub mod slides;
pub mod snapshot;
pub mod socket;
pub mod teach;
pub mod text;
pub mod view;
mod view_kind;
pub mod worker;

pub use cluster_types::{
    Config, Fault, Input, MAX_APISERVERS, MAX_MEMBERS, MAX_NODES, Profile, REPLAY_VERSION, Tamper, TermId,
    Topology, TraceId, WorkloadAction, external, samples, status::Replacement,
};
pub use query::{AnyQuery, Query, QueryResult, SubscriptionId};
pub use size::format_size;
pub use upstream::{ETCD, KUBERNETES};
pub use view::{Diagnostic, Suggestion, View};
pub use view_kind::ViewKind;

use serde::{Deserialize, Serialize, de::DeserializeOwned};
use trace::Stage;

/// Protocol version, reported in decoding errors.
pub const VERSION: u32 = 1;

/// A message from the page to the engine.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Command {
    /// Changes the cluster; logged.
    Input(Input),
    /// Read-only; not logged.
    View(View),
    /// Starts, stops or steps time; not logged.
    Run(Run),
}

/// Identifies one run of a client, such as kubectl.
pub type RunId = u64;

/// Identifies one execution of a stage.
pub type SpanId = u64;

/// Why a process has not started, or has not become the leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FaultFailure {
    /// It has yet to finish a graceful shutdown.
    ShuttingDown,
    /// Its static Pod has no manifest.
    NoManifest,
    /// It has exited with `error`, which is also in the file at the path `log`.
    Exited { error: String, log: Option<String> },
    /// No member has the leadership to transfer.
    NoLeader,
    /// Raft has aborted the transfer, after an election timeout.
    TransferAborted,
}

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
    /// Runs like [`Run::StepStage`] until [`query::Steps::landing`] has a result for these arguments.
    UntilStep { index: usize, stride: query::Stride },
    /// Pauses when a member sends a Raft message, or after a virtual minute without one.
    StepMessage,
    /// Follows the main request of the command that the last line in a terminal has begun, and pauses at its first
    /// step. A cluster that runs in real time does so until then, and goes on if the command sends no request. A paused
    /// one runs at most to the end of the command. Does nothing if the line has begun no command.
    StepCommand { term: TermId, stride: query::Stride },
}

/// A message from the engine to the page. A response repeats the `request_id` of its [`View`] command.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Event {
    /// Terminal output: standard output and standard error in the order written, with LF line endings.
    Term { term: TermId, data: Vec<u8> },
    /// The shell is waiting for a line. `more` is set if it continues an incomplete command.
    Prompt { term: TermId, prompt: String, more: bool },
    /// The command with this `id` has started. Further lines go to its standard input.
    Busy { term: TermId, command: String, id: u64 },
    /// The command that runs in a terminal has been given this line, which ends with a line feed.
    Stdin { term: TermId, text: String },
    /// Clears a terminal's screen.
    Clear { term: TermId },
    /// The commands running in a terminal have changed. The foreground command is listed first.
    Running { term: TermId, commands: Vec<String> },
    /// The complete new result of a subscription.
    QueryResult { id: SubscriptionId, result: QueryResult },
    /// The response to [`View::Check`], in source order.
    Diagnostics { request_id: u32, list: Vec<Diagnostic> },
    /// The response to [`View::Complete`]. A suggestion replaces the text from byte `from` to the cursor.
    Completions { request_id: u32, from: u32, list: Vec<Suggestion> },
    /// The response to [`View::Suggest`], in the same form.
    Suggestions { request_id: u32, from: u32, list: Vec<Suggestion> },
    /// A program such as `kubectl edit` opens the file `name` in the editor and waits for [`Input::Edited`].
    Edit { effect: u64, term: TermId, name: String, text: String },
    /// A command about `subject`, such as a process or path, failed. `reason` is for display.
    Rejected { subject: String, reason: String },
    /// A [`Fault`] has not had its effect on this process, at once or within a few seconds.
    FaultFailed { process: String, reason: FaultFailure },
    /// The response to a [`lesson::LessonAction::Select`].
    Selected(lesson::Selected),
    /// A command has ended in a lesson's cluster with this exit status. `requests` are its writes, or else its reads.
    /// It has left the last `unread` bytes of its [`Event::Stdin`] to the shell.
    Ended { id: u64, status: i32, unread: usize, requests: Vec<lesson::SentRequest> },
    /// The cluster was saved with earlier releases of Kubernetes or etcd, and this has been changed to open it.
    Upgraded(Vec<Replacement>),
    /// The cluster has started on a copy of a backup.
    Restored(backup::Startup),
    /// A terminal is to show or hide what is typed for its running command, as `read -s` asks.
    Echo { term: TermId, on: bool },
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

/// Encodes a message.
pub fn encode<T: Serialize>(value: &T) -> Vec<u8> {
    postcard::to_allocvec(value).expect("plain data always encodes into a growing buffer")
}

/// Decodes a message. The error describes the mismatch.
pub fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, String> {
    postcard::from_bytes(bytes).map_err(|e| format!("protocol version {VERSION}: {e}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn events_round_trip() {
        let events = vec![
            Event::Term { term: 1, data: b"ok\n".to_vec() },
            Event::QueryResult {
                id: SubscriptionId(3),
                result: query::ClusterQuery {}.found(Default::default()),
            },
        ];
        assert_eq!(decode::<Vec<Event>>(&encode(&events)), Ok(events));
    }

    #[test]
    fn bad_bytes_are_an_error() {
        assert!(decode::<Command>(&[9, 9, 9]).is_err());
        assert!(decode::<Command>(&[]).is_err());
    }
}
