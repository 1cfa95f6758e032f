//! The whole machine in one picture: clients left, the API server in the middle, etcd right; a write goes right, responses and
//! events come back left. Under each stage that a request has passed is a size breakdown: its height is bytes, its
//! layers are who put them there. A chosen stage opens below, in the room of the watch cache.

use protocol::query::cache::Cache;
use protocol::query::{Cluster, Member, Now, Origin, Path, RaftRole, Request, StageDetail, StageSpan};
use trace::Stage;
use yew::prelude::*;

use super::pipeline::named;
use super::sample;
use super::stage::StagePanel;
use super::start::role_key;
use crate::actions::step;
use crate::components::glossary::Prose;
use crate::components::tree::{origin_class, origin_key};
use crate::i18n::num;
use crate::path::{Group, WRITE};
use crate::state::Ptr;
use crate::state::view::{Pane, Panel, ViewAction, ViewKind};
use crate::ui::{Twin, Ui, icon};

/// Height of the longest size breakdown, px.
const HIGH: f64 = 132.0;

/// What the API server's stages belong to, with how many they are.
const PARTS: [(&str, usize); 4] =
    [("sys.handlers", 3), ("sys.body", 2), ("sys.registry", 4), ("sys.storage", 5)];

/// The ways back, from right to left.
const BACK: [(&str, &[Stage]); 2] = [
    ("sys.answer", &[Stage::Response, Stage::TxnResponse]),
    ("sys.events", &[Stage::Watcher, Stage::WatchCache, Stage::Reflector, Stage::EtcdWatch]),
];

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    pub path: Ptr<Path>,
    pub now: Ptr<Now>,
    /// The last request of a command in a terminal.
    pub typed: Option<Ptr<Request>>,
    pub cache: Option<Ptr<Cache>>,
    /// The stage that was chosen, and its panel.
    pub chosen: Option<u64>,
    pub stage: Option<Ptr<StageDetail>>,
    pub table: bool,
    pub past: bool,
    /// Width and height that an opened stage has, px.
    pub room: (i32, i32),
}

/// Shows the manifest where it has no place beside the drawing.
fn reach(ui: &Ui) -> Callback<MouseEvent> {
    let view = ui.view.clone();
    Callback::from(move |_| {
        view.dispatch(ViewAction::Drawer);
        view.dispatch(ViewAction::Pane(Pane::Inspector));
    })
}

/// What a stage has come to; of one that every member has, what it has come to in this process.
fn class(props: &Props, stage: Stage, process: Option<&str>, stops: &[&StageSpan]) -> &'static str {
    let current = props.now.now.as_ref().filter(|_| props.now.ended.is_none());
    let here = |now: &StageSpan| now.stage == stage && process.is_none_or(|p| now.process == p);
    let next = current.is_some() && props.now.next == Some(stage);
    // An entry comes to the leader first.
    let leads = |p| props.cluster.members.iter().any(|m| m.name == p && m.role == RaftRole::Leader);
    match stops.last() {
        _ if current.is_some_and(here) => "cur",
        Some(stop) if stop.attributes.error().is_some() => "refused",
        Some(_) if stops.iter().any(|stop| stop.passed) => "done",
        // It has begun, but nothing can be seen of it yet.
        Some(_) if next => "next",
        None if next && process.is_none_or(leads) => "next",
        _ => "todo",
    }
}

/// The request that is shown has ended.
fn over(props: &Props) -> bool {
    props.now.ended.is_some() || props.now.trace.is_none() && !props.path.spans.is_empty()
}

/// Of a stage without a stop: it may still come, unless the request is over.
fn unvisited(props: &Props) -> &'static str {
    props.ui.t.s(if over(props) { "path.skipped" } else { "path.todo" })
}

/// What a stage gave on, bytes; of the transaction that is what was sent, not its response.
fn gave(stop: &StageSpan) -> Option<u32> {
    if stop.stage == Stage::ClientTxn { stop.before } else { stop.after }
}

fn stops<'a>(props: &'a Props, stage: Stage, process: Option<&str>) -> Vec<&'a StageSpan> {
    props.path.spans.iter().filter(|s| s.stage == stage && process.is_none_or(|p| s.process == p)).collect()
}

