//! Determines from reachability whether the cluster can commit, now or after a fault.

use protocol::Fault;
use protocol::query::raft::HoldRule;
use protocol::query::{Cluster, DataSource, Link, Member, RaftRole, Staleness, Startup, StoreCopy};

/// What the cluster does if nothing else changes.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "each variant documents its fields")]
pub enum Outlook {
    /// `leader` exchanges messages with a quorum. `reached` includes the leader.
    Commits { leader: String, reached: usize },
    /// `leader` keeps its quorum, but cannot replicate because its entries or their acknowledgements are held.
    Held { leader: String },
    /// No leader has a quorum, but a member can win an election.
    Election,
    /// A quorum needs members that are still starting.
    Starting,
    /// No member can reach a quorum.
    NoQuorum,
    /// The members form separate clusters, so there is no one outlook.
    Split,
}

/// What becomes of a leadership transfer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Transfer {
    /// The member takes over.
    Succeeds,
    /// It needs messages that are held, delayed or lost, and is aborted after an election timeout.
    Uncertain,
    /// The member starts an election, which deposes the leader, and cannot win it.
    LacksVotes,
}

/// The members and the state of the network between them.
#[derive(Clone, Copy)]
pub struct Network<'a> {
    /// The members, their processes and the links.
    pub cluster: &'a Cluster,
    /// The Raft messages that are held.
    pub holds: &'a [HoldRule],
}

impl<'a> Network<'a> {
    /// Counts the voters, running or not.
    pub fn voters(self) -> usize {
        self.cluster.voters().count()
    }

    /// Returns the smallest majority of the voters.
    pub fn quorum(self) -> usize {
        self.cluster.quorum()
    }

    /// Reports whether the member is neither stopped nor paused.
    pub fn is_running(self, m: &Member) -> bool {
        m.role != RaftRole::Stopped && !self.cluster.is_paused(m)
    }

    /// Counts the voters that are running.
    pub fn running_voters(self) -> usize {
        self.cluster.voters().filter(|m| self.is_running(m)).count()
    }

    /// Reports whether the link is cut in this direction.
    pub fn is_cut(self, from: &Member, to: &Member) -> bool {
        self.cluster.links.iter().any(|link| link.cut && link.from == from.name && link.to == to.name)
    }

    /// Reports whether every link of the member is cut in both directions.
    pub fn is_isolated(self, m: &'a Member) -> bool {
        self.others(m).count() > 0 && self.others(m).all(|peer| self.is_cut(m, peer) && self.is_cut(peer, m))
    }

