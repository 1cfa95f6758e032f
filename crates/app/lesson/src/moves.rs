//! Moves: what somebody does in a lesson, as its file writes them.

use crate::reader::At;
use protocol::{Fault, Input};
use trace::Stage;

/// What a worked solution does in place of the learner.
#[derive(Clone, Debug, PartialEq)]
pub enum Move {
    /// Answers the current step's prediction with this option, from 1.
    Answer(u16),
    /// Leaves a step without goals.
    Continue,
    /// Types lines into a terminal.
    Line {
        /// From 1; opened if it is not there.
        terminal: u32,
        /// One or more lines, without the last end.
        line: String,
        /// Until the command has ended, before the next move.
        wait: bool,
    },
    /// Ctrl-C.
    Interrupt(u32),
    /// Breaks or mends something. `leader` stands for the member that leads when it is played.
    Fault(Fault),
    /// Turns encryption at rest on with this configuration, or off.
    Encryption(Option<String>),
    /// Saves a file in the editor.
    File {
        /// Absolute, or below the home folder.
        path: String,
        /// What the file holds from then on.
        text: String,
    },
    /// Requests wait at a stage from now on.
    Hold(Stage),
    /// They go on.
    Release(Stage),
    /// Virtual time passes, nanoseconds.
    Sleep(u64),
}

const KINDS: [&str; 9] =
    ["answer", "line", "interrupt", "fault", "encryption", "file", "hold", "release", "sleep"];

/// Longest sleep of one move, seconds.
const SLEEP: u64 = 3600;

/// `5s`, `1500ms`, `2m` in nanoseconds.
fn duration(text: &str) -> Option<u64> {
    let digits = text.find(|c: char| !c.is_ascii_digit())?;
    let unit = match &text[digits..] {
        "ms" => 1_000_000,
        "s" => 1_000_000_000,
        "m" => 60_000_000_000,
        _ => return None,
    };
    let nanos = text[..digits].parse::<u64>().ok()?.checked_mul(unit)?;
    (nanos <= SLEEP * 1_000_000_000).then_some(nanos)
}

fn fault(at: &At) -> Option<Fault> {
    let what = at.get("fault");
    let word = what.word(&["crash", "restart", "pause", "resume", "cut", "heal"]);
    if ["cut", "heal"].contains(&word.as_str()) {
        at.only(&["fault", "from", "to", "both"]);
        let (from, to, both) = (at.get("from").needed(), at.get("to").needed(), at.get("both").flag(false));
        return Some(if word == "cut" {
            Fault::Cut { from, to, both }
        } else {
            Fault::Heal { from, to, both }
        });
    }
    at.only(&["fault", "member"]);
    let process = at.get("member").needed();
    Some(match word.as_str() {
        "crash" => Fault::Crash { process },
        "restart" => Fault::Restart { process },
        "pause" => Fault::Pause { process },
        "resume" => Fault::Resume { process },
        _ => return None,
    })
}

impl Move {
    /// From a line to type, or an object with one of the words of `KINDS`; `None`: neither, and `at` has
    /// noted why.
    pub fn read(at: &At) -> Option<Move> {
        if let Some(line) = at.json.as_str() {
            return Some(match line {
                "continue" => Move::Continue,
                line => Move::Line { terminal: 1, line: line.trim_end().to_owned(), wait: true },
            });
        }
        let Some(kind) = KINDS.into_iter().find(|k| at.json.get(k).is_some()) else {
            at.fault(format!(
                "is no move; a move is a line to type, `continue`, or has {}",
                KINDS.join(", ")
            ));
            return None;
        };
        let it = at.get(kind);
        let terminal = |at: &At, default| at.number(1, 8, default) as u32;
        Some(match kind {
            "answer" => {
                at.only(&["answer"]);
                Move::Answer(it.number(1, 9, None) as u16)
            }
            "line" => {
                at.only(&["terminal", "line", "wait"]);
                Move::Line {
                    terminal: terminal(&at.get("terminal"), Some(1)),
                    line: it.needed().trim_end().to_owned(),
                    wait: at.get("wait").flag(true),
                }
            }
            "interrupt" => {
                at.only(&["interrupt"]);
                Move::Interrupt(terminal(&it, None))
            }
            "fault" => Move::Fault(fault(at)?),
            "encryption" => {
                at.only(&["encryption"]);
                Move::Encryption((!it.missing()).then(|| it.string()))
            }
            "file" => {
                at.only(&["file", "text"]);
                Move::File { path: it.needed(), text: at.get("text").string() }
            }
            "hold" | "release" => {
                at.only(&[kind]);

                it.needed();
                let stage = it.stage()?;
                if kind == "hold" { Move::Hold(stage) } else { Move::Release(stage) }
            }
            _ => {
                at.only(&["sleep"]);
                let nanos = duration(&it.string());
                if nanos.is_none() {
                    it.fault(format!("must be a time such as 5s or 1500ms, at most {SLEEP}s"));
                }
                Move::Sleep(nanos?)
            }
        })
    }

    /// What a person enters for it; an answer, `continue` and waiting are none of the world's.
    pub fn input(&self) -> Option<Input> {
        Some(match self.clone() {
            Move::Answer(_) | Move::Continue | Move::Sleep(_) => return None,
            Move::Line { terminal: term, line, .. } => Input::TermLine { term, line },
            Move::Interrupt(term) => Input::TermInterrupt { term },
            Move::Fault(fault) => Input::Fault(fault),
            Move::Encryption(config) => Input::Encryption { config },
            Move::File { path, text } => Input::WriteFile { path, data: text.into_bytes() },
            Move::Hold(stage) => Input::Hold { trace: None, stage },
            Move::Release(stage) => Input::Release { trace: None, stage },
        })
    }

    /// How it is told to a reader: a line to type as it is, everything else in the file's words.
    pub fn shown(&self) -> String {
        let both = |both: bool| if both { " (both ways)" } else { "" };
        match self {
            Move::Answer(n) => format!("answer: {n}"),
            Move::Continue => "continue".to_owned(),
            Move::Line { terminal: 1, line, .. } => line.clone(),
            Move::Line { terminal, line, .. } => format!("[{terminal}] {line}"),
            Move::Interrupt(1) => "Ctrl-C".to_owned(),
            Move::Interrupt(terminal) => format!("[{terminal}] Ctrl-C"),
            Move::Fault(f) => match f {
                Fault::Crash { process } => format!("crash {process}"),
                Fault::Restart { process } => format!("restart {process}"),
                Fault::Pause { process } => format!("pause {process}"),
                Fault::Resume { process } => format!("resume {process}"),
                Fault::Cut { from, to, both: b } => format!("cut {from} → {to}{}", both(*b)),
                Fault::Heal { from, to, both: b } => format!("heal {from} → {to}{}", both(*b)),
                other => format!("{other:?}"),
            },
            Move::Encryption(None) => "encryption: off".to_owned(),
            Move::Encryption(Some(text)) => format!("encryption:\n{text}"),
            Move::File { path, text } => format!("{path}:\n{text}"),
            Move::Hold(stage) => format!("hold: {}", stage.id()),
            Move::Release(stage) => format!("release: {}", stage.id()),
            Move::Sleep(nanos) => format!("sleep {}", *nanos as f64 / 1e9),
        }
    }
}
