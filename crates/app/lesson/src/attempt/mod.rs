//! Tracks a learner's progress through a lesson.
//!
//! A step ends when its prediction is answered and all its actions have been met or, without actions, on
//! Continue. The current action is evaluated after every input, when a command finishes, and every virtual second.
//! In a challenge, the `goals` are evaluated again after they were met, and must all hold at once. No step ends while
//! one of its keep conditions is broken.
//! Evaluation is tied to simulation events, so a replay gives the same result however the host slices time.

pub(crate) mod advice;
pub(crate) mod input_history;
pub(crate) mod keep;
pub(crate) mod progress;
pub(crate) mod render;
pub(crate) mod step_request;

use crate::format::action::{ActionSpec, Kind};
use crate::format::evidence::view_of;
use crate::format::target;
use crate::format::{Lesson, StepSpec};
use crate::goal::context::GoalContext;
use crate::goal::scope::{GoalScope, Verdict};
use cel::Value;
use input_history::InputHistory;
use keep::KeepState;
use progress::{ActionState, Placeholders, Tries, capture, split};
use protocol::Input;
use protocol::lesson::{Evidence, LessonAction, Miss, Selection, TimelinePosition, ViewSelection};
use session::Session;
use step_request::StepRequests;

const SECOND: u64 = 1_000_000_000;

/// The state of a step that has started.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StepState {
    /// Index of the last event before the step started.
    pub event: u64,
    /// Number of inputs applied before the step started.
    pub inputs: u32,
    /// The chosen option, counted from 1.
    pub choice: Option<u16>,
    /// The number of the step's own hints that were revealed.
    pub(crate) hints: u16,
    /// In the order of the step's actions and goals.
    pub actions: Vec<ActionState>,
    /// In the order of the step's keep conditions.
    pub(crate) keep: Vec<KeepState>,
    /// The number of commands that had finished when the step started.
    pub(crate) first_command: usize,
    /// [`GoalContext::marked`] since its last action was met.
    marked: (usize, u64),
    continued: bool,
    /// Placeholder values captured when the step started and when it ended.
    pub(crate) at_start: Placeholders,
    pub(crate) at_end: Placeholders,
    /// The evidence when the step ended, or why it was not there.
    pub(crate) evidence: Option<Result<Evidence, String>>,
    /// The request that the step was about when it ended.
    pub(crate) request: Option<protocol::TraceId>,
    /// The indexes of the step's claims that did not hold when it ended.
    pub(crate) false_claims: Vec<usize>,
}

impl StepState {
    /// Returns the index of the first action that is not met.
    pub fn next_action(&self) -> Option<usize> {
        self.actions.iter().position(|action| !action.met)
    }

    /// Returns the index of the action that help is for. All goals can be met while a keep condition does not hold.
    pub(crate) fn helped_action(&self) -> Option<usize> {
        let is_held_up = self.keep.iter().any(|keep| keep.verdict != Verdict::Holds);
        self.next_action().or(self.actions.len().checked_sub(1).filter(|_| is_held_up))
    }

    /// Returns the number of hints revealed.
    pub fn hints_used(&self) -> u16 {
        self.hints + self.actions.iter().map(|action| action.hints).sum::<u16>()
    }

    /// Reports whether any solution was requested.
    pub fn solution_used(&self) -> bool {
        self.actions.iter().any(|action| action.solution_revealed)
    }

    /// Reports whether any keep condition is broken.
    pub fn is_broken(&self) -> bool {
        self.keep.iter().any(KeepState::is_broken)
    }

    pub(crate) fn start(&self) -> TimelinePosition {
        TimelinePosition { event: self.event, inputs: self.inputs }
    }

    pub(crate) fn is_asking(&self, step: &StepSpec) -> bool {
        step.predict.is_some() && self.choice.is_none()
    }

