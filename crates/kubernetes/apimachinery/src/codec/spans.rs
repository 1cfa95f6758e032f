//! Maps the bytes of an encoded object to its fields.

use super::budget::{self, TooLarge};
use super::cbor;
use super::proto::{MAGIC, ProtoError, Reader, envelope};
use crate::json::{JsonError, NodeKind, PathElem, append_path, parse_node};
use crate::schema::{Kind, ProtoStep, TypeId, schema};
use indexmap::IndexMap;
use std::ops::Range;

/// The bytes of one field, list element, map entry or part of the envelope.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldSpan {
    /// `spec.containers[0].image`, `metadata.labels["a.b/c"]`; empty for the envelope and the object as a whole
    pub path: String,
    /// Name of this part: a field name, `key`, `value`, `magic`, `typeMeta`, `raw`, or the Go name of an
    /// inlined struct (which shares its parent's path).
    pub label: &'static str,
    /// Protobuf field number; 0 where there is none.
    pub number: u32,
    /// Wire type: 0 varint, 1 fixed64, 2 length-delimited, 5 fixed32.
    pub wire: u8,
    /// The tag; in JSON and CBOR the encoded key.
    pub tag: Range<usize>,
    /// The length prefix; empty if the field has none.
    pub len: Range<usize>,
    /// The content, without tag and length.
    pub value: Range<usize>,
    /// Nesting depth; 0 for the fields of the envelope.
    pub depth: u16,
    /// What the schema says that a protobuf field holds.
    pub content: Content,
}

/// The declared type of a protobuf field, as far as it decides how the bytes are read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Content {
    /// A nested message, whose fields follow as spans.
    Message,
    /// A message whose spans `key` and `value` follow.
    MapEntry,
    /// A UTF-8 string.
    Text,
    /// Raw bytes, which JSON has in base64.
    Bytes,
    /// A varint of 0 or 1.
    Bool,
    /// The schema has no field with this number, so decoding skips it.
    Unknown,
    /// Like `Unknown`, for a field that only earlier releases have. The span's label is its name.
    Removed,
    /// Anything else, and everything in JSON and CBOR.
    Other,
}

impl Content {
    fn of(kind: &Kind) -> Content {
        match kind {
            Kind::Struct(_) => Content::Message,
            Kind::Str => Content::Text,
            Kind::Bytes => Content::Bytes,
            Kind::Bool => Content::Bool,
            _ => Content::Other,
        }
    }
}

/// The point from which a value cannot be parsed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Damage {
    /// The offset of the first field that cannot be read.
    pub offset: usize,
    /// The parser's error.
    pub message: String,
}

impl FieldSpan {
    /// Returns the range that covers tag, length and content.
    pub fn whole(&self) -> Range<usize> {
        self.tag.start..self.value.end
    }
}

/// Returns the spans of a protobuf, JSON or CBOR value in byte order, parents before children.
///
/// # Errors
/// If the value is damaged, or exceeds the [`budget`].
pub fn spans(data: &[u8]) -> Result<Vec<FieldSpan>, ProtoError> {
    if data.starts_with(&cbor::MAGIC) {
        return cbor::spans(data).map_err(|e| ProtoError::Value(e.to_string()));
    }
    if !data.starts_with(&MAGIC) && data.iter().find(|c| !c.is_ascii_whitespace()) == Some(&b'{') {
        return json_spans(data).map_err(|e| ProtoError::Value(e.message));
    }
    envelope(data)?;
    let mut collector = SpanCollector { data, out: Vec::new(), field_start: 0 };
    collector.envelope()?;
    Ok(collector.out)
}

/// Like [`spans`], but also returns those that start before any damage. Their ranges can extend past it.
pub fn readable_spans(data: &[u8]) -> (Vec<FieldSpan>, Option<Damage>) {
    let (mut spans, damage) = if data.starts_with(&cbor::MAGIC) {
        cbor::readable_spans(data)
    } else if data.starts_with(&MAGIC) {
        let mut collector = SpanCollector { data, out: Vec::new(), field_start: 0 };
        let error = collector.envelope().err();
        (
            collector.out,
            error.map(|error| Damage { offset: collector.field_start, message: error.to_string() }),
        )
    } else {
        json_spans(data).map_or_else(|error| json_spans_before(data, error), |spans| (spans, None))
    };
    spans.retain(|span| damage.as_ref().is_none_or(|damage| span.tag.start < damage.offset));
    (spans, damage)
}

