//! Compares two objects as lines of YAML.
//!
//! Lines are matched by their field's path and their text, so a diff agrees with the count of changed fields, and
//! takes linear time for any pair of objects.

use apimachinery::json::Json;
use apimachinery::yaml;
use inspect::provenance::{LAST_APPLIED, leaves};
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

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Line {
    /// The outermost field that starts on the line. A list item starts together with its first field.
    outer: String,
    /// The innermost one, or the one that the line continues.
    path: String,
    text: String,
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

/// Removes the fields that two objects share, which most of the work would go to. Lists stay whole, to keep their
/// indexes, and no map is emptied, which would change its line.
fn remove_equal(old: &mut Json, new: &mut Json) {
    let (Some(old), Some(new)) = (old.as_obj_mut(), new.as_obj_mut()) else { return };
    let mut spare = old.len().min(new.len()).saturating_sub(1);
    old.retain(|key, before| {
        let Some(after) = new.get_mut(key) else { return true };
        if before != after || spare == 0 {
            remove_equal(before, after);
            return true;
        }
        spare -= 1;
        new.remove(key);
        false
    });
}

fn lines(object: &Json) -> Vec<Line> {
    let text = yaml::from_json(object);
    let positions = yaml::positions(text.as_bytes()).unwrap_or_default();
    let mut starts = positions.into_iter().filter(|position| !position.path.is_empty()).peekable();
    let mut path = String::new();
    let line = |(text, number): (&str, u32)| {
        let mut outer = None;
        while let Some(position) = starts.next_if(|position| position.line <= number) {
            path = position.path;
            outer.get_or_insert_with(|| path.clone());
        }
        Line { outer: outer.unwrap_or_else(|| path.clone()), path: path.clone(), text: text.to_owned() }
    };
    text.lines().zip(1..).map(line).collect()
}

/// Reports whether the field `inner` is inside the field `outer`.
fn contains(outer: &str, inner: &str) -> bool {
    inner.strip_prefix(outer).is_some_and(|rest| rest.starts_with(['.', '[']))
}

/// Keeps the marked lines, and the context lines of the fields that contain them.
fn with_context(all: impl IntoIterator<Item = (LineKind, Line)>, folded: Vec<DiffLine>) -> Diff {
    let (mut out, mut ancestors) = (Vec::new(), Vec::<Line>::new());
    let convert =
        |kind, line: Line| DiffLine { kind, text: shorten(&line.text, MAX_LINE_CHARS), path: line.path };
    for (kind, line) in all {
        ancestors.retain(|ancestor| contains(&ancestor.outer, &line.path) || ancestor.path == line.path);
        if kind != LineKind::Context {
            out.extend(ancestors.drain(..).map(|ancestor| convert(LineKind::Context, ancestor)));
            out.push(convert(kind, line));
        } else if ancestors.last().is_none_or(|ancestor| ancestor.path != line.path) {
            ancestors.push(line);
        }
    }
    let omitted = out.len().saturating_sub(MAX_LINES);
    out.truncate(MAX_LINES);
    out.extend(folded);
    Diff { lines: out, omitted }
}

/// Returns the paths of the leaves that differ. An empty object that has gained fields is not itself a change.
fn changed_leaves(old: &Json, new: &Json) -> BTreeSet<String> {
    let texts = (old.to_vec(), new.to_vec());
    let (before, after) = (leaves(&texts.0), leaves(&texts.1));
    let differs = |path: &&String| match (before.get(*path), after.get(*path)) {
        (Some(a), Some(b)) => a != b,
        (None, _) => old.at(path).is_none(),
        (_, None) => new.at(path).is_none(),
    };
    before.keys().chain(after.keys()).filter(differs).cloned().collect()
}

/// Returns the paths of the fields that differ. kubectl's annotation counts only if nothing else does.
pub(crate) fn changed_fields(old: &Json, new: &Json) -> BTreeSet<String> {
    let annotation = (old.at(LAST_APPLIED) != new.at(LAST_APPLIED)).then(|| "metadata.annotations".into());
    let (mut old, mut new) = (without_folded(old), without_folded(new));
    remove_equal(&mut old, &mut new);
    Some(changed_leaves(&old, &new)).filter(|all| !all.is_empty()).unwrap_or(annotation.into_iter().collect())
}

/// Returns all lines of an object that was created or deleted.
pub(crate) fn whole(object: &Json, kind: LineKind) -> Diff {
    with_context(lines(&without_folded(object)).into_iter().map(|line| (kind, line)), Vec::new())
}

/// Returns the difference between two objects, and the paths of the changed fields other than the folded ones.
pub(crate) fn between(old: &Json, new: &Json) -> (Diff, BTreeSet<String>) {
    let folded = FOLDED.into_iter().filter(|(path, _)| old.at(path) != new.at(path));
    let folded: Vec<_> = folded
        .map(|(path, text)| DiffLine { kind: LineKind::Folded, text: text.into(), path: path.into() })
        .collect();
    let (mut old, mut new) = (without_folded(old), without_folded(new));
    remove_equal(&mut old, &mut new);
    let changed = changed_leaves(&old, &new);
    if changed.is_empty() {
        return (Diff { lines: folded, omitted: 0 }, changed);
    }
    let (before, after) = (lines(&old), lines(&new));
    let (in_old, in_new): (BTreeSet<_>, BTreeSet<_>) = (before.iter().collect(), after.iter().collect());
    // `status: {}` becomes `status:` when it gains a field.
    let is_container =
        |line: &Line, other: &Json| !changed.contains(&line.path) && other.at(&line.path).is_some();
    let mut merged = Vec::new();
    let mut removed = before.iter().peekable();
    let mut take_removed = |merged: &mut Vec<_>, common: bool| {
        while let Some(line) = removed.next_if(|line| !in_new.contains(line)) {
            merged.extend((!is_container(line, &new)).then(|| (LineKind::Removed, line.clone())));
        }
        removed.next_if(|_| common);
    };
    for line in &after {
        let common = in_old.contains(line);
        let container = !common && is_container(line, &old);
        if container {
            merged.push((LineKind::Context, line.clone()));
        }
        take_removed(&mut merged, common);
        if !container {
            merged.push((if common { LineKind::Context } else { LineKind::Added }, line.clone()));
        }
    }
    take_removed(&mut merged, false);
    (with_context(merged, folded), changed)
}

/// Returns the lines of an object's invalid fields. A field that is missing marks the one that should contain it.
pub(crate) fn excerpt(object: &Json, fields: &[&str]) -> Diff {
    let all = lines(&without_folded(object));
    let nearest = |field: &&str| {
        let related = |(_, line): &(usize, &Line)| {
            line.path == *field || line.outer == *field || contains(&line.outer, field)
        };
        all.iter()
            .enumerate()
            .filter(related)
            .min_by_key(|(_, line)| usize::MAX - line.outer.len())
            .map(|(i, _)| i)
    };
    let marked: BTreeSet<_> = fields.iter().filter_map(nearest).collect();
    let kind = |i| if marked.contains(&i) { LineKind::Invalid } else { LineKind::Context };
    with_context(all.iter().cloned().enumerate().map(|(i, line)| (kind(i), line)), Vec::new())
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
            "   list:",
            "   - image: x",
            "-    name: \"n\"",
            "-  z: 1",
            "+    name: m",
            " status:",
            "+  p: 2",
            "~metadata.managedFields",
        ];
        assert_eq!(text(&diff), expected);
        assert_eq!(Vec::from_iter(changed), ["metadata", "spec.list[0].name", "spec.z", "status.p"]);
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
