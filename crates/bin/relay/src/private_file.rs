//! Files that only their owner can read. [`open`] creates every file that the `etcdscope` command writes, because any
//! of them can contain Secrets. On Windows, a file has the permissions of its directory.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::path::Path;

/// What [`open`] does if the path exists.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Existing {
    /// Fails, even at a symbolic link.
    Refuse,
    /// Keeps the contents.
    Keep,
    /// Empties the file.
    Truncate,
}

/// Opens a file for writing, with mode 0600. An existing one gets that mode, also through a symbolic link. A device or
/// a pipe is opened as it is.
///
/// # Errors
/// The file cannot be opened, or its mode cannot be set. It exists, and that is refused or it is another user's.
pub fn open(path: &Path, existing: Existing) -> io::Result<File> {
    let mut options = File::options();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    match options.write(true).clone().create_new(true).open(path) {
        Err(error) if error.kind() == ErrorKind::AlreadyExists && existing != Existing::Refuse => {}
        result => return result,
    }
    // In a shared directory, someone else can have put a file, a pipe or a link under this name.
    #[cfg(unix)]
    if is_foreign(&path.symlink_metadata()?) {
        return Err(io::Error::other("it belongs to another user"));
    }
    let file = options.create(true).truncate(false).open(path)?;
    if file.metadata().is_ok_and(|metadata| metadata.is_file()) {
        #[cfg(unix)]
        file.set_permissions(std::os::unix::fs::PermissionsExt::from_mode(0o600))?;
        if existing == Existing::Truncate {
            file.set_len(0)?;
        }
    }
    Ok(file)
}

/// Reports whether an entry is that of another user than root. Only root can create a device, whoever owns it.
#[cfg(unix)]
pub(crate) fn is_foreign(entry: &fs::Metadata) -> bool {
    use std::os::unix::fs::{FileTypeExt, MetadataExt};
    ![0, nix::unistd::geteuid().as_raw()].contains(&entry.uid()) && !entry.file_type().is_char_device()
}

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

/// Replaces an earlier file of ours, but never one of the user's, and writes `content`, which should contain `marker`.
/// The new file cannot be replaced until it is closed.
///
/// # Errors
/// [`check_replaceable`] fails, or the file cannot be written.
pub fn replace(path: &Path, marker: &str, content: &[u8]) -> io::Result<File> {
    check_replaceable(path, marker)?;
    // An existing file could be open in another user's process.
    if path.exists() {
        lock(&File::open(path)?)?;
        fs::remove_file(path)?;
    }
    let mut file = open(path, Existing::Refuse)?;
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
