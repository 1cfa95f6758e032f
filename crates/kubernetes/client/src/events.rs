//! Event recorders: the older one of controllers and kubelets, which counts what repeats, and the newer one of the
//! scheduler, which makes series.
//!
//! Not modelled here: merging of similar events with different messages (after ten in ten minutes), and the limit of 25
//! events per object.

use crate::resource::resources;
use crate::rest::Api;
use crate::{now_micro, now_text, object};
use apimachinery::json::Json;
use futures::StreamExt;
use futures::channel::mpsc;
use sim::{Duration, Time};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

/// After this a series' count is written again.
const SERIES_REFRESH: Duration = Duration::from_secs(6 * 60);
/// What is remembered at most; the oldest by key go first.
const REMEMBERED: usize = 4096;

/// The time in an event's name. Real clocks go on between two events; here the second of one instant is a nanosecond later.
#[derive(Clone, Default)]
struct Stamp(Rc<Cell<i64>>);

impl Stamp {
    fn next(&self, api: &Api) -> i64 {
        self.0.set(api.sim().unix_nanos().max(self.0.get() + 1));
        self.0.get()
    }
}

/// A reference to what an event is about.
pub fn reference(obj: &Json, api_version: &str, kind: &str) -> Json {
    let text = |path: &str| match obj.str_at(path) {
        "" => Json::Null,
        s => s.into(),
    };
    object([
        ("kind", kind.into()),
        ("namespace", text("metadata.namespace")),
        ("name", text("metadata.name")),
        ("uid", text("metadata.uid")),
        ("apiVersion", api_version.into()),
        ("resourceVersion", text("metadata.resourceVersion")),
    ])
}

fn namespace_of(reference: &Json) -> String {
    match reference.str_at("namespace") {
        "" => "default".to_owned(),
        ns => ns.to_owned(),
    }
}

#[derive(Clone)]
struct Counted {
    namespace: String,
    name: String,
    count: i64,
}

/// `client-go/tools/record`: core events with a count.
#[derive(Clone)]
pub struct CoreRecorder {
    send: mpsc::UnboundedSender<Json>,
    api: Api,
    component: String,
    host: String,
    stamp: Stamp,
}

impl CoreRecorder {
    /// A recorder of a component, as `deployment-controller`; kubelets also name their host.
    pub fn new(api: &Api, component: &str, host: &str) -> CoreRecorder {
        let (send, mut events) = mpsc::unbounded::<Json>();
        let sink = api.clone();
        api.process().spawn(async move {
            let mut seen: BTreeMap<String, Counted> = BTreeMap::new();
            while let Some(event) = events.next().await {
                record(&sink, &mut seen, event).await;
            }
        });
        CoreRecorder {
            send,
            api: api.clone(),
            component: component.to_owned(),
            host: host.to_owned(),
            stamp: Stamp::default(),
        }
    }

    /// Records an event about an object.
    pub fn event(&self, about: Json, normal: bool, reason: &str, message: &str) {
        let sim = self.api.sim();
        let name = format!("{}.{:x}", about.str_at("name"), self.stamp.next(&self.api));
        let namespace = namespace_of(&about);
        let now = now_text(sim);
        let host = if self.host.is_empty() { Json::Null } else { self.host.as_str().into() };
        let event = object([
            ("kind", "Event".into()),
            ("apiVersion", "v1".into()),
            ("metadata", object([("name", name.into()), ("namespace", namespace.into())])),
            ("involvedObject", about),
            ("reason", reason.into()),
            ("message", message.into()),
            ("source", object([("component", self.component.as_str().into()), ("host", host)])),
            ("firstTimestamp", now.as_str().into()),
            ("lastTimestamp", now.into()),
            ("count", 1.into()),
            ("type", if normal { "Normal" } else { "Warning" }.into()),
            ("reportingComponent", self.component.as_str().into()),
            ("reportingInstance", self.host.as_str().into()),
        ]);
        let _ = self.send.unbounded_send(event); // the sink ends with the process
    }
}

