//! Limits the width of lines of code and comments. Formatters leave alone what they cannot parse or break.
//!
//! Data and tables are exempt: a line with a long string literal, which stays whole so that a message can be
//! searched for; the rows of an item under `#[rustfmt::skip]`; and Markdown tables in comments.

use super::{File, Report};

/// The widest line, in characters.
const LIMIT: usize = 120;

/// The length from which a string literal makes its line data.
const LONG_LITERAL: usize = LIMIT / 2;

pub fn check(files: &[File], report: &mut Report) {
    let is_code = |file: &&File| [".rs", ".ts", ".mjs", ".css"].iter().any(|e| file.name.ends_with(e));
    for file in files.iter().filter(is_code).filter(|file| !file.name.contains("generated")) {
        let mut open_literal = None;
        let mut in_table = false;
        for (number, line) in file.text.lines().enumerate() {
            let literal = longest_literal(line, &mut open_literal, file.name.ends_with(".rs"));
            in_table = line == "#[rustfmt::skip]" || (in_table && !line.is_empty());
            let is_markdown_row = line.trim_start().starts_with("//") && line.ends_with('|');
            let width = line.chars().count();
            if width > LIMIT && literal < LONG_LITERAL && !in_table && !is_markdown_row {
                report.error(&file.name, number + 1, format!("{width} columns; the limit is {LIMIT}"));
            }
        }
    }
}

/// Returns the length of the longest string literal, or part of one, in `line`. `closer` is the text that ends
/// the literal in progress, and carries over to the next line.
fn longest_literal(line: &str, closer: &mut Option<&'static str>, is_rust: bool) -> usize {
    // Each way to open a literal, and its closer. A character literal that holds a quote is skipped whole.
    let delimiters: &[(&str, &str)] = if is_rust {
        &[("'\"", "'"), ("'\\\"", "'"), ("r##\"", "\"##"), ("r#\"", "\"#"), ("\"", "\"")]
    } else {
        &[("\"", "\""), ("'", "'"), ("`", "`")]
    };
    let (mut rest, mut length, mut longest) = (line, 0, 0);
    while let Some(next) = rest.chars().next() {
        let mut skip = next.len_utf8();
        match *closer {
            Some(end) if rest.starts_with(end) => (*closer, skip, length) = (None, end.len(), 0),
            Some(end) => {
                if next == '\\' && end.len() == 1 {
                    skip += rest[1..].chars().next().map_or(0, char::len_utf8);
                }
                length += 1;
                longest = longest.max(length);
            }
            None if rest.starts_with("//") => break,
            None => {
                if let Some(&(start, end)) = delimiters.iter().find(|(start, _)| rest.starts_with(start)) {
                    (*closer, skip) = (Some(end), start.len());
                }
            }
        }
        rest = &rest[skip..];
    }
    // In JavaScript, only a template continues on the next line.
    closer.take_if(|end| !is_rust && *end != "`");
    longest
}

#[cfg(test)]
mod tests {
    use super::*;

    fn errors(name: &str, text: &str) -> Vec<String> {
        let mut report = Report::default();
        check(&[File { name: name.into(), text: text.replace('~', &"x".repeat(LIMIT)) }], &mut report);
        report.errors
    }

    #[test]
    fn rejects_wide_code_and_comments() {
        assert_eq!(errors("a.rs", "~\n~;"), ["a.rs:2: 121 columns; the limit is 120"]);
        for text in ["// \"~\"", "f(\"short\", ~)", "let quote = '\"';\n~;", "#[rustfmt::skip]\nrow\n\n~;"] {
            assert_eq!(errors("a.rs", text).len(), 1, "{text}");
        }
        assert_eq!(errors("a.ts", "/\"/.test(a);\n~;").len(), 1);
    }

    #[test]
    fn accepts_data_and_tables() {
        for text in ["f(\"\\\"~\")", "r#\"a\"\n~;\n\"#", "#[rustfmt::skip]\nconst A = [\n~,", "//! | ~ |"] {
            assert_eq!(errors("a.rs", text), [""; 0], "{text}");
        }
        assert_eq!(errors("a.ts", "`\n~;\n`"), [""; 0]);
        assert_eq!(errors("a.tsv", "~;"), [""; 0]);
    }
}
