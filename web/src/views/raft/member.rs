//! The Raft view's detail panel: the state of one member.

use protocol::query::{Cluster, Member, RaftRole};
use yew::prelude::*;

use super::{role_key, vote};
use crate::i18n::num;
use crate::state::Ptr;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    pub selected: Option<String>,
}

/// Returns the selected member, or else the leader of the highest term, or else the first member.
pub fn shown<'a>(cluster: &'a Cluster, selected: Option<&str>) -> Option<&'a Member> {
    let members = &cluster.members;
    let leader = || members.iter().filter(|m| m.role == RaftRole::Leader).max_by_key(|m| m.term);
    members.iter().find(|m| Some(m.name.as_str()) == selected).or_else(leader).or(members.first())
}

#[component(MemberDetail)]
pub fn member_detail(Props { ui, cluster, selected }: &Props) -> Html {
    let t = ui.t;
    let Some(member) = shown(cluster, selected.as_deref()) else { return Html::default() };
    let running = member.role != RaftRole::Stopped;
    let reaches = |peer: &&Member| {
        let cut =
            cluster.links.iter().any(|link| link.cut && link.from == member.name && link.to == peer.name);
        running && peer.role != RaftRole::Stopped && !cut
    };
    let (reachable, unreachable): (Vec<_>, Vec<_>) =
        cluster.members.iter().filter(|m| m.id != member.id).partition(reaches);
    let names = |members: &[&Member]| members.iter().map(|m| m.name.as_str()).collect::<Vec<_>>().join(", ");
    let fact = |name: &str, value: String| html! { <div><dt>{ name }</dt><dd>{ value }</dd></div> };
    html! {
        <div class="scroll pad" tabindex="0" role="group" aria-label={member.name.clone()}>
            <h3><span lang="en">{ &member.name }</span>{ " " }<span class="ink2 plainw">{ t.s(role_key(member.role)) }</span></h3>
            <dl class="facts">
                <div><dt>{ t.s("member.id") }</dt><dd class="mono">{ format!("{:x}", member.id) }</dd></div>
                { fact(t.s("cluster.term.name"), num(member.term)) }
                { fact(t.s("cluster.vote"), vote(cluster, member).into()) }
                { fact(t.s("cluster.last"), num(member.last_index)) }
                { fact(t.s("cluster.commit"), num(member.commit)) }
                if running { { fact(t.s("members.applied"), num(member.applied)) } }
                if !reachable.is_empty() { { fact(t.s("member.reaches"), names(&reachable)) } }
                if !unreachable.is_empty() { <div><dt>{ t.s("member.unreachable") }</dt><dd class="bad">{ "✕ " }{ names(&unreachable) }</dd></div> }
            </dl>
        </div>
    }
}
