//! The watchers of the workload.

use crate::workload::PREFIX;
use crate::{Injector, Reached};
use etcd_client::WatchOptions;
use sim::{Duration, Process};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wire::etcdserverpb::WatchResponse;

/// The longest time that a watcher stays connected to a member, and the longest that it stays away, in milliseconds.
const MAX_PERIOD_MS: u64 = 3000;

/// What a watcher received from revision `start` on, over any number of connections, until a compaction canceled it.
pub(crate) struct WatchHistory {
    pub start: i64,
    pub responses: Vec<WatchResponse>,
}

/// A client that watches every key of the workload.
pub(crate) struct Watcher {
    pub histories: RefCell<Vec<WatchHistory>>,
    /// The first revision that it has not received.
    pub next_revision: Cell<i64>,
}

impl Watcher {
    pub fn start(process: Process, injector: Rc<Injector>) -> Rc<Watcher> {
        let watcher = Rc::new(Watcher { histories: RefCell::default(), next_revision: Cell::default() });
        watcher.start_at(injector.monitor.first_revision());
        process.spawn(watcher.clone().run(process.clone(), injector));
        watcher
    }

    fn start_at(&self, start: i64) {
        self.next_revision.set(start);
        self.histories.borrow_mut().push(WatchHistory { start, responses: Vec::new() });
    }

    async fn run(self: Rc<Self>, process: Process, injector: Rc<Injector>) {
        let (sim, monitor) = (process.sim(), &injector.monitor);
        let rng = sim.rng(&format!("soak/periods/{}", process.name()));
        let period = || Duration::from_millis(rng.below(MAX_PERIOD_MS));
        loop {
            let options = WatchOptions {
                key: PREFIX.into(),
                range_end: mvcc::prefix_end(PREFIX.as_bytes()),
                start_revision: self.next_revision.get(),
                ..WatchOptions::default()
            };
            let mut is_resuming = options.start_revision > monitor.first_revision();
            let mut watch = injector.random_client(&process).watcher(None, options);
            let receive = async {
                while let Some(Ok(response)) = watch.recv().await {
                    if response.compact_revision > 0 {
                        monitor.count(Reached::WatchCompacted);
                        return self.start_at(response.compact_revision);
                    }
                    if core::mem::take(&mut is_resuming) {
                        monitor.count(Reached::WatchResumed);
                    }
                    if !response.events.is_empty() && rng.below(10) == 0 {
                        watch.request_progress();
                    }
                    self.record(response);
                }
            };
            let _ = sim.timeout(period(), receive).await; // either way, the watcher disconnects
            drop(watch);
            sim.sleep(if rng.below(2) == 0 { period() } else { Duration::from_millis(1) }).await;
        }
    }

    /// Records a response. A progress notification moves the revision to resume from, so a wrong one causes a gap.
    fn record(&self, response: WatchResponse) {
        let last = response.events.last().and_then(|event| event.kv.as_ref()).map(|kv| kv.mod_revision);
        let received = last.or(response.header.map(|header| header.revision)).unwrap_or(0);
        self.next_revision.set(self.next_revision.get().max(received + 1));
        if let Some(history) = self.histories.borrow_mut().last_mut() {
            history.responses.push(response);
        }
    }
}
