//! Strict decoding and defaulting. All unknown fields are reported; a type error stops decoding.

use super::{EncryptionConfiguration, Key, KmsConfiguration, ProviderConfiguration, ResourceConfiguration};
use apimachinery::json::{Json, Map};

pub(super) enum DecodeError {
    /// A registered kind other than `EncryptionConfiguration`.
    OtherKind(String),
    Decode(String),
}

const GROUP_VERSION: &str = "apiserver.config.k8s.io/v1";
/// Upstream names a scheme after the source line that creates it.
const SCHEME: &str = "pkg/runtime/scheme.go:111";

struct Decoder {
    unknown: Vec<String>,
}

type DecodeResult<T> = Result<T, String>;

pub(super) fn configuration(json: &Json, text: &[u8]) -> Result<EncryptionConfiguration, DecodeError> {
    let decode = DecodeError::Decode;
    let empty = Map::new();
    let map = match json {
        Json::Obj(map) => Some(map),
        Json::Null => Some(&empty),
        _ => None,
    };
    let Some(map) = map else {
        let error = apimachinery::codec::json::not_an_object(json.kind_name());
        return Err(decode(format!("couldn't get version/kind; json parse error: {error}")));
    };
    let named = |name: &str| map.get(name).and_then(Json::as_str).unwrap_or("");
    let (kind, version) = (named("kind"), named("apiVersion"));
    let source = String::from_utf8_lossy(text);
    if kind.is_empty() {
        return Err(decode(format!("Object 'Kind' is missing in '{source}'")));
    }
    if version.is_empty() {
        return Err(decode(format!("Object 'apiVersion' is missing in '{source}'")));
    }
    match (version, kind) {
        (GROUP_VERSION, "EncryptionConfiguration") | ("v1", "EncryptionConfig") => {}
        (
            GROUP_VERSION,
            "AdmissionConfiguration"
            | "AuthenticationConfiguration"
            | "AuthorizationConfiguration"
            | "TracingConfiguration",
        ) => return Err(DecodeError::OtherKind(format!("{GROUP_VERSION}, Kind={kind}"))),
        _ => {
            return Err(decode(format!(
                "no kind {kind:?} is registered for version {version:?} in scheme {SCHEME:?}"
            )));
        }
    }
    let mut decoder = Decoder { unknown: Vec::new() };
    let config = decoder.root(map).map_err(decode)?;
    // Report duplicate keys first, then unknown fields.
    let duplicates = if text.trim_ascii_start().starts_with(b"{") {
        None
    } else {
        apimachinery::yaml::to_json_strict(text).err()
    };
    let unknown = decoder.unknown.iter().map(|p| format!("unknown field {p:?}"));
    let list: Vec<String> = duplicates.map(|e| e.to_string()).into_iter().chain(unknown).collect();
    if list.is_empty() {
        return Ok(config);
    }
    Err(decode(format!("strict decoding error: {}", list.join(", "))))
}

fn join(path: &str, name: &str) -> String {
    if path.is_empty() { name.to_owned() } else { format!("{path}.{name}") }
}

/// Formats the type error of `json.Unmarshal`.
fn type_error(found: &Json, go_field: &str, go_type: &str) -> String {
    format!("json: cannot unmarshal {} into Go struct field {go_field} of type {go_type}", found.kind_name())
}

fn string(value: &Json, go_field: &str) -> DecodeResult<String> {
    match value {
        Json::Null => Ok(String::new()),
        Json::Str(s) => Ok(s.clone()),
        other => Err(type_error(other, go_field, "string")),
    }
}

fn object<'a>(value: &'a Json, go_field: &str, go_type: &str) -> DecodeResult<Option<&'a Map>> {
    match value {
        Json::Null => Ok(None),
        Json::Obj(m) => Ok(Some(m)),
        other => Err(type_error(other, go_field, go_type)),
    }
}

fn list<'a>(value: &'a Json, go_field: &str, go_type: &str) -> DecodeResult<&'a [Json]> {
    match value {
        Json::Null => Ok(&[]),
        Json::Arr(items) => Ok(items),
        other => Err(type_error(other, go_field, go_type)),
    }
}

impl Decoder {
    fn unknown(&mut self, path: &str, name: &str) {
        self.unknown.push(join(path, name));
    }

    fn root(&mut self, map: &Map) -> DecodeResult<EncryptionConfiguration> {
        let mut out = EncryptionConfiguration::default();
        for (name, value) in map {
            match name.as_str() {
                "kind" | "apiVersion" => {}
                "resources" => {
                    let go_field = "EncryptionConfiguration.resources";
                    for (i, item) in list(value, go_field, "[]v1.ResourceConfiguration")?.iter().enumerate() {
                        let Some(m) = object(item, go_field, "v1.ResourceConfiguration")? else {
                            out.resources.push(ResourceConfiguration::default());
                            continue;
                        };
                        out.resources.push(self.resource(m, &format!("resources[{i}]"))?);
                    }
                }
                other => self.unknown("", other),
            }
        }
        Ok(out)
    }

