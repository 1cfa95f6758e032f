//! gRPC status codes and etcd's API errors.

pub mod errors;

use std::fmt;

/// A gRPC status code, with its number on the wire.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[repr(u8)]
pub enum Code {
    /// Success.
    Ok = 0,
    /// The caller cancelled the call.
    Canceled = 1,
    /// No other code applies.
    Unknown = 2,
    /// The request is invalid regardless of the system's state.
    InvalidArgument = 3,
    /// The deadline passed.
    DeadlineExceeded = 4,
    /// The requested entity does not exist.
    NotFound = 5,
    /// The entity to create already exists.
    AlreadyExists = 6,
    /// The caller is not authorized.
    PermissionDenied = 7,
    /// A quota, size limit or rate limit was exceeded.
    ResourceExhausted = 8,
    /// The system's state does not allow the operation.
    FailedPrecondition = 9,
    /// The operation conflicted with a concurrent one.
    Aborted = 10,
    /// An argument, such as a revision, is outside the valid range.
    OutOfRange = 11,
    /// The server does not implement the method.
    Unimplemented = 12,
    /// An internal invariant was violated.
    Internal = 13,
    /// A transient failure; the call can be retried.
    Unavailable = 14,
    /// Data is lost or corrupted.
    DataLoss = 15,
    /// The caller has no valid credentials.
    Unauthenticated = 16,
}

impl Code {
    /// Converts a wire value. Undefined values map to [`Code::Unknown`].
    pub fn from_number(n: u32) -> Code {
        use Code::*;
        const ALL: [Code; 17] = [
            Ok,
            Canceled,
            Unknown,
            InvalidArgument,
            DeadlineExceeded,
            NotFound,
            AlreadyExists,
            PermissionDenied,
            ResourceExhausted,
            FailedPrecondition,
            Aborted,
            OutOfRange,
            Unimplemented,
            Internal,
            Unavailable,
            DataLoss,
            Unauthenticated,
        ];
        ALL.get(n as usize).copied().unwrap_or(Unknown)
    }

    /// Returns the name that grpc-go prints.
    pub fn name(self) -> &'static str {
        match self {
            Code::Ok => "OK",
            Code::Canceled => "Canceled",
            Code::Unknown => "Unknown",
            Code::InvalidArgument => "InvalidArgument",
            Code::DeadlineExceeded => "DeadlineExceeded",
            Code::NotFound => "NotFound",
            Code::AlreadyExists => "AlreadyExists",
            Code::PermissionDenied => "PermissionDenied",
            Code::ResourceExhausted => "ResourceExhausted",
            Code::FailedPrecondition => "FailedPrecondition",
            Code::Aborted => "Aborted",
            Code::OutOfRange => "OutOfRange",
            Code::Unimplemented => "Unimplemented",
            Code::Internal => "Internal",
            Code::Unavailable => "Unavailable",
            Code::DataLoss => "DataLoss",
            Code::Unauthenticated => "Unauthenticated",
        }
    }
}

impl fmt::Display for Code {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// The error of a call, carried in the `grpc-status` and `grpc-message` trailers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Status {
    /// The error category, which determines whether clients retry.
    pub code: Code,
    /// The error message.
    pub message: String,
}

impl Status {
    /// Creates a status.
    pub fn new(code: Code, message: impl Into<String>) -> Status {
        Status { code, message: message.into() }
    }

    /// Returns the etcd error with this message, if any. etcd's client also identifies errors by message.
    pub fn etcd_error(&self) -> Option<Error> {
        errors::ALL.iter().copied().find(|error| self.is(*error))
    }

    /// Returns whether this status has the message of `error`.
    pub fn is(&self, error: Error) -> bool {
        self.message == error.text
    }
}

/// Formats like grpc-go: `rpc error: code = NotFound desc = …`.
impl fmt::Display for Status {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "rpc error: code = {} desc = {}", self.code, self.message)
    }
}

impl std::error::Error for Status {}

/// One of etcd's API [`errors`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Error {
    /// The gRPC code.
    pub code: Code,
    /// The message, including the `etcdserver: ` prefix.
    pub text: &'static str,
}

impl Error {
    /// Converts to a status with the declared code.
    pub fn status(self) -> Status {
        Status::new(self.code, self.text)
    }

    /// Converts to the status that etcd sends. The server maps "too many requests" and "not enough
    /// started members" to client-side error values, so those two arrive with code `Unknown`.
    pub fn as_sent(self) -> Status {
        if self == errors::REQUEST_TOO_MANY_REQUESTS || self == errors::MEMBER_NOT_ENOUGH_STARTED {
            return Status::new(Code::Unknown, self.text);
        }
        self.status()
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.text)
    }
}

impl From<Error> for Status {
    fn from(e: Error) -> Status {
        e.status()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prints_as_grpc_go() {
        let s: Status = errors::PERMISSION_DENIED.into();
        assert_eq!(s.to_string(), "rpc error: code = PermissionDenied desc = etcdserver: permission denied");
        assert_eq!(s.etcd_error(), Some(errors::PERMISSION_DENIED));
        assert_eq!(Status::new(Code::Unknown, "raft proposal dropped").etcd_error(), None);
    }

    #[test]
    fn codes_by_number() {
        for n in 0..=16 {
            assert_eq!(Code::from_number(n) as u32, n);
        }
        assert_eq!(Code::from_number(17), Code::Unknown);
        assert_eq!(errors::COMPACTED.code as u8, 11);
        assert_eq!(errors::NO_SPACE.code as u8, 8);
        assert_eq!(errors::REQUEST_TOO_MANY_REQUESTS.as_sent().code, Code::Unknown);
    }

    #[test]
    fn every_text_has_the_prefix_and_is_unique() {
        for (i, e) in errors::ALL.iter().enumerate() {
            assert!(e.text.starts_with("etcdserver: "), "{e}");
            assert!(!errors::ALL[..i].iter().any(|o| o.text == e.text), "{e}");
        }
    }
}
