//! Reads and writes bbolt files (bbolt 1.4, format version 2), as produced by `etcdctl snapshot save`.
//!
//! ```text
//! page 0, 1   meta: magic, version, page size, root, freelist, page count, transaction ID, FNV-1a
//! page 2      the freelist, empty
//! page 3 …    branches and leaves; the root leaf maps each bucket to its root page or its inline rows
//! ```
//!
//! Files are written defragmented: leaves are 90% full and there are no free pages.

use crate::backend::{Backend, Bucket};
use bytes::Bytes;

const PAGE: usize = 4096;
const PAGE_HEADER: usize = 16;
const ELEMENT: usize = 16;
const MAGIC: u32 = 0xED0C_DAED;
const VERSION: u32 = 2;
const BRANCH: u16 = 1;
const LEAF: u16 = 2;
const META: u16 = 4;
const FREELIST: u16 = 16;
/// Marks a leaf element as a bucket.
const IS_BUCKET: u32 = 1;
/// Buckets up to this size are stored inline in their parent.
const INLINE: usize = PAGE / 4;
/// Minimum number of keys per page.
const MIN_KEYS: usize = 2;
/// Maximum tree depth when reading. Valid files are shallower.
const MAX_DEPTH: u32 = 32;

/// An error reading a bbolt file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BoltError {
    /// Neither meta page is valid, or the tree is too deep.
    #[error("invalid database")]
    Invalid,
    /// A page or element extends past the end of the file.
    #[error("file size too small")]
    TooSmall,
}

/// A bucket's name and its rows, in order.
pub type Rows = (Bytes, Vec<(Bytes, Bytes)>);

struct Element {
    flags: u32,
    key: Bytes,
    value: Bytes,
}

fn size(elements: &[Element]) -> usize {
    PAGE_HEADER + elements.iter().map(|e| ELEMENT + e.key.len() + e.value.len()).sum::<usize>()
}

/// Returns how many elements go into the next page.
fn split(elements: &[Element]) -> usize {
    if elements.len() <= MIN_KEYS * 2 || size(elements) < PAGE {
        return elements.len();
    }
    let mut used = PAGE_HEADER;
    for (i, e) in elements.iter().enumerate().take(elements.len() - MIN_KEYS) {
        used += ELEMENT + e.key.len() + e.value.len();
        if i >= MIN_KEYS && used > PAGE * 9 / 10 {
            return i;
        }
    }
    elements.len() - MIN_KEYS
}

fn page(id: u64, flags: u16, elements: &[Element]) -> Vec<u8> {
    let mut out = Vec::with_capacity(size(elements).next_multiple_of(PAGE));
    out.extend_from_slice(&id.to_le_bytes());
    out.extend_from_slice(&flags.to_le_bytes());
    out.extend_from_slice(&(elements.len() as u16).to_le_bytes());
    out.extend_from_slice(&((size(elements).div_ceil(PAGE) - 1) as u32).to_le_bytes());
    let mut data = ELEMENT * elements.len();
    for (i, e) in elements.iter().enumerate() {
        // Offsets are relative to the element header.
        let at = (data - i * ELEMENT) as u32;
        data += e.key.len();
        if flags == BRANCH {
            out.extend_from_slice(&at.to_le_bytes());
            out.extend_from_slice(&(e.key.len() as u32).to_le_bytes());
            out.extend_from_slice(&e.value);
        } else {
            data += e.value.len();
            for n in [e.flags, at, e.key.len() as u32, e.value.len() as u32] {
                out.extend_from_slice(&n.to_le_bytes());
            }
        }
    }
    for e in elements {
        out.extend_from_slice(&e.key);
        if flags != BRANCH {
            out.extend_from_slice(&e.value);
        }
    }
    out
}

/// Appends data pages, starting at page 3.
struct Writer {
    out: Vec<u8>,
}

impl Writer {
    fn next_id(&self) -> u64 {
        (self.out.len() / PAGE) as u64
    }

    fn push(&mut self, flags: u16, elements: &[Element]) -> u64 {
        let id = self.next_id();
        self.out.extend(page(id, flags, elements));
        self.out.resize(self.out.len().next_multiple_of(PAGE), 0);
        id
    }

