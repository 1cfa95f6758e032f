//! The frame: who owns which state, how the engine's messages reach them, and which part is where.

use std::cell::RefCell;

use gloo::events::{EventListener, EventListenerOptions};
use protocol::Run;
use protocol::query::{Cluster, RaftRole, Source};
use protocol::samples::SAMPLES;
use protocol::view::Follow;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

use crate::actions::{apply, edit, lesson, step};
use crate::components::glossary::{Glossary, use_glossary};
use crate::components::inspector::Inspector;
use crate::components::lesson::LessonPanel;
use crate::components::notice;
use crate::components::nowbar::{NowBar, StepRow, clock};
use crate::components::palette::Palette;
use crate::components::panels::{Rail, SidePanel};
use crate::components::spans::SpanTable;
use crate::components::strip::TraceStrip;
use crate::components::terminals::{self, Terminals};
use crate::components::top::{More, Tabs, TopBar};
use crate::host;
use crate::i18n::T;
use crate::keys::Keys;
use crate::layout;
use crate::receive;
use crate::state::Ptr;
use crate::state::address;
use crate::state::link::{Link, Slots, deal};
use crate::state::prefs::Prefs;
use crate::state::session::{Session, SessionAction};
use crate::state::view::{Pane, Panel, View, ViewAction, ViewKind};
use crate::subscriptions;
use crate::texts::use_texts;
use crate::ui::Ui;
use crate::views::bytes::BytesView;
use crate::views::encryption::EncryptionView;
use crate::views::keys::Keyspace;
use crate::views::metrics::MetricsView;
use crate::views::overview::pipeline::Pipeline;
use crate::views::overview::system::System;
use crate::views::raft::Consensus;
use crate::views::watch_cache::{self, CacheView};

/// Width and height of the window, px.
fn size() -> (i32, i32) {
    let px = |v: Result<JsValue, JsValue>| v.ok().and_then(|v| v.as_f64()).unwrap_or(1000.0) as i32;
    web_sys::window().map_or((1440, 900), |w| (px(w.inner_width()), px(w.inner_height())))
}

/// Owns the highlighted field, outside of the frame: a pointer that moves concerns only the parts that draw fields.
#[component(App)]
pub fn app() -> Html {
    let link = use_reducer_eq(Link::default);
    let linked = use_memo((), |()| Ptr::<RefCell<Link>>::default());
    linked.replace((*link).clone());
    html! { <ContextProvider<Link> context={(*link).clone()}><Frame link={link.dispatcher()} linked={(*linked).clone()} /></ContextProvider<Link>> }
}

#[derive(Properties, PartialEq)]
struct Props {
    link: UseReducerDispatcher<Link>,
    /// What is hot when a key is pressed.
    linked: Ptr<RefCell<Link>>,
}

