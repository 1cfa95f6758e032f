//! The messages between the page and its workers. `web/js/generated/protocol.ts` is generated from them.

mod kind;
#[cfg(test)]
mod typescript;

pub use self::kind::{ClusterKind, KindProperties, Limits, Saving, Sharing};
use crate::socket::RelayInfo;
use crate::teach::FirstTry;
use serde::{Deserialize, Serialize};
#[cfg(not(test))]
use serde_bytes::ByteBuf;
#[cfg(test)]
use typescript::Bytes as ByteBuf;

/// A request from the page to the worker. A `boot` field is an encoded [`crate::host::Boot`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "kebab-case", rename_all_fields = "camelCase")]
pub enum Request {
    /// Executes an encoded [`crate::Command`].
    Command { bytes: ByteBuf },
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
    /// Returns to before the last [`UserAction`]. Sends a [`Message::Undone`].
    UndoAction,
    /// Runs a connected cluster as fast as possible up to a virtual time in ns, and from there in real time.
    CatchUp { time: u64 },
    /// Makes this tab the one that saves the cluster.
    TakeOver,
    /// Switches to the timeline that the last [`Message::Forked`] abandoned.
    SwitchTimeline,
    /// Starts a new cluster, and keeps the user's previous one as a backup.
    Reset { boot: ByteBuf },
    /// Opens that backup. The cluster that it replaces becomes the backup.
    OpenBackup,
    /// Returns to the last cluster that a [`NoticeKind::GuestReplaced`] was about. Repeating it visits each in turn.
    ReturnToGuest,
    /// Forgets all those clusters.
    DiscardGuests,
    /// Starts the user's own cluster in spite of a [`NoticeKind::OwnFrozen`].
    RetryOwn,
    /// Requests that cluster as a [`Message::File`], without starting it.
    ExportOwn,
    /// Opens, paused, what the last [`NoticeKind::GuestFrozen`] or [`NoticeKind::AttemptFrozen`] was about.
    RetryGuest,
    /// Replaces the user's cluster with one from a file, and keeps a backup.
    ImportCluster { bytes: ByteBuf },
    /// Requests the cluster as a [`Message::File`].
    ExportCluster,
    /// Requests a [`Message::ShareLink`], [`Message::ShareLesson`] or [`Message::ShareUnavailable`].
    /// `focus` is an encoded [`crate::view::Focus`].
    Share { focus: ByteBuf },
    /// Starts or resumes a lesson as a guest. With `keep_running`, does nothing if it is already running.
    StartLesson { boot: ByteBuf, keep_running: bool },
    /// Starts a guest in which the scenario of an answer has been played. With `keep_edited`, does nothing if it is
    /// already running and has inputs of the user.
    StartScenario { answer: String, text: String, keep_edited: bool },
    /// Starts a guest with the [`crate::teach::Replay::log`] of a learner, at one of its `starts`.
    Replay { boot: ByteBuf, log: ByteBuf, start: (u64, u32) },
    /// Starts a draft as a guest that is never saved, and replays the `log` of a [`crate::teach::Job::Solve`].
    Preview {
        boot: ByteBuf,
        #[cfg_attr(test, ts(optional))]
        log: Option<ByteBuf>,
    },
    /// Starts a guest for the [`crate::slides::Deck::log`] of a presentation, paused before its first input.
    Present { log: ByteBuf },
    /// Moves that guest to the position and the virtual time of a slide, and discards whatever else was done in it.
    /// Getting there is spread over `duration` ms. A [`Message::Arrived`] follows, unless another request takes over.
    Seek { event: u64, inputs: u32, time: u64, duration: u32 },
    /// Starts a guest on a [`crate::snapshot::FileResponse::Copied`] of the named file. Nothing of it is saved.
    StartBackup { file: String, copy: ByteBuf },
    /// Returns to the user's own cluster.
    LeaveGuest,
    /// Requests the results of an assignment, given as boot messages, as a [`Message::File`]. Without any,
    /// it has the running lesson's.
    ExportResult { learner: String, assignment: Vec<ByteBuf> },
    /// Requests a [`Message::Progress`] for these exercises, now and after every change.
    LoadProgress { boots: Vec<ByteBuf> },
    /// Requests the progress of all lessons as a [`Message::File`].
    ExportProgress { learner: String },
    /// Leaves the running lesson, and deletes all progress.
    ClearProgress,
    /// Merges a progress file into the stored progress.
    ImportProgress { bytes: ByteBuf },
    /// Requests a [`Message::File`] for everything that was set aside because this version cannot read it.
    ExportUnreadable,
}

