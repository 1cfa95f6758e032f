//! Steps through the fields of a value.

use protocol::query::{Field, Value};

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
    use protocol::query::Origin;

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
