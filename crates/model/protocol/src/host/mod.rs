//! Framing for the engine's exported function `call(ptr, len) → ptr << 32 | len`.
//!
//! A request is an [`Op`] byte and a body. A response is the fixed-size header below, which the worker reads
//! without postcard, then a postcard `Vec<Event>` or the operation's result. Integers are little-endian.
//! The frequent operations have binary bodies, and the rare ones [`json`].
//!
//! | offset | size | field |
//! |---|---|---|
//! | 0 | 1 | mode: 0 paused, 1 real time, 2 fast, 255 error (the rest is a UTF-8 message) |
//! | 1 | 1 | from bit 0: `dirty`, `pending_events`, `at_breakpoint` and `command_running` of [`RunProgress`] |
//! | 4 | 4 | speed × 1000 in real-time mode |
//! | 8 | 8 | event index |
//! | 16 | 8 | virtual time, ns |
//! | 24 | 8 | time of the next event, ns; all ones: none |
//! | 32 | 8 | revision |
//! | 40 | … | body |

pub mod json;

use crate::{Command, Config, Input, Mode, RunProgress, ViewCommand};
use serde::{Deserialize, Serialize};

/// Length in bytes of a response header.
pub const HEAD: usize = 40;

/// [`Op::Run`] flag for replay: ignores breakpoints, steps and pauses.
pub const PASS_STOPS: u8 = 1;

/// [`Op::Run`] flag: keeps events queued for a later response.
pub const KEEP_EVENTS: u8 = 2;

/// The first byte of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Op {
    /// Starts the cluster, once per instance. Body: postcard [`Boot`].
    Boot = 0,
    /// Body: postcard [`crate::Command`].
    Command = 1,
    /// Runs at most `max` events, none later than `until`. Body: `max` u64, `until` u64 (ns), flags u8.
    ///
    /// The clock stays at the time of the last event, so an input always enters at an event's time and replay
    /// is exact.
    Run = 2,
    /// Returns the next chunk of the saved cluster; an empty chunk ends it. No body.
    Save = 3,
    /// Returns the JSON result file of the running lesson, without earlier attempts. Body: the input log.
    /// Each log entry is a u64 event index, a u32 length and an encoded [`crate::Command`].
    Result = 4,
    /// Returns the text of a share link. Body: a [`json::LinkRequest`], then the input log of every run, each ended by
    /// an empty entry.
    Link = 5,
    /// Decodes a result file, without a running cluster. Returns a u32 length, an empty boot message
    /// and the input logs.
    Open = 6,
    /// Runs a script in a separate cluster, like `etcdscope run --trace`. Body: a [`json::ScriptRequest`]. Returns a
    /// [`json::ScriptResult`].
    Script = 7,
    /// Runs a job without a cluster of its own. Body: postcard [`crate::teach::Job`]. Returns a
    /// [`crate::teach::JobResult`].
    Job = 8,
    /// Starts to read a database file, in an instance without a cluster. Body: the file's size, u64, and a byte
    /// that is 1 if it is to be compared with the open one. This and the
    /// next two operations return a [`crate::snapshot::FileResponse`].
    SnapshotOpen = 9,
    /// Body: the bytes of the file that the last response wanted.
    SnapshotData = 10,
    /// Body: postcard [`crate::snapshot::Request`].
    SnapshotRequest = 11,
    /// Starts a run of the sizing lab, in an instance without a cluster. Body: postcard [`crate::sizing::Plan`].
    SizingStart = 12,
    /// Advances that run. Body: the most simulation events to run, u32. Returns a byte that is 1 if the run has
    /// ended, and a [`crate::sizing::Update`].
    SizingAdvance = 13,
    /// Like [`Op::Boot`], for a saved cluster. Body: the output of [`Op::Save`].
    Load = 14,
    /// Like [`Op::Command`] with [`crate::Run::Go`], or with [`crate::Run::Pause`] if the speed is 0. Body: u32.
    SetSpeed = 15,
    /// Body: postcard [`Command`]. Returns the result of [`describe`]: a [`CommandKind`] byte and UTF-8 text.
    Describe = 16,
    /// Returns a [`json::Status`]. No body.
    Status = 17,
    /// Decodes a share link, without a running cluster. Returns a [`json::OpenedLink`], then its boot message and
    /// input logs as for [`Op::Open`].
    OpenLink = 18,
    /// Returns the postcard form of a message, for tests. Body: a [`json::PlainMessage`].
    Encode = 19,
    /// Returns the pending [`crate::external::Reply`]s, each after its call's ID, as a postcard list. Without any,
    /// it returns nothing. No body.
    TakeReplies = 20,
    /// Plays an answer's scenario in a separate cluster. Body: its text. Returns a [`json::PlayedScenario`], then the
    /// cluster's boot message and input log as for [`Op::Open`].
    Scenario = 21,
    /// Returns a [`json::Transcript`] of the events in the body of a response, for tests.
    Transcript = 22,
    /// Like [`Op::Boot`], for a cluster on a copy of a backup. Body: a [`crate::snapshot::FileResponse::Copied`].
    BootCopy = 23,
    /// Returns the JSON result file of an exercise that was never started, without running any of it. Body: postcard
    /// [`Boot`].
    BlankResult = 24,
}

impl Op {
    /// Every operation.
    #[rustfmt::skip]
    pub const ALL: [Op; 25] = [
        Op::Boot, Op::Command, Op::Run, Op::Save, Op::Result, Op::Link, Op::Open, Op::Script, Op::Job,
        Op::SnapshotOpen, Op::SnapshotData, Op::SnapshotRequest, Op::SizingStart, Op::SizingAdvance,
        Op::Load, Op::SetSpeed, Op::Describe, Op::Status, Op::OpenLink, Op::Encode, Op::TakeReplies,
        Op::Scenario, Op::Transcript, Op::BootCopy, Op::BlankResult,
    ];

