//! Finds the rows that a damaged or truncated file still has.
//!
//! The trees are walked as far as their pages are intact. Every other page is then tried as a leaf, because a lost
//! branch hides intact children. Such a leaf can also be a free page, with rows that were deleted long ago:
//!
//! ```text
//!   meta ─▶ root ─▶ branch ─┬─▶ leaf                   reached
//!                           └─▶ zeroed ╌╌▶ leaf        not reached, and current
//!                                          leaf        not reached, and stale
//! ```
//!
//! Only meta pages have a checksum. A page is damaged if its structure is invalid, and an overflow page if it is
//! missing, has only zeros, or has become another node's first page. Other changes to a value are not noticed.

use super::check::is_zeroed;
use super::parse::{self, Entry, HEAD_SIZE, Header, MetaPage};
use super::schedule::MAX_NODE;
use super::{Error, Problem, truncated};
use crate::format::{BRANCH, FREELIST, LEAF, META_PAGES, PAGE_SIZE};
use crate::{Key, LayoutProblem, Meta, PageId};
use bytes::Bytes;
use indexmap::IndexSet;
use std::ops::Range;

/// What [`salvage`] reports. All that concerns the trees comes before the first row that they do not reach.
#[derive(Debug)]
pub enum Finding {
    /// A row whose key is intact.
    Row(FoundRow),
    /// Consecutive pages of a leaf whose header or elements are lost. They can hold whole rows, but only the caller
    /// knows how those start and end. Like any unreached row, they may be stale.
    Fragment {
        /// The position in bytes.
        offset: u64,
        /// The pages.
        bytes: Bytes,
    },
    /// What is lost, and why.
    Loss(Lost, Error),
}

/// A row in a leaf.
#[derive(Debug)]
pub struct FoundRow {
    /// The name of the bucket whose tree reaches the leaf. If none does, the row may be stale.
    pub bucket: Option<Key>,
    /// The row's key.
    pub key: Key,
    /// The value, up to its first damaged page.
    pub value: Bytes,
    /// Whether that is the whole value.
    pub is_whole: bool,
    /// The position of the value in the file, in bytes.
    pub offset: u64,
}

/// The inclusive lower and the exclusive upper bound of some keys. `None` is no bound.
pub type Bounds = [Option<Key>; 2];

/// A part of the database that its trees no longer lead to.
#[derive(Debug)]
pub enum Lost {
    /// Whatever rows the named bucket has within these bounds.
    Rows(Key, Bounds),
    /// The buckets whose names are within these bounds.
    Buckets(Bounds),
    /// The last commit, if the invalid meta page was the newer one.
    LastCommit,
}

impl Lost {
    fn of(bucket: &Option<Key>, bounds: Bounds) -> Lost {
        match bucket {
            Some(bucket) => Lost::Rows(bucket.clone(), bounds),
            None => Lost::Buckets(bounds),
        }
    }
}

/// Reports whether a key is within bounds.
pub fn is_within([low, high]: &Bounds, key: &[u8]) -> bool {
    low.as_ref().is_none_or(|low| **low <= *key) && high.as_ref().is_none_or(|high| *key < **high)
}

/// Passes every row that can be read to `found`, with what is lost. `read` returns as much of a byte range as exists.
/// The work is linear in `size`, the file's size in bytes. Without a valid meta page, pages are taken to have 4 KiB.
///
/// # Errors
/// Only those of `read`.
pub async fn salvage<E>(
    size: u64,
    read: impl AsyncFn(Range<u64>) -> Result<Bytes, E>,
    mut found: impl FnMut(Finding),
) -> Result<(), E> {
    let head = MetaPage::newest(&read(0..size.min(HEAD_SIZE)).await?);
    let page_size = u64::from(head.map_or(PAGE_SIZE, |head| head.meta.page_size));
    let mut file = File { read, size, page_size, is_taken: vec![false; size.div_ceil(page_size) as usize] };
    match head {
        Ok(head) => {
            file.walk(head.meta, &mut found).await?;
            if head.is_alone {
                found(Finding::Loss(Lost::LastCommit, Problem::InvalidMeta.at(1 - head.id)));
            }
        }
        Err(error) => found(Finding::Loss(Lost::Buckets([None, None]), error)),
    }
    file.search(&mut found).await
}