/// A message from the worker to the page.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum Message {
    /// A response from the engine.
    Response(Response),
    /// The engine download has progressed.
    DownloadProgress { percent: u8 },
    /// The engine download failed. The worker waits for [`Request::RetryDownload`].
    DownloadFailed { error: String },
    /// The first cluster is being reopened from storage or a link.
    Reopening,
    /// Another cluster was requested. Its first response follows, or a [`NoticeKind::Rejected`].
    Switching,
    /// The worker has not responded for some time or, with `None`, responds again. From `web/js/watchdog.ts`.
    Unresponsive { cluster: Option<Unresponsive> },
    /// The worker has been replaced, to stop its cluster. The new one knows of no earlier request or notice, and starts
    /// the user's own cluster.
    Restarting,
    /// Real programs can no longer reach the connected cluster. A notice says why.
    Disconnected,
    /// The cluster was saved at this revision.
    Saved { revision: u64 },
    /// The cluster that has just started was loaded at this revision.
    Loaded { revision: u64 },
    /// An input in the past abandoned the timeline up to event `end`. `first_line` is the first command typed
    /// in it, or empty.
    #[serde(rename_all = "camelCase")]
    Forked { end: u64, first_line: String },
    /// An action was undone, which abandoned the timeline up to event `end`. If it was a command, `line` is its first.
    Undone { end: u64, line: String },
    /// The latest actions of the timeline have changed. They are in order, and include those after a rewound cluster.
    Actions { list: Vec<UserAction> },
    /// The last [`Request::Seek`] has ended, and the cluster is paused.
    Arrived,
    /// Which tab saves the cluster.
    Ownership { state: Ownership },
    /// What a notice reported no longer applies.
    Resolved { kind: NoticeKind },
    /// A file to download.
    File { name: String, bytes: ByteBuf },
    /// The `world` parameter of a link to this cluster.
    ShareLink { payload: String },
    /// The boot message of the running lesson, which is shared instead of its cluster.
    ShareLesson { boot: ByteBuf },
    /// The cluster cannot be shared, because it cannot be reproduced from its inputs.
    ShareUnavailable,
    /// The stored progress of each exercise in the last [`Request::LoadProgress`], and the IDs of all that were
    /// finished in another version or variant.
    Progress { lessons: Vec<Option<LessonProgress>>, finished: Vec<String>, running: Option<RunningLesson> },
    /// A progress file with `count` lessons was imported.
    ProgressImported { count: u32 },
    /// Something to report to the user. `detail` is untranslated, and may be empty.
    Notice { kind: NoticeKind, detail: String },
}

/// A cluster that does not respond.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Unresponsive {
    /// It can be that of a cluster which has not finished starting.
    pub kind: ClusterKind,
    /// Its worker has work of the user's that could not be stored.
    pub has_unstored_work: bool,
}

/// An engine response and its place in the timeline.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Response {
    /// A header and events, as described in [`crate::host`].
    pub bytes: ByteBuf,
    pub cause: Cause,
    /// The furthest event reached.
    pub newest: u64,
    /// The number of this response. After a rewind, that of the last response before the restored state.
    pub sequence: u64,
    /// The original event of a response that a rewind replayed.
    #[cfg_attr(test, ts(optional))]
    pub replayed_at: Option<u64>,
    /// Set in a cluster's first response, whose cause is [`Cause::Started`] or [`Cause::Replaying`].
    #[cfg_attr(test, ts(optional))]
    pub start: Option<Box<Start>>,
}

/// Something that the user has done to the cluster: a command in a terminal, or the use of a control such as *Crash*.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct UserAction {
    /// The event at which it entered.
    pub event: u64,
    /// Its first input, as a postcard [`crate::Command`].
    pub command: ByteBuf,
}

/// Describes a cluster that has just started.
#[derive(Debug, Default, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(optional_fields))]
pub struct Start {
    pub kind: ClusterKind,
    /// The ID of the answer whose scenario it has played.
    pub answer: Option<String>,
    /// That answer's encoded [`crate::lesson::Evidence`], unless the cluster was resumed.
    pub evidence: Option<ByteBuf>,
    /// The encoded [`crate::view::Focus`] of the link that has opened it.
    pub focus: Option<ByteBuf>,
    /// The relay through which real programs can reach it.
    pub relay: Option<RelayInfo>,
    /// The name of the snapshot that it runs on.
    pub file: Option<String>,
    /// Set if it has frozen before, so that the user can interrupt or undo a command before it runs on.
    pub paused: Option<bool>,
}

/// Why the engine responded. After any cause but `Update`, the page must replace its subscriptions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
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

/// Which tab saves the cluster. Any other runs a copy.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Ownership {
    #[default]
    ThisTab,
    OtherTab,
    /// The other tab has closed, and this one's copy has changes of its own.
    Vacant,
}

