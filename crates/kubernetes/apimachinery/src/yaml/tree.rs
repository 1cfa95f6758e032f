//! libyaml's events as an arena of nodes, as go-yaml's parser keeps them.

use super::YamlError;
use super::input::{self, ADDED_BREAK};
use libyaml_safer::{Encoding, ErrorKind, EventData, Mark, Parser, ScalarStyle};
use std::collections::BTreeMap;
use std::ops::Range;

/// Nesting limit that keeps recursive walks within the stack.
pub(super) const MAX_DEPTH: usize = crate::json::MAX_TREE_DEPTH;

/// Nesting at which go-yaml's scanner gives up.
const MAX_SCANNED: usize = 10_000;

/// An index into [`Tree::nodes`].
pub(super) type NodeId = usize;

pub(super) struct Tree {
    pub nodes: Vec<YNode>,
    pub root: Option<NodeId>,
}

pub(super) struct YNode {
    pub kind: YKind,
    /// 0-based
    pub line: u32,
    /// 0-based, in characters
    pub column: u32,
    /// The position in the input, if that is UTF-8.
    pub bytes: Range<usize>,
}

pub(super) enum YKind {
    Scalar {
        value: String,
        tag: String,
        implicit: bool,
    },
    Seq(Vec<NodeId>),
    /// Key, value, key, value, ….
    Map(Vec<NodeId>),
    /// The anchored node, and the anchor's name.
    Alias(NodeId, String),
}

/// Go's `parser.fail`: the line is the problem's, not increased except for scanner errors.
fn fail(e: &libyaml_safer::Error, source: &str) -> YamlError {
    let scanner = e.kind() == ErrorKind::Scanner;
    let mark = e.problem_mark();
    let mut line = 0;
    match (mark, e.context_mark()) {
        (Some(m), _) if m.line != 0 => line = m.line + u64::from(scanner),
        (_, Some(c)) if c.line != 0 => line = c.line,
        _ => {}
    }
    let at_tag = mark.is_some_and(|m| source.as_bytes().get(m.index as usize) == Some(&b'!'));
    let text = match e.problem() {
        "found character that cannot start any token" if at_tag => "not modelled here: a comma in a tag",
        "" => "unknown problem parsing YAML content",
        p => p,
    };
    let message = if line != 0 { format!("line {line}: {text}") } else { text.to_string() };
    match mark {
        Some(m) => YamlError::at(message, m.line as u32, m.column as u32),
        None => YamlError::new(message),
    }
}

/// Reads the first document.
pub(super) fn parse(data: &[u8]) -> Result<Tree, YamlError> {
    let mut text = input::decoded(data)?;
    let length = text.len();
    if input::needs_final_break(&text) {
        text.to_mut().push(ADDED_BREAK);
    }
    if let Some(replaced) = input::without_tags_before_commas(&text) {
        read(&replaced, &text[..length])?;
    }
    let mut tree = read(text.as_bytes(), &text[..length])?;
    let byte_order_mark = data.strip_suffix(&text.as_bytes()[..length]).map_or(0, <[u8]>::len);
    let offset = |at: usize| (at + byte_order_mark).min(data.len());
    tree.nodes.iter_mut().for_each(|node| node.bytes = offset(node.bytes.start)..offset(node.bytes.end));
    Ok(tree)
}

/// Reads `prepared`, which is `text` with the changes that the [`input`] module describes.
fn read(prepared: &[u8], text: &str) -> Result<Tree, YamlError> {
    let mut parser = Parser::new();
    parser.set_encoding(Encoding::Utf8);
    parser.set_input(prepared);
    let mut tree = Tree { nodes: Vec::new(), root: None };
    let mut anchors: BTreeMap<String, NodeId> = BTreeMap::new();
    let mut stack: Vec<NodeId> = Vec::new();
    // Position at which the nesting limit was exceeded.
    let mut deep: Option<Mark> = None;
    loop {
        let event = parser.parse().map_err(|e| fail(&e, text))?;
        let (from, to) = (event.start_mark, event.end_mark);
        match event.data {
            EventData::StreamStart { .. } | EventData::DocumentStart { .. } => {}
            EventData::StreamEnd | EventData::DocumentEnd { .. } => {
                let Some(at) = deep else { return Ok(tree) };
                let why = format!("not modelled here: YAML nested deeper than {MAX_DEPTH} levels");
                return Err(YamlError::at(why, at.line as u32, at.column as u32));
            }
            EventData::Alias { anchor } => {
                let Some(target) = anchors.get(&anchor).copied() else {
                    let m = format!("unknown anchor '{anchor}' referenced");
                    return Err(YamlError::at(m, from.line as u32, from.column as u32));
                };
                add(&mut tree, &stack, YKind::Alias(target, anchor), from, to);
            }
            EventData::Scalar { anchor, tag, mut value, plain_implicit, style, .. } => {
                let block = matches!(style, ScalarStyle::Literal | ScalarStyle::Folded);
                if block && to.index as usize > text.len() && value.ends_with(ADDED_BREAK) {
                    value.pop();
                }
                let kind = YKind::Scalar { value, tag: tag.unwrap_or_default(), implicit: plain_implicit };
                let id = add(&mut tree, &stack, kind, from, to);
                anchors.extend(anchor.map(|a| (a, id)));
            }
            EventData::SequenceStart { anchor, .. } => {
                let id = add(&mut tree, &stack, YKind::Seq(Vec::new()), from, to);
                anchors.extend(anchor.map(|a| (a, id)));
                stack.push(id);
            }
            EventData::MappingStart { anchor, .. } => {
                let id = add(&mut tree, &stack, YKind::Map(Vec::new()), from, to);
                anchors.extend(anchor.map(|a| (a, id)));
                stack.push(id);
            }
            EventData::SequenceEnd | EventData::MappingEnd => {
                if let Some(id) = stack.pop() {
                    // A block collection's end event points at the next token, so use the last child's end.
                    let last = match &tree.nodes[id].kind {
                        YKind::Seq(c) | YKind::Map(c) => c.last().copied(),
                        _ => None,
                    };
                    let flow = to.index > from.index;
                    tree.nodes[id].bytes.end = match last {
                        Some(child) if !flow => tree.nodes[child].bytes.end,
                        _ => to.index as usize,
                    };
                }
            }
        }
        if stack.len() > MAX_SCANNED {
            let line = if from.line == 0 { String::new() } else { format!("line {}: ", from.line + 1) };
            let why = format!("{line}exceeded max depth of {MAX_SCANNED}");
            return Err(YamlError::at(why, from.line as u32, from.column as u32));
        }
        if stack.len() > MAX_DEPTH {
            deep.get_or_insert(from);
        }
    }
}

fn add(tree: &mut Tree, stack: &[NodeId], kind: YKind, from: Mark, to: Mark) -> NodeId {
    let id = tree.nodes.len();
    tree.nodes.push(YNode {
        kind,
        line: from.line as u32,
        column: from.column as u32,
        bytes: from.index as usize..to.index as usize,
    });
    match stack.last() {
        Some(parent) => match &mut tree.nodes[*parent].kind {
            YKind::Seq(c) | YKind::Map(c) => c.push(id),
            _ => {}
        },
        None => tree.root = Some(id),
    }
    id
}
