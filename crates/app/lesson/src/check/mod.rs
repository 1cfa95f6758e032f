//! Validates a lesson file by playing its actions, its solution, its alternatives, its wrong answers and some variants.

mod offer;
mod placeholders;
mod slips;
pub mod vocabulary;

use crate::attempt::advice;
use crate::format::action;
use crate::format::diagnostics::{Diagnostics, Rules};
use crate::format::variables::{Kind, Variable, Variant};
use crate::format::{Branch, Lesson, Obstacle, StepSpec};
use crate::grade::replay::Replayer;
use crate::lesson_session::LessonSession;
use crate::player::pace::{FIRST_READING, Pace, READING};
use crate::player::{Player, is_broken};
use indexmap::IndexSet;
use offer::{Finding, stuck};
use protocol::lesson::Lang;
use protocol::teach::{Problem, ProblemKind, Warning, exercises};
use slips::Slip;
use std::collections::BTreeSet;

/// How long a learner who does nothing is given, in virtual nanoseconds.
const IDLE: u64 = 30_000_000_000;

/// How much of a lesson is played.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Depth {
    /// The solution, the alternatives, the wrong answers and the `echo` test.
    Solutions,
    /// Also the variants, and a slow learner in a challenge. The strict rules add a slow and a clumsy learner to every
    /// lesson.
    Full,
}

/// Returns the problems of a lesson file, or of an assignment of several, sorted by line.
pub fn check(text: &str, rules: Rules) -> Vec<Problem> {
    check_to(Depth::Full, text, rules)
}

/// Like [`check`], but plays only the default variant, and without a slow or a clumsy learner.
pub fn check_solutions(text: &str, rules: Rules) -> Vec<Problem> {
    check_to(Depth::Solutions, text, rules)
}

fn check_to(depth: Depth, text: &str, rules: Rules) -> Vec<Problem> {
    let documents = Some(exercises(text)).filter(|all| !all.is_empty()).unwrap_or(vec![(0, text)]);
    let check = |(lines_before, text): (usize, &str)| {
        let mut problems =
            Lesson::parse_with(text, rules).map_or_else(|errors| errors, |l| play(&l, text, rules, depth));
        problems.extend(placeholders::check(text));
        problems.sort_by_key(|problem| problem.line);
        problems
            .into_iter()
            .map(move |problem| Problem { line: problem.line + lines_before as u32, ..problem })
    };
    documents.into_iter().flat_map(check).collect()
}

fn play(lesson: &Lesson, text: &str, rules: Rules, depth: Depth) -> Vec<Problem> {
    let problems = Diagnostics::new(text, rules);
    let mut player = match Player::new(text) {
        Ok(player) => player,
        Err(reason) => {
            problems.report("", reason);
            return problems.into_list();
        }
    };
    for command in &player.engine.failed_setup {
        problems.warn("setup", Warning::SetupFailed, offer::describe_failure(command));
    }
    let mut idle_goals = BTreeSet::new();
    let is_solved = play_steps(lesson, &mut player, &mut idle_goals, &problems);
    if is_done(&player.engine) {
        check_references(lesson, &player, &problems);
    }
    if is_solved {
        slips::check_echo(text, &player, &problems);
    }
    let is_full_strict = rules == Rules::Strict && depth == Depth::Full;
    if is_solved && depth == Depth::Full && (lesson.has_challenge() || is_full_strict) {
        play_slowly(lesson, text, &player, &mut idle_goals, &problems);
    }
    if (rules == Rules::Basic || lesson.is_challenge)
        && let Ok(mut idle) = Player::new(text)
    {
        idle.wait(IDLE, |_| false);
        idle_goals.extend(goals_met(lesson, &idle, 0));
    }
    // A challenge can have a goal that is true at the start, and has to be true again at the end.
    let is_needed = |step: usize| {
        let StepSpec { is_challenge, actions, ordered, .. } = &lesson.steps[step];
        rules == Rules::Basic
            && *is_challenge
            && (0..actions.len() - ordered).any(|goal| !idle_goals.contains(&(step, goal)))
    };
    for (step, goal) in idle_goals.iter().filter(|(step, _)| !is_needed(*step)) {
        let path = format!("steps[{step}].goals[{goal}]");
        problems.warn(&path, Warning::MetByDoingNothing, "is met by doing nothing");
    }
    let mut slips = Vec::new();
    for (name, branches) in [("also", &lesson.alternatives), ("refused", &lesson.refused)] {
        for (i, branch) in branches.iter().enumerate() {
            match play_branch(text, branch, name == "refused") {
                Ok(player) => slips.extend(way_forward(&player, branch.step)),
                Err(reason) => problems.report(&format!("{name}[{i}]"), reason),
            }
        }
    }
    if rules == Rules::Strict && !problems.has_errors() {
        check_ways_forward(lesson, &slips, &problems);
    }
    if is_solved && depth == Depth::Full && !lesson.variables.is_empty() {
        check_variants(lesson, text, player, &problems);
    }
    if is_full_strict && !problems.has_errors() {
        Slip::ALL.into_iter().for_each(|slip| slips::check(text, slip, &problems));
    }
    problems.into_list()
}

