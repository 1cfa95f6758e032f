//! Checks a lesson's file: what it says of itself must hold when it is played.

use crate::format::Lesson;
use crate::moves::Move;
use crate::player::Player;

/// Everything that is wrong with a file, a line each; nothing if it is good.
pub fn check(text: &str) -> Vec<String> {
    let lesson = match Lesson::parse(text) {
        Ok(l) => l,
        Err(faults) => return faults.iter().map(|f| f.to_string()).collect(),
    };
    let mut faults = Vec::new();
    match accepted(text, |player| player.solve(&lesson.solution)) {
        Ok(player) => faults.extend(pointers(&lesson, &player)),
        Err(why) => faults.push(format!("solution: {why}")),
    }
    for (i, moves) in lesson.also.iter().enumerate() {
        if let Err(why) = accepted(text, |player| player.play_all(moves)) {
            faults.push(format!("also[{i}]: {why}"));
        }
    }
    for (i, r) in lesson.refused.iter().enumerate() {
        if let Err(why) = refused(text, &r.moves, (r.step, r.goal)) {
            faults.push(format!("refused[{i}]: {why}"));
        }
    }
    faults
}

/// Where a lesson stands: the step, the first goal that is not met, and why; `None` when it is done.
fn stands(player: &Player) -> Option<(u16, u16, String)> {
    let session = player.desk.session()?;
    let (step, begun) = session.current()?;
    let unmet = begun.goals.iter().position(|g| !g.met);
    let why = match unmet {
        Some(i) => {
            let error = &begun.goals[i].error;
            let because = if error.is_empty() { String::new() } else { format!(" ({error})") };
            format!("{}{because}", step.goals[i].cel.source())
        }
        None if step.predict.is_some() && begun.answer.is_none() => "its question is not answered".to_owned(),
        None => "it waits for `continue`".to_owned(),
    };
    Some((player.step(), unmet.map_or(0, |i| i as u16 + 1), why))
}

/// What steps point at must be there once the lesson was played.
fn pointers(lesson: &Lesson, player: &Player) -> Vec<String> {
    let world = player.desk.world();
    let mut faults = Vec::new();
    for (i, view) in lesson.steps.iter().enumerate().filter_map(|(i, s)| Some((i, s.view.as_ref()?))) {
        if !view.key.is_empty() && !world.probe().had_key(&view.key) {
            faults.push(format!("steps[{i}].stage.key: there was no {}", view.key));
        }
        if !view.field.is_empty() && !world.probe().has_field(&view.key, &view.field) {
            faults.push(format!("steps[{i}].stage.field: no object has {}", view.field));
        }
        if !view.open.is_empty() && !world.probe().has_file(&view.open) {
            faults.push(format!("steps[{i}].stage.open: there is no {}", view.open));
        }
    }
    faults
}

fn accepted(text: &str, play: impl Fn(&mut Player) -> Result<(), String>) -> Result<Player, String> {
    let mut player = Player::new(text)?;
    play(&mut player)?;
    match stands(&player) {
        None => Ok(player),
        Some((step, 0, why)) => Err(format!("stuck in step {step}: {why}")),
        Some((step, goal, why)) => Err(format!("stuck in step {step}, goal {goal} is not met: {why}")),
    }
}

fn refused(text: &str, moves: &[Move], expected: (u16, u16)) -> Result<(), String> {
    let mut player = Player::new(text)?;
    player.play_all(moves)?;
    match stands(&player) {
        None => Err("was accepted".to_owned()),
        Some((step, goal, _)) if (step, goal) == expected => Ok(()),
        Some((step, goal, why)) => Err(format!(
            "got stuck in step {step}, goal {goal}, not in step {}, goal {}: {why}",
            expected.0, expected.1
        )),
    }
}
