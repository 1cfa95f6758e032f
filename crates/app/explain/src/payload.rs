//! The format of each stage's input and output.

use bytes::Bytes;
use inspect::layers::ValueBytes;
use sim::{SpanRecord, TraceRecord};
use trace::{Attribute, Stage, find};
use wire::Message as _;
use wire::mvccpb::KeyValue;

/// How to read a payload.
#[derive(Clone, Copy, PartialEq)]
pub enum Format {
    /// The text of a manifest.
    Manifest,
    /// An in-memory object, recorded as JSON.
    Object,
    /// A protobuf message of the named type.
    Message(&'static str),
    /// The format is detected from the bytes.
    Detect,
}

impl Format {
    /// Returns the format of a span's output if `output` is set, else of its input.
    pub fn of(span: &SpanRecord, output: bool) -> Format {
        use Format::{Detect, Manifest, Message, Object};
        use Stage as S;
        const ENTRY: Format = Message("etcdserverpb.InternalRaftRequest");
        let Some(stage) = span.stage else { return Detect };
        let method = find!(span.attributes,
            Attribute::Etcdctl { method } | Attribute::EtcdResponse { method, .. } => &**method,
            Attribute::TxnResponse { method } => &**method,
        );
        let rpc = |suffix| method.and_then(|method| rpc_message(method, suffix)).map_or(Detect, Message);
        let formats = match stage {
            S::Etcdctl => (Detect, rpc("Request")),
            S::Response if method.is_some() => (Detect, rpc("Response")),
            S::Decode if find!(span.attributes, Attribute::Patch(_) => ()).is_some() => (Object, Object),
            S::Range => (Message("etcdserverpb.RangeRequest"), Message("mvccpb.KeyValue")),
            S::CacheRead | S::Deserialize => (Detect, Object),
            S::Route | S::CacheWait | S::ReadIndex | S::Decrypt => (Detect, Detect),
            S::Kubectl => (Manifest, Detect),
            S::Decode | S::Reflector | S::WatchCache => (Detect, Object),
            S::Default | S::Mutate | S::Strategy | S::Validate | S::Admit | S::Convert => (Object, Object),
            S::Codec | S::Response => (Object, Detect),
            S::ClientTxn => (Message("etcdserverpb.TxnRequest"), Message("etcdserverpb.TxnResponse")),
            S::Propose | S::Commit | S::Apply => (ENTRY, ENTRY),
            S::Append => (ENTRY, Message("walpb.Record")),
            S::Mvcc => (Detect, Message("mvccpb.KeyValue")),
            S::TxnResponse => (Detect, rpc("Response")),
            S::EtcdWatch => (Detect, Message("mvccpb.Event")),
            S::Http | S::Authn | S::Authz | S::Storage | S::Transformer => (Detect, Detect),
            S::Quorum | S::DbPage | S::Watcher => (Detect, Detect),
        };
        if output { formats.1 } else { formats.0 }
    }

    /// Returns the protobuf message type; empty for other formats.
    pub fn message_type(self) -> &'static str {
        if let Format::Message(name) = self { name } else { "" }
    }
}

/// Returns the name of a gRPC method's request or response message.
fn rpc_message(method: &str, suffix: &str) -> Option<&'static str> {
    let name = match (method.rsplit('/').next()?, suffix) {
        ("Watch", "Request") => "WatchCreate",
        ("Compact", _) => "Compaction",
        (name, _) => name,
    };
    let message = |service: &str| wire::spans::message(&format!("etcdserverpb.{service}{name}{suffix}"));
    message("").or_else(|| message("Auth")).map(|message| message.name)
}

/// Returns the span whose payloads are shown for `span`. A backend commit shows the row that it writes.
pub fn source<'a>(t: &'a TraceRecord, span: &'a SpanRecord) -> &'a SpanRecord {
    span.parent.filter(|_| span.stage == Some(Stage::DbPage)).and_then(|mvcc| t.span(mvcc)).unwrap_or(span)
}

/// Returns the payload that represents a span, its message type, and whether it is the value itself rather than a
/// message that contains it. A transaction is represented by its request, since the response has its own stage.
pub fn primary(span: &SpanRecord) -> Option<(Bytes, &'static str, bool)> {
    let output = span.output().filter(|bytes| !bytes.is_empty() && span.stage != Some(Stage::ClientTxn));
    let bytes = output.or(span.input()).filter(|bytes| !bytes.is_empty())?;
    let format = Format::of(span, output.is_some());
    let is_value = format == Format::Object
        || span.stage == Some(Stage::Response) && format == Format::Detect
        || span.stage == Some(Stage::Watcher) && bytes.starts_with(b"{");
    Some((bytes.clone(), format.message_type(), is_value))
}

/// Returns the encoded and stored value that a span's messages may contain: the last one that was written or read up to
/// `span`, else the first.
pub fn value_at(t: &TraceRecord, span: &SpanRecord) -> ValueBytes {
    let earlier = t.spans.iter().rev().filter(|s| s.id <= span.id);
    earlier.chain(&t.spans).find_map(|s| value_of(t, s)).unwrap_or_default()
}

/// Returns the value that a span encrypts, decrypts, reads or stores.
pub fn value_of(t: &TraceRecord, span: &SpanRecord) -> Option<ValueBytes> {
    let (input, output) = (span.input().cloned(), span.output().cloned());
    match span.stage? {
        Stage::Codec => Some(ValueBytes { plain: Some(output?), stored: None }),
        Stage::Transformer => Some(ValueBytes { plain: input, stored: Some(output?) }),
        Stage::Decrypt => Some(ValueBytes { plain: output, stored: Some(input?) }),
        Stage::Range | Stage::Mvcc => {
            let stored = Some(KeyValue::decode(output?).ok()?.value).filter(|value| !value.is_empty())?;
            let transformations = t.spans_of(Stage::Transformer).chain(t.spans_of(Stage::Decrypt));
            let known =
                transformations.filter_map(|s| value_of(t, s)).find(|v| v.stored.as_ref() == Some(&stored));
            let plain = Some(stored.clone()).filter(|value| !value.starts_with(inspect::ENCRYPTED_PREFIX));
            known.or(Some(ValueBytes { plain, stored: Some(stored) }))
        }
        _ => None,
    }
}
