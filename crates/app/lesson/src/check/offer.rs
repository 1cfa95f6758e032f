//! Plays a step as the page offers it, one action at a time, and checks each action on the way.

use crate::attempt::Attempt;
use crate::attempt::progress::{self, ActionState, has_failed, is_command_of};
use crate::format::StepSpec;
use crate::format::action::{ActionSpec, Kind, Mistake};
use crate::format::diagnostics::Diagnostics;
use crate::goal::expression::{Keep, View};
use crate::goal::scope::{GoalScope, Verdict};
use crate::goal::sent_requests::error_code;
use crate::player::pace::READING;
use crate::player::{Player, is_broken};
use collect::CollectTree;
use protocol::lesson::{EvidenceMark, Lang, Reading, Selection};
use protocol::teach::{ProblemKind, Warning};
use session::{CommandRecord, Session};

/// Why a step does not work.
pub struct Finding {
    /// The field that it is reported at.
    pub path: String,
    pub kind: ProblemKind,
    pub message: String,
}

impl From<(String, String)> for Finding {
    /// Converts a path and a message.
    fn from((path, message): (String, String)) -> Finding {
        Finding { path, kind: ProblemKind::Other, message }
    }
}

fn last_line(command: &CommandRecord) -> String {
    String::from_utf8_lossy(&command.output).trim().lines().last().unwrap_or_default().to_owned()
}

/// Describes a command that exited with an error.
pub fn describe_failure(command: &CommandRecord) -> String {
    format!("{} failed: {}", command.line, last_line(command))
}

/// Says why a keep condition is broken, if it is.
pub fn reason_broken(keep: &Keep, verdict: &Verdict) -> Option<String> {
    let Verdict::Fails(error) = verdict else { return None };
    Some(format!("a keep condition is broken: {} {error}", keep.cel.source()).trim_end().to_owned())
}

/// Returns the [diagnosis](ActionState::diagnosis) of the current step's action or goal with this index.
pub fn diagnosis(player: &Player, index: usize) -> String {
    let of = |attempt: &Attempt| {
        let ((step, state), scope) = (attempt.current()?, attempt.scope(player.engine.session()));
        Some(state.actions[index].diagnosis(&step.actions[index], &scope))
    };
    player.engine.attempt().and_then(of).unwrap_or_default()
}

/// Says why an action or a goal with this [`diagnosis`] is not met.
pub fn reason_open(action: &ActionSpec, error: &str) -> String {
    match action {
        ActionSpec { cel: Some(cel), .. } if error.is_empty() => cel.source().to_owned(),
        ActionSpec { cel: Some(cel), .. } => format!("{} ({error})", cel.source()),
        ActionSpec { kind: Kind::Run(_), .. } => "its command has not run as it should".to_owned(),
        _ => format!("it was not done {error}").trim_end().to_owned(),
    }
}

/// Says why the current step has not ended.
pub fn reason_unmet(player: &Player) -> String {
    let Some((step, state)) = player.engine.attempt().and_then(Attempt::current) else {
        return String::new();
    };
    let failing = step.keep.iter().zip(&state.keep).find_map(|(keep, judged)| match &judged.verdict {
        Verdict::Unknown(error) if state.next_action().is_none() => {
            Some(format!("a keep condition is unknown: {error}"))
        }
        verdict => reason_broken(keep, verdict),
    });
    failing.unwrap_or_else(|| match state.next_action() {
        Some(index) => reason_open(&step.actions[index], &diagnosis(player, index)),
        None if state.is_asking(step) => "its question is not answered".to_owned(),
        None => "it waits for `continue`".to_owned(),
    })
}

/// Describes what the current step waits for.
pub fn stuck(player: &Player) -> String {
    let state = player.engine.attempt().and_then(|attempt| Some(attempt.current()?.1));
    let next = state.filter(|state| !state.is_broken()).and_then(|state| state.next_action());
    let reason = reason_unmet(player);
    match next {
        Some(index) => format!("stuck in step {}, goal {} is not met: {reason}", player.step(), index + 1),
        None => format!("stuck in step {}: {reason}", player.step()),
    }
}

