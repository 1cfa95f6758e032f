//! Words why a fault or a repair has not worked.

use protocol::FaultFailure;

use crate::{T, msg, say};

/// Says that a process has not started or has not become the leader, and why. An error of its own is left out.
pub fn failure(t: T, process: &str, reason: &FaultFailure) -> String {
    let key = match reason {
        FaultFailure::ShuttingDown => msg::FAILED_SHUTTING_DOWN,
        FaultFailure::NoManifest => msg::FAILED_NO_MANIFEST,
        FaultFailure::Exited { .. } => msg::FAILED_EXITED,
        FaultFailure::NoLeader => msg::FAILED_NO_LEADER,
        FaultFailure::TransferAborted => msg::FAILED_TRANSFER,
    };
    say!(t, key, process)
}
