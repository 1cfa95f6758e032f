//! The Endpoints and EndpointSlice controllers.
//!
//! Not modelled here: topology hints and EndpointSlice mirroring.

use super::pods::{deleting, pod_prefix, ready_since, strings, terminal};
use super::{Context, spawn};
use api::hash::deep_hash;
use apimachinery::json::{Json, Map};
use kube_client::{
    Change, Client, Informer, RequestError, WorkQueue, key_of, object, owner_reference, resources, split_key,
};
use sim::Duration;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

const MAX_PER_SLICE: usize = 100;
const SERVICE_NAME: &str = "kubernetes.io/service-name";
const MANAGED_BY: &str = "endpointslice.kubernetes.io/managed-by";
const SLICE_CONTROLLER: &str = "endpointslice-controller.k8s.io";
const HEADLESS: &str = "service.kubernetes.io/headless";

/// Ports and the Pods that have them.
type Groups = BTreeMap<String, (Json, Vec<Rc<Json>>)>;

/// A Service's creation time and each Pod's last readiness transition.
type Changes = (String, BTreeMap<String, String>);

/// Trigger times from each Service's previous sync (`TriggerTimeTracker`).
#[derive(Default)]
struct Triggers(RefCell<BTreeMap<String, Changes>>);

impl Triggers {
    /// Returns the earliest change since the last sync, or the Service's creation time on the first one.
    fn trigger_time(&self, key: &str, service: &Json, pods: &Informer) -> String {
        let created = service.str_at("metadata.creationTimestamp").to_owned();
        let ready = |pod: &Json| {
            let condition = pod.items_at("status.conditions").iter().find(|c| c.str_at("type") == "Ready")?;
            Some(condition.str_at("lastTransitionTime").to_owned()).filter(|t| !t.is_empty())
        };
        let mine = pods.list_in(service.str_at("metadata.namespace")).into_iter();
        let now: BTreeMap<String, String> = mine
            .filter(|pod| selects(service, &strings(pod, "metadata.labels")))
            .filter_map(|pod| Some((pod.str_at("metadata.name").to_owned(), ready(&pod)?)))
            .collect();
        let mut known = self.0.borrow_mut();
        let Some((service_was, pods_were)) = known.insert(key.to_owned(), (created.clone(), now.clone()))
        else {
            return created;
        };
        // These timestamps sort chronologically as strings.
        let changed = now.into_iter().filter(|(name, t)| pods_were.get(name).is_none_or(|was| t > was));
        let service = (created > service_was).then_some(created);
        changed.map(|(_, t)| t).chain(service).min().unwrap_or_default()
    }

    fn forget(&self, key: &str) {
        self.0.borrow_mut().remove(key);
    }
}

/// Updates the last-change-trigger-time annotation.
fn triggered(object: &mut Json, time: &str) {
    const CHANGED: &str = "endpoints.kubernetes.io/last-change-trigger-time";
    let mut notes = object.at("metadata.annotations").and_then(Json::as_obj).cloned().unwrap_or_default();
    notes.remove(CHANGED);
    if !time.is_empty() {
        notes.insert(CHANGED.into(), time.into());
    }
    if notes.is_empty() {
        object.remove_at("metadata.annotations");
    } else {
        object.set_at("metadata.annotations", Json::Obj(notes));
    }
}

