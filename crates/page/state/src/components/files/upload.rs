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
    /// It exceeds [`Target::limit_mib`].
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
pub enum Target {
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

impl Target {
    /// Returns the target of a file that starts with `head`. Every control passes a bbolt file to the snapshot viewer.
    /// The same goes for gzip and zip, except in the decoder, because a stored value can be either.
    pub fn for_contents(self, head: &[u8]) -> Target {
        // The magic number follows the header of page 0.
        let is_bbolt = head.get(16..20) == Some(&0xED0C_DAED_u32.to_le_bytes());
        let is_compressed = head.starts_with(b"\x1f\x8b") || head.starts_with(b"PK\x03\x04");
        let is_snapshot = is_bbolt || (is_compressed && self != Target::DecoderValue);
        if is_snapshot && !self.takes_snapshot() { Target::Snapshot } else { self }
    }

    /// Reports whether this target reads a database file, which it does in slices and at any size.
    pub fn takes_snapshot(&self) -> bool {
        matches!(self, Target::Snapshot | Target::OtherSnapshot)
    }

    /// Reports whether the user must confirm before this target gets a file, because it would save the keys in it.
    pub fn needs_warning(&self, contents: &[u8]) -> bool {
        match self {
            Target::Editor | Target::Exercise | Target::Drafts(_) | Target::TeachersCopy => {
                str::from_utf8(contents).is_ok_and(contains_keys)
            }
            Target::Snapshot | Target::OtherSnapshot => false,
            Target::SnapshotConfig | Target::DecoderValue | Target::DecoderConfig => false,
            // These accept only etcdscope's own exports, whose keys have already been in a simulated cluster.
            Target::Cluster | Target::Progress => false,
        }
    }

    /// Returns the size of the largest file that is read into memory for this target.
    pub fn limit_mib(&self) -> usize {
        match self {
            _ if self.takes_snapshot() => 0,
            // The largest value that etcd accepts by default is about 7.5 MiB as a hex dump.
            Target::DecoderValue => 16,
            Target::Cluster | Target::Progress => 1024,
            _ => MAX_MIB,
        }
    }

    /// Returns the locale key of the hint that is shown while a file is dragged over the control.
    pub fn hint(&self) -> Msg {
        match self {
            Target::Editor => msg::DROP_EDITOR,
            Target::Snapshot | Target::OtherSnapshot => msg::DROP_SNAPSHOT,
            Target::SnapshotConfig => msg::DROP_SNAPSHOT_CONFIG,
            Target::DecoderValue => msg::DROP_VALUE,
            Target::DecoderConfig => msg::DROP_CONFIG,
            Target::Cluster => msg::DROP_CLUSTER,
            Target::Exercise => msg::DROP_EXERCISE,
            Target::Progress => msg::DROP_PROGRESS,
            Target::Drafts(_) => msg::DROP_DRAFT,
            Target::TeachersCopy => msg::RESULTS_COPIES_ADD,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bbolt_file_opens_as_a_snapshot() {
        let bbolt = b"\0\0\0\0\0\0\0\0\x04\0\0\0\0\0\0\0\xed\xda\x0c\xed";
        assert_eq!(Target::Editor.for_contents(bbolt), Target::Snapshot);
        assert_eq!(Target::DecoderValue.for_contents(&bbolt[..19]), Target::DecoderValue);
    }

    #[test]
    fn a_compressed_file_opens_as_a_snapshot() {
        for head in [b"\x1f\x8b\x08\0", b"PK\x03\x04"] {
            assert_eq!(Target::SnapshotConfig.for_contents(head), Target::Snapshot);
            assert_eq!(Target::DecoderValue.for_contents(head), Target::DecoderValue);
        }
        assert_eq!(Target::Editor.for_contents(b"PKI: x"), Target::Editor);
    }

    #[test]
    fn only_targets_that_save_a_file_warn_about_its_keys() {
        let key = b"-----BEGIN PRIVATE KEY-----";
        for target in [Target::Editor, Target::Exercise, Target::Drafts(Handler::new(drop))] {
            assert!(target.needs_warning(key) && !target.needs_warning(b"kind: Pod"), "{target:?}");
        }
        assert!(!Target::SnapshotConfig.needs_warning(key) && !Target::DecoderConfig.needs_warning(key));
    }
}
