//! Parses branch and leaf pages (bbolt `internal/common/page.go`). Integers are little-endian.
//!
//! ```text
//! page            ID u64 │ flags u16 │ count u16 │ overflow u32 │ elements │ keys and values
//! branch element  position u32 │ key size u32 │ child page u64
//! leaf element    flags u32 │ position u32 │ key size u32 │ value size u32
//! ```
//!
//! A position is the distance from the element to its key, which the value follows.

use super::{BRANCH, ELEMENT, IS_BUCKET, LEAF, PAGE_HEADER, Problem};
use bytes::Bytes;

/// A page with its overflow pages, or the rows of an inline bucket.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    /// The ID of the first page. For an inline bucket, that of the page which contains it.
    pub id: u64,
    /// The number of pages, including overflow pages; 0 for an inline bucket.
    pub pages: u32,
    /// The name of the bucket; `None` for the root bucket and the freelist.
    pub bucket: Option<Bytes>,
    /// Whether this is a small bucket, stored as a value in a leaf of the root bucket.
    pub inline: bool,
    /// The elements.
    pub content: Content,
}

/// The elements of a page, in key order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Content {
    /// References to the pages one level down.
    Branch(Vec<Child>),
    /// Keys and values.
    Leaf(Vec<Element>),
    /// The stored list of free pages. It is not parsed: a page is free if nothing refers to it.
    Freelist,
}

/// An element of a branch page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Child {
    /// No key under the child is lower than this.
    pub key: Bytes,
    /// The child's page ID.
    pub page: u64,
}

/// An element of a leaf page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Element {
    /// Whether the value is a bucket: its root page ID and sequence, then its leaf if the ID is 0.
    pub is_bucket: bool,
    /// The key.
    pub key: Bytes,
    /// The value.
    pub value: Bytes,
    /// The offset of the key from the start of page [`Node::id`], in bytes.
    pub offset: u32,
}

pub(super) fn u16_at(b: &[u8], at: usize) -> Option<u16> {
    b.get(at..)?.first_chunk().copied().map(u16::from_le_bytes)
}

pub(super) fn u32_at(b: &[u8], at: usize) -> Option<u32> {
    b.get(at..)?.first_chunk().copied().map(u32::from_le_bytes)
}

pub(super) fn u64_at(b: &[u8], at: usize) -> Option<u64> {
    b.get(at..)?.first_chunk().copied().map(u64::from_le_bytes)
}

/// The header of a page.
#[derive(Clone, Copy)]
pub(super) struct Header {
    pub id: u64,
    pub flags: u16,
    pub count: u16,
    pub overflow: u32,
}

impl Header {
    pub(super) fn parse(page: &[u8]) -> Option<Header> {
        let (flags, count) = (u16_at(page, 8)?, u16_at(page, 10)?);
        Some(Header { id: u64_at(page, 0)?, flags, count, overflow: u32_at(page, 12)? })
    }
}

/// The keys that a subtree may hold: from `low`, and below `high`.
#[derive(Clone, Default)]
pub(super) struct KeyBounds {
    pub low: Bytes,
    pub high: Option<Bytes>,
}

/// Parses a branch or leaf. `page` includes the overflow pages, and starts `base` bytes into its first page.
pub(super) fn parse(page: &Bytes, base: u32, bounds: &KeyBounds) -> Result<Content, Problem> {
    let header = Header::parse(page).ok_or(Problem::ElementOutOfBounds(0))?;
    // Elements do not overlap, so parsing and visiting a page takes time in proportion to its size.
    let mut end = PAGE_HEADER + usize::from(header.count) * ELEMENT;
    let mut cut = |at: usize, len: u32| {
        end = at.checked_add(len as usize).filter(|next| at >= end && *next <= page.len())?;
        Some(page.slice(at..end))
    };
    let elements = (0..header.count).map(|i| (i, PAGE_HEADER + usize::from(i) * ELEMENT));
    match header.flags {
        BRANCH if header.count > 0 => {
            let mut child = |at: usize| {
                let key = cut(at.checked_add(u32_at(page, at)? as usize)?, u32_at(page, at + 4)?)?;
                Some(Child { key, page: u64_at(page, at + 8)? })
            };
            let children = elements.map(|(i, at)| child(at).ok_or(Problem::ElementOutOfBounds(i)));
            let children: Vec<Child> = children.collect::<Result<_, _>>()?;
            check_order(children.iter().map(|child| &child.key), bounds)?;
            Ok(Content::Branch(children))
        }
        LEAF => {
            let mut element = |at: usize| {
                let key_at = at.checked_add(u32_at(page, at + 4)? as usize)?;
                let key = cut(key_at, u32_at(page, at + 8)?)?;
                let value = cut(key_at + key.len(), u32_at(page, at + 12)?)?;
                let is_bucket = u32_at(page, at)? & IS_BUCKET != 0;
                Some(Element { is_bucket, key, value, offset: base + key_at as u32 })
            };
            let elements = elements.map(|(i, at)| element(at).ok_or(Problem::ElementOutOfBounds(i)));
            let elements: Vec<Element> = elements.collect::<Result<_, _>>()?;
            check_order(elements.iter().map(|element| &element.key), bounds)?;
            Ok(Content::Leaf(elements))
        }
        flags => Err(Problem::WrongType(flags)),
    }
}

fn check_order<'a>(keys: impl Iterator<Item = &'a Bytes>, bounds: &KeyBounds) -> Result<(), Problem> {
    let mut previous = None;
    for (i, key) in keys.enumerate() {
        let ascends = previous.map_or(*key >= bounds.low, |previous| key > previous);
        if !ascends || bounds.high.as_ref().is_some_and(|high| key >= high) {
            return Err(Problem::KeyOrder(i as u16));
        }
        previous = Some(key);
    }
    Ok(())
}
