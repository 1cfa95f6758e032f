//! Finds WebKitGTK, Firefox and their WebDriver servers, for the journey in `tests/browsers`.

use std::path::PathBuf;
use std::process::Command;

use crate::sh::Result;
use crate::tools;

/// The programs that the journey needs, each with its Debian package.
const PROGRAMS: [(&str, &str); 3] =
    [("WebKitWebDriver", "webkit2gtk-driver"), ("Xvfb", "xvfb"), ("firefox", "firefox-esr")];

/// Debian has no package of geckodriver, so this version is compiled unless one is in `PATH`.
const GECKODRIVER_VERSION: &str = "0.37.1";

fn find(program: &str) -> Option<PathBuf> {
    std::env::split_paths(&std::env::var_os("PATH")?).map(|dir| dir.join(program)).find(|path| path.is_file())
}

/// Returns the programs that are not in `PATH`, and their packages.
fn missing() -> (Vec<&'static str>, Vec<&'static str>) {
    PROGRAMS.into_iter().filter(|(program, _)| find(program).is_none()).unzip()
}

/// Requires the browsers, which it installs if we are root on Debian. Returns the path of geckodriver.
pub fn require() -> Result<PathBuf> {
    tools::debian_packages(&missing().1)?;
    let (programs, packages) = missing();
    if !programs.is_empty() {
        return Err(format!(
            "`test browsers` requires Linux with {} in PATH. On Debian: sudo apt-get install {}",
            programs.join(", "),
            packages.join(" ")
        ));
    }
    find("geckodriver").map_or_else(|| tools::cargo_program("geckodriver", GECKODRIVER_VERSION), Ok)
}

/// Returns a command that runs the journey on `dist/`, in both browsers.
pub fn journey() -> Result<Command> {
    let mut command = tools::playwright("browsers")?;
    command.env("GECKODRIVER", require()?);
    Ok(command)
}