    /// Returns every member except `m`.
    pub fn others(self, m: &'a Member) -> impl Iterator<Item = &'a Member> {
        self.cluster.members.iter().filter(move |peer| peer.name != m.name)
    }

    fn is_held(self, from: &Member, to: &Member, kind: &str) -> bool {
        let matches = |rule: &HoldRule| rule.kind.is_empty() || rule.kind == kind;
        self.holds.iter().any(|rule| rule.from == from.name && rule.to == to.name && matches(rule))
    }

    /// Reports whether a request of this type gets to `to`, and its response gets back.
    fn round_trip(self, from: &Member, to: &Member, request: &str) -> bool {
        let passes =
            |from, to, kind| self.is_running(from) && !self.is_cut(from, to) && !self.is_held(from, to, kind);
        let separates =
            |(_, names): &(u64, Vec<String>)| names.contains(&from.name) != names.contains(&to.name);
        let are_peers = match self.cluster.separate_clusters() {
            [] => from.is_member() && to.is_member(),
            clusters => !clusters.iter().any(separates),
        };
        are_peers && passes(from, to, request) && passes(to, from, &format!("{request}Resp"))
    }

    /// Reports whether two members can exchange heartbeats or entries. Raft does not relay through a third member.
    pub fn reaches(self, from: &Member, to: &Member) -> bool {
        self.round_trip(from, to, "MsgHeartbeat") || self.round_trip(from, to, "MsgApp")
    }

    /// Counts `m` and the voters that satisfy `supports`.
    fn support(self, m: &'a Member, supports: impl Fn(&Member) -> bool) -> usize {
        1 + self.others(m).filter(|peer| peer.is_voter() && supports(peer)).count()
    }

    /// Reports whether a member is a leader that will stay one: it reaches a quorum, and no member with a higher term.
    pub fn keeps_leadership(self, m: &'a Member) -> bool {
        m.role == RaftRole::Leader
            && m.is_voter()
            && self.is_running(m)
            && self.reaches_quorum(m)
            && !self.reaches_higher_term(m)
    }

    /// Reports whether a voter and the voters that it reaches are a quorum.
    pub fn reaches_quorum(self, m: &'a Member) -> bool {
        self.support(m, |peer| self.reaches(m, peer)) >= self.quorum()
    }

    /// Reports whether a member is about to learn of a higher term, which ends its leadership at once.
    pub fn reaches_higher_term(self, m: &'a Member) -> bool {
        self.others(m).any(|peer| peer.term > m.term && self.reaches(m, peer))
    }

    /// Reports whether a quorum would vote for the member. A member rejects a candidate whose log is behind its own.
    pub fn can_win(self, m: &'a Member) -> bool {
        let position = |m: &Member| (m.log.last().map(|entry| entry.term), m.last_index);
        let votes = |peer: &Member| {
            position(m) >= position(peer)
                && ["MsgPreVote", "MsgVote"].iter().all(|kind| self.round_trip(m, peer, kind))
        };
        m.is_voter() && self.is_running(m) && self.support(m, votes) >= self.quorum()
    }

    /// Predicts what the cluster does if nothing else changes.
    pub fn outlook(self) -> Outlook {
        let members = &self.cluster.members;
        match members.iter().find(|m| self.keeps_leadership(m)) {
            _ if self.is_split() => Outlook::Split,
            Some(m) => match self.support(m, |peer| self.round_trip(m, peer, "MsgApp")) {
                reached if reached >= self.quorum() => Outlook::Commits { leader: m.name.clone(), reached },
                _ => Outlook::Held { leader: m.name.clone() },
            },
            None if members.iter().any(|m| self.can_win(m)) => Outlook::Election,
            None if self.awaits_startup() => Outlook::Starting,
            None => Outlook::NoQuorum,
        }
    }

    fn is_split(self) -> bool {
        !self.cluster.separate_clusters().is_empty()
    }

    /// Reports whether the members that are starting would complete a quorum.
    fn awaits_startup(self) -> bool {
        let starting = self.cluster.members.iter().filter(|m| m.startup == Startup::Underway);
        let started: Vec<_> = starting.map(|m| Fault::Restart { process: m.name.clone() }).collect();
        !started.is_empty() && self.outlook_after(&started) != Outlook::NoQuorum
    }

    /// Returns the leader that will stay one and is in contact with `m`, which can be that leader.
    pub fn leader_of(self, m: &Member) -> Option<&'a Member> {
        let mut leaders = self.cluster.members.iter().filter(|leader| self.keeps_leadership(leader));
        leaders.find(|leader| leader.name == m.name || self.reaches(leader, m))
    }

    /// Predicts a leadership transfer to `m`, and names the leader that hands over. `None` if `m` has no leader.
    pub fn transfer_to(self, m: &'a Member) -> Option<(&'a Member, Transfer)> {
        let leader = self.leader_of(m).filter(|_| m.is_voter())?;
        let mut links = self.cluster.links.iter().filter(|link| link.from == m.name || link.to == m.name);
        // The member needs the leader's entries, and then the votes of the others. It skips the pre-vote.
        let transfer = if !self.round_trip(leader, m, "MsgApp") || links.any(is_degraded) {
            Transfer::Uncertain
        } else if self.support(m, |peer| self.round_trip(m, peer, "MsgVote")) < self.quorum() {
            Transfer::LacksVotes
        } else {
            Transfer::Succeeds
        };
        Some((leader, transfer))
    }

    /// Names the leader that shuts down gracefully now or because of `faults`, and predicts its handover. It picks its
    /// successor later, so the handover is certain only if a transfer to each running voter would succeed.
    pub fn handover_after(self, faults: &[Fault]) -> Option<(String, Transfer)> {
        let cluster = &self.after(faults);
        let network = Network { cluster, holds: self.holds };
        let leader = cluster.members.iter().find(|m| m.is_shutting_down() && network.keeps_leadership(m))?;
        let mut candidates = network.others(leader).filter(|m| m.is_voter() && m.role != RaftRole::Stopped);
        let is_certain = self.holds.is_empty()
            && candidates.all(|m| {
                !m.is_shutting_down() && matches!(network.transfer_to(m), Some((_, Transfer::Succeeds)))
            });
        Some((leader.name.clone(), if is_certain { Transfer::Succeeds } else { Transfer::Uncertain }))
    }

