//! The world as the page sees it: commands in, windows and events out, time in slices.

mod anatomy;
mod axis;
mod cache;
mod cluster;
mod complete;
mod decode;
mod facts;
mod keys;
mod message;
mod metrics;
mod net;
mod paste;
mod provenance;
mod requests;
mod seals;
mod step;
mod story;
mod suggest;
mod typed;
mod value;
mod windows;

use crate::plane::ENCRYPTION;
use crate::{Saved, World};
use protocol::host::Boot;
use protocol::view::{Breakpoint, Follow};
use protocol::window::WindowId;
use protocol::{Command, Event, Fault, Input, Mode, Ran, TermId, View};
use shell::{Fs, Host, Session, SessionEvent};
use sim::{Hold, Stage, Time, TraceId};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use step::Goal;
use windows::Open;

pub use facts::{Asked, Fact, Role, Stored};
pub use typed::Typed;

/// Events that the page has not been told yet.
type Outbox = Rc<RefCell<Vec<Event>>>;

/// Bytes of a saved world that are given at once, about.
const PIECE: usize = 128 << 10;
/// With so much output untold the world waits for the page: `yes` prints faster than any screen shows.
const BACKLOG: usize = 64 * 1024;

/// The most that a link can be slowed down, ns.
const SLOWEST: u64 = 60_000_000_000;

/// A world with the page's side of it: terminals, open windows, the request that is followed, and how time
/// passes.
pub struct Playground {
    world: World,
    mode: Mode,
    goal: Option<Goal>,
    follow: Follow,
    /// The request that is followed, once it is known.
    followed: Option<TraceId>,
    /// Traces up to this one began before [`Follow::NextWrite`] was asked, and up to the other there was no such write.
    follow_after: TraceId,
    looked: TraceId,
    windows: BTreeMap<WindowId, Open>,
    /// Bytes that someone brought along.
    brought: Vec<u8>,
    terminals: BTreeMap<TermId, Rc<Session>>,
    /// What the page knows to run in them.
    running: BTreeMap<TermId, Vec<String>>,
    outbox: Outbox,
    edits: Rc<RefCell<Edits>>,
    /// [`World::changes`] at the last save.
    saved: Option<u64>,
    /// What is left of the save that is being read.
    saving: Option<std::vec::IntoIter<bytes::Bytes>>,
    /// When routine was last forgotten.
    swept: Time,
    changed: bool,
    /// What `/metrics` said over time.
    history: metrics::History,
    /// Cells that terminals have printed since the page was last told, a line counted as 32 more.
    printed: Rc<std::cell::Cell<usize>>,
    /// What was counted of spans that have ended.
    weighed: RefCell<BTreeMap<sim::SpanId, requests::Weighed>>,
    /// What a person did to processes and links.
    faults: Vec<protocol::window::Happening>,
    /// What the disks of members hold that a person has stopped.
    stopped: BTreeMap<usize, protocol::window::Member>,
    /// What was typed into the terminals, if somebody wants to know.
    typed: typed::Log,
    /// The member that is to lead next, until it does or the leader has given up.
    heir: Option<usize>,
}

/// Texts that a person edits.
#[derive(Default)]
struct Edits {
    next: u64,
    waiting: BTreeMap<u64, futures::channel::oneshot::Sender<Option<String>>>,
}

/// The page's part of a terminal.
struct Page {
    term: TermId,
    outbox: Outbox,
    edits: Rc<RefCell<Edits>>,
}

impl Host for Page {
    fn edit(&self, name: &str, text: &str) -> futures::future::LocalBoxFuture<'static, Option<String>> {
        let (tx, rx) = futures::channel::oneshot::channel();
        let effect = {
            let mut e = self.edits.borrow_mut();
            e.next += 1;
            let effect = e.next;
            e.waiting.insert(effect, tx);
            effect
        };
        let event = Event::Edit { effect, term: self.term, name: name.to_owned(), text: text.to_owned() };
        self.outbox.borrow_mut().push(event);
        Box::pin(async move { rx.await.ok().flatten() })
    }
    fn has_editor(&self) -> bool {
        true
    }
    fn clear(&self) {
        self.outbox.borrow_mut().push(Event::Clear { term: self.term });
    }
}

