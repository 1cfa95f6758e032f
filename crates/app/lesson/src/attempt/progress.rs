//! Decides whether one action is met, and says why a try did not meet it.

use crate::format::action::{ActionSpec, Kind, Mistake, OfferedCommand, is_same_line};
use crate::format::target::{self, Target};
use crate::goal::expression::Expression;
use crate::goal::scope::{GoalScope, Verdict};
use crate::goal::sent_requests;
use cel::Value;
use collect::CollectTree;
use protocol::lesson::{Miss, Selection, SentRequest, TimelinePosition};
use protocol::{Fault, Input};
use session::CommandRecord;
use std::collections::BTreeMap;

/// How long what an earlier action has caused can take to appear, in virtual nanoseconds.
const SOLUTION_APPEARS: u64 = 20_000_000_000;
/// How long it can then be missing, as a value's page is until the next backend commit.
const SOLUTION_RETURNS: u64 = 1_000_000_000;

/// Captured values of placeholders, keyed by their source text. Those without a value are missing.
pub type Placeholders = BTreeMap<String, String>;

/// Evaluates placeholders.
pub fn capture<'a>(scope: &GoalScope, programs: impl Iterator<Item = &'a Expression>) -> Placeholders {
    programs.filter_map(|p| Some((p.source().to_owned(), scope.display(p)?))).collect_tree()
}

/// The learner's progress in one action.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ActionState {
    /// Whether it has been met. It then stays met, unless it is a goal of a challenge.
    pub met: bool,
    /// Whether its data could not be read at the latest evaluation.
    pub is_unknown: bool,
    /// The latest evaluation error, or empty.
    pub error: String,
    /// Why the last try did not meet it.
    pub miss: Option<Miss>,
    /// For a goal: whether a command has ended, or a fault was injected, since its turn came.
    pub is_tried: bool,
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
    /// The value that met it.
    pub(crate) entered: Option<String>,
    /// The values that did not, oldest first.
    pub(crate) wrong_values: Vec<String>,
    /// The index in [`ActionSpec::mistakes`] of the last answer, if it is one of them.
    pub(crate) mistake: Option<usize>,
    /// The position before the input that began it: Play for a wait, and otherwise the first after its turn came.
    pub(crate) began: Option<TimelinePosition>,
    /// The virtual time since which a find or enter action has had no answer, in nanoseconds.
    pub(crate) missing_since: Option<u64>,
    /// Whether it has had an answer at any time since its turn came.
    pub(crate) had_solution: bool,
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

/// Reports whether a command is the one in `line`, whose further lines may be its input.
pub fn is_command_of(line: &str, command: &CommandRecord) -> bool {
    is_same_line(line, &command.line)
        || line.split_once('\n').is_some_and(|(first, _)| is_same_line(first, &command.line))
}

/// Reports whether a command exited with an error. A status above 128 is that of a signal, as of Ctrl-C.
pub fn has_failed(command: &CommandRecord) -> bool {
    matches!(command.status, Some(1..=128))
}

impl OfferedCommand {
    /// Reports whether its command has succeeded, or has failed in the way that it is meant to.
    pub fn has_ended_as_meant(&self, command: &CommandRecord, sent: &[SentRequest]) -> bool {
        has_failed(command) == self.fails
            && self.status.is_none_or(|status| command.status == Some(status))
            && sent_requests::repeats_errors(sent, &self.requests)
            && self.accepts_code(sent)
    }

    /// Reports whether a command that has sent these requests got the expected `code`, if there is one.
    pub fn accepts_code(&self, sent: &[SentRequest]) -> bool {
        self.code.as_deref().is_none_or(|code| sent_requests::error_code(sent) == Some(code))
    }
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
    pub fn line(&self, run: &OfferedCommand) -> Result<String, String> {
        run.line.fill(|program| self.captured.as_ref()?.get(program.source()).cloned())
    }

    /// Evaluates an action whose turn has come.
    pub(crate) fn evaluate(&mut self, action: &ActionSpec, scope: &GoalScope, tries: &Tries) {
        if self.captured.is_none() {
            self.captured = Some(capture(scope, action.early_programs()));
        }
        let result = match &action.kind {
            Kind::Step(_) => return,
            Kind::Find(_) => return self.note_solution(solution(action, scope).map(drop), scope),
            Kind::Enter => return self.note_solution(value(action, scope).map(drop), scope),
            Kind::Run(run) => self.run(run, action.cel.as_ref(), scope, tries),
            Kind::Control(moves) => {
                if self.inputs.is_empty() {
                    let inputs = moves
                        .iter()
                        .map(|m| crate::moves::inputs(m, scope.session))
                        .collect::<Result<Vec<_>, _>>();
                    self.inputs = inputs.unwrap_or_default().concat();
                }
                let is_used = !self.inputs.is_empty()
                    && self.inputs.iter().flat_map(split).all(|input| tries.inputs.contains(&input));
                self.miss = is_used.then_some(Miss::NoEffect);
                action.cel.as_ref().map_or(is_used.into(), |cel| scope.judge(cel))
            }
            Kind::Wait | Kind::Goal(_) => {
                self.is_tried |= scope.context.commands_from(tries.first_command).any(|(_, is_new)| is_new)
                    || tries
                        .inputs
                        .iter()
                        .any(|input| matches!(input, Input::Fault(_) | Input::Encryption { .. }));
                action.cel.as_ref().map_or(false.into(), |cel| scope.judge(cel))
            }
        };
        self.conclude(result);
    }

