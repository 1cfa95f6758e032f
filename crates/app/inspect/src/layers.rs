//! Maps the bytes of a payload to the fields of the object that it holds.
//!
//! An object is walked by its schema ([`apimachinery::codec::spans`]). An enclosing message (a transaction,
//! Raft entry, WAL record or backend row) contains the stored value verbatim, so the value is located and its
//! ranges are shifted. For ciphertext, [`encryption::layout()`] gives the bytes that depend on each plaintext
//! byte.

use crate::elide::{MAX_DISPLAYED, unquoted};
use crate::provenance::Provenance;
use crate::{CBOR_PREFIX, ENCRYPTED_PREFIX, PROTOBUF_PREFIX, object_form, object_json};
use apimachinery::codec::{self, spans::FieldSpan};
use apimachinery::types::metav1::WatchEvent;
use bytes::Bytes;
use indexmap::IndexMap;
use protocol::query::{Field, FieldRange, Form, Layer, Origin, Part, Role};
use std::collections::BTreeMap;
use std::ops::Range;
use wire::http::Version;

/// Larger payloads are shown without field ranges.
const MAX_MARKED_BYTES: usize = 512 * 1024;

/// The stored value to look for in a message, in the forms that are available.
#[derive(Clone, Default)]
pub struct ValueBytes {
    /// The codec's output.
    pub plain: Option<Bytes>,
    /// The transformer's output.
    pub stored: Option<Bytes>,
}

/// The fields of an object, shared by all its layers. Marks refer to them by index.
#[derive(Default)]
pub struct Fields {
    list: Vec<Field>,
    at: IndexMap<(String, String), u32>,
}

fn key(path: &str, label: &str) -> (String, String) {
    // The envelope's parts have no path of their own.
    (path.to_owned(), if path.is_empty() { label.to_owned() } else { String::new() })
}

/// Returns the last key of a path: `b` for `a.b`, and `b.c` for `a["b.c"]`.
pub(crate) fn last_name(path: &str) -> &str {
    let quoted = path.strip_suffix("\"]").and_then(|path| path.rsplit_once("[\""));
    quoted.or(path.rsplit_once('.')).map_or(path, |(_, name)| name)
}

/// Returns the display text of each value in an object, by path.
fn texts(data: &[u8]) -> IndexMap<String, String> {
    let json = match object_form(data) {
        Some(Form::Protobuf | Form::Cbor) => object_json(data).ok().flatten().unwrap_or_default().to_vec(),
        _ => data.to_vec(),
    };
    let spans = codec::spans::json_spans(&json).unwrap_or_default();
    spans.iter().map(|s| (s.path.clone(), display_text(&json[s.value.clone()]))).collect()
}

/// Formats a JSON value for display: strings are unquoted, and the result is cut to 200 characters.
pub fn display_text(json: &[u8]) -> String {
    unquoted(json).chars().take(MAX_DISPLAYED).collect()
}

impl Fields {
    /// Returns the fields in the order that marks refer to.
    pub fn into_list(self) -> Vec<Field> {
        self.list
    }

    fn find(&self, path: &str) -> Option<u32> {
        self.at.get(&key(path, "")).copied()
    }

    /// Adds the fields of an object and returns the field index of each span.
    fn add(&mut self, spans: &[FieldSpan], data: &[u8], from: &Provenance) -> Vec<u32> {
        let texts = texts(data);
        let mut out = Vec::with_capacity(spans.len());
        for (i, s) in spans.iter().enumerate() {
            let k = key(&s.path, s.label);
            let leaf = spans.get(i + 1).is_none_or(|n| n.depth <= s.depth);
            if let Some(known) = self.at.get(&k) {
                // A map entry and its value share a path. The value determines whether the field is a leaf.
                if s.label == "value" && leaf && data.starts_with(PROTOBUF_PREFIX) {
                    let field = &mut self.list[*known as usize];
                    field.leaf = true;
                    field.value = texts.get(&s.path).cloned().unwrap_or_default();
                }
                out.push(*known);
                continue;
            }
            let last = last_name(&s.path);
            let value = match texts.get(&s.path).filter(|_| leaf && !s.path.is_empty()) {
                Some(t) => t.clone(),
                None if s.label == "magic" && data.starts_with(CBOR_PREFIX) => "55799".to_owned(),
                None if leaf => String::from_utf8_lossy(&data[s.value.clone()]).chars().take(200).collect(),
                None => String::new(),
            };
            let index = self.list.len() as u32;
            self.list.push(Field {
                path: s.path.clone(),
                name: if s.path.is_empty() { s.label.to_owned() } else { last.to_owned() },
                depth: s.depth,
                leaf,
                number: s.number,
                kind: s.label.to_owned(),
                value,
                origin: from.of(&s.path, s.label),
            });
            self.at.insert(k, index);
            out.push(index);
        }
        out
    }
}

