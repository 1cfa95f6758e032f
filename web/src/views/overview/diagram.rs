//! Draws the [`Diagram`]: a line of stops from the client through the API server to etcd, and back.
//!
//! A narrow view has the same stops as a list.

use i18n::{msg, say};
use protocol::explanation::{KMS_PLUGIN, Stall};
use trace::Phase;
use yew::prelude::*;

use super::Scene;
use super::geometry::{self, Layout, WIDTH};
use super::members::Members;
use super::stop::{self, part_of};
use crate::components::arrow;
use crate::state::stepper::{Screen, StepperPosition};
use crate::state::views::overview::diagram::{Diagram, Stop, Wire};
use crate::ui::{Icon, icon};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub scene: Scene,
    pub diagram: Diagram,
    #[prop_or(1.0)]
    pub scale: f64,
    /// The height to add, in px before scaling.
    #[prop_or_default]
    pub spare: f64,
    pub tokens: Html,
}

#[component(DiagramView)]
pub fn diagram_view(Props { scene, diagram, scale, spare, tokens }: &Props) -> Html {
    let (t, layout) = (scene.ui.t, Layout::of(diagram, *spare));
    let height = layout.height();
    let mut wires = diagram.wires.clone();
    wires.sort_by_key(|(_, travelled)| *travelled);
    let place = |(x, y)| format!("left:{x}px;top:{y}px");
    html! {
        <div
            class="diagram"
            style={layout.style(*scale)}
            role="group"
            aria-label={t.s(msg::OVERVIEW_DIAGRAM)}
        >
            { client(scene, diagram, Some(layout.client().style())) }
            if !diagram.pipeline.is_direct() {
                <div class="process api-server part-api" style={layout.api_server().style()}>
                    { api_server_title(scene, diagram) }
                </div>
            }
            <div
                class={etcd_class(diagram)}
                style={layout.etcd().style()}
            >
                <p class="process-title"><b lang="en">{ "etcd" }</b>{ etcd_note(scene, diagram) }</p>
            </div>
            if diagram.pipeline.is_write() {
                <div class="process client part-client" style={layout.watchers().style()}>
                    { icon(Icon::Eye) }
                    <b>{ t.s(msg::OVERVIEW_WATCHERS) }</b>
                </div>
            }
            <svg
                width={WIDTH.to_string()}
                height={height.to_string()}
                aria-hidden="true"
            >
                { for wires.iter().map(|(piece, travelled)| wire(diagram, layout, *piece, *travelled)) }
            </svg>
            if diagram.has_cache() {
                <div class="cache-box part-api" style={layout.watch_cache().style()}>
                    { icon(Icon::Layers) }
                    <span>{ t.s(msg::VIEW_CACHE) }</span>
                </div>
            }
            if diagram.attempt > 0 {
                <b class="retry-label" style={place(geometry::RETRY)}>{ t.s(msg::OVERVIEW_RETRY) }</b>
            }
            for each in &diagram.stops {
                <div
                    class={classes!("stop", layout.label_side(each.report.phase))}
                    style={place(layout.stop(each.report.phase))}
                >
                    { stop::button(scene, diagram, each) }
                </div>
            }
            <Members scene={scene.clone()} diagram={diagram.clone()} layout={Some(layout)} />
            { tokens.clone() }
        </div>
    }
}

#[component(StopList)]
pub fn stop_list(Props { scene, diagram, tokens, .. }: &Props) -> Html {
    let part = |stop: &Stop| part_of(diagram.pipeline, stop.report.phase);
    let first_in_etcd = diagram.stops.iter().position(|stop| part(stop) == "part-etcd").unwrap_or_default();
    let (out, rest) = diagram.stops.split_at(first_in_etcd);
    let (in_etcd, back) = rest.split_at(rest.iter().take_while(|stop| part(stop) == "part-etcd").count());
    let list = |stops: &[Stop]| {
        html! {
            <ol class="plain">
                for each in stops {
                    <li class="stop">
                        { stop::button(scene, diagram, each) }
                        if each.current { { tokens.clone() } }
                    </li>
                }
            </ol>
        }
    };
    let outside = part_of(diagram.pipeline, Phase::Request);
    html! {
        <div class="stop-list" role="group" aria-label={scene.ui.t.s(msg::OVERVIEW_DIAGRAM)}>
            if scene.command.is_some() { { client(scene, diagram, None) } }
            <div class={classes!("process", outside)}>
                if !diagram.pipeline.is_direct() { { api_server_title(scene, diagram) } }
                { list(out) }
            </div>
            <div class={etcd_class(diagram)}>
                { list(in_etcd) }
                <div class="member-column">
                    <p class="process-title">{ etcd_note(scene, diagram) }<b lang="en">{ "etcd" }</b></p>
                    <Members scene={scene.clone()} diagram={diagram.clone()} layout={None} />
                </div>
            </div>
            <div class={classes!("process", "way-back", outside)}>{ list(back) }</div>
        </div>
    }
}

