//! The Endpoints and EndpointSlice controllers.
//!
//! Not modelled here: topology hints and EndpointSlice mirroring.

use super::pods::{condition, pod_prefix, ready_since, terminal};
use super::{Context, indexes, spawn};
use api::hash::deep_hash;
use apimachinery::json::Json;
use apimachinery::time::Time;
use apimachinery::types::corev1::{
    self, EndpointAddress, EndpointSubset, Endpoints, ObjectReference, Pod, Service, ServicePort,
};
use apimachinery::types::discoveryv1::{Endpoint, EndpointConditions, EndpointPort, EndpointSlice};
use apimachinery::types::metav1::{DeleteOptions, ObjectMeta};
use apimachinery::types::{IntOrString, OrZero};
use indexmap::IndexMap;
use kube_client::{Change, Client, Informer, RequestError, WorkQueue, key_of, owner_reference, split_key};
use sim::Duration;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

const MAX_PER_SLICE: usize = 100;
const SERVICE_NAME: &str = "kubernetes.io/service-name";
const MANAGED_BY: &str = "endpointslice.kubernetes.io/managed-by";
const SLICE_CONTROLLER: &str = "endpointslice-controller.k8s.io";
const HEADLESS: &str = "service.kubernetes.io/headless";
const TRIGGER_TIME: &str = "endpoints.kubernetes.io/last-change-trigger-time";

/// A Service's creation time and each Pod's last readiness transition.
type Changes = (Option<Time>, IndexMap<String, Time>);

/// Trigger times from each Service's previous sync (`TriggerTimeTracker`).
#[derive(Default)]
struct Triggers(RefCell<IndexMap<String, Changes>>);

impl Triggers {
    /// Returns the earliest change since the last sync, or the Service's creation time on the first one.
    fn trigger_time(&self, key: &str, service: Option<&Service>, pods: &Informer<Pod>) -> Option<Time> {
        let previous = self.0.borrow_mut().swap_remove(key);
        let service = service?;
        let created = service.metadata().creation_timestamp();
        let transition =
            |pod: &Pod| Some((pod.name().to_owned(), condition(pod, "Ready")?.last_transition_time()?));
        let now: IndexMap<_, _> =
            indexes::pods_of_service(pods, service).iter().filter_map(transition).collect();
        self.0.borrow_mut().insert(key.to_owned(), (created, now.clone()));
        let Some((service_was, pods_were)) = previous else { return created };
        let changed = now.into_iter().filter(|(name, t)| pods_were.get(name).is_none_or(|was| t > was));
        changed.map(|(_, t)| t).chain(created.filter(|_| created > service_was)).min()
    }
}

fn set_trigger_time(metadata: &mut ObjectMeta, time: Option<Time>) {
    match time {
        Some(time) => metadata.annotations_mut().insert(TRIGGER_TIME, time.to_rfc3339()),
        None => metadata.annotations_mut().remove(TRIGGER_TIME),
    }
}

pub(super) fn start(context: &Rc<Context>) {
    let (services, pods) = (context.informer::<Service>(), context.informer::<Pod>());
    let both = [
        ("endpoint-controller", context.informer::<Endpoints>().untyped()),
        ("endpointslice-controller", context.informer::<EndpointSlice>().untyped()),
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
                let name = gone.label(SERVICE_NAME).unwrap_or(gone.name());
                q.add(&format!("{}/{name}", gone.namespace()));
            }
        });
        let informers = vec![services.untyped(), pods.untyped(), own];
        let (services, pods) = (services.clone(), pods.clone());
        spawn(context, account, informers, move |context, api| async move {
            let (triggers, endpoints, slices) = (Triggers::default(), context.informer(), context.informer());
            let sync = async |key: String| {
                let service = services.get(&key);
                let time = triggers.trigger_time(&key, service.as_ref(), &pods);
                let result = if account == "endpoint-controller" {
                    sync_endpoints(&api, &endpoints, &key, service, &pods, time).await
                } else {
                    sync_slices(&api, &slices, service, &pods, time).await
                };
                match result {
                    Err(f) if f.is_namespace_terminating() => Ok(()),
                    other => other,
                }
            };
            queue.work(sync).await;
        });
    }
}

/// Returns the parts of a Pod that can change its endpoints (`podEndpointsChanged`).
fn endpoint_state(pod: &Pod) -> impl PartialEq {
    (pod.uid(), address(pod), ready_since(pod).is_some(), pod.is_terminating(), pod.metadata().labels())
}

fn headless(service: &Service) -> bool {
    matches!(service.spec().cluster_ip(), "" | "None")
}

/// The address of a Pod that may be an endpoint.
fn address(pod: &Pod) -> Option<&str> {
    Some(pod.status().pod_ip()).filter(|ip| !ip.is_empty() && !terminal(pod))
}

