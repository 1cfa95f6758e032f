//! Users, roles and permissions as stored (etcd `api/authpb/auth.proto`).

use bytes::Bytes;

/// Authentication options of a user.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct UserAddOptions {
    /// The user can authenticate only with a client certificate.
    #[prost(bool, tag = "1")]
    pub no_password: bool,
}

/// A user as stored in bucket `authUsers`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct User {
    /// The login name, or the CN of the client certificate.
    #[prost(bytes = "bytes", tag = "1")]
    pub name: Bytes,
    /// The bcrypt hash; empty with `no_password`.
    #[prost(bytes = "bytes", tag = "2")]
    pub password: Bytes,
    /// Role names, sorted.
    #[prost(string, repeated, tag = "3")]
    pub roles: Vec<String>,
    #[prost(message, optional, tag = "4")]
    pub options: Option<UserAddOptions>,
}

/// An access grant for a key range.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Permission {
    /// A [`permission::Type`].
    #[prost(enumeration = "permission::Type", tag = "1")]
    pub perm_type: i32,
    /// The key, or the start of the range.
    #[prost(bytes = "bytes", tag = "2")]
    pub key: Bytes,
    /// The exclusive end of the range. Empty selects only `key`; `\0` selects all keys from `key` onward.
    #[prost(bytes = "bytes", tag = "3")]
    pub range_end: Bytes,
}

pub mod permission {
    /// The granted access.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, prost::Enumeration)]
    #[repr(i32)]
    pub enum Type {
        Read = 0,
        Write = 1,
        ReadWrite = 2,
    }

    impl Type {
        /// Returns the name in the .proto file.
        pub fn as_str_name(self) -> &'static str {
            match self {
                Self::Read => "READ",
                Self::Write => "WRITE",
                Self::ReadWrite => "READWRITE",
            }
        }
    }
}

/// A role as stored in bucket `authRoles`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Role {
    /// The role named `root` has all permissions.
    #[prost(bytes = "bytes", tag = "1")]
    pub name: Bytes,
    /// Sorted by key and range end.
    #[prost(message, repeated, tag = "2")]
    pub key_permission: Vec<Permission>,
}
