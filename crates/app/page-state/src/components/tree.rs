//! The rows of the tree of an object's fields: which are visible, and their labels and byte ranges.

use std::collections::BTreeSet;

use protocol::query::{Field, Form, Origin, Role, Value};

/// Returns a field's byte range in the encoded layer.
pub fn range(value: &Value, index: usize) -> Option<(u32, u32)> {
    let layer = encoded(value)?;
    let marks_of_field = || {
        layer.marks.iter().filter(|m| m.field as usize == index && matches!(m.role, Role::Value | Role::Tag))
    };
    Some((marks_of_field().map(|m| m.start).min()?, marks_of_field().map(|m| m.end).max()?))
}

/// Returns the layer that the tree's byte ranges refer to.
fn encoded(value: &Value) -> Option<&protocol::query::Layer> {
    [Form::Protobuf, Form::Cbor, Form::Json, Form::Yaml]
        .into_iter()
        .find_map(|form| value.layers.iter().find(|l| l.form == form))
}

/// Distinguishes a row from the others of its value: the parts of an envelope have no path, only a name.
pub type Id = (String, String);

/// Returns the ID of a field's row.
pub fn id(field: &Field) -> Id {
    let name = if field.path.is_empty() { field.name.clone() } else { String::new() };
    (field.path.clone(), name)
}

/// Returns the index after the last descendant of field `i`.
pub fn end(fields: &[Field], i: usize) -> usize {
    let inside = fields[i + 1..].iter().take_while(|f| f.depth > fields[i].depth).count();
    i + 1 + inside
}

/// Returns the initially collapsed branches: those without a leaf that the user wrote.
pub fn initially_collapsed(fields: &[Field]) -> BTreeSet<Id> {
    let by_user = |f: &Field| f.leaf && f.origin == Origin::User;
    let closed = |i: &usize| {
        let f = &fields[*i];
        !f.leaf && !f.path.is_empty() && !fields[*i..end(fields, *i)].iter().any(by_user)
    };
    (0..fields.len()).filter(closed).map(|i| id(&fields[i])).collect()
}

/// Returns the indexes of the fields that are not inside a collapsed branch.
pub fn visible(fields: &[Field], collapsed: &BTreeSet<Id>) -> Vec<usize> {
    let mut rows = Vec::new();
    let mut i = 0;
    while i < fields.len() {
        rows.push(i);
        i = if collapsed.contains(&id(&fields[i])) { end(fields, i) } else { i + 1 };
    }
    rows
}

/// Returns the label of a field. For a map entry such as `annotations["a.b/c"]`, that is its key.
pub fn label(path: &str, name: &str) -> String {
    match path.strip_suffix("\"]").and_then(|p| p.rsplit_once("[\"")) {
        Some((_, key)) => key.to_string(),
        None => name.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_are_those_of_the_stored_json_not_of_the_yaml_beside_it() {
        use protocol::query::{Layer, Mark};
        let layer = |form, start, end| Layer {
            form,
            marks: vec![Mark { field: 0, start, end, role: Role::Value }],
            ..Layer::default()
        };
        let layers = vec![layer(Form::Yaml, 6, 9), layer(Form::Json, 8, 13)];
        assert_eq!(range(&Value { layers, ..Value::default() }, 0), Some((8, 13)));
    }

    #[test]
    fn collapsing_a_row_hides_its_descendants() {
        let field = |path: &str, name: &str, depth, leaf| Field {
            path: path.into(),
            name: name.into(),
            depth,
            leaf,
            ..Field::default()
        };
        let fields = [
            field("", "magic", 0, true),
            field("", "typeMeta", 0, false),
            field("kind", "kind", 1, true),
            field("", "raw", 0, false),
            field("spec", "spec", 1, false),
            field("spec.a", "a", 2, true),
        ];
        let shown = |closed: &[usize]| visible(&fields, &closed.iter().map(|i| id(&fields[*i])).collect());
        assert_eq!(shown(&[1]), [0, 1, 3, 4, 5]);
        assert_eq!(shown(&[3]), [0, 1, 2, 3]);
        assert_eq!(initially_collapsed(&fields), [id(&fields[4])].into());
    }
}
