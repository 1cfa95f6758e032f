//! Simulated disks, which can lose or tear unsynced writes in a crash.
//!
//! A file is a list of shared byte slices, so a value written by three members is stored in memory once.
//!
//! ```text
//!   append ──▶ │ synced │ unsynced │     fsync moves the boundary to the end
//!   crash  ──▶ │ synced │ unsy           a random prefix of the unsynced bytes survives
//! ```

use crate::{Sim, latency};
use bytes::{Bytes, BytesMut};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Clone, Default)]
pub(crate) struct DiskState {
    files: BTreeMap<String, File>,
    changes: u64,
    observer: Option<DiskObserver>,
}

/// A change to the set of files on a disk.
#[derive(Clone, Copy)]
pub enum DiskEvent<'a> {
    /// A file was created.
    Created,
    /// This file is about to be removed, and can still be read.
    Removing(&'a str),
}

/// Receives the events of a disk.
pub type DiskObserver = Rc<dyn Fn(&Disk, DiskEvent)>;

#[derive(Clone, Default)]
struct File {
    parts: Vec<Bytes>,
    len: u64,
    synced: u64,
}

impl File {
    fn truncate(&mut self, len: u64) {
        while self.len > len {
            let Some(last) = self.parts.pop() else { break };
            let before = self.len - last.len() as u64;
            if before < len {
                self.parts.push(last.slice(..(len - before) as usize));
                self.len = len;
            } else {
                self.len = before;
            }
        }
        self.synced = self.synced.min(self.len);
    }
}

/// A handle to one disk. Clones refer to the same disk.
#[derive(Clone)]
pub struct Disk {
    sim: Sim,
    name: Rc<str>,
    state: Rc<RefCell<DiskState>>,
}

impl Sim {
    /// Returns the number of modifications to all disks, for detecting changes.
    pub fn disk_changes(&self) -> u64 {
        self.0.disks.borrow().values().map(|disk| disk.borrow().changes).sum()
    }
}

impl Disk {
    pub(crate) fn named(sim: &Sim, name: &str) -> Disk {
        let state = sim.0.disks.borrow_mut().entry(name.to_owned()).or_default().clone();
        Disk { sim: sim.clone(), name: name.into(), state }
    }

    fn with<T>(&self, f: impl FnOnce(&mut DiskState) -> T) -> T {
        f(&mut self.state.borrow_mut())
    }

    fn change<T>(&self, f: impl FnOnce(&mut DiskState) -> T) -> T {
        let (result, created) = self.with(|d| {
            let files = d.files.len();
            d.changes += 1;
            (f(d), d.files.len() > files)
        });
        if created {
            self.notify(DiskEvent::Created);
        }
        result
    }

    fn notify(&self, event: DiskEvent) {
        if let Some(observer) = self.with(|d| d.observer.clone()) {
            observer(self, event);
        }
    }

    /// Sets or removes the disk's observer.
    pub fn observe(&self, observer: Option<DiskObserver>) {
        self.with(|d| d.observer = observer);
    }

    /// Returns the name of the process that owns the disk.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Appends `data` to `file`, creating it if necessary. The data is durable only after [`Disk::fsync`].
    pub fn append(&self, file: &str, data: Bytes) {
        if data.is_empty() {
            return;
        }
        self.change(|d| {
            let f = d.files.entry(file.to_owned()).or_default();
            f.len += data.len() as u64;
            f.parts.push(data);
        });
    }

    /// Replaces `file` atomically and durably, like renaming a synced temporary file.
    pub fn replace(&self, file: &str, data: Bytes) {
        let len = data.len() as u64;
        let parts = if data.is_empty() { Vec::new() } else { vec![data] };
        self.change(|d| d.files.insert(file.to_owned(), File { parts, len, synced: len }));
    }

    /// Makes the data appended so far durable, after the fsync latency.
    pub async fn fsync(&self, file: &str) {
        let upto = self.len(file);
        self.sim.sleep(latency::FSYNC).await;
        self.with(|d| {
            if let Some(f) = d.files.get_mut(file) {
                f.synced = f.synced.max(upto.min(f.len));
            }
        });
    }

    /// Reads `file`. A missing file is empty.
    pub fn read(&self, file: &str) -> Bytes {
        self.with(|d| {
            let Some(f) = d.files.get(file) else { return Bytes::new() };
            match f.parts.as_slice() {
                [] => Bytes::new(),
                [one] => one.clone(),
                parts => {
                    let mut all = BytesMut::with_capacity(f.len as usize);
                    parts.iter().for_each(|p| all.extend_from_slice(p));
                    all.freeze()
                }
            }
        })
    }

    /// Returns the size of `file` in bytes, or 0 if it is missing.
    pub fn len(&self, file: &str) -> u64 {
        self.with(|d| d.files.get(file).map_or(0, |f| f.len))
    }

    /// Returns whether the disk has no files.
    pub fn is_empty(&self) -> bool {
        self.with(|d| d.files.is_empty())
    }

    /// Truncates `file` to at most `len` bytes.
    pub fn truncate(&self, file: &str, len: u64) {
        self.change(|d| {
            if let Some(f) = d.files.get_mut(file) {
                f.truncate(len);
            }
        });
    }

    /// Removes `file`.
    pub fn remove(&self, file: &str) {
        self.notify(DiskEvent::Removing(file));
        self.change(|d| d.files.remove(file));
    }

    /// Returns the sorted file names.
    pub fn list(&self) -> Vec<String> {
        self.with(|d| d.files.keys().cloned().collect())
    }

    pub(crate) fn sync_all(&self) {
        self.with(|d| d.files.values_mut().for_each(|f| f.synced = f.len));
    }

    /// Simulates a power failure: each file keeps none, some or all of its unsynced bytes.
    pub(crate) fn crash(&self) {
        let rng = self.sim.rng(&format!("disk/{}", self.name));
        self.change(|d| {
            for f in d.files.values_mut() {
                let unsynced = f.len - f.synced;
                if unsynced > 0 {
                    let kept = match rng.below(3) {
                        0 => 0,
                        1 => rng.below(unsynced),
                        _ => unsynced,
                    };
                    f.truncate(f.synced + kept);
                    f.synced = f.len;
                }
            }
        });
    }

    /// Returns the contents of `file` without copying them. A missing file is empty.
    pub fn parts(&self, file: &str) -> Vec<Bytes> {
        self.with(|d| d.files.get(file).map(|f| f.parts.clone()).unwrap_or_default())
    }

    /// Returns all files, including unsynced data, without copying their contents.
    pub fn export(&self) -> Vec<(String, Vec<Bytes>)> {
        self.with(|d| d.files.iter().map(|(name, f)| (name.clone(), f.parts.clone())).collect())
    }

    /// Replaces the disk's contents with exported files, which become durable.
    pub fn import(&self, files: Vec<(String, Vec<Bytes>)>) {
        let file = |(name, parts): (String, Vec<Bytes>)| {
            let len = parts.iter().map(|part| part.len() as u64).sum();
            (name, File { parts, len, synced: len })
        };
        self.change(|d| d.files = files.into_iter().map(file).collect());
    }
}
