//! Decodes the values that Kubernetes stores in etcd and maps their bytes to fields. Needs no running cluster.
//!
//! ```text
//!   hexdump, base64, … ─▶ stored value ─▶ plaintext ─▶ object
//!                 input_format      └──── decode ────┘
//!   layers: the byte ranges of each field in each form      provenance: who set each field
//! ```
//!
//! [`database`] analyses a whole bbolt database, which is either a member's or one that [`snapshot`] read from a file.

#![warn(missing_docs)]

pub mod database;
pub mod decode;
pub mod elide;
pub mod encodings;
pub mod etcd_message;
pub mod followed;
pub mod indent;
mod input_format;
pub mod later;
pub mod layers;
mod object;
pub mod outline;
pub mod provenance;
pub mod snapshot;

pub use encryption::ENCRYPTED_PREFIX;
pub use object::{CBOR_PREFIX, PROTOBUF_PREFIX, object_form, object_json};
