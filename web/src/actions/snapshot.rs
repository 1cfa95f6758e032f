//! Actions on the open database file.

use protocol::snapshot::{Chosen, Request};

use crate::host;
use crate::state::components::snapshot::{SnapshotAction, Work};
use crate::state::view::ViewAction;
use crate::ui::Ui;

/// Changes the database file's state.
pub fn dispatch(ui: &Ui, action: SnapshotAction) {
    ui.view.dispatch(ViewAction::Snapshot(action));
}

/// Downloads the value that a key of the open file had at a revision, as YAML.
pub fn export(key: &[u8], revision: i64) {
    host::snapshot::request(&Request::Export { key: key.to_vec(), revision });
}

/// Downloads objects of the open file as one YAML file.
pub fn export_objects(ui: &Ui, objects: Chosen, as_stored: bool) {
    start(ui, &Request::ExportObjects { objects, as_stored });
}

/// Starts a guest cluster on a copy of the open file at a revision, or of one of its namespaces.
pub fn open_with_kubectl(ui: &Ui, revision: Option<i64>, namespace: Option<String>) {
    start(ui, &Request::Copy { revision, namespace });
}

fn start(ui: &Ui, request: &Request) {
    dispatch(ui, SnapshotAction::Work(Some(Work::Busy)));
    host::snapshot::request(request);
}