impl Playground {
    /// Makes the world.
    ///
    /// # Errors
    /// A configuration that makes no sense, or a damaged saved world, in words for the reader.
    pub fn boot(boot: Boot) -> Result<Playground, String> {
        let saved = boot.saved.map(|b| Saved::from_bytes(&b)).transpose().map_err(|e| e.to_string())?;
        let config = saved.as_ref().map_or(boot.config, |s| s.config.clone());
        let world = World::start(config, saved)?;
        Ok(Playground {
            world,
            mode: Mode::Paused,
            goal: None,
            follow: Follow::Nothing,
            followed: None,
            follow_after: TraceId(0),
            looked: TraceId(0),
            windows: BTreeMap::new(),
            brought: Vec::new(),
            terminals: BTreeMap::new(),
            running: BTreeMap::new(),
            outbox: Outbox::default(),
            edits: Rc::default(),
            saved: None,
            saving: None,
            swept: Time::ZERO,
            changed: true,
            history: metrics::History::default(),
            printed: Rc::default(),
            weighed: RefCell::default(),
            faults: Vec::new(),
            stopped: BTreeMap::new(),
            typed: typed::Log::default(),
            heir: None,
        })
    }

    /// What runs. Only to look at: inputs go through [`Playground::handle`].
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Takes a command; the events it caused come with [`Playground::take_events`].
    pub fn handle(&mut self, command: Command) {
        match command {
            Command::Input(i) => {
                self.input(i);
                self.changed = true;
            }
            Command::View(v) => self.view(v),
            Command::Run(r) => self.set_run(r),
        }
    }

    fn refuse(&self, what: &str, why: &str) {
        self.outbox.borrow_mut().push(Event::Refused { what: what.to_owned(), why: why.to_owned() });
    }

    fn input(&mut self, input: Input) {
        match input {
            Input::TermOpen { term, .. } => self.open_terminal(term),
            Input::TermResize { .. } => {} // nothing here depends on a terminal's size
            Input::TermLine { term, line } => {
                if let Some(t) = self.terminals.get(&term) {
                    t.line(&line);
                }
            }
            Input::TermInterrupt { term } => {
                if let Some(t) = self.terminals.get(&term) {
                    t.interrupt();
                }
            }
            Input::TermEof { term } => {
                if let Some(t) = self.terminals.get(&term) {
                    t.end_of_input();
                }
            }
            Input::TermClose { term } => {
                if let Some(t) = self.terminals.remove(&term) {
                    t.interrupt();
                }
            }
            Input::WriteFile { path, data } => {
                let fs = self.world.files();
                fs.set_clock(self.world.sim().unix_nanos());
                if let Err(e) = fs.write_all(&home(&path), &data) {
                    self.refuse(&path, &e.to_string());
                }
            }
            Input::Edited { effect, text } => {
                if let Some(tx) = self.edits.borrow_mut().waiting.remove(&effect) {
                    let _ = tx.send(text); // the command may have been interrupted
                }
            }
            Input::Encryption { config } => {
                // The switch refuses what would end the API server; who writes the file by hand sees that happen.
                let valid = config.as_deref().map_or(Ok(()), |text| {
                    let read =
                        encryption::EncryptionConfiguration::load(ENCRYPTION, Some(text.as_bytes()), false);
                    read.map(drop).map_err(|e| e.to_string())
                });
                let done = match self.world.plane() {
                    Some(p) => valid.and_then(|()| p.encrypt(config.as_deref())),
                    None => Err("this world has no API server".to_owned()),
                };
                if let Err(why) = done {
                    self.refuse("encryption", &why);
                }
            }
            Input::Fault(f) => self.fault(f),
            Input::Hold { trace, stage } => match stage_named(&stage) {
                Some(s) => self.world.sim().trace().hold(Hold { trace: trace.map(TraceId), stage: Some(s) }),
                None => self.refuse(&stage, "no such station"),
            },
            Input::Release { trace, stage } => {
                let hold = Hold { trace: trace.map(TraceId), stage: stage_named(&stage) };
                self.world.sim().trace().release(&hold);
            }
            Input::Lesson(_) => self.refuse("lesson", "this world has none"),
        }
    }

    fn open_terminal(&mut self, term: TermId) {
        let (outbox, typed, printed) = (self.outbox.clone(), self.typed.clone(), self.printed.clone());
        let emit = move |e: SessionEvent| {
            typed.note(term, &e);
            outbox.borrow_mut().push(match e {
                SessionEvent::Ended(_) => return,
                SessionEvent::Output(d) => {
                    let lines = d.iter().filter(|b| **b == b'\n').count();
                    printed
                        .set(printed.get().saturating_add(d.len()).saturating_add(lines.saturating_mul(32)));
                    Event::Term { term, data: d.to_vec() }
                }
                SessionEvent::Prompt { prompt, more } => Event::Prompt { term, prompt, more },
                SessionEvent::Busy(command) => Event::Busy { term, command },
                SessionEvent::Exit(_) => Event::Prompt { term, prompt: "~ $ ".to_owned(), more: false },
            });
        };
        let host = Page { term, outbox: self.outbox.clone(), edits: self.edits.clone() };
        let session = self.world.terminal(&format!("terminal {term}"), Rc::new(host), emit);
        session.prompt();
        self.terminals.insert(term, session);
    }