/// Parses a JSON document up to the last comma before an error, by closing the brackets that are open there.
fn json_spans_before(text: &[u8], error: JsonError) -> (Vec<FieldSpan>, Option<Damage>) {
    let (mut in_string, mut escaped) = (false, false);
    let is_structural = |(_, byte): &(usize, &u8)| {
        in_string ^= **byte == b'"' && !escaped;
        escaped = in_string && **byte == b'\\' && !escaped;
        !in_string
    };
    let structure: Vec<_> =
        text.iter().enumerate().take(error.offset.saturating_sub(1)).filter(is_structural).collect();
    let comma = structure.iter().rfind(|(_, byte)| **byte == b',').map_or(0, |(at, _)| *at);
    let mut closers = Vec::new();
    for (_, byte) in structure.iter().take_while(|(at, _)| *at < comma) {
        match byte {
            b'{' => closers.push(b'}'),
            b'[' => closers.push(b']'),
            b'}' | b']' => drop(closers.pop()),
            _ => {}
        }
    }
    closers.reverse();
    let spans = json_spans(&[&text[..comma], &closers].concat()).unwrap_or_default();
    let offset = if spans.is_empty() { 0 } else { comma + 1 };
    (spans, Some(Damage { offset, message: error.message }))
}

/// Returns the spans of a JSON document, with each key as the `tag`.
pub fn json_spans(text: &[u8]) -> Result<Vec<FieldSpan>, JsonError> {
    let node = parse_node(text)?;
    let mut out = Vec::new();
    walk_json(&node, String::new(), "", 0..0, 0, &mut out)
        .map_err(|error| JsonError { message: error.to_string(), offset: 0 })?;
    Ok(out)
}

fn walk_json(
    n: &crate::json::Node,
    path: String,
    label: &'static str,
    key: Range<usize>,
    depth: u16,
    out: &mut Vec<FieldSpan>,
) -> Result<(), TooLarge> {
    budget::allow(out.len())?;
    let value = n.range.start as usize..n.range.end as usize;
    let tag = if key.is_empty() { value.start..value.start } else { key };
    out.push(FieldSpan {
        path: path.clone(),
        label,
        number: 0,
        wire: 2,
        len: value.start..value.start,
        tag,
        value,
        depth,
        content: Content::Other,
    });
    match &n.kind {
        NodeKind::Obj(m) => {
            for (k, r, v) in m {
                let mut p = path.clone();
                append_path(&mut p, &PathElem::Key(k.clone()));
                walk_json(v, p, "member", r.start as usize..r.end as usize, depth + 1, out)?;
            }
        }
        NodeKind::Arr(a) => {
            for (i, v) in a.iter().enumerate() {
                let mut p = path.clone();
                append_path(&mut p, &PathElem::Index(i));
                walk_json(v, p, "element", 0..0, depth + 1, out)?;
            }
        }
        _ => {}
    }
    Ok(())
}

struct SpanCollector<'a> {
    data: &'a [u8],
    out: Vec<FieldSpan>,
    /// The offset of the last tag that was read.
    field_start: usize,
}

