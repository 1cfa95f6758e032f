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
    PATH.get_or_init(|| std::env::var("CHROMIUM").or_else(|_| find_or_install())).clone()
}

fn find_or_install() -> Result<String> {
    let find = || CHROMIUM_PATHS.into_iter().find(|path| Path::new(path).exists());
    if find().is_none() {
        tools::debian_packages(&["chromium-headless-shell", "fonts-noto-cjk"])?;
    }
    Ok(find()
        .ok_or("browser tests require Chromium or Chrome: install it, or set CHROMIUM to its path")?
        .into())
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
