//! State of the file list and of the dialog that creates, imports, renames and deletes files.

pub mod handler;
mod key_material;
pub mod rules;
pub mod samples;
pub mod upload;

use std::rc::Rc;

use protocol::query::FileEntry;

use crate::components::files::rules::{HOME, OpenError, Taken, abbreviate, file_name, parent};
use crate::components::files::upload::{Target, Upload};
use crate::ptr::Ptr;
use crate::view::{Panel, View};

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
        target: Target,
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

impl View {
    pub(crate) fn apply_files(&mut self, action: FilesAction) {
        match action {
            FilesAction::Browse(folder) => self.files.folder = abbreviate(&folder),
            FilesAction::Prompt(prompt) => self.files.prompt = prompt,
            FilesAction::Download(download) => self.files.download = download,
            FilesAction::Focus(selector) => self.files.focus = selector,
            FilesAction::Discard(path) => {
                self.editor.drafts.remove(&path);
                for doc in self
                    .editor
                    .aside
                    .iter_mut()
                    .chain([&mut self.editor.doc])
                    .filter(|doc| doc.is_file(&path))
                {
                    doc.edited = false;
                }
            }
            FilesAction::Renamed { from, to } => {
                self.editor.drafts.remove(&to);
                if let Some(draft) = self.editor.drafts.remove(&from) {
                    self.editor.drafts.insert(to.clone(), draft);
                }
                for doc in self
                    .editor
                    .aside
                    .iter_mut()
                    .chain([&mut self.editor.doc])
                    .filter(|doc| doc.is_file(&from))
                {
                    doc.path.clone_from(&to);
                }
            }
        }
    }

    /// Returns the folder to list, which also receives new files: the file list's if it is open, or else the
    /// home directory while there is a prompt.
    pub fn listed_folder(&self) -> Option<&str> {
        match self.panel {
            Some(Panel::Files) => Some(&self.files.folder),
            _ => self.files.prompt.as_ref().map(|_| HOME),
        }
    }

    /// Returns the names in the listed folder. Unsaved text counts even if its file is missing.
    pub fn taken_names(&self, entries: &[FileEntry]) -> Vec<Taken> {
        let unsaved = self.editor.unsaved();
        let listed = unsaved.keys().filter(|path| parent(path) == self.listed_folder());
        (entries.iter().map(|entry| (&entry.path, entry.dir)))
            .chain(listed.map(|path| (path, false)))
            .map(|(path, is_folder)| Taken { name: file_name(path).into(), is_folder })
            .collect()
    }

    /// Returns the unsaved text of a file.
    pub fn unsaved_text(&self, path: &str) -> Option<&Rc<str>> {
        let open = Some(&self.editor.doc).filter(|doc| doc.is_file(path) && doc.edited);
        open.map(|doc| &doc.text).or(self.editor.drafts.get(path))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `~/a.yaml` is open and edited, and `~/b.yaml` has a draft.
    fn edited() -> View {
        let mut view = View::new("~/a.yaml", "a");
        view.editor.doc.edited = true;
        view.editor.drafts.insert("~/b.yaml".into(), "b".into());
        view
    }

    #[test]
    fn unsaved_text_follows_a_rename() {
        let mut view = edited();
        view.apply_files(FilesAction::Renamed { from: "~/a.yaml".into(), to: "~/c.yaml".into() });
        view.apply_files(FilesAction::Renamed { from: "~/b.yaml".into(), to: "~/d.yaml".into() });
        let unsaved = ["~/a.yaml", "~/b.yaml", "~/c.yaml", "~/d.yaml"]
            .map(|path| view.unsaved_text(path).map(|text| &**text));
        assert_eq!(unsaved, [None, None, Some("a"), Some("b")]);
    }

    #[test]
    fn deleting_drops_the_draft_but_keeps_the_text_on_screen() {
        let mut view = edited();
        view.apply_files(FilesAction::Discard("~/b.yaml".into()));
        assert!(view.editor.drafts.is_empty() && view.editor.doc.edited);
        view.apply_files(FilesAction::Discard("~/a.yaml".into()));
        assert_eq!((&*view.editor.doc.text, view.editor.doc.edited), ("a", false));
    }

    #[test]
    fn new_files_go_to_the_visible_folder_or_home() {
        let mut view = edited();
        view.apply_files(FilesAction::Browse("/etc".into()));
        assert_eq!(view.listed_folder(), None);
        view.apply_files(FilesAction::Prompt(Some(Prompt::New)));
        assert_eq!(view.listed_folder(), Some("~"));
        let unsaved = ["a.yaml", "b.yaml"].map(|name| Taken { name: name.into(), is_folder: false });
        assert_eq!(view.taken_names(&[]), unsaved);
        view.panel = Some(Panel::Files);
        assert_eq!(view.listed_folder(), Some("/etc"));
        assert_eq!(view.taken_names(&[]), []);
    }
}
