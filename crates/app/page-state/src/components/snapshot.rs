//! The database file that the user opened. While there is one, Storage, Keys and Bytes show it instead of the cluster.

use std::rc::Rc;

use protocol::ViewKind;
use protocol::snapshot::FileInfo;

use crate::view::{Subject, View};
use crate::views::keys::KeySelection;
use crate::views::storage::StorageSelection;

/// The file and the keys to decrypt it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Snapshot {
    /// Whether a file is open.
    pub status: Status,
    /// The text of the user's EncryptionConfiguration. Like the file, it is never saved.
    pub config: Rc<str>,
    /// kube-apiserver's message, if `config` is invalid.
    pub config_error: Option<String>,
}

/// The state of the file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Status {
    /// No file is open.
    #[default]
    Closed,
    /// The file is being read.
    Reading {
        /// The file's name.
        name: String,
        /// How much has been read.
        percent: u8,
    },
    /// The file can be queried.
    Open(OpenFile),
    /// The file is invalid or cannot be read.
    Failed {
        /// The file's name.
        name: String,
        /// Why it was not opened.
        error: String,
    },
}

/// A file that has been read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenFile {
    /// Its name on the user's computer.
    pub name: String,
    /// What reading it found.
    pub info: FileInfo,
}

/// A change to the [`Snapshot`].
pub enum SnapshotAction {
    /// A file with this name was chosen.
    Opening(String),
    /// This percentage has been read.
    Progress(u8),
    /// The file has been read.
    Opened(FileInfo),
    /// The file cannot be used.
    Failed(String),
    /// Closes the file, and forgets its keys.
    Close,
    /// Sets the EncryptionConfiguration.
    Config(Rc<str>),
    /// The configuration has been checked.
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
        self.cluster.snapshot.file().filter(|_| match self.view_kind {
            ViewKind::Storage | ViewKind::Keys => true,
            ViewKind::Bytes => self.bytes.subject == Subject::Stored,
            _ => false,
        })
    }

    /// Changes the file's state. A selection does not carry over between the cluster and a file.
    pub(crate) fn apply_snapshot(&mut self, action: SnapshotAction) {
        let was_open = self.cluster.snapshot.file().is_some();
        self.cluster.snapshot.apply(action);
        let is_open = self.cluster.snapshot.file().is_some();
        if is_open != was_open {
            self.cluster.keys = KeySelection::default();
            self.cluster.storage = StorageSelection::default();
        }
        if is_open && !was_open {
            self.bytes.subject = Subject::Stored;
            self.show(ViewKind::Storage);
        }
    }
}
