//! Simulated disks, which can lose or tear unsynced writes in a crash.
//!
//! A file is a list of shared byte slices, so a value written by three members is stored in memory once.
//!
//! ```text
//!   append ──▶ │ synced │ unsynced │     fsync moves the boundary to the end
//!   crash  ──▶ │ synced │ unsy           a random prefix of the unsynced bytes survives
//! ```
//!
//! A file can also be a [`FileImage`], whose bytes are produced on demand. A crash keeps or loses an unsynced image
//! as a whole.

use crate::{Sim, latency};
use bytes::{Bytes, BytesMut};
use collect::CollectTree;
use std::any::Any;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Clone, Default)]
pub(crate) struct DiskState {
    files: BTreeMap<String, File>,
    changes: u64,
    observer: Option<DiskObserver>,
    /// Replaces [`latency::FSYNC`].
    fsync_latency: Option<crate::Duration>,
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

/// Immutable file contents that are serialized only when they are read.
pub trait FileImage: Any {
    /// Returns the size in bytes.
    fn size(&self) -> u64;

    /// Returns the contents as consecutive slices.
    fn parts(&self) -> Vec<Bytes>;

    /// Is called when [`Disk::read`] returns the contents, which can then turn up in another file.
    fn on_read(&self) {}
}

#[derive(Clone, Default)]
struct File {
    parts: Vec<Bytes>,
    len: u64,
    synced: u64,
    /// The durable image. If there is one, `parts` is empty.
    image: Option<Rc<dyn FileImage>>,
    /// The images written since, oldest first.
    unsynced_images: Vec<Rc<dyn FileImage>>,
}

impl File {
    fn durable(parts: Vec<Bytes>) -> File {
        let len = parts.iter().map(|part| part.len() as u64).sum();
        File { parts, len, synced: len, ..File::default() }
    }

    fn newest_image(&self) -> Option<&Rc<dyn FileImage>> {
        self.unsynced_images.last().or(self.image.as_ref())
    }

    fn size(&self) -> u64 {
        self.newest_image().map_or(self.len, |image| image.size())
    }

    fn contents(&self) -> Vec<Bytes> {
        self.newest_image().map_or_else(|| self.parts.clone(), |image| image.parts())
    }

    /// Serializes the file's image, if it has one, so that its bytes can be modified.
    fn materialize(&mut self) -> &mut File {
        if self.newest_image().is_some() {
            *self = File::durable(self.contents());
        }
        self
    }

    /// Makes the oldest `count` unsynced images durable.
    fn sync_images(&mut self, count: usize) {
        let unsynced_images = self.unsynced_images.split_off(count);
        match self.unsynced_images.pop() {
            Some(image) => *self = File { image: Some(image), unsynced_images, ..File::default() },
            None => self.unsynced_images = unsynced_images,
        }
    }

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

    /// Returns the simulation that the disk belongs to.
    pub fn sim(&self) -> &Sim {
        &self.sim
    }

    /// Returns the number of modifications to this disk, for detecting changes.
    pub fn changes(&self) -> u64 {
        self.state.borrow().changes
    }

    /// Appends `data` to `file`, creating it if necessary. The data is durable only after [`Disk::fsync`].
    pub fn append(&self, file: &str, data: Bytes) {
        if data.is_empty() {
            return;
        }
        self.change(|d| {
            let f = d.files.entry(file.to_owned()).or_default().materialize();
            f.len += data.len() as u64;
            f.parts.push(data);
        });
    }

    /// Replaces `file` atomically and durably, like renaming a synced temporary file.
    pub fn replace(&self, file: &str, data: Bytes) {
        let parts = if data.is_empty() { Vec::new() } else { vec![data] };
        self.change(|d| d.files.insert(file.to_owned(), File::durable(parts)));
    }

    /// Like [`Disk::replace`], with contents that are produced on demand.
    pub fn replace_image(&self, file: &str, image: Rc<dyn FileImage>) {
        self.change(|d| d.files.insert(file.to_owned(), File { image: Some(image), ..File::default() }));
    }

    /// Replaces the contents of `file` atomically. They are durable only after [`Disk::fsync`].
    pub fn write_image(&self, file: &str, image: Rc<dyn FileImage>) {
        self.change(|d| d.files.entry(file.to_owned()).or_default().unsynced_images.push(image));
    }

    /// Returns the contents of `file` if they are an image.
    pub fn image(&self, file: &str) -> Option<Rc<dyn FileImage>> {
        self.with(|d| d.files.get(file)?.newest_image().cloned())
    }

