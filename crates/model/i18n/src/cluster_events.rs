//! Words faults and elections.

use trace::{ClusterEvent, ClusterEventKind};

use crate::{T, msg, say};

/// Describes a cluster event.
pub fn sentence(t: T, h: &ClusterEvent) -> String {
    let process = &h.process;
    match &h.kind {
        ClusterEventKind::Crashed => say!(t, msg::STORY_CRASHED, process),
        ClusterEventKind::Stopped => say!(t, msg::STORY_STOPPED, process),
        ClusterEventKind::ShuttingDown => say!(t, msg::STORY_SHUTTING_DOWN, process),
        ClusterEventKind::Restarted => say!(t, msg::STORY_RESTARTED, process),
        ClusterEventKind::Paused => say!(t, msg::STORY_PAUSED, process),
        ClusterEventKind::Resumed => say!(t, msg::STORY_RESUMED, process),
        ClusterEventKind::LinkCut(to) => say!(t, msg::STORY_CUT, process, to),
        ClusterEventKind::LinkHealed(to) => say!(t, msg::STORY_HEALED, process, to),
        ClusterEventKind::BecameCandidate(term) => say!(t, msg::STORY_CAMPAIGNS, process, term),
        ClusterEventKind::BecameLeader(term) => say!(t, msg::STORY_LEADS, process, term),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Lang;

    #[test]
    fn an_election_names_the_leader_and_the_term() {
        let h = ClusterEvent {
            time: 0,
            process: "m2".into(),
            kind: ClusterEventKind::BecameLeader(3),
            log_line: String::new(),
        };
        assert_eq!(sentence(T(Lang::En), &h), "m2 is the leader of term 3");
    }
}
