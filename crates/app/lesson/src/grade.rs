//! Grades a result by replaying its inputs against the teacher's copy of the exercise.
//!
//! | The replay | same replay version | another one |
//! |---|---|---|
//! | reaches the goals that the file claims | graded | graded |
//! | does not | refused as edited | unverified, with the file's claims |

use crate::action::{Action, Kind};
use crate::attempt::Attempt;
use crate::format::Lesson;
use crate::markup::{Text, UNKNOWN};
use crate::render::about;
use crate::replay::Replayer;
use crate::result::{ResultFile, claims};
use protocol::lesson::{self as page, ActionStatus, Lang};
use protocol::teach::{Claim, Grade, Outline, Replay, StepOutline, Work, exercise_id};
use protocol::{Input, REPLAY_VERSION};
use session::share_link::{self, Run};
use sha2::{Digest, Sha256};

/// The number of a learner's actions that are listed.
const MAX_ACTIONS: usize = 500;

/// Grades each result in a file. `exercises` are lesson files; `lang` is the language of the outline.
pub fn grade(file: &[u8], exercises: &[String], lang: Lang) -> Vec<Work> {
    let refused = |reason: String| Work { grade: Grade::refused(truncate(&reason)), ..Work::default() };
    let grade = |result: ResultFile| {
        let mut work = match find_exercise(&result, exercises) {
            Ok((index, lesson)) => {
                replay(&result, (index, &exercises[index]), &lesson, lang).unwrap_or_else(refused)
            }
            Err(reason) => Work { needs_exercise: true, ..refused(reason) },
        };
        work.grade.learner = truncate(result.learner.trim());
        work.grade.lesson = truncate(&result.lesson.id);
        work
    };
    ResultFile::parse_all(file).into_iter().map(|result| result.map_or_else(refused, grade)).collect()
}

/// Limits the length of untrusted text.
fn truncate(text: &str) -> String {
    text.chars().take(300).collect()
}

/// Returns the exercise that a result is for, by preference in the same version, with its index.
fn find_exercise(result: &ResultFile, exercises: &[String]) -> Result<(usize, Lesson), String> {
    let id = &result.lesson.id;
    // Parsing every built-in lesson would be slow.
    let parsed =
        exercises.iter().enumerate().filter(|(_, text)| exercise_id(text).is_none_or(|other| other == id));
    let versions = parsed.filter_map(|(index, text)| Some((index, Lesson::parse(text).ok()?)));
    let best = versions.filter(|(_, l)| l.id == *id).min_by_key(|(_, l)| l.digest != result.lesson.digest);
    let (index, lesson) = best.ok_or_else(|| format!("there is no lesson {id:?} here"))?;
    // Another release may have come with another version of a built-in lesson.
    if lesson.digest != result.lesson.digest
        && (result.replay_version == REPLAY_VERSION || !same_shape(result, &lesson))
    {
        return Err(format!("made with a different version of the lesson {id:?}"));
    }
    Ok((index, lesson))
}

fn same_shape(result: &ResultFile, lesson: &Lesson) -> bool {
    result.claims.iter().map(|c| c.goals.len()).eq(lesson.steps.iter().map(|s| s.actions.len()))
}

fn replay(
    result: &ResultFile,
    (exercise, text): (usize, &str),
    lesson: &Lesson,
    lang: Lang,
) -> Result<Work, String> {
    let (is_exact, same_lesson) =
        (result.replay_version == REPLAY_VERSION, lesson.digest == result.lesson.digest);
    if !same_shape(result, lesson) {
        return Err("edited: its steps and goals are not those of the lesson".to_owned());
    }
    let mut replayer = Replayer::new(text)?;
    if !is_exact {
        replayer.by_time(result)?;
    } else if result.config == lesson.config {
        replayer.by_event(result)?;
    } else {
        return Err("edited: the configuration differs from the lesson's".to_owned());
    }
    let Replayer { engine, log } = replayer;
    let attempt = engine.attempt().ok_or("no lesson is running")?;
    let unverified = match first_mismatch(&result.claims, &claims(attempt)) {
        Some(reason) if is_exact => return Err(format!("edited: {reason}")),
        None if !same_lesson => Some("made with a different version of the lesson".to_owned()),
        reason => reason.map(|reason| format!("made by another version of etcdscope, and {reason}")),
    };
    let grade = Grade {
        unverified,
        steps: with_first_tries(result, &claims(attempt)),
        right: lesson.steps.iter().map(|s| s.predict.as_ref().map(|p| p.right)).collect(),
        fingerprint: fingerprint(result),
        ..Grade::default()
    };
    let shown = attempt.render(engine.session(), lang);
    let actions: Vec<_> =
        log.iter().filter(|l| is_action(&l.input)).map(|l| (l.event, l.input.clone())).collect();
    let unmet =
        shown.steps.last().and_then(|step| step.actions.iter().find(|a| a.status != ActionStatus::Met));
    let replay = Replay {
        exercise,
        outline: outline(attempt, &shown, lang),
        log: share_link::replay_message(&[], vec![Run { end: engine.progress().event, inputs: log }])?,
        starts: attempt.steps.iter().map(|step| (step.event, step.inputs)).collect(),
        actions: actions[actions.len().saturating_sub(MAX_ACTIONS)..].to_vec(),
        end: engine.progress().event,
        unmet: unmet.map(|goal| goal.unmet.clone()).unwrap_or_default(),
    };
    Ok(Work { grade, replay: Some(replay), needs_exercise: false })
}

