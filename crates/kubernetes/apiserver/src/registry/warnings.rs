//! Warnings about valid but probably unintended values, sent in `Warning` headers.

use apimachinery::meta::is_dns1123_label;
use apimachinery::object::Struct;
use apimachinery::quantity::Quantity;
use apimachinery::types::appsv1::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use apimachinery::types::batchv1::{CronJob, Job};
use apimachinery::types::corev1::{
    Container, HostAlias, LocalObjectReference, NodeSelectorTerm, PersistentVolume, PersistentVolumeClaim,
    Pod, PodSpec, PodTemplate, PodTemplateSpec, ReplicationController, Secret, Service,
};
use apimachinery::types::metav1::{LabelSelector, ObjectMeta};
use apimachinery::types::networkingv1::Ingress;
use apimachinery::types::{Map, OrZero};
use gocompat::strconv::quote;

/// Returns the warnings for a new object.
pub fn on_create(s: &Struct) -> Vec<String> {
    warnings(s, None)
}

/// Returns the warnings for an update.
pub fn on_update(new: &Struct, old: &Struct, subresource: &str) -> Vec<String> {
    if subresource.is_empty() { warnings(new, Some(old)) } else { Vec::new() }
}

fn warnings(s: &Struct, old: Option<&Struct>) -> Vec<String> {
    let mut out = Vec::new();
    if old.is_none() {
        pod_names(&mut out, s);
    }
    // Check templates only if the spec changed.
    if old.is_none_or(|old| old.metadata().generation() != s.metadata().generation())
        && let Some((prefix, template)) = pod_template(s)
    {
        pod(&mut out, prefix, template.metadata(), template.spec());
    }
    if let Some(new) = s.downcast::<Pod>() {
        pod(&mut out, "", new.metadata(), new.spec());
    } else if let Some(set) = s.downcast::<StatefulSet>()
        && set.spec().revision_history_limit().unwrap_or(0) < 0
    {
        let detail = "a negative value retains all historical revisions; a value >= 0 is recommended";
        out.push(format!("spec.revisionHistoryLimit: {detail}"));
    } else if let Some(job) = s.downcast::<CronJob>()
        && old.is_some()
        && job.spec().schedule().contains("TZ")
    {
        let url = "https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/";
        out.push(format!(
            "cannot use TZ or CRON_TZ in spec.spec.schedule, use timeZone instead, see {url} for more details"
        ));
    } else if let Some(claim) = s.downcast::<PersistentVolumeClaim>() {
        fractional(&mut out, "spec.", "resources.requests", claim.spec().resources().requests(), "storage");
        fractional(&mut out, "spec.", "resources.limits", claim.spec().resources().limits(), "storage");
    } else if let Some(volume) = s.downcast::<PersistentVolume>()
        && volume.spec().persistent_volume_reclaim_policy() == "Recycle"
    {
        let advice = "Instead, the recommended approach is to use dynamic provisioning.";
        out.push(format!(
            "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. {advice}"
        ));
    } else if let Some(new) = s.downcast::<Service>() {
        service(&mut out, new);
    } else if let Some(new) = s.downcast::<Secret>() {
        secret(&mut out, new);
    } else if let Some(ingress) = s.downcast::<Ingress>() {
        let key = "kubernetes.io/ingress.class";
        if old.is_none() && s.annotation(key).is_some() && ingress.spec().ingress_class_name().is_none() {
            out.push(format!("annotation {key:?} is deprecated, please use 'spec.ingressClassName' instead"));
        }
    }
    out
}

/// Warns about a name that is unsuitable as a hostname or as a prefix of Pod names.
fn pod_names(out: &mut Vec<String>, s: &Struct) {
    let usage = match s.kind() {
        "Pod" => "the Pod's hostname",
        "Deployment" | "ReplicaSet" | "ReplicationController" | "Job" | "CronJob" => {
            "Pod names and hostnames"
        }
        _ => return,
    };
    let bad = is_dns1123_label(s.name());
    if !bad.is_empty() {
        out.push(format!(
            "metadata.name: this is used in {usage}, which can result in surprising behavior; a DNS label is \
             recommended: [{}]",
            bad.join(" ")
        ));
    }
}

