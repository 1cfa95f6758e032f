//! `metav1.Status`: what the API server answers when something went wrong (or was deleted), with the codes, reasons
//! and messages of `k8s.io/apimachinery/pkg/api/errors`.

use crate::field::{FieldError, aggregate};
use crate::json::{Json, append_string, go_quote};

/// One element of `details.causes`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cause {
    /// For programs: `FieldValueRequired`, `UnexpectedServerResponse`; may be empty.
    pub reason: String,
    /// For people; without the field's path.
    pub message: String,
    /// `spec.containers[0].image`; empty unless it is about a field.
    pub field: String,
}

/// What the failure is about, for programs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Details {
    /// Of the object that the request was about; may be empty.
    pub name: String,
    /// Of the object's resource; empty: core.
    pub group: String,
    /// The resource's plural, or a kind where an object is invalid.
    pub kind: String,
    /// Of the object that is there, on a conflict or a deletion.
    pub uid: String,
    /// One for each thing that is wrong.
    pub causes: Vec<Cause>,
    /// When to try again; 0: no word about it.
    pub retry_after_seconds: i32,
}

/// A Status object. As an error its `Display` is the message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Status {
    /// `Success` or `Failure`.
    pub status: String,
    /// What kubectl prints behind `Error from server (…):`.
    pub message: String,
    /// For programs: `NotFound`, `Invalid`, …; may be empty.
    pub reason: String,
    /// What it is about; not every refusal tells.
    pub details: Option<Details>,
    /// The HTTP status.
    pub code: u16,
}

impl std::fmt::Display for Status {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.message)
    }
}
impl std::error::Error for Status {}

/// `pods`, `deployments.apps`: a resource or kind with its group, as messages show it.
fn qualified(group: &str, word: &str) -> String {
    if group.is_empty() { word.to_string() } else { format!("{word}.{group}") }
}

impl Status {
    /// A failure of any kind.
    pub fn failure(code: u16, reason: &str, message: impl Into<String>) -> Status {
        Status {
            status: "Failure".into(),
            message: message.into(),
            reason: reason.into(),
            details: None,
            code,
        }
    }
    fn with(mut self, d: Option<Details>) -> Status {
        self.details = d;
        self
    }

    /// `Pod "x" is invalid: [ … ]`, one cause for each error.
    pub fn invalid(group: &str, kind: &str, name: &str, errors: &[FieldError]) -> Status {
        let head = format!("{} {} is invalid", qualified(group, kind), go_quote(name));
        let m = if errors.is_empty() { head } else { format!("{head}: {}", aggregate(errors)) };
        let mut d =
            Details { name: name.into(), group: group.into(), kind: kind.into(), ..Details::default() };
        d.causes = errors
            .iter()
            .map(|e| Cause {
                reason: e.error_type.reason().into(),
                message: e.body(),
                field: e.field.clone(),
            })
            .collect();
        Status::failure(422, "Invalid", m).with(Some(d))
    }
    /// 400 `BadRequest`: the request could not be read.
    pub fn bad_request(reason: impl Into<String>) -> Status {
        Status::failure(400, "BadRequest", reason)
    }
    /// What a client makes of an answer that holds no Status (`NewGenericServerResponse`).
    pub fn generic(
        code: u16,
        verb: &str,
        (group, resource): (&str, &str),
        name: &str,
        server_message: &str,
        retry_after: i32,
        unexpected: bool,
    ) -> Status {
        let plain = |r: &'static str, m: &str| (r, m.to_string());
        let (reason, mut message) = match code {
            409 if verb == "POST" => plain("AlreadyExists", "the server reported a conflict"),
            409 => plain("Conflict", "the server reported a conflict"),
            404 => plain("NotFound", "the server could not find the requested resource"),
            400 => plain("BadRequest", "the server rejected our request for an unknown reason"),
            401 => plain("Unauthorized", "the server has asked for the client to provide credentials"),
            403 => plain("Forbidden", server_message),
            406 if server_message.is_empty() || server_message == "unknown" => plain(
                "NotAcceptable",
                "the server was unable to respond with a content type that the client supports",
            ),
            406 => plain("NotAcceptable", server_message),
            415 => plain("UnsupportedMediaType", server_message),
            405 => {
                plain("MethodNotAllowed", "the server does not allow this method on the requested resource")
            }
            422 => plain("Invalid", "the server rejected our request due to an error in our request"),
            503 => plain("ServiceUnavailable", "the server is currently unable to handle the request"),
            504 => plain(
                "Timeout",
                "the server was unable to return a response in the time allotted, but may still be processing the request",
            ),
            429 => plain(
                "TooManyRequests",
                "the server has received too many requests and has asked us to try again later",
            ),
            c if c >= 500 => (
                "InternalError",
                format!(
                    "an error on the server ({}) has prevented the request from succeeding",
                    go_quote(server_message)
                ),
            ),
            c => (
                "",
                format!("the server responded with the status code {c} but did not return more information"),
            ),
        };
        if !(group.is_empty() && resource.is_empty()) {
            let tail = if name.is_empty() { String::new() } else { format!(" {name}") };
            message = format!("{message} ({} {}{tail})", verb.to_lowercase(), qualified(group, resource));
        }
        let mut d =
            Details { name: name.into(), group: group.into(), kind: resource.into(), ..Details::default() };
        d.retry_after_seconds = retry_after;
        if unexpected {
            d.causes.push(Cause {
                reason: "UnexpectedServerResponse".into(),
                message: server_message.into(),
                field: String::new(),
            });
        }
        Status::failure(code, reason, message).with(Some(d))
    }

