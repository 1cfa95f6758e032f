//! Explains every byte of a value's layers (see [`protocol::query::outline`]).
//!
//! ```text
//! object, cipher, message ─▶ Draft: where a node and its segments start ─▶ tree: ends, groups, what is open ─▶ Node
//! ```

mod cipher;
mod message;
mod object;
#[cfg(test)]
mod tests;
mod tree;

use crate::layers::find_head;
use crate::object_form;
use protocol::query::outline::{Node, NodeKind, SegmentKind};
use protocol::query::{Form, Layer, Value};

/// The number of characters of a value that a node has.
const MAX_TEXT: usize = 120;

/// A node whose end is not known yet.
struct Draft {
    node: Node,
    /// The start of each segment, ascending. There is at least one.
    cuts: Vec<(SegmentKind, usize)>,
}

impl Draft {
    /// Starts a node at the top level, with one segment.
    fn new(kind: NodeKind, start: usize, text: String) -> Draft {
        Draft { node: Node { kind, text, ..Node::default() }, cuts: vec![(SegmentKind::Value, start)] }
    }

    /// Starts a node for bytes that may be text.
    fn raw(name: &str, start: usize, bytes: &[u8]) -> Draft {
        let mut draft = match text(bytes) {
            Some(text) => Draft::new(NodeKind::Text, start, text),
            None => Draft::new(NodeKind::Opaque, start, String::new()),
        };
        draft.node.name = name.to_owned();
        draft
    }

    fn start(&self) -> usize {
        self.cuts[0].1
    }
}

/// Returns the start of a text, with its line breaks escaped, or `None` for binary data.
fn text(bytes: &[u8]) -> Option<String> {
    let mut chars = str::from_utf8(bytes).ok()?.chars();
    let mut out = String::new();
    for c in chars.by_ref().take(MAX_TEXT) {
        match c {
            '\n' | '\r' | '\t' => out.extend(c.escape_default()),
            _ if c.is_control() => return None,
            _ => out.push(c),
        }
    }
    out.extend(chars.next().map(|_| '…'));
    Some(out)
}

/// Like [`text`], but escapes binary data.
fn escaped(bytes: &[u8]) -> String {
    text(bytes).unwrap_or_else(|| bytes[..bytes.len().min(MAX_TEXT)].escape_ascii().to_string())
}

/// Adds an outline to each layer but YAML. The layers must have all of their data.
pub fn add(value: &mut Value) {
    let outline = |layer: &Layer| tree::build(drafts(value, layer), &layer.data);
    let outlines: Vec<_> = value.layers.iter().map(outline).collect();
    value.layers.iter_mut().zip(outlines).for_each(|(layer, outline)| layer.outline = outline);
}

fn drafts(value: &Value, layer: &Layer) -> Vec<Draft> {
    let data = &layer.data[..];
    let body = |start: usize| {
        // Any text can start with a brace.
        let is_object = |form: &Form| *form != Form::Json || data[start..].contains(&b'"');
        let mut drafts = match object_form(&data[start..]).filter(is_object) {
            Some(form) => object::drafts(&data[start..], form, &value.fields),
            None => Vec::from_iter((start < data.len()).then(|| Draft::raw("", 0, &data[start..]))),
        };
        drafts.iter_mut().flat_map(|draft| &mut draft.cuts).for_each(|(_, at)| *at += start);
        drafts
    };
    let after_head =
        |start| [Draft::raw(&layer.name, 0, &data[..start])].into_iter().chain(body(start)).collect();
    match layer.form {
        Form::Yaml => Vec::new(),
        Form::Stored => {
            let inner = value.layers.iter().take_while(|other| other.form != Form::Stored).last();
            cipher::drafts(data, inner.map(|plain| plain.total))
        }
        Form::Http if let Some((_, start)) = find_head(data) => after_head(start),
        Form::Message if let Some(message) = wire::spans::message(&layer.name) => {
            message::drafts(data, message)
        }
        Form::Message if let Some(start) = crate::layers::watch_event_object(data) => after_head(start),
        _ => body(0),
    }
}
