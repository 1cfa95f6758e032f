//! Moves: the scripted inputs of a lesson's set-up, controls and solutions, and of every scenario.

use crate::markup::Template;
use crate::reader::Node;
use cel::Program;
use protocol::scenario::Translated;
use protocol::{Fault, WorkloadAction};
use trace::{Safeguard, Stage};

/// One action of a scripted learner.
#[derive(Clone, Debug, PartialEq)]
pub enum Move {
    /// Answers the current step's prediction with this option, from 1.
    Choose(u16),
    /// Completes a step that has no actions.
    Continue,
    /// Enters a value.
    Enter {
        /// The action or goal that it answers, counted from 1; by default the first that asks for a value.
        goal: Option<u16>,
        /// The value, which may have placeholders.
        value: Template,
    },
    /// Types lines into a terminal.
    Line {
        /// The terminal, counted from 1. It is opened if necessary.
        terminal: u32,
        /// One or more lines, without a trailing newline.
        line: String,
        /// Whether the next move waits for the command to finish.
        wait: bool,
    },
    /// Sends Ctrl-C to a terminal.
    Interrupt(u32),
    /// Injects or clears a fault. The name `leader` refers to the current leader.
    Fault(Fault),
    /// Cuts all links of a member, or with `false` restores them.
    Isolate(String, bool),
    /// Cuts a member off from the majority, together with the other voters that are not needed for one.
    IsolateMinority(String),
    /// Crashes a majority of the voters, sparing this one if there are others.
    CrashMajority(String),
    /// Clears the faults.
    Recover(Recovery),
    /// Adds a new key for a resource to the configuration of the API server with this name, by default the first,
    /// unless it encrypts the resource already.
    Encrypt(String, Option<String>),
    /// Turns encryption at rest on with this configuration, or off, for the API server with this index or for all.
    Encryption(Option<String>, Option<usize>),
    /// Saves a file in the editor.
    File {
        /// An absolute path, or one under the home directory.
        path: String,
        /// The new contents.
        text: String,
    },
    /// Holds requests at a stage, in one process or in all.
    Hold(Stage, Option<String>),
    /// Releases the requests held at a stage.
    Release(Stage, Option<String>),
    /// Switches a safeguard on or off.
    Safeguard(Safeguard, bool),
    /// Starts or stops the workload of the Guarantees panel.
    Workload(WorkloadAction),
    /// Advances virtual time by this many nanoseconds.
    Sleep(u64),
    /// Advances virtual time until a condition holds.
    Wait {
        /// An expression about the cluster's current state.
        condition: Program,
        /// The virtual nanoseconds after which the move fails.
        timeout: u64,
    },
    /// Pauses the cluster until the user presses a button with this label. Only a [`crate::live_scenario`] has a user.
    Pause(Translated),
}

/// What [`Move::Recover`] repairs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Recovery {
    /// The members, their links and their held messages.
    Etcd,
    /// Also every other process, and the held requests.
    All,
}

const KINDS: [&str; 14] = [
    "answer",
    "enter",
    "line",
    "interrupt",
    "fault",
    "encryption",
    "encrypt",
    "file",
    "hold",
    "release",
    "safeguard",
    "workload",
    "sleep",
    "wait",
];

/// Maximum duration of a sleep, in seconds.
const MAX_SLEEP: u64 = 3600;
/// The default `timeout` of a wait, in nanoseconds.
const WAIT_TIMEOUT: u64 = 600_000_000_000;
/// Maximum duration of an fsync, in seconds.
const MAX_FSYNC: u64 = 60;

/// Parses a Go duration of at most an hour into nanoseconds.
pub(crate) fn duration(text: &str) -> Option<u64> {
    let nanos = u64::try_from(gocompat::time::parse_duration(text).ok()?).ok()?;
    (nanos <= MAX_SLEEP * 1_000_000_000).then_some(nanos)
}

/// Reads a required duration, in nanoseconds.
pub(crate) fn required_duration(node: &Node) -> Option<u64> {
    let nanos = duration(&node.string());
    if nanos.is_none() {
        node.report(format!("must be a time such as 5s or 1500ms, at most {MAX_SLEEP}s"));
    }
    nanos
}

/// Reads the name of one of `choices`, which is required.
fn named<T: Copy>(node: &Node, choices: &[T], name: fn(T) -> &'static str) -> Option<T> {
    node.required_string();
    node.choice(choices, name)
}

