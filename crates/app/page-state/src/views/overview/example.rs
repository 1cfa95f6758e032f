//! When the start screen offers an example, and what it shows afterwards. The moves are in `static/scenarios`.

use protocol::scenario::Example;
use trace::Phase;

use crate::session::Session;

/// Returns the phase of the last command that shows an example's point.
pub fn phase(example: Example) -> Phase {
    match example {
        Example::Deployment => Phase::Request,
        Example::EncryptedSecret => Phase::Encrypt,
        Example::Conflict => Phase::Read,
        Example::Finalizer => Phase::Admission,
        Example::LeaderCrash | Example::Outage => Phase::Replicate,
    }
}

/// Reports whether the cluster has the processes that an example needs. It is assumed to until they are known.
pub fn is_available(example: Example, session: &Session) -> bool {
    match example {
        Example::LeaderCrash => session.cluster.members.is_empty() || session.cluster.voters().count() >= 3,
        _ => session.has_api_server(),
    }
}
