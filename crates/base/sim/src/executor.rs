//! The deterministic executor for tasks and timers.

use crate::Attribution;
use crate::process::{ProcId, ProcState};
use crate::{Disk, Net, Process, Rng, Time, Trace, disk::DiskState, net::NetState, recorder::TraceState};
use core::future::Future;
use core::pin::Pin;
use core::task::{Context, Poll, Waker};
use core::time::Duration;
use indexmap::IndexMap;
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use std::sync::{Arc, Mutex};
use std::task::Wake;

pub(crate) type LocalFuture = Pin<Box<dyn Future<Output = ()>>>;

/// A slot in the task table. The generation distinguishes reuses of the slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct TaskId {
    index: u32,
    generation: u32,
}

struct Slot {
    generation: u32,
    task: Option<TaskState>,
}

struct TaskState {
    proc: ProcId,
    /// `None` while the task is being polled.
    future: Option<LocalFuture>,
    waker: Waker,
    /// Moved to [`Inner::attribution`] while the task is being polled.
    attribution: Attribution,
}

enum TimerAction {
    Wake(Waker),
    Call(Box<dyn FnOnce(&Sim)>),
}

/// Pushes a task onto the ready queue, at most once between polls.
struct TaskWaker {
    id: TaskId,
    queued: std::sync::atomic::AtomicBool,
    /// Weak, because the queue holds wakers: a task that is woken after the last event would keep both alive.
    ready: std::sync::Weak<Mutex<VecDeque<Arc<TaskWaker>>>>,
}

impl Wake for TaskWaker {
    fn wake(self: Arc<Self>) {
        if !self.queued.swap(true, std::sync::atomic::Ordering::Relaxed)
            && let Some(ready) = self.ready.upgrade()
        {
            lock(&ready).push_back(self);
        }
    }
}

fn lock<T>(m: &Mutex<T>) -> std::sync::MutexGuard<'_, T> {
    m.lock().unwrap_or_else(std::sync::PoisonError::into_inner)
}

pub(crate) struct Inner {
    seed: u64,
    /// The Unix time of [`Time::ZERO`], in nanoseconds.
    epoch: i64,
    now: Cell<Time>,
    event: Cell<u64>,
    sequence: Cell<u64>,
    tasks: RefCell<Vec<Slot>>,
    free: RefCell<Vec<u32>>,
    ready: Arc<Mutex<VecDeque<Arc<TaskWaker>>>>,
    timers: RefCell<BTreeMap<(Time, u64), TimerAction>>,
    rngs: RefCell<IndexMap<String, Rng>>,
    pub(crate) procs: RefCell<Vec<ProcState>>,
    pub(crate) parked: RefCell<BTreeMap<ProcId, Vec<Waker>>>,
    pub(crate) net: RefCell<NetState>,
    pub(crate) disks: RefCell<IndexMap<String, Rc<RefCell<DiskState>>>>,
    pub(crate) trace: RefCell<TraceState>,
    pub(crate) journal: RefCell<crate::journal::Records>,
    histories: crate::history::Histories,
    /// The process and the attribution of the task that is being polled.
    pub(crate) polling: Cell<Option<ProcId>>,
    pub(crate) attribution: RefCell<Attribution>,
    pub(crate) last_command: Cell<u64>,
    pub(crate) client_commands: RefCell<crate::command::ClientCommands>,
    pub(crate) last_changer: RefCell<Option<Rc<crate::Command>>>,
    pub(crate) effects: RefCell<crate::FaultEffects>,
    pub(crate) safeguards: RefCell<trace::Safeguards>,
    extensions: RefCell<Vec<Rc<dyn core::any::Any>>>,
    stop: Cell<bool>,
}

/// A handle to the simulation. Clones are cheap and share all state.
#[derive(Clone)]
pub struct Sim(pub(crate) Rc<Inner>);

impl Sim {
    /// Creates an empty simulation at virtual time 0. All randomness derives from `seed`.
    pub fn new(seed: u64) -> Sim {
        Sim::starting_at(seed, crate::EPOCH_UNIX_NANOS)
    }

    /// Like [`Sim::new`], but virtual time 0 is `epoch`, in nanoseconds since the Unix epoch.
    pub fn starting_at(seed: u64, epoch: i64) -> Sim {
        Sim(Rc::new(Inner {
            seed,
            epoch,
            now: Cell::new(Time::ZERO),
            event: Cell::new(0),
            sequence: Cell::new(0),
            tasks: RefCell::default(),
            free: RefCell::default(),
            ready: Arc::default(),
            timers: RefCell::default(),
            rngs: RefCell::default(),
            procs: RefCell::default(),
            parked: RefCell::default(),
            net: RefCell::default(),
            disks: RefCell::default(),
            trace: RefCell::default(),
            journal: RefCell::default(),
            histories: Default::default(),
            polling: Cell::default(),
            attribution: RefCell::default(),
            last_command: Cell::default(),
            client_commands: RefCell::default(),
            last_changer: RefCell::default(),
            effects: RefCell::default(),
            safeguards: RefCell::default(),
            extensions: RefCell::default(),
            stop: Cell::new(false),
        }))
    }