/// Plays the steps again as a slow reader, unless they have an error. `quick` has solved them without pauses.
fn play_slowly(
    lesson: &Lesson,
    text: &str,
    quick: &Player,
    idle_goals: &mut BTreeSet<(usize, usize)>,
    problems: &Diagnostics,
) {
    let Some(attempt) = quick.engine.attempt().filter(|_| !problems.has_errors()) else { return };
    let time = quick.engine.progress().now - attempt.start;
    let within = |limit| Pace::within(limit, time, lesson.steps.len());
    let Some(paces) = lesson.deadline.map_or(Some(vec![Pace::Slow]), within) else {
        let seconds = time.div_ceil(1_000_000_000);
        return problems
            .report("deadline", format!("is too short: the solution takes {seconds} s without a pause"));
    };
    for pace in paces {
        let Some(mut slow) = (!problems.has_errors()).then(|| Player::new(text).ok()).flatten() else {
            return;
        };
        slow.pace = pace;
        play_steps(lesson, &mut slow, idle_goals, problems);
    }
}

/// Returns the names of at least two learners, who between them draw every choice of every variable.
fn sample_learners(lesson: &Lesson) -> Vec<String> {
    let (mut names, mut drawn) = (Vec::new(), IndexSet::new());
    for name in (1..=200).map(|n| format!("Learner {n}")) {
        let (variant, before) = (Variant::Learner(&name), drawn.len());
        let choices = lesson.variables.iter().filter(|variable| matches!(variable.kind, Kind::Choice(_)));
        drawn.extend(
            choices.map(|variable| (&variable.name, variable.value_in(variant, &lesson.id, &lesson.digest))),
        );
        if drawn.len() > before || names.len() < 2 {
            names.push(name);
        }
    }
    names
}

/// Solves several variants, and tries the inputs that `solved` the default one in them.
fn check_variants(lesson: &Lesson, text: &str, solved: Player, problems: &Diagnostics) {
    let learners = sample_learners(lesson);
    for learner in &learners {
        let played = Player::named(text, Some(learner)).and_then(|mut player| {
            player.solve()?;
            if is_done(&player.engine) { Ok(()) } else { Err(stuck(&player)) }
        });
        if let Err(reason) = played {
            let value = |v: &Variable| v.value_in(Variant::Learner(learner), &lesson.id, &lesson.digest);
            let values: Vec<_> =
                lesson.variables.iter().map(|v| format!("{}={}", v.name, value(v))).collect();
            return problems.report("variables", format!("with {}: {reason}", values.join(", ")));
        }
    }
    let copy = solved.engine.result_file(solved.log).expect("a lesson is running").attempt;
    let accepts_copy = |learner: &String| {
        Replayer::new(text, Variant::Learner(learner))
            .is_ok_and(|mut r| r.by_time(&copy).is_ok() && is_done(&r.engine))
    };
    if learners.iter().all(accepts_copy) {
        problems.warn("variables", Warning::SameSolution, "the same commands solve every variant");
    }
}

fn is_done(engine: &LessonSession) -> bool {
    engine.attempt().is_some_and(|attempt| attempt.done)
}

/// Returns the indexes of the step and of each of its `goals` that has been met.
fn goals_met(lesson: &Lesson, player: &Player, step: usize) -> Vec<(usize, usize)> {
    let state = player.engine.attempt().and_then(|attempt| attempt.steps.get(step));
    let goals = state.into_iter().flat_map(|state| &state.actions[lesson.steps[step].ordered..]);
    goals.enumerate().filter(|(_, goal)| goal.met).map(|(goal, _)| (step, goal)).collect()
}