    fn resource(&mut self, map: &Map, path: &str) -> DecodeResult<ResourceConfiguration> {
        let mut out = ResourceConfiguration::default();
        for (name, value) in map {
            match name.as_str() {
                "resources" => {
                    let go_field = "ResourceConfiguration.resources.resources";
                    for item in list(value, go_field, "[]string")? {
                        out.resources.push(string(item, go_field)?);
                    }
                }
                "providers" => {
                    let go_field = "ResourceConfiguration.resources.providers";
                    for (i, item) in list(value, go_field, "[]v1.ProviderConfiguration")?.iter().enumerate() {
                        let provider = match object(item, go_field, "v1.ProviderConfiguration")? {
                            Some(m) => self.provider(m, &format!("{path}.providers[{i}]"))?,
                            None => ProviderConfiguration::default(),
                        };
                        out.providers.push(provider);
                    }
                }
                other => self.unknown(path, other),
            }
        }
        Ok(out)
    }

    fn provider(&mut self, map: &Map, path: &str) -> DecodeResult<ProviderConfiguration> {
        let mut out = ProviderConfiguration::default();
        for (name, value) in map {
            let go_field = format!("ProviderConfiguration.resources.providers.{name}");
            let field_path = join(path, name);
            match name.as_str() {
                "aesgcm" => out.aesgcm = self.keys(value, &go_field, &field_path, "v1.AESConfiguration")?,
                "aescbc" => out.aescbc = self.keys(value, &go_field, &field_path, "v1.AESConfiguration")?,
                "secretbox" => {
                    out.secretbox = self.keys(value, &go_field, &field_path, "v1.SecretboxConfiguration")?
                }
                "identity" => {
                    if let Some(m) = object(value, &go_field, "v1.IdentityConfiguration")? {
                        out.identity = true;
                        m.keys().for_each(|k| self.unknown(&field_path, k));
                    }
                }
                "kms" => {
                    if let Some(m) = object(value, &go_field, "v1.KMSConfiguration")? {
                        out.kms = Some(self.kms(m, &field_path)?);
                    }
                }
                other => self.unknown(path, other),
            }
        }
        Ok(out)
    }

    fn keys(
        &mut self,
        value: &Json,
        go_field: &str,
        path: &str,
        go_type: &str,
    ) -> DecodeResult<Option<Vec<Key>>> {
        let Some(map) = object(value, go_field, go_type)? else { return Ok(None) };
        let mut keys = Vec::new();
        for (name, value) in map {
            if name != "keys" {
                self.unknown(path, name);
                continue;
            }
            let go_field = format!("{go_field}.keys");
            let inner = go_field.trim_start_matches("ProviderConfiguration.");
            for (i, item) in list(value, &go_field, "[]v1.Key")?.iter().enumerate() {
                let mut key = Key::default();
                if let Some(m) = object(item, &go_field, "v1.Key")? {
                    for (name, value) in m {
                        match name.as_str() {
                            "name" => key.name = string(value, &format!("Key.{inner}.name"))?,
                            "secret" => key.secret = string(value, &format!("Key.{inner}.secret"))?,
                            other => self.unknown(&format!("{path}.keys[{i}]"), other),
                        }
                    }
                }
                keys.push(key);
            }
        }
        Ok(Some(keys))
    }

    fn kms(&mut self, map: &Map, path: &str) -> DecodeResult<KmsConfiguration> {
        let mut out =
            KmsConfiguration { timeout: "3s".into(), timeout_nanos: 3_000_000_000, ..Default::default() };
        for (name, value) in map {
            let go_field = format!("KMSConfiguration.resources.providers.kms.{name}");
            match name.as_str() {
                "apiVersion" => out.api_version = string(value, &go_field)?,
                "name" => out.name = string(value, &go_field)?,
                "endpoint" => out.endpoint = string(value, &go_field)?,
                "cachesize" => match value {
                    Json::Null => {}
                    Json::Int(n) if i32::try_from(*n).is_ok() => out.cache_size = Some(*n),
                    other => return Err(type_error(other, &go_field, "int32")),
                },
                "timeout" => match value {
                    Json::Null => {}
                    Json::Str(s) => {
                        out.timeout_nanos = gocompat::time::parse_duration(s)?;
                        out.timeout = s.clone();
                    }
                    other => {
                        return Err(format!(
                            "json: cannot unmarshal {} into Go value of type string",
                            other.kind_name()
                        ));
                    }
                },
                other => self.unknown(path, other),
            }
        }
        if out.api_version.is_empty() {
            out.api_version = "v1".into();
        }
        if out.api_version == "v1" && out.cache_size.is_none() {
            out.cache_size = Some(1000);
        }
        Ok(out)
    }
}