    /// Returns the step's evidence in the cluster as it is, which by default is the last correct selection.
    pub(crate) fn find_evidence(
        &self,
        step: &StepSpec,
        scope: &GoalScope,
    ) -> Option<Result<Evidence, String>> {
        if let Some(evidence) = &step.evidence {
            return Some(evidence.resolve(scope));
        }
        let (action, selected) = step
            .actions
            .iter()
            .zip(&self.actions)
            .rev()
            .find_map(|(a, state)| Some((a, state.selected.clone()?)))?;
        // The whole range is the evidence, not the one byte that was clicked.
        let selection = match selected {
            Selection::Bytes { .. } | Selection::Page(_) => {
                crate::attempt::progress::solution(action, scope).unwrap_or(selected)
            }
            other => other,
        };
        let view = ViewSelection { view: view_of(selection.kind()), ..ViewSelection::default() };
        Some(Ok(Evidence { view, selections: vec![selection], mark: None }))
    }
}

/// A lesson in progress.
pub struct Attempt {
    /// The lesson being attempted.
    pub lesson: Lesson,
    pub(crate) context: GoalContext,
    pub(crate) history: InputHistory,
    pub(crate) requests: StepRequests,
    /// The steps started so far. The last one is current, unless the lesson is done.
    pub steps: Vec<StepState>,
    /// Whether the last step has ended.
    pub done: bool,
    /// Virtual time at the start of the lesson, in nanoseconds.
    pub start: u64,
    /// The time of each input so far, in nanoseconds since `start`.
    pub input_times: Vec<u64>,
    /// Whether all inputs so far only opened or resized terminals.
    untouched: bool,
    /// Virtual time of the next periodic evaluation, in nanoseconds.
    next_evaluation: u64,
    /// See [`Tries::inputs`].
    new_inputs: Vec<Input>,
    /// A step with `freeze` lets the cluster run until this virtual time, a second after the learner last acted.
    runs_until: u64,
}

impl Attempt {
    /// Starts the lesson's first step.
    pub fn new(lesson: Lesson, session: &Session) -> Attempt {
        session.command_log().enable();
        let start = session.progress().now;
        let mut s = Attempt {
            context: GoalContext::new(&lesson.names(), session),
            history: InputHistory::new(session),
            requests: StepRequests::new(session),
            lesson,
            steps: Vec::new(),
            done: false,
            start,
            input_times: Vec::new(),
            untouched: true,
            next_evaluation: 0,
            new_inputs: Vec::new(),
            runs_until: start + SECOND,
        };
        s.start_next_step(session);
        s.evaluate(session);
        s
    }

    /// Returns the current step, or `None` if the lesson is done.
    pub fn current(&self) -> Option<(&StepSpec, &StepState)> {
        let state = self.steps.last().filter(|_| !self.done)?;
        Some((&self.lesson.steps[self.steps.len() - 1], state))
    }

    /// Returns the first action of the current step that is not met, unless the prediction comes before it.
    pub(crate) fn current_action(&self) -> Option<(&ActionSpec, &ActionState)> {
        let (step, state) = self.current().filter(|(step, state)| !state.is_asking(step))?;
        state.next_action().map(|index| (&step.actions[index], &state.actions[index]))
    }

    pub(crate) fn scope<'a>(&'a self, session: &'a Session) -> GoalScope<'a> {
        GoalScope { session, context: &self.context }
    }

