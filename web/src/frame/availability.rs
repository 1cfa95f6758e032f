//! "What works now": a section of the panel that the status opens.

use i18n::{T, availability, msg, say};
use predict::network::Network;
use protocol::query::availability::{Availability, Capability, NodeState, Verdict, Works};
use yew::prelude::*;

use crate::state::page::ClusterIntent;
use crate::state::views::raft::faults;
use crate::ui::{Icon, Ui, icon};

/// Renders the section, with the `news` of a recent fault. In an incident, finding this out is the exercise.
pub fn section(ui: &Ui, network: Network, news: Option<String>) -> Html {
    let (t, model, repairs) = (ui.t, &network.cluster.availability, faults::repairs(network));
    let pods = if model.failed_node().is_some() { Works::Uncertain } else { Works::Yes };
    let (word, why) = availability::pods(model);
    html! {
        if ui.in_incident() {
            <p class="ink2">{ t.s(msg::WORKS_HIDDEN) }</p>
        } else if !model.rows.is_empty() {
            <div class="row works-title">
                <h3 id="works-title">{ t.s(msg::WORKS_TITLE) }</h3>
                <span class="spacer" />
                if !repairs.is_empty() {
                    <button class="button small" data-do="recover-etcd" onclick={recover(ui, repairs)}>
                        { t.s(msg::WORKS_RECOVER) }
                    </button>
                }
            </div>
            if let Some(news) = news { <p class="news" data-cell="news">{ news }</p> }
            <ul class="works" aria-labelledby="works-title">
                for (capability, verdict) in &model.rows { { verdict_row(t, *capability, verdict) } }
                if !model.nodes.is_empty() {
                    { row(t.s(msg::WORKS_PODS), pods, t.s(word), nodes(t, t.s(why), model)) }
                }
            </ul>
        }
    }
}

fn recover(ui: &Ui, repairs: Vec<protocol::Fault>) -> Callback<MouseEvent> {
    // The button is about to disappear.
    ui.on(ClusterIntent::Faults(repairs)).reform(|_| crate::dom::focus(".sheet"))
}

fn verdict_row(t: T, capability: Capability, verdict: &Verdict) -> Html {
    row(
        t.s(availability::capability(capability)),
        verdict.works,
        t.s(availability::works(verdict)),
        why(t, verdict),
    )
}

fn row(title: &str, works: Works, word: &str, why: Html) -> Html {
    let (class, symbol) = match works {
        Works::Yes => ("yes", Icon::Check),
        Works::Uncertain => ("uncertain", Icon::TriangleAlert),
        Works::No => ("no", Icon::X),
    };
    html! {
        <li data-works={class}>
            <b>{ title }</b>
            <strong>{ icon(symbol) }{ word }</strong>
            <div class="label">{ why }</div>
        </li>
    }
}

fn why(t: T, verdict: &Verdict) -> Html {
    html! {
        <>
            { availability::reason(t, &verdict.reason) }
            if let Some((wait, seconds)) = &verdict.wait {
                { " " }
                <b>{ availability::wait(t, wait, *seconds) }</b>
            }
        </>
    }
}

fn nodes(t: T, why: &str, model: &Availability) -> Html {
    let (n, pods) = model.others;
    html! {
        <>
            { why }
            <dl>
                for node in &model.nodes {
                    <dt lang="en" class={(node.state != NodeState::Running).then_some("down")}>
                        { &node.name }
                    </dt>
                    <dd>{ availability::node(t, node) }</dd>
                }
            </dl>
            if n > 0 { { say!(t, msg::WORKS_PODS_OTHERS, n, pods) } }
        </>
    }
}
