//! The terminals along the bottom. What the engine prints goes straight to xterm.js, past the page's own state.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use js_sys::{Array, JSON};
use protocol::{Event, Input, Run, TermId, View as Ask};
use wasm_bindgen::prelude::*;
use yew::prelude::*;

use super::splitter::Splitter;
use crate::host::{self, Hooks, Term};
use crate::state::session::TermState;
use crate::state::view::ViewAction;
use crate::ui::{Ui, icon};

thread_local! {
    static BEGUN: Cell<bool> = const { Cell::new(false) };
    static TERMS: RefCell<BTreeMap<TermId, Slot>> = const { RefCell::new(BTreeMap::new()) };
}

/// How many messages of a terminal are kept for going back.
const KEPT: usize = 4000;

/// What is done with a terminal, once.
type Deed = Box<dyn FnOnce(&Term)>;

/// A terminal and what came for it, each with the number of the response it came in: when the world goes back, the screen
/// does too.
#[derive(Default)]
struct Slot {
    term: Option<Term>,
    /// What it showed when the page was left.
    before: String,
    record: Vec<(u64, Event)>,
    /// The commands that run in it, as they were typed.
    running: Vec<String>,
    /// What is done as soon as there is a prompt.
    waiting: Option<Deed>,
    ready: bool,
}

/// Gives an event of response `seq` to its terminal.
pub fn deliver(seq: u64, event: &Event) {
    let id = match event {
        Event::Term { term, .. }
        | Event::Prompt { term, .. }
        | Event::Busy { term, .. }
        | Event::Running { term, .. }
        | Event::Clear { term } => *term,
        Event::Completions { list, from, .. } => {
            // Responses carry no terminal: the one that asked has the focus.
            let words: Array = list.iter().map(|s| JsValue::from_str(&s.text)).collect();
            let asked = ASKED.with(|a| *a.borrow());
            let term = TERMS.with(|terms| terms.borrow().get(&asked).and_then(|slot| slot.term.clone()));
            if let Some(term) = term {
                term.completions(*from, &words);
            }
            return;
        }
        _ => return,
    };
    let term = TERMS.with(|terms| {
        let mut terms = terms.borrow_mut();
        let slot = terms.entry(id).or_default();
        if let Event::Prompt { .. } = event {
            slot.ready = true;
        }
        if let Event::Busy { .. } = event {
            slot.ready = false;
        }
        if let Event::Running { commands, .. } = event {
            slot.running.clone_from(commands);
        }
        slot.record.push((seq, event.clone()));
        if slot.record.len() > KEPT {
            slot.record.drain(..KEPT / 4);
        }
        slot.term.clone()
    });
    if let Some(term) = term {
        show(&term, event);
        flush(id);
    }
}

thread_local! {
    static ASKED: RefCell<TermId> = const { RefCell::new(1) };
}

fn show(term: &Term, event: &Event) {
    match event {
        Event::Term { data, .. } => term.write(&String::from_utf8_lossy(data)),
        Event::Prompt { prompt, more, .. } => term.prompt(prompt, *more),
        Event::Busy { command, .. } => term.busy(command),
        Event::Clear { .. } => term.clear(),
        _ => {}
    }
}

/// Types a command into a terminal and enters it, when (or as soon as) the terminal awaits one; then lets time run.
pub fn run_line(id: TermId, line: &str, run: Option<Run>) {
    let line = format!("{line}\n");
    at_prompt(id, move |term| {
        term.type_text(&line);
        if let Some(run) = run {
            host::run(run);
        }
    });
}

/// Does something with a terminal when (or as soon as) it awaits a line.
pub fn at_prompt(id: TermId, work: impl FnOnce(&Term) + 'static) {
    TERMS.with(|terms| terms.borrow_mut().entry(id).or_default().waiting = Some(Box::new(work)));
    flush(id);
}

/// A terminal whose command has ended; when all are busy, another one is opened.
pub fn free(ui: &Ui) -> TermId {
    let busy = |slot: &Slot| !slot.ready && !slot.record.is_empty();
    let open: Vec<(TermId, bool)> = TERMS.with(|terms| {
        let terms = terms.borrow();
        terms.iter().filter(|(_, slot)| slot.term.is_some()).map(|(id, slot)| (*id, busy(slot))).collect()
    });
    match (open.iter().find(|(_, busy)| !busy), open.last()) {
        (None, Some((last, _))) => {
            ui.view.dispatch(ViewAction::NewTerm);
            last + 1
        }
        (free, _) => free.map_or(1, |(id, _)| *id),
    }
}

