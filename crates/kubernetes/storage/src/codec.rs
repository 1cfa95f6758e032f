//! The storage codec: converts objects to the storage version and serializes them, and the reverse.

use crate::conversion;
use crate::object::Object;
use apimachinery::catalog::Gvk;
use apimachinery::codec::json::FieldValidation;
use apimachinery::json::Json;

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
    /// A custom resource: JSON with sorted keys.
    Custom {
        /// The version with `storage: true`.
        stored: Gvk,
    },
}

impl Codec {
    /// Returns the storage version.
    pub fn stored(&self) -> &Gvk {
        match self {
            Codec::Typed { stored, .. } | Codec::Custom { stored } => stored,
        }
    }

    /// Converts `obj` to the storage version and clears its resourceVersion.
    pub fn to_storage_version(&self, obj: &Object) -> Object {
        let mut obj = obj.clone();
        obj.set_resource_version(0);
        match (self, obj) {
            (Codec::Typed { stored, .. }, Object::Typed(s)) => {
                Object::Typed(conversion::to_version(s, stored))
            }
            (Codec::Custom { stored }, mut o) => {
                o.set_str("apiVersion", &stored.api_version());
                o
            }
            (_, o) => o,
        }
    }

    /// Serializes an object that is already in the storage version.
    pub fn encode(&self, obj: &Object) -> Vec<u8> {
        match (self, obj) {
            (Codec::Typed { stored, media: MediaType::Protobuf, .. }, Object::Typed(s)) => {
                apimachinery::codec::proto::encode(stored, s)
            }
            (Codec::Typed { stored, media, .. }, Object::Typed(s)) => {
                let mut text = apimachinery::codec::json::to_vec(stored, s);
                if *media == MediaType::Yaml {
                    let json = Json::parse(&text).unwrap_or_default();
                    return apimachinery::yaml::from_json(&json).into_bytes();
                }
                text.push(b'\n');
                text
            }
            (_, o) => {
                let mut text = o.to_text();
                text.push(b'\n');
                text
            }
        }
    }

    /// Decodes protobuf, JSON or YAML, whichever `data` is. A built-in kind is then defaulted and converted
    /// to the hub version.
    ///
    /// # Errors
    /// Returns the message of upstream's decoder.
    pub fn decode(&self, data: &[u8]) -> Result<Object, String> {
        match self {
            Codec::Custom { stored } => {
                let json = parse_text(data)?;
                let Json::Obj(_) = &json else {
                    return Err(missing("Kind", data));
                };
                let mut o = Object::Custom(json);
                o.set_str("apiVersion", &stored.api_version());
                Ok(o)
            }
            Codec::Typed { hub, .. } => {
                let mut s = if data.starts_with(b"k8s\0") {
                    let (gvk, mut s) = apimachinery::codec::proto::decode(data).map_err(|e| e.to_string())?;
                    s.set_gvk(&gvk);
                    s
                } else {
                    let json = parse_text(data)?;
                    if json.str_at("kind").is_empty() {
                        return Err(missing("Kind", data));
                    }
                    if json.str_at("apiVersion").is_empty() {
                        return Err(missing("apiVersion", data));
                    }
                    let gvk = Gvk::from_api_version(json.str_at("apiVersion"), json.str_at("kind"));
                    apimachinery::codec::json::decode(&gvk, &json, FieldValidation::Ignore)
                        .map_err(|e| e.to_string())?
                        .0
                };
                api::defaults::apply(&mut s);
                Ok(Object::Typed(conversion::to_version(s, hub)))
            }
        }
    }
}

fn missing(field: &str, data: &[u8]) -> String {
    format!("Object '{field}' is missing in '{}'", String::from_utf8_lossy(data))
}

/// Parses JSON or YAML, falling back to base64-encoded JSON as written to etcd v2.
fn parse_text(data: &[u8]) -> Result<Json, String> {
    if data.is_empty() {
        return Err("empty data".to_owned());
    }
    let first = data.iter().find(|b| !b.is_ascii_whitespace());
    if first == Some(&b'{') {
        return Json::parse(data).map_err(|e| e.to_string());
    }
    if let Ok(json @ Json::Obj(_)) = apimachinery::yaml::to_json(data).map_err(|e| e.converting()) {
        return Ok(json);
    }
    let inner = apimachinery::codec::base64_decode(data)?;
    Json::parse(&inner).map_err(|e| e.to_string())
}
