//! Plays a lesson's moves in a new cluster, as a learner would.

use crate::engine_session::EngineSession;
use crate::moves::Move;
use protocol::lesson::LessonAction;
use protocol::{Command, Event, Fault, Input};
use std::collections::BTreeSet;

/// Time limits for a command, and for a step to end after its last move, in virtual nanoseconds.
const COMMAND_TIMEOUT: u64 = 600_000_000_000;
const STEP_TIMEOUT: u64 = 60_000_000_000;
/// Number of events between checks of a wait condition.
const SLICE: u64 = 50;

/// A scripted learner.
pub struct Player {
    /// The session that receives the moves.
    pub engine: EngineSession,
    /// Every input, with the event at which it was applied.
    pub log: Vec<(u64, Input)>,
    terminals: BTreeSet<u32>,
    /// Messages of rejected inputs.
    rejections: Vec<String>,
}

impl Player {
    /// Starts the lesson with the given YAML. Fails like [`EngineSession::boot`].
    pub fn new(lesson: &str) -> Result<Player, String> {
        let engine = EngineSession::headless(lesson.to_owned())?;
        let mut p = Player { engine, log: Vec::new(), terminals: BTreeSet::new(), rejections: Vec::new() };
        p.terminal(1);
        Ok(p)
    }

    fn input(&mut self, input: Input) {
        self.log.push((self.engine.progress().event, input.clone()));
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
    fn settle(&mut self, ready: impl Fn(&EngineSession) -> bool) -> bool {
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
                self.terminal(*terminal);
                for line in line.split('\n') {
                    self.input(Input::TermLine { term: *terminal, line: line.to_owned() });
                }
                let term = *terminal;
                if *wait && !self.wait(COMMAND_TIMEOUT, |d| !d.session().command_log().is_running(term)) {
                    return Err("the command had not ended after 10 virtual minutes".to_owned());
                }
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
    /// Fails if a move fails, or if one step's moves also complete the next step.
    pub fn solve(&mut self, solution: &[Vec<Move>]) -> Result<(), String> {
        for (i, moves) in solution.iter().enumerate() {
            for m in moves {
                self.play(m)
                    .map_err(|reason| format!("{} in step {}: {reason}", m.describe(), self.step()))?;
            }
            if !self.settle(|d| d.attempt().is_some_and(|s| s.done || s.steps.len() > i + 1)) {
                return Ok(());
            }
            if usize::from(self.step()) > i + 2 {
                return Err(format!("the moves of step {} end step {} too", i + 1, i + 2));
            }
        }
        Ok(())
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
            | Fault::Resume { process } => {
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
