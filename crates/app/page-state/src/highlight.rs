//! The highlighted field, which every component that shows bytes, text or a tree marks. Fields are identified by path,
//! and styled by their slot.

use std::collections::BTreeMap;
use std::rc::Rc;

use protocol::lesson::Selection;
use protocol::query::{Field, Origin, Value};

use crate::{Ptr, inspected};

/// A field's colour and underline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Slot {
    /// From 1 to 8.
    pub hue: u8,
    /// From 1 to 4: solid, dashed, dotted or double.
    pub pattern: u8,
}

/// Returns slot `n`, from 1. The first twelve differ in hue or pattern.
pub fn slot(n: usize) -> Slot {
    let n = n.max(1) - 1;
    Slot { hue: (n % 8) as u8 + 1, pattern: ((n % 4 + n / 8) % 4) as u8 + 1 }
}

/// The number of distinct slots.
pub const SLOTS: usize = 12;
/// Later fields get no slot. Grouping them takes quadratic time, and YAML aliases give a small file many.
const MAX_LEAVES: usize = 1000;

/// The slot of each field that the user wrote, by path.
pub type Slots = BTreeMap<String, Slot>;

/// Assigns slots to the user's leaf fields in document order. If there are more than [`SLOTS`], the fields under one
/// ancestor share a slot, at the greatest depth at which the slots suffice.
pub fn assign_slots(fields: &[Field]) -> Slots {
    let leaves: Vec<&str> = fields
        .iter()
        .filter(|f| f.leaf && f.origin == Origin::User)
        .map(|f| f.path.as_str())
        .take(MAX_LEAVES)
        .collect();
    let mut depth = leaves.iter().map(|path| parts(path)).max().unwrap_or(0);
    loop {
        let mut groups: Vec<&str> = Vec::new();
        for path in &leaves {
            let group = ancestor(path, depth);
            if !groups.contains(&group) {
                groups.push(group);
            }
        }
        if groups.len() <= SLOTS || depth <= 1 {
            let number = |path: &str| groups.iter().position(|g| *g == ancestor(path, depth)).unwrap_or(0);
            return leaves
                .iter()
                .map(|path| (path.to_string(), slot(number(path).min(SLOTS - 1) + 1)))
                .collect();
        }
        depth -= 1;
    }
}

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

fn parts(path: &str) -> usize {
    ends(path).len()
}

/// Returns the first `depth` parts of a path.
fn ancestor(path: &str, depth: usize) -> &str {
    match ends(path).get(depth.max(1) - 1) {
        Some(&end) => &path[..end],
        None => path,
    }
}

/// The paths of the highlighted fields.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Highlight {
    /// The field under the pointer or the cursor.
    pub hover: Option<Rc<str>>,
    /// The field that stays highlighted.
    pub pinned: Option<Rc<str>>,
    /// The field that is followed without either: see [`inspected::followed`]. No action sets it.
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
}

/// A change to the [`Highlight`].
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
    /// Another cluster has started.
    NewCluster,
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
                let Some(kind) = inspected::field(&value, "kind") else { return self };
                let same_kind = self.kind.as_deref().is_none_or(|known| known == kind);
                let applies =
                    |path: &Rc<str>| same_kind || value.fields.iter().any(|f| related(path, &f.path));
                Highlight {
                    pinned: self.pinned.clone().filter(applies),
                    kind: Some(kind.into()),
                    ..(*self).clone()
                }
            }
            HighlightAction::NewCluster => Highlight::default(),
        };
        if next == *self { self } else { next.into() }
    }
}

/// What a component needs to draw fields.
#[derive(Clone, PartialEq)]
pub struct FieldHighlight {
    /// Which field is highlighted.
    pub state: Highlight,
    /// The style of each field.
    pub slots: Ptr<Slots>,
}

impl FieldHighlight {
    /// Whether a field is the highlighted one, or part of it.
    pub fn is(&self, path: &str) -> bool {
        self.state.active().is_some_and(|active| related(active, path))
    }

