//! Decides which slices of a file to read, and cuts them into pages.
//!
//! Free pages still hold old leaves, so only the tree can tell which pages count. It is visited one level at a
//! time, and each level in file order. Nearly all pages are leaves, so most of the file is read in large slices.
//! Every page is claimed once, which rules out cycles and bounds the work by the size of the file.

use super::check::is_zeroed;
use super::parse::Header;
use super::{Error, Problem};
use crate::format::META_PAGES;
use crate::{Key, Meta, PageId};
use bytes::Bytes;
use std::cmp::Reverse;
use std::ops::Range;

/// A slice grows to this many bytes, unless a single page with its overflow pages is larger.
const SLICE: u64 = 4 << 20;
/// Up to this many unneeded bytes are read in order to join two pages in one slice.
const GAP: u64 = 128 << 10;
/// The size limit of a page with its overflow pages, in bytes. A leaf has at most four large values, each of which
/// is limited to 1.5 MiB by default.
pub(super) const MAX_NODE: u64 = 256 << 20;

/// A page that is referred to and has not been visited.
struct Pending {
    id: PageId,
    /// The number of pages that it is known to take. It is 1 until its header has been read.
    pages: u64,
    bucket: Option<Key>,
}

/// A page with its overflow pages.
pub(super) struct Visit {
    pub header: Header,
    pub bytes: Bytes,
    /// `None` for the root bucket and the freelist.
    pub bucket: Option<Key>,
}

pub(super) struct Schedule {
    page_size: u64,
    /// Whether each page has been referred to.
    claimed: Vec<bool>,
    /// The rest of the current level, in descending order of page ID.
    level: Vec<Pending>,
    next_level: Vec<Pending>,
}

impl Schedule {
    pub fn new(meta: Meta) -> Schedule {
        let (page_size, claimed) = (meta.page_size.into(), vec![false; meta.pages as usize]);
        Schedule { page_size, claimed, level: Vec::new(), next_level: Vec::new() }
    }

    /// Marks page `id` as used by page `from`.
    fn claim(&mut self, from: PageId, id: PageId) -> Result<(), Error> {
        if !(META_PAGES..self.claimed.len() as u64).contains(&id) {
            return Err(Problem::OutOfBounds(id).at(from));
        }
        if std::mem::replace(&mut self.claimed[id as usize], true) {
            return Err(Problem::MultipleReferences(id).at(from));
        }
        Ok(())
    }

    /// Adds a page that page `from` refers to.
    pub fn add(&mut self, from: PageId, id: PageId, bucket: Option<Key>) -> Result<(), Error> {
        self.claim(from, id)?;
        self.next_level.push(Pending { id, pages: 1, bucket });
        Ok(())
    }

    /// Returns the pages that nothing has referred to so far.
    pub fn unclaimed(&self) -> impl Iterator<Item = PageId> {
        (META_PAGES..self.claimed.len() as u64).filter(|id| !self.claimed[*id as usize])
    }

    /// Starts the next level if the current one is finished.
    pub fn advance(&mut self) {
        if self.level.is_empty() {
            self.level = std::mem::take(&mut self.next_level);
            self.level.sort_unstable_by_key(|pending| Reverse(pending.id));
        }
    }

    /// Returns the next slice, in bytes.
    pub fn wanted(&self) -> Option<Range<u64>> {
        let size = self.page_size;
        let mut ranges =
            self.level.iter().rev().map(|pending| pending.id * size..(pending.id + pending.pages) * size);
        let mut slice = ranges.next()?;
        for next in ranges {
            if next.start > slice.end + GAP || next.end > slice.start + SLICE {
                break;
            }
            slice.end = slice.end.max(next.end);
        }
        Some(slice)
    }

    /// Removes the next page of the level, if the slice `data` from offset `start` has it and its overflow pages.
    pub fn take(&mut self, start: u64, data: &Bytes) -> Result<Option<Visit>, Error> {
        let size = self.page_size;
        let Some(&Pending { id, pages: known, .. }) = self.level.last() else { return Ok(None) };
        let bytes = |pages: u64| {
            let (from, to) = (id * size - start, (id + pages) * size - start);
            (to <= data.len() as u64).then(|| data.slice(from as usize..to as usize))
        };
        let Some(header) = bytes(1).and_then(|page| Header::parse(&page)) else { return Ok(None) };
        let pages = u64::from(header.overflow) + 1;
        if bytes(1).is_some_and(|page| is_zeroed(&page)) {
            return Err(Problem::Zeroed.at(id));
        }
        if header.id != id {
            return Err(Problem::WrongId(header.id).at(id));
        }
        if pages * size > MAX_NODE {
            return Err(Problem::TooLarge(header.overflow).at(id));
        }
        (id + known..id + pages).try_for_each(|overflow| self.claim(id, overflow))?;
        let pending = self.level.pop().expect("the level is not empty");
        let Some(bytes) = bytes(pages) else {
            self.level.push(Pending { pages, ..pending });
            return Ok(None);
        };
        Ok(Some(Visit { header, bytes, bucket: pending.bucket }))
    }
}
