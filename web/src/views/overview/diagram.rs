//! The diagram of the client, the API server, the etcd members and their disks, with the phases and arrows.

use protocol::query::{Member, RaftRole};
use trace::{Attribute, Client, Phase, Safeguard, Stage, find};
use yew::prelude::*;

use super::geometry::{Arrangement, BOX, HEIGHT, WIDTH, arrow_data, path_data};
use super::phase_button::{State, phase_button, stage_buttons, state};
use super::{Scene, phases};
use crate::components::processes::role_key;
use crate::state::cluster_changes::newest_leader;
use crate::state::stepper::Position;
use i18n::explain::provider;
use i18n::num;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub scene: Scene,
    pub scale: f64,
    /// Connects the current phase to the payload below.
    pub pointer: bool,
    /// The request selector.
    pub children: Html,
}

/// Positions an element in the diagram.
fn place(x: f64, y: f64, width: f64, height: f64) -> String {
    format!("left:{x}px;top:{y}px;width:{width}px;height:{height}px")
}

fn arrow(points: &[(f64, f64)], travelled: bool, watch: bool) -> Html {
    let (line, head) = arrow_data(points);
    html! {
        <g class={classes!("arrow", travelled.then_some("travelled"), watch.then_some("watch"))}>
            <path class="line" d={line} />
            <path d={head} />
        </g>
    }
}

/// Returns the API server that the diagram shows.
fn api_server_name(scene: &Scene) -> &str {
    scene.path.request.server.as_deref().unwrap_or(&scene.ui.server.name)
}

/// Renders the host of a process, if it has one. A host that the API server shares with a member is emphasized.
fn host(scene: &Scene, process: &str, with_caption: bool) -> Html {
    let Some(host) = scene.cluster.host_of(process) else { return Html::default() };
    let shared = host.processes.len() > 1 && host.processes.iter().any(|name| name == api_server_name(scene));
    let args = [("host", host.name.clone()), ("processes", host.processes.join(", "))];
    html! {
        <span
            class={classes!("host", shared.then_some("shared"), (!host.running).then_some("down"))}
            title={scene.ui.t.f("host.runs", &args)}
        >
            <span class={(!with_caption).then_some("vh")}>{ scene.ui.t.s("host.one") }{ " " }</span>
            { &host.name }
        </span>
    }
}

fn skipped_read_index(scene: &Scene) -> bool {
    let skipped = Attribute::SafeguardDisabled(Safeguard::ReadIndex);
    scene.path.spans.iter().any(|span| span.attributes.0.contains(&skipped))
}

/// Reports whether the request has passed a stage, up to the current step.
fn passed(scene: &Scene, stage: Stage) -> bool {
    let count = scene.cursor().step.map_or(0, |step| step + 1);
    scene.path.steps.passed[..count].iter().any(|step| step.stage == stage && !step.failed)
}

