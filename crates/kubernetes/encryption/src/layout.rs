//! Splits a stored value into prefix, key name, IV, ciphertext and tag, and maps plaintext bytes to the
//! stored bytes that depend on them. No key is needed.

use crate::envelope::{EncryptedObject, INFO, SEED_SOURCE};
use crate::prefix::Bounds;
use prost::Message;
use prost::encoding::{WireType, decode_key, decode_varint};
use std::ops::Range;

/// The role of a byte range in a stored value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PartKind {
    /// `k8s:enc:‹provider›:v1:`
    Prefix,
    /// Name of the key or KMS provider, with its colon; not secret.
    KeyName,
    /// Initialization vector of AES-CBC: 16 random bytes, not secret.
    Iv,
    /// Nonce of AES-GCM (12 bytes) or XSalsa20 (24 bytes): random, not secret.
    Nonce,
    /// The encrypted object, with its padding where blocks are used.
    Ciphertext,
    /// The 16-byte authentication tag: after the ciphertext in AES-GCM, before it in secretbox.
    Tag,
    /// The tags and lengths of a KMS envelope's fields.
    Framing,
    /// The 32 random bytes from which KMS v2 derives the value's key; not secret.
    Info,
    /// The ID of the KMS key that encrypted the DEK source.
    KeyId,
    /// The seed or DEK, encrypted by the KMS plugin.
    EncryptedDekSource,
    /// One annotation of the KMS plugin; not encrypted.
    Annotation,
    /// Whether the DEK source is a seed (1) or the DEK (0).
    DekSourceType,
    /// Not encrypted: the serialized object itself.
    Plain,
    /// The payload of an unknown provider, or a truncated one.
    Opaque,
}

/// A byte range with one role.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    /// The role of the bytes.
    pub kind: PartKind,
    /// Offsets in the stored value.
    pub range: Range<usize>,
}

/// How ciphertext depends on plaintext.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dependence {
    /// The byte at the same offset (GCM, secretbox: a stream cipher).
    SameOffset,
    /// The block that holds the byte (CBC).
    Block,
    /// A block after it: it changes too, since each block is mixed into the next (CBC).
    LaterBlock,
    /// The tag covers every byte.
    Tag,
}

/// Stored bytes that depend on a plaintext range.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Affected {
    /// Offsets in the stored value.
    pub range: Range<usize>,
    /// The kind of dependence.
    pub dependence: Dependence,
}

/// The structure of a stored value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Layout {
    /// `identity`, `aescbc`, `aesgcm`, `secretbox`, `kms`, or the unknown provider's name.
    pub provider: String,
    /// Name of the key, if the provider has keys.
    pub key_name: Option<String>,
    /// The ID of the key encryption key, for KMS v2.
    pub key_id: Option<String>,
    /// All bytes, in order, without gaps.
    pub parts: Vec<Part>,
}

/// Parses the structure of a stored value. Accepts any input. `plain_len` is as for [`crate::Prefix::parse`].
pub fn layout(stored: &[u8], plain_len: Option<usize>) -> Layout {
    let end = stored.len();
    let Some(Bounds { provider, version, name, .. }) = Bounds::of(stored, plain_len) else {
        let parts = vec![Part { kind: PartKind::Plain, range: 0..end }];
        return Layout { provider: "identity".to_owned(), key_name: None, key_id: None, parts };
    };
    let (provider, prefix_end, key_end) =
        (String::from_utf8_lossy(provider).into_owned(), name.start, name.end);
    let key_name = stored[name].split_last().map(|(_, name)| String::from_utf8_lossy(name).into_owned());

    let mut parts = vec![Part { kind: PartKind::Prefix, range: 0..prefix_end }];
    let mut at = prefix_end;
    let mut push = |kind, to: usize| {
        if to > at {
            parts.push(Part { kind, range: at..to });
            at = to;
        }
    };
    push(PartKind::KeyName, key_end);
    let body = end - key_end;
    let mut key_id = None;
    match provider.as_str() {
        "aescbc" if body >= 16 => {
            push(PartKind::Iv, key_end + 16);
            push(PartKind::Ciphertext, end);
        }
        "aesgcm" if body >= 28 => {
            push(PartKind::Nonce, key_end + 12);
            push(PartKind::Ciphertext, end - 16);
            push(PartKind::Tag, end);
        }
        "secretbox" if body >= 40 => {
            push(PartKind::Nonce, key_end + 24);
            push(PartKind::Tag, key_end + 40);
            push(PartKind::Ciphertext, end);
        }
        "kms" => {
            let payload = &stored[key_end..];
            let ends = match version {
                b"v1" => kms_v1_parts(payload),
                b"v2" => {
                    let object = EncryptedObject::decode(payload).ok();
                    // The type is the last field. If it is lost, assume the only one that is still written.
                    let complete = object.as_ref().filter(|object| !object.encrypted_dek_source.is_empty());
                    let has_info =
                        complete.is_none_or(|object| object.encrypted_dek_source_type == SEED_SOURCE);
                    key_id = object.map(|object| object.key_id);
                    Some(kms_v2_parts(payload, has_info))
                }
                _ => None,
            };
            ends.into_iter().flatten().for_each(|(kind, to)| push(kind, key_end + to));
        }
        _ => {}
    }
    push(PartKind::Opaque, end);
    Layout { provider, key_name, key_id, parts }
}

