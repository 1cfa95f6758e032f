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
mod files;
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

pub use files::{folder, glob, names};
pub use protocol::Profile;

use files::load;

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
