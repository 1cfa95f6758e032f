//! Reads a bbolt file into a [`Database`] with the same page IDs. Any input ends in a database or an [`Error`].
//!
//! [`layout`] reads a file that is in memory. A [`Reader`] does no I/O, and requests a large file in slices.
//! Whatever follows the last page, such as the SHA-256 of a snapshot, is ignored. [`salvage`] reads what is left of
//! a file that the others reject.

mod check;
mod error;
mod parse;
pub mod salvage;
mod schedule;
#[cfg(test)]
mod tests;

pub use check::{Flaws, FreelistError};
pub use error::{Error, Problem};
pub use parse::HEAD_SIZE;

use crate::format::{BRANCH, FREELIST, LEAF};
use crate::{BucketRoot, Database, Key, Layout, Meta, PageId, Row, Value};
use bytes::Bytes;
use parse::{Entry, MetaPage};
use schedule::{Schedule, Visit};
use std::ops::Range;

/// Reads a whole file. `value` converts each row's value, given the bucket's name and the key, to one of the same
/// [`Value::size`].
///
/// # Errors
/// An [`Error`] if the file is not a valid database, or else the first error of `value`.
pub fn layout<V: Value, E: From<Error>>(
    file: &Bytes,
    value: impl FnMut(&[u8], &[u8], &Bytes) -> Result<V, E>,
) -> Result<Database<V>, E> {
    Ok(Reader::of_file(file, value)?.finish()?)
}

/// Reports whether the first [`HEAD_SIZE`] bytes of a file have a valid meta page. A [`Reader`] rejects any other file.
pub fn has_meta_page(head: &[u8]) -> bool {
    MetaPage::newest(head).is_ok()
}

/// Reads a file in slices. Call [`Reader::feed`] with the bytes at [`Reader::wanted`] until there are none.
pub struct Reader<V> {
    file_size: u64,
    ignores_freelist: bool,
    /// `None` until the meta pages have been read.
    walk: Option<Walk<V>>,
}

impl<V: Value> Reader<V> {
    /// Starts to read a file of `file_size` bytes.
    pub fn new(file_size: u64) -> Reader<V> {
        Reader { file_size, ignores_freelist: false, walk: None }
    }

    /// Returns a reader that starts this file again as if it stored no freelist, or `None` if this one uses none. If
    /// only that reader succeeds, the trees are intact.
    pub fn without_freelist(&self) -> Option<Reader<V>> {
        self.walk.as_ref()?.head.freelist?;
        Some(Reader { ignores_freelist: true, ..Reader::new(self.file_size) })
    }

    /// Reads all pages of a file that is in memory. See [`Reader::feed`] for `value` and the errors.
    pub fn of_file<E: From<Error>>(
        file: &Bytes,
        mut value: impl FnMut(&[u8], &[u8], &Bytes) -> Result<V, E>,
    ) -> Result<Reader<V>, E> {
        let mut reader = Reader::new(file.len() as u64);
        while let Some(range) = reader.wanted() {
            reader.feed(&file.slice(range.start as usize..range.end as usize), &mut value)?;
        }
        Ok(reader)
    }

    /// Returns the byte range to supply next, or `None` when every page in use has been read.
    pub fn wanted(&self) -> Option<Range<u64>> {
        self.walk.as_ref().map_or(Some(0..self.file_size.min(HEAD_SIZE)), |walk| walk.schedule.wanted())
    }

    /// Takes the bytes at [`Reader::wanted`], and converts the rows in them as [`layout`] does. Rows do not arrive
    /// in key order.
    ///
    /// # Errors
    /// An [`Error`] if the file is damaged or `data` is short, or else the first error of `value`.
    pub fn feed<E: From<Error>>(
        &mut self,
        data: &Bytes,
        mut value: impl FnMut(&[u8], &[u8], &Bytes) -> Result<V, E>,
    ) -> Result<(), E> {
        let Some(walk) = &mut self.walk else {
            let mut head = MetaPage::newest(data)?;
            head.freelist.take_if(|_| self.ignores_freelist);
            return Ok(self.walk.insert(Walk::new(head, self.file_size)?).start()?);
        };
        let Some(slice) = walk.schedule.wanted() else { return Ok(()) };
        if (data.len() as u64) < slice.end - slice.start {
            return Err(truncated(walk.head.meta, slice.start + data.len() as u64).into());
        }
        while let Some(page) = walk.schedule.take(slice.start, data)? {
            walk.visit(page, &mut value)?;
        }
        walk.schedule.advance();
        Ok(())
    }

    /// Returns what bbolt's integrity check reports about a stored freelist, once every page has been read.
    pub fn freelist_errors(&self) -> Vec<FreelistError> {
        let Some(Walk { freelist: Some(stored), nodes, schedule, .. }) = &self.walk else {
            return Vec::new();
        };
        check::freelist(stored, nodes, schedule.unclaimed())
    }

