//! Checks for oversized source files.

use super::{File, Report};

/// Limits a Rust or TypeScript file to 900 lines, with a warning above 600.
pub fn check(files: &[File], report: &mut Report) {
    for file in files.iter().filter(|f| f.name.ends_with(".rs") || f.name.ends_with(".ts")) {
        let lines = file.text.lines().count();
        if lines > 900 {
            report.error(&file.name, lines, format!("{lines} lines; the limit is 900"));
        } else if lines > 600 {
            report.warn(&file.name, lines, format!("{lines} lines; consider splitting the file"));
        }
    }
}

#[test]
fn limits_code_but_not_data() {
    let files = [("a.rs", 901), ("b.ts", 901), ("c.ts", 900), ("d.tsv", 901)]
        .map(|(name, lines)| File { name: name.into(), text: "\n".repeat(lines) });
    let mut report = Report::default();
    check(&files, &mut report);
    assert_eq!(
        report.errors,
        ["a.rs:901: 901 lines; the limit is 900", "b.ts:901: 901 lines; the limit is 900"]
    );
}
