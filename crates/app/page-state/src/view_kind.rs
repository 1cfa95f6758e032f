//! The views, and their names in URLs and lesson files.

use i18n::{Msg, msg};

/// A tab of the top bar.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ViewKind {
    /// The path of the followed request.
    #[default]
    Overview,
    /// The writes that a command caused.
    Changes,
    /// etcd's keys and their history.
    Keys,
    /// One value, layer by layer.
    Bytes,
    /// The members and their logs.
    Raft,
    /// The watch cache.
    Cache,
    /// Encryption at rest.
    Encryption,
    /// The database file.
    Storage,
    /// Metrics over virtual time.
    Metrics,
    /// The sizing lab.
    Sizing,
}

impl ViewKind {
    /// Every view, in the order of the tabs.
    pub const ALL: [ViewKind; 10] = [
        ViewKind::Overview,
        ViewKind::Changes,
        ViewKind::Keys,
        ViewKind::Bytes,
        ViewKind::Raft,
        ViewKind::Cache,
        ViewKind::Encryption,
        ViewKind::Storage,
        ViewKind::Metrics,
        ViewKind::Sizing,
    ];

    /// Returns the locale key of the view's title.
    pub fn key(self) -> Msg {
        match self {
            ViewKind::Overview => msg::VIEW_OVERVIEW,
            ViewKind::Changes => msg::VIEW_CHANGES,
            ViewKind::Bytes => msg::VIEW_BYTES,
            ViewKind::Keys => msg::VIEW_KEYS,
            ViewKind::Raft => msg::VIEW_RAFT,
            ViewKind::Cache => msg::VIEW_CACHE,
            ViewKind::Encryption => msg::VIEW_ENCRYPTION,
            ViewKind::Storage => msg::VIEW_STORAGE,
            ViewKind::Metrics => msg::VIEW_METRICS,
            ViewKind::Sizing => msg::VIEW_SIZING,
        }
    }

    /// Returns the view's name in URLs and lesson files.
    pub fn id(self) -> &'static str {
        match self {
            ViewKind::Overview => "overview",
            ViewKind::Changes => "changes",
            ViewKind::Bytes => "bytes",
            ViewKind::Keys => "keys",
            ViewKind::Raft => "raft",
            ViewKind::Cache => "cache",
            ViewKind::Encryption => "encryption",
            ViewKind::Storage => "storage",
            ViewKind::Metrics => "metrics",
            ViewKind::Sizing => "sizing",
        }
    }

    /// Parses the result of [`ViewKind::id`].
    pub fn from_id(id: &str) -> Option<ViewKind> {
        ViewKind::ALL.into_iter().find(|kind| kind.id() == id)
    }
}

#[cfg(test)]
mod tests {
    use super::ViewKind;

    #[test]
    fn names_are_parsed() {
        for kind in ViewKind::ALL {
            assert_eq!(ViewKind::from_id(kind.id()), Some(kind));
        }
        assert_eq!(ViewKind::from_id("<script>"), None);
    }
}
