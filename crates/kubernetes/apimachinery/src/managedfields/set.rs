//! Sets of field paths and their `FieldsV1` encoding (`fieldpath.Set`).
//!
//! ```text
//!   {"f:data":{".":{},"f:a":{}}}     members: data, data.a
//! ```

use crate::json::{Json, append_string};
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;

/// One element of a path. Variant order determines the order of siblings in the encoding.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PathElement {
    /// `f:name`
    Field(String),
    /// `k:{"name":"c"}`: an item of a list with keys; keys sorted by name.
    Key(Vec<(String, Scalar)>),
    /// `v:"x"`: an item of a set.
    Value(Scalar),
    /// `i:0`
    Index(i64),
}

/// A JSON value inside a path, ordered by kind, then value.
#[derive(Clone, Debug)]
pub struct Scalar(pub Json);

impl PartialEq for Scalar {
    fn eq(&self, other: &Scalar) -> bool {
        self.cmp(other) == Ordering::Equal
    }
}
impl Eq for Scalar {}
impl PartialOrd for Scalar {
    fn partial_cmp(&self, other: &Scalar) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}
impl Ord for Scalar {
    fn cmp(&self, other: &Scalar) -> Ordering {
        fn rank(j: &Json) -> u8 {
            match j {
                Json::Int(_) | Json::Float(_) => 0,
                Json::Str(_) => 1,
                Json::Bool(_) => 2,
                Json::Arr(_) => 3,
                Json::Obj(_) => 4,
                Json::Null => 5,
            }
        }
        match (&self.0, &other.0) {
            (Json::Int(a), Json::Int(b)) => a.cmp(b),
            (Json::Str(a), Json::Str(b)) => a.cmp(b),
            (Json::Bool(a), Json::Bool(b)) => a.cmp(b),
            (a, b) => rank(a).cmp(&rank(b)).then_with(|| a.to_vec().cmp(&b.to_vec())),
        }
    }
}

impl PathElement {
    fn print(&self, out: &mut String) {
        match self {
            PathElement::Field(n) => {
                out.push_str("f:");
                out.push_str(n);
            }
            PathElement::Key(keys) => {
                out.push_str("k:{");
                for (i, (n, v)) in keys.iter().enumerate() {
                    if i > 0 {
                        out.push(',');
                    }
                    let mut text = Vec::new();
                    append_string(n, &mut text);
                    out.push_str(&String::from_utf8_lossy(&text));
                    out.push(':');
                    out.push_str(&v.0.to_text());
                }
                out.push('}');
            }
            PathElement::Value(v) => {
                out.push_str("v:");
                out.push_str(&v.0.to_text());
            }
            PathElement::Index(i) => {
                out.push_str("i:");
                out.push_str(&i.to_string());
            }
        }
    }

    /// Formats the element for error messages: `.name` or `[name="a"]`.
    pub fn display(&self) -> String {
        match self {
            PathElement::Field(n) => format!(".{n}"),
            PathElement::Key(keys) => {
                let keys: Vec<String> = keys.iter().map(|(n, v)| format!("{n}={}", v.0.to_text())).collect();
                format!("[{}]", keys.join(","))
            }
            PathElement::Value(v) => format!("[={}]", v.0.to_text()),
            PathElement::Index(i) => format!("[{i}]"),
        }
    }

    fn parse(text: &str) -> Option<PathElement> {
        let (kind, rest) = text.split_once(':')?;
        match kind {
            "f" => Some(PathElement::Field(rest.to_owned())),
            "k" => match Json::parse(rest.as_bytes()).ok()? {
                Json::Obj(m) => Some(PathElement::Key(m.into_iter().map(|(n, v)| (n, Scalar(v))).collect())),
                _ => None,
            },
            "v" => Json::parse(rest.as_bytes()).ok().map(|v| PathElement::Value(Scalar(v))),
            "i" => rest.parse().ok().map(PathElement::Index),
            _ => None,
        }
    }
}

/// A set of paths.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Set {
    members: BTreeSet<PathElement>,
    children: BTreeMap<PathElement, Set>,
}

impl Set {
    /// Returns whether the set has no paths.
    pub fn is_empty(&self) -> bool {
        self.members.is_empty() && self.children.values().all(Set::is_empty)
    }

    /// Returns whether the single-element path `pe` is a member.
    pub fn has(&self, pe: &PathElement) -> bool {
        self.members.contains(pe)
    }

    /// Returns the paths under `pe`, if there are any.
    pub fn below(&self, pe: &PathElement) -> Option<&Set> {
        self.children.get(pe).filter(|c| !c.is_empty())
    }

    /// Adds the children selected by `member` as members, and transforms each child set with `map_child`.
    pub fn map(
        &self,
        member: &dyn Fn(&PathElement) -> bool,
        map_child: &dyn Fn(&PathElement, &Set) -> Set,
    ) -> Set {
        let mut members = self.members.clone();
        members.extend(self.children.keys().filter(|pe| member(pe)).cloned());
        let children = self.children.iter().map(|(pe, c)| (pe.clone(), map_child(pe, c))).collect();
        Set { members, children }
    }

