//! An in-memory file system, shared by all terminals and saved with the cluster.
//!
//! Paths must be absolute and normalized; see [`Fs::resolve`]. Change counters let other components notice
//! changes, such as an edit of the API server's static Pod manifest.

mod mount;

use bytes::Bytes;
use core::task::{Poll, Waker};
use mount::{Content, Inode, Mount};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// A file system error, displayed as by `strerror`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FsError {
    /// `ENOENT`
    #[error("No such file or directory")]
    NotFound,
    /// `EISDIR`: a file is needed.
    #[error("Is a directory")]
    IsDirectory,
    /// `ENOTDIR`: a path component is not a directory.
    #[error("Not a directory")]
    NotDirectory,
    /// `EEXIST`
    #[error("File exists")]
    Exists,
    /// `ENOTEMPTY`
    #[error("Directory not empty")]
    NotEmpty,
    /// `EACCES`
    #[error("Permission denied")]
    Denied,
    /// `ELOOP`: a cycle of symbolic links.
    #[error("Too many levels of symbolic links")]
    Loop,
}

#[derive(Clone)]
enum Node {
    Dir {
        mtime: i64,
    },
    /// A symbolic link with its unresolved target.
    Link {
        to: String,
        mtime: i64,
    },
    File {
        data: Inode,
        mtime: i64,
        mode: u16,
    },
}

#[derive(Default)]
struct Tree {
    nodes: BTreeMap<String, Node>,
    /// The mounted disks, by name.
    mounts: BTreeMap<String, Mount>,
    /// Whether a symbolic link was ever created.
    links: bool,
    changes: u64,
    clock: i64,
    wakers: Vec<Waker>,
    observer: Option<Rc<dyn Fn()>>,
    /// See [`Fs::take_missing`].
    missing: Option<RefCell<BTreeSet<String>>>,
}

impl Tree {
    fn create(&mut self, path: &str, node: Node) {
        if let Some(missing) = &mut self.missing {
            missing.get_mut().remove(path);
        }
        self.nodes.insert(path.to_owned(), node);
    }
}

/// A handle to the tree.
#[derive(Clone, Default)]
pub struct Fs(Rc<RefCell<Tree>>);

/// File metadata.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stat {
    /// Whether this is a symbolic link. Set only by [`Fs::lstat`].
    pub link: bool,
    /// Whether it is a directory.
    pub dir: bool,
    /// Length in bytes (4096 for a directory).
    pub size: u64,
    /// Modification time, nanoseconds since the Unix epoch.
    pub mtime: i64,
    /// Permission bits.
    pub mode: u16,
}

/// The result of resolving a symlink loop; never a valid path.
const LOOP: &str = "//";

fn parent(path: &str) -> &str {
    match path.rfind('/') {
        Some(0) | None => "/",
        Some(i) => &path[..i],
    }
}

impl Fs {
    /// Creates a file system with `/dev`, `/etc`, `/root` and `/tmp`.
    pub fn new() -> Fs {
        let fs = Fs::default();
        for dir in ["/", "/dev", "/etc", "/root", "/tmp"] {
            fs.0.borrow_mut().nodes.insert(dir.to_owned(), Node::Dir { mtime: 0 });
        }
        fs
    }

    /// Sets the modification time of later writes, in Unix nanoseconds.
    pub fn set_clock(&self, unix_nanos: i64) {
        self.0.borrow_mut().clock = unix_nanos;
    }

    /// Resolves `path` against `cwd`, removing `.`, `..` and repeated slashes.
    pub fn resolve(cwd: &str, path: &str) -> String {
        let full = if path.starts_with('/') { path.to_owned() } else { format!("{cwd}/{path}") };
        let mut parts: Vec<&str> = Vec::new();
        for p in full.split('/') {
            match p {
                "" | "." => {}
                ".." => {
                    parts.pop();
                }
                p => parts.push(p),
            }
        }
        format!("/{}", parts.join("/"))
    }

    /// Resolves symbolic links. The target need not exist; a loop yields an invalid path.
    pub fn real(&self, path: &str) -> String {
        let t = self.0.borrow();
        let mut path = path.to_owned();
        if !t.links {
            return path;
        }
        for _ in 0..40 {
            let mut ends = path.match_indices('/').map(|m| m.0).skip(1).chain(Some(path.len()));
            let link = ends.find_map(|end| match t.nodes.get(&path[..end]) {
                Some(Node::Link { to, .. }) => Some((end, to)),
                _ => None,
            });
            let Some((end, to)) = link else { return path };
            path = Fs::resolve(parent(&path[..end]), &format!("{to}{}", &path[end..]));
        }
        LOOP.to_owned()
    }