/// Plays the ordered actions of the step with this index, as far as they have a solution, and returns those that do not
/// work. Each of them is skipped, unless it has broken a keep condition, which holds up all that follow.
pub fn play_step(step: &StepSpec, index: usize, player: &mut Player, problems: &Diagnostics) -> Vec<Finding> {
    let whole = |reason| Finding::from((format!("steps[{index}]"), reason));
    let is_met =
        |player: &Player, n: usize| player.engine.attempt().is_some_and(|a| a.steps[index].actions[n].met);
    if step.predict.is_some() {
        player.pause(READING);
        if let Err(reason) = player.choose(index) {
            return vec![whole(reason)];
        }
    }
    let mut findings = Vec::new();
    for (n, action) in step.actions[..step.ordered].iter().enumerate() {
        let path = format!("steps[{index}].actions[{n}]");
        if action.kind != Kind::Wait {
            player.pause(READING);
        }
        match &action.kind {
            Kind::Wait if is_met(player, n) => {}
            _ if is_met(player, n) && problems.is_strict() => {
                findings.push((path, "is met by doing nothing".to_owned()).into());
            }
            _ if is_met(player, n) => {
                problems.warn(&path, Warning::MetByDoingNothing, "is met by doing nothing")
            }
            Kind::Goal(moves) if moves.is_empty() => return findings,
            _ => {
                let view =
                    step.actions[..=n].iter().rev().find_map(|a| a.view.as_ref()).or(step.view.as_ref());
                let Err((kind, message)) = play_action(action, &path, view, player, problems) else {
                    continue;
                };
                findings.push(Finding { path, kind, message });
                if is_broken(&player.engine) {
                    return findings;
                }
                if !is_met(player, n) {
                    player.engine.skip();
                }
            }
        }
    }
    findings.extend(player.finish_step(index).err().map(whole));
    findings
}

fn play_action(
    action: &ActionSpec,
    path: &str,
    view: Option<&View>,
    player: &mut Player,
    problems: &Diagnostics,
) -> Result<(), (ProblemKind, String)> {
    let other = |message| (ProblemKind::Other, message);
    player.await_solution();
    if is_broken(&player.engine) {
        return Err(other(reason_unmet(player)));
    }
    let Some(attempt) = player.engine.attempt() else { return Ok(()) };
    let (state, earlier) =
        (attempt.current_action().map(|(_, state)| state.clone()), attempt.context.command_count());
    if let Some(state) = state.as_ref().filter(|state| state.missing_since.is_some()) {
        return Err((ProblemKind::NoAnswer, state.error.clone()));
    }
    if action.is_find() {
        check_find(action, view, player, problems.is_strict()).map_err(other)?;
    }
    check_mistakes(action, &attempt.scope(player.engine.session())).map_err(other)?;
    check_request(player, problems.is_strict()).map_err(other)?;
    let is_met = player.do_action().map_err(other)?;
    if let (Kind::Run(run), Some(state), Some(attempt)) = (&action.kind, state, player.engine.attempt()) {
        let line = state.line(run).map_err(other)?;
        let command = attempt.context.commands().skip(earlier).find(|command| is_command_of(&line, command));
        let sent = command.as_ref().map_or(&[][..], |command| attempt.context.sent_by(command));
        let code = error_code(sent);
        match command {
            None if run.background && is_met => {}
            None => return Err(other(format!("{line} is not one complete command"))),
            Some(command) if has_failed(&command) && !run.fails => {
                let code = code.map(|code| format!(" and `code: {code}`")).unwrap_or_default();
                let message =
                    format!("{} (if it should, add `fails: true`{code})", describe_failure(&command));
                return Err((ProblemKind::CommandFailed(last_line(&command)), message));
            }
            Some(_) if run.background && is_met => {}
            Some(command) if !has_failed(&command) && run.fails => {
                let message = format!("{line} did not fail, although the action has `fails: true`");
                return Err((ProblemKind::CommandSucceeded, message));
            }
            Some(command) if !run.accepts_code(sent) => {
                let got = code.map_or("without an HTTP or gRPC code".into(), |code| format!("with {code}"));
                let message =
                    format!("{line} failed {got}, which is not its `code`: {}", last_line(&command));
                return Err((ProblemKind::OtherCode(code.map(str::to_owned), last_line(&command)), message));
            }
            Some(command) if !run.has_ended_as_meant(&command, sent) => {
                let message = format!("{line} did not end with the recorded status: {}", last_line(&command));
                return Err((ProblemKind::OtherFailure(last_line(&command)), message));
            }
            Some(_) => {}
        }
        let accepts_any_error =
            run.fails && run.code.is_none() && action.cel.is_none() && error_code(&run.requests).is_none();
        if let Some(code) = code.filter(|_| accepts_any_error) {
            let message = format!("is met by any error; add `code: {code}` to expect this one");
            problems.warn(path, Warning::MetByAnyError(code.to_owned()), message);
        }
    }
    if is_met {
        return Ok(());
    }
    let open = player.engine.attempt().and_then(|attempt| attempt.current()?.1.next_action());
    let found = open.map(|index| diagnosis(player, index)).unwrap_or_default();
    Err((ProblemKind::Unmet(found), format!("is not met: {}", reason_unmet(player))))
}

