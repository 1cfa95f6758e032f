//! `cargo xtask fmt`: formats Rust with rustfmt, the page's `html!` with yew-fmt, and scripts and styles with
//! Biome.

use crate::sh::{Result, cargo, run};
use crate::tools;

const YEW_FMT_VERSION: &str = "0.6.3";

/// Whether to change the files or only to report those that would change.
#[derive(Clone, Copy, PartialEq)]
pub enum Mode {
    Write,
    Check,
}

/// Formats or checks every source file.
pub fn format(mode: Mode) -> Result {
    tools::npm_packages()?;
    let check = (mode == Mode::Check).then_some("--check");
    run(cargo(&["fmt", "--all"]).args(check))?;

    // Only this flavour parses Yew's `for` loops.
    let mut page = cargo(&["fmt", "-p", "etcdscope-web", "--", "--config", "yew.html_flavor=\"Ext\""]);
    run(page.env("RUSTFMT", tools::cargo_program("yew-fmt", YEW_FMT_VERSION)?).args(check))?;
    if mode == Mode::Write {
        // yew-fmt runs rustfmt first, which lays out the code around a macro by the macro's previous width.
        run(&mut page)?;
    }

    let write = (mode == Mode::Write).then_some("--write");
    run(tools::biome().arg("format").args(write))
}
