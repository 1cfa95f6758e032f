//! `metav1.Status` failures: what every refused request is answered with, in the original's words.

use crate::json::{Json, append_string};
use gocompat::strconv::quote;
use std::fmt;

/// One cause in `details.causes`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StatusCause {
    /// Machine-readable, as `FieldValueInvalid`.
    pub reason: String,
    /// What is wrong, without the field's path.
    pub message: String,
    /// `spec.containers[0].image`
    pub field: String,
}

/// `status.details`: what the failure is about, for programs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StatusDetails {
    /// Name of the object, or of the operation for server timeouts.
    pub name: String,
    /// API group of the resource; empty: core.
    pub group: String,
    /// The *resource* for most errors, the kind for validation errors.
    pub kind: String,
    /// Only in successes of deletion.
    pub uid: String,
    /// One for each field that is wrong.
    pub causes: Vec<StatusCause>,
    /// When to try again; 0: no word about it. Also sent as the header `Retry-After`.
    pub retry_after_seconds: i64,
}

/// A failure. `reason` is empty for errors that the original passes on as they are.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApiError {
    /// HTTP status code.
    pub code: u16,
    /// As `NotFound`.
    pub reason: &'static str,
    /// What kubectl prints behind `Error from server (…):`.
    pub message: String,
    /// `None` prints no `details` at all.
    pub details: Option<Box<StatusDetails>>,
    /// `metadata.continue`: a token that continues an expired list inconsistently.
    pub continue_token: Option<String>,
}

impl std::error::Error for ApiError {}

impl fmt::Display for ApiError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

/// A group and a resource as errors name them: `pods`, `deployments.apps`.
pub fn qualified(group: &str, resource: &str) -> String {
    if group.is_empty() { resource.to_owned() } else { format!("{resource}.{group}") }
}

impl fmt::Display for StatusCause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.field, self.message)
    }
}

impl From<crate::field::FieldError> for StatusCause {
    fn from(e: crate::field::FieldError) -> StatusCause {
        StatusCause { message: e.body(), reason: e.error_type.reason().to_owned(), field: e.field }
    }
}

impl StatusCause {
    /// `field.Invalid`; `value` is printed as it is.
    pub fn invalid(field: &str, value: &str, detail: &str) -> StatusCause {
        StatusCause {
            field: field.into(),
            reason: "FieldValueInvalid".into(),
            message: format!("Invalid value: {value}: {detail}"),
        }
    }

    /// `field.Forbidden`.
    pub fn forbidden(field: &str, detail: &str) -> StatusCause {
        StatusCause {
            field: field.into(),
            reason: "FieldValueForbidden".into(),
            message: format!("Forbidden: {detail}"),
        }
    }

    /// `field.Required`.
    pub fn required(field: &str, detail: &str) -> StatusCause {
        StatusCause {
            field: field.into(),
            reason: "FieldValueRequired".into(),
            message: if detail.is_empty() {
                "Required value".into()
            } else {
                format!("Required value: {detail}")
            },
        }
    }

    /// `field.NotSupported`, with the value quoted and the supported values as given.
    pub fn not_supported(field: &str, value: &str, supported: &[&str]) -> StatusCause {
        let list: Vec<String> = supported.iter().map(|s| format!("{s:?}")).collect();
        StatusCause {
            field: field.into(),
            reason: "FieldValueNotSupported".into(),
            message: format!("Unsupported value: {value}: supported values: {}", list.join(", ")),
        }
    }
}

/// Several errors as one text: the same text once, one bare, several as `[a, b]`.
pub fn aggregate(texts: impl IntoIterator<Item = String>) -> String {
    let mut list: Vec<String> = Vec::new();
    for t in texts {
        if !list.contains(&t) {
            list.push(t);
        }
    }
    if list.len() == 1 { list.remove(0) } else { format!("[{}]", list.join(", ")) }
}

impl ApiError {
    /// A failure with a code, a reason and a message.
    pub fn new(code: u16, reason: &'static str, message: impl Into<String>) -> ApiError {
        ApiError { code, reason, message: message.into(), details: None, continue_token: None }
    }

