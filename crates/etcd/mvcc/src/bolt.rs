//! Reads and writes bbolt files (bbolt 1.4, format version 2), as produced by `etcdctl snapshot save`.
//!
//! ```text
//! page 0, 1   meta: magic, version, page size, root, freelist, page count, transaction ID, FNV-1a
//! page 2      the freelist, empty
//! page 3 …    branches and leaves; the root leaf maps each bucket to its root page or its inline rows
//! ```
//!
//! Files are written defragmented: leaves are 90% full and there are no free pages.

mod error;
mod meta;
mod node;
mod read;
mod walk;

pub use error::{BoltError, Problem};
pub use meta::Meta;
pub use node::{Child, Content, Element, Node};
pub use read::{Rows, read, read_nodes};
pub use walk::Walk;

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

struct Entry {
    flags: u32,
    key: Bytes,
    value: Bytes,
}

fn size(elements: &[Entry]) -> usize {
    PAGE_HEADER + elements.iter().map(|e| ELEMENT + e.key.len() + e.value.len()).sum::<usize>()
}

/// Returns how many elements go into the next page.
fn split(elements: &[Entry]) -> usize {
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

fn page(id: u64, flags: u16, elements: &[Entry]) -> Vec<u8> {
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

    fn push(&mut self, flags: u16, elements: &[Entry]) -> u64 {
        let id = self.next_id();
        self.out.extend(page(id, flags, elements));
        self.out.resize(self.out.len().next_multiple_of(PAGE), 0);
        id
    }

    /// Builds a B+ tree bottom-up and returns its root page ID.
    fn tree(&mut self, leaves: Vec<Entry>) -> u64 {
        let mut level = leaves;
        let mut flags = LEAF;
        loop {
            let mut parents = Vec::new();
            let mut rest = level.as_slice();
            loop {
                let (chunk, remainder) = rest.split_at(split(rest));
                let key = chunk.first().map(|e| e.key.clone()).unwrap_or_default();
                let id = self.push(flags, chunk);
                parents.push(Entry { flags: 0, key, value: Bytes::copy_from_slice(&id.to_le_bytes()) });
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
        let rows: Vec<Entry> =
            backend.encoded(b).map(|(key, value)| Entry { flags: 0, key, value }).collect();
        let small = size(&rows) <= INLINE;
        let inner = if small { page(0, LEAF, &rows) } else { Vec::new() };
        let root = if small { 0 } else { w.tree(rows) };
        let value = [&root.to_le_bytes()[..], &[0; 8], &inner].concat().into();
        buckets.push(Entry { flags: IS_BUCKET, key: Bytes::from_static(b.name().as_bytes()), value });
    }
    let root = w.tree(buckets);
    let pages = w.next_id();
    let mut freelist = page(2, FREELIST, &[]);
    freelist.resize(PAGE, 0);
    let head = [meta(0, root, pages), meta(1, root, pages), freelist].concat();
    w.out[..3 * PAGE].copy_from_slice(&head);
    w.out.into()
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
}
