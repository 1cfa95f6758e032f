//! Connects the page's terminals to shells, and `kubectl edit` to the page's editor.

use crate::command_log::CommandLog;
use crate::outbox::Outbox;
use cluster::World;
use futures::channel::oneshot;
use futures::future::LocalBoxFuture;
use indexmap::IndexMap;
use protocol::{Event, TermId};
use shell::{Host, SessionEvent};
use sim::Command;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Default)]
pub struct Terminals {
    shells: BTreeMap<TermId, Rc<shell::Session>>,
    /// The running commands as last reported to the page.
    reported: IndexMap<TermId, Vec<String>>,
    edits: Rc<RefCell<PendingEdits>>,
    /// The terminal that received the last input.
    active: TermId,
    /// Whether each shell's last prompt asked for the rest of an incomplete command.
    incomplete: Rc<RefCell<IndexMap<TermId, bool>>>,
    /// See [`crate::Session::lines_since_command`].
    pub lines_since_command: Option<u32>,
    /// The number of lines that each terminal has received.
    pub lines: IndexMap<TermId, u64>,
    pub log: Rc<CommandLog>,
    /// The command that the user ran last, in any terminal or outside the simulation.
    pub newest: Rc<RefCell<Option<Rc<Command>>>>,
}

/// The commands that are waiting for the editor to close.
#[derive(Default)]
struct PendingEdits {
    last_id: u64,
    waiting: BTreeMap<u64, (TermId, oneshot::Sender<Option<String>>)>,
}

impl Terminals {
    pub fn open(&mut self, term: TermId, world: &World, outbox: Rc<Outbox>) {
        let host = PageHost { term, outbox: outbox.clone(), edits: self.edits.clone() };
        let (log, incomplete, newest) = (self.log.clone(), self.incomplete.clone(), self.newest.clone());
        let emit = move |event: SessionEvent| {
            log.record(term, &event);
            if let SessionEvent::Prompt { more, .. } = event {
                incomplete.borrow_mut().insert(term, more);
            }
            outbox.push(match event {
                SessionEvent::Ended(..) => return,
                SessionEvent::Stdin(text) => Event::Stdin { term, text },
                SessionEvent::Output(data) => Event::Term { term, data: data.to_vec() },
                SessionEvent::Prompt { prompt, more } => Event::Prompt { term, prompt, more },
                SessionEvent::Busy(text, command) => {
                    newest.replace(Some(command.clone()));
                    Event::Busy { term, command: text, id: command.id }
                }
                SessionEvent::Exit(_) => Event::Prompt { term, prompt: "~ $ ".to_owned(), more: false },
            });
        };
        let shell = world.terminal(Some(term), Rc::new(host), emit);
        shell.prompt();
        self.shells.insert(term, shell);
    }

    /// Sends a line to the shell of a terminal, or to its running command.
    pub fn enter(&mut self, term: TermId, line: &str) {
        let continues = self.is_busy(term) || self.incomplete.borrow().get(&term) == Some(&true);
        let begins = !continues && !line.trim().is_empty();
        self.lines_since_command = if begins { Some(1) } else { self.lines_since_command.map(|n| n + 1) };
        *self.lines.entry(term).or_default() += 1;
        self.with_shell(term, |shell| shell.line(line));
    }

    pub fn close(&mut self, term: TermId) {
        self.active = term;
        if let Some(shell) = self.shells.remove(&term) {
            shell.interrupt();
        }
    }

    /// Calls `f` with the shell of a terminal, if it is open.
    pub fn with_shell(&mut self, term: TermId, f: impl FnOnce(&Rc<shell::Session>)) {
        self.active = term;
        if let Some(shell) = self.shells.get(&term) {
            f(shell);
        }
    }

    pub fn cwd(&self, term: TermId) -> String {
        self.shells.get(&term).map_or_else(|| cluster::home_path("~"), |s| s.shell().cwd())
    }

    /// Returns the command that was last entered in a terminal.
    pub fn last_command(&self, term: TermId) -> Option<Rc<Command>> {
        self.shells.get(&term)?.last_command()
    }

    pub fn running(&self) -> Vec<Rc<Command>> {
        self.shells.values().filter(|shell| shell.busy()).filter_map(|shell| shell.last_command()).collect()
    }

    pub fn is_busy(&self, term: TermId) -> bool {
        self.shells.get(&term).is_some_and(|s| s.busy())
    }

    /// Reports whether a terminal's command waits for the user to type something.
    pub fn awaits_input(&self, term: TermId) -> bool {
        self.shells.get(&term).is_some_and(|s| s.awaits_input())
    }

    /// Reports whether the terminal that received the last input is running a command.
    pub fn active_is_busy(&self) -> bool {
        self.is_busy(self.active)
    }

    pub fn all_idle(&self) -> bool {
        self.shells.values().all(|s| !s.busy())
    }

    /// Passes the edited text to the command that opened the editor.
    pub fn finish_edit(&mut self, id: u64, text: Option<String>) {
        if let Some((term, sender)) = self.edits.borrow_mut().waiting.remove(&id) {
            self.active = term;
            let _ = sender.send(text); // The command may have been interrupted.
        }
    }

    /// Reports the running commands of each terminal in which they have changed.
    pub fn report_running(&mut self, outbox: &Outbox) {
        for (term, shell) in &self.shells {
            let commands = shell.running();
            let reported = self.reported.entry(*term).or_default();
            if *reported != commands {
                reported.clone_from(&commands);
                outbox.push(Event::Running { term: *term, commands });
            }
        }
    }
}

struct PageHost {
    term: TermId,
    outbox: Rc<Outbox>,
    edits: Rc<RefCell<PendingEdits>>,
}

impl Host for PageHost {
    fn edit(&self, name: &str, text: &str) -> LocalBoxFuture<'static, Option<String>> {
        let (sender, receiver) = oneshot::channel();
        let mut edits = self.edits.borrow_mut();
        edits.last_id += 1;
        let effect = edits.last_id;
        edits.waiting.insert(effect, (self.term, sender));
        self.outbox.push(Event::Edit {
            effect,
            term: self.term,
            name: name.to_owned(),
            text: text.to_owned(),
        });
        Box::pin(async move { receiver.await.ok().flatten() })
    }
    fn has_editor(&self) -> bool {
        true
    }
    fn clear(&self) {
        self.outbox.push(Event::Clear { term: self.term });
    }
    fn set_echo(&self, on: bool) {
        self.outbox.push(Event::Echo { term: self.term, on });
    }
}
