//! Holds a request before a stage while the cluster keeps running, for example to provoke a conflict.

use protocol::query::Held;
use protocol::{Input, Run};
use trace::Stage;

use crate::host;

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
