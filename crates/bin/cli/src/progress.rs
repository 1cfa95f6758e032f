//! The line that shows the progress of a long run. It exists only if standard error is a terminal.

#![expect(clippy::disallowed_methods, reason = "a person waits in real time")]

use std::io::{IsTerminal, Write, stderr};
use std::sync::{LazyLock, Mutex, MutexGuard};
use std::time::{Duration, Instant};

/// The line is drawn when nothing has been written for this long.
const INTERVAL: Duration = Duration::from_millis(500);

struct Line {
    /// The number of columns that are drawn.
    width: usize,
    last_write: Instant,
    /// Whether standard output has an unfinished line, which drawing would overwrite.
    is_taken: bool,
}

impl Line {
    /// Overwrites the line with ASCII text. Spaces erase the rest, so that it needs no escape sequences.
    fn draw(&mut self, text: &str) {
        let width = std::mem::replace(&mut self.width, text.len());
        if width + text.len() > 0 {
            let _ = write!(stderr(), "\r{text:width$}\r{text}"); // The terminal may have been closed.
        }
        self.last_write = Instant::now();
    }
}

fn line() -> Option<MutexGuard<'static, Line>> {
    static LINE: LazyLock<Option<Mutex<Line>>> = LazyLock::new(|| {
        let line = Line { width: 0, last_write: Instant::now(), is_taken: false };
        stderr().is_terminal().then(|| Mutex::new(line))
    });
    LINE.as_ref()?.lock().ok()
}

/// Shows the text if an update is due. This is cheap enough to call after every event.
pub fn show(text: impl FnOnce() -> String) {
    if let Some(mut line) = line().filter(|line| !line.is_taken && line.last_write.elapsed() >= INTERVAL) {
        line.draw(&text());
    }
}

/// Shows the text at once, before work that does not report its progress.
pub fn show_now(text: &str) {
    if let Some(mut line) = line() {
        line.draw(text);
    }
}

/// Erases the line.
pub fn clear() {
    show_now("");
}

/// Makes room for data that is about to be written to standard output.
pub fn before_output(data: &[u8]) {
    if let Some((mut line, last)) = line().zip(data.last()) {
        line.draw("");
        line.is_taken = *last != b'\n';
    }
}
