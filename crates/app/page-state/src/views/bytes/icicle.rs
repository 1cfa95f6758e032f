//! The rows of a value's icicle chart: its nested layers on one byte scale.

use protocol::query::{Form, Layer, Role, Value};

/// A named byte range.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Block {
    /// Its label, which can be empty.
    pub name: String,
    /// The offset of its first byte in the outermost layer.
    pub start: u32,
    /// The offset after its last byte.
    pub end: u32,
    /// Index into the value's fields.
    pub field: Option<u32>,
}

/// One level of nesting, with its ranges in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The layer's name, or empty for the deeper fields of a layer.
    pub name: String,
    /// Its ranges.
    pub blocks: Vec<Block>,
}

/// Returns the offset of the plaintext or ciphertext within a layer.
pub fn inner(layer: &Layer) -> u32 {
    if layer.block > 0 {
        return layer.block_start;
    }
    let holds = |p: &&protocol::query::Part| matches!(p.name.as_str(), "ciphertext" | "value");
    layer.parts.iter().find(holds).map_or(0, |p| p.start)
}

/// Returns the length of the outermost layer, and the rows with offsets relative to it.
pub fn rows(value: &Value) -> (u32, Vec<Row>) {
    let by = |form: Form| value.layers.iter().find(|l| l.form == form);
    let (message, stored) = (by(Form::Message), by(Form::Stored));
    let encoded = by(Form::Protobuf).or(by(Form::Cbor)).or(by(Form::Json));
    let Some(outer) = message.or(stored).or(encoded) else { return (0, Vec::new()) };
    let mut rows = Vec::new();
    let parts = |l: &Layer, shift: u32| {
        l.parts
            .iter()
            .map(|p| Block { name: p.name.clone(), start: p.start + shift, end: p.end + shift, field: None })
            .collect()
    };
    if let Some(m) = message {
        // The parts of the value are shown in the next row.
        let inside = |p: &&protocol::query::Part| !matches!(p.name.as_str(), "head" | "tail");
        let (a, b) = (
            m.parts.iter().filter(inside).map(|p| p.start).min().unwrap_or(0),
            m.parts.iter().filter(inside).map(|p| p.end).max().unwrap_or(m.total),
        );
        let block = |name: &str, start, end| Block { name: name.to_string(), start, end, field: None };
        let all = vec![block("", 0, a), block("value", a, b), block("", b, m.total)];
        rows.push(Row {
            name: m.name.clone(),
            blocks: all.into_iter().filter(|b| b.end > b.start).collect(),
        });
    }
    let mut shift = 0;
    if let Some(s) = stored {
        let at = message.map_or(0, |m| m.parts.iter().find(|p| p.name == "prefix").map_or(0, |p| p.start));
        rows.push(Row { name: s.name.clone(), blocks: parts(s, at) });
        shift = at + inner(s);
    } else if let Some(m) = message {
        shift = inner(m);
    }
    let Some(encoded) = encoded else { return (outer.total, rows) };
    let deepest = value.fields.iter().map(|f| f.depth).max().unwrap_or(0).min(4);
    let mut spans: Vec<Option<(u32, u32)>> = vec![None; value.fields.len()];
    for m in encoded.marks.iter().filter(|m| matches!(m.role, Role::Value | Role::Tag)) {
        if let Some(span) = spans.get_mut(m.field as usize) {
            let (a, b) = span.unwrap_or((m.start, m.end));
            *span = Some((a.min(m.start), b.max(m.end)));
        }
    }
    for depth in 0..=deepest {
        let mut blocks: Vec<Block> = value
            .fields
            .iter()
            .zip(&spans)
            .enumerate()
            .filter(|(_, (f, _))| f.depth == depth)
            .filter_map(|(i, (f, span))| {
                let (start, end) = (*span)?;
                Some(Block {
                    name: label(&f.path, &f.name),
                    start: start + shift,
                    end: end + shift,
                    field: Some(i as u32),
                })
            })
            .collect();
        if blocks.is_empty() {
            continue;
        }
        blocks.sort_by_key(|b| b.start);
        let name = if depth == 0 { encoded.name.clone() } else { String::new() };
        rows.push(Row { name, blocks });
    }
    (outer.total, rows)
}

/// Returns the label of a field. For a map entry such as `annotations["a.b/c"]`, that is its key.
fn label(path: &str, name: &str) -> String {
    match path.strip_suffix("\"]").and_then(|p| p.rsplit_once("[\"")) {
        Some((_, key)) => key.to_string(),
        None => name.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::query::{Field, Mark, Part};

    #[test]
    fn field_offsets_are_relative_to_the_outermost_layer() {
        let part = |name: &str, start, end| Part { name: name.into(), start, end };
        let value = Value {
            fields: vec![Field { path: "kind".into(), name: "kind".into(), leaf: true, ..Field::default() }],
            layers: vec![
                Layer {
                    form: Form::Protobuf,
                    total: 32,
                    marks: vec![Mark { field: 0, start: 4, end: 9, role: Role::Value }],
                    ..Layer::default()
                },
                Layer {
                    form: Form::Stored,
                    total: 71,
                    block: 16,
                    block_start: 39,
                    parts: vec![part("prefix", 0, 23), part("iv", 23, 39), part("ciphertext", 39, 71)],
                    ..Layer::default()
                },
                Layer {
                    form: Form::Message,
                    total: 100,
                    parts: vec![
                        part("head", 0, 20),
                        part("prefix", 20, 43),
                        part("ciphertext", 59, 91),
                        part("tail", 91, 100),
                    ],
                    ..Layer::default()
                },
            ],
            ..Value::default()
        };
        let (total, rows) = rows(&value);
        assert_eq!((total, rows.len()), (100, 3));
        let field = &rows[2].blocks[0];
        assert_eq!((field.start, field.end), (20 + 39 + 4, 20 + 39 + 9));
        assert_eq!(rows[0].blocks[1], Block { name: "value".into(), start: 20, end: 91, field: None });
    }
}
