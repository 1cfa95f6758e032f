//! Runs the commands behind buttons, by typing them into a terminal.

use protocol::{Fault, Input, Run};

use crate::host;
use crate::state::components::api_server::SelectedServer;
use crate::terminals;

/// How long a paused cluster runs for a command, in virtual ns. It exceeds the API server's wait for a revision.
const RUN_LIMIT: u64 = 8_000_000_000;

/// Types a command into an idle terminal. A paused cluster runs until it ends.
pub fn run(command: &str, paused: bool) {
    let Some(term) = terminals::free() else { return };
    terminals::run_line(term, command, paused.then_some(Run::UntilIdle { limit: RUN_LIMIT }));
}

/// Restarts the API server, which reloads its watch caches.
pub fn restart_server(server: &SelectedServer, paused: bool) {
    let process = server.name.to_string();
    host::input(Input::Fault(Fault::Crash { process: process.clone() }));
    host::input(Input::Fault(Fault::Restart { process }));
    if paused {
        host::run(Run::Go { speed: 1000 });
    }
}
