//! Pod requests and node capacity. CPU is in millicores; other resources are in their base unit.

use apimachinery::json::Json;
use apimachinery::quantity::Quantity;
use std::collections::BTreeMap;

/// Amounts by resource name.
pub type Requests = BTreeMap<String, i64>;

/// Millicores assumed in scoring for a container without a request.
const DEFAULT_MILLI_CPU: i64 = 100;
/// Bytes assumed in scoring for a container without a request.
const DEFAULT_MEMORY: i64 = 200 * 1024 * 1024;

fn amount(name: &str, value: &Json) -> i64 {
    let text = match value {
        Json::Str(s) => s.clone(),
        other => other.to_text(),
    };
    let Ok(q) = Quantity::parse(&text) else { return 0 };
    if name == "cpu" { q.milli_value() } else { q.value() }
}

fn amounts(list: Option<&Json>) -> Requests {
    let Some(Json::Obj(m)) = list else { return Requests::new() };
    m.iter().map(|(k, v)| (k.clone(), amount(k, v))).collect()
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
fn container(c: &Json) -> Requests {
    let mut out = amounts(c.at("resources.limits"));
    out.extend(amounts(c.at("resources.requests")));
    out
}

/// Returns a Pod's effective requests, including init containers and overhead.
pub fn pod_requests(pod: &Json) -> Requests {
    requests_by(pod, &container)
}

/// As [`pod_requests`], with the defaults that scores count with.
pub fn scored_requests(pod: &Json) -> Requests {
    requests_by(pod, &|c| {
        let mut r = container(c);
        r.entry("cpu".to_owned()).or_insert(DEFAULT_MILLI_CPU);
        r.entry("memory".to_owned()).or_insert(DEFAULT_MEMORY);
        r
    })
}

fn requests_by(pod: &Json, of: &dyn Fn(&Json) -> Requests) -> Requests {
    let mut total = Requests::new();
    for c in pod.items_at("spec.containers") {
        add(&mut total, &of(c));
    }
    let mut restartable = Requests::new();
    let mut init = Requests::new();
    for c in pod.items_at("spec.initContainers") {
        let mut r = of(c);
        if c.str_at("restartPolicy") == "Always" {
            add(&mut total, &r);
            add(&mut restartable, &r);
            r = restartable.clone();
        } else {
            add(&mut r, &restartable);
        }
        raise(&mut init, &r);
    }
    raise(&mut total, &init);
    add(&mut total, &amounts(pod.at("spec.overhead")));
    total
}

/// Returns a node's allocatable resources.
pub fn node_allocatable(node: &Json) -> Requests {
    amounts(node.at("status.allocatable").or_else(|| node.at("status.capacity")))
}
