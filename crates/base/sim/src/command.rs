//! What the user has run. A line in a terminal is one [`Command`], and each program that it starts is a [`ProgramRun`]:
//!
//! ```text
//!   terminal 2, `for i in a b; do kubectl get pod $i; done`       Command
//!     ├─ kubectl get pod a, exit status 0                         ProgramRun ─▶ the traces of its requests
//!     └─ kubectl get pod b, exit status 1                         ProgramRun ─▶ …
//! ```
//!
//! Both are part of a task's [`crate::Attribution`], so they also reach the requests of a background job, of curl,
//! whose traces the API server begins, and of a program under `kubectl exec`.
//!
//! A run of a *client*, such as kubectl, is numbered and keeps [`Note`]s, which outlast the traces of its requests.
//! Memory is bounded: only the latest commands are listed, and each keeps only its latest runs.

use crate::{Cause, Sim, Time};
use std::cell::{Cell, OnceCell, Ref, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;
use trace::{Gap, Note, Origin};

/// The number of characters of a command line that are kept.
const MAX_LINE: usize = 200;
/// The number of commands with clients that are listed.
const MAX_COMMANDS: usize = 50;
/// The number of runs that a command keeps.
const MAX_RUNS: usize = 50;
/// The number of notes that a run keeps, and beyond which a command forgets runs, and the list forgets commands.
const MAX_NOTES: usize = 50_000;

/// A line entered in a terminal, one program of a script, or a burst of requests from outside the simulation.
#[derive(Debug)]
pub struct Command {
    /// Increases from 1.
    pub id: u64,
    /// The number of its terminal, if it was entered in one.
    pub terminal: Option<u32>,
    /// The index of the last event before it began.
    pub event: u64,
    /// The start of its first line.
    pub line: String,
    /// When its terminal returned to the prompt. Its background jobs can go on.
    pub end: Cell<Option<Time>>,
    /// Whether it has sent a request that can change keys or their history.
    pub tried_to_write: Cell<bool>,
    has_changed: Cell<bool>,
    /// The latest runs of clients, oldest first.
    runs: RefCell<Vec<Rc<ProgramRun>>>,
    /// The number of clients that it has started, including those that it has forgotten.
    pub run_count: Rc<Cell<u64>>,
}

impl PartialEq for Command {
    fn eq(&self, other: &Command) -> bool {
        self.id == other.id
    }
}

impl Eq for Command {}

/// One run of a program, such as kubectl.
#[derive(Debug, PartialEq, Eq)]
pub struct ProgramRun {
    /// The program's name and its arguments, as the shell expanded them.
    pub args: Vec<String>,
    /// Whether and how it has ended.
    pub status: Cell<RunStatus>,
    /// Whether it has sent a request that [is a write](trace::Modifies::is_write).
    pub tried_to_write: Cell<bool>,
    pub(crate) has_sent_request: Cell<bool>,
    id: Cell<Option<u64>>,
    /// For a client: [`Command::run_count`] when it began, and now.
    position: OnceCell<(u64, Rc<Cell<u64>>)>,
    notes: RefCell<Vec<Note>>,
}

/// The commands that have started a client.
#[derive(Default)]
pub(crate) struct ClientCommands {
    /// In the order of their first clients.
    list: VecDeque<Rc<Command>>,
    last_run: u64,
    pub(crate) unbounded: bool,
}

/// The state of a [`ProgramRun`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunStatus {
    /// It has not ended.
    Running,
    /// It exited with this status.
    Exited(i32),
    /// A signal or a crash ended it.
    Killed,
    /// It runs outside the simulation, which sees only its requests.
    External,
}

impl ProgramRun {
    /// Describes a program that has just started.
    pub fn new(args: Vec<String>) -> Rc<ProgramRun> {
        let (tried_to_write, has_sent_request, id, position, notes) = Default::default();
        let status = RunStatus::Running.into();
        Rc::new(ProgramRun { args, status, tried_to_write, has_sent_request, id, position, notes })
    }

    /// Returns its number among the runs of clients, from 1; `None` for another program.
    pub fn id(&self) -> Option<u64> {
        self.id.get()
    }

    /// Returns the number of clients that its line has started after it.
    pub fn later_runs(&self) -> u64 {
        self.position.get().map_or(0, |(own, count)| count.get() - own)
    }

    /// Borrows its notes, oldest first. The simulation must not run until they are returned.
    pub fn notes(&self) -> Ref<'_, [Note]> {
        Ref::map(self.notes.borrow(), Vec::as_slice)
    }

    /// Reports whether it had too many notes to keep, and lacks the later ones about requests and objects.
    pub fn is_truncated(&self) -> bool {
        self.notes.borrow().len() >= MAX_NOTES
    }

    /// Reports whether it has exited with an error, or with an error response as curl does. A negative answer is no
    /// failure.
    pub fn has_failed(&self) -> bool {
        match (self.status.get(), self.notes().last()) {
            (_, Some(Note::Negative(_))) => false,
            (RunStatus::Exited(1..), _) | (RunStatus::Exited(0), Some(Note::HttpStatus(400..))) => true,
            _ => false,
        }
    }
}

impl Command {
    /// Returns the latest runs of clients, oldest first. They include the last that failed and the last that wrote.
    pub fn runs(&self) -> Vec<Rc<ProgramRun>> {
        self.runs.borrow().clone()
    }

    fn note_count(&self) -> usize {
        self.runs.borrow().iter().map(|run| run.notes().len()).sum()
    }

