//! The watchers of the workload. Like a reflector, each lists, watches, resumes, and lists again after a 410.

use crate::history::{self, History};
use crate::secret::{self, COLLECTION, Change, ChangeKind};
use crate::{Outcome, Reached, Request, Secret};
use apimachinery::json::Json;
use etcd_soak::{between, pick};
use sim::{Duration, Process};
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// The longest time that a watcher stays connected to a server, and the longest that it stays away, in milliseconds.
const MAX_PERIOD_MS: u64 = 3000;
/// A bookmark is due two seconds before a watch times out, which with this query is after one second.
const QUERY: &str = "watch=true&allowWatchBookmarks=true&timeoutSeconds=3";

pub(crate) enum Event {
    Change(Change),
    /// Every change up to this revision has been sent.
    Bookmark(i64),
}

/// What a watcher received after a list at revision `start`, over any number of connections.
pub(crate) struct WatchHistory {
    pub start: i64,
    pub events: Vec<Event>,
}

/// A client that watches every Secret of the workload.
#[derive(Default)]
pub(crate) struct Watcher {
    pub histories: RefCell<Vec<WatchHistory>>,
    /// The resourceVersion to resume from, or `None` if a list is needed.
    pub revision: Cell<Option<i64>>,
}

impl Watcher {
    pub async fn run(self: Rc<Self>, process: Process, history: Rc<History>) {
        let sim = process.sim();
        let rng = &sim.rng(&format!("soak/periods/{}", process.name()));
        let period = || Duration::from_millis(rng.below(MAX_PERIOD_MS));
        loop {
            let server = between(rng, 0, history.servers.all().end - 1);
            if let Some(revision) = self.revision.get() {
                // Whether it times out or ends, the watcher disconnects.
                let _ = sim.timeout(period(), self.watch(&process, &history, server, revision)).await;
            } else {
                let request = pick(rng, &[Request::List(0), Request::ListCached]);
                if let Outcome::List(start, _) = history.call(&process, server, "", request).await {
                    self.revision.set(Some(start));
                    self.histories.borrow_mut().push(WatchHistory { start, events: Vec::new() });
                }
            }
            sim.sleep(if rng.below(3) == 0 { period() } else { Duration::from_millis(1) }).await;
        }
    }

    /// Records the events after `revision` until the stream ends.
    async fn watch(&self, process: &Process, history: &History, server: u32, revision: i64) {
        let target = format!("{COLLECTION}?{QUERY}&resourceVersion={revision}");
        let Ok(mut stream) = history::client(process, server).watch(&target, history::JSON).await else {
            return;
        };
        let mut is_resuming = self.histories.borrow().last().is_some_and(|last| !last.events.is_empty());
        let mut buffer = Vec::new();
        while let Ok(Some(part)) = stream.next().await {
            buffer.extend_from_slice(&part);
            while let Some(end) = buffer.iter().position(|byte| *byte == b'\n') {
                let line = Json::parse(buffer.drain(..=end).as_slice()).expect("a watch event is JSON");
                let object = line.get("object").expect("a watch event has an object");
                let change = |kind| {
                    let name = object.str_at("metadata.name").to_owned();
                    Event::Change(Change { kind, name, secret: Secret::from_json(object) })
                };
                let event = match line.str_at("type") {
                    "ADDED" => change(ChangeKind::Added),
                    "MODIFIED" => change(ChangeKind::Modified),
                    "DELETED" => change(ChangeKind::Deleted),
                    "BOOKMARK" => {
                        history.findings.count(Reached::Bookmark);
                        Event::Bookmark(secret::resource_version(object))
                    }
                    _ if object.int_at("code") == Some(410) => {
                        history.findings.count(Reached::WatchExpired);
                        return self.revision.set(None);
                    }
                    _ => return,
                };
                if core::mem::take(&mut is_resuming) {
                    history.findings.count(Reached::Etcd(etcd_soak::Reached::WatchResumed));
                }
                self.revision.set(Some(secret::resource_version(object)));
                self.histories.borrow_mut().last_mut().expect("a watch follows a list").events.push(event);
            }
        }
    }
}
