//! What a change to the files does to the editor, and where new and dropped files go.

use std::rc::Rc;

use protocol::ViewKind;
use protocol::query::FileEntry;

use crate::components::documents::Doc;
use crate::components::files::FilesAction;
use crate::components::files::rules::{HOME, Taken, abbreviate, file_name, parent};
use crate::components::files::upload::UploadTarget;
use crate::view::{Panel, View};
use crate::views::bytes::Subject;

impl View {
    pub(crate) fn apply_files(&mut self, action: FilesAction) {
        match action {
            FilesAction::Browse(folder) => self.files.folder = abbreviate(&folder),
            FilesAction::Prompt(prompt) => self.files.prompt = prompt,
            FilesAction::Download(download) => self.files.download = download,
            FilesAction::Focus(selector) => self.files.focus = selector,
            FilesAction::Discard(path) => {
                self.editor.drafts.remove(&path);
                self.docs_of(&path).for_each(|doc| doc.edited = false);
            }
            FilesAction::Renamed { from, to } => {
                self.editor.drafts.remove(&to);
                if let Some(draft) = self.editor.drafts.remove(&from) {
                    self.editor.drafts.insert(to.clone(), draft);
                }
                self.docs_of(&from).for_each(|doc| doc.path.clone_from(&to));
            }
        }
    }

    /// Iterates over the open document and the one set aside, if they are of this file.
    fn docs_of(&mut self, path: &str) -> impl Iterator<Item = &mut Doc> {
        self.editor.aside.iter_mut().chain([&mut self.editor.doc]).filter(move |doc| doc.is_file(path))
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

    /// Returns the target of the main area, if the view has one. It covers the whole view, so that a file which
    /// narrowly misses the decoder is not saved.
    pub fn drop_target(&self) -> Option<UploadTarget> {
        match self.view_kind {
            ViewKind::Storage => Some(UploadTarget::Snapshot),
            ViewKind::Bytes if self.bytes.subject == Subject::Pasted => Some(UploadTarget::DecoderValue),
            _ => None,
        }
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
    use crate::components::files::Prompt;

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

    #[test]
    fn the_decoder_and_the_snapshot_viewer_take_drops_on_the_whole_view() {
        let mut view = View::new("~/a.yaml", "");
        view.view_kind = ViewKind::Bytes;
        assert_eq!(view.drop_target(), None);
        view.bytes.subject = Subject::Pasted;
        assert_eq!(view.drop_target(), Some(UploadTarget::DecoderValue));
        view.view_kind = ViewKind::Storage;
        assert_eq!(view.drop_target(), Some(UploadTarget::Snapshot));
    }
}