    /// Decodes the first byte of a request.
    pub fn from_byte(byte: u8) -> Option<Op> {
        Op::ALL.into_iter().find(|op| *op as u8 == byte)
    }
}

/// What the worker, which does not decode commands, needs to know about one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(test, derive(ts_rs::TS), ts(repr(enum)))]
#[repr(u8)]
pub enum CommandKind {
    /// A [`crate::Run`].
    Run = 0,
    /// A [`ViewCommand`] other than [`ViewCommand::Follow`].
    View = 1,
    /// Selects the request to follow.
    Follow = 2,
    /// Opens or resizes a terminal, which the page does without the user. This and the following kinds are inputs.
    TerminalSetup = 3,
    /// A line entered in a terminal.
    TerminalLine = 4,
    /// Interrupts a terminal's command, ends its input or closes the terminal.
    TerminalControl = 5,
    /// Returns from the editor to the command that opened it.
    Edited = 6,
    /// An action in the running lesson.
    LessonAction = 7,
    /// Any other input of the user.
    OtherInput = 8,
    /// A message from a program outside the simulation. These are frequent, so the response has no events.
    External = 9,
    /// A fault, a repair or another change to the cluster that the user makes without a terminal.
    Control = 10,
}

/// Returns the kind of a command, and the line that it enters or the path that it writes, if any.
pub fn describe(command: &Command) -> (CommandKind, &str) {
    let input = match command {
        Command::Run(_) => return (CommandKind::Run, ""),
        Command::View(ViewCommand::Follow(_)) => return (CommandKind::Follow, ""),
        Command::View(_) => return (CommandKind::View, ""),
        Command::Input(input) => input,
    };
    match input {
        Input::TermOpen { .. } | Input::TermResize { .. } => (CommandKind::TerminalSetup, ""),
        Input::TermLine { line, .. } => (CommandKind::TerminalLine, line),
        Input::TermInterrupt { .. } | Input::TermEof { .. } | Input::TermClose { .. } => {
            (CommandKind::TerminalControl, "")
        }
        Input::Edited { .. } => (CommandKind::Edited, ""),
        Input::Lesson(_) => (CommandKind::LessonAction, ""),
        Input::External(..) => (CommandKind::External, ""),
        Input::Fault(_) | Input::Encryption { .. } | Input::Safeguard { .. } => (CommandKind::Control, ""),
        Input::WriteFile { path, .. } => (CommandKind::OtherInput, path),
        _ => (CommandKind::OtherInput, ""),
    }
}

/// Parameters for starting a cluster.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Boot {
    /// Ignored if `lesson` or `saved` is set.
    pub config: Config,
    /// The text of a lesson file, which configures the cluster.
    pub lesson: Option<String>,
    /// The output of [`Op::Save`].
    pub saved: Option<Vec<u8>>,
    /// The values of the lesson's variables.
    pub variant: crate::lesson::Variant,
}

/// Encodes a response header.
pub fn head(progress: &RunProgress) -> [u8; HEAD] {
    let mut head = [0; HEAD];
    let (mode, speed) = match progress.mode {
        Mode::Paused => (0, 0),
        Mode::RealTime { speed } => (1, speed),
        Mode::Fast => (2, 0),
    };
    head[0] = mode;
    head[1] = u8::from(progress.dirty)
        | u8::from(progress.pending_events) << 1
        | u8::from(progress.at_breakpoint) << 2
        | u8::from(progress.command_running) << 3;
    head[4..8].copy_from_slice(&speed.to_le_bytes());
    head[8..16].copy_from_slice(&progress.event.to_le_bytes());
    head[16..24].copy_from_slice(&progress.now.to_le_bytes());
    head[24..32].copy_from_slice(&progress.next.unwrap_or(u64::MAX).to_le_bytes());
    head[32..40].copy_from_slice(&progress.revision.to_le_bytes());
    head
}

/// Splits a response into its header and body, or returns the engine's error message.
pub fn split(response: &[u8]) -> Result<(RunProgress, &[u8]), String> {
    if response.first() == Some(&255) {
        return Err(String::from_utf8_lossy(&response[1..]).into_owned());
    }
    let (head, body) = response.split_at_checked(HEAD).ok_or("truncated response header")?;
    let u64_at = |at: usize| u64::from_le_bytes(head[at..at + 8].try_into().expect("eight bytes"));
    let mode = match head[0] {
        0 => Mode::Paused,
        1 => Mode::RealTime { speed: u32::from_le_bytes(head[4..8].try_into().expect("four bytes")) },
        _ => Mode::Fast,
    };
    let next = Some(u64_at(24)).filter(|&n| n != u64::MAX);
    let progress = RunProgress {
        event: u64_at(8),
        now: u64_at(16),
        next,
        revision: u64_at(32),
        mode,
        dirty: head[1] & 1 != 0,
        pending_events: head[1] & 2 != 0,
        at_breakpoint: head[1] & 4 != 0,
        command_running: head[1] & 8 != 0,
    };
    Ok((progress, body))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn header_round_trips() {
        let progress = RunProgress {
            event: 7,
            now: 13_080_414_000,
            next: None,
            revision: 224,
            mode: Mode::RealTime { speed: 500 },
            dirty: false,
            pending_events: true,
            at_breakpoint: true,
            command_running: true,
        };
        let mut response = head(&progress).to_vec();
        response.push(9);
        assert_eq!(split(&response), Ok((progress, &[9u8][..])));
        assert_eq!(split(b"\xffno"), Err("no".to_string()));
        assert!(split(&[0; 3]).is_err());
    }
}
