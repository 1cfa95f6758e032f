//! ResourceQuota evaluators: usage and scope matching (`pkg/quota/v1/evaluator/core`).

use crate::resources::{ResourceList, is_native, list_at, of_pod, qos_class};
use apimachinery::object::Struct;
use apimachinery::quantity::{Format, Quantity};
use apimachinery::time::Time;
use collect::CollectTree;
use std::collections::{BTreeMap, BTreeSet};

const BY_CLASS: &str = ".storageclass.storage.k8s.io/";
/// Resources that every container must specify once a quota limits them.
const REQUIRED_RESOURCES: [&str; 6] =
    ["cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory"];

/// `count/deployments.apps`
pub(crate) fn count_name(group: &str, resource: &str) -> String {
    if group.is_empty() { format!("count/{resource}") } else { format!("count/{resource}.{group}") }
}

fn number(n: usize) -> Quantity {
    Quantity::from_int(i64::try_from(n).unwrap_or(i64::MAX), Format::DecimalSI)
}

/// Returns whether a quota's resource `name` is used by objects of this type.
pub fn tracks(group: &str, resource: &str, name: &str) -> bool {
    if name == count_name(group, resource) {
        return true;
    }
    match (group, resource) {
        ("", "pods") => {
            let plain = name.trim_start_matches("requests.").trim_start_matches("limits.");
            let extended = name.starts_with("requests.") && !is_native(name);
            name == "pods"
                || matches!(plain, "cpu" | "memory" | "ephemeral-storage")
                || name.starts_with("hugepages-")
                || name.starts_with("requests.hugepages-")
                || extended
        }
        ("", "services") => matches!(name, "services" | "services.nodeports" | "services.loadbalancers"),
        ("", "persistentvolumeclaims") => {
            let plain = name.split_once(BY_CLASS).map_or(name, |n| n.1);
            matches!(plain, "persistentvolumeclaims" | "requests.storage")
        }
        ("", "configmaps" | "resourcequotas" | "replicationcontrollers" | "secrets") => name == resource,
        _ => false,
    }
}

/// Returns an object's usage by quota resource name. `object` is `None` for a custom resource.
pub fn usage(group: &str, resource: &str, object: Option<&Struct>, now: Time) -> ResourceList {
    let mut used = ResourceList::new();
    used.insert(count_name(group, resource), number(1));
    match (group, resource, object) {
        ("", "pods", Some(pod)) => used.extend(pod_usage(pod, now)),
        ("", "services", Some(s)) => used.extend(service_usage(s)),
        ("", "persistentvolumeclaims", Some(claim)) => used.extend(claim_usage(claim)),
        ("", "configmaps" | "resourcequotas" | "replicationcontrollers" | "secrets", _) => {
            used.insert(resource.to_owned(), number(1));
        }
        _ => {}
    }
    used
}

fn pod_usage(pod: &Struct, now: Time) -> ResourceList {
    // A terminal Pod, or one past its grace period, counts only towards the object count.
    let grace = pod.int_at("metadata.deletionGracePeriodSeconds").unwrap_or(0);
    let overdue = pod.time_at("metadata.deletionTimestamp").is_some_and(|t| {
        now.unix_nanos() > t.unix_nanos().saturating_add(grace.saturating_mul(1_000_000_000))
    });
    if matches!(pod.str_at("status.phase"), "Failed" | "Succeeded") || overdue {
        return ResourceList::new();
    }
    let empty = Struct::new(pod.type_id());
    let spec = pod.struct_at("spec").unwrap_or(&empty);
    by_quota_names(&of_pod(spec, "requests"), &of_pod(spec, "limits"))
}

/// Requests and limits by the names that quotas have for them.
fn by_quota_names(requests: &ResourceList, limits: &ResourceList) -> ResourceList {
    let mut used = ResourceList::new();
    used.insert("pods".to_owned(), number(1));
    for (name, q) in requests {
        let plain = matches!(name.as_str(), "cpu" | "memory" | "ephemeral-storage");
        if plain || name.starts_with("hugepages-") {
            used.insert(name.clone(), q.clone());
        }
        if plain || name.starts_with("hugepages-") || !is_native(name) {
            used.insert(format!("requests.{name}"), q.clone());
        }
    }
    let limited = |n: &str| matches!(n, "cpu" | "memory" | "ephemeral-storage");
    used.extend(limits.iter().filter(|l| limited(l.0)).map(|(n, q)| (format!("limits.{n}"), q.clone())));
    used
}

