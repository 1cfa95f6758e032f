//! Reads lines from the terminal, on a thread of its own so that the cluster keeps running meanwhile.

#![expect(clippy::disallowed_methods, reason = "the threads only wait for the keyboard and for a signal")]

use crate::output::report;
use rustyline::completion::{Completer, Pair};
use rustyline::config::Configurer;
use rustyline::error::ReadlineError;
use rustyline::highlight::{CmdKind, Highlighter};
use rustyline::history::DefaultHistory;
use rustyline::{
    Cmd, ColorMode, CompletionType, ConditionalEventHandler, Context, Editor, EventContext, EventHandler,
    KeyEvent, RepeatCount,
};
use std::borrow::Cow;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::time::Duration;

/// If Ctrl-C has not been handled after this long, one event blocks the simulation, such as an endless loop in jq.
const INTERRUPT_TIMEOUT: Duration = Duration::from_secs(2);

/// What the user has done.
pub enum Event {
    /// The end of a [`LineEditor::read`].
    Read(Typed),
    /// Ctrl-C while no line is being read.
    Signal { handled: Sender<()> },
    /// Tab. The editor waits for the offset of the word before `cursor`, and its candidates. Offsets are in bytes.
    Complete { line: String, cursor: usize, reply: Sender<(usize, Vec<String>)> },
}

/// How a line has ended.
pub enum Typed {
    /// Enter. Pasted text can have several lines.
    Text(String),
    /// Ctrl-C.
    Interrupt,
    /// Ctrl-D.
    End,
    /// The terminal cannot be read.
    Failed(String),
}

/// Who gets a line.
#[derive(Clone, Copy, PartialEq)]
pub enum Reader {
    Shell,
    /// The running command. Its input is data: it has no history or completion, and pasted lines arrive at once.
    Command,
    /// The same, for input that must not be shown.
    Hidden,
}

pub struct LineEditor {
    prompts: Sender<(String, Reader)>,
    pub events: Receiver<Event>,
}

impl LineEditor {
    /// Takes over the terminal's input and Ctrl-C. The history is kept in memory only.
    pub fn start() -> Result<LineEditor, Box<dyn std::error::Error>> {
        let ((prompts, requests), (sender, events)) = (mpsc::channel::<(String, Reader)>(), mpsc::channel());
        let signals = sender.clone();
        ctrlc::set_handler(move || {
            let (handled, response) = mpsc::channel();
            let _ = signals.send(Event::Signal { handled });
            if response.recv_timeout(INTERRUPT_TIMEOUT) == Err(RecvTimeoutError::Timeout) {
                let key = if cfg!(windows) { "close the window" } else { "press Ctrl-\\" };
                report(&format!("the command does not respond. To quit and discard the cluster, {key}"));
            }
        })?;
        #[cfg(unix)]
        restore_terminal_at_signals()?;
        let mut editor = Editor::<Helper, DefaultHistory>::new()?;
        editor.set_completion_type(CompletionType::List);
        // Hiding a line is highlighting, which NO_COLOR must not turn off.
        editor.set_color_mode(ColorMode::Forced);
        editor.set_helper(Some(Helper { events: sender.clone(), hides_line: false }));
        // As in bash. The editor could not restore the terminal's mode after `fg` from this thread.
        editor.bind_sequence(KeyEvent::ctrl('Z'), Cmd::Noop);
        std::thread::spawn(move || {
            requests.iter().all(|(prompt, reader)| {
                let is_shell = reader == Reader::Shell;
                editor.helper_mut().expect("it has been set").hides_line = reader == Reader::Hidden;
                editor.set_auto_add_history(is_shell);
                editor.enable_bracketed_paste(is_shell);
                let tab = if is_shell { Cmd::Complete } else { Cmd::Insert(1, "\t".into()) };
                editor.bind_sequence(KeyEvent::from('\t'), tab);
                // Linux turns a Ctrl-D that arrives between two lines into NUL.
                for key in ['\x04', '\0'] {
                    editor.bind_sequence(
                        KeyEvent::from(key),
                        EventHandler::Conditional(Box::new(EndKey(reader))),
                    );
                }
                sender.send(Event::Read(typed(editor.readline(&prompt)))).is_ok()
            })
        });
        Ok(LineEditor { prompts, events })
    }

