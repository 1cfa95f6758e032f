//! The name and the style of a field's origin.

use i18n::{Msg, msg};
use protocol::query::Origin;

/// Returns the CSS class of an origin's tint and texture.
pub fn origin_class(origin: Origin) -> &'static str {
    match origin {
        Origin::User => "origin-you",
        Origin::Defaults => "origin-defaults",
        Origin::Annotation => "origin-annotation",
        Origin::ManagedFields => "origin-managed",
        Origin::Admission => "origin-admission",
        Origin::System => "origin-system",
        Origin::Status => "origin-status",
        Origin::Envelope => "origin-envelope",
        Origin::Unknown => "origin-unknown",
    }
}

/// Returns the locale key of an origin's name.
pub fn origin_key(origin: Origin) -> Msg {
    match origin {
        Origin::User => msg::ORIGIN_YOU,
        Origin::Defaults => msg::ORIGIN_DEFAULTS,
        Origin::Annotation => msg::ORIGIN_ANNOTATION,
        Origin::ManagedFields => msg::ORIGIN_MANAGED,
        Origin::Admission => msg::ORIGIN_ADMISSION,
        Origin::System => msg::ORIGIN_SYSTEM,
        Origin::Status => msg::ORIGIN_STATUS,
        Origin::Envelope => msg::ORIGIN_ENVELOPE,
        Origin::Unknown => msg::ORIGIN_UNKNOWN,
    }
}
