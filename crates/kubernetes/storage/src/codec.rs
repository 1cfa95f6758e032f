//! The storage codec: converts objects to the storage version and serializes them, and the reverse.

use crate::conversion::{self, ConversionError};
use crate::object::Object;
use apimachinery::catalog::Gvk;
use apimachinery::codec::json::{self, FieldValidation};
use apimachinery::codec::{base64_decode, cbor, proto};
use apimachinery::json::Json;
use apimachinery::object::Struct;
use std::rc::Rc;

/// A serialization format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MediaType {
    /// `application/json`
    Json,
    /// `application/yaml`
    Yaml,
    /// `application/vnd.kubernetes.protobuf`
    Protobuf,
}

impl MediaType {
    /// Returns the name used in `Content-Type`.
    pub fn name(self) -> &'static str {
        match self {
            MediaType::Json => "application/json",
            MediaType::Yaml => "application/yaml",
            MediaType::Protobuf => "application/vnd.kubernetes.protobuf",
        }
    }
}

/// The part of a CustomResourceDefinition that storage needs.
pub trait CustomDefinition: std::fmt::Debug {
    /// Repairs the metadata of an object that was read from etcd, then prunes and defaults it by the schema of its own
    /// version.
    ///
    /// # Errors
    /// Fails if the definition does not have the object's group or version.
    fn normalize(&self, object: &mut Json) -> Result<(), ConversionError>;

    /// Converts an object to `version`, and prunes the fields that this version lacks. It applies no defaults.
    fn convert(&self, object: &mut Json, version: &str) -> Result<(), ConversionError>;
}

/// The encoding of one resource's objects in etcd.
#[derive(Clone, Debug)]
pub enum Codec {
    /// A built-in kind.
    Typed {
        /// The in-memory version, which takes the place of upstream's internal version.
        hub: Gvk,
        /// The storage version.
        stored: Gvk,
        /// The serialization format.
        media: MediaType,
    },
    /// A custom resource. In memory, an object keeps the version in which it is stored.
    Custom {
        /// The version with `storage: true`.
        stored: Gvk,
        /// The serialization format of new values.
        format: CustomFormat,
        /// The schemas and the conversion strategy.
        definition: Rc<dyn CustomDefinition>,
    },
}

/// The serialization format of a custom resource. Both can always be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CustomFormat {
    /// JSON with sorted keys.
    Json,
    /// CBOR, if `CBORServingAndStorage` is enabled.
    Cbor,
}

/// How a value that lacks its kind or version is decoded.
#[derive(Clone, Copy, PartialEq, Eq)]
enum MissingType {
    OfResource,
    Rejected,
}

impl Codec {
    /// Returns the storage version.
    pub fn stored(&self) -> &Gvk {
        match self {
            Codec::Typed { stored, .. } | Codec::Custom { stored, .. } => stored,
        }
    }

    /// Converts `obj` to the storage version and clears its resourceVersion and selfLink.
    pub fn to_storage_version(&self, obj: &Object) -> Result<Object, ConversionError> {
        let mut obj = obj.clone();
        obj.set_resource_version(0);
        obj.clear_self_link();
        self.convert(obj)
    }

    /// Converts `obj` to the storage version, with all of its metadata.
    pub fn convert(&self, obj: Object) -> Result<Object, ConversionError> {
        Ok(match (self, obj) {
            (Codec::Typed { stored, .. }, Object::Typed(s)) => {
                Object::Typed(conversion::to_version(s, stored)?)
            }
            (Codec::Custom { stored, definition, .. }, Object::Custom(mut json)) => {
                definition.convert(&mut json, &stored.version)?;
                Object::Custom(json)
            }
            (_, obj) => obj,
        })
    }

    /// Serializes an object in the version that it has.
    pub fn encode(&self, obj: &Object) -> Vec<u8> {
        match (self, obj) {
            (Codec::Typed { media: MediaType::Protobuf, .. }, Object::Typed(s)) => proto::encode(&s.gvk(), s),
            (Codec::Typed { media: MediaType::Yaml, .. }, _) => {
                apimachinery::yaml::from_json(&obj.to_json()).into_bytes()
            }
            (Codec::Custom { format: CustomFormat::Cbor, .. }, Object::Custom(json)) => cbor::encode(json),
            _ => {
                let mut text = obj.to_text();
                text.push(b'\n');
                text
            }
        }
    }

    /// Decodes a stored value in whichever format it has, and applies the defaults of its version. A built-in kind is
    /// then converted to the hub version, and a custom resource is pruned.
    ///
    /// # Errors
    /// Returns the message of upstream's decoder.
    pub fn decode(&self, data: &[u8]) -> Result<Object, String> {
        self.decode_with(data, MissingType::OfResource)
    }