    /// Narrows the highlight to these fields, so that their component does not render when another is highlighted.
    pub fn among<'a>(&self, mut paths: impl Iterator<Item = &'a str>) -> FieldHighlight {
        let state = if paths.any(|path| self.is(path)) { self.state.clone() } else { Highlight::default() };
        FieldHighlight { state, slots: self.slots.clone() }
    }

    /// Drops the default, for a component that shows another object than the followed one.
    pub fn only_chosen(mut self) -> FieldHighlight {
        self.state.default = None;
        self
    }

    /// Returns a field's hue and pattern, or zeros if it has no slot.
    pub fn style(&self, path: &str) -> (u8, u8) {
        let as_stored = || self.slots.get(&format!("data{}", path.strip_prefix("stringData")?));
        self.slots.get(path).or_else(as_stored).map_or((0, 0), |s| (s.hue, s.pattern))
    }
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

    #[test]
    fn twelve_slots_differ_and_one_hue_never_shares_a_pattern() {
        let all: Vec<Slot> = (1..=SLOTS).map(slot).collect();
        for (i, a) in all.iter().enumerate() {
            for b in &all[i + 1..] {
                assert_ne!(a, b);
            }
        }
        assert_eq!(slot(7), Slot { hue: 7, pattern: 3 });
        assert_eq!(slot(9), Slot { hue: 1, pattern: 2 });
        assert_eq!(slot(12), Slot { hue: 4, pattern: 1 });
    }

    fn leaf(path: String) -> Field {
        Field { path, leaf: true, origin: Origin::User, ..Field::default() }
    }

    #[test]
    fn a_pin_ends_with_its_cluster_or_at_a_kind_without_the_field() {
        let inspect = |kind: &str, path: &str| {
            let fields = vec![Field { value: kind.into(), ..leaf("kind".into()) }, leaf(path.into())];
            HighlightAction::Inspect(Ptr::new(Value { fields, ..Value::default() }))
        };
        let secret = Rc::new(Highlight::default()).reduce(inspect("Secret", "data.password"));
        let stays = |action| {
            secret.clone().reduce(HighlightAction::Pin(Some("data".into()))).reduce(action).pinned.is_some()
        };
        assert!(stays(inspect("Secret", "type")) && stays(inspect("ConfigMap", "data.color")));
        assert!(!stays(inspect("Pod", "spec")) && !stays(HighlightAction::NewCluster));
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
    fn leaves_get_slots_in_document_order() {
        let fields =
            [leaf("kind".into()), leaf("metadata.name".into()), leaf("spec.containers[0].image".into())];
        let slots = assign_slots(&fields);
        assert_eq!(slots["kind"], slot(1));
        assert_eq!(slots["spec.containers[0].image"], slot(3));
    }

    #[test]
    fn only_the_first_thousand_leaves_get_a_slot() {
        let slots = assign_slots(&Vec::from_iter((0..2000).map(|n| leaf(format!("k{n}")))));
        assert_eq!((slots.len(), slots["k999"]), (1000, slot(12)));
    }

    #[test]
    fn more_than_twelve_share_by_their_ancestors() {
        let fields: Vec<Field> = (0..20)
            .flat_map(|i| ["name", "image"].map(|f| leaf(format!("spec.containers[{i}].{f}"))))
            .chain([leaf("kind".into())])
            .collect();
        let slots = assign_slots(&fields);
        assert_eq!(slots.len(), 41);
        // Twenty containers exceed the slots, so their list gets one.
        assert_eq!(slots["spec.containers[0].name"], slots["spec.containers[19].image"]);
        assert_ne!(slots["spec.containers[0].name"], slots["kind"]);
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
        assert_eq!(parts("metadata.annotations[kubectl.kubernetes.io/x]"), 3);
        assert_eq!(parent("spec.containers[0].image"), Some("spec.containers[0]"));
        assert_eq!(parent("spec"), None);
        assert_eq!(ancestor("metadata.annotations[a.b]", 2), "metadata.annotations");
    }
}
