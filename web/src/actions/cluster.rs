//! Actions on the whole cluster: replacing, sharing and resuming it, and injecting faults.

use protocol::host::Boot;
use protocol::{Config, Fault, Input, Run, WorkloadAction};
use serde_bytes::Bytes;
use trace::Safeguard;

use crate::host::{self, messages::Request};

/// Starts a new cluster with this configuration.
pub fn reset(config: Config) {
    let boot = protocol::encode(&Boot { config, ..Boot::default() });
    host::post(Request::Reset { boot: Bytes::new(&boot) });
}

/// Downloads the cluster as a file.
pub fn export() {
    host::post(Request::ExportCluster);
}

/// Downloads the saved data that this version cannot read.
pub fn export_unreadable() {
    host::post(Request::ExportUnreadable);
}

/// Undoes the last reset or import.
pub fn restore_backup() {
    host::post(Request::RestoreBackup);
}

/// Leaves a lesson or a shared cluster for the user's own.
pub fn leave_guest() {
    host::post(Request::LeaveGuest);
}

/// Switches to the timeline that an input in the past abandoned.
pub fn switch_timeline() {
    host::post(Request::SwitchTimeline);
}

/// Copies a link to the cluster or the running lesson.
pub fn share() {
    host::post(Request::Share);
}

/// Runs the cluster at `speed`/1000 times real time.
pub fn run(speed: u32) {
    host::run(Run::Go { speed });
}

/// Stops virtual time.
pub fn pause() {
    host::run(Run::Pause);
}

/// Injects or clears a fault.
pub fn inject(fault: Fault) {
    host::input(Input::Fault(fault));
}

/// Switches a safeguard on or off.
pub fn set_safeguard(safeguard: Safeguard, enabled: bool) {
    host::input(Input::Safeguard { safeguard, enabled });
}

/// Starts or stops the workload of the Guarantees panel.
pub fn control_workload(action: WorkloadAction) {
    host::input(Input::Workload(action));
}
