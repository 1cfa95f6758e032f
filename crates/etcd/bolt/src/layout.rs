//! Builds a database from the pages of an existing file, keeping their IDs (bbolt `db.freepages`, `tx_check.go`).
//!
//! Every page that the trees do not reach is free, apart from the meta pages and a stored freelist. etcd relies on
//! this: it walks the trees when it opens the file, and saves writing the freelist in every commit.

use crate::database::{Database, Version};
use crate::format::{Extent, META_PAGES, Meta, PageId};
use crate::freelist::Freelist;
use crate::node::{Entries, Node};
use crate::row::{Key, Row, Value};
use indexmap::IndexMap;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The maximum depth of a tree. Each level at least doubles the number of pages, so valid trees are shallower.
const MAX_DEPTH: u32 = 64;

/// Where a bucket's rows are.
#[derive(Clone, Debug)]
pub enum BucketRoot<V> {
    /// Under this page.
    Page(PageId),
    /// In the bucket's value.
    Inline(Vec<Row<V>>),
}

/// A page that is inconsistent with the rest of the tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("page {page}: {problem}")]
pub struct LayoutError {
    /// The page's ID.
    pub page: PageId,
    /// What is wrong with it.
    pub problem: LayoutProblem,
}

/// The kinds of [`LayoutError`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, thiserror::Error)]
pub enum LayoutProblem {
    /// The page is a meta page, or extends past the high-water mark.
    #[error("out of bounds")]
    OutOfBounds,
    /// The page was not supplied, or is a leaf of the wrong kind of bucket.
    #[error("not a branch or leaf of its bucket")]
    Missing,
    /// The page is part of a cycle, has two parents, or overlaps another.
    #[error("multiple references")]
    MultipleReferences,
    /// The keys are not increasing, or are outside the range that the parent gives them.
    #[error("keys are out of order")]
    KeyOrder,
    /// The branch has no children, or its leaves differ in depth or are too deep.
    #[error("the tree is not balanced")]
    Unbalanced,
    /// The rows are larger than the page and its overflow pages.
    #[error("elements exceed the page")]
    Overfull,
}

/// The pages of a file, collected in any order. Pages that the root does not reach become free.
#[derive(Debug)]
pub struct Layout<V> {
    meta: Meta,
    branches: Branches,
    leaves: Leaves<V>,
    root_leaves: BTreeMap<PageId, (u32, Buckets<V>)>,
    freelist: Option<Extent>,
}

type Branches = IndexMap<PageId, (u32, Vec<(Key, PageId)>)>;
type Buckets<V> = Vec<(Key, BucketRoot<V>)>;
type Leaves<V> = IndexMap<PageId, Rc<Node<V>>>;

fn extent(first: PageId, overflow: u32) -> Extent {
    Extent { first, count: u64::from(overflow) + 1 }
}

impl<V: Value> Layout<V> {
    /// Starts the layout of the version that `meta` describes.
    pub fn new(meta: Meta) -> Layout<V> {
        Layout {
            meta,
            branches: Branches::new(),
            leaves: Leaves::new(),
            root_leaves: BTreeMap::new(),
            freelist: None,
        }
    }

    /// Adds a branch page of any bucket.
    pub fn branch(&mut self, id: PageId, overflow: u32, children: Vec<(Key, PageId)>) {
        self.branches.insert(id, (overflow, children));
    }

    /// Adds a leaf page of a bucket other than the root bucket.
    pub fn leaf(&mut self, id: PageId, overflow: u32, mut rows: Vec<Row<V>>) {
        rows.shrink_to_fit();
        self.leaves.insert(id, Node::stored(extent(id, overflow), Entries::Leaf(rows)));
    }

    /// Adds a leaf page of the root bucket.
    pub fn root_leaf(&mut self, id: PageId, overflow: u32, buckets: Vec<(Key, BucketRoot<V>)>) {
        self.root_leaves.insert(id, (overflow, buckets));
    }

    /// Adds the freelist page of a file that stores one. It is in use until the next commit.
    pub fn freelist(&mut self, id: PageId, overflow: u32) {
        self.freelist = Some(extent(id, overflow));
    }

