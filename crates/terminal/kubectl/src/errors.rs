//! Errors, formatted like kubectl's `CheckErr`: the text depends on the error's type and on whether it is
//! aggregated.

use crate::http::status_text;
use crate::{ExitError, RunResult};
use apimachinery::errors::StatusReason;
use apimachinery::json::Json;
use gocompat::strconv::quote;
use shell::Exit;

#[derive(Clone, Debug)]
pub(crate) enum KubectlError {
    /// A Status from the server, or one derived from another error response.
    Status(Json),
    /// A transport error: `Get "https://…": dial tcp …`.
    Url { verb: String, url: String, error: String },
    /// `error: text`
    Text(String),
    /// Always printed verbatim.
    Raw(String),
    /// Partial output, followed by `error: text`.
    Printed(String, String),
    /// The output is closed; nothing is printed.
    Closed(i32),
}

impl KubectlError {
    pub(crate) fn text(t: impl Into<String>) -> KubectlError {
        KubectlError::Text(t.into())
    }

    /// Go's `err.Error()`
    pub(crate) fn message(&self) -> String {
        match self {
            KubectlError::Status(s) => s.str_at("message").to_owned(),
            KubectlError::Url { verb, url, error } => format!("{verb} {}: {error}", quote(url)),
            KubectlError::Text(t) | KubectlError::Raw(t) | KubectlError::Printed(_, t) => t.clone(),
            KubectlError::Closed(_) => String::new(),
        }
    }

    /// Adds a prefix such as `error when creating "x.yaml": `. A Status remains a Status.
    pub(crate) fn sourced(self, verb: &str, source: &str) -> KubectlError {
        if source.is_empty() {
            return self;
        }
        let text = format!("error when {verb} {}: {}", quote(source), self.message());
        match self {
            KubectlError::Status(mut s) => {
                s.set_at("message", text);
                KubectlError::Status(s)
            }
            KubectlError::Text(_) | KubectlError::Url { .. } => KubectlError::Text(text),
            other => other,
        }
    }

    /// Reports whether this is a Status with the given reason.
    pub(crate) fn is(&self, reason: StatusReason) -> bool {
        matches!(self, KubectlError::Status(s) if StatusReason::of(s) == reason)
    }

    /// Formats the error on its own.
    pub(crate) fn alone(&self) -> String {
        match self {
            KubectlError::Status(s) if StatusReason::of(s) == StatusReason::Invalid => status_text(s, ""),
            KubectlError::Text(t) | KubectlError::Printed(_, t) if !t.starts_with("error: ") => {
                format!("error: {t}")
            }
            other => other.among(),
        }
    }

    /// Formats the error as part of an aggregate.
    pub(crate) fn among(&self) -> String {
        match self {
            KubectlError::Status(s) if StatusReason::of(s) == StatusReason::Unauthorized => {
                format!("error: You must be logged in to the server ({})", s.str_at("message"))
            }
            KubectlError::Status(s) => match s.str_at("reason") {
                "" => format!("Error from server: {}", s.str_at("message")),
                r => format!("Error from server ({r}): {}", s.str_at("message")),
            },
            KubectlError::Url { url, error, .. } if error.ends_with("connection refused") => {
                let host = url.split_once("://").map_or(url.as_str(), |s| s.1);
                let host = host.split(['/', '?']).next().unwrap_or_default();
                format!(
                    "The connection to the server {host} was refused - did you specify the right host or port?"
                )
            }
            KubectlError::Url { error, .. } => format!("Unable to connect to the server: {error}"),
            KubectlError::Text(t) | KubectlError::Raw(t) | KubectlError::Printed(_, t) => t.clone(),
            KubectlError::Closed(_) => String::new(),
        }
    }
}

impl From<ExitError> for KubectlError {
    fn from(ExitError(status, text): ExitError) -> KubectlError {
        match text.strip_prefix("error: ") {
            Some(t) => KubectlError::Text(t.to_owned()),
            None if text.is_empty() => KubectlError::Closed(status),
            None => KubectlError::Raw(text),
        }
    }
}

impl From<Exit> for KubectlError {
    fn from(e: Exit) -> KubectlError {
        KubectlError::Closed(e.0)
    }
}

impl From<KubectlError> for ExitError {
    fn from(p: KubectlError) -> ExitError {
        match p {
            KubectlError::Closed(s) => ExitError(s, String::new()),
            p => ExitError(1, p.alone()),
        }
    }
}

/// Converts the collected errors to the command's result.
pub(crate) fn done(mut errors: Vec<KubectlError>) -> RunResult {
    match errors.len() {
        0 => Ok(0),
        1 => Err(errors.remove(0).into()),
        _ => {
            let lines: Vec<String> =
                errors.iter().map(KubectlError::among).map(|t| t.trim_end_matches('\n').to_owned()).collect();
            Err(ExitError(1, lines.join("\n")))
        }
    }
}
