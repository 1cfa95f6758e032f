//! libyaml's events as an arena of nodes, as go-yaml's parser keeps them.

use super::YamlError;
use libyaml_safer::{ErrorKind, EventData, Mark, Parser, ScalarStyle};
use std::collections::BTreeMap;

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
    pub end_line: u32,
    pub end_column: u32,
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
fn fail(e: &libyaml_safer::Error) -> YamlError {
    let scanner = e.kind() == ErrorKind::Scanner;
    let mark = e.problem_mark();
    let mut line = 0;
    match (mark, e.context_mark()) {
        (Some(m), _) if m.line != 0 => line = m.line + u64::from(scanner),
        (_, Some(c)) if c.line != 0 => line = c.line,
        _ => {}
    }
    let text = match e.problem() {
        "" => "unknown problem parsing YAML content",
        p => p,
    };
    let message = if line != 0 { format!("line {line}: {text}") } else { text.to_string() };
    match mark {
        Some(m) => YamlError::at(message, m.line as u32, m.column as u32),
        None => YamlError::new(message),
    }
}

/// Returns go-yaml's error for input that is not validly encoded text.
fn unreadable(text: &[u8]) -> Option<&'static str> {
    let bad = std::str::from_utf8(text).err()?.valid_up_to();
    if text.starts_with(b"\xff\xfe") || text.starts_with(b"\xfe\xff") {
        return None;
    }
    let control = |b: &u8| matches!(b, 0..=8 | 11 | 12 | 14..=31 | 127);
    if text[..bad].iter().any(control) {
        return Some("control characters are not allowed");
    }
    let width = match text[bad] {
        0xc0..=0xdf => 2,
        0xe0..=0xef => 3,
        0xf0..=0xf7 => 4,
        _ => return Some("invalid leading UTF-8 octet"),
    };
    Some(match text.get(bad..bad + width) {
        None => "incomplete UTF-8 octet sequence",
        Some(c) if c[1..].iter().any(|b| b & 0xc0 != 0x80) => "invalid trailing UTF-8 octet",
        Some(_) if width == 3 => "invalid Unicode character",
        Some(_) => "invalid length of a UTF-8 sequence",
    })
}

/// Returns whether the input may end in a block scalar without a final newline. libyaml-safer cannot parse
/// that, so a newline is added and later removed.
fn ends_in_a_block(text: &[u8]) -> bool {
    let lines = || text.split(|b| *b == b'\n').map(<[u8]>::trim_ascii_end);
    let begins = |l: &[u8]| {
        let head = l.iter().rposition(|b| !matches!(b, b'+' | b'-' | b'0'..=b'9'));
        head.is_some_and(|i| matches!(l[i], b'|' | b'>')) || l.windows(2).any(|w| w == b" #")
    };
    lines().next_back().is_some_and(|l| !l.is_empty()) && lines().any(begins)
}

/// Reads the first document.
pub(super) fn parse(text: &[u8]) -> Result<Tree, YamlError> {
    if let Some(why) = unreadable(text) {
        return Err(YamlError::new(why));
    }
    let unended = ends_in_a_block(text);
    let whole = if unended { [text, b"\n"].concat() } else { Vec::new() };
    let mut input = if unended { &whole[..] } else { text };
    let mut parser = Parser::new();
    parser.set_input_string(&mut input);
    let mut tree = Tree { nodes: Vec::new(), root: None };
    let mut anchors: BTreeMap<String, NodeId> = BTreeMap::new();
    let mut stack: Vec<NodeId> = Vec::new();
    // Position at which the nesting limit was exceeded.
    let mut deep: Option<Mark> = None;
    loop {
        let event = parser.parse().map_err(|e| fail(&e))?;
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
                if unended && block && to.index as usize > text.len() && value.ends_with('\n') {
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
                    let (l, c) = match last {
                        Some(child) if !flow => (tree.nodes[child].end_line, tree.nodes[child].end_column),
                        _ => (to.line as u32, to.column as u32),
                    };
                    tree.nodes[id].end_line = l;
                    tree.nodes[id].end_column = c;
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
        end_line: to.line as u32,
        end_column: to.column as u32,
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