    /// Resolves symbolic links except in the last component.
    fn real_parent(&self, path: &str) -> String {
        match path.rsplit_once('/') {
            Some((_, name)) if !name.is_empty() => Fs::resolve(&self.real(parent(path)), name),
            _ => path.to_owned(),
        }
    }

    /// Returns the target of a symbolic link.
    pub fn read_link(&self, path: &str) -> Option<String> {
        match self.0.borrow().nodes.get(&self.real_parent(path)) {
            Some(Node::Link { to, .. }) => Some(to.clone()),
            _ => None,
        }
    }

    /// Creates a symbolic link.
    pub fn link(&self, to: &str, path: &str) -> Result<(), FsError> {
        let path = self.real_parent(path);
        if !self.is_dir(parent(&path)) {
            return Err(self.missing(&path));
        }
        let mut t = self.0.borrow_mut();
        if t.nodes.contains_key(&path) {
            return Err(FsError::Exists);
        }
        let mtime = t.clock;
        t.nodes.insert(path, Node::Link { to: to.to_owned(), mtime });
        t.links = true;
        drop(t);
        self.record_change();
        Ok(())
    }

    /// Returns metadata without following a final symbolic link.
    pub fn lstat(&self, path: &str) -> Result<Stat, FsError> {
        match self.0.borrow().nodes.get(&self.real_parent(path)) {
            Some(Node::Link { to, mtime }) => {
                Ok(Stat { link: true, dir: false, size: to.len() as u64, mtime: *mtime, mode: 0o777 })
            }
            _ => self.stat(path),
        }
    }

    /// Creates a hard link.
    pub fn hard_link(&self, file: &str, path: &str) -> Result<(), FsError> {
        let (file, path) = (self.real(file), self.real_parent(path));
        if !self.is_dir(parent(&path)) {
            return Err(self.missing(&path));
        }
        let mut t = self.0.borrow_mut();
        if t.nodes.contains_key(&path) {
            return Err(FsError::Exists);
        }
        let node = t.nodes.get(&file).cloned().ok_or(FsError::NotFound)?;
        t.nodes.insert(path, node);
        drop(t);
        self.record_change();
        Ok(())
    }

    /// Returns metadata, following symbolic links.
    pub fn stat(&self, path: &str) -> Result<Stat, FsError> {
        let path = &self.real(path);
        if ["/dev/null", "/dev/zero", "/dev/random", "/dev/urandom"].contains(&path.as_str()) {
            return Ok(Stat { link: false, dir: false, size: 0, mtime: 0, mode: 0o666 });
        }
        match self.0.borrow().nodes.get(path) {
            Some(Node::Dir { mtime }) => {
                Ok(Stat { link: false, dir: true, size: 4096, mtime: *mtime, mode: 0o755 })
            }
            Some(Node::File { data, mtime, mode }) => {
                let size = data.borrow().len();
                Ok(Stat { link: false, dir: false, size, mtime: *mtime, mode: *mode })
            }
            _ => Err(self.missing(path)),
        }
    }

    /// Returns the paths that were not found since the last call, and were not created afterwards. The first call
    /// starts to record them.
    pub fn take_missing(&self) -> BTreeSet<String> {
        let mut t = self.0.borrow_mut();
        let mut missing = t.missing.get_or_insert_default().take();
        missing.retain(|path| !t.nodes.contains_key(path));
        missing
    }

    fn missing(&self, path: &str) -> FsError {
        if path == LOOP {
            return FsError::Loop;
        }
        if let Some(missing) = &self.0.borrow().missing {
            missing.borrow_mut().insert(path.to_owned());
        }
        let mut p = parent(path);
        loop {
            match self.0.borrow().nodes.get(p) {
                Some(Node::File { .. } | Node::Link { .. }) => return FsError::NotDirectory,
                Some(_) => return FsError::NotFound,
                None => p = parent(p),
            }
        }
    }

    /// Reports whether `path` is a directory.
    pub fn is_dir(&self, path: &str) -> bool {
        let path = self.real(path);
        matches!(self.0.borrow().nodes.get(&path), Some(Node::Dir { .. }))
    }

