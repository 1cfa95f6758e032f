//! What expressions can read of the Raft logs.

use cel::Value;
use explain::views::raft::hold_rules;
use predict::network::Network;
use protocol::query::Member;
use session::Session;

fn names<'a>(members: impl Iterator<Item = &'a Member>) -> Value {
    Value::list(members.map(|member| member.name.as_str().into()))
}

/// Returns the variable `raft`.
pub fn raft(session: &Session) -> Value {
    let (cluster, holds) = (session.probe().cluster(None), hold_rules(session.world()));
    let network = Network { cluster: &cluster, holds: &holds };
    // A leader knows which entries are committed only once it has committed one of its own term.
    let is_established =
        |m: &Member| m.log.iter().any(|entry| entry.term == m.term && entry.index <= m.commit);
    let leader = cluster.members.iter().find(|m| network.keeps_leadership(m) && is_established(m));
    let is_in_sync = |m: &&Member| {
        network.is_running(m)
            && leader.is_some_and(|leader| (m.term, m.commit) == (leader.term, leader.commit))
    };
    Value::map([
        ("leader", leader.map_or("", |leader| &leader.name).into()),
        ("url", leader.map_or("", |leader| &leader.client_url).into()),
        ("term", Value::Int(leader.map_or(0, |leader| leader.term as i64))),
        ("voters", names(cluster.voters())),
        ("in_sync", names(cluster.voters().filter(is_in_sync))),
        ("isolated", names(cluster.members.iter().filter(|m| network.is_isolated(m)))),
        ("quorum", Value::Int(cluster.quorum() as i64)),
    ])
}

/// Returns the running members whose latest entries include one for `key` that they do not know to be committed.
pub fn pending(session: &Session, key: &str) -> Value {
    names(session.probe().cluster(None).members.iter().filter(|m| m.has_pending(key)))
}
