//! The scheduling queue, with active, backoff and unschedulable Pods.

use indexmap::IndexMap;
use kube_client::Signal;
use sim::{Cause, Duration, Origin, Sim, Time};
use std::cell::RefCell;
use std::collections::BTreeMap;

/// Maximum time before an unschedulable Pod is retried.
const FLUSH: Duration = Duration::from_secs(300);

/// Returns the backoff, which doubles per attempt from one to ten seconds.
fn backoff(attempts: u32) -> Duration {
    Duration::from_secs(1 << attempts.saturating_sub(1).min(4)).min(Duration::from_secs(10))
}

/// Where a Pod is. The times are when it becomes active.
#[derive(Clone, Copy)]
enum Place {
    Active,
    /// Being scheduled. Holds [`State::changes`] at the start of the attempt.
    InFlight(u64),
    Backoff(Time),
    Unschedulable(Time),
}

struct Entry {
    place: Place,
    priority: i64,
    queued: Time,
    attempts: u32,
    /// When the backoff expires.
    ready: Time,
    /// Orders the Pods that are otherwise equal, by when they reached their place.
    turn: u64,
    /// What queued the Pod, and what has asked for another attempt since the last began.
    added_by: Cause,
    woken_by: Cause,
}

#[derive(Default)]
struct State {
    entries: IndexMap<String, Entry>,
    /// Keys by negated priority, time of arrival and turn.
    active: BTreeMap<(i64, Time, u64), String>,
    backoff: BTreeMap<(Time, u64), String>,
    unschedulable: BTreeMap<(Time, u64), String>,
    turns: u64,
    /// The number of cluster changes that could make a Pod schedulable.
    changes: u64,
}

impl State {
    fn take(&mut self, key: &str) -> Option<Entry> {
        let e = self.entries.swap_remove(key)?;
        match e.place {
            Place::Active => self.active.remove(&(-e.priority, e.queued, e.turn)),
            Place::InFlight(_) => None,
            Place::Backoff(at) => self.backoff.remove(&(at, e.turn)),
            Place::Unschedulable(at) => self.unschedulable.remove(&(at, e.turn)),
        };
        Some(e)
    }

    fn put(&mut self, key: &str, mut e: Entry) {
        self.turns += 1;
        e.turn = self.turns;
        match e.place {
            Place::Active => self.active.insert((-e.priority, e.queued, e.turn), key.to_owned()),
            Place::InFlight(_) => None,
            Place::Backoff(at) => self.backoff.insert((at, e.turn), key.to_owned()),
            Place::Unschedulable(at) => self.unschedulable.insert((at, e.turn), key.to_owned()),
        };
        self.entries.insert(key.to_owned(), e);
    }

    /// Moves a queued Pod to the place that `to` returns.
    fn move_pod(&mut self, key: &str, to: impl FnOnce(&mut Entry) -> Place) {
        if let Some(mut e) = self.take(key) {
            e.place = to(&mut e);
            self.put(key, e);
        }
    }

    /// Returns the waiting Pod that becomes active first, and when.
    fn first_waiting(&self) -> Option<(Time, String)> {
        let first =
            self.backoff.first_key_value().into_iter().chain(self.unschedulable.first_key_value()).min();
        first.map(|((at, _), key)| (*at, key.clone()))
    }
}

/// The queue of one scheduler.
pub struct SchedulingQueue {
    sim: Sim,
    state: RefCell<State>,
    signal: Signal,
}

impl SchedulingQueue {
    /// Creates an empty queue.
    pub fn new(sim: &Sim) -> SchedulingQueue {
        SchedulingQueue { sim: sim.clone(), state: RefCell::default(), signal: Signal::default() }
    }

    /// Returns whether a Pod is in the queue.
    pub fn is_queued(&self, key: &str) -> bool {
        self.state.borrow().entries.contains_key(key)
    }

    /// Makes a Pod active. One that is being scheduled is retried if that attempt fails.
    pub fn add(&self, key: &str, priority: i64) {
        let (mut state, now) = (self.state.borrow_mut(), self.sim.now());
        state.entries.get_mut(key).into_iter().for_each(|e| e.woken_by.merge(&self.sim.cause()));
        match state.entries.get(key).map(|e| e.place) {
            None => {
                let (place, added_by, woken_by) = (Place::Active, self.sim.cause(), Cause::default());
                let entry = Entry {
                    place,
                    priority,
                    queued: now,
                    attempts: 0,
                    ready: now,
                    turn: 0,
                    added_by,
                    woken_by,
                };
                state.put(key, entry);
            }
            Some(Place::Active) => {}
            Some(Place::InFlight(_)) => state.changes += 1,
            Some(Place::Backoff(_) | Place::Unschedulable(_)) => state.move_pod(key, |_| Place::Active),
        }
        self.signal.raise();
    }

    /// Waits for the next Pod to schedule, whose cause becomes the task's.
    pub async fn next(&self) -> String {
        loop {
            if let Some(key) = self.pop() {
                return key;
            }
            let first = self.state.borrow().first_waiting();
            match first {
                Some((at, _)) => drop(self.sim.timeout(at.since(self.sim.now()), self.signal.wait()).await),
                None => self.signal.wait().await,
            }
        }
    }

    fn pop(&self) -> Option<String> {
        let (mut state, now) = (self.state.borrow_mut(), self.sim.now());
        while let Some((_, key)) = state.first_waiting().filter(|(at, _)| *at <= now) {
            state.move_pod(&key, |_| Place::Active);
        }
        let (key, changes) = (state.active.first_key_value()?.1.clone(), state.changes);
        state.move_pod(&key, |e| {
            let mut cause =
                if e.attempts == 0 { e.added_by.clone() } else { e.added_by.deferred(Origin::Retry) };
            cause.merge(&core::mem::take(&mut e.woken_by));
            self.sim.set_cause(cause);
            e.attempts += 1;
            e.ready = now + backoff(e.attempts);
            Place::InFlight(changes)
        });
        Some(key)
    }

    /// Removes a bound or deleted Pod.
    pub fn remove(&self, key: &str) {
        self.state.borrow_mut().take(key);
    }

    /// Requeues the Pod after its backoff.
    pub fn retry_later(&self, key: &str) {
        self.state.borrow_mut().move_pod(key, |e| Place::Backoff(e.ready));
        self.signal.raise();
    }

    /// Parks a Pod until the cluster changes, unless it already has during the attempt.
    pub fn unschedulable(&self, key: &str) {
        let mut state = self.state.borrow_mut();
        let changes = state.changes;
        state.move_pod(key, |e| match e.place {
            Place::InFlight(before) if before != changes => Place::Backoff(e.ready),
            _ => Place::Unschedulable(self.sim.now() + FLUSH),
        });
        self.signal.raise();
    }

    /// Retries each unschedulable Pod once its backoff has expired.
    pub fn retry_all(&self) {
        let mut state = self.state.borrow_mut();
        state.changes += 1;
        while let Some((_, key)) = state.unschedulable.pop_first() {
            state.move_pod(&key, |e| {
                e.woken_by.merge(&self.sim.cause());
                Place::Backoff(e.ready)
            });
            self.signal.raise();
        }
    }
}
