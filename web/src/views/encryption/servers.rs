//! Compares the encryption configurations of several API servers.

use protocol::query::encryption::{Encryption, ServerKeys};
use yew::prelude::*;

use super::providers::prefix_text;
use crate::ui::Ui;
use i18n::explain::provider;
use i18n::num;

/// Names the servers that cannot read some of the stored values.
pub fn alerts(ui: &Ui, e: &Encryption) -> Html {
    let alert = |s: &ServerKeys| {
        html! {
            <p class="outdated bad" role="status" data-cell="server-unreadable">
                { "✕ " }
                { ui.t.f("servers.unreadable", &[("name", s.server.clone()), ("n", num(s.unreadable))]) }
            </p>
        }
    };
    e.servers.iter().filter(|server| server.unreadable > 0).map(alert).collect()
}

/// Lists the keys of each server's first rule, which is the one that a rotation changes.
pub fn table(ui: &Ui, e: &Encryption) -> Html {
    let t = ui.t;
    let key = |prefix: &str| match provider(prefix) {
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
                    <td colspan="2">{ t.s("process.stopped") }</td>
                }
            </tr>
        }
    };
    html! {
        if !e.servers.is_empty() {
            <div class="sec">
                <table class="tbl server-keys">
                    <thead>
                        <tr>
                            <th>{ t.s("servers.one") }</th>
                            <th>{ t.s("encryption.writes") }</th>
                            <th>{ t.s("encryption.reads") }</th>
                        </tr>
                    </thead>
                    <tbody>{ for e.servers.iter().map(row) }</tbody>
                </table>
            </div>
        }
    }
}

/// Says which servers a button that turns encryption on or off restarts.
pub fn restart_note(ui: &Ui) -> String {
    match ui.server.several && ui.server.encryption_target().is_none() {
        true => ui.t.s("encryption.restart.all").into(),
        false => ui.t.f("encryption.restart", &[("name", ui.server.name.to_string())]),
    }
}
