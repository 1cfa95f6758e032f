//! Everything that the program prints, and the files that describe a run's requests and revisions.
//!
//! Names and errors come from other people's files, and must not control the terminal. All text therefore passes
//! through `write_text`; only [`print_raw`] does not. `cargo xtask tidy` rejects any other way to print.

use crate::progress;
use cluster::World;
use protocol::text::{is_directional, printable};
use relay::private_file::{self, Existing};
use std::io::{self, ErrorKind, IsTerminal, Write};

#[derive(clap::Args)]
pub struct Reports {
    /// Write the trace of every request, in the OTLP file format
    #[arg(long, value_name = "FILE", allow_hyphen_values = true)]
    pub trace: Option<String>,
    /// Write the outcome and phases of each request of a command or program, as one JSON object per line
    #[arg(long, value_name = "FILE", allow_hyphen_values = true)]
    explain: Option<String>,
    /// Write the writer and the causes of every revision, as one JSON object per changed key
    #[arg(long, value_name = "FILE", allow_hyphen_values = true)]
    changes: Option<String>,
}

impl Reports {
    /// Returns whether any file is requested. Fails if two have the same name.
    pub fn are_requested(&self) -> Result<bool, String> {
        let files = [("--changes", &self.changes), ("--explain", &self.explain), ("--trace", &self.trace)];
        for (i, (flag, file)) in files.iter().enumerate().filter(|(_, (_, file))| file.is_some()) {
            if let Some((other, _)) = files[i + 1..].iter().find(|(_, other)| other == file) {
                return Err(format!("{flag} and {other} need different files"));
            }
        }
        Ok(files.iter().any(|(_, file)| file.is_some()))
    }

    /// Reports whether one of the requested files is the existing file `path`.
    pub fn would_replace(&self, path: &str) -> bool {
        let real = |path: &str| std::fs::canonicalize(path).ok();
        [&self.changes, &self.explain, &self.trace]
            .into_iter()
            .flatten()
            .any(|file| real(file).is_some_and(|file| Some(file) == real(path)))
    }

    /// Fails if a requested file cannot be written. Creates those that are missing.
    pub fn check_writable(&self) -> Result<(), String> {
        [&self.changes, &self.explain, &self.trace].into_iter().flatten().try_for_each(|f| {
            private_file::open(f.as_ref(), Existing::Keep).map(drop).map_err(|e| format!("{f}: {e}"))
        })
    }

    /// Writes the requested files. That can advance the cluster.
    pub fn write(&self, world: &World) -> Result<(), String> {
        let write = |file: &Option<String>, text: fn(&World) -> String| {
            file.iter().try_for_each(|path| write_file(path, &text(world)))
        };
        write(&self.trace, |world| session::traces_data(world.sim()))?;
        write(&self.changes, crate::changes::lines)?;
        write(&self.explain, crate::explain::lines)
    }
}

/// Writes text in which only tabs and line ends are left as control characters. The others become escapes such as
/// `\u009b`, so JSON keeps its meaning. YAML has none outside its own escapes, but can have directional characters, so
/// those are escaped only for a terminal.
fn write_text(mut out: impl Write + IsTerminal, text: &str) -> io::Result<()> {
    let (mut safe, is_terminal) = (String::with_capacity(text.len()), out.is_terminal());
    for (at, c) in text.char_indices() {
        let is_layout = matches!(c, '\t' | '\n') || c == '\r' && text[at..].starts_with("\r\n");
        if c.is_control() && !is_layout || is_terminal && is_directional(c) {
            safe += &format!("\\u{:04x}", u32::from(c));
        } else {
            safe.push(c);
        }
    }
    out.write_all(safe.as_bytes())?;
    out.flush()
}

/// Writes text to standard output. It cannot tell a line break in a name from one of the layout, so a table passes its
/// cells through [`printable`].
///
/// # Errors
/// The write fails, for another reason than a closed pipe.
pub fn print(text: &str) -> Result<(), String> {
    progress::before_output(text.as_bytes());
    unless_closed(write_text(io::stdout(), text))
}

/// Writes the output of a simulated terminal to standard output, unchanged and at once. Ignores any error.
pub fn print_raw(data: &[u8]) {
    let _ = try_print_raw(data);
}

/// Like [`print_raw`], but fails as [`print()`] does.
pub fn try_print_raw(data: &[u8]) -> Result<(), String> {
    progress::before_output(data);
    let mut out = io::stdout();
    unless_closed(out.write_all(data).and_then(|()| out.flush()))
}

fn unless_closed(written: io::Result<()>) -> Result<(), String> {
    match written {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(error.to_string()),
        _ => Ok(()),
    }
}

/// Writes text to standard error, and ignores a closed pipe.
pub fn print_error(text: &str) {
    progress::clear();
    let _ = write_text(io::stderr(), text);
}

/// Writes a message to standard error after the program's name.
pub fn report(text: &str) {
    print_error(&message("etcdscope", text));
}

/// Formats `SUBJECT: TEXT` and a line feed. Further lines are indented, so that none can pass for another message.
pub fn message(subject: &str, text: &str) -> String {
    let lines: Vec<String> = text.split('\n').map(printable).collect();
    format!("{}: {}\n", printable(subject), lines.join("\n  "))
}

/// Writes text to a file that the user has named, for only that user to read. It can be a terminal.
pub fn write_file(path: &str, text: &str) -> Result<(), String> {
    let file = private_file::open(path.as_ref(), Existing::Truncate);
    file.and_then(|file| write_text(file, text)).map_err(|e| format!("{path}: {e}"))
}
