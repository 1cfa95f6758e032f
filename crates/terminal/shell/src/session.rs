//! An interactive terminal session: line input, prompts and interrupts.

use crate::io::{Input, Io, Output, pipe};
use crate::parse::{ParseError, parse_typed};
use crate::signal::Group;
use crate::{Commands, Fs, Host, Shell};
use bytes::Bytes;
use sim::{Command, Process, Task};
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// An event for the user interface.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SessionEvent {
    /// Standard output and standard error, in the order written.
    Output(Bytes),
    /// The shell is waiting for input.
    Prompt {
        /// The prompt text: `~ $ ` or `> `.
        prompt: String,
        /// Whether this is a continuation prompt.
        more: bool,
    },
    /// A command with this text began.
    Busy(String, Rc<Command>),
    /// This line, with its line feed, was passed to the running command.
    Stdin(String),
    /// The command exited with this status. It left this many bytes of its input unread, which the shell now reads.
    Ended(i32, usize),
    /// The shell exited.
    Exit(i32),
}

/// One terminal.
pub struct Session {
    shell: Shell,
    process: Process,
    emit: Rc<dyn Fn(SessionEvent)>,
    /// Lines of an unfinished construct.
    pending: RefCell<String>,
    /// Offset of the current here-document's body, or 0 outside one.
    before_body: Cell<usize>,
    running: RefCell<Option<(Task<()>, Output, Group)>>,
    /// Input typed between the end of a command and the next prompt.
    ahead: RefCell<String>,
    busy: Rc<Cell<bool>>,
    number: Option<u32>,
    last_command: RefCell<Option<Rc<Command>>>,
}

impl Session {
    /// Creates a session whose commands run in `process`.
    pub fn new(
        process: &Process,
        fs: &Fs,
        commands: Rc<Commands>,
        host: Rc<dyn Host>,
        emit: impl Fn(SessionEvent) + 'static,
    ) -> Session {
        let shell = Shell::new(process, fs, commands, host);
        Session {
            shell,
            process: process.clone(),
            emit: Rc::new(emit),
            pending: RefCell::default(),
            before_body: Cell::default(),
            running: RefCell::default(),
            ahead: RefCell::default(),
            busy: Rc::default(),
            number: None,
            last_command: RefCell::default(),
        }
    }

    /// Sets the [`Command::terminal`] of its commands.
    #[must_use]
    pub fn with_number(self, number: Option<u32>) -> Session {
        Session { number, ..self }
    }

    /// Returns the session's shell.
    pub fn shell(&self) -> &Shell {
        &self.shell
    }

    /// Reports whether a foreground command is running.
    pub fn busy(&self) -> bool {
        self.busy.get()
    }

    /// Reports whether the foreground command has tried to read input that has not been typed yet.
    pub fn awaits_input(&self) -> bool {
        self.running.borrow().as_ref().is_some_and(|(_, stdin, _)| stdin.is_awaited())
    }

    /// Lists the foreground command, then the background jobs.
    pub fn running(&self) -> Vec<String> {
        let front = self.shell.shared.history.borrow().last().filter(|_| self.busy()).cloned();
        front.into_iter().chain(self.shell.running_jobs().into_iter().map(|(_, text)| text)).collect()
    }

    /// Returns the lines entered so far.
    pub fn history(&self) -> Vec<String> {
        self.shell.shared.history.borrow().clone()
    }