    /// Reads a whole file.
    pub fn read(&self, path: &str) -> Result<Bytes, FsError> {
        let path = &self.real(path);
        if path == "/dev/null" {
            return Ok(Bytes::new());
        }
        match self.0.borrow().nodes.get(path) {
            Some(Node::File { data, .. }) => Ok(data.borrow().read()),
            Some(Node::Dir { .. }) => Err(FsError::IsDirectory),
            _ => Err(self.missing(path)),
        }
    }

    /// Writes a whole file.
    pub fn write(&self, path: &str, content: &[u8]) -> Result<(), FsError> {
        let path = &self.real(path);
        if path == "/dev/null" {
            return Ok(());
        }
        if self.is_dir(path) {
            return Err(FsError::IsDirectory);
        }
        if !self.is_dir(parent(path)) {
            return Err(self.missing(path));
        }
        {
            let mut t = self.0.borrow_mut();
            let clock = t.clock;
            match t.nodes.get_mut(path) {
                Some(Node::File { data, mtime, .. }) => {
                    data.borrow_mut().write(content);
                    *mtime = clock;
                }
                _ => {
                    let data = Rc::new(RefCell::new(Content::Memory(content.to_vec())));
                    t.create(path, Node::File { data, mtime: clock, mode: 0o644 });
                }
            }
        }
        self.record_change();
        Ok(())
    }

    /// Writes a file, creating its parent directories.
    pub fn write_all(&self, path: &str, content: &[u8]) -> Result<(), FsError> {
        self.mkdir_all(parent(path))?;
        self.write(path, content)
    }

    /// Appends to a file, unless it has been removed.
    pub fn append(&self, path: &str, content: &[u8]) {
        let path = &self.real(path);
        {
            let mut t = self.0.borrow_mut();
            let clock = t.clock;
            if let Some(Node::File { data, mtime, .. }) = t.nodes.get_mut(path) {
                data.borrow_mut().append(content);
                *mtime = clock;
            }
        }
        self.record_change();
    }

    /// Creates a directory.
    pub fn mkdir(&self, path: &str) -> Result<(), FsError> {
        let path = &self.real(path);
        if self.stat(path).is_ok() {
            return Err(FsError::Exists);
        }
        if !self.is_dir(parent(path)) {
            return Err(self.missing(path));
        }
        let mut t = self.0.borrow_mut();
        let mtime = t.clock;
        t.create(path, Node::Dir { mtime });
        drop(t);
        self.record_change();
        Ok(())
    }

    /// Creates a directory and its parents.
    pub fn mkdir_all(&self, path: &str) -> Result<(), FsError> {
        if self.is_dir(path) {
            return Ok(());
        }
        if self.stat(path).is_ok() {
            return Err(FsError::Exists);
        }
        self.mkdir_all(parent(path))
            .map_err(|e| if e == FsError::Exists { FsError::NotDirectory } else { e })?;
        self.mkdir(path)
    }

    /// Removes a file or an empty directory.
    pub fn remove(&self, path: &str) -> Result<(), FsError> {
        let path = &self.real_parent(path);
        if self.read_link(path).is_none() {
            self.stat(path)?;
            if self.is_dir(path) && !self.list(path)?.is_empty() {
                return Err(FsError::NotEmpty);
            }
        }
        let mut t = self.0.borrow_mut();
        t.nodes.remove(path);
        t.mounts.values_mut().for_each(|mount| mount.directories.retain(|_, p| p != path));
        drop(t);
        self.record_change();
        Ok(())
    }

    /// Removes a path with everything below it.
    pub fn remove_all(&self, path: &str) -> Result<(), FsError> {
        let path = &self.real_parent(path);
        if self.read_link(path).is_none() {
            self.stat(path)?;
        }
        let below = format!("{path}/");
        let mut t = self.0.borrow_mut();
        t.nodes.retain(|p, _| *p != *path && !p.starts_with(&below));
        for mount in t.mounts.values_mut() {
            mount.directories.retain(|_, p| p != path && !p.starts_with(&below));
        }
        drop(t);
        self.record_change();
        Ok(())
    }

