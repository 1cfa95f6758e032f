//! Creates, renames, deletes and downloads the files of the terminals.

use protocol::Input;
use protocol::query::File;

use crate::dom;
use crate::host;
use crate::query::QueryState;
use crate::state::Ptr;
use crate::state::components::files::rules::{self, OpenError};
use crate::state::components::files::{Download, FilesAction, Prompt};
use crate::state::view::{DocumentAction, View, ViewAction};
use crate::ui::Ui;

fn dispatch(ui: &Ui, action: FilesAction) {
    ui.view.dispatch(ViewAction::Files(action));
}

/// Closes the dialog, and then moves the focus to the element that matches `selector`.
fn finish_prompt(ui: &Ui, selector: &'static str) {
    close_prompt(ui);
    dispatch(ui, FilesAction::Focus(Some(selector)));
}

/// Completes [`finish_prompt`]. The dialog must have closed, because that returns the focus to where it was.
pub fn take_focus(ui: &Ui, selector: &str) {
    dom::focus(selector);
    dispatch(ui, FilesAction::Focus(None));
}

/// Lists a folder in the file list.
pub fn browse(ui: &Ui, folder: &str) {
    dispatch(ui, FilesAction::Browse(folder.into()));
}

/// Opens the dialog of a file operation.
pub fn prompt(ui: &Ui, prompt: Prompt) {
    dispatch(ui, FilesAction::Prompt(Some(prompt)));
}

/// Closes the dialog.
pub fn close_prompt(ui: &Ui) {
    dispatch(ui, FilesAction::Prompt(None));
}

/// Opens a file from the list in the editor.
pub fn open(ui: &Ui, path: &str) {
    ui.view.dispatch(ViewAction::Opening(Some(path.into())));
    ui.view.dispatch(ViewAction::Panel(None));
}

/// Opens a file in the editor, with the cursor on a line.
pub fn open_at(ui: &Ui, path: &str, line: u32) {
    open(ui, path);
    ui.view.dispatch(ViewAction::Editor(crate::state::view::DocumentAction::ShowLine(path.into(), line)));
}

/// Writes a file, replacing any other at that path, and opens it in the editor.
pub fn create(ui: &Ui, path: &str, text: &str) {
    host::input(Input::WriteFile { path: path.into(), data: text.into() });
    dispatch(ui, FilesAction::Discard(path.into()));
    ui.view.dispatch(ViewAction::Editor(DocumentAction::Open(path.into(), text.into(), None)));
    ui.view.dispatch(ViewAction::Panel(None));
    finish_prompt(ui, ".cm-content");
}

/// Renames a file, and closes the dialog. The file keeps its unsaved changes.
pub fn rename(ui: &Ui, from: &str, to: &str) {
    host::input(Input::RenameFile { from: from.into(), to: to.into() });
    dispatch(ui, FilesAction::Renamed { from: from.into(), to: to.into() });
    finish_prompt(ui, ".file-list");
}

/// Deletes a file and its draft, and closes the dialog.
pub fn delete(ui: &Ui, path: &str) {
    host::input(Input::RemoveFile { path: path.into() });
    dispatch(ui, FilesAction::Discard(path.into()));
    finish_prompt(ui, ".file-list");
}

/// Downloads a file, with its unsaved changes. Without any, requests its contents for [`finish_download`].
pub fn download(ui: &Ui, view: &View, path: &str) {
    match view.unsaved_text(path) {
        Some(text) => host::download(rules::file_name(path), text.as_bytes()),
        None => dispatch(ui, FilesAction::Download(Some(Download::File(path.into())))),
    }
}

/// Completes a download once its contents have arrived.
pub fn finish_download(ui: &Ui, file: &QueryState<Ptr<File>>) {
    match file {
        QueryState::Loading => return,
        QueryState::Unavailable => {}
        QueryState::Found(file) => host::download(rules::file_name(&file.path), &file.data),
        QueryState::NotFound(path) => {
            prompt(ui, Prompt::CannotOpen { name: path.clone(), error: OpenError::Unreadable })
        }
    }
    dispatch(ui, FilesAction::Download(None));
}
