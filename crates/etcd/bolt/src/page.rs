//! Describes pages and the positions of rows in them, without serializing anything.

use crate::database::{Database, Version};
use crate::format::{BUCKET_HEADER, ELEMENT, Extent, PAGE_HEADER, PageId};
use crate::node::{Entries, Node, page_bytes, search};
use crate::row::{Key, Row, Value};
use std::ops::Range;

/// A branch or leaf page, with its overflow pages.
#[derive(Debug)]
pub struct Page<'a, V> {
    /// The page ID.
    pub id: PageId,
    /// The number of overflow pages that follow it.
    pub overflow: u32,
    /// The bucket's name, or `None` for the root bucket.
    pub bucket: Option<&'a Key>,
    /// The size in bytes of the header, elements, keys and values.
    pub used: usize,
    pub(crate) source: Source<'a, V>,
}

#[derive(Debug)]
pub(crate) enum Source<'a, V> {
    Root(&'a Node<u32>, &'a Version<V>),
    Bucket(&'a Node<V>),
}

/// An entry of a page.
#[derive(Debug)]
pub struct Element<'a, V> {
    /// The key.
    pub key: &'a Key,
    /// The offset of the key from the start of the page, in bytes. The value follows the key.
    pub offset: usize,
    /// The size of the value in bytes; 0 in a branch.
    pub value_size: usize,
    /// What the key refers to.
    pub content: Content<'a, V>,
}

/// What an [`Element`] refers to.
#[derive(Debug)]
pub enum Content<'a, V> {
    /// A row's value.
    Value(&'a V),
    /// A child of a branch.
    Child(PageId),
    /// A bucket.
    Bucket {
        /// Its root page, or `None` if it is inline.
        root: Option<PageId>,
    },
}

/// Where a row is stored. Ranges are in bytes from the start of the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Location {
    /// The leaf page. For an inline bucket, it is a leaf of the root bucket.
    pub page: PageId,
    /// The number of overflow pages that follow it.
    pub overflow: u32,
    /// The row's leaf element.
    pub element: Range<usize>,
    /// The key.
    pub key: Range<usize>,
    /// The value.
    pub value: Range<usize>,
    /// The size in bytes of the page without its padding.
    pub used: usize,
    /// The pages from the root bucket's root to `page`, inclusive.
    pub path: Vec<PageId>,
}

/// Lays out `rows` in a page that starts at offset `start`.
fn elements<'a, T: Value, V>(
    rows: &'a [Row<T>],
    start: usize,
    content: impl Fn(&'a Row<T>) -> Content<'a, V>,
) -> Vec<Element<'a, V>> {
    let mut next = start + PAGE_HEADER + rows.len() * ELEMENT;
    let element = |row: &'a Row<T>| {
        let (offset, value_size) = (next, row.value.size());
        next += row.key.len() + value_size;
        Element { key: &row.key, offset, value_size, content: content(row) }
    };
    rows.iter().map(element).collect()
}

impl<V: Value> Node<V> {
    /// Lays out the node at offset `start`. `content` describes the rows of a leaf.
    pub(crate) fn elements<'a, W>(
        &'a self,
        start: usize,
        content: impl Fn(&'a Row<V>) -> Content<'a, W>,
    ) -> Vec<Element<'a, W>> {
        match &self.entries {
            Entries::Leaf(rows) => elements(rows, start, content),
            Entries::Branch(children) => elements(children, start, |c| Content::Child(c.value.extent.first)),
        }
    }

    /// Finds a row in a tree whose root, if it is inline, is at `outer`'s value.
    fn locate(&self, key: &[u8], outer: Option<Location>) -> Option<Location> {
        let (mut path, mut extent, mut start, mut used) = (Vec::new(), Extent::default(), 0, 0);
        if let Some(outer) = outer {
            (path, used) = (outer.path, outer.used);
            extent = Extent { first: outer.page, count: u64::from(outer.overflow) + 1 };
            start = outer.value.start + BUCKET_HEADER;
        }
        let rows = self.descend(key, |node| {
            if !node.is_inline() {
                (extent, start) = (node.extent, 0);
                path.push(extent.first);
            }
        });
        if start == 0 {
            used = page_bytes(rows);
        }
        let i = search(rows, key).ok()?;
        let found = elements(rows, start, |row| Content::Value(&row.value)).swap_remove(i);
        let (element, value) = (start + PAGE_HEADER + i * ELEMENT, found.offset + key.len());
        Some(Location {
            page: extent.first,
            overflow: (extent.count - 1) as u32,
            element: element..element + ELEMENT,
            key: found.offset..value,
            value: value..value + found.value_size,
            used,
            path,
        })
    }
}

