//! State of the file list and of the dialog that creates, imports, renames and deletes files.

pub mod handler;
mod key_material;
pub mod rules;
pub mod samples;
pub mod upload;

use std::rc::Rc;

use crate::components::files::rules::{HOME, OpenError};
use crate::components::files::upload::{Upload, UploadTarget};
use crate::ptr::Ptr;

/// A file operation that is waiting for the user.
#[derive(Clone, Debug, PartialEq)]
pub enum Prompt {
    /// Asks for the name of a new file.
    New,
    /// A file from the user's computer. The dialog appears only if its name cannot be used.
    Import {
        /// The file's name on that computer.
        name: String,
        /// Its contents.
        text: Rc<str>,
    },
    /// A file from the user's computer contains keys, and is not delivered until the user confirms.
    ContainsKeys {
        /// Where it is to go.
        target: UploadTarget,
        /// The file.
        upload: Ptr<Upload>,
    },
    /// Asks for a file's new name.
    Rename {
        /// The file.
        path: String,
    },
    /// Asks whether to delete a file.
    Delete {
        /// The file.
        path: String,
    },
    /// Reports an error.
    CannotOpen {
        /// The file's name.
        name: String,
        /// Why it cannot be opened.
        error: OpenError,
    },
}

/// A file for the user's computer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Download {
    /// The terminals' file at this path.
    File(String),
    /// A snapshot of the member with this index.
    Snapshot(usize),
}

/// The state of the file list and its dialog.
#[derive(Clone, Debug, PartialEq)]
pub struct Files {
    /// The folder in the file list.
    pub folder: String,
    /// The open dialog.
    pub prompt: Option<Prompt>,
    /// What is being read for a download.
    pub download: Option<Download>,
    /// The selector of the element that gets the focus once the dialog has closed.
    pub focus: Option<&'static str>,
}

impl Default for Files {
    fn default() -> Self {
        Files { folder: HOME.into(), prompt: None, download: None, focus: None }
    }
}

impl Files {
    /// Keeps only the dialog.
    pub(crate) fn forget_cluster(&mut self) {
        (self.folder, self.download) = (HOME.into(), None);
    }
}

/// A change to the [`Files`].
#[derive(Clone)]
pub enum FilesAction {
    /// Lists a folder.
    Browse(String),
    /// Opens or closes the dialog.
    Prompt(Option<Prompt>),
    /// Starts or ends a download.
    Download(Option<Download>),
    /// Sets [`Files::focus`].
    Focus(Option<&'static str>),
    /// A file was deleted or replaced, so its unsaved changes are dropped. The editor keeps showing its text.
    Discard(String),
    /// A file was renamed, and its unsaved changes follow it.
    Renamed {
        /// The old path.
        from: String,
        /// The new path.
        to: String,
    },
}
