//! Members as rows, their logs aligned by index, their timers; what each has committed and applied; processes that can be
//! stopped, with what follows.

mod follows;
mod links;
mod member;
mod spacetime;

use protocol::query::net::{Messages, Timer};
use protocol::query::{Cluster, Entry, Member, RaftRole};
use protocol::{Fault, Input};
use yew::prelude::*;

use self::links::links;
pub use self::member::MemberDetail;
use self::spacetime::SpaceTime;
use crate::host;
use crate::i18n::{T, num};
use crate::state::Ptr;
use crate::state::view::ViewAction;
use crate::ui::{Twin, Ui};
use crate::views::overview::start::role_key;

/// Width of a log entry, in px.
const LOG_CELL: i32 = 88;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    /// The member shown in the detail panel.
    pub selected: Option<String>,
    pub messages: Ptr<Messages>,
    /// The event at which the last leader was elected.
    pub election: Option<u64>,
    pub heartbeats: bool,
    pub table: bool,
    /// Room for the drawing, px.
    pub width: i32,
}

/// The role's shape; the word is beside it.
fn role_mark(role: RaftRole) -> &'static str {
    match role {
        RaftRole::Follower => "○",
        RaftRole::Leader => "◉",
        RaftRole::Candidate | RaftRole::PreCandidate => "◐",
        RaftRole::Learner => "◇",
        RaftRole::Stopped => "✕",
    }
}

#[component(RaftView)]
pub fn raft_view(props: &Props) -> Html {
    let t = props.ui.t;
    let c = &props.cluster;
    let newest = c.members.iter().map(|m| m.last_index).max().unwrap_or(0);
    // On a wide screen the logs are beside the members' names.
    let room = props.width - if props.width < 720 { 44 } else { 330 };
    let oldest = newest.saturating_sub((room / LOG_CELL).clamp(2, 40) as u64 - 1);
    html! {
        <div class="cons scroll" tabindex="0" role="group" aria-label={t.s("view.raft")}>
            <div class="ph"><h2>{ t.f("world.members", &[("n", c.members.len().to_string())]) }</h2>
                <span class="lab">{ t.f("cluster.quorum", &[("n", (c.members.len() / 2 + 1).to_string())]) }</span>
                <span class="sp" /><Twin ui={props.ui.clone()} table={props.table} /></div>
            if props.table { { tables(props, oldest, newest) } } else { { for c.members.iter().map(|m| member(props, m, oldest, newest)) } }
            <SpaceTime ui={props.ui.clone()} cluster={c.clone()} messages={props.messages.clone()} election={props.election} heartbeats={props.heartbeats} table={props.table} width={f64::from((props.width - 44).max(300))} />
            { links(&props.ui, c, &props.messages) }
            { processes(props) }
        </div>
    }
}

/// Does it when clicked.
pub fn fault(fault: Fault) -> Callback<MouseEvent> {
    Callback::from(move |_: MouseEvent| host::input(Input::Fault(fault.clone())))
}

fn paused(props: &Props, m: &Member) -> bool {
    m.role != RaftRole::Stopped && props.cluster.processes.iter().any(|p| p.name == m.name && p.paused)
}

fn role(props: &Props, m: &Member) -> String {
    let t = props.ui.t;
    if paused(props, m) {
        return format!("{}, {}", t.s(role_key(m.role)), t.s("process.paused"));
    }
    t.s(role_key(m.role)).into()
}

fn vote<'a>(c: &'a Cluster, m: &Member) -> &'a str {
    c.members.iter().find(|o| o.id == m.vote).map_or("–", |o| o.name.as_str())
}

/// What can be done to a member.
fn acts(props: &Props, m: &Member) -> Html {
    let (t, process) = (props.ui.t, || m.name.clone());
    let act = |name: &'static str, does: Fault, off: bool| {
        let key = format!("{}-{}", name.trim_start_matches("fault."), m.name);
        html! { <button class="btn sm" disabled={off} onclick={fault(does)} data-do={key}>{ t.f(name, &[]) }</button> }
    };
    if m.role == RaftRole::Stopped {
        return act("fault.restart", Fault::Restart { process: process() }, false);
    }
    html! {
        <>
            if paused(props, m) { { act("fault.resume", Fault::Resume { process: process() }, false) } }
            else { { act("fault.pause", Fault::Pause { process: process() }, false) } }
            { " " }{ act("fault.crash", Fault::Crash { process: process() }, false) }
            if let Some((_, can)) = follows::lead(t, &props.cluster, m) { { " " }{ act("fault.lead", Fault::Lead { process: process() }, !can) } }
        </>
    }
}

/// What each of these does.
fn after(props: &Props, m: &Member) -> String {
    let (t, paused) = (props.ui.t, paused(props, m));
    let lead = follows::lead(t, &props.cluster, m).filter(|_| !paused);
    [follows::member(t, &props.cluster, m, paused), lead.map_or(String::new(), |(text, _)| text)].join(" ")
}

