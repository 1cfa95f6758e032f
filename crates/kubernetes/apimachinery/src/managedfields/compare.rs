//! Computes the paths added, removed and modified between two versions of an object.
//!
//! Upstream: `TypedValue.Compare` in structured-merge-diff.

use super::node::Node;
use super::set::{Branch, PathElement, Scalar, Set};
use super::shape::{ListRule, Shape};
use std::collections::BTreeMap;

/// The result of a comparison. The three sets are disjoint.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Comparison {
    /// Only in the old object.
    pub removed: Set,
    /// In both objects, with different values.
    pub modified: Set,
    /// Only in the new object.
    pub added: Set,
}

impl Comparison {
    /// Drops the paths in or below `ignored`.
    pub fn without(self, ignored: &Set) -> Comparison {
        Comparison {
            removed: self.removed.recursive_difference(ignored),
            modified: self.modified.recursive_difference(ignored),
            added: self.added.recursive_difference(ignored),
        }
    }
}

/// Compares two objects of one shape.
pub fn compare<'a>(old: impl Into<Node<'a>>, new: impl Into<Node<'a>>, shape: &Shape<'_>) -> Comparison {
    let Change { removed, modified, added } = visit(Some(old.into()), Some(new.into()), shape);
    Comparison { removed: removed.below, modified: modified.below, added: added.below }
}

/// What happened to one value and its descendants.
#[derive(Default)]
struct Change {
    removed: Branch,
    modified: Branch,
    added: Branch,
}

impl Change {
    /// Records the change of a child. Children must be added in the order of their elements.
    fn push(&mut self, element: impl Fn() -> PathElement, child: Change) {
        self.removed.below.push(&element, child.removed);
        self.modified.below.push(&element, child.modified);
        self.added.below.push(&element, child.added);
    }
}

fn same(old: Node<'_>, new: Node<'_>) -> bool {
    old.is_identical(new) || old.to_json() == new.to_json()
}

fn visit(old: Option<Node<'_>>, new: Option<Node<'_>>, shape: &Shape<'_>) -> Change {
    // If one side is null, the other side determines the type.
    let descended = match new.filter(|v| !v.is_null()).or(old) {
        Some(v) if v.is_object() && !shape.atomic_object() => objects(old, new, shape),
        Some(v) if v.is_list() => lists(old, new, shape),
        _ => None,
    };
    let is_leaf = descended.is_none();
    let mut change = descended.unwrap_or_default();
    match (old, new) {
        (Some(old), Some(new)) => change.modified.member = is_leaf && !same(old, new),
        _ => (change.removed.member, change.added.member) = (old.is_some(), new.is_some()),
    }
    change
}

/// Compares two maps by key. Returns `None` if they must be treated as a leaf.
fn objects(old: Option<Node<'_>>, new: Option<Node<'_>>, shape: &Shape<'_>) -> Option<Change> {
    let (old, new) = (old.map(Node::members).unwrap_or_default(), new.map(Node::members).unwrap_or_default());
    if old.is_empty() && new.is_empty() {
        return None;
    }
    let (mut old, mut new) = (old.into_iter().peekable(), new.into_iter().peekable());
    let mut change = Change::default();
    loop {
        let name = match (old.peek(), new.peek()) {
            (Some(a), Some(b)) => a.0.min(b.0),
            (Some(only), None) | (None, Some(only)) => only.0,
            (None, None) => return Some(change),
        };
        let a = old.next_if(|member| member.0 == name).map(|member| member.1);
        let b = new.next_if(|member| member.0 == name).map(|member| member.1);
        if !a.zip(b).is_some_and(|(a, b)| a.is_identical(b)) {
            change.push(|| shape.element(name), visit(a, b, &shape.member(name)));
        }
    }
}

/// Compares two lists by the keys of their items. Returns `None` if they must be treated as a leaf.
fn lists(old: Option<Node<'_>>, new: Option<Node<'_>>, shape: &Shape<'_>) -> Option<Change> {
    let rule = shape.list_rule();
    if rule == ListRule::Atomic {
        return None;
    }
    let sides = [old.map(Node::items).unwrap_or_default(), new.map(Node::items).unwrap_or_default()];
    if sides.iter().all(Vec::is_empty) {
        return None;
    }
    let mut groups: BTreeMap<PathElement, [Vec<Node<'_>>; 2]> = BTreeMap::new();
    for (side, items) in sides.into_iter().enumerate() {
        for item in items {
            if let Some(pe) = item_key(item, &rule) {
                groups.entry(pe).or_default()[side].push(item);
            }
        }
    }
    let mut change = Change::default();
    for (pe, [old, new]) in groups {
        // Items with the same key are owned together, as a leaf.
        let [a, b] = [&old, &new].map(|items| items.first().copied().filter(|_| items.len() == 1));
        let mut child = visit(a, b, &shape.item());
        match (old.len(), new.len()) {
            (2.., 2..) => {
                child.modified.member =
                    old.len() != new.len() || !old.iter().zip(&new).all(|(a, b)| same(*a, *b));
            }
            (2.., _) => child.removed.member = true,
            (_, 2..) => child.added.member = true,
            _ => {}
        }
        change.push(|| pe.clone(), child);
    }
    Some(change)
}

/// Returns the path element that identifies a list item, if it has one.
pub(super) fn item_key(item: Node<'_>, rule: &ListRule<'_>) -> Option<PathElement> {
    match rule {
        ListRule::Set if !item.is_object() && !item.is_null() => {
            Some(PathElement::Value(Scalar(item.to_json())))
        }
        ListRule::Map(keys) if item.is_object() => {
            let mut named: Vec<(String, Scalar)> = Vec::new();
            for (key, default) in keys {
                let value = item.get(key).map(Node::to_json).or_else(|| default.clone());
                named.extend(value.map(|value| ((*key).to_owned(), Scalar(value))));
            }
            named.sort();
            (!named.is_empty()).then_some(PathElement::Key(named))
        }
        _ => None,
    }
}
