//! The built-in sample files.

use i18n::{Msg, msg};
use protocol::samples::SAMPLES;

use crate::state::view::ViewAction;
use crate::ui::Ui;

/// The locale key of each sample's description, in the order of [`SAMPLES`].
const DESCRIPTIONS: [Msg; SAMPLES.len()] = [
    msg::MANIFEST_DNSUTILS,
    msg::MANIFEST_WEB,
    msg::MANIFEST_SECRET,
    msg::MANIFEST_COLOR,
    msg::SCRIPT_PIYO,
    msg::SCRIPT_HISTORY,
    msg::SCRIPT_TXN,
];

/// Returns each sample's file name and the locale key of its description.
pub fn samples() -> impl Iterator<Item = (&'static str, Msg)> {
    SAMPLES.iter().zip(DESCRIPTIONS).map(|((name, _), description)| (*name, description))
}

/// Returns the original text of the sample at `path`.
pub fn sample(path: &str) -> Option<&'static str> {
    let name = path.strip_prefix("~/")?;
    SAMPLES.iter().find(|(sample, _)| *sample == name).map(|(_, text)| *text)
}

/// Opens a file of the home directory, or the sample of that name if there is none.
pub fn open(ui: &Ui, name: &str) {
    ui.view.dispatch(ViewAction::Opening(Some(format!("~/{name}"))));
}