#[component(Diagram)]
pub fn diagram(props: &Props) -> Html {
    let scene = &props.scene;
    let (t, path, boxes) = (scene.ui.t, &scene.path, scene.phases());
    let direct = path.request.client == Client::Etcdctl;
    let layout = Arrangement { write: phases::is_write(path, scene.phase().unwrap_or_default()), direct };
    let reached =
        |phase| boxes.contains(&phase) && !matches!(state(scene, phase), State::Ahead | State::Unused);
    let mut arrows = layout.arrows(&boxes);
    if layout.write && state(scene, Phase::Store) == State::Unused && reached(Phase::Replicate) {
        arrows.iter_mut().for_each(super::geometry::Arrow::bypass_store);
    }
    let travelled = |a: &super::geometry::Arrow| match a.watch {
        true => {
            layout.write
                && passed(scene, if a.points[0].0 < 300.0 { Stage::Watcher } else { Stage::EtcdWatch })
        }
        // An error can be returned before the request has reached etcd.
        false => {
            // A serializable read passes ReadIndex without using it.
            (reached(a.into) || a.into == Phase::ReadIndex && reached(Phase::Range))
                && a.needs.is_none_or(reached)
                && (a.points[0].0 < 700.0
                    || reached(Phase::Store)
                    || reached(Phase::Range)
                    || reached(Phase::ReadIndex)
                    || reached(Phase::Replicate)
                    || direct)
        }
    };
    let current = scene.current_box();
    let entering = arrows.iter().find(|a| Some(a.into) == current && !a.watch && travelled(a));
    let plugin = kms_plugin(scene, layout, &boxes);
    let name = api_server_name(scene);
    let api_server = scene.cluster.processes.iter().find(|p| p.name == name);
    let api_state = match api_server {
        Some(p) if !p.alive => Some(t.s("process.stopped")),
        Some(p) if p.paused => Some(t.s("process.paused")),
        _ => (direct || api_server.is_none()).then(|| t.s("state.unused")),
    };
    let pointer = |x: f64, y: f64| {
        path_data(&[(x + 30.0, y + BOX.1), (x + 58.0, y + BOX.1), (x + 74.0, HEIGHT), (x + 14.0, HEIGHT)])
            + "z"
    };
    html! {
        <div
            class="diagram"
            style={format!("zoom:{:.3};width:{WIDTH}px;height:{HEIGHT}px", props.scale)}
            role="group"
            aria-label={t.s("overview.diagram")}
        >
            <div
                class={classes!("process", "api-server", api_state.map(|_| "inactive"))}
                style={if direct { place(250.0, 205.0, 390.0, 77.0) } else { place(122.0, 10.0, 518.0, 272.0) }}
            >
                <b lang="en">{ name }</b>
                { " " }
                { api_state }
                { host(scene, name, true) }
            </div>
            { for plugin.iter().map(|(process, _)| process.clone()) }
            { client(scene, direct) }
            { members(scene, layout.write) }
            <svg width={WIDTH.to_string()} height={HEIGHT.to_string()} aria-hidden="true">
                if let Some((x, y)) = current.filter(|_| props.pointer).map(|phase| layout.position(phase)) {
                    <path class="pointer" d={pointer(x, y)} />
                }
                { for arrows.iter().map(|a| arrow(&a.points, travelled(a), a.watch)) }
                { member_arrows(scene, layout.write) }
                { for plugin.iter().map(|(_, arrow)| arrow.clone()) }
            </svg>
            { props.children.clone() }
            if !direct { { watch_path(scene, layout.write, &boxes) } }
            { for boxes.iter().map(|phase| phase_button(scene, *phase, Some(layout.position(*phase)))) }
            if let Some(phase) = scene.expanded() { { stage_buttons(scene, phase) } }
            { notes(scene, layout) }
            if let Some(a) = entering {
                <i
                    class="request-marker"
                    key={format!("{:?}", scene.cursor().step)}
                    style={format!("offset-path:path('{}')", path_data(&a.points))}
                />
            }
        </div>
    }
}

/// Returns the KMS plugin's box and arrow, if a KMS provider is in use. The arrow is thick if the request called it.
fn kms_plugin(scene: &Scene, layout: Arrangement, boxes: &[Phase]) -> Option<(Html, Html)> {
    let phase = if layout.write { Phase::Encrypt } else { Phase::Decrypt };
    let calls = phases::nearest(&scene.path, scene.cursor().step).find_map(|(of, span)| {
        find!(span.attributes, Attribute::Envelope(keys) => keys.plugin_calls).filter(|_| of == phase)
    });
    let configured =
        scene.cluster.encryption.iter().any(|(_, prefix)| matches!(provider(prefix), Some(("kms", _))));
    // The stages of Notify need the plugin's place.
    if !(configured || calls.is_some()) || !boxes.contains(&phase) || scene.expanded() == Some(Phase::Notify)
    {
        return None;
    }
    let plugin = scene.cluster.processes.iter().find(|p| p.name == "kms-plugin")?;
    let state = scene.ui.t.f(&format!("process.{}", plugin.state), &[]);
    let process = html! {
        <div class="process member kms-plugin" style={place(540.0, 4.0, 100.0, 26.0)} title={state.clone()}>
            <b lang="en" class={(!plugin.alive || plugin.paused).then_some("down")}>{ &plugin.name }</b>
            <span class="vh">{ state }</span>
        </div>
    };
    let called = calls.is_some_and(|calls| calls > 0)
        && !matches!(self::state(scene, phase), State::Ahead | State::Unused);
    Some((process, arrow(&[(622.0, layout.position(phase).1), (622.0, 30.0)], called, !called)))
}

