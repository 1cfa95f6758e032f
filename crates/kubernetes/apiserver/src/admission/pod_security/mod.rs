//! The PodSecurity plugin: enforces the levels in a namespace's labels
//! (`k8s.io/pod-security-admission/admission`).

mod checks;

use super::{Attributes, Verb};
use crate::lister::Lister;
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::types::Map;
use apimachinery::types::appsv1::{DaemonSet, Deployment, ReplicaSet, StatefulSet};
use apimachinery::types::batchv1::{CronJob, Job};
use apimachinery::types::corev1::{
    Container, EphemeralContainer, Namespace, Pod, PodSpec, PodTemplate, PodTemplateSpec,
    ReplicationController,
};
use apimachinery::types::metav1::ObjectMeta;
use checks::{PodLike, Violation, violations};
use gocompat::strconv::quote;
use indexmap::IndexMap;
use sim::Ctx;
use std::collections::BTreeSet;
use storage::Object;

const PREFIX: &str = "pod-security.kubernetes.io/";
/// The maximum number of existing Pods checked when a namespace's level is raised.
const MAX_PODS: usize = 3000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Level {
    Privileged,
    Baseline,
    Restricted,
}

/// A level and its minor version, which is `None` for `latest`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct LevelVersion {
    level: Level,
    minor: Option<u32>,
}

impl std::fmt::Display for LevelVersion {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let level = match self.level {
            Level::Privileged => "privileged",
            Level::Baseline => "baseline",
            Level::Restricted => "restricted",
        };
        match self.minor {
            None => write!(f, "{level}:latest"),
            Some(minor) => write!(f, "{level}:v1.{minor}"),
        }
    }
}

impl LevelVersion {
    fn violations(&self, metadata: &ObjectMeta, spec: &PodSpec) -> Vec<Violation> {
        if self.level == Level::Privileged {
            return Vec::new();
        }
        violations(
            &PodLike::new(metadata, spec),
            self.level == Level::Baseline,
            self.minor.unwrap_or(u32::MAX),
        )
    }
}

/// The policy in a namespace's labels.
struct Policy {
    enforce: LevelVersion,
    warn: LevelVersion,
    errors: Vec<StatusCause>,
}

impl Policy {
    fn of(labels: Map<'_, String>) -> Policy {
        let mut errors = Vec::new();
        let mut read = |mode: &str, fallback: Level| {
            let mut level_version = LevelVersion { level: Level::Privileged, minor: None };
            let mut reject = |key: &str, value: &str, detail: &str| {
                errors.push(StatusCause::invalid(&format!("metadata.labels[{key}]"), &quote(value), detail));
            };
            let key = format!("{PREFIX}{mode}");
            let level = labels.get(&key);
            match level {
                None | Some("privileged") => {}
                Some("baseline") => level_version.level = Level::Baseline,
                Some("restricted") => level_version.level = Level::Restricted,
                Some(other) => {
                    level_version.level = fallback;
                    reject(&key, other, "must be one of privileged, baseline, restricted");
                }
            }
            let key = format!("{PREFIX}{mode}-version");
            let version = labels.get(&key);
            match version {
                None | Some("latest") => {}
                Some(v) => match v.strip_prefix("v1.").filter(|n| *n == "0" || !n.starts_with('0')) {
                    Some(n) if n.parse::<u32>().is_ok() => level_version.minor = n.parse().ok(),
                    _ => reject(&key, v, "must be \"latest\" or \"v1.x\""),
                },
            }
            (level_version, level.is_some(), version.is_some())
        };
        let (enforce, enforces, _) = read("enforce", Level::Restricted);
        read("audit", Level::Privileged);
        let (mut warn, warns, warn_version) = read("warn", Level::Privileged);
        let valid = errors.iter().all(|f| f.field != format!("metadata.labels[{PREFIX}enforce]"));
        // The warn level defaults to the enforce level.
        if !warns && enforces && valid && enforce.level > warn.level {
            warn.level = enforce.level;
            if !warn_version {
                warn.minor = enforce.minor;
            }
        }
        Policy { enforce, warn, errors }
    }
}

/// Formats `privileged (container "a" must not …), hostPort (…)`.
fn detail(found: &[Violation]) -> String {
    let one = |(reason, detail): &Violation| {
        if detail.is_empty() { (*reason).to_owned() } else { format!("{reason} ({detail})") }
    };
    found.iter().map(one).collect::<Vec<_>>().join(", ")
}

/// Returns the Pod template of a workload.
fn template<'a>(resource: &str, obj: &'a Object) -> Option<&'a PodTemplateSpec> {
    Some(match resource {
        "podtemplates" => obj.downcast::<PodTemplate>()?.template(),
        "replicationcontrollers" => obj.downcast::<ReplicationController>()?.spec().template()?,
        "replicasets" => obj.downcast::<ReplicaSet>()?.spec().template(),
        "deployments" => obj.downcast::<Deployment>()?.spec().template(),
        "statefulsets" => obj.downcast::<StatefulSet>()?.spec().template(),
        "daemonsets" => obj.downcast::<DaemonSet>()?.spec().template(),
        "jobs" => obj.downcast::<Job>()?.spec().template(),
        "cronjobs" => obj.downcast::<CronJob>()?.spec().job_template().spec().template(),
        _ => return None,
    })
}