    /// Reports whether the answer has been missing for too long to still appear, or returns `None` if it is not
    /// missing.
    /// `now` is the virtual time.
    pub(crate) fn is_overdue(&self, now: u64) -> Option<bool> {
        Some(now - self.missing_since? >= if self.had_solution { SOLUTION_RETURNS } else { SOLUTION_APPEARS })
    }

    /// Returns the latest evaluation error, or else what the cluster has instead of what an unmet goal asks for. It is
    /// empty if neither is known.
    pub(crate) fn diagnosis(&self, action: &ActionSpec, scope: &GoalScope) -> String {
        match (&action.kind, &action.cel) {
            (Kind::Goal(_), Some(cel)) if !self.met && self.error.is_empty() => {
                scope.explain(cel).unwrap_or_default()
            }
            _ => self.error.clone(),
        }
    }

    /// Records whether the cluster has what a find or an enter action asks for.
    fn note_solution(&mut self, solution: Result<(), String>, scope: &GoalScope) {
        self.had_solution |= solution.is_ok();
        self.missing_since =
            solution.is_err().then(|| self.missing_since.unwrap_or(scope.session.progress().now));
        self.error = solution.err().unwrap_or_default();
    }

    fn conclude(&mut self, verdict: Verdict) {
        (self.met, self.is_unknown, self.error) = match verdict {
            Verdict::Holds => (true, false, String::new()),
            Verdict::Fails(error) => (false, false, error),
            Verdict::Unknown(error) => (false, true, error),
        };
        self.miss.take_if(|_| self.met);
    }

    fn run(
        &mut self,
        run: &OfferedCommand,
        cel: Option<&Expression>,
        scope: &GoalScope,
        tries: &Tries,
    ) -> Verdict {
        let line = self.line(run);
        let is_offered =
            |command: &CommandRecord| line.as_ref().is_ok_and(|line| is_command_of(line, command));
        let is_respelled = |command: &CommandRecord, sent: &[SentRequest]| {
            sent_requests::includes(sent, &run.requests)
                && run.accepts_code(sent)
                && run.variables.iter().all(|value| command.line.contains(value))
        };
        let is_running = |command: &CommandRecord| {
            is_offered(command)
                || run.background
                    && is_respelled(command, &sent_requests::of_command(command.id, scope.session))
        };
        self.miss = None;
        if scope.session.command_log().any_running(is_running) {
            return if run.background {
                cel.map_or(Verdict::Holds, |cel| scope.judge(cel))
            } else {
                false.into()
            };
        }
        let commands = || scope.context.commands_from(tries.first_command);
        let mut offered = commands().filter(|(command, _)| is_offered(command));
        let is_done = commands().any(|(command, is_new)| {
            let sent = scope.context.sent_by(command);
            is_new
                && (is_offered(command) && run.has_ended_as_meant(command, sent)
                    || is_respelled(command, sent))
        });
        // A command that met the action before, and ended later, was not a try at this one.
        let mut tried =
            commands().filter(|(command, _)| !scope.context.running_at_mark.contains(&command.id));
        self.miss = match (offered.next_back(), tried.next_back()) {
            _ if is_done => Some(Miss::NoEffect),
            (Some((last, true)), _) => {
                Some(if has_failed(last) || !run.fails { Miss::Failed } else { Miss::Succeeded })
            }
            (_, Some((other, true))) => Some(Miss::OtherCommand(other.line.clone())),
            (Some(_), _) => Some(Miss::TooEarly),
            _ => None,
        };
        match cel {
            Some(cel) => scope.judge(cel),
            None => line.map_or_else(Verdict::Fails, |_| (is_done && !run.background).into()),
        }
    }

