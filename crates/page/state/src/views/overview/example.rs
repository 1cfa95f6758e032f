//! When the start screen offers an example, and what it calls it. The moves are in `static/scenarios`.

use i18n::{Msg, msg};
use protocol::scenario::Example;

use crate::session::Session;

/// Returns the label and the description of an example.
pub fn texts(example: Example) -> (Msg, Msg) {
    match example {
        Example::Deployment => (msg::EXAMPLE_DEPLOYMENT, msg::EXAMPLE_DEPLOYMENT_TEXT),
        Example::EncryptedSecret => (msg::EXAMPLE_SECRET, msg::EXAMPLE_SECRET_TEXT),
        Example::Conflict => (msg::EXAMPLE_CONFLICT, msg::EXAMPLE_CONFLICT_TEXT),
        Example::Finalizer => (msg::EXAMPLE_FINALIZER, msg::EXAMPLE_FINALIZER_TEXT),
        Example::LeaderCrash => (msg::EXAMPLE_CRASH, msg::EXAMPLE_CRASH_TEXT),
        Example::Outage => (msg::EXAMPLE_OUTAGE, msg::EXAMPLE_OUTAGE_TEXT),
    }
}

/// Reports whether the cluster has the processes that an example needs. It is assumed to until they are known.
pub fn is_available(example: Example, session: &Session) -> bool {
    match example {
        Example::LeaderCrash => session.cluster.members.is_empty() || session.cluster.voters().count() >= 3,
        _ => session.has_api_server(),
    }
}
