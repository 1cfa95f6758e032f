//! The lists of requests in a lesson's expressions.

use cel::Value;
use session::{RequestSummary, Session};
use std::collections::{BTreeMap, BTreeSet};
use trace::{Client, ReadSource};

/// Limit on the length of each list.
const MAX_REQUESTS: usize = 10_000;
/// Limits on what is kept of one response: the number of keys, and the bytes of each key and value.
const MAX_KEYS: usize = 1000;
const MAX_BYTES: usize = 1000;

/// Whose requests a list has.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Senders {
    /// kubectl and curl.
    ApiClients,
    Etcdctl,
    All,
}

/// The requests since the lesson started. Only new and unfinished ones are read on each update.
pub struct Requests {
    /// Whether any expression uses this list.
    pub enabled: bool,
    senders: Senders,
    newest: u64,
    open: BTreeSet<u64>,
    all: BTreeMap<u64, Value>,
    pub list: Value,
}

impl Requests {
    /// Starts a list of the requests after the trace `newest`.
    pub fn new(senders: Senders, newest: u64) -> Requests {
        let (open, all) = (BTreeSet::new(), BTreeMap::new());
        Requests { enabled: false, senders, newest, open, all, list: Value::list([]) }
    }

    /// Returns the requests that are newer than a trace.
    pub fn after(&self, trace: u64) -> Value {
        Value::list(self.all.range(trace + 1..).map(|(_, request)| request.clone()))
    }

    pub fn update(&mut self, session: &Session) {
        let wanted: fn(&Client) -> bool = match self.senders {
            _ if !self.enabled => return,
            Senders::ApiClients => |client| matches!(client, Client::Kubectl | Client::Terminal(_)),
            Senders::Etcdctl => |client| *client == Client::Etcdctl,
            Senders::All => |_| true,
        };
        let updates = session.probe().requests(self.newest, &self.open, wanted);
        if updates.is_empty() {
            return;
        }
        for request in updates {
            self.newest = self.newest.max(request.trace);
            if request.ended {
                self.open.remove(&request.trace);
            } else {
                self.open.insert(request.trace);
            }
            let value = if self.senders == Senders::Etcdctl { of_etcdctl(&request) } else { value(&request) };
            self.all.insert(request.trace, value);
        }
        while self.all.len() > MAX_REQUESTS {
            self.all.pop_first();
        }
        self.list = Value::list(self.all.values().cloned());
    }
}

fn value(request: &RequestSummary) -> Value {
    // Lessons compare these strings, so they must not change.
    let client = match &request.client {
        Client::Kubectl => "kubectl",
        Client::Etcdctl => "etcdctl",
        Client::Terminal(_) => "curl",
        Client::Component(name) | Client::External(name) => name,
    };
    let served_by = match request.source {
        Some(ReadSource::WatchCache) => "cache",
        Some(ReadSource::Etcd) => "etcd",
        None => "",
    };
    Value::map([
        ("client", client.into()),
        ("server", request.server.as_str().into()),
        ("verb", request.verb.as_str().into()),
        ("target", request.target.as_str().into()),
        ("command", request.command.as_str().into()),
        ("resource", request.resource.as_str().into()),
        ("name", request.name.as_str().into()),
        ("code", Value::Int(i64::from(request.code))),
        ("reason", request.reason.as_str().into()),
        ("message", request.message.as_str().into()),
        ("stages", stages(request)),
        ("served_by", served_by.into()),
    ])
}

fn stages(request: &RequestSummary) -> Value {
    Value::list(request.stages.iter().map(|stage| stage.id().into()))
}

fn of_etcdctl(request: &RequestSummary) -> Value {
    let range = request.range.as_ref();
    let kvs = || range.iter().flat_map(|range| &range.response).flat_map(|r| &r.kvs).take(MAX_KEYS);
    let text =
        |bytes: &[u8]| Value::from(String::from_utf8_lossy(&bytes[..bytes.len().min(MAX_BYTES)]).as_ref());
    Value::map([
        ("verb", request.verb.as_str().into()),
        ("target", request.target.as_str().into()),
        ("command", request.command.as_str().into()),
        ("status", request.reason.as_str().into()),
        ("message", request.message.as_str().into()),
        ("stages", stages(request)),
        ("revision", Value::Int(range.map_or(0, |range| range.request.revision))),
        ("serializable", Value::Bool(range.is_some_and(|range| range.request.serializable))),
        ("keys", Value::list(kvs().map(|kv| text(&kv.key)))),
        ("values", Value::list(kvs().map(|kv| text(&kv.value)))),
    ])
}