    fn with(mut self, details: StatusDetails) -> ApiError {
        self.details = Some(Box::new(details));
        self
    }

    fn about(group: &str, resource: &str, name: &str) -> StatusDetails {
        StatusDetails {
            name: name.into(),
            group: group.into(),
            kind: resource.into(),
            ..StatusDetails::default()
        }
    }

    /// 404 for an object.
    pub fn not_found(group: &str, resource: &str, name: &str) -> ApiError {
        let text = format!("{} {} not found", qualified(group, resource), quote(name));
        ApiError::new(404, "NotFound", text).with(Self::about(group, resource, name))
    }

    /// 404 for a path below an API group that nobody serves.
    pub fn no_such_resource() -> ApiError {
        ApiError::new(404, "NotFound", "the server could not find the requested resource")
            .with(StatusDetails::default())
    }

    /// 409 at create.
    pub fn already_exists(group: &str, resource: &str, name: &str) -> ApiError {
        let text = format!("{} {} already exists", qualified(group, resource), quote(name));
        ApiError::new(409, "AlreadyExists", text).with(Self::about(group, resource, name))
    }

    /// 409 at update or delete; `why` is the storage's or the strategy's text.
    pub fn conflict(group: &str, resource: &str, name: &str, why: &str) -> ApiError {
        let text = format!("Operation cannot be fulfilled on {} {name:?}: {why}", qualified(group, resource));
        ApiError::new(409, "Conflict", text).with(Self::about(group, resource, name))
    }

    /// 403 by authorization or admission.
    pub fn forbidden(group: &str, resource: &str, name: &str, why: &str) -> ApiError {
        let what = qualified(group, resource);
        let text = match (what.is_empty(), name.is_empty()) {
            (true, _) => format!("forbidden: {why}"),
            (false, true) => format!("{what} is forbidden: {why}"),
            (false, false) => format!("{what} {name:?} is forbidden: {why}"),
        };
        ApiError::new(403, "Forbidden", text).with(Self::about(group, resource, name))
    }

    /// 422 with the faults as causes; `kind` is a kind or, for some errors, a resource.
    pub fn invalid(group: &str, kind: &str, name: &str, faults: &[StatusCause]) -> ApiError {
        let causes = faults.to_vec();
        let what = qualified(group, kind);
        let text = aggregate(faults.iter().map(StatusCause::to_string));
        ApiError::new(422, "Invalid", format!("{what} {} is invalid: {text}", quote(name)))
            .with(StatusDetails { causes, ..Self::about(group, kind, name) })
    }

    /// 400: the request cannot be understood.
    pub fn bad_request(message: impl Into<String>) -> ApiError {
        ApiError::new(400, "BadRequest", message)
    }

    /// 401: nobody knows who asks.
    pub fn unauthorized() -> ApiError {
        ApiError::new(401, "Unauthorized", "Unauthorized")
    }

    /// 405 from the router.
    pub fn method_not_allowed() -> ApiError {
        ApiError::new(
            405,
            "MethodNotAllowed",
            "the server does not allow this method on the requested resource",
        )
        .with(StatusDetails::default())
    }

    /// 406: no form of the answer that the client accepts; these there are.
    pub fn not_acceptable(media_types: &[&str]) -> ApiError {
        let text = format!("only the following media types are accepted: {}", media_types.join(", "));
        ApiError::new(406, "NotAcceptable", text)
    }

    /// 415: the body is in a form that this resource does not take; these it takes.
    pub fn unsupported_media_type(media_types: &[&str]) -> ApiError {
        let text = format!(
            "the body of the request was in an unknown format - accepted media types include: {}",
            media_types.join(", ")
        );
        ApiError::new(415, "UnsupportedMediaType", text)
    }

    /// 406 from the router: no form of the route is accepted. Printed indented, as everything without a negotiated form.
    pub fn no_representation(media_types: &[&str]) -> ApiError {
        let text = format!("406: Not Acceptable\n\nAvailable representations: {}", media_types.join(", "));
        ApiError::new(406, "NotAcceptable", text).with(StatusDetails::default())
    }

