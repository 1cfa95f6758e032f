//! What the page and the engine say to each other: types only, carried as postcard between a page and its own worker.
//!
//! The page sends [`Command`]s; the engine answers with [`Event`]s. A view subscribes to a *result* ([`Query`]) and is
//! sent a [`QueryResult`] whenever what is in it has changed, so that nothing in the page grows with the size of the world.
//!
//! Three kinds of command, told apart by their first byte ([`Command`] has them in this order), because the worker treats
//! them differently:
//! * `0` [`Input`]: changes the world. The worker logs it with the event index at which it entered; going back runs the
//!   same inputs again.
//! * `1` [`View`]: only what the page looks at. Never logged; it must not draw randomness or advance the event index.
//! * `2` [`Run`]: whether and how fast time passes. Never logged.
//!
//! Going back, saving and resetting are done by the worker itself, which owns the module's memory; see [`host`].
//!
//! This format is never stored: page and worker are always of one build. Saved worlds have a versioned format of their own.

#![warn(missing_docs)]

pub mod host;
pub mod lesson;
pub mod query;
pub mod samples;
pub mod view;

pub use query::{Query, QueryResult, SubscriptionId};
pub use view::{Diagnostic, Suggestion, View};

use serde::{Deserialize, Serialize, de::DeserializeOwned};
use trace::Stage;

/// Raised when a type here changes; both sides assert that they agree.
pub const VERSION: u32 = 1;

/// What the page asks of the engine.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Command {
    /// Changes the world; logged.
    Input(Input),
    /// Only looks; not logged.
    View(View),
    /// Starts, stops or steps time; not logged.
    Run(Run),
}

/// The starting world.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Config {
    /// Of everything random in the world: the same seed and inputs give the same bytes.
    pub seed: u64,
    /// etcd members: 1, 3 or 5.
    pub members: u8,
    /// Nodes with a kubelet model.
    pub nodes: u8,
    /// Whether kubelets behave as kubemark's hollow ones, which have no events and whose Pods run at once.
    #[serde(default)]
    pub hollow: bool,
    /// Whether the scheduler and the controllers run; without them Pods stay Pending.
    pub controllers: bool,
    /// False: an empty etcd cluster at revision 1, without an API server.
    pub kube: bool,
    /// The text of an EncryptionConfiguration to start with.
    pub encryption: Option<String>,
    /// Extra flags for kube-apiserver and etcd, as on their command lines.
    pub apiserver_flags: String,
    /// As `apiserver_flags`, for every member.
    pub etcd_flags: String,
    /// Whether [`samples`] lie in the home folder.
    #[serde(default)]
    pub samples: bool,
}

impl Config {
    /// The world that the page begins for a first visit.
    pub fn page() -> Config {
        Config { samples: true, ..Config::default() }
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
        }
    }
}

/// One of the page's terminals, numbered by the page from 1.
pub type TermId = u32;

/// A request and everything it caused, as `sim`'s trace numbers it.
pub type TraceId = u64;

/// One span of a trace: the passing of one stage (once per attempt).
pub type SpanId = u64;

/// What changes the world.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Input {
    /// Starts a shell in its home folder; its prompt comes as [`Event::Prompt`].
    TermOpen {
        /// A number that no open terminal has.
        term: TermId,
        /// Width in characters.
        cols: u16,
        /// Height in lines.
        rows: u16,
    },
    /// The terminal has another size. No program here wraps its output, so the shell goes on as before.
    TermResize {
        /// Whose size it is.
        term: TermId,
        /// Width in characters.
        cols: u16,
        /// Height in lines.
        rows: u16,
    },
    /// One line without its end: a command at the prompt, or input of the running command.
    TermLine {
        /// Where it was typed.
        term: TermId,
        /// UTF-8, without the line end.
        line: String,
    },
    /// Ctrl-C.
    TermInterrupt {
        /// Whose running command is interrupted.
        term: TermId,
    },
    /// Ctrl-D on an empty line.
    TermEof {
        /// Whose running command reads the end of its input.
        term: TermId,
    },
    /// Interrupts the command that runs there and ends the shell.
    TermClose {
        /// The terminal that is gone.
        term: TermId,
    },
    /// Writes a file of the shell's file system, as saving in an editor does.
    WriteFile {
        /// Absolute, or below the home folder: `~/web.yaml`.
        path: String,
        /// What the file holds from now on.
        data: Vec<u8>,
    },
    /// The answer to [`Event::Edit`]; `None`: the editor was closed without saving.
    Edited {
        /// Number of the [`Event::Edit`] that asked.
        effect: u64,
        /// What was saved in the editor.
        text: Option<String>,
    },
    /// Turns encryption at rest on with this configuration, or off: writes the file and the flag in
    /// /etc/kubernetes/manifests/kube-apiserver.yaml, which restarts the API server.
    Encryption {
        /// The text of an EncryptionConfiguration; `None`: off. One that the API server would refuse is not
        /// written.
        config: Option<String>,
    },
    /// Breaks a process or a link, or mends it.
    Fault(Fault),
    /// Requests that match stop at this stage while the world goes on.
    Hold {
        /// Only this request; `None`: any.
        trace: Option<TraceId>,
        /// The stage.
        #[serde(alias = "station")]
        stage: Stage,
    },
    /// Ends a hold; what waited goes on.
    Release {
        /// As in the [`Input::Hold`] that it ends.
        trace: Option<TraceId>,
        /// As in the [`Input::Hold`] that it ends.
        #[serde(alias = "station")]
        stage: Stage,
    },
    /// What a learner does in the running lesson.
    Lesson(lesson::Act),
}