/// A range of plaintext that belongs to a field.
struct FieldExtent {
    field: u32,
    range: Range<usize>,
    role: Role,
}

/// Returns the field ranges of an encoded object, or nothing for other data.
fn field_ranges(data: &[u8], fields: &mut Fields, from: &Provenance) -> Vec<FieldExtent> {
    // The fields of a Status response must not be linked to the object's fields of the same name.
    if data.len() > MAX_MARKED_BYTES || is_status(data) {
        return Vec::new();
    }
    let Ok(mut spans) = codec::spans::spans(data) else { return Vec::new() };
    // The root of a JSON document is not a field.
    spans.retain(|s| !(s.path.is_empty() && s.label.is_empty()));
    let index = fields.add(&spans, data, from);
    let mut out = Vec::with_capacity(spans.len() * 2);
    for (i, (s, field)) in spans.iter().zip(index).enumerate() {
        // In a protobuf map entry, the key counts as the field's name.
        let entry =
            spans.get(i + 1).is_some_and(|n| n.label == "key" && n.path == s.path && !s.path.is_empty());
        let name = s.label == "key" && i > 0 && spans[i - 1].path == s.path;
        let value = if name { Role::Tag } else { Role::Value };
        for (range, role) in [(s.tag.start..s.value.start, Role::Tag), (s.value.clone(), value)] {
            if !(range.is_empty() || entry && role == Role::Value) {
                out.push(FieldExtent { field, range, role });
            }
        }
    }
    out
}

fn is_object(b: &[u8]) -> bool {
    object_form(b).is_some()
}

fn is_status(b: &[u8]) -> bool {
    b.starts_with(b"{\"kind\":\"Status\"") || codec::proto::envelope(b).is_ok_and(|e| e.gvk.kind == "Status")
}

/// Returns the offset of the object in a protobuf watch event: a length of four bytes, then a `WatchEvent`.
pub(crate) fn watch_event_object(b: &[u8]) -> Option<usize> {
    let (length, message) = b.split_first_chunk()?;
    if u32::from_be_bytes(*length) as usize != message.len() {
        return None;
    }
    let event = codec::proto::decode_message(WatchEvent::TYPE, message).ok()?;
    find(b, event.downcast::<WatchEvent>()?.object())
}

/// Returns the protobuf object at the end of a watch event or an HTTP message. It is not the stored value: it can have
/// another kind, version and resourceVersion.
pub fn sent_object(b: &Bytes) -> Option<Bytes> {
    let offset = watch_event_object(b).or_else(|| Some(find_head(b)?.1))?;
    Some(b.slice(offset..)).filter(|object| object.starts_with(PROTOBUF_PREFIX))
}

fn find(haystack: &[u8], needle: &[u8]) -> Option<usize> {
    if needle.len() < 4 || needle.len() > haystack.len() {
        return None;
    }
    // Take the last match: earlier ones may be in a key or a comparison.
    (0..=haystack.len() - needle.len()).rev().find(|i| haystack[*i..].starts_with(needle))
}

