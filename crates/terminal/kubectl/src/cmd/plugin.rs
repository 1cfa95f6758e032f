//! `kubectl plugin`.

use crate::flags::{Spec, Takes};
use crate::{Call, ExitError, RunResult};

pub(crate) const PLUGINS: &[Spec] = &[("name-only", ' ', Takes::Switch)];

/// `kubectl plugin list`
pub(crate) async fn plugins(_: &Call) -> RunResult {
    // Programs cannot be installed here.
    Err(ExitError::error("unable to find any kubectl plugins in your PATH"))
}
