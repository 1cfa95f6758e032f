//! The path: every stage in its row, what has been done, where the followed request is, what is next. Position means
//! depth: down is a write, up the response and the watch.

use std::rc::Rc;

use protocol::query::{ClientFilter, Cluster, Held, Now, Path, RaftRole, Request, StageDetail, StageSpan};
use protocol::view::Breakpoint;
use protocol::{Fault, Input};
use trace::Stage;
use yew::prelude::*;

use super::breakpoints::Breakpoints;
use super::sample;
use super::stage::StagePanel;
use super::start::Start;
use crate::actions::{hold, step};
use crate::components::glossary::Prose;
use crate::decision;
use crate::host;
use crate::i18n::num;
use crate::path::{self, READ, WRITE};
use crate::sentence;
use crate::state::Ptr;
use crate::state::view::ViewAction;
use crate::ui::{Seg, Ui};

/// What is above and below the rows of the path, px: its head, and the folded requests and breakpoints.
const HEADS: i32 = 86;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub path: Ptr<Path>,
    pub now: Ptr<Now>,
    pub stage: Option<Ptr<StageDetail>>,
    pub requests: Ptr<Vec<Request>>,
    pub cluster: Ptr<Cluster>,
    /// A stage chosen by hand.
    pub chosen: Option<u64>,
    pub past: bool,
    pub wide: usize,
    /// The path is above the panel instead of beside it.
    pub narrow: bool,
    /// Width and height that the stage panel has, px.
    pub room: (i32, i32),
    /// A stage that has not run, chosen by hand.
    pub ahead: Option<Stage>,
    /// How fast time runs when it goes on, times 1000.
    pub speed: u32,
    pub breakpoints: Vec<Breakpoint>,
    /// Whose requests are listed, and whether reads are among them.
    pub asker: ClientFilter,
    pub reads: bool,
    /// Where a saved world was taken up again.
    pub loaded: Option<u64>,
}

/// What a row's stage has come to.
#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Done,
    Current,
    Next,
    Todo,
    Refused,
}

fn stops_of(path: &Path, stage: Stage) -> Vec<&StageSpan> {
    path.spans.iter().filter(|s| s.stage == stage).collect()
}

fn state(props: &Props, stage: Stage, stops: &[&StageSpan]) -> State {
    let current = props.now.now.as_ref().filter(|_| props.now.ended.is_none());
    if let Some(now) = current
        && now.stage == stage
    {
        return State::Current;
    }
    match stops.last() {
        Some(stop) if stop.attributes.error().is_some() => State::Refused,
        Some(_) if stops.iter().any(|s| s.passed) => State::Done,
        // It may have begun; what it decides is not there yet.
        _ if current.is_some() && props.now.next == Some(stage) => State::Next,
        _ => State::Todo,
    }
}

#[component(Pipeline)]
pub fn pipeline(props: &Props) -> Html {
    let t = props.ui.t;
    let following = !props.path.spans.is_empty();
    let unfolded = use_state(|| false);
    // The current row is kept in sight.
    use_effect_with((props.now.now.as_ref().map(|stop| stop.span), props.requests.len()), |_| {
        crate::keys::reveal(".st.cur,.rd.cur")
    });
    html! {
        <div class="pipe" style={format!("--high:{}px", props.room.1 - HEADS)}>
            <div class="path">
                <div class="hd"><span /><span /><span>{ t.s("path.write") }</span><span /><span>{ t.s("path.read") }</span></div>
                <div class="scroll">{ rows(props, &unfolded) }</div>
                { for props.now.holds.iter().map(|h| held(props, h)) }
                <Requests ui={props.ui.clone()} requests={props.requests.clone()} trace={following.then_some(props.path.request.trace)} asker={props.asker} reads={props.reads} loaded={props.loaded} />
                <Breakpoints ui={props.ui.clone()} list={props.breakpoints.clone()} />
            </div>
            if let Some(stage) = props.ahead {
                { ahead(props, stage) }
            } else if let (Some(stage), true) = (&props.stage, following) {
                <StagePanel ui={props.ui.clone()} stage={stage.clone()} path={props.path.clone()} cluster={props.cluster.clone()}
                    wide={props.wide} room={props.room}>{ acts(props, stage) }</StagePanel>
            } else if following {
                <div class="station"><div class="head"><h2 lang="en">{ props.path.spans.last().map(|s| s.stage.name()).unwrap_or_default() }</h2></div></div>
            } else {
                <Start ui={props.ui.clone()} cluster={props.cluster.clone()} />
            }
        </div>
    }
}

