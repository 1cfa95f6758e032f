//! The timeline that opens above the transport, as a drawing or as a table.

mod playhead;
mod spans;
mod strip;

use i18n::msg;
use protocol::query::StripQuery;
use yew::prelude::*;

use self::spans::SpanTable;
use self::strip::TraceStrip;
use super::size::use_size;
use crate::query::use_query;
use crate::state::session::Session;
use crate::store::Handle;
use crate::ui::Ui;

/// The virtual time that is shown when no request is followed, in ns.
const STRIP: u64 = 12_000_000_000;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub session: Handle<Session>,
    pub table: bool,
    /// Spaces the spans evenly instead of by time.
    pub even: bool,
}

#[component(Timeline)]
pub fn timeline(Props { ui, session, table, even }: &Props) -> Html {
    let node = use_node_ref();
    let size = use_size(&node);
    let strip = use_query(Some(StripQuery { span: STRIP })).found().unwrap_or_default();
    let following = session.now.trace.is_some();
    let current = session.now.now.as_ref().map(|span| span.span);
    html! {
        <section
            class={classes!("timeline", table.then_some("scroll"))}
            id="region-timeline"
            ref={node}
            aria-label={ui.t.s(msg::TIMELINE_TITLE)}
            tabindex="-1"
        >
            if *table {
                <SpanTable ui={ui.clone()} {strip} {following} {current} />
            } else if let Some(size) = size {
                <TraceStrip
                    ui={ui.clone()}
                    {strip}
                    width={size.width}
                    past={session.is_rewound()}
                    {even}
                    {following}
                    event={session.progress.event}
                    members={session.cluster.members.iter().map(|m| m.name.clone()).collect::<Vec<_>>()}
                    {current}
                />
            }
        </section>
    }
}
