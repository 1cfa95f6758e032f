//! Connects a lesson to the views: what a step opens, and what the learner has selected.

use protocol::ViewKind;
use protocol::lesson::{
    BytesTab, KeysTab, Lesson, Selection, SelectionKind, StorageTab, ViewSelection, ViewTab, tabs,
};
use protocol::query::Path;
use protocol::query::metrics::METRICS;
use protocol::query::storage::PageRef;
use script::Name;

use crate::components::files::rules::abbreviate;
use crate::stepper::{Screen, StepperAction, StepperPosition};
use crate::view::frame::{FrameAction, Tab};
use crate::view::{View, ViewAction};
use crate::views::bytes::{BytesAction, Subject};
use crate::views::changes::ChangesAction;
use crate::views::encryption::EncryptionAction;
use crate::views::keys::KeysAction;
use crate::views::metrics::MetricsAction;
use crate::views::overview::picture::PictureSelection;
use crate::views::raft::{RaftAction, Selected};
use crate::views::sizing::{Form, SizingAction};
use crate::views::storage::StorageAction;
use crate::views::watch_cache::{CacheAction, CachePanel};

/// Something that the user, not the page or a lesson, has selected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pick {
    /// This item.
    Item(Selection),
    /// The phase that a move in the followed request ends in.
    Move,
}

impl View {
    /// Returns the index of the step being read. One past the last step is the recap.
    pub fn step_being_read(&self, lesson: &Lesson) -> usize {
        let last = lesson.steps.len().saturating_sub(1);
        match &self.lesson_step {
            Some((id, index)) if *id == lesson.about.id => {
                (*index).min(last + usize::from(lesson.done || lesson.recap.is_some()))
            }
            _ => last,
        }
    }

    /// Returns the item of this kind that the user has selected, and could confirm as an answer. `field` is the field
    /// that was selected last.
    pub fn selected(&self, kind: SelectionKind, path: &Path, field: Option<&str>) -> Option<Selection> {
        let selection = match (kind, self.picked(path)) {
            (SelectionKind::Field, _) => Selection::Field(field?.to_owned()),
            // Looking through a key's history leaves the key selected.
            (SelectionKind::Key, Some(Selection::Revision { key, .. })) => Selection::Key(key),
            (_, picked) => picked?,
        };
        (selection.kind() == kind).then_some(selection)
    }

    /// Returns the user's latest selection. `path` is that of the followed request.
    pub(crate) fn picked(&self, path: &Path) -> Option<Selection> {
        match (self.cluster.picked.as_deref()?, self.stepper.cursor(path).screen) {
            (Pick::Item(selection), _) => Some(selection.clone()),
            (Pick::Move, Screen::Phase(phase)) => Some(Selection::Phase(phase)),
            (Pick::Move, Screen::Client) => Some(Selection::Phase(trace::Phase::Client)),
            (Pick::Move, _) => None,
        }
    }

    /// Reports whether something is selected in the current view, other than what it opens on.
    pub(crate) fn has_selected_item(&self, path: &Path) -> bool {
        let (cluster, picked) = (&self.cluster, self.picked(path).map(|selection| selection.kind()));
        match self.view_kind {
            ViewKind::Overview => {
                !matches!(self.stepper.position(path), StepperPosition::Latest | StepperPosition::Opening)
            }
            ViewKind::Changes => picked == Some(SelectionKind::Write),
            // Its detail is that of the selected row, which only the view knows.
            ViewKind::Bytes => true,
            ViewKind::Keys => matches!(picked, Some(SelectionKind::Key | SelectionKind::Revision)),
            ViewKind::Metrics => picked == Some(SelectionKind::Metric),
            ViewKind::Raft => cluster.raft.selected != Selected::Write,
            ViewKind::Cache => !matches!(cluster.cache.panel, CachePanel::Tab(_)),
            ViewKind::Storage => cluster.storage.page.is_some(),
            ViewKind::Encryption | ViewKind::Sizing => false,
        }
    }

