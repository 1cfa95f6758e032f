//! Connects the page to the worker of the open database file.

use protocol::snapshot::Reply;
use yew::prelude::*;

use crate::actions::snapshot::dispatch;
use crate::host::snapshot::Message;
use crate::host::{self, snapshot};
use crate::query::{self, Origin};
use crate::state::components::notice::Topic;
use crate::state::components::snapshot::{SnapshotAction, Status, Work};
use crate::state::session::SessionAction;
use crate::state::view::View;
use crate::ui::Ui;

fn receive(ui: &Ui, message: Message) {
    let work = |work| SnapshotAction::Work(Some(work));
    let action = match message {
        Message::Opening { name } => SnapshotAction::Opening(name),
        Message::OpeningOther { name } => work(Work::ReadingOther(name, 0)),
        Message::OtherFailed { error } => SnapshotAction::OtherFailed(error),
        Message::Copied => SnapshotAction::Work(None),
        Message::Progress { percent } => SnapshotAction::Progress(percent),
        Message::Failed { error } => SnapshotAction::Failed(error),
        Message::Reply { bytes } => match protocol::decode(&bytes) {
            Ok(Reply::Opened(info)) => SnapshotAction::Opened(info),
            Ok(Reply::OpenedOther(info)) => SnapshotAction::OpenedOther(info),
            Ok(Reply::NotCopied(refusal)) => work(Work::NotCopied(refusal)),
            Ok(Reply::ExportObjects(Err(refusal))) => work(Work::NotExported(refusal)),
            Ok(Reply::ExportObjects(Ok((name, yaml, report)))) => {
                if report.written > 0 {
                    host::download(&name, yaml.as_bytes());
                }
                work(Work::Exported(name, report.into()))
            }
            Ok(Reply::Configure(result)) => SnapshotAction::ConfigError(result.err()),
            Ok(Reply::Query { id, result }) => {
                query::deliver(Origin::File, id, result);
                // The next query may be waiting for this one.
                return query::flush();
            }
            Ok(Reply::Export(Ok((name, yaml)))) => return host::download(&name, yaml.as_bytes()),
            Ok(Reply::Export(Err(text))) => {
                return ui.session.dispatch(SessionAction::Notify(Topic::ExportFailed, text));
            }
            Err(error) => SnapshotAction::Failed(error),
        },
    };
    dispatch(ui, action);
}

/// Receives the worker's messages, and terminates it when the file is closed.
#[hook]
pub fn use_file(ui: &Ui, view: &View) {
    let receiver = ui.clone();
    use_effect_with((), move |()| snapshot::listen(move |message| receive(&receiver, message)));
    use_effect_with(view.cluster.snapshot.status == Status::Closed, |closed| {
        if *closed {
            snapshot::close();
        }
    });
}