    /// Returns what is wrong with a file that can be read, once every page has been.
    pub fn flaws(&self) -> Flaws {
        let Some(Walk { head, zeroed, .. }) = &self.walk else { return Flaws::default() };
        let invalid_meta = head.is_alone.then_some(1 - head.id);
        Flaws { invalid_meta, freelist: self.freelist_errors(), zeroed: zeroed.clone() }
    }

    /// Links the pages into a database.
    ///
    /// # Errors
    /// If the pages do not form ordered and balanced trees.
    pub fn finish(self) -> Result<Database<V>, Error> {
        Ok(self.walk.ok_or(Error::Invalid)?.layout.finish()?)
    }
}

fn database_size(meta: Meta) -> u64 {
    meta.pages.saturating_mul(meta.page_size.into())
}

/// Returns the error for a file that ends after `size` bytes.
fn truncated(meta: Meta, size: u64) -> Error {
    Problem::Truncated { size, expected: database_size(meta) }.at(size / u64::from(meta.page_size))
}

struct Walk<V> {
    head: MetaPage,
    schedule: Schedule,
    layout: Layout<V>,
    /// The stored freelist, once it has been read.
    freelist: Option<Vec<PageId>>,
    /// The branches and leaves read so far.
    nodes: Vec<PageId>,
    /// See [`Flaws::zeroed`].
    zeroed: Vec<PageId>,
}

impl<V: Value> Walk<V> {
    fn new(head: MetaPage, file_size: u64) -> Result<Walk<V>, Error> {
        if file_size < database_size(head.meta) {
            return Err(truncated(head.meta, file_size));
        }
        let (schedule, layout) = (Schedule::new(head.meta), Layout::new(head.meta));
        Ok(Walk { head, schedule, layout, freelist: None, nodes: Vec::new(), zeroed: Vec::new() })
    }

    /// Schedules the pages that the meta page refers to.
    fn start(&mut self) -> Result<(), Error> {
        let mut pages = self.head.freelist.into_iter().chain([self.head.meta.root]);
        pages.try_for_each(|id| self.schedule.add(self.head.id, id, None))?;
        self.schedule.advance();
        Ok(())
    }

    fn visit<E: From<Error>>(
        &mut self,
        Visit { header, bytes, bucket }: Visit,
        value: &mut impl FnMut(&[u8], &[u8], &Bytes) -> Result<V, E>,
    ) -> Result<(), E> {
        let (id, overflow) = (header.id, header.overflow);
        let mut entries = || {
            let (entries, used) = parse::leaf(&bytes, header).map_err(|problem| problem.at(id))?;
            let pages = bytes[..used].chunks(self.head.meta.page_size as usize).zip(id..);
            self.zeroed.extend(pages.filter(|(page, _)| check::is_zeroed(page)).map(|(_, id)| id));
            Ok::<_, Error>(entries)
        };
        if header.flags != FREELIST {
            self.nodes.push(id);
        }
        match (header.flags, self.head.freelist == Some(id), bucket) {
            // Its contents are only checked: a page is free if nothing refers to it.
            (FREELIST, true, _) => {
                self.layout.freelist(id, overflow);
                self.freelist = Some(parse::freelist(&bytes, header));
            }
            (BRANCH, false, bucket) => {
                let children = parse::branch(&bytes, header).map_err(|problem| problem.at(id))?;
                children.iter().try_for_each(|(_, child)| self.schedule.add(id, *child, bucket.clone()))?;
                self.layout.branch(id, overflow, children);
            }
            (LEAF, false, Some(bucket)) => {
                self.layout.leaf(id, overflow, rows(id, &bucket, entries()?, value)?)
            }
            (LEAF, false, None) => {
                let mut buckets = Vec::new();
                for (i, entry) in entries()?.into_iter().enumerate() {
                    let root = match parse::bucket(&entry).ok_or(Problem::InvalidElement(i).at(id))? {
                        (0, inline) => BucketRoot::Inline(rows(id, &entry.key, inline, value)?),
                        (root, _) => {
                            self.schedule.add(id, root, Some(entry.key.clone()))?;
                            BucketRoot::Page(root)
                        }
                    };
                    buckets.push((entry.key, root));
                }
                self.layout.root_leaf(id, overflow, buckets);
            }
            (flags, ..) => return Err(Problem::WrongType(flags).at(id).into()),
        }
        Ok(())
    }
}

fn rows<V, E: From<Error>>(
    page: PageId,
    bucket: &Key,
    entries: Vec<Entry>,
    value: &mut impl FnMut(&[u8], &[u8], &Bytes) -> Result<V, E>,
) -> Result<Vec<Row<V>>, E> {
    let mut rows = Vec::with_capacity(entries.len());
    for (i, entry) in entries.into_iter().enumerate() {
        if entry.is_bucket {
            return Err(Problem::NestedBucket(i).at(page).into());
        }
        rows.push(Row { value: value(bucket, &entry.key, &entry.value)?, key: entry.key });
    }
    Ok(rows)
}
