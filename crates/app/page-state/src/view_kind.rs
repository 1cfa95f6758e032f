//! The views, and their names in URLs and lesson files.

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
    pub fn key(self) -> &'static str {
        match self {
            ViewKind::Overview => "view.overview",
            ViewKind::Changes => "view.changes",
            ViewKind::Bytes => "view.bytes",
            ViewKind::Keys => "view.keys",
            ViewKind::Raft => "view.raft",
            ViewKind::Cache => "view.cache",
            ViewKind::Encryption => "view.encryption",
            ViewKind::Storage => "view.storage",
            ViewKind::Metrics => "view.metrics",
            ViewKind::Sizing => "view.sizing",
        }
    }

    /// Returns the view's name in URLs and lesson files.
    pub fn id(self) -> &'static str {
        self.key().trim_start_matches("view.")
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
