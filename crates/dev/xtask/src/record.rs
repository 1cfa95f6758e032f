//! `cargo xtask record`: runs the oracle, which asks the original programs and rewrites `tests/golden`.

use crate::sh::{self, Result, cmd, root, run};

/// Hands over to `tests/conformance` (Go): the scripts (`-only GLOB`, `-check`, `-new`, `-jobs N` are passed on), then the
/// manifests. The originals must have been built there once (`build.sh`).
pub fn record(args: &[String]) -> Result {
    let oracle = root().join("tests/conformance");
    if !oracle.join("go.mod").exists() {
        return Err("tests/conformance is not in this tree".into());
    }
    if !std::process::Command::new("go").arg("version").output().is_ok_and(|o| o.status.success()) {
        return Err("recording needs Go (https://go.dev/dl/); building and testing do not".into());
    }
    let go = |program: &str, args: &[String]| {
        let package = format!("./cmd/{program}");
        let mut command = cmd("go", &["run", package.as_str()]);
        run(command.current_dir(&oracle).args(args))
    };
    // Flags choose among scripts; without any, everything is asked again.
    sh::step("asking the originals: scripts", || go("record", args))?;
    if args.is_empty() {
        sh::step("asking the originals: manifests", || go("manifests", &[]))?;
    }
    Ok(())
}
