//! The terminal: a POSIX-like line language, its tools, `kubectl` and `etcdctl`, all inside the simulated world.
//!
//! ```text
//!   text ─ parse ─▶ ast ─ exec ─▶ expand words ─▶ builtin │ function │ Command(Cmd) ─▶ exit status
//! ```
//! A command is an async function from a [`Cmd`] (arguments, environment, streams, the shell it was started from) to an
//! exit status. Commands of a pipeline run side by side on the world's executor, and Ctrl-C is dropping their future.
//!
//! Not modelled here: stopped jobs (Ctrl-Z, `bg`); `coproc`; `<(…)` runs to its end before
//! the command that reads it begins.

#![warn(missing_docs)]

mod arith;
mod ast;
mod builtins;
pub mod cformat;
mod cmd;
mod condition;
mod exec;
mod expand;
mod fs;
mod io;
mod parse;
pub mod pattern;
pub mod printf;
pub mod regexp;
mod session;
pub mod signal;
mod state;
pub mod strftime;

pub use builtins::NAMES as BUILTINS;
/// Virtual time that a turn of work takes: a turn of a loop, a thousand lines of a filter, a few dozen chunks written. So
/// deadlines and Ctrl-C reach what never waits for anything.
pub const TURN: sim::Duration = sim::Duration::from_micros(10);

pub use cmd::{Cmd, CommandFn, CommandResult, Commands, Host, NoHost};
pub use exec::{ProcessInfo, Shell, program_path};
pub use fs::{Fs, FsError, Stat};
pub use io::{Exit, Input, Io, Output, PIPE_BYTES, pipe};
pub use parse::{ParseError, parse};
pub use session::{Session, SessionEvent};
pub use signal::Signals;
