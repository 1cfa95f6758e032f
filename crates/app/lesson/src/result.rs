//! A result: what a learner did in a lesson, as one file of readable JSON.
//!
//! It holds the log of inputs and what the page says was achieved. A teacher's program plays the log again; only what it
//! then finds counts.

use crate::attempt::Session;
use crate::desk::Desk;
use protocol::{Command, Config, Input};
use serde::{Deserialize, Serialize};

/// What a result file begins with saying.
const FORMAT: &str = "etcdscope result";
/// The version written, and the only one read.
const VERSION: u32 = 1;
/// Longest file that is read, bytes.
pub const LONGEST: usize = 64 << 20;
/// This engine: release and digest of its sources.
pub const ENGINE: &str = env!("ENGINE_VERSION");

/// The file.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Outcome {
    /// `etcdscope result`, so that other files are told apart.
    pub format: String,
    /// Of this format; another one is refused.
    pub version: u32,
    /// The engine that the inputs were given to.
    pub engine: String,
    /// The lesson that it is a result of.
    pub lesson: LessonName,
    /// Who did it, as they wrote it; may be empty.
    pub learner: String,
    /// The world it began in.
    pub config: Config,
    /// What the page showed: for a person who opens the file.
    pub claims: Vec<Claim>,
    /// The event at which the file was made.
    pub end: u64,
    /// Everything that was entered, in order: what a replay does again.
    pub inputs: Vec<Logged>,
}

/// Which lesson it was.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonName {
    /// As in the lesson's file.
    pub id: String,
    /// SHA-256 of its file.
    pub digest: String,
}

/// How far a step came.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Claim {
    /// The option chosen, from 1.
    pub answer: Option<u16>,
    /// Hints asked for.
    pub hints: u16,
    /// Each goal: met or not.
    pub goals: Vec<bool>,
    /// The step has ended.
    pub done: bool,
}

/// An input and the event at which it entered.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Logged {
    /// Index of the last event before it.
    pub event: u64,
    /// What was entered.
    #[serde(with = "readable")]
    pub input: Input,
}

/// Inputs as JSON, with the bytes of a saved file as text where they are text.
mod readable {
    use protocol::Input;
    use serde::de::Error;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};
    use serde_json::Value;

    #[derive(Serialize, Deserialize)]
    struct Written {
        #[serde(rename = "WriteFile")]
        file: File,
    }

    #[derive(Serialize, Deserialize)]
    struct File {
        path: String,
        text: String,
    }

    pub fn serialize<S: Serializer>(input: &Input, to: S) -> Result<S::Ok, S::Error> {
        if let Input::WriteFile { path, data } = input
            && let Ok(text) = core::str::from_utf8(data)
        {
            let file = File { path: path.clone(), text: text.to_owned() };
            return Written { file }.serialize(to);
        }
        input.serialize(to)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Input, D::Error> {
        let value = Value::deserialize(from)?;
        if value.pointer("/WriteFile/text").is_some() {
            let file = serde_json::from_value::<Written>(value).map_err(D::Error::custom)?.file;
            return Ok(Input::WriteFile { path: file.path, data: file.text.into_bytes() });
        }
        serde_json::from_value(value).map_err(D::Error::custom)
    }
}

/// What a session has to show: one claim a step of the lesson, also for those that have not begun.
pub fn claims(session: &Session) -> Vec<Claim> {
    let claim = |(i, step): (usize, &crate::format::Step)| match session.steps.get(i) {
        Some(b) => Claim {
            answer: b.answer,
            hints: b.hints,
            goals: b.goals.iter().map(|g| g.met).collect(),
            done: session.done || i + 1 < session.steps.len(),
        },
        None => Claim { goals: vec![false; step.goals.len()], ..Claim::default() },
    };
    session.lesson.steps.iter().enumerate().map(claim).collect()
}

/// One entry of the log as the worker hands it over: event u64, length u32 (little endian), bytes.
pub(crate) fn entry<'a>(bytes: &mut &'a [u8]) -> Result<(u64, &'a [u8]), String> {
    let cut = || "the log of inputs is cut short".to_owned();
    let (event, rest) = bytes.split_first_chunk::<8>().ok_or_else(cut)?;
    let (len, rest) = rest.split_first_chunk::<4>().ok_or_else(cut)?;
    let (command, rest) = rest.split_at_checked(u32::from_le_bytes(*len) as usize).ok_or_else(cut)?;
    *bytes = rest;
    Ok((u64::from_le_bytes(*event), command))
}

/// The input that an entry's bytes are the command of.
pub(crate) fn logged(event: u64, command: &[u8]) -> Result<Logged, String> {
    match protocol::decode(command)? {
        Command::Input(input) => Ok(Logged { event, input }),
        _ => Err("the log holds something that is no input".to_owned()),
    }
}

/// The log of one run.
fn log(mut bytes: &[u8]) -> Result<Vec<Logged>, String> {
    let mut inputs = Vec::new();
    while !bytes.is_empty() {
        let (event, command) = entry(&mut bytes)?;
        inputs.push(logged(event, command)?);
    }
    Ok(inputs)
}