fn images(spec: &PodSpec) -> [Vec<&str>; 3] {
    [
        spec.containers().iter().map(Container::image).collect(),
        spec.init_containers().iter().map(Container::image).collect(),
        spec.ephemeral_containers().iter().map(EphemeralContainer::image).collect(),
    ]
}

/// Validates a Namespace, Pod or workload. Workloads only cause warnings.
pub(super) async fn validate(
    lister: &dyn Lister,
    ctx: Option<Ctx>,
    a: &Attributes,
    obj: &Object,
    old: Option<&Object>,
    warn: &dyn Fn(String),
) -> Result<(), ApiError> {
    if a.core("namespaces") {
        return if a.subresource.is_empty() { namespace(lister, a, obj, old, warn) } else { Ok(()) };
    }
    let (metadata, spec) = match (obj.downcast::<Pod>(), template(&a.resource, obj), a.subresource.as_str()) {
        (Some(pod), _, "" | "ephemeralcontainers" | "resize") => (pod.metadata(), pod.spec()),
        (_, Some(template), "") => (template.metadata(), template.spec()),
        _ => return Ok(()),
    };
    let Some(ns) = lister.get::<Namespace>(ctx, "", &a.namespace).await else { return Ok(()) };
    let policy = Policy::of(ns.metadata().labels());
    if old.and_then(Object::downcast::<Pod>).is_some_and(|old| images(old.spec()) == images(spec)) {
        return Ok(());
    }
    if a.core("pods") {
        let found = policy.enforce.violations(metadata, spec);
        if !found.is_empty() {
            let detail = format!("violates PodSecurity \"{}\": {}", policy.enforce, detail(&found));
            return Err(ApiError::forbidden("", "pods", obj.name(), &detail));
        }
    }
    let found = policy.warn.violations(metadata, spec);
    if !found.is_empty() {
        warn(format!("would violate PodSecurity \"{}\": {}", policy.warn, detail(&found)));
    }
    Ok(())
}

/// Rejects invalid labels, and warns about existing Pods that violate a stricter level.
fn namespace(
    lister: &dyn Lister,
    a: &Attributes,
    obj: &Object,
    old: Option<&Object>,
    warn: &dyn Fn(String),
) -> Result<(), ApiError> {
    let new = Policy::of(obj.metadata().labels());
    let before = old.map(|o| Policy::of(o.metadata().labels()));
    if !new.errors.is_empty() && before.as_ref().is_none_or(|b| b.errors != new.errors) {
        return Err(ApiError::invalid("", "Namespace", obj.name(), &new.errors));
    }
    let (Some(before), Verb::Update) = (before, a.verb) else { return Ok(()) };
    let (now, was) = (new.enforce, before.enforce);
    if now == was || now.level == Level::Privileged || now.minor == was.minor && now.level <= was.level {
        return Ok(());
    }
    check_existing_pods(lister, obj.name(), &now).into_iter().for_each(warn);
    Ok(())
}

fn check_existing_pods(lister: &dyn Lister, namespace: &str, level_version: &LevelVersion) -> Vec<String> {
    let pods = lister.all::<Pod>(namespace);
    // Check one Pod of each controller first.
    let mut seen = BTreeSet::new();
    let (first, rest): (Vec<_>, Vec<_>) =
        pods.iter().partition(|pod| pod.metadata().controller().is_none_or(|owner| seen.insert(owner.uid())));
    let mut found: IndexMap<String, Vec<&str>> = IndexMap::new();
    for pod in first.iter().chain(&rest).take(MAX_PODS) {
        let bad = level_version.violations(pod.metadata(), pod.spec());
        if !bad.is_empty() {
            let reasons: Vec<&str> = bad.iter().map(|v| v.0).collect();
            found.entry(reasons.join(", ")).or_default().push(pod.name());
        }
    }
    let mut out = Vec::new();
    if pods.len() > MAX_PODS {
        out.push(format!(
            "new PodSecurity enforce level only checked against the first {MAX_PODS} of {} existing pods",
            pods.len()
        ));
    }
    if !found.is_empty() {
        out.push(format!(
            "existing pods in namespace {} violate the new PodSecurity enforce level \"{level_version}\"",
            quote(namespace)
        ));
    }
    let mut lines: Vec<String> = found
        .into_iter()
        .map(|(reasons, names)| {
            let first = names.iter().min().copied().unwrap_or_default();
            match names.len() {
                1 => format!("{first}: {reasons}"),
                2 => format!("{first} (and 1 other pod): {reasons}"),
                n => format!("{first} (and {} other pods): {reasons}", n - 1),
            }
        })
        .collect();
    lines.sort();
    out.extend(lines);
    out
}
