//! Decides where a file from the user's computer goes, whether it was dropped or chosen.

use std::any::Any;

use i18n::{Msg, msg};
use serde::Deserialize;
use serde_bytes::ByteBuf;

use crate::components::files::handler::Handler;
use crate::components::files::key_material::contains_keys;
use crate::components::files::rules::MAX_MIB;
use crate::ptr::Ptr;

/// The browser's `File`, which only an effect can read.
pub type BrowserFile = Ptr<Box<dyn Any>>;

/// What the user chose or dropped.
#[derive(Debug)]
pub struct Upload {
    /// Its name on the user's computer.
    pub name: String,
    /// The whole file.
    pub file: BrowserFile,
    /// The contents. Only their start if the file is too large, and empty after any other `error`.
    pub bytes: ByteBuf,
    /// Why it was not read completely.
    pub error: Option<UploadError>,
}

/// See [`Upload::error`].
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum UploadError {
    /// It exceeds [`UploadTarget::limit_mib`].
    TooLarge,
    /// It is a folder.
    Folder,
    /// The browser could not read it.
    Unreadable,
    /// There is more than one file.
    Several,
}

/// A control that accepts a file.
#[derive(Clone, Debug, PartialEq)]
pub enum UploadTarget {
    /// The editor, and with it the simulated cluster's file system.
    Editor,
    /// The snapshot viewer.
    Snapshot,
    /// The snapshot to compare the open one with.
    OtherSnapshot,
    /// The EncryptionConfiguration of the open snapshot.
    SnapshotConfig,
    /// The decoder's value.
    DecoderValue,
    /// The decoder's EncryptionConfiguration.
    DecoderConfig,
    /// An exported cluster, which replaces the running one.
    Cluster,
    /// An exercise or assignment to start.
    Exercise,
    /// A learner's exported progress.
    Progress,
    /// The exercise editor. The handler adds a draft.
    Drafts(Handler<String>),
    /// The exercises that results are graded against.
    TeachersCopy,
}

impl UploadTarget {
    /// Returns the target of a file that starts with `head`. Every control passes a bbolt file to the snapshot viewer.
    /// The same goes for gzip and zip, except in the decoder, because a stored value can be either.
    /// So that a damaged backup gets its verdict, the editor and the viewer also pass on a file that is named like one.
    pub fn for_contents(self, name: &str, head: &[u8]) -> UploadTarget {
        // The magic number follows the header of page 0.
        let is_bbolt = head.get(16..20) == Some(&0xED0C_DAED_u32.to_le_bytes());
        let is_compressed = head.starts_with(b"\x1f\x8b") || head.starts_with(b"PK\x03\x04");
        let is_named_so = matches!(self, UploadTarget::Editor | UploadTarget::SnapshotConfig)
            && (name.ends_with(".db") || name.ends_with(".tar"));
        let is_snapshot = is_bbolt || is_named_so || (is_compressed && self != UploadTarget::DecoderValue);
        if is_snapshot && !self.takes_snapshot() { UploadTarget::Snapshot } else { self }
    }

    /// Reports whether this target reads a database file, which it does in slices and at any size.
    pub fn takes_snapshot(&self) -> bool {
        matches!(self, UploadTarget::Snapshot | UploadTarget::OtherSnapshot)
    }

    /// Reports whether the user must confirm before this target gets a file, because it would save the keys in it.
    pub fn needs_warning(&self, contents: &[u8]) -> bool {
        match self {
            UploadTarget::Editor
            | UploadTarget::Exercise
            | UploadTarget::Drafts(_)
            | UploadTarget::TeachersCopy => str::from_utf8(contents).is_ok_and(contains_keys),
            UploadTarget::Snapshot | UploadTarget::OtherSnapshot => false,
            UploadTarget::SnapshotConfig | UploadTarget::DecoderValue | UploadTarget::DecoderConfig => false,
            // These accept only etcdscope's own exports, whose keys have already been in a simulated cluster.
            UploadTarget::Cluster | UploadTarget::Progress => false,
        }
    }

    /// Returns the size of the largest file that is read into memory for this target.
    pub fn limit_mib(&self) -> usize {
        match self {
            _ if self.takes_snapshot() => 0,
            // The largest value that etcd accepts by default is about 7.5 MiB as a hex dump.
            UploadTarget::DecoderValue => 16,
            UploadTarget::Cluster | UploadTarget::Progress => 1024,
            _ => MAX_MIB,
        }
    }

    /// Returns the locale key of the hint that is shown while a file is dragged over the control.
    pub fn hint(&self) -> Msg {
        match self {
            UploadTarget::Editor => msg::DROP_EDITOR,
            UploadTarget::Snapshot | UploadTarget::OtherSnapshot => msg::DROP_SNAPSHOT,
            UploadTarget::SnapshotConfig => msg::DROP_SNAPSHOT_CONFIG,
            UploadTarget::DecoderValue => msg::DROP_VALUE,
            UploadTarget::DecoderConfig => msg::DROP_CONFIG,
            UploadTarget::Cluster => msg::DROP_CLUSTER,
            UploadTarget::Exercise => msg::DROP_EXERCISE,
            UploadTarget::Progress => msg::DROP_PROGRESS,
            UploadTarget::Drafts(_) => msg::DROP_DRAFT,
            UploadTarget::TeachersCopy => msg::RESULTS_COPIES_ADD,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bbolt_file_opens_as_a_snapshot() {
        let bbolt = b"\0\0\0\0\0\0\0\0\x04\0\0\0\0\0\0\0\xed\xda\x0c\xed";
        assert_eq!(UploadTarget::Editor.for_contents("a", bbolt), UploadTarget::Snapshot);
        assert_eq!(UploadTarget::DecoderValue.for_contents("a", &bbolt[..19]), UploadTarget::DecoderValue);
    }

    #[test]
    fn a_damaged_backup_is_known_by_its_name() {
        assert_eq!(UploadTarget::Editor.for_contents("backup.db", b"<html>"), UploadTarget::Snapshot);
        assert_eq!(UploadTarget::DecoderValue.for_contents("value.db", b""), UploadTarget::DecoderValue);
    }

    #[test]
    fn a_compressed_file_opens_as_a_snapshot() {
        for head in [b"\x1f\x8b\x08\0", b"PK\x03\x04"] {
            assert_eq!(UploadTarget::SnapshotConfig.for_contents("a", head), UploadTarget::Snapshot);
            assert_eq!(UploadTarget::DecoderValue.for_contents("a", head), UploadTarget::DecoderValue);
        }
        assert_eq!(UploadTarget::Editor.for_contents("a", b"PKI: x"), UploadTarget::Editor);
    }

    #[test]
    fn only_targets_that_save_a_file_warn_about_its_keys() {
        let key = b"-----BEGIN PRIVATE KEY-----";
        for target in [UploadTarget::Editor, UploadTarget::Exercise, UploadTarget::Drafts(Handler::new(drop))]
        {
            assert!(target.needs_warning(key) && !target.needs_warning(b"kind: Pod"), "{target:?}");
        }
        assert!(
            !UploadTarget::SnapshotConfig.needs_warning(key)
                && !UploadTarget::DecoderConfig.needs_warning(key)
        );
    }
}
