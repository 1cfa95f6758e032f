//! A member's links. Each direction can be delayed, made lossy or cut, or hold messages of one type.

use predict::network::Network;
use protocol::Fault;
use protocol::query::raft::{HoldRule, Messages};
use protocol::query::{Cluster, Link};
use yew::prelude::*;

use crate::state::ptr::Ptr;
use crate::state::views::raft::consequences;
use crate::ui::Ui;
use i18n::{Msg, T, duration, msg, say, vars};

/// The selectable delays, in ns.
const SLOWER: [u64; 5] = [0, 10_000_000, 100_000_000, 500_000_000, 2_000_000_000];
/// The selectable loss rates, per thousand messages.
const LOSS: [u64; 5] = [0, 10, 100, 300, 700];
/// The message types that can be held, with the locale keys of their descriptions. An empty type matches all.
const KINDS: [(&str, Msg); 10] = [
    ("MsgApp", msg::HOLD_APPEND),
    ("MsgAppResp", msg::HOLD_HAS),
    ("MsgHeartbeat", msg::HOLD_HEARTBEAT),
    ("MsgHeartbeatResp", msg::HOLD_ALIVE),
    ("MsgPreVote", msg::HOLD_ASKS_BEFORE),
    ("MsgPreVoteResp", msg::HOLD_VOTES),
    ("MsgVote", msg::HOLD_ASKS),
    ("MsgVoteResp", msg::HOLD_VOTES),
    ("MsgSnap", msg::HOLD_SNAPSHOT),
    ("", msg::HOLD_ALL),
];

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    pub messages: Ptr<Messages>,
    /// The member's name.
    pub member: String,
}

/// Lists each direction of the member's links with its faults, and has the controls of the one that is open.
#[component(Links)]
pub fn links(Props { ui, cluster, messages, member }: &Props) -> Html {
    let (t, network, open) = (ui.t, Network { cluster, holds: &messages.rules }, use_state_eq(|| None));
    let mut links: Vec<_> = cluster.links.iter().filter(|l| l.from == *member || l.to == *member).collect();
    links.sort_by_key(|l| (l.to == *member, &l.from, &l.to));
    let ends = |l: &Link| Some((l.from.clone(), l.to.clone()));
    let button = |l: &&Link| {
        let (is_open, setter) = (*open == ends(l), open.setter());
        let next = ends(l).filter(|_| !is_open);
        let faults = [
            l.cut.then(|| format!("✕ {}", t.s(msg::LINKS_CUT))),
            (l.delay > 0).then(|| delay(l.delay)),
            (l.loss > 0).then(|| format!("{} {}", t.s(msg::LINKS_LOSS), loss(l.loss.into()))),
            (!rules(network, l).is_empty()).then(|| t.s(msg::NET_HELD).into()),
        ];
        html! {
            <button
                class="button small"
                data-link={format!("{}-{}", l.from, l.to)}
                aria-pressed={is_open.to_string()}
                onclick={move |_| setter.set(next.clone())}
            >
                <span class="cut" lang="en">{ format!("{} → {}", l.from, l.to) }</span>
                for fault in faults.into_iter().flatten() {
                    <b class={if l.cut { "bad" } else { "warn" }}>{ fault }</b>
                }
            </button>
        }
    };
    html! {
        if !links.is_empty() {
            <div class="raft-links" role="group" aria-label={t.s(msg::LINKS_TITLE)}>
                <span class="label">{ t.s(msg::LINKS_TITLE) }</span>
                <>{ for links.iter().map(button) }</>
            </div>
            <>{ for links.iter().filter(|l| *open == ends(l)).map(|l| controls(ui, network, l)) }</>
        }
    }
}

fn rules(network: Network, l: &Link) -> Vec<HoldRule> {
    network.holds.iter().filter(|rule| rule.from == l.from && rule.to == l.to).cloned().collect()
}

fn loss(per_thousand: u64) -> String {
    format!("{}%", per_thousand / 10)
}

fn delay(ns: u64) -> String {
    if ns == 0 { "0 ms".into() } else { format!("+{}", duration(ns)) }
}

