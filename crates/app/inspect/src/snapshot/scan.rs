//! Reads a file once for its pages, and once more for its SHA-256 if it has one.

use super::Snapshot;
use crate::database::{ContentsBuilder, Model, REVISION_SIZE};
use bolt::read::{self, Reader};
use bytes::Bytes;
use mvcc::Bucket;
use protocol::snapshot::{Checksum, FileInfo};
use sha2::{Digest, Sha256};
use std::ops::Range;

/// The length of a SHA-256 in bytes. As in etcdutl, a file has one if it is that much longer than whole sectors.
const DIGEST: u64 = 32;
const SECTOR: u64 = 512;
/// The number of bytes that are hashed at a time.
const HASH_SLICE: u64 = 4 << 20;

/// Why a file cannot be opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OpenError {
    /// The file is not a bbolt database.
    #[error(
        "invalid database: neither page 0 nor page 1 is a bbolt meta page (extract any archive other than gzip or zip first)"
    )]
    NotBolt,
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
    hasher: Sha256,
    hashed: u64,
    /// `None` until the file has been hashed.
    checksum: Option<Checksum>,
}

impl Scan {
    /// Starts to read a file of `size` bytes.
    pub fn new(size: u64) -> Scan {
        let checksum = (size % SECTOR != DIGEST).then_some(Checksum::Absent);
        let (reader, contents) = (Reader::new(size), ContentsBuilder::default());
        Scan { size, reader, contents, read: 0, hasher: Sha256::new(), hashed: 0, checksum }
    }

    /// Returns the byte range to supply next, or `None` when the scan can finish.
    pub fn wanted(&self) -> Option<Range<u64>> {
        self.reader.wanted().or_else(|| self.checksum.is_none().then(|| self.next_to_hash()))
    }

    /// Returns the next slice before the SHA-256, or else the SHA-256.
    fn next_to_hash(&self) -> Range<u64> {
        match self.size - DIGEST - self.hashed {
            0 => self.hashed..self.size,
            rest => self.hashed..self.hashed + rest.min(HASH_SLICE),
        }
    }

    /// Takes the bytes at [`Scan::wanted`].
    ///
    /// # Errors
    /// If the file is not a bbolt database, is truncated or has a damaged page.
    pub fn feed(&mut self, data: &Bytes) -> Result<(), OpenError> {
        if self.reader.wanted().is_some() {
            self.read += data.len() as u64;
            return self.reader.feed(data, |bucket, key, value| {
                self.contents.add(bucket, key, value);
                Ok(value.len() as u32)
            });
        }
        let Some(slice) = self.wanted() else { return Ok(()) };
        if slice.end == self.size {
            let valid = self.hasher.finalize_reset()[..] == data[..];
            self.checksum = Some(if valid { Checksum::Valid } else { Checksum::Mismatch });
        } else {
            self.hasher.update(data);
            self.hashed = slice.end;
        }
        Ok(())
    }

    /// Estimates the progress. It stays below 100, because [`Scan::finish`] takes time too.
    pub fn percent(&self) -> u8 {
        let passes = if self.checksum == Some(Checksum::Absent) { 1 } else { 2 };
        let done = if self.hashed > 0 { self.size + self.hashed } else { self.read.min(self.size) };
        (done * 95 / (self.size * passes).max(1)) as u8
    }

    /// Builds the index and the summary.
    ///
    /// # Errors
    /// If the pages do not form a valid tree, or the database is not etcd's.
    pub fn finish(self) -> Result<Snapshot, OpenError> {
        let freelist_errors = self.reader.freelist_errors();
        let tree = self.reader.finish()?;
        let is_missing = |name: &&str| !tree.buckets().any(|bucket| **bucket == *name.as_bytes());
        if let Some(name) = [Bucket::Key.name(), Bucket::Meta.name()].into_iter().find(is_missing) {
            return Err(OpenError::NotEtcd(tree.meta().root, name));
        }
        let model = Model::new(tree, self.contents.finish(), REVISION_SIZE as u32);
        let info = FileInfo {
            size: self.size,
            checksum: self.checksum.unwrap_or_default(),
            version: model.cluster_version().to_owned(),
        };
        Ok(Snapshot { info, summary: model.summary(), model, freelist_errors })
    }
}
