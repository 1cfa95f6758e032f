//! The messages between the page and the worker. `web/js/messages.ts` declares the same types in TypeScript.
//!
//! A *guest* cluster belongs to a lesson or a share link. The user's own cluster stays saved while it runs.

use serde::{Deserialize, Serialize};
use serde_bytes::{ByteBuf, Bytes};

use crate::state::course::{LessonProgress, RunningLesson};

/// A request from the page to the worker. A `boot` field is an encoded [`protocol::host::Boot`].
#[derive(Debug, Serialize)]
#[serde(tag = "type", rename_all = "kebab-case", rename_all_fields = "camelCase")]
pub enum Request<'a> {
    /// Executes an encoded [`protocol::Command`].
    Command { bytes: &'a Bytes },
    /// Restarts a failed download of the engine.
    RetryDownload,
    /// Moves to an event that has already happened, and pauses.
    Rewind { event: u64 },
    /// Like [`Request::Rewind`], but stops before the last input that entered at the event.
    RewindBeforeInput { event: u64 },
    /// Moves to the last moment at which a revision was the newest, and pauses.
    RewindToRevision { revision: i64 },
    /// Moves to an event and a number of inputs, and discards what followed.
    Undo { event: u64, inputs: u32 },
    /// Switches to the timeline that the last [`Message::Forked`] abandoned.
    SwitchTimeline,
    /// Starts a new cluster, and keeps the user's previous one as a backup.
    Reset { boot: &'a Bytes },
    /// Restores that backup.
    RestoreBackup,
    /// Replaces the user's cluster with one from a file, and keeps a backup.
    ImportCluster { bytes: &'a Bytes },
    /// Requests the cluster as a [`Message::File`].
    ExportCluster,
    /// Requests a [`Message::ShareLink`], [`Message::ShareLesson`] or [`Message::ShareUnavailable`].
    Share,
    /// Starts or resumes a lesson as a guest. With `keep_running`, does nothing if it is already running.
    StartLesson { boot: &'a Bytes, keep_running: bool },
    /// Starts a guest with the [`protocol::teach::Replay::log`] of a learner, at one of its `starts`.
    Replay { boot: &'a Bytes, log: &'a Bytes, start: (u64, u32) },
    /// Starts a draft as a guest that is never saved, and replays the `log` of a [`protocol::teach::Job::Solve`].
    Preview { boot: &'a Bytes, log: Option<&'a Bytes> },
    /// Returns to the user's own cluster.
    LeaveGuest,
    /// Requests the results of an assignment, given as boot messages, as a [`Message::File`]. Without any, it has the running lesson's.
    ExportResult { learner: &'a str, assignment: Vec<ByteBuf> },
    /// Requests a [`Message::Progress`] for these exercises, now and after every change.
    LoadProgress { boots: Vec<ByteBuf> },
    /// Requests the progress of all lessons as a [`Message::File`].
    ExportProgress { learner: &'a str },
    /// Leaves the running lesson, and deletes all progress.
    ClearProgress,
    /// Merges a progress file into the stored progress.
    ImportProgress { bytes: &'a Bytes },
}

/// A message from the worker to the page.
#[derive(Debug, Deserialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum Message {
    /// A response from the engine.
    Response(Response),
    /// The engine download has progressed.
    DownloadProgress { percent: u8 },
    /// The engine download failed. The worker waits for [`Request::RetryDownload`].
    DownloadFailed { error: String },
    /// The first cluster is being restored from storage or a link.
    Restoring,
    /// Another cluster was requested. Its first response follows, or a [`NoticeKind::Rejected`].
    Switching,
    /// The cluster that has just started is a guest, but not a lesson.
    Guest,
    /// The cluster that has just started is the preview of a draft.
    Preview,
    /// The cluster was saved at this revision.
    Saved { revision: u64 },
    /// The cluster that has just started was loaded at this revision.
    Loaded { revision: u64 },
    /// An input in the past abandoned the timeline up to event `end`. `first_line` is the first command typed
    /// in it, or empty.
    #[serde(rename_all = "camelCase")]
    Forked { end: u64, first_line: String },
    /// A file to download.
    File { name: String, bytes: ByteBuf },
    /// The `world` parameter of a link to this cluster.
    ShareLink { payload: String },
    /// The boot message of the running lesson, which is shared instead of its cluster.
    ShareLesson { boot: ByteBuf },
    /// The cluster cannot be shared, because it cannot be reproduced from its inputs.
    ShareUnavailable,
    /// The stored progress of each exercise in the last [`Request::LoadProgress`].
    Progress { lessons: Vec<Option<LessonProgress>>, running: Option<RunningLesson> },
    /// A progress file with `count` lessons was imported.
    ProgressImported { count: u32 },
    /// Something to report to the user. `detail` is untranslated, and may be empty.
    Notice { kind: NoticeKind, detail: String },
}

/// An engine response and its place in the timeline.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Response {
    /// A header and events, as described in [`protocol::host`].
    pub bytes: ByteBuf,
    pub cause: Cause,
    /// The furthest event reached.
    pub newest: u64,
    /// The number of this response. After a rewind, that of the last response before the restored state.
    pub sequence: u64,
    /// The original event of a response that a rewind replayed.
    pub replayed_at: Option<u64>,
}

/// Why the engine responded. After any cause but `Update` it has no subscriptions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Cause {
    /// A command was executed or time has passed.
    Update,
    /// A cluster has started.
    Started,
    /// A cluster has started and its inputs are about to be replayed. `Rewound` follows.
    Replaying,
    /// The cluster was moved to another point in its timeline.
    Rewound,
}

/// What a [`Message::Notice`] reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum NoticeKind {
    /// The engine rejected a request.
    Rejected,
    /// The engine panicked, and the last input was undone.
    Crashed,
    /// The worker cannot continue.
    Fatal,
    /// A script of the page could not be loaded.
    ScriptUnavailable,
    /// Another tab holds the saved cluster, so this one saves nothing.
    StorageLocked,
    SaveFailed,
    /// The saved cluster could not be read and was set aside.
    SavedClusterDamaged,
    /// The previous cluster is available through [`Request::RestoreBackup`].
    ClusterReplaced,
    /// The revision is from before the page was loaded, so it has no position to rewind to.
    RevisionUnavailable,
    LinkDamaged,
    /// The link is from another build.
    LinkIncompatible,
    /// The stored progress is from another version of the engine. It is kept, but cannot be resumed.
    LessonRestarted,
    ProgressUnreadable,
}