    /// Judges a selection. It is ignored unless the action asks for its kind.
    pub(crate) fn select(&mut self, action: &ActionSpec, selection: &Selection, scope: &GoalScope) {
        match &action.kind {
            // The phases on the way are not wrong.
            Kind::Step(phase) => self.met = selection.is_phase(*phase),
            Kind::Find(targets) if targets[0].kind() == selection.kind() => {
                let accepts =
                    |targets: &[Target]| targets.iter().any(|t| t.accepts(selection, scope) == Ok(true));
                let is_mistake =
                    |(mistake, _): &(Mistake, _)| matches!(mistake, Mistake::Find(wrong) if accepts(wrong));
                // Before an update had Read, what now fails there failed in Admission.
                let was_admission = || {
                    *selection == Selection::Phase(trace::Phase::Read)
                        && targets.iter().any(|target| target.phase() == Some(trace::Phase::Admission))
                        && scope.session.probe().last_failed_phase() == Some(trace::Phase::Read)
                };
                self.met = accepts(targets) || !action.mistakes.iter().any(is_mistake) && was_admission();
                self.miss = (!self.met)
                    .then(|| Miss::Selected(target::describe(selection.clone(), scope.session).into()));
                self.mistake = action.mistakes.iter().position(is_mistake);
            }
            _ => {}
        }
        self.selected = self.met.then(|| selection.clone());
    }

    /// Judges a value. It is ignored unless the action asks for one.
    pub(crate) fn enter(&mut self, action: &ActionSpec, text: &str, scope: &GoalScope) {
        let (Kind::Enter, Some(right), false) = (&action.kind, &action.cel, self.met) else { return };
        let text: String = text.trim().chars().take(MAX_VALUE).collect();
        let is_in = |values: &[String]| values.iter().any(|value| is_same_value(value, &text));
        // A value is not wrong while the right one is unknown.
        let Ok(right) = values(right, scope) else { return self.miss = None };
        self.met = is_in(&right);
        self.mistake = action.mistakes.iter().position(|(mistake, _)| {
            matches!(mistake, Mistake::Enter(wrong) if values(wrong, scope).is_ok_and(|wrong| is_in(&wrong)))
        });
        self.miss = (!self.met).then(|| Miss::Entered(text.clone()));
        self.entered = self.met.then(|| text.clone());
        self.wrong_values.extend((!self.met).then_some(text));
    }
}

/// The number of characters of an entered value that count.
const MAX_VALUE: usize = 2000;

/// Reports whether an entered text is a value, apart from case, quotes, full-width characters, the commas of a number,
/// and a label that was copied with it, as in `revision 12` or `dnsPolicy: Default`.
fn is_same_value(value: &str, text: &str) -> bool {
    // Korean and Japanese input methods can type ASCII in its full-width form.
    let narrow = |c: char| match c {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(c as u32 - 0xfee0).unwrap_or(c),
        _ => c,
    };
    let plain = |text: &str| {
        let text: String = text.chars().map(narrow).collect();
        let text = text.trim().trim_matches(['"', '\'', '`']).to_lowercase();
        let is_number = text.chars().all(|c| c.is_ascii_digit() || c == ',');
        if is_number { text.replace(',', "") } else { text }
    };
    let (value, text) = (plain(value), plain(text));
    let unlabelled = match text.trim_start_matches(char::is_alphabetic) {
        rest if rest.starts_with(": ") => &rest[1..],
        // In `v1` or `m2`, the letter is part of a name.
        rest if value.parse::<u64>().is_ok() && (rest.starts_with(' ') || !text.is_ascii()) => {
            rest.trim_end_matches(['번', '番'])
        }
        _ => &text,
    };
    value == text || value == plain(unlabelled)
}

/// Evaluates the expression of an enter action to the values that it names, of which there is at least one.
pub fn values(program: &Expression, scope: &GoalScope) -> Result<Vec<String>, String> {
    match program.eval(scope).map_err(|error| error.to_string())? {
        Value::List(all) if !all.is_empty() => Ok(all.iter().map(Value::shown).collect()),
        Value::List(_) | Value::Null => Err(format!("{} has no value", program.source())),
        one => Ok(vec![one.shown()]),
    }
}

/// Returns a value that meets an enter action. Fails like [`solution`].
pub fn value(action: &ActionSpec, scope: &GoalScope) -> Result<String, String> {
    let right =
        action.cel.as_ref().filter(|_| action.kind == Kind::Enter).ok_or("it is not met by a value")?;
    Ok(values(right, scope)?.swap_remove(0))
}

/// Returns a selection that meets an action.
///
/// # Errors
/// Says why the cluster has none.
pub fn solution(action: &ActionSpec, scope: &GoalScope) -> Result<Selection, String> {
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

#[cfg(test)]
mod tests {
    #[test]
    fn a_number_can_have_a_label_but_not_be_part_of_a_name() {
        let is_right = |text| super::is_same_value("1200", text);
        assert!(
            [
                "1,200",
                "Revision 1200",
                "resourceVersion: \"1200\"",
                "리비전 1200",
                "1200번",
                "リビジョン１２００"
            ]
            .into_iter()
            .all(is_right)
        );
        assert!(!["v1200", "order-1200", "1200 kB", "1199 1200", "revision 12000"].into_iter().any(is_right));
    }
}
