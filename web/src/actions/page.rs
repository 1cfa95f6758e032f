//! Actions on the page itself.

use i18n::Lang;
use protocol::ViewKind;

use super::step;
use crate::host::{self, messages::Request};
use crate::state::components::notice::Topic;
use crate::state::frame::FrameAction;
use crate::state::session::SessionAction;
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

/// Downloads the view that is on screen as a picture.
pub fn save_picture(ui: &Ui, view: ViewKind) {
    let ui = ui.clone();
    ui.frame(FrameAction::Picture(true));
    host::then(host::save_picture(&format!("etcdscope-{}.png", view.id())), move |failure| {
        ui.frame(FrameAction::Picture(false));
        if let Some(reason) = failure.as_string() {
            ui.session.dispatch(SessionAction::Notify(Topic::PictureFailed, reason));
        }
    });
}

/// Returns the HTML that embeds a view of a new cluster in another page.
pub fn view_embed_code(view: ViewKind) -> String {
    embed_code(&format!("embed={}", view.id()))
}

/// Returns the HTML that embeds an answer's scenario. It only names the answer, and so has none of the user's inputs.
pub fn scenario_embed_code(answer: &str, lang: Lang) -> String {
    embed_code(&format!("embed&answer={answer}&lang={}&wait", lang.tag()))
}

/// Returns the link that presents an exercise, which [`host::pack`] has compressed.
pub fn presentation_link(packed: &str) -> String {
    format!("{}#present&pack={packed}", host::place())
}

/// Returns the HTML that embeds that presentation.
pub fn presentation_embed_code(packed: &str, lang: Lang) -> String {
    embed_code(&format!("embed&present&lang={}&wait#pack={packed}", lang.tag()))
}

fn embed_code(query: &str) -> String {
    format!(
        "<iframe src=\"{}?{query}\" width=\"900\" height=\"600\" title=\"etcdscope\"></iframe>",
        host::place()
    )
}