    /// Returns what an action selects, if it is a selection that a find action can ask for.
    pub(crate) fn pick(&self, action: &ViewAction) -> Option<Pick> {
        let text = |key: &[u8]| String::from_utf8_lossy(key).into_owned();
        Some(Pick::Item(match action {
            ViewAction::Stepper(StepperAction::Go(Some(_), StepperPosition::Move(..))) => {
                return Some(Pick::Move);
            }
            ViewAction::Stepper(StepperAction::Go(Some(_), StepperPosition::Phase(phase))) => {
                Selection::Phase(*phase)
            }
            ViewAction::Changes(ChangesAction::Select(id) | ChangesAction::Reveal(id)) => {
                Selection::Write(*id)
            }
            ViewAction::Keys(KeysAction::Select(Some(key))) => Selection::Key(text(key)),
            ViewAction::Keys(KeysAction::Revision(Some(revision))) => {
                Selection::Revision { key: text(self.cluster.keys.key.as_ref()?), revision: *revision }
            }
            ViewAction::Raft(RaftAction::Select(Selected::Member(name))) => Selection::Member(name.clone()),
            ViewAction::Metrics(MetricsAction::Metric(index)) => {
                Selection::Metric(METRICS[*index].name.to_owned())
            }
            ViewAction::Storage(StorageAction::Page(Some(page))) => Selection::Page(page.clone()),
            ViewAction::Byte(offset) => Selection::Bytes { from: *offset, to: *offset },
            _ => return None,
        }))
    }

    /// Describes what is open, for a recorded step. `path` is that of the followed request.
    ///
    /// It has no revision, because the same commands get other revisions at another pace.
    pub fn open_view(&self, path: &Path) -> script::View {
        let (kind, cluster) = (self.view_kind, &self.cluster);
        let tab = match (kind, cluster.cache.panel) {
            (ViewKind::Keys, _) if self.presentation().table => Some(ViewTab::Keys(KeysTab::Table)),
            (ViewKind::Keys, _) => Some(ViewTab::Keys(KeysTab::Diagram)),
            (ViewKind::Bytes, _) if self.bytes.is_hex() => Some(ViewTab::Bytes(BytesTab::Hex)),
            (ViewKind::Bytes, _) => Some(ViewTab::Bytes(BytesTab::Explained)),
            (ViewKind::Raft, _) => Some(ViewTab::Raft(cluster.raft.tab)),
            (ViewKind::Cache, CachePanel::Tab(tab)) => Some(ViewTab::Cache(tab)),
            (ViewKind::Encryption, _) => Some(ViewTab::Encryption(cluster.encryption.tab)),
            (ViewKind::Storage, _) => Some(ViewTab::Storage(cluster.storage.tab)),
            (ViewKind::Metrics, _) => Some(ViewTab::Metrics(cluster.metrics.tab())),
            (ViewKind::Sizing, _) => Some(ViewTab::Sizing(self.sizing.tab)),
            (ViewKind::Overview | ViewKind::Changes | ViewKind::Cache, _) => None,
        };
        // A key that the page has selected by itself is selected again in the presentation.
        let shows_key =
            kind == ViewKind::Keys || kind == ViewKind::Bytes && self.bytes.subject == Subject::Stored;
        let key = cluster.keys.key.as_ref().filter(|_| shows_key && !cluster.keys.follows_writes);
        let phase = match self.stepper.cursor(path).screen {
            Screen::Phase(phase) if kind == ViewKind::Overview && !self.stepper.is_at_opening() => {
                Some(Name(phase))
            }
            _ => None,
        };
        script::View {
            view: Some(Name(kind)),
            tab: tabs(kind)
                .iter()
                .find(|(_, each)| Some(*each) == tab)
                .map_or("", |(name, _)| name)
                .to_owned(),
            key: key.map(|key| String::from_utf8_lossy(key).into_owned()).unwrap_or_default(),
            cache: if kind == ViewKind::Cache { cluster.cache.resource.clone() } else { String::new() },
            phase,
            ..Default::default()
        }
    }

