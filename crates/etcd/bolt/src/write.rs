//! Serializes a database in the format described in [`crate::format`] (bbolt `node.write`, `Tx.WriteTo`).

use crate::database::{Database, Version};
use crate::format::{self, ELEMENT, Extent, META_PAGES, Meta, PAGE_HEADER, PageId};
use crate::page::{Content, Element, Page, Source};
use crate::row::Value;
use bytes::{BufMut, Bytes};
use std::collections::BTreeMap;

/// Shorter slices are copied, because a chunk of their own would cost more.
const MIN_SHARED_BYTES: usize = 256;
/// The length of the buffer that all padding and free pages share.
const ZEROS: usize = 64 << 10;

/// A value that can be written to a file.
pub trait Encode: Value {
    /// Appends exactly [`Value::size`] bytes.
    fn encode(&self, out: &mut Chunks);
}

impl Encode for Bytes {
    fn encode(&self, out: &mut Chunks) {
        out.share(self);
    }
}

/// Output that refers to large values instead of copying them.
pub struct Chunks {
    copied: Vec<u8>,
    /// Each shared slice, with the length of `copied` when it was appended.
    shared: Vec<(usize, Bytes)>,
    shared_bytes: u64,
    zeros: Bytes,
}

impl Chunks {
    fn new() -> Chunks {
        Chunks { copied: Vec::new(), shared: Vec::new(), shared_bytes: 0, zeros: vec![0; ZEROS].into() }
    }

    /// Returns a buffer for appending bytes.
    pub fn buffer(&mut self) -> &mut impl BufMut {
        &mut self.copied
    }

    /// Appends `bytes`, without copying them if they are large.
    pub fn share(&mut self, bytes: &Bytes) {
        if bytes.len() < MIN_SHARED_BYTES {
            return self.copied.extend_from_slice(bytes);
        }
        self.shared_bytes += bytes.len() as u64;
        self.shared.push((self.copied.len(), bytes.clone()));
    }

    /// Appends zeros up to a total of `len` bytes.
    fn pad_to(&mut self, len: u64) {
        let written = self.copied.len() as u64 + self.shared_bytes;
        let mut missing = len.checked_sub(written).expect("pages do not overlap");
        while missing > 0 {
            let zeros = self.zeros.slice(..missing.min(ZEROS as u64) as usize);
            missing -= zeros.len() as u64;
            self.share(&zeros);
        }
    }

    fn finish(self) -> Vec<Bytes> {
        let copied = Bytes::from(self.copied);
        let mut chunks = Vec::with_capacity(2 * self.shared.len() + 1);
        let mut from = 0;
        for (to, shared) in self.shared.into_iter().chain([(copied.len(), Bytes::new())]) {
            chunks.extend([copied.slice(from..to), shared].into_iter().filter(|chunk| !chunk.is_empty()));
            from = to;
        }
        chunks
    }

    fn header(&mut self, extent: Extent, flags: u16, elements: usize) {
        self.copied.put_u64_le(extent.first);
        self.copied.put_u16_le(flags);
        self.copied.put_u16_le(elements as u16);
        self.copied.put_u32_le(extent.count.saturating_sub(1) as u32);
    }

    fn meta(&mut self, id: PageId, meta: Meta) {
        self.pad_to(id * u64::from(meta.page_size));
        self.header(Extent { first: id, count: 1 }, format::META, 0);
        let start = self.copied.len();
        for field in [format::MAGIC, format::VERSION, meta.page_size, 0] {
            self.copied.put_u32_le(field);
        }
        for field in [meta.root, 0, format::NO_FREELIST, meta.pages, meta.txid] {
            self.copied.put_u64_le(field);
        }
        self.copied.put_u64_le(format::checksum(&self.copied[start..]));
    }

    fn page<V: Encode>(&mut self, page: &Page<V>) {
        let version = match page.source {
            Source::Root(_, version) => Some(version),
            Source::Bucket(_) => None,
        };
        let flags = if page.is_branch() { format::BRANCH } else { format::LEAF };
        self.node(page.extent(), flags, &page.elements(), version);
    }

    /// Writes a page or an inline bucket. `version` holds the buckets that the elements refer to.
    fn node<V: Encode>(
        &mut self,
        extent: Extent,
        flags: u16,
        elements: &[Element<V>],
        version: Option<&Version<V>>,
    ) {
        self.header(extent, flags, elements.len());
        for (i, element) in elements.iter().enumerate() {
            let key = [element.offset - PAGE_HEADER - i * ELEMENT, element.key.len()].map(|n| n as u32);
            let fields = match element.content {
                Content::Child(id) => [key[0], key[1], id as u32, (id >> 32) as u32],
                Content::Value(_) => [0, key[0], key[1], element.value_size as u32],
                Content::Bucket { .. } => [format::BUCKET, key[0], key[1], element.value_size as u32],
            };
            fields.into_iter().for_each(|field| self.copied.put_u32_le(field));
        }
        for element in elements {
            self.copied.extend_from_slice(element.key);
            match element.content {
                Content::Child(_) => {}
                Content::Value(value) => value.encode(self),
                Content::Bucket { root } => {
                    self.copied.put_u64_le(root.unwrap_or(0));
                    self.copied.put_u64_le(0);
                    if let (None, Some(version)) = (root, version) {
                        let rows = version.buckets[element.key].elements(0, |row| Content::Value(&row.value));
                        self.node(Extent::default(), format::LEAF, &rows, None);
                    }
                }
            }
        }
    }
}

impl<V: Encode> Database<V> {
    /// Serializes the file as consecutive chunks, [`Database::size`] bytes in total. The older meta page still
    /// leads to the version before the last commit.
    pub fn file(&self) -> Vec<Bytes> {
        self.serialize(self.meta_pages(), self.previous.as_deref())
    }

    /// Serializes the current version, like bbolt's `Tx.WriteTo`: both meta pages refer to it.
    pub fn snapshot(&self) -> Vec<Bytes> {
        let meta = self.meta();
        self.serialize([meta, Meta { txid: meta.txid.saturating_sub(1), ..meta }], None)
    }

    fn serialize(&self, metas: [Meta; 2], previous: Option<&Version<V>>) -> Vec<Bytes> {
        let mut out = Chunks::new();
        (0..META_PAGES).zip(metas).for_each(|(id, meta)| out.meta(id, meta));
        let versions = previous.into_iter().chain([&*self.current]);
        let pages: BTreeMap<_, _> = versions.flat_map(Version::pages).map(|page| (page.id, page)).collect();
        for page in pages.values() {
            out.pad_to(page.id * u64::from(self.page_size()));
            out.page(page);
        }
        out.pad_to(self.size());
        out.finish()
    }

    /// Serializes the page that [`Database::page`] returns, with its overflow pages.
    pub fn page_bytes(&self, id: PageId) -> Option<Vec<u8>> {
        let page = self.page(id)?;
        let mut out = Chunks::new();
        out.page(&page);
        out.pad_to(page.extent().count * u64::from(self.page_size()));
        Some(out.finish().concat())
    }
}