pub(super) fn start(context: &Rc<Context>) {
    let services = context.informer(resources::services());
    let pods = context.informer(resources::pods());
    let both = [
        ("endpoint-controller", context.informer(resources::endpoints())),
        ("endpointslice-controller", context.informer(resources::endpoint_slices())),
    ];
    for (account, own) in both {
        let queue = WorkQueue::new(&context.process);
        let q = queue.clone();
        services.add_handler(move |change| q.add(&key_of(change.object())));
        let (q, s) = (queue.clone(), services.clone());
        pods.add_handler(move |change| {
            let mut labels = vec![strings(change.object(), "metadata.labels")];
            if let Change::Updated(old, _) = change {
                labels.push(strings(old, "metadata.labels"));
            }
            for service in s.list_in(change.object().str_at("metadata.namespace")) {
                if labels.iter().any(|l| selects(&service, l)) {
                    q.add(&key_of(&service));
                }
            }
        });
        // Deleted objects are recreated.
        let q = queue.clone();
        own.add_handler(move |change| {
            if let Change::Deleted(gone) = change {
                let labels = strings(gone, "metadata.labels");
                let name = labels.get(SERVICE_NAME).map_or(gone.str_at("metadata.name"), String::as_str);
                q.add(&format!("{}/{name}", gone.str_at("metadata.namespace")));
            }
        });
        let informers = vec![services.clone(), pods.clone(), own.clone()];
        let (services, pods) = (services.clone(), pods.clone());
        let triggers = Rc::new(Triggers::default());
        spawn(context, account, informers, move |_, api| async move {
            queue
                .work(|key| {
                    let (services, pods, own, api) =
                        (services.clone(), pods.clone(), own.clone(), api.clone());
                    let triggers = triggers.clone();
                    async move {
                        let service = services.get(&key);
                        let time = match &service {
                            Some(s) => triggers.trigger_time(&key, s, &pods),
                            None => String::new(),
                        };
                        if service.is_none() {
                            triggers.forget(&key);
                        }
                        let result = if own.resource().plural == "endpoints" {
                            endpoints(&api, &own, &key, service, &pods, &time).await
                        } else {
                            slices(&api, &own, &key, service, &pods, &time).await
                        };
                        match result {
                            Err(f) if f.is_namespace_terminating() => Ok(()),
                            other => other,
                        }
                    }
                })
                .await;
        });
    }
}

fn selects(service: &Json, labels: &BTreeMap<String, String>) -> bool {
    let selector = strings(service, "spec.selector");
    !selector.is_empty() && selector.iter().all(|(k, v)| labels.get(k) == Some(v))
}

fn headless(service: &Json) -> bool {
    matches!(service.str_at("spec.clusterIP"), "" | "None")
}

/// The address of a Pod that may be an endpoint.
fn address(pod: &Json) -> Option<&str> {
    Some(pod.str_at("status.podIP")).filter(|ip| !ip.is_empty() && !terminal(pod))
}

/// A Service's port on a Pod (`FindPort`): a number, or the name of a container's port.
fn target(pod: &Json, port: &Json) -> Option<i64> {
    let protocol = |p: &Json| match p.str_at("protocol") {
        "" => "TCP".to_owned(),
        p => p.to_owned(),
    };
    match port.get("targetPort") {
        Some(Json::Str(name)) => pod
            .items_at("spec.containers")
            .iter()
            .flat_map(|c| c.items_at("ports"))
            .find(|p| p.str_at("name") == name && protocol(p) == protocol(port))
            .and_then(|p| p.int_at("containerPort")),
        other => other.and_then(Json::as_int),
    }
}

/// Groups a Service's Pods by port set. Slices (`named`) include Pods without ports.
fn groups(service: &Json, pods: &Informer, terminating: bool, named: bool) -> Groups {
    let mut out = Groups::new();
    for pod in pods.list_in(service.str_at("metadata.namespace")) {
        if !selects(service, &strings(&pod, "metadata.labels"))
            || address(&pod).is_none()
            || (deleting(&pod) && !terminating)
        {
            continue;
        }
        let ports: Vec<Json> = service
            .items_at("spec.ports")
            .iter()
            .filter_map(|p| {
                let name = p.str_at("name");
                Some(object([
                    ("name", if name.is_empty() && !named { Json::Null } else { name.into() }),
                    ("port", target(&pod, p)?.into()),
                    ("protocol", p.at("protocol").cloned().unwrap_or_default()),
                    ("appProtocol", p.at("appProtocol").cloned().unwrap_or_default()),
                ]))
            })
            .collect();
        if ports.is_empty() && !named && !(headless(service) && service.items_at("spec.ports").is_empty()) {
            continue;
        }
        let ports = Json::from(ports);
        out.entry(ports.to_text()).or_insert_with(|| (ports, Vec::new())).1.push(pod);
    }
    out
}

