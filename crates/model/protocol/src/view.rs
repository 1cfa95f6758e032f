//! Read-only commands: subscriptions, stepping options and editor support.

use serde::{Deserialize, Serialize};
use trace::{Phase, Stage};

use crate::query::{AnyQuery, SubscriptionId};
use crate::{TermId, TraceId};

/// A command that does not change the cluster. The page chooses `request_id` to match the response.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum ViewCommand {
    /// Creates or replaces a subscription. Its result is sent immediately.
    Subscribe { id: SubscriptionId, query: AnyQuery },
    /// Cancels a subscription.
    Unsubscribe { id: SubscriptionId },
    /// Cancels every subscription. A rewind restores those of its checkpoint, which the page does not know.
    UnsubscribeAll,
    /// Sets the user-supplied input for [`crate::query::Source::DecoderInput`]. Its format is detected.
    SetDecoderInput { data: Vec<u8> },
    /// Selects the request to step through.
    Follow(Follow),
    /// Selects the API server, by index, whose watch cache and encryption configuration the queries use.
    SelectApiServer(usize),
    /// Replaces the breakpoints.
    Breakpoints(Vec<Breakpoint>),
    /// Requests [`crate::Event::Diagnostics`] for a manifest, or for a shell script that starts with `#!`.
    Check { request_id: u32, text: String },
    /// Requests [`crate::Event::Suggestions`] for byte offset `at` of a manifest.
    Suggest { request_id: u32, text: String, at: u32 },
    /// Requests [`crate::Event::Completions`] for byte offset `at` of a command line.
    Complete { request_id: u32, term: TermId, line: String, at: u32 },
    /// Replaces the steps of the running lesson with those of a draft, and makes the step with this index current.
    /// An invalid draft is ignored. Only for previews: the inputs no longer reproduce the result.
    Draft { text: String, step: usize },
}

/// Which request is followed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum Follow {
    /// Steps stop at the next stage of any request.
    Nothing,
    /// A specific request.
    Trace(TraceId),
    /// The main request of the next command in this terminal, or its last request if it sends only auxiliary ones.
    NextCommand(TermId),
}

/// What the sender of a share link was looking at.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Focus {
    /// The followed request.
    pub request: Option<TraceId>,
    /// The phase of it that was shown.
    #[cfg_attr(test, ts(type = "string | null"))]
    pub phase: Option<Phase>,
    /// The stage, if one was shown instead of the whole phase.
    #[cfg_attr(test, ts(type = "string | null"))]
    pub stage: Option<Stage>,
    /// Whether the cluster was paused.
    pub paused: bool,
}

/// Pauses the simulation when a matching request completes a stage.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Breakpoint {
    #[cfg_attr(test, ts(type = "string"))]
    pub stage: Stage,
    /// Only this request.
    pub trace: Option<TraceId>,
    /// A verb such as `PUT`. Empty matches any.
    pub verb: String,
    /// A resource such as `configmaps`. Empty matches any.
    pub resource: String,
}

/// An error in a text. Lines and columns start at 1; columns count characters, and the end is exclusive.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Diagnostic {
    pub line: u32,
    pub column: u32,
    pub end_line: u32,
    pub end_column: u32,
    /// As the API server, kubectl or the shell would print it.
    pub message: String,
}

/// A completion candidate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Suggestion {
    /// The replacement for the word at the cursor. A field name ends with `:`.
    pub text: String,
    /// A type or short description, such as `[]Container`. May be empty.
    pub detail: String,
}
