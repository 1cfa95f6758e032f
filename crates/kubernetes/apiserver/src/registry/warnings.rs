//! Warnings about valid but probably unintended values, sent in `Warning` headers.

use super::ResourceInfo;
use apimachinery::meta::is_dns1123_label;
use apimachinery::object::{Struct, Value};
use gocompat::strconv::quote;
use std::collections::BTreeMap;

/// Returns the warnings for a new object.
pub fn on_create(info: &ResourceInfo, s: &Struct) -> Vec<String> {
    warnings(info, s, None)
}

/// Returns the warnings for an update.
pub fn on_update(info: &ResourceInfo, new: &Struct, old: &Struct, subresource: &str) -> Vec<String> {
    if subresource.is_empty() { warnings(info, new, Some(old)) } else { Vec::new() }
}

fn warnings(info: &ResourceInfo, s: &Struct, old: Option<&Struct>) -> Vec<String> {
    let mut out = Vec::new();
    // Check templates only if the spec changed.
    let generation = |s: &Struct| s.int_at("metadata.generation").unwrap_or(0);
    let changed = old.is_none_or(|o| generation(o) != generation(s));
    match (info.group.as_str(), info.resource.as_str()) {
        ("", "pods") => {
            if old.is_none() {
                let bad = is_dns1123_label(s.name());
                if !bad.is_empty() {
                    out.push(format!(
                        "metadata.name: this is used in the Pod's hostname, which can result in surprising behavior; a DNS \
                         label is recommended: [{}]",
                        bad.join(" ")
                    ));
                }
            }
            pod(&mut out, "", s);
        }
        ("apps", "deployments" | "replicasets") | ("", "replicationcontrollers") | ("batch", "jobs") => {
            pod_names(&mut out, s, old);
            template(&mut out, s, "spec.template", changed);
        }
        ("apps", "daemonsets" | "statefulsets") => {
            template(&mut out, s, "spec.template", changed);
            if info.resource == "statefulsets" && s.int_at("spec.revisionHistoryLimit").unwrap_or(0) < 0 {
                out.push(
                    "spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended"
                        .to_owned(),
                );
            }
        }
        ("batch", "cronjobs") => {
            pod_names(&mut out, s, old);
            template(&mut out, s, "spec.jobTemplate.spec.template", changed);
            if old.is_some() && s.str_at("spec.schedule").contains("TZ") {
                out.push(
                    "cannot use TZ or CRON_TZ in spec.spec.schedule, use timeZone instead, see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details"
                        .to_owned(),
                );
            }
        }
        ("", "persistentvolumeclaims") => {
            let spec = s.struct_at("spec");
            for side in ["requests", "limits"] {
                let v =
                    spec.and_then(|s| s.map_at(&format!("resources.{side}"))).and_then(|m| m.get("storage"));
                if let Some(Value::Quantity(q)) =
                    v.filter(|v| v.as_quantity().is_some_and(|q| q.milli_value() % 1000 != 0))
                {
                    out.push(fraction(&format!("spec.resources.{side}[storage]"), q.as_str()));
                }
            }
        }
        ("", "persistentvolumes") if s.str_at("spec.persistentVolumeReclaimPolicy") == "Recycle" => {
            out.push("spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.".to_owned());
        }
        ("", "podtemplates") => template(&mut out, s, "template", changed),
        ("", "services") => service(&mut out, s),
        ("", "secrets") => secret(&mut out, s),
        ("networking.k8s.io", "ingresses") => {
            let key = "kubernetes.io/ingress.class";
            if old.is_none()
                && s.metadata().annotations().contains_key(key)
                && !s.has("spec.ingressClassName")
            {
                out.push(format!(
                    "annotation {key:?} is deprecated, please use 'spec.ingressClassName' instead"
                ));
            }
        }
        _ => {}
    }
    out
}

/// Warns about a workload name that is unsuitable as a prefix of Pod names.
fn pod_names(out: &mut Vec<String>, s: &Struct, old: Option<&Struct>) {
    let bad = is_dns1123_label(s.name());
    if old.is_none() && !bad.is_empty() {
        out.push(format!(
            "metadata.name: this is used in Pod names and hostnames, which can result in surprising behavior; a DNS label is \
             recommended: [{}]",
            bad.join(" ")
        ));
    }
}

