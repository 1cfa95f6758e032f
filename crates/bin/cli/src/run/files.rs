//! `--file`: copies files of the host into the cluster's home directory, as `cp -r PATH ~` would.
//!
//! The host is only read, before the cluster starts. Owners and times are left out, so that a run depends only on the
//! names, the contents and which files are executable.

use crate::output::report;
use cluster::{World, home_path};
use shell::{Fs, FsError};
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

/// The most data in all files, in MiB. The cluster's file system is in memory.
const MAX_MIB: u64 = 32;
/// The most files, folders and links.
const MAX_ENTRIES: usize = 10_000;

/// The path of each copy in the cluster, by the canonical path of its original.
pub type Copies = BTreeMap<PathBuf, String>;

/// What has been read from the host.
#[derive(Default)]
pub struct HostFiles {
    /// By their paths in the cluster, so a folder comes before its contents.
    entries: BTreeMap<String, Entry>,
    bytes: u64,
}

struct Entry {
    /// The path on the host, as the user would write it.
    source: PathBuf,
    content: Content,
}

enum Content {
    Folder,
    File { data: Vec<u8>, is_executable: bool },
    Link { target: String },
}

/// One argument of `--file`.
struct Root {
    canonical: PathBuf,
    destination: String,
}

impl Root {
    /// Returns where a canonical path is copied to, or `None` if it is outside this folder.
    fn destination_of(&self, path: &Path) -> Option<String> {
        let names = path.strip_prefix(&self.canonical).ok()?.iter();
        Some(
            names
                .fold(self.destination.clone(), |folder, name| Fs::resolve(&folder, &name.to_string_lossy())),
        )
    }
}

/// Writes a path of the cluster from `~`, so that it is not taken for one of the host.
pub fn from_home(path: &str) -> String {
    path.replacen(&home_path("~"), "~", 1)
}

fn refusal(path: &Path, reason: impl std::fmt::Display) -> String {
    format!("--file {}: {reason}", path.display())
}

impl HostFiles {
    /// Reads files and folders. Inside a folder, it skips special files and all links but those to its own files,
    /// with a warning.
    ///
    /// # Errors
    /// Names a path that is unreadable, exceeds a limit or has the same destination as another.
    pub fn read(paths: &[PathBuf]) -> Result<HostFiles, String> {
        let mut files = HostFiles::default();
        for path in paths {
            let kind = path.metadata().map_err(|e| refusal(path, e))?;
            if !kind.is_file() && !kind.is_dir() {
                return Err(refusal(path, "not a regular file or a folder"));
            }
            let root = Root {
                canonical: path.canonicalize().map_err(|e| refusal(path, e))?,
                destination: Fs::resolve(
                    &home_path("~"),
                    &path.file_name().unwrap_or_default().to_string_lossy(),
                ),
            };
            let mut pending = vec![(path.clone(), root.canonical.clone())];
            while let Some((source, real)) = pending.pop() {
                let names = files.add(&root, &source, &real).map_err(|e| refusal(&source, e))?;
                pending.extend(names.iter().rev().map(|name| (source.join(name), real.join(name))));
            }
        }
        Ok(files)
    }

    /// Reads the entry at `real`, a path below the root's canonical one. Returns its sorted contents if it is a folder.
    fn add(&mut self, root: &Root, source: &Path, real: &Path) -> io::Result<Vec<PathBuf>> {
        let destination = root.destination_of(real).expect("the walk follows no link");
        let (metadata, mut names) = (real.symlink_metadata()?, Vec::new());
        if let Some(other) = self.entries.get(&destination) {
            if other.source.canonicalize()? == source.canonicalize()? {
                return Ok(names);
            }
            return Err(io::Error::other(format!(
                "{} is also copied to {}",
                other.source.display(),
                from_home(&destination)
            )));
        }
        if self.entries.len() == MAX_ENTRIES {
            return Err(io::Error::other(format!("too many files: the limit is {MAX_ENTRIES}")));
        }
        let skip = |reason| {
            report(&format!("warning: skipped {}: {reason}", source.display()));
            Ok(Vec::new())
        };
        let content = if metadata.is_dir() {
            for entry in fs::read_dir(real)? {
                names.push(entry?.file_name().into());
            }
            names.sort();
            Content::Folder
        } else if metadata.is_file() {
            Content::File { data: self.read_file(real)?, is_executable: is_executable(&metadata) }
        } else if metadata.is_symlink() {
            match real.canonicalize().map(|target| root.destination_of(&target)) {
                // `find` and `grep -r` would follow it, possibly in a cycle.
                Ok(Some(_)) if real.is_dir() => return skip("a link to a folder is not copied"),
                Ok(Some(target)) => Content::Link { target },
                Ok(None) => return skip("the link leads out of the folder"),
                Err(_) => return skip("the link is broken"),
            }
        } else {
            return skip("not a regular file");
        };
        self.entries.insert(destination, Entry { source: source.to_owned(), content });
        Ok(names)
    }

    fn read_file(&mut self, path: &Path) -> io::Result<Vec<u8>> {
        let (mut data, limit) = (Vec::new(), MAX_MIB << 20);
        self.bytes += File::open(path)?.take(limit - self.bytes + 1).read_to_end(&mut data)? as u64;
        if self.bytes > limit {
            return Err(io::Error::other(format!(
                "too large: the limit for all files is {MAX_MIB} MiB; to start on a snapshot, use --snapshot"
            )));
        }
        Ok(data)
    }

    /// Creates the copies. Fails if one would replace a file of the cluster, such as its kubeconfig.
    pub fn copy_into(self, world: &World) -> Result<Copies, String> {
        let (fs, mut copies) = (world.files(), Copies::new());
        for (path, Entry { source, content }) in self.entries {
            fs.set_clock(world.sim().unix_nanos());
            let created = match content {
                Content::Folder => fs.mkdir_all(&path),
                _ if fs.lstat(&path).is_ok() => Err(FsError::Exists),
                Content::Link { target } => fs.link(&target, &path),
                Content::File { data, is_executable } => {
                    let mode = if is_executable { 0o755 } else { 0o644 };
                    fs.write(&path, &data).and_then(|()| fs.set_mode(&path, mode))
                }
            };
            created.map_err(|e| {
                refusal(&source, format!("cannot create {} in the cluster: {e}", from_home(&path)))
            })?;
            copies.insert(source.canonicalize().unwrap_or(source), path);
        }
        Ok(copies)
    }
}

#[cfg(unix)]
fn is_executable(metadata: &fs::Metadata) -> bool {
    std::os::unix::fs::MetadataExt::mode(metadata) & 0o100 != 0
}

#[cfg(not(unix))]
fn is_executable(_: &fs::Metadata) -> bool {
    false
}