fn fault(node: &Node) -> Option<Move> {
    let field = node.get("fault");
    let action = field.one_of(&[
        "crash",
        "stop",
        "restart",
        "pause",
        "resume",
        "lead",
        "isolate",
        "reconnect",
        "cut",
        "heal",
        "stop-host",
        "start-host",
        "slow-disk",
        "isolate-minority",
        "crash-majority",
        "recover",
        "recover-etcd",
    ]);
    if ["recover", "recover-etcd"].contains(&action.as_str()) {
        node.allow_fields(&["fault"]);
        return Some(Move::Recover(if action == "recover" { Recovery::All } else { Recovery::Etcd }));
    }
    if action == "slow-disk" {
        node.allow_fields(&["fault", "member", "fsync"]);
        let fsync = duration(&node.get("fsync").string()).filter(|nanos| *nanos <= MAX_FSYNC * 1_000_000_000);
        if fsync.is_none() {
            node.get("fsync").report(format!("must be a time such as 200ms, at most {MAX_FSYNC}s"));
        }
        let process = node.get("member").required_string();
        return Some(Move::Fault(Fault::SlowDisk { process, fsync: fsync? }));
    }
    if ["stop-host", "start-host"].contains(&action.as_str()) {
        node.allow_fields(&["fault", "host"]);
        let host = node.get("host").required_string();
        return Some(Move::Fault(if action == "stop-host" {
            Fault::StopHost { host }
        } else {
            Fault::StartHost { host }
        }));
    }
    if ["cut", "heal"].contains(&action.as_str()) {
        node.allow_fields(&["fault", "from", "to", "both"]);
        let (from, to, both) = (
            node.get("from").required_string(),
            node.get("to").required_string(),
            node.get("both").boolean(false),
        );
        return Some(Move::Fault(if action == "cut" {
            Fault::Cut { from, to, both }
        } else {
            Fault::Heal { from, to, both }
        }));
    }
    node.allow_fields(&["fault", "member"]);
    let process = node.get("member").required_string();
    Some(match action.as_str() {
        "crash" => Move::Fault(Fault::Crash { process }),
        "stop" => Move::Fault(Fault::Stop { process }),
        "restart" => Move::Fault(Fault::Restart { process }),
        "pause" => Move::Fault(Fault::Pause { process }),
        "resume" => Move::Fault(Fault::Resume { process }),
        "lead" => Move::Fault(Fault::Lead { process }),
        "isolate" | "reconnect" => Move::Isolate(process, action == "isolate"),
        "isolate-minority" => Move::IsolateMinority(process),
        "crash-majority" => Move::CrashMajority(process),
        _ => return None,
    })
}

impl Move {
    /// Parses a command line, or an object with one of the keys in `KINDS`. Reports a diagnostic and returns
    /// `None` for anything else.
    pub fn parse(node: &Node) -> Option<Move> {
        if let Some(line) = node.json.as_str() {
            return Some(match line {
                "continue" => Move::Continue,
                line => Move::Line { terminal: 1, line: line.trim_end().to_owned(), wait: true },
            });
        }
        let Some(kind) = KINDS.into_iter().find(|k| node.json.get(k).is_some()) else {
            node.report(format!(
                "is not a move; expected a command line, `continue`, or one of {}",
                KINDS.join(", ")
            ));
            return None;
        };
        let value = node.get(kind);
        let process = || Some(node.get("process").string()).filter(|name| !name.is_empty());
        let terminal = |node: &Node, default| node.number(1, 8, default) as u32;
        Some(match kind {
            "answer" => {
                node.allow_fields(&["answer"]);
                Move::Choose(value.number(1, 9, None) as u16)
            }
            "enter" => {
                node.allow_fields(&["enter", "goal"]);
                let goal = Some(node.get("goal").number(1, 99, Some(0)) as u16).filter(|goal| *goal > 0);
                Move::Enter { goal, value: value.required_template() }
            }
            "line" => {
                node.allow_fields(&["terminal", "line", "wait"]);
                Move::Line {
                    terminal: terminal(&node.get("terminal"), Some(1)),
                    line: value.required_string().trim_end().to_owned(),
                    wait: node.get("wait").boolean(true),
                }
            }
            "interrupt" => {
                node.allow_fields(&["interrupt"]);
                Move::Interrupt(terminal(&value, None))
            }
            "fault" => fault(node)?,
            "encrypt" => {
                node.allow_fields(&["encrypt", "process"]);
                Move::Encrypt(value.required_string(), process())
            }
            "encryption" => {
                node.allow_fields(&["encryption", "server"]);
                let server = node.get("server").number(1, protocol::MAX_APISERVERS.into(), Some(0)) as usize;
                Move::Encryption((!value.is_missing()).then(|| value.string()), server.checked_sub(1))
            }
            "file" => {
                node.allow_fields(&["file", "text"]);
                Move::File { path: value.required_string(), text: node.get("text").string() }
            }
            "hold" | "release" => {
                node.allow_fields(&[kind, "process"]);
                value.required_string();
                let stage = value.stage()?;
                if kind == "hold" { Move::Hold(stage, process()) } else { Move::Release(stage, process()) }
            }
            "safeguard" => {
                node.allow_fields(&["safeguard", "enabled"]);
                Move::Safeguard(
                    named(&value, Safeguard::ALL, Safeguard::name)?,
                    node.get("enabled").boolean(false),
                )
            }
            "workload" => {
                node.allow_fields(&["workload"]);
                Move::Workload(named(&value, &WorkloadAction::ALL, WorkloadAction::name)?)
            }
            "sleep" => {
                node.allow_fields(&["sleep"]);
                Move::Sleep(required_duration(&value)?)
            }
            _ => {
                node.allow_fields(&["wait", "timeout"]);
                let (condition, timeout) = (value.program()?, node.get("timeout"));
                if let Some(name) = crate::goal_names::history_name(&condition) {
                    value.report(format!("can read only the cluster's current state, not {name}"));
                }
                let timeout = if timeout.is_missing() { WAIT_TIMEOUT } else { required_duration(&timeout)? };
                Move::Wait { condition, timeout }
            }
        })
    }

