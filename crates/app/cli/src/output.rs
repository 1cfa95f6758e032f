//! What a run writes: its terminal's output, and the files that describe its requests and revisions.

use crate::progress;
use cluster::World;
use std::io::Write;

#[derive(clap::Args)]
pub struct Reports {
    /// Write the trace of every request, in the OTLP file format
    #[arg(long, value_name = "FILE", allow_hyphen_values = true)]
    trace: Option<String>,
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
            std::fs::File::options()
                .append(true)
                .create(true)
                .open(f)
                .map(drop)
                .map_err(|e| format!("{f}: {e}"))
        })
    }

    /// Writes the requested files. That can advance the cluster.
    pub fn write(&self, world: &World) -> Result<(), String> {
        let write = |file: &Option<String>, text: fn(&World) -> String| {
            file.iter().try_for_each(|f| std::fs::write(f, text(world)).map_err(|e| format!("{f}: {e}")))
        };
        write(&self.trace, |world| session::traces_data(world.sim()))?;
        write(&self.changes, crate::changes::lines)?;
        write(&self.explain, crate::explain::lines)
    }
}

/// Writes to standard output at once, and ignores a closed pipe.
pub fn print(data: &[u8]) {
    progress::before_output(data);
    let mut out = std::io::stdout();
    let _ = out.write_all(data).and_then(|()| out.flush());
}

/// Writes a line to standard error after the program's name, and ignores a closed pipe.
pub fn report(message: &str) {
    progress::clear();
    let _ = writeln!(std::io::stderr(), "etcdscope: {message}");
}

/// Escapes control characters, because a file's contents must not control the terminal.
pub fn printable(text: &str) -> String {
    text.chars()
        .map(|c| if c.is_control() { c.escape_default().to_string() } else { c.to_string() })
        .collect()
}
