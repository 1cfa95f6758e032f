//! How a member is drawn, which is the same in every picture.

use i18n::{Msg, msg};
use predict::network::Network;
use protocol::explanation::{Condition, ProcessHistory};
use protocol::query::{Member, RaftRole, Startup};

/// What a member's row shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberLook {
    /// Such as `m1`.
    pub name: String,
    /// Its role or its state, in a word or two.
    pub caption: Msg,
    /// Decides the row's edge and icon, and whether the caption is visible.
    pub state: MemberState,
}

/// The kinds of row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MemberState {
    /// It leads.
    Leader,
    /// It follows, which only a screen reader is told.
    Plain,
    /// It is not running, or could not take part in a request.
    Down,
    /// Anything else, such as a learner or a suspended process.
    Other,
}

impl MemberLook {
    /// Returns the look of a member as it is now.
    pub fn of(network: Network, m: &Member) -> MemberLook {
        let caption = i18n::raft::caption(network.cluster, m);
        let state = match caption {
            msg::ROLE_LEADER => MemberState::Leader,
            msg::ROLE_FOLLOWER => MemberState::Plain,
            _ if m.role == RaftRole::Stopped && m.startup != Startup::Underway => MemberState::Down,
            _ => MemberState::Other,
        };
        MemberLook { name: m.name.clone(), caption, state }
    }

    /// Turns the present look of a member into that at a step of a request.
    pub fn at(self, history: &ProcessHistory, step: usize) -> MemberLook {
        let then = history.at(step);
        let caption = match then {
            _ if then != history.now => i18n::raft::past_condition(then),
            Condition::CutOff => msg::ROLE_CUT_OFF,
            Condition::Suspended => self.caption,
            _ => return self,
        };
        let state = match then {
            Condition::Leader => MemberState::Leader,
            Condition::Follower => MemberState::Plain,
            _ if then.is_down() || then == Condition::CutOff => MemberState::Down,
            _ => MemberState::Other,
        };
        MemberLook { caption, state, ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::query::{Cluster, Process};

    #[test]
    fn only_a_working_leader_of_the_newest_term_has_the_crown() {
        use MemberState::{Down, Leader, Other, Plain};
        let roles = [RaftRole::Leader, RaftRole::Leader, RaftRole::Follower, RaftRole::Stopped];
        let member = |(term, role)| Member {
            name: format!("m{term}"),
            client_url: "url".into(),
            term,
            role,
            ..Member::default()
        };
        let mut cluster = Cluster { members: (1..).zip(roles).map(member).collect(), ..Cluster::default() };
        let states = |cluster: &Cluster| -> Vec<_> {
            cluster.members.iter().map(|m| MemberLook::of(Network { cluster, holds: &[] }, m).state).collect()
        };
        assert_eq!(states(&cluster), [Other, Leader, Plain, Down]);
        cluster.processes.push(Process { name: "m2".into(), paused: true, ..Process::default() });
        assert_eq!(states(&cluster), [Other, Other, Plain, Down]);
    }
}
