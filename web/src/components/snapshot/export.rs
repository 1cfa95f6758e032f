//! The controls that export several objects.

use i18n::msg;
use protocol::snapshot::Chosen;
use yew::prelude::*;

use crate::state::view::snapshot::{Snapshot, SnapshotAction};
use crate::ui::Ui;

/// Renders a button that exports `objects`, of which there are `count`.
pub fn button(ui: &Ui, state: &Snapshot, label: String, count: u64, objects: Chosen) -> Html {
    let (ui, as_stored) = (ui.clone(), state.exports_as_stored);
    let is_disabled = count == 0 || state.is_busy();
    // A disabled button would lose the focus while it works.
    let onclick = move |_| {
        if !is_disabled {
            ui.dispatch(protocol::snapshot::Request::ExportObjects { objects: objects.clone(), as_stored });
        }
    };
    html! {
        <button
            class="button small"
            data-do="export-objects"
            aria-disabled={is_disabled.to_string()}
            {onclick}
        >
            { label }
        </button>
    }
}

/// Renders the option to keep every field.
pub fn option(ui: &Ui, state: &Snapshot) -> Html {
    let (t, checked) = (ui.t, state.exports_as_stored);
    let onchange = ui.on(SnapshotAction::ExportAsStored(!checked));
    html! {
        <label class="row">
            <input type="checkbox" data-do="as-stored" {checked} {onchange} />
            { t.s(msg::SNAPSHOT_AS_STORED) }
        </label>
    }
}
