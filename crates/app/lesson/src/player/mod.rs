//! Plays a lesson's actions and moves in a new cluster, as a learner would.

pub(crate) mod pace;

use crate::attempt::Attempt;
use crate::attempt::progress;
use crate::format::action::Kind;
use crate::format::variables::Variant;
use crate::goal::expression::Move;
use crate::lesson_session::{LessonSession, parse};
use crate::moves::{Due, TIMEOUT, poll};
use indexmap::IndexSet;
use pace::{Pace, READING};
use protocol::lesson::{LessonAction, Selection};
use protocol::scenario::MoveProgress;
use protocol::{Command, Event, FaultFailure, Input};
use script::Number;
use session::input_log::LoggedInput;
use std::collections::BTreeSet;

/// The time in which a step must end after its last move, in virtual nanoseconds.
pub(crate) const STEP_TIMEOUT: u64 = 60_000_000_000;
/// Number of events between checks of a wait condition.
const SLICE: u64 = 50;
/// Added to the numbers of the set-up's terminals, so that they are not the learner's.
const SETUP_TERMINALS: u32 = 1000;
/// The time in which a write reaches the backend, in virtual nanoseconds.
pub(crate) const BACKEND_PAUSE: u64 = 200_000_000;

impl LessonSession {
    /// Starts the cluster of the lesson with this YAML, and plays its set-up.
    ///
    /// # Errors
    /// Returns a message for the user if the lesson is invalid or its set-up fails.
    pub fn boot(text: &str, variant: Variant) -> Result<LessonSession, String> {
        let lesson = parse(text, variant)?;
        let mut engine = LessonSession::without_attempt(lesson.config.clone())?;
        for (path, text) in &lesson.files {
            engine.session.world().write_file(path, text.as_bytes()).map_err(|e| format!("{path}: {e}"))?;
        }
        if !lesson.setup.is_empty() {
            engine =
                Player::set_up(engine, &lesson.setup).map_err(|reason| format!("setup: {reason}"))?.engine;
        }
        engine.begin_attempt(lesson);
        Ok(engine)
    }

    /// Starts a lesson without metrics sampling, which only the page needs. Fails like [`Self::boot`].
    pub fn headless(lesson: &str, variant: Variant) -> Result<LessonSession, String> {
        let mut engine = LessonSession::boot(lesson, variant)?;
        engine.session.disable_metrics();
        Ok(engine)
    }
}

/// A scripted learner.
pub struct Player {
    /// The session that receives the moves.
    pub engine: LessonSession,
    /// Every input, with the event at which it was applied.
    pub log: Vec<LoggedInput>,
    pub(crate) pace: Pace,
    terminals: BTreeSet<u32>,
    /// Added to the terminal number of each move.
    terminal_offset: u32,
    /// Messages of rejected inputs.
    rejections: Vec<String>,
    /// The step and the action of each value that a move has entered. The player does not correct them.
    entered: IndexSet<(u16, u16)>,
}

impl Player {
    /// Starts the lesson with the given YAML. Fails like [`LessonSession::boot`].
    pub fn new(lesson: &str) -> Result<Player, String> {
        Player::named(lesson, None)
    }

    /// Like [`Player::new`], with the variables drawn from a learner's name if there is one.
    pub fn named(lesson: &str, learner: Option<&str>) -> Result<Player, String> {
        Player::of_variant(lesson, learner.into())
    }

    /// Like [`Player::new`], with other values of the variables.
    pub fn of_variant(lesson: &str, variant: Variant) -> Result<Player, String> {
        let mut p = Player::with(LessonSession::headless(lesson, variant)?, 0);
        p.terminal(1);
        Ok(p)
    }

    /// Like [`Player::new`], and then solves the first `steps` steps as far as they work. `with_actions` adds the
    /// actions of the next.
    pub fn solved_to(lesson: &str, steps: usize, with_actions: bool) -> Result<Player, String> {
        let mut player = Player::new(lesson)?;
        if (0..steps).all(|index| player.solve_step(index) == Ok(true)) && with_actions {
            _ = player.do_actions(steps);
        }
        Ok(player)
    }