    /// Replaces the lesson with its author's `draft`, and evaluates the step with this index again, in the cluster
    /// as it is. If that step has started, it keeps its start, its answer, the values that it remembered, and the
    /// progress of the actions before the first that has changed.
    pub fn revise(&mut self, draft: Lesson, index: usize, session: &Session) {
        let index = index.min(draft.steps.len() - 1);
        let before = self.steps.get(index).cloned();
        let old = self.lesson.steps.get(index).filter(|_| before.is_some());
        let kept: Vec<_> = (old.iter().flat_map(|step| &step.remember))
            .filter(|(name, program)| draft.steps[index].remember.get(*name) == Some(program))
            .filter_map(|(name, _)| self.context.was.get_key_value(name.as_str()))
            .map(|(name, value)| (name.clone(), value.clone()))
            .collect();
        let unchanged = (old.iter().flat_map(|step| &step.actions[..step.ordered]))
            .zip(&draft.steps[index].actions)
            .take_while(|(old, new)| (&old.kind, &old.cel) == (&new.kind, &new.cel))
            .count();
        self.context.collect(&draft.names());
        // The state of an earlier step fits only that very step.
        let same = self.lesson.steps.iter().zip(&draft.steps).take_while(|(old, new)| old == new).count();
        (self.lesson, self.done) = (draft, false);
        self.steps.truncate(index.min(same));
        while self.steps.len() <= index {
            self.start_next_step(session);
        }
        self.context.was.extend(kept);
        if let Some(StepState { event, inputs, choice, hints, actions, marked, .. }) = before {
            let (step, state) = (&self.lesson.steps[index], &mut self.steps[index]);
            (state.event, state.inputs) = (event, inputs);
            state.choice =
                choice.filter(|n| step.predict.as_ref().is_some_and(|p| usize::from(*n) <= p.options.len()));
            state.hints = hints.min(step.hints.len() as u16);
            state.actions[..unchanged].clone_from_slice(&actions[..unchanged]);
            // The goals still see the requests that were made for them.
            if unchanged == step.ordered {
                (state.marked, self.context.marked) = (marked, marked);
            }
        }
        self.evaluate(session);
    }

    fn start_next_step(&mut self, session: &Session) {
        let Some(step) = self.lesson.steps.get(self.steps.len()) else {
            self.done = true;
            return;
        };
        self.context.mark(session);
        self.new_inputs.clear();
        let scope = self.scope(session);
        let was: Vec<_> =
            step.remember.iter().map(|(n, p)| (n, p.eval(&scope).unwrap_or_default())).collect();
        for (name, value) in was {
            self.context.was.insert(name.as_str().into(), value);
        }
        self.steps.push(StepState {
            event: session.progress().event,
            inputs: self.input_times.len() as u32,
            actions: vec![ActionState::default(); step.actions.len()],
            keep: vec![KeepState::default(); step.keep.len()],
            first_command: self.context.command_count(),
            marked: self.context.marked,
            at_start: capture(&self.scope(session), step.early_programs()),
            ..StepState::default()
        });
    }

    /// Returns whether actions must be evaluated after the event that just ran.
    pub fn evaluation_due(&self, session: &Session) -> bool {
        session.command_log().has_finished()
            || !self.done && session.world().sim().now().0 >= self.next_evaluation
    }

    /// Evaluates the current action and advances past every completed action and step.
    pub fn evaluate(&mut self, session: &Session) {
        let now = session.world().sim().now().0;
        if session.command_log().has_finished() {
            self.runs_until = now + SECOND;
        }
        self.history.update(session);
        self.context.update(session);
        self.next_evaluation = (now / SECOND + 1) * SECOND;
        while !self.done {
            self.judge_keep_conditions(session);
            if !self.evaluate_actions(session) {
                return;
            }
            self.end_step(session);
        }
    }

    /// Gives up on the current one of the step's `actions`, or else on the step, so that a presentation can go on.
    pub(crate) fn skip(&mut self, session: &Session) {
        let Some((step, state)) = self.current() else { return };
        match (state.next_action().filter(|next| *next < step.ordered), self.steps.len() - 1) {
            (Some(next), index) => {
                self.steps[index].actions[next].met = true;
                self.context.mark(session);
                self.new_inputs.clear();
            }
            (None, _) => self.end_step(session),
        }
        self.evaluate(session);
    }

    /// Records the result of the current step, and starts the next.
    fn end_step(&mut self, session: &Session) {
        let index = self.steps.len() - 1;
        let (step, state) = (&self.lesson.steps[index], &mut self.steps[index]);
        let scope = GoalScope { session, context: &self.context };
        state.at_end = capture(&scope, step.late_programs());
        state.evidence = state.find_evidence(step, &scope);
        state.request = self.requests.of(step);
        state.false_claims =
            (0..step.claims.len()).filter(|n| scope.judge(&step.claims[*n]) != Verdict::Holds).collect();
        self.start_next_step(session);
    }

