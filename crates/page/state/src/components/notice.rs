//! The notices above the view.

use i18n::{Msg, T, msg, say};
use protocol::FaultFailure;
use protocol::query::{Cluster, Outage};
use protocol::worker::{NoticeKind, Ownership, Request, Saving, Unresponsive};

/// What a notice is about. At most one notice per topic is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    /// Something that the worker reports.
    Worker(NoticeKind),
    /// Another tab saves the cluster, so this one runs a copy.
    OtherTab,
    /// That tab has closed, and this one's copy has changes that are not saved.
    UnsavedCopy,
    /// The saved cluster has been upgraded to the releases that are modelled.
    Upgraded,
    /// The file to open does not exist.
    FileNotFound,
    /// A link names an unknown lesson.
    LessonNotFound,
    /// An opened exercise has errors.
    InvalidExercise,
    /// An assignment was not stored, because the others have used up their budget.
    AssignmentUnsaved,
    /// An assignment has more exercises than can be graded.
    TooManyExercises,
    /// The browser could not draw the view into a file.
    PictureFailed,
    /// An example of the start screen was abandoned.
    ExampleFailed,
    /// The same for a Raft scenario.
    ScenarioFailed,
    /// Either was abandoned because the user's command occupied its terminal.
    ScenarioDisplaced,
    /// A button needs a terminal, and all are running a command.
    TerminalsBusy,
    /// A script has errors, or could not be played in time.
    PresentationFailed,
    /// An exercise is not presented, because it was handed out without its solutions.
    SolutionsHidden,
}

impl Topic {
    /// Returns the locale key of the notice's sentence.
    pub fn key(self) -> Msg {
        match self {
            Topic::Worker(NoticeKind::Rejected) => msg::NOTICE_REJECTED,
            Topic::Worker(NoticeKind::Crashed) => msg::NOTICE_CRASHED,
            Topic::Worker(NoticeKind::Fatal) => msg::NOTICE_FATAL,
            Topic::Worker(NoticeKind::ScriptUnavailable) => msg::NOTICE_SCRIPT_UNAVAILABLE,
            Topic::Worker(NoticeKind::ClusterLarge) => msg::NOTICE_CLUSTER_LARGE,
            Topic::Worker(NoticeKind::ProgressUnsaved) => msg::NOTICE_PROGRESS_UNSAVED,
            Topic::Worker(NoticeKind::LocalStorageFailed) => msg::NOTICE_LOCAL_STORAGE_FAILED,
            Topic::Worker(NoticeKind::CopySaved) => msg::NOTICE_COPY_SAVED,
            Topic::Worker(NoticeKind::NothingToUndo) => msg::NOTICE_NOTHING_TO_UNDO,
            Topic::Worker(NoticeKind::LinkApproximate) => msg::NOTICE_LINK_APPROXIMATE,
            Topic::Worker(NoticeKind::GuestStopped) => msg::NOTICE_GUEST_STOPPED,
            Topic::Worker(NoticeKind::GuestFrozen) => msg::NOTICE_GUEST_STOPPED,
            Topic::Worker(NoticeKind::GuestOutOfMemory) => msg::NOTICE_GUEST_OUT_OF_MEMORY,
            Topic::Worker(NoticeKind::AttemptFrozen) => msg::NOTICE_ATTEMPT_FROZEN,
            Topic::Worker(NoticeKind::OwnFrozen | NoticeKind::OwnFrozenWithBackup) => msg::NOTICE_OWN_FROZEN,
            Topic::Worker(NoticeKind::SaveFailed) => msg::NOTICE_SAVE_FAILED,
            Topic::Worker(NoticeKind::SavedClusterDamaged) => msg::NOTICE_DAMAGED,
            Topic::Worker(NoticeKind::SavedProgressDamaged) => msg::NOTICE_DAMAGED_PROGRESS,
            Topic::Worker(NoticeKind::ClusterReplaced) => msg::NOTICE_REPLACED,
            Topic::Worker(NoticeKind::GuestReplaced) => msg::NOTICE_GUEST_REPLACED,
            Topic::Worker(NoticeKind::RevisionUnavailable) => msg::NOTICE_REVISION_UNAVAILABLE,
            Topic::Worker(NoticeKind::LinkDamaged) => msg::NOTICE_LINK_DAMAGED,
            Topic::Worker(NoticeKind::LinkIncompatible) => msg::NOTICE_LINK_INCOMPATIBLE,
            Topic::Worker(NoticeKind::LessonRestarted) => msg::NOTICE_RESTARTED,
            Topic::Worker(NoticeKind::ProgressUnreadable) => msg::NOTICE_PROGRESS_UNREADABLE,
            Topic::Worker(NoticeKind::RelayRefused) => msg::NOTICE_RELAY_REFUSED,
            Topic::Worker(NoticeKind::RelayBusy) => msg::NOTICE_RELAY_BUSY,
            Topic::Worker(NoticeKind::RelayIncompatible) => msg::NOTICE_RELAY_INCOMPATIBLE,
            Topic::Worker(NoticeKind::RelayStopped) => msg::NOTICE_RELAY_STOPPED,
            Topic::Worker(NoticeKind::RelayLeft) => msg::NOTICE_RELAY_LEFT,
            Topic::Worker(NoticeKind::RelayLogFull) => msg::NOTICE_RELAY_LOG_FULL,
            Topic::Worker(NoticeKind::RelayReset) => msg::NOTICE_RELAY_RESET,
            Topic::Worker(NoticeKind::ClusterPrivate) => msg::NOTICE_CLUSTER_PRIVATE,
            Topic::OtherTab => msg::NOTICE_OTHER_TAB,
            Topic::UnsavedCopy => msg::NOTICE_UNSAVED_COPY,
            Topic::Upgraded => msg::NOTICE_UPGRADED,
            Topic::FileNotFound => msg::NOTICE_FILE_NOT_FOUND,
            Topic::LessonNotFound => msg::NOTICE_LESSON_NOT_FOUND,
            Topic::InvalidExercise => msg::NOTICE_INVALID_EXERCISE,
            Topic::AssignmentUnsaved => msg::NOTICE_ASSIGNMENT_UNSAVED,
            Topic::TooManyExercises => msg::NOTICE_TOO_MANY_EXERCISES,
            Topic::PictureFailed => msg::NOTICE_PICTURE_FAILED,
            Topic::ExampleFailed => msg::NOTICE_EXAMPLE_FAILED,
            Topic::ScenarioFailed => msg::NOTICE_SCENARIO_FAILED,
            Topic::ScenarioDisplaced => msg::NOTICE_SCENARIO_DISPLACED,
            Topic::TerminalsBusy => msg::NOTICE_TERMINALS_BUSY,
            Topic::PresentationFailed => msg::NOTICE_PRESENTATION_FAILED,
            Topic::SolutionsHidden => msg::NOTICE_SOLUTIONS_HIDDEN,
        }
    }

