//! Shows the invalid fields of an object as lines of YAML.

use super::{MAX_LINE_CHARS, MAX_LINES, shorten, without_folded};
use apimachinery::json::Json;
use apimachinery::yaml;
use collect::CollectTree;
use protocol::explanation::{Diff, DiffLine, LineKind};
use std::collections::BTreeSet;

struct Line {
    /// The outermost field that starts on the line. A list item starts together with its first field.
    outer: String,
    /// The innermost one, or the one that the line continues.
    path: String,
    text: String,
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
fn with_context(all: impl IntoIterator<Item = (LineKind, Line)>) -> Diff {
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
    Diff { lines: out, omitted }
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
    let marked: BTreeSet<_> = fields.iter().filter_map(nearest).collect_tree();
    let kind = |i| if marked.contains(&i) { LineKind::Invalid } else { LineKind::Context };
    with_context(all.into_iter().enumerate().map(|(i, line)| (kind(i), line)))
}