impl<'a, V: Value> Page<'a, V> {
    fn new<T: Value>(node: &Node<T>, bucket: Option<&'a Key>, source: Source<'a, V>) -> Page<'a, V> {
        let overflow = (node.extent.count - 1) as u32;
        Page { id: node.extent.first, overflow, bucket, used: node.bytes(), source }
    }

    /// Returns the page and its overflow pages.
    pub fn extent(&self) -> Extent {
        Extent { first: self.id, count: u64::from(self.overflow) + 1 }
    }

    /// Returns whether the page is a branch.
    pub fn is_branch(&self) -> bool {
        match self.source {
            Source::Root(node, _) => matches!(node.entries, Entries::Branch(_)),
            Source::Bucket(node) => matches!(node.entries, Entries::Branch(_)),
        }
    }

    /// Returns the entries in key order.
    pub fn elements(&self) -> Vec<Element<'a, V>> {
        match self.source {
            Source::Bucket(node) => node.elements(0, |row| Content::Value(&row.value)),
            Source::Root(node, version) => node.elements(0, |row| {
                let root = &version.buckets[&row.key];
                Content::Bucket { root: (!root.is_inline()).then_some(root.extent.first) }
            }),
        }
    }

    /// Returns the rows of `bucket` in this page: those of a leaf, or of an inline bucket in a root bucket leaf.
    pub fn rows_of(&self, bucket: &[u8]) -> Vec<Element<'a, V>> {
        match self.source {
            _ if self.is_branch() => Vec::new(),
            Source::Bucket(_) if self.bucket.is_some_and(|name| **name == *bucket) => self.elements(),
            Source::Bucket(_) => Vec::new(),
            Source::Root(_, version) => {
                let inline = |e: &Element<V>| {
                    **e.key == *bucket && matches!(e.content, Content::Bucket { root: None })
                };
                let Some(outer) = self.elements().into_iter().find(inline) else { return Vec::new() };
                let start = outer.offset + bucket.len() + BUCKET_HEADER;
                version.buckets[bucket].elements(start, |row| Content::Value(&row.value))
            }
        }
    }
}

impl<V: Value> Version<V> {
    /// Iterates over the pages of all trees.
    pub(crate) fn pages(&self) -> impl Iterator<Item = Page<'_, V>> {
        let root = self.root.nodes().map(|node| Page::new(node, None, Source::Root(node, self)));
        let buckets = self.buckets.iter().filter(|(_, root)| !root.is_inline());
        root.chain(buckets.flat_map(|(name, root)| {
            root.nodes().map(move |node| Page::new(node, Some(name), Source::Bucket(node)))
        }))
    }
}

impl<V: Value> Database<V> {
    /// Returns the branches and leaves in file order. The other pages are meta, pending or free.
    pub fn pages(&self) -> Vec<Page<'_, V>> {
        let mut pages: Vec<_> = self.current.pages().collect();
        pages.sort_unstable_by_key(|page| page.id);
        pages
    }

    /// Returns the branch or leaf that is page `id` or overflows into it. Takes time linear in the number of pages.
    pub fn page(&self, id: PageId) -> Option<Page<'_, V>> {
        self.current.pages().find(|page| (page.id..page.extent().end()).contains(&id))
    }

    /// Returns the position of a row in the file.
    pub fn locate(&self, bucket: &[u8], key: &[u8]) -> Option<Location> {
        let outer = self.current.root.locate(bucket, None)?;
        self.current.buckets.get(bucket)?.locate(key, Some(outer))
    }
}
