//! The result file: a JSON record of a learner's inputs, which grading replays.

use crate::attempt::Attempt;
use crate::format::Lesson;
use crate::lesson_session::LessonSession;
use protocol::REPLAY_VERSION;
use protocol::lesson::Variant;
use protocol::teach::{Claim, exercise_id};
use serde::{Deserialize, Serialize};
use session::input_log::{self, LoggedInput};
use session::share_link;

const FORMAT: &str = "etcdscope result";
/// The only supported format version.
const VERSION: u32 = 3;
/// Maximum size of a result file, in bytes.
pub const MAX_FILE_SIZE: usize = 64 << 20;
/// Maximum number of results in a progress file.
const MAX_RESULTS: usize = 200;

/// The contents of a result file.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ResultFile {
    /// Always `etcdscope result`.
    pub format: String,
    /// The format version.
    pub version: u32,
    /// The lesson attempted.
    pub lesson: LessonVersion,
    /// The name entered by the learner; may be empty.
    pub learner: String,
    /// The attempts before a rewind or restart that have another answer or used more help, oldest first.
    pub earlier: Vec<AttemptLog>,
    /// The attempt whose goals count.
    #[serde(flatten)]
    pub attempt: AttemptLog,
}

/// One attempt, from the start of the lesson.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct AttemptLog {
    /// The [`REPLAY_VERSION`] of the engine that ran the inputs.
    pub replay_version: u32,
    /// The progress that the page showed, per step. Grading compares it with the replay, and never scores it.
    #[cfg_attr(test, ts(type = "Claim[]"))]
    pub claims: Vec<Claim>,
    /// The event at which it was saved.
    pub end: u64,
    /// The virtual time from the start of the lesson to `end`, in nanoseconds.
    pub duration: u64,
    /// All inputs, in order.
    #[cfg_attr(test, ts(type = "unknown[]"))]
    pub inputs: Vec<LoggedInput>,
}

/// Identifies an exact version of a lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LessonVersion {
    /// The lesson's ID.
    pub id: String,
    /// See [`crate::Lesson::digest`].
    pub digest: String,
    /// The seed of the learner's variables; empty if there are none, or if they have their default values.
    pub variant: String,
    /// The number of the practice variant, whose seed does not depend on the learner's name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub practice: Option<u16>,
}

impl LessonVersion {
    pub(crate) fn of(Lesson { id, digest, variant, .. }: &Lesson) -> LessonVersion {
        let practice = if let Variant::Practice(number) = variant { Some(*number) } else { None };
        let variant = crate::Variant::from(variant).seed(id, digest);
        LessonVersion { id: id.clone(), digest: digest.clone(), variant, practice }
    }
}

/// Returns one claim per step, including steps that have not started.
pub fn claims(attempt: &Attempt) -> Vec<Claim> {
    let claim = |(i, step): (usize, &crate::format::StepSpec)| match attempt.steps.get(i) {
        Some(b) => Claim {
            choice: b.choice,
            hints: b.hints_used(),
            solution: b.solution_used(),
            goals: (b.actions.iter().enumerate())
                .map(|(n, g)| g.met && (n < step.ordered || !b.is_broken()))
                .collect(),
            done: attempt.done || i + 1 < attempt.steps.len(),
        },
        None => not_started(step),
    };
    attempt.lesson.steps.iter().enumerate().map(claim).collect()
}

fn not_started(step: &crate::format::StepSpec) -> Claim {
    Claim { goals: vec![false; step.actions.len()], ..Claim::default() }
}

impl AttemptLog {
    /// Reports whether it is that of [`ResultFile::blank`]. Any cluster has run some events by the time it starts.
    pub(crate) fn is_blank(&self) -> bool {
        self.end == 0 && self.inputs.is_empty()
    }
}

