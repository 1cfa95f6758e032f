//! Share links: a cluster's configuration and input log as JSON. Opening a link replays the inputs.
//!
//! The page compresses this text into the URL. A replay is exact only on the same engine build, so the link names
//! it. Reloading the page restarts every process from its disk and resets the event index, so a link holds one run
//! per page load.

use crate::Session;
use crate::input_log::{self, LoggedInput};
use protocol::Config;
use protocol::host::Boot;
use serde::{Deserialize, Serialize};

const FORMAT: &str = "etcdscope link";
/// The only version that is written or read.
const VERSION: u32 = 2;
const MAX_BYTES: usize = 4 << 20;
/// The longest replay: two virtual days of an idle cluster, or minutes of real time.
const MAX_EVENTS: u64 = 50_000_000;

/// The fields common to all versions.
#[derive(Deserialize)]
struct Header {
    format: String,
    version: u32,
    engine: String,
}

#[derive(Serialize, Deserialize)]
struct ShareLink {
    format: String,
    version: u32,
    engine: String,
    config: Config,
    runs: Vec<Run>,
}

/// The inputs of one page load.
#[derive(Serialize, Deserialize)]
pub struct Run {
    /// The event index at which the cluster was saved for the next run, or the link was created.
    pub end: u64,
    /// The inputs, in order.
    pub inputs: Vec<LoggedInput>,
}

/// Creates the text of a link from the worker's `log`, in which an empty entry ends a run.
///
/// # Errors
/// Fails if the log is malformed.
pub fn encode(session: &Session, mut log: &[u8], engine: &str) -> Result<Vec<u8>, String> {
    let (mut runs, mut inputs) = (Vec::new(), Vec::new());
    while !log.is_empty() {
        match input_log::read_entry(&mut log)? {
            (end, []) => runs.push(Run { end, inputs: core::mem::take(&mut inputs) }),
            (event, command) => inputs.push(input_log::decode_entry(event, command)?),
        }
    }
    runs.push(Run { end: session.progress().event, inputs });
    let config = session.world().config().clone();
    let link =
        ShareLink { format: FORMAT.to_owned(), version: VERSION, engine: engine.to_owned(), config, runs };
    serde_json::to_vec(&link).map_err(|e| e.to_string())
}

/// Converts the text of a link to a [`replay_message`]. Returns `None` if it declares another format.
///
/// # Errors
/// Fails if the text is malformed or too long, or was not created by `engine`.
pub fn decode(text: &[u8], engine: &str) -> Result<Option<Vec<u8>>, String> {
    if text.len() > MAX_BYTES {
        return Err(format!("longer than {} MB", MAX_BYTES >> 20));
    }
    let header: Header = serde_json::from_slice(text).map_err(|e| format!("not a world: {e}"))?;
    if header.format != FORMAT {
        return Ok(None);
    }
    if header.version != VERSION {
        return Err(format!("version {}: this page reads version {VERSION}", header.version));
    }
    check_engine(&header.engine, engine)?;
    let link: ShareLink = serde_json::from_slice(text).map_err(|e| format!("not a world: {e}"))?;
    replay_message(&protocol::encode(&Boot { config: link.config, ..Boot::default() }), link.runs).map(Some)
}

/// Fails unless the inputs were recorded by the `current` engine build.
pub fn check_engine(recorded: &str, current: &str) -> Result<(), String> {
    if recorded == current {
        Ok(())
    } else {
        Err(format!("it was made by {recorded}, this page has {current}"))
    }
}

/// Builds the response to [`protocol::host::Op::Open`], from which the worker replays `runs`.
///
/// # Errors
/// Fails if the replay would take too long.
pub fn replay_message(boot: &[u8], runs: Vec<Run>) -> Result<Vec<u8>, String> {
    let mut out = (boot.len() as u32).to_le_bytes().to_vec();
    out.extend(boot);
    let mut total = 0u64;
    for Run { end, inputs } in runs {
        total = total.saturating_add(end);
        if total > MAX_EVENTS {
            return Err(format!("it runs for {total} events, a page runs {MAX_EVENTS} again at most"));
        }
        input_log::write(inputs, &mut out);
        out.extend(end.to_le_bytes());
        out.extend(0u32.to_le_bytes());
    }
    Ok(out)
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::{Command, Input};

    fn open(text: &[u8]) -> Result<Option<Vec<u8>>, String> {
        decode(text, "test")
    }

    #[test]
    fn link_round_trips() {
        let config = Config { seed: 7, members: 1, kube: false, ..Config::default() };
        let session = Session::boot(Boot { config: config.clone(), ..Boot::default() }).unwrap();
        let command = protocol::encode(&Command::Input(Input::TermEof { term: 1 }));
        // Two runs: an input at event 3 of 9, then one at event 0.
        let input_at =
            |event: u64| [&event.to_le_bytes()[..], &(command.len() as u32).to_le_bytes(), &command].concat();
        let end = |event: u64| [&event.to_le_bytes()[..], &[0; 4]].concat();
        let log = [input_at(3), end(9), input_at(0)].concat();
        let boot = protocol::encode(&Boot { config, ..Boot::default() });
        let opened = open(&encode(&session, &log, "test").unwrap()).unwrap().unwrap();
        assert_eq!(opened[4..4 + boot.len()], boot);
        assert_eq!(opened[4 + boot.len()..], [log, end(session.progress().event)].concat());
    }

    #[test]
    fn invalid_links_are_rejected() {
        assert!(open(b"").unwrap_err().starts_with("not a world: "));
        assert!(open("[".repeat(100_000).as_bytes()).unwrap_err().starts_with("not a world: "));
        let text = r#"{"format":"etcdscope link","version":9,"engine":"x","config":{},"runs":[]}"#;
        assert_eq!(open(text.as_bytes()).unwrap_err(), "version 9: this page reads version 2");
        assert!(open(text.replace(":9", ":2").as_bytes()).unwrap_err().starts_with("it was made by x, "));
        let endless =
            vec![Run { end: MAX_EVENTS, inputs: Vec::new() }, Run { end: u64::MAX, inputs: Vec::new() }];
        assert!(
            replay_message(&[], endless)
                .unwrap_err()
                .starts_with("it runs for 18446744073709551615 events, ")
        );
    }
}
