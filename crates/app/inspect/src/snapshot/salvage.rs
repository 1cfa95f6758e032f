//! Indexes the rows that [`bolt::read::salvage`] finds in a damaged file.
//!
//! A row never changes once it is written, so one from any page tells what was written at its revision. A key's highest
//! revision is therefore its best known state. But a free page can hold the last put of a key whose deletion has been
//! compacted, so an object from a page that the tree does not reach is *uncertain*.

use super::scan::SECTOR;
use super::{OpenError, OtherFormat, Snapshot};
use crate::database::{ContentsBuilder, History, IndexedRow, Model, REVISION_SIZE};
use apimachinery::codec::spans::{self, Content, FieldSpan};
use bolt::read::salvage::{self, Bounds, Finding, FoundRow, Lost};
use bolt::read::{self, Flaws};
use bytes::Bytes;
use indexmap::IndexSet;
use mvcc::{Bucket, BucketKey};
use prost::encoding::decode_varint;
use protocol::snapshot::FileInfo;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use wire::Message;
use wire::mvccpb::KeyValue;

/// The tags of the fields of `mvccpb.KeyValue`. The numbers are its two revisions and its version.
const KEY_TAG: u8 = 0x0a;
const NUMBER_TAGS: [u8; 3] = [0x10, 0x18, 0x20];
const VALUE_TAG: u8 = 0x2a;
const LEASE_TAG: u8 = 0x30;

/// What is missing from a salvaged [`Snapshot`], and where its rows were found.
#[derive(Default)]
pub struct Salvage {
    /// What is wrong with the pages, by page.
    pub errors: Vec<read::Error>,
    /// The revisions for which the tree lacks rows, in order. The last range can end at `i64::MAX`.
    pub lost_revisions: Vec<RangeInclusive<i64>>,
    /// The keys whose newest known row is damaged.
    pub torn_keys: BTreeSet<Vec<u8>>,
    /// The number of rows in intact pages of the tree that are not a valid `KeyValue`.
    pub invalid_rows: u64,
    rows: BTreeMap<BucketKey, Place>,
}

/// Where a row was found.
struct Place {
    /// The position of its `KeyValue` in the file, in bytes.
    offset: u64,
    /// Whether the tree reaches it, and its value shows no sign of damage.
    is_trusted: bool,
}

impl Salvage {
    /// Reports whether `put` may not be the last value of its key: that key may have been deleted long ago, it is known
    /// to have a later row, or the value looks damaged.
    pub fn is_uncertain(&self, history: History, put: &IndexedRow) -> bool {
        !self.rows[&put.bucket_key()].is_trusted || self.torn_keys.contains(history.key)
    }

    pub(super) fn offset(&self, row: &IndexedRow) -> u64 {
        self.rows[&row.bucket_key()].offset
    }
}

/// Collects the findings of [`bolt::read::salvage`] in their order.
#[derive(Default)]
pub struct Salvager {
    salvage: Salvage,
    contents: ContentsBuilder,
    errors: IndexSet<read::Error>,
    /// The highest revision for which the tree lacks rows.
    last_lost: Option<i64>,
    /// The damaged rows of the tree whose etcd keys can be read, each with its revision if that can too.
    torn: Vec<(Option<BucketKey>, Vec<u8>)>,
}

impl Salvager {
    /// Starts on a file with these first bytes.
    ///
    /// # Errors
    /// If the file has another format.
    pub fn new(head: &[u8]) -> Result<Salvager, OpenError> {
        match OtherFormat::of(head).filter(|_| !read::has_meta_page(head)) {
            Some(format) => Err(OpenError::Other(format)),
            None => Ok(Salvager::default()),
        }
    }

