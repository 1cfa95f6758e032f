//! Parses single pages. [`crate::format`] has their layout.
//!
//! bbolt writes keys and values in order and without gaps, and the offsets that a [`crate::Database`] reports depend on
//! that. An element that does not follow the previous one is therefore invalid.

use super::{Error, Problem};
use crate::format::{
    self, BUCKET, BUCKET_HEADER, ELEMENT, LEAF, MAGIC, META_SIZE, NO_FREELIST, PAGE_HEADER, VERSION,
};
use crate::{Key, Meta, PageId};
use bytes::Bytes;
use std::ops::{Range, RangeInclusive};

/// Page sizes are those of the operating system: 4 KiB on most, up to 64 KiB on ARM and POWER.
const PAGE_SIZES: RangeInclusive<u32> = 1024..=65_536;
/// The number of bytes at the start of a file that contain both meta pages, whatever the page size.
pub const HEAD_SIZE: u64 = *PAGE_SIZES.end() as u64 + (PAGE_HEADER + META_SIZE) as u64;

fn field<const N: usize>(bytes: &[u8], at: usize) -> Option<[u8; N]> {
    bytes.get(at..)?.first_chunk().copied()
}

fn u32_at(bytes: &[u8], at: usize) -> Option<u32> {
    field(bytes, at).map(u32::from_le_bytes)
}

fn u64_at(bytes: &[u8], at: usize) -> Option<u64> {
    field(bytes, at).map(u64::from_le_bytes)
}

/// A valid meta page.
#[derive(Clone, Copy)]
pub(super) struct MetaPage {
    pub id: PageId,
    pub meta: Meta,
    pub freelist: Option<PageId>,
    /// Whether the other meta page is invalid.
    pub is_alone: bool,
}

impl MetaPage {
    /// Returns the valid meta page with the higher transaction ID, given the start of a file.
    ///
    /// This is bbolt's crash recovery (`DB.meta`): a torn meta page fails its checksum, and the other one leads to
    /// the previous commit.
    pub fn newest(head: &[u8]) -> Result<MetaPage, Error> {
        let second =
            |size: u32| MetaPage::parse(1, head.get(size as usize..)?).filter(|m| m.meta.page_size == size);
        match MetaPage::parse(0, head) {
            Some(first) => Ok(second(first.meta.page_size).map_or(first, |second| MetaPage {
                is_alone: false,
                ..if second.meta.txid > first.meta.txid { second } else { first }
            })),
            None => PAGE_SIZES.filter(|size| size.is_power_of_two()).find_map(second).ok_or(Error::Invalid),
        }
    }

    fn parse(id: PageId, page: &[u8]) -> Option<MetaPage> {
        let m = page.get(PAGE_HEADER..PAGE_HEADER + META_SIZE)?;
        let meta = Meta {
            page_size: u32_at(m, 8)?,
            root: u64_at(m, 16)?,
            pages: u64_at(m, 40)?,
            txid: u64_at(m, 48)?,
        };
        let intact =
            (u32_at(m, 0)?, u32_at(m, 4)?, u64_at(m, 56)?) == (MAGIC, VERSION, format::checksum(&m[..56]));
        // Later commits must be able to increment the transaction ID.
        let plausible = PAGE_SIZES.contains(&meta.page_size) && meta.txid < 1 << 63;
        let freelist = u64_at(m, 32).filter(|page| *page != NO_FREELIST);
        (intact && plausible).then_some(MetaPage { id, meta, freelist, is_alone: true })
    }
}

/// The header of a page.
#[derive(Clone, Copy)]
pub(super) struct Header {
    pub id: PageId,
    pub flags: u16,
    pub count: u16,
    pub overflow: u32,
}

impl Header {
    pub fn parse(page: &[u8]) -> Option<Header> {
        let (flags, count) = (u16::from_le_bytes(field(page, 8)?), u16::from_le_bytes(field(page, 10)?));
        Some(Header { id: u64_at(page, 0)?, flags, count, overflow: u32_at(page, 12)? })
    }
}

