//! client-go's work queue: keys wait once, are worked on by one worker at a time, and come again later after a failure.

use crate::signal::Signal;
use sim::{Duration, Process, Time};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

/// First delay after a failure; doubled for each further one.
const BASE_DELAY: Duration = Duration::from_millis(5);
/// Longest delay.
const MAX_DELAY: Duration = Duration::from_secs(1000);

#[derive(Default)]
struct State {
    queue: VecDeque<String>,
    dirty: BTreeSet<String>,
    processing: BTreeSet<String>,
    failures: BTreeMap<String, u32>,
    waiting: BTreeMap<String, Time>,
}

/// A queue of keys. Clones share it.
#[derive(Clone)]
pub struct Queue(Rc<Inner>);

struct Inner {
    process: Process,
    state: RefCell<State>,
    signal: Signal,
}

impl Queue {
    /// A queue whose delays run in the process.
    pub fn new(process: &Process) -> Queue {
        Queue(Rc::new(Inner {
            process: process.clone(),
            state: RefCell::default(),
            signal: Signal::default(),
        }))
    }

    /// The machine whose clock the delays run on.
    pub fn sim(&self) -> &sim::Sim {
        self.0.process.sim()
    }

    /// Queues a key unless it waits already; one that is being worked on comes again when that is done.
    pub fn add(&self, key: &str) {
        {
            let mut s = self.0.state.borrow_mut();
            if !s.dirty.insert(key.to_owned()) || s.processing.contains(key) {
                return;
            }
            s.queue.push_back(key.to_owned());
        }
        self.0.signal.raise();
    }

    /// Queues a key after a while; of several delays the earliest counts.
    pub fn add_after(&self, key: &str, delay: Duration) {
        if delay.is_zero() {
            return self.add(key);
        }
        let sim = self.0.process.sim().clone();
        let at = Time(sim.now().0 + u64::try_from(delay.as_nanos()).unwrap_or(u64::MAX / 2));
        {
            let mut s = self.0.state.borrow_mut();
            if s.waiting.get(key).is_some_and(|t| *t <= at) {
                return;
            }
            s.waiting.insert(key.to_owned(), at);
        }
        let (queue, key) = (self.clone(), key.to_owned());
        self.0.process.spawn(async move {
            sim.sleep_until(at).await;
            let due = queue.0.state.borrow().waiting.get(&key) == Some(&at);
            if due {
                queue.0.state.borrow_mut().waiting.remove(&key);
                queue.add(&key);
            }
        });
    }

    /// Queues a key after its delay for failures, and counts one more.
    pub fn add_rate_limited(&self, key: &str) {
        let n = {
            let mut s = self.0.state.borrow_mut();
            let n = s.failures.entry(key.to_owned()).or_insert(0);
            *n += 1;
            *n - 1
        };
        self.add_after(key, BASE_DELAY.saturating_mul(1 << n.min(20)).min(MAX_DELAY));
    }

    /// How often a key failed since it was last forgotten.
    pub fn failures(&self, key: &str) -> u32 {
        self.0.state.borrow().failures.get(key).copied().unwrap_or(0)
    }

    /// Forgets a key's failures.
    pub fn forget(&self, key: &str) {
        self.0.state.borrow_mut().failures.remove(key);
    }

    /// The next key; it must be given back with [`Queue::done`].
    pub async fn next(&self) -> String {
        loop {
            {
                let mut s = self.0.state.borrow_mut();
                if let Some(key) = s.queue.pop_front() {
                    s.dirty.remove(&key);
                    s.processing.insert(key.clone());
                    return key;
                }
            }
            self.0.signal.wait().await;
        }
    }

    /// The work on a key is done; if it was added meanwhile it is queued now.
    pub fn done(&self, key: &str) {
        let again = {
            let mut s = self.0.state.borrow_mut();
            s.processing.remove(key);
            let again = s.dirty.contains(key);
            if again {
                s.queue.push_back(key.to_owned());
            }
            again
        };
        if again {
            self.0.signal.raise();
        }
    }

    /// Works on keys one after the other for ever: a failure brings the key again later.
    pub async fn work<F, Fut>(&self, sync: F)
    where
        F: Fn(String) -> Fut,
        Fut: Future<Output = Result<(), crate::Fault>>,
    {
        self.work_at_most(u32::MAX, sync).await;
    }

    /// As [`Queue::work`]; after so many failures in a row a key waits until it is added again.
    pub async fn work_at_most<F, Fut>(&self, retries: u32, sync: F)
    where
        F: Fn(String) -> Fut,
        Fut: Future<Output = Result<(), crate::Fault>>,
    {
        loop {
            let key = self.next().await;
            match sync(key.clone()).await {
                Err(_) if self.failures(&key) < retries => self.add_rate_limited(&key),
                _ => self.forget(&key),
            }
            self.done(&key);
        }
    }
}