struct File<R> {
    read: R,
    size: u64,
    page_size: u64,
    /// Whether each page has been read as a part of a node.
    is_taken: Vec<bool>,
}

/// A page, and those of its overflow pages that exist and belong to no other node.
struct Node {
    header: Header,
    /// Its position in the file, in bytes.
    offset: u64,
    bytes: Bytes,
    /// The parts of `bytes` that have been erased, in order.
    zeroed: Vec<Range<usize>>,
}

impl<E, R: AsyncFn(Range<u64>) -> Result<Bytes, E>> File<R> {
    async fn page(&self, id: PageId) -> Result<Bytes, E> {
        let [start, end] = [id, id + 1].map(|id| id.saturating_mul(self.page_size).min(self.size));
        (self.read)(start..end).await
    }

    /// Reads the node that starts at a page within the file. Nodes cannot overlap, because each ends before the next.
    async fn node(&self, id: PageId) -> Result<Result<Node, Problem>, E> {
        let first = self.page(id).await?;
        let header = match Header::parse(&first) {
            _ if is_zeroed(&first) => return Ok(Err(Problem::Zeroed)),
            Some(header) if header.id == id => header,
            other => return Ok(Err(Problem::WrongId(other.map_or(0, |header| header.id)))),
        };
        if !starts_node(&first, id) {
            return Ok(Err(Problem::WrongType(header.flags)));
        }
        let mut bytes = first.to_vec();
        for next in (id + 1..self.is_taken.len() as u64).take(header.overflow as usize) {
            let page = self.page(next).await?;
            if starts_node(&page, next) || bytes.len() as u64 >= MAX_NODE {
                break;
            }
            bytes.extend_from_slice(&page);
        }
        let (bytes, size) = (Bytes::from(bytes), self.page_size as usize);
        let used = parse::leaf_ranges(&bytes, header).last().map_or(0, |(.., value)| value.end);
        let pages = bytes[..used.min(bytes.len())].chunks(size).zip((0..).step_by(size));
        let zeroed = pages.filter(|(page, _)| is_zeroed(page)).map(|(_, at)| at..at + size).collect();
        Ok(Ok(Node { header, offset: id * self.page_size, bytes, zeroed }))
    }

    fn take(&mut self, node: &Node) {
        let first = node.header.id as usize;
        self.is_taken[first..first + node.bytes.len().div_ceil(self.page_size as usize)].fill(true);
    }

    /// Visits what the root leads to.
    async fn walk(&mut self, meta: Meta, found: &mut impl FnMut(Finding)) -> Result<(), E> {
        let mut pending: Vec<(PageId, Option<Key>, Bounds)> = vec![(meta.root, None, [None, None])];
        // A node that is malformed or does not fit its parent is not taken, so that the search finds it.
        let mut visited = IndexSet::new();
        while let Some((id, bucket, bounds)) = pending.pop() {
            let node = match () {
                () if !(META_PAGES..meta.pages).contains(&id) => {
                    Err(Problem::Layout(LayoutProblem::OutOfBounds).at(id))
                }
                () if id >= self.is_taken.len() as u64 => Err(truncated(meta, self.size)),
                () if !visited.insert(id) => Err(Problem::Layout(LayoutProblem::MultipleReferences).at(id)),
                () => self.node(id).await?.map_err(|problem| problem.at(id)),
            };
            let result = node.and_then(|node| {
                match node.header.flags {
                    BRANCH => node.children(&bounds).map(|children| {
                        pending.extend(children.into_iter().map(|(id, bounds)| (id, bucket.clone(), bounds)));
                    }),
                    LEAF => {
                        self.leaf(meta, &node, &bucket, &bounds, found).map(|roots| pending.extend(roots))
                    }
                    flags => Err(Problem::WrongType(flags)),
                }
                .inspect(|()| {
                    if !node.is_malformed() {
                        self.take(&node);
                    }
                })
                .map_err(|problem| problem.at(id))
            });
            if let Err(error) = result {
                found(Finding::Loss(Lost::of(&bucket, bounds), error));
            }
        }
        Ok(())
    }