fn controls(ui: &Ui, network: Network, l: &Link) -> Html {
    let t = ui.t;
    let (from, to, both, rules) = (l.from.clone(), l.to.clone(), false, rules(network, l));
    let turn = if l.cut { Fault::Heal { from, to, both } } else { Fault::Cut { from, to, both } };
    let set_delay = change(ui, l, |delay, l| (delay, l.loss));
    let set_loss = change(ui, l, |loss, l| (l.delay, loss as u16));
    let consequence = match rules.first().filter(|_| !l.cut) {
        Some(rule) => consequences::of_hold(t, l, &rule.kind),
        None => consequences::of_link(t, network, &turn),
    };
    html! {
        <div key={format!("{}-{}", l.from, l.to)} class="raft-link">
            <button class="button small" onclick={ui.on(turn)} data-do="link">
                { t.s(if l.cut { msg::FAULT_HEAL } else { msg::FAULT_CUT }) }
            </button>
            <label>
                { t.s(msg::LINKS_SLOWER) }
                { choice(label(t, msg::LINKS_SLOWER_LABEL, l), &SLOWER, l.delay, delay, set_delay) }
            </label>
            <label>
                { t.s(msg::LINKS_LOSS) }
                { choice(label(t, msg::LINKS_LOSS_LABEL, l), &LOSS, u64::from(l.loss), loss, set_loss) }
            </label>
            <label>{ t.s(msg::LINKS_HOLDS) }{ hold(ui, l, &rules) }</label>
            <span class="label">{ t.s(msg::LINKS_LATENCY) }{ " " }{ duration(l.latency) }</span>
            <p>{ consequence }</p>
        </div>
    }
}

fn label(t: T, key: Msg<vars::FromTo>, l: &Link) -> String {
    say!(t, key, from = l.from, to = l.to)
}

/// Returns a callback that sets a link's delay and loss from the selected value.
fn change(ui: &Ui, l: &Link, state: fn(u64, &Link) -> (u64, u16)) -> Callback<u64> {
    let (ui, link) = (ui.clone(), l.clone());
    Callback::from(move |n: u64| {
        let (delay, loss) = state(n, &link);
        let (from, to) = (link.from.clone(), link.to.clone());
        ui.dispatch(Fault::Link { from, to, delay, loss });
    })
}

/// Returns the value of the `select` that changed.
fn chosen(e: &Event) -> Option<String> {
    e.target_dyn_into::<web_sys::HtmlSelectElement>().map(|s| s.value())
}

/// Renders a `select` of numbers.
fn choice(label: String, values: &[u64], now: u64, text: fn(u64) -> String, choose: Callback<u64>) -> Html {
    let onchange = Callback::from(move |e: Event| {
        if let Some(value) = chosen(&e).and_then(|value| value.parse().ok()) {
            choose.emit(value);
        }
    });
    html! {
        <select autocomplete="off" class="small" aria-label={label} {onchange}>
            for n in values.iter() { <option value={n.to_string()} selected={*n == now}>{ text(*n) }</option> }
        </select>
    }
}

/// Renders the `select` for the message type that a link holds.
fn hold(ui: &Ui, l: &Link, rules: &[HoldRule]) -> Html {
    let (t, ui, link, old) = (ui.t, ui.clone(), l.clone(), rules.to_vec());
    let onchange = Callback::from(move |e: Event| {
        for HoldRule { from, to, kind } in old.clone() {
            ui.dispatch(Fault::ReleaseMessages { from, to, kind });
        }
        if let Some(kind) = chosen(&e).filter(|kind| kind != "-") {
            let kind = if kind == "*" { String::new() } else { kind };
            ui.dispatch(Fault::HoldMessages { from: link.from.clone(), to: link.to.clone(), kind });
        }
    });
    let held = |kind: &str| rules.first().is_some_and(|r| r.kind == kind);
    html! {
        <select
            autocomplete="off"
            class="small holds"
            aria-label={label(t, msg::LINKS_HOLDS_LABEL, l)}
            {onchange}
        >
            <option value="-" selected={rules.is_empty()}>{ t.s(msg::HOLD_NONE) }</option>
            for (kind, description_key) in KINDS.iter() {
                <option value={if kind.is_empty() { "*" } else { *kind }} selected={held(kind)}>
                    { [*kind, t.s(*description_key)].join(" ").trim().to_string() }
                </option>
            }
        </select>
    }
}