    /// Judges the current step's keep conditions. One that has never held was broken in the step before.
    fn judge_keep_conditions(&mut self, session: &Session) {
        let index = self.steps.len() - 1;
        let (start, earlier) = (self.steps[index].start(), self.steps[index.saturating_sub(1)].start());
        let change = self.history.last_change.as_ref().filter(|(_, before)| before.inputs >= start.inputs);
        let scope = GoalScope { session, context: &self.context };
        for (keep, state) in self.lesson.steps[index].keep.iter().zip(&mut self.steps[index].keep) {
            let has_held = state.has_held;
            state.update(crate::attempt::keep::judge(keep, &scope), || match change {
                _ if !has_held => (Vec::new(), earlier),
                Some(change) => change.clone(),
                None => (Vec::new(), start),
            });
            // The rest of a control's inputs arrive after the first has broken the condition.
            if let Some((cause, change)) =
                state.cause.as_mut().zip(change).filter(|(a, b)| a.1 == b.1 && !a.0.is_empty())
            {
                cause.clone_from(change);
            }
        }
    }

    /// Evaluates the current step's actions and goals, and returns whether the step ends.
    fn evaluate_actions(&mut self, session: &Session) -> bool {
        let index = self.steps.len() - 1;
        let (step, state) = (&self.lesson.steps[index], &mut self.steps[index]);
        let (is_challenge, is_broken) = (step.is_challenge, state.is_broken());
        for (n, (action, progress)) in step.actions.iter().zip(&mut state.actions).enumerate() {
            let is_ordered = n < step.ordered;
            let is_live = is_challenge && !is_ordered && action.kind != Kind::Enter;
            if progress.met && !is_live {
                continue;
            }
            if is_broken && !is_live {
                if is_ordered {
                    return false;
                }
                continue;
            }
            let tries = Tries { first_command: state.first_command, inputs: &self.new_inputs };
            progress.evaluate(action, &GoalScope { session, context: &self.context }, &tries);
            if is_ordered && !progress.met {
                return false;
            }
            if is_ordered {
                self.requests.action_met(action, session);
                self.context.mark(session);
                state.marked = self.context.marked;
                self.new_inputs.clear();
            }
        }
        let is_met = if step.actions.is_empty() { state.continued } else { state.next_action().is_none() };
        let is_kept = if is_challenge {
            state.keep.iter().all(|keep| keep.verdict == Verdict::Holds)
        } else {
            !is_broken
        };
        is_met && is_kept && !state.is_asking(step)
    }

    /// Reports whether a step with `freeze` controls the time. Such a step also holds its result still until the next
    /// input, which is normally Continue.
    pub(crate) fn freezes(&self) -> bool {
        let index = self.steps.len() - 1;
        let shows_result = !self.done && self.steps[index].inputs as usize == self.input_times.len();
        let freezes = |index: usize| self.lesson.steps[index].freeze;
        freezes(index) || shows_result && index.checked_sub(1).is_some_and(freezes)
    }

    /// Reports whether the cluster should be paused, because a step with `freeze` waits for the learner.
    pub fn is_frozen(&self, session: &Session) -> bool {
        let needs_time =
            self.current().zip(self.current_action()).is_some_and(|((step, progress), (action, state))| {
                let is_waiting =
                    action.kind == Kind::Wait && (state.began.is_some() || !step.needs_play(action));
                !progress.is_broken()
                    && (is_waiting
                        || state.miss == Some(Miss::NoEffect)
                        || state.is_overdue(session.progress().now) == Some(false))
            });
        self.freezes()
            && !needs_time
            && !session.command_log().any_running(|_| true)
            && session.progress().next.is_none_or(|next| next > self.runs_until)
    }

