//! Plays a lesson as a clumsy learner, who makes one kind of slip wherever it is possible.
//!
//! After a slip, each step must still end with true texts, or say that it cannot: by a broken keep condition, or by an
//! action that is unavailable. In that case the learner starts again and leaves that slip out, so that the later steps
//! are played too.

use super::offer::{check_request, check_result, stuck};
use crate::attempt::Attempt;
use crate::attempt::progress::has_failed;
use crate::format::action::{Kind, is_same_line};
use crate::format::diagnostics::Diagnostics;
use crate::goal::expression::Move;
use crate::grade::result::claims;
use crate::player::{Player, STEP_TIMEOUT, is_broken, position};
use protocol::lesson::{Lang, Miss};
use protocol::teach::Warning;
use script::Number;
use session::CommandRecord;
use std::collections::BTreeSet;

/// A long pause, in virtual nanoseconds. It outlasts kube-apiserver's compaction interval.
const PAUSE: u64 = 360_000_000_000;

/// A way to leave the script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slip {
    /// Other things are read before each action and command.
    Reads,
    /// Each command is run twice.
    Repeat,
    /// Each command is first run with a letter missing from its last value.
    Typo,
    /// Each step begins with a long pause.
    Pause,
}

impl Slip {
    /// Every slip.
    pub const ALL: [Slip; 4] = [Slip::Reads, Slip::Repeat, Slip::Typo, Slip::Pause];

    fn describe(self) -> &'static str {
        match self {
            Slip::Reads => "reads other things",
            Slip::Repeat => "repeats each command",
            Slip::Typo => "mistypes each command and corrects it",
            Slip::Pause => "pauses for 6 minutes in each step",
        }
    }
}

/// Returns a command without the last but one character of its last word, up to a pipe. A text of several lines has
/// none.
fn mistype(line: &str) -> Option<String> {
    let head = line.split(" | ").next().filter(|_| !line.contains('\n'))?;
    let word = head.split(|c: char| !c.is_ascii_alphanumeric()).rfind(|word| word.len() >= 3)?;
    let at = head.rfind(word)? + word.len() - 2;
    Some(format!("{}{}", &line[..at], &line[at + 1..]))
}

/// What the learner adds to the script.
enum Deviation<'a> {
    Slip(Slip),
    /// Each command is preceded by an `echo` of its text, and of the output that it has among these.
    Echo(&'a [CommandRecord]),
}

/// Why a play has not reached the end.
enum Stop {
    /// The page says that the step cannot be completed.
    DeadEnd,
    /// An `echo` has met an action or goal of the step with this index.
    Echo(usize, String),
    /// The path and the description of any other problem.
    Problem(String, String),
}

struct ClumsyLearner<'a> {
    player: Player,
    deviation: Deviation<'a>,
    /// The occasions for a slip that are left out, by their numbers.
    skipped: &'a BTreeSet<usize>,
    /// The number of occasions so far.
    occasions: usize,
    /// The number and a description of the latest slip.
    last: Option<(usize, String)>,
}