    /// Builds a B+ tree bottom-up and returns its root page ID.
    fn tree(&mut self, leaves: Vec<Element>) -> u64 {
        let mut level = leaves;
        let mut flags = LEAF;
        loop {
            let mut parents = Vec::new();
            let mut rest = level.as_slice();
            loop {
                let (chunk, remainder) = rest.split_at(split(rest));
                let key = chunk.first().map(|e| e.key.clone()).unwrap_or_default();
                let id = self.push(flags, chunk);
                parents.push(Element { flags: 0, key, value: Bytes::copy_from_slice(&id.to_le_bytes()) });
                rest = remainder;
                if rest.is_empty() {
                    break;
                }
            }
            if let [root] = parents.as_slice() {
                return u64::from_le_bytes(root.value[..].try_into().unwrap_or_default());
            }
            level = parents;
            flags = BRANCH;
        }
    }
}

fn meta(id: u64, root: u64, pages: u64) -> Vec<u8> {
    let mut out = Vec::with_capacity(PAGE);
    out.extend_from_slice(&id.to_le_bytes());
    out.extend_from_slice(&META.to_le_bytes());
    out.extend_from_slice(&[0; 6]);
    for n in [MAGIC, VERSION, PAGE as u32, 0] {
        out.extend_from_slice(&n.to_le_bytes());
    }
    // Root page, bucket sequence, freelist page, page count, transaction ID (the higher one wins).
    for n in [root, 0, 2, pages, id + 1] {
        out.extend_from_slice(&n.to_le_bytes());
    }
    let sum = checksum(&out[PAGE_HEADER..]);
    out.extend_from_slice(&sum.to_le_bytes());
    out.resize(PAGE, 0);
    out
}

/// FNV-1a, 64 bits.
fn checksum(b: &[u8]) -> u64 {
    b.iter().fold(0xcbf2_9ce4_8422_2325, |h, b| (h ^ u64::from(*b)).wrapping_mul(0x0000_0100_0000_01b3))
}

/// Serializes a backend as a bbolt file.
pub fn write(backend: &Backend) -> Bytes {
    let mut w = Writer { out: vec![0; 3 * PAGE] };
    let mut buckets = Vec::new();
    for b in Bucket::ALL {
        let rows: Vec<Element> =
            backend.encoded(b).map(|(key, value)| Element { flags: 0, key, value }).collect();
        let small = size(&rows) <= INLINE;
        let inner = if small { page(0, LEAF, &rows) } else { Vec::new() };
        let root = if small { 0 } else { w.tree(rows) };
        let value = [&root.to_le_bytes()[..], &[0; 8], &inner].concat().into();
        buckets.push(Element { flags: IS_BUCKET, key: Bytes::from_static(b.name().as_bytes()), value });
    }
    let root = w.tree(buckets);
    let pages = w.next_id();
    let mut freelist = page(2, FREELIST, &[]);
    freelist.resize(PAGE, 0);
    let head = [meta(0, root, pages), meta(1, root, pages), freelist].concat();
    w.out[..3 * PAGE].copy_from_slice(&head);
    w.out.into()
}

struct Reader<'a> {
    file: &'a Bytes,
    page_size: usize,
}

fn bytes_at<const N: usize>(b: &[u8], at: usize) -> Result<[u8; N], BoltError> {
    let end = at.checked_add(N).ok_or(BoltError::TooSmall)?;
    b.get(at..end).and_then(|b| b.try_into().ok()).ok_or(BoltError::TooSmall)
}

fn u32_at(b: &[u8], at: usize) -> Result<usize, BoltError> {
    Ok(u32::from_le_bytes(bytes_at(b, at)?) as usize)
}

fn u64_at(b: &[u8], at: usize) -> Result<u64, BoltError> {
    Ok(u64::from_le_bytes(bytes_at(b, at)?))
}

