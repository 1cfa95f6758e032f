//! Turns output, files and edits into snippets that fit on a slide.

use protocol::slides::{COLUMNS, Emphasis, Snippet, Source};
use session::CommandRecord;

/// The most lines of a snippet.
const MAX_LINES: usize = 200;
/// How many characters before a mark are kept in a line that is cut.
const LEAD_IN: usize = 24;
/// The number of lines that are shown around an edit, or around the line that a step points at.
const CONTEXT: usize = 5;
const ELLIPSIS: &str = "…";

/// Returns a line as a terminal shows it, which is without control characters, and cut to the width of a slide.
fn line(emphasis: Emphasis, text: &str) -> (Emphasis, String) {
    let mut shown = text.chars().filter(|c| *c == '\t' || !c.is_control());
    let start: String = shown.by_ref().take(COLUMNS - 1).collect();
    (emphasis, if shown.next().is_some() { start + ELLIPSIS } else { start })
}

/// Returns a marked line. If the mark would be cut off, the line's start is left out instead.
fn marked_line(text: &str, mark: &str) -> (Emphasis, String) {
    let before = text.split(mark).next().unwrap_or_default().chars().count();
    if before + mark.chars().count() < COLUMNS {
        return line(Emphasis::Marked, text);
    }
    let rest: String = text.chars().skip(before.saturating_sub(LEAD_IN)).collect();
    line(Emphasis::Marked, &format!("{ELLIPSIS}{rest}"))
}

/// Keeps the lines in a range, and marks where others are left out.
fn excerpt(lines: Vec<(Emphasis, String)>, from: usize, to: usize) -> Vec<(Emphasis, String)> {
    let (to, gap) = (to.min(from + MAX_LINES), || line(Emphasis::None, ELLIPSIS));
    let (before, after) = ((from > 0).then(gap), (to < lines.len()).then(gap));
    before.into_iter().chain(lines.into_iter().take(to).skip(from)).chain(after).collect()
}

/// Returns a command with its output. The last line that contains `mark` is marked.
pub fn output(command: &CommandRecord, mark: Option<&str>) -> Snippet {
    let text = String::from_utf8_lossy(&command.output);
    let mut lines: Vec<_> = text.trim_end().lines().map(|text| line(Emphasis::None, text)).collect();
    let marked = mark.and_then(|mark| {
        let found = text.trim_end().lines().enumerate().filter(|(_, line)| line.contains(mark)).last();
        found.map(|(index, text)| (index, marked_line(text, mark)))
    });
    let from = marked.map_or(0, |(index, marked)| {
        lines[index] = marked;
        index.saturating_sub(MAX_LINES - CONTEXT)
    });
    let source = if command.status.is_some() { Source::Command } else { Source::Running };
    Snippet { source: source(command.line.clone()), lines: excerpt(lines, from, usize::MAX) }
}

/// Returns a file, or the part of it around the line with this number, counted from 1.
pub fn file(path: &str, text: &str, number: Option<usize>) -> Snippet {
    let emphasis = |index: usize| if Some(index + 1) == number { Emphasis::Marked } else { Emphasis::None };
    let lines = text.lines().enumerate().map(|(index, text)| line(emphasis(index), text)).collect();
    let (from, to) = number.map_or((0, usize::MAX), |n| (n.saturating_sub(CONTEXT + 1), n + CONTEXT));
    Snippet { source: Source::File(path.to_owned()), lines: excerpt(lines, from, to) }
}

/// Returns the edit of a file: the lines from its first change to its last, and a few around them.
pub fn edit(path: &str, old: &str, new: &str) -> Snippet {
    let (old, new): (Vec<&str>, Vec<&str>) = (old.lines().collect(), new.lines().collect());
    let start = old.iter().zip(&new).take_while(|(a, b)| a == b).count();
    let end = old[start..].iter().rev().zip(new[start..].iter().rev()).take_while(|(a, b)| a == b).count();
    let (removed, added) = (&old[start..old.len() - end], &new[start..new.len() - end]);
    let parts = [
        (Emphasis::None, &new[..start]),
        (Emphasis::Removed, removed),
        (Emphasis::Added, added),
        (Emphasis::None, &new[new.len() - end..]),
    ];
    let lines =
        parts.iter().flat_map(|(emphasis, part)| part.iter().map(|text| line(*emphasis, text))).collect();
    let to = start + removed.len() + added.len() + CONTEXT;
    Snippet {
        source: Source::File(path.to_owned()),
        lines: excerpt(lines, start.saturating_sub(CONTEXT), to),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_line_is_cut_so_that_its_mark_stays() {
        let text = format!("{}needle{}", "a".repeat(200), "b".repeat(200));
        let (_, shown) = marked_line(&text, "needle");
        assert_eq!(shown, format!("…{}needle{}…", "a".repeat(24), "b".repeat(80)));
    }

    #[test]
    fn an_edit_shows_its_change_between_a_few_lines() {
        let old = "1\n2\n3\n4\n5\n6\nred\n8\n";
        let sign = |(emphasis, text): (Emphasis, String)| match emphasis {
            Emphasis::Added => format!("+{text}"),
            Emphasis::Removed => format!("-{text}"),
            _ => text,
        };
        let lines: Vec<_> = edit("a", old, &old.replace("red", "blue")).lines.into_iter().map(sign).collect();
        assert_eq!(lines.join(" "), "… 2 3 4 5 6 -red +blue 8");
    }
}