async fn record(api: &Api, seen: &mut BTreeMap<String, Counted>, event: Json) {
    let key: String = ["source", "involvedObject", "type", "reason", "message"]
        .iter()
        .filter_map(|p| event.get(p).map(Json::to_text))
        .collect::<Vec<_>>()
        .join("\n");
    let events = resources::events();
    if let Some(known) = seen.get_mut(&key) {
        known.count += 1;
        let patch =
            object([("count", known.count.into()), ("lastTimestamp", event.str_at("lastTimestamp").into())]);
        match api.patch(&events, &known.namespace, &known.name, "", &patch).await {
            Err(f) if f.not_found() => {
                seen.remove(&key); // it expired
            }
            _ => return,
        }
    }
    let namespace = event.str_at("metadata.namespace").to_owned();
    if api.create(&events, &namespace, &event).await.is_ok() {
        if seen.len() >= REMEMBERED {
            seen.pop_first();
        }
        let name = event.str_at("metadata.name").to_owned();
        seen.insert(key, Counted { namespace, name, count: 1 });
    }
}

struct Series {
    namespace: String,
    name: String,
    count: i64,
    written: Time,
}

/// `client-go/tools/events`: events of `events.k8s.io`, which repeat as a series.
#[derive(Clone)]
pub struct SeriesRecorder {
    send: mpsc::UnboundedSender<Json>,
    api: Api,
    controller: String,
    instance: String,
    stamp: Stamp,
}

impl SeriesRecorder {
    /// A recorder of a controller, as `default-scheduler`, and its instance.
    pub fn new(api: &Api, controller: &str, instance: &str) -> SeriesRecorder {
        let (send, mut events) = mpsc::unbounded::<Json>();
        let sink = api.clone();
        api.process().spawn(async move {
            let seen: Rc<RefCell<BTreeMap<String, Series>>> = Rc::default();
            while let Some(event) = events.next().await {
                record_series(&sink, &seen, event).await;
            }
        });
        SeriesRecorder {
            send,
            api: api.clone(),
            controller: controller.to_owned(),
            instance: instance.to_owned(),
            stamp: Stamp::default(),
        }
    }

    /// Records an event about an object.
    pub fn event(&self, about: Json, normal: bool, reason: &str, action: &str, note: &str) {
        let sim = self.api.sim();
        let name = format!("{}.{:x}", about.str_at("name"), self.stamp.next(&self.api));
        let namespace = namespace_of(&about);
        let event = object([
            ("kind", "Event".into()),
            ("apiVersion", "events.k8s.io/v1".into()),
            ("metadata", object([("name", name.into()), ("namespace", namespace.into())])),
            ("eventTime", now_micro(sim).into()),
            ("reportingController", self.controller.as_str().into()),
            ("reportingInstance", self.instance.as_str().into()),
            ("action", action.into()),
            ("reason", reason.into()),
            ("regarding", about),
            ("note", note.into()),
            ("type", if normal { "Normal" } else { "Warning" }.into()),
        ]);
        let _ = self.send.unbounded_send(event); // the sink ends with the process
    }
}

async fn record_series(api: &Api, seen: &RefCell<BTreeMap<String, Series>>, event: Json) {
    let key: String = ["regarding", "type", "reason", "action"]
        .iter()
        .filter_map(|p| event.get(p).map(Json::to_text))
        .collect::<Vec<_>>()
        .join("\n");
    let events = resources::new_events();
    let now = api.sim().now();
    let patch = {
        let mut seen = seen.borrow_mut();
        match seen.get_mut(&key) {
            None => None,
            Some(s) => {
                s.count += 1;
                if s.count > 2 && now.since(s.written) < SERIES_REFRESH {
                    return;
                }
                s.written = now;
                let series = object([
                    ("count", s.count.into()),
                    ("lastObservedTime", event.str_at("eventTime").into()),
                ]);
                Some((s.namespace.clone(), s.name.clone(), object([("series", series)])))
            }
        }
    };
    if let Some((namespace, name, patch)) = patch {
        match api.patch(&events, &namespace, &name, "", &patch).await {
            Err(f) if f.not_found() => {
                seen.borrow_mut().remove(&key); // it expired
            }
            _ => return,
        }
    }
    let namespace = event.str_at("metadata.namespace").to_owned();
    if api.create(&events, &namespace, &event).await.is_ok() {
        let mut seen = seen.borrow_mut();
        if seen.len() >= REMEMBERED {
            seen.pop_first();
        }
        let name = event.str_at("metadata.name").to_owned();
        seen.insert(key, Series { namespace, name, count: 1, written: now });
    }
}