fn service_usage(s: &Struct) -> ResourceList {
    let ports = s.list_at("spec.ports").len();
    let given = s.structs_at("spec.ports").filter(|p| p.int_at("nodePort").unwrap_or(0) != 0).count();
    let own = s.bool_at("spec.allocateLoadBalancerNodePorts") == Some(false);
    let (nodeports, balancers) = match s.str_at("spec.type") {
        "NodePort" => (ports, 0),
        "LoadBalancer" => (if own { given } else { ports }, 1),
        _ => (0, 0),
    };
    [("services", 1), ("services.nodeports", nodeports), ("services.loadbalancers", balancers)]
        .into_iter()
        .map(|(name, n)| (name.to_owned(), number(n)))
        .collect_tree()
}

fn claim_usage(claim: &Struct) -> ResourceList {
    let annotations = claim.annotations();
    let old = annotations.get("volume.beta.kubernetes.io/storage-class").map(String::as_str);
    let class = old.unwrap_or_else(|| claim.str_at("spec.storageClassName"));
    let mut used = ResourceList::new();
    let mut add = |name: &str, q: Quantity| {
        if !class.is_empty() {
            used.insert(format!("{class}{BY_CLASS}{name}"), q.clone());
        }
        used.insert(name.to_owned(), q);
    };
    add("persistentvolumeclaims", number(1));
    if let Some(q) = list_at(claim, "spec.resources.requests").remove("storage") {
        let allocated = list_at(claim, "status.allocatedResources").remove("storage");
        add("requests.storage", allocated.filter(|a| *a > q).unwrap_or(q));
    }
    used
}

/// Returns whether an object matches the scopes of a quota.
pub fn in_scope(spec: &Struct, resource: &str, object: Option<&Struct>) -> bool {
    let pod = object.filter(|_| resource == "pods");
    let plain = spec.strs_at("scopes").all(|scope| matches_scope(scope, "Exists", &[], pod));
    plain
        && spec.structs_at("scopeSelector.matchExpressions").all(|e| {
            let values: Vec<&str> = e.strs_at("values").collect();
            matches_scope(e.str_at("scopeName"), e.str_at("operator"), &values, pod)
        })
}

fn matches_scope(scope: &str, operator: &str, values: &[&str], pod: Option<&Struct>) -> bool {
    let Some(pod) = pod else { return false };
    let terminating = pod.int_at("spec.activeDeadlineSeconds").is_some_and(|s| s >= 0);
    let best_effort = || pod.struct_at("spec").is_none_or(|s| qos_class(s) == "BestEffort");
    match scope {
        "Terminating" => terminating,
        "NotTerminating" => !terminating,
        "BestEffort" => best_effort(),
        "NotBestEffort" => !best_effort(),
        "PriorityClass" => {
            let class = pod.str_at("spec.priorityClassName");
            match operator {
                "In" => values.contains(&class),
                "NotIn" => !values.contains(&class),
                "DoesNotExist" => class.is_empty(),
                _ => !class.is_empty(),
            }
        }
        "CrossNamespacePodAffinity" => ["podAffinity", "podAntiAffinity"].iter().any(|side| {
            let at = |list: &str| format!("spec.affinity.{side}.{list}IgnoredDuringExecution");
            let crosses = |t: &Struct| !t.list_at("namespaces").is_empty() || t.has("namespaceSelector");
            pod.structs_at(&at("requiredDuringScheduling")).any(crosses)
                || pod
                    .structs_at(&at("preferredDuringScheduling"))
                    .any(|w| w.struct_at("podAffinityTerm").is_some_and(crosses))
        }),
        _ => false,
    }
}

/// Reports limited resources that containers omit: `must specify limits.cpu for: a,b; …`.
pub fn missing_constraints(pod: &Struct, limited: &[&str]) -> Option<String> {
    if pod.has("spec.resources") {
        return None;
    }
    let mut missing: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for c in pod.structs_at("spec.containers").chain(pod.structs_at("spec.initContainers")) {
        let said = by_quota_names(&list_at(c, "resources.requests"), &list_at(c, "resources.limits"));
        for name in limited.iter().filter(|n| REQUIRED_RESOURCES.contains(n) && !said.contains_key(**n)) {
            missing.entry(name).or_default().insert(c.str_at("name"));
        }
    }
    let text = |(name, containers): (&&str, &BTreeSet<&str>)| {
        format!("{name} for: {}", containers.iter().copied().collect::<Vec<_>>().join(","))
    };
    let all: Vec<String> = missing.iter().map(text).collect();
    (!all.is_empty()).then(|| format!("must specify {}", all.join("; ")))
}
