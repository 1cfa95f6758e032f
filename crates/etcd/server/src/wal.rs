//! The write-ahead log, in etcd's own framing (etcd `server/storage/wal`).
//!
//! ```text
//!   frame   │ length, 8 bytes little-endian │ walpb.Record │ padding to a multiple of 8 │
//!   length  │ top byte 0x80 | padding bytes, 0 without padding │ 56 bits: bytes of the record │
//!   Record  │ type: 1 metadata 2 entry 3 state 4 crc 5 snapshot │ crc │ data │
//! ```
//!
//! A record's crc is the running CRC-32C of the data of all records so far. Each segment file starts with a
//! record that carries it over from the previous one. Segments are named `%016x-%016x.wal`, by sequence
//! number and first index. Large payloads are shared with the Raft log instead of copied.
//!
//! Each segment also starts with a snapshot record for the preceding entry, including the Raft configuration,
//! so that older segments can be deleted. Any other snapshot record is of a snapshot, where recovery starts.
//!
//! Not modelled here: segment preallocation.

use bytes::{BufMut, Bytes, BytesMut};
use prost::Message;
use prost::encoding::encode_varint;
use sim::Disk;
use wire::etcdserverpb::Metadata;
use wire::raftpb::{ConfState, ENTRY_NORMAL, Entry, HardState, SnapshotMetadata};
use wire::walpb::{Record, Snapshot};

/// Type of a record with an `etcdserverpb.Metadata`: the member and cluster IDs.
pub const METADATA: i64 = 1;
/// Type of a record with a `raftpb.Entry`.
pub const ENTRY: i64 = 2;
/// Type of a record with a `raftpb.HardState`.
pub const STATE: i64 = 3;
/// Type of a segment's first record, which holds the running checksum.
pub const CRC: i64 = 4;
/// Type of a record with a `walpb.Snapshot`.
pub const SNAPSHOT: i64 = 5;

/// Size at which a new segment is started. etcd uses 64,000,000 bytes.
pub const SEGMENT_BYTES: u64 = 1 << 20;
/// Payloads of at least this many bytes are shared instead of copied.
const MIN_SHARED_BYTES: usize = 256;
/// The highest term or index that is read from a file. It leaves room for later ones.
const MAX_COUNTER: u64 = u64::MAX / 2;
/// The records that begin each segment: the checksum, the metadata and the snapshot record for the preceding entry.
const HEAD_RECORDS: usize = 3;
const DIR: &str = "member/wal/";

/// An error reading the WAL.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum WalError {
    /// A complete record does not match its checksum.
    #[error("walpb: crc mismatch")]
    CrcMismatch,
    /// An invalid frame or record, with its file name and byte offset.
    #[error("wal: malformed record at byte {1} of {0}")]
    Malformed(String, u64),
    /// Two segments belong to different members or clusters.
    #[error("wal: conflicting metadata found")]
    MetadataConflict,
    /// There are `.wal` files, but none has the name of a segment.
    #[error("wal: file not found")]
    FileNotFound,
    /// The segments have no member ID. Upstream only notices when it starts Raft.
    #[error("cannot use none as id")]
    NoMetadata,
}

/// The state recovered from a WAL.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Contents {
    /// The member and cluster IDs.
    pub metadata: Option<Metadata>,
    /// The index, term and configuration that precede the first entry.
    pub snapshot: Snapshot,
    /// The last term, vote and commit index written.
    pub hard_state: HardState,
    /// The entries in order.
    pub entries: Vec<Entry>,
}

/// A WAL that is open for appending.
pub struct Wal {
    disk: Disk,
    metadata: Metadata,
    seq: u64,
    file: String,
    crc: u32,
    last_index: u64,
    state: HardState,
    /// Segment names and their first indexes, oldest first.
    segments: Vec<(String, u64)>,
    torn: bool,
}

/// Chunks to append. Small writes are coalesced; large payloads are shared.
#[derive(Default)]
struct Rope {
    parts: Vec<Bytes>,
    open: BytesMut,
}

impl Rope {
    fn push_shared(&mut self, b: Bytes) {
        if b.len() < MIN_SHARED_BYTES {
            self.open.extend_from_slice(&b);
            return;
        }
        self.parts.push(Bytes::copy_from_slice(&self.open));
        self.open.clear();
        self.parts.push(b);
    }

    fn finish(mut self) -> Vec<Bytes> {
        self.parts.push(Bytes::copy_from_slice(&self.open));
        self.parts
    }
}

fn varint_field(out: &mut BytesMut, tag: u64, v: u64) {
    encode_varint(tag << 3, out);
    encode_varint(v, out);
}

