//! The terminals. Engine output goes straight to xterm.js without passing through the page's state.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use js_sys::{Array, JSON};
use protocol::query::Stride;
use protocol::worker::ClusterKind;
use protocol::{Event, Input, Run, TermId, View};
use wasm_bindgen::prelude::*;
use yew::Callback;

use crate::host::{self, Term};
use crate::state::frame::MAX_TERMINALS;

thread_local! {
    static STEP_COMMANDS: Cell<Option<Stride>> = const { Cell::new(None) };
    /// The kind of the running cluster, once one has started.
    static STARTED: Cell<Option<ClusterKind>> = const { Cell::new(None) };
    static ON_COMMAND: RefCell<Callback<TermId>> = RefCell::default();
    static ON_ALL_BUSY: RefCell<Callback<bool>> = RefCell::default();
    static COMPLETING: Cell<TermId> = const { Cell::new(1) };
    static TERMS: RefCell<BTreeMap<TermId, Slot>> = const { RefCell::new(BTreeMap::new()) };
}

/// How many events per terminal are kept for rewinding.
const MAX_EVENTS: usize = 4000;

/// An action that waits for a prompt.
type PendingAction = Box<dyn FnOnce(&Term)>;

/// A terminal and its events, each with its response's sequence number so that a rewind can redraw the screen.
#[derive(Default)]
struct Slot {
    term: Option<Term>,
    /// The screen saved by an earlier visit.
    before: String,
    record: Vec<(u64, Event)>,
    /// The running commands, as typed.
    running: Vec<String>,
    waiting: Option<PendingAction>,
    ready: bool,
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
pub fn deliver(seq: u64, event: &Event) {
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
            let id = COMPLETING.get();
            let term = TERMS.with(|terms| terms.borrow().get(&id).and_then(|slot| slot.term.clone()));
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

/// Enters a command at the next prompt, then sends `run`.
pub fn run_line(id: TermId, line: &str, run: Option<Run>) {
    let line = format!("{line}\n");
    at_prompt(id, move |term| {
        term.type_text(&line);
        if let Some(run) = run {
            host::run(run);
        }
    });
}

/// Calls `work` as soon as the terminal is at its prompt.
pub fn at_prompt(id: TermId, work: impl FnOnce(&Term) + 'static) {
    TERMS.with(|terms| terms.borrow_mut().entry(id).or_default().waiting = Some(Box::new(work)));
    flush(id);
    ON_COMMAND.with(|listener| listener.borrow().clone()).emit(id);
}

/// Sets the function to call when the page types a command into a terminal.
pub fn on_command(listener: impl Fn(TermId) + 'static) {
    ON_COMMAND.set(listener.into());
}

/// Sets the function that opens another terminal for [`free`] if there is room, or else tells the user.
pub fn on_all_busy(listener: impl Fn(bool) + 'static) {
    ON_ALL_BUSY.set(listener.into());
}

/// Makes the cluster pause at the first phase or stage of each command's request, or stops that.
pub fn step_commands(stride: Option<Stride>) {
    STEP_COMMANDS.set(stride);
}

/// Sends a line that was typed into a terminal.
pub fn enter(term: TermId, line: String) {
    TERMS.with(|terms| terms.borrow_mut().entry(term).or_default().ready = false);
    host::input(protocol::Input::TermLine { term, line });
    if let Some(stride) = STEP_COMMANDS.get() {
        host::run(Run::StepCommand { term, stride });
    }
}

/// Requests completions at a byte offset. The response carries the terminal's ID.
pub fn complete(term: TermId, line: String, at: u32) {
    COMPLETING.set(term);
    host::view(View::Complete { request_id: term, term, line, at });
}

/// Returns an idle terminal, opening another if all are busy and the limit allows it.
pub fn free() -> Option<TermId> {
    let busy = |slot: &Slot| !slot.ready && !slot.record.is_empty();
    let open: Vec<(TermId, bool)> = TERMS.with(|terms| {
        let terms = terms.borrow();
        terms.iter().filter(|(_, slot)| slot.term.is_some()).map(|(id, slot)| (*id, busy(slot))).collect()
    });
    match (open.iter().find(|(_, busy)| !busy), open.last()) {
        (None, Some((last, _))) => {
            let has_room = open.len() < MAX_TERMINALS;
            ON_ALL_BUSY.with(|listener| listener.borrow().clone()).emit(has_room);
            has_room.then_some(last + 1)
        }
        (free, _) => Some(free.map_or(1, |(id, _)| *id)),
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
    let term = TERMS.with(|terms| terms.borrow().get(&id).and_then(|slot| slot.term.clone()));
    if let Some(term) = term {
        term.focus_term();
    }
}

/// Applies the current theme.
pub fn retheme() {
    let all: Vec<Term> =
        TERMS.with(|terms| terms.borrow().values().filter_map(|slot| slot.term.clone()).collect());
    for term in all {
        term.theme();
    }
}

/// Redraws the screens as they were after response `seq`. If that is in the `past`, pending actions are dropped.
pub fn rewind(seq: u64, past: bool) {
    redraw(seq, past, false);
}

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

/// Buffers typed lines while the cluster is being replaced, or stops doing so.
pub fn hold(on: bool) {
    TERMS
        .with(|terms| terms.borrow().values().filter_map(|slot| slot.term.as_ref()).for_each(|t| t.hold(on)));
}

/// Clears every terminal, with its history and the line being edited.
pub fn forget() {
    TERMS.with_borrow(|terms| terms.values().filter_map(|slot| slot.term.as_ref()).for_each(|t| t.forget()));
}

/// Saves the screens for the next visit.
pub fn save_screens() {
    let rows: Array = TERMS.with(|terms| {
        let terms = terms.borrow();
        let saved = terms.iter().filter_map(|(id, slot)| {
            let running: Array = slot.running.iter().map(|command| JsValue::from_str(command)).collect();
            Some((*id, slot.term.as_ref()?.serialize(&running)))
        });
        saved.map(|(id, saved)| Array::of2(&id.into(), &saved.into())).collect()
    });
    if let Ok(rows) = JSON::stringify(&rows) {
        host::set_pref("terminals", &String::from(rows));
    }
}

/// Loads the screens saved by [`save_screens`].
pub fn load_screens() {
    let rows = host::pref("terminals").and_then(|rows| JSON::parse(&rows).ok()?.dyn_into::<Array>().ok());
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
pub fn begin(kind: ClusterKind, replaying: bool) {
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
    let term = TERMS.with(|terms| terms.borrow().get(&id).and_then(|slot| slot.term.clone()));
    let (cols, rows) = term.map_or((80, 24), |term| (term.cols(), term.rows()));
    host::input(Input::TermOpen { term: id, cols, rows });
}
