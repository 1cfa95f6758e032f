//! The members in the diagram, with what the request has left in their logs and databases.

use i18n::{msg, say};
use trace::Phase;
use yew::prelude::*;

use super::Scene;
use super::geometry::Layout;
use crate::components::member::MemberRow;
use crate::highlight::use_highlight;
use crate::state::views::overview::diagram::{Ack, Diagram, Row};
use crate::state::views::overview::token::Tokens;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub scene: Scene,
    pub diagram: Diagram,
    /// Positions the rows. Without it, they are a list.
    pub layout: Option<Layout>,
}

#[component(Members)]
pub fn members(Props { scene, diagram, layout }: &Props) -> Html {
    let (t, highlight) = (scene.ui.t, use_highlight());
    let tokens =
        Tokens { explanation: &scene.path.explanation, field: highlight.active().map(|path| &**path) };
    let current = diagram.stops.iter().find(|stop| stop.current).map(|stop| stop.report.phase);
    let holder = current.filter(|phase| tokens.value(*phase).is_some());
    let log = if diagram.pipeline.is_write() { "WAL" } else { "Raft" };
    let cells = |row: &Row| {
        let cell = |name, is_done: bool, is_marked: bool| {
            classes!(
                "member-cell",
                name,
                is_done.then_some(if is_marked { "done value-pill" } else { "done" })
            )
        };
        let is_stored = matches!(holder, Some(Phase::Store | Phase::Range))
            || row.on_disk && tokens.value(Phase::Store).is_some();
        html! {
            <>
                if row.ack == Ack::Lost {
                    <span
                        class="member-cell wal lost"
                        role="img"
                        aria-label={t.s(msg::OVERVIEW_LOST)}
                        title={t.s(msg::OVERVIEW_LOST)}
                    >
                        { log }
                        { " ✕" }
                    </span>
                } else {
                    <span
                        class={cell("wal", row.ack == Ack::Given, holder == Some(Phase::Replicate))}
                        lang="en"
                    >
                        { log }
                        { (row.ack == Ack::Given).then_some(" ✓") }
                    </span>
                }
                <span class={cell("database", row.revision.is_some(), is_stored)}>
                    { row.revision.map_or(t.s(msg::OVERVIEW_DATABASE).into(), |n| say!(t, msg::OVERVIEW_REVISION, n)) }
                </span>
            </>
        }
    };
    html! {
        for (index, row) in diagram.rows.iter().enumerate() {
            <div class="member-place" style={layout.map(|layout| layout.member(index).style())}>
                <MemberRow
                    ui={scene.ui.clone()}
                    cluster={scene.cluster.clone()}
                    holds={scene.hold_rules.clone()}
                    member={row.look.clone()}
                >
                    if !row.is_down || row.ack == Ack::Given { { cells(row) } }
                </MemberRow>
            </div>
        }
    }
}