/// A Service's port on a Pod (`FindPort`): a number, or the name of a container's port.
fn find_port(pod: &Pod, port: &ServicePort) -> Option<i64> {
    match port.target_port() {
        IntOrString::Int(number) => Some(number),
        IntOrString::Str(name) => {
            let mut ports = pod.spec().containers().iter().flat_map(|c| c.ports());
            Some(ports.find(|p| p.name() == name && p.protocol() == port.protocol())?.container_port())
        }
    }
}

/// Groups a Service's Pods by the ports that they have, which may be none.
fn groups(service: &Service, pods: &Informer<Pod>, terminating: bool) -> Vec<(Vec<EndpointPort>, Vec<Pod>)> {
    let mut groups = BTreeMap::new();
    for pod in indexes::pods_of_service(pods, service) {
        if address(&pod).is_none() || (pod.is_terminating() && !terminating) {
            continue;
        }
        let resolve = |p: &ServicePort| {
            let port = EndpointPort::new().with_name(p.name()).with_port(find_port(&pod, p)?);
            Some(port.with_protocol(p.protocol()).with_app_protocol(p.app_protocol()))
        };
        let ports: Vec<EndpointPort> = service.spec().ports().iter().filter_map(resolve).collect();
        let key = ports.iter().map(EndpointPort::to_json).collect::<Json>().to_text();
        groups.entry(key).or_insert((ports, Vec::new())).1.push(pod);
    }
    groups.into_values().collect()
}

/// Returns the address of a Pod, with its host name if the Service gives it one (`podToEndpointAddressForService`).
fn endpoint_address(pod: &Pod, service: &Service) -> EndpointAddress {
    let target = ObjectReference::new().with_kind("Pod").with_namespace(pod.namespace());
    EndpointAddress::new()
        .with_ip(pod.status().pod_ip())
        .with_hostname(if pod.spec().subdomain() == service.name() { pod.spec().hostname() } else { "" })
        .with_node_name(Some(pod.spec().node_name()).filter(|node| !node.is_empty()))
        .with_target_ref(target.with_name(pod.name()).with_uid(pod.uid()))
}

/// Returns a Pod's entry in an EndpointSlice (`podToEndpoint`).
fn endpoint(pod: &Pod, service: &Service) -> Endpoint {
    let (address, serving) = (endpoint_address(pod, service), ready_since(pod).is_some());
    let conditions = EndpointConditions::new()
        .with_ready(service.spec().publish_not_ready_addresses() || (serving && !pod.is_terminating()))
        .with_serving(serving)
        .with_terminating(pod.is_terminating());
    Endpoint::new()
        .with_addresses([address.ip()])
        .with_conditions(conditions)
        .with_hostname(Some(address.hostname()).filter(|name| !name.is_empty()))
        .with_target_ref(address.target_ref().cloned())
        .with_node_name(address.node_name())
}

fn subset(service: &Service, ports: &[EndpointPort], mut pods: Vec<Pod>) -> EndpointSubset {
    let convert = |p: &EndpointPort| {
        corev1::EndpointPort::new()
            .with_name(p.name().unwrap_or(""))
            .with_port(p.port().unwrap_or(0))
            .with_protocol(p.protocol().unwrap_or(""))
            .with_app_protocol(p.app_protocol())
    };
    let mut ports: Vec<_> = ports.iter().map(convert).collect();
    ports.sort_by_key(|port| deep_hash("core/v1.EndpointPort", &port.to_json()));
    pods.sort_by_cached_key(|pod| pod.status().pod_ip().parse::<std::net::IpAddr>().ok());
    let mut subset = EndpointSubset::new().with_ports(ports);
    for pod in &pods {
        let ready = service.spec().publish_not_ready_addresses() || ready_since(pod).is_some();
        let mut addresses = if ready { subset.addresses_mut() } else { subset.not_ready_addresses_mut() };
        addresses.push(endpoint_address(pod, service));
    }
    subset
}

/// Sets the Service's labels and the controller's `own`.
fn set_labels(metadata: &mut ObjectMeta, service: &Service, own: &[(&str, &str)]) {
    metadata.set_labels(service.metadata().labels());
    metadata.labels_mut().remove(HEADLESS);
    if headless(service) {
        metadata.labels_mut().insert(HEADLESS, "");
    }
    metadata.labels_mut().extend(own.iter().copied());
}

fn selects_pods(service: &Service) -> bool {
    service.spec().r#type() != "ExternalName" && !service.spec().selector().is_empty()
}