impl Reader<'_> {
    /// Appends the leaf elements under `page` to `out`, in key order.
    fn leaves(&self, page: Bytes, depth: u32, out: &mut Vec<Element>) -> Result<(), BoltError> {
        let flags = u16::from_le_bytes(bytes_at(&page, 8)?);
        let count = u16::from_le_bytes(bytes_at(&page, 10)?);
        let cut = |at: usize, len: usize| {
            let end = at.checked_add(len).filter(|e| *e <= page.len()).ok_or(BoltError::TooSmall)?;
            Ok(page.slice(at..end))
        };
        for i in 0..usize::from(count) {
            let at = PAGE_HEADER + i * ELEMENT;
            if flags & BRANCH != 0 {
                let child = self.page(u64_at(&page, at + 8)?)?;
                if depth == MAX_DEPTH {
                    return Err(BoltError::Invalid);
                }
                self.leaves(child, depth + 1, out)?;
            } else {
                let (key_len, value_len) = (u32_at(&page, at + 8)?, u32_at(&page, at + 12)?);
                let key_at = at.checked_add(u32_at(&page, at + 4)?).ok_or(BoltError::TooSmall)?;
                let (key, value) = (cut(key_at, key_len)?, cut(key_at + key_len, value_len)?);
                out.push(Element { flags: u32_at(&page, at)? as u32, key, value });
            }
        }
        Ok(())
    }

    /// Returns the bytes from a page to the end of the file, which include its overflow pages.
    fn page(&self, id: u64) -> Result<Bytes, BoltError> {
        let at = usize::try_from(id).ok().and_then(|id| id.checked_mul(self.page_size));
        let at = at.filter(|at| id > 1 && *at < self.file.len()).ok_or(BoltError::TooSmall)?;
        Ok(self.file.slice(at..))
    }
}

/// Reads all top-level buckets of a bbolt file. Nested buckets, which etcd does not use, are skipped.
pub fn read(file: &Bytes) -> Result<Vec<Rows>, BoltError> {
    // The second meta page is only looked for at the default page size.
    let meta = |at: usize| -> Option<(u64, u64, usize)> {
        let m = file.get(at + PAGE_HEADER..at + PAGE_HEADER + 64)?;
        let valid = u32_at(m, 0).ok()? as u32 == MAGIC && u64_at(m, 56).ok()? == checksum(&m[..56]);
        valid.then_some((u64_at(m, 48).ok()?, u64_at(m, 16).ok()?, u32_at(m, 8).ok()?))
    };
    let newest = [meta(0), meta(PAGE)].into_iter().flatten().max().ok_or(BoltError::Invalid)?;
    let (_, root, page_size) = newest;
    if page_size < 512 {
        return Err(BoltError::Invalid);
    }
    let r = Reader { file, page_size };
    let mut buckets = Vec::new();
    r.leaves(r.page(root)?, 0, &mut buckets)?;
    let mut out = Vec::new();
    for b in buckets.into_iter().filter(|b| b.flags & IS_BUCKET != 0) {
        let root = u64_at(&b.value, 0)?;
        let page = if root == 0 { b.value.slice(PAGE_HEADER.min(b.value.len())..) } else { r.page(root)? };
        let mut rows = Vec::new();
        r.leaves(page, 0, &mut rows)?;
        out.push((b.key, rows.into_iter().filter(|e| e.flags == 0).map(|e| (e.key, e.value)).collect()));
    }
    Ok(out)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Config, Store};
    use wire::etcdserverpb::PutRequest;

    fn backend(rows: u64, value: usize) -> Backend {
        let mut s = Store::new(Config::default());
        for i in 0..rows {
            let key = format!("key{i:05}").into();
            s.put(&PutRequest { key, value: vec![b'v'; value].into(), ..Default::default() }).unwrap();
        }
        let mut b = Backend::new();
        s.batch_tx().put(Bucket::Cluster, "clusterVersion", "3.6.0");
        b.commit(s.take_writes());
        b
    }

    #[test]
    fn round_trip() {
        for (rows, value) in [(0, 0), (1, 10), (100, 10), (20_000, 100), (3, 900_000), (500, 5000)] {
            let b = backend(rows, value);
            let file = write(&b);
            assert_eq!(file.len() % PAGE, 0);
            let read = read(&file).unwrap();
            assert_eq!(read.len(), Bucket::ALL.len());
            for ((name, rows), bucket) in read.iter().zip(Bucket::ALL) {
                assert_eq!(name, bucket.name());
                assert!(b.encoded(bucket).eq(rows.iter().cloned()), "{rows:?}");
            }
        }
    }

    #[test]
    fn rejects_corrupt_files() {
        let file = write(&backend(300, 100));
        assert_eq!(read(&Bytes::new()), Err(BoltError::Invalid));
        assert_eq!(read(&file.slice(..8192)).err(), Some(BoltError::TooSmall));
        // Corruption must never cause a panic.
        for at in (0..file.len()).step_by(7) {
            let mut bad = file.to_vec();
            bad[at] ^= 0xff;
            let _ = read(&bad.into());
        }
    }
}
