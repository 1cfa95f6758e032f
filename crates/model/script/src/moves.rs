//! Moves: the scripted inputs of a set-up, a control, a solution and a scenario.
//!
//! To add a kind, add a variant here, and its inputs in `lesson`'s `moves.rs`.

use crate::markup::{Expression, Template};
use crate::text::Text;
use crate::value::{Duration, Name, Number, Shorthand};
use protocol::{MAX_APISERVERS, WorkloadAction};
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::{Map, Value};
use std::fmt;
use trace::{Safeguard, Stage};

/// An API server, counted from 1.
pub(crate) type Server = Number<1, { MAX_APISERVERS as u32 }>;

/// One scripted input, or a wait. It is a command for terminal 1, `continue`, or an object with a field that names
/// its kind, as in `{sleep: 5s}`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(
    remote = "Self",
    rename = "a command line, `continue` or a move",
    rename_all = "kebab-case",
    deny_unknown_fields
)]
#[serde(bound(deserialize = "E: Expression"))]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(rename = "Move", untagged, transform = or_string))]
pub enum Move<E = String> {
    /// Completes a step that has no actions.
    #[serde(skip)]
    Continue,
    /// Answers the current step's prediction with this option.
    Answer {
        answer: Number<1, 9>,
    },
    /// Enters a value for an action or a goal, counted from 1; by default the first that asks for one.
    Enter {
        enter: Template<E>,
        goal: Option<Number<1, 99>>,
    },
    /// Types one or more lines into a terminal. The next move waits for the command, unless `wait` is false.
    Line {
        #[serde(default)]
        terminal: Number<1, 8>,
        line: String,
        #[serde(default = "yes")]
        wait: bool,
    },
    /// Sends Ctrl-C to this terminal.
    Interrupt {
        interrupt: Number<1, 8>,
    },
    Fault(Fault),
    /// Turns encryption at rest on with this configuration, or off with null, for one API server or for all.
    Encryption {
        #[cfg_attr(test, schemars(with = "Value", extend("oneOf" = [{"type": "string"}, {"type": "null"}])))]
        encryption: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        server: Option<Server>,
    },
    /// Adds a key for this resource to the configuration of an API server, by default the first, unless it encrypts
    /// the resource already.
    Encrypt {
        encrypt: String,
        process: Option<String>,
    },
    /// Saves a file in the editor. The path is absolute, or under the home directory.
    File {
        file: String,
        #[serde(default)]
        text: String,
    },
    /// Holds requests at a stage, in one process or in all.
    Hold {
        hold: Name<Stage>,
        #[serde(skip_serializing_if = "Option::is_none")]
        process: Option<String>,
    },
    /// Releases the requests that are held at a stage.
    Release {
        release: Name<Stage>,
        #[serde(skip_serializing_if = "Option::is_none")]
        process: Option<String>,
    },
    /// Switches a safeguard on or off.
    Safeguard {
        safeguard: Name<Safeguard>,
        #[serde(default)]
        enabled: bool,
    },
    /// Starts or stops the workload of the Guarantees panel.
    Workload {
        workload: Name<WorkloadAction>,
    },
    /// Lets virtual time pass.
    Sleep {
        sleep: Duration,
    },
    /// Lets virtual time pass until a condition about the cluster's current state holds, by default for 10 minutes.
    Wait {
        wait: E,
        timeout: Option<Duration>,
    },
    /// Pauses the cluster until the user presses a button with this label. Only the page's own scenarios can.
    #[cfg_attr(test, schemars(skip))]
    Pause {
        pause: Box<Text>,
    },
}

#[cfg(test)]
fn or_string(schema: &mut schemars::Schema) {
    let kinds = schema.get_mut("anyOf").and_then(Value::as_array_mut).unwrap();
    kinds.insert(0, serde_json::json!({"type": "string"}));
}

fn yes() -> bool {
    true
}

/// Injects or clears a fault. A `member` can be any process, or `leader` for the current leader.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
#[cfg_attr(test, derive(schemars::JsonSchema), schemars(tag = "fault"))]
pub enum Fault {
    Crash {
        member: String,
    },
    Stop {
        member: String,
    },
    Restart {
        member: String,
    },
    Pause {
        member: String,
    },
    Resume {
        member: String,
    },
    /// Makes it the leader.
    Lead {
        member: String,
    },
    /// Cuts all its links.
    Isolate {
        member: String,
    },
    /// Restores all its links.
    Reconnect {
        member: String,
    },
    /// Cuts one direction of a link, or `both`.
    Cut {
        from: String,
        to: String,
        #[serde(default)]
        both: bool,
    },
    Heal {
        from: String,
        to: String,
        #[serde(default)]
        both: bool,
    },
    StopHost {
        host: String,
    },
    StartHost {
        host: String,
    },
    /// Makes each fsync take this long, at most a minute.
    SlowDisk {
        member: String,
        fsync: Duration,
    },
    /// Cuts it off from the majority, together with the other voters that are not needed for one.
    IsolateMinority {
        member: String,
    },
    /// Crashes a majority of the voters, sparing this one if there are others.
    CrashMajority {
        member: String,
    },
    /// Clears every fault, and releases the held requests.
    Recover {},
    /// Clears the faults of the members, their links and their messages.
    RecoverEtcd {},
}