    fn forget_old_runs(&self) {
        while self.runs.borrow().len() >= MAX_RUNS || self.note_count() > MAX_NOTES {
            let mut runs = self.runs.borrow_mut();
            let failed = runs.iter().rposition(|run| run.has_failed());
            let wrote = runs.iter().rposition(|run| run.tried_to_write.get());
            let Some(oldest) = (0..runs.len()).find(|i| ![failed, wrote].contains(&Some(*i))) else { return };
            runs.remove(oldest);
        }
    }
}

impl Sim {
    /// Returns the cause of the work of a new command that has no terminal.
    pub fn new_command(&self, text: &str) -> Cause {
        self.new_command_in(None, text).into()
    }

    /// Begins a command. Its work gets the [`Cause`] that it converts into.
    pub fn new_command_in(&self, terminal: Option<u32>, text: &str) -> Rc<Command> {
        let id = self.0.last_command.get() + 1;
        self.0.last_command.set(id);
        let mut line: String = text.lines().next().unwrap_or_default().chars().take(MAX_LINE).collect();
        if line.len() < text.len() {
            line.push('…');
        }
        let (end, tried_to_write, has_changed, runs, run_count) = Default::default();
        let event = self.event();
        Rc::new(Command { id, terminal, event, line, end, tried_to_write, has_changed, runs, run_count })
    }

    /// Lists the program that is running as a client. One that sends a request is listed without this.
    pub fn begin_client(&self) {
        let crate::Attribution { cause, run, .. } = self.attribution();
        let Some((command, run)) = cause.command().zip(run).filter(|(_, run)| run.id().is_none()) else {
            return;
        };
        let mut all = self.0.client_commands.borrow_mut();
        all.last_run += 1;
        run.id.set(Some(all.last_run));
        if !all.unbounded {
            command.forget_old_runs();
            let notes = |list: &VecDeque<Rc<Command>>| list.iter().map(|c| c.note_count()).sum::<usize>();
            while all.list.len() >= MAX_COMMANDS || notes(&all.list) > MAX_NOTES {
                all.list.pop_front();
            }
        }
        command.run_count.update(|count| count + 1);
        run.position.get_or_init(|| (command.run_count.get(), command.run_count.clone()));
        command.runs.borrow_mut().push(run);
        if !all.list.iter().rev().any(|listed| listed.id == command.id) {
            all.list.push_back(command.clone());
        }
    }

    /// Adds a note to the run of the client whose work is in progress.
    pub fn note(&self, note: Note) {
        self.begin_client();
        let Some(run) = self.attribution().run else { return };
        if !run.is_truncated() || matches!(note, Note::Error(_) | Note::Negative(_)) {
            run.notes.borrow_mut().push(note);
        }
    }

    /// Notes that the client whose work is in progress needs a feature that is not modelled, and returns the
    /// message for the user.
    pub fn not_modelled(&self, feature: impl Into<String>) -> String {
        let feature = feature.into();
        let message = format!("not modelled here: {feature}");
        self.note(Note::NotModelled(Gap::Feature(feature)));
        message
    }

    /// Returns the latest commands that have started a client, in the order in which they first did.
    pub fn client_commands(&self) -> Vec<Rc<Command>> {
        self.0.client_commands.borrow().list.iter().cloned().collect()
    }

    /// Empties the list of [`Sim::client_commands`].
    pub fn forget_client_commands(&self) {
        self.0.client_commands.borrow_mut().list.clear();
    }

    /// Records that the command whose work is in progress changes the cluster, or tries to.
    pub fn record_change(&self) {
        if let Some(command) = self.cause().command().filter(|command| !command.has_changed.replace(true)) {
            self.0.last_changer.replace(Some(command.clone()));
        }
    }

    /// Like [`Sim::record_change`], for a file. Two kinds of output do not count: what a server logs while it serves
    /// the command, and what a client such as `etcdctl snapshot save` has received.
    pub fn record_file_change(&self) {
        let crate::Attribution { writer, run, .. } = self.attribution();
        let polled = self.0.polling.get().map(|id| self.0.procs.borrow()[id.0 as usize].name.clone());
        let is_own_process = writer.is_some_and(|writer| Some(&writer.process) == polled.as_ref());
        if is_own_process && !run.is_some_and(|run| run.has_sent_request.get()) {
            self.record_change();
        }
    }

    /// Returns the command that most recently began to change the cluster, its files or its processes. Only its first
    /// change counts, so that a loop which keeps writing does not displace a later command.
    pub fn last_changer(&self) -> Option<Rc<Command>> {
        self.0.last_changer.borrow().clone()
    }
}

impl From<Rc<Command>> for Cause {
    fn from(command: Rc<Command>) -> Cause {
        Cause { command: Some(command), ..Cause::from_origin(Origin::Command) }
    }
}

#[test]
fn a_loop_keeps_its_latest_runs_and_the_last_that_failed() {
    let sim = Sim::new(1);
    let command = sim.new_command_in(Some(1), "while true; do kubectl get pods; done");
    for i in 0..10_000 {
        let run = ProgramRun::new(vec!["kubectl".into()]);
        *sim.0.attribution.borrow_mut() =
            crate::Attribution { writer: None, cause: command.clone().into(), run: Some(run.clone()) };
        sim.begin_client();
        run.status.set(RunStatus::Exited(i32::from(i == 3 || i == 6)));
    }
    let ids: Vec<_> = command.runs().iter().filter_map(|run| run.id()).collect();
    assert_eq!((ids.len(), &ids[..2], ids[49]), (50, &[7, 9952][..], 10_000));
    assert_eq!((command.run_count.get(), sim.client_commands().len()), (10_000, 1));
}