/// Returns the Pod template of a workload, after the prefix of its field paths.
fn pod_template(s: &Struct) -> Option<(&'static str, &PodTemplateSpec)> {
    Some(match s.kind() {
        "Deployment" => ("spec.template.", s.downcast::<Deployment>()?.spec().template()),
        "ReplicaSet" => ("spec.template.", s.downcast::<ReplicaSet>()?.spec().template()),
        "DaemonSet" => ("spec.template.", s.downcast::<DaemonSet>()?.spec().template()),
        "StatefulSet" => ("spec.template.", s.downcast::<StatefulSet>()?.spec().template()),
        "ReplicationController" => {
            ("spec.template.", s.downcast::<ReplicationController>()?.spec().template()?)
        }
        "Job" => ("spec.template.", s.downcast::<Job>()?.spec().template()),
        "CronJob" => (
            "spec.jobTemplate.spec.template.",
            s.downcast::<CronJob>()?.spec().job_template().spec().template(),
        ),
        _ => ("template.", s.downcast::<PodTemplate>()?.template()),
    })
}

/// Returns the init, regular and ephemeral containers with their field paths.
fn containers(spec: &PodSpec, prefix: &str) -> Vec<(String, Container)> {
    let mut out = Vec::new();
    for (field, list) in [("initContainers", spec.init_containers()), ("containers", spec.containers())] {
        out.extend(list.iter().enumerate().map(|(i, c)| (format!("{prefix}spec.{field}[{i}]"), c.clone())));
    }
    // An ephemeral container may have neither ports nor resources.
    for (i, c) in spec.ephemeral_containers().iter().enumerate() {
        let mut common = Container::new().with_name(c.name()).with_env(c.env());
        common.set_security_context(c.security_context().cloned());
        out.push((format!("{prefix}spec.ephemeralContainers[{i}]"), common));
    }
    out
}

/// Checks a Pod or Pod template whose field paths start with `prefix`.
fn pod(out: &mut Vec<String>, prefix: &str, metadata: &ObjectMeta, spec: &PodSpec) {
    const IN_BYTES: [&str; 2] = ["memory", "ephemeral-storage"];
    let annotated = metadata.annotations();
    node_labels(out, prefix, spec);
    spread(out, prefix, spec);
    annotations(out, prefix, annotated);
    volumes(out, prefix, spec);
    overlaps(out, spec);
    let ips: Vec<&str> = spec.host_aliases().iter().map(HostAlias::ip).collect();
    duplicates(out, prefix, &ips, "hostAliases", "ip");
    let secrets: Vec<&str> = spec.image_pull_secrets().iter().map(LocalObjectReference::name).collect();
    duplicates(out, prefix, &secrets, "imagePullSecrets", "name");
    for (i, _) in secrets.iter().enumerate().filter(|(_, name)| name.is_empty()) {
        out.push(format!("{prefix}spec.imagePullSecrets[{i}].name: invalid empty name \"\""));
    }
    for resource in IN_BYTES {
        fractional(out, prefix, "spec.overhead", spec.overhead(), resource);
    }
    let unused = "non-functional in v1.27+; use the \"seccompProfile\" field instead";
    let seccomp = "seccomp.security.alpha.kubernetes.io/";
    let key = format!("{seccomp}pod");
    if annotated.contains_key(&key) && spec.security_context().or_zero().seccomp_profile().is_none() {
        out.push(format!("{prefix}metadata.annotations[{key}]: {unused}"));
    }
    let all = containers(spec, prefix);
    for (path, c) in &all {
        let key = format!("container.{seccomp}{}", c.name());
        if annotated.contains_key(&key) && c.security_context().or_zero().seccomp_profile().is_none() {
            out.push(format!("{prefix}metadata.annotations[{key}]: {unused}"));
        }
        // The order of the warnings is upstream's.
        for resource in IN_BYTES {
            fractional(out, path, ".resources.limits", c.resources().limits(), resource);
            fractional(out, path, ".resources.requests", c.resources().requests(), resource);
        }
        hidden_env(out, path, c);
    }
    ports(out, &all);
    if spec.termination_grace_period_seconds().unwrap_or(0) < 0 {
        out.push(format!(
            "{prefix}spec.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be \
             treated as 1"
        ));
    }
    let affinity = spec.affinity().or_zero();
    let (near, apart) = (affinity.pod_affinity().or_zero(), affinity.pod_anti_affinity().or_zero());
    for (kind, required, preferred) in [
        (
            "podAffinity",
            near.required_during_scheduling_ignored_during_execution(),
            near.preferred_during_scheduling_ignored_during_execution(),
        ),
        (
            "podAntiAffinity",
            apart.required_during_scheduling_ignored_during_execution(),
            apart.preferred_during_scheduling_ignored_during_execution(),
        ),
    ] {
        for (i, term) in required.iter().enumerate() {
            no_selector(out, term.label_selector(), &format!("{prefix}spec.affinity.{kind}.{REQUIRED}[{i}]"));
        }
        for (i, term) in preferred.iter().enumerate() {
            let path = format!("{prefix}spec.affinity.{kind}.{PREFERRED}[{i}].podAffinityTerm");
            no_selector(out, term.pod_affinity_term().label_selector(), &path);
        }
    }
}

