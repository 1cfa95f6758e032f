//! The figure: a row for each member with its log, and a wall between the sides of a partition.

use i18n::{msg, say};
use protocol::query::raft::Timer;
use protocol::query::{Member, RaftRole};
use yew::prelude::*;

use super::logs::Logs;
use super::{Props, arrows};
use crate::components::member::state_class;
use crate::components::size::Size;
use crate::evidence::Item;
use crate::state::components::member::MemberLook;
use crate::state::frame::parts::Tool;
use crate::state::page::ClusterIntent;
use crate::state::views::raft::faults::MemberAction;
use crate::state::views::raft::layout::{Layout, Shape};
use crate::state::views::raft::{Selected, consequences};
use crate::ui::icon;

/// In a larger area than this, in px, the figure is magnified.
const NATURAL: (f64, f64) = (900.0, 280.0);
const MAX_SCALE: f64 = 1.3;

pub fn figure(props: &Props, size: Size) -> Html {
    let (t, width, height) = (props.ui.t, f64::from(size.width), f64::from(size.height));
    let scale = (width / NATURAL.0).min(height / NATURAL.1).clamp(1.0, MAX_SCALE);
    let layout =
        Layout::new(props.network(), width / scale, height / scale, props.ui.parts.offers(Tool::Faults));
    let logs = Logs::new(props, &layout);
    let Layout { left, right, row: row_height, name, log, height, .. } = layout;
    let style = format!(
        "zoom:{scale:.2};height:{height}px;--left:{left}px;--width:{}px;--row:{row_height}px;--name:{name}px;--log:{log}px;{}",
        right - left,
        logs.style()
    );
    let shape = match layout.shape {
        Shape::Tall => "tall",
        Shape::Line => "one-line",
        Shape::Stacked => "stacked",
    };
    html! {
        <div class={classes!("raft-figure", shape)} {style}>
            <div class="raft-headings">
                <span class="cut" data-cell="quorum">{ i18n::raft::quorum(t, &props.cluster) }</span>
                { logs.headings() }
            </div>
            <ul aria-label={t.s(msg::CLUSTER_MEMBERS)}>
                { for layout.rows.iter().map(|(m, top)| row(props, &logs, m, *top)) }
            </ul>
            <div>
                { for layout.walls.iter().zip(layout.groups.windows(2)).map(|(top, sides)| wall(props, *top, sides)) }
            </div>
            { arrows::arrows(props, &layout) }
        </div>
    }
}

fn row(props: &Props, logs: &Logs, m: &Member, top: f64) -> Html {
    let (t, network, is_selected) = (props.ui.t, props.network(), props.is_selected(&m.name));
    let (state, sign) = state_class(MemberLook::of(network, m).state);
    let replica = props.replication.replica(&m.name);
    let (term, pending) =
        replica.map(|replica| i18n::raft::progress(t, network, m, replica)).unwrap_or_default();
    let quick = MemberAction::quick(network, m).filter(|_| props.ui.parts.offers(Tool::Faults));
    let role = t.s(i18n::raft::exact_role(&props.cluster, m));
    html! {
        <li
            key={m.name.clone()}
            class={classes!("member", state, is_selected.then_some("selected"))}
            style={format!("top:{top}px")}
            data-member={m.name.clone()}
            data-role={role_id(m.role)}
            data-part={is_selected.then(|| Item::Member.name())}
        >
            <button
                class="member-name"
                aria-pressed={is_selected.to_string()}
                onclick={props.select(Selected::Member(m.name.clone()))}
            >
                { ring(replica.and_then(|replica| replica.election_timer)) }
                <b lang="en" title={m.name.clone()}>{ &m.name }</b>
                { " " }
                <span class="member-caption" title={role}>
                    <span class="cut">{ role }</span>
                    { sign.map(icon) }
                </span>
                { " " }
                <span class="raft-progress">
                    if m.term > 0 {
                        <span class={pending.is_some().then_some("visually-hidden")}>{ term }</span>
                    }
                    if let Some(pending) = pending {
                        { " " }
                        <b>{ pending }</b>
                    }
                </span>
            </button>
            { logs.of(m) }
            { quick.map(|action| button(props, m, action)) }
        </li>
    }
}

/// Renders the election timer, which empties as it runs out.
fn ring(timer: Option<Timer>) -> Html {
    let left = timer.map(|Timer { left, timeout, .. }| format!("{} 100", 100 * left / timeout.max(1)));
    html! {
        <svg class="raft-ring" viewBox="0 0 40 40" aria-hidden="true">
            <circle cx="20" cy="20" r="18" />
            if let Some(left) = left {
                <circle class="timer" cx="20" cy="20" r="18" pathLength="100" stroke-dasharray={left} />
            }
        </svg>
    }
}

fn button(props: &Props, m: &Member, action: MemberAction) -> Html {
    let (t, label) = (props.ui.t, props.ui.t.s(action.label_key()));
    let (condition, consequence) = consequences::of_action(t, props.network(), m, action);
    let (session, name) = (props.ui.dispatcher.clone(), m.name.clone());
    let select = props.select(Selected::Member(name.clone()));
    let onclick = move |e| {
        select.emit(e);
        session.dispatch(ClusterIntent::Member(name.clone(), action));
    };
    html! {
        <button
            class="button small"
            data-do={format!("{}-{}", action.name(), m.name)}
            aria-label={format!("{label}: {}", m.name)}
            title={t.join(&[&condition, &consequence])}
            {onclick}
        >
            { label }
        </button>
    }
}

/// Renders the wall between two groups of members.
fn wall(props: &Props, top: f64, sides: &[Vec<&Member>]) -> Html {
    let (t, network) = (props.ui.t, props.network());
    let side = |arrow: &'static str, group: &[&Member]| {
        let n = group.iter().filter(|m| m.is_voter() && network.is_running(m)).count();
        let key = if n >= network.quorum() { msg::RAFT_SIDE_MAJORITY } else { msg::RAFT_SIDE_MINORITY };
        html! { <span>{ arrow }{ say!(t, key, n, all = network.voters()) }</span> }
    };
    html! {
        <p class="raft-wall" style={format!("top:{top}px")}>
            if props.cluster.separate_clusters().is_empty() {
                <b>{ t.s(msg::RAFT_PARTITION) }</b>
                { side("↑ ", &sides[0]) }
                { side("↓ ", &sides[1]) }
            } else {
                <b>{ t.s(msg::RAFT_SEPARATE) }</b>
            }
        </p>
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
