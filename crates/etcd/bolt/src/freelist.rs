//! Page allocation (bbolt `internal/freelist`).
//!
//! A node larger than a page needs consecutive pages, because bbolt reads it in place from the memory-mapped file.
//! The file can therefore grow while it has many free pages, if they are scattered.

use crate::format::{Extent, PageId};
use std::collections::{BTreeMap, BTreeSet};

/// How a freelist chooses among its extents (bbolt's `FreelistType`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Strategy {
    /// The first extent that is large enough. etcd uses it for the copy that defragmentation writes.
    Array,
    /// An extent of exactly the right size, or else any larger one. etcd uses it otherwise.
    Map,
}

/// The pages that can be reused. Adjacent extents are merged.
#[derive(Clone, Debug, Default)]
pub(crate) struct Freelist {
    /// Page counts by first page.
    by_first: BTreeMap<PageId, u64>,
    /// The same extents, as (page count, first page).
    by_count: BTreeSet<(u64, PageId)>,
    pages: u64,
}

impl Freelist {
    /// Returns the number of free pages.
    pub fn pages(&self) -> u64 {
        self.pages
    }

    pub fn extents(&self) -> impl Iterator<Item = Extent> {
        self.by_first.iter().map(|(&first, &count)| Extent { first, count })
    }

    /// Makes pages available.
    pub fn release(&mut self, mut extent: Extent) {
        if let Some((&first, &count)) = self.by_first.range(..extent.first).next_back()
            && first + count == extent.first
        {
            extent = Extent { first, count: self.remove(first) + extent.count };
        }
        extent.count += self.remove(extent.end());
        self.insert(extent);
    }

    /// Takes `count` consecutive pages and returns the first, or `None` if no extent is large enough.
    fn take(&mut self, count: u64, strategy: Strategy, random: u64) -> Option<PageId> {
        let first = match strategy {
            Strategy::Array => self.extents().find(|extent| extent.count >= count)?.first,
            Strategy::Map => self.choose(count, random)?,
        };
        let available = self.remove(first);
        self.insert(Extent { first: first + count, count: available - count });
        Some(first)
    }

    /// Chooses an extent for [`Strategy::Map`]. Without an exact fit, each larger size is equally likely.
    fn choose(&self, count: u64, random: u64) -> Option<PageId> {
        let at_least = |count: u64| self.by_count.range((count, 0)..).next().copied();
        let smallest = at_least(count)?;
        if smallest.0 == count {
            return Some(smallest.1);
        }
        let sizes: Vec<_> = std::iter::successors(Some(smallest), |(count, _)| at_least(count + 1)).collect();
        Some(sizes[(random % sizes.len() as u64) as usize].1)
    }

    fn insert(&mut self, Extent { first, count }: Extent) {
        if count > 0 {
            self.by_first.insert(first, count);
            self.by_count.insert((count, first));
            self.pages += count;
        }
    }

    /// Removes the extent that starts at `first`. Returns its page count, or 0 if there is none.
    fn remove(&mut self, first: PageId) -> u64 {
        let count = self.by_first.remove(&first).unwrap_or(0);
        self.by_count.remove(&(count, first));
        self.pages -= count;
        count
    }
}

/// Allocates and frees the pages of one commit.
pub(crate) struct Allocator<'a> {
    pub freelist: &'a mut Freelist,
    pub strategy: Strategy,
    pub page_size: usize,
    pub txid: u64,
    /// The high-water mark.
    pub pages: u64,
    pub written: Vec<Extent>,
    pub freed: Vec<Extent>,
}

impl Allocator<'_> {
    /// Allocates consecutive pages for `bytes`, growing the file if necessary.
    pub fn allocate(&mut self, bytes: usize) -> Extent {
        let count = bytes.div_ceil(self.page_size) as u64;
        let random = self.random(self.written.len() as u64);
        let first = self.freelist.take(count, self.strategy, random).unwrap_or(self.pages);
        let extent = Extent { first, count };
        self.pages = self.pages.max(extent.end());
        self.written.push(extent);
        extent
    }

    /// Frees a node's pages, if it has any. This commit cannot reuse them.
    ///
    /// Until the new meta page is written, they belong to the version that a crash would return to.
    pub fn free(&mut self, extent: Extent) {
        if extent.count > 0 {
            self.freed.push(extent);
        }
    }

    /// Hashes `n` with the transaction ID (SplitMix64), in place of Go's random map order.
    pub fn random(&self, n: u64) -> u64 {
        let x = (self.txid.rotate_left(32) ^ n).wrapping_add(0x9E37_79B9_7F4A_7C15);
        let x = (x ^ (x >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        let x = (x ^ (x >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        x ^ (x >> 31)
    }
}