/// The log as the worker keeps it.
pub(crate) fn write(inputs: Vec<Logged>, out: &mut Vec<u8>) {
    for Logged { event, input } in inputs {
        let bytes = protocol::encode(&Command::Input(input));
        out.extend(event.to_le_bytes());
        out.extend((bytes.len() as u32).to_le_bytes());
        out.extend(bytes);
    }
}

impl Desk {
    /// The result file of the running lesson, from the log of inputs that the worker keeps.
    ///
    /// # Errors
    /// A world without a lesson, or a log that cannot be read.
    pub fn result(&self, learner: &str, log_bytes: &[u8]) -> Result<Vec<u8>, String> {
        self.outcome(learner, log(log_bytes)?).map(|o| o.to_bytes())
    }

    /// [`Desk::result`] before it is written.
    ///
    /// # Errors
    /// A world without a lesson.
    pub fn outcome(&self, learner: &str, inputs: Vec<Logged>) -> Result<Outcome, String> {
        let session = self.session().ok_or("this world has no lesson")?;
        Ok(Outcome {
            format: FORMAT.to_owned(),
            version: VERSION,
            engine: ENGINE.to_owned(),
            lesson: LessonName { id: session.lesson.id.clone(), digest: session.lesson.digest.clone() },
            learner: learner.to_owned(),
            config: self.world().world().config().clone(),
            claims: claims(session),
            end: self.ran().event,
            inputs,
        })
    }
}

impl Outcome {
    /// The file's bytes: an input a line.
    pub fn to_bytes(&self) -> Vec<u8> {
        let head = Outcome { inputs: Vec::new(), ..self.clone() };
        let text = serde_json::to_string_pretty(&head).expect("plain data is always JSON");
        let line = |i: &Logged| serde_json::to_string(i).expect("plain data is always JSON");
        let inputs: Vec<String> = self.inputs.iter().map(|i| format!("\n    {}", line(i))).collect();
        let end = "\"inputs\": []\n}";
        let head = text.strip_suffix(end).expect("the inputs come last");
        format!("{head}\"inputs\": [{}\n  ]\n}}\n", inputs.join(",")).into_bytes()
    }

    /// Reads a file.
    ///
    /// # Errors
    /// Why it is none that this program can read.
    pub fn parse(bytes: &[u8]) -> Result<Outcome, String> {
        #[derive(Deserialize)]
        struct Head {
            format: String,
            version: u32,
        }
        if bytes.len() > LONGEST {
            return Err(format!("longer than {} MB", LONGEST >> 20));
        }
        let head: Head = serde_json::from_slice(bytes).map_err(|e| format!("not a result file: {e}"))?;
        if head.format != FORMAT {
            return Err(format!("not a result file: its format is {:?}", head.format));
        }
        if head.version != VERSION {
            return Err(format!("format version {}: this program reads {VERSION}", head.version));
        }
        serde_json::from_slice(bytes).map_err(|e| format!("damaged: {e}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn one() -> Outcome {
        Outcome {
            format: FORMAT.to_owned(),
            version: VERSION,
            engine: ENGINE.to_owned(),
            lesson: LessonName { id: "revisions".into(), digest: "ab".into() },
            learner: "피요 \"a\"".into(),
            config: Config::default(),
            claims: vec![Claim { answer: Some(2), hints: 1, goals: vec![true, false], done: false }],
            end: 9,
            inputs: vec![
                Logged { event: 3, input: Input::TermLine { term: 1, line: "echo \"a\"\u{1b}".into() } },
                Logged { event: 3, input: Input::WriteFile { path: "/a".into(), data: b"a\n".to_vec() } },
                Logged { event: 4, input: Input::WriteFile { path: "/b".into(), data: vec![0xff, 0] } },
            ],
        }
    }

    #[test]
    fn a_file_says_the_same_when_read_again() {
        for inputs in [one().inputs, Vec::new()] {
            let it = Outcome { inputs, ..one() };
            assert_eq!(Outcome::parse(&it.to_bytes()), Ok(it));
        }
        let text = String::from_utf8(one().to_bytes()).unwrap();
        assert!(text.contains(r#"{"event":3,"input":{"WriteFile":{"path":"/a","text":"a\n"}}}"#), "{text}");
    }

    #[test]
    fn others_are_refused_with_the_reason() {
        let why = |text: &str| Outcome::parse(text.as_bytes()).unwrap_err();
        assert!(why("").starts_with("not a result file: "));
        assert!(why("[").starts_with("not a result file: "));
        assert!(why(&"[".repeat(100_000)).starts_with("not a result file: "));
        assert_eq!(why(r#"{"format":"x","version":1}"#), "not a result file: its format is \"x\"");
        assert_eq!(
            why(r#"{"format":"etcdscope result","version":2}"#),
            "format version 2: this program reads 1"
        );
        assert!(why(r#"{"format":"etcdscope result","version":1}"#).starts_with("damaged: missing field"));
    }

    #[test]
    fn the_workers_log_is_read() {
        let command = protocol::encode(&Command::Input(Input::TermEof { term: 1 }));
        let mut bytes = 7u64.to_le_bytes().to_vec();
        bytes.extend((command.len() as u32).to_le_bytes());
        bytes.extend(&command);
        assert_eq!(log(&bytes), Ok(vec![Logged { event: 7, input: Input::TermEof { term: 1 } }]));
        assert!(log(&bytes[..bytes.len() - 1]).is_err());
    }
}
