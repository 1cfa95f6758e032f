//! Lays out apply's decision for each field, from what kubectl or the field manager has recorded.

mod owners;
mod three_way;

pub(crate) use owners::ownership;
pub use three_way::three_way;

use apimachinery::json::{Json, PathElem, append_path};
use protocol::explanation::merge::FieldName;

/// The number of fields that are listed.
const MAX_ROWS: usize = 200;
/// The number of characters of a value that are shown.
const MAX_VALUE: usize = 80;

/// The fields that identify an object, or that the server maintains. They are listed only if a patch has them.
const IMPLICIT: [&str; 11] = [
    "apiVersion",
    "kind",
    "metadata.name",
    "metadata.namespace",
    "metadata.uid",
    "metadata.resourceVersion",
    "metadata.generation",
    "metadata.creationTimestamp",
    "metadata.managedFields",
    "metadata.selfLink",
    "status",
];

fn root() -> FieldName {
    FieldName { keyed: String::new(), in_file: Some(String::new()) }
}

fn appended(path: &str, element: &PathElem) -> String {
    let mut path = path.to_owned();
    append_path(&mut path, element);
    path
}

/// Names the field `key` of a map.
fn member(map: &FieldName, key: &str, is_in_file: bool) -> FieldName {
    let element = PathElem::Key(key.to_owned());
    let in_file = map.in_file.as_ref().filter(|_| is_in_file).map(|path| appended(path, &element));
    FieldName { keyed: appended(&map.keyed, &element), in_file }
}

/// Names the item of a list that has the merge key `key`, and that the manifest has at `index`.
fn item(list: &FieldName, key: &str, index: Option<usize>) -> FieldName {
    let in_file =
        list.in_file.as_ref().zip(index).map(|(path, index)| appended(path, &PathElem::Index(index)));
    FieldName { keyed: format!("{}[{key}]", list.keyed), in_file }
}

/// Writes a value as a manifest would: a string is quoted only if it would be read as something else.
fn text(value: &Json) -> String {
    let is_plain = |text: &&str| {
        text.len() <= MAX_VALUE
            && !text.contains('\n')
            && apimachinery::yaml::to_json(text.as_bytes()).is_ok_and(|parsed| parsed == *value)
    };
    crate::diff::shorten(
        &value.as_str().filter(is_plain).map_or_else(|| value.to_text(), str::to_owned),
        MAX_VALUE,
    )
}
