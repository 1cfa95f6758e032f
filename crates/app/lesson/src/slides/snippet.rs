//! Turns output, files and edits into snippets that fit on a slide.

use protocol::slides::{COLUMNS, Emphasis, Snippet, Source};
use session::CommandRecord;

/// The most lines of a snippet. The others are folded.
const MAX_LINES: usize = 20;
/// Up to this many lines are shown whole, even if one of them is marked.
const FEW_LINES: usize = 14;
/// The number of lines that are shown on each side of a marked line or an edit.
const CONTEXT: usize = 5;
/// The width to which a few long lines among shorter ones are cut, so that the type can be larger.
const USUAL_COLUMNS: usize = 80;
/// How many characters before a mark are kept in a line that is cut.
const LEAD_IN: usize = 24;
/// The most columns and rows of an error message.
const MESSAGE: (usize, usize) = (90, 3);
const ELLIPSIS: &str = "…";

type Lines = Vec<(Emphasis, String)>;

/// Returns a line as a terminal shows it, which is without control characters.
fn printed(text: &str) -> String {
    let mut shown = String::new();
    for c in text.chars() {
        match c {
            '\t' => shown += &" ".repeat(8 - shown.chars().count() % 8),
            _ if c.is_control() => {}
            _ => shown.push(c),
        }
    }
    shown
}

fn cut(text: &str, columns: usize) -> String {
    if text.chars().count() <= columns {
        return text.to_owned();
    }
    text.chars().take(columns - 1).collect::<String>() + ELLIPSIS
}

/// Leaves out the start of a line, if its mark would otherwise be cut off.
fn up_to_mark(text: &str, mark: &str) -> String {
    let before = text.split(mark).next().unwrap_or_default().chars().count();
    if before + mark.chars().count() < COLUMNS {
        return text.to_owned();
    }
    ELLIPSIS.chars().chain(text.chars().skip(before.saturating_sub(LEAD_IN))).collect()
}

/// Keeps the lines that stand out with a few around them, and cuts them to one width. Without any, it keeps the first
/// ones, or the last if the text `ends_badly`.
fn excerpt(source: Source, all: Lines, ends_badly: bool) -> Snippet {
    let stands_out = |(emphasis, _): &(Emphasis, String)| *emphasis != Emphasis::None;
    let (from, to) = match all.iter().position(stands_out).zip(all.iter().rposition(stands_out)) {
        Some((first, last)) if all.len() > FEW_LINES => (first.saturating_sub(CONTEXT), last + 1 + CONTEXT),
        _ if ends_badly => (all.len().saturating_sub(FEW_LINES), all.len()),
        _ => (0, MAX_LINES),
    };
    // The row that counts folded lines would take the room of a single one.
    let from = if from == 1 { 0 } else { from };
    let to = Some(to.min(from + MAX_LINES)).filter(|to| to + 1 < all.len()).unwrap_or(all.len());
    let (kept, width) = (&all[from..to], |(_, text): &(Emphasis, String)| text.chars().count());
    let long = kept.iter().filter(|line| width(line) > USUAL_COLUMNS);
    let needs_width = long.clone().any(stands_out) || 4 * long.count() > kept.len();
    let columns = if needs_width { COLUMNS } else { USUAL_COLUMNS };
    let lines = kept.iter().map(|(emphasis, text)| (*emphasis, cut(text, columns))).collect();
    Snippet { source, lines, folded: (from, all.len() - to) }
}

/// Reports whether a line contains a text. A number does not count as a part of a word, a version or an address.
fn has(line: &str, text: &str) -> bool {
    if text.parse::<u64>().is_err() {
        return line.contains(text);
    }
    let mut words = line.split(|c: char| !c.is_alphanumeric() && c != '.' && c != '-');
    words.any(|word| word.trim_end_matches('.') == text)
}

/// Returns a text in which the last line that contains `mark` is marked, with those just before it that do too.
fn marked(text: &str, mark: Option<&str>) -> Lines {
    let mut lines: Lines = text.trim_end().lines().map(|line| (Emphasis::None, printed(line))).collect();
    if let Some(mark) = mark {
        let last = lines.iter_mut().rev().skip_while(|(_, line)| !has(line, mark));
        for line in last.take_while(|(_, line)| has(line, mark)) {
            *line = (Emphasis::Marked, up_to_mark(&line.1, mark));
        }
    }
    lines
}

/// Divides an error message into rows, at its spaces. Its reason often comes last, where it would be cut off.
fn message(text: &str) -> Vec<String> {
    let mut rows = Vec::<String>::new();
    for word in text.split(' ') {
        let is_full = rows.len() == MESSAGE.1;
        match rows.last_mut() {
            Some(row) if is_full || row.chars().count() + word.chars().count() < MESSAGE.0 => {
                *row += &format!(" {word}")
            }
            _ => rows.push(word.to_owned()),
        }
    }
    rows.iter().map(|row| cut(row, MESSAGE.0)).collect()
}

