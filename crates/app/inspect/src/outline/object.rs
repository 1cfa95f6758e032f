//! Outlines a Kubernetes object in protobuf, JSON or CBOR, up to any damage.

use super::{Draft, MAX_TEXT, escaped, text};
use crate::layers::last_name;
use crate::provenance::{LAST_APPLIED, Provenance};
use apimachinery::codec::spans::{Content, Damage, FieldSpan, readable_spans};
use apimachinery::codec::truncated;
use base64::prelude::{BASE64_STANDARD, Engine};
use indexmap::IndexMap;
use protocol::query::outline::{Node, NodeKind, SegmentKind};
use protocol::query::{Field, Form};

/// The fields after this many are left as one node.
const MAX_FIELDS: usize = 4000;
/// Deeper fields are part of their ancestor's value.
const MAX_DEPTH: u16 = 40;

struct Object<'a> {
    data: &'a [u8],
    form: Form,
    /// The decoded fields by path. A damaged or very large object has none.
    fields: IndexMap<&'a str, &'a Field>,
}

pub(super) fn drafts(data: &[u8], form: Form, fields: &[Field]) -> Vec<Draft> {
    let (spans, end) = parse(data);
    let named = fields.iter().filter(|field| !field.path.is_empty());
    let object = Object { data, form, fields: named.map(|field| (&*field.path, field)).collect() };
    let mut drafts = Vec::new();
    let mut rest = &spans[..];
    while let [span, after @ ..] = rest {
        rest = after;
        if drafts.len() >= MAX_FIELDS {
            drafts.push(Draft::new(NodeKind::Omitted, span.tag.start, String::new()));
            break;
        }
        match after {
            _ if span.depth > MAX_DEPTH => {}
            _ if span.label == "magic" && span.path.is_empty() => {
                let name = if form == Form::Protobuf { r"k8s\0" } else { "" };
                drafts.push(Draft::new(NodeKind::Prefix(form), 0, name.into()));
                if form == Form::Cbor && span.value.end < end.as_ref().map_or(data.len(), Draft::start) {
                    drafts.push(Draft::new(NodeKind::Object, span.value.end, String::new()));
                }
            }
            [key, value, after @ ..]
                if span.content == Content::MapEntry && key.number == 1 && value.depth > span.depth =>
            {
                let mut draft = object.field(value);
                let key = (SegmentKind::Key(escaped(&data[key.value.clone()])), key.tag.start);
                draft.cuts.splice(..0, object.header(span).into_iter().chain([key]));
                draft.node.depth = span.depth;
                drafts.push(draft);
                rest = after;
            }
            // The entry's path has only the start of its key.
            [key] if span.content == Content::MapEntry && object.is_cut(key) => {
                for mut draft in [span, key].map(|span| object.field(span)) {
                    draft.node.path.push('…');
                    drafts.push(draft);
                }
                break;
            }
            _ => drafts.push(object.field(span)),
        }
    }
    drafts.extend(end);
    drafts
}

/// Returns the readable fields, and a node for what follows them.
fn parse(data: &[u8]) -> (Vec<FieldSpan>, Option<Draft>) {
    let repaired = truncated::repair(data);
    let (mut spans, damage) = readable_spans(repaired.as_ref().map_or(data, |(short, _)| short));
    let has_wrong_wire_type = |span: &FieldSpan| {
        !matches!(span.content, Content::Bool | Content::Other | Content::Unknown | Content::Removed)
            && span.wire != 2
    };
    let mistyped = spans.iter().position(has_wrong_wire_type).map(|index| Damage {
        offset: spans.split_off(index)[0].tag.start,
        message: crate::object_json(data).err().unwrap_or_default(),
    });
    let damaged =
        mistyped.or(damage).map(|damage| Draft::new(NodeKind::Damaged, damage.offset, damage.message));
    let cut = repaired.map(|(short, whole)| {
        let missing = u32::try_from(whole.saturating_sub(data.len())).unwrap_or(u32::MAX);
        Draft::new(NodeKind::Truncated { missing }, short.len(), String::new())
    });
    (spans, damaged.or(cut))
}

pub(super) fn varint(bytes: &[u8]) -> u64 {
    bytes.iter().rev().fold(0, |sum, byte| sum << 7 | u64::from(byte & 0x7f))
}

