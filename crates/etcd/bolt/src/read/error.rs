//! The ways in which a file can be unreadable.

use crate::{LayoutError, LayoutProblem, PageId};

/// An error reading a bbolt file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, thiserror::Error)]
pub enum Error {
    /// Neither page 0 nor page 1 is a valid meta page. The message is bbolt's.
    #[error("invalid database")]
    Invalid,
    /// A page that the tree needs is missing or damaged.
    #[error("page {page}: {problem}")]
    Page {
        /// The page's ID. For an inline bucket, that of the page which contains it.
        page: PageId,
        /// What is wrong with it.
        problem: Problem,
    },
}

/// What is wrong with a page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, thiserror::Error)]
pub enum Problem {
    /// The file ends before the end of this page.
    #[error("the file is truncated: it has {size} of {expected} bytes")]
    Truncated {
        /// The size of the file in bytes.
        size: u64,
        /// The size according to the meta page.
        expected: u64,
    },
    /// The page refers to a meta page, or to one past the end of the database.
    #[error("refers to page {0}, which is out of bounds")]
    OutOfBounds(PageId),
    /// The page refers to, or overflows into, a page that already has another use.
    #[error("refers to page {0}, which is already in use: the tree has a cycle or a shared page")]
    MultipleReferences(PageId),
    /// The page has been erased.
    #[error("it has only zeros")]
    Zeroed,
    /// The page is a meta page, and fails its checksum.
    #[error("invalid meta page")]
    InvalidMeta,
    /// The header names another page.
    #[error("its header has the ID {0}")]
    WrongId(PageId),
    /// The header has flags that do not fit the page's place in the tree.
    #[error("unexpected page type {0:#x}")]
    WrongType(u16),
    /// The element with this index does not follow the previous one, or extends past the end of the page.
    #[error("element {0} has an invalid position or size")]
    InvalidElement(usize),
    /// The element with this index is a bucket within a bucket.
    #[error("element {0} is a nested bucket, so this is not an etcd database")]
    NestedBucket(usize),
    /// The page has this many overflow pages, which no etcd request can fill.
    #[error("{0} overflow pages are too many")]
    TooLarge(u32),
    /// The page is inconsistent with the rest of the tree.
    #[error(transparent)]
    Layout(LayoutProblem),
}

impl Problem {
    pub(super) fn at(self, page: PageId) -> Error {
        Error::Page { page, problem: self }
    }
}

impl From<LayoutError> for Error {
    fn from(error: LayoutError) -> Error {
        Problem::Layout(error.problem).at(error.page)
    }
}