    /// 415 from the router: the route does not take such a body.
    pub fn route_takes_no_such_body() -> ApiError {
        ApiError::new(415, "UnsupportedMediaType", "415: Unsupported Media Type")
            .with(StatusDetails::default())
    }

    /// 413: the body is longer than 3 MiB, or a patch has too many operations.
    pub fn request_entity_too_large(text: &str) -> ApiError {
        ApiError::new(413, "RequestEntityTooLarge", format!("Request entity too large: {text}"))
    }

    /// 500: something that a request should not be able to cause.
    pub fn internal(text: &str) -> ApiError {
        let causes = vec![StatusCause { message: text.into(), ..StatusCause::default() }];
        ApiError::new(500, "InternalError", format!("Internal error occurred: {text}"))
            .with(StatusDetails { causes, ..StatusDetails::default() })
    }

    /// 500 with the text as it is and no reason: any error the original does not know.
    pub fn raw(text: impl Into<String>) -> ApiError {
        ApiError::new(500, "", text)
    }

    /// 504: the request's deadline passed.
    pub fn timeout(text: &str) -> ApiError {
        ApiError::new(504, "Timeout", format!("Timeout: {text}")).with(StatusDetails::default())
    }

    /// 504: a resourceVersion from the future. From the watch cache it asks to come back after a second.
    pub fn too_large_resource_version(wanted: u64, current: u64, retry: i64) -> ApiError {
        let causes = vec![StatusCause {
            reason: "ResourceVersionTooLarge".into(),
            message: "Too large resource version".into(),
            field: String::new(),
        }];
        let text = format!("Timeout: Too large resource version: {wanted}, current: {current}");
        ApiError::new(504, "Timeout", text).with(StatusDetails {
            causes,
            retry_after_seconds: retry,
            ..StatusDetails::default()
        })
    }

    /// 410: the resourceVersion or the continue token is older than what etcd or the watch cache still has.
    pub fn expired(text: impl Into<String>) -> ApiError {
        ApiError::new(410, "Expired", text)
    }

    /// 429: an eviction that a budget forbids now, or a cache that is being filled.
    pub fn too_many_requests(text: &str, retry_after_seconds: i64) -> ApiError {
        ApiError::new(429, "TooManyRequests", text)
            .with(StatusDetails { retry_after_seconds, ..StatusDetails::default() })
    }

    /// Builds the error a client reports for a response that carries no Status (`NewGenericServerResponse`).
    pub fn generic_server_response(
        code: u16,
        verb: &str,
        (group, resource): (&str, &str),
        name: &str,
        server_message: &str,
    ) -> ApiError {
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
                    quote(server_message)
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
        let causes = vec![StatusCause {
            reason: "UnexpectedServerResponse".into(),
            message: server_message.into(),
            field: String::new(),
        }];
        ApiError::new(code, reason, message)
            .with(StatusDetails { causes, ..Self::about(group, resource, name) })
    }

    /// Returns the Status object as a JSON tree.
    pub fn to_value(&self) -> Json {
        Json::parse(&self.to_json()).unwrap_or_default()
    }

    /// `Retry-After` of the answer, in seconds.
    pub fn retry_after(&self) -> Option<i64> {
        self.details.as_ref().map(|d| d.retry_after_seconds).filter(|s| *s > 0)
    }

    /// The Status object as the original prints it, without a final newline.
    pub fn to_json(&self) -> Vec<u8> {
        let mut out = Vec::with_capacity(256);
        out.extend_from_slice(b"{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"metadata\":{");
        if let Some(token) = &self.continue_token {
            out.extend_from_slice(b"\"continue\":");
            append_string(token, &mut out);
        }
        out.extend_from_slice(b"},\"status\":\"Failure\"");
        member(&mut out, "message", &self.message);
        member(&mut out, "reason", self.reason);
        if let Some(d) = &self.details {
            out.extend_from_slice(b",\"details\":");
            d.print(&mut out);
        }
        out.extend_from_slice(format!(",\"code\":{}}}", self.code).as_bytes());
        out
    }
}

