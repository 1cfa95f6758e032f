//! `kubectl debug`.

use super::pod_target::{CONTAINER, QUIET, STDIN, TTY, named};
use crate::flags::{Spec, Takes};
use crate::{Call, ExitError, RunResult};

pub(crate) const DEBUG: &[Spec] = &[
    CONTAINER,
    STDIN,
    TTY,
    QUIET,
    ("arguments-only", ' ', Takes::Switch),
    ("attach", ' ', Takes::Switch),
    ("copy-to", ' ', Takes::Value),
    ("custom", ' ', Takes::Value),
    ("env", ' ', Takes::Value),
    ("filename", 'f', Takes::Value),
    ("image", ' ', Takes::Value),
    ("image-pull-policy", ' ', Takes::Value),
    ("keep-annotations", ' ', Takes::Switch),
    ("keep-labels", ' ', Takes::Switch),
    ("profile", ' ', Takes::Value),
    ("replace", ' ', Takes::Switch),
    ("same-node", ' ', Takes::Switch),
    ("set-image", ' ', Takes::Value),
    ("share-processes", ' ', Takes::Switch),
    ("target", ' ', Takes::Value),
];

/// `kubectl debug`
pub(crate) async fn debug(call: &Call) -> RunResult {
    if call.flags.get("image").is_none_or(str::is_empty) && call.flags.get("copy-to").is_none() {
        return Err(ExitError::error("you must specify --image when not using --copy-to."));
    }
    let Some(of) = call.flags.args.first() else {
        return Err(ExitError::error("NAME or filename is required for debug"));
    };
    named(call, of).await?;
    Err(ExitError::missing("kubectl debug (no program runs in the containers)"))
}
