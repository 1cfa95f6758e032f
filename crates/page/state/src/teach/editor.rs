//! The state of the exercise editor, apart from its stored drafts.

use protocol::teach::Block;

use super::edits::Part;
use super::problems::Report;
use super::recording::Recording;
use crate::ptr::Ptr;

/// The open draft.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct OpenDraft {
    /// Identifies it among the stored drafts.
    pub key: String,
    /// Its YAML.
    pub text: String,
    /// The exercise's ID.
    pub id: String,
    /// The index of the step being edited.
    pub step: usize,
    /// The fields that determine the cluster before the first step; `None` if the text is no YAML mapping.
    pub initial: Option<[String; 4]>,
}

/// Whether the teacher's inputs are recorded.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum RecorderState {
    /// They are not.
    #[default]
    Idle,
    /// They are, for this part, once the preview has restarted.
    Recording(Part, Box<Recording>),
    /// The recording has ended without this many inputs.
    Incomplete(Part, usize),
}

/// A worksheet or an answer key that is to be printed.
#[derive(Clone, Debug, PartialEq)]
pub enum Sheet {
    /// It is being laid out.
    Preparing,
    /// It could not be, for this reason.
    Failed(String),
    /// Its parts, and whether it is the key.
    Ready(Ptr<Vec<Block>>, bool),
}

/// What is known of the draft, its preview and its hand-out.
#[derive(Clone, Debug, Default)]
pub struct Editor {
    /// The open draft.
    pub draft: OpenDraft,
    /// The errors of the text that was parsed last.
    pub parsed: Report,
    /// What Check has found.
    pub checked: Report,
    /// The texts in which Check has found no error since the page was loaded.
    pub passed: Vec<String>,
    /// The recorder.
    pub recorder: RecorderState,
    /// The first problem of each draft that is to be handed out, once all have been tried.
    pub handout_problems: Option<Ptr<Vec<Option<String>>>>,
    /// What is being printed.
    pub sheet: Option<Sheet>,
    /// The draft whose preview was requested last, and the number of the cluster that it replaces.
    requested: Option<(OpenDraft, u32)>,
    /// Counts those requests, so that a later one cancels one whose earlier steps are still being solved.
    pub(crate) preview_number: u32,
    /// The version that the preview has been sent.
    pub(crate) sent: Option<OpenDraft>,
}

impl Editor {
    /// Returns the draft, if its text is known to be a valid exercise.
    pub fn valid_draft(&self) -> Option<&OpenDraft> {
        let is_valid =
            matches!(&self.parsed, Some((of, Some(errors))) if *of == self.draft.text && errors.is_empty());
        Some(&self.draft).filter(|draft| is_valid && draft.initial.is_some())
    }

    /// Returns the part that is being recorded.
    pub fn recorded_part(&self) -> Option<Part> {
        if let RecorderState::Recording(part, _) = self.recorder { Some(part) } else { None }
    }

    /// Reports whether the preview that was requested last starts as this draft does.
    pub(crate) fn is_requested(&self, draft: &OpenDraft) -> bool {
        self.requested.as_ref().is_some_and(|(of, _)| (&of.key, &of.initial) == (&draft.key, &draft.initial))
    }

    /// Reports whether the cluster with this number has started since the preview of the draft's present initial state
    /// was requested.
    pub(crate) fn is_previewed_by(&self, cluster_number: u32) -> bool {
        let has_started = self.requested.as_ref().is_some_and(|(_, replaced)| cluster_number > *replaced);
        has_started && self.valid_draft().is_none_or(|draft| self.is_requested(draft))
    }

    /// Replaces or cancels the request for a preview, and returns its number.
    pub(crate) fn request_preview(&mut self, request: Option<(OpenDraft, u32)>) -> u32 {
        (self.requested, self.sent) = (request, None);
        self.preview_number += 1;
        self.preview_number
    }
}
