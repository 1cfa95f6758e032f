//! What is on screen, as the `stage` of a recorded step.

use protocol::ViewKind;
use protocol::lesson::{BytesTab, KeysTab, ViewTab, tabs};
use protocol::query::Path;
use serde::Serialize;

use crate::stepper::Screen;
use crate::view::{Subject, View};
use crate::views::watch_cache::CachePanel;

/// A view and what is selected in it, in the shape that it has in an exercise file.
///
/// It has no revision, because the same commands get other revisions at another pace.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct OpenView {
    /// The view.
    #[serde(serialize_with = "id")]
    pub view: ViewKind,
    #[serde(skip_serializing_if = "Option::is_none")]
    tab: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    key: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    cache: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    phase: Option<&'static str>,
}

fn id<S: serde::Serializer>(view: &ViewKind, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(view.id())
}

impl OpenView {
    /// Describes the open view. `path` is that of the followed request.
    pub fn of(view: &View, path: &Path) -> OpenView {
        let (kind, cluster) = (view.view_kind, &view.cluster);
        let tab = match (kind, cluster.cache.panel) {
            (ViewKind::Keys, _) if view.presentation().table => Some(ViewTab::Keys(KeysTab::Table)),
            (ViewKind::Keys, _) => Some(ViewTab::Keys(KeysTab::Diagram)),
            (ViewKind::Bytes, _) if view.bytes.is_hex() => Some(ViewTab::Bytes(BytesTab::Hex)),
            (ViewKind::Bytes, _) => Some(ViewTab::Bytes(BytesTab::Explained)),
            (ViewKind::Raft, _) => Some(ViewTab::Raft(cluster.raft.tab)),
            (ViewKind::Cache, CachePanel::Tab(tab)) => Some(ViewTab::Cache(tab)),
            (ViewKind::Encryption, _) => Some(ViewTab::Encryption(cluster.encryption.tab)),
            (ViewKind::Storage, _) => Some(ViewTab::Storage(cluster.storage.tab)),
            (ViewKind::Metrics, _) => Some(ViewTab::Metrics(cluster.metrics.tab())),
            (ViewKind::Sizing, _) => Some(ViewTab::Sizing(view.sizing.tab)),
            (ViewKind::Overview | ViewKind::Changes | ViewKind::Cache, _) => None,
        };
        // A key that the page has selected by itself is selected again in the presentation.
        let shows_key =
            kind == ViewKind::Keys || kind == ViewKind::Bytes && view.bytes.subject == Subject::Stored;
        let key = cluster.keys.key.as_ref().filter(|_| shows_key && !cluster.keys.follows_writes);
        let phase = match view.stepper.cursor(path).screen {
            Screen::Phase(phase) if kind == ViewKind::Overview && !view.stepper.is_at_opening() => {
                Some(phase.id())
            }
            _ => None,
        };
        OpenView {
            view: kind,
            tab: tabs(kind).iter().find(|(_, each)| Some(*each) == tab).map(|(name, _)| *name),
            key: key.map(|key| String::from_utf8_lossy(key).into_owned()),
            cache: (kind == ViewKind::Cache).then(|| cluster.cache.resource.clone()),
            phase,
        }
    }

    /// Returns it for a step that runs something. The selected phase was that of the request before.
    pub(super) fn before_action(&self) -> OpenView {
        OpenView { phase: None, ..self.clone() }
    }
}
