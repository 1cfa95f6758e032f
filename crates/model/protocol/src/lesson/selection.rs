//! What can be selected in the page: the answer to a find action, and the evidence of a step.

use super::{Selection, ViewSelection};
use crate::explanation::changes::Write;
use crate::{TermId, ViewKind};
use cluster_types::status::RaftRole;
use serde::{Deserialize, Serialize};

/// A selection, with what is needed to name it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Selected {
    pub selection: Selection,
    /// For a [`Selection::Write`] that the journal has: the write and its key.
    pub write: Option<(Write, String)>,
    /// For a [`Selection::Revision`]: the key's version there, which is 0 for its deletion.
    pub version: Option<i64>,
    /// For a [`Selection::Member`]: its role.
    pub role: Option<RaftRole>,
}

impl From<Selection> for Selected {
    fn from(selection: Selection) -> Selected {
        Selected { selection, write: None, version: None, role: None }
    }
}

/// What a step is about. The page opens the view, makes the selections, and outlines `mark` or else the last of them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Evidence {
    /// Only its view, tab, cache and server are set.
    pub view: ViewSelection,
    /// In the order of [`super::SelectionKind::ALL`].
    pub selections: Vec<Selection>,
    pub mark: Option<EvidenceMark>,
}

/// Evidence that cannot be selected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EvidenceMark {
    /// The last line of a terminal that contains this text.
    Output { terminal: TermId, text: String },
    /// A part of a view.
    Part(Part),
}

macro_rules! parts {
    ($($(#[$doc:meta])* $variant:ident $name:literal $view:ident,)*) => {
        /// A part of a view. The page marks its elements with `data-part`.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
        pub enum Part {
            $($(#[$doc])* $variant,)*
        }

        impl Part {
            /// Every part.
            pub const ALL: &[Part] = &[$(Part::$variant),*];

            /// Returns the name in lesson files.
            pub fn name(self) -> &'static str {
                match self {
                    $(Part::$variant => $name,)*
                }
            }

            /// Returns the view that has it.
            pub fn view(self) -> ViewKind {
                match self {
                    $(Part::$variant => ViewKind::$view,)*
                }
            }
        }
    };
}

parts! {
    /// The line above the diagram.
    Outcome "outcome" Overview,
    /// The box for etcd in the simple picture.
    Picture "picture" Overview,
    /// The numbers of writes.
    Totals "totals" Changes,
    /// The causes, the request and the effects of the selected write.
    Causes "causes" Changes,
    /// The revisions of the selected key.
    History "history" Keys,
    /// The difference between two of them.
    Diff "diff" Keys,
    /// The prefix and the IV of an encrypted value.
    Prefix "prefix" Bytes,
    /// The members' logs.
    Logs "logs" Raft,
    /// The state of the user's latest write.
    Commit "commit" Raft,
    /// The verdicts of the checkers.
    Verdicts "verdicts" Raft,
    /// The operation that a checker has marked.
    Violation "violation" Raft,
    /// The ring buffer and the store.
    Ring "ring" Cache,
    /// The revisions from which a watch can start.
    Window "window" Cache,
    /// The first watchers.
    Watchers "watchers" Cache,
    /// How the latest read was served.
    Read "read" Cache,
    /// Two stored values side by side.
    Values "values" Encryption,
    /// The numbers of values with each prefix.
    Counts "counts" Encryption,
    /// The steps of a key rotation.
    Rotation "rotation" Encryption,
    /// The KMS plugin and its keys.
    Kms "kms" Encryption,
    /// The size in use, the file size and the quota.
    Sizes "sizes" Storage,
    /// The first rows of the list of what takes space.
    Listing "listing" Storage,
    /// What compaction and defragmentation would free.
    Previews "previews" Storage,
    /// The summary of a sizing run.
    Conclusion "answer" Sizing,
}
