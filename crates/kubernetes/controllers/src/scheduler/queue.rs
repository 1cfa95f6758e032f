//! The scheduling queue, with active, backoff and unschedulable Pods.

use super::backoff;
use kube_client::Signal;
use sim::{Duration, Process, Time};
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Maximum time before an unschedulable Pod is retried.
const FLUSH: Duration = Duration::from_secs(300);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum QueueState {
    Active,
    InFlight,
    Backoff,
    Unschedulable,
}

struct Entry {
    place: QueueState,
    priority: i64,
    queued: Time,
    attempts: u32,
    /// When the backoff expires.
    ready: Time,
    /// Distinguishes the timers of one Pod.
    turn: u64,
    /// Whether the cluster changed during the scheduling attempt.
    moved: bool,
}

/// The queue of one scheduler.
pub struct SchedulingQueue {
    process: Process,
    entries: RefCell<BTreeMap<String, Entry>>,
    active: RefCell<BTreeSet<(i64, Time, u64, String)>>,
    turns: Cell<u64>,
    signal: Signal,
}

impl SchedulingQueue {
    /// An empty queue whose timers run in the process.
    pub fn new(process: &Process) -> Rc<SchedulingQueue> {
        Rc::new(SchedulingQueue {
            process: process.clone(),
            entries: RefCell::default(),
            active: RefCell::default(),
            turns: Cell::new(0),
            signal: Signal::default(),
        })
    }

    fn now(&self) -> Time {
        self.process.sim().now()
    }

    fn turn(&self) -> u64 {
        self.turns.set(self.turns.get() + 1);
        self.turns.get()
    }

    /// Whether a Pod is in the queue.
    pub fn is_queued(&self, key: &str) -> bool {
        self.entries.borrow().contains_key(key)
    }

    /// Makes a Pod active, unless it is being tried.
    pub fn add(&self, key: &str, priority: i64) {
        let now = self.now();
        let turn = self.turn();
        {
            let mut entries = self.entries.borrow_mut();
            let e = entries.entry(key.to_owned()).or_insert(Entry {
                place: QueueState::Unschedulable,
                priority,
                queued: now,
                attempts: 0,
                ready: now,
                turn,
                moved: false,
            });
            e.priority = priority;
            match e.place {
                QueueState::Active => return,
                QueueState::InFlight => {
                    e.moved = true;
                    return;
                }
                QueueState::Backoff | QueueState::Unschedulable => {}
            }
            e.place = QueueState::Active;
            e.turn = turn;
            self.active.borrow_mut().insert((-priority, e.queued, turn, key.to_owned()));
        }
        self.signal.raise();
    }

    /// The next Pod to try.
    pub async fn next(&self) -> String {
        loop {
            let first = self.active.borrow_mut().pop_first();
            if let Some((_, _, _, key)) = first {
                if let Some(e) = self.entries.borrow_mut().get_mut(&key) {
                    e.place = QueueState::InFlight;
                    e.attempts += 1;
                    e.moved = false;
                    e.ready = Time(self.now().0 + nanos(backoff(e.attempts)));
                    return key;
                }
                continue;
            }
            self.signal.wait().await;
        }
    }

    /// Removes a bound or deleted Pod.
    pub fn remove(&self, key: &str) {
        if let Some(e) = self.entries.borrow_mut().remove(key) {
            self.active.borrow_mut().remove(&(-e.priority, e.queued, e.turn, key.to_owned()));
        }
    }

    /// Requeues the Pod after its backoff.
    pub fn retry_later(self: &Rc<Self>, key: &str) {
        self.wait(key, QueueState::Backoff);
    }

    /// Parks a Pod until the cluster changes.
    pub fn unschedulable(self: &Rc<Self>, key: &str) {
        let moved = self.entries.borrow().get(key).is_some_and(|e| e.moved);
        self.wait(key, if moved { QueueState::Backoff } else { QueueState::Unschedulable });
    }

    /// Retries all unschedulable Pods.
    pub fn retry_all(self: &Rc<Self>) {
        let now = self.now();
        let mut due = Vec::new();
        let mut later = Vec::new();
        for (key, e) in self.entries.borrow_mut().iter_mut() {
            match e.place {
                QueueState::InFlight => e.moved = true,
                QueueState::Unschedulable if e.ready <= now => due.push((key.clone(), e.priority)),
                QueueState::Unschedulable => later.push(key.clone()),
                QueueState::Active | QueueState::Backoff => {}
            }
        }
        for (key, priority) in due {
            self.add(&key, priority);
        }
        for key in later {
            self.wait(&key, QueueState::Backoff);
        }
    }

    fn wait(self: &Rc<Self>, key: &str, place: QueueState) {
        let turn = self.turn();
        let at = {
            let mut entries = self.entries.borrow_mut();
            let Some(e) = entries.get_mut(key) else { return };
            e.place = place;
            e.turn = turn;
            if place == QueueState::Backoff { e.ready } else { Time(self.now().0 + nanos(FLUSH)) }
        };
        let (me, key) = (self.clone(), key.to_owned());
        self.process.spawn(async move {
            me.process.sim().sleep_until(at).await;
            let priority = me.entries.borrow().get(&key).filter(|e| e.turn == turn).map(|e| e.priority);
            if let Some(priority) = priority {
                me.add(&key, priority);
            }
        });
    }
}

fn nanos(d: Duration) -> u64 {
    u64::try_from(d.as_nanos()).unwrap_or(u64::MAX / 2)
}