/// The Status of a deletion that removed the object.
pub fn deleted_status(group: &str, resource: &str, name: &str, uid: &str) -> Vec<u8> {
    let mut out =
        b"{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"metadata\":{},\"status\":\"Success\",\"details\":"
            .to_vec();
    let details = StatusDetails {
        name: name.into(),
        group: group.into(),
        kind: resource.into(),
        uid: uid.into(),
        ..StatusDetails::default()
    };
    details.print(&mut out);
    out.push(b'}');
    out
}

impl StatusDetails {
    fn print(&self, out: &mut Vec<u8>) {
        let start = out.len();
        member(out, "name", &self.name);
        member(out, "group", &self.group);
        member(out, "kind", &self.kind);
        member(out, "uid", &self.uid);
        if !self.causes.is_empty() {
            out.extend_from_slice(b",\"causes\":[");
            for (i, c) in self.causes.iter().enumerate() {
                if i > 0 {
                    out.push(b',');
                }
                let at = out.len();
                member(out, "reason", &c.reason);
                member(out, "message", &c.message);
                member(out, "field", &c.field);
                open(out, at);
            }
            out.push(b']');
        }
        if self.retry_after_seconds != 0 {
            out.extend_from_slice(format!(",\"retryAfterSeconds\":{}", self.retry_after_seconds).as_bytes());
        }
        open(out, start);
    }
}

/// `,"name":"value"`, nothing for an empty value.
fn member(out: &mut Vec<u8>, name: &str, value: &str) {
    if value.is_empty() {
        return;
    }
    out.extend_from_slice(format!(",\"{name}\":").as_bytes());
    append_string(value, out);
}

/// Turns the members written since `start` into an object.
fn open(out: &mut Vec<u8>, start: usize) {
    if out.len() == start {
        out.extend_from_slice(b"{}");
    } else {
        out[start] = b'{';
        out.push(b'}');
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn status_of_a_missing_object() {
        let e = ApiError::not_found("apps", "deployments", "x");
        assert_eq!(
            String::from_utf8(e.to_json()).unwrap(),
            r#"{"kind":"Status","apiVersion":"v1","metadata":{},"status":"Failure","message":"deployments.apps \"x\" not found","reason":"NotFound","details":{"name":"x","group":"apps","kind":"deployments"},"code":404}"#
        );
    }

    #[test]
    fn status_with_causes() {
        let fault = StatusCause::invalid("metadata.resourceVersion", "0", "must be specified for an update");
        let e = ApiError::invalid("coordination.k8s.io", "leases", "new", &[fault]);
        assert_eq!(
            String::from_utf8(e.to_json()).unwrap(),
            r#"{"kind":"Status","apiVersion":"v1","metadata":{},"status":"Failure","message":"leases.coordination.k8s.io \"new\" is invalid: metadata.resourceVersion: Invalid value: 0: must be specified for an update","reason":"Invalid","details":{"name":"new","group":"coordination.k8s.io","kind":"leases","causes":[{"reason":"FieldValueInvalid","message":"Invalid value: 0: must be specified for an update","field":"metadata.resourceVersion"}]},"code":422}"#
        );
    }

    #[test]
    fn generic_response_names_the_request() {
        let error = ApiError::generic_server_response(404, "GET", ("", "pods"), "a", "");
        assert_eq!(error.message, "the server could not find the requested resource (get pods a)");
    }

    #[test]
    fn empty_details_print_as_an_object() {
        let text = String::from_utf8(ApiError::no_such_resource().to_json()).unwrap();
        assert!(text.ends_with(r#""reason":"NotFound","details":{},"code":404}"#), "{text}");
        let text = String::from_utf8(ApiError::raw("etcdserver: request is too large").to_json()).unwrap();
        assert!(text.ends_with(r#""message":"etcdserver: request is too large","code":500}"#), "{text}");
    }
}
