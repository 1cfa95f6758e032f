//! `cargo xtask record`: runs the upstream programs and rewrites `tests/golden`.

use crate::sh::{self, Result, cmd, root, run, step};

/// Runs the recorders in `tests/conformance`, whose `build.sh` must have built the upstream programs.
pub fn record(flags: &[String]) -> Result {
    if sh::output(&mut cmd("go", &["version"])).is_err() {
        return Err("recording requires Go (https://go.dev/dl/); building and testing do not".into());
    }
    let dir = root().join("tests/conformance");
    let go = |package| run(cmd("go", &["run", package]).current_dir(&dir).args(flags));
    step("recording scripts", || go("./cmd/record"))?;
    // Flags select scripts, so manifests are recorded only in a full run.
    if flags.is_empty() {
        step("recording manifests", || go("./cmd/manifests"))?;
    }
    Ok(())
}
