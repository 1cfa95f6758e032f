//! Actions on the page itself.

use crate::host::{self, messages::Request};
use crate::state::view::ViewKind;

/// Reloads the page.
pub fn reload() {
    host::reload();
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
