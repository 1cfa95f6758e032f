//! Checks for tests that `cargo xtask test` would never run.

use serde_json::Value;

use super::{File, Report};

/// The members that are built on their own, and so are not default members.
const BUILT_SEPARATELY: [&str; 2] = ["web", "crates/dev/xtask"];

/// Reports each crate that `cargo test` skips, and each test in the `src` of a crate whose unit tests are disabled.
pub fn check(metadata: &Value, files: &[File], report: &mut Report) {
    let root = metadata["workspace_root"].as_str().unwrap_or_default();
    for package in items(&metadata["packages"]) {
        let path = package["manifest_path"].as_str().unwrap_or_default();
        let manifest = path.trim_start_matches(root).replace('\\', "/");
        let manifest = manifest.trim_start_matches('/');
        let directory = manifest.trim_end_matches("/Cargo.toml");
        let is_default = items(&metadata["workspace_default_members"]).any(|id| *id == package["id"]);
        if !is_default && !BUILT_SEPARATELY.contains(&directory) {
            report.error(manifest, 1, "this crate's tests never run; add it to `default-members`");
        }
        if items(&package["targets"]).any(runs_unit_tests) {
            continue;
        }
        let src = format!("{directory}/src/");
        for file in files.iter().filter(|file| file.name.starts_with(&src)) {
            for (number, _) in (1..).zip(file.text.lines()).filter(|(_, line)| is_test_attribute(line)) {
                report.error(&file.name, number, "this test never runs: its crate sets `test = false`");
            }
        }
    }
}

fn items(array: &Value) -> impl Iterator<Item = &Value> {
    array.as_array().into_iter().flatten()
}

/// Returns whether the target is a library or a program that is compiled with its tests.
fn runs_unit_tests(target: &Value) -> bool {
    target["test"] == true && !matches!(target["kind"][0].as_str(), Some("test" | "bench" | "example"))
}

/// Matches `#[test]`, and a library's attribute of that name, such as `#[tokio::test]`.
fn is_test_attribute(line: &str) -> bool {
    let path = line.trim().strip_prefix("#[").and_then(|rest| rest.split([']', '(']).next());
    path.is_some_and(|path| path == "test" || path.ends_with("::test"))
}

#[test]
fn a_test_is_reported_only_where_it_never_runs() {
    let package = |directory: &str, test: bool| {
        let targets = serde_json::json!([{"kind": ["lib"], "test": test}, {"kind": ["test"], "test": true}]);
        let manifest = format!("/repo/{directory}/Cargo.toml");
        serde_json::json!({"id": directory, "manifest_path": manifest, "targets": targets})
    };
    let metadata = serde_json::json!({
        "workspace_root": "/repo",
        "workspace_default_members": ["on", "off"],
        "packages": [package("web", false), package("on", true), package("off", false), package("new", true)],
    });
    let files = [
        ("web/src/a.rs", "mod tests {\n    #[test]"),
        ("on/src/a.rs", "#[test]"),
        ("off/src/a.rs", "#[tokio::test(start_paused = true)]"),
        ("off/tests/all/a.rs", "#[test]"),
    ];
    let mut report = Report::default();
    check(&metadata, &files.map(|(name, text)| File { name: name.into(), text: text.into() }), &mut report);
    assert_eq!(
        report.errors,
        [
            "web/src/a.rs:2: this test never runs: its crate sets `test = false`",
            "off/src/a.rs:1: this test never runs: its crate sets `test = false`",
            "new/Cargo.toml:1: this crate's tests never run; add it to `default-members`",
        ]
    );
}
