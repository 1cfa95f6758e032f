//! Walks over two objects together, and writes what differs as lines of YAML.

use super::{MAX_LINE_CHARS, pairs, shorten};
use apimachinery::json::{Json, Map, PathElem, append_path};
use apimachinery::yaml;
use collect::CollectTree;
use inspect::elide;
use protocol::explanation::{Diff, DiffLine, LineKind};
use similar::DiffTag;
use similar::algorithms::{Capture, Replace, myers};
use std::collections::BTreeSet;
use std::ops::Range;

/// Beyond this many lines between its first change and its last, a text is shown as replaced: aligning is quadratic.
const MAX_ALIGNED: usize = 4000;

/// A value in the old object and in the new one; `None` where it is absent.
pub(super) type Sides<'a> = [Option<&'a Json>; 2];

/// Where a value is.
#[derive(Default)]
struct Place<'a> {
    path: String,
    /// Its field; `None` for a list item.
    key: Option<&'a str>,
    /// The column of its key or dash.
    indent: usize,
}

impl Place<'_> {
    fn child<'a>(&self, step: &'a PathElem, indent: usize) -> Place<'a> {
        let mut path = self.path.clone();
        append_path(&mut path, step);
        Place { path, key: if let PathElem::Key(key) = step { Some(key) } else { None }, indent }
    }

    /// Returns the YAML of a value at this place, without indentation.
    fn yaml(&self, value: Json) -> String {
        yaml::from_json(&match self.key {
            Some(key) => Json::Obj(Map::from([(key.to_owned(), value)])),
            None => Json::Arr(vec![value]),
        })
    }

    fn line(&self, kind: LineKind, text: &str) -> DiffLine {
        let text = format!("{:indent$}{text}", "", indent = self.indent.min(MAX_LINE_CHARS));
        DiffLine { kind, text: shorten(&text, MAX_LINE_CHARS), path: self.path.clone() }
    }
}

/// Reports whether a value is a scalar or is empty.
fn is_leaf(value: &Json) -> bool {
    value.as_obj().is_none_or(Map::is_empty) && value.as_arr().is_none_or(Vec::is_empty)
}

/// Returns the role of the line that opens a container.
fn kind_of(sides: Sides) -> LineKind {
    match sides {
        [None, _] => LineKind::Added,
        [_, None] => LineKind::Removed,
        _ => LineKind::Context,
    }
}

fn field<'a>(sides: Sides<'a>, key: &str) -> Sides<'a> {
    sides.map(|side| side?.get(key))
}

fn keys(sides: Sides<'_>) -> BTreeSet<&String> {
    sides.into_iter().flatten().filter_map(Json::as_obj).flat_map(Map::keys).collect_tree()
}

/// The state of a comparison.
#[derive(Default)]
struct Differ {
    diff: Diff,
    /// The number of lines that are written. Further ones are only counted.
    limit: usize,
    /// The paths of the leaves that differ.
    changed: BTreeSet<String>,
}

/// Returns at most `limit` lines of the difference between two objects, and the paths of the leaves that differ.
pub(super) fn compare(objects: Sides, limit: usize) -> (Diff, BTreeSet<String>) {
    let mut differ = Differ { limit, ..Differ::default() };
    differ.fields(&Place::default(), 0, objects, None);
    (differ.diff, differ.changed)
}

impl Differ {
    /// Appends the lines that `write` returns. Beyond the limit it is not called, and counts as one line.
    fn push(&mut self, write: impl FnOnce() -> Vec<DiffLine>) {
        if self.diff.lines.len() >= self.limit {
            self.diff.omitted += 1;
            return;
        }
        self.diff.lines.extend(write());
        self.diff.omitted += self.diff.lines.len().saturating_sub(self.limit);
        self.diff.lines.truncate(self.limit);
    }

    fn value(&mut self, at: &Place, sides: Sides) {
        let all = |test: fn(&Json) -> bool| sides.into_iter().flatten().all(test);
        if sides[0] == sides[1] {
        } else if all(is_leaf) {
            self.changed.insert(at.path.clone());
            self.push(|| leaf(at, sides));
        } else if all(|value| value.as_obj().is_some()) {
            let label = at.key.is_none().then(|| label(sides)).flatten();
            self.open(at, sides, label);
            self.fields(at, at.indent + 2, sides, label.map(|(key, _)| key));
        } else if all(|value| value.as_arr().is_some()) {
            self.open(at, sides, None);
            self.items(at, sides);
        } else {
            self.value(at, [sides[0], None]);
            self.value(at, [None, sides[1]]);
            // One side is a container, whose leaves count instead.
            self.changed.remove(&at.path);
        }
    }