impl ClumsyLearner<'_> {
    /// Counts an occasion for a slip, and returns whether to make it.
    fn takes(&mut self, slip: Slip, description: &str) -> bool {
        if !matches!(self.deviation, Deviation::Slip(own) if own == slip) {
            return false;
        }
        self.occasions += 1;
        let takes = !self.skipped.contains(&self.occasions);
        if takes {
            self.last = Some((self.occasions, description.to_owned()));
        }
        takes
    }

    /// Runs a command that is not in the script, unless its terminal is busy, and interrupts it if it does not end.
    fn run_extra(&mut self, terminal: u32, line: String) {
        let is_idle = |engine: &crate::LessonSession| !engine.session().command_log().is_running(terminal);
        if is_idle(&self.player.engine) {
            let count =
                |player: &Player| player.engine.attempt().map(|attempt| attempt.context.command_count());
            let before = count(&self.player);
            _ = self.player.play(&Move::line(terminal, &line, false));
            // After a line that is incomplete, no command has run.
            if !self.player.wait(2 * STEP_TIMEOUT, is_idle) || count(&self.player) == before {
                _ = self.player.play(&Move::Interrupt { interrupt: Number(terminal) });
                self.player.settle(is_idle);
            }
        }
    }

    fn read_other_things(&mut self) {
        let line = match self.player.engine.session().world().config().kube {
            true => "ls; etcdctl get /a; kubectl get namespaces --request-timeout=5s",
            false => "ls; etcdctl get /a",
        };
        if self.takes(Slip::Reads, line) {
            self.run_extra(1, line.to_owned());
        }
    }

    /// Plays a move of the script, with the slips around it.
    fn play(&mut self, script: &Move) -> Result<(), Stop> {
        let Move::Line { terminal: Number(terminal), line, wait: true } = script else {
            return self.play_exactly(script);
        };
        if let Deviation::Echo(commands) = self.deviation {
            let (step, met) = (usize::from(self.player.step()) - 1, self.goals_met());
            self.run_extra(*terminal, echo(line, commands));
            if self.goals_met() > met {
                return Err(Stop::Echo(step, line.clone()));
            }
        }
        if let Some(typo) = mistype(line).filter(|typo| self.takes(Slip::Typo, typo)) {
            self.run_extra(*terminal, typo);
        }
        self.play_exactly(script)?;
        if self.takes(Slip::Repeat, line) {
            self.run_extra(*terminal, line.clone());
        }
        Ok(())
    }

    fn play_exactly(&mut self, script: &Move) -> Result<(), Stop> {
        self.player.play(script).map_err(|reason| self.fail(format!("{script}: {reason}")))
    }

    fn goals_met(&self) -> usize {
        let all = self.player.engine.attempt().map(claims).unwrap_or_default();
        all.iter().flat_map(|claim| &claim.goals).filter(|met| **met).count()
    }

    /// Returns the reason for a step that has not ended.
    fn fail(&self, reason: String) -> Stop {
        let engine = &self.player.engine;
        let shown =
            engine.attempt().and_then(|attempt| attempt.render(engine.session(), Lang::En).steps.pop());
        let miss = shown.as_ref().and_then(|step| step.current()?.1.miss.as_ref());
        if is_broken(engine) || matches!(miss, Some(Miss::Unavailable | Miss::Deleted)) {
            return Stop::DeadEnd;
        }
        Stop::Problem(format!("steps[{}]", self.player.step() - 1), reason)
    }

    /// Does the current one of the step's `actions`.
    fn do_action(&mut self) -> Result<(), Stop> {
        let before = position(&self.player.engine);
        self.read_other_things();
        let current = self.player.engine.attempt().and_then(Attempt::current_action);
        let Some((action, state)) = current.filter(|_| position(&self.player.engine) == before) else {
            return Ok(());
        };
        let moves = match &action.kind {
            Kind::Run(run) if !run.background => {
                let line = state.line(run).map_err(|reason| self.fail(reason))?;
                vec![Move::line(run.terminal, &line, true)]
            }
            Kind::Goal(moves) => moves.clone(),
            _ => {
                check_request(&self.player, matches!(self.deviation, Deviation::Slip(_)))
                    .map_err(|e| self.fail(e))?;
                let is_met = self.player.do_action().map_err(|reason| self.fail(reason))?;
                return if is_met { Ok(()) } else { Err(self.fail(stuck(&self.player))) };
            }
        };
        moves.iter().try_for_each(|script| self.play(script))?;
        let is_met = self.player.settle(|engine| position(engine) != before);
        if is_met { Ok(()) } else { Err(self.fail(stuck(&self.player))) }
    }

    fn play_step(&mut self, index: usize) -> Result<(), Stop> {
        if self.player.is_at(index) && self.takes(Slip::Pause, "the pause") {
            self.player.wait(PAUSE, |engine| engine.attempt().is_some_and(|a| a.is_frozen(engine.session())));
        }
        self.player.choose(index).map_err(|reason| self.fail(reason))?;
        let attempt = self.player.engine.attempt();
        let step = attempt.map(|attempt| &attempt.lesson.steps[index]);
        let (solution, is_whole) =
            step.map(|step| (step.solution.clone(), step.solution_is_whole)).unwrap_or_default();
        while !is_whole && self.player.offered_action(index).is_some() {
            self.do_action()?;
        }
        for script in &solution {
            self.read_other_things();
            self.play(script)?;
        }
        match self.player.conclude_step(index) {
            Ok(true) => Ok(()),
            other => Err(self.fail(other.err().unwrap_or_else(|| stuck(&self.player)))),
        }
    }

    fn play_all(&mut self) -> Result<(), Stop> {
        let steps = self.player.engine.attempt().map_or(0, |attempt| attempt.lesson.steps.len());
        (0..steps).try_for_each(|index| {
            self.play_step(index)?;
            check_result(&self.player, index, true).map_err(|(path, reason)| Stop::Problem(path, reason))
        })
    }
}