/// Appends one frame: the record of `kind` over `head` and `payload`, with the running checksum.
fn frame(rope: &mut Rope, crc: &mut u32, kind: i64, head: &[u8], payload: Option<&Bytes>) {
    let data_len = head.len() + payload.map_or(0, Bytes::len);
    *crc = crc32c::crc32c_append(*crc, head);
    if let Some(p) = payload {
        *crc = crc32c::crc32c_append(*crc, p);
    }
    let mut record = BytesMut::new();
    varint_field(&mut record, 1, kind as u64);
    varint_field(&mut record, 2, u64::from(*crc));
    if data_len > 0 {
        encode_varint(3 << 3 | 2, &mut record);
        encode_varint(data_len as u64, &mut record);
    }
    let len = record.len() + data_len;
    let padding = (8 - len % 8) % 8;
    let mut field = len as u64;
    if padding != 0 {
        field |= (0x80 | padding as u64) << 56;
    }
    rope.open.put_u64_le(field);
    rope.open.extend_from_slice(&record);
    rope.open.extend_from_slice(head);
    if let Some(p) = payload {
        rope.push_shared(p.clone());
    }
    rope.open.put_bytes(0, padding);
}

/// Encodes the fields of an entry that precede its payload.
fn entry_head(e: &Entry) -> BytesMut {
    let mut head = BytesMut::new();
    if e.r#type != ENTRY_NORMAL {
        varint_field(&mut head, 1, e.r#type as u64);
    }
    varint_field(&mut head, 2, e.term);
    varint_field(&mut head, 3, e.index);
    if let Some(d) = &e.data {
        encode_varint(4 << 3 | 2, &mut head);
        encode_varint(d.len() as u64, &mut head);
    }
    head
}

impl Wal {
    /// Creates a new WAL, removing any existing segments.
    pub async fn create(disk: &Disk, metadata: Metadata) -> Wal {
        for f in disk.list().into_iter().filter(|f| f.starts_with(DIR)) {
            disk.remove(&f);
        }
        let file = format!("{DIR}{:016x}-{:016x}.wal", 0, 0);
        let mut wal = Wal {
            disk: disk.clone(),
            metadata,
            seq: 0,
            file: file.clone(),
            crc: 0,
            last_index: 0,
            state: HardState::default(),
            segments: vec![(file, 0)],
            torn: false,
        };
        wal.head(&Snapshot::default(), false);
        wal.sync().await;
        wal
    }

    /// Reads an existing WAL and opens it for appending. A torn final frame is truncated, after the segment has been
    /// copied to `NAME.broken`. Returns `None` if there is no WAL, or neither an entry nor a term ever became durable.
    pub fn open(disk: &Disk) -> Result<Option<(Wal, Contents)>, WalError> {
        let files = segment_files(disk);
        let Some((file, seq, _)) = files.last().cloned() else {
            let exists = disk.list().iter().any(|f| f.starts_with(DIR) && f.ends_with(".wal"));
            return if exists { Err(WalError::FileNotFound) } else { Ok(None) };
        };
        let (mut contents, crc, valid_len) = read_segments(disk)?;
        let torn = valid_len < disk.len(&file);
        if torn {
            let bytes = disk.read(&file);
            // Zeros are the rest of a preallocated segment.
            if bytes[valid_len as usize..].iter().any(|byte| *byte != 0) {
                disk.replace(&format!("{file}.broken"), bytes);
            }
            disk.truncate(&file, valid_len);
        }
        let metadata = contents.metadata.ok_or(WalError::NoMetadata)?;
        if contents.entries.is_empty() && contents.snapshot.index == 0 && contents.hard_state.term == 0 {
            return Ok(None);
        }
        let segments = files.into_iter().map(|(name, _, first_index)| (name, first_index)).collect();
        let last_index = contents.entries.last().map_or(contents.snapshot.index, |e| e.index);
        contents.hard_state.commit = contents.hard_state.commit.clamp(contents.snapshot.index, last_index);
        // A truncated file can end between a snapshot record and the hard state that follows it.
        if contents.hard_state.term < contents.snapshot.term {
            contents.hard_state = HardState { term: contents.snapshot.term, vote: 0, ..contents.hard_state };
        }
        let state = contents.hard_state;
        let wal = Wal { disk: disk.clone(), metadata, seq, file, crc, last_index, state, segments, torn };
        Ok(Some((wal, contents)))
    }

    /// Reads a WAL without modifying it.
    pub fn read(disk: &Disk) -> Result<Contents, WalError> {
        read_segments(disk).map(|(contents, ..)| contents)
    }

