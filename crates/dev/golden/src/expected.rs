//! Reads and writes `tests/golden/expected-differences.txt`: the scripts known to differ from upstream.

use std::collections::BTreeMap;
use std::path::PathBuf;

const HEAD: &str =
    "# Scripts whose replay differs from what was recorded, and why. One a line: `world/name: reason`.
# A script named here that agrees fails the run, as does one that differs and is not named.
# `cargo xtask golden --bless` brings this file up to date.

";

fn path() -> PathBuf {
    crate::folder().join("expected-differences.txt")
}

/// Reads the reasons by script name. Fails on an I/O error or a line without a reason.
pub fn load() -> Result<BTreeMap<String, String>, String> {
    let path = path();
    let text = std::fs::read_to_string(&path).map_err(|e| format!("{}: {e}", path.display()))?;
    let mut all = BTreeMap::new();
    for line in text.lines().filter(|l| !l.is_empty() && !l.starts_with('#')) {
        let Some((name, reason)) = line.split_once(": ") else {
            return Err(format!("{}: no reason: {line}", path.display()));
        };
        all.insert(name.to_owned(), reason.to_owned());
    }
    Ok(all)
}

/// Writes the list of expected differences.
pub fn store(all: &BTreeMap<String, String>) -> Result<(), String> {
    let lines: String = all.iter().map(|(name, reason)| format!("{name}: {reason}\n")).collect();
    std::fs::write(path(), format!("{HEAD}{lines}")).map_err(|e| format!("{}: {e}", path().display()))
}
