//! Reads the files of a class from folders and zip archives, with the names and limits of `web/js/class-files.ts`.

use crate::zip::{self, is_metadata};
use protocol::teach::FileError;
use std::io;
use std::path::{Path, PathBuf};

/// Limits on one file or archive, and on all files after extraction.
const MAX_FILE: u64 = 64 << 20;
const MAX_TOTAL: u64 = 256 << 20;
const MAX_COUNT: u32 = 2000;

/// A file that was handed in.
pub struct ClassFile {
    /// Its path in the folder or archive.
    pub name: String,
    pub contents: Result<Vec<u8>, FileError>,
}

/// Returns the files in a directory or archive, or the file itself, sorted by name.
///
/// # Errors
/// If `path` does not exist or cannot be listed. Any other problem is reported with its file.
pub fn read(path: &Path) -> io::Result<Vec<ClassFile>> {
    let mut reader = Reader { files: Vec::new(), budget: Budget { bytes: MAX_TOTAL, count: MAX_COUNT } };
    let paths = if path.metadata()?.is_dir() { list(path)? } else { vec![path.to_owned()] };
    paths.iter().for_each(|path| reader.add("", path));
    reader.files.sort_by(|a, b| a.name.cmp(&b.name));
    Ok(reader.files)
}

/// Lists a directory, sorted by name.
pub fn list(dir: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths = dir.read_dir()?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
    paths.sort();
    Ok(paths)
}

/// What is left of the limits.
#[derive(Clone, Copy)]
struct Budget {
    bytes: u64,
    count: u32,
}

impl Budget {
    /// Returns what is left after a file of `size` bytes.
    fn after(self, size: u64) -> Result<Budget, FileError> {
        if size > self.bytes.min(MAX_FILE) || self.count == 0 {
            return Err(FileError::TooLarge);
        }
        Ok(Budget { bytes: self.bytes - size, count: self.count - 1 })
    }
}

struct Reader {
    files: Vec<ClassFile>,
    budget: Budget,
}

impl Reader {
    /// Adds a file or folder, whose name follows `prefix`. A link to a folder could form a cycle, so it is unreadable.
    fn add(&mut self, prefix: &str, path: &Path) {
        let name = format!("{prefix}{}", path.file_name().unwrap_or_default().to_string_lossy());
        if is_metadata(&name) {
            return;
        }
        let is_folder = path.is_dir() && !path.is_symlink();
        if let Err(error) = if is_folder { self.folder(&name, path) } else { self.file(&name, path) } {
            self.files.push(ClassFile { name, contents: Err(error) });
        }
    }

    fn folder(&mut self, name: &str, path: &Path) -> Result<(), FileError> {
        let children = list(path).map_err(|_| FileError::Unreadable)?;
        if self.budget.count == 0 && !children.is_empty() {
            return Err(FileError::TooLarge);
        }
        children.iter().for_each(|child| self.add(&format!("{name}/"), child));
        Ok(())
    }

    fn file(&mut self, name: &str, path: &Path) -> Result<(), FileError> {
        // Reading a pipe or a device might never end.
        let size = path.metadata().ok().filter(|m| m.is_file()).ok_or(FileError::Unreadable)?.len();
        self.budget = self.budget.after(size)?;
        let bytes = std::fs::read(path).map_err(|_| FileError::Unreadable)?;
        if name.to_ascii_lowercase().ends_with(".zip") {
            return self.archive(&bytes);
        }
        self.files.push(ClassFile { name: name.to_owned(), contents: Ok(bytes) });
        Ok(())
    }

    /// Adds the files of an archive. Their declared sizes count against the limits.
    fn archive(&mut self, bytes: &[u8]) -> Result<(), FileError> {
        let entries = zip::entries(bytes).ok_or(FileError::Unreadable)?;
        if entries.len() > self.budget.count as usize {
            return Err(FileError::TooLarge);
        }
        for entry in entries {
            let size = entry.declared.uncompressed_size.max(entry.data.len() as u64);
            let reserved = self.budget.after(size).map(|rest| self.budget = rest);
            let contents = reserved.and_then(|()| entry.extract().ok_or(FileError::Unreadable));
            self.files.push(ClassFile { name: entry.name, contents });
        }
        Ok(())
    }
}