    /// Replaces the terminal's current line with `prompt`, and starts to read a line after it.
    pub fn read(&self, prompt: String, reader: Reader) {
        self.prompts.send((prompt, reader)).expect("the thread runs as long as the editor exists");
    }
}

/// Makes SIGTERM and SIGHUP restore the terminal's present mode before they end the program. The editor does that only
/// when its line ends.
#[cfg(unix)]
fn restore_terminal_at_signals() -> std::io::Result<()> {
    use nix::sys::termios::{SetArg, tcgetattr, tcsetattr};
    use tokio::signal::unix::{SignalKind, signal};
    let mode = tcgetattr(std::io::stdin())?;
    let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build()?;
    let listen = |kind| runtime.block_on(async { signal(kind) });
    let (mut terminate, mut hangup) = (listen(SignalKind::terminate())?, listen(SignalKind::hangup())?);
    std::thread::spawn(move || {
        let received = runtime.block_on(async {
            tokio::select! {
                _ = terminate.recv() => SignalKind::terminate(),
                _ = hangup.recv() => SignalKind::hangup(),
            }
        });
        let _ = tcsetattr(std::io::stdin(), SetArg::TCSANOW, &mode);
        // This ends bracketed paste. The lock of standard output could be held by a write that is blocked.
        let _ = nix::unistd::write(std::io::stdout(), b"\x1b[?2004l\n");
        std::process::exit(128 + received.as_raw_value());
    });
    Ok(())
}

fn typed(line: rustyline::Result<String>) -> Typed {
    match line {
        Ok(text) => Typed::Text(text),
        Err(ReadlineError::Interrupted) => Typed::Interrupt,
        Err(ReadlineError::Eof) => Typed::End,
        Err(ReadlineError::Io(error)) if error.kind() == std::io::ErrorKind::InvalidData => {
            report("the line is not UTF-8 text");
            Typed::Interrupt
        }
        Err(error) => Typed::Failed(error.to_string()),
    }
}

/// Ctrl-D. For a command, it submits an unfinished line, so a second one ends the input.
struct EndKey(Reader);

impl ConditionalEventHandler for EndKey {
    fn handle(&self, _: &rustyline::Event, _: RepeatCount, _: bool, context: &EventContext) -> Option<Cmd> {
        let command = if context.line().is_empty() { Cmd::EndOfFile } else { Cmd::AcceptLine };
        (self.0 != Reader::Shell).then_some(command)
    }
}

struct Helper {
    events: Sender<Event>,
    hides_line: bool,
}

impl Completer for Helper {
    type Candidate = Pair;

    fn complete(&self, line: &str, cursor: usize, _: &Context) -> rustyline::Result<(usize, Vec<Pair>)> {
        let (reply, response) = mpsc::channel();
        let _ = self.events.send(Event::Complete { line: line.to_owned(), cursor, reply });
        let (start, words) = response.recv().unwrap_or_default();
        let candidate = |word: String| {
            let separator = if word.ends_with(['/', '=']) { "" } else { " " };
            Pair { replacement: format!("{word}{separator}"), display: word }
        };
        Ok((start, words.into_iter().map(candidate).collect()))
    }
}

impl rustyline::hint::Hinter for Helper {
    type Hint = String;
}
impl Highlighter for Helper {
    fn highlight<'l>(&self, line: &'l str, _: usize) -> Cow<'l, str> {
        if self.hides_line { " ".repeat(line.chars().count()).into() } else { line.into() }
    }

    fn highlight_char(&self, _: &str, _: usize, _: CmdKind) -> bool {
        self.hides_line
    }
}
impl rustyline::validate::Validator for Helper {}
impl rustyline::Helper for Helper {}
