//! What the gateway knows about one real program.
//!
//! Why a real program sends a request is unknown. A burst of its requests is therefore one command in the journal:
//! those of one [`Run`] of kubectl or Helm, and for other programs, those that follow each other closely.

use protocol::external::{CallId, Headers, Message, process_name};
use sim::{Cause, Duration, Process, ProgramRun, RunStatus, Sim, Time};
use std::collections::VecDeque;
use std::rc::Rc;
use wire::http::header;

/// A program that sends no request for this long has ended its burst.
const BURST_GAP: Duration = Duration::from_secs(1);
/// A run can continue its burst until the program has started this many others.
const MAX_RECENT: usize = 64;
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
    /// The latest bursts, newest first.
    recent: VecDeque<Burst>,
}

struct Burst {
    cause: Cause,
    record: Rc<ProgramRun>,
    last_request: Time,
    run: Option<Run>,
}

impl Program {
    pub fn new(name: &str, sim: &Sim) -> Program {
        Program {
            name: name.to_owned(),
            watches: sim.process(&process_name(name)),
            requests: sim.process(&format!("{} requests", process_name(name))),
            watch_delay: Duration::ZERO,
            bursts: 0,
            recent: VecDeque::new(),
        }
    }

    /// Adds a request to its burst or starts one. Returns the burst's cause and record, and whether it is new.
    pub fn join_burst(
        &mut self,
        headers: &Headers,
        run: Option<Run>,
    ) -> (Cause, Option<Rc<ProgramRun>>, bool) {
        let sim = self.requests.sim();
        if let Some(burst) = self.recent.iter_mut().find(|burst| burst.run == run)
            && (run.is_some() || sim.now() < burst.last_request + BURST_GAP)
        {
            burst.last_request = sim.now();
            return (burst.cause.clone(), Some(burst.record.clone()), false);
        }
        self.bursts += 1;
        let command = header(headers, "kubectl-command").unwrap_or(&self.name);
        let cause = sim.new_command(&format!("{command} #{}", self.bursts));
        let record = ProgramRun::new(command.split(' ').map(str::to_owned).collect());
        record.status.set(RunStatus::External);
        self.recent.push_front(Burst {
            cause: cause.clone(),
            record: record.clone(),
            last_request: sim.now(),
            run,
        });
        self.recent.truncate(MAX_RECENT);
        (cause, Some(record), true)
    }
}

/// Identifies one run of a command-line tool.
#[derive(PartialEq)]
pub enum Run {
    /// The ID that kubectl gives each of its runs (KEP-859).
    Kubectl(String),
    /// The connection that Helm keeps until it exits. A controller keeps one too, but for many unrelated reactions.
    Helm(CallId),
}

impl Run {
    /// Returns the run that sent a message, if that is known.
    pub fn of(message: &Message) -> Option<Run> {
        let Message::Http { headers, connection, .. } = message else { return None };
        if let Some(session) = header(headers, "kubectl-session") {
            return Some(Run::Kubectl(session.into()));
        }
        program_name(header(headers, "user-agent")?)
            .eq_ignore_ascii_case("helm")
            .then_some(Run::Helm(*connection))
    }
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
