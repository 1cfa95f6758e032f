//! Finds the end of a stored value's prefix, which names the provider and the key.
//!
//! The name of a key can contain colons, and the random bytes after it can too:
//!
//! ```text
//!   k8s:enc:aesgcm:v1:key-2026-03-01T10:11:12Z:‹nonce›‹ciphertext›‹tag›
//!                                      ▲  ▲   ▲ the name can end at each of these
//! ```
//!
//! kube-apiserver never looks for the end. It tries each configured name that the value starts with, and so does
//! [`Transformer::prefix_of`]. Without a configuration, [`Prefix::parse`] rules out what the provider cannot have
//! written, and reports whether more than one end is left.

use crate::Transformer;
use crate::layout::kms_v1_parts;
use std::fmt;
use std::ops::Range;

/// The start of every value that is encrypted at rest.
pub const ENCRYPTED_PREFIX: &[u8] = b"k8s:enc:";
/// The number of bytes that are searched for the end of a prefix, as long as they are text.
const MAX_TEXT: usize = 4096;
/// The same for a prefix that is damaged, and so can have any bytes.
const MAX_DAMAGED: usize = 64;

/// The start of an encrypted value, such as `k8s:enc:aescbc:v1:key1:`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Prefix {
    /// The prefix with its last colon. If the value has no complete one, its first bytes.
    pub text: String,
    /// Whether the name of the key may be another than that in `text`.
    pub is_ambiguous: bool,
}

impl Prefix {
    /// Reads the prefix of a value without its key. Returns `None` for plaintext.
    ///
    /// `plain_len` is the length of the decrypted value, if it is known, and then decides where the name ends.
    /// Otherwise the name is taken to be printable, and the shortest of several possible ones is returned.
    pub fn parse(stored: &[u8], plain_len: Option<usize>) -> Option<Prefix> {
        let Bounds { name, is_ambiguous, .. } = Bounds::of(stored, plain_len)?;
        let end = if name.is_empty() { stored.len().min(MAX_DAMAGED) } else { name.end };
        Some(Prefix { text: String::from_utf8_lossy(&stored[..end]).into_owned(), is_ambiguous })
    }
}

impl fmt::Display for Prefix {
    /// Formats the text, with an ellipsis if it is ambiguous.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.text, if self.is_ambiguous { "…" } else { "" })
    }
}

impl Transformer {
    /// Returns the prefix of the key with which the API server reads a value, or `None` for plaintext. `aad` is the
    /// full etcd key.
    ///
    /// If no key reads the value, this is the first configured prefix that matches, or else [`Prefix::parse`].
    pub fn prefix_of(&self, stored: &[u8], aad: &[u8]) -> Option<Prefix> {
        let (parsed, configured) = (Prefix::parse(stored, None)?, self.prefixes());
        let mut matching =
            configured.iter().filter(|text| !text.is_empty() && stored.starts_with(text.as_bytes()));
        let Some(first) = matching.clone().next() else { return Some(parsed) };
        if !parsed.is_ambiguous && matching.all(|text| *text == parsed.text) {
            return Some(parsed);
        }
        let used = self.decrypt_locally(stored, aad).key_index.map(|index| &configured[index]);
        Some(Prefix { text: used.unwrap_or(first).clone(), is_ambiguous: used.is_none() })
    }
}

/// Where the parts of a prefix are in a value.
pub(crate) struct Bounds<'a> {
    /// Such as `aescbc`.
    pub provider: &'a [u8],
    /// Such as `v1`.
    pub version: &'a [u8],
    /// The name with its colon; empty if the value has none.
    pub name: Range<usize>,
    is_ambiguous: bool,
}

impl<'a> Bounds<'a> {
    /// See [`Prefix::parse`].
    pub(crate) fn of(stored: &'a [u8], plain_len: Option<usize>) -> Option<Bounds<'a>> {
        let head = &stored[..stored.len().min(MAX_DAMAGED)];
        let mut words = head.strip_prefix(ENCRYPTED_PREFIX)?.splitn(3, |byte| *byte == b':');
        let [provider, version, rest] = std::array::from_fn(|_| words.next().unwrap_or_default());
        let start = head.len() - rest.len();
        let bounds = |end, is_ambiguous| Some(Bounds { provider, version, name: start..end, is_ambiguous });
        let follows_colon = |end: &usize| *end > start && stored[end - 1] == b':';

        let exact = plain_len.and_then(|plain| stored.len().checked_sub(payload_len(provider, plain)?));
        if let Some(end) = exact.filter(follows_colon) {
            return bounds(end, false);
        }
        let text =
            stored[..stored.len().min(MAX_TEXT)].utf8_chunks().next().map_or("", |chunk| chunk.valid());
        let ends = (start..=text.find(char::is_control).unwrap_or(text.len())).filter(follows_colon);
        let fitting = ends.clone().filter(|end| can_be_payload(provider, version, &stored[*end..]));
        // The payload of a truncated value fits nowhere, and a damaged prefix is not text.
        let mut ends: Vec<usize> =
            if fitting.clone().next().is_some() { fitting.collect() } else { ends.collect() };
        if ends.is_empty() {
            ends.extend((start..=head.len()).find(follows_colon));
        }
        // Validation rejects a colon in the name of a KMS v2 provider.
        let is_ambiguous = ends.len() > 1 && version != b"v2";
        bounds(ends.first().copied().unwrap_or(start), is_ambiguous)
    }
}

/// Returns the number of bytes that follow the prefix for `plain` bytes of plaintext, if that alone decides it.
fn payload_len(provider: &[u8], plain: usize) -> Option<usize> {
    match provider {
        // The IV, and the plaintext with 1 to 16 bytes of padding.
        b"aescbc" => Some(16 + (plain / 16 + 1) * 16),
        // The nonce, the plaintext and the tag.
        b"aesgcm" => Some(12 + plain + 16),
        b"secretbox" => Some(24 + plain + 16),
        _ => None,
    }
}

/// Reports whether a provider can have written these bytes after a prefix.
fn can_be_payload(provider: &[u8], version: &[u8], payload: &[u8]) -> bool {
    match (provider, version) {
        (b"aescbc", _) if !payload.len().is_multiple_of(16) => false,
        (b"kms", b"v1") => kms_v1_parts(payload).is_some(),
        _ => payload_len(provider, 0).is_none_or(|shortest| payload.len() >= shortest),
    }
}
