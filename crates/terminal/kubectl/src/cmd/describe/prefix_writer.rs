//! Indented, tab-aligned output for describers (upstream: `describe.PrefixWriter`).

use apimachinery::json::Json;
use std::fmt::Display;

#[derive(Debug, Default)]
pub(crate) struct PrefixWriter {
    text: String,
    /// Levels that every write is indented by.
    pub(crate) indent: usize,
}

/// Writes a formatted text at a level.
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

    /// `Title:  value`
    pub(crate) fn row(&mut self, level: usize, title: &str, value: impl Display) {
        put!(self, level, "{title}:\t{value}\n");
    }

    /// Writes a row if there is a value.
    pub(crate) fn some(&mut self, level: usize, title: &str, value: Option<impl Display>) {
        if let Some(v) = value {
            self.row(level, title, v);
        }
    }

    /// Ends a line.
    pub(crate) fn line(&mut self, text: &str) {
        put!(self, 0, "{text}\n");
    }

    /// A title, then one line for each text, aligned below the first.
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

    /// `a=b` for each label, one a line.
    pub(crate) fn labels(&mut self, title: &str, labels: Option<&Json>) {
        self.list(title, &pairs(labels));
    }

    /// Returns the text with tabs unexpanded.
    pub(crate) fn plain(self) -> String {
        self.text
    }

    /// Returns the aligned text.
    pub(crate) fn finish(self) -> String {
        tabbed(&self.text)
    }
}

/// `a=b` of every entry of a map.
pub(crate) fn pairs(map: Option<&Json>) -> Vec<String> {
    let all = map.and_then(Json::as_obj).into_iter().flatten();
    all.map(|(k, v)| format!("{k}={}", v.as_str().unwrap_or_default())).collect()
}

/// Aligns cells ended by tabs: a column is as wide as its widest cell in consecutive lines that have it.
pub(crate) fn tabbed(text: &str) -> String {
    let breaks = |c: char| c == '\n' || c == '\x0c';
    let mut lines: Vec<(Vec<&str>, Vec<usize>)> = Vec::new();
    // The width of each block of cells, and the block that each column is in.
    let (mut widths, mut open): (Vec<usize>, Vec<usize>) = (Vec::new(), Vec::new());
    for line in text.split_inclusive(breaks) {
        let cells: Vec<&str> = line.trim_end_matches(breaks).split(['\t', '\x0b']).collect();
        let n = cells.len() - 1;
        open.truncate(n);
        while open.len() < n {
            open.push(widths.len());
            widths.push(0);
        }
        for (cell, block) in cells.iter().zip(&open) {
            widths[*block] = widths[*block].max(cell.chars().count() + 2);
        }
        lines.push((cells, open.clone()));
        if line.ends_with('\x0c') {
            open.clear();
        }
    }
    let mut out = String::new();
    for (cells, blocks) in lines {
        for (i, cell) in cells.iter().enumerate() {
            out.push_str(cell);
            if let Some(b) = blocks.get(i) {
                out.extend(core::iter::repeat_n(' ', widths[*b] - cell.chars().count()));
            }
        }
        out.push('\n');
    }
    if !text.ends_with(breaks) {
        out.pop();
    }
    out
}