/// Builds the layer for a payload of message type `name`, including only `len` bytes of data from offset
/// `at`.
pub fn layer(
    b: &Bytes,
    name: &str,
    known: &ValueBytes,
    fields: &mut Fields,
    from: &Provenance,
    (at, len): (u32, u32),
) -> Layer {
    let start = (at as usize).min(b.len());
    let end = start.saturating_add(len as usize).min(b.len());
    let mut out = Layer {
        name: name.to_owned(),
        total: b.len() as u32,
        at: start as u32,
        data: b[start..end].to_vec(),
        ..Layer::default()
    };
    let http = find_head(b);
    if b.starts_with(ENCRYPTED_PREFIX) {
        out.form = Form::Stored;
        encrypted(&mut out, b, 0, known, fields, from);
    } else if let Some(form) = object_form(b) {
        out.form = form;
        if out.form == Form::Protobuf
            && let Ok((gvk, _)) = codec::proto::decode(b)
        {
            out.name = format!("{}.{}", gvk.version, gvk.kind);
        } else if out.name.is_empty() {
            out.name = match form {
                Form::Protobuf => "protobuf",
                Form::Cbor => "CBOR",
                _ => "JSON",
            }
            .to_owned();
        }
        plain(&mut out, b, 0, fields, from);
    } else if let Some(offset) = watch_event_object(b) {
        out.form = Form::Message;
        out.name = "v1.WatchEvent".to_owned();
        out.rows.extend(codec::proto::envelope(&b[offset..]).map(|e| ("object".to_owned(), e.gvk.kind)));
        part(&mut out, "head", 0..offset);
        part(&mut out, "value", offset..b.len());
        plain(&mut out, &b[offset..], offset, fields, from);
    } else if let Some((version, head)) = http {
        out.form = Form::Http;
        out.name = version.name().to_owned();
        part(&mut out, "head", 0..head);
        part(&mut out, "body", head..b.len());
        if is_object(&b[head..]) {
            plain(&mut out, &b[head..], head, fields, from);
        }
    } else {
        out.form = Form::Message;
        out.rows = crate::etcd_message::rows(name, b);
        let carried = known.stored.as_ref().or(known.plain.as_ref());
        if let Some((value, offset)) = carried.and_then(|v| Some((v, find(b, v)?))) {
            let end = offset + value.len();
            part(&mut out, "head", 0..offset);
            if value.starts_with(ENCRYPTED_PREFIX) {
                encrypted(&mut out, value, offset, known, fields, from);
            } else {
                part(&mut out, "value", offset..end);
                plain(&mut out, value, offset, fields, from);
            }
            part(&mut out, "tail", end..b.len());
        }
    }
    if out.parts.is_empty() {
        let name = out.name.clone();
        part(&mut out, &name, 0..b.len());
    }
    sort_marks(&mut out);
    out
}

/// Returns the version and body offset of an HTTP message.
pub fn find_head(b: &[u8]) -> Option<(Version, usize)> {
    let first = &b[..b.len().min(2048)];
    let line = &first[..first.iter().position(|c| *c == b'\r')?];
    let is = |v: &Version| {
        let name = v.name().as_bytes();
        [line.strip_prefix(name), line.strip_suffix(name)].iter().flatten().any(|rest| !rest.is_empty())
    };
    let version = [Version::Http1, Version::Http2].into_iter().find(is)?;
    Some((version, b.windows(4).position(|w| w == b"\r\n\r\n")? + 4))
}

fn part(l: &mut Layer, name: &str, range: Range<usize>) {
    if !range.is_empty() {
        l.parts.push(Part { name: name.to_owned(), start: range.start as u32, end: range.end as u32 });
    }
}

fn mark(l: &mut Layer, field: u32, range: Range<usize>, role: Role) {
    l.marks.push(FieldRange { field, start: range.start as u32, end: range.end as u32, role });
}

fn plain(l: &mut Layer, data: &[u8], offset: usize, fields: &mut Fields, from: &Provenance) {
    for p in field_ranges(data, fields, from) {
        mark(l, p.field, p.range.start + offset..p.range.end + offset, p.role);
    }
}

/// Marks the parts of an encrypted value at `offset`, and the bytes that depend on each field.
fn encrypted(
    l: &mut Layer,
    b: &[u8],
    offset: usize,
    known: &ValueBytes,
    fields: &mut Fields,
    from: &Provenance,
) {
    use encryption::{Dependence, PartKind};
    let layout = encryption::layout(b, known.plain.as_ref().map(Bytes::len));
    if l.name.is_empty() || l.form == Form::Stored {
        let end =
            layout.range_of(PartKind::KeyName).or(layout.range_of(PartKind::Prefix)).map_or(0, |r| r.end);
        l.name = String::from_utf8_lossy(&b[..end]).into_owned();
    }
    for p in &layout.parts {
        let name = match p.kind {
            PartKind::Prefix => "prefix",
            PartKind::KeyName => "key",
            PartKind::Iv => "iv",
            PartKind::Nonce => "nonce",
            PartKind::Ciphertext => "ciphertext",
            PartKind::Tag => "tag",
            PartKind::Framing => "framing",
            PartKind::Info => "info",
            PartKind::KeyId => "keyID",
            PartKind::EncryptedDekSource => "encryptedDEKSource",
            PartKind::Annotation => "annotations",
            PartKind::DekSourceType => "encryptedDEKSourceType",
            PartKind::Plain => "value",
            PartKind::Opaque => "opaque",
        };
        part(l, name, p.range.start + offset..p.range.end + offset);
    }
    if layout.provider == "aescbc"
        && let Some(body) = layout.range_of(PartKind::Ciphertext)
    {
        l.block = 16;
        l.block_start = (body.start + offset) as u32;
    }
    let Some(data) = &known.plain else { return };
    for p in field_ranges(data, fields, from) {
        for a in layout.affected(p.range) {
            let role = match (a.dependence, p.role) {
                (Dependence::LaterBlock | Dependence::Tag, Role::Tag) => continue,
                (Dependence::LaterBlock | Dependence::Tag, _) => Role::Chain,
                (Dependence::Block, Role::Value) => Role::Covers,
                (Dependence::Block | Dependence::SameOffset, role) => role,
            };
            mark(l, p.field, a.range.start + offset..a.range.end + offset, role);
        }
    }
}

