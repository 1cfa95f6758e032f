//! The detail of the user's selected or latest write: what has become of it, and what its client knows.

use i18n::{msg, raft_write, say};
use protocol::lesson::Part;
use yew::prelude::*;

use super::{Props, detail_panel};
use crate::state::frame::parts::Tool;
use crate::state::views::raft::logs::label;

pub fn detail(props: &Props) -> Html {
    let (t, name) = (props.ui.t, props.ui.t.s(msg::RAFT_LOG_PINNED));
    let Some(write) = &props.replication.write else {
        let (heading, text) = match props.cluster.separate_clusters() {
            [] => (
                msg::RAFT_OUTCOME_NONE,
                props.ui.parts.offers(Tool::Suggestions).then_some(msg::RAFT_OUTCOME_NONE_TEXT),
            ),
            _ => (msg::RAFT_SEPARATE, Some(msg::RAFT_OUTCOME_SEPARATE)),
        };
        let heading = html! { <span data-part={Part::Commit.name()}>{ t.s(heading) }</span> };
        return detail_panel(
            "write",
            "",
            heading,
            Html::default(),
            html! { <p>{ text.map(|text| t.s(text)) }</p> },
        );
    };
    let error = write.outcome.as_ref().filter(|outcome| outcome.failed);
    let (heading, text) = match raft_write::survival(t, props.network(), write) {
        Some((answer, reason)) => (
            t.s(msg::RAFT_SURVIVES).into(),
            html! {
                <>
                    <p data-part={Part::Commit.name()}>
                        <b aria-live="polite">{ t.s(answer) }</b>
                        { " " }
                        { reason }
                    </p>
                    <p class="ink2">
                        { raft_write::client(t, write) }
                        if let Some(error) = error {
                            { " " }
                            <code class="label" lang="en">{ &error.message }</code>
                        }
                    </p>
                </>
            },
        ),
        None => {
            let outcome = props.request.as_ref().map(|path| i18n::outcome::sentence(t, &path.explanation));
            (
                raft_write::state(t, &props.cluster, write).1,
                html! { <p data-part={Part::Commit.name()}>{ outcome }</p> },
            )
        }
    };
    let body = html! {
        <>
            { text }
            for earlier in props.replication.overwritten.iter().filter(|earlier| earlier.trace != write.trace) {
                <p class="bad">
                    <s lang="en">{ label(&earlier.entry) }</s>
                    { " " }
                    { say!(t, msg::RAFT_LOG_OVERWRITTEN, index = earlier.entry.index, term = earlier.entry.term,
                        leader = earlier.leader.as_deref().unwrap_or_default()) }
                </p>
            }
        </>
    };
    let summary = &write.entry.summary;
    let aside = html! { <code class="label cut" lang="en" title={summary.clone()}>{ summary }</code> };
    detail_panel("write", name, heading.into(), aside, body)
}