fn template(out: &mut Vec<String>, s: &Struct, path: &str, changed: bool) {
    if changed && let Some(t) = s.struct_at(path) {
        pod(out, &format!("{path}."), t);
    }
}

/// Returns the init, regular and ephemeral containers with their field paths.
fn containers<'a>(s: &'a Struct, prefix: &str) -> Vec<(String, &'a Struct)> {
    let mut out = Vec::new();
    for list in ["initContainers", "containers", "ephemeralContainers"] {
        for (i, c) in s.structs_at(&format!("spec.{list}")).enumerate() {
            out.push((format!("{prefix}spec.{list}[{i}]"), c));
        }
    }
    out
}

/// Checks a Pod or Pod template whose field paths start with `prefix`.
fn pod(out: &mut Vec<String>, prefix: &str, p: &Struct) {
    node_labels(out, prefix, p);
    spread(out, prefix, p);
    annotations(out, prefix, p);
    volumes(out, prefix, p);
    overlaps(out, p);
    duplicates(out, prefix, p, "hostAliases", "ip");
    duplicates(out, prefix, p, "imagePullSecrets", "name");
    for (i, s) in p.structs_at("spec.imagePullSecrets").enumerate() {
        if s.str_at("name").is_empty() {
            out.push(format!("{prefix}spec.imagePullSecrets[{i}].name: invalid empty name \"\""));
        }
    }
    fractional(out, &format!("{prefix}spec.overhead"), p.map_at("spec.overhead"));
    let unused = "non-functional in v1.27+; use the \"seccompProfile\" field instead";
    let annotated = p.annotations();
    let seccomp = "seccomp.security.alpha.kubernetes.io/";
    let key = format!("{seccomp}pod");
    if annotated.contains_key(&key) && !p.has("spec.securityContext.seccompProfile") {
        out.push(format!("{prefix}metadata.annotations[{key}]: {unused}"));
    }
    let all = containers(p, prefix);
    for (path, c) in &all {
        let key = format!("container.{seccomp}{}", c.str_at("name"));
        if annotated.contains_key(&key) && !c.has("securityContext.seccompProfile") {
            out.push(format!("{prefix}metadata.annotations[{key}]: {unused}"));
        }
        // The order of the warnings is upstream's.
        for resource in ["memory", "ephemeral-storage"] {
            for side in ["limits", "requests"] {
                let map = c.map_at(&format!("resources.{side}"));
                if let Some(Value::Quantity(q)) = map.and_then(|m| m.get(resource))
                    && q.milli_value() % 1000 != 0
                {
                    out.push(fraction(&format!("{path}.resources.{side}[{resource}]"), &q.to_string()));
                }
            }
        }
        hidden_env(out, path, c);
    }
    ports(out, &all);
    if p.int_at("spec.terminationGracePeriodSeconds").unwrap_or(0) < 0 {
        out.push(format!(
            "{prefix}spec.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1"
        ));
    }
    for kind in ["podAffinity", "podAntiAffinity"] {
        for (list, term) in [
            ("requiredDuringSchedulingIgnoredDuringExecution", ""),
            ("preferredDuringSchedulingIgnoredDuringExecution", "podAffinityTerm."),
        ] {
            let path = format!("spec.affinity.{kind}.{list}");
            for (i, t) in p.structs_at(&path).enumerate() {
                let prefix = format!("{prefix}{path}[{i}].{term}labelSelector");
                no_selector(out, t.struct_at(&format!("{term}labelSelector")), &prefix);
            }
        }
    }
}

fn no_selector(out: &mut Vec<String>, selector: Option<&Struct>, path: &str) {
    if selector.is_none() {
        out.push(format!("{path}: a null labelSelector results in matching no pod"));
    }
}

