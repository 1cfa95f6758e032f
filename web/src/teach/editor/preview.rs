//! The bar of the draft's preview.

use i18n::msg;
use protocol::worker::Request;
use yew::prelude::*;

use crate::state::teach::TeachTab;
use crate::state::teach::editor::Editor;
use crate::state::view::ViewAction;
use crate::ui::Ui;

/// Renders the bar that leads back from a view of the preview.
pub fn bar(ui: &Ui, editor: &Editor) -> Html {
    let (t, is_recording) = (ui.t, editor.recorded_part().is_some());
    html! {
        <div class="notice left" data-cell="preview">
            <span>
                { t.s(if is_recording { msg::EXERCISE_PREVIEW_RECORDING } else { msg::EXERCISE_PREVIEW }) }
            </span>
            <span class="spacer" />
            <button
                class="button small"
                data-do="back-to-editor"
                onclick={ui.on(ViewAction::Teach(Some(TeachTab::Editor)))}
            >
                { t.s(msg::EXERCISE_BACK) }
            </button>
            <button class="button small" data-do="own" onclick={ui.on(Request::LeaveGuest)}>
                { t.s(msg::CLUSTER_OWN) }
            </button>
        </div>
    }
}