impl LessonSession {
    /// Serializes the result file from the worker's input log.
    ///
    /// # Errors
    /// Fails if no lesson is running or the log is malformed.
    pub fn result(&self, log: &[u8]) -> Result<Vec<u8>, String> {
        self.result_file(input_log::parse(log)?).map(|result| result.to_bytes())
    }

    /// Builds the result of the running lesson, without earlier attempts. Fails if there is none.
    pub fn result_file(&self, mut inputs: Vec<LoggedInput>) -> Result<ResultFile, String> {
        let attempt = self.attempt().ok_or("no lesson is running")?;
        for (input, time) in inputs.iter_mut().zip(&attempt.input_times) {
            input.time = Some(*time);
        }
        let log = AttemptLog {
            replay_version: REPLAY_VERSION,
            claims: claims(attempt),
            end: self.progress().event,
            duration: self.progress().now - attempt.start,
            inputs,
        };
        Ok(ResultFile::new(&attempt.lesson, log))
    }
}

impl ResultFile {
    fn new(lesson: &Lesson, attempt: AttemptLog) -> ResultFile {
        ResultFile {
            format: FORMAT.to_owned(),
            version: VERSION,
            lesson: LessonVersion::of(lesson),
            learner: lesson.learner().unwrap_or_default().to_owned(),
            earlier: Vec::new(),
            attempt,
        }
    }

    /// Returns the result of an exercise that was never started. Its set-up, which may be a stranger's, does not run.
    ///
    /// # Errors
    /// Fails if the exercise is invalid.
    pub fn blank(text: &str, variant: crate::Variant) -> Result<ResultFile, String> {
        let lesson = crate::lesson_session::parse(text, variant)?;
        let claims = lesson.steps.iter().map(not_started).collect();
        let log =
            AttemptLog { replay_version: REPLAY_VERSION, claims, end: 0, duration: 0, inputs: Vec::new() };
        Ok(ResultFile::new(&lesson, log))
    }

    /// Converts a result file to a replay message without a boot message.
    ///
    /// # Errors
    /// Fails if the file is invalid or has another replay version.
    pub fn replay_message(text: &[u8]) -> Result<Vec<u8>, String> {
        let result = ResultFile::parse(text)?.attempt;
        share_link::check_replay_version(result.replay_version)?;
        share_link::replay_message(&[], vec![share_link::Run { end: result.end, inputs: result.inputs }])
    }