#[component(System)]
pub fn system(props: &Props) -> Html {
    let t = props.ui.t;
    let following = !props.path.spans.is_empty();
    let head = match (following, over(props)) {
        (false, _) => "sys.rest",
        (true, false) => "sys.following",
        (true, true) => "sys.ended",
    };
    // The current stage is kept in sight.
    use_effect_with(props.now.now.as_ref().map(|stop| stop.span), |_| crate::keys::reveal(".sst.cur"));
    let view = props.ui.view.clone();
    let lessons = Callback::from(move |_: MouseEvent| view.dispatch(ViewAction::Panel(Some(Panel::Lesson))));
    html! {
        <div class="sys">
            <div class="ph"><span class="cut">{ t.s(head) }</span><span class="sp" />
                if !following { <button class="btn sm" data-do="lessons" onclick={lessons}>{ t.s("lesson.title") }</button> }<Twin ui={props.ui.clone()} table={props.table} /></div>
            if props.table { { table(props) } } else {
                <div class="sysbody scroll">
                    { clients(props, following) }
                    { server(props) }
                    { etcd(props) }
                </div>
            }
        </div>
    }
}

fn clients(props: &Props, following: bool) -> Html {
    let t = props.ui.t;
    let request = &props.path.request;
    let kubectl = stops(props, Stage::Kubectl, None);
    let origins = props.path.spans.iter().flat_map(|s| &s.size_breakdown).map(|(o, _)| *o);
    let mut origins: Vec<Origin> = origins.collect();
    origins.sort_unstable();
    origins.dedup();
    html! {
        <section class="syscol" aria-label={t.s("sys.clients")}>
            <h3>{ t.s("sys.clients") }</h3>
            <div class="sclient"><b lang="en">{ "kubectl" }</b>
                if following { <span class="lab mono" lang="en">{ format!("{} {}", request.verb, request.target) }</span> } else { <span class="lab">{ t.s("sys.waits") }</span><button class="l lab reach" data-do="manifest" onclick={reach(&props.ui)}>{ t.s("sys.manifest") }</button> }
                { dot(props, Stage::Kubectl, None, &kubectl, true) }</div>
            { for props.typed.iter().filter(|typed| typed.trace > request.trace).map(|r| typed(&props.ui, r)) }
            if following {
                <ul class="plain lgd"><li class="lab">{ t.s("sys.height") }</li>
                    { for origins.into_iter().map(|o| html! { <li><i class={classes!("swatch", "new", origin_class(o))} />{ t.s(origin_key(o)) }</li> }) }
                </ul>
            }
            <span class="sp" />
            if let Some(c) = &props.cache {
                <ul class="plain swatch-list" aria-label={t.s("cache.watchers")}>{ for names(c).into_iter().map(|n| html! { <li><span class="back" aria-hidden="true" /><span lang="en">{ n }</span></li> }) }</ul>
            }
        </section>
    }
}

/// A request that a person has made and does not look at, with the way to do so.
fn typed(ui: &Ui, r: &Request) -> Html {
    let (t, ui, trace) = (ui.t, ui.clone(), r.trace);
    html! {
        <div class="styped"><span class="lab">{ t.s("sys.typed") }</span>
            <span class="mono" lang="en">{ format!("{} {}", r.verb, named(&r.target)) }</span>
            <button class="btn sm" data-do="typed" onclick={Callback::from(move |_| step::follow(&ui, trace))}>{ t.s("sys.typed.show") }</button></div>
    }
}

/// Who watches, each once.
fn names(c: &Cache) -> Vec<String> {
    let mut names: Vec<String> = c.watchers.iter().map(|w| w.client.clone()).collect();
    names.sort_unstable();
    names.dedup();
    names.truncate(5);
    names
}

/// A stage as a point on its line; it can be opened once it has been passed.
fn dot(props: &Props, stage: Stage, process: Option<&str>, stops: &[&StageSpan], named: bool) -> Html {
    let t = props.ui.t;
    let class = class(props, stage, process, stops);
    let said = match class {
        "cur" => t.s("path.current"),
        "done" => t.s("path.done"),
        "next" => t.s("path.next"),
        "refused" => t.s("path.refused"),
        _ => unvisited(props),
    };
    let (view, span) = (props.ui.view.clone(), stops.last().map(|s| s.span));
    let on = span.is_some() && props.chosen == span;
    let click = Callback::from(move |_: MouseEvent| {
        if span.is_some() {
            view.dispatch(ViewAction::Span(if on { None } else { span }));
        }
    });
    html! {
        <button type="button" class={classes!("sst", class, on.then_some("sel"), (props.past && class == "cur").then_some("past"))} aria-pressed={on.to_string()}
            aria-disabled={span.is_none().to_string()} aria-current={(class == "cur").then_some("step")} data-at={stage.id()} onclick={click}>
            <span class={if named { "vh" } else { "sn" }} lang="en">{ stage.name() }</span><span class="sd" /><span class="vh">{ said }</span>
        </button>
    }
}

