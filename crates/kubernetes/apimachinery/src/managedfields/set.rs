//! Sets of field paths and their `FieldsV1` encoding (`fieldpath.Set`).
//!
//! ```text
//!   {"f:data":{".":{},"f:a":{}}}     members: data, data.a
//! ```

use crate::json::{Json, JsonLike, View, append_string};
use std::borrow::Cow;
use std::cmp::Ordering;
use std::mem::take;

/// One element of a path. Variant order determines the order of siblings in the encoding.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PathElement {
    /// `f:name`
    Field(Cow<'static, str>),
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
    /// Returns the element of a field or a map key.
    pub fn field(name: &str) -> PathElement {
        PathElement::Field(name.to_owned().into())
    }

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
        let rest = text.get(2..)?;
        match &text.as_bytes()[..2] {
            b"f:" => Some(PathElement::field(rest)),
            b"k:" => match Json::parse(rest.as_bytes()).ok()? {
                Json::Obj(m) => Some(PathElement::Key(m.into_iter().map(|(n, v)| (n, Scalar(v))).collect())),
                _ => None,
            },
            b"v:" => Json::parse(rest.as_bytes()).ok().map(|v| PathElement::Value(Scalar(v))),
            b"i:" => rest.parse().ok().map(PathElement::Index),
            _ => None,
        }
    }
}

/// A set of paths, as a tree. Branches are sorted by element, and none is empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Set(Vec<(PathElement, Branch)>);

/// The paths that start with one element.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Branch {
    /// Whether the element itself is a path of the set.
    pub member: bool,
    pub below: Set,
}

impl Branch {
    pub fn is_empty(&self) -> bool {
        !self.member && self.below.is_empty()
    }
}

