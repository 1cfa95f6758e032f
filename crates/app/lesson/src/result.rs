//! A result: what a learner did in a lesson, as one file of readable JSON.
//!
//! It holds the log of inputs and what the page says was achieved. A teacher's program plays the log again; only what it
//! then finds counts.

use crate::attempt::Session;
use crate::engine_session::Desk;
use protocol::Config;
use serde::{Deserialize, Serialize};
use session::input_log::{self, LoggedInput};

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
    pub inputs: Vec<LoggedInput>,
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

impl Desk {
    /// The result file of the running lesson, from the log of inputs that the worker keeps.
    ///
    /// # Errors
    /// A world without a lesson, or a log that cannot be read.
    pub fn result(&self, learner: &str, log_bytes: &[u8]) -> Result<Vec<u8>, String> {
        self.outcome(learner, input_log::parse(log_bytes)?).map(|o| o.to_bytes())
    }

    /// [`Desk::result`] before it is written.
    ///
    /// # Errors
    /// A world without a lesson.
    pub fn outcome(&self, learner: &str, inputs: Vec<LoggedInput>) -> Result<Outcome, String> {
        let session = self.session().ok_or("this world has no lesson")?;
        Ok(Outcome {
            format: FORMAT.to_owned(),
            version: VERSION,
            engine: ENGINE.to_owned(),
            lesson: LessonName { id: session.lesson.id.clone(), digest: session.lesson.digest.clone() },
            learner: learner.to_owned(),
            config: self.world().world().config().clone(),
            claims: claims(session),
            end: self.progress().event,
            inputs,
        })
    }
}

impl Outcome {
    /// The file's bytes: an input a line.
    pub fn to_bytes(&self) -> Vec<u8> {
        let head = Outcome { inputs: Vec::new(), ..self.clone() };
        let text = serde_json::to_string_pretty(&head).expect("plain data is always JSON");
        let line = |i: &LoggedInput| serde_json::to_string(i).expect("plain data is always JSON");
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
    use protocol::Input;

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
                LoggedInput { event: 3, input: Input::TermLine { term: 1, line: "echo \"a\"\u{1b}".into() } },
                LoggedInput {
                    event: 3,
                    input: Input::WriteFile { path: "/a".into(), data: b"a\n".to_vec() },
                },
                LoggedInput { event: 4, input: Input::WriteFile { path: "/b".into(), data: vec![0xff, 0] } },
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
}