fn flush(id: TermId) {
    let ready = TERMS.with(|terms| {
        let mut terms = terms.borrow_mut();
        let slot = terms.entry(id).or_default();
        match (&slot.term, slot.ready, slot.waiting.is_some()) {
            (Some(term), true, true) => {
                slot.ready = false;
                slot.waiting.take().map(|work| (term.clone(), work))
            }
            _ => None,
        }
    });
    if let Some((term, work)) = ready {
        work(&term);
    }
}

/// Puts the cursor into a terminal.
pub fn focus(id: TermId) {
    let term = TERMS.with(|terms| terms.borrow().get(&id).and_then(|slot| slot.term.clone()));
    if let Some(term) = term {
        term.focus_term();
    }
}

/// The theme has changed.
pub fn retheme() {
    let all: Vec<Term> =
        TERMS.with(|terms| terms.borrow().values().filter_map(|slot| slot.term.clone()).collect());
    for term in all {
        term.theme();
    }
}

/// The world was put to where it was after response `seq`: the screens show what they showed then. What waits for a prompt was not meant
/// for the past.
pub fn restore(seq: u64, past: bool) {
    show_again(seq, past, false);
}

fn show_again(seq: u64, past: bool, keep: bool) {
    let all: Vec<(Term, String, Vec<Event>)> = TERMS.with(|terms| {
        let mut terms = terms.borrow_mut();
        terms
            .values_mut()
            .filter_map(|slot| {
                slot.record.retain(|(at, _)| *at <= seq);
                slot.waiting = slot.waiting.take().filter(|_| !past);
                slot.ready = matches!(
                    slot.record
                        .iter()
                        .rev()
                        .find(|(_, e)| matches!(e, Event::Prompt { .. } | Event::Busy { .. })),
                    Some((_, Event::Prompt { .. }))
                );
                slot.running = slot
                    .record
                    .iter()
                    .rev()
                    .find_map(|(_, e)| match e {
                        Event::Running { commands, .. } => Some(commands.clone()),
                        _ => None,
                    })
                    .unwrap_or_default();
                let events = slot.record.iter().map(|(_, event)| event.clone()).collect();
                slot.term.clone().map(|term| (term, slot.before.clone(), events))
            })
            .collect()
    });
    for (term, before, events) in all {
        term.reset(keep);
        if !before.is_empty() {
            term.recall(&before);
        }
        for event in &events {
            show(&term, event);
        }
    }
}

/// Another world was requested: lines wait for it; or it will not come.
pub fn hold(on: bool) {
    TERMS
        .with(|terms| terms.borrow().values().filter_map(|slot| slot.term.as_ref()).for_each(|t| t.hold(on)));
}

/// Keeps what the terminals show, for the next visit to this world.
pub fn keep() {
    let rows: Array = TERMS.with(|terms| {
        let terms = terms.borrow();
        let kept = terms.iter().filter_map(|(id, slot)| {
            let running: Array = slot.running.iter().map(|command| JsValue::from_str(command)).collect();
            Some((*id, slot.term.as_ref()?.kept(&running)))
        });
        kept.map(|(id, kept)| Array::of2(&id.into(), &kept.into())).collect()
    });
    if let Ok(rows) = JSON::stringify(&rows) {
        host::set_pref("terminals", &String::from(rows));
    }
}

/// The person's own world is there again, and so is what its terminals showed.
pub fn recall() {
    let rows = host::pref("terminals").and_then(|rows| JSON::parse(&rows).ok()?.dyn_into::<Array>().ok());
    for row in rows.unwrap_or_default().iter().filter_map(|row| row.dyn_into::<Array>().ok()) {
        let (Some(id), Some(kept)) = (row.get(0).as_f64(), row.get(1).as_string()) else { continue };
        TERMS.with(|terms| {
            let mut terms = terms.borrow_mut();
            let slot = terms.entry(id as TermId).or_default();
            if let Some(term) = &slot.term {
                term.recall(&kept);
            }
            slot.before = kept;
        });
    }
}

/// A world begins: its terminals are opened in it.
pub fn begin() {
    TERMS.with(|terms| terms.borrow_mut().values_mut().for_each(|slot| slot.before.clear()));
    // What is typed while it comes is meant for it.
    show_again(0, true, true);
    let open: Vec<TermId> = TERMS
        .with(|terms| terms.borrow().iter().filter(|(_, s)| s.term.is_some()).map(|(id, _)| *id).collect());
    BEGUN.with(|begun| begun.set(true));
    for id in open {
        open_in_world(id);
    }
}