    /// Serializes the file as JSON, with one input per line.
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut head = self.clone();
        let inputs = core::mem::take(&mut head.attempt.inputs);
        let text = serde_json::to_string_pretty(&head).expect("a result is serializable");
        let line = |i: &LoggedInput| serde_json::to_string(i).expect("a result is serializable");
        let inputs: Vec<String> = inputs.iter().map(|i| format!("\n    {}", line(i))).collect();
        let end = "\"inputs\": []\n}";
        let head = text.strip_suffix(end).expect("the inputs come last");
        format!("{head}\"inputs\": [{}\n  ]\n}}\n", inputs.join(",")).into_bytes()
    }

    /// Parses a result file, or a progress file, which holds one result for each of several lessons.
    pub fn parse_all(bytes: &[u8]) -> Vec<Result<ResultFile, String>> {
        #[derive(Deserialize)]
        struct Progress {
            lessons: Vec<serde_json::Value>,
        }
        let bytes = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes);
        let progress =
            Some(bytes).filter(|b| b.len() <= MAX_FILE_SIZE).and_then(|b| serde_json::from_slice(b).ok());
        match progress {
            Some(Progress { lessons }) if (1..=MAX_RESULTS).contains(&lessons.len()) => {
                lessons.iter().map(|result| ResultFile::parse(result.to_string().as_bytes())).collect()
            }
            _ => vec![ResultFile::parse(bytes)],
        }
    }

    /// Parses a result file.
    ///
    /// # Errors
    /// Fails if the file is too large, malformed, or of another format or version.
    pub fn parse(bytes: &[u8]) -> Result<ResultFile, String> {
        #[derive(Deserialize)]
        struct Head {
            format: String,
            version: u32,
        }
        if bytes.len() > MAX_FILE_SIZE {
            return Err(format!("longer than {}", protocol::format_size(MAX_FILE_SIZE as u64)));
        }
        let head: Head = serde_json::from_slice(bytes).map_err(|e| {
            match str::from_utf8(bytes).ok().and_then(exercise_id) {
                Some(_) => {
                    "not a result file: an exercise among the results is never used for grading".to_owned()
                }
                None => format!("not a result file: {e}"),
            }
        })?;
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

    fn sample() -> ResultFile {
        let attempt = AttemptLog {
            replay_version: REPLAY_VERSION,
            claims: vec![Claim { choice: Some(2), hints: 1, goals: vec![true, false], ..Claim::default() }],
            duration: 5,
            end: 9,
            inputs: vec![
                LoggedInput {
                    event: 3,
                    time: None,
                    input: Input::TermLine { term: 1, line: "echo \"a\"\u{1b}".into() },
                },
                LoggedInput {
                    event: 3,
                    time: None,
                    input: Input::WriteFile { path: "/a".into(), data: b"a\n".to_vec() },
                },
                LoggedInput {
                    event: 4,
                    time: None,
                    input: Input::WriteFile { path: "/b".into(), data: vec![0xff, 0] },
                },
            ],
        };
        ResultFile {
            format: FORMAT.to_owned(),
            version: VERSION,
            lesson: LessonVersion {
                id: "revisions".into(),
                digest: "ab".into(),
                variant: "cd".into(),
                practice: None,
            },
            learner: "피요 \"a\"".into(),
            earlier: vec![attempt.clone()],
            attempt,
        }
    }

    #[test]
    fn the_generated_typescript_is_current() {
        use ts_rs::TS;
        let regenerate = "cargo xtask generate types";
        let config = ts_rs::Config::new().with_large_int("number");
        let lines = [
            format!("// Generated from crates/app/lesson by `{regenerate}`.\n"),
            "import type { Claim } from \"./protocol\";\n".to_owned(),
            format!("export const RESULT_FORMAT = {FORMAT:?};\nexport const RESULT_VERSION = {VERSION};"),
            format!("export {}", AttemptLog::decl(&config)),
            format!("export {}\nexport {}\n", ResultFile::decl(&config), LessonVersion::decl(&config)),
        ];
        let text = lines.join("\n").replace(" \n", "\n");
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../web/js/generated/result.ts");
        if std::env::var_os("ETCDSCOPE_GENERATE").is_some() {
            std::fs::write(path, &text).unwrap();
        }
        assert!(std::fs::read_to_string(path).unwrap() == text, "{path} is stale: run `{regenerate}`");
    }

    #[test]
    fn round_trips() {
        for inputs in [sample().attempt.inputs, Vec::new()] {
            let it = ResultFile { attempt: AttemptLog { inputs, ..sample().attempt }, ..sample() };
            assert_eq!(ResultFile::parse(&it.to_bytes()), Ok(it));
        }
        let text = String::from_utf8(sample().to_bytes()).unwrap();
        assert!(text.contains(r#"{"event":3,"input":{"WriteFile":{"path":"/a","text":"a\n"}}}"#), "{text}");
    }

    #[test]
    fn rejects_other_formats() {
        let error = |text: &str| ResultFile::parse(text.as_bytes()).unwrap_err();
        assert!(error("").starts_with("not a result file: "));
        assert!(error("[").starts_with("not a result file: "));
        assert!(error(&"[".repeat(100_000)).starts_with("not a result file: "));
        assert_eq!(error(r#"{"format":"x","version":1}"#), "not a result file: its format is \"x\"");
        assert!(error(r#"{"format":"etcdscope result","version":3}"#).starts_with("damaged: missing field"));
    }
}