/// How many done stages are above the current one when the others are folded.
const NEAR: usize = 3;

/// On a narrow screen the stages that are long done take one line: how many they are.
fn folded(props: &Props) -> usize {
    let done = |stage: Stage| {
        let stops = stops_of(&props.path, stage);
        state(props, stage, &stops) == State::Done
    };
    let run = WRITE.iter().take_while(|(stage, _)| done(*stage)).count();
    if !props.narrow || run <= NEAR + 1 { 0 } else { run - NEAR }
}

fn rows(props: &Props, unfolded: &UseStateHandle<bool>) -> Html {
    let t = props.ui.t;
    let hidden = if **unfolded { 0 } else { folded(props) };
    let open = {
        let unfolded = unfolded.clone();
        Callback::from(move |_: MouseEvent| unfolded.set(true))
    };
    let groups: Vec<_> = [path::Group::Client, path::Group::ApiServer, path::Group::Etcd].into();
    let onkeydown = Callback::from(|e: KeyboardEvent| {
        let step = match e.key().as_str() {
            "ArrowDown" => 1,
            "ArrowUp" => -1,
            _ => return,
        };
        // Plain arrows move among the rows; the rows themselves are buttons.
        if crate::keys::move_focus(&e, "button.st", step) {
            e.prevent_default();
        }
    });
    html! {
        <div class="rows" role="group" aria-label={t.s("path.label")} {onkeydown}>
            if hidden > 0 {
                <button type="button" class="fold" onclick={open}><span aria-hidden="true">{ "✓" }</span>
                    <span>{ t.f("path.folded", &[("n", hidden.to_string()), ("last", WRITE[hidden - 1].0.name().into())]) }</span>
                    <span class="sp" /><span class="lab">{ t.s("path.unfold") }</span></button>
            }
            { for groups.into_iter().map(|group| html! {
                <ol class="grp" aria-label={group.name()}>
                    { for WRITE.iter().enumerate().filter(|(n, (_, g))| *g == group && *n >= hidden).enumerate().map(|(i, (n, (stage, _)))| {
                        row(props, *stage, n, (i == 0).then(|| group.name()))
                    }) }
                </ol>
            }) }
        </div>
    }
}

fn row(props: &Props, stage: Stage, n: usize, group: Option<&'static str>) -> Html {
    let t = props.ui.t;
    let stops = stops_of(&props.path, stage);
    let state = state(props, stage, &stops);
    let chosen = props.chosen.is_some_and(|span| stops.iter().any(|s| s.span == span));
    let class = match state {
        State::Done => "done",
        State::Current if props.past => "cur past",
        State::Current => "cur",
        State::Next => "todo next",
        State::Todo => "todo",
        State::Refused => "done refused",
    };
    let outcome = match (state, props.path.spans.is_empty()) {
        (State::Todo | State::Next, false) => String::new(),
        (_, true) => t.f(&format!("row.{}", stage.id()), &[]),
        _ => decision::outcome(t, &stops),
    };
    let read = READ.iter().find(|(_, row)| *row == stage).map(|(s, _)| *s);
    let read_stops = read.map(|s| stops_of(&props.path, s)).unwrap_or_default();
    let said = match state {
        State::Done => t.s("path.done"),
        State::Current => t.s("path.current"),
        State::Next => t.s("path.next"),
        State::Todo => t.s("path.todo"),
        State::Refused => t.s("path.refused"),
    };
    let (view, span) = (props.ui.view.clone(), stops.last().map(|s| s.span));
    let click = Callback::from(move |_: MouseEvent| {
        view.dispatch(match span {
            Some(span) => ViewAction::Span(Some(span)),
            None => ViewAction::Ahead(stage),
        });
    });
    let held = props.now.holds.iter().any(|h| h.stage == stage);
    let longest = sample::scale(&props.path);
    html! {
        <li class="line">
            <button type="button" class={classes!("st", class, (n == 0).then_some("first"), (n + 1 == WRITE.len()).then_some("last"), (chosen || props.ahead == Some(stage)).then_some("sel"), held.then_some("held"))}
                aria-current={(state == State::Current).then_some("step")}
                data-stage={stage.id()} onclick={click}>
                <span class="p">{ group.unwrap_or("") }</span>
                <span class="d w" />
                <span class="n" lang="en">{ stage.name() }</span>
                <span class="vh">{ said }</span>
                if held { <span class="vh">{ t.s("requests.held") }</span> }
                <span class="o" title={stops.last().and_then(|s| s.attributes.error().map(str::to_owned))}>{ outcome }</span>
                { for stops.last().map(|stop| sample::bar(stop, longest)) }
            </button>
            { read_cell(props, read, &read_stops) }
        </li>
    }
}