    /// Describes the move for error messages.
    pub fn describe(&self) -> String {
        let both = |both: bool| if both { " (both ways)" } else { "" };
        match self {
            Move::Choose(n) => format!("answer: {n}"),
            Move::Continue => "continue".to_owned(),
            Move::Enter { value, .. } => {
                format!("enter: {}", value.fill(|p| Some(format!("{{{}}}", p.source()))).unwrap_or_default())
            }
            Move::Line { terminal: 1, line, .. } => line.clone(),
            Move::Line { terminal, line, .. } => format!("[{terminal}] {line}"),
            Move::Interrupt(1) => "Ctrl-C".to_owned(),
            Move::Interrupt(terminal) => format!("[{terminal}] Ctrl-C"),
            Move::Fault(f) => match f {
                Fault::Crash { process } => format!("crash {process}"),
                Fault::Stop { process } => format!("stop {process}"),
                Fault::Restart { process } => format!("restart {process}"),
                Fault::Pause { process } => format!("pause {process}"),
                Fault::Resume { process } => format!("resume {process}"),
                Fault::Lead { process } => format!("make {process} the leader"),
                Fault::Cut { from, to, both: b } => format!("cut {from} → {to}{}", both(*b)),
                Fault::Heal { from, to, both: b } => format!("heal {from} → {to}{}", both(*b)),
                Fault::StopHost { host } => format!("stop host {host}"),
                Fault::StartHost { host } => format!("start host {host}"),
                Fault::SlowDisk { process, fsync } => {
                    format!("slow disk {process}: {}s", *fsync as f64 / 1e9)
                }
                other => format!("{other:?}"),
            },
            Move::Isolate(member, true) => format!("isolate {member}"),
            Move::Isolate(member, false) => format!("reconnect {member}"),
            Move::IsolateMinority(member) => format!("isolate a minority with {member}"),
            Move::CrashMajority(member) => format!("crash a majority without {member}"),
            Move::Recover(Recovery::Etcd) => "recover etcd".to_owned(),
            Move::Recover(Recovery::All) => "recover".to_owned(),
            Move::Encrypt(resource, _) => format!("encrypt: {resource}"),
            Move::Wait { condition, .. } => format!("wait: {}", condition.source()),
            Move::Pause(label) => format!("pause: {}", label.en),
            Move::Encryption(None, _) => "encryption: off".to_owned(),
            Move::Encryption(Some(text), _) => format!("encryption:\n{text}"),
            Move::File { path, text } => format!("{path}:\n{text}"),
            Move::Hold(stage, _) => format!("hold: {}", stage.id()),
            Move::Release(stage, _) => format!("release: {}", stage.id()),
            Move::Safeguard(safeguard, true) => format!("enable {}", safeguard.name()),
            Move::Safeguard(safeguard, false) => format!("disable {}", safeguard.name()),
            Move::Workload(action) => format!("workload: {}", action.name()),
            Move::Sleep(nanos) => format!("sleep {}", *nanos as f64 / 1e9),
        }
    }
}
