//! Outlines one of etcd's protobuf messages, such as a row or a transaction.

use super::{Draft, text};
use protocol::query::outline::{Node, NodeKind, SegmentKind};
use wire::spans::{self, FieldSpan, Message, SpanValue};

pub(super) fn drafts(data: &[u8], message: &'static Message) -> Vec<Draft> {
    // A WAL record is between its length, in the low seven of eight bytes, and padding.
    let frame = data.first_chunk().filter(|_| message.name == "walpb.Record");
    let length = frame.map(|frame| u64::from_le_bytes(*frame) << 8 >> 8);
    let body = length.map_or(0..data.len(), |length| 8..(8 + length).min(data.len() as u64) as usize);
    let walk = spans::walk(message, &data[body.clone()]);
    let mut drafts: Vec<_> = walk.spans.iter().map(|span| field(span, &data[body.clone()])).collect();
    drafts.extend(walk.error.map(|error| Draft::new(NodeKind::Damaged, error.offset, error.reason.into())));
    drafts.iter_mut().flat_map(|draft| &mut draft.cuts).for_each(|(_, at)| *at += body.start);
    if let Some(length) = length {
        drafts.insert(0, Draft::new(NodeKind::Encoded, 0, length.to_string()));
        drafts[0].node.name = "length".into();
        drafts.extend((body.end < data.len()).then(|| Draft::raw("padding", body.end, &data[body.end..])));
    }
    drafts
}

fn field(span: &FieldSpan, data: &[u8]) -> Draft {
    let (kind, text) = match span.text {
        SpanValue::Int(n) => (NodeKind::Varint, n.to_string()),
        SpanValue::Uint(n) => (NodeKind::Varint, n.to_string()),
        SpanValue::Bool(value) => (NodeKind::Varint, value.to_string()),
        SpanValue::Name(name) => (NodeKind::Varint, name.to_owned()),
        _ if span.value.is_empty() => (NodeKind::Empty, String::new()),
        SpanValue::Message(_) => (NodeKind::Nested, String::new()),
        _ => text(&data[span.value.clone()]).map(|text| (NodeKind::Text, text)).unwrap_or_default(),
    };
    let name = span.path.rsplit('.').next().unwrap_or_default().to_owned();
    Draft {
        node: Node { kind, text, name, depth: span.depth as u16, ..Node::default() },
        cuts: vec![
            (SegmentKind::Tag { number: span.number, wire: data[span.tag.start] & 7 }, span.tag.start),
            (SegmentKind::Length(span.value.len() as u64), span.tag.end),
            (SegmentKind::Value, span.value.start),
        ],
    }
}