    /// Visits the pages that [`File::walk`] has not.
    async fn search(&mut self, found: &mut impl FnMut(Finding)) -> Result<(), E> {
        // The consecutive pages before `id` that have data, but belong to no node.
        let mut fragment = Vec::new();
        let (end, mut offset) = (self.is_taken.len() as u64, 0);
        for id in META_PAGES..=end {
            let node =
                if id == end || self.is_taken[id as usize] { None } else { Some(self.node(id).await?) };
            let is_orphan = matches!(node, Some(Err(problem)) if problem != Problem::Zeroed);
            if !fragment.is_empty() && (!is_orphan || fragment.len() as u64 >= MAX_NODE) {
                found(Finding::Fragment { offset, bytes: std::mem::take(&mut fragment).into() });
            }
            if is_orphan {
                offset = id * self.page_size - fragment.len() as u64;
                fragment.extend_from_slice(&self.page(id).await?);
            } else if let Some(Ok(mut node)) = node {
                // A zeroed page may have been the first of a later node, which has overwritten the next ones too.
                node.bytes.truncate(node.zeroed.first().map_or(usize::MAX, |zeroed| zeroed.start));
                self.take(&node);
                node.unreached_rows().for_each(&mut *found);
                if node.is_malformed() {
                    found(Finding::Fragment { offset: node.offset, bytes: node.bytes });
                }
            }
        }
        Ok(())
    }

    /// Reports the rows of a leaf that a tree reaches. For one of the root bucket, returns the roots of the buckets.
    fn leaf(
        &self,
        meta: Meta,
        node: &Node,
        bucket: &Option<Key>,
        bounds: &Bounds,
        found: &mut impl FnMut(Finding),
    ) -> Result<Vec<(PageId, Option<Key>, Bounds)>, Problem> {
        let (id, entries, mut roots) = (node.header.id, node.entries(), Vec::new());
        if !entries.iter().flatten().all(|(entry, _)| is_within(bounds, &entry.key)) {
            return Err(Problem::Layout(LayoutProblem::KeyOrder));
        }
        if entries.is_empty() && *bounds != [None, None] {
            // Only a root can be empty.
            return Err(Problem::InvalidElement(0));
        }
        let cause = |i: usize| match node.zeroed.first() {
            Some(zeroed) => Problem::Zeroed.at(id + zeroed.start as u64 / self.page_size),
            None if node.offset + node.bytes.len() as u64 == self.size => truncated(meta, self.size),
            None => Problem::InvalidElement(i).at(id),
        };
        // The first of the rows that are lost since the last whole one, with the lowest key that it can have.
        let (mut gap, mut low) = (None, bounds[0].clone());
        for (i, entry) in entries.into_iter().enumerate() {
            let Some((entry, is_whole)) = entry else {
                gap.get_or_insert((i, low.clone()));
                continue;
            };
            low = Some(entry.key.clone());
            if !is_whole || bucket.is_none() && parse::bucket(&entry).is_none() {
                gap.get_or_insert((i, low.clone()));
            } else if let Some((first, from)) = gap.take() {
                found(Finding::Loss(Lost::of(bucket, [from, low.clone()]), cause(first)));
            }
            match (bucket, parse::bucket(&entry)) {
                (Some(_), _) => found(node.row(bucket.clone(), entry, is_whole)),
                (None, Some((0, inline))) => {
                    inline.into_iter().for_each(|row| found(node.row(low.clone(), row, true)));
                }
                (None, Some((root, _))) => roots.push((root, low.clone(), [None, None])),
                (None, None) => {}
            }
        }
        if let Some((first, from)) = gap {
            found(Finding::Loss(Lost::of(bucket, [from, bounds[1].clone()]), cause(first)));
        }
        Ok(roots)
    }
}