/// The panel of a stage that has not run: what it will do, and how to get there.
fn ahead(props: &Props, stage: Stage) -> Html {
    let t = props.ui.t;
    let ui = props.ui.clone();
    html! {
        <div class="station">
            <div class="head"><h2 lang="en">{ stage.name() }</h2><span class="ink2 cut">{ t.f(&format!("gloss.{}", stage.id()), &[]) }</span>
                <span class="sp" /><span class="lab">{ sentence::place(t, stage).unwrap_or_default() }</span></div>
            <div class="pad">
                <p class="ink2"><Prose ui={props.ui.clone()} text={sentence::next(t, stage)} /></p>
                if props.now.trace.is_some() && props.now.ended.is_none() {
                    <div class="row gap"><button class="btn" onclick={Callback::from(move |_| step::until(&ui, stage))}>{ t.f("do.step", &[("station", stage.name().into())]) }</button></div>
                }
            </div>
        </div>
    }
}

/// What can be done where the followed request is: hold it while the world goes on, or stop the leader.
fn acts(props: &Props, stage: &StageDetail) -> Html {
    let t = props.ui.t;
    let here = props.now.now.as_ref().is_some_and(|stop| stop.span == stage.span.span);
    if !here || props.past || props.now.ended.is_some() {
        return Html::default();
    }
    let leader = props.cluster.members.iter().find(|m| m.role == RaftRole::Leader).map(|m| m.name.clone());
    let speed = props.speed;
    html! {
        <div class="bar acts">
            if let Some((trace, next)) = hold::place(&props.now) {
                <button class="btn sm" data-do="hold" title={t.s("hold.text")} onclick={Callback::from(move |_: MouseEvent| hold::begin(trace, next, speed))}>{ t.f("hold.hold", &[("station", next.name().into())]) }</button>
            }
            <span class="sp" />
            if let Some(leader) = leader {
                <button class="btn sm" data-do="crash-leader" onclick={{ let process = leader.clone();
                    Callback::from(move |_: MouseEvent| host::input(Input::Fault(Fault::Crash { process: process.clone() }))) }}>{ t.f("fault.leader", &[("process", leader)]) }</button>
            }
        </div>
    }
}

/// A hold in force: what waits at it, and the way to let it go.
fn held(props: &Props, h: &Held) -> Html {
    let t = props.ui.t;
    let request = h.waiting.first();
    let title = request.map(ToString::to_string);
    // The label has the resource and name; the tooltip has the full request.
    let short = request.map(|request| {
        let (verb, target) = (request.verb(), request.path());
        let last = target.rmatch_indices('/').nth(1).map_or(target, |(at, _)| &target[at..]);
        format!("{verb} …{last}")
    });
    let (hold, ui, trace) = (h.clone(), props.ui.clone(), h.trace);
    let follow = Callback::from(move |_: MouseEvent| {
        if let Some(trace) = trace {
            step::follow(&ui, trace);
        }
    });
    html! {
        <div class="bar waits" data-cell="held">
            <span aria-hidden="true">{ "❙❙" }</span>
            <button class="l mono cut" lang="en" title={title} onclick={follow}>{ short.unwrap_or_default() }</button>
            <span class="lab">{ t.f("hold.at", &[("station", h.stage.name().into())]) }</span><span class="sp" />
            <button class="btn sm" data-do="release" onclick={Callback::from(move |_: MouseEvent| hold::release(&hold))}>{ t.s("hold.release") }</button>
        </div>
    }
}

