//! *Try a request*: a list or a watch, what it would return, and the command that sends it.

use i18n::{cache as words, duration, msg, say};
use predict::cache_request::{CacheRequest, Version};
use predict::network::Network;
use protocol::query::watch_cache::Cache;
use yew::prelude::*;

use super::Props;
use crate::state::page::CommandIntent;
use crate::state::view::ViewAction;
use crate::state::views::watch_cache::CacheAction;
use crate::ui::Seg;

/// Renders the form and the prediction.
pub fn try_request(props: &Props, c: &Cache) -> Html {
    let (t, wanted) = (props.ui.t, props.selection.request);
    let offered = CacheRequest::all(c, wanted.is_watch);
    let position = |version| offered.iter().position(|request| request.version == version);
    let chosen = position(wanted.or_nearest(c).version).unwrap_or(0);
    let lacks_old = wanted.is_watch && c.ready && position(Version::Old).is_none();
    let (request, view) = (offered[chosen], props.ui.dispatcher.clone());
    let set = Callback::from(move |request| view.dispatch(ViewAction::Cache(CacheAction::Request(request))));
    let options: Vec<AttrValue> =
        offered.iter().map(|request| words::version(t, c, *request).into()).collect();
    let (lead, rest) = words::prediction(t, c, request);
    let is_at_risk = request.predict(c).needs_etcd()
        && !Network { cluster: &props.cluster, holds: &[] }.recovery().is_empty();
    let (line, target) = (props.ui.server.address(&request.command(c)), request.target(c));
    let text = line.clone();
    html! {
        <>
            <div class="row wrap try-request">
                <Seg
                    label={t.s(msg::SOURCE_REQUEST)}
                    options={vec![AttrValue::from("List"), "Watch".into()]}
                    chosen={usize::from(request.is_watch)}
                    choose={set.reform(move |i| CacheRequest { is_watch: i == 1, ..request })}
                />
                <span lang="en">{ "resourceVersion" }</span>
                <Seg
                    label="resourceVersion"
                    {options}
                    {chosen}
                    choose={set.reform(move |i: usize| offered[i])}
                />
                <span class="spacer" />
                if let Some(read) = c.reads.first().filter(|read| read.target == target && read.code > 0) {
                    <button
                        class="link"
                        data-do="last-read"
                        onclick={props.on_click(CacheAction::Read(None))}
                    >
                        { say!(t, msg::READS_GOT, ago = duration(props.now.saturating_sub(read.start))) }
                        { ": " }
                        { read.status() }
                    </button>
                }
                <button
                    class="button small"
                    data-do="send"
                    onclick={props.ui.on(CommandIntent::Run(line))}
                >
                    { t.s(msg::READS_SEND) }
                </button>
            </div>
            <p data-cell="prediction" aria-live="polite">
                <b>{ lead }</b>
                { " " }
                { t.join(&[&rest, if is_at_risk { t.s(msg::TRY_FAULT) } else { "" }]) }
            </p>
            <p><code class="label" data-cell="command" lang="en">{ text }</code></p>
            if lacks_old { <p class="label">{ t.s(msg::TRY_NONE_TOO_OLD) }</p> }
        </>
    }
}