/// The reference to a Pod, and its host name if the Service gives it one.
fn about(pod: &Json, service: &Json) -> (Json, Json) {
    let text = |path: &str| pod.at(path).cloned().unwrap_or_default();
    let reference = object([
        ("kind", "Pod".into()),
        ("namespace", text("metadata.namespace")),
        ("name", text("metadata.name")),
        ("uid", text("metadata.uid")),
    ]);
    let named = pod.str_at("spec.subdomain") == service.str_at("metadata.name");
    (reference, if named { text("spec.hostname") } else { Json::Null })
}

fn labels(service: &Json, own: &[(&str, &str)]) -> Json {
    let mut labels: Map = service.at("metadata.labels").and_then(Json::as_obj).cloned().unwrap_or_default();
    labels.remove(HEADLESS);
    if headless(service) {
        labels.insert(HEADLESS.to_owned(), "".into());
    }
    labels.extend(own.iter().map(|(k, v)| ((*k).to_owned(), Json::from(*v))));
    Json::Obj(labels)
}

/// Writes the Endpoints of one Service.
async fn endpoints(
    api: &Client,
    own: &Informer,
    key: &str,
    service: Option<Rc<Json>>,
    pods: &Informer,
    time: &str,
) -> Result<(), RequestError> {
    let (namespace, name) = split_key(key);
    let Some(service) = service else {
        return match api.delete(own.resource(), namespace, name, Json::Null).await {
            Err(f) if !f.is_not_found() => Err(f),
            _ => Ok(()),
        };
    };
    if service.str_at("spec.type") == "ExternalName" || service.at("spec.selector").is_none() {
        return Ok(());
    }
    let unready = service.bool_at("spec.publishNotReadyAddresses") == Some(true);
    let subset = |(mut ports, pods): (Json, Vec<Rc<Json>>)| {
        if let Json::Arr(list) = &mut ports {
            list.sort_by_key(|p| deep_hash("core/v1.EndpointPort", p));
        }
        let (ready, not): (Vec<_>, Vec<_>) =
            pods.into_iter().partition(|p| unready || ready_since(p).is_some());
        let addresses = |pods: Vec<Rc<Json>>| {
            let mut list: Vec<Json> = pods
                .iter()
                .map(|p| {
                    let (reference, hostname) = about(p, &service);
                    object([
                        ("ip", address(p).unwrap_or("").into()),
                        ("hostname", hostname),
                        ("nodeName", p.at("spec.nodeName").cloned().unwrap_or_default()),
                        ("targetRef", reference),
                    ])
                })
                .collect();
            list.sort_by_key(|a| a.str_at("ip").parse::<std::net::IpAddr>().ok());
            if list.is_empty() { Json::Null } else { list.into() }
        };
        object([
            ("addresses", addresses(ready)),
            ("notReadyAddresses", addresses(not)),
            ("ports", if ports.as_arr().is_none_or(Vec::is_empty) { Json::Null } else { ports }),
        ])
    };
    let mut subsets: Vec<Json> = groups(&service, pods, unready, false).into_values().map(subset).collect();
    subsets.sort_by_key(|s| deep_hash("core/v1.EndpointSubset", s));
    let labels = labels(&service, &[("endpoints.kubernetes.io/managed-by", "endpoint-controller")]);
    let there = own.get(key);
    if let Some(old) = &there
        && old.items_at("subsets") == subsets
        && old.at("metadata.labels") == Some(&labels)
    {
        return Ok(());
    }
    let mut new = there.as_ref().map_or_else(
        || {
            let meta = object([("name", name.into()), ("namespace", namespace.into())]);
            object([("kind", "Endpoints".into()), ("apiVersion", "v1".into()), ("metadata", meta)])
        },
        |old| (**old).clone(),
    );
    new.set_at("metadata.labels", labels);
    new.set_at("subsets", subsets);
    triggered(&mut new, time);
    match there {
        Some(_) => api.update(own.resource(), &new, "").await,
        None => api.create(own.resource(), namespace, &new).await,
    }
    .map(|_| ())
}

