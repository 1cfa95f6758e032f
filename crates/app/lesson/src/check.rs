//! Validates a lesson file by playing its solution, alternatives and wrong answers.

use crate::format::Lesson;
use crate::moves::Move;
use crate::player::Player;

/// Returns one message per problem in the lesson file.
pub fn check(text: &str) -> Vec<String> {
    let lesson = match Lesson::parse(text) {
        Ok(l) => l,
        Err(problems) => return problems.iter().map(|f| f.to_string()).collect(),
    };
    let mut problems = Vec::new();
    match expect_accepted(text, |player| player.solve(&lesson.solution)) {
        Ok(player) => problems.extend(check_references(&lesson, &player)),
        Err(reason) => problems.push(format!("solution: {reason}")),
    }
    for (i, moves) in lesson.alternatives.iter().enumerate() {
        if let Err(reason) = expect_accepted(text, |player| player.play_all(moves)) {
            problems.push(format!("also[{i}]: {reason}"));
        }
    }
    for (i, r) in lesson.wrong_answers.iter().enumerate() {
        if let Err(reason) = expect_rejected(text, &r.moves, (r.step, r.goal)) {
            problems.push(format!("refused[{i}]: {reason}"));
        }
    }
    problems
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

/// Checks that the keys, fields and files that steps refer to exist after the solution has been played.
fn check_references(lesson: &Lesson, player: &Player) -> Vec<String> {
    let session = player.engine.session();
    let mut problems = Vec::new();
    for (i, view) in lesson.steps.iter().enumerate().filter_map(|(i, s)| Some((i, s.view.as_ref()?))) {
        if !view.key.is_empty() && !session.probe().had_key(&view.key) {
            problems.push(format!("steps[{i}].stage.key: there was no {}", view.key));
        }
        if !view.field.is_empty() && !session.probe().has_field(&view.key, &view.field) {
            problems.push(format!("steps[{i}].stage.field: no object has {}", view.field));
        }
        if !view.open.is_empty() && !session.probe().has_file(&view.open) {
            problems.push(format!("steps[{i}].stage.open: there is no {}", view.open));
        }
    }
    problems
}

fn expect_accepted(text: &str, play: impl Fn(&mut Player) -> Result<(), String>) -> Result<Player, String> {
    let mut player = Player::new(text)?;
    play(&mut player)?;
    match stuck_at(&player) {
        None => Ok(player),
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
