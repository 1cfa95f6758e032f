//! The JSON of the engine's rare operations. Their TypeScript types are generated, so that no layout is written twice.
//!
//! If a body has an input log too, that follows the JSON after a line feed, in the binary form of [`Op::Result`].

#[cfg(doc)]
use crate::host::Op;

use crate::host::Boot;
use crate::view::{Breakpoint, Focus, Follow};
use crate::{Command, Config, Input, Run, ViewCommand, encode};
use serde::{Deserialize, Serialize};

/// The response to [`Op::Status`].
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Status {
    /// The cluster's seed, in decimal. It can exceed JavaScript's integers.
    pub seed: String,
    /// The number of terminal lines since the last command began, including its own.
    pub lines_since_command: u32,
}

/// The request of [`Op::Link`].
#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LinkRequest {
    /// An encoded [`Focus`].
    pub focus: Vec<u8>,
    /// One for each input and for the end of each run, in order.
    pub moments: Vec<Moment>,
}

/// When an input entered or a run ended. Unlike an event index, that stays meaningful under another replay version.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Moment {
    /// The virtual time since the run began, in ns.
    pub time: u64,
    /// See [`crate::RunProgress::command_running`].
    pub busy: bool,
}

/// The response to [`Op::OpenLink`].
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OpenedLink {
    /// Whether the link has this replay version.
    pub exact: bool,
    /// An encoded [`Focus`].
    pub focus: Vec<u8>,
}

/// The response to [`Op::Scenario`].
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PlayedScenario {
    /// An encoded [`crate::lesson::Evidence`].
    pub evidence: Vec<u8>,
}

/// The request of [`Op::Script`].
#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ScriptRequest {
    pub config: Config,
    pub script: String,
}

/// The response to [`Op::Script`].
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ScriptResult {
    /// Standard output and standard error, in the order written.
    pub output: String,
    /// What `etcdscope run --trace` writes.
    pub traces: String,
}

/// The request of [`Op::Encode`]: a message that the page's Rust code would encode.
#[derive(Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum PlainMessage {
    Boot(Boot),
    Focus(Focus),
    Input(Input),
    Run(Run),
    Follow(Follow),
    Breakpoints(Vec<Breakpoint>),
}

impl PlainMessage {
    /// Returns the postcard form. Except for `Boot` and `Focus`, that is a [`Command`].
    pub fn encode(self) -> Vec<u8> {
        encode(&match self {
            PlainMessage::Boot(boot) => return encode(&boot),
            PlainMessage::Focus(focus) => return encode(&focus),
            PlainMessage::Input(input) => Command::Input(input),
            PlainMessage::Run(run) => Command::Run(run),
            PlainMessage::Follow(follow) => Command::View(ViewCommand::Follow(follow)),
            PlainMessage::Breakpoints(list) => Command::View(ViewCommand::Breakpoints(list)),
        })
    }
}

/// The response to [`Op::Transcript`].
#[derive(Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Transcript {
    /// The output of all terminals.
    pub output: String,
    /// The number of their prompts.
    pub prompts: u32,
}
