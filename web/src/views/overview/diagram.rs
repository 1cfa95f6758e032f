//! Draws the [`Diagram`]: the client, the API server and the etcd members, with the phases and arrows.

use i18n::{msg, say, terms};
use protocol::explanation::{Endpoint, PhaseState};
use protocol::query::{Pipeline, ProcessState, RaftRole};
use trace::Phase;
use yew::prelude::*;

use super::Scene;
use super::geometry::{self, HEIGHT, Layout, Point, Rect, WIDTH, arrow_data};
use crate::components::motion::travel;
use crate::state::stepper::{Position, Screen};
use crate::state::views::overview::diagram::{Diagram, MemberRow, PhaseBox, Wire};
use crate::state::views::overview::motion::Hop;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub scene: Scene,
    pub diagram: Diagram,
    pub scale: f64,
    pub tokens: Html,
}

/// Renders an arrow along `points`.
pub fn arrow(points: &[Point], class: Classes) -> Html {
    let (line, head) = arrow_data(points);
    html! { <g class={classes!("arrow", class)}><path class="line" d={line} /><path d={head} /></g> }
}

#[component(DiagramView)]
pub fn diagram_view(props: &Props) -> Html {
    let (scene, diagram) = (&props.scene, &props.diagram);
    let (t, cluster, explanation) = (scene.ui.t, &scene.cluster, &scene.path.explanation);
    let layout = Layout::of(diagram);
    let show_hosts = use_state(|| false);
    let direct = diagram.pipeline.is_direct();
    let client = match explanation.client.as_str() {
        "" if direct => "etcdctl",
        "" => "kubectl",
        name => name,
    };
    let server = scene.path.request.server.as_deref().unwrap_or(&scene.ui.server.name);
    // A finished request is shown as it was.
    let present = cluster.processes.iter().find(|p| p.name == server).filter(|_| {
        !scene.path.steps.finished
            || !explanation.messages.iter().any(|m| matches!(m.from, Endpoint::ApiServer(_)))
    });
    let down = present
        .filter(|p| !matches!(p.state, ProcessState::Starting | ProcessState::Ready))
        .map(|p| terms::process_state(p.state));
    let mut wires = diagram.wires.clone();
    wires.retain(|(wire, _)| !diagram.lost.contains(wire));
    wires.extend(diagram.lost.iter().map(|wire| (*wire, false)));
    wires.sort_by_key(|(_, travelled)| *travelled);
    let wire = |(wire, travelled): &(Wire, bool)| {
        let kind = match wire {
            Wire::Event(_) | Wire::ToCache | Wire::ToWatchers => Some("watch"),
            Wire::Forward(..) | Wire::FromCache | Wire::Fetched(_) => Some("forward"),
            Wire::Fetching(_) => Some("unanswered"),
            Wire::Retry => Some("retry"),
            _ => None,
        };
        arrow(&layout.wire(*wire), classes!(kind, travelled.then_some("travelled")))
    };
    let plugin = diagram.wires.iter().find_map(|(wire, _)| match wire {
        Wire::Kms(phase) => Some((*phase, cluster.processes.iter().find(|p| p.name == "kms-plugin")?)),
        _ => None,
    });
    let toggle = show_hosts.clone();
    html! {
        <div
            class="diagram"
            style={format!("zoom:{:.3};width:{WIDTH}px;height:{HEIGHT}px", props.scale)}
            role="group"
            aria-label={t.s(msg::OVERVIEW_DIAGRAM)}
        >
            if scene.command.is_some() {
                { client_button(scene, Some((layout.client(), direct))) }
            } else {
                <div class={client_class(client, direct)} style={layout.client().style()}>
                    { client_name(client) }
                </div>
            }
            if !direct {
                <div
                    class={classes!("process", "api-server", "part-api", down.map(|_| "inactive"))}
                    style={geometry::API_SERVER.style()}
                >
                    <b lang="en">{ server }</b>
                    if let Some(key) = down { <span class="down">{ t.s(key) }</span> }
                    { host(scene, server, *show_hosts) }
                </div>
            }
            <div class="process etcd part-etcd" style={geometry::ETCD.style()}>
                <b lang="en">{ "etcd" }</b>
                if !cluster.hosts.is_empty() && !diagram.is_elsewhere {
                    <button
                        class="link"
                        data-do="hosts"
                        aria-pressed={show_hosts.to_string()}
                        onclick={move |_| toggle.set(!*toggle)}
                    >
                        { t.s(msg::OVERVIEW_HOSTS) }
                    </button>
                }
                if diagram.is_elsewhere {
                    <span class="warn">{ t.s(msg::OVERVIEW_ELSEWHERE) }</span>
                } else if cluster.size() > 0 {
                    <span class="label">{ i18n::raft::quorum(t, cluster) }</span>
                }
            </div>
            if diagram.pipeline.is_write() {
                <div class="process watch-clients part-client" style={geometry::WATCHERS.style()}>
                    <b>{ t.s(msg::OVERVIEW_WATCHERS) }</b>
                </div>
            }
            if diagram.has_cache() {
                <div class="cache-box" style={geometry::WATCH_CACHE.style()}>{ t.s(msg::VIEW_CACHE) }</div>
            }
            if let Some((phase, plugin)) = plugin {
                <div class="process kms-plugin part-api" style={layout.kms_plugin(phase).style()}>
                    <b lang="en" class={(!plugin.alive || plugin.paused).then_some("down")}>
                        { &plugin.name }
                    </b>
                    <span class="visually-hidden">{ t.s(terms::process_state(plugin.state)) }</span>
                </div>
            }
            for (index, row) in diagram.rows.iter().enumerate() {
                { member(scene, diagram.pipeline, row, layout.member(index), *show_hosts) }
            }
            <svg width={WIDTH.to_string()} height={HEIGHT.to_string()} aria-hidden="true">
                { for wires.iter().map(wire) }
            </svg>
            for (index, phase) in diagram.boxes.iter().enumerate() {
                { phase_button(scene, phase, index, Some(layout.phase(phase.report.phase))) }
            }
            for wire in &diagram.lost {
                <b
                    class="token error"
                    role="img"
                    aria-label={t.s(msg::OVERVIEW_LOST)}
                    title={t.s(msg::OVERVIEW_LOST)}
                    style={travel(&layout.hop(Hop::Lost(*wire)))}
                >
                    { "✕" }
                </b>
            }
            { props.tokens.clone() }
        </div>
    }
}

