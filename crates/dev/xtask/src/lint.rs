//! `cargo xtask lint`: runs the checks that only read the code, the quickest first.

use std::process::Command;
use std::time::Instant;

use clap::ValueEnum;

use crate::sh::{self, Result, cargo, run};
use crate::summary::{self, Row};
use crate::tools::{self, WASM_TARGET};
use crate::{format, tidy};

#[derive(ValueEnum, Clone, Copy, Debug, PartialEq)]
pub enum Part {
    /// The project's conventions
    Tidy,
    /// Type checking of the TypeScript
    Types,
    /// Biome's lints of the scripts
    Biome,
    /// The formatting that `cargo xtask fmt` applies
    Fmt,
    /// Clippy, for this machine and for wasm
    Clippy,
    /// Warnings of rustdoc, such as broken links. It runs only when it is named, and in `cargo xtask test --full`
    Doc,
}

/// Runs `parts`, or all but [`Part::Doc`] if it is empty, until one fails.
pub fn lint(parts: &[Part]) -> Result {
    let start = Instant::now();
    let parts = if parts.is_empty() {
        &[Part::Tidy, Part::Types, Part::Biome, Part::Fmt, Part::Clippy]
    } else {
        parts
    };
    parts.iter().try_for_each(|part| require_tools(*part))?;
    let mut rows = Vec::new();
    for part in parts {
        rows.push(Row::run(&format!("{part:?}").to_lowercase(), |_| run_part(*part)));
        if rows.iter().any(|row| row.result.is_err()) {
            break;
        }
    }
    summary::conclude(rows, start)
}

fn require_tools(part: Part) -> Result {
    match part {
        Part::Types | Part::Biome | Part::Fmt => tools::npm_packages(),
        Part::Clippy | Part::Doc => tools::wasm_target(),
        Part::Tidy => Ok(()),
    }
}

/// Runs one check, whose tools must be installed.
pub fn run_part(part: Part) -> Result {
    match part {
        Part::Tidy => tidy::tidy(),
        Part::Types => {
            ["web/js", "web/site", "tests/site", "tests/wasm", "tests/worker", "tests/terminal", "tests/e2e"]
                .iter()
                .try_for_each(|project| {
                    run(&mut sh::cmd("node", &["node_modules/typescript/bin/tsc", "--project", project]))
                })
        }
        Part::Biome => run(tools::biome().args(["lint", "--error-on-warnings"])),
        Part::Fmt => format::format(format::Mode::Check),
        Part::Clippy => for_both_targets("clippy", &["--all-targets"], |command| {
            command.args(["--", "--no-deps", "-Dwarnings"])
        }),
        Part::Doc => for_both_targets("doc", &[], |command| {
            command.args(["--no-deps", "--keep-going"]).env("RUSTDOCFLAGS", "-Dwarnings")
        }),
    }
}

/// Runs a Cargo subcommand for this machine, with the `native` flags, and then for wasm. `finish` adds to both.
fn for_both_targets(subcommand: &str, native: &[&str], finish: fn(&mut Command) -> &mut Command) -> Result {
    run(finish(cargo(&[subcommand, "--workspace", "--exclude", "etcdscope-web"]).args(native)))?;
    // Only the engine and the page have code that is specific to wasm. Naming the site's profile and packages lets its
    // build reuse these macros and build scripts.
    let modules = ["-p", "etcdscope-engine", "-p", "etcdscope-web"];
    run(finish(cargo(&[subcommand, "--target", WASM_TARGET, "--profile", "wasm"]).args(modules)))
}