    /// Records an input that the session has applied, then evaluates the current action.
    pub fn input(&mut self, input: &Input, session: &Session) {
        let now = session.world().sim().now().0;
        let before =
            TimelinePosition { event: session.progress().event, inputs: self.input_times.len() as u32 };
        self.input_times.push(now - self.start);
        self.history.input(input, before, session);
        self.note_beginning(input, before);
        match input {
            // Undoing the first step must not close the terminals that the page opened.
            Input::TermOpen { .. } | Input::TermResize { .. } if self.untouched => {
                if let Some(first) = self.steps.first_mut() {
                    (first.event, first.inputs) = (session.progress().event, self.input_times.len() as u32);
                }
            }
            _ => self.untouched = false,
        }
        if let Input::Lesson(act) = input {
            self.act(act, session);
        } else {
            self.runs_until = now + SECOND;
            self.new_inputs.extend(split(input));
        }
        if !self.done {
            self.evaluate(session);
        }
    }

    /// Records the position before the input that begins the current wait or control, from which it is replayed.
    fn note_beginning(&mut self, input: &Input, before: TimelinePosition) {
        let number = self.steps.len();
        let begins = self.current_action().is_some_and(|(action, state)| match (&action.kind, input) {
            (Kind::Wait, Input::Lesson(LessonAction::Play { step })) => usize::from(*step) == number,
            (Kind::Control(_), input) => {
                state.inputs.iter().flat_map(split).any(|own| split(input).contains(&own))
            }
            _ => false,
        });
        if let Some(action) = self.steps[number - 1].actions.iter_mut().find(|action| begins && !action.met) {
            action.began.get_or_insert(before);
        }
    }

    fn act(&mut self, act: &LessonAction, session: &Session) {
        let number = self.steps.len();
        let (step, state) = (&self.lesson.steps[number - 1], &mut self.steps[number - 1]);
        let next = state.next_action();
        let is_open = |n: &u16| usize::from(*n) == number && !state.is_asking(step) && !state.is_broken();
        match act {
            _ if self.done => {}
            LessonAction::Continue { step: n } => state.continued |= usize::from(*n) == number,
            LessonAction::Play { .. } => {}
            LessonAction::Solution if self.lesson.hides_solutions => {}
            LessonAction::Solution => {
                let Some(helped) = state.helped_action() else { return };
                // The `goals` share one solution, which is no help with those that are met already.
                let others =
                    state.actions[helped..].iter_mut().filter(|goal| helped >= step.ordered && !goal.met);
                others.for_each(|goal| goal.solution_revealed = true);
                state.actions[helped].solution_revealed = true;
            }
            LessonAction::Enter { step: n, action, value } => {
                let index = usize::from(*action).wrapping_sub(1);
                let Some(next) = next.filter(|_| is_open(n) && index < step.actions.len()) else { return };
                let is_after_lookup = index == next + 1 && step.is_lookup(next);
                if index == next || is_after_lookup || (step.ordered..index).contains(&next) {
                    let scope = GoalScope { session, context: &self.context };
                    state.actions[index].enter(&step.actions[index], value, &scope);
                    state.actions[next].met |= is_after_lookup && state.actions[index].met;
                }
            }
            LessonAction::Hint => {
                match next.filter(|n| usize::from(state.actions[*n].hints) < step.actions[*n].hints.len()) {
                    Some(n) => state.actions[n].hints += 1,
                    None => state.hints = (state.hints + 1).min(step.hints.len() as u16),
                }
            }
            LessonAction::Choose { step: n, option } => {
                let options = step.predict.as_ref().map_or(0, |p| p.options.len());
                let valid = (1..=options).contains(&usize::from(*option)) && usize::from(*n) == number;
                if valid && state.choice.is_none() {
                    state.choice = Some(*option);
                    self.context.choices.insert(n.to_string().into(), Value::Int(i64::from(*option)));
                }
            }
            LessonAction::Select { step: n, selection } => {
                let Some(next) = next.filter(|_| is_open(n)) else { return };
                let progress = &mut state.actions[next];
                progress.select(
                    &step.actions[next],
                    selection,
                    &GoalScope { session, context: &self.context },
                );
                if progress.met {
                    self.context.selected = target::value(selection, session);
                }
            }
        }
    }
}
