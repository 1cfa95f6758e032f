//! The views, and their names in URLs and lesson files.

/// A tab of the top bar.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ViewKind {
    #[default]
    Overview,
    Bytes,
    Keys,
    Raft,
    Cache,
    Encryption,
    Storage,
    Metrics,
    Sizing,
}

impl ViewKind {
    pub const ALL: [ViewKind; 9] = [
        ViewKind::Overview,
        ViewKind::Bytes,
        ViewKind::Keys,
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

    /// Parses a name. Earlier names are accepted, because existing links and lessons use them.
    pub fn from_id(id: &str) -> Option<ViewKind> {
        match id {
            "system" | "pipeline" => Some(ViewKind::Overview),
            "keyspace" => Some(ViewKind::Keys),
            "consensus" => Some(ViewKind::Raft),
            _ => ViewKind::ALL.into_iter().find(|kind| kind.id() == id),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::ViewKind::{self, Keys, Overview, Raft};

    #[test]
    fn current_and_earlier_names_are_parsed() {
        for kind in ViewKind::ALL {
            assert_eq!(ViewKind::from_id(kind.id()), Some(kind));
        }
        let earlier = ["system", "pipeline", "keyspace", "consensus"].map(ViewKind::from_id);
        assert_eq!(earlier, [Overview, Overview, Keys, Raft].map(Some));
        assert_eq!(ViewKind::from_id("<script>"), None);
    }
}
