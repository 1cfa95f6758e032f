//! Checks for the tools that a command needs, so that a missing one is reported before a long compilation.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::sh::{self, Result, cargo, cmd, root, run, step, target};

/// The target of the engine and the page.
pub const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// The oldest major version of Node.js that works.
const MIN_NODE: u32 = 26;

/// Requires Node.js, and installs the packages of package-lock.json, without their install scripts, unless they are up
/// to date.
pub fn npm_packages() -> Result {
    check_node(sh::output(&mut cmd("node", &["--version"])).as_deref().unwrap_or("none").trim())?;
    let modified = |file| root().join(file).metadata().and_then(|m| m.modified()).ok();
    if modified("node_modules/.package-lock.json") >= modified("package-lock.json") {
        return Ok(());
    }
    if !sh::is_installed("npm") {
        return Err("npm is required (https://nodejs.org/)".into());
    }
    step("installing the JavaScript packages", || {
        run(&mut cmd("npm", &["ci", "--ignore-scripts", "--no-audit", "--no-fund", "--silent"]))
    })
}

fn check_node(version: &str) -> Result {
    let major = version.trim_start_matches('v').split('.').next().and_then(|major| major.parse().ok());
    if major < Some(MIN_NODE) {
        return Err(format!(
            "Node.js {MIN_NODE} or later is required (https://nodejs.org/); found {version}"
        ));
    }
    Ok(())
}

/// Returns a command for Biome, which is one of the [`npm_packages`].
pub fn biome() -> Command {
    cmd("node", &["node_modules/@biomejs/biome/bin/biome"])
}

/// Returns a command that runs a project of `tests/e2e/playwright.config.ts`.
pub fn playwright(project: &str) -> Result<Command> {
    npm_packages()?;
    let project = format!("--project={project}");
    Ok(cmd("node", &["node_modules/@playwright/test/cli.js", "test", "--config=tests/e2e", &project]))
}

/// Installs packages if we are root on Debian, and otherwise does nothing.
pub fn debian_packages(packages: &[&str]) -> Result {
    let is_root = || sh::output(&mut cmd("id", &["-u"])).is_ok_and(|id| id.trim() == "0");
    if packages.is_empty() || !Path::new("/etc/debian_version").exists() || !is_root() {
        return Ok(());
    }
    step(&format!("installing {}", packages.join(", ")), || {
        run(&mut cmd("apt-get", &["update", "-qq"]))?;
        run(cmd("apt-get", &["install", "-y", "-qq", "--no-install-recommends"])
            .args(packages)
            .env("DEBIAN_FRONTEND", "noninteractive"))
    })
}

/// Returns the path of a program from crates.io, which is installed under the target directory on first use.
pub fn cargo_program(name: &str, version: &str) -> Result<PathBuf> {
    let root = target().join(format!("xtask/{name}-{version}"));
    let program = root.join(format!("bin/{name}{}", std::env::consts::EXE_SUFFIX));
    if !program.exists() {
        step(&format!("installing {name}"), || {
            run(cargo(&["install", name, "--quiet", "--locked", "--debug", "--version", version])
                .env("CARGO_PROFILE_DEV_DEBUG", "false")
                .arg("--root")
                .arg(&root))
        })?;
    }
    Ok(program)
}

/// Requires the standard library for wasm, and installs it if rustup is available.
pub fn wasm_target() -> Result {
    let library = sh::output(&mut cmd("rustc", &["--print", "target-libdir", "--target", WASM_TARGET]))?;
    if Path::new(library.trim()).exists() {
        return Ok(());
    }
    run(&mut cmd("rustup", &["target", "add", WASM_TARGET]))
        .map_err(|error| format!("Rust's {WASM_TARGET} target is required: {error}"))
}

#[test]
fn rejects_a_missing_or_old_node() {
    let accepted = ["none", "v8.17.0", "v24.11.0", "v26.0.0"].map(|version| check_node(version).is_ok());
    assert_eq!(accepted, [false, false, false, true]);
}