    /// Opens the view of a step or an action.
    pub(crate) fn open_for_lesson(&mut self, selection: &ViewSelection) {
        let position =
            selection.phase.map(StepperPosition::Phase).or(selection.stage.map(StepperPosition::Stage));
        if let Some(position) = position {
            self.stepper.apply(StepperAction::Go(None, position));
            self.cluster.picture = PictureSelection::default();
        }
        // The key of a listing is a prefix.
        if !selection.key.is_empty() && !selection.is_listing() {
            self.select_key(&selection.key, selection.revision);
        }
        if !selection.cache.is_empty() {
            self.cluster.cache.apply(CacheAction::Resource(selection.cache.clone()));
        }
        self.cluster.api_server = selection.server.unwrap_or(self.cluster.api_server);
        if selection.view == Some(ViewKind::Storage) {
            let row = PageRef::Row { key: selection.key.clone().into(), revision: selection.revision };
            self.cluster.storage.apply(StorageAction::Page((!selection.key.is_empty()).then_some(row)));
        }
        match selection.tab {
            Some(ViewTab::Overview(tab)) => {
                let ViewSelection { key, field, cache, revision, .. } = selection.clone();
                self.cluster.picture = PictureSelection { tab, key, field, cache, revision };
            }
            Some(ViewTab::Encryption(tab)) => self.cluster.encryption.apply(EncryptionAction::Tab(tab)),
            Some(ViewTab::Storage(tab)) => self.cluster.storage.apply(StorageAction::Tab(tab)),
            Some(ViewTab::Metrics(tab)) => self.cluster.metrics.apply(MetricsAction::Tab(tab)),
            Some(ViewTab::Raft(tab)) => self.cluster.raft.apply(RaftAction::Tab(tab)),
            Some(ViewTab::Sizing(tab)) => self.sizing.apply(SizingAction::Tab(tab)),
            Some(ViewTab::Bytes(tab)) => self.bytes.tab = Some(tab),
            Some(ViewTab::Keys(tab)) => {
                self.cluster.presentations[ViewKind::Keys as usize].table = tab == KeysTab::Table
            }
            Some(ViewTab::Cache(tab)) => self.cluster.cache.panel = CachePanel::Tab(tab),
            // *Try a request* would give away what the learner is to predict.
            None if selection.view == Some(ViewKind::Cache) => {
                self.cluster.cache.apply(CacheAction::Read(None))
            }
            // So would the previews of compaction and defragmentation.
            None if selection.view == Some(ViewKind::Storage) => self.cluster.storage.tab = StorageTab::Pages,
            None => {}
        }
        if let Some(values) = selection.sizing {
            self.sizing.apply(SizingAction::Set(Form::new(values)));
            self.sizing.hide_conclusion();
        }
        if let Some(kind) = selection.view {
            self.show(kind);
        }
        // A member that was selected for a fault would hide the state of the write.
        self.cluster.raft.selected = Selected::Write;
        if let Some(ViewTab::Raft(_)) = selection.tab {
            self.presentation_mut().table = false;
        }
        if !selection.open.is_empty() {
            self.editor.opening = Some(abbreviate(&selection.open));
            self.editor.line = selection.line.map(|line| (abbreviate(&selection.open), line));
            self.frame.apply(FrameAction::Show(Tab::Editor));
        }
    }

    /// Selects an item for a lesson. A field and bytes are selected in the [`crate::highlight::Highlight`] instead.
    pub(crate) fn select_for_lesson(&mut self, selection: &Selection) {
        match selection {
            Selection::Phase(phase) => {
                self.stepper.apply(StepperAction::Go(None, StepperPosition::Phase(*phase)));
                self.stepper.apply(StepperAction::ShowStages(false));
                self.cluster.picture = PictureSelection::default();
            }
            Selection::Write(id) => self.cluster.changes.apply(ChangesAction::Reveal(*id)),
            Selection::Key(key) => self.select_key(key, None),
            Selection::Revision { key, revision } => self.select_key(key, Some(*revision)),
            Selection::Member(name) => self.cluster.raft.selected = Selected::Member(name.clone()),
            Selection::Page(page) => {
                self.cluster.storage.apply(StorageAction::Member(0));
                self.cluster.storage.apply(StorageAction::Page(Some(page.clone())));
            }
            Selection::Metric(name) => {
                let index = METRICS.iter().position(|metric| metric.name == name);
                index.into_iter().for_each(|index| self.cluster.metrics.apply(MetricsAction::Metric(index)));
            }
            Selection::Field(_) | Selection::Bytes { .. } => {}
        }
    }

