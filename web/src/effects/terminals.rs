//! The terminals. Engine output goes straight to xterm.js without passing through the page's state.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use js_sys::{Array, JSON};
use protocol::worker::ClusterKind;
use protocol::{Command, Event, Input, TermId, ViewCommand};
use wasm_bindgen::prelude::*;

use super::storage::{pref, set_pref};
use super::worker;
use crate::host::Term;
use crate::state::page::{CommandIntent, EffectResult, TerminalEffect, TypedLine};
use crate::store::Dispatcher;

thread_local! {
    /// The kind of the running cluster, once one has started.
    static STARTED: Cell<Option<ClusterKind>> = const { Cell::new(None) };
    static COMPLETING: Cell<TermId> = const { Cell::new(1) };
    static TERMS: RefCell<BTreeMap<TermId, Slot>> = const { RefCell::new(BTreeMap::new()) };
}

/// How many events per terminal are kept for rewinding.
const MAX_EVENTS: usize = 4000;

/// A terminal and its events, each with its response's sequence number so that a rewind can redraw the screen.
#[derive(Default)]
struct Slot {
    term: Option<Term>,
    /// The screen saved by an earlier visit.
    before: String,
    record: Vec<(u64, Event)>,
    /// The running commands, as typed.
    running: Vec<String>,
    /// The line that waits for the prompt, and the page to tell of that.
    waiting: Option<(TypedLine, Dispatcher)>,
    ready: bool,
}

pub(super) fn perform(page: &Dispatcher, effect: TerminalEffect) {
    match effect {
        TerminalEffect::Hold(on) => screens().iter().for_each(|term| term.hold(on)),
        TerminalEffect::Save => save_screens(),
        TerminalEffect::Load => load_screens(),
        TerminalEffect::Begin(kind, replaying) => begin(kind, replaying),
        TerminalEffect::Rewind(seq, past) => redraw(seq, past, false),
        TerminalEffect::Output(seq, events) => events.iter().for_each(|event| deliver(seq, event)),
        TerminalEffect::Prompt(line) => {
            let id = line.term;
            TERMS.with_borrow_mut(|terms| terms.entry(id).or_default().waiting = Some((line, page.clone())));
            flush(id);
        }
        TerminalEffect::Type(id, line) => {
            screen(id).iter().for_each(|term| term.type_text(&format!("{line}\n")))
        }
    }
}

fn screen(id: TermId) -> Option<Term> {
    TERMS.with_borrow(|terms| terms.get(&id)?.term.clone())
}

fn screens() -> Vec<Term> {
    TERMS.with_borrow(|terms| terms.values().filter_map(|slot| slot.term.clone()).collect())
}

/// Registers a terminal's screen and opens its shell.
pub fn attach(id: TermId, term: Term) {
    TERMS.with(|terms| {
        let mut terms = terms.borrow_mut();
        let slot = terms.entry(id).or_default();
        if !slot.before.is_empty() {
            term.load(&slot.before);
        }
        slot.term = Some(term);
    });
    open_shell(id);
    flush(id);
}

/// Removes a terminal and disposes of its screen.
pub fn detach(id: TermId) {
    let slot = TERMS.with(|terms| terms.borrow_mut().remove(&id));
    if let Some(term) = slot.and_then(|slot| slot.term) {
        term.dispose_term();
    }
}

/// Records an event of response `seq` and writes it to its terminal.
fn deliver(seq: u64, event: &Event) {
    let id = match event {
        Event::Term { term, .. }
        | Event::Prompt { term, .. }
        | Event::Busy { term, .. }
        | Event::Running { term, .. }
        | Event::Echo { term, .. }
        | Event::Clear { term } => *term,
        Event::Completions { list, from, .. } => {
            // The response does not name a terminal, so it goes to the last one that requested completions.
            let words: Array = list.iter().map(|s| JsValue::from_str(&s.text)).collect();
            return screen(COMPLETING.get()).iter().for_each(|term| term.completions(*from, &words));
        }
        _ => return super::suggestions::deliver(event),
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
        if slot.record.len() > MAX_EVENTS {
            slot.record.drain(..MAX_EVENTS / 4);
        }
        slot.term.clone()
    });
    if let Some(term) = term {
        show(&term, event);
        flush(id);
    }
}

fn show(term: &Term, event: &Event) {
    match event {
        Event::Term { data, .. } => term.write(&String::from_utf8_lossy(data)),
        Event::Prompt { prompt, more, .. } => term.prompt(prompt, *more),
        Event::Busy { command, .. } => term.busy(command),
        Event::Clear { .. } => term.clear(),
        Event::Echo { on, .. } => term.echo(*on),
        _ => {}
    }
}

