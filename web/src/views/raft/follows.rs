//! What follows from each choice in Consensus, said before it is made: for the members' majority, for a link, for a process.

use protocol::query::{Cluster, Link, Member, RaftRole};

use crate::i18n::T;
use crate::news::newest_leader;

/// Members that can vote, and those of them that run; of one that is paused nobody hears.
fn votes(c: &Cluster) -> (usize, usize) {
    let still = |m: &Member| c.processes.iter().any(|p| p.name == m.name && (p.paused || !p.alive));
    let all = c.members.iter().filter(|m| m.role != RaftRole::Learner);
    let up = all.clone().filter(|m| m.role != RaftRole::Stopped && !still(m)).count();
    (all.count(), up)
}

fn leads(c: &Cluster, name: &str) -> bool {
    newest_leader(c).is_some_and(|m| m.name == name)
}

/// What pausing or crashing a member does, or what brings it back.
pub fn member(t: T, c: &Cluster, m: &Member, paused: bool) -> String {
    if m.role == RaftRole::Stopped {
        return t.s("follows.restart").into();
    }
    if paused {
        return t.s("follows.resume").into();
    }
    let (all, up) = votes(c);
    let left = up.saturating_sub(usize::from(m.role != RaftRole::Learner));
    let key = match left > all / 2 {
        false => "follows.quorum",
        true if leads(c, &m.name) => "follows.leader",
        true => "follows.follower",
    };
    t.f(key, &[("left", left.to_string()), ("all", all.to_string())])
}

/// How leadership gets to a follower, or why it cannot; with it, whether it can.
pub fn lead(t: T, c: &Cluster, m: &Member) -> Option<(String, bool)> {
    let name = ("name", m.name.clone());
    (m.role == RaftRole::Follower).then(|| match newest_leader(c) {
        Some(leader) => (t.f("follows.lead", &[("leader", leader.name.clone()), name]), true),
        None => (t.s("follows.nobody").into(), false),
    })
}

/// What a link that is cut, or on which messages of a type are held, keeps from whom.
pub fn link(t: T, c: &Cluster, l: &Link, held: Option<&str>) -> String {
    let ends = [("from", l.from.clone()), ("to", l.to.clone())];
    let stopped = |m: &&Member| m.role == RaftRole::Stopped && [&l.from, &l.to].contains(&&m.name);
    if let Some(m) = c.members.iter().find(stopped) {
        return t.f("follows.stopped", &[("name", m.name.clone())]);
    }
    let key = match held.filter(|_| !l.cut) {
        Some("") => "follows.hold.all",
        Some("MsgApp") => "follows.hold.append",
        Some("MsgHeartbeat") => "follows.hold.heartbeat",
        Some("MsgAppResp") => "follows.hold.has",
        Some("MsgHeartbeatResp") => "follows.hold.alive",
        Some("MsgPreVote" | "MsgVote") => "follows.hold.asks",
        Some(_) => "follows.hold.votes",
        None if leads(c, &l.from) => "follows.cut.down",
        None if leads(c, &l.to) => "follows.cut.up",
        None => "follows.cut.idle",
    };
    t.f(key, &ends)
}

/// What nobody does while a process outside etcd is down.
pub fn process(t: T, name: &str) -> &'static str {
    match name.split('@').next().unwrap_or(name) {
        "kube-apiserver" => t.s("follows.apiserver"),
        "kube-controller-manager" => t.s("follows.controllers"),
        "kube-scheduler" => t.s("follows.scheduler"),
        "kubelet" => t.s("follows.kubelet"),
        _ => "",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::Lang;

    #[test]
    fn a_majority_is_counted_before_a_member_is_taken_away() {
        use RaftRole::{Follower, Leader, Stopped};
        let member = |(name, role)| Member { name: String::from(name), role, ..Member::default() };
        let cluster = |roles: [RaftRole; 3]| Cluster {
            members: ["m1", "m2", "m3"].into_iter().zip(roles).map(member).collect(),
            ..Cluster::default()
        };
        let says = |c: &Cluster, i: usize| super::member(T(Lang::En), c, &c.members[i], false);
        let whole = cluster([Leader, Follower, Follower]);
        assert!(says(&whole, 0).contains("elect another leader"));
        assert!(says(&whole, 1).contains("2 of 3 are enough"));
        assert!(says(&cluster([Leader, Follower, Stopped]), 1).contains("1 of 3 is no majority"));
    }
}