/// Reports whether a page starts with a header that has its own ID.
fn starts_node(page: &[u8], id: PageId) -> bool {
    Header::parse(page)
        .is_some_and(|header| header.id == id && matches!(header.flags, BRANCH | LEAF | FREELIST))
}

impl Node {
    /// Reports whether this is a leaf whose elements may not lead to all of its rows.
    fn is_malformed(&self) -> bool {
        let valid = parse::leaf_ranges(&self.bytes, self.header).count();
        self.header.flags == LEAF && (valid == 0 || valid < self.header.count.into())
    }

    /// Returns the part of a range before the first byte that is missing or erased.
    fn intact(&self, range: &Range<usize>) -> Bytes {
        let next = self.zeroed.partition_point(|zeroed| zeroed.end <= range.start);
        let end = self.zeroed.get(next).map_or(usize::MAX, |zeroed| zeroed.start).min(self.bytes.len());
        self.bytes.slice(range.start.min(end)..range.end.min(end))
    }

    /// Returns each element of a leaf whose key is intact, with whether all of its value is.
    fn entries(&self) -> Vec<Option<(Entry, bool)>> {
        let entry = |(is_bucket, key, value): (bool, Range<usize>, Range<usize>)| {
            let key = Some(self.intact(&key)).filter(|intact| intact.len() == key.len())?;
            let entry = Entry { is_bucket, key: key[..].into(), value: self.intact(&value) };
            let is_whole = entry.value.len() == value.len();
            Some((entry, is_whole))
        };
        let mut entries = Vec::from_iter(parse::leaf_ranges(&self.bytes, self.header).map(entry));
        // One gap stands for all the elements from the first invalid one.
        entries.resize_with(usize::from(self.header.count).min(entries.len() + 1), || None);
        entries
    }

    /// Returns the rows of a leaf that no tree reaches, including those of its inline buckets.
    fn unreached_rows(&self) -> impl Iterator<Item = Finding> {
        let entries = if self.header.flags == LEAF { self.entries() } else { Vec::new() };
        entries.into_iter().flatten().flat_map(move |(entry, is_whole)| {
            let rows = parse::bucket(&entry).map_or_else(|| vec![entry], |(_, inline)| inline);
            rows.into_iter().map(move |row| self.row(None, row, is_whole))
        })
    }

    /// Returns the children of a branch, each with the bounds of its keys.
    fn children(&self, bounds: &Bounds) -> Result<Vec<(PageId, Bounds)>, Problem> {
        let children = parse::branch(&self.bytes, self.header)?;
        let is_ordered = children.is_sorted_by(|(a, _), (b, _)| a < b);
        if children.is_empty() || !is_ordered || !children.iter().all(|(key, _)| is_within(bounds, key)) {
            return Err(Problem::Layout(LayoutProblem::KeyOrder));
        }
        let highs = children[1..].iter().map(|(key, _)| Some(key.clone())).chain([bounds[1].clone()]);
        Ok(children.iter().zip(highs).map(|((key, id), high)| (*id, [Some(key.clone()), high])).collect())
    }

    /// Describes a row whose value is a slice of this node.
    fn row(&self, bucket: Option<Key>, Entry { key, value, .. }: Entry, is_whole: bool) -> Finding {
        let within = if value.is_empty() { 0 } else { value.as_ptr().addr() - self.bytes.as_ptr().addr() };
        Finding::Row(FoundRow { bucket, key, value, is_whole, offset: self.offset + within as u64 })
    }
}
