//! A deduplicating work queue with per-key exponential backoff (`client-go/util/workqueue`).
//!
//! A key is processed with the merged [`Cause`]s of everything that added it.

use crate::signal::Signal;
use futures::StreamExt;
use indexmap::IndexMap;
use sim::{Attribution, Cause, Duration, Origin, Process, Time};
use std::cell::RefCell;
use std::collections::{BTreeSet, VecDeque};
use std::pin::pin;
use std::rc::Rc;

/// Delay after the first failure; doubles with each retry.
const BASE_DELAY: Duration = Duration::from_millis(5);
const MAX_DELAY: Duration = Duration::from_secs(1000);

#[derive(Default)]
struct State {
    queue: VecDeque<String>,
    dirty: IndexMap<String, Cause>,
    processing: BTreeSet<String>,
    failures: IndexMap<String, u32>,
    waiting: IndexMap<String, (Time, Cause)>,
}

/// A queue of keys. Clones share it.
#[derive(Clone)]
pub struct WorkQueue(Rc<Inner>);

struct Inner {
    process: Process,
    state: RefCell<State>,
    signal: Signal,
}

impl WorkQueue {
    /// Creates a queue whose timers run in `process`.
    pub fn new(process: &Process) -> WorkQueue {
        WorkQueue(Rc::new(Inner {
            process: process.clone(),
            state: RefCell::default(),
            signal: Signal::default(),
        }))
    }

    /// Returns the simulation handle.
    pub fn sim(&self) -> &sim::Sim {
        self.0.process.sim()
    }

    /// Adds a key unless it is already queued. A key being processed is requeued when it is done.
    pub fn add(&self, key: &str) {
        {
            let mut s = self.0.state.borrow_mut();
            if let Some(cause) = s.dirty.get_mut(key) {
                return cause.merge(&self.sim().cause());
            }
            s.dirty.insert(key.to_owned(), self.sim().cause());
            if s.processing.contains(key) {
                return;
            }
            s.queue.push_back(key.to_owned());
        }
        self.0.signal.raise();
    }

    /// Adds a key after `delay`. If it is already waiting, the earlier deadline applies.
    pub fn add_after(&self, key: &str, delay: Duration) {
        self.defer(key, delay, Origin::Timer);
    }

    fn defer(&self, key: &str, delay: Duration, origin: Origin) {
        if delay.is_zero() {
            return self.add(key);
        }
        let sim = self.0.process.sim().clone();
        let at = Time(sim.now().0 + u64::try_from(delay.as_nanos()).unwrap_or(u64::MAX / 2));
        {
            let mut s = self.0.state.borrow_mut();
            let cause = sim.cause().deferred(origin);
            if let Some((_, earlier)) = s.waiting.get_mut(key).filter(|(deadline, _)| *deadline <= at) {
                return earlier.merge(&cause);
            }
            s.waiting.insert(key.to_owned(), (at, cause));
        }
        let (queue, key) = (self.clone(), key.to_owned());
        self.0.process.spawn(async move {
            sim.sleep_until(at).await;
            let due = queue.0.state.borrow().waiting.get(&key).is_some_and(|(deadline, _)| *deadline == at);
            let entry = due.then(|| queue.0.state.borrow_mut().waiting.swap_remove(&key)).flatten();
            if let Some((_, cause)) = entry {
                sim.with_cause(cause, || queue.add(&key));
            }
        });
    }

    /// Records a failure and adds the key after its backoff delay.
    pub fn add_rate_limited(&self, key: &str) {
        let n = {
            let mut s = self.0.state.borrow_mut();
            let n = s.failures.entry(key.to_owned()).or_insert(0);
            *n += 1;
            *n - 1
        };
        self.defer(key, BASE_DELAY.saturating_mul(1 << n.min(20)).min(MAX_DELAY), Origin::Retry);
    }

    /// Returns the number of failures since the key was last forgotten.
    pub fn failures(&self, key: &str) -> u32 {
        self.0.state.borrow().failures.get(key).copied().unwrap_or(0)
    }

    /// Resets a key's backoff.
    pub fn forget(&self, key: &str) {
        self.0.state.borrow_mut().failures.swap_remove(key);
    }

    /// Waits for the next key, whose cause becomes the task's. The caller must pass it to [`WorkQueue::done`].
    pub async fn next(&self) -> String {
        loop {
            {
                let mut s = self.0.state.borrow_mut();
                if let Some(key) = s.queue.pop_front() {
                    self.sim().set_cause(s.dirty.swap_remove(&key).unwrap_or_default());
                    s.processing.insert(key.clone());
                    return key;
                }
            }
            self.0.signal.wait().await;
        }
    }

    /// Marks a key as processed, requeuing it if it was added in the meantime.
    pub fn done(&self, key: &str) {
        let again = {
            let mut s = self.0.state.borrow_mut();
            s.processing.remove(key);
            let again = s.dirty.contains_key(key);
            if again {
                s.queue.push_back(key.to_owned());
            }
            again
        };
        if again {
            self.0.signal.raise();
        }
    }

    /// Processes keys sequentially forever, retrying failures with backoff.
    pub async fn work<F, Fut>(&self, sync: F)
    where
        F: Fn(String) -> Fut,
        Fut: Future<Output = Result<(), crate::RequestError>>,
    {
        self.work_with_retries(u32::MAX, sync).await;
    }

    /// Processes keys like [`WorkQueue::work`], but drops a key after `retries` retries.
    pub async fn work_with_retries<F, Fut>(&self, retries: u32, sync: F)
    where
        F: Fn(String) -> Fut,
        Fut: Future<Output = Result<(), crate::RequestError>>,
    {
        loop {
            let key = self.next().await;
            self.finish(&key, sync(key.clone()).await, retries);
        }
    }

    /// Processes keys like [`WorkQueue::work`], but up to `workers` different keys at a time.
    pub async fn work_concurrently<F, Fut>(&self, workers: usize, sync: F)
    where
        F: Fn(String) -> Fut,
        Fut: Future<Output = Result<(), crate::RequestError>>,
    {
        let keys = futures::stream::repeat(()).then(async |()| (self.next().await, self.sim().attribution()));
        let process = async |(key, attribution): (String, Attribution)| {
            let work = async { self.finish(&key, sync(key.clone()).await, u32::MAX) };
            self.sim().attribute(attribution, pin!(work)).await;
        };
        keys.for_each_concurrent(workers, process).await;
    }

    fn finish(&self, key: &str, result: Result<(), crate::RequestError>, retries: u32) {
        match result {
            Err(_) if self.failures(key) < retries => self.add_rate_limited(key),
            _ => self.forget(key),
        }
        self.done(key);
    }
}