/// Plays the steps, and collects the `goals` that are met before their step's moves. Returns whether all were solved.
///
/// A step that does not work is skipped, so that the problems of later ones are found too. A slow reader stops at the
/// first problem, because the pause that caused it has also spoiled the rest.
fn play_steps(
    lesson: &Lesson,
    player: &mut Player,
    idle_goals: &mut BTreeSet<(usize, usize)>,
    problems: &Diagnostics,
) -> bool {
    let pace = player.pace;
    let report = |Finding { path, kind, message }| {
        let kind = if pace == Pace::Quick { kind } else { ProblemKind::NeedsHaste };
        problems.add(&path, pace.describe(lesson.has_challenge(), &message), kind)
    };
    let mut is_solved = true;
    for (index, step) in lesson.steps.iter().enumerate() {
        offer::check_start(index, player).map_err(Finding::from).unwrap_or_else(report);
        if step.is_challenge {
            let is_first = !lesson.steps[..index].iter().any(|earlier| earlier.is_challenge);
            player.pause(if is_first { FIRST_READING } else { READING });
        }
        idle_goals.extend(goals_met(lesson, player, index));
        let findings = play_solution(step, index, player, problems);
        if step.solution.is_empty() && step.ordered == 0 {
            let is_idle = |(_, goal): &(usize, usize)| step.actions[*goal].kind != action::Kind::Enter;
            idle_goals.extend(goals_met(lesson, player, index).into_iter().filter(is_idle));
        }
        if findings.is_empty() {
            offer::check_result(player, index, problems.is_strict())
                .map_err(Finding::from)
                .unwrap_or_else(report);
        }
        for finding in findings {
            if finding.kind == ProblemKind::NoSolution && lesson.hides_solutions {
                let message = "is missing, so this step and later ones were not played";
                problems.warn(&finding.path, Warning::SolutionHidden, message);
                return false;
            }
            report(finding);
            if pace != Pace::Quick {
                return false;
            }
            is_solved = false;
        }
        while player.is_at(index) {
            player.engine.skip();
        }
    }
    is_solved
}

/// Plays the actions and the solution of the step with this index, and returns what does not work.
fn play_solution(step: &StepSpec, index: usize, player: &mut Player, problems: &Diagnostics) -> Vec<Finding> {
    let mut findings =
        if step.solution_is_whole { Vec::new() } else { offer::play_step(step, index, player, problems) };
    let is_held_up = !findings.is_empty() && is_broken(&player.engine);
    if !is_held_up && (player.is_at(index) || step.solution_is_whole) {
        match player.play_step(index, &step.solution) {
            Ok(_) => findings.extend(obstacles(index, player)),
            Err(reason) => findings.push((format!("steps[{index}].solution"), reason).into()),
        }
    }
    findings
}

/// Returns what keeps the step with this index from ending after its solution. It is empty if the step has ended.
fn obstacles(index: usize, player: &Player) -> Vec<Finding> {
    let current = player.engine.attempt().and_then(|attempt| attempt.current());
    let Some((step, state)) = current.filter(|_| player.is_at(index)) else { return Vec::new() };
    let at = |field: &str, kind, message| Finding { path: format!("steps[{index}].{field}"), kind, message };
    if state.is_broken() {
        let broken = (0..step.keep.len()).filter(|n| state.keep[*n].is_broken()).map(|n| {
            let reason = offer::reason_broken(&step.keep[n], &state.keep[n].verdict);
            let reason = reason.unwrap_or_else(|| offer::reason_unmet(player));
            at(&format!("keep[{n}]"), ProblemKind::Broken, format!("after the solution, {reason}"))
        });
        return broken.collect();
    }
    let Some(next) = state.next_action() else {
        let message = format!("does not end the step: {}", offer::reason_unmet(player));
        return vec![at("solution", ProblemKind::Other, message)];
    };
    let is_unsolved = |n: usize| step.solution.is_empty() && step.actions[n].kind != action::Kind::Enter;
    // Nothing after an action is evaluated before that is met.
    let evaluated = next..if next < step.ordered { next + 1 } else { step.actions.len() };
    let open = evaluated.filter(|n| !state.actions[*n].met);
    if open.clone().any(is_unsolved) {
        return vec![at("solution", ProblemKind::NoSolution, "is missing".to_owned())];
    }
    let unmet = |n: usize| {
        let field =
            n.checked_sub(step.ordered).map_or(format!("actions[{n}]"), |goal| format!("goals[{goal}]"));
        let is_missing = state.actions[n].missing_since.is_some();
        let found = offer::diagnosis(player, n);
        let reason = offer::reason_open(&step.actions[n], &found);
        let kind = if is_missing { ProblemKind::NoAnswer } else { ProblemKind::Unmet(found) };
        at(&field, kind, format!("is not met by the solution: {reason}"))
    };
    open.map(unmet).collect()
}