#[component(Frame)]
fn frame(props: &Props) -> Html {
    let (name, text) = SAMPLES[0];
    let prefs = use_reducer(Prefs::load);
    let session = use_reducer(Session::default);
    let view = use_reducer_eq(move || {
        let kept = edit::kept().filter(|_| !address::embedded());
        let view = kept.unwrap_or_else(|| View::new(&format!("~/{name}"), text));
        // Where the screen is narrow the machine is the vertical line of its stages.
        let view_kind = if self::size().0 < 720 { ViewKind::Pipeline } else { view.view_kind };
        address::read(View { view_kind, ..view })
    });
    let size = use_state(size);
    let t = T(prefs.lang);
    let glossary = use_glossary(prefs.lang.tag());
    let embedded = use_memo((), |()| address::embedded());
    let embedded = *embedded;
    let ui = Ui { t, view: view.dispatcher(), link: props.link.clone(), session: session.dispatcher() };

    // A figure's world and a lesson's are not the person's own; a second tab keeps nothing.
    let own = !embedded && session.lesson.is_none() && !session.elsewhere;
    let shown = use_mut_ref(|| false);
    *shown.borrow_mut() =
        own && session.ready && !session.another && !session.guest && !session.looking_back();
    // The worker's messages, the window's size, the system's theme: for as long as the page lives.
    {
        let (dispatch, size, view) = (session.dispatcher(), size.clone(), view.dispatcher());
        use_effect_with((), move |_| {
            let own = shown.clone();
            receive::listen(dispatch, move || *own.borrow());
            let window = gloo::utils::window();
            let leaving = move |_: &web_sys::Event| {
                if *shown.borrow() {
                    terminals::keep();
                }
            };
            EventListener::new(&window, "pagehide", leaving).forget();
            EventListener::new(&window, "resize", move |_| size.set(self::size())).forget();
            let back = move |_: &web_sys::Event| {
                if let Some(view_kind) = address::named() {
                    view.dispatch(ViewAction::Show(view_kind));
                }
            };
            EventListener::new(&window, "popstate", back).forget();
        });
    }
    {
        let prefs = prefs.clone();
        use_effect_with((prefs.theme, prefs.lang), move |_| {
            terminals::retheme();
            let system = gloo::utils::window().match_media("(prefers-color-scheme: dark)").ok().flatten();
            let changed = system.map(|system| {
                EventListener::new(&system, "change", move |_| {
                    prefs.show();
                    terminals::retheme();
                })
            });
            move || drop(changed)
        });
    }
    // Keys, always with the newest state.
    let pressed =
        Keys { ui: ui.clone(), session: session.clone(), view: view.clone(), link: props.linked.clone() };
    {
        let keys = use_mut_ref(|| None::<Keys>);
        *keys.borrow_mut() = Some(pressed.clone());
        use_effect_with((), move |_| {
            let pressed = move |e: &web_sys::Event| {
                let now = keys.borrow().clone();
                if let (Some(now), Some(e)) = (now, e.dyn_ref()) {
                    now.handle(e);
                }
            };
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&gloo::utils::window(), "keydown", options, pressed).forget();
        });
    }
    // Bytes of one's own are the engine's from then on.
    use_effect_with((session.restored, view.own.number), {
        let own = view.own.clone();
        move |(_, number)| {
            if *number > 0 {
                host::view(protocol::View::SetDecoderInput { data: own.data.to_vec() });
            }
        }
    });
    // Windows follow what is shown; after the engine's memory was put back all are requested again.
    {
        let asked = use_mut_ref(Vec::new);
        let wanted = if session.ready {
            subscriptions::wanted(&session, &view, lesson::language(prefs.lang))
        } else {
            Vec::new()
        };
        let followed = session.followed;
        use_effect_with((session.restored, wanted), move |(restored, wanted)| {
            let mut asked = asked.borrow_mut();
            let (times, old) = asked.pop().unwrap_or((0, Vec::new()));
            if let (true, Some(trace)) = (times != *restored, followed) {
                host::view(protocol::View::Follow(Follow::Trace(trace)));
            }
            subscriptions::subscribe(if times == *restored { &old } else { &[] }, wanted);
            asked.push((*restored, wanted.clone()));
        });
    }
    // The whole world is at the revision that Keyspace alone read until now.
    {
        let (view, here) = (view.clone(), session.ran.revision as i64);
        use_effect_with(session.restored, move |_| {
            if view.at == Some(here) {
                view.dispatch(ViewAction::At(None));
            }
        });
    }
    // A lesson that the address names or holds begins when the world is there.
    {
        let linked = use_memo((), |()| lesson::linked());
        let ui = ui.clone();
        use_effect_with(session.ready && session.began == 1, move |ready| {
            if let (true, Some(linked)) = (*ready, &*linked) {
                lesson::follow(&ui, linked);
            }
        });
    }
    // Without an API server no key begins as its keys do.
    {
        let view = view.dispatcher();
        use_effect_with((session.began, session.served()), move |(_, served)| {
            view.dispatch(ViewAction::Prefix(if *served { "/registry/" } else { "" }.into()));
        });
    }
    // Breakpoints are the engine's; when its memory was put back they are sent again.
    {
        let list = view.breakpoints.clone();
        use_effect_with((session.restored, list), |(_, list)| {
            host::view(protocol::View::Breakpoints(list.clone()))
        });
    }
    // What the manifest says is checked as it is typed.
    {
        let text = view.doc.text.clone();
        use_effect_with((text, session.ready, session.restored), |(text, ready, restored)| {
            if *ready {
                edit::check(*restored, text);
            }
        });
    }
    // The address follows what is open, so that it can be given away.
    {
        // The lesson of a link stays in it until it has begun.
        let linked = ["lesson", "pack"].into_iter().find_map(|name| Some((name, host::param(name)?)));
        let linked = linked.filter(|_| session.began <= 1 && session.lesson.is_none());
        let said: Vec<_> = address::write(&view, &session).into_iter().chain(linked).collect();
        use_effect_with(said, move |said| {
            if !embedded {
                let all: js_sys::Array =
                    said.iter().map(|(n, v)| js_sys::Array::of2(&(*n).into(), &v.as_str().into())).collect();
                host::address(&all);
            }
        });
    }
    // The first screen already runs.
    {
        let began = session.began;
        use_effect_with(began, |began| {
            if *began > 0 {
                host::run(Run::Go { speed: 1000 });
            }
        });
    }
    // Time that only stood still to show a request goes on when there is none.
    {
        let (ui, view) = (ui.clone(), view.clone());
        use_effect_with(apply::fruitless(&session), move |fruitless| {
            if fruitless.is_some() {
                ui.session.dispatch(SessionAction::Await(None));
            }
            if *fruitless == Some(true) {
                ui.session.dispatch(SessionAction::Follow(None));
                step::let_go(&ui, &view);
            }
        });
    }
    use_texts(&ui, &session, &view, own);
    // A lesson that begins shows its panel.
    {
        let view = view.dispatcher();
        let id = session.lesson.as_ref().filter(|l| !l.done).map(|l| l.about.id.clone());
        use_effect_with(id, move |id| {
            if id.is_some() {
                view.dispatch(ViewAction::Panel(Some(Panel::Lesson)));
            }
        });
    }
    // A lesson's step about a stage shows it on the request that was made for it.
    {
        let about = session.lesson.as_ref().and_then(|l| l.steps.last()?.view.clone());
        let wants = about.is_some_and(|s| s.view == "pipeline" && s.stage.is_some());
        let newest =
            session.requests.iter().find(|r| r.client == trace::Client::Kubectl && r.write).map(|r| r.trace);
        let idle = session.now.trace.is_none() || session.now.ended.is_some();
        let free = idle && view.view_kind == ViewKind::Pipeline;
        let ui = ui.clone();
        let followed = session.now.trace;
        use_effect_with(newest.filter(|_| wants && free), move |trace| {
            if let Some(trace) = trace.filter(|_| *trace != followed) {
                step::follow(&ui, trace);
            }
        });
    }
    // The stage itself, once that request has passed it.
    {
        let view = view.clone();
        let mine = session.followed == Some(session.path.request.trace);
        let passed = |s: &&protocol::query::StageSpan| s.passed && Some(s.stage) == view.lesson_stage;
        let span = session.path.spans.iter().rev().find(passed).filter(|_| mine).map(|s| s.span);
        use_effect_with(span, move |span| {
            if span.is_some() {
                view.dispatch(ViewAction::Span(*span));
            }
        });
    }
    // In a new world nothing is chosen or held yet.
    {
        let view = view.dispatcher();
        use_effect_with(session.began, move |began| {
            // The first one keeps what the address requested.
            if *began > 1 {
                view.dispatch(ViewAction::NewWorld);
            }
        });
    }
    // What was shown of another subject must not be shown while its own is on the way.
    {
        let ui = ui.clone();
        let source = subscriptions::source(&session, &view);
        // The same request, whether or not the engine still follows it.
        let subject = match source {
            Some(Source::Request { span, .. }) => (None, subscriptions::request(&session, &view), span),
            source => (source, None, None),
        };
        use_effect_with(subject, move |_| ui.session.dispatch(SessionAction::ForgetValue));
    }

    // In Bytes the value may be another than the manifest: then its own fields get the looks.
    let dealt = use_memo((view.view_kind == ViewKind::Bytes, session.value.clone()), |(own, value)| {
        value.as_ref().filter(|_| *own).map(|value| Ptr::new(deal(&value.fields)))
    });
    let slots = (*dealt)
        .clone()
        .filter(|own| !own.keys().eq(session.slots.keys()))
        .unwrap_or_else(|| session.slots.clone());
    let (width, height) = *size;
    // Between a phone and a window the terminals are a view of their own.
    let narrow = (720..1024).contains(&width);
    let terminals = if narrow { 0 } else { layout::terminal_height(&view, width, height) };
    let seen =
        if width < 720 { view.pane == Pane::Inspector } else { view.drawer || !layout::drawn(&view, width) };
    let wide = if width < 720 { 8 } else { 16 };
    // The bar above has a clock where the one beside the controls has no room.
    let main = if width < 720 { clock(session.ran.now).0 } else { String::new() };
    let pane = match view.pane {
        Pane::Main => "stage",
        Pane::Inspector => "inspector",
        Pane::Terminal => "terminal",
        Pane::More => "more",
    };
    html! {
        <ContextProvider<Glossary> context={glossary}><ContextProvider<Ptr<Slots>> context={slots}>
            <div class={classes!("app", embedded.then_some("embed"), view.drawer.then_some("drawer"), view.panel.is_some().then_some("side-open"), view.panel.is_some_and(|p| p != Panel::Files).then_some("folded"), view.view_kind.wide().then_some("wide"), view.table.then_some("tabled"), session.looking_back().then_some("past"))}
                style={format!("--terms:{terminals}px")} data-pane={pane} data-event={session.ran.event.to_string()} data-ready={session.ready.to_string()}
                data-revision={session.ran.revision.to_string()} data-saved={session.saved.map(|r| r.to_string())}>
                <TopBar ui={ui.clone()} view_kind={view.view_kind} panel={view.panel} prefs={prefs.clone()} members={session.cluster.members.len()}
                    lesson={session.lesson.is_some()} encrypted={!session.cluster.encryption.is_empty()} saved={session.saved} clock={main} terminal={narrow.then(|| view.pane == Pane::Terminal)} />
                <NowBar ui={ui.clone()} session={session.clone()} view={view.clone()} />
                if view.table {
                    <SpanTable ui={ui.clone()} strip={session.strip.clone()} following={session.now.trace.is_some()} current={session.now.now.as_ref().map(|stop| stop.span)} />
                } else { <TraceStrip ui={ui.clone()} strip={session.strip.clone()} {width} low={height < 760} past={session.looking_back()} even={view.even}
                    following={session.now.trace.is_some()} event={session.ran.event} members={session.cluster.members.len()}
                    current={session.now.now.as_ref().map(|stop| stop.span)} /> }
                { notice::notices(&ui, &session) }
                <main class="body" inert={session.restoring}>
                    <Rail ui={ui.clone()} panel={view.panel} drawer={layout::drawn(&view, width).then_some(view.drawer)} />
                    if let Some(panel) = view.panel {
                        <SidePanel ui={ui.clone()} {panel} files={session.files.clone()} folder={view.folder.clone()} cluster={session.cluster.clone()} mode={session.ran.mode} word={view.word.clone()} link={session.link.clone()} lesson={lesson_panel(&ui, &session, &view)} />
                    }
                    <section class="stage" id="region-stage" tabindex="-1" aria-label={t.s(view.view_kind.key())}><h2 class="vh">{ t.s(view.view_kind.key()) }</h2>{ view_kind(&ui, &session, &view, (width, height - terminals)) }</section>
                    <Inspector ui={ui.clone()} {seen} view={view.clone()} text={session.text.clone()} value={session.value.clone()}
                        gone={session.value_gone.clone()} diagnostics={session.diagnostics.clone()} ready={session.ready} paused={session.paused()} rows={layout::inspector_rows(height - terminals)} {wide} />
                </main>
                <Terminals ui={ui.clone()} asked={view.asked.iter().filter_map(|d| Some(d.effect?.1)).collect::<Vec<_>>()} open={view.terms.clone()} terms={session.terms.clone()} paused={session.paused()}
                    height={terminals} split={view.split} speed={view.speed} restoring={session.restoring} unreached={unreached(&session.cluster)} />
                <StepRow ui={ui.clone()} session={session.clone()} view={view.clone()} />
                <Tabs ui={ui.clone()} view={view.clone()} />
                if view.pane == Pane::More { <More ui={ui.clone()} view={view.clone()} /> }
                if view.palette { <Palette ui={ui.clone()} session={session.clone()} view={view.clone()} prefs={prefs.clone()} keys={pressed} /> }
                if embedded { <footer class="whole"><h1 class="vh">{ t.s(view.view_kind.key()) }</h1><a href="./" target="_blank" rel="noopener">{ t.s("embed.open") }</a></footer> }
            </div>
        </ContextProvider<Ptr<Slots>>></ContextProvider<Glossary>>
    }
}

