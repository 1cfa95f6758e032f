//! Validates a lesson file by playing its solution, offered commands, alternatives and wrong answers.

use crate::engine_session::EngineSession;
use crate::format::Lesson;
use crate::moves::Move;
use crate::player::Player;
use crate::reader::{Diagnostics, Rules};
use protocol::teach::{Problem, Warning, exercises};
use session::CommandRecord;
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
        problems.warn("setup", Warning::SetupFailed, describe_failure(command));
    }
    let mut idle_goals = BTreeSet::new();
    if let Err(reason) = play_solution(lesson, text, &mut player, &mut idle_goals, &problems) {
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
    text: &str,
    player: &mut Player,
    idle_goals: &mut BTreeSet<(usize, usize)>,
    problems: &Diagnostics,
) -> Result<(), String> {
    for (index, step) in lesson.steps.iter().enumerate() {
        idle_goals.extend(goals_met(player, index));
        let moves = lesson.solution.get(index).map_or(&[][..], Vec::as_slice);
        let earlier = player.engine.commands().len();
        let ended = player.solve_step(index, moves)?;
        if let Err(reason) = check_offered_command(lesson, text, index, player, earlier) {
            problems.report(&format!("steps[{index}].type"), reason);
        }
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

fn describe_failure(command: &CommandRecord) -> String {
    let output = String::from_utf8_lossy(&command.output);
    format!("{} failed: {}", command.line, output.trim().lines().last().unwrap_or_default())
}

/// Checks that the command which a step offers is complete, and fails only if the step says so. `solver` has just
/// played the step's solution, after `earlier` commands.
fn check_offered_command(
    lesson: &Lesson,
    text: &str,
    index: usize,
    solver: &mut Player,
    earlier: usize,
) -> Result<(), String> {
    let step = &lesson.steps[index];
    let state = solver.engine.attempt().and_then(|a| a.steps.get(index)).ok_or("the step did not start")?;
    let line = step.command.fill(&state.at_start);
    let line = line.map_err(|p| format!("{{{}}} has no value when the step starts", p.source()))?;
    if line.is_empty() {
        return Ok(());
    }
    // The solution knows what the learner has to do before the command.
    let commands = match solver.engine.commands().into_iter().skip(earlier).find(|c| c.line == line) {
        Some(command) => vec![command],
        None => run_at_start_of_step(lesson, text, index, &line)?,
    };
    // A status above 128 is that of a signal: Ctrl-C, or a closed pipe.
    match (commands.iter().find(|c| matches!(c.status, Some(1..=128))), step.command_fails) {
        (Some(command), false) => {
            Err(format!("{} (if it should, add `fails: true`)", describe_failure(command)))
        }
        (None, true) => Err(format!("{line} did not fail, although the step has `fails: true`")),
        _ => Ok(()),
    }
}

/// Solves the earlier steps in a new cluster and enters `line`. Returns its commands that finish in a virtual minute.
fn run_at_start_of_step(
    lesson: &Lesson,
    text: &str,
    index: usize,
    line: &str,
) -> Result<Vec<CommandRecord>, String> {
    let mut player = Player::new(text)?;
    for step in 0..index {
        player.solve_step(step, lesson.solution.get(step).map_or(&[], Vec::as_slice))?;
    }
    // The page offers the command only at a prompt.
    let is_idle = |engine: &EngineSession| !engine.session().command_log().is_running(1);
    player.play(&Move::Interrupt(1))?;
    player.settle(is_idle);
    player.play(&Move::Line { terminal: 1, line: "set -o pipefail".to_owned(), wait: true })?;
    let earlier = player.engine.commands().len();
    player.play(&Move::Line { terminal: 1, line: line.to_owned(), wait: false })?;
    let finished = player.settle(is_idle);
    let commands: Vec<_> =
        player.engine.commands().into_iter().skip(earlier).filter(|c| c.terminal == 1).collect();
    if finished && commands.is_empty() {
        Err(format!("{line} is not a complete command"))
    } else {
        Ok(commands)
    }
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
