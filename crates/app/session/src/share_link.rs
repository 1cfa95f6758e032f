//! A world as a text for a link: how it began and what was given to it since. Whoever opens it runs the same inputs again.
//!
//! A reload of the page restarts every process from its disks, and events count from 0 again: such a world has several runs.

use crate::desk::Desk;
use crate::result::{ENGINE, Logged, Outcome, entry, logged, write};
use protocol::Config;
use protocol::host::Boot;
use serde::{Deserialize, Serialize};

/// What the text begins with saying.
const FORMAT: &str = "etcdscope link";
/// The version written, and the only one read.
const VERSION: u32 = 2;
/// Longest text that is read, bytes.
const LONGEST: usize = 4 << 20;
/// Most events that a page runs again: two days of a quiet cluster, minutes of whoever waits for it.
const EVENTS: u64 = 50_000_000;

#[derive(Debug, PartialEq, Serialize, Deserialize)]
struct Linked {
    format: String,
    version: u32,
    engine: String,
    config: Config,
    runs: Vec<Run>,
}

/// What was given to a world between two loads of the page.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize)]
struct Run {
    /// The event at which its disks were saved for the next run, or the link was made.
    end: u64,
    inputs: Vec<Logged>,
}

impl Desk {
    /// The running world as a text, from the log that the worker keeps; an entry without bytes ends a run.
    ///
    /// # Errors
    /// A lesson's world, which has its own file, or a log that cannot be read.
    pub fn link(&self, mut log: &[u8]) -> Result<Vec<u8>, String> {
        if self.session().is_some() {
            return Err("a lesson is passed on as its file".to_owned());
        }
        let mut runs = Vec::new();
        let mut run = Run::default();
        while !log.is_empty() {
            match entry(&mut log)? {
                (end, []) => runs.push(Run { end, ..core::mem::take(&mut run) }),
                (event, command) => run.inputs.push(logged(event, command)?),
            }
        }
        runs.push(Run { end: self.ran().event, ..run });
        let linked = Linked {
            format: FORMAT.to_owned(),
            version: VERSION,
            engine: ENGINE.to_owned(),
            config: self.world().world().config().clone(),
            runs,
        };
        serde_json::to_vec(&linked).map_err(|e| e.to_string())
    }
}

/// What the worker needs to run a world again: the length of its boot message u32, the boot message, and the log in the form in
/// which it was handed over, with an entry without bytes at the end of every run. The text is a link's, or the result of a lesson:
/// that has no boot message, since the lesson itself is not in it.
///
/// # Errors
/// Why the text is none that this engine can run.
pub fn open(text: &[u8]) -> Result<Vec<u8>, String> {
    if text.len() > LONGEST {
        return Err(format!("longer than {} MB", LONGEST >> 20));
    }
    let head: Head = serde_json::from_slice(text).map_err(|e| format!("not a world: {e}"))?;
    if head.format != FORMAT {
        let result = Outcome::parse(text)?;
        same(&result.engine)?;
        return opened(&[], vec![Run { end: result.end, inputs: result.inputs }]);
    }
    if head.version != VERSION {
        return Err(format!("version {}: this page reads version {VERSION}", head.version));
    }
    same(&head.engine)?;
    let linked: Linked = serde_json::from_slice(text).map_err(|e| format!("not a world: {e}"))?;
    opened(&protocol::encode(&Boot { config: linked.config, ..Boot::default() }), linked.runs)
}

/// What every version has.
#[derive(Deserialize)]
struct Head {
    format: String,
    version: u32,
    engine: String,
}

/// Inputs mean the same only to the engine that they were given to.
fn same(engine: &str) -> Result<(), String> {
    if engine == ENGINE { Ok(()) } else { Err(format!("it was made by {engine}, this page has {ENGINE}")) }
}

fn opened(boot: &[u8], runs: Vec<Run>) -> Result<Vec<u8>, String> {
    let mut out = (boot.len() as u32).to_le_bytes().to_vec();
    out.extend(boot);
    let mut all = 0u64;
    for Run { end, inputs } in runs {
        all = all.saturating_add(end);
        if all > EVENTS {
            return Err(format!("it runs for {all} events, a page runs {EVENTS} again at most"));
        }
        write(inputs, &mut out);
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
    fn a_world_is_the_same_on_the_other_side() {
        let config = Config { seed: 7, members: 1, kube: false, ..Config::default() };
        let desk = Desk::boot(Boot { config: config.clone(), ..Boot::default() }).unwrap();
        let command = protocol::encode(&Command::Input(Input::TermEof { term: 1 }));
        // Given at event 3 of a run that ended with event 9, and the same at event 0 of the next one.
        let given =
            |event: u64| [&event.to_le_bytes()[..], &(command.len() as u32).to_le_bytes(), &command].concat();
        let end = |event: u64| [&event.to_le_bytes()[..], &[0; 4]].concat();
        let log = [given(3), end(9), given(0)].concat();
        let boot = protocol::encode(&Boot { config, ..Boot::default() });
        let opened = open(&desk.link(&log).unwrap()).unwrap();
        assert_eq!(opened[4..4 + boot.len()], boot);
        assert_eq!(opened[4 + boot.len()..], [log, end(desk.ran().event)].concat());
    }

    #[test]
    fn hostile_texts_are_refused() {
        assert!(open(b"").unwrap_err().starts_with("not a world: "));
        assert!(open("[".repeat(100_000).as_bytes()).unwrap_err().starts_with("not a world: "));
        let text = r#"{"format":"etcdscope link","version":9,"engine":"x","config":{},"runs":[]}"#;
        assert_eq!(open(text.as_bytes()).unwrap_err(), "version 9: this page reads version 2");
        assert!(open(text.replace(":9", ":2").as_bytes()).unwrap_err().starts_with("it was made by x, "));
        let endless =
            vec![Run { end: EVENTS, inputs: Vec::new() }, Run { end: u64::MAX, inputs: Vec::new() }];
        assert!(opened(&[], endless).unwrap_err().starts_with("it runs for 18446744073709551615 events, "));
    }
}
