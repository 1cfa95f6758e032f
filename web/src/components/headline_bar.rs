//! The line under a view's toolbar: its headline, whose data that is, and the way back if it cannot know.

use i18n::headline::{Headline, Tone};
use i18n::msg;
use protocol::ViewKind;
use protocol::query::Cluster;
use yew::prelude::*;

use crate::actions::{cluster, scenario};
use crate::state::view::ViewAction;
use crate::state::views::raft::faults::restart_members;
use crate::ui::Ui;

/// Renders a line. A lesson asks the learner for the answer, so it shows only doubt about the data.
pub fn headline_bar(ui: &Ui, cluster: &Cluster, line: impl Into<Option<Headline>>) -> Html {
    let Some(Headline { tone, lead, rest, source }) = line.into() else { return Html::default() };
    let is_doubt = matches!(tone, Tone::Stale | Tone::Unknown);
    let is_loading = cluster.members.is_empty() && cluster.processes.is_empty();
    if is_loading || ui.in_lesson() && !is_doubt {
        return Html::default();
    }
    let class = match tone {
        Tone::Plain => None,
        Tone::Warning | Tone::Stale | Tone::Unknown => Some("warn"),
        Tone::Failure => Some("bad"),
    };
    html! {
        <div class="headline-bar">
            <p role={is_doubt.then_some("status")}><b {class}>{ lead }</b>{ " " }{ rest }</p>
            if !is_doubt {
                <span class="label">{ source }</span>
            } else if !ui.in_lesson() {
                { way_back(ui, cluster, tone) }
            }
        </div>
    }
}

pub fn way_back(ui: &Ui, cluster: &Cluster, tone: Tone) -> Html {
    let (t, ui, restarts) = (ui.t, ui.clone(), restart_members(cluster));
    if tone == Tone::Stale || restarts.is_empty() {
        let onclick = move |_| ui.view.dispatch(ViewAction::Open(ViewKind::Raft));
        return html! {
            <button class="button small" data-do="open-raft" {onclick}>{ t.s(msg::LINE_OPEN_RAFT) }</button>
        };
    }
    let onclick = move |_| {
        restarts.iter().cloned().for_each(cluster::inject);
        scenario::exit(&ui);
    };
    html! {
        <button class="button small" data-do="restart-members" {onclick}>{ t.s(msg::LINE_RESTART) }</button>
    }
}