/// Checks that the keys, fields, resources and files that steps refer to exist after the solution has been played.
fn check_references(lesson: &Lesson, player: &Player, problems: &Diagnostics) {
    let probe = player.engine.session().probe();
    let views = lesson.steps.iter().enumerate().flat_map(|(i, step)| {
        let of_actions = step.actions.iter().enumerate();
        let of_actions =
            of_actions.map(move |(n, action)| (format!("steps[{i}].actions[{n}]"), &action.view));
        [(format!("steps[{i}]"), &step.view)].into_iter().chain(of_actions)
    });
    let recap = lesson.recap.iter().map(|recap| ("recap".to_owned(), &recap.stage));
    for (path, view) in views.chain(recap).filter_map(|(path, view)| Some((path, view.as_ref()?))) {
        let keys = if view.key.ends_with('/') { probe.key_names(&view.key) } else { vec![view.key.clone()] };
        if !view.key.is_empty() && !keys.iter().any(|key| probe.had_key(key)) {
            problems.report(&format!("{path}.stage.key"), format!("there was no {}", view.key));
        }
        if !view.field.is_empty() && !keys.iter().any(|key| probe.has_field(key, &view.field)) {
            problems.report(&format!("{path}.stage.field"), format!("no object has {}", view.field));
        }
        if !view.cache.is_empty() && !probe.has_resource(&view.cache) {
            let message = format!("there is no resource {}; name it as in deployments.apps", view.cache);
            problems.report(&format!("{path}.stage.cache"), message);
        }
        if !view.open.is_empty() && !probe.has_file(&view.open) {
            problems.report(&format!("{path}.stage.open"), format!("there is no {}", view.open));
        }
    }
}

/// What the panel offers after a wrong answer.
#[derive(PartialEq)]
enum WayForward {
    /// To go back to before a keep condition was broken.
    Undo,
    /// The reason why a value is wrong.
    Reason,
    /// The advice with these indexes of the step and of its `advice`.
    Advice(usize, usize),
}

/// Returns what the panel offers now, if the player is stuck in the step with this index.
fn way_forward(player: &Player, index: usize) -> Option<WayForward> {
    let (attempt, session) =
        (player.engine.attempt().filter(|_| player.is_at(index))?, player.engine.session());
    if attempt.steps[index].is_broken() {
        return Some(WayForward::Undo);
    }
    let advice = advice::due(&attempt.lesson.steps[index].advice, &attempt.scope(session));
    let shown = attempt.render(session, Lang::En).steps.swap_remove(index);
    let has_reason = shown.actions.iter().any(|action| action.miss.is_some() && !action.unmet.is_empty());
    advice.map(|n| WayForward::Advice(index, n)).or(has_reason.then_some(WayForward::Reason))
}

/// Checks that a wrong answer leads to each advice, and that a challenge helps after two likely slips.
fn check_ways_forward(lesson: &Lesson, found: &[WayForward], problems: &Diagnostics) {
    for (index, step) in lesson.steps.iter().enumerate() {
        for n in (0..step.advice.len()).filter(|n| !found.contains(&WayForward::Advice(index, *n))) {
            problems.report(&format!("steps[{index}].advice[{n}]"), "is not shown after any of `refused`");
        }
    }
    if lesson.is_challenge && found.len() < 2 {
        let message = "needs two slips after which `advice`, `keep` or `wrong` names a way forward";
        problems.report("refused", format!("{message}, but has {}", found.len()));
    }
}

/// Solves the steps before a branch's, and plays its moves.
fn play_branch(text: &str, branch: &Branch, is_wrong: bool) -> Result<Player, String> {
    let mut player = Player::new(text)?;
    for index in 0..branch.step {
        if !player.solve_step(index)? {
            return Err(stuck(&player));
        }
    }
    let ended = player.play_step(branch.step, &branch.moves)?;
    let state = player.engine.attempt().and_then(|attempt| attempt.steps.get(branch.step));
    let (is_expected, name, index) = match branch.obstacle {
        Obstacle::Goal(index) => (state.and_then(|state| state.next_action()) == Some(index), "goal", index),
        Obstacle::Keep(index) => (
            state.and_then(|state| state.keep.get(index)).is_some_and(|keep| keep.is_broken()),
            "keep",
            index,
        ),
    };
    let verdict = match (is_wrong, ended) {
        (false, true) => offer::check_claims(&player, branch.step).map_err(|(_, reason)| reason),
        (false, false) => Err(stuck(&player)),
        (true, true) => Err("was accepted".to_owned()),
        (true, false) if is_expected => Ok(()),
        (true, false) => Err(format!("should fail at {name} {}, but got {}", index + 1, stuck(&player))),
    };
    verdict.map(|()| player)
}
