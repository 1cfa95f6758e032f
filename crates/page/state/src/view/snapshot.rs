//! The database file that the user opened. While there is one, Storage, Keys, Bytes and Encryption show it instead
//! of the cluster. So does Changes during a comparison.

use std::rc::Rc;

use protocol::ViewKind;
use protocol::backup::{Baseline, ExportReport};
use protocol::lesson::StorageTab;
use protocol::snapshot::{Checksum, ExportMarks, FileInfo, Refusal};

use crate::view::View;
use crate::views::bytes::Subject;
use crate::views::keys::KeySelection;
use crate::views::storage::StorageSelection;

/// The file and the keys to decrypt it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Snapshot {
    /// Whether a file is open.
    pub status: FileStatus,
    /// The text of the user's EncryptionConfiguration. Like the file, it is never saved.
    pub config: Rc<str>,
    /// kube-apiserver's message, if `config` is invalid.
    pub config_error: Option<String>,
    /// What the file is compared with.
    pub comparison: Option<Comparison>,
    /// The last request about many objects, or its outcome.
    pub work: Option<Work>,
    /// Whether exports keep every field.
    pub exports_as_stored: bool,
    /// The number of second files that have been opened.
    others: u32,
}

/// A comparison and what is chosen in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// The other state.
    pub baseline: Baseline,
    /// The second file, unless the baseline is a revision.
    pub other: Option<OpenFile>,
    /// Whether the values of Secrets are shown.
    pub shows_secrets: bool,
    /// The objects to export.
    pub marks: Rc<ExportMarks>,
}

/// What the bar says about a request that takes a while.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Work {
    /// The second file with this name is being read, up to this percentage so far.
    ReadingOther(String, u8),
    /// The second file with this name is invalid, for this reason.
    OtherFailed(String, String),
    /// Objects are being exported, or copied for a cluster.
    Busy,
    /// Objects have been exported to the file with this name.
    Exported(String, Rc<ExportReport>),
    /// They have not.
    NotExported(Refusal),
    /// No cluster has been started.
    NotCopied(Refusal),
}

/// The state of the file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum FileStatus {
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
#[derive(Clone)]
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
    /// The second file has been read.
    OpenedOther(FileInfo),
    /// The second file cannot be used.
    OtherFailed(String),
    /// Compares the file with one of its revisions, or ends the comparison.
    CompareWith(Option<i64>),
    /// Sets [`Comparison::shows_secrets`].
    ShowSecrets(bool),
    /// Sets [`Comparison::marks`].
    Mark(ExportMarks),
    /// Sets [`Snapshot::exports_as_stored`].
    ExportAsStored(bool),
    /// Sets [`Snapshot::work`].
    Work(Option<Work>),
}

impl Comparison {
    fn new(baseline: Baseline, other: Option<OpenFile>) -> Comparison {
        Comparison { baseline, other, shows_secrets: false, marks: Rc::default() }
    }
}

impl Snapshot {
    /// Returns the file once it has been read.
    pub fn file(&self) -> Option<&OpenFile> {
        match &self.status {
            FileStatus::Open(file) => Some(file),
            _ => None,
        }
    }

    /// Iterates over the open files that have changed since they were saved.
    pub fn altered_files(&self) -> impl Iterator<Item = &OpenFile> {
        let other = self.comparison.as_ref().and_then(|comparison| comparison.other.as_ref());
        self.file().into_iter().chain(other).filter(|file| file.info.checksum == Checksum::Mismatch)
    }

    fn apply(&mut self, action: SnapshotAction) {
        match (action, &mut self.status) {
            (SnapshotAction::Opening(name), _) => {
                (self.status, self.comparison, self.work) =
                    (FileStatus::Reading { name, percent: 0 }, None, None);
            }
            (SnapshotAction::Progress(now), FileStatus::Reading { percent, .. }) => *percent = now,
            (SnapshotAction::Opened(info), FileStatus::Reading { name, .. }) => {
                self.status = FileStatus::Open(OpenFile { name: name.clone(), info });
            }
            (
                SnapshotAction::Failed(error),
                FileStatus::Reading { name, .. } | FileStatus::Open(OpenFile { name, .. }),
            ) => {
                self.status = FileStatus::Failed { name: name.clone(), error };
            }
            (SnapshotAction::Close, _) => *self = Snapshot::default(),
            (SnapshotAction::Config(text), _) => self.config = text,
            (SnapshotAction::ConfigError(error), _) => self.config_error = error,
            (action, FileStatus::Open(_)) => self.apply_to_open_file(action),
            _ => {}
        }
    }

    fn apply_to_open_file(&mut self, action: SnapshotAction) {
        match (action, &mut self.work, &mut self.comparison) {
            (SnapshotAction::Progress(now), Some(Work::ReadingOther(_, percent)), _) => *percent = now,
            (SnapshotAction::OpenedOther(info), Some(Work::ReadingOther(name, _)), _) => {
                self.others += 1;
                let other = OpenFile { name: name.clone(), info };
                (self.comparison, self.work) =
                    (Some(Comparison::new(Baseline::File(self.others), Some(other))), None);
            }
            (SnapshotAction::OtherFailed(error), Some(Work::ReadingOther(name, _)), _) => {
                self.work = Some(Work::OtherFailed(name.clone(), error));
            }
            (SnapshotAction::CompareWith(revision), ..) => {
                self.comparison =
                    revision.map(|revision| Comparison::new(Baseline::Revision(revision), None));
                self.work = None;
            }
            (SnapshotAction::ShowSecrets(shown), _, Some(comparison)) => comparison.shows_secrets = shown,
            (SnapshotAction::Mark(marks), _, Some(comparison)) => comparison.marks = marks.into(),
            (SnapshotAction::ExportAsStored(on), ..) => self.exports_as_stored = on,
            (SnapshotAction::Work(work), ..) => {
                // The next file replaces the one that is compared.
                self.comparison.take_if(|_| matches!(work, Some(Work::ReadingOther(..))));
                self.work = work;
            }
            _ => {}
        }
    }
}

impl View {
    /// Returns the open file if the current view shows it.
    pub fn shown_file(&self) -> Option<&OpenFile> {
        self.cluster.snapshot.file().filter(|_| match self.view_kind {
            ViewKind::Storage | ViewKind::Keys | ViewKind::Encryption => true,
            ViewKind::Changes => self.cluster.snapshot.comparison.is_some(),
            ViewKind::Bytes => self.bytes.subject == Subject::Stored,
            _ => false,
        })
    }

    /// Changes the file's state. A selection does not carry over between the cluster and a file.
    pub(crate) fn apply_snapshot(&mut self, action: SnapshotAction) {
        let was_open = self.cluster.snapshot.file().is_some();
        let baseline =
            |snapshot: &Snapshot| snapshot.comparison.as_ref().map(|comparison| comparison.baseline);
        let compared = baseline(&self.cluster.snapshot);
        self.cluster.snapshot.apply(action);
        match baseline(&self.cluster.snapshot) {
            now if now == compared => {}
            Some(_) => self.show(ViewKind::Changes),
            None if self.view_kind == ViewKind::Changes => self.show(ViewKind::Storage),
            None => {}
        }
        let is_open = self.cluster.snapshot.file().is_some();
        if is_open != was_open {
            self.cluster.keys = KeySelection::default();
            self.cluster.storage = StorageSelection::default();
        }
        if is_open && !was_open {
            self.bytes.subject = Subject::Stored;
            self.cluster.storage.tab = StorageTab::Space;
            self.show(ViewKind::Storage);
        }
    }
}
