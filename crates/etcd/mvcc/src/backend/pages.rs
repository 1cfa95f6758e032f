//! Models bbolt's page allocation to estimate the size of the database file.
//!
//! Revisions only increase, so new rows of the `key` bucket go to the last leaf. Each commit copies that leaf
//! to free pages or to the end of the file. The old pages are freed two commits later, because readers may
//! still use them. The other buckets count as a fixed number of pages.

use crate::revision::BucketKey;

const PAGE: u64 = 4096;
const PAGE_HEADER: u64 = 16;
/// Two meta pages, the freelist, the root, the small buckets.
const FIXED_PAGES: u64 = 6;
/// Minimum number of keys per page.
const MIN_KEYS: usize = 2;

/// First page and number of pages.
type Span = (u64, u64);

#[derive(Clone, Debug, Default)]
pub(super) struct Pages {
    /// Rows of the last leaf, with their sizes in bytes.
    leaf: Vec<(BucketKey, u64)>,
    at: Span,
    free: Vec<Span>,
    /// Pages released by the last two commits, newest first.
    pending: [Vec<Span>; 2],
    /// File size in pages.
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
        (self.end.max(FIXED_PAGES)) * PAGE
    }

    /// Extends the file with free pages until it has at least `pages` pages.
    pub(super) fn grow_to(&mut self, pages: u64) {
        if pages > self.end {
            self.free.push((self.end, pages - self.end));
            self.end = pages;
        }
    }

    /// Rewrites the last leaf, splitting it as needed.
    pub(super) fn commit(&mut self) {
        self.end = self.end.max(FIXED_PAGES);
        self.free.append(&mut self.pending[1]);
        self.pending.swap(0, 1);
        if self.at.1 > 0 {
            self.pending[0].push(self.at);
        }
        let (mut from, mut left) = (0, total_size(&self.leaf));
        loop {
            let rows = split(&self.leaf[from..], PAGE_HEADER + left);
            let bytes = total_size(&self.leaf[from..from + rows]);
            self.at = self.allocate((PAGE_HEADER + bytes).div_ceil(PAGE));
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

fn total_size(rows: &[(BucketKey, u64)]) -> u64 {
    rows.iter().map(|(_, bytes)| bytes).sum()
}

/// Returns how many rows go into the next leaf at 90% fill (bbolt's `splitIndex`). `all` is the unsplit size
/// in bytes.
fn split(rows: &[(BucketKey, u64)], all: u64) -> usize {
    if rows.len() <= MIN_KEYS * 2 || all < PAGE {
        return rows.len();
    }
    let mut used = PAGE_HEADER;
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
            sizes.push(p.end - FIXED_PAGES);
        }
        // The freed pages are too few to hold the grown leaf.
        assert_eq!(sizes[..3], [220, 220 + 440, 220 + 440 + 660]);
    }
}
