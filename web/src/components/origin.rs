//! The name of a field's origin.

use i18n::{Msg, msg};
use protocol::query::Origin;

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