impl Set {
    /// Returns whether the set has no paths.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    fn position(&self, pe: &PathElement) -> Result<usize, usize> {
        self.0.binary_search_by(|(element, _)| element.cmp(pe))
    }

    fn branch(&self, pe: &PathElement) -> Option<&Branch> {
        self.position(pe).ok().map(|i| &self.0[i].1)
    }

    /// Appends a branch, unless it is empty. Its element must sort after all others.
    pub(super) fn push(&mut self, element: impl FnOnce() -> PathElement, branch: Branch) {
        if !branch.is_empty() {
            self.0.push((element(), branch));
        }
    }

    /// Builds a set from branches in any order, merging those with the same element.
    fn from_branches(mut branches: Vec<(PathElement, Branch)>) -> Set {
        branches.sort_by(|a, b| a.0.cmp(&b.0));
        branches.dedup_by(|(element, later), (previous, kept)| {
            let same = element == previous;
            if same {
                kept.member |= later.member;
                kept.below = take(&mut kept.below).union(take(&mut later.below));
            }
            same
        });
        Set(branches)
    }

    /// Returns whether the single-element path `pe` is a member.
    pub fn has(&self, pe: &PathElement) -> bool {
        self.branch(pe).is_some_and(|branch| branch.member)
    }

    /// Returns the paths under `pe`, if there are any.
    pub fn below(&self, pe: &PathElement) -> Option<&Set> {
        self.branch(pe).map(|branch| &branch.below).filter(|below| !below.is_empty())
    }

    /// Adds the children selected by `member` as members, and transforms each child set with `map_child`.
    pub fn map(
        &self,
        member: &dyn Fn(&PathElement) -> bool,
        map_child: &dyn Fn(&PathElement, &Set) -> Set,
    ) -> Set {
        let mut set = Set::default();
        for (pe, branch) in &self.0 {
            set.push(
                || pe.clone(),
                Branch { member: branch.member || member(pe), below: map_child(pe, &branch.below) },
            );
        }
        set
    }

    /// Returns all paths, direct members first.
    pub fn paths(&self) -> Vec<Vec<PathElement>> {
        let members = self.0.iter().filter(|(_, branch)| branch.member);
        let mut out: Vec<Vec<PathElement>> = members.map(|(pe, _)| vec![pe.clone()]).collect();
        for (pe, branch) in &self.0 {
            out.extend(branch.below.paths().into_iter().map(|rest| [vec![pe.clone()], rest].concat()));
        }
        out
    }

    /// Builds a set from dot-separated field paths.
    pub fn of_fields(paths: &[&'static str]) -> Set {
        let mut set = Set::default();
        for p in paths {
            let path: Vec<PathElement> = p.split('.').map(|n| PathElement::Field(n.into())).collect();
            set.insert(&path);
        }
        set
    }

    /// Adds a path. The empty path is ignored.
    pub fn insert(&mut self, path: &[PathElement]) {
        let [first, rest @ ..] = path else { return };
        let i = self.position(first).unwrap_or_else(|i| {
            self.0.insert(i, (first.clone(), Branch::default()));
            i
        });
        let branch = &mut self.0[i].1;
        branch.member |= rest.is_empty();
        branch.below.insert(rest);
    }

    /// Returns the paths in either set.
    pub fn union(mut self, other: Set) -> Set {
        if self.is_empty() || other.is_empty() {
            return if self.is_empty() { other } else { self };
        }
        self.0.extend(other.0);
        Set::from_branches(self.0)
    }

    /// Returns the paths in both sets.
    pub fn intersection(&self, other: &Set) -> Set {
        let mut set = Set::default();
        for (pe, own) in &self.0 {
            if let Some(theirs) = other.branch(pe) {
                let below = own.below.intersection(&theirs.below);
                set.push(|| pe.clone(), Branch { member: own.member && theirs.member, below });
            }
        }
        set
    }

    /// Removes the paths in `other`.
    pub fn difference(mut self, other: &Set) -> Set {
        self.remove(other, false);
        self
    }

    /// Removes the paths in `other` and all their descendants.
    pub fn recursive_difference(mut self, other: &Set) -> Set {
        self.remove(other, true);
        self
    }

    fn remove(&mut self, other: &Set, with_descendants: bool) {
        self.0.retain_mut(|(pe, own)| {
            let Some(theirs) = other.branch(pe) else { return true };
            own.member &= !theirs.member;
            own.below.remove(&theirs.below, with_descendants);
            !(own.is_empty() || with_descendants && theirs.member)
        });
    }

    /// Encodes the set as `FieldsV1` JSON.
    pub fn to_text(&self) -> Vec<u8> {
        let mut out = Vec::with_capacity(512);
        self.print(false, &mut String::new(), &mut out);
        out
    }

    /// Prints the paths below an element, which is itself in the set if `member`. `name` is a reused buffer.
    fn print(&self, member: bool, name: &mut String, out: &mut Vec<u8>) {
        out.push(b'{');
        for (i, (pe, branch)) in self.0.iter().enumerate() {
            if i > 0 {
                out.push(b',');
            } else if member {
                out.extend_from_slice(b"\".\":{},");
            }
            name.clear();
            pe.print(name);
            append_string(name, out);
            out.push(b':');
            branch.below.print(branch.member, name, out);
        }
        out.push(b'}');
    }

    /// Decodes `FieldsV1`, or returns `None` if it is malformed.
    pub fn from_json<T: JsonLike>(json: &T) -> Option<Set> {
        Set::decode(json).map(|branch| branch.below)
    }

    fn decode<T: JsonLike>(json: &T) -> Option<Branch> {
        let (mut valid, mut member, mut branches) = (matches!(json.view(), View::Obj), false, Vec::new());
        json.members(&mut |name, value| match name {
            "." => member = true,
            _ => match PathElement::parse(name).zip(Set::decode(value)) {
                Some(branch) => branches.push(branch),
                None => valid = false,
            },
        });
        valid.then(|| Branch { member: member || branches.is_empty(), below: Set::from_branches(branches) })
    }
}