    /// Whether the notice stays until it is dismissed, and not only until the next one.
    fn is_persistent(self) -> bool {
        use NoticeKind::*;
        match self {
            Topic::OtherTab | Topic::UnsavedCopy | Topic::Upgraded => true,
            Topic::Worker(SaveFailed | ClusterLarge | ProgressUnsaved | GuestReplaced) => true,
            Topic::Worker(SavedClusterDamaged | SavedProgressDamaged | LocalStorageFailed) => true,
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
                    | ClusterPrivate
                    | CopySaved
                    | LinkApproximate
                    | GuestStopped
                    | GuestFrozen
                    | GuestOutOfMemory
                    | AttemptFrozen
                    | OwnFrozen
                    | OwnFrozenWithBackup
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
            Topic::Worker(ClusterReplaced | GuestReplaced | CopySaved | NothingToUndo) => "left",
            Topic::Worker(RelayLeft | ClusterPrivate) | Topic::Upgraded => "left",
            Topic::Worker(RelayBusy | RelayStopped | RelayReset | AttemptFrozen) => "warning",
            Topic::OtherTab | Topic::UnsavedCopy | Topic::Worker(ClusterLarge | LinkApproximate) => "warning",
            _ => "err",
        }
    }

    /// Whether the notice has a close button. It has none if a remedy dismisses it, or is the only way back.
    pub fn has_close_button(self) -> bool {
        let replaces_it = |remedy: &Remedy| {
            matches!(remedy, Remedy::Dismiss | Remedy::Request(Request::DiscardGuests | Request::RetryOwn))
        };
        !self.remedies().iter().any(|(remedy, _)| replaces_it(remedy))
    }

