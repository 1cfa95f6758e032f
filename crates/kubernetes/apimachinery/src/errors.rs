//! API errors and their `metav1.Status` encoding (`k8s.io/apimachinery/pkg/api/errors`).

use crate::json::Json;
use crate::types::metav1::{self, ListMeta, Status};
use gocompat::strconv::quote;
use std::fmt;

macro_rules! reasons {
    ($($(#[$doc:meta])* $name:ident,)*) => {
        /// Why a request failed (`metav1.StatusReason`).
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum StatusReason {
            /// The error is not classified, and the Status has no `reason`.
            Unknown,
            $($(#[$doc])* $name,)*
        }

        impl StatusReason {
            /// Returns the `reason` of the Status.
            pub fn as_str(self) -> &'static str {
                match self {
                    StatusReason::Unknown => "",
                    $(StatusReason::$name => stringify!($name),)*
                }
            }

            /// Parses the `reason` of a Status. Any other text is [`StatusReason::Unknown`].
            pub fn parse(text: &str) -> StatusReason {
                match text {
                    $(stringify!($name) => StatusReason::$name,)*
                    _ => StatusReason::Unknown,
                }
            }
        }
    };
}

reasons! {
    /// The request is malformed (400).
    BadRequest,
    /// The credentials are missing or invalid (401).
    Unauthorized,
    /// Authorization or admission denied the request (403).
    Forbidden,
    /// The object or resource does not exist (404).
    NotFound,
    /// The resource does not support the verb (405).
    MethodNotAllowed,
    /// The response is not available in any accepted format (406).
    NotAcceptable,
    /// The name of a new object is taken (409).
    AlreadyExists,
    /// The resourceVersion is stale, a precondition failed, or another manager owns a field (409).
    Conflict,
    /// The resourceVersion or continue token is older than the retained history (410).
    Expired,
    /// The body exceeds a limit (413).
    RequestEntityTooLarge,
    /// The body has an unsupported format (415).
    UnsupportedMediaType,
    /// Validation failed (422).
    Invalid,
    /// The client should retry later (429).
    TooManyRequests,
    /// The server failed unexpectedly (500).
    InternalError,
    /// A stored value cannot be decrypted or decoded (500).
    StorageReadError,
    /// The server cannot handle the request at present (503).
    ServiceUnavailable,
    /// The request did not finish in time, and may still take effect (504).
    Timeout,
}

impl StatusReason {
    /// Returns the reason of a Status in JSON.
    pub fn of(status: &Json) -> StatusReason {
        StatusReason::parse(status.str_at("reason"))
    }
}

/// One cause in `details.causes`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StatusCause {
    /// Machine-readable type, such as `FieldValueInvalid`.
    pub reason: String,
    /// Description, without the field path.
    pub message: String,
    /// Field path, such as `spec.containers[0].image`; may be empty.
    pub field: String,
}

/// Machine-readable details of a Status.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StatusDetails {
    /// Name of the object, or of the operation for server timeouts.
    pub name: String,
    /// API group of the resource; empty for the core group.
    pub group: String,
    /// The *resource* for most errors, the kind for validation errors.
    pub kind: String,
    /// UID of the object; set only after a successful delete.
    pub uid: String,
    /// The individual causes, usually one per invalid field.
    pub causes: Vec<StatusCause>,
    /// Suggested retry delay, or 0 for none. Also sent as the `Retry-After` header.
    pub retry_after_seconds: i64,
}

/// A failure Status (`StatusError`). `Display` prints the message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApiError {
    /// HTTP status code.
    pub code: u16,
    /// The machine-readable class of the error.
    pub reason: StatusReason,
    /// Human-readable description, which kubectl prints.
    pub message: String,
    /// Omitted from the encoding when `None`.
    pub details: Option<Box<StatusDetails>>,
    /// `metadata.continue`: lets a client resume an expired list at the cost of consistency.
    pub continue_token: Option<String>,
    /// The feature that is not modelled, if that is the cause. It is not encoded.
    pub gap: Option<String>,
}

impl std::error::Error for ApiError {}

impl fmt::Display for ApiError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

