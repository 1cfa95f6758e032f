//! The database file that the user opened. While there is one, Storage, Keys and Bytes show it instead of the cluster.

use std::rc::Rc;

use protocol::snapshot::FileInfo;

use super::keys::KeySelection;
use super::storage::StorageSelection;
use super::view::{Subject, View, ViewKind};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Snapshot {
    pub status: Status,
    /// The text of the user's EncryptionConfiguration. Like the file, it is never saved.
    pub config: Rc<str>,
    /// kube-apiserver's message, if `config` is invalid.
    pub config_error: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Status {
    #[default]
    Closed,
    Reading {
        name: String,
        percent: u8,
    },
    Open(OpenFile),
    Failed {
        name: String,
        error: String,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenFile {
    pub name: String,
    pub info: FileInfo,
}

pub enum SnapshotAction {
    Opening(String),
    Progress(u8),
    Opened(FileInfo),
    Failed(String),
    Close,
    Config(Rc<str>),
    ConfigError(Option<String>),
}

impl Snapshot {
    /// Returns the file once it has been read.
    pub fn file(&self) -> Option<&OpenFile> {
        match &self.status {
            Status::Open(file) => Some(file),
            _ => None,
        }
    }

    fn apply(&mut self, action: SnapshotAction) {
        match (action, &mut self.status) {
            (SnapshotAction::Opening(name), _) => self.status = Status::Reading { name, percent: 0 },
            (SnapshotAction::Progress(now), Status::Reading { percent, .. }) => *percent = now,
            (SnapshotAction::Opened(info), Status::Reading { name, .. }) => {
                self.status = Status::Open(OpenFile { name: name.clone(), info });
            }
            (
                SnapshotAction::Failed(error),
                Status::Reading { name, .. } | Status::Open(OpenFile { name, .. }),
            ) => {
                self.status = Status::Failed { name: name.clone(), error };
            }
            (SnapshotAction::Close, _) => *self = Snapshot::default(),
            (SnapshotAction::Config(text), _) => self.config = text,
            (SnapshotAction::ConfigError(error), _) => self.config_error = error,
            (SnapshotAction::Progress(_) | SnapshotAction::Opened(_) | SnapshotAction::Failed(_), _) => {}
        }
    }
}

impl View {
    /// Returns the open file if the current view shows it.
    pub fn shown_file(&self) -> Option<&OpenFile> {
        self.snapshot.file().filter(|_| match self.view_kind {
            ViewKind::Storage | ViewKind::Keys => true,
            ViewKind::Bytes => self.bytes.subject == Subject::Stored,
            _ => false,
        })
    }

    /// Changes the file's state. A selection does not carry over between the cluster and a file.
    pub(super) fn apply_snapshot(&mut self, action: SnapshotAction) {
        let was_open = self.snapshot.file().is_some();
        self.snapshot.apply(action);
        let is_open = self.snapshot.file().is_some();
        if is_open != was_open {
            self.keys = KeySelection::default();
            self.storage = StorageSelection::default();
        }
        if is_open && !was_open {
            self.bytes.subject = Subject::Stored;
            self.show(ViewKind::Storage);
        }
    }
}
