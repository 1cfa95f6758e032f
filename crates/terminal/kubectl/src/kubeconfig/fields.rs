//! The fields of kubeconfig files: their order, types and which are written when empty.
//!
//! Upstream: `k8s.io/client-go/tools/clientcmd/api` (names for `config set`) and its `v1` (names in files).

use apimachinery::json::Json;

/// A field's type.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Shape {
    Text,
    Bool,
    /// Base64 in files.
    Bytes,
    /// Lists and other values that are passed through unchanged.
    Other,
    /// A map of strings.
    Texts,
    Struct(&'static [Field]),
    /// A map by name, serialized as a list of objects with `name` and this key.
    Named(&'static str, &'static [Field]),
}

#[derive(Debug, PartialEq)]
pub(crate) struct Field {
    /// Name in `config set`.
    pub(crate) name: &'static str,
    /// Name in kubeconfig files.
    pub(crate) file: &'static str,
    pub(crate) shape: Shape,
    /// Whether the field is written even when empty.
    pub(crate) kept: bool,
}

const fn field(name: &'static str, shape: Shape) -> Field {
    Field { name, file: name, shape, kept: false }
}
const fn kept(name: &'static str, shape: Shape) -> Field {
    Field { name, file: name, shape, kept: true }
}
const fn renamed(name: &'static str, file: &'static str, shape: Shape) -> Field {
    Field { name, file, shape, kept: false }
}

const CLUSTER: &[Field] = &[
    kept("server", Shape::Text),
    field("tls-server-name", Shape::Text),
    field("insecure-skip-tls-verify", Shape::Bool),
    field("certificate-authority", Shape::Text),
    field("certificate-authority-data", Shape::Bytes),
    field("proxy-url", Shape::Text),
    field("disable-compression", Shape::Bool),
    field("extensions", Shape::Other),
];
const PROVIDER: &[Field] = &[kept("name", Shape::Text), kept("config", Shape::Texts)];
const EXEC: &[Field] = &[
    kept("command", Shape::Text),
    kept("args", Shape::Other),
    kept("env", Shape::Other),
    field("apiVersion", Shape::Text),
    field("installHint", Shape::Text),
    kept("provideClusterInfo", Shape::Bool),
    field("interactiveMode", Shape::Text),
];
const USER: &[Field] = &[
    field("client-certificate", Shape::Text),
    field("client-certificate-data", Shape::Bytes),
    field("client-key", Shape::Text),
    field("client-key-data", Shape::Bytes),
    field("token", Shape::Text),
    field("tokenFile", Shape::Text),
    renamed("act-as", "as", Shape::Text),
    renamed("act-as-uid", "as-uid", Shape::Text),
    renamed("act-as-groups", "as-groups", Shape::Other),
    renamed("act-as-user-extra", "as-user-extra", Shape::Other),
    field("username", Shape::Text),
    field("password", Shape::Text),
    field("auth-provider", Shape::Struct(PROVIDER)),
    field("exec", Shape::Struct(EXEC)),
    field("extensions", Shape::Other),
];
const CONTEXT: &[Field] = &[
    kept("cluster", Shape::Text),
    kept("user", Shape::Text),
    field("namespace", Shape::Text),
    field("extensions", Shape::Other),
];
const PREFERENCES: &[Field] = &[field("colors", Shape::Bool), field("extensions", Shape::Other)];
/// Top-level fields.
pub(crate) const CONFIG: &[Field] = &[
    field("kind", Shape::Text),
    field("apiVersion", Shape::Text),
    field("preferences", Shape::Struct(PREFERENCES)),
    kept("clusters", Shape::Named("cluster", CLUSTER)),
    kept("users", Shape::Named("user", USER)),
    kept("contexts", Shape::Named("context", CONTEXT)),
    kept("current-context", Shape::Text),
    field("extensions", Shape::Other),
];

fn zero(shape: Shape) -> Json {
    match shape {
        Shape::Text => "".into(),
        Shape::Bool => false.into(),
        _ => Json::Null,
    }
}

fn empty(v: &Json) -> bool {
    match v {
        Json::Null | Json::Bool(false) => true,
        Json::Str(s) => s.is_empty(),
        Json::Arr(a) => a.is_empty(),
        Json::Obj(m) => m.is_empty(),
        _ => false,
    }
}

/// Converts a struct to the file format, or from it if `inward`. Drops unknown and empty optional fields.
pub(crate) fn converted(v: &Json, fields: &[Field], inward: bool) -> Json {
    let mut out = Json::obj();
    let Some(m) = out.as_obj_mut() else { return out };
    for f in fields {
        let (from, to) = if inward { (f.file, f.name) } else { (f.name, f.file) };
        let value = match (v.get(from), f.shape) {
            (None, s) => zero(s),
            (Some(v), Shape::Struct(inner)) if !v.is_null() => converted(v, inner, inward),
            (Some(v), _) => v.clone(),
        };
        if f.kept || !empty(&value) {
            m.insert(to.to_owned(), value);
        }
    }
    out
}

/// Field order in files, which is the same in every section.
pub(crate) const ORDER: &[&str] = &[
    "kind",
    "command",
    "args",
    "env",
    "apiVersion",
    "preferences",
    "clusters",
    "users",
    "contexts",
    "current-context",
    "name",
    "value",
    "config",
    "cluster",
    "user",
    "namespace",
    "colors",
    "server",
    "tls-server-name",
    "insecure-skip-tls-verify",
    "certificate-authority",
    "certificate-authority-data",
    "proxy-url",
    "disable-compression",
    "client-certificate",
    "client-certificate-data",
    "client-key",
    "client-key-data",
    "token",
    "tokenFile",
    "as",
    "as-uid",
    "as-groups",
    "as-user-extra",
    "username",
    "password",
    "auth-provider",
    "exec",
    "installHint",
    "provideClusterInfo",
    "interactiveMode",
    "extensions",
    "extension",
];

/// Reports the first type mismatch like `encoding/json`. `owner` is the struct's name, `path` its path.
pub(crate) fn mismatch(v: &Json, fields: &[Field], owner: &str, path: &str) -> Result<(), String> {
    for f in fields {
        let Some(value) = v.get(f.file).filter(|v| !v.is_null()) else { continue };
        let path = format!("{path}{}", f.file);
        let wrong = match f.shape {
            Shape::Text => value.as_str().is_none().then_some("string"),
            Shape::Bool => value.as_bool().is_none().then_some("bool"),
            Shape::Struct(inner) => {
                mismatch(value, inner, owner, &format!("{path}."))?;
                None
            }
            Shape::Named(key, inner) => {
                let (owner, list) = match key {
                    "cluster" => ("Cluster", "[]v1.NamedCluster"),
                    "user" => ("AuthInfo", "[]v1.NamedAuthInfo"),
                    _ => ("Context", "[]v1.NamedContext"),
                };
                for e in value.as_arr().into_iter().flatten() {
                    mismatch(e.get(key).unwrap_or(&Json::Null), inner, owner, &format!("{path}.{key}."))?;
                }
                value.as_arr().is_none().then_some(list)
            }
            _ => None,
        };
        if let Some(ty) = wrong {
            let is = value.kind_name();
            return Err(format!(
                "json: cannot unmarshal {is} into Go struct field {owner}.{path} of type {ty}"
            ));
        }
    }
    Ok(())
}
