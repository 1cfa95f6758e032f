//! Nests the drafts of an outline, folds what the user did not write, and gives each node its end.

use super::{Draft, escaped};
use indexmap::IndexMap;
use protocol::query::Origin;
use protocol::query::outline::{HEAD_BYTES, Node, NodeKind, Segment};
use std::iter::Peekable;

/// More siblings than this are folded in groups of this size.
const MAX_SIBLINGS: usize = 100;
/// Once this many rows are visible, further branches start closed.
const MAX_OPEN_ROWS: usize = 120;

struct Tree {
    draft: Draft,
    children: Vec<Tree>,
    /// Whether it has a leaf that is visible at first.
    is_notable: bool,
}

pub(super) fn build(drafts: Vec<Draft>, data: &[u8]) -> Vec<Node> {
    let roots = nest(&mut drafts.into_iter().peekable(), None);
    let mut out = Outline { data, nodes: Vec::new(), open_rows: 0, occurrences: IndexMap::new() };
    out.add(fold(roots, true), 0, data.len());
    out.nodes
}

/// Takes the drafts that are inside `parent`.
fn nest(drafts: &mut Peekable<impl Iterator<Item = Draft>>, parent: Option<&Node>) -> Vec<Tree> {
    let mut trees = Vec::new();
    while let Some(mut draft) =
        drafts.next_if(|draft| parent.is_none_or(|parent| draft.node.depth > parent.depth))
    {
        let node = &mut draft.node;
        let children = nest(drafts, Some(node));
        // An inlined struct has the path of its parent, and keeps its own name.
        let relative =
            parent.and_then(|parent| node.path.strip_prefix(&parent.path)).filter(|rest| !rest.is_empty());
        if let Some(relative) = relative {
            node.name = escaped(relative.trim_start_matches('.').as_bytes());
        }
        let is_notable = match node.kind {
            NodeKind::Type | NodeKind::LastApplied | NodeKind::ManagedFields | NodeKind::Empty => false,
            _ if node.path.is_empty() => true,
            _ if children.is_empty() => {
                node.origin == Origin::User || node.path == "metadata.name" || node.is_data()
            }
            _ => children.iter().any(|child| child.is_notable),
        };
        match node.kind {
            _ if children.is_empty() => {}
            NodeKind::Type => {
                node.text = children.iter().map(|child| &*child.draft.node.text).collect::<Vec<_>>().join(" ")
            }
            NodeKind::Object | NodeKind::ManagedFields => node.text = names(&children),
            _ => (node.kind, node.text) = (NodeKind::Nested, names(&children)),
        }
        let children = fold(children, !is_notable || node.kind == NodeKind::Object);
        trees.push(Tree { draft, children, is_notable });
    }
    trees
}

fn is_empty(tree: &Tree) -> bool {
    tree.draft.node.kind == NodeKind::Empty
}

/// Lists the names of the fields that have a value, or else of all.
fn names(trees: &[Tree]) -> String {
    let all_empty = trees.iter().all(is_empty);
    let named = trees.iter().filter(|tree| all_empty || !is_empty(tree));
    let named = named.filter(|tree| !tree.draft.node.name.is_empty()).take(MAX_SIBLINGS);
    escaped(named.map(|tree| &*tree.draft.node.name).collect::<Vec<_>>().join(", ").as_bytes())
}

/// Groups each run of siblings that are not notable, or only those that are empty.
fn fold(siblings: Vec<Tree>, only_empty: bool) -> Vec<Tree> {
    let is_long = siblings.len() > MAX_SIBLINGS;
    let folds = |tree: &Tree| match tree.draft.node.kind {
        _ if is_long => !tree.draft.node.is_damage(),
        NodeKind::Empty => true,
        NodeKind::LastApplied | NodeKind::ManagedFields => false,
        _ => !only_empty && !tree.is_notable,
    };
    let (mut out, mut siblings) = (Vec::new(), siblings.into_iter().peekable());
    while let Some(first) = siblings.next() {
        let limit = if folds(&first) { MAX_SIBLINGS - 1 } else { 0 };
        let run: Vec<_> =
            [first].into_iter().chain(std::iter::from_fn(|| siblings.next_if(folds)).take(limit)).collect();
        if run.len() == 1 {
            out.extend(run);
            continue;
        }
        let kind = NodeKind::Group {
            fields: run.len() as u32,
            empty: run.iter().filter(|t| is_empty(t)).count() as u32,
        };
        out.push(Tree {
            draft: Draft::new(kind, run[0].draft.start(), names(&run)),
            children: run,
            is_notable: false,
        });
    }
    out
}

struct Outline<'a> {
    data: &'a [u8],
    nodes: Vec<Node>,
    open_rows: usize,
    /// How many nodes have had each path and name.
    occurrences: IndexMap<String, usize>,
}

impl Outline<'_> {
    /// Appends siblings, of which the last extends to `end`.
    fn add(&mut self, siblings: Vec<Tree>, depth: u16, end: usize) {
        let mut siblings = siblings.into_iter().peekable();
        while let Some(Tree { draft, children, is_notable }) = siblings.next() {
            let (start, end) = (draft.start(), siblings.peek().map_or(end, |next| next.draft.start()));
            let ends = draft.cuts.iter().skip(1).map(|(_, at)| end.min(*at)).chain([end]);
            let segments =
                draft.cuts.iter().zip(ends).filter(|((_, from), to)| from < to).map(|((kind, from), to)| {
                    Segment {
                        kind: kind.clone(),
                        range: *from as u32..to as u32,
                        head: self.data[*from..to.min(from + HEAD_BYTES)].to_vec(),
                    }
                });
            let segments = segments.collect();
            let named = if let NodeKind::Group { .. } = draft.node.kind {
                &children[0].draft.node
            } else {
                &draft.node
            };
            let name = format!("{} {}", named.path, draft.node.name);
            let id = format!(
                "{name} {}",
                self.occurrences.entry(name.clone()).and_modify(|n| *n += 1).or_default()
            );
            let open = (!children.is_empty()).then_some(is_notable && self.open_rows < MAX_OPEN_ROWS);
            self.open_rows += if open == Some(true) { children.len() } else { 0 };
            self.nodes.push(Node {
                id,
                depth,
                range: start as u32..end as u32,
                open,
                segments,
                ..draft.node
            });
            self.add(children, depth + 1, end);
        }
    }
}
