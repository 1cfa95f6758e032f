//! Makes the files of a process's simulated disk visible in the file system.
//!
//! ```text
//!   /var/lib/etcd/member/snap/db ──▶ Content::Disk ──▶ disk m1, file member/snap/db
//! ```
//!
//! The file system decides what a process starts with. Like an open file in Unix, a file that is renamed afterwards
//! still receives the process's writes, and one that is removed is lost when the process starts again.

use super::{Fs, FsError, Node};
use bytes::Bytes;
use sim::{Disk, DiskEvent};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The contents of a file.
pub(super) enum Content {
    Memory(Vec<u8>),
    /// The file of this name on a mounted disk.
    Disk(Disk, String),
}

/// What the hard links of a file share.
pub(super) type Inode = Rc<RefCell<Content>>;

impl Content {
    pub fn len(&self) -> u64 {
        match self {
            Content::Memory(data) => data.len() as u64,
            Content::Disk(disk, file) => disk.len(file),
        }
    }

    pub fn read(&self) -> Bytes {
        match self {
            Content::Memory(data) => Bytes::copy_from_slice(data),
            Content::Disk(disk, file) => disk.read(file),
        }
    }

    /// Returns the contents as slices, without copying those on a disk.
    pub fn parts(&self) -> Vec<Bytes> {
        match self {
            Content::Memory(_) => vec![self.read()],
            Content::Disk(disk, file) => disk.parts(file),
        }
    }

    pub fn write(&mut self, content: &[u8]) {
        match self {
            Content::Memory(data) => *data = content.to_vec(),
            Content::Disk(disk, file) => disk.replace(file, Bytes::copy_from_slice(content)),
        }
    }

    pub fn append(&mut self, content: &[u8]) {
        match self {
            Content::Memory(data) => data.extend_from_slice(content),
            Content::Disk(..) => self.write(&[&self.read(), content].concat()),
        }
    }
}

/// Copies a file from its disk into memory, if it still has a name.
fn detach(inode: Inode) {
    if Rc::strong_count(&inode) > 1 {
        let data = inode.borrow().read().into();
        inode.replace(Content::Memory(data));
    }
}

/// A mounted disk.
pub(super) struct Mount {
    /// The path of each directory of the disk. It follows a rename, and is dropped when the directory is removed.
    pub directories: BTreeMap<String, String>,
    /// The files of the disk, by their names on it.
    inodes: BTreeMap<String, Inode>,
}

impl Mount {
    fn path_of(&self, file: &str) -> Option<String> {
        let (directory, name) = file.rsplit_once('/')?;
        Some(format!("{}/{name}", self.directories.get(directory)?))
    }
}

impl Fs {
    /// Replaces the contents of `disk` with the files in `directories`, and makes those paths show the disk from now
    /// on. Each pair is a directory's name on the disk and its path, which is created if necessary.
    pub fn mount(&self, disk: &Disk, directories: &[(&str, String)]) -> Result<(), FsError> {
        let mut mount = Mount { directories: BTreeMap::new(), inodes: BTreeMap::new() };
        for (directory, path) in directories {
            self.mkdir_all(path)?;
            mount.directories.insert((*directory).to_owned(), self.real(path));
            for name in self.list(path)? {
                let inode = self.inode(&format!("{path}/{name}"));
                mount.inodes.extend(inode.map(|inode| (format!("{directory}/{name}"), inode)));
            }
        }
        let old = self.0.borrow_mut().mounts.remove(disk.name());
        let mut kept = Vec::new();
        for (file, inode) in old.into_iter().flat_map(|old| old.inodes) {
            match mount.inodes.get(&file) {
                Some(same) if Rc::ptr_eq(same, &inode) => kept.push(file),
                _ => detach(inode),
            }
        }
        disk.observe(None);
        disk.list().iter().filter(|file| !kept.contains(file)).for_each(|file| disk.remove(file));
        for (file, inode) in mount.inodes.iter().filter(|(file, _)| !kept.contains(file)) {
            if let Some(other) = disk_of(inode).filter(|other| other.name() != disk.name()) {
                self.unmount(&other);
            }
            disk.replace(file, inode.borrow().read());
            inode.replace(Content::Disk(disk.clone(), file.clone()));
        }
        self.0.borrow_mut().mounts.insert(disk.name().to_owned(), mount);
        let tree = Rc::downgrade(&self.0);
        disk.observe(Some(Rc::new(move |disk, event| {
            tree.upgrade().into_iter().for_each(|tree| Fs(tree).follow(disk, event));
        })));
        Ok(())
    }

