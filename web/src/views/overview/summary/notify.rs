//! Notify: one event from etcd, and the clients that receive it.

use i18n::{Msg, msg, say, vars};
use protocol::explanation::NotifySummary;
use protocol::query::Cluster;
use trace::Phase;
use yew::prelude::*;

use super::super::token::content;
use super::followed::Followed;
use super::parts::{Part, parts};
use crate::state::frame::connection::watch_delay;
use crate::state::page::SteppingIntent;
use crate::state::views::changes::ChangesAction;
use crate::ui::Ui;

pub fn notify(ui: &Ui, followed: Followed, notify: &NotifySummary, cluster: &Cluster) -> Html {
    let t = ui.t;
    let event = format!("{} {}", if notify.deleted { "DELETE" } else { "PUT" }, notify.revision);
    let count = |key: Msg<vars::N>, n: usize| say!(t, key, n = i18n::num(n as u64));
    let caches = if notify.caches == 1 {
        t.s(msg::VIEW_CACHE).into()
    } else {
        count(msg::NOTIFY_CACHES, notify.caches)
    };
    let more = notify.receivers.len().saturating_sub(NotifySummary::NAMED);
    let held = followed
        .at(Phase::Notify)
        .map(|value| html! { <mark>{ content(&value) }</mark> })
        .unwrap_or_else(|| say!(t, msg::LABEL_REVISION, n = notify.revision).into());
    let cache = (notify.caches > 0)
        .then(|| Part::new(held, caches).note(if notify.deleted { "" } else { t.s(msg::CACHED_DECODED) }));
    html! {
        <div class="fan-out steps">
            { parts("steps", [Part::new(event, "etcd")].into_iter().chain(cache)) }
            if !notify.receivers.is_empty() || notify.filtered + notify.direct > 0 {
                <ul>
                    for receiver in notify.receivers.iter().take(NotifySummary::NAMED) {
                        <li>
                            <span class="node" lang="en">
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
                                        onclick={ui.on(SteppingIntent::OpenChanges(ChangesAction::Reveal(write.id)))}
                                    >
                                        { i18n::changes::label(t, write) }
                                    </button>
                                    { ": " }
                                    { i18n::changes::brief(t, write) }
                                </span>
                            }
                        </li>
                    }
                    if more > 0 { <li><span class="node">{ count(msg::NOTIFY_MORE, more) }</span></li> }
                    if notify.caches == 0 && notify.direct > 0 {
                        <li><span class="node">{ count(msg::NOTIFY_DIRECT, notify.direct) }</span></li>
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