    /// Takes the next finding.
    pub fn add(&mut self, finding: Finding) {
        let name = Bucket::Key.name().as_bytes();
        match finding {
            Finding::Row(FoundRow { bucket: Some(bucket), key, value, is_whole, .. }) if *bucket != *name => {
                if is_whole {
                    self.contents.add(&bucket, &key, &value);
                }
            }
            Finding::Row(row) => self.add_revision(&row),
            Finding::Fragment { offset, bytes } => self.add_fragment(offset, &bytes),
            Finding::Loss(lost, error) => {
                self.errors.insert(error);
                let last = self.salvage.rows.last_key_value().map_or(0, |(at, _)| at.rev.main);
                match lost {
                    Lost::Rows(bucket, bounds) if *bucket == *name => self.lose(revisions(&bounds)),
                    Lost::Buckets(bounds) if salvage::is_within(&bounds, name) => self.lose(1..=i64::MAX),
                    Lost::LastCommit => self.lose(last + 1..=i64::MAX),
                    Lost::Rows(..) | Lost::Buckets(_) => {}
                }
            }
        }
    }

    fn lose(&mut self, revisions: RangeInclusive<i64>) {
        self.last_lost = self.last_lost.max(Some(*revisions.end()));
        self.salvage.lost_revisions.push(revisions);
    }

    /// Adds the rows of lost revisions that are in pages without a header. A row starts with its revision.
    fn add_fragment(&mut self, offset: u64, bytes: &Bytes) {
        let lost = merged(std::mem::take(&mut self.salvage.lost_revisions));
        let is_lost = |revision| {
            lost.get(lost.partition_point(|range| *range.end() < revision))
                .is_some_and(|range| range.contains(&revision))
        };
        let mut start = 0;
        while let Some(revision) = bytes.get(start..start + REVISION_SIZE) {
            let row = BucketKey::from_bytes(revision).filter(|at| is_lost(at.rev.main)).and_then(|_| {
                let is_tombstone = bytes.get(start + REVISION_SIZE) == Some(&b't');
                let value = start + REVISION_SIZE + usize::from(is_tombstone);
                Some(value..value + encoded_length(&bytes[value..], is_tombstone)?)
            });
            let Some(value) = row else {
                start += 1;
                continue;
            };
            let (key, offset) = (bytes[start..value.start].into(), offset + value.start as u64);
            start = value.end;
            self.add_revision(&FoundRow {
                bucket: None,
                key,
                value: bytes.slice(value),
                is_whole: true,
                offset,
            });
        }
        self.salvage.lost_revisions = lost;
    }

    fn add_revision(&mut self, row: &FoundRow) {
        let is_reached = row.bucket.is_some();
        let Some(at) = BucketKey::from_bytes(&row.key) else {
            if is_reached {
                self.add_invalid(row.key.get(..REVISION_SIZE).and_then(BucketKey::from_bytes), row);
            }
            return;
        };
        // Beyond the last loss, the tree is complete. A row that it lacks there has been compacted.
        if !is_reached && self.last_lost < Some(at.rev.main) || self.salvage.rows.contains_key(&at) {
            return;
        }
        // The marker of a restore with `--bump-revision` is empty.
        let is_valid = |kv: &KeyValue| {
            row.value.is_empty() || !kv.key.is_empty() && (at.tombstone || kv.mod_revision == at.rev.main)
        };
        match KeyValue::decode(row.value.clone()).ok().filter(|kv| row.is_whole && is_valid(kv)) {
            Some(kv) => {
                let is_trusted = is_reached && !looks_damaged(&kv.value);
                self.salvage.rows.insert(at, Place { offset: row.offset, is_trusted });
                self.contents.add(Bucket::Key.name().as_bytes(), &row.key, &row.value);
            }
            None if is_reached => self.add_invalid(Some(at), row),
            None => {}
        }
    }

    /// Records a row of the tree that cannot be used. `at` is its revision, if that can be read.
    fn add_invalid(&mut self, at: Option<BucketKey>, row: &FoundRow) {
        self.torn.extend(take_bytes(&mut &row.value[..], KEY_TAG).map(|key| (at, key.to_vec())));
        // The loss of a row that is not whole has been reported with its page.
        if row.is_whole {
            self.salvage.invalid_rows += 1;
            self.lose(at.map_or(1..=i64::MAX, |at| at.rev.main..=at.rev.main));
        }
    }