/// Qualifies a resource or kind with its group: `pods`, `deployments.apps`.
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
    /// Creates a `field.Invalid` cause from an already formatted `value`.
    pub fn invalid(field: &str, value: &str, detail: &str) -> StatusCause {
        StatusCause {
            field: field.into(),
            reason: "FieldValueInvalid".into(),
            message: format!("Invalid value: {value}: {detail}"),
        }
    }

    /// Creates a `field.Forbidden` cause.
    pub fn forbidden(field: &str, detail: &str) -> StatusCause {
        StatusCause {
            field: field.into(),
            reason: "FieldValueForbidden".into(),
            message: format!("Forbidden: {detail}"),
        }
    }

    /// Creates a `field.Required` cause.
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

    /// Creates a `field.NotSupported` cause from an already formatted `value`.
    pub fn not_supported(field: &str, value: &str, supported: &[&str]) -> StatusCause {
        let list: Vec<String> = supported.iter().map(|s| format!("{s:?}")).collect();
        StatusCause {
            field: field.into(),
            reason: "FieldValueNotSupported".into(),
            message: format!("Unsupported value: {value}: supported values: {}", list.join(", ")),
        }
    }
}

/// Joins messages like `utilerrors.NewAggregate`: drops duplicates and formats several as `[a, b]`.
pub fn aggregate(errors: impl IntoIterator<Item: ToString>) -> String {
    let mut list: Vec<String> = Vec::new();
    for t in errors.into_iter().map(|error| error.to_string()) {
        if !list.contains(&t) {
            list.push(t);
        }
    }
    if list.len() == 1 { list.remove(0) } else { format!("[{}]", list.join(", ")) }
}

impl ApiError {
    /// Creates an error without details.
    pub fn new(code: u16, reason: StatusReason, message: impl Into<String>) -> ApiError {
        ApiError { code, reason, message: message.into(), details: None, continue_token: None, gap: None }
    }

    /// Returns 501 for a feature of upstream that is not modelled.
    pub fn not_modelled(feature: &str) -> ApiError {
        let error = ApiError::new(501, StatusReason::Unknown, format!("not modelled here: {feature}"));
        ApiError { gap: Some(feature.to_owned()), ..error }
    }

    fn with_details(mut self, details: StatusDetails) -> ApiError {
        self.details = Some(Box::new(details));
        self
    }

    fn object_details(group: &str, resource: &str, name: &str) -> StatusDetails {
        StatusDetails {
            name: name.into(),
            group: group.into(),
            kind: resource.into(),
            ..StatusDetails::default()
        }
    }

    /// Returns 404 for a missing object.
    pub fn not_found(group: &str, resource: &str, name: &str) -> ApiError {
        let text = format!("{} {} not found", qualified(group, resource), quote(name));
        ApiError::new(404, StatusReason::NotFound, text)
            .with_details(Self::object_details(group, resource, name))
    }

    /// Returns 404 for a resource that is not served.
    pub fn no_such_resource() -> ApiError {
        ApiError::new(404, StatusReason::NotFound, "the server could not find the requested resource")
            .with_details(StatusDetails::default())
    }

    /// Returns 409 for a create whose name is taken.
    pub fn already_exists(group: &str, resource: &str, name: &str) -> ApiError {
        let text = format!("{} {} already exists", qualified(group, resource), quote(name));
        ApiError::new(409, StatusReason::AlreadyExists, text)
            .with_details(Self::object_details(group, resource, name))
    }

    /// Returns 409 for a stale resourceVersion or a failed precondition.
    pub fn conflict(group: &str, resource: &str, name: &str, detail: &str) -> ApiError {
        let text =
            format!("Operation cannot be fulfilled on {} {name:?}: {detail}", qualified(group, resource));
        ApiError::new(409, StatusReason::Conflict, text)
            .with_details(Self::object_details(group, resource, name))
    }

    /// Returns 403 for a denial by authorization or admission.
    pub fn forbidden(group: &str, resource: &str, name: &str, detail: &str) -> ApiError {
        let subject = qualified(group, resource);
        let text = match (subject.is_empty(), name.is_empty()) {
            (true, _) => format!("forbidden: {detail}"),
            (false, true) => format!("{subject} is forbidden: {detail}"),
            (false, false) => format!("{subject} {name:?} is forbidden: {detail}"),
        };
        ApiError::new(403, StatusReason::Forbidden, text)
            .with_details(Self::object_details(group, resource, name))
    }

