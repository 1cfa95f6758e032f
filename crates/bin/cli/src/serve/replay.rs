//! `etcdscope replay`: applies a recording's inputs at the same events, and compares the replies.

use super::SLICE;
use super::engine::Engine;
use super::recording::Reader;
use crate::output::{Reports, print, report};
use protocol::Input;
use protocol::external::Message;
use sim::Detail;
use std::time::Duration;

/// How long the cluster runs after the last input of a recording without an end. It outlasts a request's timeout, so
/// that a panic happens again. Nothing else of it is reported, because the recorded cluster may not have run so far.
const EXTRA_RUN_TIME: Duration = Duration::from_secs(65);

#[derive(clap::Args)]
pub struct Options {
    #[command(flatten)]
    reports: Reports,
    /// The file that `serve --record` wrote
    file: String,
}

/// Replays the recording. Returns the exit status: 1 if a response differs, and otherwise 0.
pub fn run(Options { reports, file }: &Options) -> Result<i32, String> {
    let bytes = std::fs::read(file).map_err(|e| format!("{file}: {e}"))?;
    let (config, mut reader) = Reader::open(&bytes).map_err(|e| format!("{file}: {e}"))?;
    if reports.would_replace(file) {
        return Err(format!("{file}: the output would replace the recording"));
    }
    let detail = if reports.are_requested()? { Detail::Full } else { Detail::Summary };
    let mut engine = Engine::start(config, detail)?;
    let mut requests = 0;
    let is_complete = loop {
        let Some((at, input)) = reader.next_entry().map_err(|e| format!("{file}: {e}"))? else {
            report(&format!("warning: {file} ends early, so the result stops at its last input"));
            break false;
        };
        while let left @ 1.. = at.event.saturating_sub(engine.position().event) {
            let next = engine.run(left.min(SLICE), Duration::MAX);
            engine.take_replies();
            if next.is_none() {
                break;
            }
        }
        if engine.position() != at {
            report(&format!("a response differs from the recording, within the first {requests} requests"));
            return reports.write(engine.world()).map(|()| 1);
        }
        let Some(input) = input else { break true };
        requests +=
            u64::from(matches!(input, Input::External(_, Message::Http { .. } | Message::GrpcOpen { .. })));
        engine.handle(input);
    };
    if is_complete && !reader.is_empty() {
        return Err(format!("{file}: there is data after the end of the recording"));
    }
    let revision = engine.world().revision();
    print(&format!("The responses are the same. Requests: {requests}. Revision: {revision}.\n"))?;
    reports.write(engine.world())?;
    if !is_complete {
        let sim = engine.world().sim();
        sim.run_until_time(sim.now() + EXTRA_RUN_TIME);
    }
    Ok(0)
}
