//! The WebSocket between `etcdscope serve --page` and the worker that runs its cluster.
//!
//! ```text
//!   worker                                              relay
//!     ── text: the token of the link ────────────────────▶
//!     ◀─ text: Welcome as JSON; or it closes ─────────────
//!     ◀─ binary: a Command with an Input::External ───────     from here on in any order
//!     ── binary: the result of Op::TakeReplies ──────────▶
//!     ── text: RESET ────────────────────────────────────▶
//! ```

use serde::{Deserialize, Serialize};

/// The path of the socket on the page's origin.
pub const PATH: &str = "/connect";

/// The close code for a token that is not this start's.
pub const WRONG_TOKEN: u16 = 4401;

/// The close code for a tab that arrives while another is connected.
pub const OTHER_TAB: u16 = 4409;

/// Makes the relay close all its clients' connections, because the cluster has discarded history that they have seen.
pub const RESET: &str = "reset";

/// Describes the cluster that the worker is to start.
#[derive(Debug, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Welcome {
    /// The relay's [`crate::REPLAY_VERSION`], which decides how its inputs are encoded.
    pub replay_version: u32,
    /// An encoded [`crate::host::Boot`].
    pub boot: Vec<u8>,
    pub info: RelayInfo,
}

/// What the page shows about a connection.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct RelayInfo {
    /// A shell command that points the user's programs at the cluster.
    pub setup: String,
    /// The date at virtual time 0, in seconds since the Unix epoch.
    pub start_date: u32,
}