    /// Like [`Codec::decode`], but a value has to name its kind and version (`decodeObj` in `etcd3/watcher.go`).
    pub fn decode_for_watch(&self, data: &[u8]) -> Result<Object, String> {
        self.decode_with(data, MissingType::Rejected)
    }

    fn decode_with(&self, data: &[u8], missing_type: MissingType) -> Result<Object, String> {
        match self {
            Codec::Custom { definition, .. } => {
                let mut json = decode_custom(data)?;
                definition.normalize(&mut json).map_err(|e| e.to_string())?;
                Ok(Object::Custom(json))
            }
            Codec::Typed { hub, .. } => {
                let s = decode_typed(data, (missing_type == MissingType::OfResource).then_some(hub))?;
                conversion::to_version(s, hub).map(Object::Typed).map_err(|e| e.to_string())
            }
        }
    }
}

fn missing(field: &str, text: &str) -> String {
    format!("Object '{field}' is missing in '{text}'")
}

fn decode_custom(data: &[u8]) -> Result<Json, String> {
    if data.starts_with(&cbor::MAGIC) {
        let json = cbor::decode(data).map_err(|e| e.to_string())?;
        return match [("Kind", "kind"), ("apiVersion", "apiVersion")]
            .iter()
            .find(|f| json.str_at(f.1).is_empty())
        {
            Some((field, _)) => Err(missing(field, &cbor::diagnostic(data))),
            None => Ok(json),
        };
    }
    match Json::parse(data).map_err(|e| e.to_string())? {
        json if !json.str_at("kind").is_empty() => Ok(json),
        Json::Obj(_) | Json::Null => Err(missing("Kind", &String::from_utf8_lossy(data))),
        other => Err(format!(
            "json: cannot unmarshal {} into Go value of type map[string]interface {{}}",
            other.kind_name()
        )),
    }
}

/// Decodes and defaults a built-in kind in its stored version. `expected` supplies a missing kind or version.
fn decode_typed(data: &[u8], expected: Option<&Gvk>) -> Result<Struct, String> {
    if data.starts_with(&cbor::MAGIC) {
        return Err("not modelled here: built-in kinds stored as CBOR".to_owned());
    }
    match decode_plain(data, expected) {
        // YAML has no prefix, so what fails as YAML is taken for base64, as etcd v2 held it
        // (`runtime.NewBase64Serializer`).
        Err(_) if !data.starts_with(&proto::MAGIC) && !is_json(data) => {
            decode_plain(&base64_decode(data)?, expected)
        }
        result => result,
    }
}

/// Decodes and defaults protobuf, JSON or YAML.
fn decode_plain(data: &[u8], expected: Option<&Gvk>) -> Result<Struct, String> {
    let defaulted = |mut s: Struct| {
        api::defaults::apply(&mut s);
        s
    };
    if data.starts_with(&proto::MAGIC) {
        return proto::decode(data).map(|(_, s)| defaulted(s)).map_err(|e| e.to_string());
    }
    let decode_as = |gvk: Gvk, object: &Json| -> Result<Struct, String> {
        let (mut s, _) = json::decode(&gvk, object, FieldValidation::Ignore).map_err(|e| e.to_string())?;
        s.set_gvk(&gvk);
        Ok(s)
    };
    let object = parse_text(data)?;
    let kind = match (object.str_at("kind"), expected) {
        ("", None) => return Err(missing("Kind", &String::from_utf8_lossy(data))),
        ("", Some(expected)) => expected.kind.as_str(),
        (kind, _) => kind,
    };
    match (object.str_at("apiVersion"), expected) {
        ("", None) => Err(missing("apiVersion", &String::from_utf8_lossy(data))),
        // Upstream decodes its internal type, which has no defaults and no JSON names. Only the fields of the metadata
        // keep theirs, at the top level.
        ("", Some(expected)) => {
            let nested = apimachinery::json!({"metadata": (object.clone())});
            decode_as(Gvk::new(&expected.group, &expected.version, kind), &nested)
        }
        (api_version, _) => decode_as(Gvk::from_api_version(api_version, kind), &object).map(defaulted),
    }
}

fn is_json(data: &[u8]) -> bool {
    data.trim_ascii_start().starts_with(b"{")
}

/// Parses an object in JSON or YAML. An empty text is null.
fn parse_text(data: &[u8]) -> Result<Json, String> {
    let no_kind = |error: String| format!("couldn't get version/kind; json parse error: {error}");
    if is_json(data) {
        return Json::parse(data).map_err(|e| no_kind(e.to_string()));
    }
    if data.trim_ascii().is_empty() {
        return Ok(Json::Null);
    }
    match apimachinery::yaml::to_json(data).map_err(|e| e.to_string())? {
        object @ (Json::Obj(_) | Json::Null) => Ok(object),
        other => Err(no_kind(json::not_an_object(other.kind_name()))),
    }
}