    /// Returns the simulation's only value of type `T`, creating it on first use. It replaces a global variable.
    pub fn extension<T: Default + 'static>(&self) -> Rc<T> {
        let mut all = self.0.extensions.borrow_mut();
        all.iter().find_map(|value| value.clone().downcast().ok()).unwrap_or_else(|| {
            let value = Rc::<T>::default();
            all.push(value.clone());
            value
        })
    }

    /// Returns the seed.
    pub fn seed(&self) -> u64 {
        self.0.seed
    }

    /// Returns the current virtual time.
    pub fn now(&self) -> Time {
        self.0.now.get()
    }

    /// Returns the simulated wall-clock time in nanoseconds since the Unix epoch.
    pub fn unix_nanos(&self) -> i64 {
        self.unix_nanos_at(self.now())
    }

    /// Converts a virtual time to nanoseconds since the Unix epoch.
    pub fn unix_nanos_at(&self, time: Time) -> i64 {
        self.0.epoch.saturating_add_unsigned(time.0)
    }

    /// Returns the index of the last event, or 0 before the first.
    pub fn event(&self) -> u64 {
        self.0.event.get()
    }

    /// Returns the random stream of `component`. Repeated calls continue the same stream.
    pub fn rng(&self, component: &str) -> Rng {
        let mut rngs = self.0.rngs.borrow_mut();
        if let Some(r) = rngs.get(component) {
            return r.clone();
        }
        let r = Rng::new(self.0.seed, component);
        rngs.insert(component.to_owned(), r.clone());
        r
    }

    /// Returns the named process, creating it if necessary.
    pub fn process(&self, name: &str) -> Process {
        Process::named(self, name)
    }

    /// Returns the named disk, creating it if necessary. A process owns the disk with its name.
    pub fn disk(&self, name: &str) -> Disk {
        Disk::named(self, name)
    }

    /// Returns the network.
    pub fn net(&self) -> Net {
        Net(self.clone())
    }

    /// Returns the histories of the stores.
    pub fn histories(&self) -> &crate::history::Histories {
        &self.0.histories
    }

    /// Returns the trace recorder, which also manages breakpoints and holds.
    pub fn trace(&self) -> Trace {
        Trace(self.clone())
    }

    /// Waits for `d` of virtual time. Even a zero duration lets all ready tasks run first.
    pub fn sleep(&self, d: Duration) -> Sleep {
        self.sleep_until(self.now() + d)
    }

    /// Waits until `t`. A time in the past behaves like a zero sleep.
    pub fn sleep_until(&self, t: Time) -> Sleep {
        Sleep { sim: self.clone(), at: t, key: None }
    }

    /// Yields to the tasks that are currently ready.
    pub fn yield_now(&self) -> Yield {
        Yield(false)
    }

    /// Awaits `f` for at most `d`. On timeout, drops `f` and returns [`Elapsed`].
    pub async fn timeout<F: Future>(&self, d: Duration, f: F) -> Result<F::Output, Elapsed> {
        let mut f = core::pin::pin!(f);
        let mut sleep = core::pin::pin!(self.sleep(d));
        core::future::poll_fn(move |cx| {
            if let Poll::Ready(v) = f.as_mut().poll(cx) {
                return Poll::Ready(Ok(v));
            }
            sleep.as_mut().poll(cx).map(|()| Err(Elapsed))
        })
        .await
    }

    /// Schedules `f` as a separate event at time `at`.
    pub(crate) fn call_at(&self, at: Time, f: impl FnOnce(&Sim) + 'static) {
        let key = (at.max(self.now()), self.next_sequence());
        self.0.timers.borrow_mut().insert(key, TimerAction::Call(Box::new(f)));
    }

    pub(crate) fn next_sequence(&self) -> u64 {
        let s = self.0.sequence.get() + 1;
        self.0.sequence.set(s);
        s
    }

    pub(crate) fn spawn_in(&self, proc: ProcId, future: LocalFuture) -> TaskId {
        let mut tasks = self.0.tasks.borrow_mut();
        let index = self.0.free.borrow_mut().pop().unwrap_or_else(|| {
            tasks.push(Slot { generation: 0, task: None });
            u32::try_from(tasks.len() - 1).expect("fewer than 2^32 tasks at once")
        });
        let slot = &mut tasks[index as usize];
        slot.generation = slot.generation.wrapping_add(1);
        let id = TaskId { index, generation: slot.generation };
        let waker = Arc::new(TaskWaker { id, queued: false.into(), ready: Arc::downgrade(&self.0.ready) });
        let inherits = self.0.polling.get() == Some(proc);
        let attribution = if inherits { self.0.attribution.borrow().clone() } else { Attribution::default() };
        slot.task = Some(TaskState { proc, future: Some(future), waker: waker.clone().into(), attribution });
        waker.wake();
        id
    }

    /// Drops a task's future, immediately or after its current poll.
    pub(crate) fn abort(&self, id: TaskId) {
        let task = {
            let mut tasks = self.0.tasks.borrow_mut();
            match tasks.get_mut(id.index as usize) {
                Some(slot) if slot.generation == id.generation && slot.task.is_some() => {
                    self.0.free.borrow_mut().push(id.index);
                    slot.task.take()
                }
                _ => None,
            }
        };
        drop(task);
    }

    pub(crate) fn abort_all(&self, proc: ProcId) {
        let ids: Vec<TaskId> = {
            let tasks = self.0.tasks.borrow();
            let of_proc = |(i, s): (usize, &Slot)| {
                let t = s.task.as_ref()?;
                (t.proc == proc).then_some(TaskId { index: i as u32, generation: s.generation })
            };
            tasks.iter().enumerate().filter_map(of_proc).collect()
        };
        for id in ids {
            self.abort(id);
        }
    }

    /// Runs one event. Returns false if the simulation is idle: no task is ready and no timer is set.
    pub fn step(&self) -> bool {
        loop {
            let next = lock(&self.0.ready).pop_front();
            if let Some(waker) = next {
                waker.queued.store(false, std::sync::atomic::Ordering::Relaxed);
                if self.poll_task(waker.id) {
                    return true;
                }
                continue;
            }
            let first = self.0.timers.borrow_mut().pop_first();
            let Some(((at, _), action)) = first else { return false };
            self.0.now.set(at.max(self.now()));
            match action {
                TimerAction::Wake(w) => w.wake(),
                TimerAction::Call(f) => {
                    self.count_event();
                    f(self);
                    return true;
                }
            }
        }
    }

    /// Polls a task once. Returns false, counting no event, if the task has ended or its process is paused.
    fn poll_task(&self, id: TaskId) -> bool {
        let taken = {
            let mut tasks = self.0.tasks.borrow_mut();
            let Some(slot) = tasks.get_mut(id.index as usize) else { return false };
            if slot.generation != id.generation {
                return false;
            }
            let Some(task) = slot.task.as_mut() else { return false };
            if self.0.procs.borrow()[task.proc.0 as usize].paused {
                self.count_effect(|e| &mut e.paused_tasks);
                self.0.parked.borrow_mut().entry(task.proc).or_default().push(task.waker.clone());
                return false;
            }
            task.future
                .take()
                .map(|f| (f, task.waker.clone(), task.proc, core::mem::take(&mut task.attribution)))
        };
        let Some((mut future, waker, proc, attribution)) = taken else { return false };
        self.count_event();
        self.0.polling.set(Some(proc));
        self.0.attribution.replace(attribution);
        let done = future.as_mut().poll(&mut Context::from_waker(&waker)).is_ready();
        self.0.polling.set(None);
        let attribution = self.0.attribution.take();
        let leftover = {
            let mut tasks = self.0.tasks.borrow_mut();
            let slot = &mut tasks[id.index as usize];
            if done {
                if slot.generation == id.generation && slot.task.take().is_some() {
                    self.0.free.borrow_mut().push(id.index);
                }
                Some(future)
            } else if slot.generation == id.generation
                && let Some(task) = slot.task.as_mut()
            {
                (task.future, task.attribution) = (Some(future), attribution);
                None
            } else {
                Some(future) // aborted while it ran
            }
        };
        drop(leftover);
        true
    }

    fn count_event(&self) {
        self.0.event.set(self.0.event.get() + 1);
    }

    /// Runs up to `n` events, stopping early when idle or on request. Returns the number of events run.
    pub fn run(&self, n: u64) -> u64 {
        let mut ran = 0;
        while ran < n && !self.stop_requested() && self.step() {
            ran += 1;
        }
        ran
    }

    /// Runs until `condition` returns false or the simulation is idle. Returns the number of events run.
    pub fn run_while(&self, mut condition: impl FnMut(&Sim) -> bool) -> u64 {
        let mut ran = 0;
        while condition(self) && self.step() {
            ran += 1;
        }
        ran
    }

    /// Runs every event up to and including virtual time `t`, and leaves the clock at `t`.
    pub fn run_until_time(&self, t: Time) -> u64 {
        let mut ran = 0;
        while self.next_event_at().is_some_and(|at| at <= t) && self.step() {
            ran += 1;
        }
        self.0.now.set(t.max(self.now()));
        ran
    }

    /// Runs until `future` completes. Returns `None` if the simulation becomes idle first.
    pub fn block_on<T: 'static>(&self, future: impl Future<Output = T> + 'static) -> Option<T> {
        let out = Rc::new(RefCell::new(None));
        let slot = out.clone();
        self.process("host").spawn(async move {
            let v = future.await;
            *slot.borrow_mut() = Some(v);
        });
        while out.borrow().is_none() && self.step() {}
        out.borrow_mut().take()
    }

    /// Kills every process and drops all timers. Tasks refer to the simulation, so it is not freed otherwise.
    pub fn shut_down(&self) {
        let names: Vec<_> = self.0.procs.borrow().iter().map(|p| p.name.clone()).collect();
        names.iter().for_each(|name| self.process(name).crash());
        drop((self.0.timers.take(), self.0.extensions.take()));
        lock(&self.0.ready).clear();
    }

    /// Returns the number of handles to the simulation. Every component has one, so this shows whether any has leaked.
    pub fn handles(&self) -> usize {
        Rc::strong_count(&self.0)
    }

    /// Returns the time of the next event, or `None` if the simulation is idle.
    pub fn next_event_at(&self) -> Option<Time> {
        let (tasks, mut ready) = (self.0.tasks.borrow(), lock(&self.0.ready));
        let has_ended = |TaskId { index, generation }| {
            let slot = &tasks[index as usize];
            slot.generation != generation || slot.task.is_none()
        };
        // A task that was woken and then aborted is no event. Counting it would let a run pass its deadline.
        while ready.pop_front_if(|waker| has_ended(waker.id)).is_some() {}
        if !ready.is_empty() {
            return Some(self.now());
        }
        self.0.timers.borrow().first_key_value().map(|((at, _), _)| *at)
    }

    /// Makes [`Sim::run`] return after the current event. Used by breakpoints.
    pub fn request_stop(&self) {
        self.0.stop.set(true);
    }

    /// Returns whether a stop was requested since the last [`Sim::clear_stop`].
    pub fn stop_requested(&self) -> bool {
        self.0.stop.get()
    }

    /// Clears the stop request, so that [`Sim::run`] can continue.
    pub fn clear_stop(&self) {
        self.0.stop.set(false);
    }
}