    /// Returns a voter that can serve a request, while m1, which has etcdctl's default endpoint, is stopped.
    pub fn other_endpoint(self) -> Option<&'a Member> {
        self.cluster.members.iter().find(|m| m.name == "m1" && m.role == RaftRole::Stopped)?;
        let commits = self.cluster.source.is_current() && matches!(self.outlook(), Outlook::Commits { .. });
        let is_certain = commits && !self.depends_on_degraded_links(&[]);
        let is_slow = |from: &Member, to: &Member| {
            self.cluster.links.iter().any(|l| l.from == from.name && l.to == to.name && is_degraded(l))
        };
        let serves = |m| self.leader_of(m).is_some_and(|leader| !is_slow(m, leader) && !is_slow(leader, m));
        self.cluster.voters().find(|m| is_certain && !m.is_shutting_down() && serves(*m))
    }

    /// Returns the faults that restore every link that is cut.
    pub fn heals(self) -> Vec<Fault> {
        let cut = self.cluster.links.iter().filter(|link| link.cut);
        cut.map(|link| Fault::Heal { from: link.from.clone(), to: link.to.clone(), both: false }).collect()
    }

    /// Returns the faults that restore every link, remove its delay and loss, release held messages, and restart or
    /// resume every member.
    pub fn recovery(self) -> Vec<Fault> {
        let degraded = self.cluster.links.iter().filter(|link| is_degraded(link));
        let reset =
            degraded.map(|l| Fault::Link { from: l.from.clone(), to: l.to.clone(), delay: 0, loss: 0 });
        let release =
            |rule: HoldRule| Fault::ReleaseMessages { from: rule.from, to: rule.to, kind: rule.kind };
        let down = self.cluster.members.iter().filter(|m| m.is_member() && !self.is_running(m));
        let start = down.map(|m| match m.name.clone() {
            process if m.role == RaftRole::Stopped => Fault::Restart { process },
            process => Fault::Resume { process },
        });
        self.heals()
            .into_iter()
            .chain(reset)
            .chain(self.holds.iter().cloned().map(release))
            .chain(start)
            .collect()
    }

    /// Returns the outlook after crashes, stops, pauses, cuts and their reversals, once the members that are shutting
    /// down have exited. Other faults are ignored. See also [`Network::handover_after`].
    pub fn outlook_after(self, faults: &[Fault]) -> Outlook {
        if self.is_split() {
            return Outlook::Split;
        }
        let mut cluster = self.after(faults);
        cluster.members.iter_mut().filter(|m| m.is_shutting_down()).for_each(|m| m.role = RaftRole::Stopped);
        Network { cluster: &cluster, holds: self.holds }.outlook()
    }

    /// Returns the members that an API server keeps sending requests to after `faults`, although they are suspended or
    /// cut off from the leader that the others have or will elect. Its client only avoids a closed connection.
    pub fn stranded_after(self, faults: &[Fault]) -> Vec<&'a str> {
        let cluster = &self.after(faults);
        let network = Network { cluster, holds: self.holds };
        let leaders: Vec<_> = match self.outlook_after(faults) {
            Outlook::Commits { leader, .. } => cluster.members.iter().filter(|m| m.name == leader).collect(),
            Outlook::Election => cluster.members.iter().filter(|m| network.can_win(m)).collect(),
            _ => return Vec::new(),
        };
        let is_stranded = |m: &Member| {
            let is_used = self.cluster.apiservers.iter().any(|server| server.members.contains(&m.name));
            let is_served = leaders.iter().any(|leader| leader.name == m.name || network.reaches(leader, m));
            is_used && m.is_voter() && m.role != RaftRole::Stopped && !m.is_shutting_down() && !is_served
        };
        let both = self.cluster.members.iter().zip(&cluster.members);
        both.filter(|(_, after)| is_stranded(after)).map(|(m, _)| m.name.as_str()).collect()
    }

    /// Returns the members, processes and links immediately after `faults`.
    fn after(self, faults: &[Fault]) -> Cluster {
        // Every frame previews several faults, so copy only the last entry of each log.
        let copy = |m: &Member| Member {
            name: m.name.clone(),
            client_url: String::new(),
            log: m.log.last().cloned().into_iter().collect(),
            ..*m
        };
        let Cluster { members, processes, links, .. } = self.cluster;
        let members = members.iter().map(copy).collect();
        let mut cluster =
            Cluster { members, processes: processes.clone(), links: links.clone(), ..Cluster::default() };
        faults.iter().for_each(|fault| apply(&mut cluster, fault));
        cluster
    }

    /// Reports whether the outlook after `faults` depends on links with added delay or loss, which makes it uncertain.
    pub fn depends_on_degraded_links(self, faults: &[Fault]) -> bool {
        let degraded = self.cluster.links.iter().filter(|link| is_degraded(link));
        let cut = |link: &Link| Fault::Cut { from: link.from.clone(), to: link.to.clone(), both: false };
        let without: Vec<Fault> = faults.iter().cloned().chain(degraded.map(cut)).collect();
        without.len() > faults.len()
            && matches!(
                (self.outlook_after(faults), self.outlook_after(&without)),
                (Outlook::Commits { .. }, Outlook::Election | Outlook::Held { .. })
                    | (Outlook::Commits { .. } | Outlook::Election, Outlook::Starting | Outlook::NoQuorum)
            )
    }

    /// Returns the sides of a partition, smallest first. Without a partition there is one group.
    pub fn groups(self) -> Vec<Vec<&'a Member>> {
        let mut groups: Vec<Vec<&Member>> = Vec::new();
        for m in &self.cluster.members {
            let linked = |group: &Vec<&Member>| {
                group.iter().any(|peer| !self.is_cut(m, peer) || !self.is_cut(peer, m))
            };
            let (joined, rest): (Vec<_>, Vec<_>) = groups.into_iter().partition(linked);
            let mut group = joined.concat();
            group.push(m);
            group.sort_by_key(|m| &m.name);
            groups = rest;
            groups.push(group);
        }
        groups.sort_by_key(|group| (group.len(), &group[0].name));
        groups
    }
}

