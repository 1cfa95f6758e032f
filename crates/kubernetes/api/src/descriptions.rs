//! Short type and field descriptions for `kubectl explain`, written for this project.

use apimachinery::schema::Type;
use indexmap::IndexMap;
use std::sync::OnceLock;

static DATA: &str = include_str!("../data/descriptions.tsv");

/// Returns descriptions by type and field. The empty field name describes the type itself.
fn texts() -> &'static IndexMap<(&'static str, &'static str), &'static str> {
    static TEXTS: OnceLock<IndexMap<(&str, &str), &str>> = OnceLock::new();
    TEXTS.get_or_init(|| {
        let (mut out, mut of) = (IndexMap::new(), "");
        for line in DATA.lines().filter(|l| !l.starts_with('#')) {
            let (name, text) = line.split_once('\t').unwrap_or((line, ""));
            match name.strip_prefix(' ') {
                Some(field) => out.insert((of, field), text),
                None => {
                    of = name;
                    out.insert((name, ""), text)
                }
            };
        }
        out
    })
}

/// Returns the description of a type, which may be empty.
pub fn of_type(ty: &Type) -> Option<&'static str> {
    texts().get(&(ty.name, "")).copied().filter(|t| !t.is_empty())
}

/// Returns the description of a field, which may be empty.
pub fn of_field(ty: &Type, field: &str) -> Option<&'static str> {
    let is_kind = ty.field("apiVersion").is_some() && ty.field("metadata").is_some();
    let every = || texts().get(&("*", field)).filter(|_| is_kind);
    texts().get(&(ty.name, field)).or_else(every).copied()
}

#[cfg(test)]
mod tests {
    use apimachinery::schema::schema;

    #[test]
    fn described_fields_exist() {
        for (ty, field) in super::texts().keys().filter(|k| k.0 != "*") {
            let t = schema().by_name(ty).unwrap_or_else(|| panic!("no type {ty}"));
            assert!(field.is_empty() || t.field(field).is_some(), "no field {ty}.{field}");
        }
        let pod = schema().by_name("core/v1.Pod").unwrap();
        assert_eq!(super::of_field(pod, "spec"), Some("The desired state."));
    }
}
