//! The database file that the user opened, which has the screen to itself.
//!
//! It has its own view and selections. The user's actions change these, while the page's rules go on changing those of
//! the hidden cluster, so neither disturbs the other.

use std::rc::Rc;

use protocol::ViewKind;
use protocol::backup::{Baseline, ExportReport};
use protocol::lesson::StorageTab;
use protocol::query::Source;
use protocol::snapshot::{ExportMarks, FileInfo, Refusal};
use protocol::verification::Verification;

use crate::ptr::Ptr;
use crate::view::ViewAction;
use crate::views::bytes::BytesSource;
use crate::views::keys::KeySelection;
use crate::views::storage::StorageSelection;

/// A file, from when it is chosen until it is closed.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Snapshot {
    /// Its name on the user's computer.
    pub name: String,
    /// Whether it has been read.
    pub status: FileStatus,
    /// The verdict with the present keys; `None` while the file is being read or checked.
    pub verification: Option<Ptr<Verification>>,
    /// The current one of its [views](Snapshot::views).
    pub view_kind: ViewKind,
    /// The selection of Keys and Bytes.
    pub keys: KeySelection,
    /// Whether Keys shows a table.
    pub table: bool,
    /// The tab and the layer of Bytes.
    pub bytes: BytesSource,
    /// The selection of Storage.
    pub storage: StorageSelection,
    /// The form that is open in the bar.
    pub form: Option<Form>,
    /// Whether the file's worker has an EncryptionConfiguration. The page does not keep its text.
    pub has_keys: bool,
    /// How often that has changed.
    pub configurations: u32,
    /// What the file is compared with.
    pub comparison: Option<Comparison>,
    /// The last request about many objects, or its outcome.
    pub work: Option<Work>,
    /// Whether exports keep every field.
    pub exports_as_stored: bool,
    /// The number of second files that have been opened.
    others: u32,
}

/// What the bar asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Form {
    /// An EncryptionConfiguration: the text so far, and kube-apiserver's message if it was found invalid.
    Decrypt(Rc<str>, Option<String>),
    /// What to compare the file with.
    Compare,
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
    /// Keys have been supplied. [`Snapshot::verification`] tells what they have achieved.
    Decrypted,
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
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileStatus {
    /// This percentage has been read.
    Reading(u8),
    /// The file can be queried.
    Open(FileInfo),
    /// The file is too damaged to be opened, as its verdict says.
    Damaged,
    /// The file cannot be used, for a reason that is no verdict on it.
    Failed(String),
}

impl Default for FileStatus {
    fn default() -> Self {
        FileStatus::Reading(0)
    }
}

/// A second file that has been read.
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
    /// The file is damaged, as this error says.
    Damaged(String),
    /// The file cannot be used for another reason.
    Failed(String),
    /// The file has been checked.
    Verified(Verification),
    /// Closes the file, and forgets its keys.
    Close,
    /// Switches to a view, if the file has it.
    Show(ViewKind),
    /// Sets [`Snapshot::form`].
    Form(Option<Form>),
    /// The worker has keys now or has forgotten them, or else has found this error in a configuration.
    Configured(Result<bool, String>),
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

impl SnapshotAction {
    pub(crate) fn apply(self, snapshot: &mut Option<Snapshot>) {
        match self {
            // The keys of another file could be wrong for this one, and make it look damaged.
            SnapshotAction::Opening(name) => {
                let storage = StorageSelection { tab: StorageTab::Space, ..StorageSelection::default() };
                *snapshot = Some(Snapshot { name, storage, ..Snapshot::default() });
            }
            SnapshotAction::Close => *snapshot = None,
            action if let Some(snapshot) = snapshot => snapshot.apply(action),
            _ => {}
        }
    }
}

impl Snapshot {
    /// Returns what reading the file has found, once it is open.
    pub fn info(&self) -> Option<&FileInfo> {
        if let FileStatus::Open(info) = &self.status { Some(info) } else { None }
    }

    /// Reports whether the file needs its worker.
    pub fn is_usable(&self) -> bool {
        matches!(self.status, FileStatus::Reading(_) | FileStatus::Open(_))
    }

