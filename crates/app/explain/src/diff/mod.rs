//! Compares two objects as lines of YAML.
//!
//! Maps are compared by key and lists by item, so a diff agrees with the count of changed fields.

mod differ;
mod excerpt;
mod pairs;

pub use differ::edits;
pub(crate) use excerpt::excerpt;

use apimachinery::json::Json;
use inspect::provenance::LAST_APPLIED;
use protocol::explanation::{Diff, DiffLine, LineKind};
use std::collections::BTreeSet;

pub(crate) const MAX_LINES: usize = 200;
pub(crate) const MAX_LINE_CHARS: usize = 120;

/// The fields that are shown as one line, with that line's text.
const FOLDED: [(&str, &str); 2] = [
    ("metadata.managedFields", "metadata.managedFields"),
    (LAST_APPLIED, "kubectl.kubernetes.io/last-applied-configuration"),
];

/// Cuts a text to `max` characters, and marks the cut.
pub(crate) fn shorten(text: &str, max: usize) -> String {
    match text.char_indices().nth(max) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// Returns an object without the folded fields, and without its resourceVersion, which is not stored.
fn without_folded(object: &Json) -> Json {
    let mut object = object.clone();
    for path in FOLDED.map(|(path, _)| path).into_iter().chain(["metadata.resourceVersion"]) {
        object.remove_at(path);
    }
    if object.at("metadata.annotations").and_then(Json::as_obj).is_some_and(|map| map.is_empty()) {
        object.remove_at("metadata.annotations");
    }
    object
}

/// Returns the paths of the fields that differ. kubectl's annotation counts only if nothing else does.
pub(crate) fn changed_fields(old: &Json, new: &Json) -> BTreeSet<String> {
    let annotation = (old.at(LAST_APPLIED) != new.at(LAST_APPLIED)).then(|| "metadata.annotations".into());
    let (_, changed) = differ::compare([Some(&without_folded(old)), Some(&without_folded(new))], 0);
    Some(changed).filter(|all| !all.is_empty()).unwrap_or(annotation.into_iter().collect())
}

/// Returns all lines of an object that was created or deleted.
pub(crate) fn whole(object: &Json, kind: LineKind) -> Diff {
    let object = Some(&without_folded(object));
    differ::compare(if kind == LineKind::Added { [None, object] } else { [object, None] }, MAX_LINES).0
}

/// Returns the difference between two objects, and the paths of the changed fields other than the folded ones.
pub fn between(old: &Json, new: &Json) -> (Diff, BTreeSet<String>) {
    let folded = FOLDED.into_iter().filter(|(path, _)| old.at(path) != new.at(path));
    let folded: Vec<_> = folded
        .map(|(path, text)| DiffLine { kind: LineKind::Folded, text: text.into(), path: path.into() })
        .collect();
    let (mut diff, changed) =
        differ::compare([Some(&without_folded(old)), Some(&without_folded(new))], MAX_LINES);
    diff.lines.extend(folded);
    (diff, changed)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn json(text: &str) -> Json {
        Json::parse(text.as_bytes()).unwrap()
    }

    fn text(diff: &Diff) -> Vec<String> {
        let mark = |kind| match kind {
            LineKind::Context => ' ',
            LineKind::Added => '+',
            LineKind::Removed => '-',
            LineKind::Folded => '~',
            LineKind::Invalid => 'x',
        };
        diff.lines.iter().map(|line| format!("{}{}", mark(line.kind), line.text)).collect()
    }

    #[test]
    fn a_long_value_is_cut_around_its_first_difference() {
        let [old, new] =
            ["old", "new"].map(|end| json(&format!(r#"{{"release":"{}{end}"}}"#, "x".repeat(500))));
        assert_eq!(
            text(&between(&old, &new).0),
            ["-release: xxxxxxx…xxxxxxxxold", "+release: xxxxxxx…xxxxxxxxnew"]
        );
    }

    #[test]
    fn a_change_is_shown_below_the_fields_that_contain_it() {
        let old = json(r#"{"a":1,"spec":{"list":[{"image":"x","name":"n"}],"z":1},"status":{}}"#);
        let new = json(
            r#"{"a":1,"metadata":{"managedFields":[1]},"spec":{"list":[{"image":"x","name":"m"}]},"status":{"p":2}}"#,
        );
        let (diff, changed) =
            between(&json(r#"{"metadata":{}}"#), &json(r#"{"metadata":{"managedFields":[1]}}"#));
        assert_eq!((text(&diff), changed.len()), (vec!["~metadata.managedFields".to_owned()], 0));
        let (diff, changed) = between(&old, &new);
        let expected = [
            "+metadata: {}",
            " spec:",
            "-  z: 1",
            "   list:",
            "-  - name: \"n\"",
            "-    image: x",
            "+  - name: m",
            "+    image: x",
            " status:",
            "+  p: 2",
            "~metadata.managedFields",
        ];
        assert_eq!(text(&diff), expected);
        let paths = ["metadata", "spec.list[0].image", "spec.list[0].name", "spec.z", "status.p"];
        assert_eq!(Vec::from_iter(changed), paths);
    }

    fn compare(old: &str, new: &str) -> Vec<String> {
        let [old, new] = [old, new].map(|text| apimachinery::yaml::to_json(text.as_bytes()).unwrap());
        text(&between(&old, &new).0)
    }

    #[test]
    fn a_condition_is_compared_with_the_one_of_its_type() {
        let old = "{conditions: [{type: Scheduled, status: a}, {type: Ready, status: b}], phase: Pending}";
        let new = "{conditions: [{type: Init, status: c}, {type: Scheduled, status: a}, {type: Ready, status: d}], \
            phase: Running}";
        let expected = [
            "-phase: Pending",
            "+phase: Running",
            " conditions:",
            "+- type: Init",
            "+  status: c",
            " …",
            " - type: Ready",
            "-  status: b",
            "+  status: d",
        ];
        assert_eq!(compare(old, new), expected);
    }

    #[test]
    fn items_without_a_name_are_compared_by_value_and_then_by_position() {
        assert_eq!(compare("l: [a, b, c]", "l: [b, c]"), [" l:", "-- a"]);
        assert_eq!(compare("l: [a, b]", "l: [b, a]"), [" l:", "-- a", " …", "+- a"]);
        assert_eq!(
            compare("l: [{k: 1, v: 2}]", "l: [{k: 1, v: 3}]"),
            [" l:", " - k: 1", "-  v: 2", "+  v: 3"]
        );
        assert_eq!(compare("l: [{v: 2}]", "l: [{v: 3}]"), [" l:", " - …", "-  v: 2", "+  v: 3"]);
        assert_eq!(compare("l: [[1]]", "l: [[1, 2]]"), [" l:", " - …", "+  - 2"]);
        assert_eq!(compare("l: [{v: 1}, {v: 2}]", "l: [{v: 3}]"), [" l:", "-- v: 1", "-- v: 2", "+- v: 3"]);
        assert_eq!(compare("l: a", "l: [a]"), ["-l: a", "+l:", "+- a"]);
    }

    #[test]
    fn only_the_changed_lines_of_a_text_are_shown() {
        assert_eq!(compare(r#"t: "a\nb\nc""#, r#"t: "a\nx\nc""#), [" t: |-", "   a", "-  b", "+  x"]);
        let swapped = compare(r#"t: "yes\nbob\n1\n2\nno\nann""#, r#"t: "yes\nann\n1\n2\nno\nbob""#);
        assert_eq!(swapped, [" t: |-", "   yes", "-  bob", "+  ann", "   …", "   no", "-  ann", "+  bob"]);
    }

    #[test]
    fn lines_beyond_the_limit_are_counted() {
        let diff = whole(&json(&format!(r#"{{"l":{:?}}}"#, [0; 999])), LineKind::Added);
        assert_eq!((diff.lines.len(), diff.omitted), (MAX_LINES, 1000 - MAX_LINES));
    }

    #[test]
    fn a_change_at_the_end_of_a_long_value_counts() {
        let object = |end: &str| json(&format!(r#"{{"data":"{}{end}"}}"#, "x".repeat(500)));
        assert_eq!(between(&object("a"), &object("b")).1.len(), 1);
    }

    #[test]
    fn an_excerpt_marks_a_field_or_what_should_contain_it() {
        let object = json(r#"{"spec":{"containers":[{"name":"a"}],"other":1,"replicas":-1}}"#);
        let diff = excerpt(&object, &["spec.replicas", "spec.containers[0].image"]);
        assert_eq!(text(&diff), [" spec:", "   containers:", "x  - name: a", "x  replicas: -1"]);
    }
}
