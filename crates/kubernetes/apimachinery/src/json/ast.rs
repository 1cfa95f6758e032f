//! A JSON syntax tree that preserves key order, duplicate keys and byte ranges. Used for strict decoding, raw
//! extensions and field spans.

use super::{Json, Map};
use collect::CollectTree;
use std::ops::Range;

/// A value with the byte range of its text.
#[derive(Clone, Debug, PartialEq)]
pub struct Node {
    /// The value and its children.
    pub kind: NodeKind,
    /// Its bytes in the parsed text.
    pub range: Range<u32>,
}

/// The value of a [`Node`].
#[derive(Clone, Debug, PartialEq)]
pub enum NodeKind {
    /// `null`.
    Null,
    /// `true` or `false`.
    Bool(bool),
    /// A literal without `.`, `e` or `E` that fits an int64.
    Int(i64),
    /// Infinite if the literal overflows a float64.
    Float(f64),
    /// An unescaped string.
    Str(String),
    /// Elements in order.
    Arr(Vec<Node>),
    /// Members in the order of the text: key, byte range of the key with its quotes, value.
    Obj(Vec<(String, Range<u32>, Node)>),
}

impl Node {
    /// Converts to [`Json`], keeping the last of any duplicate keys.
    pub fn to_json(&self) -> Json {
        match &self.kind {
            NodeKind::Null => Json::Null,
            NodeKind::Bool(b) => Json::Bool(*b),
            NodeKind::Int(i) => Json::Int(*i),
            NodeKind::Float(f) => Json::Float(f.clamp(f64::MIN, f64::MAX)),
            NodeKind::Str(s) => Json::Str(s.clone()),
            NodeKind::Arr(a) => Json::Arr(a.iter().map(Node::to_json).collect()),
            NodeKind::Obj(o) => {
                Json::Obj(o.iter().map(|(k, _, v)| (k.clone(), v.to_json())).collect_tree::<Map>())
            }
        }
    }
}

/// One level of a JSON value, borrowed.
pub enum View<'a, T> {
    /// `null`.
    Null,
    /// `true` or `false`.
    Bool(bool),
    /// As [`Json::Int`].
    Int(i64),
    /// As [`Json::Float`].
    Float(f64),
    /// An unescaped string.
    Str(&'a str),
    /// Elements in order.
    Arr(&'a [T]),
    /// An object; iterate with [`JsonLike::members`].
    Obj,
}

impl<T> View<'_, T> {
    /// Returns the type name used in Go's `cannot unmarshal` errors.
    pub fn kind_name(&self) -> &'static str {
        match self {
            View::Null => "null",
            View::Bool(_) => "bool",
            View::Int(_) | View::Float(_) => "number",
            View::Str(_) => "string",
            View::Arr(_) => "array",
            View::Obj => "object",
        }
    }
}

/// A tree that the decoder can read: [`Json`] or [`Node`].
pub trait JsonLike: Sized {
    /// Returns a shallow view of the value.
    fn view(&self) -> View<'_, Self>;
    /// Visits each key and value of an object in order.
    fn members<'a>(&'a self, f: &mut dyn FnMut(&'a str, &'a Self));
    /// Returns the value's text from `source` if available, or else its compact encoding.
    fn raw(&self, source: Option<&[u8]>) -> Vec<u8>;
    /// Returns the value as `Json`.
    fn json(&self) -> Json;
}

impl JsonLike for Json {
    fn view(&self) -> View<'_, Json> {
        match self {
            Json::Null => View::Null,
            Json::Bool(b) => View::Bool(*b),
            Json::Int(i) => View::Int(*i),
            Json::Float(f) => View::Float(*f),
            Json::Str(s) => View::Str(s),
            Json::Arr(a) => View::Arr(a),
            Json::Obj(_) => View::Obj,
        }
    }
    fn members<'a>(&'a self, f: &mut dyn FnMut(&'a str, &'a Json)) {
        if let Json::Obj(o) = self {
            for (k, v) in o {
                f(k, v);
            }
        }
    }
    fn raw(&self, _source: Option<&[u8]>) -> Vec<u8> {
        self.to_vec()
    }
    fn json(&self) -> Json {
        self.clone()
    }
}

impl JsonLike for Node {
    fn view(&self) -> View<'_, Node> {
        match &self.kind {
            NodeKind::Null => View::Null,
            NodeKind::Bool(b) => View::Bool(*b),
            NodeKind::Int(i) => View::Int(*i),
            NodeKind::Float(f) => View::Float(*f),
            NodeKind::Str(s) => View::Str(s),
            NodeKind::Arr(a) => View::Arr(a),
            NodeKind::Obj(_) => View::Obj,
        }
    }
    fn members<'a>(&'a self, f: &mut dyn FnMut(&'a str, &'a Node)) {
        if let NodeKind::Obj(o) = &self.kind {
            for (k, _, v) in o {
                f(k, v);
            }
        }
    }
    fn raw(&self, source: Option<&[u8]>) -> Vec<u8> {
        match source {
            Some(s) => s[self.range.start as usize..self.range.end as usize].to_vec(),
            None => self.to_json().to_vec(),
        }
    }
    fn json(&self) -> Json {
        self.to_json()
    }
}
