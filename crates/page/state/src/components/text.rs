//! Splits a text layer (YAML, JSON or an HTTP message) into lines and fields.

use std::rc::Rc;

use protocol::query::{Field, Layer, Origin, Role};

use crate::ptr::Ptr;

/// Longer texts are truncated, with a note.
pub const LINES: usize = 400;
const BYTES: usize = 32 * 1024;

/// A segment of a line, and the field that it belongs to.
pub struct Piece {
    /// Its text.
    pub text: Rc<str>,
    /// The field's path and origin.
    pub field: Option<(Rc<str>, Origin)>,
    /// The segment is the field's name, not its value.
    pub tag: bool,
}

/// Returns the length of a text after truncation.
pub fn shown(data: &[u8]) -> usize {
    let mut ends = data.iter().enumerate().filter(|(_, b)| **b == b'\n');
    ends.nth(LINES - 1).map_or(data.len(), |(i, _)| i + 1).min(BYTES)
}

/// Splits a layer's text into lines of segments. Inner fields take precedence over their parents.
pub fn lines(layer: &Layer, fields: &[Field]) -> Vec<Ptr<Vec<Piece>>> {
    let base = layer.at as usize;
    let data = &layer.data[..shown(&layer.data)];
    let mut owner: Vec<Option<(&Field, bool)>> = vec![None; data.len()];
    for mark in layer.marks.iter().filter(|m| matches!(m.role, Role::Value | Role::Tag)) {
        let Some(field) = fields.get(mark.field as usize).filter(|f| f.leaf) else { continue };
        let start = (mark.start as usize).clamp(base, base + owner.len()) - base;
        let end = (mark.end as usize).clamp(base, base + owner.len()) - base;
        for slot in owner.get_mut(start..end).unwrap_or_default() {
            *slot = Some((field, mark.role == Role::Tag));
        }
    }
    let mut lines = vec![Vec::new()];
    let mut from = 0;
    for i in 0..=data.len() {
        let ends = i == data.len() || data[i] == b'\n';
        let changes = i > from
            && i < data.len()
            && owner[i].map(|(f, t)| (&f.path, t)) != owner[from].map(|(f, t)| (&f.path, t));
        if (ends || changes) && i > from {
            let (field, tag) =
                owner[from].map_or((None, false), |(f, t)| (Some((f.path.as_str().into(), f.origin)), t));
            let text = String::from_utf8_lossy(&data[from..i]).into();
            lines.last_mut().expect("never empty").push(Piece { text, field, tag });
            from = i;
        }
        if ends && i < data.len() {
            lines.push(Vec::new());
            from = i + 1;
        }
    }
    if lines.last().is_some_and(Vec::is_empty) {
        lines.pop();
    }
    lines.into_iter().map(Ptr::new).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::query::FieldRange;

    #[test]
    fn a_text_is_cut_at_its_fields_and_lines() {
        let fields = [Field { path: "kind".into(), leaf: true, ..Field::default() }];
        let data = b"kind: Pod\nspec:\n".to_vec();
        let marks = vec![
            FieldRange { field: 0, start: 0, end: 4, role: Role::Tag },
            FieldRange { field: 0, start: 6, end: 9, role: Role::Value },
        ];
        let layer = Layer { total: 16, data, marks, ..Layer::default() };
        let lines = lines(&layer, &fields);
        assert_eq!(lines.len(), 2);
        let texts: Vec<&str> = lines[0].iter().map(|p| &*p.text).collect();
        assert_eq!(texts, ["kind", ": ", "Pod"]);
        assert!(lines[0][2].field.is_some() && !lines[0][2].tag);
    }
}
