//! Properties of a request that are derived from its trace.

use protocol::query::Outcome;
use sim::TraceRecord;
use trace::{Attribute, RequestInfo, Stage, StorageResult, find};

/// Returns the parsed URL, once the request has passed the API server's HTTP stage.
pub fn info(t: &TraceRecord) -> Option<&RequestInfo> {
    find!(t.spans_of(Stage::Http).next()?.attributes, Attribute::Http(info) => &**info)
}

/// Returns the request target including the query, which kubectl omits from its traces.
pub fn full_target(t: &TraceRecord) -> String {
    match info(t).filter(|info| !info.query.is_empty()) {
        Some(info) => format!("{}?{}", t.request.path(), info.query),
        None => t.request.target().to_owned(),
    }
}

/// Reports whether the request is a component's lease renewal.
pub fn renews_lease(t: &TraceRecord) -> bool {
    !t.client.is_user()
        && matches!(t.request.verb(), "GET" | "PUT")
        && t.request.target().contains("/leases/")
}

/// Returns the status of the API server's response, once there is one.
pub fn outcome(t: &TraceRecord) -> Option<Outcome> {
    let reason_phrase = |code| match code {
        200 => "OK",
        201 => "Created",
        202 => "Accepted",
        _ => "",
    };
    let (code, reason, message) = find!(t.spans_of(Stage::Response).next_back()?.attributes,
        Attribute::Response { code, .. } => (*code, reason_phrase(*code), ""),
        Attribute::ErrorResponse { code, reason, message } => (*code, &**reason, &**message),
    )?;
    Some(Outcome { code, reason: reason.to_owned(), message: message.to_owned() })
}

/// Returns the key and revision that the request's last storage operation wrote.
pub fn written(t: &TraceRecord) -> Option<(&str, i64)> {
    let attributes = &t.spans_of(Stage::Storage).next_back()?.attributes;
    let revision =
        find!(attributes, Attribute::StorageResult(StorageResult::Written { revision }) => *revision);
    attributes.key().zip(revision)
}
