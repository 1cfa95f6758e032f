//! Constants of the file format (bbolt `internal/common`). All integers are little-endian.
//!
//! ```text
//! page header     │ ID u64 │ flags u16 │ elements u16 │ overflow pages u32 │
//! meta            │ magic u32 │ version u32 │ page size u32 │ flags u32 │ root page u64 │ sequence u64 │
//!                 │ freelist page u64 │ high-water mark u64 │ transaction ID u64 │ FNV-1a u64 │
//! branch element  │ key offset u32 │ key size u32 │ child page u64 │
//! leaf element    │ flags u32 │ key offset u32 │ key size u32 │ value size u32 │
//! bucket value    │ root page u64 │ sequence u64 │ if the root page is 0, a leaf page │
//! ```
//!
//! The elements follow the page header, and the keys and values follow the elements. A key offset is relative to
//! its element.

use std::hash::Hasher;

/// The position of a page in the file, in pages.
pub type PageId = u64;

/// The page size of new databases, in bytes.
pub const PAGE_SIZE: u32 = 4096;
/// The number of meta pages, which start the file.
pub const META_PAGES: u64 = 2;
/// The size of a page header, in bytes.
pub const PAGE_HEADER: usize = 16;
/// The size of the fields of a meta page, which follow its header, in bytes.
pub const META_SIZE: usize = 64;
/// The size of a branch or leaf element, in bytes.
pub const ELEMENT: usize = 16;
/// The size of a bucket value without its inline page, in bytes.
pub const BUCKET_HEADER: usize = 16;
/// The first field of a meta page.
pub const MAGIC: u32 = 0xED0C_DAED;
/// The version of the file format.
pub const VERSION: u32 = 2;
/// The page flag of a branch.
pub const BRANCH: u16 = 0x01;
/// The page flag of a leaf.
pub const LEAF: u16 = 0x02;
/// The page flag of a meta page.
pub const META: u16 = 0x04;
/// The page flag of a stored freelist.
pub const FREELIST: u16 = 0x10;
/// The leaf element flag of a bucket.
pub const BUCKET: u32 = 0x01;
/// The freelist page ID of a file that does not store its freelist.
pub const NO_FREELIST: PageId = u64::MAX;

/// The fields of a meta page that describe a version of the database.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Meta {
    /// The page size in bytes.
    pub page_size: u32,
    /// The root page of the root bucket.
    pub root: PageId,
    /// The high-water mark: the number of pages in the file.
    pub pages: u64,
    /// The ID of the transaction that wrote it.
    pub txid: u64,
}

/// Consecutive pages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Extent {
    /// The ID of the first page.
    pub first: PageId,
    /// The number of pages.
    pub count: u64,
}

impl Extent {
    /// Returns the ID of the page after the last one.
    pub fn end(self) -> PageId {
        self.first.saturating_add(self.count)
    }
}

/// Computes the checksum of a meta page's fields: FNV-1a, 64 bits.
pub fn checksum(fields: &[u8]) -> u64 {
    let mut hasher = fnv::FnvHasher::default();
    hasher.write(fields);
    hasher.finish()
}
