//! Visits the pages that are in use, without doing I/O: the caller supplies each slice of the file on request.
//!
//! Free pages still hold old leaves, so only the tree can tell which pages count. It is visited one level at a
//! time, and each level in file order. Nearly all pages are leaves, so most of the file is read in large slices.
//! Every page is claimed once, which rules out cycles and bounds the work by the size of the file.

use super::meta::{HEAD_SIZE, Meta};
use super::node::{self, Content, Element, Header, KeyBounds, Node, u64_at};
use super::{BoltError, FREELIST, LEAF, Problem};
use bytes::Bytes;
use std::ops::Range;

/// A slice grows to this many bytes, unless a single node is larger.
const SLICE: u64 = 4 << 20;
/// Up to this many unneeded bytes are read in order to join two pages in one slice.
const GAP: u64 = 128 << 10;
/// The size limit of a node in bytes. A leaf with large values has at most four, of about 1.5 MB by default.
const MAX_NODE: u64 = 256 << 20;
/// Each level at least doubles the number of pages, so valid trees are shallower.
const MAX_DEPTH: u32 = 48;
/// The length of a bucket's header: its root page ID and its sequence.
const BUCKET_HEADER: usize = 16;

/// A page that is referred to and has not been visited.
struct Pending {
    id: u64,
    /// The number of pages that the node is known to have. It is 1 until its header has been read.
    pages: u64,
    bucket: Option<Bytes>,
    bounds: KeyBounds,
}

/// A traversal of a bbolt file. Call [`Walk::feed`] with the bytes at [`Walk::wanted`] until there are none.
pub struct Walk {
    file_size: u64,
    meta: Option<Meta>,
    /// Whether each page has been referred to.
    claimed: Vec<bool>,
    /// The rest of the current level, in descending order of page ID.
    level: Vec<Pending>,
    next_level: Vec<Pending>,
    depth: u32,
}

impl Walk {
    /// Starts to traverse a file of `file_size` bytes. Anything after the last page, such as the SHA-256 of a
    /// snapshot, is ignored.
    pub fn new(file_size: u64) -> Walk {
        Walk {
            file_size,
            meta: None,
            claimed: Vec::new(),
            level: Vec::new(),
            next_level: Vec::new(),
            depth: 0,
        }
    }

    /// Returns the meta page in effect, once the first slice has been fed.
    pub fn meta(&self) -> Option<Meta> {
        self.meta
    }

    /// Returns the byte range to supply next, or `None` when every page has been visited.
    pub fn wanted(&self) -> Option<Range<u64>> {
        let Some(meta) = self.meta else { return Some(0..self.file_size.min(HEAD_SIZE)) };
        let size = u64::from(meta.page_size);
        let mut ranges = self.level.iter().rev().map(|node| node.id * size..(node.id + node.pages) * size);
        let mut slice = ranges.next()?;
        for next in ranges {
            if next.start > slice.end + GAP || next.end > slice.start + SLICE {
                break;
            }
            slice.end = slice.end.max(next.end);
        }
        Some(slice)
    }

    /// Takes the bytes at [`Walk::wanted`], and calls `visit` for each node in them. A parent is visited before its
    /// children, but leaves are not visited in key order.
    ///
    /// # Errors
    /// A [`BoltError`] if the file is damaged or `data` is short, or else the first error of `visit`.
    pub fn feed<E: From<BoltError>>(
        &mut self,
        data: &Bytes,
        mut visit: impl FnMut(Node) -> Result<(), E>,
    ) -> Result<(), E> {
        match (self.meta, self.wanted()) {
            (None, _) => self.open(data)?,
            (Some(_), None) => {}
            (Some(meta), Some(slice)) => {
                let size = slice.start + data.len() as u64;
                if size < slice.end {
                    return Err(truncated(meta, size).into());
                }
                while let Some((pending, page)) = self.take_node(meta, slice.start, data)? {
                    self.visit_node(meta, pending, &page, &mut visit)?;
                }
            }
        }
        if self.level.is_empty() {
            self.level = std::mem::take(&mut self.next_level);
            self.level.sort_unstable_by_key(|node| std::cmp::Reverse(node.id));
            self.depth += 1;
        }
        match self.level.last() {
            Some(node) if self.depth > MAX_DEPTH => Err(Problem::TooDeep.at(node.id).into()),
            _ => Ok(()),
        }
    }

    fn open(&mut self, head: &[u8]) -> Result<(), BoltError> {
        let meta = Meta::newest(head)?;
        if self.file_size < meta.size() {
            return Err(truncated(meta, self.file_size));
        }
        self.meta = Some(meta);
        self.claimed = vec![false; meta.pages as usize];
        let mut roots = meta.freelist.into_iter().chain([meta.root]);
        roots.try_for_each(|id| self.refer(meta.id, id, None, KeyBounds::default()))
    }

