//! Opens a database file, and exports its values.

use protocol::snapshot::Request;

use super::decoder;
use crate::host;
use crate::state::snapshot::SnapshotAction;
use crate::state::view::ViewAction;
use crate::ui::Ui;

/// Lets the user choose a snapshot or a member's database file, and opens it.
pub fn choose() {
    host::snapshot::choose();
}

pub fn dispatch(ui: &Ui, action: SnapshotAction) {
    ui.view.dispatch(ViewAction::Snapshot(action));
}

/// Lets the user choose the EncryptionConfiguration for the open file.
pub fn choose_config(ui: &Ui) {
    let target = ui.clone();
    decoder::read_chosen(ui, move |bytes| {
        dispatch(&target, SnapshotAction::Config(String::from_utf8_lossy(&bytes).into()));
    });
}

/// Downloads the value that a key of the open file had at a revision, as YAML.
pub fn export(key: &[u8], revision: i64) {
    host::snapshot::request(&Request::Export { key: key.to_vec(), revision });
}
