//! Opens Changes, and moves from write to write in it.

use protocol::{TraceId, ViewKind};
use yew::{Callback, MouseEvent};

use crate::state::frame::FrameAction;
use crate::state::view::ViewAction;
use crate::state::views::changes::ChangesAction;
use crate::ui::Ui;

/// Selects a write, if there is one.
pub fn select(ui: &Ui, id: Option<u64>) {
    id.into_iter().for_each(|id| ui.view.dispatch(ViewAction::Changes(ChangesAction::Select(id))));
}

/// Returns a click handler that changes the selection.
pub fn on_click(ui: &Ui, action: ChangesAction) -> Callback<MouseEvent> {
    let view = ui.view.clone();
    Callback::from(move |_| view.dispatch(ViewAction::Changes(action)))
}

/// Returns an event handler for a link from another view.
pub fn open<E>(ui: &Ui, action: ChangesAction) -> Callback<E> {
    let view = ui.view.clone();
    Callback::from(move |_| {
        // The link is about to disappear.
        crate::dom::focus_primary();
        view.dispatch(ViewAction::Changes(action));
        view.dispatch(ViewAction::Open(ViewKind::Changes));
        // On a phone, the drawer would leave the table two rows.
        view.dispatch(ViewAction::Frame(FrameAction::Drawer(false)));
    })
}

/// Shows a write's request in Overview, from its first phase.
pub fn step_through(ui: &Ui, trace: TraceId) {
    // In a lesson, the transport has yet to appear.
    crate::host::timeout(0, crate::dom::focus_primary).forget();
    super::step::follow(ui, trace);
    ui.frame(FrameAction::ShowTransport);
    ui.view.dispatch(ViewAction::Show(ViewKind::Overview));
}
