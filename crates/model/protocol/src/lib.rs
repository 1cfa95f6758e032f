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
//! [`Input`] and [`Config`] are persisted in share links, results and saves, so a change to them needs a new version
//! of those formats. Other types are only exchanged within one build. [`host`] describes the framing.

pub mod backup;
mod deployment;
pub mod explanation;
pub mod external;
pub mod host;
pub mod json;
pub mod lesson;
pub mod query;
pub mod samples;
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

pub use deployment::{Profile, Topology};
pub use query::{AnyQuery, Query, QueryResult, SubscriptionId};
pub use size::format_size;
pub use upstream::{ETCD, KUBERNETES};
pub use view::{Diagnostic, Suggestion, View};
pub use view_kind::ViewKind;

use serde::{Deserialize, Serialize, de::DeserializeOwned};
use trace::{Safeguard, Stage};

/// Protocol version, reported in decoding errors.
pub const VERSION: u32 = 1;

/// Identifies the behaviour of the simulation. Inputs replay exactly only under the version that recorded them.
///
/// Raise it whenever the same inputs can give other events, bytes or grades, or an [`Input`] is encoded differently.
pub const REPLAY_VERSION: u32 = 16;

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

/// The initial configuration of a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Config {
    /// Seed for all randomness. The same seed and inputs produce the same bytes.
    pub seed: u64,
    /// etcd members: 1 to [`MAX_MEMBERS`].
    pub members: u8,
    /// Number of nodes, each with a kubelet: 0 to [`MAX_NODES`].
    pub nodes: u16,
    /// Whether kubelets are hollow, like kubemark's: Pods start immediately and no events are emitted.
    pub hollow: bool,
    /// Whether the scheduler and the controllers run; without them Pods stay Pending.
    pub controllers: bool,
    /// Whether Kubernetes runs. If false, there is only an empty etcd cluster at revision 1.
    pub kube: bool,
    /// The text of an EncryptionConfiguration to start with.
    pub encryption: Option<String>,
    /// Additional command-line flags for kube-apiserver.
    pub apiserver_flags: String,
    /// Additional command-line flags for every etcd member.
    pub etcd_flags: String,
    /// Whether to write the [`samples`] to the home directory.
    pub samples: bool,
    /// API servers: 1 to [`MAX_APISERVERS`].
    pub apiservers: u8,
    /// How etcd is installed.
    pub profile: Profile,
    /// Which processes share a host. See [`Config::effective_topology`] for the default.
    pub topology: Option<Topology>,
    /// The date at which the cluster starts, in seconds since the Unix epoch. The default is 2026-01-01.
    pub start_date: Option<u32>,
    /// Whether the scheduler and the controller manager are static Pods that hold Leases. See
    /// [`Config::elects_leaders`]. The clusters and links of version 0.1.0 lack this field.
    #[serde(default)]
    pub leader_elect: bool,
}

/// The largest number of etcd members that a cluster starts with.
pub const MAX_MEMBERS: u8 = 5;

/// The largest number of API servers.
pub const MAX_APISERVERS: u8 = 3;

/// The largest number of nodes.
pub const MAX_NODES: u16 = 1000;

impl Config {
    /// Returns the configuration for a first visit to the page.
    pub fn page() -> Config {
        Config { samples: true, profile: Profile::Kubeadm, leader_elect: true, ..Config::default() }
    }

    /// Returns a kubeadm cluster with one control plane host, as in minikube and the CKA and CKS exams.
    pub fn single_control_plane() -> Config {
        Config { members: 1, ..Config::page() }
    }

    /// Reports whether `leader_elect` applies to this cluster: it needs the kubeadm profile and the controllers.
    pub fn can_elect_leaders(&self) -> bool {
        self.profile == Profile::Kubeadm && self.kube && self.controllers
    }

    /// Reports whether `leader_elect` is set and applies.
    pub fn elects_leaders(&self) -> bool {
        self.leader_elect && self.can_elect_leaders()
    }

