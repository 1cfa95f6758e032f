//! The notices above the view.

use protocol::query::{Cluster, Outage};
use protocol::worker::{NoticeKind, Ownership};

/// What a notice is about. At most one notice per topic is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    /// Something that the worker reports.
    Worker(NoticeKind),
    /// Another tab saves the cluster, so this one runs a copy.
    OtherTab,
    /// That tab has closed, and this one's copy has changes that are not saved.
    UnsavedCopy,
    /// A member did not become the leader.
    LeaderTransferFailed,
    /// The file to open does not exist.
    FileNotFound,
    /// A link names an unknown lesson.
    LessonNotFound,
    /// An opened exercise has errors.
    InvalidExercise,
    /// The browser refused to store an assignment or a teacher's copy.
    ExerciseUnsaved,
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
            Topic::Worker(NoticeKind::ClusterLarge) => "notice.cluster-large",
            Topic::Worker(NoticeKind::ProgressUnsaved) => "notice.progress-unsaved",
            Topic::Worker(NoticeKind::CopySaved) => "notice.copy-saved",
            Topic::Worker(NoticeKind::NothingToUndo) => "notice.nothing-to-undo",
            Topic::Worker(NoticeKind::LinkApproximate) => "notice.link-approximate",
            Topic::Worker(NoticeKind::LinkTimeout) => "notice.link-timeout",
            Topic::Worker(NoticeKind::LinkOutOfMemory) => "notice.link-out-of-memory",
            Topic::Worker(NoticeKind::SaveFailed) => "notice.save-failed",
            Topic::Worker(NoticeKind::SavedClusterDamaged) => "notice.damaged",
            Topic::Worker(NoticeKind::SavedProgressDamaged) => "notice.damaged-progress",
            Topic::Worker(NoticeKind::ClusterReplaced) => "notice.replaced",
            Topic::Worker(NoticeKind::RevisionUnavailable) => "notice.revision-unavailable",
            Topic::Worker(NoticeKind::LinkDamaged) => "notice.link-damaged",
            Topic::Worker(NoticeKind::LinkIncompatible) => "notice.link-incompatible",
            Topic::Worker(NoticeKind::LessonRestarted) => "notice.restarted",
            Topic::Worker(NoticeKind::ProgressUnreadable) => "notice.progress-unreadable",
            Topic::Worker(NoticeKind::RelayRefused) => "notice.relay-refused",
            Topic::Worker(NoticeKind::RelayBusy) => "notice.relay-busy",
            Topic::Worker(NoticeKind::RelayIncompatible) => "notice.relay-incompatible",
            Topic::Worker(NoticeKind::RelayStopped) => "notice.relay-stopped",
            Topic::Worker(NoticeKind::RelayLeft) => "notice.relay-left",
            Topic::Worker(NoticeKind::RelayLogFull) => "notice.relay-log-full",
            Topic::Worker(NoticeKind::RelayReset) => "notice.relay-reset",
            Topic::Worker(NoticeKind::RelayPrivate) => "notice.relay-private",
            Topic::OtherTab => "notice.other-tab",
            Topic::UnsavedCopy => "notice.unsaved-copy",
            Topic::LeaderTransferFailed => "notice.leader-transfer-failed",
            Topic::FileNotFound => "notice.file-not-found",
            Topic::LessonNotFound => "notice.lesson-not-found",
            Topic::InvalidExercise => "notice.invalid-exercise",
            Topic::ExerciseUnsaved => "notice.exercise-unsaved",
            Topic::TooManyExercises => "notice.too-many-exercises",
            Topic::ExportFailed => "snapshot.export.failed",
            Topic::ExampleFailed => "notice.example-failed",
            Topic::TerminalsBusy => "notice.terminals-busy",
        }
    }

    /// Whether the notice stays until it is dismissed, and not only until the next one.
    fn is_persistent(self) -> bool {
        use NoticeKind::*;
        match self {
            Topic::OtherTab | Topic::UnsavedCopy => true,
            Topic::Worker(SaveFailed | ClusterLarge | ProgressUnsaved) => true,
            Topic::Worker(SavedClusterDamaged | SavedProgressDamaged) => true,
            _ => self.ends_with_cluster(),
        }
    }

    /// Whether the notice is about the running cluster, and so does not apply to the next.
    pub(crate) fn ends_with_cluster(self) -> bool {
        use NoticeKind::*;
        matches!(
            self,
            Topic::Worker(
                ClusterReplaced
                    | CopySaved
                    | LinkApproximate
                    | RelayLeft
                    | RelayStopped
                    | RelayLogFull
                    | RelayReset
            )
        )
    }

    /// Whether the notice says that this tab runs a copy.
    pub fn is_about_copy(self) -> bool {
        matches!(self, Topic::OtherTab | Topic::UnsavedCopy)
    }

    /// Returns the notice's CSS class: information, a warning or an error.
    pub fn class(self) -> &'static str {
        use NoticeKind::*;
        match self {
            Topic::Worker(ClusterReplaced | CopySaved | NothingToUndo | RelayLeft | RelayPrivate) => "left",
            Topic::Worker(RelayBusy | RelayStopped | RelayReset) => "warning",
            Topic::OtherTab | Topic::UnsavedCopy | Topic::Worker(ClusterLarge | LinkApproximate) => "warning",
            _ => "err",
        }
    }

    /// Returns the notice's buttons, each with the locale key of its label.
    pub fn remedies(self) -> &'static [(Remedy, &'static str)] {
        use NoticeKind::*;
        const EXPORT: (Remedy, &str) = (Remedy::ExportCluster, "cluster.export");
        match self {
            Topic::OtherTab => &[(Remedy::TakeOver, "tabs.take-over"), (Remedy::Dismiss, "tabs.copy")],
            Topic::UnsavedCopy => &[(Remedy::TakeOver, "tabs.save-copy"), EXPORT],
            Topic::Worker(SaveFailed) => &[EXPORT],
            Topic::Worker(ClusterLarge) => &[(Remedy::UndoCommand, "undo.command"), EXPORT],
            Topic::Worker(ProgressUnsaved) => &[(Remedy::ExportProgress, "notice.progress-unsaved.download")],
            Topic::Worker(ScriptUnavailable | RelayLogFull) => &[(Remedy::Reload, "do.reload")],
            Topic::Worker(ClusterReplaced) => &[(Remedy::RestoreBackup, "cluster.restore_backup")],
            Topic::Worker(CopySaved) => &[(Remedy::RestoreBackup, "tabs.restore")],
            Topic::Worker(SavedClusterDamaged | SavedProgressDamaged) => {
                &[(Remedy::ExportUnreadable, "notice.damaged.download")]
            }
            _ => &[],
        }
    }
}