/// Consecutive parts, each with the offset at which it ends.
type PartEnds = Vec<(PartKind, usize)>;

/// Splits `nonce ‖ ciphertext ‖ tag`.
fn gcm_parts(range: Range<usize>) -> PartEnds {
    if range.len() < 28 {
        return vec![(PartKind::Opaque, range.end)];
    }
    vec![
        (PartKind::Nonce, range.start + 12),
        (PartKind::Ciphertext, range.end - 16),
        (PartKind::Tag, range.end),
    ]
}

pub(crate) fn kms_v1_parts(payload: &[u8]) -> Option<PartEnds> {
    let dek_end = 2 + usize::from(u16::from_be_bytes(*payload.first_chunk()?));
    let head = vec![(PartKind::Framing, 2), (PartKind::EncryptedDekSource, dek_end)];
    (dek_end <= payload.len()).then(|| [head, gcm_parts(dek_end..payload.len())].concat())
}

/// Splits an encoded [`EncryptedObject`], up to any damage.
fn kms_v2_parts(payload: &[u8], has_info: bool) -> PartEnds {
    let (mut at, mut ends) = (0, Vec::new());
    while let Some((field, Range { start, end })) = kms_v2_field(payload, at) {
        ends.push((PartKind::Framing, start));
        match field {
            1 => {
                let info_end = if has_info { end.min(start + INFO) } else { start };
                ends.push((PartKind::Info, info_end));
                ends.extend(gcm_parts(info_end..end));
            }
            2 => ends.push((PartKind::KeyId, end)),
            3 => ends.push((PartKind::EncryptedDekSource, end)),
            4 => ends.push((PartKind::Annotation, end)),
            5 => ends.push((PartKind::DekSourceType, end)),
            _ => ends.push((PartKind::Opaque, end)),
        }
        at = end;
    }
    ends
}

/// Returns the number and the content of the field at an offset, unless it is damaged.
fn kms_v2_field(payload: &[u8], at: usize) -> Option<(u32, Range<usize>)> {
    let mut rest = &payload[at..];
    let (field, wire_type) = decode_key(&mut rest).ok()?;
    let mut after = rest;
    let number = decode_varint(&mut after).ok()?;
    match wire_type {
        WireType::Varint => {}
        WireType::LengthDelimited => (rest, after) = (after, after.get(usize::try_from(number).ok()?..)?),
        _ => return None,
    }
    let end = payload.len() - after.len();
    EncryptedObject::decode(&payload[at..end]).is_ok().then_some((field, payload.len() - rest.len()..end))
}

impl Layout {
    /// Returns the range of the part of this kind, if present.
    pub fn range_of(&self, kind: PartKind) -> Option<Range<usize>> {
        self.parts.iter().find(|p| p.kind == kind).map(|p| p.range.clone())
    }

    /// Returns the stored bytes that depend on the plaintext range; empty for an unknown provider.
    pub fn affected(&self, plain: Range<usize>) -> Vec<Affected> {
        let mut out = Vec::new();
        if plain.is_empty() {
            return out;
        }
        let mut push = |range: Range<usize>, dependence| {
            if !range.is_empty() {
                out.push(Affected { range, dependence });
            }
        };
        if let Some(whole) = self.range_of(PartKind::Plain) {
            push(plain.start.min(whole.end)..plain.end.min(whole.end), Dependence::SameOffset);
            return out;
        }
        let Some(body) = self.range_of(PartKind::Ciphertext) else { return out };
        let within = |n: usize| body.start.saturating_add(n).min(body.end);
        if self.provider == "aescbc" {
            let first = within(plain.start / 16 * 16);
            let last = within(plain.end.div_ceil(16).saturating_mul(16));
            push(first..last, Dependence::Block);
            push(last..body.end, Dependence::LaterBlock);
        } else {
            push(within(plain.start)..within(plain.end), Dependence::SameOffset);
            if let Some(tag) = self.range_of(PartKind::Tag) {
                push(tag, Dependence::Tag);
            }
        }
        out
    }
}