    /// Returns the topology. If none is set, a kubeadm cluster is stacked and a basic one has no hosts.
    pub fn effective_topology(&self) -> Option<Topology> {
        self.topology.or((self.profile == Profile::Kubeadm).then_some(Topology::Stacked))
    }
}

impl Default for Config {
    fn default() -> Self {
        Config {
            seed: 1,
            members: 3,
            nodes: 1,
            hollow: false,
            controllers: true,
            kube: true,
            encryption: None,
            apiserver_flags: String::new(),
            etcd_flags: String::new(),
            samples: false,
            apiservers: 1,
            profile: Profile::Basic,
            topology: None,
            start_date: None,
            leader_elect: false,
        }
    }
}

/// Identifies a terminal. Assigned by the page, from 1.
pub type TermId = u32;

/// Identifies a request and the work it caused.
pub type TraceId = u64;
/// Identifies one run of a client, such as kubectl.
pub type RunId = u64;

/// Identifies one execution of a stage.
pub type SpanId = u64;

/// A user action that changes the cluster.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum Input {
    /// Starts a shell in a new terminal, which then sends [`Event::Prompt`].
    TermOpen { term: TermId, cols: u16, rows: u16 },
    /// Reports a new terminal size. No program depends on it.
    TermResize { term: TermId, cols: u16, rows: u16 },
    /// Sends a line, without its terminator, to the shell or the running command.
    TermLine { term: TermId, line: String },
    /// Ctrl-C.
    TermInterrupt { term: TermId },
    /// Ctrl-D on an empty line.
    TermEof { term: TermId },
    /// Interrupts the running command and exits the shell.
    TermClose { term: TermId },
    /// Writes a file. `path` is absolute or relative to the home directory.
    WriteFile { path: String, data: Vec<u8> },
    /// Completes the [`Event::Edit`] numbered `effect`. `text` is `None` if the editor was closed without
    /// saving.
    Edited { effect: u64, text: Option<String> },
    /// Enables encryption at rest with this EncryptionConfiguration, or disables it, and restarts the API
    /// server with the index `server`, or all of them. An invalid configuration is rejected.
    Encryption { config: Option<String>, server: Option<usize> },
    /// Injects or clears a fault.
    Fault(Fault),
    /// Blocks a request (every request, if `trace` is `None`) before a stage while the cluster keeps running.
    Hold {
        trace: Option<TraceId>,
        #[cfg_attr(test, ts(type = "string"))]
        stage: Stage,
        /// Limits the hold to one process.
        process: Option<String>,
    },
    /// Removes the [`Input::Hold`] with the same fields.
    Release {
        trace: Option<TraceId>,
        #[cfg_attr(test, ts(type = "string"))]
        stage: Stage,
        process: Option<String>,
    },
    /// An action in the running lesson.
    Lesson(lesson::LessonAction),
    /// Removes a file. A directory is rejected.
    RemoveFile { path: String },
    /// Renames a file, unless `to` exists.
    RenameFile { from: String, to: String },
    /// Changes stored values behind the API server's back.
    Tamper(Tamper),
    /// Switches a safeguard on or off in every process. A saved cluster opens with all of them on.
    Safeguard {
        #[cfg_attr(test, ts(type = "string"))]
        safeguard: Safeguard,
        enabled: bool,
    },
    /// Starts or stops the workload whose history the guarantees are checked on.
    Workload(WorkloadAction),
    /// A message from a program outside the simulation.
    External(external::CallId, external::Message),
    /// Delays what the servers send to the watches of a [`query::Program`] by `delay` ns, at most one minute.
    DelayWatches { program: String, delay: u64 },
}

/// Controls the run that [`query::GuaranteesQuery`] describes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum WorkloadAction {
    /// Starts the clients, and leaves the faults to the user.
    Start,
    /// Starts the clients and a random series of faults, after which the run stops.
    StartWithFaults,
    /// Clears every fault of the members, stops the clients, and runs the checks once the cluster has recovered.
    Stop,
}