    /// Returns the notice's buttons, each with the locale key of its label.
    pub fn remedies(self) -> Vec<(Remedy, Msg)> {
        use {NoticeKind::*, Request::*};
        let ask = |request, label| (Remedy::Request(request), label);
        let export = ask(ExportCluster, msg::CLUSTER_EXPORT);
        let restore = ask(OpenBackup, msg::CLUSTER_RESTORE_BACKUP);
        let (retry, download) = (ask(RetryOwn, msg::DO_RETRY), ask(ExportOwn, msg::NOTICE_DAMAGED_DOWNLOAD));
        match self {
            Topic::OtherTab => vec![ask(TakeOver, msg::TABS_TAKE_OVER), (Remedy::Dismiss, msg::TABS_COPY)],
            Topic::UnsavedCopy => vec![ask(TakeOver, msg::TABS_SAVE_COPY), export],
            Topic::Worker(SaveFailed) => vec![export],
            Topic::Worker(ClusterLarge) => vec![ask(UndoAction, msg::UNDO_ACTION), export],
            Topic::Worker(ProgressUnsaved) => {
                vec![(Remedy::ExportProgress, msg::NOTICE_PROGRESS_UNSAVED_DOWNLOAD)]
            }
            Topic::Worker(ScriptUnavailable | RelayLogFull) => vec![(Remedy::Reload, msg::DO_RELOAD)],
            Topic::Worker(ClusterReplaced) => vec![restore],
            Topic::Worker(GuestReplaced) => {
                vec![
                    ask(ReturnToGuest, msg::CLUSTER_RESTORE_GUEST),
                    ask(DiscardGuests, msg::CLUSTER_DISCARD_GUEST),
                ]
            }
            Topic::Worker(GuestFrozen) => vec![ask(RetryGuest, msg::NOTICE_GUEST_STOPPED_OPEN)],
            Topic::Worker(AttemptFrozen) => vec![ask(RetryGuest, msg::NOTICE_ATTEMPT_FROZEN_OPEN)],
            Topic::Worker(OwnFrozen) => vec![retry, download],
            Topic::Worker(OwnFrozenWithBackup) => vec![retry, download, restore],
            Topic::Worker(CopySaved) => vec![ask(OpenBackup, msg::TABS_RESTORE)],
            Topic::Worker(SavedClusterDamaged | SavedProgressDamaged) => {
                vec![ask(ExportUnreadable, msg::NOTICE_DAMAGED_DOWNLOAD)]
            }
            _ => Vec::new(),
        }
    }
}

/// What a button of a notice does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Remedy {
    /// Closes the notice.
    Dismiss,
    /// Reloads the page.
    Reload,
    /// Downloads the progress of all lessons.
    ExportProgress,
    /// Sends this to the worker.
    Request(Request),
}

/// Returns the sentences of the notice about a cluster that does not respond, which say what stopping it loses.
pub fn unresponsive_text(t: T, Unresponsive { kind, has_unstored_work }: Unresponsive) -> String {
    let properties = kind.properties();
    let loss = match properties.saving {
        Saving::Disks => msg::NOTICE_UNRESPONSIVE_OWN,
        Saving::Inputs | Saving::Progress => msg::NOTICE_UNRESPONSIVE_SAVED,
        Saving::Never => msg::NOTICE_UNRESPONSIVE_UNSAVED,
    };
    let work = if has_unstored_work { t.s(msg::NOTICE_UNRESPONSIVE_WORK) } else { "" };
    let limit =
        properties.limits.map(|limits| say!(t, msg::NOTICE_UNRESPONSIVE_LIMIT, seconds = limits.seconds));
    t.join(&[t.s(msg::NOTICE_UNRESPONSIVE), t.s(loss), work, &limit.unwrap_or_default()])
}

/// The open notices, and which of the cluster's warnings the user has closed.
#[derive(Clone, Debug, Default)]
pub struct Notices {
    /// Each with its untranslated detail, oldest first.
    pub list: Vec<(Topic, String)>,
    /// The cluster that does not respond, until it does or the user has chosen to wait.
    pub unresponsive: Option<Unresponsive>,
    /// The process for which a fault has just failed, and why.
    pub fault_failure: Option<(String, FaultFailure)>,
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

    /// Closes the notices of a worker that has been replaced.
    pub(crate) fn worker_replaced(&mut self) {
        self.unresponsive = None;
        let is_of_worker =
            |topic| matches!(topic, Topic::Worker(kind) if kind != NoticeKind::LocalStorageFailed);
        self.list.retain(|(topic, _)| !is_of_worker(*topic));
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