impl Object<'_> {
    /// Returns the segments before a field's content.
    fn header(&self, span: &FieldSpan) -> [(SegmentKind, usize); 2] {
        let key = || SegmentKind::Key(last_name(&span.path).to_owned());
        let (first, second) = match self.form {
            Form::Protobuf => (
                // The decoder keeps only the low bits of a number that damage has made too large.
                match varint(&self.data[span.tag.clone()]) >> 3 == u64::from(span.number) {
                    true => SegmentKind::Tag { number: span.number, wire: span.wire },
                    false => SegmentKind::Header,
                },
                SegmentKind::Length(varint(&self.data[span.len.clone()])),
            ),
            Form::Cbor => (key(), SegmentKind::Header),
            _ => (key(), SegmentKind::Punctuation),
        };
        [(first, span.tag.start), (second, span.tag.end)]
    }

    /// Reports whether the data ends inside a field's content.
    fn is_cut(&self, span: &FieldSpan) -> bool {
        self.form == Form::Protobuf && varint(&self.data[span.len.clone()]) > span.value.len() as u64
    }

    fn field(&self, span: &FieldSpan) -> Draft {
        let (kind, text) = self.content(span);
        let kind = match (&*span.path, span.label) {
            ("", "typeMeta") => NodeKind::Type,
            ("", "raw" | "") => NodeKind::Object,
            (LAST_APPLIED, _) => NodeKind::LastApplied,
            (path, _)
                if path.strip_prefix("metadata.managedFields").is_some_and(|rest| !rest.contains('.')) =>
            {
                NodeKind::ManagedFields
            }
            _ => kind,
        };
        let origin = match self.fields.get(&*span.path) {
            Some(field) => field.origin,
            None => Provenance::default().of(&span.path, span.label),
        };
        let mut cuts = self.header(span).to_vec();
        cuts.push((SegmentKind::Value, span.value.start));
        cuts.extend((self.form == Form::Json).then_some((SegmentKind::Punctuation, span.value.end)));
        let (name, path) = (span.label.to_owned(), span.path.clone());
        Draft { node: Node { kind, text, name, path, origin, depth: span.depth, ..Node::default() }, cuts }
    }

    fn decoded(&self, path: &str) -> Option<&str> {
        self.fields.get(path).map(|field| &*field.value).filter(|value| !value.is_empty())
    }

    fn content(&self, span: &FieldSpan) -> (NodeKind, String) {
        let bytes = self.data.get(span.value.clone()).unwrap_or_default();
        let as_text = || text(bytes).map(|text| (NodeKind::Text, text));
        let decoded = || self.decoded(&span.path).map(|value| (NodeKind::Encoded, escaped(value.as_bytes())));
        // The two major types of a CBOR string.
        let is_string = || matches!(self.data.get(span.len.start).map(|header| header >> 5), Some(2 | 3));
        let found = match (self.form, span.content) {
            (Form::Json, _) => self.base64(span, bytes).or_else(as_text),
            (Form::Cbor, _) if is_string() => as_text(),
            (Form::Cbor, _) => decoded(),
            (_, Content::Text | Content::Bytes) if self.is_cut(span) => {
                Some((NodeKind::Text, format!("{}…", escaped(bytes).trim_end_matches('…'))))
            }
            _ if self.is_cut(span) => None,
            _ if bytes.is_empty() => Some((NodeKind::Empty, String::new())),
            (_, Content::Bool) => Some((NodeKind::Varint, (varint(bytes) != 0).to_string())),
            _ if span.wire == 0 => Some((NodeKind::Varint, (varint(bytes) as i64).to_string())),
            (_, Content::Text) => Some((NodeKind::Text, escaped(bytes))),
            (_, Content::Bytes) => {
                const SHOWN: usize = 30;
                let more = if bytes.len() > SHOWN { "…" } else { "" };
                let base64 = BASE64_STANDARD.encode(&bytes[..bytes.len().min(SHOWN)]) + more;
                Some((NodeKind::Bytes { base64 }, text(bytes).unwrap_or_default()))
            }
            (_, Content::Message | Content::MapEntry) => None,
            (_, Content::Other | Content::Unknown | Content::Removed) => decoded(),
        };
        found.unwrap_or_default()
    }

    fn base64(&self, span: &FieldSpan, quoted: &[u8]) -> Option<(NodeKind, String)> {
        (span.path.starts_with("data") && self.decoded("kind")? == "Secret").then_some(())?;
        let encoded = quoted.strip_prefix(b"\"")?.strip_suffix(b"\"")?;
        let decoded = BASE64_STANDARD.decode(&encoded[..encoded.len().min(4 * MAX_TEXT)]).ok()?;
        Some((NodeKind::Base64 { decoded: escaped(&decoded) }, escaped(quoted)))
    }
}