    /// Marks page `id` as used by page `from`.
    fn claim(&mut self, from: u64, id: u64) -> Result<(), BoltError> {
        let claimed = usize::try_from(id).ok().filter(|id| *id > 1).and_then(|id| self.claimed.get_mut(id));
        if std::mem::replace(claimed.ok_or(Problem::OutOfBounds(id).at(from))?, true) {
            return Err(Problem::MultipleReferences(id).at(from));
        }
        Ok(())
    }

    fn refer(
        &mut self,
        from: u64,
        id: u64,
        bucket: Option<Bytes>,
        bounds: KeyBounds,
    ) -> Result<(), BoltError> {
        self.claim(from, id)?;
        self.next_level.push(Pending { id, pages: 1, bucket, bounds });
        Ok(())
    }

    /// Removes the next node of the level and returns its bytes, if `data`, from offset `start`, has them all.
    fn take_node(
        &mut self,
        meta: Meta,
        start: u64,
        data: &Bytes,
    ) -> Result<Option<(Pending, Bytes)>, BoltError> {
        let size = u64::from(meta.page_size);
        let Some(&Pending { id, pages: known, .. }) = self.level.last() else { return Ok(None) };
        let bytes = |pages: u64| {
            let (from, to) = (id * size - start, (id + pages) * size - start);
            (to <= data.len() as u64).then(|| data.slice(from as usize..to as usize))
        };
        let Some(header) = bytes(1).and_then(|page| Header::parse(&page)) else { return Ok(None) };
        let pages = u64::from(header.overflow) + 1;
        if header.id != id {
            return Err(Problem::WrongId(header.id).at(id));
        }
        if pages * size > MAX_NODE {
            return Err(Problem::TooLarge(header.overflow).at(id));
        }
        (id + known..id + pages).try_for_each(|overflow| self.claim(id, overflow))?;
        let pending = Pending { pages, ..self.level.pop().expect("the level is not empty") };
        let Some(page) = bytes(pages) else {
            self.level.push(pending);
            return Ok(None);
        };
        Ok(Some((pending, page)))
    }

    fn visit_node<E: From<BoltError>>(
        &mut self,
        meta: Meta,
        Pending { id, pages, bucket, bounds }: Pending,
        page: &Bytes,
        visit: &mut impl FnMut(Node) -> Result<(), E>,
    ) -> Result<(), E> {
        let content = match Header::parse(page).map_or(0, |header| header.flags) {
            FREELIST if meta.freelist == Some(id) => Ok(Content::Freelist),
            flags if meta.freelist == Some(id) => Err(Problem::WrongType(flags)),
            // The keys of a branch are kept as bounds, and must not keep the whole slice in memory.
            flags if flags != LEAF => node::parse(&Bytes::copy_from_slice(page), 0, &bounds),
            _ => node::parse(page, 0, &bounds),
        };
        let content = content.map_err(|problem| problem.at(id))?;
        let mut inline = Vec::new();
        match &content {
            Content::Branch(children) => {
                for (i, child) in children.iter().enumerate() {
                    let high = children.get(i + 1).map(|next| &next.key).or(bounds.high.as_ref()).cloned();
                    self.refer(id, child.page, bucket.clone(), KeyBounds { low: child.key.clone(), high })?;
                }
            }
            // etcd has no buckets below the top level.
            Content::Leaf(elements) if bucket.is_none() => {
                for (i, element) in elements.iter().enumerate().filter(|(_, element)| element.is_bucket) {
                    inline.extend(self.open_bucket(id, i as u16, element)?);
                }
            }
            Content::Leaf(_) | Content::Freelist => {}
        }
        visit(Node { id, pages: pages as u32, bucket, inline: false, content })?;
        inline.into_iter().try_for_each(visit)
    }

    /// Queues the root page of the bucket in an element of page `id`, or returns its leaf if that is inline.
    fn open_bucket(&mut self, id: u64, index: u16, element: &Element) -> Result<Option<Node>, BoltError> {
        let bucket = Some(Bytes::copy_from_slice(&element.key));
        let root = element.value.get(..BUCKET_HEADER).and_then(|header| u64_at(header, 0));
        let root = root.ok_or(Problem::ElementOutOfBounds(index).at(id))?;
        if root != 0 {
            return self.refer(id, root, bucket, KeyBounds::default()).map(|()| None);
        }
        let base = element.offset + (element.key.len() + BUCKET_HEADER) as u32;
        match node::parse(&element.value.slice(BUCKET_HEADER..), base, &KeyBounds::default()) {
            Ok(content @ Content::Leaf(_)) => Ok(Some(Node { id, pages: 0, bucket, inline: true, content })),
            Ok(_) => Err(Problem::WrongType(super::BRANCH).at(id)),
            Err(problem) => Err(problem.at(id)),
        }
    }
}

/// Returns the error for a file that ends after `size` bytes.
fn truncated(meta: Meta, size: u64) -> BoltError {
    Problem::Truncated { size, expected: meta.size() }.at(size / u64::from(meta.page_size))
}
