//! Replays the scripts recorded from upstream (`tests/golden`) and compares the output.
//!
//! ```text
//!   *.golden ─▶ run in a new cluster ─▶ mask both outputs ─▶ compare each step ─▶ diffs, scorecard
//! ```
//!
//! `cargo xtask golden --help` describes the command line. Each script is also a test,
//! which fails unless the script either agrees or is listed in `expected-differences.txt`.

#![warn(missing_docs)]

mod commands;
mod differential;
pub mod expected;
mod fork;
mod hexdump;
mod kinds;
pub mod mask;
pub mod profiles;
pub mod replay;
pub mod scorecard;
mod script;
mod semantics;
mod suites;

pub use protocol::Profile;
use std::path::PathBuf;

/// The folder `tests/golden` of this repository.
pub fn folder() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../../../tests/golden")
}

/// Returns the sorted names (`world/name`) of the scripts that match a pattern, or all if there is none.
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
fn load(name: &str) -> Result<script::Script, String> {
    let path = folder().join(format!("{name}.golden"));
    let text = std::fs::read_to_string(&path).map_err(|e| format!("{}: {e}", path.display()))?;
    script::parse(&text).map_err(|e| format!("{}: {e}", path.display()))
}

/// Groups `names` by the cluster that they need. In this order, [`run_all`] reports each script as soon as it ends.
pub fn sort_by_cluster(names: &mut [String]) {
    names.sort_by_cached_key(|name| format!("{:?}", load(name).and_then(|script| replay::config(&script))));
}

/// Replays scripts in parallel, each in its own cluster, and calls `each` in the order of `names`.
///
/// # Errors
/// A script or the masks cannot be read.
pub fn run_all(
    names: &[String],
    profile: Profile,
    mut each: impl FnMut(&str, &replay::Replay),
) -> Result<(), String> {
    let rules = mask::load()?;
    let scripts: Vec<script::Script> = names.iter().map(|n| load(n)).collect::<Result<_, _>>()?;
    let mut results: Vec<Option<replay::Replay>> = vec![None; scripts.len()];
    let mut reported = 0;
    fork::replay_all(&scripts, profile, &rules, |at, replay| {
        results[at] = Some(replay);
        while let Some(Some(replay)) = results.get(reported) {
            each(&names[reported], replay);
            reported += 1;
        }
    });
    Ok(())
}

#[cfg(test)]
mod tests;
