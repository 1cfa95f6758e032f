//! What a cache knows of the history that its contents come from.

use super::{Histories, HistoryId, Position, Relation};

/// How far a copy of the data, such as a watch cache or an informer, has followed a history.
///
/// A watch resumes at a revision number, so it does not notice that the history has changed beneath it. It skips the
/// new history's events up to that number, and the copy stays wrong until it lists again.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Seen {
    history: HistoryId,
    /// The newest revision that it has received.
    pub revision: i64,
    /// Whether it has gone on with the events of a history that lacks some of its earlier ones.
    pub is_mixed: bool,
}

impl From<Position> for Seen {
    fn from(position: Position) -> Seen {
        Seen { history: position.history, revision: position.revision, is_mixed: false }
    }
}

impl Seen {
    /// Describes a list at `revision` that was read from this source.
    #[must_use]
    pub fn up_to(self, revision: i64) -> Seen {
        Seen { revision, ..self }
    }

    /// Notes an event or a bookmark at `revision` from a `source`.
    pub fn advance(&mut self, source: Seen, revision: i64, histories: &Histories) {
        if revision > self.revision {
            let source = source.up_to(revision);
            let continues = histories.includes(source.position(), self.history, self.revision);
            *self = Seen { is_mixed: self.is_mixed || source.is_mixed || !continues, ..source };
        }
    }

    /// Returns how a store relates to what has been seen. No store has the contents of a mixed copy.
    pub fn relation(self, store: Position, histories: &Histories) -> Relation {
        if self.is_mixed { Relation::Diverged } else { histories.relation(store, self.position()) }
    }

    /// Clients do not learn Raft indexes. With the highest, only the revision decides.
    fn position(self) -> Position {
        Position { history: self.history, index: u64::MAX, revision: self.revision }
    }
}