impl WorkloadAction {
    /// Every action.
    pub const ALL: [WorkloadAction; 3] =
        [WorkloadAction::Start, WorkloadAction::StartWithFaults, WorkloadAction::Stop];

    /// Returns the name in lesson files.
    pub fn name(self) -> &'static str {
        match self {
            WorkloadAction::Start => "start",
            WorkloadAction::StartWithFaults => "start-with-faults",
            WorkloadAction::Stop => "stop",
        }
    }
}

/// A change that someone with write access to etcd, but without the encryption keys, can make. It is one etcd
/// transaction.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum Tamper {
    /// Inverts the lowest bit of the byte at `offset` in the stored value.
    Flip { key: Vec<u8>, offset: u32 },
    /// Exchanges the stored values of two keys.
    Swap { key: Vec<u8>, other: Vec<u8> },
    /// Puts back every tampered value that has not been written since. Share links have it under its first name.
    #[serde(rename = "Restore")]
    Undo,
}

/// A fault to inject or clear. Processes are identified by name (`m1`, `kube-apiserver`), and held messages
/// by [`query::raft::Message::id`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum Fault {
    /// Kills a process. Unsynced writes are lost.
    Crash { process: String },
    /// Shuts a process down gracefully, like SIGTERM. A member drains its clients and hands over its leadership first.
    Stop { process: String },
    /// Restarts a crashed or stopped process from its disk. If its host is stopped, starts the host.
    Restart { process: String },
    /// Suspends a process, like SIGSTOP.
    Pause { process: String },
    /// Resumes a suspended process, like SIGCONT.
    Resume { process: String },
    /// Cuts the link from one member to another, in that direction only unless `both`.
    Cut { from: String, to: String, both: bool },
    /// Reverts a [`Fault::Cut`]. Lost messages are not redelivered.
    Heal { from: String, to: String, both: bool },
    /// Adds `delay` (ns, at most one minute) and `loss` (per thousand messages) to one direction of a link.
    Link { from: String, to: String, delay: u64, loss: u16 },
    /// Transfers leadership to a member, like `etcdctl move-leader`.
    Lead { process: String },
    /// Holds the messages of a `raftpb.MessageType` on a link. An empty `kind` matches all.
    HoldMessages { from: String, to: String, kind: String },
    /// Removes the [`Fault::HoldMessages`] with the same fields and delivers its messages.
    ReleaseMessages { from: String, to: String, kind: String },
    /// Delivers a held message.
    Deliver { message: u64 },
    /// Discards a held message.
    Drop { message: u64 },
    /// Delivers a copy of a held message and keeps holding it.
    Duplicate { message: u64 },
    /// Cuts the power of a [`query::Host`], which crashes its processes.
    StopHost { host: String },
    /// Starts a stopped host and its processes.
    StartHost { host: String },
    /// Makes each fsync of a member's disk take `fsync` ns, at most one minute. A healthy disk takes 1 ms.
    SlowDisk { process: String, fsync: u64 },
}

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
    /// A command has started. Further lines go to its standard input.
    Busy { term: TermId, command: String },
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
    Ended { term: TermId, status: i32, requests: Vec<lesson::SentRequest> },
    /// The cluster was saved with earlier releases of Kubernetes or etcd, and this has been changed to open it.
    Upgraded(Vec<Replacement>),
    /// The cluster has started on a copy of a backup.
    Restored(backup::Startup),
    /// A terminal is to show or hide what is typed for its running command, as `read -s` asks.
    Echo { term: TermId, on: bool },
}

/// A version, an image or a flag that an upgrade has replaced.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replacement {
    /// What the cluster had.
    pub old: String,
    /// What it has now; empty if that has been removed.
    pub new: String,
    /// The files outside the manifest directories in which it was replaced, such as a backup of a manifest.
    pub copies: Vec<String>,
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
