//! The timeline that opens above the transport, as a drawing or as a table.

mod spans;
mod strip;

use yew::prelude::*;

use self::spans::SpanTable;
use self::strip::TraceStrip;
use super::size::use_size;
use crate::state::session::Session;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub session: UseReducerHandle<Session>,
    pub table: bool,
    /// Spaces the spans evenly instead of by time.
    pub even: bool,
}

#[component(Timeline)]
pub fn timeline(Props { ui, session, table, even }: &Props) -> Html {
    let node = use_node_ref();
    let size = use_size(&node);
    let following = session.now.trace.is_some();
    let current = session.now.now.as_ref().map(|span| span.span);
    html! {
        <section class={classes!("timeline", table.then_some("scroll"))} id="region-timeline" ref={node} aria-label={ui.t.s("timeline.title")} tabindex="-1">
            if *table {
                <SpanTable ui={ui.clone()} strip={session.strip.clone()} {following} {current} />
            } else if let Some(size) = size {
                <TraceStrip ui={ui.clone()} strip={session.strip.clone()} width={size.width} past={session.looking_back()} {even} {following}
                    event={session.ran.event} members={session.cluster.members.len()} {current} />
            }
        </section>
    }
}