/// Describes the copy of one running member. One that has the missing entries, and only awaits their commit,
/// counts as current, so that a warning does not flash with every write.
pub fn source_of(cluster: &Cluster, m: &Member) -> DataSource {
    let copy = StoreCopy { member: m.name.clone(), revision: m.revision };
    let is_in_touch = Network { cluster, holds: &[] }
        .leader_of(m)
        .is_some_and(|leader| m.last_index >= leader.commit && m.term == leader.term);
    match &cluster.source {
        DataSource::Current(newest) if newest.revision == m.revision || is_in_touch => {
            DataSource::Current(copy)
        }
        DataSource::Current(newest) => DataSource::Stale(copy, Staleness::Behind(newest.revision)),
        DataSource::Stale(_, why) => DataSource::Stale(copy, *why),
        unavailable => unavailable.clone(),
    }
}

/// Reports whether a link has added delay or loses messages.
pub fn is_degraded(link: &Link) -> bool {
    link.delay > 0 || link.loss > 0
}

fn apply(cluster: &mut Cluster, fault: &Fault) {
    match fault {
        Fault::Stop { process } => {
            for m in cluster.members.iter_mut().filter(|m| m.name == *process) {
                m.shutdown = Some(trace::Shutdown::Draining);
            }
        }
        Fault::Crash { process } | Fault::Restart { process } => {
            let role =
                if matches!(fault, Fault::Crash { .. }) { RaftRole::Stopped } else { RaftRole::Follower };
            for m in cluster.members.iter_mut().filter(|m| m.name == *process) {
                (m.role, m.startup) = (role, Startup::Possible);
            }
            apply(cluster, &Fault::Resume { process: process.clone() });
        }
        Fault::Pause { process } | Fault::Resume { process } => {
            let paused = matches!(fault, Fault::Pause { .. });
            cluster.processes.iter_mut().filter(|p| p.name == *process).for_each(|p| p.paused = paused);
        }
        Fault::Cut { from, to, both } | Fault::Heal { from, to, both } => {
            for link in &mut cluster.links {
                if (&link.from, &link.to) == (from, to) || *both && (&link.to, &link.from) == (from, to) {
                    link.cut = matches!(fault, Fault::Cut { .. });
                }
            }
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use protocol::query::RaftRole::{Follower, Leader, Stopped};

    use super::*;
    use protocol::query::{Process, Standing};

    /// Builds members `m1`, `m2`, … from their roles and terms. `cut` lists the pairs that are disconnected.
    fn cluster(members: &[(RaftRole, u64)], cut: &[(u8, u8)]) -> Cluster {
        let name = |n: u8| format!("m{n}");
        let mut cluster = Cluster::default();
        for (n, &(role, term)) in (1..).zip(members) {
            cluster.members.push(Member { name: name(n), role, term, ..Member::default() });
            cluster.processes.push(Process { name: name(n), ..Process::default() });
            for peer in (1..=members.len() as u8).filter(|peer| *peer != n) {
                let cut = cut.contains(&(n, peer)) || cut.contains(&(peer, n));
                cluster.links.push(Link { from: name(n), to: name(peer), cut, ..Link::default() });
            }
        }
        cluster
    }

    const HEALTHY: [(RaftRole, u64); 3] = [(Leader, 2), (Follower, 2), (Follower, 2)];

    fn after(cluster: &Cluster, faults: &[Fault]) -> Outlook {
        Network { cluster, holds: &[] }.outlook_after(faults)
    }

    fn crash(name: &str) -> Fault {
        Fault::Crash { process: name.into() }
    }

    fn commits(leader: &str, reached: usize) -> Outlook {
        Outlook::Commits { leader: leader.into(), reached }
    }

    #[test]
    fn three_members_tolerate_one_failure() {
        let c = cluster(&HEALTHY, &[]);
        assert_eq!(after(&c, &[crash("m2")]), commits("m1", 2));
        assert_eq!(after(&c, &[crash("m1")]), Outlook::Election);
        assert_eq!(after(&c, &[crash("m2"), Fault::Pause { process: "m3".into() }]), Outlook::NoQuorum);
        let c = cluster(&[(Follower, 2), (Stopped, 2), (Stopped, 2)], &[]);
        assert_eq!(after(&c, &[Fault::Restart { process: "m2".into() }]), Outlook::Election);
    }

    #[test]
    fn an_isolated_member_does_not_count() {
        let c = cluster(&[(Leader, 2), (Leader, 3), (Follower, 3)], &[(1, 2), (1, 3)]);
        assert_eq!(after(&c, &[crash("m2")]), Outlook::NoQuorum);
        assert_eq!(after(&c, &[crash("m3")]), Outlook::NoQuorum);
        assert_eq!(after(&c, &[crash("m1")]), commits("m2", 2));
        // The stale leader reaches a quorum again, but learns of the higher term.
        assert_eq!(
            after(&c, &[Fault::Heal { from: "m1".into(), to: "m3".into(), both: true }]),
            commits("m2", 2)
        );
    }

    #[test]
    fn a_leader_needs_responses() {
        let cut = |from: &str| Fault::Cut { from: from.into(), to: "m1".into(), both: false };
        assert_eq!(after(&cluster(&HEALTHY, &[]), &[cut("m2")]), commits("m1", 2));
        assert_eq!(after(&cluster(&HEALTHY, &[]), &[cut("m2"), cut("m3")]), Outlook::Election);
    }

    #[test]
    fn held_entries_block_commits_without_an_election() {
        let holds =
            ["m2", "m3"].map(|to| HoldRule { from: "m1".into(), to: to.into(), kind: "MsgApp".into() });
        let network = Network { cluster: &cluster(&HEALTHY, &[]), holds: &holds };
        assert_eq!(network.outlook(), Outlook::Held { leader: "m1".into() });
    }

    #[test]
    fn a_partition_needs_every_link_between_its_sides_cut() {
        let sizes = |cut| {
            let cluster = cluster(&HEALTHY, cut);
            Network { cluster: &cluster, holds: &[] }.groups().iter().map(Vec::len).collect::<Vec<_>>()
        };
        assert_eq!(sizes(&[(1, 2)]), [3]);
        assert_eq!(sizes(&[(1, 3), (2, 3)]), [1, 2]);
    }

    #[test]
    fn a_transfer_needs_the_leader_and_the_votes_of_a_quorum() {
        let transfer = |cut| {
            let cluster = &cluster(&[(Leader, 2), (Follower, 2), (Follower, 2), (Stopped, 2)], cut);
            Network { cluster, holds: &[] }.transfer_to(&cluster.members[1]).map(|(_, transfer)| transfer)
        };
        assert_eq!(transfer(&[]), Some(Transfer::Succeeds));
        assert_eq!(transfer(&[(2, 3)]), Some(Transfer::LacksVotes));
        assert_eq!(transfer(&[(1, 2)]), None);
    }

    #[test]
    fn only_voters_count_in_a_quorum() {
        let mut c = cluster(&[(Leader, 2), (Follower, 2), (Stopped, 2), (Follower, 2), (Stopped, 2)], &[]);
        (c.members[3].standing, c.members[4].standing) = (Standing::Learner, Standing::Removed);
        assert_eq!((c.size(), c.voters().count(), c.quorum()), (4, 3, 2));
        assert_eq!(after(&c, &[]), commits("m1", 2));
        assert_eq!(after(&c, &[crash("m2")]), Outlook::NoQuorum);
    }
}
