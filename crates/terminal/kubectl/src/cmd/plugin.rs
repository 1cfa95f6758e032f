//! `kubectl plugin`.

use crate::{Call, ExitError, RunResult};
use gocompat::pflag::{Flag, FlagType};

pub(crate) const PLUGINS: &[Flag] = &[("name-only", ' ', FlagType::Bool)];

/// `kubectl plugin list`
pub(crate) async fn plugins(_: &Call) -> RunResult {
    // Plugins cannot be installed in the simulation.
    Err(ExitError::error("unable to find any kubectl plugins in your PATH"))
}
