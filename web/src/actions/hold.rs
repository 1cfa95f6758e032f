//! Holds a request before a stage while the cluster keeps running, for example to provoke a conflict.

use protocol::query::{Held, Now, Steps};
use protocol::{Input, Run};
use trace::{Phase, Stage};

use crate::host;

/// Returns the next stage if holding the request there blocks no other. Raft and the watch cache serve all requests.
pub fn next_holdable(steps: &Steps) -> Option<Stage> {
    let shared = |(stage, phase): &(Stage, Phase)| {
        matches!(phase, Phase::Store | Phase::Notify)
            || matches!(stage, Stage::Append | Stage::Quorum | Stage::Commit)
    };
    steps.next.filter(|next| !shared(next)).map(|(stage, _)| stage)
}

/// Returns the hold on the followed request.
pub fn held(now: &Now) -> Option<&Held> {
    now.holds.iter().find(|h| h.trace.is_some() && h.trace == now.trace)
}

/// Holds a request and resumes the cluster.
pub fn begin(trace: u64, stage: Stage, speed: u32) {
    host::input(Input::Hold { trace: Some(trace), stage, process: None });
    host::run(Run::Go { speed });
}

/// Removes a hold.
pub fn release(held: &Held) {
    host::input(Input::Release { trace: held.trace, stage: held.stage, process: held.process.clone() });
}

/// Pauses the cluster, so that the released request can be stepped, and removes a hold.
pub fn pause_and_release(held: &Held) {
    host::run(Run::Pause);
    release(held);
}

/// Crashes a process.
pub fn crash(process: &str) {
    host::input(Input::Fault(protocol::Fault::Crash { process: process.into() }));
}

/// Holds every request before a stage, in one process or in all.
pub fn all(stage: Stage, process: Option<String>) {
    host::input(Input::Hold { trace: None, stage, process });
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shared_stages_cannot_be_held() {
        let holdable =
            |stage, phase| next_holdable(&Steps { next: Some((stage, phase)), ..Steps::default() });
        assert_eq!(holdable(Stage::Propose, Phase::Replicate), Some(Stage::Propose));
        assert_eq!(holdable(Stage::Decrypt, Phase::Decrypt), Some(Stage::Decrypt));
        assert_eq!(holdable(Stage::Decrypt, Phase::Notify), None);
        assert_eq!(holdable(Stage::Quorum, Phase::Replicate), None);
    }
}
