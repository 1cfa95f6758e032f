//! Sends requests to the worker of the opened database file, and applies its messages.

use std::rc::Rc;

use protocol::snapshot::{Refusal, Reply, Request};
use protocol::worker::SnapshotMessage;

use super::{Before, Effect, Page};
use crate::query::QueryOrigin;
use crate::view::snapshot::{Form, Snapshot, SnapshotAction, Work};
use crate::view::{View, ViewAction};

impl Page {
    /// Sends a request to the worker of the open file. One about many objects takes a while.
    pub(super) fn request_of_snapshot(&mut self, request: Request) {
        match &request {
            Request::ExportObjects { .. } | Request::Copy { .. } => {
                self.change_view(ViewAction::Snapshot(SnapshotAction::Work(Some(Work::Busy))))
            }
            // The form has the text until the worker accepts it.
            Request::Configure(text) if !text.is_empty() => {
                let form = Form::Decrypt(text.as_str().into(), None);
                self.change_view(ViewAction::Snapshot(SnapshotAction::Form(Some(form))))
            }
            _ => {}
        }
        self.effects.push(Effect::Snapshot(Some(request)));
    }

    pub(super) fn receive_from_snapshot(&mut self, message: SnapshotMessage) {
        let work = |work| SnapshotAction::Work(Some(work));
        let action = match message {
            SnapshotMessage::Opening { name } => {
                self.snapshot_highlight = Rc::default();
                SnapshotAction::Opening(name)
            }
            SnapshotMessage::OpeningOther { name } => work(Work::ReadingOther(name, 0)),
            SnapshotMessage::OtherFailed { error } => SnapshotAction::OtherFailed(error),
            SnapshotMessage::Copied => SnapshotAction::Close,
            SnapshotMessage::Damaged { error } => SnapshotAction::Damaged(error),
            SnapshotMessage::Progress { percent } => SnapshotAction::Progress(percent),
            SnapshotMessage::Failed { error } => SnapshotAction::Failed(error),
            SnapshotMessage::Reply { bytes } => match protocol::decode(&bytes) {
                Ok(Reply::Opened(info)) => {
                    self.request_of_snapshot(Request::Verify);
                    SnapshotAction::Opened(info)
                }
                Ok(Reply::Damaged(error)) => SnapshotAction::Damaged(error),
                Ok(Reply::Verify(None)) => return self.request_of_snapshot(Request::Verify),
                Ok(Reply::Verify(Some(verification))) => SnapshotAction::Verified(verification),
                Ok(Reply::OpenedOther(info)) => SnapshotAction::OpenedOther(info),
                Ok(Reply::NotCopied(refusal)) => work(Work::NotCopied(refusal)),
                Ok(Reply::ExportObjects(Err(refusal))) => work(Work::NotExported(refusal)),
                Ok(Reply::ExportObjects(Ok((name, yaml, report)))) => {
                    if report.written > 0 {
                        self.effects.push(Effect::Download(name.clone(), yaml.into()));
                    }
                    work(Work::Exported(name, report.into()))
                }
                Ok(Reply::Configure(result)) => {
                    if result.is_ok() {
                        self.request_of_snapshot(Request::Verify);
                    }
                    SnapshotAction::Configured(result)
                }
                Ok(Reply::Query { id, result }) => {
                    return self.effects.push(Effect::Deliver(QueryOrigin::File, id, result));
                }
                Ok(Reply::Export(Ok((name, yaml)))) => {
                    return self.effects.push(Effect::Download(name, yaml.into()));
                }
                Ok(Reply::Export(Err(text))) => work(Work::NotExported(Refusal::Failed(text))),
                Err(error) => SnapshotAction::Failed(error),
            },
        };
        self.change_view(ViewAction::Snapshot(action));
    }

    /// Terminates the worker of a file that has been closed, or has failed.
    pub(super) fn close_snapshot(&mut self, before: &Before) {
        let has_worker = |view: &View| view.cluster.snapshot.as_ref().is_some_and(Snapshot::is_usable);
        if has_worker(&before.view) && !has_worker(&self.view) {
            self.effects.push(Effect::Snapshot(None));
        }
    }
}
