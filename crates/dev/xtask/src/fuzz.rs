//! `cargo xtask fuzz`: runs the targets of `crates/dev/fuzz` with cargo-fuzz.

use std::path::Path;
use std::process::Command;

use clap::builder::PossibleValuesParser;

use crate::sh::{self, Result};

const CARGO_FUZZ: &str = "cargo-fuzz@0.13.2";

/// The names in `fuzz::TARGETS`.
const TARGETS: [&str; 11] = [
    "yaml",
    "value",
    "encryption-config",
    "database",
    "wal",
    "shell",
    "share-link",
    "saved-cluster",
    "lesson",
    "result",
    "external",
];

/// An input that takes 20 seconds or raises the memory in use to 4 GB, the most that the engine can have, is a finding.
const LIBFUZZER_FLAGS: [&str; 4] =
    ["-max_len=65536", "-timeout=20", "-rss_limit_mb=4096", "-print_final_stats=1"];

#[derive(clap::Args)]
pub struct Options {
    /// The targets to run, by default all
    #[arg(value_parser = PossibleValuesParser::new(TARGETS))]
    targets: Vec<String>,
    /// How long each target runs
    #[arg(long, default_value_t = 300, value_parser = clap::value_parser!(u32).range(1..))]
    seconds: u32,
    /// Run one saved input of the target instead
    #[arg(long, value_name = "FILE", requires = "targets")]
    input: Option<std::path::PathBuf>,
}

/// Runs the targets one after another, and fails if any has a finding.
pub fn fuzz(options: &Options) -> Result {
    let dir = sh::target().join("fuzz");
    // This does nothing if that version is already there.
    let install = ["install", "--locked", "--debug", CARGO_FUZZ, "--root"];
    sh::run(sh::cargo(&install).arg(dir.join("tools")))?;
    sh::step("build the fuzzer", || sh::run(&mut cargo_fuzz("build", &dir)))?;
    let is_selected = |name: &&str| options.targets.is_empty() || options.targets.iter().any(|t| t == name);
    let mut failed = Vec::new();
    for name in TARGETS.into_iter().filter(is_selected) {
        let corpus = dir.join("corpus").join(name);
        let mut command = cargo_fuzz("run", &dir);
        command.env("FUZZ_TARGET", name).env("FUZZ_CORPUS", &corpus);
        match &options.input {
            Some(file) => command.arg(std::path::absolute(file).map_err(|e| e.to_string())?),
            None => command.arg(&corpus),
        };
        command.arg("--").args(LIBFUZZER_FLAGS).arg(format!("-max_total_time={}", options.seconds));
        command.arg(format!("-artifact_prefix={}-", dir.join(name).display()));
        if sh::step(name, || sh::run(&mut command)).is_err() {
            failed.push(name);
        }
    }
    match failed.as_slice() {
        [] => Ok(()),
        _ => Err(format!("fuzz: {} failed; the inputs are in {}", failed.join(", "), dir.display())),
    }
}

/// Sanitizers need a nightly compiler, and find little in code without `unsafe`.
fn cargo_fuzz(subcommand: &str, dir: &Path) -> Command {
    let args = [subcommand, "--fuzz-dir", "tests/fuzz", "--dev", "--sanitizer", "none", "--target-dir"];
    let mut command = sh::cmd(dir.join("tools/bin/cargo-fuzz"), &args);
    command.arg(dir.join("build")).arg("fuzzer");
    command
}

#[test]
fn names_are_those_of_the_fuzz_crate() {
    let source = sh::read_text(&sh::root().join("crates/dev/fuzz/src/lib.rs")).unwrap();
    let names = source.split("name: \"").skip(1).filter_map(|rest| rest.split('"').next());
    assert_eq!(names.collect::<Vec<_>>(), TARGETS);
}
