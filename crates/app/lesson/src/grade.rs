//! Grading: a result's inputs are given to a fresh world, and only what that world then says counts.

use crate::engine_session::Desk;
use crate::result::{Claim, ENGINE, Outcome, claims};
use protocol::Command;
use serde::{Deserialize, Serialize};
use session::input_log::LoggedInput;

/// Most events that a replay runs; some days of a quiet cluster.
const EVENTS: u64 = 200_000_000;

/// What became of one result file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Grade {
    /// Who did it, as the file says; empty where it could not be read.
    pub learner: String,
    /// The lesson's id, as the file says.
    pub lesson: String,
    /// Why there is no verdict.
    pub refused: Option<String>,
    /// The verdict: each step of the lesson, as the replay found it.
    pub steps: Vec<Claim>,
    /// The right option of each step's prediction.
    pub right: Vec<Option<u16>>,
}

impl Grade {
    /// Whether the whole lesson was done.
    pub fn done(&self) -> bool {
        self.refused.is_none() && !self.steps.is_empty() && self.steps.iter().all(|s| s.done)
    }
}

/// Grades a result file. `lesson` gives the text of a lesson's file by its id.
pub fn grade(file: &[u8], lesson: &dyn Fn(&str) -> Option<String>) -> Grade {
    let outcome = match Outcome::parse(file) {
        Ok(o) => o,
        Err(why) => return Grade { refused: Some(short(&why)), ..Grade::default() },
    };
    let mut grade =
        Grade { learner: short(&outcome.learner), lesson: short(&outcome.lesson.id), ..Grade::default() };
    match replay(&outcome, lesson) {
        Ok((steps, right)) => (grade.steps, grade.right) = (steps, right),
        Err(why) => grade.refused = Some(short(&why)),
    }
    grade
}

/// What of a stranger's text goes into a table.
fn short(text: &str) -> String {
    text.chars().take(300).collect()
}

type Verdict = (Vec<Claim>, Vec<Option<u16>>);

fn replay(outcome: &Outcome, lesson: &dyn Fn(&str) -> Option<String>) -> Result<Verdict, String> {
    if outcome.engine != ENGINE {
        return Err(format!("made by another engine: {}; this is {ENGINE}", outcome.engine));
    }
    let id = &outcome.lesson.id;
    let text = lesson(id).ok_or_else(|| format!("there is no lesson {id:?} here"))?;
    let mut desk = Desk::unseen(text)?;
    let here = desk.session().map(|s| s.lesson.digest.clone()).unwrap_or_default();
    if here != outcome.lesson.digest {
        return Err(format!(
            "made with another text of the lesson {id:?}: {}; here is {here}",
            outcome.lesson.digest
        ));
    }
    if outcome.config != *desk.world().world().config() {
        return Err("edited: the world is not the one in which the lesson begins".to_owned());
    }
    for LoggedInput { event, input } in &outcome.inputs {
        run_to(&mut desk, *event)?;
        desk.handle(Command::Input(input.clone()));
        desk.take_events();
    }
    run_to(&mut desk, outcome.end)?;
    let session = desk.session().ok_or("the lesson is gone")?;
    let found = claims(session);
    if let Some(why) = differs(&outcome.claims, &found) {
        return Err(format!("edited: {why}"));
    }
    let right = session.lesson.steps.iter().map(|s| s.predict.as_ref().map(|p| p.right)).collect();
    Ok((found, right))
}

/// Runs up to an event.
fn run_to(desk: &mut Desk, event: u64) -> Result<(), String> {
    let now = desk.progress().event;
    if event < now || event > EVENTS {
        return Err(format!("damaged: event {event} after event {now}"));
    }
    while desk.progress().event < event {
        let at = desk.progress().event;
        desk.run((event - at).min(10_000), u64::MAX, true);
        desk.take_events();
        if desk.progress().event == at {
            return Err(format!("damaged: there is no event {event}, the world ends with {at}"));
        }
    }
    Ok(())
}

/// The first claim that the replay does not bear out.
fn differs(claimed: &[Claim], found: &[Claim]) -> Option<String> {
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
        None => format!("what it claims of step {} is not what the replay finds", i + 1),
    })
}
