//! Finds the line of a manifest that a server's error is about.

use super::groups::Sent;
use apimachinery::yaml::{self, Position};
use cluster::World;
use protocol::explanation::Outcome;
use sim::TraceId;
use trace::{FileLine, Stage};

/// Returns the line of the field that `failed` was rejected for, or else the first line of its `document`.
pub(super) fn of(world: &World, document: &FileLine, failed: Option<&Sent>) -> FileLine {
    let offset = failed.and_then(|failed| in_document(world, failed)).map_or(0, |line| line - 1);
    FileLine { path: document.path.as_deref().map(abbreviate), line: document.line + offset }
}

/// Writes the home directory as `~`.
pub(super) fn abbreviate(path: &str) -> String {
    let home = cluster::home_path("~") + "/";
    path.strip_prefix(&home).map_or_else(|| path.to_owned(), |rest| format!("~/{rest}"))
}

fn in_document(world: &World, failed: &Sent) -> Option<u32> {
    let text = world
        .sim()
        .trace()
        .inspect(TraceId(failed.trace), |t| t.spans_of(Stage::Kubectl).next()?.input().cloned())??;
    // The text of `kubectl patch -f` is the patch, and not the document.
    let positions =
        yaml::positions(&text).ok().filter(|all| all.iter().any(|position| position.path == "kind"))?;
    let e = &failed.summary.as_ref()?.explanation;
    let message = e.phases.iter().find_map(|report| report.failure.as_ref()?.message()).unwrap_or_default();
    // Upstream's decoder names a field only in its message, and leaves out the indexes if the type is wrong.
    let is_named = |position: &&Position| {
        let unindexed: String =
            position.path.split('[').map(|s| s.split_once(']').map_or(s, |(_, rest)| rest)).collect();
        message.contains(&format!("field \"{}\"", position.path))
            || message.contains(&format!(".{unindexed} of type"))
    };
    let contains_invalid = |position: &&Position| match &e.outcome {
        Outcome::Invalid(fields) => fields[0]
            .strip_prefix(&position.path)
            .is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '['])),
        Outcome::Conflict { .. } => position.path == "metadata.resourceVersion",
        _ => false,
    };
    let fields = || positions.iter().filter(|position| !position.path.is_empty());
    let named = fields().filter(is_named).rev().max_by_key(|position| position.path.len());
    Some(named.or_else(|| fields().rfind(contains_invalid))?.line)
}