    fn fault(&mut self, fault: Fault) {
        self.note_fault(&fault);
        let cluster = self.world.cluster();
        let index = |name: &str| (0..cluster.len()).find(|i| cluster.process(*i).name() == name);
        let net = self.world.sim().net();
        if let Fault::Crash { process }
        | Fault::Restart { process }
        | Fault::Pause { process }
        | Fault::Resume { process } = &fault
        {
            let plane = self.world.plane().filter(|p| p.process().name() == process);
            let other = self.world.controllers().filter(|c| c.process(process).is_some());
            match (&fault, index(process), plane, other) {
                (Fault::Crash { .. }, Some(i), ..) => cluster.crash(i),
                (Fault::Restart { .. }, Some(i), ..) => cluster.restart(i),
                (Fault::Pause { .. }, Some(i), ..) => cluster.pause(i),
                (_, Some(i), ..) => cluster.resume(i),
                (Fault::Crash { .. }, _, Some(p), _) => p.crash(),
                (Fault::Restart { .. }, _, Some(p), _) => drop(p.begin()), // its log says why not
                (Fault::Pause { .. }, _, Some(p), _) => p.process().pause(),
                (_, _, Some(p), _) => p.process().resume(),
                (Fault::Crash { .. }, _, _, Some(c)) => drop(c.crash(process)),
                (Fault::Restart { .. }, _, _, Some(c)) => drop(c.restart(process)),
                (Fault::Pause { .. }, _, _, Some(c)) => {
                    c.process(process).iter().for_each(sim::Process::pause)
                }
                (_, _, _, Some(c)) => c.process(process).iter().for_each(sim::Process::resume),
                (_, None, None, None) => self.refuse(process, "no such process"),
            }
            if let (Fault::Crash { .. }, Some(i)) = (&fault, index(process)) {
                self.note_stopped(i);
            }
            return;
        }
        match fault {
            Fault::Cut { from, to, both } => {
                net.set_link(&from, &to, sim::LinkState { cut: true, ..net.link(&from, &to) });
                if both {
                    net.set_link(&to, &from, sim::LinkState { cut: true, ..net.link(&to, &from) });
                }
            }
            Fault::Heal { from, to, both } => {
                net.set_link(&from, &to, sim::LinkState { cut: false, ..net.link(&from, &to) });
                if both {
                    net.set_link(&to, &from, sim::LinkState { cut: false, ..net.link(&to, &from) });
                }
            }
            Fault::Link { from, to, delay, loss } => {
                let state = sim::LinkState {
                    delay: sim::Duration::from_nanos(delay.min(SLOWEST)),
                    loss: u32::from(loss.min(1000)) * 1000,
                    ..net.link(&from, &to)
                };
                net.set_link(&from, &to, state);
            }
            Fault::Lead { process } => match index(&process) {
                Some(to) if cluster.leader() == Some(to) => {}
                Some(to) if cluster.transfer_leader(to) => self.heir = Some(to),
                Some(_) => self.refuse(&process, "etcdserver: no leader"),
                None => self.refuse(&process, "no such process"),
            },
            Fault::HoldMessages { from, to, kind } => {
                let rule = sim::HoldRule { from, to, kind };
                if !net.hold_rules().contains(&rule) {
                    net.hold(rule);
                }
            }
            Fault::ReleaseMessages { from, to, kind } => net.release(&sim::HoldRule { from, to, kind }),
            Fault::Deliver { message } => drop(net.deliver(message)),
            Fault::Drop { message } => drop(net.drop_held(message)),
            Fault::Duplicate { message } => drop(net.duplicate_held(message)),
            _ => {}
        }
    }

    fn view(&mut self, view: View) {
        match view {
            View::Subscribe { id, spec } => drop(self.windows.insert(id, Open::new(spec))),
            View::Unsubscribe { id } => drop(self.windows.remove(&id)),
            View::Bring { data } => self.brought = data,
            View::Follow(f) => {
                self.follow = f;
                self.follow_after = self.world.sim().trace().newest();
                self.looked = self.follow_after;
                self.followed = match f {
                    Follow::Trace(t) => Some(TraceId(t)),
                    Follow::Nothing | Follow::NextWrite(_) => None,
                };
            }
            View::Breakpoints(list) => {
                let point = |b: &Breakpoint| {
                    let at = Hold { trace: b.trace.map(TraceId), stage: Some(stage_named(&b.stage)?) };
                    let words =
                        [&b.verb, &b.resource].into_iter().filter(|w| !w.is_empty()).cloned().collect();
                    Some(sim::Breakpoint { at, words })
                };
                self.world.sim().trace().break_at(list.iter().filter_map(point).collect());
            }
            View::Check { ask, text } => {
                let list = value::check(&text);
                self.outbox.borrow_mut().push(Event::Diagnostics { ask, list });
            }
            View::Suggest { ask, text, at } => {
                let (from, list) = suggest::suggest(&text, at as usize);
                self.outbox.borrow_mut().push(Event::Suggestions { ask, from: from as u32, list });
            }
            View::Complete { ask, term, line, at } => {
                let (from, list) = self.complete(term, &line, at as usize);
                self.outbox.borrow_mut().push(Event::Completions { ask, from: from as u32, list });
            }
            View::Lesson { .. } => {} // lessons are a matter of the crate above
        }
    }

