//! Encode, Encrypt, Decrypt and Decode: one value on its way between an object and its stored bytes.

use super::followed;
use crate::compare::printable;
use crate::diff::shorten;
use crate::request_trace::info;
use crate::walk::Walk;
use apimachinery::codec::spans::{self, FieldSpan};
use apimachinery::json::Json;
use bytes::Bytes;
use inspect::layers::{self, display_text};
use inspect::provenance::{LAST_APPLIED, leaves};
use protocol::explanation::{
    CipherField, CipherPart, CipherSummary, CodecSummary, EncodedField, PartKind, Share,
};
use protocol::query::Form;
use sim::SpanRecord;
use trace::{Attribute, Phase, ProviderResult, Stage, StorageResult, find};

const MAX_FIELDS: usize = 200;
/// The number of bytes shown of a value or a part.
const HEAD: usize = 16;
const MAX_TEXT_CHARS: usize = 40;

pub(super) fn head(bytes: &[u8]) -> Vec<u8> {
    bytes[..bytes.len().min(HEAD)].to_vec()
}

pub(super) fn form(media_type: &str) -> Form {
    match media_type {
        "application/json" => Form::Json,
        "application/yaml" => Form::Yaml,
        "application/cbor" => Form::Cbor,
        _ => Form::Protobuf,
    }
}

pub(super) fn encoded(walk: &Walk) -> Option<CodecSummary> {
    let span = walk.last(Phase::Encode, Stage::Codec)?;
    let (media_type, bytes) =
        find!(span.attributes, Attribute::Codec { media_type, bytes } => (media_type, *bytes))?;
    let storage = walk.storage()?;
    Some(CodecSummary {
        bytes: Some(bytes),
        unchanged: storage.attributes.0.contains(&Attribute::StorageResult(StorageResult::Unchanged)),
        ..codec(walk, form(media_type), span.output())
    })
}

pub(super) fn decoded(walk: &Walk) -> Option<CodecSummary> {
    let span = walk.last(Phase::Decode, Stage::Deserialize)?;
    let all = [Phase::Route, Phase::Decode].into_iter().flat_map(|phase| walk.spans(phase));
    let values =
        all.filter_map(|span| find!(span.attributes, Attribute::Deserialize { values, .. } => *values)).sum();
    find!(span.attributes, Attribute::Deserialize { key, media_type, mod_revision, .. } => {
        let first = codec(walk, form(media_type), span.input().filter(|_| span.attributes.error().is_none()));
        CodecSummary { values, key: key.clone(), mod_revision: Some(*mod_revision), ..first }
    })
}

fn codec(walk: &Walk, form: Form, encoded: Option<&Bytes>) -> CodecSummary {
    let Some(encoded) = encoded else { return CodecSummary { form, values: 1, ..CodecSummary::default() } };
    let object = inspect::object_json(encoded).ok().flatten().unwrap_or_default();
    let json = object.to_vec();
    let texts = leaves(&json);
    let field = |span: FieldSpan| EncodedField {
        text: match texts.get(&span.path) {
            // Only JSON has these as base64.
            _ if span.content == spans::Content::Bytes => {
                printable(&encoded[span.value.clone()], MAX_TEXT_CHARS)
            }
            text => text.map(|text| shorten(&display_text(text), MAX_TEXT_CHARS)).unwrap_or_default(),
        },
        offset: span.tag.start,
        number: span.number,
        tag: encoded[span.tag.start..if span.len.is_empty() { span.value.start } else { span.len.start }]
            .to_vec(),
        length: encoded[span.len].to_vec(),
        value_bytes: span.value.len(),
        value: head(&encoded[span.value]),
        path: span.path,
    };
    CodecSummary {
        form,
        bytes: Some(encoded.len()),
        // The JSON encoder ends with a newline.
        json_bytes: (form != Form::Json).then_some(json.len() + 1),
        type_name: format!("{} {}", object.str_at("apiVersion"), object.str_at("kind")),
        shares: Share::totals(&layers::size_breakdown(encoded, walk.origins())),
        fields: leaf_spans(encoded, &object, followed::path(walk)).into_iter().map(field).collect(),
        values: 1,
        ..CodecSummary::default()
    }
}

