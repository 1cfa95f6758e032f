//! Pod requests and node capacity. CPU is in millicores; other resources are in their base unit.

use apimachinery::quantity::Quantity;
use apimachinery::types::Map;
use apimachinery::types::corev1::{Container, Node, Pod};
use std::collections::BTreeMap;

/// Amounts by resource name.
pub type Requests = BTreeMap<String, i64>;

/// Millicores assumed in scoring for a container without a request.
const DEFAULT_MILLI_CPU: i64 = 100;
/// Bytes assumed in scoring for a container without a request.
const DEFAULT_MEMORY: i64 = 200 * 1024 * 1024;

fn amounts(list: Map<Quantity>) -> Requests {
    let mut amounts = Requests::new();
    for (name, quantity) in list {
        amounts
            .insert(name.to_owned(), if name == "cpu" { quantity.milli_value() } else { quantity.value() });
    }
    amounts
}

fn add(to: &mut Requests, what: &Requests) {
    for (k, v) in what {
        let e = to.entry(k.clone()).or_insert(0);
        *e = e.saturating_add(*v);
    }
}

fn raise(to: &mut Requests, what: &Requests) {
    for (k, v) in what {
        let e = to.entry(k.clone()).or_insert(0);
        *e = (*e).max(*v);
    }
}

/// Requests of a container; limits count where there is no request.
fn container(c: &Container) -> Requests {
    let mut out = amounts(c.resources().limits());
    out.extend(amounts(c.resources().requests()));
    out
}

/// Returns a Pod's effective requests, including init containers and overhead.
pub fn pod_requests(pod: &Pod) -> Requests {
    requests_by(pod, &container)
}

/// As [`pod_requests`], with the defaults that scores count with.
pub fn scored_requests(pod: &Pod) -> Requests {
    requests_by(pod, &|c| {
        let mut r = container(c);
        r.entry("cpu".to_owned()).or_insert(DEFAULT_MILLI_CPU);
        r.entry("memory".to_owned()).or_insert(DEFAULT_MEMORY);
        r
    })
}

fn requests_by(pod: &Pod, of: &dyn Fn(&Container) -> Requests) -> Requests {
    let mut total = Requests::new();
    for c in pod.spec().containers() {
        add(&mut total, &of(c));
    }
    let mut restartable = Requests::new();
    let mut init = Requests::new();
    for c in pod.spec().init_containers() {
        let mut r = of(c);
        if c.restart_policy() == Some("Always") {
            add(&mut total, &r);
            add(&mut restartable, &r);
            r = restartable.clone();
        } else {
            add(&mut r, &restartable);
        }
        raise(&mut init, &r);
    }
    raise(&mut total, &init);
    add(&mut total, &amounts(pod.spec().overhead()));
    total
}

/// Returns a node's allocatable resources.
pub fn node_allocatable(node: &Node) -> Requests {
    let status = node.status();
    amounts(if status.allocatable().is_empty() { status.capacity() } else { status.allocatable() })
}
