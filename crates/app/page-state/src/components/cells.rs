//! Finds the field of each byte in a hex grid.

use std::rc::Rc;

use protocol::query::{Field, Layer, Mark, Role};

use crate::highlight::{FieldHighlight, related};

/// The field and highlight state of one byte.
#[derive(Clone, Copy, Default)]
pub struct Cell<'a> {
    /// The innermost field whose value or tag contains the byte.
    pub field: Option<&'a Field>,
    /// The byte is in the field's tag.
    pub tag: bool,
    /// The byte is in the highlighted field.
    pub highlight: bool,
    /// The byte is ciphertext that changes with the highlighted field.
    pub chain: bool,
    /// The byte is in another occurrence of the highlighted field's text.
    pub copy: bool,
}

/// Returns the cell of each byte in `from..to`.
pub fn cells<'a>(
    layer: &Layer,
    fields: &'a [Field],
    highlight: &FieldHighlight,
    from: usize,
    to: usize,
) -> Vec<Cell<'a>> {
    let mut cells = vec![Cell::default(); to.saturating_sub(from)];
    for mark in &layer.marks {
        let (start, end) = (mark.start as usize, mark.end as usize);
        if end <= from || start >= to {
            continue;
        }
        let Some(field) = fields.get(mark.field as usize) else { continue };
        let highlighted = highlight.is(&field.path);
        for cell in &mut cells[start.max(from) - from..end.min(to) - from] {
            match mark.role {
                Role::Value | Role::Tag | Role::Covers => {
                    // Inner fields follow their parents. Among fields that share a cipher block, the highlighted wins.
                    if (field.leaf && !cell.highlight) || cell.field.is_none() || (highlighted && field.leaf)
                    {
                        cell.field = Some(field);
                        cell.tag = mark.role == Role::Tag;
                    }
                    cell.highlight |= highlighted;
                }
                Role::Chain => cell.chain |= highlighted,
                Role::Copy => cell.copy |= highlighted,
            }
        }
    }
    cells
}

/// Returns the offset of a field in a layer. A protobuf map has no bytes of its own, so its entries count too.
pub fn first_byte(layer: &Layer, fields: &[Field], path: &str) -> Option<usize> {
    layer
        .marks
        .iter()
        .filter(|m| matches!(m.role, Role::Value | Role::Tag | Role::Covers))
        .filter(|m| fields.get(m.field as usize).is_some_and(|f| related(path, &f.path)))
        .map(|m: &Mark| m.start as usize)
        .min()
}

/// Returns the path of the innermost field that contains a byte.
pub fn field_at(layer: &Layer, fields: &[Field], byte: usize) -> Option<Rc<str>> {
    layer
        .marks
        .iter()
        .filter(|m| matches!(m.role, Role::Value | Role::Tag | Role::Covers))
        .filter(|m| (m.start as usize..m.end as usize).contains(&byte))
        .filter_map(|m| fields.get(m.field as usize))
        .max_by_key(|f| (f.leaf, f.depth))
        .map(|f| f.path.as_str().into())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Ptr;
    use protocol::query::Origin;

    fn layer() -> (Vec<Field>, Layer) {
        let field = |path: &str, depth, leaf| Field {
            path: path.into(),
            depth,
            leaf,
            origin: Origin::User,
            ..Field::default()
        };
        let fields = vec![field("spec", 0, false), field("spec.image", 1, true)];
        let mark = |field, start, end, role| Mark { field, start, end, role };
        let marks = vec![
            mark(0, 0, 2, Role::Tag),
            mark(0, 2, 9, Role::Value),
            mark(1, 2, 4, Role::Tag),
            mark(1, 4, 9, Role::Value),
        ];
        (fields, Layer { total: 10, data: vec![0; 10], marks, ..Layer::default() })
    }

    #[test]
    fn a_byte_belongs_to_its_innermost_field() {
        let (fields, layer) = layer();
        assert_eq!(field_at(&layer, &fields, 1).as_deref(), Some("spec"));
        assert_eq!(field_at(&layer, &fields, 5).as_deref(), Some("spec.image"));
        assert_eq!(field_at(&layer, &fields, 9), None);
        assert_eq!(first_byte(&layer, &fields, "spec.image"), Some(2));
        let entries = Layer { marks: layer.marks[2..].to_vec(), ..layer };
        assert_eq!(["spec", "spe"].map(|path| first_byte(&entries, &fields, path)), [Some(2), None]);
    }

    #[test]
    fn tag_bytes_are_distinguished_from_the_value() {
        let (fields, layer) = layer();
        let highlight = FieldHighlight { state: Default::default(), slots: Ptr::default() };
        let cells = cells(&layer, &fields, &highlight, 0, 10);
        let tags: Vec<bool> = cells.iter().map(|c| c.tag).collect();
        assert_eq!(tags, [true, true, true, true, false, false, false, false, false, false]);
    }
}
