//! Grades a result by replaying its inputs against the teacher's copy of the exercise.
//!
//! Every score comes from a replay: the goals from that of the last attempt, and the first answers, the tries and the
//! help from those of all attempts. A file that claims anything else is marked as unverified, and keeps the score of
//! its replay.
//!
//! An assignment's variant is not taken from the file either: it is drawn again for the name in the result.

pub(crate) mod replay;
pub mod result;

use crate::attempt::render::{about, describe};
use crate::format::Lesson;
use crate::format::action::ActionSpec;
use crate::format::variables::Variant;
use crate::goal::expression::Text;
use crate::lesson_session::parse;
use indexmap::{IndexMap, IndexSet};
use protocol::lesson::{self as page, ActionStatus, KeepStatus, Lang, LessonAction, Reading};
use protocol::teach::{
    Claim, Grade, MarkingSchemes, Marks, Outline, Replay, StepOutline, TryCount, Work, exercise_id,
};
use protocol::{Input, REPLAY_VERSION};
use replay::{Replayer, is_action};
use result::{AttemptLog, LessonVersion, ResultFile};
use session::share_link::{self, Run};
use sha2::{Digest, Sha256};

/// The number of a learner's actions that are listed.
const MAX_ACTIONS: usize = 500;
/// Stands for a value in a goal's text that differs between learners, or that none has reached.
const UNKNOWN: &str = "…";

/// Grades each result in a file. `lang` is the language of the outline.
pub fn grade(file: &[u8], exercises: &MarkingSchemes, lang: Lang) -> Vec<Work> {
    let refused = |reason: String| Work { grade: Grade::refused(truncate(&reason)), ..Work::default() };
    let grade = |result: ResultFile| {
        let mut work = match find_exercise(&result, exercises) {
            Ok(exercise) => grade_result(&result, &exercise, lang).unwrap_or_else(refused),
            Err(reason) => Work { needs_exercise: true, ..refused(reason) },
        };
        work.grade.learner = truncate(&result.learner.split_whitespace().collect::<Vec<_>>().join(" "));
        let spelling = truncate(&result.learner.replace(char::is_whitespace, " "));
        work.marks.spelling = Some(spelling).filter(|spelling| *spelling != work.grade.learner);
        work.grade.lesson = truncate(&result.lesson.id);
        work
    };
    ResultFile::parse_all(file).into_iter().map(|result| result.map_or_else(refused, grade)).collect()
}

/// Limits the length of untrusted text, and removes the marks that would reverse it.
fn truncate(text: &str) -> String {
    text.chars().filter(|c| !protocol::text::is_directional(*c)).take(300).collect()
}

/// The exercise that a result is graded against.
struct Exercise<'a> {
    /// Its index in [`MarkingSchemes::iter`].
    index: usize,
    text: &'a str,
    /// The variant that the result has to solve.
    lesson: Lesson,
}

/// Returns the exercise that a result is for. Another version of it would score the inputs against other goals.
fn find_exercise<'a>(result: &ResultFile, all: &'a MarkingSchemes) -> Result<Exercise<'a>, String> {
    let LessonVersion { id, digest, variant, practice } = &result.lesson;
    let is_assigned = |index| index < all.assigned.len();
    let read = |(index, text): (usize, &'a String)| {
        let variant = match practice {
            Some(number) if !is_assigned(index) => Variant::Practice(*number),
            _ if is_assigned(index) || !variant.is_empty() => Variant::Learner(&result.learner),
            _ => Variant::Default,
        };
        Some(Exercise { index, text, lesson: parse(text, variant).ok().filter(|l| l.id == *id)? })
    };
    // Parsing every built-in lesson would be slow.
    let candidates =
        all.iter().enumerate().filter(|(_, text)| exercise_id(text).is_none_or(|other| other == id));
    let best =
        candidates.filter_map(read).min_by_key(|e| (!is_assigned(e.index), e.lesson.digest != *digest));
    let exercise = best.ok_or_else(|| format!("there is no lesson {id:?} here"))?;
    if exercise.lesson.digest != *digest {
        return Err(format!("made with a different version of the lesson {id:?}"));
    }
    Ok(exercise)
}

/// Replays one of a result's attempts.
fn replay(attempt: &AttemptLog, result: &ResultFile, exercise: &Exercise) -> Result<Replayer, String> {
    let mut replayer = Replayer::new(exercise.text, (&exercise.lesson.variant).into())?;
    if attempt.is_blank() {
        return Ok(replayer);
    }
    if attempt.replay_version == REPLAY_VERSION && result.lesson == LessonVersion::of(&exercise.lesson) {
        replayer.by_event(attempt)?;
    } else {
        replayer.by_time(attempt)?;
    }
    Ok(replayer)
}