/// Checks that a find action has an answer, and under the strict rules that it also has a wrong one.
fn check_find(action: &ActionSpec, view: Option<&View>, player: &Player, strict: bool) -> Result<(), String> {
    let (Kind::Find(targets), Some(attempt)) = (&action.kind, player.engine.attempt()) else { return Ok(()) };
    let scope = attempt.scope(player.engine.session());
    let solution = progress::solution(action, &scope)?;
    let accepts = |selection: &Selection| targets.iter().any(|t| t.accepts(selection, &scope) == Ok(true));
    let opened = view.into_iter().flat_map(|view| {
        let named = [Selection::Key(view.key.clone()), Selection::Field(view.field.clone())];
        view.phase.map(|phase| Selection::Phase(phase.0)).into_iter().chain(named)
    });
    if strict && opened.into_iter().any(|selection| accepts(&selection)) {
        return Err("the step's `stage` already selects the answer".to_owned());
    }
    if strict && matches!(solution, Selection::Write(id) if !is_learners_write(id, scope.session)) {
        return Err("Changes does not open on this write: no command of the learner caused it".to_owned());
    }
    if strict && choices(&solution, scope.session).is_some_and(|all| all.iter().all(accepts)) {
        return Err("every selection that the page offers is right".to_owned());
    }
    Ok(())
}

/// Returns whether a likely wrong answer meets its action, or why the cluster does not have it.
fn is_accepted(action: &ActionSpec, mistake: &Mistake, scope: &GoalScope) -> Result<bool, String> {
    let mut state = ActionState::default();
    match mistake {
        Mistake::Find(targets) => state.select(action, &targets[0].resolve(scope)?, scope),
        Mistake::Enter(value) => state.enter(action, &progress::values(value, scope)?[0], scope),
    }
    Ok(state.met)
}

/// Checks that each likely wrong answer exists, and that it is wrong.
fn check_mistakes(action: &ActionSpec, scope: &GoalScope) -> Result<(), String> {
    for (n, (mistake, why)) in action.mistakes.iter().enumerate() {
        let fail = |reason: &str| format!("wrong[{n}]: {reason}");
        if is_accepted(action, mistake, scope).map_err(|reason| fail(&reason))? {
            return Err(fail("is accepted as right"));
        }
        if let Some(program) = why.placeholders().find(|program| scope.display(program).is_none()) {
            return Err(fail(&format!("{{{}}} has no value", program.source())));
        }
    }
    Ok(())
}

/// Checks that a built-in step that now asks for a phase keeps a request on screen that has it.
pub fn check_request(player: &Player, strict: bool) -> Result<(), String> {
    let Some(attempt) = player.engine.attempt().filter(|_| strict) else { return Ok(()) };
    let Some((action, _)) = attempt.current_action().filter(|(action, _)| action.selects()) else {
        return Ok(());
    };
    let session = player.engine.session();
    let Ok(Selection::Phase(phase)) = progress::solution(action, &attempt.scope(session)) else {
        return Ok(());
    };
    let shown = attempt.render(session, Lang::En).steps.pop().and_then(|step| step.request);
    let request = session.probe().requests(u64::MAX, &shown.into_iter().collect_tree(), |_| true).pop();
    match request.and_then(|request| request.pipeline.counterpart(phase)) {
        Some(_) => Ok(()),
        None => Err(format!("no request that met an earlier action has the phase {}", phase.id())),
    }
}