fn read_cell(props: &Props, stage: Option<Stage>, stops: &[&StageSpan]) -> Html {
    let Some(stage) = stage else { return html! { <span class="rd"><span class="d r gap" /></span> } };
    let done = stops.iter().any(|s| s.passed);
    let current = props.now.now.as_ref().is_some_and(|now| now.stage == stage) && props.now.ended.is_none();
    let (view, span) = (props.ui.view.clone(), stops.last().map(|s| s.span));
    let click = Callback::from(move |_: MouseEvent| {
        if let Some(span) = span {
            view.dispatch(ViewAction::Span(Some(span)));
        }
    });
    let class = classes!("rd", done.then_some("done"), current.then_some("cur"));
    html! {
        <button type="button" {class} aria-disabled={(!done).to_string()} aria-current={current.then_some("step")} data-stage={stage.id()} onclick={click}>
            <span class="d r" /><span class="rn" lang="en">{ stage.name() }</span>
        </button>
    }
}

#[derive(Clone, Properties, PartialEq)]
struct RequestsProps {
    ui: Ui,
    requests: Ptr<Vec<Request>>,
    /// The one that is followed.
    trace: Option<u64>,
    asker: ClientFilter,
    reads: bool,
    loaded: Option<u64>,
}

/// Whose requests can be chosen.
const ASKERS: [(ClientFilter, &str); 3] = [
    (ClientFilter::All, "requests.anyone"),
    (ClientFilter::Users, "requests.people"),
    (ClientFilter::Components, "requests.components"),
];

/// The newest requests, folded to one line: each can be followed.
#[component(Requests)]
fn requests(props: &RequestsProps) -> Html {
    let t = props.ui.t;
    let open = use_state(|| false);
    if props.requests.is_empty() && !*open {
        return Html::default();
    }
    let (view, asked) = (props.ui.view.clone(), props.ui.view.clone());
    let whose = Callback::from(move |i: usize| view.dispatch(ViewAction::ClientFilter(ASKERS[i].0)));
    let reads = !props.reads;
    let reading = Callback::from(move |_: MouseEvent| asked.dispatch(ViewAction::Reads(reads)));
    let chosen = ASKERS.iter().position(|(asker, _)| *asker == props.asker).unwrap_or(0);
    let options: Vec<AttrValue> = ASKERS.iter().map(|(_, key)| t.s(key).into()).collect();
    let toggle = {
        let open = open.clone();
        Callback::from(move |_: MouseEvent| open.set(!*open))
    };
    html! {
        <section class="reqs" aria-label={t.s("requests.label")}>
            <button type="button" class="ph" aria-expanded={open.to_string()} onclick={toggle}>
                <span class="tw" aria-hidden="true">{ if *open { "▾" } else { "▸" } }</span>
                <b>{ t.s(if props.reads { "requests.title.all" } else { "requests.title" }) }</b><span class="lab">{ t.f("requests.count", &[("n", props.requests.len().to_string())]) }</span>
                <span class="sp" /><span class="lab cut">{ t.s("requests.hint") }</span></button>
            if *open {
                <div class="row padx"><Seg label={t.s("requests.whose")} {options} {chosen} choose={whose} /><span class="sp" />
                    <button class="btn sm" data-do="reads" aria-pressed={props.reads.to_string()} onclick={reading}>{ t.s("requests.reads") }</button></div>
                <Rows key={format!("{chosen}{reads}")} ..props.clone() />
                if let Some(revision) = props.loaded { <p class="lab padx">{ t.f("requests.anew", &[("revision", num(revision))]) }</p> }
            }
        </section>
    }
}

