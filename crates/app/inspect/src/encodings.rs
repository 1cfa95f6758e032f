//! Compares one object in the formats that Kubernetes uses for storage.

use apimachinery::catalog::{self, Gvk, StorageForm};
use apimachinery::codec::json::{self, FieldValidation};
use apimachinery::codec::{cbor, proto};
use apimachinery::json::Json;
use protocol::query::{Encoding, Form, StorageSupport};

/// The number of leading bytes to include.
const HEAD: usize = 8;

/// Encodes an object as protobuf, JSON and CBOR. `object` is its JSON text in the storage version, and `stored` is the
/// codec's output. The CBOR of a built-in kind has the same values as its JSON, including base64.
pub fn compare(object: &[u8], stored: &[u8]) -> Vec<Encoding> {
    use StorageSupport::{ByDefault, Never, WithFeatureGate, WithFlag};
    let Ok(tree) = Json::parse(object) else { return Vec::new() };
    let gvk = Gvk::from_api_version(tree.str_at("apiVersion"), tree.str_at("kind"));
    let typed = json::decode_text(&gvk, object, FieldValidation::Ignore).ok();
    let protobuf = typed.map(|(typed, _)| proto::encode(&gvk, &typed));
    let always_json =
        |r: &catalog::Resource| r.storage_form == StorageForm::Json && r.storage_gvk().as_ref() == Some(&gvk);
    let support = match protobuf {
        None => [Never, ByDefault, WithFeatureGate],
        Some(_) if catalog::all().iter().any(always_json) => [Never, ByDefault, Never],
        Some(_) => [ByDefault, WithFlag, Never],
    };
    let encoded = [
        (Form::Protobuf, protobuf),
        (Form::Json, Some([object, b"\n"].concat())),
        (Form::Cbor, Some(cbor::encode(&tree))),
    ];
    let encoding = |((form, bytes), support): ((Form, Option<Vec<u8>>), StorageSupport)| Encoding {
        form,
        size: bytes.as_ref().map(|bytes| bytes.len() as u32),
        head: bytes.into_iter().flatten().take(HEAD).collect(),
        support,
        used: crate::object_form(stored) == Some(form),
    };
    encoded.into_iter().zip(support).map(encoding).collect()
}
