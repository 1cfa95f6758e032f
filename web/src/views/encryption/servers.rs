//! Compares the encryption configurations of several API servers.

use protocol::query::encryption::{Encryption, ServerKeys};
use yew::prelude::*;

use super::providers::prefix_text;
use crate::ui::Ui;
use i18n::{T, msg, num, say};

/// Names the servers that cannot read some of the stored values.
pub fn alerts(t: T, e: &Encryption) -> Html {
    let alert = |(s, n): (&ServerKeys, u32)| {
        html! {
            <p class="bad" role="status" data-cell="server-unreadable">
                { "✕ " }
                { say!(t, msg::SERVERS_UNREADABLE, name = s.server, n = num(n)) }
            </p>
        }
    };
    e.servers
        .iter()
        .filter_map(|server| Some((server, server.unreadable.filter(|n| *n > 0)?)))
        .map(alert)
        .collect()
}

/// Lists the keys of each server's first rule, which is the one that a rotation changes.
pub fn table(ui: &Ui, e: &Encryption) -> Html {
    let t = ui.t;
    let key = |prefix: &str| match trace::provider_and_key(prefix) {
        Some((_, key)) => html! { <code lang="en" title={prefix.to_owned()}>{ key.to_owned() }</code> },
        None => prefix_text(t, prefix),
    };
    let row = |s: &ServerKeys| {
        let prefixes = s
            .rules
            .as_ref()
            .map(|rules| rules.first().map_or(vec![String::new()], |rule| rule.prefixes.clone()));
        html! {
            <tr>
                <td lang="en">if *s.server == *ui.server.name { <b>{ &s.server }</b> } else { { &s.server } }</td>
                if let Some(prefixes) = prefixes {
                    <td>{ for prefixes.first().map(|prefix| key(prefix)) }</td>
                    <td class="wrap">
                        for (i, prefix) in prefixes.iter().enumerate() {
                            { if i > 0 { ", " } else { "" } }
                            { key(prefix) }
                        }
                    </td>
                } else {
                    <td colspan="2">{ t.s(msg::PROCESS_DOWN) }</td>
                }
            </tr>
        }
    };
    html! {
        if !e.servers.is_empty() {
            <table class="table server-keys">
                <thead>
                    <tr>
                        <th>{ t.s(msg::SERVERS_ONE) }</th>
                        <th>{ t.s(msg::ENCRYPTION_WRITES) }</th>
                        <th>{ t.s(msg::ENCRYPTION_READS) }</th>
                    </tr>
                </thead>
                <tbody>{ for e.servers.iter().map(row) }</tbody>
            </table>
        }
    }
}

/// Says which servers a button that turns encryption on or off restarts.
pub fn restart_note(ui: &Ui) -> String {
    match ui.server.several && ui.server.encryption_target().is_none() {
        true => ui.t.s(msg::ENCRYPTION_RESTART_ALL).into(),
        false => say!(ui.t, msg::ENCRYPTION_RESTART, name = ui.server.name),
    }
}
