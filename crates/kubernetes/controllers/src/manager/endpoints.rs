//! The Endpoints and EndpointSlice controllers.
//!
//! Not modelled here: topology hints and EndpointSlice mirroring.

use super::pods::{deleting, pod_prefix, ready_since, strings, terminal};
use super::{Context, indexes, spawn};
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
        let now: BTreeMap<String, String> = indexes::pods_of_service(pods, service)
            .into_iter()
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
            let old = match change {
                Change::Updated(old, new) if endpoint_state(old) == endpoint_state(new) => return,
                Change::Updated(old, _) => Some(old),
                _ => None,
            };
            for pod in old.into_iter().chain([change.object()]).filter(|pod| address(pod).is_some()) {
                indexes::services_of_pod(&s, pod).iter().for_each(|service| q.add(&key_of(service)));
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

/// Returns the parts of a Pod that can change its endpoints (`podEndpointsChanged`).
fn endpoint_state(pod: &Json) -> impl PartialEq {
    (pod.metadata().uid(), address(pod), ready_since(pod).is_some(), deleting(pod), pod.at("metadata.labels"))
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
    for pod in indexes::pods_of_service(pods, service) {
        if address(&pod).is_none() || (deleting(&pod) && !terminating) {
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
            list.sort_by_cached_key(|a| a.str_at("ip").parse::<std::net::IpAddr>().ok());
            if list.is_empty() { Json::Null } else { list.into() }
        };
        object([
            ("addresses", addresses(ready)),
            ("notReadyAddresses", addresses(not)),
            ("ports", if ports.as_arr().is_none_or(Vec::is_empty) { Json::Null } else { ports }),
        ])
    };
    let mut subsets: Vec<Json> = groups(&service, pods, unready, false).into_values().map(subset).collect();
    subsets.sort_by_cached_key(|s| deep_hash("core/v1.EndpointSubset", s));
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
    let mut there = indexes::labelled(own, &service, (SERVICE_NAME, name));
    there.retain(|s| s.metadata().labels().get(MANAGED_BY) == Some(SLICE_CONTROLLER) && !deleting(s));
    let mut wanted = Vec::new();
    for (ports, pods) in groups(&service, pods, true, true).into_values() {
        let ports = if ports.as_arr().is_none_or(Vec::is_empty) { Json::Null } else { ports };
        let same_ports = there.iter().filter(|s| s.get("ports").unwrap_or(&Json::Null) == &ports);
        for (old, pods) in distribute(&pods, same_ports) {
            wanted.push((old, ports.clone(), pods.into_iter().map(endpoint).collect()));
        }
    }
    if wanted.is_empty() {
        wanted.push((None, Json::Null, Json::Arr(Vec::new()))); // a Service has at least one slice
    }
    there.retain(|s| !wanted.iter().any(|(old, ..)| old.as_ref().is_some_and(|old| Rc::ptr_eq(old, s))));
    let labels = labels(&service, &[(SERVICE_NAME, name), (MANAGED_BY, SLICE_CONTROLLER)]);
    for (old, ports, endpoints) in wanted {
        // A leftover slice is reused before a new one is created.
        let old = old.or_else(|| there.pop());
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

/// An existing EndpointSlice, or `None` for a new one, and its Pods.
type Assignment<'a> = (Option<Rc<Json>>, Vec<&'a Rc<Json>>);

/// Assigns Pods to slices. A Pod stays in its slice, so that a change of one Pod rewrites one slice.
fn distribute<'a, 's>(
    pods: &'a [Rc<Json>],
    slices: impl Iterator<Item = &'s Rc<Json>>,
) -> Vec<Assignment<'a>> {
    let mut unassigned: BTreeMap<&str, &Rc<Json>> = pods.iter().map(|p| (p.metadata().name(), p)).collect();
    let keep = |slice: &Rc<Json>| {
        let names = slice.items_at("endpoints").iter().map(|e| e.str_at("targetRef.name"));
        (Some(slice.clone()), names.filter_map(|name| unassigned.remove(name)).collect())
    };
    let mut assigned: Vec<Assignment> = slices.map(keep).collect();
    for pod in unassigned.into_values() {
        match assigned.iter_mut().find(|(_, pods)| pods.len() < MAX_PER_SLICE) {
            Some((_, pods)) => pods.push(pod),
            None => assigned.push((None, vec![pod])),
        }
    }
    assigned.retain(|(_, pods)| !pods.is_empty());
    assigned.iter_mut().for_each(|(_, pods)| pods.sort_by_key(|pod| pod.metadata().name()));
    assigned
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
