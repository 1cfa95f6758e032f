//! The names of the views' tabs in lesson files.

use super::{
    BytesTab, CacheTab, EncryptionTab, KeysTab, MetricsTab, OverviewTab, RaftTab, SizingTab, StorageTab,
    ViewTab,
};
use crate::ViewKind;

/// Returns the tabs of a view, with their names in lesson files.
pub fn tabs(view: ViewKind) -> &'static [(&'static str, ViewTab)] {
    match view {
        ViewKind::Overview => &[
            ("phases", ViewTab::Overview(OverviewTab::Phases)),
            ("versions", ViewTab::Overview(OverviewTab::Versions)),
            ("copies", ViewTab::Overview(OverviewTab::Copies)),
            ("election", ViewTab::Overview(OverviewTab::Election)),
            ("keys", ViewTab::Overview(OverviewTab::Keys)),
            ("history", ViewTab::Overview(OverviewTab::History)),
        ],
        ViewKind::Keys => {
            &[("diagram", ViewTab::Keys(KeysTab::Diagram)), ("table", ViewTab::Keys(KeysTab::Table))]
        }
        ViewKind::Bytes => {
            &[("explained", ViewTab::Bytes(BytesTab::Explained)), ("hex", ViewTab::Bytes(BytesTab::Hex))]
        }
        ViewKind::Raft => &[
            ("topology", ViewTab::Raft(RaftTab::Topology)),
            ("sequence", ViewTab::Raft(RaftTab::Sequence)),
            ("guarantees", ViewTab::Raft(RaftTab::Guarantees)),
        ],
        ViewKind::Cache => &[
            ("request", ViewTab::Cache(CacheTab::Request)),
            ("reads", ViewTab::Cache(CacheTab::Reads)),
            ("reflector", ViewTab::Cache(CacheTab::Reflector)),
            ("store", ViewTab::Cache(CacheTab::Store)),
            ("ring", ViewTab::Cache(CacheTab::Ring)),
        ],
        ViewKind::Encryption => &[
            ("values", ViewTab::Encryption(EncryptionTab::Values)),
            ("providers", ViewTab::Encryption(EncryptionTab::Configuration)),
            ("rotation", ViewTab::Encryption(EncryptionTab::Rotation)),
            ("kms", ViewTab::Encryption(EncryptionTab::Kms)),
        ],
        ViewKind::Storage => &[
            ("pages", ViewTab::Storage(StorageTab::Pages)),
            ("space", ViewTab::Storage(StorageTab::Space)),
            ("maintenance", ViewTab::Storage(StorageTab::Maintenance)),
        ],
        ViewKind::Metrics => &[
            ("overview", ViewTab::Metrics(MetricsTab::Overview)),
            ("disk", ViewTab::Metrics(MetricsTab::Disk)),
            ("cache", ViewTab::Metrics(MetricsTab::Cache)),
            ("database", ViewTab::Metrics(MetricsTab::Database)),
        ],
        ViewKind::Sizing => &[
            ("measured", ViewTab::Sizing(SizingTab::Measured)),
            ("projected", ViewTab::Sizing(SizingTab::Projected)),
            ("quoted", ViewTab::Sizing(SizingTab::Quoted)),
        ],
        ViewKind::Changes => &[],
    }
}