    fn emits(&self) -> impl Fn(&[u8]) + 'static {
        let emit = self.emit.clone();
        move |d| emit(SessionEvent::Output(Bytes::copy_from_slice(d)))
    }

    /// Returns the command that was entered last.
    pub fn last_command(&self) -> Option<Rc<Command>> {
        self.last_command.borrow().clone()
    }

    fn end_command(&self, status: i32, unread: usize) {
        self.shell.state().status = status;
        self.busy.set(false);
        self.last_command().into_iter().for_each(|command| command.end.set(Some(self.process.sim().now())));
        (self.emit)(SessionEvent::Ended(status, unread));
    }

    /// Emits a prompt.
    pub fn prompt(&self) {
        let ended = self.shell.ended_jobs();
        if !ended.is_empty() {
            (self.emit)(SessionEvent::Output(ended.into()));
        }
        let more = !self.pending.borrow().is_empty();
        let cwd = self.shell.cwd();
        let short = cwd.strip_prefix("/root").map_or(cwd.clone(), |rest| format!("~{rest}"));
        let prompt = if more { "> ".to_owned() } else { format!("{short} $ ") };
        (self.emit)(SessionEvent::Prompt { prompt, more });
    }

    /// Submits a line, as a command or as input to the running one.
    pub fn line(self: &Rc<Self>, line: &str) {
        if self.busy() {
            let text = format!("{line}\n");
            (self.emit)(SessionEvent::Stdin(text.clone()));
            match self.running.borrow().as_ref().map(|r| r.1.clone()) {
                Some(stdin) => drop(self.process.spawn(async move {
                    let _ = stdin.write(text).await; // the command may have stopped reading
                })),
                None => self.ahead.borrow_mut().push_str(&text),
            }
            return;
        }
        let text = {
            let mut p = self.pending.borrow_mut();
            if p.is_empty() {
                self.before_body.set(0);
            }
            p.push_str(line);
            p.push('\n');
            // Here-documents can be long, so reparse only on a possible delimiter.
            let word = line.trim_start_matches('\t');
            let head = p.get(..self.before_body.get()).unwrap_or_default();
            if !head.is_empty() && !head.contains(word) {
                drop(p);
                return self.prompt();
            }
            p.clone()
        };
        match parse_typed(&text) {
            Err(ParseError::Incomplete("here-document")) => {
                if self.before_body.get() == 0 {
                    self.before_body.set(text.len());
                }
                return self.prompt();
            }
            Err(ParseError::Incomplete(_)) => {
                self.before_body.set(0);
                return self.prompt();
            }
            _ => {}
        }
        self.pending.borrow_mut().clear();
        if text.trim().is_empty() {
            return self.prompt();
        }
        self.shell.shared.history.borrow_mut().push(text.trim_end().to_owned());
        let command = self.process.sim().new_command_in(self.number, text.trim());
        self.last_command.replace(Some(command.clone()));
        (self.emit)(SessionEvent::Busy(text.trim().to_owned(), command.clone()));
        self.busy.set(true);
        self.shell.state().interactive = true;
        let (stdin_writer, stdin) = pipe();
        let (stdout, stderr) = (Output::terminal(self.emits()), Output::terminal(self.emits()));
        let io = Io { stdin, stdout, stderr };
        let (me, group) = (self.clone(), Group::default());
        let signals = group.clone();
        let task = self.process.spawn(async move {
            me.process.sim().set_cause(command.into());
            let shell = me.shell.in_group(&signals);
            let ended = signals.run(shell.run(&text, &io)).await;
            let (status, exited) = ended.unwrap_or((130, false));
            me.running.borrow_mut().take();
            // Input that the command did not read becomes the next commands.
            let unread = io.stdin.read_all().await;
            let ahead = String::from_utf8_lossy(&unread).into_owned() + &me.ahead.take();
            me.end_command(status, ahead.len());
            if exited {
                (me.emit)(SessionEvent::Exit(status));
                return;
            }
            me.prompt();
            let mut ahead = ahead.as_str();
            while let Some((line, rest)) = ahead.split_once('\n').filter(|_| !me.busy()) {
                me.line(line);
                ahead = rest;
            }
            // The remaining input is queued while the command runs.
            if let Some(rest) = ahead.strip_suffix('\n') {
                me.line(rest);
            }
        });
        *self.running.borrow_mut() = Some((task, stdin_writer, group));
    }

    /// Handles Ctrl-C: interrupts the command or discards an unfinished construct. A second Ctrl-C kills a
    /// command that handles signals.
    pub fn interrupt(&self) {
        if self.running.borrow().as_ref().is_some_and(|r| !r.2.signalled() && r.2.send(2)) {
            return (self.emit)(SessionEvent::Output(Bytes::from_static(b"^C")));
        }
        let running = self.running.borrow_mut().take();
        self.pending.borrow_mut().clear();
        (self.emit)(SessionEvent::Output(Bytes::from_static(b"^C\n")));
        if let Some((task, ..)) = running {
            task.abort();
            self.end_command(130, 0);
        }
        self.prompt();
    }

    /// Handles Ctrl-D: closes the running command's input.
    pub fn end_of_input(&self) {
        if let Some(r) = self.running.borrow_mut().as_mut() {
            r.1 = Output::null();
        }
    }

    /// Runs a script and returns its exit status. Output is streamed, but programs do not see a terminal.
    pub async fn script(&self, text: &str) -> i32 {
        let (stdout, stderr) = (Output::sink(self.emits()), Output::sink(self.emits()));
        self.script_with(text, Io { stdin: Input::empty(), stdout, stderr }).await
    }

    /// Runs like [`Session::script`], with these standard streams.
    pub async fn script_with(&self, text: &str, io: Io) -> i32 {
        let (status, _) = self.shell.run(text, &io).await;
        self.shell.at_exit(&io).await;
        status
    }
}
