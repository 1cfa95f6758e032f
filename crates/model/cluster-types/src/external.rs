//! The messages between programs outside the simulation and the cluster's gateway.
//!
//! ```text
//!   Connect                 ─▶ Connected, … Aborted
//!   Http                    ─▶ Head, Data…, End
//!   GrpcOpen, GrpcData…     ─▶ Head, Data…, End
//! ```
//!
//! Any call can end with [`Reply::Aborted`] instead. The sender ends every call with [`Message::Close`].

use serde::{Deserialize, Serialize};

/// The bearer token of the cluster's administrator. It is public, so it cannot protect a real port.
pub const ADMIN_TOKEN: &str = "etcdscope-admin";

/// Identifies a call. The sender assigns it.
pub type CallId = u64;

/// Header fields in order, without HTTP/2's pseudo-headers. A request's names are in lower case.
pub type Headers = Vec<(String, String)>;

/// Returns the name of the simulated process that stands for a program.
pub fn process_name(program: &str) -> String {
    format!("external {program}")
}

/// A server, by its zero-based index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Server {
    ApiServer(u8),
    /// The client port of an etcd member.
    Member(u8),
}

/// What a program sends.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "ExternalMessage"))]
pub enum Message {
    /// Holds an idle connection to a server, so that a real connection can be closed when that one is.
    Connect(Server),
    /// A complete HTTP request. `target` is the path and the query.
    Http {
        server: Server,
        /// The [`Message::Connect`] of the real connection that carried it.
        connection: CallId,
        method: String,
        target: String,
        headers: Headers,
        #[serde(with = "serde_bytes")]
        #[cfg_attr(feature = "typescript", ts(type = "number[]"))]
        body: Vec<u8>,
    },
    /// Starts a call to a member. `path` names the method, as in `/etcdserverpb.KV/Put`.
    GrpcOpen { member: u8, path: String, headers: Headers },
    /// Length-prefixed request messages, or parts of them. `end` half-closes the call.
    GrpcData {
        #[serde(with = "serde_bytes")]
        #[cfg_attr(feature = "typescript", ts(type = "number[]"))]
        data: Vec<u8>,
        end: bool,
    },
    /// Forgets the call, and cancels it if it is still running.
    Close,
    /// Closes every call, whatever the ID of this message.
    CloseAll,
}

/// What the cluster sends back.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reply {
    /// The server has accepted a [`Message::Connect`].
    Connected,
    /// The start of the response. With `end`, nothing follows, as in gRPC's Trailers-Only response.
    Head { status: u16, headers: Headers, end: bool },
    /// A part of the body.
    Data(#[serde(with = "serde_bytes")] Vec<u8>),
    /// The end of the response.
    End { trailers: Headers },
    /// The server has refused or closed the connection.
    Aborted,
}
