//! The kinds of cluster, and the table of their properties that the worker and the page both use.

use serde::{Deserialize, Serialize};

/// Whose cluster is running. All but the first are *guests*: the user's own cluster stays saved meanwhile.
///
/// The names of the kinds that are saved are in browsers' storage, and must not change.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum ClusterKind {
    /// The user's own.
    #[default]
    Own,
    /// That of a share link or an answer, or a new one that has replaced another guest.
    Link,
    /// That of a lesson that the user is taking.
    Lesson,
    /// A learner's work, which the teacher watches.
    Replay,
    /// A draft from the exercise editor.
    Preview,
    /// One that real programs can reach through a relay, or could.
    Connected,
    /// That of a presentation, which moves from slide to slide.
    Presentation,
    /// One that runs on a copy of a snapshot that the user opened.
    Backup,
    /// A new one that runs in place of the user's own, because that has stopped responding.
    StandIn,
}

/// What is stored of a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Saving {
    /// Its disks, and the text of its terminals.
    Disks,
    /// Its inputs, until another cluster replaces it.
    Inputs,
    /// The same, and a result in the learner's progress.
    Progress,
    /// Nothing.
    Never,
}

/// What sharing a cluster gives to others.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Sharing {
    /// A link with its inputs. The engine refuses one while an exercise runs, because it would include the solutions.
    Inputs,
    /// Its exercise, without the learner's work.
    Exercise,
    /// Nothing, because it can hold real secrets. It is not exported either, and the text in the editor and the
    /// terminals is discarded with it.
    Never,
}

/// When a cluster is stopped without asking the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Limits {
    /// How long its worker may fail to respond, as it does during a whole set-up or replay.
    pub seconds: u32,
    /// The most memory that its engine may have, in bytes.
    pub memory: u32,
}

/// How a kind of cluster is treated.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct KindProperties {
    pub saving: Saving,
    pub sharing: Sharing,
    /// Whether it runs an exercise, or is presented like one.
    pub has_lesson: bool,
    /// Set if someone else can have written its commands.
    pub limits: Option<Limits>,
}

impl ClusterKind {
    /// Every kind.
    pub const ALL: [Self; 9] = [
        Self::Own,
        Self::Link,
        Self::Lesson,
        Self::Replay,
        Self::Preview,
        Self::Connected,
        Self::Presentation,
        Self::Backup,
        Self::StandIn,
    ];

    /// Returns its row of the table.
    pub fn properties(self) -> KindProperties {
        const LIMITS: Option<Limits> = Some(Limits { seconds: 60, memory: 1 << 30 });
        let (saving, sharing, has_lesson, limits) = match self {
            Self::Own => (Saving::Disks, Sharing::Inputs, false, None),
            Self::Link => (Saving::Inputs, Sharing::Inputs, false, LIMITS),
            Self::Lesson => (Saving::Progress, Sharing::Exercise, true, LIMITS),
            Self::Replay | Self::Preview | Self::Presentation => {
                (Saving::Never, Sharing::Inputs, true, LIMITS)
            }
            Self::Connected | Self::Backup => (Saving::Never, Sharing::Never, false, None),
            Self::StandIn => (Saving::Never, Sharing::Inputs, false, None),
        };
        KindProperties { saving, sharing, has_lesson, limits }
    }

    /// Whether the user's work in it is stored only by the tab that has the [`super::Ownership`].
    pub fn needs_ownership(self) -> bool {
        matches!(self.properties().saving, Saving::Disks | Saving::Inputs)
    }

    /// Whether it belongs to the teacher's tools: it runs an exercise that the user is not taking.
    pub fn is_for_teacher(self) -> bool {
        self.properties().has_lesson && self.properties().saving != Saving::Progress
    }
}
