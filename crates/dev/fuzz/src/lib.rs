//! Fuzz targets for the formats that users paste or open. A target passes its input to the entry points that the
//! page and the commands use, and panics if a round trip fails.
//!
//! `cargo xtask fuzz` runs them under libFuzzer, through `tests/fuzz`. The tests here run their seeds and the findings.

#![warn(missing_docs)]

mod database;
mod encryption_config;
mod etcd;
mod external;
mod framing;
mod invariants;
mod lesson;
mod replay;
mod saved_cluster;
mod shell;
#[cfg(test)]
mod tests;
mod value;
mod wal;
mod yaml;

/// One input format.
pub struct Target {
    /// The argument of `cargo xtask fuzz`.
    pub name: &'static str,
    /// Processes one input.
    pub run: fn(&[u8]),
    /// Returns the valid inputs from which the fuzzer starts.
    pub seeds: fn() -> Vec<Vec<u8>>,
}

/// All targets.
pub const TARGETS: [Target; 11] = [
    Target { name: "yaml", run: yaml::run, seeds: yaml::seeds },
    Target { name: "value", run: value::run, seeds: value::seeds },
    Target { name: "encryption-config", run: encryption_config::run, seeds: encryption_config::seeds },
    Target { name: "database", run: database::run, seeds: database::seeds },
    Target { name: "wal", run: wal::run, seeds: wal::seeds },
    Target { name: "shell", run: shell::run, seeds: shell::seeds },
    Target { name: "share-link", run: replay::run_link, seeds: replay::link_seeds },
    Target { name: "saved-cluster", run: saved_cluster::run, seeds: saved_cluster::seeds },
    Target { name: "lesson", run: lesson::run, seeds: lesson::seeds },
    Target { name: "result", run: replay::run_result, seeds: replay::result_seeds },
    Target { name: "external", run: external::run, seeds: external::seeds },
];
