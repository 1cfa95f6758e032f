//! Links the bytes of a hex grid to fields.

use std::rc::Rc;

use protocol::query::{Field, Layer, Role};

use crate::highlight::{Highlight, related};

/// What a byte has to do with the highlighted field, from least to most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Link {
    /// It is in the field's tag, length or name, or is ciphertext that changes with the value.
    Related,
    /// It is in the value, or in a cipher block that holds it. Only these bytes have the mark.
    Value,
}

/// Returns the link of each byte in `from..to`.
pub fn links(
    layer: &Layer,
    fields: &[Field],
    highlight: &Highlight,
    from: usize,
    to: usize,
) -> Vec<Option<Link>> {
    let mut links = vec![None; to.saturating_sub(from)];
    for mark in &layer.marks {
        let (start, end) = ((mark.start as usize).max(from), (mark.end as usize).min(to));
        if start >= end || !fields.get(mark.field as usize).is_some_and(|field| highlight.is(&field.path)) {
            continue;
        }
        let link = match mark.role {
            Role::Value | Role::Covers => Link::Value,
            Role::Tag | Role::Chain => Link::Related,
        };
        links[start - from..end - from].iter_mut().for_each(|known| *known = Some(link).max(*known));
    }
    links
}

/// Returns the offset of a field's value in a layer, or that of its tag if it is empty. A protobuf map has no bytes of
/// its own, so its entries count too.
pub fn first_byte(layer: &Layer, fields: &[Field], path: &str) -> Option<usize> {
    layer
        .marks
        .iter()
        .filter(|m| matches!(m.role, Role::Value | Role::Tag | Role::Covers))
        .filter(|m| fields.get(m.field as usize).is_some_and(|f| related(path, &f.path)))
        .min_by_key(|m| (m.role == Role::Tag, m.start))
        .map(|m| m.start as usize)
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
    use crate::highlight::HighlightAction;
    use protocol::query::{FieldRange, Origin};

    fn layer() -> (Vec<Field>, Layer) {
        let field = |path: &str, depth, leaf| Field {
            path: path.into(),
            depth,
            leaf,
            origin: Origin::User,
            ..Field::default()
        };
        let fields = vec![field("spec", 0, false), field("spec.image", 1, true)];
        let mark = |field, start, end, role| FieldRange { field, start, end, role };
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
        assert_eq!(first_byte(&layer, &fields, "spec.image"), Some(4));
        let entries = Layer { marks: layer.marks[2..].to_vec(), ..layer };
        assert_eq!(["spec", "spe"].map(|path| first_byte(&entries, &fields, path)), [Some(4), None]);
    }

    #[test]
    fn only_the_value_has_the_mark() {
        let (fields, layer) = layer();
        let of = |path: &str| {
            let highlight = Rc::new(Highlight::default()).reduce(HighlightAction::Pin(Some(path.into())));
            links(&layer, &fields, &highlight, 1, 5)
        };
        let (tag, value) = (Some(Link::Related), Some(Link::Value));
        assert_eq!(of("spec.image"), [None, tag, tag, value]);
        // The tags of its fields are part of a message's value.
        assert_eq!(of("spec"), [tag, value, value, value]);
        assert_eq!(of("dropped"), [None; 4]);
    }
}