/// Returns a command that prints the text and the output of another, and exits as that did.
fn echo(line: &str, commands: &[CommandRecord]) -> String {
    let real = commands.iter().filter(|command| is_same_line(&command.line, line));
    let mut text: String = real.clone().map(|command| String::from_utf8_lossy(&command.output)).collect();
    text.retain(|c| c == '\n' || !c.is_control());
    let status = if real.clone().any(has_failed) { "; false" } else { "" };
    format!("echo '{}'{status}", format!("{line}\n{text}").replace('\'', r"'\''"))
}

/// Reports the first problem of a learner who makes this slip.
pub fn check(text: &str, slip: Slip, problems: &Diagnostics) {
    let mut skipped = BTreeSet::new();
    while let Ok(player) = Player::new(text) {
        let deviation = Deviation::Slip(slip);
        let mut learner = ClumsyLearner { player, deviation, skipped: &skipped, occasions: 0, last: None };
        let (path, reason) = match (learner.play_all(), &learner.last) {
            (Ok(()) | Err(Stop::Echo(..)), _) => return,
            (Err(Stop::DeadEnd), &Some((occasion, _))) => {
                skipped.insert(occasion);
                continue;
            }
            (Err(Stop::DeadEnd), None) => ("steps".to_owned(), stuck(&learner.player)),
            (Err(Stop::Problem(path, reason)), _) => (path, reason),
        };
        let last = learner.last.map_or("none".to_owned(), |(_, description)| description);
        return problems
            .report(&path, format!("for a learner who {} (last: {last}): {reason}", slip.describe()));
    }
}

/// Reports the first goal that an `echo` meets. `solved` has played the lesson to its end.
pub fn check_echo(text: &str, solved: &Player, problems: &Diagnostics) {
    let names = solved.engine.attempt().map(|attempt| attempt.lesson.names()).unwrap_or_default();
    let sees_output = ["commands", "new_commands", "last_command"].iter().any(|name| names.contains(*name));
    let Some(player) = sees_output.then(|| Player::new(text).ok()).flatten() else { return };
    let (commands, skipped) = (solved.engine.commands(), BTreeSet::new());
    let deviation = Deviation::Echo(&commands);
    let mut learner = ClumsyLearner { player, deviation, skipped: &skipped, occasions: 0, last: None };
    let steps = learner.player.engine.attempt().map_or(0, |attempt| attempt.lesson.steps.len());
    if let Err(Stop::Echo(step, line)) = (0..steps).try_for_each(|index| learner.play_step(index)) {
        let (path, message) =
            (format!("steps[{step}]"), format!("a goal is met by an echo of the text and output of {line}"));
        match problems.is_strict() {
            true => problems.report(&path, message),
            false => problems.warn(&path, Warning::MetByEcho, message),
        }
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_typo_is_in_the_last_value() {
        let typos =
            ["etcdctl put /owner carol", "etcdctl get /owner -w json | jq .", "ls", "cat <<E\nvalue\nE"];
        assert_eq!(
            typos.map(|line| super::mistype(line).unwrap_or_default()),
            ["etcdctl put /owner carl", "etcdctl get /owner -w jsn | jq .", "", ""]
        );
    }
}