const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
const PREFERRED: &str = "preferredDuringSchedulingIgnoredDuringExecution";

fn no_selector(out: &mut Vec<String>, selector: Option<&LabelSelector>, path: &str) {
    if selector.is_none() {
        out.push(format!("{path}.labelSelector: a null labelSelector results in matching no pod"));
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
fn node_labels(out: &mut Vec<String>, prefix: &str, spec: &PodSpec) {
    for key in spec.node_selector().keys() {
        if let Some(detail) = label_deprecation(key) {
            out.push(format!("{prefix}spec.nodeSelector[{key}]: {detail}"));
        }
    }
    let mut check = |path: String, term: &NodeSelectorTerm| {
        for (j, expression) in term.match_expressions().iter().enumerate() {
            let key = expression.key();
            if let Some(detail) = label_deprecation(key) {
                out.push(format!(
                    "{prefix}spec.affinity.nodeAffinity.{path}.matchExpressions[{j}].key: {key} is {detail}"
                ));
            }
        }
    };
    let Some(affinity) = spec.affinity().or_zero().node_affinity() else { return };
    let required = affinity.required_during_scheduling_ignored_during_execution().or_zero();
    for (i, term) in required.node_selector_terms().iter().enumerate() {
        check(format!("{REQUIRED}.nodeSelectorTerms[{i}]"), term);
    }
    for (i, term) in affinity.preferred_during_scheduling_ignored_during_execution().iter().enumerate() {
        check(format!("{PREFERRED}[{i}].preference"), term.preference());
    }
}

/// Warns about overlapping file paths within a volume.
fn overlaps(out: &mut Vec<String>, spec: &PodSpec) {
    for v in spec.volumes() {
        let volume = quote(v.name());
        let mut seen: Vec<(String, String)> = Vec::new();
        let mut add = |path, kind: &str| check_overlap(out, &volume, kind, &mut seen, path, "");
        if let Some(s) = v.config_map() {
            s.items().iter().for_each(|item| add(item.path(), &format!("ConfigMap {}", quote(s.name()))));
        }
        if let Some(s) = v.secret() {
            s.items().iter().for_each(|item| add(item.path(), &format!("Secret {}", quote(s.secret_name()))));
        }
        v.downward_api().or_zero().items().iter().for_each(|item| add(item.path(), "DownwardAPI"));
        for source in v.projected().or_zero().sources() {
            if source.as_struct().is_empty() {
                out.push(format!("volume {volume} (Projected) has no sources provided"));
            }
            let mut add = |path, from: &str| check_overlap(out, &volume, "Projected", &mut seen, path, from);
            if let Some(s) = source.config_map() {
                s.items().iter().for_each(|item| add(item.path(), &format!("ConfigMap {}", quote(s.name()))));
            }
            if let Some(s) = source.secret() {
                s.items().iter().for_each(|item| add(item.path(), &format!("Secret {}", quote(s.name()))));
            }
            source.downward_api().or_zero().items().iter().for_each(|item| add(item.path(), "DownwardAPI"));
            if let Some(token) = source.service_account_token() {
                add(token.path(), "ServiceAccountToken");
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

fn fractional(out: &mut Vec<String>, prefix: &str, field: &str, list: Map<'_, Quantity>, resource: &str) {
    if let Some(value) = list.get(resource).filter(|q| q.milli_value() % 1000 != 0).map(Quantity::as_str) {
        out.push(format!(
            "{prefix}{field}[{resource}]: fractional byte value {value:?} is invalid, must be an integer"
        ));
    }
}

fn spread(out: &mut Vec<String>, prefix: &str, spec: &PodSpec) {
    for (i, t) in spec.topology_spread_constraints().iter().enumerate() {
        let path = format!("{prefix}spec.topologySpreadConstraints[{i}]");
        let key = t.topology_key();
        if let Some(detail) = label_deprecation(key) {
            out.push(format!("{path}.topologyKey: {key} is {detail}"));
        }
        no_selector(out, t.label_selector(), &path);
    }
}

fn annotations(out: &mut Vec<String>, prefix: &str, current: Map<'_, String>) {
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

fn volumes(out: &mut Vec<String>, prefix: &str, spec: &PodSpec) {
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
    for (i, v) in spec.volumes().iter().enumerate() {
        for (field, detail) in DEPRECATED {
            if v.as_struct().get(field).is_some() {
                let displayed = if field == "storageos" { "storageOS" } else { field };
                out.push(format!("{prefix}spec.volumes[{i}].{displayed}: {detail}"));
            }
        }
    }
}

fn duplicates(out: &mut Vec<String>, prefix: &str, values: &[&str], list: &str, key: &str) {
    for (i, value) in values.iter().enumerate() {
        if values[..i].contains(value) {
            out.push(format!("{prefix}spec.{list}[{i}].{key}: duplicate {key} {}", quote(value)));
        }
    }
}

fn hidden_env(out: &mut Vec<String>, path: &str, c: &Container) {
    let mut seen: Vec<&str> = Vec::new();
    for (i, e) in c.env().iter().enumerate() {
        let name = e.name();
        if !seen.contains(&name) {
            seen.push(name);
            continue;
        }
        let reference = format!("$({name})");
        let value = e.value();
        if e.value_from().is_some() || value == reference || !value.contains(&reference) {
            out.push(format!(
                "{path}.env[{i}]: hides previous definition of {}, which may be dropped when using apply",
                quote(name)
            ));
        }
    }
}

fn ports(out: &mut Vec<String>, all: &[(String, Container)]) {
    let mut seen: Vec<(String, String, String, i64)> = Vec::new(); // port and protocol, path, host IP, host port
    for (path, c) in all {
        for (i, p) in c.ports().iter().enumerate() {
            let here = format!("{path}.ports[{i}]");
            let key = format!("{}/{}", p.container_port(), p.protocol());
            let (ip, port) = (p.host_ip(), p.host_port());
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
        for (i, p) in c.ports().iter().enumerate() {
            let (name, here) = (p.name(), format!("{path}.ports[{i}]"));
            if name.is_empty() {
                continue;
            }
            match names.iter().find(|(n, _)| *n == name) {
                Some((_, other)) => out.push(format!(
                    "{here}: duplicate port name {} with {other}, services and probes that select ports by name \
                     will use {other}",
                    quote(name)
                )),
                None => names.push((name, here)),
            }
        }
    }
}

fn service(out: &mut Vec<String>, s: &Service) {
    let kind = s.spec().r#type();
    let headless = kind == "ClusterIP" && s.spec().cluster_ip() == "None";
    let external = !s.spec().external_ips().is_empty();
    let old = "service.kubernetes.io/topology-aware-hints";
    if s.metadata().annotations().contains_key(old) {
        out.push(format!(
            "annotation {old} is deprecated, please use service.kubernetes.io/topology-mode instead"
        ));
    }
    if headless {
        if !s.spec().load_balancer_ip().is_empty() {
            out.push("spec.loadBalancerIP is ignored for headless services".into());
        }
        if external {
            out.push("spec.externalIPs is ignored for headless services".into());
        }
        if s.spec().session_affinity() != "None" {
            out.push("spec.SessionAffinity is ignored for headless services".into());
        }
    }
    if external && !headless && kind != "ExternalName" {
        out.push("spec.externalIPs is deprecated and may no longer be implemented in some clusters".into());
    }
    if kind == "ExternalName" && external {
        out.push("spec.externalIPs is ignored when spec.type is \"ExternalName\"".into());
    }
    if kind != "ExternalName" && !s.spec().external_name().is_empty() {
        out.push("spec.externalName is ignored when spec.type is not \"ExternalName\"".into());
    }
    if s.spec().traffic_distribution() == Some("PreferClose") {
        out.push("spec.trafficDistribution: \"PreferClose\" is deprecated; use \"PreferSameZone\"".into());
    }
}

/// Warns about a TLS Secret without PEM data. The PEM contents are not parsed.
fn secret(out: &mut Vec<String>, s: &Secret) {
    if s.r#type() != "kubernetes.io/tls" {
        return;
    }
    for (key, kind) in [("tls.crt", "certificate"), ("tls.key", "key")] {
        if !has_pem(s.data().get(key).unwrap_or_default()) {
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
