//! Outlines the elements that are the evidence of a lesson step or an answer.
//!
//! A view marks them by setting `data-part` to the name of a [`Part`](protocol::lesson::Part) or an [`Item`]. One
//! outline surrounds all elements with a mark. A list with `data-part-rows="2"` stands for its first two children.

use protocol::lesson::{Evidence, EvidenceMark, Selection};
use trace::Phase;
use yew::prelude::*;

use crate::highlight::use_highlight;
use crate::host;
use crate::state::view::View;
use crate::state::view::lesson::Pick;

/// The element that shows a [`Selection`]. A variant without a value marks only the item that is selected.
pub enum Item<'a> {
    /// The summary of this phase.
    Phase(Phase),
    /// The heading of the write with this ID.
    Write(u64),
    /// The chart of the metric with this name.
    Metric(&'a str),
    Member,
    Key,
    Revision,
    Page,
}

impl Item<'_> {
    /// Returns the value of `data-part`.
    pub fn name(self) -> String {
        match self {
            Item::Phase(phase) => format!("phase-{}", phase.id()),
            Item::Write(id) => format!("write-{id}"),
            Item::Metric(name) => format!("metric-{name}"),
            Item::Member => "selected-member".into(),
            Item::Key => "selected-key".into(),
            Item::Revision => "selected-revision".into(),
            Item::Page => "selected-page".into(),
        }
    }
}

/// A field or bytes have no element of their own: their highlight is outlined, as whole lines if possible.
const HIGHLIGHTED: [&str; 5] = [
    ".main .byte-row.linked",
    ".main .yaml-diff .linked",
    ".main .blocks .hex-row:has(.highlighted)",
    ".main .yaml-line.linked",
    ".main .highlighted",
];

/// Returns the CSS selectors of the elements to outline. The first that matches any is used.
fn selectors(evidence: &Evidence) -> Vec<String> {
    let name = match (&evidence.mark, evidence.selections.last()) {
        (Some(EvidenceMark::Output { .. }), _) | (None, None) => return Vec::new(),
        (Some(EvidenceMark::Part(part)), _) => part.name().to_owned(),
        (None, Some(selection)) => match selection {
            Selection::Phase(phase) => Item::Phase(*phase).name(),
            Selection::Write(id) => Item::Write(*id).name(),
            Selection::Metric(name) => Item::Metric(name).name(),
            Selection::Member(_) => Item::Member.name(),
            Selection::Key(_) => Item::Key.name(),
            Selection::Revision { .. } => Item::Revision.name(),
            Selection::Page(_) => Item::Page.name(),
            Selection::Bytes { .. } | Selection::Field(_) => return HIGHLIGHTED.map(String::from).into(),
        },
    };
    vec![format!("[data-part='{name}']")]
}

/// Outlines the evidence until the learner selects something else. It scrolls there again when `shown` changes.
#[hook]
pub fn use_outline(evidence: Option<Evidence>, view: &View, shown: u32) {
    let highlight = use_highlight();
    let evidence = evidence.filter(|evidence| {
        let is_evidence =
            |pick: &Pick| matches!(pick, Pick::Item(item) if evidence.selections.contains(item));
        highlight.picked.is_none() && view.cluster.picked.as_deref().is_none_or(is_evidence)
    });
    use_effect_with((evidence, shown), |(evidence, _)| {
        match evidence.as_ref().map(|evidence| (evidence, &evidence.mark)) {
            Some((_, Some(EvidenceMark::Output { terminal, text }))) => host::outline_output(*terminal, text),
            Some((evidence, _)) => host::outline(selectors(evidence)),
            None => {}
        }
        || host::outline(Vec::new())
    });
}