/// Syncs a Service's EndpointSlices; those of a deleted Service are garbage-collected.
async fn slices(
    api: &Client,
    own: &Informer,
    key: &str,
    service: Option<Rc<Json>>,
    pods: &Informer,
    time: &str,
) -> Result<(), RequestError> {
    let (namespace, name) = split_key(key);
    let Some(service) = service.filter(|s| !deleting(s)) else { return Ok(()) };
    if service.str_at("spec.type") == "ExternalName" || service.at("spec.selector").is_none() {
        return Ok(());
    }
    let unready = service.bool_at("spec.publishNotReadyAddresses") == Some(true);
    let endpoint = |p: &Rc<Json>| {
        let (reference, hostname) = about(p, &service);
        let (serving, terminating) = (ready_since(p).is_some(), deleting(p));
        let conditions = object([
            ("ready", (unready || (serving && !terminating)).into()),
            ("serving", serving.into()),
            ("terminating", terminating.into()),
        ]);
        object([
            ("addresses", vec![Json::from(address(p).unwrap_or(""))].into()),
            ("conditions", conditions),
            ("hostname", hostname),
            ("targetRef", reference),
            ("nodeName", p.at("spec.nodeName").cloned().unwrap_or_default()),
        ])
    };
    let mut wanted: Vec<(Json, Json)> = Vec::new();
    for (ports, pods) in groups(&service, pods, true, true).into_values() {
        let ports = if ports.as_arr().is_none_or(Vec::is_empty) { Json::Null } else { ports };
        for part in pods.chunks(MAX_PER_SLICE) {
            wanted.push((ports.clone(), part.iter().map(endpoint).collect()));
        }
    }
    if wanted.is_empty() {
        wanted.push((Json::Null, Json::Arr(Vec::new()))); // a Service has at least one slice
    }
    let labels = labels(&service, &[(SERVICE_NAME, name), (MANAGED_BY, SLICE_CONTROLLER)]);
    let mine = |s: &Rc<Json>| {
        let label = |l: &str| s.str_at(&format!("metadata.labels[\"{l}\"]")).to_owned();
        label(SERVICE_NAME) == name && label(MANAGED_BY) == SLICE_CONTROLLER && !deleting(s)
    };
    let mut there: Vec<Rc<Json>> = own.list_in(namespace).into_iter().filter(mine).collect();
    // Prefer a slice with the same ports, then reuse leftover slices.
    wanted.sort_by_key(|(ports, _)| !there.iter().any(|s| s.get("ports").unwrap_or(&Json::Null) == ports));
    for (ports, endpoints) in wanted {
        let same = there.iter().position(|s| s.get("ports").unwrap_or(&Json::Null) == &ports);
        let old = same.or((!there.is_empty()).then_some(0)).map(|i| there.remove(i));
        if let Some(old) = &old
            && old.get("ports").unwrap_or(&Json::Null) == &ports
            && old.items_at("endpoints") == endpoints.as_arr().map(Vec::as_slice).unwrap_or_default()
            && old.at("metadata.labels") == Some(&labels)
        {
            continue;
        }
        let mut new = old.as_ref().map_or_else(
            || {
                let meta = object([
                    ("generateName", pod_prefix(name).into()),
                    ("namespace", namespace.into()),
                    ("ownerReferences", vec![owner_reference(&service, &resources::services())].into()),
                ]);
                object([
                    ("kind", "EndpointSlice".into()),
                    ("apiVersion", "discovery.k8s.io/v1".into()),
                    ("metadata", meta),
                    ("addressType", "IPv4".into()),
                ])
            },
            |old| (**old).clone(),
        );
        new.set_at("metadata.labels", labels.clone());
        new.set_at("endpoints", endpoints);
        new.set_at("ports", ports);
        triggered(&mut new, time);
        if old.is_some() {
            api.update(own.resource(), &new, "").await?;
        } else {
            seen(api, own, &api.create(own.resource(), namespace, &new).await?).await;
        }
    }
    for left in there {
        match api.delete(own.resource(), namespace, left.str_at("metadata.name"), Json::Null).await {
            Err(f) if !f.is_not_found() => return Err(f),
            _ => {}
        }
    }
    Ok(())
}

/// Waits, with a timeout, for the informer to observe a new slice, to avoid duplicates.
async fn seen(api: &Client, own: &Informer, made: &Json) {
    for _ in 0..100 {
        if own.get(&key_of(made)).is_some() {
            return;
        }
        api.sim().sleep(Duration::from_millis(10)).await;
    }
}
