//! The rows of the diagram: one for each object, below its owner, with many siblings folded into one.

use super::describe::target;
use crate::compare::printable;
use indexmap::IndexMap;
use protocol::explanation::changes::Lane;
use sim::journal::{Change, ObjectName, Subject};
use std::rc::Rc;

/// More objects of one kind and one owner than this are folded.
const MAX_SIBLINGS: usize = 5;
/// How many of them keep their own row.
const UNFOLDED: usize = 3;
/// The number of characters of a key in a tooltip.
const MAX_KEY: usize = 400;

struct Node<'a> {
    subject: &'a Subject,
    object: ObjectName,
    children: Vec<usize>,
    is_on_page: bool,
    /// Its row, once it has one.
    lane: Option<usize>,
}

/// Returns the rows that `page` needs, and the row of each of its writes. Siblings are counted in all of `shown`.
pub(super) fn arrange(shown: &[&Change], page: &[&Change]) -> (Vec<Lane>, Vec<usize>) {
    let (mut nodes, mut index) = (Vec::new(), IndexMap::new());
    for Change { subject, .. } in shown {
        index.entry(Rc::as_ptr(subject)).or_insert_with(|| {
            let object = subject.object.borrow().clone().filter(|o| !o.name.is_empty()).unwrap_or_default();
            nodes.push(Node { subject, object, children: Vec::new(), is_on_page: false, lane: None });
            nodes.len() - 1
        });
    }
    let on_page: Vec<_> = page.iter().map(|change| index[&Rc::as_ptr(&change.subject)]).collect();
    let owners = owners(&nodes);
    let mut roots = Vec::new();
    for (i, owner) in owners.iter().enumerate() {
        owner.map_or(&mut roots, |owner| &mut nodes[owner].children).push(i);
    }
    for i in on_page.iter().flat_map(|i| core::iter::successors(Some(*i), |i| owners[*i])) {
        nodes[i].is_on_page = true;
    }
    let mut lanes = Vec::new();
    add_rows(&mut nodes, &roots, 0, &mut lanes);
    (lanes, on_page.iter().map(|i| nodes[*i].lane.expect("every object on the page has a row")).collect())
}

/// Returns each object's owner, if that is among them. The result has no cycle and no long chain.
fn owners(nodes: &[Node]) -> Vec<Option<usize>> {
    const MAX_DEPTH: usize = 8;
    let names = nodes.iter().map(|Node { object: o, .. }| (&*o.name, &*o.kind, &*o.namespace));
    let names: IndexMap<_, _> = names.zip(0..).collect();
    let owner = |Node { object, .. }: &Node| {
        let (kind, name) = object.owner.as_ref()?;
        let find = |namespace| names.get(&(&**name, &**kind, namespace)).copied();
        [&*object.namespace, ""].into_iter().find_map(find)
    };
    let owners: Vec<Option<usize>> = nodes.iter().map(owner).collect();
    let has_root = |i: &usize| core::iter::successors(Some(*i), |i| owners[*i]).nth(MAX_DEPTH).is_none();
    owners.iter().map(|owner| owner.filter(has_root)).collect()
}

/// Adds the rows of `siblings` and of what they own.
fn add_rows(nodes: &mut [Node], siblings: &[usize], depth: usize, lanes: &mut Vec<Lane>) {
    let mut kinds: Vec<Vec<usize>> = Vec::new();
    for i in siblings {
        match kinds.iter_mut().find(|kind| nodes[kind[0]].object.kind == nodes[*i].object.kind) {
            Some(kind) => kind.push(*i),
            None => kinds.push(vec![*i]),
        }
    }
    for kind in &kinds {
        let (single, folded) = kind.split_at(if kind.len() > MAX_SIBLINGS { UNFOLDED } else { kind.len() });
        for row in single.chunks(1).chain([folded]) {
            if !row.iter().any(|i| nodes[*i].is_on_page) {
                continue;
            }
            let subject = nodes[row[0]].subject;
            row.iter().for_each(|i| nodes[*i].lane = Some(lanes.len()));
            let target = target(subject);
            lanes.push(Lane { target, key: printable(&subject.key, MAX_KEY), count: row.len(), depth });
            let children: Vec<_> = row.iter().flat_map(|i| &nodes[*i].children).copied().collect();
            add_rows(nodes, &children, depth + 1, lanes);
        }
    }
}