impl Fault {
    /// Returns the process whose controls offer it.
    pub fn member(&self) -> Option<&str> {
        use Fault::*;
        match self {
            Crash { member }
            | Stop { member }
            | Restart { member }
            | Pause { member }
            | Resume { member } => Some(member),
            Lead { member } | Cut { from: member, .. } | Heal { from: member, .. } => Some(member),
            _ => None,
        }
    }
}

impl<E> Move<E> {
    /// Returns the move that types `line` into a terminal.
    pub fn line(terminal: u32, line: &str, wait: bool) -> Move<E> {
        Move::Line { terminal: Number(terminal), line: line.trim_end().to_owned(), wait }
    }

    /// Reports whether it only lets time pass.
    pub fn is_wait(&self) -> bool {
        matches!(self, Move::Sleep { .. } | Move::Wait { .. })
    }
}

/// Returns the name and the fields of a variant, which serde writes as `{"NAME": {FIELDS}}`.
fn variant(written: &Value) -> Option<(&String, &Map<String, Value>)> {
    written.as_object()?.iter().next().and_then(|(name, fields)| Some((name, fields.as_object()?)))
}

impl<E: Serialize> Move<E> {
    /// Returns the fields of its object, with the one that names its kind first.
    fn fields(&self) -> Option<Vec<(String, Value)>> {
        let written = Move::serialize(self, serde_json::value::Serializer).ok()?;
        let (kind, fields) = variant(&written)?;
        let (first, fields) = match fields.get(kind) {
            Some(value) => (value.clone(), fields),
            None => variant(&written[kind]).map(|(fault, fields)| (fault.clone().into(), fields))?,
        };
        let others = fields.clone().into_iter().filter(|(name, _)| name != kind);
        Some([(kind.clone(), first)].into_iter().chain(others).collect())
    }
}

impl<E: Serialize> Serialize for Move<E> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Move::Continue => serializer.serialize_str("continue"),
            Move::Line { terminal: Number(1), line, wait: true } if line != "continue" => {
                serializer.serialize_str(line)
            }
            _ => serializer.collect_map(self.fields().unwrap_or_default()),
        }
    }
}

impl<'de, E: Expression> Deserialize<'de> for Move<E> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        #[derive(Deserialize)]
        #[serde(transparent, bound = "E: Expression")]
        struct Object<E>(#[serde(deserialize_with = "Move::deserialize")] Move<E>);

        Ok(match Shorthand::deserialize(deserializer)? {
            Shorthand::Short(text) if text == "continue" => Move::Continue,
            Shorthand::Short(line) => Move::line(1, &line, true),
            Shorthand::Unquoted(text) => {
                return Err(Error::custom(format!("is not a move; to run it as a command, write {text:?}")));
            }
            Shorthand::Long(Object(Move::Line { terminal, line, wait })) => {
                Move::line(terminal.0, &line, wait)
            }
            Shorthand::Long(Object(other)) => other,
        })
    }
}

/// Describes the move on a worksheet or in an error. By default that is its first field, as in `hold: commit`.
impl<E: Serialize> fmt::Display for Move<E> {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let ways = |both: &bool| if *both { " (both ways)" } else { "" };
        match self {
            Move::Continue => f.write_str("continue"),
            Move::Line { terminal: Number(1), line, .. } => f.write_str(line),
            Move::Line { terminal: Number(terminal), line, .. } => write!(f, "[{terminal}] {line}"),
            Move::Interrupt { interrupt: Number(1) } => f.write_str("Ctrl-C"),
            Move::Interrupt { interrupt: Number(terminal) } => write!(f, "[{terminal}] Ctrl-C"),
            Move::Fault(Fault::Lead { member }) => write!(f, "make {member} the leader"),
            Move::Fault(Fault::Cut { from, to, both }) => write!(f, "cut {from} → {to}{}", ways(both)),
            Move::Fault(Fault::Heal { from, to, both }) => write!(f, "heal {from} → {to}{}", ways(both)),
            Move::Fault(Fault::SlowDisk { member, fsync }) => write!(f, "slow disk {member}: {fsync}"),
            Move::Fault(Fault::IsolateMinority { member }) => write!(f, "isolate a minority with {member}"),
            Move::Fault(Fault::CrashMajority { member }) => write!(f, "crash a majority without {member}"),
            Move::Encryption { encryption: None, .. } => f.write_str("encryption: off"),
            Move::Encryption { encryption: Some(text), .. } => write!(f, "encryption:\n{text}"),
            Move::File { file, text } => write!(f, "{file}:\n{text}"),
            Move::Safeguard { safeguard, enabled } => {
                write!(f, "{} {}", if *enabled { "enable" } else { "disable" }, safeguard.0.name())
            }
            Move::Sleep { sleep } => write!(f, "sleep {}", sleep.0 as f64 / 1e9),
            _ => {
                let word = |value: &Value| value.as_str().map_or(value.to_string(), String::from);
                match &self.fields().unwrap_or_default()[..] {
                    // Such as `crash m1` or `stop host cp1`.
                    [(_, fault), names @ ..] if matches!(self, Move::Fault(_)) => {
                        f.write_str(&word(fault).replace('-', " "))?;
                        names.iter().try_for_each(|(_, name)| write!(f, " {}", word(name)))
                    }
                    [(kind, value), ..] => write!(f, "{kind}: {}", word(value)),
                    [] => Ok(()),
                }
            }
        }
    }
}
