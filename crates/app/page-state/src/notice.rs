//! The notices above the view.

use protocol::query::Cluster;
use protocol::worker::NoticeKind;

/// What a notice is about. At most one notice per topic is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    /// Something that the worker reports.
    Worker(NoticeKind),
    /// A member did not become the leader.
    LeaderTransferFailed,
    /// The file to open does not exist.
    FileNotFound,
    /// A link names an unknown lesson.
    LessonNotFound,
    /// An opened exercise has errors.
    InvalidExercise,
    /// An assignment has more exercises than can be graded.
    TooManyExercises,
    /// A value of the database file cannot be exported.
    ExportFailed,
    /// An example of the start screen was abandoned.
    ExampleFailed,
    /// An example needs a terminal, and all are running a command.
    TerminalsBusy,
}

impl Topic {
    /// Returns the locale key of the notice's sentence.
    pub fn key(self) -> &'static str {
        match self {
            Topic::Worker(NoticeKind::Rejected) => "notice.rejected",
            Topic::Worker(NoticeKind::Crashed) => "notice.crashed",
            Topic::Worker(NoticeKind::Fatal) => "notice.fatal",
            Topic::Worker(NoticeKind::ScriptUnavailable) => "notice.script-unavailable",
            Topic::Worker(NoticeKind::StorageLocked) => "notice.storage-locked",
            Topic::Worker(NoticeKind::SaveFailed) => "notice.save-failed",
            Topic::Worker(NoticeKind::SavedClusterDamaged) => "notice.damaged",
            Topic::Worker(NoticeKind::SavedProgressDamaged) => "notice.damaged-progress",
            Topic::Worker(NoticeKind::ClusterReplaced) => "notice.replaced",
            Topic::Worker(NoticeKind::RevisionUnavailable) => "notice.revision-unavailable",
            Topic::Worker(NoticeKind::LinkDamaged) => "notice.link-damaged",
            Topic::Worker(NoticeKind::LinkIncompatible) => "notice.link-incompatible",
            Topic::Worker(NoticeKind::LessonRestarted) => "notice.restarted",
            Topic::Worker(NoticeKind::ProgressUnreadable) => "notice.progress-unreadable",
            Topic::LeaderTransferFailed => "notice.leader-transfer-failed",
            Topic::FileNotFound => "notice.file-not-found",
            Topic::LessonNotFound => "notice.lesson-not-found",
            Topic::InvalidExercise => "notice.invalid-exercise",
            Topic::TooManyExercises => "notice.too-many-exercises",
            Topic::ExportFailed => "snapshot.export.failed",
            Topic::ExampleFailed => "notice.example-failed",
            Topic::TerminalsBusy => "notice.terminals-busy",
        }
    }

    /// Whether the notice stays until it is dismissed, and not only until the next one.
    fn is_persistent(self) -> bool {
        use NoticeKind::{
            ClusterReplaced, SaveFailed, SavedClusterDamaged, SavedProgressDamaged, StorageLocked,
        };
        matches!(
            self,
            Topic::Worker(
                StorageLocked | SaveFailed | ClusterReplaced | SavedClusterDamaged | SavedProgressDamaged
            )
        )
    }
}

/// The open notices, and which of the cluster's warnings the user has closed.
#[derive(Clone, Debug, Default)]
pub struct Notices {
    /// Each with its untranslated detail, oldest first.
    pub list: Vec<(Topic, String)>,
    /// The warning about settings that are not modelled is closed.
    pub not_modelled_dismissed: bool,
    /// The warning about static Pods that are down is closed.
    pub outages_dismissed: bool,
}

impl Notices {
    pub(crate) fn push(&mut self, topic: Topic, detail: String) {
        self.list.retain(|(other, _)| other.is_persistent() && *other != topic);
        self.list.push((topic, detail));
    }

    pub(crate) fn dismiss(&mut self, topic: Topic) {
        self.list.retain(|(other, _)| *other != topic);
    }

    /// Reopens a closed warning if it has something new to report.
    pub(crate) fn cluster_changed(&mut self, before: &Cluster, now: &Cluster) {
        self.not_modelled_dismissed &= before.not_modelled == now.not_modelled;
        let was_down = |name: &String| before.outages.iter().any(|outage| outage.process == *name);
        self.outages_dismissed &= now.outages.iter().all(|outage| was_down(&outage.process));
    }
}
