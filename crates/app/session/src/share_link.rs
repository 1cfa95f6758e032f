//! Share links: a cluster's configuration and input log as JSON. Opening a link replays the inputs.
//!
//! The page compresses this text into the URL. A replay is exact only under the same [`REPLAY_VERSION`], so the link
//! names it. Reloading the page restarts every process from its disk and resets the event index, so a link holds one
//! run per page load.

use crate::Session;
use crate::input_log::{self, LoggedInput};
use protocol::host::Boot;
use protocol::{Config, REPLAY_VERSION};
use serde::{Deserialize, Serialize};

const FORMAT: &str = "etcdscope link";
/// The only version that is written or read.
const VERSION: u32 = 3;
const MAX_BYTES: usize = 4 << 20;
/// The longest replay: two virtual days of an idle cluster, or minutes of real time.
const MAX_EVENTS: u64 = 50_000_000;

/// The fields common to all versions.
#[derive(Deserialize)]
struct Header {
    format: String,
    version: u32,
}

#[derive(Serialize, Deserialize)]
struct ShareLink {
    format: String,
    version: u32,
    replay_version: u32,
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
pub fn encode(session: &Session, mut log: &[u8]) -> Result<Vec<u8>, String> {
    let (mut runs, mut inputs) = (Vec::new(), Vec::new());
    while !log.is_empty() {
        match input_log::read_entry(&mut log)? {
            (end, []) => runs.push(Run { end, inputs: core::mem::take(&mut inputs) }),
            (event, command) => inputs.push(input_log::decode_entry(event, command)?),
        }
    }
    runs.push(Run { end: session.progress().event, inputs });
    let config = session.world().config().clone();
    let link = ShareLink {
        format: FORMAT.to_owned(),
        version: VERSION,
        replay_version: REPLAY_VERSION,
        config,
        runs,
    };
    serde_json::to_vec(&link).map_err(|e| e.to_string())
}

/// Converts the text of a link to a [`replay_message`]. Returns `None` if it declares another format.
///
/// # Errors
/// Fails if the text is malformed or too long, or has another format version or replay version.
pub fn decode(text: &[u8]) -> Result<Option<Vec<u8>>, String> {
    if text.len() > MAX_BYTES {
        return Err(format!("longer than {} MB", MAX_BYTES >> 20));
    }
    let header: Header = serde_json::from_slice(text).map_err(|e| format!("not a world: {e}"))?;
    if header.format != FORMAT {
        return Ok(None);
    }
    if header.version != VERSION {
        return Err(format!("format version {}: this program reads {VERSION}", header.version));
    }
    let link: ShareLink = serde_json::from_slice(text).map_err(|e| format!("not a world: {e}"))?;
    check_replay_version(link.replay_version)?;
    replay_message(&protocol::encode(&Boot { config: link.config, ..Boot::default() }), link.runs).map(Some)
}

/// Fails unless inputs were `recorded` under this [`REPLAY_VERSION`].
pub fn check_replay_version(recorded: u32) -> Result<(), String> {
    if recorded == REPLAY_VERSION {
        Ok(())
    } else {
        Err(format!("replay version {recorded}: this program has {REPLAY_VERSION}"))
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
        let opened = decode(&encode(&session, &log).unwrap()).unwrap().unwrap();
        assert_eq!(opened[4..4 + boot.len()], boot);
        assert_eq!(opened[4 + boot.len()..], [log, end(session.progress().event)].concat());
    }

    #[test]
    fn invalid_links_are_rejected() {
        assert!(decode(b"").unwrap_err().starts_with("not a world: "));
        assert!(decode("[".repeat(100_000).as_bytes()).unwrap_err().starts_with("not a world: "));
        let endless =
            vec![Run { end: MAX_EVENTS, inputs: Vec::new() }, Run { end: u64::MAX, inputs: Vec::new() }];
        assert!(
            replay_message(&[], endless)
                .unwrap_err()
                .starts_with("it runs for 18446744073709551615 events, ")
        );
    }
}
