//! The ways in which a bbolt file can be unreadable.

/// An error reading a bbolt file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BoltError {
    /// Neither page 0 nor page 1 is a valid meta page. The message is bbolt's.
    #[error("invalid database")]
    Invalid,
    /// A page that the tree needs is missing or damaged.
    #[error("page {page}: {problem}")]
    Page {
        /// The page's ID. For an inline bucket, that of the page which contains it.
        page: u64,
        /// What is wrong with it.
        problem: Problem,
    },
}

/// What is wrong with a page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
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
    OutOfBounds(u64),
    /// The page refers to, or overflows into, a page that already has another use.
    #[error("refers to page {0}, which is already in use: the tree has a cycle or a shared page")]
    MultipleReferences(u64),
    /// The header names another page.
    #[error("its header has the ID {0}")]
    WrongId(u64),
    /// The header has flags that do not fit the page's place in the tree.
    #[error("unexpected page type {0:#x}")]
    WrongType(u16),
    /// The element with this index extends past the end of the page.
    #[error("element {0} extends past the end of the page")]
    ElementOutOfBounds(u16),
    /// The key with this index is not above the previous one, or is outside the range that the parent gives.
    #[error("key {0} is out of order")]
    KeyOrder(u16),
    /// The page has this many overflow pages, which no etcd request can fill.
    #[error("{0} overflow pages are too many")]
    TooLarge(u32),
    /// The page is further from the root than in any tree that fits a file.
    #[error("the tree is too deep")]
    TooDeep,
}

impl Problem {
    pub(super) fn at(self, page: u64) -> BoltError {
        BoltError::Page { page, problem: self }
    }
}