/// What a person can break. Processes are named as in the cluster window (`m1`, `kube-apiserver`, …).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Fault {
    /// Ends the process at once: what was not on its disk is lost.
    Crash {
        /// Of an etcd member, the API server, or a controller.
        process: String,
    },
    /// Starts a process that has crashed, from what its disk holds.
    Restart {
        /// The one to start.
        process: String,
    },
    /// Stops the process where it stands, as SIGSTOP does: it keeps its memory, and the others see it go
    /// silent.
    Pause {
        /// The one to stop.
        process: String,
    },
    /// Lets a paused process go on, as SIGCONT does.
    Resume {
        /// The paused one.
        process: String,
    },
    /// Cuts the link from one member to another, in that direction only unless `both`.
    Cut {
        /// The sending member.
        from: String,
        /// The receiving member.
        to: String,
        /// Also from `to` to `from`.
        both: bool,
    },
    /// Ends a [`Fault::Cut`]; what was lost meanwhile stays lost.
    Heal {
        /// The sending member.
        from: String,
        /// The receiving member.
        to: String,
        /// Also from `to` to `from`.
        both: bool,
    },
    /// Makes one direction of a link slower by `delay` (ns) and lossy: `loss` of a thousand messages are lost.
    Link {
        /// The sending member.
        from: String,
        /// The receiving member.
        to: String,
        /// Added to the link's own latency; at most a minute, 0 ends it.
        delay: u64,
        /// From 0 to 1000, above it all are lost.
        loss: u16,
    },
    /// Asks the leader to hand its leadership to this member (`etcdctl move-leader`).
    Lead {
        /// The member that is to lead; [`Event::LeaderTransferFailed`] says that it does not.
        process: String,
    },
    /// Holds back every message of a type (`MsgApp`; empty: all) on a link, from now on.
    HoldMessages {
        /// The sending member.
        from: String,
        /// The receiving member.
        to: String,
        /// Name of a `raftpb.MessageType`.
        kind: String,
    },
    /// Ends that; what was held is delivered.
    ReleaseMessages {
        /// As in the [`Fault::HoldMessages`] that it ends.
        from: String,
        /// As in the [`Fault::HoldMessages`] that it ends.
        to: String,
        /// As in the [`Fault::HoldMessages`] that it ends.
        kind: String,
    },
    /// Sends a held message on, by its number in [`query::net::Message::id`].
    Deliver {
        /// See [`query::net::Message::id`]; nothing happens if it is not held.
        message: u64,
    },
    /// Throws a held message away.
    Drop {
        /// See [`query::net::Message::id`]; nothing happens if it is not held.
        message: u64,
    },
    /// Sends a copy of a held message on and goes on holding it.
    Duplicate {
        /// See [`query::net::Message::id`]; nothing happens if it is not held.
        message: u64,
    },
}

/// Whether and how fast time passes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Run {
    /// No event happens until another of these.
    Pause,
    /// Follow the wall clock times `speed`/1000.
    Go {
        /// Thousandths: 1000 is as fast as the wall clock.
        speed: u32,
    },
    /// As fast as possible.
    Fast,
    /// One event of the engine, then pause.
    StepEvent,
    /// Until the followed request (or, without one, any request) enters its next stage, or ends, or nothing more
    /// happens for 60 virtual seconds; then pause.
    StepStage,
    /// Until the followed request enters this stage; then pause.
    UntilStage {
        /// The one to stop at.
        stage: Stage,
    },
    /// Until every terminal's command has ended, or `limit` nanoseconds of virtual time have passed; then pause.
    UntilIdle {
        /// Nanoseconds from now on.
        limit: u64,
    },
}