fn open_in_world(id: TermId) {
    if !BEGUN.with(|begun| begun.get()) {
        return;
    }
    let term = TERMS.with(|terms| terms.borrow().get(&id).and_then(|slot| slot.term.clone()));
    let (cols, rows) = term.map_or((80, 24), |term| (term.cols(), term.rows()));
    host::input(Input::TermOpen { term: id, cols, rows });
}

#[derive(Properties, PartialEq)]
struct PaneProps {
    ui: Ui,
    id: TermId,
    label: AttrValue,
}

/// The closures a terminal calls; they live as long as it does.
struct Held {
    _line: Closure<dyn FnMut(String)>,
    _interrupt: Closure<dyn FnMut()>,
    _eof: Closure<dyn FnMut()>,
    _resize: Closure<dyn FnMut(u16, u16)>,
    _complete: Closure<dyn FnMut(String, u32)>,
    _leave: Closure<dyn FnMut(bool)>,
}

#[component(TermHost)]
fn term_host(props: &PaneProps) -> Html {
    let node = use_node_ref();
    let held = use_mut_ref(|| None::<Held>);
    let (printed, ended) = (props.ui.t.s("terminal.printed"), props.ui.t.s("terminal.ended"));
    {
        let (node, id, label) = (node.clone(), props.id, props.label.clone());
        use_effect_with((), move |_| {
            let line = Closure::<dyn FnMut(String)>::new(move |line| {
                TERMS.with(|terms| terms.borrow_mut().entry(id).or_default().ready = false);
                host::input(Input::TermLine { term: id, line });
            });
            let interrupt =
                Closure::<dyn FnMut()>::new(move || host::input(Input::TermInterrupt { term: id }));
            let eof = Closure::<dyn FnMut()>::new(move || host::input(Input::TermEof { term: id }));
            let resize = Closure::<dyn FnMut(u16, u16)>::new(move |cols, rows| {
                if !BEGUN.with(|begun| begun.get()) {
                    return;
                }
                host::input(Input::TermResize { term: id, cols, rows });
            });
            let complete = Closure::<dyn FnMut(String, u32)>::new(move |line: String, at: u32| {
                ASKED.with(|asked| *asked.borrow_mut() = id);
                host::view(Ask::Complete { request_id: id, term: id, line, at });
            });
            let leave = Closure::<dyn FnMut(bool)>::new(crate::keys::next_region);
            if let Some(element) = node.cast::<web_sys::HtmlElement>() {
                let hooks = Hooks::new()
                    .function("line", line.as_ref().unchecked_ref())
                    .function("interrupt", interrupt.as_ref().unchecked_ref())
                    .function("eof", eof.as_ref().unchecked_ref())
                    .function("resize", resize.as_ref().unchecked_ref())
                    .function("complete", complete.as_ref().unchecked_ref())
                    .function("leave", leave.as_ref().unchecked_ref())
                    .value("label", label.as_str())
                    .value("printed", printed)
                    .value("ended", ended)
                    .js();
                host::then(host::open_term(&element, &hooks), move |term| {
                    let term: Term = term.unchecked_into();
                    TERMS.with(|terms| {
                        let mut terms = terms.borrow_mut();
                        let slot = terms.entry(id).or_default();
                        if !slot.before.is_empty() {
                            term.recall(&slot.before);
                        }
                        slot.term = Some(term);
                    });
                    open_in_world(id);
                    flush(id);
                });
            }
            *held.borrow_mut() = Some(Held {
                _line: line,
                _interrupt: interrupt,
                _eof: eof,
                _resize: resize,
                _complete: complete,
                _leave: leave,
            });
            move || {
                let slot = TERMS.with(|terms| terms.borrow_mut().remove(&id));
                if let Some(term) = slot.and_then(|slot| slot.term) {
                    term.dispose_term();
                }
                drop(held.borrow_mut().take());
            }
        });
    }
    html! { <div class="xt" ref={node} data-term={props.id.to_string()} /> }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub open: Vec<TermId>,
    pub terms: Vec<TermState>,
    pub paused: bool,
    /// Height of all, px; the first one's share of the width, per cent.
    pub height: i32,
    pub split: i32,
    /// How fast time runs when it goes on, times 1000.
    pub speed: u32,
    /// Their world is being brought back.
    pub restoring: bool,
    /// Those whose commands wait for a text that is not in the editor.
    pub asked: Vec<TermId>,
    /// The member that etcdctl connects to by itself is stopped, others are there.
    pub unreached: bool,
}