/// Replays an earlier attempt up to its last answer or request for help, unless it has none.
fn replay_earlier(
    attempt: &AttemptLog,
    result: &ResultFile,
    exercise: &Exercise,
) -> Result<Option<Replayer>, String> {
    use LessonAction::{Choose, Enter, Hint, Solution};
    let last = attempt
        .inputs
        .iter()
        .rposition(|l| matches!(l.input, Input::Lesson(Choose { .. } | Enter { .. } | Hint | Solution)));
    let Some(last) = last else { return Ok(None) };
    let (inputs, end) = (attempt.inputs[..=last].to_vec(), attempt.inputs[last].event);
    replay(&AttemptLog { inputs, end, duration: 0, claims: Vec::new(), ..*attempt }, result, exercise)
        .map(Some)
}

/// Returns the indexes of the step and the goal of each solution that was shown.
fn solutions_shown(replayer: &Replayer) -> impl Iterator<Item = (usize, usize)> {
    replayer.engine.attempt().into_iter().flat_map(|attempt| &attempt.steps).enumerate().flat_map(
        |(index, step)| {
            let shown = step.actions.iter().enumerate().filter(|(_, goal)| goal.solution_revealed);
            shown.map(move |(goal, _)| (index, goal))
        },
    )
}

/// The different answers to each question and value, by [`TryCount::step`] and [`TryCount::goal`]. `None` stands for
/// any correct value.
#[derive(Default)]
struct GivenAnswers(IndexMap<(usize, Option<usize>), IndexSet<Option<String>>>);

impl GivenAnswers {
    /// Adds those of an attempt. Attempts share the inputs before a rewind, which therefore count once.
    fn add(&mut self, replayer: &Replayer) {
        let steps = replayer.engine.attempt().into_iter().flat_map(|attempt| &attempt.steps);
        for (index, step) in steps.enumerate() {
            let mut insert = |goal, answer| self.0.entry((index, goal)).or_default().insert(answer);
            if let Some(option) = step.choice {
                insert(None, Some(option.to_string()));
            }
            for (goal, action) in step.actions.iter().enumerate() {
                for value in &action.wrong_values {
                    insert(Some(goal), Some(value.clone()));
                }
                if action.entered.is_some() {
                    insert(Some(goal), None);
                }
            }
        }
    }

    fn counts(&self) -> Vec<TryCount> {
        self.0.iter().map(|(&(step, goal), given)| TryCount { step, goal, count: given.len() }).collect()
    }
}

/// Returns the value of [`Grade::unverified`], given the progress of the last attempt's replay.
fn discrepancy(result: &ResultFile, lesson: &Lesson, found: &[Claim]) -> Option<String> {
    let expected = LessonVersion::of(lesson);
    let reason = match result.lesson.variant.as_str() {
        _ if lesson.learner().is_some_and(|name| !name.contains(char::is_alphanumeric)) => {
            "it has no name, so its variant could be anyone's"
        }
        // The set-up alone can meet a goal, which a blank result cannot know.
        variant if variant == expected.variant && result.attempt.is_blank() => return None,
        variant if variant == expected.variant => {
            let mismatch = first_mismatch(&result.attempt.claims, found)?;
            let is_exact = result.attempt.replay_version == REPLAY_VERSION;
            let cause = if is_exact { "edited" } else { "edited, or made by another version of etcdscope" };
            return Some(format!("{cause}: {mismatch}"));
        }
        "" => "made outside the assignment, with the default values of its variables",
        _ if result.lesson.practice.is_some() => "made outside the assignment, with a practice variant",
        _ => "made under another name",
    };
    Some(reason.to_owned())
}

