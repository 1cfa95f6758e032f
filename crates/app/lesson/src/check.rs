//! Validates a lesson file by playing its solution, alternatives and wrong answers.

use crate::format::Lesson;
use crate::moves::Move;
use crate::player::Player;
use crate::reader::{Diagnostics, Rules};
use protocol::teach::{Problem, Warning, exercises};
use std::collections::BTreeSet;

/// How long a learner who does nothing is given, in virtual nanoseconds.
const IDLE: u64 = 30_000_000_000;

/// Returns the problems of a lesson file, or of an assignment of several, sorted by line.
pub fn check(text: &str, rules: Rules) -> Vec<Problem> {
    let documents = Some(exercises(text)).filter(|all| !all.is_empty()).unwrap_or(vec![(0, text)]);
    let check = |(lines_before, text): (usize, &str)| {
        let problems =
            Lesson::parse_with(text, rules).map_or_else(|errors| errors, |l| play(&l, text, rules));
        problems
            .into_iter()
            .map(move |problem| Problem { line: problem.line + lines_before as u32, ..problem })
    };
    documents.into_iter().flat_map(check).collect()
}

fn play(lesson: &Lesson, text: &str, rules: Rules) -> Vec<Problem> {
    let problems = Diagnostics::new(text, rules);
    let mut player = match Player::new(text) {
        Ok(player) => player,
        Err(reason) => {
            problems.report("", reason);
            return problems.into_list();
        }
    };
    for command in &player.engine.failed_setup {
        let output = String::from_utf8_lossy(&command.output);
        let message =
            format!("{} failed: {}", command.line, output.trim().lines().last().unwrap_or_default());
        problems.warn("setup", Warning::SetupFailed, message);
    }
    let mut idle_goals = BTreeSet::new();
    if let Err(reason) = play_solution(lesson, &mut player, &mut idle_goals, &problems) {
        problems.report("solution", reason);
    }
    // A built-in lesson has wrong answers for this.
    if rules == Rules::Basic
        && let Ok(mut idle) = Player::new(text)
        && idle.play(&Move::Sleep(IDLE)).is_ok()
    {
        idle_goals.extend(goals_met(&idle, 0));
    }
    for (step, goal) in idle_goals {
        problems.warn(
            &format!("steps[{step}].goals[{goal}]"),
            Warning::MetByDoingNothing,
            "is met by doing nothing",
        );
    }
    for (i, moves) in lesson.alternatives.iter().enumerate() {
        if let Err(reason) = expect_accepted(text, moves) {
            problems.report(&format!("also[{i}]"), reason);
        }
    }
    for (i, r) in lesson.wrong_answers.iter().enumerate() {
        if let Err(reason) = expect_rejected(text, &r.moves, (r.step, r.goal)) {
            problems.report(&format!("refused[{i}]"), reason);
        }
    }
    problems.into_list()
}

/// Returns the indexes of the step and of each of its goals that has been met.
fn goals_met(player: &Player, step: usize) -> Vec<(usize, usize)> {
    let goals = player.engine.attempt().and_then(|a| a.steps.get(step)).into_iter().flat_map(|s| &s.goals);
    goals.enumerate().filter(|(_, goal)| goal.met).map(|(goal, _)| (step, goal)).collect()
}

/// Plays the solution as far as there is one, and collects the goals that are met before their step's moves.
fn play_solution(
    lesson: &Lesson,
    player: &mut Player,
    idle_goals: &mut BTreeSet<(usize, usize)>,
    problems: &Diagnostics,
) -> Result<(), String> {
    for (index, step) in lesson.steps.iter().enumerate() {
        idle_goals.extend(goals_met(player, index));
        let moves = lesson.solution.get(index).map_or(&[][..], Vec::as_slice);
        let ended = player.solve_step(index, moves)?;
        if moves.is_empty() && !step.goals.is_empty() {
            idle_goals.extend(goals_met(player, index));
            if !ended {
                let message = "has no solution, so this step and later ones were not played";
                problems.warn(&format!("steps[{index}]"), Warning::NoSolution, message);
                return Ok(());
            }
        }
        if !ended {
            return expect_done(player);
        }
    }
    check_references(lesson, player, problems);
    Ok(())
}

/// Returns the current step, its first unmet goal (0 if none) and the reason, or `None` if the lesson is
/// done.
fn stuck_at(player: &Player) -> Option<(u16, u16, String)> {
    let attempt = player.engine.attempt()?;
    let (step, state) = attempt.current()?;
    let unmet = state.goals.iter().position(|g| !g.met);
    let reason = match unmet {
        Some(i) => {
            let error = &state.goals[i].error;
            let because = if error.is_empty() { String::new() } else { format!(" ({error})") };
            format!("{}{because}", step.goals[i].cel.source())
        }
        None if step.predict.is_some() && state.answer.is_none() => "its question is not answered".to_owned(),
        None => "it waits for `continue`".to_owned(),
    };
    Some((player.step(), unmet.map_or(0, |i| i as u16 + 1), reason))
}

/// Checks that the keys, fields, resources and files that steps refer to exist after the solution has been played.
fn check_references(lesson: &Lesson, player: &Player, problems: &Diagnostics) {
    let session = player.engine.session();
    for (i, view) in lesson.steps.iter().enumerate().filter_map(|(i, s)| Some((i, s.view.as_ref()?))) {
        if !view.key.is_empty() && !session.probe().had_key(&view.key) {
            problems.report(&format!("steps[{i}].stage.key"), format!("there was no {}", view.key));
        }
        if !view.field.is_empty() && !session.probe().has_field(&view.key, &view.field) {
            problems.report(&format!("steps[{i}].stage.field"), format!("no object has {}", view.field));
        }
        if !view.cache.is_empty() && !session.probe().has_resource(&view.cache) {
            let message = format!("there is no resource {}; name it as in deployments.apps", view.cache);
            problems.report(&format!("steps[{i}].stage.cache"), message);
        }
        if !view.open.is_empty() && !session.probe().has_file(&view.open) {
            problems.report(&format!("steps[{i}].stage.open"), format!("there is no {}", view.open));
        }
    }
}

fn expect_accepted(text: &str, moves: &[Move]) -> Result<(), String> {
    let mut player = Player::new(text)?;
    player.play_all(moves)?;
    expect_done(&player)
}

fn expect_done(player: &Player) -> Result<(), String> {
    match stuck_at(player) {
        None => Ok(()),
        Some((step, 0, reason)) => Err(format!("stuck in step {step}: {reason}")),
        Some((step, goal, reason)) => Err(format!("stuck in step {step}, goal {goal} is not met: {reason}")),
    }
}

fn expect_rejected(text: &str, moves: &[Move], expected: (u16, u16)) -> Result<(), String> {
    let mut player = Player::new(text)?;
    player.play_all(moves)?;
    match stuck_at(&player) {
        None => Err("was accepted".to_owned()),
        Some((step, goal, _)) if (step, goal) == expected => Ok(()),
        Some((step, goal, reason)) => Err(format!(
            "got stuck in step {step}, goal {goal}, not in step {}, goal {}: {reason}",
            expected.0, expected.1
        )),
    }
}
