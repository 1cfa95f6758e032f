//! One member in the topology: its term, role and election timer, and its most common faults.

use protocol::query::{Member, RaftRole};
use yew::prelude::*;

use super::faults::{self, Action};
use super::geometry::Point;
use super::topology::at;
use super::{Props, consequences, member, role_key, term_color};
use crate::state::view::{Select, ViewAction};

/// The width that the fault buttons need beside a member, in px.
const ACTIONS_WIDTH: f64 = 104.0;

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
    let stale = m.role == RaftRole::Leader
        && network.others(m).any(|peer| peer.role == RaftRole::Leader && peer.term > m.term);
    let role = match m.role {
        _ if stale => t.s("raft.role.stale"),
        RaftRole::PreCandidate => t.s("raft.role.pre_candidate"),
        role => t.s(role_key(role)),
    };
    let replica = props.replication.members.iter().find(|replica| replica.name == m.name);
    let detail = if network.is_paused(m) {
        t.s("process.paused").to_string()
    } else if network.keeps_leadership(m) {
        let voters = props.cluster.members.iter().filter(|peer| (peer.term, peer.vote) == (m.term, m.id));
        t.f("raft.votes", &[("n", voters.count().to_string()), ("all", network.voters().to_string())])
    } else if let Some(left) = replica.and_then(|replica| replica.steps_down_in) {
        t.f("raft.steps_down", &[("seconds", seconds(left))])
    } else {
        election_timer(props, m)
            .map(|(left, _)| t.f("raft.timeout", &[("seconds", seconds(left))]))
            .unwrap_or_default()
    };
    (role, detail)
}

/// Renders a member at `centre`. `space` is the width that is free to its right.
pub fn node(props: &Props, m: &Member, centre: Point, caption_above: bool, space: f64) -> Html {
    let (t, network) = (props.ui.t, props.network());
    let selected =
        member::shown(&props.cluster, props.selected.as_deref()).is_some_and(|shown| shown.id == m.id);
    let (role, detail) = caption(props, m);
    let ring = election_timer(props, m).map(|(left, timeout)| format!("{} 100", 100 * left / timeout.max(1)));
    let (view, name) = (props.ui.view.clone(), m.name.clone());
    let button = |action: Action| {
        let (condition, consequence) = consequences::of_action(t, network, m, action);
        let label = t.f(&action.label_key(), &[]);
        html! {
            <button class="btn sm" data-do={format!("{}-{}", action.name(), m.name)} aria-label={format!("{label} {}", m.name)}
                title={format!("{condition} {consequence}")} onclick={faults::on_click(action.faults(network, m))}>{ label }</button>
        }
    };
    let class = classes!(
        "mem",
        selected.then_some("selected"),
        caption_above.then_some("above"),
        (space < ACTIONS_WIDTH).then_some("flip")
    );
    html! {
        <div {class} style={at(centre) + &term_color(m.term)} data-member={m.name.clone()} data-role={role_key(m.role).trim_start_matches("role.")}>
            <svg viewBox="0 0 72 72" aria-hidden="true"><circle cx="36" cy="36" r="34" />
                if let Some(ring) = ring { <circle class="timer" cx="36" cy="36" r="34" pathLength="100" stroke-dasharray={ring} /> }
            </svg>
            <button class="disc" aria-pressed={selected.to_string()} onclick={move |_| view.dispatch(ViewAction::Select(Select::Member(name.clone())))}>
                <b lang="en">{ &m.name }</b>{ " " }<span>{ t.f("raft.term", &[("n", m.term.to_string())]) }</span>
            </button>
            <p class="role"><b>{ role }</b><span>{ detail }</span></p>
            <div class="actions">{ for Action::available(network, m).into_iter().take(2).map(button) }</div>
        </div>
    }
}