/// Writes the Endpoints of one Service.
async fn sync_endpoints(
    api: &Client,
    own: &Informer<Endpoints>,
    key: &str,
    service: Option<Service>,
    pods: &Informer<Pod>,
    time: Option<Time>,
) -> Result<(), RequestError> {
    let (namespace, name) = split_key(key);
    let empty = Endpoints::new().with_metadata(ObjectMeta::named(namespace, name));
    let Some(service) = &service else {
        return match api.delete(&empty, &DeleteOptions::new()).await {
            Err(f) if !f.is_not_found() => Err(f),
            _ => Ok(()),
        };
    };
    if !selects_pods(service) {
        return Ok(());
    }
    let mut groups = groups(service, pods, service.spec().publish_not_ready_addresses());
    groups.retain(|(ports, _)| !ports.is_empty() || (headless(service) && service.spec().ports().is_empty()));
    let mut subsets: Vec<_> = groups.into_iter().map(|(ports, pods)| subset(service, &ports, pods)).collect();
    subsets.sort_by_key(|subset| deep_hash("core/v1.EndpointSubset", &subset.to_json()));
    let old = own.get(key);
    let mut new = old.clone().unwrap_or(empty).with_subsets(subsets);
    set_labels(new.metadata_mut(), service, &[("endpoints.kubernetes.io/managed-by", "endpoint-controller")]);
    if old.as_ref() == Some(&new) {
        return Ok(());
    }
    set_trigger_time(new.metadata_mut(), time);
    let request = if old.is_some() { api.update(&new) } else { api.create(namespace, &new) };
    request.await.map(drop)
}

/// Syncs a Service's EndpointSlices; those of a deleted Service are garbage-collected.
async fn sync_slices(
    api: &Client,
    own: &Informer<EndpointSlice>,
    service: Option<Service>,
    pods: &Informer<Pod>,
    time: Option<Time>,
) -> Result<(), RequestError> {
    let Some(service) = &service.filter(|s| !s.is_terminating() && selects_pods(s)) else { return Ok(()) };
    let (namespace, name) = (service.namespace(), service.name());
    let mut existing = indexes::labelled(own, service, (SERVICE_NAME, name));
    existing.retain(|s| s.label(MANAGED_BY) == Some(SLICE_CONTROLLER) && !s.is_terminating());
    let mut wanted = Vec::new();
    for (ports, pods) in groups(service, pods, true) {
        for (old, pods) in distribute(&pods, existing.iter().filter(|s| ports.iter().eq(s.ports()))) {
            wanted.push((old, ports.clone(), pods.iter().map(|pod| endpoint(pod, service)).collect()));
        }
    }
    if wanted.is_empty() {
        wanted.push((None, Vec::new(), Vec::new())); // a Service has at least one slice
    }
    existing.retain(|s| !wanted.iter().any(|(old, ..)| old.as_ref().or_zero().name() == s.name()));
    let metadata = ObjectMeta::new()
        .with_generate_name(pod_prefix(name))
        .with_namespace(namespace)
        .with_owner_references([owner_reference(service)]);
    let empty = EndpointSlice::new().with_metadata(metadata).with_address_type("IPv4");
    for (old, ports, endpoints) in wanted {
        // A leftover slice is reused before a new one is created.
        let old = old.or_else(|| existing.pop());
        let mut new = old.as_ref().unwrap_or(&empty).clone().with_endpoints(endpoints).with_ports(ports);
        set_labels(new.metadata_mut(), service, &[(SERVICE_NAME, name), (MANAGED_BY, SLICE_CONTROLLER)]);
        if old.as_ref() == Some(&new) {
            continue;
        }
        set_trigger_time(new.metadata_mut(), time);
        if old.is_some() {
            api.update(&new).await?;
        } else {
            seen(api, own, &api.create(namespace, &new).await?).await;
        }
    }
    for leftover in existing {
        match api.delete(&leftover, &DeleteOptions::new()).await {
            Err(f) if !f.is_not_found() => return Err(f),
            _ => {}
        }
    }
    Ok(())
}

/// An existing EndpointSlice, or `None` for a new one, and its Pods.
type Assignment<'a> = (Option<EndpointSlice>, Vec<&'a Pod>);

/// Assigns Pods to slices. A Pod stays in its slice, so that a change of one Pod rewrites one slice.
fn distribute<'a, 's>(
    pods: &'a [Pod],
    slices: impl Iterator<Item = &'s EndpointSlice>,
) -> Vec<Assignment<'a>> {
    let mut unassigned: BTreeMap<&str, &Pod> = pods.iter().map(|p| (p.name(), p)).collect();
    let keep = |slice: &EndpointSlice| {
        let names = slice.endpoints().iter().map(|e| e.target_ref().or_zero().name());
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
    assigned.iter_mut().for_each(|(_, pods)| pods.sort_by_key(|pod| pod.name()));
    assigned
}

/// Waits, with a timeout, for the informer to observe a new slice, to avoid duplicates.
async fn seen(api: &Client, own: &Informer<EndpointSlice>, made: &EndpointSlice) {
    for _ in 0..100 {
        if own.get(&key_of(made)).is_some() {
            return;
        }
        api.sim().sleep(Duration::from_millis(10)).await;
    }
}
