//! The table of links. Each direction can be delayed, made lossy or cut, or hold messages of one type.

use protocol::Fault;
use protocol::query::network::Network;
use protocol::query::raft::{HoldRule, Messages};
use protocol::query::{Cluster, Link};
use yew::prelude::*;

use super::faults;
use crate::actions::cluster;
use crate::components::glossary::Prose;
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

/// Renders one row for each direction of a link, or nothing if there are no links.
pub fn links(ui: &Ui, c: &Cluster, messages: &Messages) -> Html {
    let t = ui.t;
    if c.links.is_empty() {
        return Html::default();
    }
    html! {
        <section class="section wide" aria-label={t.s(msg::LINKS_TITLE)}>
            <h3>{ t.s(msg::LINKS_TITLE) }</h3>
            <table class="table links">
                <thead>
                    <tr>
                        <th>{ t.s(msg::LINKS_ENDS) }</th>
                        <th class="numeric">{ t.s(msg::LINKS_LATENCY) }</th>
                        <th>{ t.s(msg::LINKS_SLOWER) }</th>
                        <th>{ t.s(msg::LINKS_LOSS) }</th>
                        <th>{ t.s(msg::LINKS_HOLDS) }</th>
                        <th>{ t.s(msg::LINKS_FOLLOWS) }</th>
                        <th><span class="visually-hidden">{ t.s(msg::TABLE_ACTIONS) }</span></th>
                    </tr>
                </thead>
                <tbody>{ for c.links.iter().map(|l| row(t, c, l, messages)) }</tbody>
            </table>
            <p class="label"><Prose ui={ui.clone()} text={t.s(msg::LINKS_HINT)} /></p>
        </section>
    }
}

fn row(t: T, c: &Cluster, l: &Link, messages: &Messages) -> Html {
    let (from, to, both) = (l.from.clone(), l.to.clone(), false);
    let turn = if l.cut { Fault::Heal { from, to, both } } else { Fault::Cut { from, to, both } };
    let rules: Vec<HoldRule> =
        messages.rules.iter().filter(|r| r.from == l.from && r.to == l.to).cloned().collect();
    let held = rules.first().map(|r| r.kind.as_str());
    let share = |n: u64| if n == 0 { "–".to_string() } else { format!("{}%", n / 10) };
    let more = |n: u64| if n == 0 { "–".to_string() } else { format!("+{}", duration(n)) };
    let set_delay = change(l, |delay, l| (delay, l.loss));
    let set_loss = change(l, |loss, l| (l.delay, loss as u16));
    let consequence = match held.filter(|_| !l.cut) {
        Some(kind) => consequences::of_hold(t, l, kind),
        None => consequences::of_link(t, Network { cluster: c, holds: &messages.rules }, &turn),
    };
    html! {
        <tr>
            <td lang="en" class="nowrap">{ format!("{} → {}", l.from, l.to) }</td>
            <td class="numeric">{ duration(l.latency) }</td>
            <td>{ choice(label(t, msg::LINKS_SLOWER_LABEL, l), &SLOWER, l.delay, more, set_delay) }</td>
            <td>{ choice(label(t, msg::LINKS_LOSS_LABEL, l), &LOSS, u64::from(l.loss), share, set_loss) }</td>
            <td>{ hold(t, l, &rules) }</td>
            <td class="wrap label">
                if l.cut {
                    <span class="tag bad">{ "✕ " }{ t.s(msg::LINKS_CUT) }</span>
                    { " " }
                } else if held.is_some() {
                    <span class="tag">{ "❙❙ " }{ t.s(msg::NET_HELD) }</span>
                    { " " }
                }
                { consequence }
            </td>
            <td class="numeric">
                <button class="button small" onclick={faults::on_click([turn.clone()])} data-do="link">
                    { if l.cut { t.s(msg::FAULT_HEAL) } else { t.s(msg::FAULT_CUT) } }
                </button>
            </td>
        </tr>
    }
}

fn label(t: T, key: Msg<vars::FromTo>, l: &Link) -> String {
    say!(t, key, from = l.from, to = l.to)
}

/// Returns a callback that sets a link's delay and loss from the selected value.
fn change(l: &Link, state: fn(u64, &Link) -> (u64, u16)) -> Callback<u64> {
    let link = l.clone();
    Callback::from(move |n: u64| {
        let (delay, loss) = state(n, &link);
        let (from, to) = (link.from.clone(), link.to.clone());
        cluster::inject(Fault::Link { from, to, delay, loss });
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
fn hold(t: T, l: &Link, rules: &[HoldRule]) -> Html {
    let (link, old) = (l.clone(), rules.to_vec());
    let onchange = Callback::from(move |e: Event| {
        for HoldRule { from, to, kind } in old.clone() {
            cluster::inject(Fault::ReleaseMessages { from, to, kind });
        }
        if let Some(kind) = chosen(&e).filter(|kind| kind != "-") {
            let kind = if kind == "*" { String::new() } else { kind };
            cluster::inject(Fault::HoldMessages { from: link.from.clone(), to: link.to.clone(), kind });
        }
    });
    let held = |kind: &str| rules.first().is_some_and(|r| r.kind == kind);
    html! {
        <select
            autocomplete="off"
            class="small holds"
            aria-label={label(t, msg::LINKS_HOLDS_LABEL, l)}
            data-hold={format!("{}-{}", l.from, l.to)}
            {onchange}
        >
            <option value="-" selected={rules.is_empty()}>{ "–" }</option>
            for (kind, description_key) in KINDS.iter() {
                <option value={if kind.is_empty() { "*" } else { *kind }} selected={held(kind)}>
                    { [*kind, t.s(*description_key)].join(" ").trim().to_string() }
                </option>
            }
        </select>
    }
}
