//! The format of each stage's input and output.

use bytes::Bytes;
use inspect::layers::ValueBytes;
use sim::{SpanId, SpanRecord, TraceRecord};
use trace::Stage;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Format {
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
        let formats = match stage {
            S::Kubectl => (Manifest, Detect),
            S::Decode | S::Reflector | S::WatchCache => (Detect, Object),
            S::Default | S::Mutate | S::Strategy | S::Validate | S::Admit | S::Convert => (Object, Object),
            S::Codec | S::Response => (Object, Detect),
            S::ClientTxn => (Message("etcdserverpb.TxnRequest"), Message("etcdserverpb.TxnResponse")),
            S::Propose | S::Commit | S::Apply => (ENTRY, ENTRY),
            S::Append => (ENTRY, Message("walpb.Record")),
            S::Mvcc => (Detect, Message("mvccpb.KeyValue")),
            S::TxnResponse => (Detect, Message("etcdserverpb.TxnResponse")),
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

/// Returns the payload that represents a span, its message type, and whether it is the value itself rather than a
/// message that contains it. A transaction is represented by its request, since the response has its own stage.
pub(super) fn primary(span: &SpanRecord) -> Option<(Bytes, &'static str, bool)> {
    let output = span.output().filter(|bytes| !bytes.is_empty() && span.stage != Some(Stage::ClientTxn));
    let bytes = output.or(span.input()).filter(|bytes| !bytes.is_empty())?;
    let format = Format::of(span, output.is_some());
    let is_value = format == Format::Object || span.stage == Some(Stage::Response);
    Some((bytes.clone(), format.message_type(), is_value))
}

/// Returns the encoded and stored value that a span's messages may contain: the last one up to `span`, else the first.
pub(super) fn value_at(t: &TraceRecord, span: SpanId) -> ValueBytes {
    let output = |stage| {
        let earlier = t.spans_of(stage).rev().filter(|s| s.id <= span);
        earlier.chain(t.spans_of(stage)).find_map(SpanRecord::output).cloned()
    };
    ValueBytes { plain: output(Stage::Codec), stored: output(Stage::Transformer) }
}
