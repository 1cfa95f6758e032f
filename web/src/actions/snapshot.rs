//! Actions on the open database file.

use protocol::snapshot::Request;

use crate::host;
use crate::state::components::snapshot::SnapshotAction;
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