    pub(crate) fn with(engine: LessonSession, terminal_offset: u32) -> Player {
        Player {
            engine,
            log: Vec::new(),
            pace: Pace::Quick,
            terminals: BTreeSet::new(),
            terminal_offset,
            rejections: Vec::new(),
            entered: IndexSet::new(),
        }
    }

    /// Plays a set-up in terminals of its own, and closes them. Fails like [`Player::play_all`].
    pub(crate) fn set_up(engine: LessonSession, moves: &[Move]) -> Result<Player, String> {
        let mut player = Player::with(engine, SETUP_TERMINALS);
        for (i, m) in moves.iter().enumerate() {
            player.play(m).map_err(|reason| format!("move {} ({m}): {reason}", i + 1))?;
        }
        let terminals = core::mem::take(&mut player.terminals);
        terminals.iter().for_each(|&term| player.input(Input::TermClose { term }));
        player.settle(|d| !terminals.iter().any(|term| d.session().command_log().is_running(*term)));
        player.wait(BACKEND_PAUSE, |_| false);
        player.collect_rejections();
        Ok(Player { terminal_offset: 0, ..player })
    }

    fn input(&mut self, input: Input) {
        self.log.push(LoggedInput { event: self.engine.progress().event, time: None, input: input.clone() });
        self.engine.handle(Command::Input(input));
    }

    pub(crate) fn terminal(&mut self, term: u32) {
        if self.terminals.insert(term) {
            self.input(Input::TermOpen { term, cols: 100, rows: 30 });
        }
    }

    /// Runs until `condition` holds or `limit` virtual nanoseconds pass. Returns whether it holds.
    pub(crate) fn wait(&mut self, limit: u64, condition: impl Fn(&LessonSession) -> bool) -> bool {
        let until = self.engine.progress().now.saturating_add(limit);
        while !condition(&self.engine) && self.engine.progress().next.is_some_and(|t| t <= until) {
            self.run_slice(until);
        }
        condition(&self.engine)
    }

    fn run_slice(&mut self, until: u64) {
        self.engine.run(SLICE, until, true);
        self.collect_rejections();
    }

    /// Pauses to read. That usually takes `time`, in virtual nanoseconds, but the player's pace decides.
    pub(crate) fn pause(&mut self, time: u64) {
        let time = self.pace.take(time, usize::from(self.step()).saturating_sub(1));
        // The step before may hold its result still, but in a challenge the learner's first look around ends that.
        let can_freeze = |a: &Attempt| {
            a.current().map_or(!a.lesson.is_challenge, |(step, _)| step.freeze || !step.is_challenge)
        };
        if time > 0 {
            self.wait(time, |engine| {
                engine.attempt().is_some_and(|a| can_freeze(a) && a.is_frozen(engine.session()))
            });
        }
    }

    fn collect_rejections(&mut self) {
        for e in self.engine.take_events() {
            self.rejections.push(match e {
                Event::Rejected { subject, reason } => format!("{subject}: {reason}"),
                Event::FaultFailed { process, reason: FaultFailure::ShuttingDown } => {
                    format!("{process}: it is still shutting down")
                }
                Event::FaultFailed { process, reason: FaultFailure::NoLeader } => {
                    format!("{process}: etcdserver: no leader")
                }
                // A start or a transfer that fails later can be the point of a lesson.
                _ => continue,
            });
        }
    }

    /// Gives the current step time to end. Returns whether `ready` holds.
    pub(crate) fn settle(&mut self, ready: impl Fn(&LessonSession) -> bool) -> bool {
        self.wait(STEP_TIMEOUT, ready)
    }