impl SpanCollector<'_> {
    fn envelope(&mut self) -> Result<(), ProtoError> {
        let data = self.data;
        let type_in = |data| {
            let gvk = envelope(data).ok()?.gvk;
            schema().kind(&gvk.group, &gvk.version, &gvk.kind).map(|t| t.id)
        };
        let mut ty = type_in(data);
        self.push("", ("magic", Content::Other), 0, 2, [0, 0, 0, 4], 0);
        let mut r = Reader { b: data, at: 4 };
        while let Some((n, wire, start, tag_end)) = self.tag(&mut r)? {
            let field = match n {
                1 => ("typeMeta", Content::Message),
                2 => ("raw", Content::Message),
                3 => ("contentEncoding", Content::Text),
                4 => ("contentType", Content::Text),
                _ => ("unknown", Content::Unknown),
            };
            let (a, b) = self.content(&mut r, wire)?;
            self.push("", field, n, wire, [start, tag_end, a, b], 0);
            match (n, ty) {
                (1, _) => {
                    // The rest of the envelope may be damaged.
                    ty = ty.or_else(|| type_in(&data[..b]));
                    let mut t = Reader { b: &data[..b], at: a };
                    while let Some((n, wire, start, tag_end)) = self.tag(&mut t)? {
                        let (a, b) = self.content(&mut t, wire)?;
                        let name = if n == 1 { "apiVersion" } else { "kind" };
                        self.push(name, (name, Content::Text), n, wire, [start, tag_end, a, b], 1);
                    }
                }
                (2, Some(ty)) => self.message(ty, &schema().ty(ty).steps, a, b, "", 1)?,
                _ => {}
            }
        }
        Ok(())
    }

    /// Records a span. `at` holds the tag's start and end, then the content's start and end.
    fn push(
        &mut self,
        path: &str,
        (label, content): (&'static str, Content),
        number: u32,
        wire: u64,
        at: [usize; 4],
        depth: u16,
    ) {
        self.out.push(FieldSpan {
            path: path.to_string(),
            label,
            number,
            wire: wire as u8,
            tag: at[0]..at[1],
            len: at[1]..at[2],
            value: at[2]..at[3],
            content,
            depth,
        });
    }

    fn tag(&mut self, r: &mut Reader<'_>) -> Result<Option<(u32, u64, usize, usize)>, ProtoError> {
        let start = r.at;
        self.field_start = start;
        budget::allow(self.out.len())?;
        Ok(r.tag("Message")?.map(|(n, w)| (n, w, start, r.at)))
    }

    /// Skips the content after a tag and returns its start and end.
    fn content(&self, r: &mut Reader<'_>, wire: u64) -> Result<(usize, usize), ProtoError> {
        if wire == 2 {
            let b = r.bytes()?;
            return Ok((r.at - b.len(), r.at));
        }
        let start = r.at;
        r.skip(wire)?;
        Ok((start, r.at))
    }

    fn message(
        &mut self,
        ty: TypeId,
        steps: &'static [ProtoStep],
        from: usize,
        to: usize,
        path: &str,
        depth: u16,
    ) -> Result<(), ProtoError> {
        if depth > 500 {
            return Err(ProtoError::Value(
                "not modelled here: protobuf nested deeper than 500 levels".into(),
            ));
        }
        let t = schema().ty(ty);
        let data = self.data;
        let mut r = Reader { b: &data[..to], at: from };
        let mut counts: IndexMap<u32, usize> = IndexMap::new();
        while let Some((n, wire, start, tag_end)) = self.tag(&mut r)? {
            let (a, b) = self.content(&mut r, wire)?;
            let at = [start, tag_end, a, b];
            let step = steps.iter().find(|s| match s {
                ProtoStep::Field { id, .. } => t.field_by_id(*id).number == n,
                ProtoStep::Wrapper { number, .. } => *number == n,
            });
            match step {
                None => {
                    let removed = crate::removed::field(t.name, n).map(|name| (name, Content::Removed));
                    self.push(path, removed.unwrap_or(("unknown", Content::Unknown)), n, wire, at, depth);
                }
                Some(ProtoStep::Wrapper { go_name, steps, .. }) => {
                    self.push(path, (go_name, Content::Message), n, wire, at, depth);
                    self.message(ty, steps, a, b, path, depth + 1)?;
                }
                Some(ProtoStep::Field { id, .. }) => {
                    let f = t.field_by_id(*id);
                    let mut p = path.to_string();
                    append_path(&mut p, &PathElem::Key(f.name.to_string()));
                    let kind = match &f.kind {
                        Kind::List(e) => {
                            let i = counts.entry(n).or_default();
                            append_path(&mut p, &PathElem::Index(*i));
                            *i += 1;
                            &**e
                        }
                        Kind::Map(e) => {
                            self.entry(&p, f.name, (n, wire), at, e, depth)?;
                            continue;
                        }
                        k => k,
                    };
                    self.push(&p, (f.name, Content::of(kind)), n, wire, at, depth);
                    self.descend(kind, a, b, &p, depth)?;
                }
            }
        }
        Ok(())
    }

    fn descend(&mut self, kind: &Kind, a: usize, b: usize, path: &str, depth: u16) -> Result<(), ProtoError> {
        if let Kind::Struct(ty) = kind {
            return self.message(*ty, &schema().ty(*ty).steps, a, b, path, depth + 1);
        }
        Ok(())
    }

    fn entry(
        &mut self,
        path: &str,
        label: &'static str,
        (number, wire): (u32, u64),
        at: [usize; 4],
        elem: &Kind,
        depth: u16,
    ) -> Result<(), ProtoError> {
        let data = self.data;
        let mut parts = Vec::new();
        let mut key = String::new();
        let mut r = Reader { b: &data[..at[3]], at: at[2] };
        // Without its key, an entry has no path, so damage inside counts from its start.
        while let Some((n, wire, start, tag_end)) =
            self.tag(&mut r).inspect_err(|_| self.field_start = at[0])?
        {
            let (a, b) = self.content(&mut r, wire).inspect_err(|_| self.field_start = at[0])?;
            if n == 1 {
                key = String::from_utf8_lossy(&data[a..b]).into_owned();
            }
            parts.push((n, wire, [start, tag_end, a, b]));
        }
        let mut p = path.to_string();
        append_path(&mut p, &PathElem::Key(key));
        self.push(&p, (label, Content::MapEntry), number, wire, at, depth);
        budget::allow(self.out.len() + parts.len())?;
        for (n, wire, at) in parts {
            let field = if n == 1 { ("key", Content::Text) } else { ("value", Content::of(elem)) };
            self.push(&p, field, n, wire, at, depth + 1);
            if n == 2 {
                self.descend(elem, at[2], at[3], &p, depth + 1)?;
            }
        }
        Ok(())
    }
}
