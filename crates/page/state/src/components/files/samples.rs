//! The built-in sample files.

use i18n::{Msg, msg};
use protocol::samples::SAMPLES;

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
pub fn all() -> impl Iterator<Item = (&'static str, Msg)> {
    SAMPLES.iter().zip(DESCRIPTIONS).map(|((name, _), description)| (*name, description))
}

/// Returns the original text of the sample at `path`.
pub fn text(path: &str) -> Option<&'static str> {
    let name = path.strip_prefix("~/")?;
    SAMPLES.iter().find(|(sample, _)| *sample == name).map(|(_, text)| *text)
}
