//! Everything that changes a cluster from outside.

use crate::external;
use crate::fault::Fault;
use crate::lesson::LessonAction;
use serde::{Deserialize, Serialize};
use trace::{Safeguard, Stage};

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
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Input {
    /// Starts a shell in a new terminal, which then sends `protocol::Event::Prompt`.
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
    /// Completes the `protocol::Event::Edit` numbered `effect`. `text` is `None` if the editor was closed without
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
        #[cfg_attr(feature = "typescript", ts(type = "string"))]
        stage: Stage,
        /// Limits the hold to one process.
        process: Option<String>,
    },
    /// Removes the [`Input::Hold`] with the same fields.
    Release {
        trace: Option<TraceId>,
        #[cfg_attr(feature = "typescript", ts(type = "string"))]
        stage: Stage,
        process: Option<String>,
    },
    /// An action in the running lesson.
    Lesson(LessonAction),
    /// Removes a file. A directory is rejected.
    RemoveFile { path: String },
    /// Renames a file, unless `to` exists.
    RenameFile { from: String, to: String },
    /// Changes stored values behind the API server's back.
    Tamper(Tamper),
    /// Switches a safeguard on or off in every process. A saved cluster opens with all of them on.
    Safeguard {
        #[cfg_attr(feature = "typescript", ts(type = "string"))]
        safeguard: Safeguard,
        enabled: bool,
    },
    /// Starts or stops the workload whose history the guarantees are checked on.
    Workload(WorkloadAction),
    /// A message from a program outside the simulation.
    External(external::CallId, external::Message),
    /// Delays what the servers send to the watches of a `protocol::query::Program` by `delay` ns, at most one minute.
    DelayWatches { program: String, delay: u64 },
}

/// Controls the run that `protocol::query::GuaranteesQuery` describes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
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
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Tamper {
    /// Inverts the lowest bit of the byte at `offset` in the stored value.
    Flip { key: Vec<u8>, offset: u32 },
    /// Exchanges the stored values of two keys.
    Swap { key: Vec<u8>, other: Vec<u8> },
    /// Puts back every tampered value that has not been written since. Share links have it under its first name.
    #[serde(rename = "Restore")]
    Undo,
}
