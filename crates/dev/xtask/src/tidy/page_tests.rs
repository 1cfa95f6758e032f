//! Checks that `web` has no tests. It is compiled only for the browser, so they would never run.

use super::{File, Report};

/// Reports each `#[test]` in the page's source.
pub fn check(files: &[File], report: &mut Report) {
    for file in files.iter().filter(|f| f.name.starts_with("web/src/")) {
        for (number, _) in (1..).zip(file.text.lines()).filter(|(_, line)| line.trim() == "#[test]") {
            report.error(&file.name, number, "this test never runs; move it and its code to page-state");
        }
    }
}

#[test]
fn a_test_is_reported_only_in_the_page() {
    let files = ["web/src/a.rs", "crates/app/page-state/src/a.rs"]
        .map(|name| File { name: name.into(), text: "mod tests {\n    #[test]".into() });
    let mut report = Report::default();
    check(&files, &mut report);
    assert_eq!(report.errors, ["web/src/a.rs:2: this test never runs; move it and its code to page-state"]);
}