/// Checks a step that has just started: its keep conditions are not broken, and each of its `goals` says what is true
/// now.
///
/// # Errors
/// Returns the path of the first problem, and the reason.
pub fn check_start(index: usize, player: &Player) -> Result<(), (String, String)> {
    let Some(attempt) = player.engine.attempt().filter(|_| player.is_at(index)) else { return Ok(()) };
    let (step, session) = (&attempt.lesson.steps[index], player.engine.session());
    if attempt.steps[index].is_broken() {
        return Err((format!("steps[{index}].keep"), format!("at the start, {}", reason_unmet(player))));
    }
    if let Some(n) = crate::attempt::advice::due(&step.advice, &attempt.scope(session)) {
        return Err((
            format!("steps[{index}].advice[{n}]"),
            "is shown before the learner has done anything".into(),
        ));
    }
    let shown = attempt.render(session, Lang::En).steps.swap_remove(index);
    for (n, (goal, shown)) in step.actions.iter().zip(shown.actions).skip(step.ordered).enumerate() {
        let fail = |reason| (format!("steps[{index}].goals[{n}]"), reason);
        let is_readable = !attempt.steps[index].actions[step.ordered + n].is_unknown;
        if goal.now.is_some() && is_readable && shown.now == Some(Reading::Unknown) {
            return Err(fail("a placeholder in `now` has no value at the start".to_owned()));
        }
        // What a mistake names may exist only once the learner has acted.
        let scope = attempt.scope(session);
        if goal.mistakes.iter().any(|(mistake, _)| is_accepted(goal, mistake, &scope) == Ok(true)) {
            return Err(fail("one of its `wrong` values is accepted as right".to_owned()));
        }
    }
    Ok(())
}

/// Reports whether a write belongs to a command that Changes lists, which those of the set-up are not.
fn is_learners_write(id: u64, session: &Session) -> bool {
    let journal = session.world().sim().journal().records();
    journal.get(id).is_some_and(|change| journal.commands().iter().any(|c| change.commands.contains(&c.id)))
}

/// Returns what can be selected beside an answer, or `None` if there are always others.
fn choices(solution: &Selection, session: &Session) -> Option<Vec<Selection>> {
    let probe = session.probe();
    Some(match solution {
        Selection::Write(id) => {
            let journal = session.world().sim().journal().records();
            let command = journal.get(*id)?.commands.last()?;
            let shown = journal.changes().iter().filter(|change| change.commands.contains(command));
            shown.map(|change| Selection::Write(change.id)).collect()
        }
        Selection::Key(_) => probe.key_names("").into_iter().map(Selection::Key).collect(),
        Selection::Revision { key, .. } => {
            let entry = |revision| Selection::Revision { key: key.clone(), revision };
            probe.history(key).into_iter().map(entry).collect()
        }
        Selection::Member(_) => probe.members().into_iter().map(|m| Selection::Member(m.name)).collect(),
        _ => return None,
    })
}

/// Checks the evidence and the claims of a step that has ended, and if `strict`, the placeholders of its conclusion.
/// Fails like [`check_start`].
pub fn check_result(player: &Player, index: usize, strict: bool) -> Result<(), (String, String)> {
    check_evidence(player, index).map_err(|reason| (format!("steps[{index}].evidence"), reason))?;
    let Some(attempt) = player.engine.attempt() else { return Ok(()) };
    let (step, state) = (&attempt.lesson.steps[index], &attempt.steps[index]);
    let early = step.early_programs().find(|program| !state.at_start.contains_key(program.source()));
    let late = step.late_programs().find(|program| !state.at_end.contains_key(program.source()));
    if let Some(program) = early.or(late).filter(|_| strict) {
        return Err((format!("steps[{index}]"), format!("{{{}}} has no value", program.source())));
    }
    check_claims(player, index)
}

/// Checks that the claims of a step held when it ended. Fails like [`check_start`].
pub fn check_claims(player: &Player, index: usize) -> Result<(), (String, String)> {
    let Some(attempt) = player.engine.attempt() else { return Ok(()) };
    match attempt.steps[index].false_claims.first() {
        Some(&n) => {
            let claim = attempt.lesson.steps[index].claims[n].source();
            Err((format!("steps[{index}].claims[{n}]"), format!("is not true when the step ends: {claim}")))
        }
        None => Ok(()),
    }
}

/// Checks that the evidence of a step that has ended was in the cluster, or in the output of one of its commands.
fn check_evidence(player: &Player, index: usize) -> Result<(), String> {
    let Some(state) = player.engine.attempt().map(|attempt| &attempt.steps[index]) else { return Ok(()) };
    let Some(EvidenceMark::Output { terminal, text }) =
        state.evidence.clone().transpose()?.and_then(|e| e.mark)
    else {
        return Ok(());
    };
    let prints = |command: &CommandRecord| {
        command.terminal == terminal && String::from_utf8_lossy(&command.output).contains(&text)
    };
    let is_printed = player.engine.commands().iter().skip(state.first_command).any(prints)
        || player.engine.session().command_log().any_running(prints);
    if is_printed {
        Ok(())
    } else {
        Err(format!("no command of the step prints {text:?} in terminal {terminal}"))
    }
}
