//! Grades a result file by replaying its inputs in a new cluster. The file's own claims are not trusted.

use crate::engine_session::EngineSession;
use crate::result::{Claim, ENGINE_VERSION, ResultFile, claims};
use protocol::Command;
use serde::{Deserialize, Serialize};
use session::input_log::LoggedInput;

/// Limit on the length of a replay: several days of an idle cluster.
const MAX_EVENTS: u64 = 200_000_000;

/// The grade of one result file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Grade {
    /// The learner's name; empty if the file is unreadable.
    pub learner: String,
    /// The lesson ID in the file.
    pub lesson: String,
    /// The reason the file was rejected, if it was.
    pub refused: Option<String>,
    /// The state of each step after the replay.
    pub steps: Vec<Claim>,
    /// The correct option of each step's prediction.
    pub right: Vec<Option<u16>>,
}

impl Grade {
    /// Returns whether every step was completed.
    pub fn done(&self) -> bool {
        self.refused.is_none() && !self.steps.is_empty() && self.steps.iter().all(|s| s.done)
    }
}

/// Grades a result file. `lesson` looks up a lesson's YAML by ID.
pub fn grade(file: &[u8], lesson: &dyn Fn(&str) -> Option<String>) -> Grade {
    let result_file = match ResultFile::parse(file) {
        Ok(o) => o,
        Err(reason) => return Grade { refused: Some(truncate(&reason)), ..Grade::default() },
    };
    let mut grade = Grade {
        learner: truncate(&result_file.learner),
        lesson: truncate(&result_file.lesson.id),
        ..Grade::default()
    };
    match replay(&result_file, lesson) {
        Ok((steps, right)) => (grade.steps, grade.right) = (steps, right),
        Err(reason) => grade.refused = Some(truncate(&reason)),
    }
    grade
}

/// Limits the length of untrusted text.
fn truncate(text: &str) -> String {
    text.chars().take(300).collect()
}

type Verdict = (Vec<Claim>, Vec<Option<u16>>);

fn replay(result_file: &ResultFile, lesson: &dyn Fn(&str) -> Option<String>) -> Result<Verdict, String> {
    if result_file.engine != ENGINE_VERSION {
        return Err(format!("made by another engine: {}; this is {ENGINE_VERSION}", result_file.engine));
    }
    let id = &result_file.lesson.id;
    let text = lesson(id).ok_or_else(|| format!("there is no lesson {id:?} here"))?;
    let mut engine = EngineSession::headless(text)?;
    let expected = engine.attempt().map(|s| s.lesson.digest.clone()).unwrap_or_default();
    if expected != result_file.lesson.digest {
        return Err(format!(
            "made with a different version of the lesson {id:?}: {}; expected {expected}",
            result_file.lesson.digest
        ));
    }
    if result_file.config != *engine.session().world().config() {
        return Err("edited: the configuration differs from the lesson's".to_owned());
    }
    for LoggedInput { event, input } in &result_file.inputs {
        run_to(&mut engine, *event)?;
        engine.handle(Command::Input(input.clone()));
        engine.take_events();
    }
    run_to(&mut engine, result_file.end)?;
    let attempt = engine.attempt().ok_or("no lesson is running")?;
    let found = claims(attempt);
    if let Some(reason) = first_mismatch(&result_file.claims, &found) {
        return Err(format!("edited: {reason}"));
    }
    let right = attempt.lesson.steps.iter().map(|s| s.predict.as_ref().map(|p| p.right)).collect();
    Ok((found, right))
}

fn run_to(engine: &mut EngineSession, event: u64) -> Result<(), String> {
    let now = engine.progress().event;
    if event < now || event > MAX_EVENTS {
        return Err(format!("damaged: event {event} after event {now}"));
    }
    while engine.progress().event < event {
        let at = engine.progress().event;
        engine.run((event - at).min(10_000), u64::MAX, true);
        engine.take_events();
        if engine.progress().event == at {
            return Err(format!("damaged: there is no event {event}, the simulation ends at {at}"));
        }
    }
    Ok(())
}

/// Describes the first claim that the replay contradicts.
fn first_mismatch(claimed: &[Claim], found: &[Claim]) -> Option<String> {
    if claimed.len() != found.len() {
        return Some(format!("it claims {} steps, the lesson has {}", claimed.len(), found.len()));
    }
    let (i, (c, f)) = claimed.iter().zip(found).enumerate().find(|(_, (c, f))| c != f)?;
    let word = |met: bool| if met { "met" } else { "not met" };
    let goal = c.goals.iter().zip(&f.goals).position(|(c, f)| c != f);
    Some(match goal {
        Some(g) => {
            let (c, f) = (word(c.goals[g]), word(f.goals[g]));
            format!("it claims goal {} of step {} as {c}, the replay finds it {f}", g + 1, i + 1)
        }
        None => format!("its claim for step {} differs from the replay", i + 1),
    })
}