/// What a [`Message::Notice`] reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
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
    /// The cluster's latest state is not stored. A [`Message::Resolved`] follows once it is.
    SaveFailed,
    /// The cluster is approaching a size that browsers refuse to store.
    ClusterLarge,
    /// Lesson progress could not be stored. See [`Request::ExportProgress`].
    ProgressUnsaved,
    /// The page could not write to local storage. A [`Message::Resolved`] follows once everything is stored.
    LocalStorageFailed,
    /// This tab's copy replaced the saved cluster, which is available through [`Request::OpenBackup`].
    CopySaved,
    NothingToUndo,
    /// A saved cluster, the user's own or a guest, could not be read. See [`Request::ExportUnreadable`].
    SavedClusterDamaged,
    /// The stored progress could not be read. See [`Request::ExportUnreadable`].
    SavedProgressDamaged,
    /// The previous cluster is available through [`Request::OpenBackup`].
    ClusterReplaced,
    /// The previous cluster was an answer's or a link's, and had the user's work. See [`Request::ReturnToGuest`].
    GuestReplaced,
    /// The revision is from before the page was loaded, so it has no position to rewind to.
    RevisionUnavailable,
    LinkDamaged,
    /// The engine cannot read or start what is in the link.
    LinkIncompatible,
    /// The link is from another replay version, and was replayed by input order and virtual time.
    LinkApproximate,
    /// A cluster other than the saved one has stopped responding, and the user's own runs instead.
    GuestStopped,
    /// The same, and it was stored before that. See [`Request::RetryGuest`].
    GuestFrozen,
    /// A guest was stopped at its memory limit.
    GuestOutOfMemory,
    /// The lesson starts from its first step, because its stored attempt was stopped. See [`Request::RetryGuest`].
    AttemptFrozen,
    /// The user's own cluster has stopped responding, so a [`ClusterKind::StandIn`] runs. See [`Request::RetryOwn`].
    OwnFrozen,
    /// The same, and [`Request::OpenBackup`] can replace it.
    OwnFrozenWithBackup,
    /// The stored progress is from another version of the engine. It is kept, but cannot be resumed.
    LessonRestarted,
    ProgressUnreadable,
    /// No relay has accepted the link's token.
    RelayRefused,
    /// The relay is connected to another tab.
    RelayBusy,
    /// The relay has another replay version.
    RelayIncompatible,
    /// The relay has closed the socket.
    RelayStopped,
    /// Another cluster has replaced the connected one.
    RelayLeft,
    /// The programs' requests have filled the input log.
    RelayLogFull,
    /// The programs' connections were closed, because history was discarded.
    RelayReset,
    /// A cluster that can hold real secrets was not shared or exported.
    ClusterPrivate,
}

/// What is stored of the lesson that the learner is taking.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct RunningLesson {
    /// Its index in [`Request::LoadProgress`].
    #[cfg_attr(test, ts(optional))]
    pub index: Option<usize>,
    /// The number of its practice variant.
    #[cfg_attr(test, ts(optional))]
    pub practice: Option<u16>,
    pub first_tries: Vec<FirstTry>,
    /// An earlier attempt got further, and remains the stored result.
    pub behind: bool,
}

/// The stored progress of one lesson.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LessonProgress {
    /// The number of completed steps.
    pub done: u16,
    pub steps: u16,
}

/// How a job in the pool of workers has ended. `bytes` are a postcard [`crate::teach::JobResult`].
#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum JobOutcome {
    Done { bytes: ByteBuf },
    Timeout,
    Crashed { detail: String },
}

/// News about a run of the sizing lab.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum SizingMessage {
    /// Each is a postcard [`crate::sizing::Update`].
    Updates {
        updates: Vec<ByteBuf>,
    },
    /// The engine's memory has reached this size, and may not grow.
    OutOfMemory {
        bytes: u64,
    },
    Failed {
        error: String,
    },
}

/// News about the database file that the user opened.
#[derive(Debug, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum SnapshotMessage {
    /// A file was chosen, and replaces any other.
    Opening {
        name: String,
    },
    /// A second file was chosen, to compare with the first.
    OpeningOther {
        name: String,
    },
    /// That file is invalid. The first stays open.
    OtherFailed {
        error: String,
    },
    /// A copy has been made, and has been passed on to the cluster's worker.
    Copied,
    Progress {
        percent: u8,
    },
    /// A postcard [`crate::snapshot::Reply`].
    Reply {
        bytes: ByteBuf,
    },
    /// The file is a damaged archive.
    Damaged {
        error: String,
    },
    /// The file cannot be used, although it need not be damaged.
    Failed {
        error: String,
    },
}