    /// Plays one move.
    ///
    /// # Errors
    /// Fails if the move does not apply to the current step, is rejected or times out.
    pub fn play(&mut self, m: &Move) -> Result<(), String> {
        match m {
            Move::Answer { answer } => {
                let has_open_question = |d: &LessonSession| {
                    let now = d.attempt().and_then(|s| s.current());
                    now.is_some_and(|(step, state)| step.predict.is_some() && state.choice.is_none())
                };
                if !self.settle(has_open_question) {
                    return Err("no question is open".to_owned());
                }
                self.input(Input::Lesson(LessonAction::Choose {
                    step: self.step(),
                    option: answer.0 as u16,
                }));
            }
            Move::Continue => {
                let can_continue = |d: &LessonSession| {
                    d.attempt().and_then(|s| s.current()).is_some_and(|(step, _)| step.actions.is_empty())
                };
                if !self.settle(can_continue) {
                    return Err("this step has actions".to_owned());
                }
                self.input(Input::Lesson(LessonAction::Continue { step: self.step() }));
            }
            Move::Enter { goal, enter } => {
                let attempt = self.engine.attempt().ok_or("no step has started")?;
                let action = goal
                    .map(|goal| goal.0 as u16)
                    .or(self.open_values().first().copied())
                    .ok_or("no value is asked for")?;
                let value = attempt.scope(self.engine.session()).fill(enter)?;
                self.entered.insert((self.step(), action));
                self.enter(action, &value);
            }
            Move::Line { terminal, .. } => self.terminal(terminal.0 + self.terminal_offset),
            _ => {}
        }
        let mut progress = MoveProgress::default();
        loop {
            match poll(m, &mut progress, self.terminal_offset, self.engine.session())? {
                Due::Inputs(inputs) => inputs.into_iter().for_each(|input| self.input(input)),
                Due::Time(until) => self.run_slice(until),
                Due::Nothing => break,
            }
        }
        self.take_rejections()
    }

    fn take_rejections(&mut self) -> Result<(), String> {
        self.collect_rejections();
        if self.rejections.is_empty() {
            Ok(())
        } else {
            Err(core::mem::take(&mut self.rejections).join("; "))
        }
    }

    /// Plays all moves, then waits up to a virtual minute for the lesson to finish.
    ///
    /// # Errors
    /// Names the first move that failed.
    pub fn play_all(&mut self, moves: &[Move]) -> Result<(), String> {
        for (i, m) in moves.iter().enumerate() {
            self.play(m)
                .map_err(|reason| format!("move {} ({m}) in step {}: {reason}", i + 1, self.step()))?;
        }
        self.settle(|d| d.attempt().is_some_and(|s| s.done));
        Ok(())
    }

    /// Solves each step, stopping at the first that does not end.
    ///
    /// # Errors
    /// See [`Player::play_step`].
    pub fn solve(&mut self) -> Result<(), String> {
        let mut index = 0;
        while self.solve_step(index)? {
            index += 1;
        }
        Ok(())
    }

    /// Plays the actions of the step with this index as the page offers them, unless its `solution` does them, and then
    /// that. Returns whether the step ends.
    ///
    /// # Errors
    /// See [`Player::play_step`].
    pub fn solve_step(&mut self, index: usize) -> Result<bool, String> {
        let step = self.engine.attempt().and_then(|attempt| attempt.lesson.steps.get(index));
        let Some((moves, is_whole)) = step.map(|step| (step.solution.clone(), step.solution_is_whole)) else {
            return Ok(false);
        };
        if !is_whole {
            self.do_actions(index)?;
        }
        if is_whole || self.is_at(index) { self.play_step(index, &moves) } else { self.finish_step(index) }
    }

    /// Answers the prediction of the step with this index, and does its `actions` as far as the page offers them.
    pub(crate) fn do_actions(&mut self, index: usize) -> Result<(), String> {
        self.choose(index)?;
        while self.offered_action(index).is_some() && self.do_action()? {}
        Ok(())
    }

    /// Returns the index of the current one of the `actions` in the step with this index, unless only the step's
    /// solution says how to do it.
    pub(crate) fn offered_action(&self, index: usize) -> Option<usize> {
        let (step, state) = self.engine.attempt()?.current().filter(|_| self.is_at(index))?;
        state.next_action().filter(|n| *n < step.ordered && step.actions[*n].kind != Kind::Goal(Vec::new()))
    }

