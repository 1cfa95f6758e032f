//! The prompt of `etcdscope run`: a shell on the user's terminal, in a cluster that follows the wall clock.
//!
//! A line is read only when the shell or its command waits for one. In between, the terminal is in its usual mode: it
//! keeps what is typed ahead, and turns Ctrl-C into a signal.

#![expect(clippy::disallowed_methods, reason = "virtual time follows the wall clock here")]

use super::file_hints::FileHints;
use super::line_editor::{Event, LineEditor, Reader, Typed};
use crate::output::{print_raw, report};
use cluster::World;
use shell::{Host, Session, SessionEvent};
use std::cell::Cell;
use std::collections::VecDeque;
use std::pin::Pin;
use std::rc::Rc;
use std::sync::mpsc::{self, Receiver};
use std::time::{Duration, Instant};

/// How long the cluster runs before the keyboard gets a turn.
const SLICE: Duration = Duration::from_millis(20);
/// The most bytes of an unfinished line that are kept to be drawn again.
const MAX_LINE: usize = 256;

/// Runs the prompt until the user leaves it, and returns the shell's exit status.
pub fn run(world: &World, hints: &FileHints) -> Result<i32, String> {
    let mut prompt = Prompt::open(world, hints)?;
    let (sim, origin, at_origin) = (world.sim(), Instant::now(), world.sim().now());
    let until_next_event =
        || sim.next_event_at().map_or(Duration::MAX, |at| (at - at_origin).saturating_sub(origin.elapsed()));
    loop {
        let slice = Instant::now();
        while until_next_event().is_zero() && slice.elapsed() < SLICE {
            sim.step();
        }
        prompt.show_events();
        // The editor restores the terminal's mode only when its line ends.
        if prompt.has_exited && !prompt.is_reading {
            return Ok(prompt.status);
        }
        // A line that was entered has arrived once the events of its instant have run.
        if sim.next_event_at() != Some(sim.now()) && prompt.supply_input() {
            continue;
        }
        if let Ok(event) = prompt.editor.events.recv_timeout(until_next_event()) {
            prompt.handle(event)?;
        }
    }
}

struct Prompt<'a> {
    world: &'a World,
    hints: &'a FileHints,
    shell: Rc<Session>,
    shell_events: Receiver<SessionEvent>,
    editor: LineEditor,
    is_reading: bool,
    /// Whether what is typed for the running command is shown.
    echoes: Rc<Cell<bool>>,
    /// Pasted lines that nothing has asked for yet.
    pasted: VecDeque<String>,
    /// The output since the last line feed. It is the prompt of a command that asks a question.
    line: Vec<u8>,
    /// The shell's last prompt, and whether that continues an incomplete command.
    prompt: (String, bool),
    command: String,
    status: i32,
    has_exited: bool,
}

