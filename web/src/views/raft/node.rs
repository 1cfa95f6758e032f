//! One member in the topology: its term, role and election timer.

use i18n::{msg, say};
use protocol::query::{Member, RaftRole};
use yew::prelude::*;

use super::topology::at;
use super::{Props, term_color};
use crate::evidence::Item;
use crate::state::view::ViewAction;
use crate::state::views::raft::RaftAction;
use crate::state::views::raft::layout::{Point, Rect, text_width};

/// The distance from a member to its caption, which leaves room for the selection marks, in px.
const GAP: f64 = 5.0;

/// Where a member and its caption are drawn.
#[derive(Clone, Copy)]
pub struct Placement {
    pub disc: Rect,
    pub caption: Rect,
}

fn seconds(ns: u64) -> String {
    format!("{:.1}", ns as f64 / 1e9)
}

/// Returns the time left on a member's election timer and its timeout, in ns.
fn election_timer(props: &Props, m: &Member) -> Option<(u64, u64)> {
    let timer = props.messages.timers.iter().find(|timer| timer.member == m.name)?;
    let campaigns = matches!(m.role, RaftRole::Follower | RaftRole::Candidate | RaftRole::PreCandidate);
    campaigns.then(|| (timer.timeout.saturating_sub(timer.elapsed), timer.timeout))
}

/// Returns a member's role, and a line about its timer or its election.
pub fn caption(props: &Props, m: &Member) -> (&'static str, String) {
    let (t, network) = (props.ui.t, props.network());
    if let Some(standing) = i18n::raft::standing(&props.cluster, m) {
        return (t.s(standing), String::new());
    }
    // The terms and quorums of separate clusters are unrelated.
    let leads_apart = m.role == RaftRole::Leader && !props.cluster.separate_clusters().is_empty();
    let role = t.s(match m.role {
        RaftRole::PreCandidate => msg::RAFT_ROLE_PRE_CANDIDATE,
        _ => i18n::raft::role_in(&props.cluster, m),
    });
    let replica = props.replication.members.iter().find(|replica| replica.name == m.name);
    let detail = if let Some(interruption) = i18n::raft::interruption(&props.cluster, m) {
        t.s(interruption).to_string()
    } else if m.role == RaftRole::Learner {
        t.s(msg::RAFT_NO_VOTE).into()
    } else if leads_apart || (m.role == RaftRole::Leader && network.reaches_higher_term(m)) {
        String::new()
    } else if network.keeps_leadership(m) {
        let voters = props.cluster.voters().filter(|peer| (peer.term, peer.vote) == (m.term, m.id));
        // A member that has lost its disk no longer knows how it voted.
        let votes = Some(voters.count()).filter(|votes| *votes >= network.quorum());
        votes.map(|n| say!(t, msg::RAFT_VOTES, n, all = network.voters())).unwrap_or_default()
    } else if let Some(left) = replica.and_then(|replica| replica.steps_down_in) {
        say!(t, msg::RAFT_STEPS_DOWN, seconds = seconds(left))
    } else {
        election_timer(props, m)
            .map(|(left, _)| say!(t, msg::RAFT_TIMEOUT, seconds = seconds(left)))
            .unwrap_or_default()
    };
    (role, detail)
}

/// Places a member at `centre`. Its caption is shifted to stay within `width`.
pub fn place(
    props: &Props,
    m: &Member,
    (centre, above): (Point, bool),
    radius: f64,
    width: f64,
) -> Placement {
    let (font, (role, detail)) = (f64::from(props.size.font), caption(props, m));
    let (text, height) = (text_width(role, font).max(text_width(&detail, font - 2.0)), 2.0 * font + 4.0);
    let offset = (radius + GAP + height / 2.0) * if above { -1.0 } else { 1.0 };
    let x = centre.0.max(text / 2.0).min(width - text / 2.0);
    Placement {
        disc: Rect { centre, width: 2.0 * (radius + 3.0), height: 2.0 * (radius + 3.0) },
        caption: Rect { centre: (x, centre.1 + offset), width: text, height },
    }
}

/// Renders a member.
pub fn node(props: &Props, m: &Member, place: Placement) -> Html {
    let (t, centre) = (props.ui.t, place.disc.centre);
    // The default member has no selection mark, which would answer a lesson that asks for the leader.
    let selected = props.selected.as_ref() == Some(&m.name);
    let (role, detail) = caption(props, m);
    let ring = election_timer(props, m).map(|(left, timeout)| format!("{} 100", 100 * left / timeout.max(1)));
    let (view, name) = (props.ui.view.clone(), m.name.clone());
    let class = classes!(
        "member-card",
        selected.then_some("selected"),
        (i18n::raft::standing(&props.cluster, m) == Some(msg::ROLE_REMOVED)).then_some("former"),
        (place.caption.centre.1 < centre.1).then_some("above")
    );
    html! {
        <div
            {class}
            style={at(centre) + &term_color(m.term)}
            data-member={m.name.clone()}
            data-role={role_id(m.role)}
        >
            <svg viewBox="0 0 72 72" aria-hidden="true">
                <circle cx="36" cy="36" r="34" />
                if let Some(ring) = ring {
                    <circle class="timer" cx="36" cy="36" r="34" pathLength="100" stroke-dasharray={ring} />
                }
            </svg>
            <button
                class="disc"
                data-part={selected.then(|| Item::Member.name())}
                aria-pressed={selected.to_string()}
                onclick={move |_| view.dispatch(ViewAction::Raft(RaftAction::Member(name.clone())))}
            >
                <b lang="en">{ &m.name }</b>
                { " " }
                <span>{ say!(t, msg::RAFT_TERM, n = m.term) }</span>
            </button>
            <p
                class="role"
                data-part={selected.then(|| Item::Member.name())}
                style={format!("margin-left:{:.0}px", place.caption.centre.0 - centre.0)}
            >
                <b>{ role }</b>
                <span>{ detail }</span>
            </p>
        </div>
    }
}

/// Returns the name by which the styles select a role.
fn role_id(role: RaftRole) -> &'static str {
    match role {
        RaftRole::Follower => "follower",
        RaftRole::Leader => "leader",
        RaftRole::Candidate | RaftRole::PreCandidate => "candidate",
        RaftRole::Learner => "learner",
        RaftRole::Stopped => "stopped",
    }
}
