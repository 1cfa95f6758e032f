//! The one field whose value has the mark, in every component that shows bytes, text or a tree. Fields are identified
//! by path.

use std::rc::Rc;

use protocol::lesson::Selection;
use protocol::query::Value;

use crate::ptr::Ptr;

/// Returns the offsets at which a path's parts end: `spec.containers[0].image` has four. Quoted keys in brackets are
/// one part.
fn ends(path: &str) -> Vec<usize> {
    let mut ends = Vec::new();
    let mut inside = false;
    for (i, c) in path.char_indices() {
        match c {
            '[' if !inside => {
                if i > 0 {
                    ends.push(i);
                }
                inside = true;
            }
            ']' => inside = false,
            '.' if !inside => ends.push(i),
            _ => {}
        }
    }
    ends.push(path.len());
    ends
}

/// The paths of the highlighted fields.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Highlight {
    /// The field under the pointer or the cursor.
    pub hover: Option<Rc<str>>,
    /// The field that stays highlighted.
    pub pinned: Option<Rc<str>>,
    /// The field that is followed without either: see [`crate::inspected::followed`]. No action sets it.
    pub default: Option<Rc<str>>,
    /// The offsets that a lesson has highlighted in a decrypted value, inclusive.
    pub bytes: Option<(u32, u32)>,
    /// The field that the user selected last, since a lesson last highlighted something.
    pub picked: Option<Ptr<Rc<str>>>,
    /// The kind of the object that was inspected last.
    kind: Option<Rc<str>>,
}

impl Highlight {
    /// Returns the field that has the mark: the [chosen](Self::chosen) one, or else the default.
    pub fn active(&self) -> Option<&Rc<str>> {
        self.chosen().or(self.default.as_ref().filter(|_| self.bytes.is_none()))
    }

    /// Returns the field that the user points at, or else has pinned.
    pub fn chosen(&self) -> Option<&Rc<str>> {
        self.hover.as_ref().or(self.pinned.as_ref())
    }

    /// Returns the field that panes scroll to. They stay at a pinned one while the pointer moves.
    pub fn scroll_target(&self) -> Option<&Rc<str>> {
        self.pinned.as_ref().or(self.hover.as_ref())
    }

    /// Whether a field is the one that has the mark, or part of it.
    pub fn is(&self, path: &str) -> bool {
        self.active().is_some_and(|active| related(active, path))
    }

    /// Narrows the highlight to these fields, so that their component does not render when another is highlighted.
    pub fn among<'a>(&self, mut paths: impl Iterator<Item = &'a str>) -> Highlight {
        if paths.any(|path| self.is(path)) { self.clone() } else { Highlight::default() }
    }

    /// Keeps only the field under the pointer, for a component whose values are not the followed object's.
    pub fn only_pointer(self) -> Highlight {
        Highlight { default: None, pinned: None, ..self }
    }
}

/// A change to the [`Highlight`].
#[derive(Clone)]
pub enum HighlightAction {
    /// The pointer or the cursor has entered or left a field.
    Hover(Option<Rc<str>>),
    /// Pins a field, or unpins it if it is pinned.
    Toggle(Rc<str>),
    /// Pins a field, or unpins.
    Pin(Option<Rc<str>>),
    /// Highlights the fields and bytes among these, and nothing else, for a lesson.
    Lesson(Vec<Selection>),
    /// This value is shown. If it is of another kind than the last and lacks the pinned field, that is unpinned.
    Inspect(Ptr<Value>),
}

