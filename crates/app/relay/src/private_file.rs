//! Files that only their owner can read, and that never replace the user's own.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::path::Path;

/// Checks that nothing is at `path` but an empty file, or one that contains `marker`.
///
/// # Errors
/// Something else is there, or it cannot be read.
pub fn check_replaceable(path: &Path, marker: &str) -> io::Result<()> {
    let has_marker = || {
        let content = fs::read(path)?;
        io::Result::Ok(
            content.is_empty() || content.windows(marker.len()).any(|part| part == marker.as_bytes()),
        )
    };
    match fs::symlink_metadata(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        Err(error) => Err(error),
        Ok(metadata) if metadata.is_file() && has_marker()? => Ok(()),
        Ok(_) => Err(io::Error::other("it exists, and has other contents")),
    }
}

/// Creates a file with mode 0600, and writes `content`, which should contain `marker`. It cannot be replaced
/// until it is closed.
///
/// # Errors
/// [`check_replaceable`] fails, or the file cannot be written.
pub fn create(path: &Path, marker: &str, content: &[u8]) -> io::Result<File> {
    check_replaceable(path, marker)?;
    // An existing file could have another mode, or be open in another user's process.
    if path.exists() {
        lock(&File::open(path)?)?;
        fs::remove_file(path)?;
    }
    let mut options = File::options();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    let mut file = options.write(true).create_new(true).open(path)?;
    lock(&file)?;
    file.write_all(content)?;
    Ok(file)
}

/// Locks a file until it is closed.
pub(crate) fn lock(file: &File) -> io::Result<()> {
    file.try_lock().map_err(|error| match error {
        fs::TryLockError::WouldBlock => io::Error::other("another etcdscope serve is using it"),
        fs::TryLockError::Error(error) => error,
    })
}