/// Heights between which one button changes, px.
const LOW: i32 = 112;
const TALL: i32 = 320;

/// Width and height of the window, px.
fn window() -> (f64, f64) {
    let px = |v: Result<JsValue, JsValue>| v.ok().and_then(|v| v.as_f64()).unwrap_or(1000.0);
    web_sys::window().map_or((1440.0, 900.0), |w| (px(w.inner_width()), px(w.inner_height())))
}

#[component(Terminals)]
pub fn terminals(props: &Props) -> Html {
    let t = props.ui.t;
    let last = props.open.last().copied();
    let (view, drag_view) = (props.ui.view.clone(), props.ui.view.clone());
    let taller = Callback::from(move |px| view.dispatch(ViewAction::Terminals(px)));
    let drag = Callback::from(move |(_, y): (i32, i32)| {
        drag_view.dispatch(ViewAction::Terminals(window().1 as i32 - y));
    });
    let (view, drag_view) = (props.ui.view.clone(), props.ui.view.clone());
    let wider = Callback::from(move |share| view.dispatch(ViewAction::Split(share)));
    let across = Callback::from(move |(x, _): (i32, i32)| {
        drag_view.dispatch(ViewAction::Split((f64::from(x) * 100.0 / window().0) as i32));
    });
    let columns = (props.open.len() == 2).then(|| {
        format!("grid-template-columns:minmax(0,{}fr) minmax(0,{}fr)", props.split, 100 - props.split)
    });
    let speed = props.speed;
    let (view, tall) = (props.ui.view.clone(), props.height >= TALL);
    let grow = Callback::from(move |_: MouseEvent| {
        view.dispatch(ViewAction::Terminals(if tall { LOW } else { TALL }));
    });
    html! {
        <section class="terms" id="region-terminals" aria-label={t.s("terminals")} style={columns} inert={props.restoring}>
            <Splitter key="height" label={t.s("terminal.height")} now={props.height} min={84} max={400} {drag} step={taller} />
            { for props.open.iter().map(|&id| {
                let name = t.f("terminal.name", &[("n", id.to_string())]);
                let busy = props.terms.iter().find(|s| s.id == id).and_then(|s| s.busy.clone());
                let close = props.ui.view.clone();
                let new = props.ui.view.clone();
                html! {
                    <div class="tpane" key={id.to_string()}>
                        <div class="ph">
                            <b>{ &name }</b>
                            if let Some(command) = &busy {
                                <code class="lab cut" lang="en" title={command.clone()}>{ command }</code>
                                if props.asked.contains(&id) {
                                    <button class="l lab" data-do="asked" onclick={let view = props.ui.view.clone(); Callback::from(move |_| view.dispatch(ViewAction::Asked(id)))}>{ t.s("terminal.asked") }</button>
                                }
                                if props.paused {
                                    <button class="l lab" data-do="run-terminal"
                                        onclick={Callback::from(move |_| host::run(Run::Go { speed }))}>{ t.s("terminal.held") }</button>
                                }
                            } else if props.unreached && props.open.first() == Some(&id) {
                                <span class="lab cut" title={t.s("terminal.unreached")}>{ t.s("terminal.unreached") }</span>
                            } else {
                                <span class="lab cut has" lang="en">{ t.s("terminal.tools") }</span>
                            }
                            <span class="sp" />
                            if props.open.len() > 1 && id > 2 {
                                <button class="tool sm" aria-label={t.f("terminal.close", &[("n", id.to_string())])}
                                    onclick={Callback::from(move |_| {
                                        host::input(Input::TermClose { term: id });
                                        close.dispatch(ViewAction::CloseTerm(id));
                                    })}>{ icon("cross") }</button>
                            }
                            if Some(id) == last {
                                <button class="tool sm" data-do="taller" aria-pressed={tall.to_string()} onclick={grow.clone()}>{ t.s("terminal.tall") }</button>
                            }
                            if Some(id) == last && props.open.len() < 4 {
                                <button class="tool sm" data-do="new-terminal" onclick={Callback::from(move |_| new.dispatch(ViewAction::NewTerm))}>
                                    { t.s("terminal.new") }
                                </button>
                            }
                        </div>
                        <TermHost ui={props.ui.clone()} {id} label={name.clone()} />
                        if props.open.len() == 2 && Some(id) != last {
                            <Splitter label={t.s("terminal.width")} upright={true} now={props.split} min={20} max={80} drag={across.clone()} step={wider.clone()} />
                        }
                    </div>
                }
            }) }
        </section>
    }
}
