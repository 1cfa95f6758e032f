//! The views, and their names in URLs and lesson files.

use serde::{Deserialize, Serialize};

/// Declares [`ViewKind`] from lines of the form `Variant = "id",`.
macro_rules! views {
    ($($(#[$attribute:meta])* $variant:ident = $id:literal,)*) => {
        /// A tab of the top bar. Its name is a string only in a URL or a lesson file:
        ///
        /// ```
        /// # use protocol::{ViewKind, lesson::ViewSelection};
        /// let selection = ViewSelection { view: Some(ViewKind::Keys), ..Default::default() };
        /// assert_eq!(selection.view, ViewKind::from_id("keys"));
        /// ```
        ///
        /// Code cannot name a view that does not exist:
        ///
        /// ```compile_fail,E0599
        /// # use protocol::{ViewKind, lesson::ViewSelection};
        /// let selection = ViewSelection { view: Some(ViewKind::Kyes), ..Default::default() };
        /// ```
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
        pub enum ViewKind {
            $($(#[$attribute])* $variant,)*
        }

        impl ViewKind {
            /// Every view, in the order of the tabs.
            pub const ALL: [ViewKind; [$($id),*].len()] = [$(ViewKind::$variant),*];

            /// Returns the view's name in URLs and lesson files.
            pub fn id(self) -> &'static str {
                match self {
                    $(ViewKind::$variant => $id,)*
                }
            }
        }
    };
}

views! {
    /// The path of the followed request.
    #[default]
    Overview = "overview",
    /// The writes that a command caused.
    Changes = "changes",
    /// etcd's keys and their history.
    Keys = "keys",
    /// One value, layer by layer.
    Bytes = "bytes",
    /// The members and their logs.
    Raft = "raft",
    /// The watch cache.
    Cache = "cache",
    /// Encryption at rest.
    Encryption = "encryption",
    /// The database file.
    Storage = "storage",
    /// Metrics over virtual time.
    Metrics = "metrics",
    /// The sizing lab.
    Sizing = "sizing",
}

impl ViewKind {
    /// Parses the result of [`ViewKind::id`].
    pub fn from_id(id: &str) -> Option<ViewKind> {
        ViewKind::ALL.into_iter().find(|kind| kind.id() == id)
    }
}

#[cfg(test)]
mod tests {
    use super::ViewKind;

    #[test]
    fn the_guides_list_every_view() {
        let ids = ViewKind::ALL.map(ViewKind::id);
        let lists = [
            ("docs/reference/LESSONS.md", format!("({})", ids.join(", "))),
            ("docs/HOSTING.md", format!("({})", ids.join(", "))),
        ];
        let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
        for (file, list) in lists {
            let text = std::fs::read_to_string(root.join(file)).unwrap();
            assert!(text.contains(&list), "{file} must list the views as {list}");
        }
    }

    #[test]
    fn names_are_parsed() {
        for kind in ViewKind::ALL {
            assert_eq!(ViewKind::from_id(kind.id()), Some(kind));
        }
        assert_eq!(ViewKind::from_id("<script>"), None);
    }
}
