//! Finds Chromium, and runs the Playwright projects that drive it.

use std::path::Path;
use std::process::Command;
use std::sync::OnceLock;

use crate::sh::{Result, run, target};
use crate::{serve, tools};

/// In order of preference: the headless shell uses far less CPU than a full browser.
const CHROMIUM_PATHS: [&str; 6] = [
    "/usr/bin/chromium-headless-shell",
    "/usr/bin/chromium",
    "/usr/bin/chromium-browser",
    "/usr/bin/google-chrome",
    "/usr/bin/google-chrome-stable",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
];

/// Returns the path of Chromium or Chrome. Installs Chromium if it is missing and we are root on Debian.
pub fn chromium() -> Result<String> {
    static PATH: OnceLock<Result<String>> = OnceLock::new();
    let find = || find_or_install(&CHROMIUM_PATHS, "chromium-headless-shell", "CHROMIUM");
    PATH.get_or_init(find).clone()
}

/// Like [`chromium`], without the headless shell, which writes no session or history to its profile.
pub fn whole_chromium() -> Result<String> {
    find_or_install(&CHROMIUM_PATHS[1..], "chromium", "WHOLE_CHROMIUM")
}

/// Returns the value of an environment variable, or else the first path that exists once the package is installed.
fn find_or_install(paths: &[&str], package: &str, variable: &str) -> Result<String> {
    let existing = || paths.iter().find(|path| Path::new(path).exists()).map(|path| path.to_string());
    let find = || std::env::var(variable).ok().or_else(existing);
    if find().is_none() {
        tools::debian_packages(&[package, "fonts-noto-cjk"])?;
    }
    find().ok_or_else(|| {
        format!("browser tests require Chromium or Chrome: install it, or set {variable} to its path")
    })
}

/// Serves `dist/` and returns a command that runs a project of `tests/e2e/playwright.config.ts`.
pub fn playwright(project: &str) -> Result<Command> {
    let mut command = tools::playwright(project)?;
    command.env("CHROMIUM", chromium()?).env("PAGE", serve::start(0)?).env("SHOTS", target().join("shots"));
    Ok(command)
}

/// Takes the guides' screenshots and the contact sheets, and prints their directories.
pub fn screenshots() -> Result {
    run(&mut playwright("shots")?)?;
    println!("docs/images\n{}", target().join("shots").display());
    Ok(())
}