    /// Plays moves in the step with this index, and returns whether it ends. What no move expresses is done correctly:
    /// the prediction, selections, waits, and Continue in a step without actions.
    ///
    /// # Errors
    /// Fails if a move fails.
    pub fn play_step(&mut self, index: usize, moves: &[Move]) -> Result<bool, String> {
        if !moves.iter().any(|m| matches!(m, Move::Answer { .. })) {
            self.choose(index)?;
        }
        for (n, m) in moves.iter().enumerate() {
            if n > 0 {
                self.pause(READING);
            }
            self.do_implied_actions(index)?;
            while !matches!(m, Move::Enter { .. }) && self.is_at_ordered_value(index) && self.do_action()? {
                self.do_implied_actions(index)?;
            }
            self.play(m).map_err(|reason| format!("{m} in step {}: {reason}", self.step()))?;
        }
        self.conclude_step(index)
    }

    /// Does what no move expresses, and gives the step with this index time to end. Returns whether it does.
    pub(crate) fn conclude_step(&mut self, index: usize) -> Result<bool, String> {
        // A goal of a challenge can become unmet again, so a position can recur.
        let mut seen = IndexSet::new();
        loop {
            self.do_implied_actions(index)?;
            self.enter_values(index);
            let current = self.engine.attempt().and_then(Attempt::current).filter(|_| self.is_at(index));
            let is_open =
                current.is_some_and(|(step, state)| !step.actions.is_empty() && !state.is_asking(step));
            seen.insert(position(&self.engine));
            if !is_open || !self.settle(|engine| !seen.contains(&position(engine))) {
                self.enter_values(index);
                return self.finish_step(index);
            }
        }
    }

    /// Reports whether the step with this index is at one of its `actions` that asks for a value, and no move has
    /// answered.
    fn is_at_ordered_value(&self, index: usize) -> bool {
        let ordered = self.engine.attempt().map_or(0, |attempt| attempt.lesson.steps[index].ordered);
        let is_open =
            |number: &u16| usize::from(*number) <= ordered && !self.entered.contains(&(self.step(), *number));
        self.is_at(index) && self.open_values().first().is_some_and(is_open)
    }

    /// Returns the numbers of the current actions and goals that ask for a value.
    pub(crate) fn open_values(&self) -> Vec<u16> {
        let Some((step, state)) = self.engine.attempt().and_then(Attempt::current) else { return Vec::new() };
        let Some(next) = state.next_action() else { return Vec::new() };
        let current = next..if next < step.ordered { next + 1 } else { step.actions.len() };
        let open = current.filter(|n| step.actions[*n].kind == Kind::Enter && !state.actions[*n].met);
        open.map(|n| n as u16 + 1).collect()
    }

    /// Enters the right value wherever the step with this index asks for one, and no move has answered.
    fn enter_values(&mut self, index: usize) {
        for number in self.open_values() {
            if !self.is_at(index) || self.entered.contains(&(self.step(), number)) {
                continue;
            }
            self.pause(READING);
            let Some(attempt) = self.engine.attempt().filter(|_| self.is_at(index)) else { return };
            let action = &attempt.lesson.steps[index].actions[usize::from(number) - 1];
            if let Ok(value) = progress::value(action, &attempt.scope(self.engine.session())) {
                self.enter(number, &value);
            }
        }
    }

    /// Enters a value for the current step's action or goal with this number, counted from 1.
    pub fn enter(&mut self, action: u16, value: &str) {
        self.input(Input::Lesson(LessonAction::Enter { step: self.step(), action, value: value.to_owned() }));
    }

    /// Reports whether the step with this index is the current one.
    pub(crate) fn is_at(&self, index: usize) -> bool {
        self.engine.attempt().is_some_and(|attempt| !attempt.done && attempt.steps.len() == index + 1)
    }

    /// Answers the prediction of the step with this index correctly, if it is open.
    pub(crate) fn choose(&mut self, index: usize) -> Result<(), String> {
        let current = self.engine.attempt().and_then(Attempt::current).filter(|_| self.is_at(index));
        let open = current.filter(|(step, state)| state.is_asking(step));
        match open.and_then(|(step, _)| step.predict.as_ref()) {
            Some(predict) => self.play(&Move::Answer { answer: Number(predict.right.0) }),
            None => Ok(()),
        }
    }