    /// Creates a segment with its initial records, atomically, as upstream does by renaming a temporary file.
    /// If a crash could tear them, later entries would follow no checksum record, and be unreadable once the older
    /// segments are gone.
    fn head(&mut self, marker: &Snapshot, with_state: bool) {
        let mut rope = Rope::default();
        frame(&mut rope, &mut self.crc, CRC, &[], None);
        frame(&mut rope, &mut self.crc, METADATA, &self.metadata.encode_to_vec(), None);
        frame(&mut rope, &mut self.crc, SNAPSHOT, &marker.encode_to_vec(), None);
        if with_state {
            frame(&mut rope, &mut self.crc, STATE, &self.state.encode_to_vec(), None);
        }
        self.disk.replace(&self.file, rope.finish().concat().into());
    }

    /// Appends entries, then the hard state, and returns the bytes written. They are durable only after
    /// [`Wal::sync`].
    pub fn save(&mut self, hard_state: Option<HardState>, entries: &[Entry]) -> u64 {
        let before = self.disk.len(&self.file);
        let mut rope = Rope::default();
        for e in entries {
            frame(&mut rope, &mut self.crc, ENTRY, &entry_head(e), e.data.as_ref());
            self.last_index = e.index;
        }
        if let Some(hs) = hard_state.filter(|hs| *hs != HardState::default()) {
            self.state = hs;
            frame(&mut rope, &mut self.crc, STATE, &hs.encode_to_vec(), None);
        }
        for part in rope.finish() {
            self.disk.append(&self.file, part);
        }
        self.disk.len(&self.file) - before
    }

    /// Appends a record for a snapshot whose rows are durable in the backend. Recovery may start there.
    pub fn save_snapshot(&mut self, snapshot: &SnapshotMetadata) {
        let conf_state = Some(snapshot.conf_state.encode_to_vec().into());
        let record = Snapshot { index: snapshot.index, term: snapshot.term, conf_state };
        let mut rope = Rope::default();
        frame(&mut rope, &mut self.crc, SNAPSHOT, &record.encode_to_vec(), None);
        rope.finish().into_iter().for_each(|part| self.disk.append(&self.file, part));
    }

    /// Flushes appended records to disk.
    pub async fn sync(&self) {
        self.disk.fsync(&self.file).await;
    }

    /// Returns whether the current segment has reached [`SEGMENT_BYTES`].
    pub fn is_full(&self) -> bool {
        self.disk.len(&self.file) >= SEGMENT_BYTES
    }

    /// Starts a new segment. `term` is the term of the last entry.
    pub async fn cut(&mut self, term: u64, conf_state: &ConfState) {
        self.sync().await;
        self.seq += 1;
        self.file = format!("{DIR}{:016x}-{:016x}.wal", self.seq, self.last_index + 1);
        self.segments.push((self.file.clone(), self.last_index + 1));
        let conf_state = Some(conf_state.encode_to_vec().into());
        self.head(&Snapshot { index: self.last_index, term, conf_state }, true);
        self.sync().await;
    }

    /// Starts a new segment with a snapshot from the leader and the new hard state, and deletes the older segments.
    pub async fn install(&mut self, snapshot: &SnapshotMetadata, hard_state: Option<HardState>) {
        self.last_index = snapshot.index;
        self.state = hard_state.unwrap_or(self.state);
        self.cut(snapshot.term, &snapshot.conf_state).await;
        self.save_snapshot(snapshot);
        self.release(snapshot.index);
    }

    /// Removes the files that hold only entries up to `index`.
    pub fn release(&mut self, index: u64) {
        while let [_, (_, next), ..] = self.segments.as_slice()
            && *next <= index + 1
        {
            let (file, _) = self.segments.remove(0);
            self.disk.remove(&file);
        }
    }

    /// Returns whether [`Wal::open`] truncated a torn final frame.
    pub fn was_torn(&self) -> bool {
        self.torn
    }

    /// Returns the member and cluster IDs.
    pub fn metadata(&self) -> Metadata {
        self.metadata
    }

    /// Returns the name of the current segment.
    pub fn file(&self) -> &str {
        &self.file
    }

    /// Encodes an entry's frame for display. Its checksum covers only this entry.
    pub fn entry_frame(&self, e: &Entry) -> Bytes {
        let mut rope = Rope::default();
        frame(&mut rope, &mut 0, ENTRY, &entry_head(e), e.data.as_ref());
        rope.finish().concat().into()
    }
}