/// The error returned when a [`Sim::timeout`] expires.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("deadline has elapsed")]
pub struct Elapsed;

/// The future returned by [`Sim::sleep`].
pub struct Sleep {
    sim: Sim,
    at: Time,
    key: Option<(Time, u64)>,
}

impl Future for Sleep {
    type Output = ();
    fn poll(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<()> {
        match self.key {
            Some(key) => {
                let mut timers = self.sim.0.timers.borrow_mut();
                match timers.get_mut(&key) {
                    Some(TimerAction::Wake(waker)) if waker.will_wake(cx.waker()) => Poll::Pending,
                    Some(action) => {
                        *action = TimerAction::Wake(cx.waker().clone());
                        Poll::Pending
                    }
                    None => Poll::Ready(()),
                }
            }
            None => {
                let key = (self.at.max(self.sim.now()), self.sim.next_sequence());
                self.sim.0.timers.borrow_mut().insert(key, TimerAction::Wake(cx.waker().clone()));
                self.key = Some(key);
                Poll::Pending
            }
        }
    }
}

impl Drop for Sleep {
    fn drop(&mut self) {
        if let Some(key) = self.key {
            self.sim.0.timers.borrow_mut().remove(&key);
        }
    }
}

/// The future returned by [`Sim::yield_now`].
pub struct Yield(bool);

impl Future for Yield {
    type Output = ();
    fn poll(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<()> {
        if self.0 {
            return Poll::Ready(());
        }
        self.0 = true;
        cx.waker().wake_by_ref();
        Poll::Pending
    }
}

#[test]
fn a_queued_waker_does_not_keep_the_queue_alive() {
    let sim = Sim::new(1);
    sim.process("p").spawn(async {}).abort();
    assert_eq!(lock(&sim.0.ready).len(), 1);
    let ready = Arc::downgrade(&sim.0.ready);
    drop(sim);
    assert_eq!(ready.strong_count(), 0);
}