/// The layers of a size breakdown; what this stage added is solid, what came in is a tint.
fn core(before: Option<&StageSpan>, stop: &StageSpan, longest: u32) -> Html {
    let Some(after) = gave(stop).filter(|_| longest > 0) else { return Html::default() };
    let px = |n: u32| format!("height:{:.1}px", f64::from(n) * HIGH / f64::from(longest));
    let had = |o: Origin| {
        before.and_then(|b| b.size_breakdown.iter().find(|(x, _)| *x == o)).map_or(0, |(_, n)| *n)
    };
    html! {
        <span class="col" aria-hidden="true">
            if stop.size_breakdown.is_empty() { <i class="sealed" style={px(after)} /> }
            { for stop.size_breakdown.iter().map(|(o, n)| {
                let old = had(*o).min(*n);
                html! {
                    <>
                        if *n > old { <i class={classes!("new", origin_class(*o))} style={px(*n - old)} /> }
                        if old > 0 { <i class={origin_class(*o)} style={px(old)} /> }
                    </>
                }
            }) }
            if before.is_none_or(|b| gave(b) != Some(after)) { <span class="lab">{ num(after) }</span> }
        </span>
    }
}

fn server(props: &Props) -> Html {
    let t = props.ui.t;
    let longest = sample::scale(&props.path);
    let mut before: Option<&StageSpan> = None;
    let columns: Vec<Html> = WRITE
        .iter()
        .filter(|(_, group)| *group == Group::ApiServer)
        .map(|&(stage, _)| {
            let passed = stops(props, stage, None);
            // What a stage only looks at goes on as it came.
            let seen =
                passed.last().map(|stop| if stop.after.is_some() { *stop } else { before.unwrap_or(stop) });
            let core = seen.map(|stop| core(before, stop, longest)).unwrap_or_default();
            before = passed.last().copied().filter(|s| !s.size_breakdown.is_empty()).or(before);
            html! { <li>{ dot(props, stage, None, &passed, false) }{ core }</li> }
        })
        .collect();
    let state = props.cluster.processes.iter().find(|p| p.name == "kube-apiserver");
    html! {
        <section class="sbox sapi" aria-label={"kube-apiserver"}>
            <h3 lang="en">{ "kube-apiserver" }<span class="lab">{ state.map(|p| p.state.clone()) }</span></h3>
            <div class="sparts" aria-hidden="true">{ for PARTS.iter().map(|(key, n)| html! { <span class="lab" style={format!("grid-column:span {n}")}>{ t.f(key, &[]) }</span> }) }</div>
            <ol class="plain sline fourteen" aria-label={t.s("path.label")}>{ for columns }</ol>
            if props.path.spans.is_empty() {
                <div class="srest">{ for PARTS.iter().map(|(key, _)| html! { <span>{ t.f(&format!("{key}.text"), &[]) }</span> }) }</div>
            }
            { for BACK.iter().map(|(key, stages)| html! {
                <div class="sback"><span class="lab">{ "← " }{ t.f(key, &[]) }</span><ol class="plain">{ for stages.iter().map(|&s| html! { <li>{ dot(props, s, None, &stops(props, s, None), false) }</li> }) }</ol></div>
            }) }
            if let (Some(stage), true) = (&props.stage, props.chosen.is_some()) {
                <div class="lens"><button class="tool sm" aria-label={t.s("panel.close")} onclick={{
                        let view = props.ui.view.clone();
                        Callback::from(move |_: MouseEvent| view.dispatch(ViewAction::Span(None)))
                    }}>{ icon("cross") }</button>
                    <StagePanel ui={props.ui.clone()} stage={stage.clone()} path={props.path.clone()} cluster={props.cluster.clone()} wide={16usize} room={props.room}>{ Html::default() }</StagePanel></div>
            } else if let Some(c) = &props.cache {
                { store(props, c) }
            }
        </section>
    }
}

