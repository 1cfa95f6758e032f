//! Plays moves in a fresh world, as a person would: a line is typed when the one before has ended.

use crate::engine_session::Desk;
use crate::moves::Move;
use protocol::lesson::LessonAction;
use protocol::{Command, Event, Fault, Input};
use std::collections::BTreeSet;

/// How long a command may take, and how long a step may need to end after its last move; virtual nanoseconds.
const PATIENCE: u64 = 600_000_000_000;
const SETTLE: u64 = 60_000_000_000;
/// Events that run between two looks at whether the wait is over.
const SLICE: u64 = 50;

/// A person at a desk.
pub struct Player {
    /// Where the moves are played; to look at between them.
    pub desk: Desk,
    /// Every input with the event at which it entered.
    pub log: Vec<(u64, Input)>,
    terminals: BTreeSet<u32>,
    /// What was refused, in the world's words.
    refused: Vec<String>,
}

impl Player {
    /// Begins the lesson of this file.
    ///
    /// # Errors
    /// As [`Desk::boot`].
    pub fn new(lesson: &str) -> Result<Player, String> {
        let desk = Desk::unseen(lesson.to_owned())?;
        let mut p = Player { desk, log: Vec::new(), terminals: BTreeSet::new(), refused: Vec::new() };
        p.terminal(1);
        Ok(p)
    }

    fn input(&mut self, input: Input) {
        self.log.push((self.desk.progress().event, input.clone()));
        self.desk.handle(Command::Input(input));
    }

    fn terminal(&mut self, term: u32) {
        if self.terminals.insert(term) {
            self.input(Input::TermOpen { term, cols: 100, rows: 30 });
        }
    }

    /// Runs until `over`, or for so much virtual time; whether it is over.
    fn wait(&mut self, limit: u64, over: impl Fn(&Desk) -> bool) -> bool {
        let until = self.desk.progress().now.saturating_add(limit);
        let mut next = self.desk.progress().next;
        while !over(&self.desk) && next.is_some_and(|t| t <= until) {
            next = self.desk.run(SLICE, until, true).next;
            self.hear();
        }
        over(&self.desk)
    }

    /// Takes what the world says; only refusals matter.
    fn hear(&mut self) {
        for e in self.desk.take_events() {
            if let Event::Rejected { subject: what, reason: why } = e {
                self.refused.push(format!("{what}: {why}"));
            }
        }
    }

    /// Lets the current step end, if it will; whether `ready` holds then.
    fn settle(&mut self, ready: impl Fn(&Desk) -> bool) -> bool {
        self.wait(SETTLE, ready)
    }

    /// Makes a move.
    ///
    /// # Errors
    /// Why it cannot be made here.
    pub fn play(&mut self, m: &Move) -> Result<(), String> {
        match m {
            Move::Answer(option) => {
                let asks = |d: &Desk| {
                    let now = d.session().and_then(|s| s.current());
                    now.is_some_and(|(step, begun)| step.predict.is_some() && begun.answer.is_none())
                };
                if !self.settle(asks) {
                    return Err("no question is open".to_owned());
                }
                self.input(Input::Lesson(LessonAction::Answer { step: self.step(), option: *option }));
            }
            Move::Continue => {
                let waits = |d: &Desk| {
                    d.session().and_then(|s| s.current()).is_some_and(|(step, _)| step.goals.is_empty())
                };
                if !self.settle(waits) {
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
                if *wait && !self.wait(PATIENCE, |d| !d.world().command_log().is_running(term)) {
                    return Err("the command had not ended after 10 virtual minutes".to_owned());
                }
            }
            Move::Fault(fault) => {
                let fault = self.named(fault.clone())?;
                self.input(Input::Fault(fault));
            }
            Move::Sleep(nanos) => drop(self.wait(*nanos, |_| false)),
            other => other.input().into_iter().for_each(|input| self.input(input)),
        }
        self.hear();
        if self.refused.is_empty() { Ok(()) } else { Err(core::mem::take(&mut self.refused).join("; ")) }
    }

    /// Makes all moves, and then waits until the lesson is done, or a while.
    ///
    /// # Errors
    /// The move that could not be made, from 1, and why.
    pub fn play_all(&mut self, moves: &[Move]) -> Result<(), String> {
        for (i, m) in moves.iter().enumerate() {
            self.play(m)
                .map_err(|why| format!("move {} ({}) in step {}: {why}", i + 1, m.shown(), self.step()))?;
        }
        self.settle(|d| d.session().is_some_and(|s| s.done));
        Ok(())
    }

    /// Makes each step's moves, with which it must end.
    ///
    /// # Errors
    /// The move that could not be made, or the step whose moves ended another one too.
    pub fn solve(&mut self, solution: &[Vec<Move>]) -> Result<(), String> {
        for (i, moves) in solution.iter().enumerate() {
            for m in moves {
                self.play(m).map_err(|why| format!("{} in step {}: {why}", m.shown(), self.step()))?;
            }
            if !self.settle(|d| d.session().is_some_and(|s| s.done || s.steps.len() > i + 1)) {
                return Ok(());
            }
            if usize::from(self.step()) > i + 2 {
                return Err(format!("the moves of step {} end step {} too", i + 1, i + 2));
            }
        }
        Ok(())
    }

    /// The current step, from 1; of a lesson that is done, the last.
    pub fn step(&self) -> u16 {
        self.desk.session().map_or(0, |s| s.steps.len() as u16)
    }

    /// `leader` by its name.
    fn named(&self, mut fault: Fault) -> Result<Fault, String> {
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
            let leads = self.desk.world().probe().members().into_iter().find(|m| m.role == "leader");
            *name = leads.ok_or("nobody leads")?.name;
        }
        Ok(fault)
    }
}
