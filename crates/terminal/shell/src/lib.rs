//! A bash-compatible shell that runs on the simulator. Other crates supply its programs as [`Commands`].
//!
//! ```text
//!   text ─ parse ─▶ ast ─ exec ─▶ expand words ─▶ builtin │ function │ Command(Cmd) ─▶ exit status
//! ```
//! A program is an async function from a [`Cmd`] (arguments, environment, streams, parent shell) to an exit
//! status. The commands of a pipeline run concurrently, and Ctrl-C drops their futures.
//!
//! The shell and most of its tools are our own because the engine is deterministic and has no imports. The Rust shells
//! and tools that we assessed need the wall clock, the host's randomness or its files, or have an incompatible licence.
//!
//! Not modelled here: stopped jobs (Ctrl-Z, `bg`) and `coproc`. `<(…)` completes before its reader starts.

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
/// Virtual time charged per slice of work, such as a loop iteration, so that timeouts and Ctrl-C can
/// interrupt commands that never block.
pub const TURN: sim::Duration = sim::Duration::from_micros(10);

pub use cmd::{Cmd, CommandFn, CommandResult, Commands, Host, NoHost, command_line};
pub use exec::{Daemons, ProcessInfo, Shell, program_path, quoted, set_daemons};
pub use fs::{Fs, FsError, Stat};
pub use io::{Exit, Input, Io, Output, PIPE_BYTES, pipe};
pub use parse::{ParseError, parse, parse_typed};
pub use session::{Session, SessionEvent};
pub use signal::Signals;
