//! Connects the page to the worker of the open database file.

use protocol::snapshot::{Reply, Request};
use protocol::{Query, SubscriptionId};
use yew::prelude::*;

use crate::actions::snapshot::dispatch;
use crate::host::snapshot::Message;
use crate::host::{self, snapshot};
use crate::state::session::{Notice, Session, SessionAction};
use crate::state::snapshot::{SnapshotAction, Status};
use crate::state::view::View;
use crate::ui::Ui;

fn receive(ui: &Ui, message: Message) {
    let action = match message {
        Message::Opening { name } => SnapshotAction::Opening(name),
        Message::Progress { percent } => SnapshotAction::Progress(percent),
        Message::Failed { error } => SnapshotAction::Failed(error),
        Message::Reply { bytes } => match protocol::decode(&bytes) {
            Ok(Reply::Opened(info)) => SnapshotAction::Opened(info),
            Ok(Reply::Configure(result)) => SnapshotAction::ConfigError(result.err()),
            Ok(Reply::Query { id, result }) => {
                return ui.session.dispatch(SessionAction::FileResult(id, result));
            }
            Ok(Reply::Export(Ok((name, yaml)))) => return host::download(&name, yaml.as_bytes()),
            Ok(Reply::Export(Err(text))) => {
                return ui
                    .session
                    .dispatch(SessionAction::Notice(Notice { key: "snapshot.export.failed", text }));
            }
            Err(error) => SnapshotAction::Failed(error),
        },
    };
    dispatch(ui, action);
}

/// Receives the worker's messages, terminates it when the file is closed, and sends it the `queries` about the file.
#[hook]
pub fn use_file(ui: &Ui, session: &Session, view: &View, queries: Vec<(SubscriptionId, Query)>) {
    let receiver = ui.clone();
    use_effect_with((), move |()| snapshot::listen(move |message| receive(&receiver, message)));
    use_effect_with(view.snapshot.status == Status::Closed, |closed| {
        if *closed {
            snapshot::close();
        }
    });
    let config = view.snapshot.file().map(|_| view.snapshot.config.clone());
    use_effect_with(config.clone(), |config| {
        if let Some(text) = config {
            snapshot::request(&Request::Configure(text.to_string()));
        }
    });
    // The file never changes, so a query is evaluated again only with other keys, or when a new cluster has cleared its result.
    let (previous, dispatcher) = (use_mut_ref(|| (None, Vec::new())), ui.session.clone());
    use_effect_with(((session.began, config), queries), move |(context, queries)| {
        let (before, sent) = previous.replace((Some(context.clone()), queries.clone()));
        dispatcher.dispatch(SessionAction::FromFile(queries.iter().map(|(id, _)| *id).collect()));
        for (id, query) in
            queries.iter().filter(|query| before.as_ref() != Some(context) || !sent.contains(query))
        {
            snapshot::request(&Request::Query { id: *id, query: query.clone() });
        }
    });
}