/// After how long without a leader a member no longer merely waits for the next heartbeat, ns.
const SILENT: u64 = 300_000_000;

/// A member's timer in words; with it, whether it misses its leader.
fn timer(t: T, role: RaftRole, timer: &Timer) -> (String, bool) {
    let seconds = |ns: u64| format!("{:.1}\u{a0}s", ns as f64 / 1e9);
    let left = ("left", seconds(timer.timeout.saturating_sub(timer.elapsed)));
    match role {
        RaftRole::Leader => (t.f("timer.beat", &[left]), false),
        _ if timer.elapsed < SILENT => (t.f("timer.left", &[left]), false),
        _ => (t.f("timer.silent", &[left, ("silent", seconds(timer.elapsed))]), true),
    }
}

fn timed(props: &Props, m: &Member) -> Option<(String, bool)> {
    let mine = props.messages.timers.iter().find(|timer| timer.member == m.name);
    mine.filter(|_| !paused(props, m)).map(|mine| timer(props.ui.t, m.role, mine))
}

fn member(props: &Props, m: &Member, oldest: u64, newest: u64) -> Html {
    let t = props.ui.t;
    let stopped = m.role == RaftRole::Stopped;
    let selected =
        member::shown(&props.cluster, props.selected.as_deref()).is_some_and(|shown| shown.id == m.id);
    let (view, name) = (props.ui.view.clone(), m.name.clone());
    html! {
        <section class="mem" aria-label={m.name.clone()} data-member={m.name.clone()} data-role={role_key(m.role).trim_start_matches("role.")}>
            <div class="id">
                <div class="nm"><span class="role" aria-hidden="true">{ role_mark(m.role) }</span><button class="l" lang="en" aria-pressed={selected.to_string()} onclick={move |_| view.dispatch(ViewAction::Member(name.clone()))}>{ &m.name }</button>
                    <span class="ink2 plainw">{ role(props, m) }</span></div>
                <div class="lab">{ t.f("cluster.term", &[("term", m.term.to_string()), ("vote", vote(&props.cluster, m).to_string())]) }</div>
                if let Some((text, late)) = timed(props, m) { <div class={classes!("lab", late.then_some("warn"))}>{ text }</div> }
                { acts(props, m) }
            </div>
            <div>
            <div class="logs" role="list" aria-label={t.f("cluster.log", &[("name", m.name.clone())])} tabindex="0">
                { for (oldest.max(1)..=newest).map(|index| {
                    let entry = m.log.iter().find(|e| e.index == index);
                    let class = match entry {
                        None => if index < m.first_index { "le gone" } else { "le no" },
                        Some(_) if index > m.commit => "le un",
                        Some(_) => "le",
                    };
                    let state = match entry {
                        None => t.s("cluster.absent"),
                        Some(_) if index > m.commit => t.s("cluster.uncommitted"),
                        Some(_) => "",
                    };
                    html! {
                        <div {class} role="listitem" title={entry.map(|e| e.summary.clone())}>
                            <b>{ index }</b>
                            <span lang="en">{ entry.map(short).unwrap_or_default() }</span>
                            <span class="vh">{ state }</span>
                        </div>
                    }
                }) }
                <div class="lab after" role="listitem">{ if stopped { t.f("cluster.disk", &[("last", num(m.last_index)), ("commit", num(m.commit))]) } else { t.f("cluster.applied", &[("commit", num(m.commit)), ("applied", num(m.applied)), ("revision", num(m.revision))]) } }</div>
            </div>
            <p class="lab">{ after(props, m) }</p>
            </div>
        </section>
    }
}

