//! Plays a lesson's moves in a new cluster, as a learner would.

use crate::engine_session::EngineSession;
use crate::moves::Move;
use protocol::lesson::LessonAction;
use protocol::{Command, Event, Fault, Input};
use session::input_log::LoggedInput;
use std::collections::BTreeSet;

/// Time limits for a command, and for a step to end after its last move, in virtual nanoseconds.
const COMMAND_TIMEOUT: u64 = 600_000_000_000;
const STEP_TIMEOUT: u64 = 60_000_000_000;
/// Number of events between checks of a wait condition.
const SLICE: u64 = 50;
/// Added to the numbers of the set-up's terminals, so that they are not the learner's.
const SETUP_TERMINALS: u32 = 1000;
/// The time after the set-up in which its last write reaches the backend, in virtual nanoseconds.
const SETUP_PAUSE: u64 = 200_000_000;

/// A scripted learner.
pub struct Player {
    /// The session that receives the moves.
    pub engine: EngineSession,
    /// Every input, with the event at which it was applied.
    pub log: Vec<LoggedInput>,
    terminals: BTreeSet<u32>,
    /// Added to the terminal number of each move.
    terminal_offset: u32,
    /// Messages of rejected inputs.
    rejections: Vec<String>,
}

impl Player {
    /// Starts the lesson with the given YAML. Fails like [`EngineSession::boot`].
    pub fn new(lesson: &str) -> Result<Player, String> {
        let mut p = Player::with(EngineSession::headless(lesson.to_owned())?, 0);
        p.terminal(1);
        Ok(p)
    }

    fn with(engine: EngineSession, terminal_offset: u32) -> Player {
        Player {
            engine,
            log: Vec::new(),
            terminals: BTreeSet::new(),
            terminal_offset,
            rejections: Vec::new(),
        }
    }

    /// Plays a lesson's set-up in terminals of its own, and closes them. Fails like [`Player::play_all`].
    pub(crate) fn set_up(engine: EngineSession, moves: &[Move]) -> Result<EngineSession, String> {
        let mut player = Player::with(engine, SETUP_TERMINALS);
        for (i, m) in moves.iter().enumerate() {
            player.play(m).map_err(|reason| format!("move {} ({}): {reason}", i + 1, m.describe()))?;
        }
        let terminals = core::mem::take(&mut player.terminals);
        terminals.iter().for_each(|&term| player.input(Input::TermClose { term }));
        player.settle(|d| !terminals.iter().any(|term| d.session().command_log().is_running(*term)));
        player.wait(SETUP_PAUSE, |_| false);
        player.collect_rejections();
        Ok(player.engine)
    }

    fn input(&mut self, input: Input) {
        self.log.push(LoggedInput { event: self.engine.progress().event, time: None, input: input.clone() });
        self.engine.handle(Command::Input(input));
    }

    fn terminal(&mut self, term: u32) {
        if self.terminals.insert(term) {
            self.input(Input::TermOpen { term, cols: 100, rows: 30 });
        }
    }

    /// Runs until `condition` holds or `limit` virtual nanoseconds pass. Returns whether it holds.
    fn wait(&mut self, limit: u64, condition: impl Fn(&EngineSession) -> bool) -> bool {
        let until = self.engine.progress().now.saturating_add(limit);
        let mut next = self.engine.progress().next;
        while !condition(&self.engine) && next.is_some_and(|t| t <= until) {
            next = self.engine.run(SLICE, until, true).next;
            self.collect_rejections();
        }
        condition(&self.engine)
    }

    fn collect_rejections(&mut self) {
        for e in self.engine.take_events() {
            if let Event::Rejected { subject, reason } = e {
                self.rejections.push(format!("{subject}: {reason}"));
            }
        }
    }

    /// Gives the current step time to end. Returns whether `ready` holds.
    pub(crate) fn settle(&mut self, ready: impl Fn(&EngineSession) -> bool) -> bool {
        self.wait(STEP_TIMEOUT, ready)
    }

