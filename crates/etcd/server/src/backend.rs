//! Keeps the backend on the simulated disk, as the bbolt file `member/snap/db`.
//!
//! The disk holds a clone of the backend, which shares its pages, and serializes it when the file is read. A crash
//! keeps or loses a whole commit, as bbolt's two meta pages guarantee. A commit contains both the applied rows and
//! the matching `consistent_index`.

use crate::member::meta_number;
use bytes::Bytes;
use mvcc::backend::{OpenError, meta};
use mvcc::bolt::{self, Commit};
use mvcc::{Backend, Bucket, BucketKey, Write};
use sim::history::{Histories, Position};
use sim::{Disk, FileImage};
use std::any::Any;
use std::ops::Range;
use std::rc::Rc;
use trace::RowLocation;

/// The file's name on a member's disk.
pub const FILE: &str = "member/snap/db";

/// The file's contents after one commit.
struct Image {
    rows: Backend,
    position: Position,
    histories: Histories,
}

impl Image {
    fn on(disk: &Disk) -> Option<Rc<Image>> {
        (disk.image(FILE)? as Rc<dyn Any>).downcast().ok()
    }
}

impl FileImage for Image {
    fn size(&self) -> u64 {
        self.rows.size()
    }

    fn parts(&self) -> Vec<Bytes> {
        self.rows.database().file()
    }

    fn on_read(&self) {
        record_copy(&self.histories, &self.rows, self.position);
    }
}

/// Hashes the rows and the consistent index, which a defragmentation leaves as they are.
fn content_hash(rows: &Backend) -> u64 {
    meta_number(rows, meta::CONSISTENT_INDEX) << 32 | u64::from(rows.hash())
}

/// Records the position of a database whose bytes are about to be copied, for [`position_of`].
pub(crate) fn record_copy(histories: &Histories, rows: &Backend, position: Position) {
    histories.record_file(content_hash(rows), position);
}

/// Returns the position of a database that has been read from bytes.
pub(crate) fn position_of(histories: &Histories, rows: &Backend) -> Position {
    let revision = rows.rows().last().map_or(1, |(key, _)| key.rev.main);
    match meta_number(rows, meta::CONSISTENT_INDEX) {
        0 if revision == 1 => Position::default(),
        index => histories.of_file(content_hash(rows), index, revision),
    }
}

/// The committed rows and the disk that stores them.
pub struct DiskBackend {
    disk: Disk,
    rows: Backend,
    /// The position of the committed rows.
    position: Position,
}

impl DiskBackend {
    /// Opens the database file. A missing or empty file is an empty backend.
    ///
    /// # Errors
    /// The file is not a valid etcd database.
    pub fn open(disk: &Disk) -> Result<DiskBackend, OpenError> {
        let (rows, position) = match Image::on(disk) {
            // Equivalent to parsing the file, but keeps the values shared between the members.
            Some(image) => (image.rows.reopened(), Some(image.position)),
            None if disk.len(FILE) == 0 => (Backend::new(), None),
            None => (Backend::open(&disk.read(FILE))?, None),
        };
        let position = position.unwrap_or_else(|| position_of(disk.sim().histories(), &rows));
        Ok(DiskBackend { disk: disk.clone(), rows, position })
    }

    /// Durably writes the file of a database that is at `position`.
    pub(crate) fn create(disk: &Disk, rows: Backend, position: Position) {
        disk.replace_image(FILE, DiskBackend { disk: disk.clone(), rows, position }.image());
    }

    /// Calls `f` with the rows on a disk, without opening them for writing. Returns `None` if there is no valid file.
    pub fn inspect<T>(disk: &Disk, f: impl FnOnce(&Backend) -> T) -> Option<T> {
        match Image::on(disk) {
            Some(image) => Some(f(&image.rows)),
            None if disk.len(FILE) == 0 => None,
            None => Some(f(&Backend::open(&disk.read(FILE)).ok()?)),
        }
    }

    /// Writes the empty database if there is no file yet, as bbolt does when it opens one.
    pub fn create_file(&self) {
        if self.disk.len(FILE) == 0 {
            self.disk.replace_image(FILE, self.image());
        }
    }

    /// Returns the committed rows.
    pub fn rows(&self) -> &Backend {
        &self.rows
    }

    /// Returns the position of the committed rows in their history.
    pub fn position(&self) -> Position {
        self.position
    }