/// Members and logs as tables.
fn tables(props: &Props, oldest: u64, newest: u64) -> Html {
    let (t, c) = (props.ui.t, &props.cluster);
    let state = |m: &Member, index: u64| match m.log.iter().any(|e| e.index == index) {
        false if index < m.first_index => "–",
        false => t.s("cluster.absent"),
        true if index > m.commit => t.s("cluster.uncommitted"),
        true => t.s("cluster.committed"),
    };
    let entry = |index: u64| c.members.iter().flat_map(|m| &m.log).find(|e| e.index == index);
    html! {
        <>
            <section class="sec wide"><h3>{ t.s("cluster.members") }</h3>
                <table class="tbl"><thead><tr><th>{ t.s("members.member") }</th><th>{ t.s("cluster.role") }</th><th class="r">{ t.s("cluster.term.name") }</th><th>{ t.s("cluster.vote") }</th><th class="r">{ t.s("cluster.last") }</th><th class="r">{ t.s("cluster.commit") }</th><th class="r">{ t.s("members.applied") }</th><th>{ t.s("cluster.timer") }</th><th><span class="vh">{ t.s("table.actions") }</span></th></tr></thead>
                    <tbody>{ for c.members.iter().map(|m| html! {
                        <tr data-member={m.name.clone()}><td lang="en"><b>{ &m.name }</b></td><td>{ role(props, m) }</td><td class="r">{ m.term }</td><td lang="en">{ vote(c, m) }</td>
                            <td class="r">{ num(m.last_index) }</td><td class="r">{ num(m.commit) }</td><td class="r">{ if m.role == RaftRole::Stopped { "–".into() } else { num(m.applied) } }</td>
                            <td class="wrap">{ timed(props, m).map(|(text, _)| html! { <>{ text }<br /></> }) }<span class="lab">{ after(props, m) }</span></td><td class="r">{ acts(props, m) }</td></tr>
                    }) }</tbody></table>
            </section>
            <section class="sec wide"><h3>{ t.s("cluster.logs") }</h3>
                <table class="tbl"><thead><tr><th class="r">{ t.s("cluster.index") }</th><th>{ t.s("cluster.entry") }</th>{ for c.members.iter().map(|m| html! { <th lang="en">{ &m.name }</th> }) }</tr></thead>
                    <tbody>{ for (oldest.max(1)..=newest).rev().map(|index| html! {
                        <tr><td class="r">{ index }</td><td class="wrap" lang="en">{ entry(index).map(|e| e.summary.clone()) }</td>{ for c.members.iter().map(|m| html! { <td>{ state(m, index) }</td> }) }</tr>
                    }) }</tbody></table>
            </section>
        </>
    }
}

/// Returns the label of a log cell: the resource of the entry's key, or the start of its key or summary.
fn short(entry: &Entry) -> String {
    let key = entry.key.as_deref();
    let resource = key.and_then(|key| key.strip_prefix("/registry/")?.split('/').next());
    resource.or(key).unwrap_or(&entry.summary).chars().take(11).collect()
}

fn processes(props: &Props) -> Html {
    let t = props.ui.t;
    let list: Vec<_> = props
        .cluster
        .processes
        .iter()
        .filter(|p| !props.cluster.members.iter().any(|m| m.name == p.name))
        .collect();
    if list.is_empty() {
        return Html::default();
    }
    html! {
        <section class="sec wide" aria-label={t.s("processes.title")}>
            <h3>{ t.s("processes.title") }</h3>
            <table class="tbl"><tbody>{ for list.into_iter().map(|p| {
                let name = || p.name.clone();
                html! {
                    <tr><td lang="en"><b>{ &p.name }</b></td>
                        <td>{ t.f(&format!("process.{}", p.state), &[]) }</td><td class="wrap lab">{ follows::process(t, &p.name) }</td>
                        <td class="r">
                            if !p.alive { <button class="btn sm" onclick={fault(Fault::Restart { process: name() })}>{ t.s("fault.restart") }</button> }
                            else if p.paused { <button class="btn sm" onclick={fault(Fault::Resume { process: name() })}>{ t.s("fault.resume") }</button> }
                            else {
                                <button class="btn sm" onclick={fault(Fault::Pause { process: name() })}>{ t.s("fault.pause") }</button>{ " " }
                                <button class="btn sm" onclick={fault(Fault::Crash { process: name() })}>{ t.s("fault.crash") }</button>
                            }
                        </td></tr>
                }
            }) }</tbody></table>
            <p class="lab">{ t.s("processes.hint") }</p>
        </section>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::Lang;

    #[test]
    fn a_log_cell_names_the_resource() {
        let label = |key: Option<&str>| {
            short(&Entry { summary: "lease grant 7".into(), key: key.map(Into::into), ..Entry::default() })
        };
        assert_eq!(label(Some("/registry/pods/default/dnsutils")), "pods");
        assert_eq!(label(None), "lease grant");
        assert_eq!(label(Some("/registry/apiregistration.k8s.io/apiservices/v1.")), "apiregistra");
    }

    #[test]
    fn a_timer_says_when_it_misses_its_leader() {
        let says = |role, elapsed: u64, timeout: u64| {
            let member = "m1".to_string();
            timer(
                T(Lang::En),
                role,
                &Timer { member, elapsed: elapsed * 100_000_000, timeout: timeout * 100_000_000 },
            )
        };
        assert_eq!(says(RaftRole::Leader, 0, 1), ("heartbeat every 0.1\u{a0}s".into(), false));
        assert_eq!(says(RaftRole::Follower, 1, 14), ("1.3\u{a0}s to an election".into(), false));
        assert_eq!(
            says(RaftRole::Follower, 11, 14),
            ("no leader for 1.1\u{a0}s, election in 0.3\u{a0}s".into(), true)
        );
    }
}