fn wire(diagram: &Diagram, layout: Layout, wire: Wire, travelled: bool) -> Html {
    let is_unanswered = matches!((wire, diagram.stall()), (Wire::ToEtcd(from, _), Some((phase, stall)))
        if from == phase && stall.is_in_etcd() && !travelled);
    let travelled = travelled || is_unanswered;
    let (class, has_head) = match wire {
        _ if is_unanswered => (Some("unanswered"), false),
        Wire::Event | Wire::ToCache => (Some("watch"), false),
        Wire::ToWatchers => (Some("watch"), true),
        Wire::Fetching => (Some("unanswered"), true),
        Wire::Retry => (Some("retry"), true),
        Wire::FromCache | Wire::Fetched | Wire::FromEtcd(Phase::Cache) => (Some("side"), true),
        Wire::Return(_) => (Some("side"), false),
        Wire::Leave => (None, true),
        Wire::Enter | Wire::Next(..) | Wire::ToEtcd(..) | Wire::FromEtcd(_) => (None, false),
    };
    let draw = |points: &[_], phase| {
        html! {
            <g
                class={classes!("wire", part_of(diagram.pipeline, phase), class, travelled.then_some("travelled"))}
            >
                <path d={arrow::line(points, 7.0)} />
                if has_head { <path class="wire-head" d={arrow::head(points)} /> }
            </g>
        }
    };
    let points = layout.wire(wire);
    match wire {
        Wire::Next(_, to) => draw(&points, to),
        // The line has the colour of the box that it is in.
        Wire::ToEtcd(from, to) => {
            let edge = (geometry::ETCD, points[0].1);
            html! { <>{ draw(&[points[0], edge], from) }{ draw(&[edge, points[1]], to) }</> }
        }
        _ => draw(&points, Phase::Request),
    }
}

/// Renders the client. It is the first phase of a command, and only a box for a component's request.
pub fn client(scene: &Scene, diagram: &Diagram, style: Option<String>) -> Html {
    let name = match (&scene.command, scene.path.explanation.client.as_str()) {
        (Some(command), _) => &command.program,
        (None, "") if diagram.pipeline.is_direct() => "etcdctl",
        (None, "") => "kubectl",
        (None, name) => name,
    };
    let content = html! {
        <>
            { icon(Icon::SquareTerminal) }
            <b lang="en">
                { for name.split_inclusive(['@', '-']).map(|part| html! { <>{ part }<wbr /></> }) }
            </b>
        </>
    };
    let Some(command) = &scene.command else {
        return html! { <div class="process client part-client" {style}>{ content }</div> };
    };
    html! {
        <button
            class={classes!("process", "client", "part-client", command.fails_in_client().then_some("at-fault"))}
            data-phase={Phase::Client.id()}
            {style}
            aria-current={(scene.cursor().screen == Screen::Client).then_some("step")}
            onclick={scene.go(StepperPosition::Phase(Phase::Client))}
        >
            { content }
            if command.fails_in_client() {
                <span class="bad">{ "✕ " }{ scene.ui.t.s(msg::STATE_FAILED) }</span>
            } else if command.is_traced() {
                <span class="result">
                    { say!(scene.ui.t, msg::CLIENT_REQUESTS, n = i18n::num(command.requests as u64)) }
                </span>
            }
        </button>
    }
}

/// Renders the API server's name, what is wrong with it, and its KMS plugin.
fn api_server_title(scene: &Scene, diagram: &Diagram) -> Html {
    let (t, cluster, path) = (scene.ui.t, &scene.cluster, &scene.path);
    let name = path.request.server.as_deref().unwrap_or(&scene.ui.server.name);
    let fault = |process: &str| {
        let (_, caption) = diagram.faults.iter().find(|(name, _)| name == process)?;
        Some(html! { <span class="bad">{ "✕ " }{ t.s(*caption) }</span> })
    };
    let is_at_fault = matches!(diagram.stall(), Some((_, Stall::KmsPlugin(_))));
    html! {
        <p class="process-title">
            <b>{ t.s(msg::PICTURE_SERVER) }</b>
            if cluster.apiservers.len() > 1 { <span class="label" lang="en">{ name }</span> }
            { fault(name) }
            if let Some(is_called) = diagram.kms {
                <span
                    class={classes!("kms-plugin", is_called.then_some("done"), is_at_fault.then_some("at-fault"))}
                >
                    <span lang="en">{ KMS_PLUGIN }{ (is_called && !is_at_fault).then_some(" ✓") }</span>
                    { fault(KMS_PLUGIN) }
                </span>
            }
        </p>
    }
}

fn etcd_is_at_fault(diagram: &Diagram) -> bool {
    diagram.stall().is_some_and(|(_, stall)| stall.is_in_etcd())
}

fn etcd_class(diagram: &Diagram) -> Classes {
    classes!("process", "etcd", "part-etcd", etcd_is_at_fault(diagram).then_some("at-fault"))
}

pub fn etcd_note(scene: &Scene, diagram: &Diagram) -> Html {
    html! {
        if diagram.is_elsewhere {
            <span class="warn cut">{ scene.ui.t.s(msg::OVERVIEW_ELSEWHERE) }</span>
        } else if etcd_is_at_fault(diagram) {
            <span class="bad cut">{ "✕ " }{ scene.ui.t.s(msg::ROLE_SILENT) }</span>
        } else if diagram.rows.iter().any(|row| row.has_changed) {
            <span class="warn cut">{ scene.ui.t.s(msg::OVERVIEW_PAST) }</span>
        } else if scene.cluster.size() > 0 {
            <span class="label cut">{ i18n::raft::quorum(scene.ui.t, &scene.cluster) }</span>
        }
    }
}
