//! Access to the files that flags refer to, and to the log.

/// Read access to files by absolute path.
pub trait Files {
    /// Returns the contents, or `None` if the file does not exist.
    fn read(&self, path: &str) -> Option<Vec<u8>>;

    /// Appends a line to the server's log.
    fn log(&self, _line: &str) {}

    /// Returns the name of the host, from which the server derives its identity.
    fn hostname(&self) -> String {
        "etcdscope".to_owned()
    }
}

/// An empty file system.
pub struct NoFiles;

impl Files for NoFiles {
    fn read(&self, _path: &str) -> Option<Vec<u8>> {
        None
    }
}