    /// Returns the committed rows, for a snapshot. A member that starts from it continues at the same position.
    pub fn snapshot(&self) -> &Backend {
        record_copy(self.disk.sim().histories(), &self.rows, self.position);
        &self.rows
    }

    /// Durably replaces the file with a snapshot of another member's.
    ///
    /// # Errors
    /// The snapshot is not a valid etcd database. The file is then unchanged.
    pub fn install(&mut self, snapshot: &Bytes) -> Result<(), OpenError> {
        self.rows = Backend::open(snapshot)?;
        self.position = position_of(self.disk.sim().histories(), &self.rows);
        self.disk.replace_image(FILE, self.image());
        Ok(())
    }

    /// Commits a batch, which takes the rows to `position`. It is durable only after an fsync of [`FILE`].
    pub fn commit(&mut self, writes: Vec<Write>, position: Position) -> Commit {
        self.position = position;
        let commit = self.rows.commit(writes);
        self.disk.write_image(FILE, self.image());
        commit
    }

    /// Durably replaces the file with a defragmented copy.
    pub fn defragment(&mut self) {
        self.rows.defragment();
        self.disk.replace_image(FILE, self.image());
    }

    fn image(&self) -> Rc<Image> {
        Rc::new(Image {
            rows: self.rows.clone(),
            position: self.position,
            histories: self.disk.sim().histories().clone(),
        })
    }
}

/// Returns the position in `db` of the row `row`, which belongs to `etcd_key`.
pub fn locate<V: bolt::Value>(
    db: &bolt::Database<V>,
    row: BucketKey,
    etcd_key: &[u8],
) -> Option<RowLocation> {
    let mut at = db.locate(Bucket::Key.name().as_bytes(), &row.to_key())?;
    let narrow = |range: Range<usize>| range.start as u32..range.end as u32;
    Some(RowLocation {
        etcd_key: etcd_key.to_vec(),
        revision: row.rev.main,
        page: at.path.pop()?,
        overflow: at.overflow,
        page_size: db.page_size(),
        ancestors: at.path,
        key: narrow(at.key),
        value: narrow(at.value),
        used: at.used as u32,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use sim::Sim;
    use wire::etcdserverpb::{LeaseGrantRequest, PutRequest};

    /// Commits one put for each value size.
    fn filled(disk: &Disk) -> DiskBackend {
        let mut store = mvcc::Store::new(mvcc::Config::default());
        store.lease_grant(&LeaseGrantRequest { id: 7, ttl: 60 }, 0).unwrap();
        let mut backend = DiskBackend::open(disk).unwrap();
        for size in [0, 1, 255, 256, 5000, 70_000] {
            let (key, value) = (format!("k{size}").into(), vec![3; size].into());
            store.put(&PutRequest { key, value, lease: 7, ..Default::default() }).unwrap();
            backend.commit(store.take_writes(), Position::default());
        }
        backend
    }

    #[test]
    fn a_copy_of_the_file_opens_with_the_same_pages() {
        let sim = Sim::new(1);
        let (disk, copy) = (sim.disk("m1"), sim.disk("m2"));
        let written = filled(&disk);
        copy.replace(FILE, disk.read(FILE));
        assert_eq!(disk.len(FILE), written.rows().size());
        let [reopened, parsed] = [&disk, &copy].map(|disk| DiskBackend::open(disk).unwrap().rows);
        assert_eq!(parsed.hash(), written.rows().hash());
        assert_eq!(parsed.to_bytes(), written.rows().to_bytes());
        assert_eq!(parsed.size_in_use(), reopened.size_in_use());
    }

    #[test]
    fn a_damaged_meta_page_falls_back_to_the_previous_commit() {
        let disk = Sim::new(1).disk("m1");
        let txid = filled(&disk).rows().database().txid();
        let mut file = disk.read(FILE).to_vec();
        file[txid as usize % 2 * 4096 + 64] ^= 1;
        disk.replace(FILE, file.into());
        assert_eq!(DiskBackend::open(&disk).unwrap().rows().rows().count(), 5);
    }

    #[test]
    fn the_file_shares_large_values() {
        let disk = Sim::new(1).disk("m1");
        let backend = filled(&disk);
        let (_, largest) = backend.rows().rows().last().unwrap();
        assert!(disk.export()[0].1.iter().any(|part| part.as_ptr() == largest.value.as_ptr()));
    }
}