fn client(scene: &Scene, direct: bool) -> Html {
    let (t, path) = (scene.ui.t, &scene.path);
    let status = match &path.request.outcome {
        _ if path.steps.passed.is_empty() => String::new(),
        Some(outcome) if passed(scene, Stage::Response) && outcome.code != 0 => {
            format!("{} {}", outcome.code, outcome.reason)
        }
        Some(outcome) if passed(scene, Stage::Response) && outcome.failed => t.s("state.failed").into(),
        Some(outcome) if passed(scene, Stage::Response) => outcome.reason.clone(),
        _ if path.steps.finished
            && path
                .request
                .outcome
                .as_ref()
                .is_none_or(|outcome| outcome.code == 0 && outcome.reason.is_empty()) =>
        {
            t.s("overview.unanswered").into()
        }
        _ => t.s("overview.waiting").into(),
    };
    let name = match &path.request.client {
        Client::Terminal(_) => "curl",
        client => client.name(),
    };
    html! {
        <div
            class={classes!("process", "client", direct.then_some("direct"))}
            style={if direct { place(14.0, 72.0, 222.0, 154.0) } else { place(14.0, 87.0, 89.0, 125.0) }}
        >
            <b lang="en">{ for name.split_inclusive('@').map(|part| html! { <>{ part }<wbr /></> }) }</b>
            <span class="lab">{ status }</span>
        </div>
    }
}

/// Renders the watch cache, unless it is a phase, and the clients that watch.
fn watch_path(scene: &Scene, write: bool, boxes: &[Phase]) -> Html {
    let t = scene.ui.t;
    let mut watchers: Vec<_> = scene.path.spans.iter().filter_map(|span| span.attributes.watcher()).collect();
    watchers.sort_unstable();
    watchers.dedup();
    let notified = write && passed(scene, Stage::Watcher);
    html! {
        <>
            <div
                class="process watch-clients"
                style={place(14.0, 222.0, 89.0, 60.0)}
                title={watchers.join(", ")}
            >
                <b>{ t.s("overview.watchers") }</b>
                if notified {
                    <span class="lab">
                        { t.f("overview.notified", &[("n", watchers.len().to_string())]) }
                    </span>
                }
            </div>
            if !boxes.contains(&Phase::Cache) {
                <div class="cache-box" style={place(220.0, 227.0, 125.0, 39.0)}>
                    <i aria-hidden="true" />
                    { t.s("view.cache") }
                </div>
            }
        </>
    }
}

/// Returns the member that serves the request, or else the leader, and the other members in at most two rows.
fn arrange_members(scene: &Scene) -> (Option<&Member>, Vec<Vec<&Member>>) {
    let members = &scene.cluster.members;
    let mut spans = phases::nearest(&scene.path, scene.cursor().step).map(|(_, span)| span);
    let serving = spans.find(|span| matches!(span.stage, Stage::Propose | Stage::ReadIndex | Stage::Range));
    let serving = serving.and_then(|span| members.iter().find(|m| m.name == span.process));
    let main = serving.or(newest_leader(&scene.cluster)).or(members.first());
    let others: Vec<_> = members.iter().filter(|m| Some(*m) != main).collect();
    (main, others.chunks(others.len().div_ceil(2).max(1)).map(<[_]>::to_vec).collect())
}