fn grade_result(result: &ResultFile, exercise: &Exercise, lang: Lang) -> Result<Work, String> {
    let lesson = &exercise.lesson;
    let replayer = replay(&result.attempt, result, exercise)?;
    let mut steps = replayer.progress();
    let mut unverified = discrepancy(result, lesson, &steps);
    let mut helped: IndexSet<_> = solutions_shown(&replayer).collect();
    let mut answers = GivenAnswers::default();
    answers.add(&replayer);
    for attempt in result.earlier.iter().rev() {
        let earlier = replay_earlier(attempt, result, exercise)?;
        helped.extend(earlier.iter().flat_map(solutions_shown));
        earlier.iter().for_each(|earlier| answers.add(earlier));
        let found = earlier.as_ref().map(Replayer::progress).unwrap_or_default();
        let choices = |claims: &[Claim]| claims.iter().filter_map(|claim| claim.choice).collect::<Vec<_>>();
        if choices(&attempt.claims) != choices(&found) {
            unverified.get_or_insert("the answers of an earlier attempt differ from its replay".to_owned());
        }
        for (step, earlier) in steps.iter_mut().zip(found) {
            step.choice = earlier.choice.or(step.choice);
            step.hints = earlier.hints.max(step.hints);
            step.solution |= earlier.solution;
        }
    }
    let grade = Grade {
        version: lesson.digest[..6].to_owned(),
        unverified,
        steps,
        right: lesson.steps.iter().map(|s| s.predict.as_ref().map(|p| p.right.0 as u16)).collect(),
        fingerprint: if replayer.has_own_timing { fingerprint(&result.attempt) } else { String::new() },
        ..Grade::default()
    };
    let Replayer { engine, log, .. } = replayer;
    let attempt = engine.attempt().ok_or("no lesson is running")?;
    let shown = attempt.render(engine.session(), lang);
    let actions: Vec<_> =
        log.iter().filter(|l| is_action(&l.input)).map(|l| (l.event, l.input.clone())).collect();
    let unmet = shown.steps.last().and_then(|step| {
        let lost = step.keep.iter().find_map(|keep| match &keep.status {
            KeepStatus::Broken(loss) if loss.what.is_empty() => Some(&keep.text),
            KeepStatus::Broken(loss) => Some(&loss.what),
            KeepStatus::Holds | KeepStatus::Unknown => None,
        });
        let goal = step.actions.iter().find(|action| action.status != ActionStatus::Met);
        lost.or(goal.map(|goal| match &goal.now {
            Some(Reading::Known(now)) if goal.unmet.is_empty() => now,
            _ => &goal.unmet,
        }))
    });
    let claims_a_goal = result.attempt.claims.iter().any(|claim| claim.goals.contains(&true));
    let marks = Marks {
        title: shown.about.title.iter().map(page::Inline::text).collect(),
        spelling: None,
        is_started: !actions.is_empty() || !result.earlier.is_empty() || claims_a_goal,
        shown: helped.iter().filter(|(step, goal)| grade.steps[*step].goals[*goal]).count(),
        claimed_variant: truncate(&result.lesson.variant),
        own_variant: LessonVersion::of(lesson).variant,
        tries: answers.counts(),
        digest: grade.unverified.as_ref().map(|_| digest(&result.to_bytes())),
    };
    let is_drawn = lesson.variant != page::Variant::Default;
    let replay = Replay {
        exercise: exercise.index,
        variant: lesson.variant.clone(),
        variables: lesson.values(),
        outline: match is_drawn.then(|| parse(exercise.text, Variant::Labels).ok()).flatten() {
            Some(labelled) => outline(&labelled, &[], lang),
            None => outline(lesson, &shown.steps, lang),
        },
        log: share_link::replay_message(&[], vec![Run { end: engine.progress().event, inputs: log }])?,
        starts: attempt.steps.iter().map(|step| (step.event, step.inputs)).collect(),
        actions: actions[actions.len().saturating_sub(MAX_ACTIONS)..].to_vec(),
        end: engine.progress().event,
        unmet: unmet.cloned().unwrap_or_default(),
    };
    Ok(Work { grade, marks, replay: Some(replay), needs_exercise: false })
}

/// Returns the value of [`Grade::fingerprint`].
fn fingerprint(attempt: &AttemptLog) -> String {
    let without_spaces = |text: &str| text.split_whitespace().collect::<String>();
    let content = |input: &Input| match input {
        Input::TermLine { line: text, .. }
        | Input::Edited { text: Some(text), .. }
        | Input::Encryption { config: Some(text), .. } => without_spaces(text),
        Input::WriteFile { data, .. } => without_spaces(&String::from_utf8_lossy(data)),
        other if is_action(other) => serde_json::to_string(other).expect("inputs are serializable"),
        _ => String::new(),
    };
    let all = attempt.inputs.iter().map(|logged| (logged.event, content(&logged.input)));
    let actions: Vec<_> = all.filter(|(_, content)| !content.is_empty()).collect();
    if actions.is_empty() {
        return String::new();
    }
    digest(&protocol::encode(&actions))
}

fn digest(bytes: &[u8]) -> String {
    Sha256::digest(bytes)[..16].iter().map(|b| format!("{b:02x}")).collect()
}

/// Describes the first claim that the replay contradicts. Hints are not compared, because the learner's copy may have
/// had others.
fn first_mismatch(claimed: &[Claim], found: &[Claim]) -> Option<String> {
    if claimed.len() != found.len() {
        return Some("its steps are not those of the lesson".to_owned());
    }
    let differs = |c: &Claim, f: &Claim| (c.choice, &c.goals, c.done) != (f.choice, &f.goals, f.done);
    let (i, (c, f)) = claimed.iter().zip(found).enumerate().find(|(_, (c, f))| differs(c, f))?;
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

/// Lists the goals and questions. Those of the steps that were `shown` have their placeholders filled.
fn outline(lesson: &Lesson, shown: &[page::Step], lang: Lang) -> Outline {
    let line = |text: &Text| text.get(lang).line(&|_| UNKNOWN.to_owned());
    let step = |(index, step): (usize, &crate::format::StepSpec)| {
        let shown = shown.get(index);
        let goal = |(n, action): (usize, &ActionSpec)| {
            let text = shown.map(|step| step.actions[n].text.clone());
            text.filter(|text| !text.is_empty()).unwrap_or_else(|| describe(action, lang, UNKNOWN))
        };
        let (question, options) = match (shown.and_then(|step| step.predict.clone()), &step.predict) {
            (Some(predict), _) => (predict.question, predict.options),
            (None, Some(predict)) => (line(&predict.question), predict.options.iter().map(line).collect()),
            (None, None) => Default::default(),
        };
        StepOutline { goals: step.actions.iter().enumerate().map(goal).collect(), question, options }
    };
    Outline {
        about: about(lesson, lang),
        digest: lesson.digest.clone(),
        steps: lesson.steps.iter().enumerate().map(step).collect(),
    }
}
