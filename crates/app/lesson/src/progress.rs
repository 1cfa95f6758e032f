//! Decides whether one action is met, and says why a try did not meet it.

use crate::action::{Action, Kind, Run};
use crate::goal_context::GoalScope;
use crate::target;
use cel::Program;
use protocol::lesson::{Miss, Selection};
use protocol::{Fault, Input};
use session::CommandRecord;
use std::collections::BTreeMap;

/// Captured values of placeholders, keyed by their source text. Those without a value are missing.
pub type Placeholders = BTreeMap<String, String>;

/// Evaluates placeholders.
pub fn capture<'a>(scope: &GoalScope, programs: impl Iterator<Item = &'a Program>) -> Placeholders {
    programs.filter_map(|p| Some((p.source().to_owned(), scope.display(p)?))).collect()
}

/// The learner's progress in one action.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ActionState {
    /// Whether it has been met. It then stays met.
    pub met: bool,
    /// The latest evaluation error, or empty.
    pub error: String,
    /// Why the last try did not meet it.
    pub miss: Option<Miss>,
    /// The number of its own hints that were revealed.
    pub hints: u16,
    /// Whether its solution was requested.
    pub solution_revealed: bool,
    /// Its placeholders, once its turn has come.
    pub(crate) captured: Option<Placeholders>,
    /// The inputs of a control, with `leader` resolved when its turn came.
    pub(crate) inputs: Vec<Input>,
    /// The selection that met it.
    pub(crate) selected: Option<Selection>,
}

/// Splits an input for both directions of a link in two, so that it equals the same change made in another way.
pub fn split(input: &Input) -> Vec<Input> {
    let directions = |from: &String, to: &String| [(from.clone(), to.clone()), (to.clone(), from.clone())];
    match input {
        Input::Fault(Fault::Cut { from, to, both: true }) => {
            directions(from, to).map(|(from, to)| Input::Fault(Fault::Cut { from, to, both: false })).into()
        }
        Input::Fault(Fault::Heal { from, to, both: true }) => {
            directions(from, to).map(|(from, to)| Input::Fault(Fault::Heal { from, to, both: false })).into()
        }
        other => vec![other.clone()],
    }
}

/// Reports whether two commands differ only in white space.
pub fn is_same_line(a: &str, b: &str) -> bool {
    a.split_whitespace().eq(b.split_whitespace())
}

/// Reports whether a command exited with an error. A status above 128 is that of a signal, as of Ctrl-C.
pub fn has_failed(command: &CommandRecord) -> bool {
    matches!(command.status, Some(1..=128))
}

/// What the learner has done in the current step.
pub struct Tries<'a> {
    /// The index of the step's first command.
    pub first_command: usize,
    /// The [split](split) inputs since the last action that changed the cluster was met.
    pub inputs: &'a [Input],
}

impl ActionState {
    /// Returns the command of a run action whose turn has come.
    ///
    /// # Errors
    /// Names a placeholder that had no value then.
    pub fn line(&self, run: &Run) -> Result<String, String> {
        run.line.fill(|program| self.captured.as_ref()?.get(program.source()).cloned())
    }

    /// Evaluates an action whose turn has come.
    pub(crate) fn evaluate(&mut self, action: &Action, scope: &GoalScope, tries: &Tries) {
        if self.captured.is_none() {
            self.captured = Some(capture(scope, action.early_programs()));
        }
        let result = match &action.kind {
            Kind::Find(_) | Kind::Step(_) => return,
            Kind::Run(run) => self.run(run, action.cel.as_ref(), scope, tries),
            Kind::Control(moves) => {
                if self.inputs.is_empty() {
                    let inputs = moves.iter().map(|m| m.inputs(scope.session)).collect::<Result<Vec<_>, _>>();
                    self.inputs = inputs.unwrap_or_default().concat();
                }
                let is_used = !self.inputs.is_empty()
                    && self.inputs.iter().flat_map(split).all(|input| tries.inputs.contains(&input));
                self.miss = is_used.then_some(Miss::NoEffect);
                action.cel.as_ref().map_or(Ok(is_used), |cel| scope.holds(cel))
            }
            Kind::Wait | Kind::Goal(_) => action.cel.as_ref().map_or(Ok(false), |cel| scope.holds(cel)),
        };
        self.conclude(result);
    }

    fn conclude(&mut self, result: Result<bool, String>) {
        (self.met, self.error) = (result == Ok(true), result.err().unwrap_or_default());
        self.miss.take_if(|_| self.met);
    }

    fn run(
        &mut self,
        run: &Run,
        cel: Option<&Program>,
        scope: &GoalScope,
        tries: &Tries,
    ) -> Result<bool, String> {
        let line = self.line(run);
        let is_offered =
            |command: &CommandRecord| line.as_ref().is_ok_and(|l| is_same_line(l, &command.line));
        self.miss = None;
        if scope.session.command_log().any_running(is_offered) {
            return if run.background { cel.map_or(Ok(true), |cel| scope.holds(cel)) } else { Ok(false) };
        }
        let commands = || scope.context.commands_from(tries.first_command);
        let mut offered = commands().filter(|(command, _)| is_offered(command));
        let is_done = commands().any(|(c, is_new)| is_new && is_offered(c) && has_failed(c) == run.fails);
        self.miss = match (offered.next_back(), commands().next_back()) {
            _ if is_done => Some(Miss::NoEffect),
            (Some((_, true)), _) => Some(if run.fails { Miss::Succeeded } else { Miss::Failed }),
            (_, Some((other, true))) => Some(Miss::OtherCommand(other.line.clone())),
            (Some(_), _) => Some(Miss::TooEarly),
            _ => None,
        };
        match cel {
            Some(cel) => scope.holds(cel),
            None => line.map(|_| is_done && !run.background),
        }
    }

    /// Judges a selection. It is ignored unless the action asks for its kind.
    pub(crate) fn select(&mut self, action: &Action, selection: &Selection, scope: &GoalScope) {
        match &action.kind {
            // The phases on the way are not wrong.
            Kind::Step(phase) => self.met = *selection == Selection::Phase(*phase),
            Kind::Find(targets) if targets[0].kind() == selection.kind() => {
                let results: Vec<_> = targets.iter().map(|target| target.accepts(selection, scope)).collect();
                self.miss = Some(Miss::Selected(target::describe(selection.clone(), scope.session)));
                self.conclude(if results.contains(&Ok(true)) { Ok(true) } else { results[0].clone() });
            }
            _ => {}
        }
        self.selected = self.met.then(|| selection.clone());
    }
}

/// Returns a selection that meets an action.
///
/// # Errors
/// Says why the cluster has none.
pub fn answer(action: &Action, scope: &GoalScope) -> Result<Selection, String> {
    match &action.kind {
        Kind::Step(phase) => Ok(Selection::Phase(*phase)),
        Kind::Find(targets) => targets
            .iter()
            .map(|t| t.resolve(scope))
            .find(Result::is_ok)
            .unwrap_or_else(|| targets[0].resolve(scope)),
        _ => Err("it is not met by a selection".to_owned()),
    }
}