/// Returns the name, sequence number and first index of each segment. Other files in the directory are ignored.
fn segment_files(disk: &Disk) -> Vec<(String, u64, u64)> {
    let parse = |name: &String| {
        let (seq, index) = name.strip_prefix(DIR)?.strip_suffix(".wal")?.split_once('-')?;
        Some((name.clone(), u64::from_str_radix(seq, 16).ok()?, u64::from_str_radix(index, 16).ok()?))
    };
    disk.list().iter().filter_map(parse).collect()
}

/// Reads all segments, and returns their contents, the running checksum and the valid length of the last one.
fn read_segments(disk: &Disk) -> Result<(Contents, u32, u64), WalError> {
    let files = segment_files(disk);
    let (mut contents, mut crc, mut valid_len) = (Contents::default(), 0, 0);
    for (i, (name, ..)) in files.iter().enumerate() {
        let last = i + 1 == files.len();
        valid_len = read_file(name, &disk.read(name), i == 0, last, &mut crc, &mut contents)?;
    }
    Ok((contents, crc, valid_len))
}

/// Reads one segment into `contents` and returns the length of its valid prefix. A crash only shortens a file, so an
/// incomplete frame may end the last segment, and any other damage is an error.
fn read_file(
    name: &str,
    bytes: &Bytes,
    first: bool,
    last: bool,
    crc: &mut u32,
    contents: &mut Contents,
) -> Result<u64, WalError> {
    let (mut at, mut records) = (0usize, 0);
    while at < bytes.len() {
        let torn = |e: WalError| if last { Ok(at as u64) } else { Err(e) };
        let malformed = || WalError::Malformed(name.to_owned(), at as u64);
        let Some(field) = bytes.get(at..at + 8) else { return torn(malformed()) };
        let field = u64::from_le_bytes(field.try_into().map_err(|_| malformed())?);
        if field == 0 {
            break; // the rest of a preallocated segment
        }
        let len = field & ((1 << 56) - 1);
        let padding = if field >> 63 == 1 { field >> 56 & 7 } else { 0 };
        let end = usize::try_from(len + padding).ok().and_then(|n| (at + 8).checked_add(n));
        let Some(end) = end.filter(|e| *e <= bytes.len()) else { return torn(malformed()) };
        let body = bytes.slice(at + 8..end - padding as usize);
        let record = Record::decode(body).map_err(|_| malformed())?;
        let data = record.data.clone().unwrap_or_default();
        if record.r#type == CRC {
            if !first && at == 0 && record.crc != *crc {
                return Err(WalError::CrcMismatch);
            }
            *crc = record.crc;
        } else {
            let sum = crc32c::crc32c_append(*crc, &data);
            if sum != record.crc {
                return Err(WalError::CrcMismatch);
            }
            *crc = sum;
        }
        let in_range = |term: u64, index: u64| term.max(index) <= MAX_COUNTER;
        match record.r#type {
            METADATA => {
                let metadata =
                    Metadata::decode(data).ok().filter(|m| m.node_id != 0).ok_or_else(malformed)?;
                if contents.metadata.replace(metadata).is_some_and(|earlier| earlier != metadata) {
                    return Err(WalError::MetadataConflict);
                }
            }
            ENTRY => {
                let e =
                    Entry::decode(data).ok().filter(|e| in_range(e.term, e.index)).ok_or_else(malformed)?;
                let offset = contents.snapshot.index;
                if e.index > offset {
                    let keep = usize::try_from(e.index - offset - 1).unwrap_or(usize::MAX);
                    if keep > contents.entries.len() {
                        return Err(malformed());
                    }
                    contents.entries.truncate(keep);
                    contents.entries.push(e);
                }
            }
            STATE => {
                let state = HardState::decode(data).ok().filter(|s| in_range(s.term, s.commit));
                contents.hard_state = state.ok_or_else(malformed)?;
            }
            SNAPSHOT => {
                let s = Snapshot::decode(data)
                    .ok()
                    .filter(|s| in_range(s.term, s.index))
                    .ok_or_else(malformed)?;
                let position =
                    s.index.checked_sub(contents.snapshot.index).and_then(|distance| distance.checked_sub(1));
                let entry = position.and_then(|i| contents.entries.get(usize::try_from(i).ok()?));
                // The first index comes from the oldest segment, a leader's snapshot or the newest own one.
                let replaces_log = position.is_some() && entry.is_none_or(|e| e.term != s.term);
                if replaces_log || position.is_some() && records >= HEAD_RECORDS {
                    contents.entries.retain(|e| !replaces_log && e.index > s.index);
                    contents.snapshot = s;
                }
            }
            CRC => {}
            _ => return Err(malformed()),
        }
        (at, records) = (end, records + 1);
    }
    Ok(at as u64)
}

#[cfg(test)]
mod tests;