const DEPRECATED_LABELS: [(&str, &str); 8] = [
    ("app.kubernetes.io/created-by", "deprecated since v1.9"),
    ("beta.kubernetes.io/arch", "deprecated since v1.14; use \"kubernetes.io/arch\" instead"),
    (
        "beta.kubernetes.io/instance-type",
        "deprecated since v1.17; use \"node.kubernetes.io/instance-type\" instead",
    ),
    ("beta.kubernetes.io/os", "deprecated since v1.14; use \"kubernetes.io/os\" instead"),
    (
        "failure-domain.beta.kubernetes.io/region",
        "deprecated since v1.17; use \"topology.kubernetes.io/region\" instead",
    ),
    (
        "failure-domain.beta.kubernetes.io/zone",
        "deprecated since v1.17; use \"topology.kubernetes.io/zone\" instead",
    ),
    ("node-role.kubernetes.io/master", "use \"node-role.kubernetes.io/control-plane\" instead"),
    (
        "scheduler.alpha.kubernetes.io/preferAvoidPods",
        "deprecated since v1.22; use Taints and Tolerations instead",
    ),
];

fn label_deprecation(key: &str) -> Option<&'static str> {
    DEPRECATED_LABELS.iter().find(|l| l.0 == key).map(|l| l.1)
}

/// Warns about deprecated node labels.
fn node_labels(out: &mut Vec<String>, prefix: &str, p: &Struct) {
    for key in p.str_map_at("spec.nodeSelector").keys() {
        if let Some(detail) = label_deprecation(key) {
            out.push(format!("{prefix}spec.nodeSelector[{key}]: {detail}"));
        }
    }
    let node = "spec.affinity.nodeAffinity";
    let required = format!("{node}.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms");
    let preferred = format!("{node}.preferredDuringSchedulingIgnoredDuringExecution");
    for (list, term) in [(required, ""), (preferred, "preference.")] {
        for (i, t) in p.structs_at(&list).enumerate() {
            for (j, e) in t.structs_at(&format!("{term}matchExpressions")).enumerate() {
                let key = e.str_at("key");
                if let Some(detail) = label_deprecation(key) {
                    out.push(format!(
                        "{prefix}{list}[{i}].{term}matchExpressions[{j}].key: {key} is {detail}"
                    ));
                }
            }
        }
    }
}

/// Warns about overlapping file paths within a volume.
fn overlaps(out: &mut Vec<String>, p: &Struct) {
    for v in p.structs_at("spec.volumes") {
        let volume = quote(v.str_at("name"));
        let mut seen: Vec<(String, String)> = Vec::new();
        let mut add = |s: &Struct, list: &str, kind: &str, source: &str| {
            for path in s.structs_at(list).map(|i| i.str_at("path")) {
                check_overlap(out, &volume, kind, &mut seen, path, source);
            }
        };
        if let Some(s) = v.struct_at("configMap") {
            add(s, "items", &format!("ConfigMap {}", quote(s.str_at("name"))), "");
        }
        if let Some(s) = v.struct_at("secret") {
            add(s, "items", &format!("Secret {}", quote(s.str_at("secretName"))), "");
        }
        if let Some(s) = v.struct_at("downwardAPI") {
            add(s, "items", "DownwardAPI", "");
        }
        for s in v.structs_at("projected.sources") {
            if s.is_empty() {
                out.push(format!("volume {volume} (Projected) has no sources provided"));
            }
            for (member, name) in
                [("configMap", "ConfigMap"), ("secret", "Secret"), ("downwardAPI", "DownwardAPI")]
            {
                let Some(m) = s.struct_at(member) else { continue };
                let source = match member {
                    "downwardAPI" => name.to_owned(),
                    _ => format!("{name} {}", quote(m.str_at("name"))),
                };
                for path in m.structs_at("items").map(|i| i.str_at("path")) {
                    check_overlap(out, &volume, "Projected", &mut seen, path, &source);
                }
            }
            if let Some(t) = s.struct_at("serviceAccountToken") {
                check_overlap(out, &volume, "Projected", &mut seen, t.str_at("path"), "ServiceAccountToken");
            }
        }
    }
}

fn check_overlap(
    out: &mut Vec<String>,
    volume: &str,
    kind: &str,
    seen: &mut Vec<(String, String)>,
    path: &str,
    source: &str,
) {
    let path = path.trim_end_matches('/');
    let displayed = |path: &str, source: &str| match source {
        "" => quote(path),
        s => format!("{} ({s})", quote(path)),
    };
    let within = |a: &str, b: &str| format!("{a}/").starts_with(&format!("{b}/"));
    for (other, from) in seen.iter().filter(|(o, _)| !o.is_empty() && !path.is_empty()) {
        if within(other, path) || within(path, other) {
            out.push(format!(
                "volume {volume} ({kind}): overlapping paths: {} with {}",
                displayed(path, source),
                displayed(other, from)
            ));
        }
    }
    seen.push((path.to_owned(), source.to_owned()));
}