/// The watch cache at rest: a small ring, and the caches of the other resources.
fn store(props: &Props, c: &Cache) -> Html {
    let t = props.ui.t;
    let open = |name: String| {
        let view = props.ui.view.clone();
        Callback::from(move |_: MouseEvent| {
            view.dispatch(ViewAction::Cache(name.clone()));
            view.dispatch(ViewAction::Show(ViewKind::Cache));
        })
    };
    let mut others: Vec<_> = c.all.iter().filter(|r| r.name != c.name && r.objects > 0).collect();
    others.sort_by_key(|r| core::cmp::Reverse(r.objects));
    let filled = f64::from(c.count) / f64::from(c.capacity.max(1)) * 100.0;
    html! {
        <div class="scache">
            <button type="button" class="mini" onclick={open(c.name.clone())}>
                <svg width="132" height="132" viewBox="0 0 132 132" aria-hidden="true">
                    <circle class="r0" cx="66" cy="66" r="58" pathLength="100" />
                    <circle class="r1" cx="66" cy="66" r="58" pathLength="100" stroke-dasharray={format!("{filled:.1} 100")} transform="rotate(180 66 66)" />
                </svg>
                <span class="in"><b><span lang="en">{ &c.name }</span>{ " " }{ num(c.objects) }</b><span class="lab">{ t.f("sys.at", &[("n", num(c.revision))]) }</span><span class="vh">{ t.f("sys.open", &[("name", c.name.clone())]) }</span></span>
            </button>
            <div><b>{ t.s("view.cache") }</b><p class="ink2"><Prose ui={props.ui.clone()} text={t.s("sys.cache")} /></p>
                <ul class="plain others">{ for others.into_iter().take(8).map(|r| html! { <li><button class="l" lang="en" title={r.name.clone()} onclick={open(r.name.clone())}>{ r.name.split('.').next().unwrap_or_default().to_string() }</button>{ " " }<span class="lab">{ num(r.objects) }</span></li> }) }</ul></div>
        </div>
    }
}

fn etcd(props: &Props) -> Html {
    let t = props.ui.t;
    let mut members: Vec<&Member> = props.cluster.members.iter().collect();
    members.sort_by_key(|m| m.role != RaftRole::Leader);
    html! {
        <section class="syscol" aria-label={"etcd"}>
            { for members.into_iter().map(|m| member(props, m)) }
            <p class="lab">{ t.s("sys.pages") }</p>
        </section>
    }
}

fn member(props: &Props, m: &Member) -> Html {
    let t = props.ui.t;
    let leads = m.role == RaftRole::Leader;
    let view = props.ui.view.clone();
    let open = Callback::from(move |_: MouseEvent| view.dispatch(ViewAction::Show(ViewKind::Consensus)));
    let passed = [Stage::Append, Stage::Apply, Stage::Mvcc, Stage::DbPage];
    html! {
        <div class={classes!("sbox", leads.then_some("leads"))}>
            <h3><button class="l" lang="en" onclick={open}>{ format!("etcd {}", m.name) }</button><span class="lab">{ t.s(role_key(m.role)) }</span></h3>
            <ol class="plain sline" aria-label={t.f("cluster.log", &[("name", m.name.clone())])}>
                { for WRITE.iter().filter(|(s, g)| *g == Group::Etcd && (leads || passed.contains(s))).map(|&(stage, _)| {
                    let here = (!leads || passed.contains(&stage)).then_some(m.name.as_str());
                    html! { <li>{ dot(props, stage, here, &stops(props, stage, here), false) }</li> }
                }) }
            </ol>
            <div class="slog" aria-hidden="true">{ for m.log.iter().rev().take(8).rev().map(|e| html! { <i class={(e.index > m.commit).then_some("un")} title={e.what.clone()}>{ e.index }</i> }) }</div>
            <p class="lab">{ t.f("cluster.applied", &[("commit", num(m.commit)), ("applied", num(m.applied)), ("revision", num(m.revision))]) }</p>
        </div>
    }
}

/// The same as rows: every stage with what it gave and whose bytes they are.
fn table(props: &Props) -> Html {
    let t = props.ui.t;
    let back = BACK.iter().flat_map(|(_, s)| s.iter().rev().copied());
    html! {
        <div class="scroll fill" tabindex="0" role="group" aria-label={t.s("path.label")}>
            <table class="tbl padtbl"><thead><tr><th>{ t.s("station.label") }</th><th>{ t.s("start.process") }</th><th>{ t.s("start.state") }</th><th class="r">{ t.s("tree.bytes") }</th><th>{ t.s("sample.label") }</th></tr></thead>
                <tbody>{ for WRITE.iter().map(|(s, _)| *s).chain(back).map(|stage| {
                    let passed = stops(props, stage, None);
                    let stop = passed.last();
                    let state = match class(props, stage, None, &passed) {
                        "cur" => t.s("path.current"),
                        "done" => t.s("path.done"),
                        "next" => t.s("path.next"),
                        "refused" => t.s("path.refused"),
                        _ => unvisited(props),
                    };
                    let whose: Vec<String> = stop.iter().flat_map(|s| &s.size_breakdown).map(|(o, n)| format!("{} {}", t.s(origin_key(*o)), num(*n))).collect();
                    html! { <tr><td lang="en"><b>{ stage.name() }</b></td><td lang="en">{ stop.map(|s| s.process.clone()) }</td><td>{ state }</td>
                        <td class="r">{ stop.and_then(|s| gave(s)).map(num) }</td><td class="wrap">{ whose.join(", ") }</td></tr> }
                }) }</tbody></table>
        </div>
    }
}
