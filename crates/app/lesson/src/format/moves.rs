//! The rules for moves that their shape does not express.

use super::diagnostics::Node;
use crate::goal::expression::Move;
use script::Duration;

const MAX_FSYNC: Duration = Duration::seconds(60);

/// Checks a move outside the page's own scenarios.
pub fn check(script: Move, node: &Node) -> Option<Move> {
    match &script {
        Move::Pause { .. } => node.report("is not a move here: only the page's own scenarios can pause"),
        Move::Wait { wait, .. } if let Some(name) = crate::goal::names::history_name(wait) => {
            node.get("wait").report(format!("can read only the cluster's current state, not {name}"))
        }
        Move::Fault(script::Fault::SlowDisk { fsync, .. }) if fsync.0 > MAX_FSYNC.0 => {
            node.get("fsync").report(format!("must be a time such as 200ms, at most {MAX_FSYNC}"))
        }
        _ => {}
    }
    Some(script)
}

/// Like [`check`], for a list.
pub fn check_all(moves: Vec<Move>, node: &Node) -> Vec<Move> {
    node.convert(moves, check)
}