/// What the engine says unasked, or in answer to a command.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Event {
    /// Bytes for a terminal (UTF-8 with `\n` line ends; the page turns them into `\r\n`).
    Term {
        /// Where it is printed.
        term: TermId,
        /// Standard output and standard error in the order in which they were written.
        data: Vec<u8>,
    },
    /// The terminal awaits a line; `more` within a here-document or an unfinished quote.
    Prompt {
        /// The one that waits.
        term: TermId,
        /// What stands before the line: `~ $ `.
        prompt: String,
        /// Whether the line goes on with the command begun before.
        more: bool,
    },
    /// A command began: the terminal's line is now the command's input.
    Busy {
        /// Where it runs.
        term: TermId,
        /// As it was typed.
        command: String,
    },
    /// `clear` and Ctrl-L.
    Clear {
        /// The one to empty.
        term: TermId,
    },
    /// What runs in a terminal has changed.
    Running {
        /// Where it runs.
        term: TermId,
        /// As they were typed: the command that the terminal waits for, then those in the background.
        commands: Vec<String>,
    },
    /// A subscribed window has new content.
    QueryResult {
        /// As in [`View::Subscribe`].
        id: SubscriptionId,
        /// All of it: a window is never sent in parts.
        result: Box<QueryResult>,
    },
    /// The answer to [`View::Check`].
    Diagnostics {
        /// As in the [`View::Check`] that asked.
        ask: u32,
        /// In the text's order; empty: nothing is wrong with it.
        list: Vec<Diagnostic>,
    },
    /// The answer to [`View::Complete`]: what may stand from byte `from` of the line on.
    Completions {
        /// As in the [`View::Complete`] that asked.
        ask: u32,
        /// An offset into the line as it was sent; what stands from there to the cursor is replaced.
        from: u32,
        /// The words that fit, in the shell's order.
        list: Vec<Suggestion>,
    },
    /// The answer to [`View::Suggest`].
    Suggestions {
        /// As in the [`View::Suggest`] that asked.
        ask: u32,
        /// An offset into the text as it was sent, as for [`Event::Completions`].
        from: u32,
        /// The fields or values that fit.
        list: Vec<Suggestion>,
    },
    /// `kubectl edit` (or another program) asks the page's editor for a text; answered by [`Input::Edited`].
    Edit {
        /// To be given back in [`Input::Edited`].
        effect: u64,
        /// Whose command waits for the answer.
        term: TermId,
        /// A file name for the editor's title.
        name: String,
        /// What is to be edited.
        text: String,
    },
    /// What was asked cannot be done; a text of the originals where they have one.
    Rejected {
        /// What it was about: a process, a path, a stage.
        subject: String,
        /// The reason, to be shown as it is.
        reason: String,
    },
    /// Leadership was asked for this member ([`Fault::Lead`]), and another one still leads.
    LeaderTransferFailed {
        /// The member that does not lead.
        process: String,
    },
    /// The answer to [`View::Lesson`]; `Err` says what is wrong with the file.
    Lesson {
        /// As in the [`View::Lesson`] that asked.
        ask: u32,
        /// In the language that was asked for.
        about: Result<lesson::About, String>,
    },
}

/// How far one call of `run` got: what the worker needs to pace the next one, and the page to draw the clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct RunProgress {
    /// Index of the last event that has happened.
    pub event: u64,
    /// Virtual time, nanoseconds since the world's start.
    pub now: u64,
    /// When the next event will happen, if one is due at all.
    pub next: Option<u64>,
    /// The store's revision, as the newest member has applied it.
    pub revision: u64,
    /// Whether the caller should run another slice, and when.
    pub mode: Mode,
    /// Something on the disks changed since the last save.
    pub dirty: bool,
    /// Something waits to be told that a person waits for, such as what a terminal has printed.
    pub pending_events: bool,
}

/// Whether time passes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default, Serialize, Deserialize)]
pub enum Mode {
    /// Nothing happens until the next [`Run`].
    #[default]
    Paused,
    /// Following the wall clock times `speed`/1000.
    Going {
        /// Thousandths, as in [`Run::Go`].
        speed: u32,
    },
    /// As fast as possible, or stepping to a stop.
    Fast,
}

/// Encodes anything of this crate.
pub fn encode<T: Serialize>(value: &T) -> Vec<u8> {
    postcard::to_allocvec(value).expect("plain data always encodes into a growing buffer")
}

/// Decodes anything of this crate; bytes that do not fit are an error, with what was expected.
pub fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, String> {
    postcard::from_bytes(bytes).map_err(|e| format!("protocol version {VERSION}: {e}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The worker reads the first byte; see the crate's description.
    #[test]
    fn the_first_byte_tells_the_kind() {
        let input = Command::Input(Input::TermInterrupt { term: 1 });
        let view = Command::View(View::Unsubscribe { id: SubscriptionId(1) });
        assert_eq!(encode(&input)[0], 0);
        assert_eq!(encode(&view)[0], 1);
        assert_eq!(encode(&Command::Run(Run::Pause))[0], 2);
    }

    #[test]
    fn there_and_back() {
        let events = vec![
            Event::Term { term: 1, data: b"ok\n".to_vec() },
            Event::QueryResult {
                id: SubscriptionId(3),
                result: Box::new(QueryResult::Keys(Default::default())),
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