    /// Returns 422 for validation errors. Some upstream callers pass a resource name as `kind`.
    pub fn invalid(group: &str, kind: &str, name: &str, errors: &[StatusCause]) -> ApiError {
        let causes = errors.to_vec();
        let subject = qualified(group, kind);
        let text = aggregate(errors);
        ApiError::new(422, StatusReason::Invalid, format!("{subject} {} is invalid: {text}", quote(name)))
            .with_details(StatusDetails { causes, ..Self::object_details(group, kind, name) })
    }

    /// Returns 400 for a malformed request.
    pub fn bad_request(message: impl Into<String>) -> ApiError {
        ApiError::new(400, StatusReason::BadRequest, message)
    }

    /// Returns 401 for a failed authentication.
    pub fn unauthorized() -> ApiError {
        ApiError::new(401, StatusReason::Unauthorized, "Unauthorized")
    }

    /// Returns 405 for a verb that reaches a resource's handler, but that the resource does not support.
    pub fn method_not_supported(group: &str, resource: &str, verb: &str) -> ApiError {
        let message =
            format!("{verb} is not supported on resources of kind \"{}\"", qualified(group, resource));
        ApiError::new(405, StatusReason::MethodNotAllowed, message)
            .with_details(ApiError::object_details(group, resource, ""))
    }

    /// Returns 405 for an unsupported method.
    pub fn method_not_allowed() -> ApiError {
        ApiError::new(
            405,
            StatusReason::MethodNotAllowed,
            "the server does not allow this method on the requested resource",
        )
        .with_details(StatusDetails::default())
    }

    /// Returns 406 when the client accepts none of `media_types`.
    pub fn not_acceptable(media_types: &[&str]) -> ApiError {
        let text = format!("only the following media types are accepted: {}", media_types.join(", "));
        ApiError::new(406, StatusReason::NotAcceptable, text)
    }

    /// Returns 415 when the request body has none of `media_types`.
    pub fn unsupported_media_type(media_types: &[&str]) -> ApiError {
        let text = format!(
            "the body of the request was in an unknown format - accepted media types include: {}",
            media_types.join(", ")
        );
        ApiError::new(415, StatusReason::UnsupportedMediaType, text)
    }

    /// Returns the router's 406, which precedes content negotiation.
    pub fn no_representation(media_types: &[&str]) -> ApiError {
        let text = format!("406: Not Acceptable\n\nAvailable representations: {}", media_types.join(", "));
        ApiError::new(406, StatusReason::NotAcceptable, text).with_details(StatusDetails::default())
    }

    /// Returns the router's 415, which precedes content negotiation.
    pub fn route_unsupported_media_type() -> ApiError {
        ApiError::new(415, StatusReason::UnsupportedMediaType, "415: Unsupported Media Type")
            .with_details(StatusDetails::default())
    }

    /// Returns 413 for a body over 3 MiB or a patch with too many operations.
    pub fn request_entity_too_large(text: &str) -> ApiError {
        ApiError::new(413, StatusReason::RequestEntityTooLarge, format!("Request entity too large: {text}"))
    }

    /// Returns 500 with the reason `InternalError`.
    pub fn internal(text: &str) -> ApiError {
        let causes = vec![StatusCause { message: text.into(), ..StatusCause::default() }];
        ApiError::new(500, StatusReason::InternalError, format!("Internal error occurred: {text}"))
            .with_details(StatusDetails { causes, ..StatusDetails::default() })
    }

    /// Returns 500 without a reason, as upstream does for errors that are not a Status.
    pub fn raw(text: impl Into<String>) -> ApiError {
        ApiError::new(500, StatusReason::Unknown, text)
    }

    /// Returns 504 for an exceeded request deadline.
    pub fn timeout(text: &str) -> ApiError {
        ApiError::new(504, StatusReason::Timeout, format!("Timeout: {text}"))
            .with_details(StatusDetails::default())
    }