    /// Writes the line that opens a container. That of a list item has its `label`.
    fn open(&mut self, at: &Place, sides: Sides, label: Option<(&str, &Json)>) {
        let kind = kind_of(sides);
        let step = label.map(|(key, _)| PathElem::Key(key.to_owned()));
        let inner = step.as_ref().map(|step| at.child(step, at.indent));
        self.changed.extend(inner.iter().filter(|_| kind != LineKind::Context).map(|at| at.path.clone()));
        self.push(|| {
            let text =
                at.yaml(Json::Obj(label.map(|(k, v)| (k.to_owned(), v.clone())).into_iter().collect_tree()));
            let text = text.strip_suffix(" {}\n").filter(|_| label.is_none()).unwrap_or(&text);
            // A dash alone would look like the sign of a removed line.
            let text = if text == "-" && kind == LineKind::Context { "- …" } else { text };
            text.lines().map(|line| inner.as_ref().unwrap_or(at).line(kind, line)).collect()
        });
    }

    /// Compares the fields of a map, other than `skipped`.
    fn fields(&mut self, at: &Place, indent: usize, sides: Sides, skipped: Option<&str>) {
        let mut keys: Vec<_> = keys(sides).into_iter().filter(|key| skipped != Some(key)).collect();
        if kind_of(sides) == LineKind::Context {
            // Only the first lines are shown at once. `phase: Running` says more than the start of a list, and a new
            // image more than the generation that it raises.
            keys.sort_by_key(|key| (!field(sides, key).into_iter().flatten().all(is_leaf), *key != "spec"));
        }
        for key in keys {
            self.value(&at.child(&PathElem::Key(key.clone()), indent), field(sides, key));
        }
    }

    fn items(&mut self, at: &Place, sides: Sides) {
        let [old, new] = sides.map(|side| side.and_then(Json::as_arr).map_or(&[][..], Vec::as_slice));
        let indent = at.indent + if at.key.is_none() { 2 } else { 0 };
        let mut last_change = None;
        for (number, (i, j)) in pairs::of(old, new).into_iter().enumerate() {
            let items = [i.map(|i| &old[i]), j.map(|j| &new[j])];
            if items[0] == items[1] {
                continue;
            }
            let step = PathElem::Index(j.or(i).unwrap_or_default());
            let item = at.child(&step, indent);
            // Without this line, an item that moved would seem to be replaced by itself.
            if last_change.replace(number).is_some_and(|last| last + 1 < number) {
                self.push(|| vec![item.line(LineKind::Context, "…")]);
            }
            self.value(&item, items);
        }
    }
}

/// Returns the field that is written beside a list item's dash: its identity, or else its first unchanged scalar.
fn label(sides: Sides<'_>) -> Option<(&str, &Json)> {
    let item = sides[0].or(sides[1])?;
    let identity = pairs::identity(item).map(|(key, _)| key);
    identity.into_iter().chain(keys(sides).into_iter().map(String::as_str)).find_map(|key| {
        let value = item.get(key).filter(|value| value.as_obj().is_none() && value.as_arr().is_none())?;
        sides.into_iter().flatten().all(|side| side.get(key) == Some(value)).then_some((key, value))
    })
}

/// Returns the lines of a leaf that changed. In a text, each change follows the unchanged line before it.
fn leaf(at: &Place, sides: Sides) -> Vec<DiffLine> {
    let texts = sides.map(|side| side.map(|value| at.yaml(value.clone())).unwrap_or_default());
    let [old, new] = [0, 1].map(|side| texts[side].lines().collect::<Vec<_>>());
    let (mut lines, mut end) = (Vec::new(), 0);
    for (removed, added) in edits(&old, &new) {
        let context = match &old[end..removed.start] {
            [key, _, _, .., last] if end == 0 => vec![*key, "  …", *last],
            [_, _, .., last] if end > 0 => vec!["  …", *last],
            all => all.to_vec(),
        };
        end = removed.end;
        lines.extend(context.iter().map(|line| at.line(LineKind::Context, line)));
        let (removed, added) = (&old[removed], &new[added]);
        for (kind, own, other) in [(LineKind::Removed, removed, added), (LineKind::Added, added, removed)] {
            let limit = MAX_LINE_CHARS.saturating_sub(at.indent);
            let others = other.iter().chain(std::iter::repeat(&""));
            lines.extend(
                own.iter()
                    .zip(others)
                    .map(|(line, other)| at.line(kind, &elide::common_start(line, other, limit))),
            );
        }
    }
    lines
}

/// Returns the ranges of old lines and the ranges of new lines that replace them.
pub fn edits(old: &[&str], new: &[&str]) -> Vec<(Range<usize>, Range<usize>)> {
    let start = old.iter().zip(new).take_while(|(a, b)| a == b).count();
    let same_end =
        old[start..].iter().rev().zip(new[start..].iter().rev()).take_while(|(a, b)| a == b).count();
    let (removed, added) = (start..old.len() - same_end, start..new.len() - same_end);
    if removed.len() + added.len() > MAX_ALIGNED {
        return vec![(removed, added)];
    }
    let mut hook = Replace::new(Capture::new());
    let Ok(()) = myers::diff(&mut hook, old, removed, new, added);
    let changes = hook.into_inner().into_ops().into_iter().filter(|op| op.tag() != DiffTag::Equal);
    changes.map(|op| (op.old_range(), op.new_range())).collect()
}