impl<'a> Prompt<'a> {
    fn open(world: &'a World, hints: &'a FileHints) -> Result<Prompt<'a>, String> {
        let editor = LineEditor::start().map_err(|e| format!("the terminal: {e}"))?;
        let (sender, shell_events) = mpsc::channel();
        let echoes = Rc::new(Cell::new(true));
        let screen = Rc::new(Screen { output: sender.clone(), echoes: echoes.clone() });
        let shell = world.terminal(None, screen, move |event| drop(sender.send(event)));
        let example = if world.config().kube { "kubectl get nodes" } else { "etcdctl put greeting hello" };
        report(&format!(
            "this shell is in a simulated cluster. Try: {example}\n\
             Ctrl-C ends a command. Ctrl-D leaves, and discards the cluster."
        ));
        if !world.ready() {
            let reason =
                world.static_pods().find_map(|pod| Some(format!(": {}: {}", pod.name(), pod.error()?)));
            report(&format!("warning: the cluster did not become ready{}", reason.unwrap_or_default()));
        }
        shell.prompt();
        Ok(Prompt {
            world,
            hints,
            shell,
            shell_events,
            editor,
            is_reading: false,
            echoes,
            pasted: VecDeque::new(),
            line: Vec::new(),
            prompt: Default::default(),
            command: String::new(),
            status: 0,
            has_exited: false,
        })
    }

    fn show_events(&mut self) {
        while let Ok(event) = self.shell_events.try_recv() {
            match event {
                SessionEvent::Output(data) => self.write(&data),
                SessionEvent::Busy(command, _) => self.command = command,
                SessionEvent::Stdin(_) => {}
                SessionEvent::Ended(status, _) => {
                    self.status = status;
                    self.end_line();
                    self.hints.report(&self.command);
                }
                SessionEvent::Prompt { prompt, more } => {
                    // A command such as `read -t 1` has ended without its line, which now goes to the shell.
                    if self.is_reading {
                        print_raw(prompt.as_bytes());
                    }
                    self.prompt = (prompt, more);
                }
                SessionEvent::Exit(_) => self.has_exited = true,
            }
        }
    }

    fn write(&mut self, data: &[u8]) {
        print_raw(data);
        let rest = data.rsplit(|byte| *byte == b'\n').next().unwrap_or_default();
        if rest.len() < data.len() {
            self.line.clear();
        }
        self.line.extend(rest.iter().take(MAX_LINE.saturating_sub(self.line.len())));
        if data == CLEAR {
            self.line.clear();
        }
    }

    /// Ends an unfinished line of output, which the editor would erase.
    fn end_line(&mut self) {
        if !self.line.is_empty() {
            self.write(b"\n");
        }
    }

    /// If a line is awaited, enters a pasted one or starts to read one. Returns whether it has entered one.
    fn supply_input(&mut self) -> bool {
        if self.is_reading || self.shell.busy() && !self.shell.awaits_input() {
            return false;
        }
        if let Some(line) = self.pasted.pop_front() {
            self.shell.line(&line);
            return true;
        }
        if !self.shell.busy() || self.line.len() >= MAX_LINE {
            self.end_line();
        }
        if self.shell.busy() {
            let reader = if self.echoes.get() { Reader::Command } else { Reader::Hidden };
            self.editor.read(String::from_utf8_lossy(&self.line).into_owned(), reader);
        } else {
            self.editor.read(self.prompt.0.clone(), Reader::Shell);
        }
        self.is_reading = true;
        false
    }

    fn handle(&mut self, event: Event) -> Result<(), String> {
        match event {
            Event::Complete { line, cursor, reply } => {
                let (start, list) = session::complete(self.world, self.shell.shell().cwd(), &line, cursor);
                let _ = reply.send((start, list.into_iter().map(|suggestion| suggestion.text).collect()));
            }
            Event::Signal { handled } => {
                let _ = handled.send(());
                if self.shell.busy() {
                    self.write(b"\n");
                    self.interrupt();
                }
            }
            Event::Read(typed) => {
                self.is_reading = false;
                self.line.clear();
                match typed {
                    Typed::Text(text) => {
                        let text = text.strip_suffix('\n').unwrap_or(&text);
                        self.pasted.extend(text.split('\n').map(str::to_owned));
                    }
                    Typed::End if self.shell.busy() => self.shell.end_of_input(),
                    Typed::End if !self.prompt.1 => self.has_exited = true,
                    Typed::End => {
                        report("the incomplete command was discarded");
                        self.interrupt();
                    }
                    Typed::Interrupt => self.interrupt(),
                    Typed::Failed(error) => return Err(format!("the terminal: {error}")),
                }
            }
        }
        Ok(())
    }

    fn interrupt(&mut self) {
        self.pasted.clear();
        self.shell.interrupt();
        // Its first event echoes the key, which the real terminal has done already.
        let _ = self.shell_events.try_recv();
    }
}

/// Moves the cursor to the top, and erases the screen.
const CLEAR: &[u8] = b"\x1b[H\x1b[2J";

/// A terminal that can be cleared, and has no editor.
struct Screen {
    output: mpsc::Sender<SessionEvent>,
    echoes: Rc<Cell<bool>>,
}

impl Host for Screen {
    fn edit(&self, _: &str, _: &str) -> Pin<Box<dyn Future<Output = Option<String>>>> {
        Box::pin(async { None })
    }

    fn has_editor(&self) -> bool {
        false
    }

    fn clear(&self) {
        let _ = self.output.send(SessionEvent::Output(CLEAR.into()));
    }

    fn set_echo(&self, on: bool) {
        self.echoes.set(on);
    }
}
