//! How large the bbolt file of a backend is: which pages its commits take.
//!
//! Revisions only grow, so rows of bucket `key` go to the last leaf. A commit writes that leaf anew, to free pages or behind the
//! last one; the pages it had are free two commits later, since readers may still look at them. The other buckets are small and counted as a few pages.

use crate::revision::BucketKey;

const PAGE: u64 = 4096;
const HEAD: u64 = 16;
/// Two meta pages, the freelist, the root, the small buckets.
const FIXED: u64 = 6;
/// Fewest rows in a page.
const MIN_KEYS: usize = 2;

/// First page and number of pages.
type Span = (u64, u64);

/// See the module's text.
#[derive(Clone, Debug, Default)]
pub(super) struct Pages {
    /// Rows of the last leaf, with the bytes each takes.
    leaf: Vec<(BucketKey, u64)>,
    at: Span,
    free: Vec<Span>,
    /// Given up by the last commit, and by the one before.
    pending: [Vec<Span>; 2],
    /// Pages of the file.
    end: u64,
}

impl Pages {
    pub(super) fn put(&mut self, key: BucketKey, bytes: u64) {
        self.leaf.push((key, bytes));
    }

    pub(super) fn delete(&mut self, key: BucketKey) {
        self.leaf.retain(|(k, _)| *k != key);
    }

    pub(super) fn bytes(&self) -> u64 {
        (self.end.max(FIXED)) * PAGE
    }

    /// The file has at least so many pages; those that hold no rows are free.
    pub(super) fn reach(&mut self, pages: u64) {
        if pages > self.end {
            self.free.push((self.end, pages - self.end));
            self.end = pages;
        }
    }

    /// Writes the last leaf, split into as many as it needs.
    pub(super) fn commit(&mut self) {
        self.end = self.end.max(FIXED);
        self.free.append(&mut self.pending[1]);
        self.pending.swap(0, 1);
        if self.at.1 > 0 {
            self.pending[0].push(self.at);
        }
        let (mut from, mut left) = (0, bytes_of(&self.leaf));
        loop {
            let rows = split(&self.leaf[from..], HEAD + left);
            let bytes = bytes_of(&self.leaf[from..from + rows]);
            self.at = self.allocate((HEAD + bytes).div_ceil(PAGE));
            if from + rows == self.leaf.len() {
                self.leaf.drain(..from);
                return;
            }
            from += rows;
            left -= bytes;
        }
    }

    fn allocate(&mut self, pages: u64) -> Span {
        if let Some(i) = self.free.iter().position(|(_, n)| *n >= pages) {
            let (start, n) = self.free.swap_remove(i);
            if n > pages {
                self.free.push((start + pages, n - pages));
            }
            return (start, pages);
        }
        let start = self.end;
        self.end += pages;
        (start, pages)
    }
}

fn bytes_of(rows: &[(BucketKey, u64)]) -> u64 {
    rows.iter().map(|(_, bytes)| bytes).sum()
}

/// How many of the rows that are left go into the next leaf (bbolt's `splitIndex`, filled to nine tenths); `all` is their page's
/// length if all did.
fn split(rows: &[(BucketKey, u64)], all: u64) -> usize {
    if rows.len() <= MIN_KEYS * 2 || all < PAGE {
        return rows.len();
    }
    let mut used = HEAD;
    for (i, (_, bytes)) in rows.iter().enumerate().take(rows.len() - MIN_KEYS) {
        used += bytes;
        if i >= MIN_KEYS && used > PAGE * 9 / 10 {
            return i;
        }
    }
    rows.len() - MIN_KEYS
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Revision;

    #[test]
    fn a_large_value_is_written_again_with_its_neighbours() {
        let mut p = Pages::default();
        let mut sizes = Vec::new();
        for main in 2..6 {
            p.put(BucketKey { rev: Revision::new(main, 0), tombstone: false }, 900_000);
            p.commit();
            sizes.push(p.end - FIXED);
        }
        // Three values do not fit where one was.
        assert_eq!(sizes[..3], [220, 220 + 440, 220 + 440 + 660]);
    }
}
