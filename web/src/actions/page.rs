//! Actions on the page itself.

use protocol::ViewKind;

use super::step;
use crate::host::{self, messages::Request};
use crate::state::stepper::{Position, StepperAction};
use crate::state::view::ViewAction;
use crate::ui::Ui;

/// Reloads the page.
pub fn reload() {
    host::reload();
}

/// Shows the start screen, by following no request in Overview. The cluster is not changed.
pub fn show_start(ui: &Ui) {
    step::unfollow(ui);
    ui.stepper(StepperAction::Go(None, Position::Latest));
    ui.view.dispatch(ViewAction::Open(ViewKind::Overview));
}

/// Restarts a failed download of the engine.
pub fn retry_download() {
    host::post(Request::RetryDownload);
}

/// Copies the HTML that embeds a view in another page.
pub fn copy_embed_code(view: ViewKind) {
    let url = format!("{}?embed={}", host::place(), view.id());
    host::then(host::copy(&format!("<iframe src=\"{url}\" width=\"900\" height=\"600\"></iframe>")), |_| {});
}