fn client_class(name: &str, direct: bool) -> Classes {
    classes!(
        "process",
        "client",
        "part-client",
        direct.then_some("direct"),
        (name.len() > 9).then_some("long")
    )
}

fn client_name(name: &str) -> Html {
    html! {
        <b lang="en">{ for name.split_inclusive(['@', '-']).map(|part| html! { <>{ part }<wbr /></> }) }</b>
    }
}

/// Renders the client as the phase of its command. `at` positions it in the diagram, and says if it calls etcd itself.
pub fn client_button(scene: &Scene, at: Option<(Rect, bool)>) -> Html {
    let Some(command) = &scene.command else { return Html::default() };
    let is_current = scene.cursor().screen == Screen::Client;
    let shape = at.map_or_else(|| classes!("phase"), |(_, direct)| client_class(&command.program, direct));
    html! {
        <button
            class={classes!(shape, is_current.then_some("current"))}
            data-phase={Phase::Client.id()}
            style={at.map(|(at, _)| at.style())}
            aria-current={is_current.then_some("step")}
            onclick={scene.go(Position::Phase(Phase::Client))}
        >
            { client_name(&command.program) }
            if command.is_traced() {
                <span class="result">
                    { say!(scene.ui.t, msg::CLIENT_REQUESTS, n = i18n::num(command.requests as u64)) }
                </span>
            }
        </button>
    }
}

/// Renders the phase at `index` in its pipeline. `at` positions it in the diagram.
pub fn phase_button(scene: &Scene, phase: &PhaseBox, index: usize, at: Option<Rect>) -> Html {
    let (t, id) = (scene.ui.t, phase.report.phase.id());
    let is_etcd = scene.path.steps.pipeline.is_direct()
        || matches!(phase.report.phase, Phase::Replicate | Phase::Store | Phase::ReadIndex | Phase::Range);
    let part = if is_etcd { "part-etcd" } else { "part-api" };
    html! {
        <button
            class={classes!("phase", part, phase.state.id(), phase.current.then_some("current"))}
            data-phase={id}
            style={at.map(Rect::style)}
            aria-current={phase.current.then_some("step")}
            disabled={scene.path.steps.passed.is_empty()}
            onclick={scene.go(Position::Phase(phase.report.phase))}
        >
            <span class="number">{ index + 1 }</span>
            <b>{ t.s(terms::phase(phase.report.phase)) }</b>
            <span class="result">{ i18n::conclusion::label(t, &phase.report) }</span>
            if matches!(phase.state, PhaseState::Done | PhaseState::Failed) {
                <span class="visually-hidden">{ t.s(terms::phase_state(phase.state)) }</span>
            }
        </button>
    }
}

fn member(scene: &Scene, pipeline: Pipeline, row: &MemberRow, at: Rect, show_host: bool) -> Html {
    let t = scene.ui.t;
    let role = match row.role {
        RaftRole::Leader => Some("leader"),
        RaftRole::Stopped => Some("stopped"),
        _ => None,
    };
    let database =
        row.revision.map_or(t.s(msg::OVERVIEW_DATABASE).into(), |n| say!(t, msg::LABEL_REVISION, n));
    // From four members a row is one line, in which only a role other than follower is spelled out.
    let is_low = at.3 < 30.0;
    html! {
        <div
            class={classes!("member", role, is_low.then_some("low"))}
            style={at.style()}
            data-member={row.name.clone()}
        >
            <span class="name" title={format!("{} {}", row.name, t.s(row.caption))}>
                <b lang="en">{ &row.name }</b>
                { " " }
                <span class={(is_low && row.caption == msg::ROLE_FOLLOWER).then_some("visually-hidden")}>
                    { t.s(row.caption) }
                </span>
            </span>
            { host(scene, &row.name, show_host) }
            if pipeline.is_write() {
                <span class={classes!("wal", row.appended.then_some("done"))} lang="en">
                    { if row.appended { "WAL ✓" } else { "WAL" } }
                </span>
            } else {
                <span class="wal" lang="en">{ "Raft" }</span>
            }
            <span
                class={classes!("database", row.revision.map(|_| "done"), row.on_disk.then_some("current"))}
            >
                { database }
            </span>
        </div>
    }
}

/// Renders the host of a process, on request or when it is down.
fn host(scene: &Scene, process: &str, requested: bool) -> Html {
    let Some(host) = scene.cluster.host_of(process).filter(|host| requested || !host.running) else {
        return Html::default();
    };
    html! {
        <span
            class={classes!("host", (!host.running).then_some("down"))}
            title={say!(scene.ui.t, msg::HOST_RUNS, host = host.name, processes = host.processes.join(", "))}
        >
            <span class="visually-hidden">{ scene.ui.t.s(msg::HOST_ONE) }{ " " }</span>
            { &host.name }
        </span>
    }
}