/// Reports a line that was typed into a terminal.
pub fn enter(page: &Dispatcher, term: TermId, line: String) {
    TERMS.with_borrow_mut(|terms| terms.entry(term).or_default().ready = false);
    page.dispatch(CommandIntent::Enter(term, line));
}

/// Requests completions at a byte offset. The response carries the terminal's ID.
pub fn complete(term: TermId, line: String, at: u32) {
    COMPLETING.set(term);
    worker::send(&Command::View(ViewCommand::Complete { request_id: term, term, line, at }));
}

/// Tells the page if the terminal is at the prompt that a line waits for.
fn flush(id: TermId) {
    let waiting = TERMS.with_borrow_mut(|terms| {
        let slot = terms.get_mut(&id).filter(|slot| slot.ready && slot.term.is_some())?;
        slot.waiting.take().inspect(|_| slot.ready = false)
    });
    if let Some((line, page)) = waiting {
        page.dispatch(EffectResult::Prompt(line));
    }
}

/// Returns the last command entered in a terminal.
pub fn last_command(id: TermId) -> Option<String> {
    TERMS.with_borrow(|terms| {
        terms.get(&id)?.record.iter().rev().find_map(|(_, event)| match event {
            Event::Busy { command, .. } => Some(command.clone()),
            _ => None,
        })
    })
}

/// Focuses a terminal.
pub fn focus(id: TermId) {
    screen(id).iter().for_each(Term::focus_term);
}

/// Applies the current theme.
pub(super) fn retheme() {
    screens().iter().for_each(Term::theme);
}

/// Redraws the screens as they were after response `seq`. If that is in the `past`, waiting lines are dropped.
fn redraw(seq: u64, past: bool, keep: bool) {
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
            term.load(&before);
        }
        for event in &events {
            show(&term, event);
        }
    }
}

/// Clears every terminal, with its history and the line being edited.
pub(super) fn forget() {
    screens().iter().for_each(Term::forget);
}

/// Saves the screens for the next visit.
pub(super) fn save_screens() {
    let rows: Array = TERMS.with(|terms| {
        let terms = terms.borrow();
        let saved = terms.iter().filter_map(|(id, slot)| {
            let running: Array = slot.running.iter().map(|command| JsValue::from_str(command)).collect();
            Some((*id, slot.term.as_ref()?.serialize(&running)))
        });
        saved.map(|(id, saved)| Array::of2(&id.into(), &saved.into())).collect()
    });
    if let Ok(rows) = JSON::stringify(&rows) {
        set_pref("terminals", &String::from(rows));
    }
}

/// Loads the screens saved by [`save_screens`].
fn load_screens() {
    let rows = pref("terminals").and_then(|rows| JSON::parse(&rows).ok()?.dyn_into::<Array>().ok());
    for row in rows.unwrap_or_default().iter().filter_map(|row| row.dyn_into::<Array>().ok()) {
        let (Some(id), Some(saved)) = (row.get(0).as_f64(), row.get(1).as_string()) else { continue };
        TERMS.with(|terms| {
            let mut terms = terms.borrow_mut();
            let slot = terms.entry(id as TermId).or_default();
            if let Some(term) = &slot.term {
                term.load(&saved);
            }
            slot.before = saved;
        });
    }
}

/// Opens the terminals in a cluster that has just started, or whose inputs are `replaying`.
fn begin(kind: ClusterKind, replaying: bool) {
    // A guest's commands can be a stranger's, and must not be one key away in the next cluster.
    let follows_guest = STARTED.replace(Some(kind)).is_some_and(|last| last != ClusterKind::Own);
    TERMS.with_borrow_mut(|terms| {
        for slot in terms.values_mut() {
            slot.before.clear();
            slot.term.iter().filter(|_| follows_guest).for_each(Term::forget_history);
        }
    });
    // Keep what was typed while it started.
    redraw(0, true, true);
    let open = || {
        // Terminal 1 cannot have been closed, so it continues in the replayed shell, with its variables.
        let is_idle = |(id, slot): &(&TermId, &Slot)| {
            slot.term.is_some() && slot.running.is_empty() && !(**id == 1 && slot.ready)
        };
        let idle: Vec<TermId> =
            TERMS.with_borrow(|terms| terms.iter().filter(is_idle).map(|(id, _)| *id).collect());
        idle.into_iter().for_each(open_shell);
    };
    // The replay arrives in the same task. A new shell would detach a command that it leaves running.
    if replaying { wasm_bindgen_futures::spawn_local(async move { open() }) } else { open() }
}

fn open_shell(id: TermId) {
    if STARTED.get().is_none() {
        return;
    }
    let (cols, rows) = screen(id).map_or((80, 24), |term| (term.cols(), term.rows()));
    worker::send(&Command::Input(Input::TermOpen { term: id, cols, rows }));
}
