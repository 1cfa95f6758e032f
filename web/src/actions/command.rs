//! Asking the API server a question of one's own, as anyone would: in a terminal.

use protocol::{Fault, Input, Run, TermId};

use crate::components::terminals;
use crate::host;
use crate::state::api_server::SelectedServer;

/// The terminal that the command is typed into.
const TERMINAL: u32 = 1;
/// Virtual time a paused world runs for the response: longer than a refused wait takes.
const RUN_LIMIT: u64 = 8_000_000_000;

/// GETs a path; a paused world runs until the response arrives.
pub fn raw(server: &SelectedServer, path: &str, paused: bool) {
    run(&server.address(&format!("kubectl get --raw '{path}' | head -c 400; echo")), paused);
}

/// Types a command; a paused world runs until it ends.
pub fn run(command: &str, paused: bool) {
    run_in(TERMINAL, command, paused);
}

/// The same in another terminal.
pub fn run_in(term: TermId, command: &str, paused: bool) {
    terminals::run_line(term, command, paused.then_some(Run::UntilIdle { limit: RUN_LIMIT }));
}

/// Ends the API server and starts it again: its watch caches are reloaded.
pub fn restart_server(server: &SelectedServer, paused: bool) {
    let process = server.name.to_string();
    host::input(Input::Fault(Fault::Crash { process: process.clone() }));
    host::input(Input::Fault(Fault::Restart { process }));
    if paused {
        host::run(Run::Go { speed: 1000 });
    }
}
