//! Turns what a script opens and selects, one thing after the other, into the complete figure of each slide.

use protocol::ViewKind;
use protocol::lesson::{Selection, ViewSelection, ViewTab};
use protocol::slides::Figure;

/// The figure that is on screen, and what an earlier one passes on.
#[derive(Default)]
pub struct Figures {
    pub current: Figure,
    /// Overview as it was left. Its simple picture stays until a script names another, or a phase.
    overview: ViewSelection,
    /// Whether the step has opened a view. Only then does the next one add to it.
    has_opened: bool,
}

/// Reports whether a view is about the selected key, which these views share.
fn shows_key(kind: ViewKind) -> bool {
    matches!(kind, ViewKind::Keys | ViewKind::Bytes | ViewKind::Encryption)
}

impl Figures {
    /// Keeps the view for a new step, with nothing selected.
    pub fn begin_step(&mut self) {
        self.has_opened = false;
        self.unselect();
        (self.current.view.phase, self.current.view.stage) = (None, None);
    }

    /// Takes away the selections and the mark.
    pub fn unselect(&mut self) {
        (self.current.selections, self.current.part) = (Vec::new(), None);
    }

    /// Opens a view. What it leaves unsaid stays as the step had it.
    pub fn open(&mut self, new: &ViewSelection) {
        let (old, was) = (std::mem::take(&mut self.current.view), self.current.kind);
        let kind = new.view.unwrap_or(was);
        if was == ViewKind::Overview {
            self.overview = ViewSelection { phase: None, stage: None, ..old.clone() };
        }
        let names_position = new.phase.is_some() || new.stage.is_some();
        let kept = match kind {
            ViewKind::Overview if names_position || new.tab.is_some() => ViewSelection::default(),
            _ if kind == was && (self.has_opened || new.view.is_none()) => old,
            ViewKind::Overview => self.overview.clone(),
            _ if self.has_opened && shows_key(kind) && shows_key(was) => {
                ViewSelection { key: old.key, revision: old.revision, ..ViewSelection::default() }
            }
            _ => ViewSelection::default(),
        };
        let either = |new: &String, kept: String| if new.is_empty() { kept } else { new.clone() };
        let view = ViewSelection {
            view: Some(kind),
            revision: new.revision.or(kept.revision.filter(|_| new.key.is_empty())),
            key: either(&new.key, kept.key),
            field: either(&new.field, kept.field),
            cache: either(&new.cache, kept.cache),
            phase: if names_position { new.phase } else { kept.phase },
            stage: if names_position { new.stage } else { kept.stage },
            tab: new.tab.or(kept.tab),
            server: new.server.or(kept.server),
            sizing: new.sizing.or(kept.sizing),
            // A slide shows a file as a snippet.
            open: String::new(),
            line: None,
        };
        (self.current, self.has_opened) = (Figure { kind, view, ..Figure::default() }, true);
    }

    /// Selects items in the view. A phase and a key stay when the selections are taken away.
    pub fn select(&mut self, selections: &[Selection]) {
        let view = &mut self.current.view;
        for selection in selections {
            match selection {
                Selection::Phase(_) if matches!(view.tab, Some(ViewTab::Overview(_))) => {
                    *view = ViewSelection { view: view.view, server: view.server, ..ViewSelection::default() }
                }
                Selection::Key(key) | Selection::Revision { key, .. } => {
                    (view.key, view.revision) = (key.clone(), None)
                }
                // One value has the mark.
                Selection::Field(_) | Selection::Bytes { .. } if self.current.kind != ViewKind::Overview => {
                    view.field.clear()
                }
                _ => {}
            }
        }
        self.current.selections = selections.to_vec();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::lesson::OverviewTab;
    use trace::Phase;

    fn view(kind: ViewKind, key: &str) -> ViewSelection {
        ViewSelection { view: Some(kind), key: key.into(), ..ViewSelection::default() }
    }

    #[test]
    fn a_key_stays_within_its_step() {
        let mut figures = Figures::default();
        figures.open(&view(ViewKind::Keys, "/a"));
        figures.open(&view(ViewKind::Bytes, ""));
        assert_eq!(figures.current.view, view(ViewKind::Bytes, "/a"));
        figures.begin_step();
        figures.open(&view(ViewKind::Bytes, ""));
        assert_eq!(figures.current.view, view(ViewKind::Bytes, ""));
    }

    #[test]
    fn a_selected_field_takes_the_mark_from_that_of_the_view() {
        let mut figures = Figures::default();
        figures.open(&ViewSelection { field: "metadata.name".into(), ..view(ViewKind::Bytes, "/a") });
        figures.select(&[Selection::Field("metadata.namespace".into())]);
        assert_eq!(figures.current.view, view(ViewKind::Bytes, "/a"));
    }

    #[test]
    fn the_simple_picture_stays_until_a_phase_is_selected() {
        let tab = Some(ViewTab::Overview(OverviewTab::Keys));
        let (mut figures, picture) =
            (Figures::default(), ViewSelection { tab, ..view(ViewKind::Overview, "/a/") });
        for opened in [&picture, &view(ViewKind::Raft, ""), &view(ViewKind::Overview, "")] {
            figures.begin_step();
            figures.open(opened);
        }
        assert_eq!(figures.current.view, picture);
        figures.select(&[Selection::Phase(Phase::Store)]);
        assert_eq!(figures.current.view, view(ViewKind::Overview, ""));
    }
}
