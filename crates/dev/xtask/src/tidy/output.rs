//! Keeps the `etcdscope` command from printing or creating a file except through the functions that make that safe.
//!
//! Clippy's disallowed methods would apply to the whole workspace, and modules that use the wall clock allow them.

use super::{File, Report};

const SOURCES: [&str; 2] = ["crates/bin/cli/src/", "crates/bin/relay/src/"];

/// Calls, the ends of the paths that may have them, and what to use elsewhere.
const RULES: [(&[&str], &[&str], &str); 2] = [
    (
        &["print!(", "println!(", "dbg!(", "stdout()", "stderr()"],
        &["cli/src/output.rs", "cli/src/progress.rs", "cli/src/run/line_editor.rs"],
        "print through the module `output`, which escapes control characters",
    ),
    (
        &["fs::write", "fs::copy", "File::create", "File::options", "OpenOptions"],
        &["relay/src/private_file.rs"],
        "create the file with `private_file::open`, so that only its owner can read it",
    ),
];

pub fn check(files: &[File], report: &mut Report) {
    for file in files.iter().filter(|file| SOURCES.iter().any(|dir| file.name.starts_with(dir))) {
        for (calls, _, advice) in
            RULES.iter().filter(|rule| !rule.1.iter().any(|end| file.name.ends_with(end)))
        {
            for (index, line) in file.text.lines().take_while(|line| *line != "mod tests {").enumerate() {
                let line = line.replace("().is_terminal()", "").replace(".use_stderr()", "");
                if calls.iter().any(|call| line.contains(call)) {
                    report.error(&file.name, index + 1, advice);
                }
            }
        }
    }
}

#[test]
fn only_the_safe_functions_print_and_create_files() {
    let text =
        "eprintln!(\"a\");\nif stdout().is_terminal() {}\nstd::fs::write(a, b);\nmod tests {\ndbg!(a);";
    let files = ["cli/src/a.rs", "cli/src/output.rs", "cli/tests/a.rs"]
        .map(|name| File { name: format!("crates/bin/{name}"), text: text.into() });
    let mut report = Report::default();
    check(&files, &mut report);
    let places: Vec<_> = report.errors.iter().filter_map(|error| error.split(": ").next()).collect();
    assert_eq!(places, ["a.rs:1", "a.rs:3", "output.rs:3"].map(|at| format!("crates/bin/cli/src/{at}")));
}