    /// Returns all paths, direct members first.
    pub fn paths(&self) -> Vec<Vec<PathElement>> {
        let mut out: Vec<Vec<PathElement>> = self.members.iter().map(|pe| vec![pe.clone()]).collect();
        for (pe, child) in &self.children {
            out.extend(child.paths().into_iter().map(|rest| [vec![pe.clone()], rest].concat()));
        }
        out
    }

    /// Builds a set from dot-separated field paths.
    pub fn of_fields(paths: &[&str]) -> Set {
        let mut set = Set::default();
        for p in paths {
            let path: Vec<PathElement> = p.split('.').map(|n| PathElement::Field(n.to_owned())).collect();
            set.insert(&path);
        }
        set
    }

    /// Adds a path. The empty path is ignored.
    pub fn insert(&mut self, path: &[PathElement]) {
        match path {
            [] => {}
            [last] => {
                self.members.insert(last.clone());
            }
            [first, rest @ ..] => match self.children.get_mut(first) {
                Some(child) => child.insert(rest),
                None => self.children.entry(first.clone()).or_default().insert(rest),
            },
        }
    }

    /// Returns the paths in either set.
    pub fn union(mut self, other: Set) -> Set {
        self.members.extend(other.members);
        for (pe, child) in other.children {
            match self.children.get_mut(&pe) {
                Some(own) => *own = take(own).union(child),
                None => {
                    self.children.insert(pe, child);
                }
            }
        }
        self
    }

    /// Returns the paths in both sets.
    pub fn intersection(&self, other: &Set) -> Set {
        let members = self.members.intersection(&other.members).cloned().collect();
        let children = self
            .children
            .iter()
            .filter_map(|(pe, c)| {
                let both = c.intersection(other.children.get(pe)?);
                (!both.is_empty()).then(|| (pe.clone(), both))
            })
            .collect();
        Set { members, children }
    }

    /// Removes the paths in `other`.
    pub fn difference(mut self, other: &Set) -> Set {
        self.members.retain(|pe| !other.members.contains(pe));
        self.children.retain(|pe, child| {
            if let Some(o) = other.children.get(pe) {
                *child = take(child).difference(o);
            }
            !child.is_empty()
        });
        self
    }

    /// Removes the paths in `other` and all their descendants.
    pub fn recursive_difference(mut self, other: &Set) -> Set {
        self.members.retain(|pe| !other.members.contains(pe));
        self.children.retain(|pe, child| {
            if let Some(o) = other.children.get(pe) {
                *child = take(child).recursive_difference(o);
            }
            !other.members.contains(pe) && !child.is_empty()
        });
        self
    }

    /// Encodes the set as `FieldsV1` JSON.
    pub fn to_text(&self) -> Vec<u8> {
        let mut out = Vec::with_capacity(128);
        self.print(false, &mut out);
        out
    }

    fn print(&self, member: bool, out: &mut Vec<u8>) {
        out.push(b'{');
        let mut first = true;
        if member {
            out.extend_from_slice(b"\".\":{}");
            first = false;
        }
        let mut all: Vec<&PathElement> = self.members.iter().chain(self.children.keys()).collect();
        all.sort_unstable();
        all.dedup();
        for pe in all {
            if !first {
                out.push(b',');
            }
            first = false;
            let mut name = String::new();
            pe.print(&mut name);
            append_string(&name, out);
            out.push(b':');
            match self.children.get(pe) {
                Some(child) => child.print(self.members.contains(pe), out),
                None => out.extend_from_slice(b"{}"),
            }
        }
        out.push(b'}');
    }

    /// Decodes `FieldsV1`, or returns `None` if it is malformed.
    pub fn from_json(json: &Json) -> Option<Set> {
        let mut set = Set::default();
        let Json::Obj(map) = json else { return None };
        for (name, value) in map {
            if name == "." {
                continue; // the parent's
            }
            let pe = PathElement::parse(name)?;
            let Json::Obj(inner) = value else { return None };
            if inner.is_empty() || inner.contains_key(".") {
                set.members.insert(pe.clone());
            }
            let child = Set::from_json(value)?;
            if !child.is_empty() {
                set.children.insert(pe, child);
            }
        }
        Some(set)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(text: &str) -> Set {
        Set::from_json(&Json::parse(text.as_bytes()).unwrap()).unwrap()
    }

    #[test]
    fn round_trip_preserves_order() {
        let text = r#"{"f:a":{".":{},"f:x":{}},"f:b":{"k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{}},"k:{\"containerPort\":443,\"protocol\":\"TCP\"}":{}},"f:c":{"v:\"x\"":{}}}"#;
        assert_eq!(String::from_utf8(set(text).to_text()).unwrap(), text);
    }

    #[test]
    fn algebra() {
        let a = set(r#"{"f:a":{".":{},"f:x":{}},"f:b":{}}"#);
        let b = set(r#"{"f:a":{"f:x":{},"f:y":{}}}"#);
        assert_eq!(a.clone().difference(&b), set(r#"{"f:a":{},"f:b":{}}"#));
        assert_eq!(a.intersection(&b), set(r#"{"f:a":{"f:x":{}}}"#));
        assert_eq!(a.clone().union(b), set(r#"{"f:a":{".":{},"f:x":{},"f:y":{}},"f:b":{}}"#));
        assert_eq!(a.clone().recursive_difference(&Set::of_fields(&["a"])), set(r#"{"f:b":{}}"#));
        assert!(a.clone().difference(&a).is_empty());
    }
}
