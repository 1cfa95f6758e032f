//! Indented, tab-aligned output for describers (upstream: `describe.PrefixWriter`).

use apimachinery::json::Json;
use gocompat::tabwriter::TabWriter;
use std::fmt::Display;

#[derive(Debug, Default)]
pub(crate) struct PrefixWriter {
    text: String,
    /// Indentation levels added to every write.
    pub(crate) indent: usize,
}

/// Writes formatted text at an indentation level.
macro_rules! put {
    ($sheet:expr, $level:expr, $($text:tt)*) => { $sheet.write($level, &format!($($text)*)) };
}
pub(crate) use put;

impl PrefixWriter {
    /// Appends text, indented by two spaces per level, escaping terminal control characters.
    pub(crate) fn write(&mut self, level: usize, text: &str) {
        for _ in 0..level + self.indent {
            self.text.push_str("  ");
        }
        self.text.push_str(&text.replace('\x1b', "^[").replace('\r', "\\r"));
    }

    /// Writes `Title:  value`.
    pub(crate) fn row(&mut self, level: usize, title: &str, value: impl Display) {
        put!(self, level, "{title}:\t{value}\n");
    }

    /// Writes a row if there is a value.
    pub(crate) fn some(&mut self, level: usize, title: &str, value: Option<impl Display>) {
        if let Some(v) = value {
            self.row(level, title, v);
        }
    }

    pub(crate) fn line(&mut self, text: &str) {
        put!(self, 0, "{text}\n");
    }

    /// Writes a title and one aligned line per item.
    pub(crate) fn list(&mut self, title: &str, lines: &[String]) {
        put!(self, 0, "{title}:\t");
        if lines.is_empty() {
            self.line("<none>");
        }
        for (i, l) in lines.iter().enumerate() {
            if i != 0 {
                self.write(0, "");
                self.write(0, "\t");
            }
            put!(self, 0, "{l}\n");
        }
    }

    /// Writes one `key=value` line per label.
    pub(crate) fn labels(&mut self, title: &str, labels: Option<&Json>) {
        self.list(title, &pairs(labels));
    }

    /// Returns the text with tabs unexpanded.
    pub(crate) fn plain(self) -> String {
        self.text
    }

    /// Returns the aligned text.
    pub(crate) fn finish(self) -> String {
        TabWriter::new(2, ' ').format_text(&self.text)
    }
}

/// Formats each map entry as `key=value`.
pub(crate) fn pairs(map: Option<&Json>) -> Vec<String> {
    let all = map.and_then(Json::as_obj).into_iter().flatten();
    all.map(|(k, v)| format!("{k}={}", v.as_str().unwrap_or_default())).collect()
}
