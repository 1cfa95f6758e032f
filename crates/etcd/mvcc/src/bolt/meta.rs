//! Parses the two meta pages (bbolt `internal/common/meta.go`).
//!
//! ```text
//! offset  16      20        24          28      32     40         48         56      64     72
//!         magic │ version │ page size │ flags │ root │ sequence │ freelist │ pages │ txid │ FNV-1a of 16..72
//! ```

use super::node::{u32_at, u64_at};
use super::{BoltError, MAGIC, PAGE_HEADER, VERSION, checksum};

/// Page sizes are those of the operating system: 4 KiB on most, up to 64 KiB on ARM and POWER.
const PAGE_SIZES: std::ops::RangeInclusive<u32> = 512..=65_536;
/// The length of a meta page's contents, in bytes.
const META_SIZE: usize = 64;
/// The number of bytes at the start of a file that contain both meta pages, whatever the page size.
pub(super) const HEAD_SIZE: u64 = *PAGE_SIZES.end() as u64 + (PAGE_HEADER + META_SIZE) as u64;

/// The contents of a meta page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Meta {
    /// The page that this was read from: 0 or 1.
    pub id: u64,
    /// The size of a page in bytes.
    pub page_size: u32,
    /// The root page of the root bucket, which lists the other buckets.
    pub root: u64,
    /// The page of the freelist. etcd does not store one, and finds the free pages at startup.
    pub freelist: Option<u64>,
    /// The high-water mark: the number of pages in the database. The file can be longer.
    pub pages: u64,
    /// The transaction that wrote the page.
    pub txid: u64,
}

impl Meta {
    /// Returns the valid meta page with the higher transaction ID, given the start of a file.
    pub(super) fn newest(head: &[u8]) -> Result<Meta, BoltError> {
        let second = |size: u32| Meta::parse(1, head.get(size as usize..)?).filter(|m| m.page_size == size);
        match Meta::parse(0, head) {
            Some(first) => Ok(second(first.page_size).filter(|m| m.txid > first.txid).unwrap_or(first)),
            None => {
                PAGE_SIZES.filter(|size| size.is_power_of_two()).find_map(second).ok_or(BoltError::Invalid)
            }
        }
    }

    fn parse(id: u64, page: &[u8]) -> Option<Meta> {
        let m = page.get(PAGE_HEADER..PAGE_HEADER + META_SIZE)?;
        let meta = Meta {
            id,
            page_size: u32_at(m, 8)?,
            root: u64_at(m, 16)?,
            freelist: u64_at(m, 32).filter(|page| *page != u64::MAX),
            pages: u64_at(m, 40)?,
            txid: u64_at(m, 48)?,
        };
        let intact =
            u32_at(m, 0)? == MAGIC && u32_at(m, 4)? == VERSION && u64_at(m, 56)? == checksum(&m[..56]);
        (intact && PAGE_SIZES.contains(&meta.page_size)).then_some(meta)
    }

    /// Returns the size of the database in bytes, which etcd reports as `dbSize`.
    pub fn size(&self) -> u64 {
        self.pages.saturating_mul(self.page_size.into())
    }
}
