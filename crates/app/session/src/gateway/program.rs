//! What the gateway knows about one real program.
//!
//! Why a real program sends a request is unknown. Its requests are therefore grouped by time alone: a burst of them,
//! such as those of `helm install`, is one command in the journal.

use protocol::external::{Headers, process_name};
use sim::{Cause, Duration, Process, Sim, Time};
use wire::http::header;

/// A program that sends no request for this long has ended its burst.
const BURST_GAP: Duration = Duration::from_secs(1);
const MAX_NAME: usize = 32;
/// The name of a program that gives none.
pub const UNNAMED: &str = "client";

pub struct Program {
    pub name: String,
    /// Its watches have a process of their own, so that a slow link makes its cache stale and its writes no slower.
    pub watches: Process,
    pub requests: Process,
    pub watch_delay: Duration,
    bursts: u64,
    burst: Option<Burst>,
}

struct Burst {
    cause: Cause,
    last_request: Time,
    /// The ID that kubectl gives each of its runs (KEP-859).
    session: Option<String>,
}

impl Program {
    pub fn new(name: &str, sim: &Sim) -> Program {
        Program {
            name: name.to_owned(),
            watches: sim.process(&process_name(name)),
            requests: sim.process(&format!("{} requests", process_name(name))),
            watch_delay: Duration::ZERO,
            bursts: 0,
            burst: None,
        }
    }

    /// Adds a request to the current burst or starts one. Returns the burst's cause, and whether it is new.
    pub fn join_burst(&mut self, headers: &Headers) -> (Cause, bool) {
        let (sim, session) = (self.requests.sim(), session(headers));
        if let Some(burst) = &mut self.burst
            && burst.session.as_deref() == session
            && (session.is_some() || sim.now() < burst.last_request + BURST_GAP)
        {
            burst.last_request = sim.now();
            return (burst.cause.clone(), false);
        }
        self.bursts += 1;
        let command = header(headers, "kubectl-command").unwrap_or(&self.name);
        let cause = sim.new_command(&format!("{command} #{}", self.bursts));
        self.burst =
            Some(Burst { cause: cause.clone(), last_request: sim.now(), session: session.map(Into::into) });
        (cause, true)
    }
}

/// Returns the ID of the run of kubectl that sent a request.
pub fn session(headers: &Headers) -> Option<&str> {
    header(headers, "kubectl-session")
}

/// Returns the first word of a User-Agent, such as `Helm` for `Helm/4.2.0`.
pub fn program_name(user_agent: &str) -> &str {
    let is_safe = |byte: &u8| byte.is_ascii_alphanumeric() || b"-_.".contains(byte);
    match user_agent.bytes().take(MAX_NAME).take_while(is_safe).count() {
        0 => UNNAMED,
        length => &user_agent[..length],
    }
}

#[test]
fn a_program_is_named_after_its_user_agent() {
    let agents = ["kubectl/v1.36.2 (linux/amd64)", "e2e.test/v0", "my-operator", "<b>", "é", ""];
    assert_eq!(
        agents.map(program_name),
        ["kubectl", "e2e.test", "my-operator", "client", "client", "client"]
    );
    assert_eq!(program_name(&"x".repeat(99)).len(), 32);
}
