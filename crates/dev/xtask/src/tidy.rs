//! `cargo xtask tidy`: checks the project's conventions. Each finding names the file, the line and the rule.

mod contrast;
mod cycles;
mod file_size;
mod form_controls;
mod i18n;
mod layout;
mod line_width;
mod output;
mod references;
mod selectors;
mod string_paths;
mod unrun_tests;

use std::path::PathBuf;

use crate::sh::{self, Result, cargo, cmd, root};

/// One tracked text file.
pub struct File {
    /// Path relative to the repository root, separated by `/`.
    pub name: String,
    pub text: String,
}

/// Findings, in the order found.
#[derive(Default)]
pub struct Report {
    pub errors: Vec<String>,
    pub warnings: Vec<String>,
}

impl Report {
    fn error(&mut self, at: &str, line: usize, what: impl AsRef<str>) {
        self.errors.push(format!("{at}:{line}: {}", what.as_ref()));
    }

    fn warn(&mut self, at: &str, line: usize, what: impl AsRef<str>) {
        self.warnings.push(format!("{at}:{line}: {}", what.as_ref()));
    }
}

/// Runs every check, and fails if any reports an error.
pub fn tidy() -> Result {
    let files = tracked()?;
    let json = sh::output(&mut cargo(&["metadata", "--no-deps", "--format-version", "1"]))?;
    let metadata: serde_json::Value = serde_json::from_str(&json).map_err(|e| e.to_string())?;
    let mut report = Report::default();
    layout::check(&layout::workspace(&metadata)?, &mut report);
    cycles::check(&files, &mut report);
    file_size::check(&files, &mut report);
    string_paths::check(&files, &mut report);
    output::check(&files, &mut report);
    line_width::check(&files, &mut report);
    unrun_tests::check(&metadata, &files, &mut report);
    references::outside(&files, &mut report);
    references::links(&files, &mut report);
    i18n::locales(&files, &mut report);
    i18n::page_strings(&files, &mut report);
    form_controls::check(&files, &mut report);
    contrast::contrast(&files, &mut report);
    selectors::check(&files, &mut report);
    for warning in &report.warnings {
        eprintln!("warning: {warning}");
    }
    for error in &report.errors {
        eprintln!("error: {error}");
    }
    match report.errors.len() {
        0 => Ok(()),
        1 => Err("tidy: 1 finding".into()),
        n => Err(format!("tidy: {n} findings")),
    }
}

/// The files git tracks or would track, without binary ones. Without git (a source archive), every file.
fn tracked() -> Result<Vec<File>> {
    let list = sh::output(&mut cmd("git", &["ls-files", "--cached", "--others", "--exclude-standard"]));
    let mut names: Vec<String> = match list {
        Ok(text) => text.lines().map(str::to_string).collect(),
        Err(_) => sh::files(&root())
            .iter()
            .filter_map(|path| path.strip_prefix(root()).ok())
            .map(|path: &std::path::Path| path.to_string_lossy().into_owned())
            .collect(),
    };
    names.sort();
    names.dedup();
    let mut files = Vec::new();
    for name in names {
        let path: PathBuf = root().join(&name);
        let Ok(data) = std::fs::read(&path) else { continue };
        if let Ok(text) = String::from_utf8(data) {
            files.push(File { name, text });
        }
    }
    Ok(files)
}
