//! Resource names and sums over a Pod's containers (`k8s.io/component-helpers/resource`, `pkg/apis/core/helper`,
//! `pkg/apis/core/helper/qos`).

use apimachinery::object::{Struct, Value};
use apimachinery::quantity::Quantity;
use collect::CollectTree;
use std::collections::BTreeMap;

/// Amounts by resource name: `cpu`, `memory`.
pub type ResourceList = BTreeMap<String, Quantity>;

/// Returns the resource list at a path, empty when nil.
pub fn list_at(s: &Struct, path: &str) -> ResourceList {
    let Some(m) = s.map_at(path) else { return ResourceList::new() };
    m.iter().filter_map(|(k, v)| v.as_quantity().map(|q| (k.clone(), q.clone()))).collect_tree()
}

fn add(to: &mut ResourceList, list: &ResourceList) {
    for (k, q) in list {
        match to.get_mut(k) {
            Some(v) => *v = v.add(q),
            None => {
                to.insert(k.clone(), q.clone());
            }
        }
    }
}

fn max(to: &mut ResourceList, list: &ResourceList) {
    for (k, q) in list {
        match to.get_mut(k) {
            Some(v) if *q > *v => *v = q.clone(),
            Some(_) => {}
            None => {
                to.insert(k.clone(), q.clone());
            }
        }
    }
}

/// Returns the larger of the sum over containers and sidecars, and the peak during initialization
/// (`AggregateContainerRequests`, `AggregateContainerLimits`).
pub fn aggregate_containers(spec: &Struct, side: &str) -> ResourceList {
    let path = format!("resources.{side}");
    let mut sum = ResourceList::new();
    for c in spec.structs_at("containers") {
        add(&mut sum, &list_at(c, &path));
    }
    let (mut sidecars, mut init) = (ResourceList::new(), ResourceList::new());
    for c in spec.structs_at("initContainers") {
        let own = list_at(c, &path);
        let need = if c.str_at("restartPolicy") == "Always" {
            add(&mut sum, &own);
            add(&mut sidecars, &own);
            sidecars.clone()
        } else {
            let mut n = own;
            add(&mut n, &sidecars);
            n
        };
        max(&mut init, &need);
    }
    max(&mut sum, &init);
    sum
}

/// Returns a Pod's effective requests or limits: pod-level values if set, else the container total, plus
/// overhead.
pub fn of_pod(spec: &Struct, side: &str) -> ResourceList {
    let mut sum = aggregate_containers(spec, side);
    let own = list_at(spec, &format!("resources.{side}"));
    sum.extend(own.into_iter().filter(|(k, _)| is_supported_pod_level(k)));
    let mut overhead = list_at(spec, "overhead");
    if side == "limits" {
        overhead.retain(|k, _| sum.get(k).is_some_and(|q| !q.is_zero()));
    }
    add(&mut sum, &overhead);
    sum
}

/// `IsNativeResource`: no prefix, or one of kubernetes.io.
pub(crate) fn is_native(name: &str) -> bool {
    !name.contains('/') || name.contains("kubernetes.io/")
}
/// Returns whether `name` is a huge page resource, such as `hugepages-2Mi`.
pub fn is_huge_page(name: &str) -> bool {
    name.starts_with("hugepages-")
}
/// `IsOvercommitAllowed`
pub(crate) fn is_overcommit_allowed(name: &str) -> bool {
    is_native(name) && !is_huge_page(name)
}
/// `IsSupportedPodLevelResource`
pub(crate) fn is_supported_pod_level(name: &str) -> bool {
    matches!(name, "cpu" | "memory") || is_huge_page(name)
}

/// Computes the QoS class of a `PodSpec` (`ComputePodQOS`).
pub fn qos_class(spec: &Struct) -> &'static str {
    let classes = |holder: &Struct| {
        let [requests, limits] = ["resources.requests", "resources.limits"].map(|path| list_at(holder, path));
        ["cpu", "memory"].map(|name| {
            match [&requests, &limits].map(|list| list.get(name).filter(|amount| !amount.is_zero())) {
                [None, None] => "BestEffort",
                [request, limit] if request == limit => "Guaranteed",
                _ => "Burstable",
            }
        })
    };
    let has_own = ["resources.requests", "resources.limits"]
        .iter()
        .any(|path| list_at(spec, path).keys().any(|name| is_supported_pod_level(name)));
    let all: Vec<_> = if has_own {
        classes(spec).into()
    } else {
        spec.structs_at("containers").chain(spec.structs_at("initContainers")).flat_map(classes).collect()
    };
    all.into_iter().reduce(|a, b| if a == b { a } else { "Burstable" }).unwrap_or("BestEffort")
}

/// Returns a value as a quantity; anything else counts as zero.
pub fn quantity(v: &Value) -> Quantity {
    v.as_quantity().cloned().unwrap_or_else(|| Quantity::from_canonical("0".into()))
}