    /// The JSON text in Go's field order, without a final newline.
    pub fn to_vec(&self) -> Vec<u8> {
        let mut out = Vec::with_capacity(256);
        out.extend_from_slice(br#"{"kind":"Status","apiVersion":"v1","metadata":{}"#);
        let text = |out: &mut Vec<u8>, comma: bool, key: &str, v: &str| {
            if v.is_empty() {
                return comma;
            }
            if comma {
                out.push(b',');
            }
            append_string(key, out);
            out.push(b':');
            append_string(v, out);
            true
        };
        text(&mut out, true, "status", &self.status);
        text(&mut out, true, "message", &self.message);
        text(&mut out, true, "reason", &self.reason);
        if let Some(d) = &self.details {
            out.extend_from_slice(b",\"details\":{");
            let mut comma = text(&mut out, false, "name", &d.name);
            comma = text(&mut out, comma, "group", &d.group);
            comma = text(&mut out, comma, "kind", &d.kind);
            comma = text(&mut out, comma, "uid", &d.uid);
            if !d.causes.is_empty() {
                if comma {
                    out.push(b',');
                }
                comma = true;
                out.extend_from_slice(b"\"causes\":[");
                for (i, c) in d.causes.iter().enumerate() {
                    if i > 0 {
                        out.push(b',');
                    }
                    out.push(b'{');
                    let mut comma = text(&mut out, false, "reason", &c.reason);
                    comma = text(&mut out, comma, "message", &c.message);
                    text(&mut out, comma, "field", &c.field);
                    out.push(b'}');
                }
                out.push(b']');
            }
            if d.retry_after_seconds != 0 {
                if comma {
                    out.push(b',');
                }
                out.extend_from_slice(format!("\"retryAfterSeconds\":{}", d.retry_after_seconds).as_bytes());
            }
            out.push(b'}');
        }
        if self.code != 0 {
            out.extend_from_slice(format!(",\"code\":{}", self.code).as_bytes());
        }
        out.push(b'}');
        out
    }

    /// As [`Status::to_vec`], as a value.
    pub fn to_json(&self) -> Json {
        Json::parse(&self.to_vec()).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::field::Path;

    #[test]
    fn texts() {
        let e =
            [FieldError::required(&Path::new("metadata").child("name"), "name or generateName is required")];
        let s = Status::invalid("", "ConfigMap", "", &e);
        assert_eq!(
            s.to_string(),
            "ConfigMap \"\" is invalid: metadata.name: Required value: name or generateName is required"
        );
        assert_eq!(
            s.to_json().at("details.causes[0]").unwrap().to_text(),
            r#"{"field":"metadata.name","message":"Required value: name or generateName is required","reason":"FieldValueRequired"}"#
        );
        assert_eq!(
            Status::generic(404, "GET", ("", "pods"), "a", "", 0, true).to_string(),
            "the server could not find the requested resource (get pods a)"
        );
    }
}