    /// Reports whether a request about many objects is in progress.
    pub fn is_busy(&self) -> bool {
        matches!(self.work, Some(Work::Busy | Work::ReadingOther(..)))
    }

    /// Returns the views that the file has now.
    pub fn views(&self) -> &'static [ViewKind] {
        use ViewKind::{Bytes, Changes, Encryption, Keys, Overview, Storage};
        match (self.info(), &self.comparison) {
            (None, _) => &[],
            (Some(_), None) => &[Overview, Keys, Bytes, Encryption, Storage],
            (Some(_), Some(_)) => &[Overview, Keys, Bytes, Encryption, Storage, Changes],
        }
    }

    /// Returns the value that Keys or Bytes shows.
    pub fn source(&self) -> Option<Source> {
        let key =
            self.keys.key.as_ref().filter(|_| matches!(self.view_kind, ViewKind::Keys | ViewKind::Bytes))?;
        Some(Source::Stored { key: key.to_vec(), revision: self.keys.revision })
    }

    /// Applies an action of the user's that switches views or selects something in one. Returns any other.
    pub(crate) fn take(&mut self, action: ViewAction) -> Option<ViewAction> {
        match action {
            ViewAction::Show(kind) | ViewAction::Open(kind) => self.apply(SnapshotAction::Show(kind)),
            ViewAction::Keys(action) => self.keys.apply(action),
            ViewAction::Table(table) => self.table = table,
            ViewAction::Bytes(action) => self.bytes.apply(action),
            ViewAction::Storage(action) => self.storage.apply(action),
            // A lesson would take it for the learner's answer.
            ViewAction::Byte(_) => {}
            other => return Some(other),
        }
        None
    }

    fn apply(&mut self, action: SnapshotAction) {
        let compared = self.baseline();
        match (action, &self.status) {
            (SnapshotAction::Progress(now), FileStatus::Reading(_)) => self.status = FileStatus::Reading(now),
            (SnapshotAction::Opened(info), _) => self.status = FileStatus::Open(info),
            (SnapshotAction::Damaged(error), _) => {
                self.status = FileStatus::Damaged;
                self.verification = Some(Ptr::new(Verification::unreadable(error)));
            }
            (SnapshotAction::Failed(error), _) => {
                *self = Snapshot {
                    name: self.name.clone(),
                    status: FileStatus::Failed(error),
                    ..Snapshot::default()
                }
            }
            (SnapshotAction::Verified(verification), _) => self.verification = Some(Ptr::new(verification)),
            (SnapshotAction::Show(kind), _) if self.views().contains(&kind) => self.view_kind = kind,
            (SnapshotAction::Form(form), _) => self.form = form,
            (SnapshotAction::Configured(Ok(has_keys)), _) => {
                (self.has_keys, self.form, self.verification) = (has_keys, None, None);
                self.configurations += 1;
                if !self.is_busy() {
                    self.work = has_keys.then_some(Work::Decrypted);
                }
            }
            (SnapshotAction::Configured(Err(message)), _)
                if let Some(Form::Decrypt(_, error)) = &mut self.form =>
            {
                *error = Some(message)
            }
            (action, _) => self.apply_to_work(action),
        }
        match self.baseline() {
            now if now == compared => {}
            Some(_) => self.view_kind = ViewKind::Changes,
            None if self.view_kind == ViewKind::Changes => self.view_kind = ViewKind::Overview,
            None => {}
        }
    }

    fn baseline(&self) -> Option<Baseline> {
        self.comparison.as_ref().map(|comparison| comparison.baseline)
    }

    fn apply_to_work(&mut self, action: SnapshotAction) {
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
                (self.form, self.work) = (None, None);
            }
            (SnapshotAction::ShowSecrets(shown), _, Some(comparison)) => comparison.shows_secrets = shown,
            (SnapshotAction::Mark(marks), _, Some(comparison)) => comparison.marks = marks.into(),
            (SnapshotAction::ExportAsStored(on), ..) => self.exports_as_stored = on,
            (SnapshotAction::Work(work), ..) => {
                // The next file replaces the one that is compared.
                self.comparison.take_if(|_| matches!(work, Some(Work::ReadingOther(..))));
                self.form.take_if(|_| work.is_some());
                self.work = work;
            }
            _ => {}
        }
    }
}