    /// Runs a slice; see `engine::World::run`.
    pub fn run(&mut self, max: u64, until: u64, pass_stops: bool) -> Ran {
        self.run_watched(max, until, pass_stops, &mut |_| {})
    }

    /// [`Playground::run`], with somebody who looks at the world after every event.
    pub fn run_watched(
        &mut self,
        max: u64,
        until: u64,
        pass_stops: bool,
        look: &mut dyn FnMut(&Playground),
    ) -> Ran {
        let sim = self.world.sim().clone();
        let mut ran = 0;
        while ran < max && (pass_stops || (self.mode != Mode::Paused && self.printed.get() < BACKLOG)) {
            match sim.next_event_at() {
                Some(at) if at <= Time(until) => {}
                _ => break,
            }
            sim.step();
            ran += 1;
            self.history.look(&self.world);
            self.forget_routine();
            self.find_followed();
            look(self);
            let under_way = |t| sim.trace().get(t).is_some_and(|t| t.is_open());
            if !pass_stops && sim.stop_requested() && !self.followed.is_some_and(under_way) {
                // What stopped at a breakpoint is what one wants to look at.
                self.followed = sim.trace().last_passing().map(|s| s.trace);
            }
            if !pass_stops && (sim.stop_requested() || self.reached(&sim)) {
                sim.clear_stop();
                self.mode = Mode::Paused;
                self.goal = None;
            }
        }
        self.changed |= ran > 0;
        self.ran()
    }

    /// How far the world has got.
    pub fn ran(&self) -> Ran {
        let sim = self.world.sim();
        Ran {
            event: sim.event(),
            now: sim.now().0,
            next: sim.next_event_at().map(|t| t.0),
            revision: self.revision(),
            mode: self.mode,
            dirty: self.saved != Some(self.world.changes()),
            untold: !self.outbox.borrow().is_empty(),
        }
    }

    fn revision(&self) -> u64 {
        let cluster = self.world.cluster();
        let all = (0..cluster.len()).filter_map(|i| cluster.with_store(i, mvcc::Store::revision));
        all.max().map_or(0, i64::unsigned_abs)
    }

    /// What the page has not been told yet. Windows are only made here: nobody sees those of the moments between.
    pub fn take_events(&mut self) -> Vec<Event> {
        self.look_after_heir();
        self.tell_running();
        self.refresh();
        self.printed.set(0);
        core::mem::take(&mut *self.outbox.borrow_mut())
    }

    /// What runs in the terminals, where that has changed.
    fn tell_running(&mut self) {
        for (term, session) in &self.terminals {
            let commands = session.running();
            let told = self.running.entry(*term).or_default();
            if *told != commands {
                told.clone_from(&commands);
                self.outbox.borrow_mut().push(Event::Running { term: *term, commands });
            }
        }
    }

    /// The next piece of what [`Saved`] holds, as a file; an empty one ends it. A module's memory never shrinks, so the whole file is
    /// never in it. From the first piece on `dirty` is false until a disk or a file changes.
    pub fn save(&mut self) -> Vec<u8> {
        let parts = self.saving.get_or_insert_with(|| {
            self.saved = Some(self.world.changes());
            self.world.save().into_parts().into_iter()
        });
        let mut piece = Vec::new();
        while piece.len() < PIECE
            && let Some(part) = parts.next()
        {
            piece.extend_from_slice(&part);
        }
        self.saving.take_if(|_| piece.is_empty());
        piece
    }
}

/// `~/x` is in the home folder.
fn home(path: &str) -> String {
    match path.strip_prefix('~') {
        Some(rest) => Fs::resolve("/root", rest.trim_start_matches('/')),
        None => Fs::resolve("/root", path),
    }
}

/// Names of all stages as the page and lessons write them.
pub fn stage_names() -> impl Iterator<Item = String> {
    Stage::ALL.into_iter().map(kebab)
}

/// A stage by its name in kebab-case, as the page writes it.
fn stage_named(name: &str) -> Option<Stage> {
    Stage::ALL.into_iter().find(|s| kebab(*s) == name)
}

/// A stage's name as the page writes it.
fn kebab(s: Stage) -> String {
    match s {
        Stage::Watcher => "watcher".to_owned(),
        s => s.name().to_lowercase().replace(' ', "-"),
    }
}

#[cfg(test)]
mod tests;