/// Their rows. While the pointer is on them none comes or goes: a click means what was under it.
#[component(Rows)]
fn request_rows(props: &RequestsProps) -> Html {
    let still = use_state(|| None::<Ptr<Vec<Request>>>);
    let hold = |list: Option<Ptr<Vec<Request>>>| {
        let still = still.clone();
        Callback::from(move |_: PointerEvent| still.set(list.clone()))
    };
    let newest = |old: &Request| props.requests.iter().find(|r| r.trace == old.trace).unwrap_or(old).clone();
    let rows = still.as_ref().unwrap_or(&props.requests).iter().map(newest);
    html! {
        <div class="scroll" onpointerenter={hold(Some(props.requests.clone()))} onpointerleave={hold(None)}>
            { for rows.map(|r| request_row(props, &r)) }</div>
    }
}

/// Where the resource begins in a path of the API: `pods/dnsutils` in `/api/v1/namespaces/default/pods/dnsutils`.
fn resource(path: &str) -> usize {
    let slashes: Vec<usize> = path.match_indices('/').map(|(i, _)| i).collect();
    let group = match path {
        p if p.starts_with("/api/") => 2,
        p if p.starts_with("/apis/") => 3,
        _ => return 0,
    };
    let Some(&at) = slashes.get(group) else { return 0 };
    // A namespace's own parts are no resources in it.
    let own = ["/status", "/finalize"].iter().any(|part| path.ends_with(part)) && slashes.len() == group + 3;
    match slashes.get(group + 2) {
        Some(&inner) if path[at..].starts_with("/namespaces/") && !own => inner + 1,
        _ => at + 1,
    }
}

/// What a request names: resource and name, without its query.
pub fn named(target: &str) -> &str {
    let path = target.split('?').next().unwrap_or(target);
    &path[resource(path)..]
}

fn request_row(props: &RequestsProps, r: &Request) -> Html {
    let t = props.ui.t;
    let on = props.trace == Some(r.trace);
    let (ui, trace) = (props.ui.clone(), r.trace);
    let click = Callback::from(move |_: MouseEvent| step::follow(&ui, trace));
    let (class, end): (_, Rc<str>) = match (&r.outcome, &r.open_span) {
        (Some(outcome), _) => {
            (if outcome.code >= 400 { "bad" } else { "ok" }, outcome.code.to_string().into())
        }
        (None, Some(name)) => ("at", name.as_str().into()),
        (None, None) => ("", "".into()),
    };
    let mark = match class {
        "bad" => "✕ ",
        "ok" => "✓ ",
        _ => "",
    };
    html! {
        <button type="button" class={classes!("req", on.then_some("on"))} aria-pressed={on.to_string()} key={r.trace.to_string()} onclick={click}
            title={format!("{} {}", r.verb, r.target)}>
            <span class="mono verb" lang="en">{ &r.verb }</span>
            <span class="mono cut" lang="en" title={r.target.clone()}>{ named(&r.target) }</span>
            <span class="lab cut" lang="en">{ r.client.name() }</span>
            <span class={classes!("lab", class)} lang="en">{ mark }{ end }{ if r.held { format!(" {}", t.s("requests.held")) } else { String::new() } }</span>
        </button>
    }
}

#[cfg(test)]
mod tests {
    use super::named;

    #[test]
    fn a_path_names_a_resource() {
        assert_eq!(named("/api/v1/namespaces/default/pods/dnsutils/status"), "pods/dnsutils/status");
        assert_eq!(named("/apis/apps/v1/namespaces/default/deployments"), "deployments");
        assert_eq!(named("/api/v1/nodes/node-1"), "nodes/node-1");
        assert_eq!(named("/api/v1/namespaces/default"), "namespaces/default");
        assert_eq!(named("/api/v1/namespaces/default/status"), "namespaces/default/status");
        assert_eq!(named("/test/a b"), "/test/a b");
    }
}
