//! Notify: one event from etcd, and the clients that receive it.

use i18n::{Msg, msg, say, vars};
use protocol::explanation::NotifySummary;
use protocol::query::Cluster;
use yew::prelude::*;

use crate::actions::changes;
use crate::state::components::connection::watch_delay;
use crate::state::views::changes::ChangesAction;
use crate::ui::Ui;

pub fn notify(ui: &Ui, notify: &NotifySummary, cluster: &Cluster) -> Html {
    let t = ui.t;
    let event = format!("etcd: {} {}", if notify.deleted { "DELETE" } else { "PUT" }, notify.revision);
    let count = |key: Msg<vars::N>, n: usize| say!(t, key, n = i18n::num(n as u64));
    let caches = if notify.caches == 1 {
        t.s(msg::VIEW_CACHE).into()
    } else {
        count(msg::NOTIFY_CACHES, notify.caches)
    };
    let more = notify.receivers.len().saturating_sub(NotifySummary::NAMED);
    html! {
        <div class="fan-out">
            <span class="node" lang="en">{ event }</span>
            if notify.caches > 0 { <span class="node leads">{ caches }</span> }
            if !notify.receivers.is_empty() || notify.filtered + notify.direct > 0 {
                <ul>
                    for receiver in notify.receivers.iter().take(NotifySummary::NAMED) {
                        <li>
                            <span class="node receives" lang="en">
                                { &receiver.client }
                                if receiver.watches > 1 { { format!(" × {}", receiver.watches) } }
                                { ": " }
                                <b>{ &receiver.event_type }</b>
                            </span>
                            if let Some(seconds) = watch_delay(cluster, &receiver.client) {
                                <span class="reason">{ say!(t, msg::NOTIFY_DELAYED, n = seconds) }</span>
                            }
                            if let Some(write) = &receiver.effect {
                                <span class="reason">
                                    <button
                                        class="link"
                                        onclick={changes::open(ui, ChangesAction::Reveal(write.id))}
                                    >
                                        { i18n::changes::label(t, write) }
                                    </button>
                                    { ": " }
                                    { i18n::changes::brief(t, write) }
                                </span>
                            }
                        </li>
                    }
                    if more > 0 {
                        <li><span class="node receives">{ count(msg::NOTIFY_MORE, more) }</span></li>
                    }
                    if notify.caches == 0 && notify.direct > 0 {
                        <li>
                            <span class="node receives">{ count(msg::NOTIFY_DIRECT, notify.direct) }</span>
                        </li>
                    }
                    if notify.filtered > 0 {
                        <li>
                            <span class="node missing">{ count(msg::NOTIFY_FILTERED, notify.filtered) }</span>
                            <span class="reason">{ t.s(msg::NOTIFY_FILTERED_TEXT) }</span>
                        </li>
                    }
                </ul>
            }
        </div>
    }
}