/// Returns the first key and the page ID of each child of a branch.
pub(super) fn branch(page: &[u8], header: Header) -> Result<Vec<(Key, PageId)>, Problem> {
    let count = usize::from(header.count);
    let mut next = PAGE_HEADER + count * ELEMENT;
    let mut child = |at: usize| {
        let key =
            at.checked_add(u32_at(page, at)? as usize)?..next.checked_add(u32_at(page, at + 4)? as usize)?;
        let follows = std::mem::replace(&mut next, key.end) == key.start;
        Some((page.get(key).filter(|key| follows && !key.is_empty())?.into(), u64_at(page, at + 8)?))
    };
    (0..count).map(|i| child(PAGE_HEADER + i * ELEMENT).ok_or(Problem::InvalidElement(i))).collect()
}

/// Returns the page IDs of a freelist, as far as the page has them. A count of 0xFFFF or more precedes them.
pub(super) fn freelist(page: &[u8], header: Header) -> Vec<PageId> {
    let mut ids = (PAGE_HEADER..).step_by(size_of::<PageId>()).map_while(|at| u64_at(page, at));
    let count = if header.count == u16::MAX { ids.next().unwrap_or(0) } else { header.count.into() };
    ids.take(count.try_into().unwrap_or(usize::MAX)).collect()
}

/// An element of a leaf.
pub(super) struct Entry {
    pub is_bucket: bool,
    pub key: Key,
    pub value: Bytes,
}

/// Returns whether each element of a leaf is a bucket, and the ranges of its key and its value, which can extend past
/// `page`. It stops at the first element that does not follow the previous one.
pub(super) fn leaf_ranges(
    page: &[u8],
    header: Header,
) -> impl Iterator<Item = (bool, Range<usize>, Range<usize>)> {
    let count = usize::from(header.count);
    let mut next = PAGE_HEADER + count * ELEMENT;
    (PAGE_HEADER..).step_by(ELEMENT).take(count).map_while(move |at| {
        let [flags, offset, key_size, value_size] = [0, 4, 8, 12].map(|field| u32_at(page, at + field));
        let key = at.checked_add(offset? as usize)?..next.checked_add(key_size? as usize)?;
        let value = key.end..key.end.checked_add(value_size? as usize)?;
        let follows = std::mem::replace(&mut next, value.end) == key.start;
        (follows && !key.is_empty()).then_some((flags? & BUCKET != 0, key, value))
    })
}

/// Returns the elements of a leaf and the number of bytes used.
pub(super) fn leaf(page: &Bytes, header: Header) -> Result<(Vec<Entry>, usize), Problem> {
    let (mut entries, mut used) = (Vec::new(), PAGE_HEADER);
    for (is_bucket, key, value) in leaf_ranges(page, header).take_while(|(.., value)| value.end <= page.len())
    {
        used = value.end;
        entries.push(Entry { is_bucket, key: page[key].into(), value: page.slice(value) });
    }
    match entries.len() {
        valid if valid < header.count.into() => Err(Problem::InvalidElement(valid)),
        _ => Ok((entries, used)),
    }
}

/// Parses the value of a bucket: its root page ID, or else 0 and the elements of its inline leaf.
pub(super) fn bucket(entry: &Entry) -> Option<(PageId, Vec<Entry>)> {
    let root = u64_at(entry.value.get(..BUCKET_HEADER).filter(|_| entry.is_bucket)?, 0)?;
    let inline = entry.value.slice(BUCKET_HEADER..);
    let (entries, used) = match root {
        0 => leaf(&inline, Header::parse(&inline).filter(|header| header.flags == LEAF)?).ok()?,
        _ => (Vec::new(), 0),
    };
    (used == inline.len()).then_some((root, entries))
}
