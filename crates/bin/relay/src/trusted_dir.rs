//! Checks that no other user can replace the clients' files, one of which people run in their shell.
//!
//! Whoever can write to a directory can rename its entries, and so swap everything below it. In a sticky directory,
//! such as `/tmp`, only the entry's owner can. Access control lists are not examined.

use crate::private_file::is_foreign;
use nix::unistd::{Group, User, geteuid};
use std::fs::Metadata;
use std::io;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};

const STICKY: u32 = 0o1000;

/// Checks an existing directory, given by its absolute path.
///
/// # Errors
/// Names the part of the path that another user controls.
pub fn check(dir: &Path) -> io::Result<()> {
    check_path(dir)?;
    // Even in a sticky directory, others could create the files while we are not running.
    if is_shared(&dir.metadata()?) {
        return Err(refusal(dir, SHARED));
    }
    Ok(())
}

/// Checks each directory and symbolic link through which a path is resolved.
fn check_path(path: &Path) -> io::Result<()> {
    // With a trailing slash, a link would be followed without being seen.
    for part in path.components().collect::<PathBuf>().ancestors() {
        let entry = part.symlink_metadata()?;
        if is_foreign(&entry) {
            return Err(refusal(part, "belongs to another user"));
        } else if entry.is_symlink() {
            check_path(&part.with_file_name(part.read_link()?))?;
        } else if is_shared(&entry) && entry.mode() & STICKY == 0 {
            return Err(refusal(part, SHARED));
        }
    }
    Ok(())
}

const SHARED: &str = "is writable by other users (`chmod go-w` changes that)";

fn refusal(part: &Path, reason: &str) -> io::Error {
    io::Error::other(format!(
        "someone else could replace etcd.env and the kubeconfig, because {} {reason}; choose another --dir",
        part.display()
    ))
}

/// Reports whether others can write to a directory.
fn is_shared(dir: &Metadata) -> bool {
    dir.mode() & 0o002 != 0 || dir.mode() & 0o020 != 0 && !is_private_group(dir.gid())
}

/// Reports whether a group exists only for this user. Ubuntu and others give each user one, and a umask of 002.
fn is_private_group(id: u32) -> bool {
    let (Ok(Some(user)), Ok(Some(group))) = (User::from_uid(geteuid()), Group::from_gid(id.into())) else {
        return false;
    };
    group.gid == user.gid && group.name == user.name && group.mem.iter().all(|member| *member == user.name)
}