/// etcdctl connects to the first member unless it is given another one.
fn unreached(cluster: &Cluster) -> bool {
    let first = cluster.members.iter().find(|m| m.name == "m1");
    cluster.members.len() > 1 && first.is_some_and(|m| m.role == RaftRole::Stopped)
}

fn view_kind(ui: &Ui, session: &Session, view: &View, (width, height): (i32, i32)) -> Html {
    let beside = layout::beside(view, width);
    let wide = if width < 720 { 8 } else { 16 };
    // Beside rail, inspector and an open panel; as in 35-views.css the path is above the stage where that is little.
    let across = width - beside - if width < 720 { 0 } else { 44 };
    let narrow = across < 880;
    let room = across - 32 - if narrow { 0 } else { 424 };
    // The bars above take theirs; the terminals have theirs already.
    let tall = height - if height < 676 { 44 + 64 + 24 } else { 44 + 64 + 64 };
    let tall = if narrow { tall / 2 } else { tall };
    // Rail, member names, inspector and an open panel take their room first.
    let taken = beside + if width < 720 { 32 } else { 308 };
    let cells = ((width - taken) / 77).clamp(2, 40) as u64;
    match view.view_kind {
        ViewKind::Pipeline => html! {
            <Pipeline ui={ui.clone()} path={session.path.clone()} now={session.now.clone()} stage={session.stage.clone()}
                requests={session.requests.clone()} cluster={session.cluster.clone()} chosen={view.span} past={session.looking_back()} {wide} {narrow} room={(room, tall)} ahead={view.ahead} speed={view.speed} breakpoints={view.breakpoints.clone()} asker={view.asker} reads={view.reads} loaded={session.loaded} />
        },
        ViewKind::Keyspace => html! {
            <Keyspace ui={ui.clone()} keys={session.keys.clone()} life={session.key.clone()} chosen={view.key.clone()}
                revision={view.revision} prefix={view.prefix.clone()} groups={view.groups.clone()} value={session.value.clone()} axis={session.axis.clone()} at={view.at}
                latest={session.latest as i64} now={session.looking_back().then_some(session.newest)} table={view.table} rows={((height - 280) / 24).clamp(8, 100) as u32} />
        },
        ViewKind::Consensus => {
            html! { <Consensus ui={ui.clone()} cluster={session.cluster.clone()} {cells} messages={session.messages.clone()} election={session.election()} heartbeats={view.heartbeats} table={view.table}
            width={width - if width < 720 { 0 } else { 44 } - beside} /> }
        }
        ViewKind::Metrics => {
            html! { <MetricsView ui={ui.clone()} metrics={session.metrics.clone()} table={view.table} /> }
        }
        ViewKind::System => html! {
            <System ui={ui.clone()} typed={session.typed.clone()} cluster={session.cluster.clone()} path={session.path.clone()} now={session.now.clone()} cache={session.cache.clone()}
                chosen={view.span} stage={session.stage.clone()} table={view.table} past={session.looking_back()} room={(width - 44 - beside - 130 - 280, height - 500)} />
        },
        ViewKind::Bytes => html! {
            <BytesView ui={ui.clone()} subject={view.subject} own={view.own.clone()} key_name={view.key.clone()} typing={view.typing.clone()} offered={session.offered.clone()} revision={view.revision} life={session.key.clone()}
                value={session.value.clone()} gone={session.value_gone.clone()} path={session.path.clone()} requests={session.requests.clone()} carried={view.carried} room={width - if width < 720 { 104 } else { 216 } - if width >= 1280 && view.panel.is_some() { 380 } else { 0 }} rows={(((height - 300) / 20).clamp(6, 60)) as usize} readable={view.readable} />
        },
        ViewKind::Cache => {
            html! { <CacheView ui={ui.clone()} now={session.ran.now} cache={session.cache.clone()} name={view.cache.clone()} table={view.table} held={watch_cache::held(&session.now)} paused={!session.going()} /> }
        }
        ViewKind::Encryption => {
            html! { <EncryptionView ui={ui.clone()} seals={session.seals.clone()} draft={view.seal.clone()} paused={!session.going()} /> }
        }
    }
}

fn lesson_panel(ui: &Ui, session: &Session, view: &UseReducerHandle<View>) -> Html {
    let free = session.terms.iter().all(|t| t.id != 1 || t.busy.is_none());
    html! { <LessonPanel ui={ui.clone()} world={session.began} lesson={session.lesson.clone()} list={session.lessons.clone()} reached={session.reached.clone()} taken={session.taken} view={view.clone()} {free} /> }
}
