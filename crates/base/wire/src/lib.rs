//! Wire formats: etcd's protobuf messages, gRPC and HTTP framing, and the byte range of each field
//! ([`spans`]).
//!
//! The `*pb` modules mirror etcd's .proto files, and document only the fields whose names are not
//! self-explanatory. Their `bytes` fields are [`bytes::Bytes`], so decoding shares the payload instead of
//! copying it. This crate performs no I/O.

#![warn(missing_docs)]

#[allow(missing_docs)]
pub mod authpb;
#[allow(missing_docs)]
pub mod etcdserverpb;
pub mod grpc;
pub mod http;
#[allow(missing_docs)]
pub mod leasepb;
#[allow(missing_docs)]
pub mod membershippb;
#[allow(missing_docs)]
pub mod mvccpb;
#[allow(missing_docs)]
pub mod raftpb;
mod range_end;
pub mod rpc;
pub mod spans;
#[allow(missing_docs)]
pub mod walpb;

pub use prost::Message;
pub use range_end::prefix_end;
