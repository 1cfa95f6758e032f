//! Recognizes a serialized object in protobuf, CBOR or JSON, and decodes it within a memory budget.

use crate::later;
use apimachinery::catalog::Gvk;
use apimachinery::codec::{self, proto::ProtoError};
use apimachinery::json::Json;
use protocol::backup::{MinorRelease, RemovedKind};
use protocol::query::Form;

/// The magic number of Kubernetes' protobuf encoding.
pub const PROTOBUF_PREFIX: &[u8] = &codec::proto::MAGIC;
/// The self-described CBOR tag, with which a custom resource in CBOR starts.
pub const CBOR_PREFIX: &[u8] = &codec::cbor::MAGIC;

/// The size of the largest object that is decoded, in bytes. etcd warns of a `--max-request-bytes` above it.
pub(crate) const MAX_OBJECT: usize = 10 << 20;
/// Protobuf up to this size takes little memory whatever its fields are, so they are not counted before decoding.
const SMALL_OBJECT: usize = 64 << 10;

/// Returns the encoding of a serialized object by its first bytes, or `None` for other data.
pub fn object_form(b: &[u8]) -> Option<Form> {
    let prefixes = [(PROTOBUF_PREFIX, Form::Protobuf), (CBOR_PREFIX, Form::Cbor), (b"{", Form::Json)];
    prefixes.into_iter().find(|(prefix, _)| b.starts_with(prefix)).map(|(_, form)| form)
}

/// Says when upstream removed a type, if it has.
pub(crate) fn removed_kind(gvk: &Gvk) -> Option<RemovedKind> {
    let removed_in = MinorRelease(apimachinery::removed::minor_release(gvk)?);
    Some(RemovedKind { kind: gvk.kind.clone(), api_version: gvk.api_version(), removed_in })
}

/// Does the same for the type in the envelope of a protobuf value.
pub(crate) fn removed_protobuf(plain: &[u8]) -> Option<RemovedKind> {
    removed_kind(&codec::proto::envelope(plain).ok()?.gvk)
}

/// Fails if decoding a plaintext value would take too much memory.
pub(crate) fn require_bounded(plain: &[u8]) -> Result<(), String> {
    match object_form(plain) {
        Some(_) if plain.len() > MAX_OBJECT => {
            Err(format!("not modelled here: an object of more than {} MiB", MAX_OBJECT >> 20))
        }
        Some(Form::Protobuf) if plain.len() > SMALL_OBJECT => match codec::spans::spans(plain) {
            Err(error @ ProtoError::TooLarge(_)) => Err(error.to_string()),
            _ => Ok(()),
        },
        _ => Ok(()),
    }
}

/// Decodes a protobuf, JSON or CBOR object. Returns `None` for other data.
///
/// # Errors
/// For invalid protobuf or CBOR, a compressed value, and an object that exceeds the [budget](codec::budget).
pub fn object_json(b: &[u8]) -> Result<Option<Json>, String> {
    later::require_uncompressed(b)?;
    require_bounded(b)?;
    let object = match object_form(b) {
        Some(Form::Protobuf) => Some(codec::json::encode(
            &codec::proto::decode(b)
                .map_err(|e| removed_protobuf(b).map_or(e.to_string(), |kind| kind.to_string()))?
                .1,
        )),
        Some(Form::Cbor) => Some(codec::cbor::decode(b).map_err(|e| e.to_string())?),
        Some(_) => Json::parse(b).ok(),
        None => None,
    };
    object.iter().try_for_each(codec::budget::check).map_err(|e| e.to_string())?;
    Ok(object)
}