    /// Builds the index of a file of `size` bytes. The result has no pages, and its checksum is not examined.
    ///
    /// # Errors
    /// If no row was found, with the first reason.
    pub fn finish(self, size: u64) -> Result<Snapshot, OpenError> {
        let Salvager { mut salvage, contents, errors, torn, .. } = self;
        salvage.errors = errors.into_iter().collect();
        salvage.errors.sort_by_key(|error| match error {
            read::Error::Invalid => 0,
            read::Error::Page { page, .. } => *page,
        });
        if let Some(error) = salvage.errors.first().filter(|_| salvage.rows.is_empty()) {
            return Err((*error).into());
        }
        salvage.lost_revisions = merged(salvage.lost_revisions);
        let model = Model::new(bolt::Database::new(), contents.finish(), REVISION_SIZE as u32);
        let newest = |key: &[u8]| Some(model.index().history(key)?.rows().next_back()?.bucket_key());
        salvage.torn_keys = torn
            .into_iter()
            .filter(|(at, key)| at.is_none() || newest(key) < *at)
            .map(|(_, key)| key)
            .collect();
        let summary = model.summary();
        let version = model.cluster_version().to_owned();
        let info = FileInfo { size, version, revisions: [summary.revision; 2], ..FileInfo::default() };
        Ok(Snapshot { info, model, summary, flaws: Flaws::default(), stray_bytes: 0, salvage: Some(salvage) })
    }
}

/// Reports whether a value has a disk sector's worth of zeros, or a string that is not UTF-8. Both are valid but rare.
fn looks_damaged(value: &[u8]) -> bool {
    let is_garbled = |span: &FieldSpan| {
        span.content == Content::Text && str::from_utf8(&value[span.value.clone()]).is_err()
    };
    value.split(|byte| *byte != 0).any(|zeros| zeros.len() >= SECTOR as usize)
        || spans::spans(value).is_ok_and(|spans| spans.iter().any(is_garbled))
}

/// Returns the main revisions that the rows within bounds of the `key` bucket can have.
fn revisions(bounds: &Bounds) -> RangeInclusive<i64> {
    let [low, high] = bounds.each_ref().map(|key| Some(BucketKey::from_bytes(key.as_ref()?)?.rev));
    let last = high.map_or(i64::MAX, |high| if high.sub == 0 { high.main - 1 } else { high.main });
    low.map_or(1, |low| low.main)..=last
}

/// Sorts ranges, and joins those that touch.
fn merged(mut ranges: Vec<RangeInclusive<i64>>) -> Vec<RangeInclusive<i64>> {
    ranges.retain(|range| !range.is_empty());
    ranges.sort_by_key(|range| *range.start());
    ranges.dedup_by(|next, kept| {
        let touches = *next.start() <= kept.end().saturating_add(1);
        if touches {
            *kept = *kept.start()..=*kept.end().max(next.end());
        }
        touches
    });
    ranges
}

/// Removes a length-delimited protobuf field from the start of `rest`, and returns its contents.
fn take_bytes<'a>(rest: &mut &'a [u8], tag: u8) -> Option<&'a [u8]> {
    *rest = rest.strip_prefix(&[tag])?;
    let length = usize::try_from(decode_varint(rest).ok()?).ok()?;
    rest.split_off(..length)
}

/// Returns the length of the whole `KeyValue` that `data` starts with. That of a tombstone has only a key.
fn encoded_length(data: &[u8], is_tombstone: bool) -> Option<usize> {
    let mut rest = data;
    take_bytes(&mut rest, KEY_TAG)?;
    if !is_tombstone {
        for tag in NUMBER_TAGS {
            rest = rest.strip_prefix(&[tag])?;
            decode_varint(&mut rest).ok()?;
        }
        take_bytes(&mut rest, VALUE_TAG)?;
        if let Some(lease) = rest.strip_prefix(&[LEASE_TAG]) {
            rest = lease;
            decode_varint(&mut rest).ok()?;
        }
    }
    Some(data.len() - rest.len())
}