/// Returns the bytes of the leaf fields that a learner may point at, starting with the `followed` one.
pub(super) fn leaf_spans(encoded: &[u8], object: &Json, followed: Option<&str>) -> Vec<FieldSpan> {
    let json = object.to_vec();
    let (known, all) = (leaves(&json), spans::spans(encoded).unwrap_or_default());
    let is_leaf = |(i, span): &(usize, &FieldSpan)| {
        // A map entry's key and value share its path.
        let is_key = span.label == "key" && all.get(i + 1).is_some_and(|next| next.path == span.path);
        all.get(i + 1).is_none_or(|next| next.depth <= span.depth)
            && !is_key
            && known.contains_key(&span.path)
            && !span.path.starts_with("metadata.managedFields")
            && span.path != LAST_APPLIED
    };
    let mut found: Vec<_> = all.iter().enumerate().filter(is_leaf).map(|(_, span)| span).collect();
    // The last span of a path is its value, even if that is a message in protobuf, as a quantity is.
    if let Some(first) = all.iter().rfind(|span| followed.is_some_and(|path| is_same_field(path, &span.path)))
    {
        found.retain(|span| span.path != first.path);
        found.insert(0, first);
    }
    found.into_iter().take(MAX_FIELDS).cloned().collect()
}

/// A Secret's `stringData` is stored as its `data`.
fn is_same_field(a: &str, b: &str) -> bool {
    let key = |path| str::strip_prefix(path, "stringData").or(str::strip_prefix(path, "data"));
    a == b || key(a).is_some() && key(a) == key(b)
}

pub(super) fn encrypted(walk: &Walk) -> Option<CipherSummary> {
    let span = walk.last(Phase::Encrypt, Stage::Transformer)?;
    let prefix = find!(span.attributes, Attribute::Transformer { prefix, .. } => prefix)?;
    Some(cipher(walk, span, prefix, span.input(), span.output()))
}

pub(super) fn decrypted(walk: &Walk) -> Option<CipherSummary> {
    let span = walk.last(Phase::Decrypt, Stage::Decrypt)?;
    let attempts = find!(span.attributes, Attribute::Decrypt { providers, .. } => providers)?;
    let result = |result| attempts.iter().find(|attempt| attempt.result == result);
    let used = result(ProviderResult::Succeeded).or(result(ProviderResult::Failed));
    let prefix = used.map_or("", |attempt| &attempt.prefix);
    Some(CipherSummary {
        attempts: attempts.clone(),
        ..cipher(walk, span, prefix, span.output(), span.input())
    })
}

fn cipher(
    walk: &Walk,
    span: &SpanRecord,
    prefix: &str,
    plain: Option<&Bytes>,
    stored: Option<&Bytes>,
) -> CipherSummary {
    let mut summary = CipherSummary {
        provider: trace::provider_and_key(prefix)
            .map(|(provider, key)| (provider.to_owned(), key.to_owned())),
        plain_bytes: plain.map(Bytes::len),
        stored_bytes: stored.map(Bytes::len),
        keys: find!(span.attributes, Attribute::Envelope(keys) => trace::EnvelopeKeys::clone(keys)),
        resource: info(walk.t)
            .map_or_else(String::new, |i| apimachinery::errors::qualified(&i.group, &i.resource)),
        ..CipherSummary::default()
    };
    let Some(stored) = stored else { return summary };
    let layout = encryption::layout(stored, summary.plain_bytes);
    for part in &layout.parts {
        let Some(kind) = part_kind(part.kind) else { continue };
        let bytes = &stored[part.range.clone()];
        match summary.parts.last_mut().filter(|last| last.kind == kind) {
            Some(last) => {
                last.bytes += bytes.len();
                if kind == PartKind::Prefix {
                    last.head.extend(bytes);
                }
            }
            None => {
                let head = if kind == PartKind::Prefix { bytes.to_vec() } else { head(bytes) };
                summary.parts.push(CipherPart { kind, bytes: bytes.len(), head });
            }
        }
    }
    let Some(plain) = plain else { return summary };
    let object = inspect::object_json(plain).ok().flatten().unwrap_or_default();
    // Every provider keeps the position of the bytes within its ciphertext.
    let body = layout.range_of(encryption::PartKind::Ciphertext).map_or(0, |body| body.start);
    let field = |span: FieldSpan| CipherField {
        bytes: span.value.len(),
        plain: head(&plain[span.value.clone()]),
        stored: stored.get(body + span.value.start..body + span.value.end).map(head).unwrap_or_default(),
        path: span.path,
    };
    summary.fields = leaf_spans(plain, &object, followed::path(walk)).into_iter().map(field).collect();
    summary
}

fn part_kind(kind: encryption::PartKind) -> Option<PartKind> {
    use encryption::PartKind as K;
    Some(match kind {
        K::Prefix | K::KeyName => PartKind::Prefix,
        K::Iv => PartKind::Iv,
        K::Nonce => PartKind::Nonce,
        K::Ciphertext | K::Opaque => PartKind::Ciphertext,
        K::Tag => PartKind::Tag,
        K::Framing | K::Info | K::KeyId | K::EncryptedDekSource | K::Annotation | K::DekSourceType => {
            PartKind::Envelope
        }
        K::Plain => return None,
    })
}