    /// Turns the files of a mounted disk into ordinary files, and empties the disk.
    pub fn unmount(&self, disk: &Disk) {
        let Some(mount) = self.0.borrow_mut().mounts.remove(disk.name()) else { return };
        mount.inodes.into_values().for_each(detach);
        disk.observe(None);
        disk.import(Vec::new());
    }

    /// Reports whether a disk is mounted, in which case [`Fs::export`] includes its files.
    pub fn is_mounted(&self, disk: &str) -> bool {
        self.0.borrow().mounts.contains_key(disk)
    }

    /// Reports whether all files in a directory of a mounted disk have been removed from the file system.
    pub fn is_unlinked(&self, disk: &Disk, directory: &str) -> bool {
        self.0.borrow().mounts.get(disk.name()).is_some_and(|mount| {
            let mut files = mount.inodes.iter().filter(|(file, _)| file.starts_with(directory));
            files.all(|(_, inode)| Rc::strong_count(inode) == 1)
        })
    }

    /// Returns the mounted disk that holds the file at `path`.
    pub fn disk_at(&self, path: &str) -> Option<Disk> {
        disk_of(&self.inode(path)?)
    }

    fn inode(&self, path: &str) -> Option<Inode> {
        match self.0.borrow().nodes.get(&self.real(path))? {
            Node::File { data, .. } => Some(data.clone()),
            _ => None,
        }
    }

    /// Creates and removes files as the process does on its disk.
    fn follow(&self, disk: &Disk, event: DiskEvent) {
        let tree = &mut *self.0.borrow_mut();
        let Some(mount) = tree.mounts.get_mut(disk.name()) else { return };
        match event {
            DiskEvent::Created => {
                for file in disk.list() {
                    if mount.inodes.contains_key(&file) {
                        continue;
                    }
                    let data = Rc::new(RefCell::new(Content::Disk(disk.clone(), file.clone())));
                    let node = Node::File { data: data.clone(), mtime: tree.clock, mode: 0o600 };
                    tree.nodes.extend(mount.path_of(&file).map(|path| (path, node)));
                    mount.inodes.insert(file, data);
                }
            }
            DiskEvent::Removing(file) => {
                let Some(inode) = mount.inodes.remove(file) else { return };
                if let Some(path) = mount.path_of(file)
                    && matches!(tree.nodes.get(&path), Some(Node::File { data, .. }) if Rc::ptr_eq(data, &inode))
                {
                    tree.nodes.remove(&path);
                }
                detach(inode);
            }
        }
    }
}

fn disk_of(inode: &Inode) -> Option<Disk> {
    match &*inode.borrow() {
        Content::Disk(disk, _) => Some(disk.clone()),
        Content::Memory(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn mounted() -> (Fs, Disk) {
        let (fs, disk) = (Fs::new(), sim::Sim::new(1).disk("p"));
        fs.write_all("/data/old", b"1").unwrap();
        mount(&fs, &disk);
        (fs, disk)
    }

    fn mount(fs: &Fs, disk: &Disk) {
        fs.mount(disk, &[("d", "/data".into())]).unwrap();
    }

    #[test]
    fn both_sides_see_changes() {
        let (fs, disk) = mounted();
        disk.append("d/old", "2".into());
        disk.append("d/new", "3".into());
        fs.append("/data/new", b"4");
        assert_eq!((fs.read("/data/old").unwrap(), disk.read("d/new")), ("12".into(), "34".into()));
        disk.remove("d/old");
        assert_eq!(fs.list("/data").unwrap(), ["new"]);
    }

    #[test]
    fn a_moved_directory_keeps_its_files_when_the_disk_is_mounted_again() {
        let (fs, disk) = mounted();
        fs.rename("/data", "/backup").unwrap();
        fs.write_all("/data/old", b"restored").unwrap();
        disk.append("d/old", "2".into());
        disk.append("d/new", "3".into());
        mount(&fs, &disk);
        assert_eq!((disk.list(), disk.read("d/old")), (vec!["d/old".to_owned()], "restored".into()));
        assert_eq!(["/backup/old", "/backup/new"].map(|path| fs.read(path).unwrap()), ["12", "3"]);
    }

    #[test]
    fn a_removed_directory_is_not_created_again() {
        let (fs, disk) = mounted();
        fs.remove_all("/data").unwrap();
        disk.append("d/new", "3".into());
        assert_eq!(fs.stat("/data/new"), Err(FsError::NotFound));
        mount(&fs, &disk);
        assert!(disk.is_empty());
    }
}
