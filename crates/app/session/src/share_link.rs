//! Share links: a cluster's configuration and input log as JSON. Opening a link replays the inputs.
//!
//! The page compresses this text into the URL. Reloading the page restarts every process from its disk and resets the
//! event index, so a link holds one run per page load. Event indexes are valid only under the [`REPLAY_VERSION`] that
//! the link names. Under another, each input gets a new one from its virtual time.
//!
//! A link comes from someone else, and can hold any command. Its cluster therefore runs under a memory limit, and the
//! page stops the cluster if the worker stops responding (`web/js/watchdog.ts`).

mod retime;

use crate::input_log::{self, LoggedInput};
use crate::session::Session;
use protocol::host::Boot;
use protocol::host::json::{LinkRequest, Moment, OpenedLink};
use protocol::view::Focus;
use protocol::{Config, REPLAY_VERSION};
use retime::RequestName;
use serde::{Deserialize, Serialize};

const FORMAT: &str = "etcdscope link";
/// The only version that is written or read. Raising it breaks published links, so give a new field a default instead.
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

/// The contents of a link.
#[derive(Serialize, Deserialize)]
pub struct ShareLink {
    format: String,
    version: u32,
    replay_version: u32,
    /// The configuration that the first run starts with.
    pub config: Config,
    /// The runs, oldest first.
    pub runs: Vec<Run>,
    /// One for each input and for the end of each run, in order.
    #[serde(default)]
    moments: Vec<Moment>,
    /// A [`Focus`], which is ignored if it names a phase or stage that no longer exists.
    #[serde(default)]
    focus: serde_json::Value,
    /// The request in `focus`.
    request: Option<RequestName>,
}

/// The inputs of one page load.
#[derive(Serialize, Deserialize)]
pub struct Run {
    /// The event index at which the cluster was saved for the next run, or the link was created.
    pub end: u64,
    /// The inputs, in order.
    pub inputs: Vec<LoggedInput>,
}

/// Creates the text of a link from a request and the input log of every run; see [`protocol::host::Op::Link`].
///
/// # Errors
/// Fails if the log is malformed, or the link would be too long to open.
pub fn encode(session: &Session, request: LinkRequest, mut body: &[u8]) -> Result<Vec<u8>, String> {
    let (focus, moments): (Focus, _) = (protocol::decode(&request.focus)?, request.moments);
    let (mut runs, mut inputs) = (Vec::new(), Vec::new());
    while !body.is_empty() {
        match input_log::read_entry(&mut body)? {
            (end, []) => runs.push(Run { end, inputs: core::mem::take(&mut inputs) }),
            (event, command) => inputs.push(input_log::decode_entry(event, command)?),
        }
    }
    let link = ShareLink {
        format: FORMAT.to_owned(),
        version: VERSION,
        replay_version: REPLAY_VERSION,
        config: session.world().config().clone(),
        runs,
        moments,
        focus: serde_json::json!(focus),
        request: focus.request.and_then(|trace| RequestName::of(session, trace)),
    };
    let text = serde_json::to_vec(&link).map_err(|e| e.to_string())?;
    check_length(&text)?;
    Ok(text)
}

fn check_length(text: &[u8]) -> Result<(), String> {
    if text.len() > MAX_BYTES {
        return Err(format!("the link is longer than {} MB", MAX_BYTES >> 20));
    }
    Ok(())
}

impl ShareLink {
    /// Reads the text of a link.
    ///
    /// # Errors
    /// Fails if the text is malformed or too long, or has another format version.
    pub fn parse(text: &[u8]) -> Result<ShareLink, String> {
        check_length(text)?;
        let header: Header = serde_json::from_slice(text).map_err(|e| format!("not a link: {e}"))?;
        if header.format != FORMAT {
            return Err("not a link: it has another format".to_owned());
        }
        if header.version != VERSION {
            return Err(format!("format version {}: this program reads {VERSION}", header.version));
        }
        let link: ShareLink = serde_json::from_slice(text).map_err(|e| format!("not a link: {e}"))?;
        if link.runs.is_empty() {
            return Err("not a link: it has no run".to_owned());
        }
        Ok(link)
    }

