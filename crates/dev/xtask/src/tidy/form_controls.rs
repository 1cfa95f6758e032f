//! Checks that no control of the page lets the browser save its value, which can come from a real cluster.

use super::{File, Report};

/// Reports a text field outside a `TextField`, and a `<select>` whose first attribute does not turn autocompletion off.
pub fn check(files: &[File], report: &mut Report) {
    for file in files.iter().filter(|file| file.name.starts_with("web/src/")) {
        for (at, _) in file.text.match_indices('<') {
            let (before, after) = (&file.text[..at], &file.text[at + 1..]);
            let previous_tag = before.rsplit('<').next().unwrap_or_default();
            let mut words = after.split_whitespace();
            let rule = match (words.next(), words.next()) {
                (Some("input"), Some("type=\"checkbox\"" | "type=\"range\""))
                | (Some("select"), Some("autocomplete=\"off\"")) => continue,
                (Some("input" | "textarea"), _) if previous_tag.starts_with("TextField") => continue,
                (Some("input" | "textarea"), _) => "put the field in a <TextField>",
                (Some("select"), _) => "start the <select> with autocomplete=\"off\"",
                _ => continue,
            };
            report.error(&file.name, before.matches('\n').count() + 1, rule);
        }
    }
}

#[test]
fn only_checkboxes_need_nothing() {
    let text =
        "<input type=\"checkbox\" /><TextField>\n<textarea />\n<input id=\"a\" />\n<select {onchange}>"
            .into();
    let mut report = Report::default();
    check(&[File { name: "web/src/a.rs".into(), text }], &mut report);
    assert_eq!(
        report.errors,
        [
            "web/src/a.rs:3: put the field in a <TextField>",
            "web/src/a.rs:4: start the <select> with autocomplete=\"off\""
        ]
    );
}
