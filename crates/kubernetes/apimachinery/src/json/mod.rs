//! A JSON value type, parser and printer compatible with Go's `encoding/json`, including its error messages.
//!
//! Numbers follow `k8s.io/apimachinery/pkg/util/json`: an integer literal that fits an int64 stays an
//! integer, and any other number is a float64. Object keys are sorted. The parser limits nesting to
//! `MAX_TREE_DEPTH`, so code that walks a [`Json`] may recurse.

mod ast;
mod parse;
mod path;
mod print;

pub use ast::{JsonLike, Node, NodeKind, View};
pub use parse::{JsonError, parse_node};
pub(crate) use parse::{MAX_TREE_DEPTH, parse_prefix};
pub use path::{Elem, PathElem, append_path};
pub(crate) use print::append_go_float;
pub use print::{append_logged, append_string, indent_text};

use collect::CollectTree;
use std::collections::BTreeMap;

/// An object's members, sorted by key bytes.
pub type Map = BTreeMap<String, Json>;

/// A JSON value (`interface{}` after decoding in Go).
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Json {
    /// `null`, or a missing document.
    #[default]
    Null,
    /// `true` or `false`.
    Bool(bool),
    /// int64
    Int(i64),
    /// float64; finite when it came from a parser
    Float(f64),
    /// An unescaped string.
    Str(String),
    /// `[]interface{}`.
    Arr(Vec<Json>),
    /// `map[string]interface{}`.
    Obj(Map),
}

impl Json {
    /// Parses one document like `json.Unmarshal`. The last duplicate key wins.
    pub fn parse(text: &[u8]) -> Result<Json, JsonError> {
        parse::parse(text)
    }

    /// Returns an empty object.
    pub fn obj() -> Json {
        Json::Obj(Map::new())
    }

    /// Encodes compactly with sorted keys and HTML escaping, without a trailing newline.
    pub fn to_vec(&self) -> Vec<u8> {
        let mut out = Vec::with_capacity(128);
        print::compact(self, &mut out);
        out
    }

    /// Returns the compact text as a string (JSON is always UTF-8).
    pub fn to_text(&self) -> String {
        String::from_utf8_lossy(&self.to_vec()).into_owned()
    }

    /// Encodes like `json.MarshalIndent`, without a trailing newline.
    pub fn pretty(&self, indent: &str) -> String {
        print::pretty(self, indent)
    }

    /// Returns the type name used in Go's errors, such as `number` or `object`.
    pub fn kind_name(&self) -> &'static str {
        match self {
            Json::Null => "null",
            Json::Bool(_) => "bool",
            Json::Int(_) | Json::Float(_) => "number",
            Json::Str(_) => "string",
            Json::Arr(_) => "array",
            Json::Obj(_) => "object",
        }
    }

    /// Returns whether the value is `null`.
    pub fn is_null(&self) -> bool {
        matches!(self, Json::Null)
    }
    /// Returns a boolean's value; `None` for anything else.
    pub fn as_bool(&self) -> Option<bool> {
        if let Json::Bool(b) = self { Some(*b) } else { None }
    }
    /// Returns an integer's value; `None` for anything else, also for `1.0`.
    pub fn as_int(&self) -> Option<i64> {
        if let Json::Int(i) = self { Some(*i) } else { None }
    }
    /// Returns any number as float64.
    pub fn as_float(&self) -> Option<f64> {
        match self {
            Json::Int(i) => Some(*i as f64),
            Json::Float(f) => Some(*f),
            _ => None,
        }
    }
    /// Returns a string's text; `None` for anything else.
    pub fn as_str(&self) -> Option<&str> {
        if let Json::Str(s) = self { Some(s) } else { None }
    }
    /// Returns an array's elements; `None` for anything else.
    pub fn as_arr(&self) -> Option<&Vec<Json>> {
        if let Json::Arr(a) = self { Some(a) } else { None }
    }
    /// Returns an array's elements mutably.
    pub fn as_arr_mut(&mut self) -> Option<&mut Vec<Json>> {
        if let Json::Arr(a) = self { Some(a) } else { None }
    }
    /// Returns an object's members; `None` for anything else.
    pub fn as_obj(&self) -> Option<&Map> {
        if let Json::Obj(o) = self { Some(o) } else { None }
    }
    /// Returns an object's members mutably.
    pub fn as_obj_mut(&mut self) -> Option<&mut Map> {
        if let Json::Obj(o) = self { Some(o) } else { None }
    }

    /// Returns the member `key` of an object; `None` for any other value.
    pub fn get(&self, key: &str) -> Option<&Json> {
        self.as_obj().and_then(|o| o.get(key))
    }
    /// Returns the member `key` mutably.
    pub fn get_mut(&mut self, key: &str) -> Option<&mut Json> {
        self.as_obj_mut().and_then(|o| o.get_mut(key))
    }
    /// Returns element `i` of an array; `None` for any other value.
    pub fn idx(&self, i: usize) -> Option<&Json> {
        self.as_arr().and_then(|a| a.get(i))
    }
    /// Returns the array at `path`, or an empty slice.
    pub fn items_at(&self, path: &str) -> &[Json] {
        match self.at(path) {
            Some(Json::Arr(a)) => a,
            _ => &[],
        }
    }

    /// Returns the value at a path such as `spec.containers[0].image` or `metadata.labels["a.b/c"]`.
    pub fn at(&self, path: &str) -> Option<&Json> {
        Elem::iter(path).try_fold(self, |value, step| match step {
            Elem::Key(k) => value.get(&k),
            Elem::Index(i) => value.idx(i),
        })
    }
    /// Returns the value at `path` mutably, if it exists.
    pub fn at_mut(&mut self, path: &str) -> Option<&mut Json> {
        let mut cur = self;
        for e in Elem::iter(path) {
            cur = match e {
                Elem::Key(k) => cur.get_mut(&k)?,
                Elem::Index(i) => cur.as_arr_mut()?.get_mut(i)?,
            };
        }
        Some(cur)
    }
    /// Returns the string at `path`, or `""` if it is missing or not a string.
    pub fn str_at(&self, path: &str) -> &str {
        self.at(path).and_then(Json::as_str).unwrap_or("")
    }
    /// Returns the integer at `path`, if it is one.
    pub fn int_at(&self, path: &str) -> Option<i64> {
        self.at(path).and_then(Json::as_int)
    }
    /// Returns the boolean at `path`, if it is one.
    pub fn bool_at(&self, path: &str) -> Option<bool> {
        self.at(path).and_then(Json::as_bool)
    }

    /// Sets the value at `path`, creating missing parent objects. An index equal to an array's length
    /// appends. Returns false if the path crosses a scalar or an index is out of range.
    pub fn set_at(&mut self, path: &str, value: impl Into<Json>) -> bool {
        self.set_value_at(path, value.into())
    }
    fn set_value_at(&mut self, path: &str, value: Json) -> bool {
        let mut cur = self;
        for e in Elem::iter(path) {
            cur = match e {
                Elem::Key(k) => {
                    if cur.is_null() {
                        *cur = Json::obj();
                    }
                    match cur {
                        Json::Obj(o) => o.entry(k.into_owned()).or_insert(Json::Null),
                        _ => return false,
                    }
                }
                Elem::Index(i) => {
                    if cur.is_null() {
                        *cur = Json::Arr(Vec::new());
                    }
                    let Json::Arr(a) = cur else { return false };
                    if i == a.len() {
                        a.push(Json::Null);
                    }
                    match a.get_mut(i) {
                        Some(v) => v,
                        None => return false,
                    }
                }
            };
        }
        *cur = value;
        true
    }
    /// Removes and returns the value at `path`.
    pub fn remove_at(&mut self, path: &str) -> Option<Json> {
        let (parents, last) = Elem::split_last(path)?;
        let mut cur = self;
        for e in parents {
            cur = match e {
                Elem::Key(k) => cur.get_mut(&k)?,
                Elem::Index(i) => cur.as_arr_mut()?.get_mut(i)?,
            };
        }
        match last {
            Elem::Key(k) => cur.as_obj_mut()?.remove(&*k),
            Elem::Index(i) => {
                let a = cur.as_arr_mut()?;
                (i < a.len()).then(|| a.remove(i))
            }
        }
    }
}

