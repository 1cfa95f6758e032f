//! The root component. It owns the page's state and arranges the frame.

use std::cell::RefCell;

use gloo::events::{EventListener, EventListenerOptions};
use protocol::Run;
use protocol::query::Source;
use protocol::samples::SAMPLES;
use protocol::view::Follow;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

use crate::actions::{apply, edit, lesson, step};
use crate::components::dock::Dock;
use crate::components::glossary::{Glossary, use_glossary};
use crate::components::lesson::{LessonList, LessonPanel};
use crate::components::main_area::MainArea;
use crate::components::notice;
use crate::components::nowbar::NowBar;
use crate::components::palette::Palette;
use crate::components::panels::Sheet;
use crate::components::presenter::Presenter;
use crate::components::size::use_window_size;
use crate::components::terminals;
use crate::components::timeline::Timeline;
use crate::components::top_bar::TopBar;
use crate::host;
use crate::i18n::T;
use crate::keys::Keys;
use crate::layout::{Layout, Mode};
use crate::receive;
use crate::state::Ptr;
use crate::state::address;
use crate::state::frame;
use crate::state::link::{Link, Slots, deal};
use crate::state::prefs::Prefs;
use crate::state::session::{Session, SessionAction};
use crate::state::view::{Panel, View, ViewAction, ViewKind};
use crate::subscriptions;
use crate::texts::use_texts;
use crate::ui::Ui;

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
        address::read(View { frame: frame::Frame::load(), ..view })
    });
    let window = use_window_size();
    frame::use_saved_sizes(&view.frame);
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
    // The worker's messages and browser navigation: for as long as the page lives.
    {
        let (dispatch, view) = (session.dispatcher(), view.dispatcher());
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
    // Starting a lesson closes the list of lessons, and leaving one opens it again.
    {
        let view = view.dispatcher();
        let previous = use_mut_ref(|| None);
        use_effect_with(session.lesson.as_ref().map(|lesson| lesson.about.id.clone()), move |id| {
            match (previous.replace(id.clone()), id) {
                (_, Some(_)) => view.dispatch(ViewAction::Panel(None)),
                (Some(_), None) => {
                    view.dispatch(ViewAction::LessonStep(None));
                    view.dispatch(ViewAction::Panel(Some(Panel::Lessons)));
                }
                (None, None) => {}
            }
        });
    }
    // A lesson's step about a stage shows it on the request that was made for it.
    {
        let about = session.lesson.as_ref().and_then(|l| l.steps.last()?.view.clone());
        let wants = about
            .is_some_and(|s| ViewKind::from_id(&s.view) == Some(ViewKind::Overview) && s.stage.is_some());
        let newest =
            session.requests.iter().find(|r| r.client == trace::Client::Kubectl && r.write).map(|r| r.trace);
        let idle = session.now.trace.is_none() || session.now.ended.is_some();
        let free = idle && view.view_kind == ViewKind::Overview;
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
    let mode = match &session.lesson {
        _ if embedded => Mode::Embed,
        Some(_) => Mode::Lesson,
        None => Mode::Normal,
    };
    let layout = Layout::new(window, mode, &view.frame);
    html! {
        <ContextProvider<Glossary> context={glossary}><ContextProvider<Ptr<Slots>> context={slots}>
            <div class={classes!("app", layout.classes(), session.looking_back().then_some("past"))} style={layout.style()}
                data-event={session.ran.event.to_string()} data-ready={session.ready.to_string()}
                data-revision={session.ran.revision.to_string()} data-saved={session.saved.map(|r| r.to_string())}>
                if layout.presenting {
                    <Presenter ui={ui.clone()} command={terminals::last_command(view.frame.terminal)} />
                } else if !embedded {
                    <TopBar ui={ui.clone()} view_kind={view.view_kind} panel={view.panel} prefs={prefs.clone()} members={session.cluster.members.len()} saved={session.saved} narrow={layout.narrow} />
                }
                { notice::notices(&ui, &session) }
                if let Some(panel) = view.panel {
                    <Sheet ui={ui.clone()} {panel} files={session.files.clone()} folder={view.folder.clone()} word={view.word.clone()} link={session.link.clone()}
                        lessons={html! { <LessonList ui={ui.clone()} world={session.began} list={session.lessons.clone()} reached={session.reached.clone()} taken={session.taken} /> }} />
                }
                if let Some(lesson) = session.lesson.clone() {
                    <LessonPanel ui={ui.clone()} {lesson} reading={view.lesson_step.clone()} view_kind={view.view_kind} terminal_idle={!session.busy(1)} />
                }
                <MainArea ui={ui.clone()} session={session.clone()} view={view.clone()} detail={layout.inline_detail() && view.view_kind.needs_detail()} />
                if view.frame.timeline { <Timeline ui={ui.clone()} session={session.clone()} table={view.table} even={view.even} /> }
                <div class="transport-slot" id="region-transport"><NowBar ui={ui.clone()} session={session.clone()} view={view.clone()} /></div>
                <Dock ui={ui.clone()} session={session.clone()} view={view.clone()} layout={layout.clone()} />
                if view.palette { <Palette ui={ui.clone()} session={session.clone()} view={view.clone()} prefs={prefs.clone()} keys={pressed} /> }
                if embedded { <footer class="embed-footer"><h1 class="vh">{ t.s(view.view_kind.key()) }</h1><a href="./" target="_blank" rel="noopener">{ t.s("embed.open") }</a></footer> }
            </div>
        </ContextProvider<Ptr<Slots>>></ContextProvider<Glossary>>
    }
}