    /// Plays one move.
    ///
    /// # Errors
    /// Fails if the move does not apply to the current step, is rejected or times out.
    pub fn play(&mut self, m: &Move) -> Result<(), String> {
        match m {
            Move::Answer(option) => {
                let has_open_question = |d: &EngineSession| {
                    let now = d.attempt().and_then(|s| s.current());
                    now.is_some_and(|(step, state)| step.predict.is_some() && state.answer.is_none())
                };
                if !self.settle(has_open_question) {
                    return Err("no question is open".to_owned());
                }
                self.input(Input::Lesson(LessonAction::Answer { step: self.step(), option: *option }));
            }
            Move::Continue => {
                let can_continue = |d: &EngineSession| {
                    d.attempt().and_then(|s| s.current()).is_some_and(|(step, _)| step.goals.is_empty())
                };
                if !self.settle(can_continue) {
                    return Err("this step has goals".to_owned());
                }
                self.input(Input::Lesson(LessonAction::Continue { step: self.step() }));
            }
            Move::Line { terminal, line, wait } => {
                let term = terminal + self.terminal_offset;
                self.terminal(term);
                for line in line.split('\n') {
                    self.input(Input::TermLine { term, line: line.to_owned() });
                }
                if *wait && !self.wait(COMMAND_TIMEOUT, |d| !d.session().command_log().is_running(term)) {
                    return Err("the command had not ended after 10 virtual minutes".to_owned());
                }
            }
            Move::Interrupt(terminal) => {
                self.input(Input::TermInterrupt { term: terminal + self.terminal_offset })
            }
            Move::Fault(fault) => {
                let fault = self.resolve_leader(fault.clone())?;
                self.input(Input::Fault(fault));
            }
            Move::Sleep(nanos) => drop(self.wait(*nanos, |_| false)),
            other => other.input().into_iter().for_each(|input| self.input(input)),
        }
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
            self.play(m).map_err(|reason| {
                format!("move {} ({}) in step {}: {reason}", i + 1, m.describe(), self.step())
            })?;
        }
        self.settle(|d| d.attempt().is_some_and(|s| s.done));
        Ok(())
    }

    /// Plays each step's moves, stopping at the first step that they do not complete.
    ///
    /// # Errors
    /// See [`Player::solve_step`].
    pub fn solve(&mut self, solution: &[Vec<Move>]) -> Result<(), String> {
        let steps = self.engine.attempt().map_or(0, |attempt| attempt.lesson.steps.len());
        for index in 0..steps {
            if !self.solve_step(index, solution.get(index).map_or(&[], Vec::as_slice))? {
                break;
            }
        }
        Ok(())
    }

    /// Plays the moves of the step with this index, and returns whether it ends. A question that they do not answer is
    /// answered correctly, and a step without goals is continued.
    ///
    /// # Errors
    /// Fails if a move fails.
    pub fn solve_step(&mut self, index: usize, moves: &[Move]) -> Result<bool, String> {
        let Some(step) = self.engine.attempt().and_then(|a| a.lesson.steps.get(index)) else {
            return Ok(false);
        };
        let answered = moves.iter().any(|m| matches!(m, Move::Answer(_)));
        let answer = step.predict.as_ref().filter(|_| !answered).map(|p| Move::Answer(p.right));
        let proceed = (step.goals.is_empty() && !moves.contains(&Move::Continue)).then_some(Move::Continue);
        for m in answer.iter().chain(moves).chain(&proceed) {
            self.play(m).map_err(|reason| format!("{} in step {}: {reason}", m.describe(), self.step()))?;
        }
        Ok(self.settle(|d| d.attempt().is_some_and(|s| s.done || s.steps.len() > index + 1)))
    }

    /// Returns the current step, counted from 1, or the last one if the lesson is done.
    pub fn step(&self) -> u16 {
        self.engine.attempt().map_or(0, |s| s.steps.len() as u16)
    }

    /// Replaces the member name `leader` with the current leader's name.
    fn resolve_leader(&self, mut fault: Fault) -> Result<Fault, String> {
        let names: Vec<&mut String> = match &mut fault {
            Fault::Crash { process }
            | Fault::Restart { process }
            | Fault::Pause { process }
            | Fault::Resume { process }
            | Fault::SlowDisk { process, .. } => {
                vec![process]
            }
            Fault::Cut { from, to, .. } | Fault::Heal { from, to, .. } => vec![from, to],
            _ => Vec::new(),
        };
        for name in names.into_iter().filter(|n| *n == "leader") {
            let leader = self.engine.session().probe().members().into_iter().find(|m| m.role == "leader");
            *name = leader.ok_or("there is no leader")?.name;
        }
        Ok(fault)
    }
}