/// Returns a command with its output, in which `mark` is marked.
pub fn output(command: &CommandRecord, mark: Option<&str>) -> Snippet {
    let source = if command.status.is_some() { Source::Command } else { Source::Running };
    let mut lines = marked(&String::from_utf8_lossy(&command.output), mark);
    let has_failed = command.status.is_some_and(|status| status != 0);
    if let Some((emphasis, text)) = lines.pop_if(|(_, text)| has_failed && text.chars().count() > COLUMNS) {
        lines.extend(message(&text).into_iter().map(|row| (emphasis, row)));
    }
    excerpt(source(command.line.clone()), lines, has_failed)
}

/// Returns a file. The last line that contains `mark` is marked, and so is that with the `number`, counted from 1.
pub fn file(path: &str, text: &str, mark: Option<&str>, number: Option<usize>) -> Snippet {
    let mut lines = marked(text, mark);
    if let Some((emphasis, _)) = number.and_then(|number| lines.get_mut(number.checked_sub(1)?)) {
        *emphasis = Emphasis::Marked;
    }
    excerpt(Source::File(path.to_owned()), lines, false)
}

/// Returns a file with the lines that an edit has removed and added.
pub fn edit(path: &str, old: &str, new: &str) -> Snippet {
    let (old, new): (Vec<&str>, Vec<&str>) = (old.lines().collect(), new.lines().collect());
    let (mut lines, mut next) = (Lines::new(), 0);
    let mut add = |emphasis, part: &[&str]| lines.extend(part.iter().map(|text| (emphasis, printed(text))));
    for (removed, added) in explain::diff::edits(&old, &new) {
        add(Emphasis::None, &old[next..removed.start]);
        next = removed.end;
        add(Emphasis::Removed, &old[removed]);
        add(Emphasis::Added, &new[added]);
    }
    add(Emphasis::None, &old[next..]);
    excerpt(Source::File(path.to_owned()), lines, false)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_line_is_cut_so_that_its_mark_stays() {
        let text = format!("{}needle{}", "a".repeat(200), "b".repeat(200));
        let shown = format!("…{}needle{}…", "a".repeat(24), "b".repeat(80));
        assert_eq!(file("a", &text, Some("needle"), None).lines, [(Emphasis::Marked, shown)]);
    }

    #[test]
    fn an_error_message_has_up_to_three_rows() {
        let widths = message(&["123456789"; 40].join(" ")).into_iter().map(|row| row.chars().count());
        assert_eq!(widths.collect::<Vec<_>>(), [89, 89, 90]);
    }

    #[test]
    fn neighbouring_lines_share_the_mark() {
        let lines = marked("a Pending\nb Running\nc Pending\nd Pending\ne Running", Some("Pending"));
        let is_marked: Vec<_> = lines.iter().map(|(emphasis, _)| *emphasis == Emphasis::Marked).collect();
        assert_eq!(is_marked, [false, false, true, true, false]);
    }

    #[test]
    fn a_number_is_marked_only_as_a_whole() {
        let lines = ["replicas: 3", "Revision 3.", "\"3\"", "v1.37.3", "etcd-3", "213"];
        assert_eq!(lines.map(|line| has(line, "3")), [true, true, true, false, false, false]);
    }

    #[test]
    fn a_table_keeps_its_width_and_one_long_line_does_not() {
        let width = |rest: &str| {
            let text = "a".repeat(100) + &format!("\n{rest}").repeat(9);
            file("a", &text, None, None).lines[0].1.chars().count()
        };
        assert_eq!([width(&"b".repeat(100)), width("b")], [100, 80]);
    }

    #[test]
    fn a_long_text_is_folded_around_its_mark() {
        let text: String = (1..=100).map(|n| format!("line {n}.\n")).collect();
        let folded = [None, Some("line 50."), Some("line 7."), Some("line 94.")]
            .map(|mark| file("a", &text, mark, None).folded);
        assert_eq!(folded, [(0, 80), (44, 45), (0, 88), (88, 0)]);
    }

    #[test]
    fn an_edit_shows_its_change_between_a_few_lines() {
        let old = &("0\n".repeat(9) + "1\n2\n3\n4\n5\n6\nred\n8\n");
        let sign = |(emphasis, text): (Emphasis, String)| match emphasis {
            Emphasis::Added => format!("+{text}"),
            Emphasis::Removed => format!("-{text}"),
            _ => text,
        };
        let Snippet { lines, folded, .. } = edit("a", old, &old.replace("red", "blue"));
        let lines: Vec<_> = lines.into_iter().map(sign).collect();
        assert_eq!((lines.join(" ").as_str(), folded), ("2 3 4 5 6 -red +blue 8", (10, 0)));
    }
}