    /// Presses Continue if that is all the step with this index needs, and returns whether it has ended.
    pub(crate) fn finish_step(&mut self, index: usize) -> Result<bool, String> {
        let current = self.engine.attempt().and_then(Attempt::current);
        if self.is_at(index) && current.is_some_and(|(step, _)| step.actions.is_empty()) {
            self.play(&Move::Continue)?;
        }
        Ok(self.engine.attempt().is_some_and(|a| index < a.steps.len()) && !self.is_at(index))
    }

    fn do_implied_actions(&mut self, index: usize) -> Result<(), String> {
        let is_implied = |player: &Player| {
            let current = player.engine.attempt().and_then(Attempt::current_action);
            player.is_at(index)
                && current.is_some_and(|(action, _)| action.selects() || action.kind == Kind::Wait)
        };
        while is_implied(self) && self.do_action()? {}
        Ok(())
    }

    /// Does the current action as the page offers it, or by its solution. Returns whether it is then met.
    ///
    /// # Errors
    /// Fails if the page could not offer it, or if a move fails.
    pub(crate) fn do_action(&mut self) -> Result<bool, String> {
        let before = position(&self.engine);
        self.await_solution();
        let Some(attempt) = self.engine.attempt().filter(|_| position(&self.engine) == before) else {
            return Ok(true);
        };
        let Some(((step, progress), (action, state))) = attempt.current().zip(attempt.current_action())
        else {
            return Ok(false);
        };
        if progress.is_broken() {
            return Ok(false);
        }
        let pause = action.pause;
        let limit = if action.kind == Kind::Wait { TIMEOUT.0 } else { STEP_TIMEOUT };
        match action.kind.clone() {
            Kind::Run(run) => {
                let line = state.line(&run)?;
                if self.engine.session().command_log().is_running(run.terminal) {
                    return Err(format!("terminal {} is still running a command", run.terminal));
                }
                self.play(&Move::line(run.terminal, &line, !run.background))?;
            }
            Kind::Control(_) => {
                state.inputs.clone().into_iter().for_each(|input| self.input(input));
                self.take_rejections()?;
            }
            Kind::Find(_) | Kind::Step(_) => {
                let selection = progress::solution(action, &attempt.scope(self.engine.session()))?;
                self.select(selection);
            }
            Kind::Enter => {
                let value = progress::value(action, &attempt.scope(self.engine.session()))?;
                self.enter(self.open_values()[0], &value);
            }
            Kind::Wait if step.needs_play(action) => {
                self.input(Input::Lesson(LessonAction::Play { step: self.step() }));
            }
            Kind::Wait => {}
            Kind::Goal(moves) => moves.iter().try_for_each(|m| self.play(m))?,
        }
        self.wait(limit, |engine| position(engine) != before || is_broken(engine));
        let is_met = position(&self.engine) != before;
        if pause > 0 {
            self.wait(pause, |_| false);
        }
        Ok(is_met)
    }

    /// Waits for what the current action asks to find, which can appear just after the command before it has ended.
    pub(crate) fn await_solution(&mut self) {
        self.settle(|engine| {
            let Some(attempt) = engine.attempt().filter(|attempt| !attempt.is_frozen(engine.session()))
            else {
                return true;
            };
            attempt.current_action().is_none_or(|(_, state)| state.missing_since.is_none())
        });
    }

    /// Selects something in the current step.
    pub fn select(&mut self, selection: Selection) {
        self.input(Input::Lesson(LessonAction::Select { step: self.step(), selection }));
    }

    /// Returns the current step, counted from 1, or the last one if the lesson is done.
    pub fn step(&self) -> u16 {
        self.engine.attempt().map_or(0, |s| s.steps.len() as u16)
    }
}

/// Returns a value that changes whenever an action is met or a step ends.
pub(crate) fn position(engine: &LessonSession) -> Option<(usize, Option<usize>)> {
    let attempt = engine.attempt()?;
    Some((attempt.steps.len(), attempt.current()?.1.next_action()))
}

/// Reports whether a keep condition of the current step is broken.
pub(crate) fn is_broken(engine: &LessonSession) -> bool {
    engine.attempt().and_then(Attempt::current).is_some_and(|(_, state)| state.is_broken())
}
