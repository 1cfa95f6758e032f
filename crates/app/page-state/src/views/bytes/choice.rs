//! Which request Bytes shows until the user chooses one. `writes` are the recent ones, newest first.

use protocol::TraceId;
use protocol::query::Request;

use super::RequestSelection;

/// Returns the user's latest write.
pub fn newest_own(writes: &[Request]) -> Option<TraceId> {
    writes.iter().find(|write| write.client.is_user()).map(|write| write.trace)
}

/// Returns what replaces a request without bytes: the user's latest write, or else a component's.
pub fn fallback(writes: &[Request], shown: TraceId) -> Option<RequestSelection> {
    let trace = newest_own(writes).or(writes.first().map(|write| write.trace))?;
    (trace != shown).then_some(RequestSelection { trace: Some(trace), span: None })
}

/// Reports whether `shown` is a component's request, and the user has written since.
pub fn gives_way(shown: &Request, writes: &[Request]) -> bool {
    shown.trace > 0 && !shown.client.is_user() && newest_own(writes) > Some(shown.trace)
}

#[cfg(test)]
mod tests {
    use super::*;
    use trace::Client;

    #[test]
    fn the_users_write_comes_before_a_components() {
        let kubelet = || Client::Component("kubelet".into());
        let writes = [(9, kubelet()), (8, Client::Etcdctl), (7, kubelet()), (6, Client::Kubectl)]
            .map(|(trace, client)| Request { trace, client, ..Request::default() });
        let chosen = |writes, shown| fallback(writes, shown).and_then(|selection| selection.trace);
        assert_eq!(
            [chosen(&writes, 0), chosen(&writes[..1], 0), chosen(&writes, 8)],
            [Some(8), Some(9), None]
        );
        assert_eq!(writes.each_ref().map(|shown| gives_way(shown, &writes)), [false, false, true, false]);
    }
}
