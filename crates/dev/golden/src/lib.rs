//! Recorded truth replayed on our side: what the original programs answered (`tests/golden`, see its README.md) against
//! what this project answers.
//!
//! ```text
//!   *.golden ─ script ─▶ run (each in a World of its own) ─▶ mask both sides ─▶ compare per command ─▶ diff, verdict
//! ```
//!
//! Working with it:
//!
//! ```text
//!   cargo run --profile test -p etcdscope-golden -- [GLOB…] [-v] [-q]
//!   … -- 'etcd/watch_*'            chosen scripts, with the diffs of those that differ
//!   … -- kube/get_lists -v         every command with its output
//!   … -- -q                        one line a script and the totals
//!   … -- --bless                   rewrites expected-differences.txt and docs/SCORECARD.md to what is so now
//! ```
//!
//! `cargo test -p etcdscope-golden` runs everything and fails when a script differs that `expected-differences.txt` does
//! not name, and when one that it names agrees.

#![warn(missing_docs)]

pub mod diff;
mod dump;
pub mod expected;
mod kinds;
pub mod mask;
pub mod run;
pub mod score;
pub mod script;
mod semantics;
mod worlds;

use std::path::PathBuf;

/// The folder `tests/golden` of this repository.
pub fn folder() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../../../tests/golden")
}

/// The names of all scripts (`world/name`), in order, that a glob matches; a pattern without `/` is one over the name alone.
///
/// # Errors
/// The folder cannot be read.
pub fn names(patterns: &[String]) -> Result<Vec<String>, String> {
    let mut names = Vec::new();
    for world in ["etcd", "kube"] {
        let dir = folder().join(world);
        let entries = std::fs::read_dir(&dir).map_err(|e| format!("{}: {e}", dir.display()))?;
        for entry in entries {
            let file = entry.map_err(|e| format!("{}: {e}", dir.display()))?.file_name();
            let Some(stem) = file.to_str().and_then(|f| f.strip_suffix(".golden")) else { continue };
            let name = format!("{world}/{stem}");
            let chosen =
                |p: &String| glob(p.as_bytes(), name.as_bytes()) || glob(p.as_bytes(), stem.as_bytes());
            if patterns.is_empty() || patterns.iter().any(chosen) {
                names.push(name);
            }
        }
    }
    names.sort();
    Ok(names)
}

/// Whether a pattern of `*`, `?` and plain bytes matches the whole text.
pub fn glob(pattern: &[u8], text: &[u8]) -> bool {
    let (mut p, mut t) = (0, 0);
    let mut retry: Option<(usize, usize)> = None;
    while t < text.len() {
        match pattern.get(p) {
            Some(b'*') => {
                retry = Some((p + 1, t));
                p += 1;
            }
            Some(&c) if c == b'?' || c == text[t] => {
                p += 1;
                t += 1;
            }
            _ => match retry {
                Some((after, from)) => {
                    retry = Some((after, from + 1));
                    p = after;
                    t = from + 1;
                }
                None => return false,
            },
        }
    }
    pattern[p..].iter().all(|c| *c == b'*')
}

/// Loads a script by its name.
///
/// # Errors
/// The file cannot be read or is not a script.
pub fn load(name: &str) -> Result<script::Script, String> {
    let path = folder().join(format!("{name}.golden"));
    let text = std::fs::read_to_string(&path).map_err(|e| format!("{}: {e}", path.display()))?;
    script::parse(&text).map_err(|e| format!("{}: {e}", path.display()))
}

/// Runs scripts, several at a time, each in a world of its own; `each` gets the results in the order of the names.
///
/// # Errors
/// A script or the masks cannot be read.
pub fn run_all(names: &[String], mut each: impl FnMut(&str, &run::Replay)) -> Result<(), String> {
    let rules = mask::load()?;
    let scripts: Vec<script::Script> = names.iter().map(|n| load(n)).collect::<Result<_, _>>()?;
    let mut results: Vec<Option<run::Replay>> = vec![None; scripts.len()];
    let mut told = 0;
    worlds::replay_all(&scripts, &rules, |at, replay| {
        results[at] = Some(replay);
        while let Some(Some(replay)) = results.get(told) {
            each(&names[told], replay);
            told += 1;
        }
    });
    Ok(())
}

#[cfg(test)]
mod tests;