    /// Links the pages into trees.
    ///
    /// # Errors
    /// The pages do not form disjoint, ordered and balanced trees below the high-water mark.
    pub fn finish(self) -> Result<Database<V>, LayoutError> {
        let Layout { meta, branches, mut leaves, root_leaves, freelist } = self;
        let mut linker = Linker { meta, branches, used: BTreeMap::new() };
        if let Some(extent) = freelist {
            if extent.first < META_PAGES || extent.end() > meta.pages {
                return Err(LayoutError { page: extent.first, problem: LayoutProblem::OutOfBounds });
            }
            linker.used.insert(extent.first, extent.count);
        }
        let mut buckets = BTreeMap::new();
        let mut bucket_leaves = Leaves::new();
        for (id, (overflow, values)) in root_leaves {
            let mut rows = Vec::new();
            for (name, root) in values {
                let root = match root {
                    BucketRoot::Page(root) => linker.link(root, &mut leaves, (None, None), 0)?.0,
                    BucketRoot::Inline(rows) if in_order(&rows, (None, None)) => {
                        Node::stored(Extent::default(), Entries::Leaf(rows))
                    }
                    BucketRoot::Inline(_) => {
                        return Err(LayoutError { page: id, problem: LayoutProblem::KeyOrder });
                    }
                };
                rows.push(Row { key: name.clone(), value: root.bucket_value_size() });
                buckets.insert(name, root);
            }
            bucket_leaves.insert(id, Node::stored(extent(id, overflow), Entries::Leaf(rows)));
        }
        let (root, _) = linker.link(meta.root, &mut bucket_leaves, (None, None), 0)?;
        if let Some(&page) = bucket_leaves.keys().min() {
            return Err(LayoutError { page, problem: LayoutProblem::Missing });
        }
        let db = Database::of(Version { meta, root, buckets }, linker.freelist()?);
        Ok(Database { stored_freelist: freelist, ..db })
    }
}

/// The inclusive lower and exclusive upper bound of a page's keys.
type Bounds<'a> = (Option<&'a Key>, Option<&'a Key>);

fn in_order<T>(rows: &[Row<T>], (low, high): Bounds) -> bool {
    rows.is_sorted_by(|a, b| a.key < b.key)
        && low.zip(rows.first()).is_none_or(|(low, first)| *low <= first.key)
        && high.zip(rows.last()).is_none_or(|(high, last)| last.key < *high)
}

struct Linker {
    meta: Meta,
    branches: Branches,
    /// The page counts of the nodes reached so far, by first page.
    used: BTreeMap<PageId, u64>,
}

impl Linker {
    /// Builds the tree under page `id` from `leaves` and the branches. Returns it with its height.
    fn link<T: Value>(
        &mut self,
        id: PageId,
        leaves: &mut Leaves<T>,
        bounds: Bounds,
        depth: u32,
    ) -> Result<(Rc<Node<T>>, u32), LayoutError> {
        let error = |problem| LayoutError { page: id, problem };
        let ensure = |holds: bool, problem| if holds { Ok(()) } else { Err(error(problem)) };
        ensure((META_PAGES..self.meta.pages).contains(&id), LayoutProblem::OutOfBounds)?;
        ensure(self.used.insert(id, 1).is_none(), LayoutProblem::MultipleReferences)?;
        let (node, height) = match self.branches.swap_remove(&id) {
            None => (leaves.swap_remove(&id).ok_or(error(LayoutProblem::Missing))?, 0),
            Some((overflow, references)) => {
                ensure(depth < MAX_DEPTH, LayoutProblem::Unbalanced)?;
                let mut children = Vec::with_capacity(references.len());
                let mut height = None;
                for (i, (key, child)) in references.iter().enumerate() {
                    let high = references.get(i + 1).map(|(next, _)| next).or(bounds.1);
                    let (value, below) = self.link(*child, leaves, (Some(key), high), depth + 1)?;
                    ensure(*height.get_or_insert(below) == below, LayoutProblem::Unbalanced)?;
                    children.push(Row { key: key.clone(), value });
                }
                let below = height.ok_or(error(LayoutProblem::Unbalanced))?;
                (Node::stored(extent(id, overflow), Entries::Branch(children)), below + 1)
            }
        };
        let ordered = match &node.entries {
            Entries::Leaf(rows) => in_order(rows, bounds),
            Entries::Branch(children) => in_order(children, bounds),
        };
        ensure(ordered, LayoutProblem::KeyOrder)?;
        ensure(node.extent.end() <= self.meta.pages, LayoutProblem::OutOfBounds)?;
        let capacity = node.extent.count * u64::from(self.meta.page_size);
        ensure(node.bytes() as u64 <= capacity, LayoutProblem::Overfull)?;
        self.used.insert(id, node.extent.count);
        Ok((node, height))
    }

    /// Collects the pages that were not reached.
    fn freelist(self) -> Result<Freelist, LayoutError> {
        let mut freelist = Freelist::default();
        let mut next = META_PAGES;
        for (first, count) in self.used.into_iter().chain([(self.meta.pages, 0)]) {
            let overlap = LayoutError { page: first, problem: LayoutProblem::MultipleReferences };
            freelist.release(Extent { first: next, count: first.checked_sub(next).ok_or(overlap)? });
            next = first + count;
        }
        Ok(freelist)
    }
}
