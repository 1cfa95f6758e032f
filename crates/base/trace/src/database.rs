//! What a backend commit did to a member's database file.

use core::fmt;
use core::ops::Range;
use serde::{Deserialize, Serialize};

/// A bbolt transaction.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackendCommit {
    /// The transaction ID. The commit ends by writing meta page `txid % 2`.
    pub txid: u64,
    /// The branches and leaves that it wrote.
    pub written: PageSet,
    /// The pages that they replace.
    pub freed: PageSet,
}

/// Page IDs, of which only the lowest are listed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PageSet {
    /// The number of pages.
    pub count: u64,
    /// The first runs of consecutive pages.
    pub runs: Vec<Range<u64>>,
}

/// The maximum length of [`PageSet::runs`].
const MAX_RUNS: usize = 6;

impl FromIterator<Range<u64>> for PageSet {
    /// Collects disjoint ranges, in any order.
    fn from_iter<I: IntoIterator<Item = Range<u64>>>(ranges: I) -> PageSet {
        let mut runs = Vec::from_iter(ranges);
        let count = runs.iter().map(|run| run.end - run.start).sum();
        runs.sort_unstable_by_key(|run| run.start);
        runs.dedup_by(|next, run| {
            let adjacent = run.end == next.start;
            if adjacent {
                run.end = next.end;
            }
            adjacent
        });
        PageSet { count, runs: runs.into_iter().take(MAX_RUNS).collect() }
    }
}

/// Formats the set like `4, 7-9 and 20 more`.
impl fmt::Display for PageSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut unlisted = self.count;
        for (i, run) in self.runs.iter().enumerate() {
            write!(f, "{}{}", if i > 0 { ", " } else { "" }, run.start)?;
            if run.end > run.start + 1 {
                write!(f, "-{}", run.end - 1)?;
            }
            unlisted -= run.end - run.start;
        }
        if unlisted > 0 { write!(f, " and {unlisted} more") } else { Ok(()) }
    }
}

/// The position of a revision's row in a database file. Ranges are in bytes from the start of the page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RowLocation {
    /// The key that the revision wrote or deleted.
    pub etcd_key: Vec<u8>,
    /// The main revision.
    pub revision: i64,
    /// The ID of the leaf page.
    pub page: u64,
    /// The number of overflow pages that follow it.
    pub overflow: u32,
    /// The page size in bytes.
    pub page_size: u32,
    /// The pages that lead to the leaf, starting with the root page.
    pub ancestors: Vec<u64>,
    /// The row's key, which is the encoded revision.
    pub key: Range<u32>,
    /// The encoded `KeyValue`.
    pub value: Range<u32>,
    /// The end of the page's last row.
    pub used: u32,
}

impl RowLocation {
    /// Returns the offset of the encoded `KeyValue` in the file, in bytes.
    pub fn file_offset(&self) -> u64 {
        self.page * u64::from(self.page_size) + u64::from(self.value.start)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn page_sets_merge_and_limit_their_runs() {
        assert_eq!(PageSet::from_iter([8..10, 4..5, 7..8]).to_string(), "4, 7-9");
        let even: PageSet = (0..8).map(|i| 2 * i..2 * i + 1).collect();
        assert_eq!(even.to_string(), "0, 2, 4, 6, 8, 10 and 2 more");
    }
}