    /// Makes the event indexes valid under this [`REPLAY_VERSION`], and returns the focus. For a link from another
    /// version this runs the cluster, so the caller must limit time and memory.
    ///
    /// # Errors
    /// Fails if the cluster cannot be started.
    pub fn adapt(&mut self) -> Result<Focus, String> {
        let mut focus: Focus = serde_json::from_value(self.focus.clone()).unwrap_or_default();
        if self.replay_version != REPLAY_VERSION {
            cluster::upgrade::flags(&mut self.config);
            focus.request = retime::runs(&self.config, &mut self.runs, &self.moments, self.request.as_ref())?;
        }
        Ok(focus)
    }
}

/// Converts the text of a link to the response to [`protocol::host::Op::OpenLink`].
///
/// # Errors
/// Fails like [`ShareLink::parse`], [`ShareLink::adapt`] and [`replay_message`].
pub fn open(text: &[u8]) -> Result<(OpenedLink, Vec<u8>), String> {
    let mut link = ShareLink::parse(text)?;
    let opened =
        OpenedLink { focus: protocol::encode(&link.adapt()?), exact: link.replay_version == REPLAY_VERSION };
    let boot = protocol::encode(&Boot { config: link.config, ..Boot::default() });
    Ok((opened, replay_message(&boot, link.runs)?))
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
    let total = runs.iter().fold(0u64, |total, run| total.saturating_add(run.end));
    if total > MAX_EVENTS {
        return Err(format!("it runs for {total} events, a page runs {MAX_EVENTS} again at most"));
    }
    Ok([&(boot.len() as u32).to_le_bytes(), boot, &log(runs)].concat())
}

/// Encodes runs as the worker's input log.
pub fn log(runs: Vec<Run>) -> Vec<u8> {
    let mut out = Vec::new();
    for Run { end, inputs } in runs {
        input_log::write(inputs, &mut out);
        out.extend(end.to_le_bytes());
        out.extend(0u32.to_le_bytes());
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::Input;

    #[test]
    fn link_round_trips() {
        let config = Config { seed: 7, members: 1, kube: false, ..Config::default() };
        let session = Session::boot(Boot { config: config.clone(), ..Boot::default() }).unwrap();
        let run = |event, end| Run {
            end,
            inputs: vec![LoggedInput { event, time: None, input: Input::TermEof { term: 1 } }],
        };
        let runs = || vec![run(3, 9), run(0, 5)];
        let focus = protocol::encode(&Focus { request: Some(4), paused: true, ..Focus::default() });
        let request = LinkRequest { focus: focus.clone(), moments: Vec::new() };
        let (opened, replay) = open(&encode(&session, request, &log(runs())).unwrap()).unwrap();
        let boot = protocol::encode(&Boot { config, ..Boot::default() });
        assert_eq!((opened.exact, opened.focus, Ok(replay)), (true, focus, replay_message(&boot, runs())));
    }

    #[test]
    fn invalid_links_are_rejected() {
        assert!(open(b"").unwrap_err().starts_with("not a link: "));
        assert!(open("[".repeat(100_000).as_bytes()).unwrap_err().starts_with("not a link: "));
        let older = br#"{"format": "etcdscope link", "version": 2}"#;
        assert_eq!(open(older).unwrap_err(), "format version 2: this program reads 3");
        let endless =
            vec![Run { end: MAX_EVENTS, inputs: Vec::new() }, Run { end: u64::MAX, inputs: Vec::new() }];
        assert!(
            replay_message(&[], endless)
                .unwrap_err()
                .starts_with("it runs for 18446744073709551615 events, ")
        );
    }
}