fn members(scene: &Scene, write: bool) -> Html {
    let t = scene.ui.t;
    let (Some(main), rows) = arrange_members(scene) else { return Html::default() };
    let committing = scene.cursor().step.is_some_and(|i| scene.path.steps.passed[i].stage == Stage::DbPage);
    // A stopped member does not report its revision or size.
    let running = main.role != RaftRole::Stopped;
    // A finished request is replayed beside the cluster's present state.
    let revision = if scene.path.steps.finished { "overview.revision.now" } else { "summary.revision" };
    // A row has space for either this or the host.
    let prefix = scene.cluster.hosts.is_empty().then_some("etcd ");
    let mark = |done: bool| done.then_some("done");
    let row = |(i, row): (usize, &Vec<&Member>)| {
        let y = 41.0 - 31.0 * i as f64;
        html! {
            <>
                <div class="process member" style={place(736.0, y, 129.0, 26.0)}>
                    if let [m] = row.as_slice() {
                        <b lang="en">{ prefix }{ &m.name }</b>
                        <span class={(m.role == RaftRole::Stopped).then_some("down")}>
                            { t.s(role_key(m.role)) }
                        </span>
                        { host(scene, &m.name, false) }
                    } else {
                        for m in row.iter() {
                            <b
                                lang="en"
                                class={(m.role == RaftRole::Stopped).then_some("down")}
                                title={t.s(role_key(m.role))}
                            >
                                { &m.name }
                            </b>
                            if row.len() == 2 { { host(scene, &m.name, false) } }
                        }
                    }
                </div>
                <div class="disk" style={place(884.0, y - 1.0, 56.0, 28.0)}>{ t.s("overview.disk") }</div>
            </>
        }
    };
    html! {
        <>
            <div class="process etcd" style={place(652.0, 72.0, 213.0, 210.0)}>
                <span>
                    <b lang="en">{ format!("etcd {}", main.name) }</b>
                    { " " }
                    <span class={(main.role == RaftRole::Stopped).then_some("down")}>
                        { t.s(role_key(main.role)) }
                    </span>
                </span>
                if running { <span class="lab">{ t.f(revision, &[("n", num(main.revision))]) }</span> }
                { host(scene, &main.name, true) }
            </div>
            { for rows.iter().enumerate().map(row) }
            <div
                class={classes!("disk", committing.then_some("current"))}
                style={place(884.0, 80.0, 56.0, 134.0)}
            >
                <b>{ t.s("overview.disk") }</b>
                <span class={mark(passed(scene, if write { Stage::DbPage } else { Stage::Range }))}>
                    <span lang="en">{ "db" }</span>
                    if running { <br />{ t.f("kilobytes", &[("n", num(main.db_size / 1000))]) } }
                </span>
                <span class={mark(passed(scene, Stage::Append))} lang="en">{ "WAL" }</span>
            </div>
        </>
    }
}

fn member_arrows(scene: &Scene, write: bool) -> Html {
    let appended = |m: &&Member| {
        scene.path.spans.iter().any(|s| s.stage == Stage::Append && s.passed && s.process == m.name)
    };
    let row = |(i, row): (usize, &Vec<&Member>)| {
        let y = 54.0 - 31.0 * i as f64;
        let copied = write && passed(scene, Stage::Append) && row.iter().any(appended);
        let confirmed = !write
            && passed(scene, Stage::ReadIndex)
            && !skipped_read_index(scene)
            && row.iter().any(|m| m.role != RaftRole::Stopped);
        html! {
            <>
                { arrow(&[(708.0, 84.0), (708.0, y), (736.0, y)], copied || confirmed, false) }
                { arrow(&[(865.0, y), (884.0, y)], copied, false) }
            </>
        }
    };
    let (store, disk) = ((856.0, 113.0), (884.0, 113.0));
    html! {
        <>
            { for arrange_members(scene).1.iter().enumerate().map(row) }
            if write {
                { arrow(&[store, disk], passed(scene, Stage::DbPage), false) }
            } else {
                { arrow(&[disk, store], passed(scene, Stage::Range), false) }
            }
        </>
    }
}

/// Renders the labels of the arrows, and the link from an update to its read.
fn notes(scene: &Scene, layout: Arrangement) -> Html {
    let (t, path) = (scene.ui.t, &scene.path);
    let note = |x, y, width, class: &'static str, text: &str| {
        html! {
            <p class={classes!("note", class)} style={format!("left:{x}px;top:{y}px;width:{width}px")}>
                { text.to_owned() }
            </p>
        }
    };
    let route = phases::nearest(path, scene.cursor().step)
        .find(|(phase, _)| *phase == Phase::Route)
        .map(|(_, span)| span);
    let read = path.steps.passed.iter().rposition(|step| step.phase == Phase::Route);
    let shown_route =
        route.filter(|_| !layout.write && passed(scene, Stage::Route) && scene.expanded().is_none());
    html! {
        <>
            if scene.cluster.members.len() > 1 {
                { note(642, 26, 62, "end", t.s(if layout.write { "overview.replicate" } else { "overview.confirm" })) }
            }
            if layout.write && !layout.direct {
                { note(137, 167, 190, "", t.s("overview.response")) }
                { note(664, 227, 150, "", t.s("overview.event")) }
                if let Some(read) = read {
                    <button
                        class="l read-link"
                        data-do="read"
                        onclick={scene.go(Position::Move(read, protocol::query::Stride::Phase))}
                    >
                        { t.s("overview.read") }
                    </button>
                }
            }
            if let Some(route) = shown_route {
                <p class="note reason">{ i18n::explain::sentence(t, path, route) }</p>
            }
        </>
    }
}