    /// Waits for as long as the disk needs to read or write `bytes`.
    pub async fn transfer(&self, bytes: u64) {
        self.sim.sleep(crate::Duration::from_nanos(bytes.saturating_mul(latency::DISK_NANOS_PER_BYTE))).await;
    }

    /// Returns how long an fsync takes.
    pub fn fsync_latency(&self) -> crate::Duration {
        self.with(|d| d.fsync_latency).unwrap_or(latency::FSYNC)
    }

    /// Sets how long each future fsync takes. `None` restores the default.
    pub fn set_fsync_latency(&self, latency: Option<crate::Duration>) {
        self.with(|d| d.fsync_latency = latency);
    }

    /// Makes the data written so far durable, after the fsync latency.
    pub async fn fsync(&self, file: &str) {
        let (upto, image) = (self.len(file), self.image(file));
        if self.fsync_latency() > latency::FSYNC {
            self.sim.count_effect(|e| &mut e.slow_fsyncs);
        }
        self.sim.sleep(self.fsync_latency()).await;
        self.with(|d| {
            let Some(f) = d.files.get_mut(file) else { return };
            f.synced = f.synced.max(upto.min(f.len));
            let position =
                image.and_then(|image| f.unsynced_images.iter().position(|i| Rc::ptr_eq(i, &image)));
            f.sync_images(position.map_or(0, |i| i + 1));
        });
    }

    /// Reads `file`. A missing file is empty.
    pub fn read(&self, file: &str) -> Bytes {
        self.image(file).into_iter().for_each(|image| image.on_read());
        self.with(|d| {
            let Some(f) = d.files.get(file) else { return Bytes::new() };
            match f.contents().as_slice() {
                [] => Bytes::new(),
                [one] => one.clone(),
                parts => {
                    let mut all = BytesMut::with_capacity(f.size() as usize);
                    parts.iter().for_each(|p| all.extend_from_slice(p));
                    all.freeze()
                }
            }
        })
    }

    /// Returns the size of `file` in bytes, or 0 if it is missing.
    pub fn len(&self, file: &str) -> u64 {
        self.with(|d| d.files.get(file).map_or(0, File::size))
    }

    /// Returns whether the disk has no files.
    pub fn is_empty(&self) -> bool {
        self.with(|d| d.files.is_empty())
    }

    /// Truncates `file` to at most `len` bytes.
    pub fn truncate(&self, file: &str, len: u64) {
        self.change(|d| {
            if let Some(f) = d.files.get_mut(file) {
                f.materialize().truncate(len);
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
        self.with(|d| {
            for f in d.files.values_mut() {
                f.synced = f.len;
                f.sync_images(f.unsynced_images.len());
            }
        });
    }

    /// Simulates a power failure: each file keeps none, some or all of its unsynced bytes.
    pub(crate) fn crash(&self) {
        let rng = self.sim.rng(&format!("disk/{}", self.name));
        self.change(|d| {
            for f in d.files.values_mut() {
                if !f.unsynced_images.is_empty() {
                    f.sync_images(rng.below(f.unsynced_images.len() as u64 + 1) as usize);
                    if !core::mem::take(&mut f.unsynced_images).is_empty() {
                        self.sim.count_effect(|e| &mut e.lost_writes);
                    }
                }
                let unsynced = f.len - f.synced;
                if unsynced > 0 {
                    let kept = match rng.below(3) {
                        0 => 0,
                        1 => rng.below(unsynced),
                        _ => unsynced,
                    };
                    if kept < unsynced {
                        self.sim.count_effect(|e| {
                            if kept == 0 { &mut e.lost_writes } else { &mut e.torn_writes }
                        });
                    }
                    f.truncate(f.synced + kept);
                    f.synced = f.len;
                }
            }
        });
    }

    /// Returns the contents of `file` without copying them. A missing file is empty.
    pub fn parts(&self, file: &str) -> Vec<Bytes> {
        self.with(|d| d.files.get(file).map(File::contents).unwrap_or_default())
    }

    /// Returns all files, including unsynced data, without copying their contents.
    pub fn export(&self) -> Vec<(String, Vec<Bytes>)> {
        self.with(|d| d.files.iter().map(|(name, f)| (name.clone(), f.contents())).collect())
    }

    /// Replaces the disk's contents with exported files, which become durable.
    pub fn import(&self, files: Vec<(String, Vec<Bytes>)>) {
        let file = |(name, parts)| (name, File::durable(parts));
        self.change(|d| d.files = files.into_iter().map(file).collect_tree());
    }
}
