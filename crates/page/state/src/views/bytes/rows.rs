//! Which nodes of an outline are visible as rows, and which is selected.

use std::collections::BTreeMap;
use std::ops::Range;

use protocol::query::Layer;
use protocol::query::outline::{Node, NodeKind, Segment, SegmentKind};

use crate::highlight::related;

/// The most bytes of a segment that a row shows as text.
const MAX_TEXT: usize = 160;

/// What the user has opened, closed and selected. It refers to [`Node::id`], so it outlasts a write to the key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Folding {
    open: BTreeMap<String, bool>,
    selected: Option<String>,
}

/// A visible node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// Its position in the outline.
    pub index: usize,
    /// Whether it is open; `None` for a leaf.
    pub open: Option<bool>,
    /// The bytes that are in no other row.
    pub bytes: Range<u32>,
}

/// Returns a node followed by all that are inside it.
pub fn subtree(nodes: &[Node], index: usize) -> &[Node] {
    let inside = nodes[index + 1..].iter().take_while(|node| node.depth > nodes[index].depth).count();
    &nodes[index..=index + inside]
}

/// Finds the innermost node that has all bytes `from..=to`.
pub fn node_at(nodes: &[Node], from: u32, to: u32) -> Option<usize> {
    nodes.iter().rposition(|node| node.range.contains(&from) && node.range.contains(&to))
}

/// Finds the first node of a field.
pub fn node_of(nodes: &[Node], path: &str) -> Option<usize> {
    nodes.iter().position(|node| related(path, &node.path))
}

/// Returns the bytes of a row of a JSON layer as text, in segments. One that is shortened ends with an ellipsis.
pub fn text<'a>(layer: &'a Layer, row: &Row) -> Vec<(&'a SegmentKind, String)> {
    let piece = |segment: &'a Segment| {
        let (start, len) = (segment.range.start, segment.range.end.min(row.bytes.end) - segment.range.start);
        let wanted = start as usize..start as usize + MAX_TEXT.min(len as usize);
        // Only the start of a large value is loaded.
        let bytes =
            layer.data.get(wanted.clone()).or(segment.head.get(..wanted.len())).unwrap_or(&segment.head);
        let more = if bytes.len() < len as usize { "…" } else { "" };
        (&segment.kind, format!("{}{more}", String::from_utf8_lossy(bytes)))
    };
    let segments = layer.outline[row.index].segments.iter();
    segments.filter(|segment| segment.range.start < row.bytes.end).map(piece).collect()
}

impl Folding {
    /// Returns the folding in which the `followed` field has a row.
    pub fn showing(nodes: &[Node], followed: Option<&str>) -> Folding {
        let mut folding = Folding::default();
        followed.and_then(|path| node_of(nodes, path)).into_iter().for_each(|at| folding.select(nodes, at));
        Folding { selected: None, ..folding }
    }

    /// Returns the rows in byte order.
    pub fn rows(&self, nodes: &[Node]) -> Vec<Row> {
        let (mut rows, mut index) = (Vec::new(), 0);
        while let Some(node) = nodes.get(index) {
            let open = node.open.map(|initially| *self.open.get(&node.id).unwrap_or(&initially));
            let (end, count) = match open {
                Some(true) => (nodes[index + 1].range.start, 1),
                _ => (node.range.end, subtree(nodes, index).len()),
            };
            rows.push(Row { index, open, bytes: node.range.start..end });
            index += count;
        }
        rows
    }

    /// Opens or closes a branch.
    pub fn set_open(&mut self, node: &Node, open: bool) {
        self.open.insert(node.id.clone(), open);
    }

    /// Selects a node, and opens the branches around it.
    pub fn select(&mut self, nodes: &[Node], index: usize) {
        self.selected = Some(nodes[index].id.clone());
        let mut depth = nodes[index].depth;
        for node in nodes[..index].iter().rev() {
            if node.depth < depth {
                depth = node.depth;
                self.set_open(node, true);
            }
        }
    }

    /// Returns the position of the selected node.
    pub fn selected(&self, nodes: &[Node]) -> Option<usize> {
        nodes.iter().position(|node| Some(&node.id) == self.selected.as_ref())
    }
}

/// Returns the node to explain until the user selects one: any damage, or else the `followed` field, or else what the
/// value is about.
pub fn featured(nodes: &[Node], rows: &[Row], followed: Option<&str>) -> Option<usize> {
    let preferences: [&dyn Fn(&Node) -> bool; 6] = [
        &Node::is_damage,
        &|node| followed.is_some_and(|path| related(path, &node.path)),
        &|node| matches!(node.kind, NodeKind::Ciphertext { .. }),
        &Node::is_data,
        &|node| node.path == "metadata.name",
        &|_| true,
    ];
    let leaves = || rows.iter().filter(|row| row.open.is_none()).map(|row| row.index);
    preferences.iter().find_map(|prefers| leaves().find(|index| prefers(&nodes[*index])))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn selecting_a_folded_field_opens_only_its_branches() {
        let nodes = [("a", 0, 0..4), ("a.x", 1, 2..4), ("b", 0, 4..9), ("b.y", 1, 6..9)].map(
            |(path, depth, range)| Node {
                id: path.into(),
                path: path.into(),
                depth,
                range,
                open: (depth == 0).then_some(false),
                ..Node::default()
            },
        );
        let bytes =
            |folding: &Folding| folding.rows(&nodes).into_iter().map(|row| row.bytes).collect::<Vec<_>>();
        let mut folding = Folding::default();
        assert_eq!(bytes(&folding), [0..4, 4..9]);
        folding.select(&nodes, node_of(&nodes, "b.y").unwrap());
        assert_eq!(bytes(&folding), [0..4, 4..6, 6..9]);
        assert_eq!([node_at(&nodes, 7, 8), node_at(&nodes, 5, 7)], [folding.selected(&nodes), Some(2)]);
        assert_eq!(bytes(&Folding::showing(&nodes, Some("a.x"))), [0..2, 2..4, 4..9]);
    }

    #[test]
    fn the_rows_of_json_spell_its_text() {
        let data = br#"{"a":12}"#;
        let segment = |kind, range: Range<u32>| Segment {
            kind,
            head: data[range.start as usize..][..1].to_vec(),
            range,
        };
        let (key, value) = (SegmentKind::Key("a".into()), SegmentKind::Value);
        let object = vec![segment(value.clone(), 0..8)];
        let member = vec![segment(key, 1..5), segment(value, 5..7), segment(SegmentKind::Punctuation, 7..8)];
        let outline = vec![
            Node { range: 0..8, open: Some(true), segments: object, ..Node::default() },
            Node { range: 1..8, depth: 1, segments: member, ..Node::default() },
        ];
        let lines = |loaded: usize| {
            let layer = Layer { data: data[..loaded].to_vec(), outline: outline.clone(), ..Layer::default() };
            let line = |row| text(&layer, &row).into_iter().map(|(_, text)| text).collect::<String>();
            Folding::default().rows(&outline).into_iter().map(line).collect::<Vec<_>>()
        };
        assert_eq!(lines(8), ["{", r#""a":12}"#]);
        assert_eq!(lines(5), ["{", r#""a":1…}"#]);
    }
}
