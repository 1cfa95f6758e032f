//! An open database file, and the ways to read many of its rows.

use bytes::Bytes;
use futures::future::LocalBoxFuture;
use inspect::database::IndexedRow;
use inspect::snapshot::{self, HEAD_SIZE, Salvager, Scan, Snapshot, decode_row};
use protocol::backup::ValueError;
use std::ops::Range;
use wire::mvccpb::KeyValue;

/// The most bytes that one read takes, unless a single row is larger.
const MAX_READ: u64 = 4 << 20;
/// Rows that are at most this many bytes apart are read together.
const MAX_GAP: u64 = 16 << 10;
/// The size of the rows that [`batches`] puts together, in bytes.
const BATCH: u64 = 16 << 20;

/// The bytes of a file.
pub trait Source {
    /// Reads as much of a range as exists. The error is the operating system's message.
    fn read(&self, range: Range<u64>) -> LocalBoxFuture<'_, Result<Bytes, String>>;
}

impl Source for Bytes {
    fn read(&self, range: Range<u64>) -> LocalBoxFuture<'_, Result<Bytes, String>> {
        let [start, end] = [range.start, range.end].map(|at| at.min(self.len() as u64) as usize);
        Box::pin(async move { Ok(self.slice(start..end)) })
    }
}

/// Why a file cannot be opened.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    /// The [`Source`] failed.
    #[error("{0}")]
    Read(String),
    /// The bytes are not an etcd database.
    #[error(transparent)]
    Invalid(#[from] snapshot::OpenError),
}

impl OpenError {
    /// Reports whether this is a verdict on the file: it is truncated, has a damaged page, or is unrecognizable.
    pub fn is_damage(&self) -> bool {
        matches!(self, OpenError::Invalid(snapshot::OpenError::NotBolt | snapshot::OpenError::Page(_)))
    }
}

/// A snapshot or a member's database file. It is only read.
pub struct Backup {
    /// The index of its rows.
    pub snapshot: Snapshot,
    source: Box<dyn Source>,
}

impl Backup {
    /// Indexes a file of `size` bytes. `progress` receives the percentage before each read.
    pub async fn open(
        source: Box<dyn Source>,
        size: u64,
        progress: impl Fn(u8),
    ) -> Result<Backup, OpenError> {
        let mut scan = Scan::new(size);
        while let Some(range) = scan.wanted() {
            progress(scan.percent());
            scan.feed(&source.read(range).await.map_err(OpenError::Read)?)?;
        }
        Ok(Backup { snapshot: scan.finish(), source })
    }

    /// Indexes the rows that a damaged file of `size` bytes still has. See [`inspect::snapshot::Salvage`].
    ///
    /// # Errors
    /// If the file cannot be read, has another format, or has no row left.
    pub async fn salvage(source: Box<dyn Source>, size: u64) -> Result<Backup, OpenError> {
        let read = async |range| source.read(range).await.map_err(OpenError::Read);
        let mut salvager = Salvager::new(&read(0..size.min(HEAD_SIZE)).await?)?;
        bolt::read::salvage::salvage(size, read, |finding| salvager.add(finding)).await?;
        Ok(Backup { snapshot: salvager.finish(size)?, source })
    }

    /// Reads one of this file's rows.
    pub async fn read(&self, row: &IndexedRow) -> Result<KeyValue, ValueError> {
        decode_row(row, self.source.read(self.snapshot.range_of(row)).await.map_err(ValueError::Invalid)?)
    }

    /// Reads rows in the order of the file, and passes each to `visit` with its position in `rows`.
    pub(crate) async fn visit(
        &self,
        rows: &[&IndexedRow],
        visit: &mut dyn FnMut(usize, Result<KeyValue, ValueError>),
    ) {
        let mut starts: Vec<(u64, usize)> =
            rows.iter().map(|row| self.snapshot.range_of(row).start).zip(0..).collect();
        starts.sort_unstable();
        let end_of = |&(start, index): &(u64, usize)| start + u64::from(rows[index].size);
        let mut rest = &starts[..];
        while let Some(&(first, _)) = rest.first() {
            let is_near = |pair: &&[(u64, usize)]| {
                pair[1].0 <= end_of(&pair[0]) + MAX_GAP && end_of(&pair[1]) <= first + MAX_READ
            };
            let together;
            (together, rest) = rest.split_at(1 + rest.windows(2).take_while(is_near).count());
            let data = self.source.read(first..together.iter().map(end_of).max().unwrap_or(first)).await;
            for at @ &(start, index) in together {
                let range = (start - first) as usize..(end_of(at) - first) as usize;
                // A slice would keep the whole read in memory.
                let row =
                    data.as_ref().map(|data| Bytes::copy_from_slice(data.get(range).unwrap_or_default()));
                let row = row.map_err(|error| ValueError::Invalid(error.clone()));
                visit(index, row.and_then(|data| decode_row(rows[index], data)));
            }
        }
    }

    /// Reads rows that fit in memory together, such as one of the [`batches`].
    pub(crate) async fn read_all(&self, rows: &[&IndexedRow]) -> Vec<Result<KeyValue, ValueError>> {
        let mut values = vec![Ok(KeyValue::default()); rows.len()];
        self.visit(rows, &mut |index, value| values[index] = value).await;
        values
    }
}

/// Splits items into consecutive groups whose rows fit in memory. `size` is that of an item's rows, in bytes.
pub(crate) fn batches<T>(items: &[T], size: impl Fn(&T) -> u64) -> impl Iterator<Item = &[T]> {
    let mut total = 0;
    items.split_inclusive(move |item| {
        total += size(item);
        let is_full = total >= BATCH;
        if is_full {
            total = 0;
        }
        is_full
    })
}
