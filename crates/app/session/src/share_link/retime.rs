//! Replays the runs of another replay version by input order and virtual time, to find their event indexes in this one.

use super::Run;
use crate::session::Session;
use protocol::host::Boot;
use protocol::host::json::Moment;
use protocol::{Command, Config, TraceId};
use serde::{Deserialize, Serialize};

/// How long an input waits for a command that takes longer than it used to, in ns.
const MAX_WAIT: u64 = 60_000_000_000;

/// Identifies a request without its trace ID, which differs between replay versions.
#[derive(Serialize, Deserialize)]
pub struct RequestName {
    verb: String,
    target: String,
    /// The command line that sent it, if any.
    command: Option<String>,
    /// The number of later requests with the same values.
    later: usize,
}

fn command_line(t: &sim::TraceRecord) -> Option<String> {
    t.run.as_ref().map(|run| shell::command_line(&run.args))
}

impl RequestName {
    /// Names a request, unless its trace has been evicted.
    pub fn of(session: &Session, trace: TraceId) -> Option<RequestName> {
        let name = session.world().sim().trace().inspect(sim::TraceId(trace), |t| RequestName {
            verb: t.request.verb().to_owned(),
            target: t.request.target().to_owned(),
            command: command_line(t),
            later: 0,
        })?;
        Some(RequestName { later: name.candidates(session).iter().position(|id| *id == trace)?, ..name })
    }

    /// Returns the requests with these values, newest first.
    fn candidates(&self, session: &Session) -> Vec<TraceId> {
        let matches = |t: &&sim::TraceRecord| {
            (t.request.verb(), t.request.target(), command_line(t).as_deref())
                == (&self.verb, &self.target, self.command.as_deref())
        };
        let recorder = session.world().sim().trace();
        recorder.scan(sim::TraceId(0), |all| all.rev().filter(matches).map(|t| t.id.0).collect())
    }
}

/// Replaces the event indexes in `runs`, and returns the ID that `request` has in the last.
pub fn runs(
    config: &Config,
    runs: &mut [Run],
    moments: &[Moment],
    request: Option<&RequestName>,
) -> Result<Option<TraceId>, String> {
    let (mut saved, mut trace, mut moments) = (None, None, moments.iter().copied());
    for run in runs {
        let mut session = Session::boot(Boot { config: config.clone(), saved, ..Boot::default() })?;
        session.disable_metrics();
        let mut origin = session.progress().now;
        for logged in &mut run.inputs {
            logged.event = reach(&mut session, &mut origin, moments.next().unwrap_or_default());
            session.handle(Command::Input(logged.input.clone()));
            session.take_events();
        }
        run.end = reach(&mut session, &mut origin, moments.next().unwrap_or_default());
        trace = request.and_then(|name| name.candidates(&session).get(name.later).copied());
        saved = Some(session.world().save().into_parts().concat());
    }
    Ok(trace)
}

/// Runs up to a moment, counted from `origin`, and returns the event index. If a command had ended by then and now has
/// not, waits for it, and delays the later moments by as much: the next line would otherwise become its input.
fn reach(session: &mut Session, origin: &mut u64, moment: Moment) -> u64 {
    let due = origin.saturating_add(moment.time);
    let deadline = due.saturating_add(MAX_WAIT);
    let mut progress = session.run(u64::MAX, due, true);
    while !moment.busy && progress.command_running && progress.next.is_some_and(|next| next <= deadline) {
        progress = session.run(1, deadline, true);
    }
    *origin += progress.now.saturating_sub(due);
    progress.event
}