fn sort_marks(l: &mut Layer) {
    l.marks.sort_by_key(|m| (m.start, m.end));
}

/// Builds a YAML layer and marks the known fields in it.
pub fn yaml(text: &str, fields: &Fields) -> Layer {
    let mut l = Layer {
        form: Form::Yaml,
        name: "YAML".to_owned(),
        total: text.len() as u32,
        data: text.as_bytes().to_vec(),
        parts: vec![Part { name: "YAML".to_owned(), start: 0, end: text.len() as u32 }],
        ..Layer::default()
    };
    // A very large object has no fields to look for.
    if fields.list.is_empty() {
        return l;
    }
    for p in apimachinery::yaml::positions(text.as_bytes()).unwrap_or_default() {
        if let Some(field) = fields.find(&p.path).filter(|_| !p.path.is_empty()) {
            mark(&mut l, field, p.key.clone(), Role::Tag);
            mark(&mut l, field, p.value.clone(), Role::Value);
        }
    }
    l.marks.retain(|m| m.end > m.start);
    sort_marks(&mut l);
    l
}

/// Builds the layer for a manifest's source text.
pub fn text_layer(b: &Bytes, fields: &mut Fields, from: &Provenance) -> Layer {
    let text = String::from_utf8_lossy(b);
    if let Ok(json) = apimachinery::yaml::to_json(b) {
        field_ranges(json.to_text().as_bytes(), fields, from);
    }
    yaml(&text, fields)
}

/// Builds a YAML layer for an in-memory object, given as JSON. Its size is that of the JSON.
pub fn object_layer(b: &Bytes, fields: &mut Fields, from: &Provenance) -> Layer {
    field_ranges(b, fields, from);
    let text = apimachinery::json::Json::parse(b)
        .map(|json| apimachinery::yaml::from_json(&json))
        .unwrap_or_default();
    Layer { total: b.len() as u32, ..yaml(&text, fields) }
}

/// Sums a payload's bytes by origin. A leaf and `managedFields` include their tags; other framing is the envelope.
pub fn size_breakdown(b: &Bytes, from: &Provenance) -> Vec<(Origin, u32)> {
    if !is_object(b) || b.len() > MAX_MARKED_BYTES || is_status(b) {
        return Vec::new();
    }
    let mut fields = Fields::default();
    let mut sums: BTreeMap<Origin, u32> = BTreeMap::new();
    let mut rest = b.len() as u32;
    for p in field_ranges(b, &mut fields, from) {
        let field = &fields.list[p.field as usize];
        if field.leaf || p.role == Role::Tag && field.origin == Origin::ManagedFields {
            let n = (p.range.len() as u32).min(rest);
            rest -= n;
            *sums.entry(field.origin).or_default() += n;
        }
    }
    *sums.entry(Origin::Envelope).or_default() += rest;
    sums.into_iter().filter(|(_, n)| *n > 0).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use apimachinery::errors::ApiError;
    use apimachinery::object::Struct;
    use apimachinery::types::{corev1::Pod, metav1::ObjectMeta};

    /// Returns the bytes that are marked as the value of `path` in a watch event with this object.
    fn marked(object: &Struct, path: &str) -> Option<Vec<u8>> {
        let (mut message, object) = (b"\x0a\x05ADDED".to_vec(), codec::proto::encode(&object.gvk(), object));
        codec::proto::put_message(&mut message, 2, |raw| codec::proto::put_bytes(raw, 1, &object));
        let frame = Bytes::from([&(message.len() as u32).to_be_bytes(), &message[..]].concat());
        let mut fields = Fields::default();
        let layer = layer(&frame, "", &ValueBytes::default(), &mut fields, &Provenance::default(), (0, 0));
        let mark =
            layer.marks.iter().find(|m| Some(m.field) == fields.find(path) && m.role == Role::Value)?;
        Some(frame[mark.start as usize..mark.end as usize].to_vec())
    }

    #[test]
    fn a_protobuf_watch_event_links_the_fields_of_an_object_but_not_of_a_status() {
        let pod = Pod::new().with_metadata(ObjectMeta::named("default", "web"));
        assert_eq!(marked(&pod, "metadata.name").unwrap(), b"web");
        assert_eq!(marked(&ApiError::expired("too old").to_status(), "status"), None);
    }
}