impl std::fmt::Display for Json {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.to_text())
    }
}

macro_rules! from_int {
    ($($t:ty),*) => {$(impl From<$t> for Json { fn from(v: $t) -> Json { Json::Int(i64::from(v)) } })*};
}
from_int!(i64, i32, i16, u32, u16, u8);

impl From<bool> for Json {
    fn from(v: bool) -> Json {
        Json::Bool(v)
    }
}
impl From<f64> for Json {
    fn from(v: f64) -> Json {
        Json::Float(v)
    }
}
impl From<&str> for Json {
    fn from(v: &str) -> Json {
        Json::Str(v.to_string())
    }
}
impl From<&String> for Json {
    fn from(v: &String) -> Json {
        Json::Str(v.clone())
    }
}
impl From<String> for Json {
    fn from(v: String) -> Json {
        Json::Str(v)
    }
}
impl From<Vec<Json>> for Json {
    fn from(v: Vec<Json>) -> Json {
        Json::Arr(v)
    }
}
impl From<Map> for Json {
    fn from(v: Map) -> Json {
        Json::Obj(v)
    }
}
impl<T: Into<Json>> From<Option<T>> for Json {
    fn from(v: Option<T>) -> Json {
        v.map_or(Json::Null, Into::into)
    }
}
impl FromIterator<Json> for Json {
    fn from_iter<I: IntoIterator<Item = Json>>(it: I) -> Json {
        Json::Arr(it.into_iter().collect())
    }
}
impl<K: Into<String>> FromIterator<(K, Json)> for Json {
    fn from_iter<I: IntoIterator<Item = (K, Json)>>(it: I) -> Json {
        Json::Obj(it.into_iter().map(|(k, v)| (k.into(), v)).collect_tree())
    }
}

/// Builds a [`Json`]: `json!({"kind": "Pod", "spec": {"nodeName": (name), "ports": [80, 443]}})`. Expressions
/// of more than one token need parentheses.
#[macro_export]
macro_rules! json {
    (null) => { $crate::json::Json::Null };
    ([ $($v:tt),* $(,)? ]) => { $crate::json::Json::Arr(vec![ $( $crate::json!($v) ),* ]) };
    ({ $($k:tt : $v:tt),* $(,)? }) => {{
        #[allow(unused_mut)]
        let mut m = $crate::json::Map::new();
        $( m.insert(::std::string::String::from($k), $crate::json!($v)); )*
        $crate::json::Json::Obj(m)
    }};
    ($e:expr) => { $crate::json::Json::from($e) };
}