    /// Returns 504 for a resourceVersion that storage has not reached. `retry` is in seconds.
    pub fn too_large_resource_version(requested: u64, current: u64, retry: i64) -> ApiError {
        let causes = vec![StatusCause {
            reason: "ResourceVersionTooLarge".into(),
            message: "Too large resource version".into(),
            field: String::new(),
        }];
        let text = format!("Timeout: Too large resource version: {requested}, current: {current}");
        ApiError::new(504, StatusReason::Timeout, text).with_details(StatusDetails {
            causes,
            retry_after_seconds: retry,
            ..StatusDetails::default()
        })
    }

    /// Returns 410 for a resourceVersion or continue token older than the retained history.
    pub fn expired(text: impl Into<String>) -> ApiError {
        ApiError::new(410, StatusReason::Expired, text)
    }

    /// Returns 429, as for a blocked eviction or a watch cache that is not ready.
    pub fn too_many_requests(text: &str, retry_after_seconds: i64) -> ApiError {
        ApiError::new(429, StatusReason::TooManyRequests, text)
            .with_details(StatusDetails { retry_after_seconds, ..StatusDetails::default() })
    }

    /// Builds the error a client reports for a response that carries no Status (`NewGenericServerResponse`).
    pub fn generic_server_response(
        code: u16,
        verb: &str,
        (group, resource): (&str, &str),
        name: &str,
        server_message: &str,
    ) -> ApiError {
        let plain = |r: StatusReason, m: &str| (r, m.to_string());
        let (reason, mut message) = match code {
            409 if verb == "POST" => plain(StatusReason::AlreadyExists, "the server reported a conflict"),
            409 => plain(StatusReason::Conflict, "the server reported a conflict"),
            404 => plain(StatusReason::NotFound, "the server could not find the requested resource"),
            400 => plain(StatusReason::BadRequest, "the server rejected our request for an unknown reason"),
            401 => plain(
                StatusReason::Unauthorized,
                "the server has asked for the client to provide credentials",
            ),
            403 => plain(StatusReason::Forbidden, server_message),
            406 if server_message.is_empty() || server_message == "unknown" => plain(
                StatusReason::NotAcceptable,
                "the server was unable to respond with a content type that the client supports",
            ),
            406 => plain(StatusReason::NotAcceptable, server_message),
            415 => plain(StatusReason::UnsupportedMediaType, server_message),
            405 => plain(
                StatusReason::MethodNotAllowed,
                "the server does not allow this method on the requested resource",
            ),
            422 => {
                plain(StatusReason::Invalid, "the server rejected our request due to an error in our request")
            }
            503 => plain(
                StatusReason::ServiceUnavailable,
                "the server is currently unable to handle the request",
            ),
            504 => plain(
                StatusReason::Timeout,
                "the server was unable to return a response in the time allotted, but may still be processing the request",
            ),
            429 => plain(
                StatusReason::TooManyRequests,
                "the server has received too many requests and has asked us to try again later",
            ),
            c if c >= 500 => (
                StatusReason::InternalError,
                format!(
                    "an error on the server ({}) has prevented the request from succeeding",
                    quote(server_message)
                ),
            ),
            c => (
                StatusReason::Unknown,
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
            .with_details(StatusDetails { causes, ..Self::object_details(group, resource, name) })
    }

    /// Returns the `Retry-After` delay in seconds.
    pub fn retry_after(&self) -> Option<i64> {
        self.details.as_ref().map(|d| d.retry_after_seconds).filter(|s| *s > 0)
    }

    /// Returns the Status that reports the error.
    pub fn to_status(&self) -> Status {
        let details = self.details.as_ref().map(|d| {
            let causes = d.causes.iter().map(|c| {
                metav1::StatusCause::new()
                    .with_reason(&c.reason)
                    .with_message(&c.message)
                    .with_field(&c.field)
            });
            let subject =
                metav1::StatusDetails::new().with_name(&d.name).with_group(&d.group).with_kind(&d.kind);
            subject.with_uid(&d.uid).with_causes(causes).with_retry_after_seconds(d.retry_after_seconds)
        });
        Status::new()
            .with_metadata(ListMeta::new().with_continue(self.continue_token.as_deref().unwrap_or("")))
            .with_status("Failure")
            .with_message(&self.message)
            .with_reason(self.reason.as_str())
            .with_details(details)
            .with_code(self.code.into())
    }
}
