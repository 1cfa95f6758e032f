//! Checks that no `:has()` in the styles slows down the whole page.
//!
//! Chromium keeps one list of the elements that any rule selects below a `:has()`. Whenever the content of some
//! `:has()` changes, as the terminal's does with each line, it restyles all of them. `span` or `:first-child` in that
//! list made typing a command take ten times as long to style.

use super::{File, Report};

/// Reports a selector that goes on after a `:has()`, and does not end in a class, an ID or a data attribute.
pub fn check(files: &[File], report: &mut Report) {
    for file in files.iter().filter(|file| file.name.ends_with(".css")) {
        for (index, line) in file.text.lines().enumerate().filter(|(_, line)| is_slow(line)) {
            report.error(&file.name, index + 1, format!("end with a class after :has(): {}", line.trim()));
        }
    }
}

fn is_slow(line: &str) -> bool {
    let (mut depth, mut last) = (0, 0);
    let selector = line.trim_end_matches([',', '{', ' ']);
    for (at, c) in selector.char_indices() {
        match c {
            '(' | '[' => depth += 1,
            ')' | ']' => depth -= 1,
            ' ' if depth == 0 => last = at,
            _ => {}
        }
    }
    let (ancestors, subject) = selector.split_at(last);
    let subject = subject.split(":not(").next().unwrap_or(subject);
    ancestors.contains(":has(") && ![".", "#", "[data-"].iter().any(|name| subject.contains(name))
}

#[test]
fn only_a_general_subject_is_slow() {
    let slow = [".a:has(.b) > span {", ".a:has(.b) > :not(.c),", ".a:has(> .b) .c :first-child {"];
    let fast = [".a:has(.b) .c {", ".a > p:has(~ .b) {", ".a:has(.b) :is(.c, .d),", ".a span {"];
    assert_eq!((slow.map(is_slow), fast.map(is_slow)), ([true; 3], [false; 4]));
}