/// What a button of a notice does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Remedy {
    /// Closes the notice.
    Dismiss,
    /// Makes this tab the one that saves.
    TakeOver,
    /// Undoes the last command.
    UndoCommand,
    /// Reloads the page.
    Reload,
    /// Returns to the cluster that was replaced.
    RestoreBackup,
    /// Downloads the cluster.
    ExportCluster,
    /// Downloads the progress of all lessons.
    ExportProgress,
    /// Downloads what was set aside.
    ExportUnreadable,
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
        // It can follow a crash, whose report must stay.
        let is_consequence = topic == Topic::Worker(NoticeKind::RelayReset);
        self.list.retain(|(other, _)| (is_consequence || other.is_persistent()) && *other != topic);
        self.list.push((topic, detail));
    }

    pub(crate) fn dismiss(&mut self, topic: Topic) {
        self.list.retain(|(other, _)| *other != topic);
    }

    /// Replaces the notice about the tab that saves.
    pub(crate) fn ownership_changed(&mut self, now: Ownership) {
        self.list.retain(|(topic, _)| !topic.is_about_copy());
        match now {
            Ownership::ThisTab => {}
            Ownership::OtherTab => self.list.insert(0, (Topic::OtherTab, String::new())),
            Ownership::Vacant => self.list.insert(0, (Topic::UnsavedCopy, String::new())),
        }
    }

    /// Reopens a closed warning if it has something new to report.
    pub(crate) fn cluster_changed(&mut self, before: &Cluster, now: &Cluster) {
        self.not_modelled_dismissed &= before.not_modelled == now.not_modelled;
        let kind = |outage: &Outage| (outage.process.clone(), core::mem::discriminant(&outage.cause));
        let is_known = |outage| before.outages.iter().any(|old| kind(old) == kind(outage));
        self.outages_dismissed &= now.outages.iter().all(is_known);
    }
}
