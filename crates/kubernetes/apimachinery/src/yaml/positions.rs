//! Source positions of YAML fields, for editor diagnostics and field highlighting.

use super::YamlError;
use super::resolve::{Scalar, resolve};
use super::tree::{NodeId, Tree, YKind, parse};
use crate::json::{PathElem, append_path};
use std::ops::Range;

/// The location of a value and its key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Position {
    /// `spec.containers[0].image`; empty for the document
    pub path: String,
    /// Bytes of the key (empty range at the value for list items and the document).
    pub key: Range<usize>,
    /// Bytes of the value.
    pub value: Range<usize>,
    /// 1-based line of the key, or of the value where there is no key.
    pub line: u32,
    /// 1-based column there, in characters.
    pub column: u32,
}

/// Returns the positions of all values in the first document, parents first. Aliases are not expanded.
pub fn positions(text: &[u8]) -> Result<Vec<Position>, YamlError> {
    let tree = parse(text)?;
    let mut out = Vec::new();
    if let Some(root) = tree.root {
        walk(&tree, root, None, String::new(), &mut out);
    }
    Ok(out)
}

fn walk(tree: &Tree, id: NodeId, key: Option<NodeId>, path: String, out: &mut Vec<Position>) {
    let n = &tree.nodes[id];
    let value = n.bytes.clone();
    let (key_range, line, column) = match key {
        Some(k) => {
            let k = &tree.nodes[k];
            (k.bytes.clone(), k.line, k.column)
        }
        None => (value.start..value.start, n.line, n.column),
    };
    out.push(Position { path: path.clone(), key: key_range, value, line: line + 1, column: column + 1 });
    match &n.kind {
        YKind::Seq(items) => {
            for (i, item) in items.iter().enumerate() {
                let mut p = path.clone();
                append_path(&mut p, &PathElem::Index(i));
                walk(tree, *item, None, p, out);
            }
        }
        YKind::Map(children) => {
            for pair in children.as_chunks::<2>().0 {
                let Some(name) = key_name(tree, pair[0]) else { continue };
                let mut p = path.clone();
                append_path(&mut p, &PathElem::Key(name));
                walk(tree, pair[1], Some(pair[0]), p, out);
            }
        }
        _ => {}
    }
}

/// The key as JSON has it.
fn key_name(tree: &Tree, id: NodeId) -> Option<String> {
    let YKind::Scalar { value, tag, implicit } = &tree.nodes[id].kind else { return None };
    if tag.is_empty() && !implicit {
        return Some(value.clone());
    }
    match resolve(tag, value).ok()? {
        Scalar::Null => None,
        Scalar::Bool(b) => Some(b.to_string()),
        Scalar::Int(i) => Some(i.to_string()),
        Scalar::Float(f) => Some(super::decode::go_g(f, true)),
        _ => Some(value.clone()),
    }
}
