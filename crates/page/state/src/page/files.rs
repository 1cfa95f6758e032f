//! Creates, renames, deletes and downloads the files of the terminals, and accepts those of the user's computer.

use std::rc::Rc;

use protocol::query::File;
use protocol::teach::{Job, exercises};
use protocol::worker::Request;
use protocol::{Input, snapshot};

use super::{Effect, JobPurpose, Page};
use crate::components::documents::DocumentAction;
use crate::components::files::rules::{self, OpenError};
use crate::components::files::upload::{Upload, UploadError, UploadTarget};
use crate::components::files::{Download, FilesAction, Prompt, samples};
use crate::components::notice::Topic;
use crate::learn::course::documents;
use crate::ptr::Ptr;
use crate::query::QueryState;
use crate::view::ViewAction;
use crate::views::bytes::{BytesAction, DecoderAction};

/// Something to do with a file.
#[derive(Clone, Debug, PartialEq)]
pub enum FileIntent {
    /// Opens the file at a path in the editor, optionally with the cursor on a line.
    Open(String, Option<u32>),
    /// The engine has responded about the file that the editor is opening or showing.
    Read(QueryState<Ptr<File>>),
    /// Writes a file with this path and text, in place of any other, and opens it.
    Create(String, Rc<str>),
    /// Renames a file, which keeps its unsaved changes.
    Rename(String, String),
    /// Deletes a file and its unsaved changes.
    Delete(String),
    /// Downloads a file with its unsaved changes. Without any, requests its contents.
    Download(String),
    /// The engine has responded with those.
    FinishDownload(QueryState<Ptr<File>>),
    /// Downloads a text that a component has, under this name.
    SaveText(String, String),
    /// The user has dropped or chosen a file.
    Upload(UploadTarget, Ptr<Upload>),
    /// The user accepts it, although it contains keys.
    ConfirmUpload(UploadTarget, Ptr<Upload>),
}

impl Page {
    pub(super) fn act_on_file(&mut self, intent: FileIntent) {
        match intent {
            FileIntent::Open(path, line) => {
                self.change_view(ViewAction::Opening(Some(path.clone())));
                self.change_view(ViewAction::Panel(None));
                if let Some(line) = line {
                    self.change_view(ViewAction::Editor(DocumentAction::ShowLine(path, line)));
                }
            }
            FileIntent::Read(file) => self.show_file(&file),
            FileIntent::Create(path, text) => {
                self.input(Input::WriteFile { path: path.clone(), data: text.as_bytes().into() });
                self.close_prompt(FilesAction::Discard(path.clone()), ".cm-content");
                self.change_view(ViewAction::Editor(DocumentAction::Open(path, text, None)));
                self.change_view(ViewAction::Panel(None));
            }
            FileIntent::Rename(from, to) if from == to => self.prompt(None),
            FileIntent::Rename(from, to) => {
                self.input(Input::RenameFile { from: from.clone(), to: to.clone() });
                self.close_prompt(FilesAction::Renamed { from, to }, ".file-list");
            }
            FileIntent::Delete(path) => {
                self.input(Input::RemoveFile { path: path.clone() });
                self.close_prompt(FilesAction::Discard(path), ".file-list");
            }
            FileIntent::Download(path) => match self.view.unsaved_text(&path) {
                Some(text) => self.download(&path, text.as_bytes().into()),
                None => {
                    self.change_view(ViewAction::Files(FilesAction::Download(Some(Download::File(path)))))
                }
            },
            FileIntent::FinishDownload(file) => {
                match file {
                    QueryState::Loading => return,
                    QueryState::Unavailable => {}
                    QueryState::Found(file) => self.download(&file.path, file.data.clone()),
                    QueryState::NotFound(path) => self.cannot_open(&path, OpenError::Unreadable),
                }
                self.change_view(ViewAction::Files(FilesAction::Download(None)));
            }
            FileIntent::SaveText(name, text) => self.effects.push(Effect::Download(name, text.into())),
            FileIntent::Upload(target, upload) => self.receive_upload(target, upload),
            FileIntent::ConfirmUpload(target, upload) => {
                self.prompt(None);
                self.accept_upload(&target, &upload);
            }
        }
    }

    fn prompt(&mut self, prompt: Option<Prompt>) {
        self.change_view(ViewAction::Files(FilesAction::Prompt(prompt)));
    }