impl Highlight {
    /// Returns the state after an action, which is the same `Rc` if nothing has changed.
    pub fn reduce(self: Rc<Self>, action: HighlightAction) -> Rc<Self> {
        let pin = |pinned, picked: Option<Rc<str>>| {
            let picked = picked.map(Ptr::new).or(self.picked.clone());
            Highlight { hover: None, pinned, bytes: None, picked, ..(*self).clone() }
        };
        let next = match action {
            HighlightAction::Hover(hover) => Highlight { hover, ..(*self).clone() },
            HighlightAction::Toggle(path) => {
                pin(Some(path.clone()).filter(|path| self.pinned.as_ref() != Some(path)), Some(path))
            }
            HighlightAction::Pin(pinned) => pin(pinned.clone(), pinned),
            HighlightAction::Lesson(selections) => {
                let mut next = Highlight::default();
                for selection in selections {
                    match selection {
                        Selection::Field(path) => next.pinned = Some(path.into()),
                        Selection::Bytes { from, to } => next.bytes = Some((from, to)),
                        _ => {}
                    }
                }
                next
            }
            HighlightAction::Inspect(value) => {
                let Some(kind) = field(&value, "kind") else { return self };
                let same_kind = self.kind.as_deref().is_none_or(|known| known == kind);
                let applies =
                    |path: &Rc<str>| same_kind || value.fields.iter().any(|f| related(path, &f.path));
                Highlight {
                    pinned: self.pinned.clone().filter(applies),
                    kind: Some(kind.into()),
                    ..(*self).clone()
                }
            }
        };
        if next == *self { self } else { next.into() }
    }
}

/// Returns the value of a field, without quotes.
pub fn field<'a>(value: &'a Value, path: &str) -> Option<&'a str> {
    value.fields.iter().find(|field| field.path == path).map(|field| field.value.trim_matches('"'))
}

/// Returns the path of the field that contains this one.
pub fn parent(path: &str) -> Option<&str> {
    ends(path).iter().rev().nth(1).map(|end| &path[..*end])
}

/// Whether `path` is the field `active`, or part of it. A Secret's `stringData` is stored as its `data`.
pub fn related(active: &str, path: &str) -> bool {
    let in_data = |path| str::strip_prefix(path, "stringData").or(str::strip_prefix(path, "data"));
    let (active, path) = in_data(active).zip(in_data(path)).unwrap_or((active, path));
    path.strip_prefix(active).is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::query::Field;

    fn leaf(path: String) -> Field {
        Field { path, leaf: true, ..Field::default() }
    }

    #[test]
    fn a_pin_ends_at_a_kind_without_the_field() {
        let inspect = |kind: &str, path: &str| {
            let fields = vec![Field { value: kind.into(), ..leaf("kind".into()) }, leaf(path.into())];
            HighlightAction::Inspect(Ptr::new(Value { fields, ..Value::default() }))
        };
        let secret = Rc::new(Highlight::default()).reduce(inspect("Secret", "data.password"));
        let stays = |action| {
            secret.clone().reduce(HighlightAction::Pin(Some("data".into()))).reduce(action).pinned.is_some()
        };
        assert!(stays(inspect("Secret", "type")) && stays(inspect("ConfigMap", "data.color")));
        assert!(!stays(inspect("Pod", "spec")));
    }

    #[test]
    fn the_mark_is_on_the_pointer_or_else_the_pin_or_else_the_default() {
        let mut state = Rc::new(Highlight { default: Some("default".into()), ..Highlight::default() });
        assert_eq!(state.chosen(), None);
        for (action, active) in [
            (HighlightAction::Pin(Some("pinned".into())), "pinned"),
            (HighlightAction::Hover(Some("pointer".into())), "pointer"),
            (HighlightAction::Hover(None), "pinned"),
            (HighlightAction::Pin(None), "default"),
        ] {
            state = state.reduce(action);
            assert_eq!(state.active().map(|path| &**path), Some(active));
        }
    }

    #[test]
    fn a_parent_highlights_its_parts() {
        assert!(related("spec.containers[0]", "spec.containers[0].image"));
        assert!(related("spec", "spec"));
        assert!(
            related("stringData.a", "data.a")
                && related("data", "stringData.a")
                && !related("data", "database")
        );
        assert!(!related("spec.containers[0]", "spec.containers[01]"));
        assert!(!related("metadata.name", "metadata.namespace"));
    }

    #[test]
    fn a_dot_inside_brackets_is_not_a_separator() {
        assert_eq!(parent("spec.containers[0].image"), Some("spec.containers[0]"));
        assert_eq!(parent("spec"), None);
        assert_eq!(parent("metadata.annotations[a.b]"), Some("metadata.annotations"));
    }
}
