//! Steps through the fields of a value, and locates their bytes.

use protocol::query::{Field, Form, Layer, Role, Value};

/// Returns a field's byte range in the encoded layer.
pub fn range(value: &Value, index: usize) -> Option<(u32, u32)> {
    let layer = encoded(value)?;
    let marks_of_field = || {
        layer.marks.iter().filter(|m| m.field as usize == index && matches!(m.role, Role::Value | Role::Tag))
    };
    Some((marks_of_field().map(|m| m.start).min()?, marks_of_field().map(|m| m.end).max()?))
}

/// Returns the layer that byte ranges refer to.
fn encoded(value: &Value) -> Option<&Layer> {
    [Form::Protobuf, Form::Cbor, Form::Json, Form::Yaml]
        .into_iter()
        .find_map(|form| value.layers.iter().find(|l| l.form == form))
}

/// Returns the paths of the leaves that a text shows, from top to bottom.
pub fn paths_in<'a>(text: &Layer, fields: &'a [Field]) -> Vec<&'a str> {
    let end = text.at as usize + super::text::shown(&text.data);
    let mut marks: Vec<_> =
        text.marks.iter().filter(|mark| mark.role == Role::Value && (mark.start as usize) < end).collect();
    marks.sort_by_key(|mark| mark.start);
    let leaves = marks.into_iter().filter_map(|mark| fields.get(mark.field as usize).filter(|f| f.leaf));
    let mut paths: Vec<_> = leaves.map(|field| field.path.as_str()).collect();
    paths.dedup();
    paths
}

/// Returns the next or previous leaf among those the user wrote, or among all leaves if there are none.
pub fn neighbour(value: &Value, path: Option<&str>, by: i32) -> Option<String> {
    let user_fields: Vec<&Field> =
        value.fields.iter().filter(|f| f.leaf && f.origin == protocol::query::Origin::User).collect();
    let list: Vec<&Field> =
        if user_fields.is_empty() { value.fields.iter().filter(|f| f.leaf).collect() } else { user_fields };
    let count = i32::try_from(list.len()).ok().filter(|n| *n > 0)?;
    let at = path.and_then(|p| list.iter().position(|f| f.path == p));
    let next = match at {
        Some(at) => (at as i32 + by).rem_euclid(count),
        None if by < 0 => count - 1,
        None => 0,
    };
    list.get(next as usize).map(|f| f.path.clone())
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::query::{FieldRange, Origin};

    #[test]
    fn ranges_are_those_of_the_stored_json_not_of_the_yaml_beside_it() {
        let layer = |form, start, end| Layer {
            form,
            marks: vec![FieldRange { field: 0, start, end, role: Role::Value }],
            ..Layer::default()
        };
        let layers = vec![layer(Form::Yaml, 6, 9), layer(Form::Json, 8, 13)];
        assert_eq!(range(&Value { layers, ..Value::default() }, 0), Some((8, 13)));
    }

    #[test]
    fn a_text_has_its_leaves_in_its_own_order() {
        let field = |path: &str, leaf| Field { path: path.into(), leaf, ..Field::default() };
        let fields = [field("spec", false), field("spec.b", true), field("spec.a", true)];
        let mark = |field, start| FieldRange { field, start, end: start + 1, role: Role::Value };
        let marks = vec![mark(0, 8), mark(1, 18), mark(2, 11)];
        let text = Layer { data: b"spec:\n  a: 1\n  b: 2\n".to_vec(), marks, ..Layer::default() };
        assert_eq!(paths_in(&text, &fields), ["spec.a", "spec.b"]);
    }

    #[test]
    fn neighbours_are_the_leaves_the_user_wrote() {
        let field = |path: &str, leaf, origin| Field { path: path.into(), leaf, origin, ..Field::default() };
        let value = Value {
            fields: vec![
                field("kind", true, Origin::User),
                field("spec", false, Origin::User),
                field("spec.dnsPolicy", true, Origin::Defaults),
                field("spec.image", true, Origin::User),
            ],
            ..Value::default()
        };
        assert_eq!(neighbour(&value, None, 1).as_deref(), Some("kind"));
        assert_eq!(neighbour(&value, Some("kind"), 1).as_deref(), Some("spec.image"));
        assert_eq!(neighbour(&value, Some("spec.image"), 1).as_deref(), Some("kind"));
        assert_eq!(neighbour(&value, None, -1).as_deref(), Some("spec.image"));
        assert_eq!(neighbour(&Value::default(), None, 1), None);
    }
}
