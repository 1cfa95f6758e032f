//! The table of links. Each direction can be delayed, made lossy or cut, or hold messages of one type.

use protocol::Fault;
use protocol::query::net::{HoldRule, Messages};
use protocol::query::{Cluster, Link};
use yew::prelude::*;

use super::{consequences, faults};
use crate::actions::cluster;
use crate::components::glossary::Prose;
use crate::state::views::raft::quorum::Network;
use crate::ui::Ui;
use i18n::{T, duration};

/// The selectable delays, in ns.
const SLOWER: [u64; 5] = [0, 10_000_000, 100_000_000, 500_000_000, 2_000_000_000];
/// The selectable loss rates, per thousand messages.
const LOSS: [u64; 5] = [0, 10, 100, 300, 700];
/// The message types that can be held, with the locale keys of their descriptions. An empty type matches all.
const KINDS: [(&str, &str); 10] = [
    ("MsgApp", "hold.append"),
    ("MsgAppResp", "hold.has"),
    ("MsgHeartbeat", "hold.heartbeat"),
    ("MsgHeartbeatResp", "hold.alive"),
    ("MsgPreVote", "hold.asks.before"),
    ("MsgPreVoteResp", "hold.votes"),
    ("MsgVote", "hold.asks"),
    ("MsgVoteResp", "hold.votes"),
    ("MsgSnap", "hold.snapshot"),
    ("", "hold.all"),
];

/// Renders one row for each direction of a link, or nothing if there are no links.
pub fn links(ui: &Ui, c: &Cluster, messages: &Messages) -> Html {
    let t = ui.t;
    if c.links.is_empty() {
        return Html::default();
    }
    html! {
        <section class="sec wide" aria-label={t.s("links.title")}>
            <h3>{ t.s("links.title") }</h3>
            <table class="tbl links">
                <thead>
                    <tr>
                        <th>{ t.s("links.ends") }</th>
                        <th class="r">{ t.s("links.latency") }</th>
                        <th>{ t.s("links.slower") }</th>
                        <th>{ t.s("links.loss") }</th>
                        <th>{ t.s("links.holds") }</th>
                        <th>{ t.s("links.follows") }</th>
                        <th><span class="vh">{ t.s("table.actions") }</span></th>
                    </tr>
                </thead>
                <tbody>{ for c.links.iter().map(|l| row(t, c, l, messages)) }</tbody>
            </table>
            <p class="lab"><Prose ui={ui.clone()} text={t.s("links.hint")} /></p>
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
            <td class="r">{ duration(l.latency) }</td>
            <td>{ choice(t.f("links.slower.label", &ends(l)), &SLOWER, l.delay, more, set_delay) }</td>
            <td>{ choice(t.f("links.loss.label", &ends(l)), &LOSS, u64::from(l.loss), share, set_loss) }</td>
            <td>{ hold(t, l, &rules) }</td>
            <td class="wrap lab">
                if l.cut {
                    <span class="tag bad">{ "✕ " }{ t.s("links.cut") }</span>
                    { " " }
                } else if held.is_some() {
                    <span class="tag">{ "❙❙ " }{ t.s("net.held") }</span>
                    { " " }
                }
                { consequence }
            </td>
            <td class="r">
                <button class="btn sm" onclick={faults::on_click([turn.clone()])} data-do="link">
                    { if l.cut { t.s("fault.heal") } else { t.s("fault.cut") } }
                </button>
            </td>
        </tr>
    }
}

fn ends(l: &Link) -> [(&'static str, String); 2] {
    [("from", l.from.clone()), ("to", l.to.clone())]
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
        <select class="sm" aria-label={label} {onchange}>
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
            class="sm holds"
            aria-label={t.f("links.holds.label", &ends(l))}
            data-hold={format!("{}-{}", l.from, l.to)}
            {onchange}
        >
            <option value="-" selected={rules.is_empty()}>{ "–" }</option>
            for (kind, description_key) in KINDS.iter() {
                <option value={if kind.is_empty() { "*" } else { *kind }} selected={held(kind)}>
                    { [*kind, &t.f(description_key, &[])].join(" ").trim().to_string() }
                </option>
            }
        </select>
    }
}