    /// Moves a file or a directory.
    pub fn rename(&self, from: &str, to: &str) -> Result<(), FsError> {
        let (from, to) = (&self.real_parent(from), &self.real_parent(to));
        if self.read_link(from).is_none() {
            self.stat(from)?;
        }
        if !self.is_dir(parent(to)) {
            return Err(self.missing(to));
        }
        let below = format!("{from}/");
        let mut t = self.0.borrow_mut();
        let moved: Vec<String> =
            t.nodes.keys().filter(|p| *p == from || p.starts_with(&below)).cloned().collect();
        for p in moved {
            if let Some(n) = t.nodes.remove(&p) {
                t.nodes.insert(format!("{to}{}", &p[from.len()..]), n);
            }
        }
        for p in t.mounts.values_mut().flat_map(|mount| mount.directories.values_mut()) {
            if p == from || p.starts_with(&below) {
                p.replace_range(..from.len(), to);
            }
        }
        drop(t);
        self.record_change();
        Ok(())
    }

    /// Sets the modification time.
    pub fn set_mtime(&self, path: &str, unix_nanos: i64) {
        let path = &self.real(path);
        match self.0.borrow_mut().nodes.get_mut(path) {
            Some(Node::Dir { mtime } | Node::Link { mtime, .. } | Node::File { mtime, .. }) => {
                *mtime = unix_nanos
            }
            None => return,
        }
        self.record_change();
    }

    /// Sets a file's permission bits.
    pub fn set_mode(&self, path: &str, bits: u16) -> Result<(), FsError> {
        let path = &self.real(path);
        self.stat(path)?;
        if let Some(Node::File { mode, .. }) = self.0.borrow_mut().nodes.get_mut(path) {
            *mode = bits;
        }
        Ok(())
    }

    /// Lists a directory in byte order.
    pub fn list(&self, path: &str) -> Result<Vec<String>, FsError> {
        let path = &self.real(path);
        if !self.is_dir(path) {
            return Err(if self.stat(path).is_ok() { FsError::NotDirectory } else { self.missing(path) });
        }
        let below = if path == "/" { "/".to_owned() } else { format!("{path}/") };
        let t = self.0.borrow();
        let names = t.nodes.range(below.clone()..).take_while(|(p, _)| p.starts_with(&below));
        let direct =
            names.filter_map(|(p, _)| Some(&p[below.len()..]).filter(|n| !n.is_empty() && !n.contains('/')));
        Ok(direct.map(str::to_owned).collect())
    }

    /// Counts a change, and wakes the tasks that wait in [`Fs::changed`].
    fn record_change(&self) {
        self.0.borrow_mut().changes += 1;
        let wakers = core::mem::take(&mut self.0.borrow_mut().wakers);
        wakers.into_iter().for_each(Waker::wake);
        let observer = self.0.borrow().observer.clone();
        observer.into_iter().for_each(|observer| observer());
    }

    /// Calls `observer` after every later change, in the task that makes it.
    pub fn observe(&self, observer: impl Fn() + 'static) {
        self.0.borrow_mut().observer = Some(Rc::new(observer));
    }

    /// Returns the number of changes so far.
    pub fn changes(&self) -> u64 {
        self.0.borrow().changes
    }

    /// Waits until [`Fs::changes`] exceeds `seen`.
    pub async fn changed(&self, seen: u64) {
        core::future::poll_fn(|cx| {
            let mut t = self.0.borrow_mut();
            if t.changes != seen {
                return Poll::Ready(());
            }
            t.wakers.push(cx.waker().clone());
            Poll::Pending
        })
        .await;
    }

    /// Returns all entries for saving, as slices. Directory names end with `/`; link names end with `//` and hold their
    /// target.
    pub fn export(&self) -> Vec<(String, Vec<Bytes>)> {
        let entry = |(p, n): (&String, &Node)| match n {
            Node::Dir { .. } => (format!("{}/", p.trim_end_matches('/')), Vec::new()),
            Node::Link { to, .. } => (format!("{p}//"), vec![Bytes::copy_from_slice(to.as_bytes())]),
            Node::File { data, .. } => (p.clone(), data.borrow().parts()),
        };
        self.0.borrow().nodes.iter().map(entry).collect()
    }

    /// Replaces the contents with exported entries, skipping invalid ones.
    pub fn import(&self, saved: Vec<(String, Vec<Bytes>)>) {
        self.0.borrow_mut().nodes.retain(|p, _| p == "/");
        for (p, parts) in saved {
            let data = parts.concat();
            let clean = Fs::resolve("/", &p);
            let _ = if p.len() > 2 && p.ends_with("//") {
                self.link(&String::from_utf8_lossy(&data), &clean)
            } else if p.ends_with('/') {
                self.mkdir_all(&clean)
            } else {
                self.write_all(&clean, &data)
            };
        }
    }
}