    /// Closes the dialog of an operation that has been done. The element that matches `focus` then gets the focus.
    fn close_prompt(&mut self, done: FilesAction, focus: &'static str) {
        self.change_view(ViewAction::Files(done));
        self.prompt(None);
        self.change_view(ViewAction::Files(FilesAction::Focus(Some(focus))));
    }

    fn cannot_open(&mut self, name: &str, error: OpenError) {
        self.prompt(Some(Prompt::CannotOpen { name: name.into(), error }));
    }

    fn download(&mut self, path: &str, data: Vec<u8>) {
        self.effects.push(Effect::Download(rules::file_name(path).into(), data));
    }

    /// Shows a requested file or the sample of its name, or else what a command has written to the open one.
    fn show_file(&mut self, file: &QueryState<Ptr<File>>) {
        let Some(path) = self.view.editor.opening.clone() else {
            if let QueryState::Found(file) = file
                && let Ok(text) = rules::text(&file.data)
            {
                self.change_view(ViewAction::Editor(DocumentAction::Changed(file.path.clone(), text.into())));
            }
            return;
        };
        let contents = match file {
            QueryState::Found(file) => Some(&file.data[..]),
            QueryState::NotFound(_) => samples::text(&path).map(str::as_bytes),
            QueryState::Loading | QueryState::Unavailable => return,
        };
        match contents.map(rules::text) {
            Some(Ok(text)) => {
                self.change_view(ViewAction::Editor(DocumentAction::Open(path, text.into(), None)))
            }
            Some(Err(error)) => self.cannot_open(rules::file_name(&path), error),
            None => self.notify(Topic::FileNotFound, path),
        }
        self.change_view(ViewAction::Opening(None));
    }

    fn receive_upload(&mut self, target: UploadTarget, upload: Ptr<Upload>) {
        let target = target.for_contents(&upload.name, &upload.bytes);
        let error = match upload.error {
            Some(UploadError::Several) => OpenError::Several,
            Some(UploadError::Folder) => OpenError::Folder,
            Some(UploadError::Unreadable) => OpenError::Unreadable,
            Some(UploadError::TooLarge) if !target.takes_snapshot() => {
                OpenError::TooLarge { limit_mib: target.limit_mib() }
            }
            None if target.needs_warning(&upload.bytes) => {
                return self.prompt(Some(Prompt::ContainsKeys { target, upload }));
            }
            _ => return self.accept_upload(&target, &upload),
        };
        self.cannot_open(&upload.name, error);
    }

    fn accept_upload(&mut self, target: &UploadTarget, upload: &Upload) {
        if let Err(error) = self.deliver_upload(target, upload) {
            self.cannot_open(&upload.name, error);
        }
    }

    fn deliver_upload(&mut self, target: &UploadTarget, upload: &Upload) -> Result<(), OpenError> {
        let (bytes, text) = (|| upload.bytes.clone(), || rules::uploaded_text(&upload.bytes));
        let decoder = |action| ViewAction::Bytes(BytesAction::Decoder(action));
        match target {
            UploadTarget::Editor => {
                self.prompt(Some(Prompt::Import { name: upload.name.clone(), text: text()?.into() }))
            }
            UploadTarget::Snapshot => self.effects.push(Effect::OpenSnapshot(upload.file.clone(), false)),
            UploadTarget::OtherSnapshot => self.effects.push(Effect::OpenSnapshot(upload.file.clone(), true)),
            UploadTarget::SnapshotConfig => self.request_of_snapshot(snapshot::Request::Configure(text()?)),
            UploadTarget::DecoderValue => {
                self.change_view(decoder(DecoderAction::Data(upload.bytes[..].into())))
            }
            UploadTarget::DecoderConfig => self.change_view(decoder(DecoderAction::Config(text()?))),
            UploadTarget::Cluster => self.post(Request::ImportCluster { bytes: bytes() }),
            UploadTarget::Exercise => self.open_assignment(&text()?),
            UploadTarget::Progress => self.post(Request::ImportProgress { bytes: bytes() }),
            UploadTarget::TeachersCopy => {
                let jobs = documents(&text()?).into_iter().map(|exercise| Job::Parse { exercise }).collect();
                self.effects.push(Effect::Jobs(jobs, JobPurpose::AddCopy(text()?)));
            }
            UploadTarget::Drafts(add) => self.effects.extend(
                exercises(&text()?).into_iter().map(|(_, text)| Effect::AddDraft(add.clone(), text.into())),
            ),
        }
        Ok(())
    }
}