fn fraction(path: &str, value: &str) -> String {
    format!("{path}: fractional byte value {value:?} is invalid, must be an integer")
}

fn fractional(out: &mut Vec<String>, path: &str, map: Option<&BTreeMap<String, Value>>) {
    for resource in ["memory", "ephemeral-storage"] {
        if let Some(Value::Quantity(q)) = map.and_then(|m| m.get(resource))
            && q.milli_value() % 1000 != 0
        {
            out.push(fraction(&format!("{path}[{resource}]"), &q.to_string()));
        }
    }
}

fn spread(out: &mut Vec<String>, prefix: &str, p: &Struct) {
    for (i, t) in p.structs_at("spec.topologySpreadConstraints").enumerate() {
        let path = format!("{prefix}spec.topologySpreadConstraints[{i}]");
        let key = t.str_at("topologyKey");
        if let Some(detail) = label_deprecation(key) {
            out.push(format!("{path}.topologyKey: {key} is {detail}"));
        }
        no_selector(out, t.struct_at("labelSelector"), &format!("{path}.labelSelector"));
    }
}

fn annotations(out: &mut Vec<String>, prefix: &str, p: &Struct) {
    let current = p.annotations();
    for (key, detail) in [
        (
            "scheduler.alpha.kubernetes.io/critical-pod",
            "non-functional in v1.16+; use the \"priorityClassName\" field instead",
        ),
        (
            "security.alpha.kubernetes.io/sysctls",
            "non-functional in v1.11+; use the \"sysctls\" field instead",
        ),
        (
            "security.alpha.kubernetes.io/unsafe-sysctls",
            "non-functional in v1.11+; use the \"sysctls\" field instead",
        ),
    ] {
        if current.contains_key(key) {
            out.push(format!("{prefix}metadata.annotations[{key}]: {detail}"));
        }
    }
}

fn volumes(out: &mut Vec<String>, prefix: &str, p: &Struct) {
    const DEPRECATED: [(&str, &str); 9] = [
        ("photonPersistentDisk", "deprecated in v1.11, non-functional in v1.16+"),
        ("gitRepo", "deprecated in v1.11, and disabled by default in v1.33+"),
        ("scaleIO", "deprecated in v1.16, non-functional in v1.22+"),
        ("flocker", "deprecated in v1.22, non-functional in v1.25+"),
        ("storageos", "deprecated in v1.22, non-functional in v1.25+"),
        ("quobyte", "deprecated in v1.22, non-functional in v1.25+"),
        ("glusterfs", "deprecated in v1.25, non-functional in v1.26+"),
        ("cephfs", "deprecated in v1.28, non-functional in v1.31+"),
        ("rbd", "deprecated in v1.28, non-functional in v1.31+"),
    ];
    for (i, v) in p.structs_at("spec.volumes").enumerate() {
        for (field, detail) in DEPRECATED {
            if v.get(field).is_some() {
                let displayed = if field == "storageos" { "storageOS" } else { field };
                out.push(format!("{prefix}spec.volumes[{i}].{displayed}: {detail}"));
            }
        }
    }
}

fn duplicates(out: &mut Vec<String>, prefix: &str, p: &Struct, list: &str, key: &str) {
    let mut seen: Vec<&str> = Vec::new();
    for (i, item) in p.structs_at(&format!("spec.{list}")).enumerate() {
        let value = item.str_at(key);
        if seen.contains(&value) {
            out.push(format!("{prefix}spec.{list}[{i}].{key}: duplicate {key} {}", quote(value)));
        } else {
            seen.push(value);
        }
    }
}

fn hidden_env(out: &mut Vec<String>, path: &str, c: &Struct) {
    let mut seen: Vec<&str> = Vec::new();
    for (i, e) in c.structs_at("env").enumerate() {
        let name = e.str_at("name");
        if !seen.contains(&name) {
            seen.push(name);
            continue;
        }
        let reference = format!("$({name})");
        let value = e.str_at("value");
        if e.get("valueFrom").is_some() || value == reference || !value.contains(&reference) {
            out.push(format!(
                "{path}.env[{i}]: hides previous definition of {}, which may be dropped when using apply",
                quote(name)
            ));
        }
    }
}

