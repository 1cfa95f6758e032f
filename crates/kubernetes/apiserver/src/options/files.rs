//! Access to the files that flags refer to.

/// Read access to files by absolute path.
pub trait Files {
    /// Returns the contents, or `None` if the file does not exist.
    fn read(&self, path: &str) -> Option<Vec<u8>>;
}

/// An empty file system.
pub struct NoFiles;

impl Files for NoFiles {
    fn read(&self, _path: &str) -> Option<Vec<u8>> {
        None
    }
}