/// Reports whether the learner, not the page, sent an input.
fn is_action(input: &Input) -> bool {
    !matches!(input, Input::TermOpen { .. } | Input::TermResize { .. } | Input::TermClose { .. })
}

/// Returns the value of [`Grade::fingerprint`].
fn fingerprint(result: &ResultFile) -> String {
    if !result.inputs.iter().any(|logged| is_action(&logged.input)) {
        return String::new();
    }
    let inputs = serde_json::to_vec(&result.inputs).expect("inputs are serializable");
    Sha256::digest(inputs)[..16].iter().map(|b| format!("{b:02x}")).collect()
}

/// Returns the file's claims with the first answers, and with the help that any try used.
fn with_first_tries(result: &ResultFile, replayed: &[Claim]) -> Vec<Claim> {
    let merge = |(i, (claim, replayed)): (usize, (&Claim, &Claim))| {
        let first = result.first_tries.get(i).cloned().unwrap_or_default();
        Claim {
            answer: first.answer.or(claim.answer),
            hints: first.hints.max(claim.hints).max(replayed.hints),
            solution: first.solution || claim.solution || replayed.solution,
            ..claim.clone()
        }
    };
    result.claims.iter().zip(replayed).enumerate().map(merge).collect()
}

/// Describes the first claim that the replay contradicts. Hints are not compared, because the learner's copy may have
/// had others.
fn first_mismatch(claimed: &[Claim], found: &[Claim]) -> Option<String> {
    let differs = |c: &Claim, f: &Claim| (c.answer, &c.goals, c.done) != (f.answer, &f.goals, f.done);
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
fn outline(attempt: &Attempt, shown: &page::Lesson, lang: Lang) -> Outline {
    let line = |text: &Text| text.get(lang).line(&|_| UNKNOWN.to_owned());
    // An action without a text is named by what it does.
    let describe = |action: &Action| match (&action.text, &action.kind) {
        (Some(text), _) => line(text),
        (None, Kind::Run(run)) => {
            vec![page::Run::Code(run.line.fill(|_| Some(UNKNOWN.to_owned())).unwrap_or_default())]
        }
        (None, Kind::Control(moves)) => moves.iter().map(|m| page::Run::Code(m.describe())).collect(),
        (None, Kind::Step(phase)) => vec![page::Run::Code(phase.id().to_owned())],
        (None, _) => Vec::new(),
    };
    let step = |(index, step): (usize, &crate::format::Step)| {
        let shown = shown.steps.get(index);
        let goal = |(n, action): (usize, &Action)| {
            let text = shown.map(|step| step.actions[n].text.clone());
            text.filter(|text| !text.is_empty()).unwrap_or_else(|| describe(action))
        };
        let (question, options) = match (shown.and_then(|step| step.predict.clone()), &step.predict) {
            (Some(predict), _) => (predict.question, predict.options),
            (None, Some(predict)) => (line(&predict.question), predict.options.iter().map(line).collect()),
            (None, None) => Default::default(),
        };
        StepOutline { goals: step.actions.iter().enumerate().map(goal).collect(), question, options }
    };
    let lesson = &attempt.lesson;
    Outline {
        about: about(lesson, lang),
        digest: lesson.digest.clone(),
        steps: lesson.steps.iter().enumerate().map(step).collect(),
    }
}