fn ports(out: &mut Vec<String>, all: &[(String, &Struct)]) {
    let mut seen: Vec<(String, String, String, i64)> = Vec::new(); // port and protocol, path, host IP, host port
    for (path, c) in all {
        for (i, p) in c.structs_at("ports").enumerate() {
            let here = format!("{path}.ports[{i}]");
            let key = format!("{}/{}", p.int_at("containerPort").unwrap_or(0), p.str_at("protocol"));
            let (ip, port) = (p.str_at("hostIP"), p.int_at("hostPort").unwrap_or(0));
            for (_, other, other_ip, other_port) in seen.iter().filter(|(k, ..)| *k == key) {
                let kind = if ip == other_ip && port == *other_port {
                    "duplicate port definition"
                } else if port == 0 || *other_port == 0 {
                    "overlapping port definition"
                } else if port == *other_port && (ip.is_empty() != other_ip.is_empty()) {
                    "dangerously ambiguous port definition"
                } else {
                    continue;
                };
                out.push(format!("{here}: {kind} with {other}"));
            }
            seen.push((key, here, ip.to_owned(), port));
        }
    }
    let mut names: Vec<(&str, String)> = Vec::new();
    for (path, c) in all {
        for (i, p) in c.structs_at("ports").enumerate() {
            let (name, here) = (p.str_at("name"), format!("{path}.ports[{i}]"));
            if name.is_empty() {
                continue;
            }
            match names.iter().find(|(n, _)| *n == name) {
                Some((_, other)) => out.push(format!(
                    "{here}: duplicate port name {} with {other}, services and probes that select ports by name will use \
                     {other}",
                    quote(name)
                )),
                None => names.push((name, here)),
            }
        }
    }
}

fn service(out: &mut Vec<String>, s: &Struct) {
    let kind = s.str_at("spec.type");
    let headless = kind == "ClusterIP" && s.str_at("spec.clusterIP") == "None";
    let external = !s.list_at("spec.externalIPs").is_empty();
    let old = "service.kubernetes.io/topology-aware-hints";
    if s.metadata().annotations().contains_key(old) {
        out.push(format!(
            "annotation {old} is deprecated, please use service.kubernetes.io/topology-mode instead"
        ));
    }
    if headless {
        if !s.str_at("spec.loadBalancerIP").is_empty() {
            out.push("spec.loadBalancerIP is ignored for headless services".into());
        }
        if external {
            out.push("spec.externalIPs is ignored for headless services".into());
        }
        if s.str_at("spec.sessionAffinity") != "None" {
            out.push("spec.SessionAffinity is ignored for headless services".into());
        }
    }
    if external && !headless && kind != "ExternalName" {
        out.push("spec.externalIPs is deprecated and may no longer be implemented in some clusters".into());
    }
    if kind == "ExternalName" && external {
        out.push("spec.externalIPs is ignored when spec.type is \"ExternalName\"".into());
    }
    if kind != "ExternalName" && !s.str_at("spec.externalName").is_empty() {
        out.push("spec.externalName is ignored when spec.type is not \"ExternalName\"".into());
    }
    if s.str_at("spec.trafficDistribution") == "PreferClose" {
        out.push("spec.trafficDistribution: \"PreferClose\" is deprecated; use \"PreferSameZone\"".into());
    }
}

/// Warns about a TLS Secret without PEM data. The PEM contents are not parsed.
fn secret(out: &mut Vec<String>, s: &Struct) {
    if s.str_at("type") != "kubernetes.io/tls" {
        return;
    }
    let data = |key: &str| match s.map_at("data").and_then(|m| m.get(key)) {
        Some(Value::Bytes(b)) => b.clone(),
        _ => Vec::new(),
    };
    for (key, kind) in [("tls.crt", "certificate"), ("tls.key", "key")] {
        if !has_pem(&data(key)) {
            out.push(format!("tls: failed to find any PEM data in {kind} input"));
            return;
        }
    }
}

fn has_pem(bytes: &[u8]) -> bool {
    let text = String::from_utf8_lossy(bytes);
    text.lines().any(|l| l.starts_with("-----BEGIN ") && l.trim_end().ends_with("-----"))
        && text.lines().any(|l| l.starts_with("-----END "))
}
