//! Reads a file once for its pages, and once more for its unused space and its SHA-256.

use super::unused::{CONTEXT, Search};
use super::{OtherFormat, Snapshot};
use crate::database::{ContentsBuilder, Model, REVISION_SIZE};
use bolt::read::{self, Reader};
use bytes::Bytes;
use mvcc::Bucket;
use protocol::query::storage::Database;
use protocol::snapshot::{Checksum, FileInfo};
use sha2::{Digest, Sha256};
use std::ops::Range;

/// The length of a SHA-256 in bytes. As in etcdutl, a file has one if it is that much longer than whole sectors.
const DIGEST: u64 = 32;
pub(super) const SECTOR: u64 = 512;
/// The number of bytes by which the second pass advances at a time.
const SLICE: u64 = 4 << 20;

/// Why a file cannot be opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OpenError {
    /// The file is not a bbolt database.
    #[error("invalid database: neither page 0 nor page 1 is a bbolt meta page")]
    NotBolt,
    /// The file is something else, and need not be damaged.
    #[error(transparent)]
    Other(OtherFormat),
    /// A page is missing or damaged.
    #[error(transparent)]
    Page(read::Error),
    /// The root bucket, in this page, lacks a bucket of this name.
    #[error("page {0}: there is no bucket \"{1}\", so this is not an etcd database")]
    NotEtcd(u64, &'static str),
}

impl From<read::Error> for OpenError {
    fn from(error: read::Error) -> OpenError {
        if error == read::Error::Invalid { OpenError::NotBolt } else { OpenError::Page(error) }
    }
}

/// Reads a file in slices. Call [`Scan::feed`] with the bytes at [`Scan::wanted`] until there are none.
pub struct Scan {
    size: u64,
    reader: Reader<u32>,
    contents: ContentsBuilder,
    /// The number of bytes that `reader` has taken.
    read: u64,
    /// Why the pages could not be read together with the stored freelist, which `reader` then ignores.
    unreadable_freelist: Option<read::Error>,
    /// `None` until `reader` has read every page that is in use.
    second_pass: Option<SecondPass>,
}

/// Reads the whole file in order, once it is known which of its bytes are in use.
struct SecondPass {
    tree: bolt::Database<u32>,
    flaws: read::Flaws,
    search: Search,
    /// The offset up to which the file has been searched and hashed.
    position: u64,
    /// The size of the file without its SHA-256.
    end: u64,
    hasher: Sha256,
    /// `None` until the file's SHA-256 has been compared.
    checksum: Option<Checksum>,
}

impl SecondPass {
    fn start(reader: Reader<u32>, size: u64) -> Result<SecondPass, OpenError> {
        let flaws = reader.flaws();
        let tree = reader.finish()?;
        let is_missing = |name: &&str| !tree.buckets().any(|bucket| **bucket == *name.as_bytes());
        if let Some(name) = [Bucket::Key.name(), Bucket::Meta.name()].into_iter().find(is_missing) {
            return Err(OpenError::NotEtcd(tree.meta().root, name));
        }
        let (end, checksum) =
            if size % SECTOR == DIGEST { (size - DIGEST, None) } else { (size, Some(Checksum::Absent)) };
        let search = Search::new(&tree, end);
        Ok(SecondPass { tree, flaws, search, position: 0, end, hasher: Sha256::new(), checksum })
    }

    /// Returns the next slice with the end of the one before, or else the SHA-256.
    fn wanted(&self) -> Option<Range<u64>> {
        match self.position < self.end {
            true => Some(self.position.saturating_sub(CONTEXT)..self.end.min(self.position + SLICE)),
            false => self.checksum.is_none().then_some(self.end..self.end + DIGEST),
        }
    }

    fn feed(&mut self, data: &[u8]) {
        let Some(slice) = self.wanted() else { return };
        if slice.start == self.end {
            let valid = self.hasher.finalize_reset()[..] == *data;
            self.checksum = Some(if valid { Checksum::Valid } else { Checksum::Mismatch });
            return;
        }
        self.search.feed(slice.start, data, self.position);
        if self.checksum.is_none() {
            self.hasher.update(data.get((self.position - slice.start) as usize..).unwrap_or_default());
        }
        self.position = slice.end;
    }
}

impl Scan {
    /// Starts to read a file of `size` bytes.
    pub fn new(size: u64) -> Scan {
        Scan {
            size,
            reader: Reader::new(size),
            contents: ContentsBuilder::default(),
            read: 0,
            unreadable_freelist: None,
            second_pass: None,
        }
    }

    /// Returns the byte range to supply next, or `None` when the scan can finish.
    pub fn wanted(&self) -> Option<Range<u64>> {
        self.second_pass.as_ref().map_or_else(|| self.reader.wanted(), SecondPass::wanted)
    }

    /// Takes the bytes at [`Scan::wanted`].
    ///
    /// # Errors
    /// If the file is not a bbolt database, is truncated, has a damaged page or tree, or is not etcd's.
    pub fn feed(&mut self, data: &Bytes) -> Result<(), OpenError> {
        if let Some(pass) = &mut self.second_pass {
            pass.feed(data);
            return Ok(());
        }
        if self.read == 0 && !read::has_meta_page(data) {
            return Err(OtherFormat::of(data).map_or(OpenError::NotBolt, OpenError::Other));
        }
        self.read += data.len() as u64;
        let result = self.reader.feed(data, |bucket, key, value| {
            self.contents.add(bucket, key, value);
            Ok::<_, read::Error>(value.len() as u32)
        });
        if let Err(error) = result {
            // Reading needs no freelist, so find out whether only that is damaged.
            let reader = self.reader.without_freelist().ok_or(error)?;
            *self = Scan { reader, unreadable_freelist: Some(error), ..Scan::new(self.size) };
        }
        if self.reader.wanted().is_none() {
            let reader = std::mem::replace(&mut self.reader, Reader::new(self.size));
            self.second_pass = Some(SecondPass::start(reader, self.size)?);
        }
        Ok(())
    }

    /// Estimates the progress. It stays below 100, because [`Scan::finish`] takes time too.
    pub fn percent(&self) -> u8 {
        let done =
            self.second_pass.as_ref().map_or(self.read.min(self.size), |pass| self.size + pass.position);
        (done * 95 / (self.size * 2).max(1)) as u8
    }

    /// Builds the index and the summary.
    ///
    /// # Panics
    /// If [`Scan::wanted`] still returns a range.
    pub fn finish(self) -> Snapshot {
        let pass = self.second_pass.filter(|pass| pass.wanted().is_none()).expect("the file has been read");
        let unused_space = Some(pass.search.finish());
        let model = Model::new(pass.tree, self.contents.finish(), REVISION_SIZE as u32);
        let summary = Database { unused_space, ..model.summary() };
        let info = FileInfo {
            revisions: [summary.compacted.max(1), summary.revision],
            size: self.size,
            checksum: pass.checksum.unwrap_or_default(),
            version: model.cluster_version().to_owned(),
        };
        let mut flaws = pass.flaws;
        flaws.freelist.extend(self.unreadable_freelist.map(read::FreelistError::Unreadable));
        if info.checksum == Checksum::Valid {
            flaws.zeroed.clear();
        }
        let has_usual_size = matches!(self.size % SECTOR, 0 | DIGEST);
        let stray_bytes = if has_usual_size { 0 } else { self.size - model.tree().size() };
        Snapshot { info, summary, model, flaws, stray_bytes, salvage: None }
    }
}