    fn select_key(&mut self, key: &str, revision: Option<i64>) {
        self.cluster.keys.apply(KeysAction::At(None));
        self.cluster.keys.apply(KeysAction::Select(Some(key.as_bytes().into())));
        self.cluster.keys.apply(KeysAction::Revision(revision));
        self.bytes.apply(BytesAction::Subject(Subject::Stored));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::lesson::{OverviewTab, Part};
    use std::rc::Rc;

    fn picked(actions: Vec<ViewAction>) -> Option<Pick> {
        let view = actions.into_iter().fold(Rc::new(View::new("", "")), View::reduce);
        view.cluster.picked.as_deref().cloned()
    }

    #[test]
    fn only_the_user_picks() {
        let key = || ViewAction::Keys(KeysAction::Select(Some(b"/a"[..].into())));
        let revision = Selection::Revision { key: "/a".into(), revision: 3 };
        let clicks = vec![key(), ViewAction::Keys(KeysAction::Revision(Some(3)))];
        assert_eq!(picked(clicks), Some(Pick::Item(revision.clone())));
        let stage =
            ViewSelection { view: Some(ViewKind::Keys), key: "/a".into(), ..ViewSelection::default() };
        assert_eq!(picked(vec![key(), ViewAction::Lesson(Box::new(stage), vec![revision])]), None);
    }

    #[test]
    fn a_selection_counts_only_in_its_own_view() {
        let view = Rc::new(View::new("", "")).reduce(ViewAction::Changes(ChangesAction::Select(7)));
        let selected = [ViewKind::Changes, ViewKind::Overview, ViewKind::Keys, ViewKind::Cache]
            .map(|view_kind| View { view_kind, ..(*view).clone() }.has_selected_item(&Path::default()));
        assert_eq!(selected, [true, false, false, false]);
    }

    #[test]
    fn the_prefix_of_a_listing_is_not_selected_as_a_key() {
        let selected = |tab| {
            let tab = Some(ViewTab::Overview(tab));
            let stage = ViewSelection { tab, key: "/a/".into(), ..ViewSelection::default() };
            let view = Rc::new(View::new("", "")).reduce(ViewAction::Lesson(Box::new(stage), Vec::new()));
            view.cluster.keys.key.is_some()
        };
        assert_eq!([OverviewTab::Keys, OverviewTab::Versions].map(selected), [false, true]);
    }

    #[test]
    fn a_key_stays_selected_while_its_history_is_read() {
        let clicks = [KeysAction::Select(Some(b"/a"[..].into())), KeysAction::Revision(Some(3))];
        let view = clicks.into_iter().map(ViewAction::Keys).fold(Rc::new(View::new("", "")), View::reduce);
        let selected = |kind| view.selected(kind, &Path::default(), None);
        assert_eq!(
            [SelectionKind::Key, SelectionKind::Member].map(selected),
            [Some(Selection::Key("/a".into())), None]
        );
    }

    #[test]
    fn selecting_the_same_item_again_is_a_new_pick() {
        let click = || ViewAction::Raft(RaftAction::Select(Selected::Member("m1".into())));
        let first = Rc::new(View::new("", "")).reduce(click());
        assert!(first.clone().reduce(click()).cluster.picked != first.cluster.picked);
    }

    fn sources(path: &std::path::Path) -> String {
        match std::fs::read_dir(path) {
            Ok(entries) => entries.map(|entry| sources(&entry.unwrap().path())).collect(),
            Err(_) => String::from_utf8_lossy(&std::fs::read(path).unwrap()).into_owned(),
        }
    }

    /// The views render only in a browser, so this reads their source.
    #[test]
    fn every_part_is_marked_in_a_view() {
        let views = sources(&std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../web/src"));
        for part in Part::ALL {
            let mark = format!("Part::{part:?}.name()");
            assert!(views.contains(&mark), "no view has data-part={{{mark}}}");
        }
    }
}
