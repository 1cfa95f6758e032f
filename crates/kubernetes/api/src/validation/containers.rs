//! Containers, init containers and ephemeral containers of a `PodSpec`.

use super::options::Options;
use super::probes::{lifecycle, probes};
use super::util::{all_int, dns_label, named, required, required_one_of};
use super::volumes::{Sources, local_descending_path, no_backsteps, pull_policy};
use super::{Errors, env, resources, security};
use apimachinery::field::{FieldError, Path};
use apimachinery::meta::{is_valid_port_name, is_valid_port_num};
use apimachinery::object::{Struct, Value};
use collect::CollectTree;
use indexmap::IndexMap;
use std::collections::BTreeSet;

/// Pod-level context for validating containers.
pub(super) struct Pod<'a> {
    pub spec: &'a Struct,
    pub volumes: Sources<'a>,
    pub claims: BTreeSet<&'a str>,
    /// `terminationGracePeriodSeconds`
    pub grace: Option<i64>,
    pub restart_policy: &'a str,
    /// The user namespace is the host's.
    pub host_users: bool,
    pub opts: &'a Options,
}

fn required_name(out: &mut Errors, c: &Struct, path: &Path) {
    if required(out, c, "name", path) {
        dns_label(out, c.str_at("name"), &path.child("name"));
    }
}

/// `validateContainerCommon`
fn common(out: &mut Errors, c: &Struct, path: &Path, pod: &Pod) {
    required_name(out, c, path);
    required(out, c, "image", path);
    let p = path.child("terminationMessagePolicy");
    required_one_of(out, c.str_at("terminationMessagePolicy"), &["File", "FallbackToLogsOnError"], &p);
    ports(out, c, &path.child("ports"));
    env::env(out, c, &path.child("env"));
    env::env_from(out, c, &path.child("envFrom"));
    volume_mounts(out, c, pod, &path.child("volumeMounts"));
    volume_devices(out, c, pod, &path.child("volumeDevices"));
    pull_policy(out, c.str_at("imagePullPolicy"), &path.child("imagePullPolicy"));
    resources::container(out, c.struct_at("resources"), &pod.claims, &path.child("resources"), pod.opts);
    resize_policy(out, c, pod, &path.child("resizePolicy"));
    if let Some(sc) = c.struct_at("securityContext") {
        security::container(out, sc, &path.child("securityContext"), pod.host_users, pod.opts);
    }
}

fn ports(out: &mut Errors, c: &Struct, path: &Path) {
    let mut names = BTreeSet::new();
    for (i, port) in c.structs_at("ports").enumerate() {
        let p = path.index(i);
        let name = port.str_at("name");
        if !name.is_empty() {
            let messages = is_valid_port_name(name);
            if messages.is_empty() {
                if !names.insert(name) {
                    out.push(FieldError::duplicate(&p.child("name"), name));
                }
            } else {
                super::util::all(out, &p.child("name"), name, messages);
            }
        }
        let n = port.int_at("containerPort").unwrap_or(0);
        if n == 0 {
            out.push(FieldError::required(&p.child("containerPort"), ""));
        } else {
            all_int(out, &p.child("containerPort"), n, is_valid_port_num(n));
        }
        let n = port.int_at("hostPort").unwrap_or(0);
        if n != 0 {
            all_int(out, &p.child("hostPort"), n, is_valid_port_num(n));
        }
        required_one_of(out, port.str_at("protocol"), &["SCTP", "TCP", "UDP"], &p.child("protocol"));
    }
}

fn volume_mounts(out: &mut Errors, c: &Struct, pod: &Pod, path: &Path) {
    let devices: IndexMap<&str, &str> =
        c.structs_at("volumeDevices").map(|d| (d.str_at("name"), d.str_at("devicePath"))).collect();
    let mut seen = BTreeSet::new();
    for (i, m) in c.structs_at("volumeMounts").enumerate() {
        let p = path.index(i);
        let (name, mount) = (m.str_at("name"), m.str_at("mountPath"));
        required(out, m, "name", &p);
        if !pod.volumes.contains_key(name) {
            out.push(FieldError::not_found(&p.child("name"), name));
        }
        required(out, m, "mountPath", &p);
        if !seen.insert(mount) {
            out.push(FieldError::invalid(&p.child("mountPath"), mount, "must be unique"));
        }
        if devices.contains_key(name) {
            let t = "must not already exist in volumeDevices";
            out.push(FieldError::invalid(&p.child("name"), name, t));
        }
        if devices.values().any(|d| *d == mount) {
            let t = "must not already exist as a path in volumeDevices";
            out.push(FieldError::invalid(&p.child("mountPath"), mount, t));
        }
        let (sub, expr) = (m.str_at("subPath"), m.str_at("subPathExpr"));
        if !sub.is_empty() {
            local_descending_path(out, sub, &path.child("subPath"));
        }
        if !expr.is_empty() {
            if !sub.is_empty() {
                let t = "subPathExpr and subPath are mutually exclusive";
                out.push(FieldError::invalid(&p.child("subPathExpr"), expr, t));
            }
            local_descending_path(out, expr, &path.child("subPathExpr"));
        }
        propagation(out, m, c, path);
    }
}

fn propagation(out: &mut Errors, m: &Struct, c: &Struct, path: &Path) {
    let mode = m.str_at("mountPropagation");
    if m.has("mountPropagation") {
        let p = path.child("mountPropagation");
        super::util::one_of(out, mode, &["Bidirectional", "HostToContainer", "None"], &p);
        if mode == "Bidirectional" && c.bool_at("securityContext.privileged") != Some(true) {
            let t = "Bidirectional mount propagation is available only to privileged containers";
            out.push(FieldError::forbidden(&p, t));
        }
    }
    if !m.has("recursiveReadOnly") {
        return;
    }
    let p = path.child("recursiveReadOnly");
    match m.str_at("recursiveReadOnly") {
        "Disabled" => {}
        "Enabled" | "IfPossible" => {
            if m.bool_at("readOnly") != Some(true) {
                out.push(FieldError::forbidden(&p, "may only be specified when readOnly is true"));
            }
            if m.has("mountPropagation") && mode != "None" {
                let t = "may only be specified when mountPropagation is None or not specified";
                out.push(FieldError::forbidden(&p, t));
            }
        }
        v => out.push(FieldError::not_supported(&p, named(v), &["Disabled", "Enabled", "IfPossible"])),
    }
}

fn volume_devices(out: &mut Errors, c: &Struct, pod: &Pod, path: &Path) {
    let mounts: IndexMap<&str, &str> =
        c.structs_at("volumeMounts").map(|m| (m.str_at("name"), m.str_at("mountPath"))).collect();
    let (mut names, mut paths) = (BTreeSet::new(), BTreeSet::new());
    for (i, d) in c.structs_at("volumeDevices").enumerate() {
        let p = path.index(i);
        let (name, device) = (d.str_at("name"), d.str_at("devicePath"));
        let (name_path, device_path) = (p.child("name"), p.child("devicePath"));
        required(out, d, "name", &p);
        if names.contains(name) {
            out.push(FieldError::invalid(&name_path, name, "must be unique"));
        }
        match pod.volumes.get(name) {
            None => out.push(FieldError::not_found(&name_path, name)),
            Some(v) if !v.has("persistentVolumeClaim") && !v.has("ephemeral") => {
                let t =
                    "can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode";
                // This error precedes the missing-volume error; at most one of them occurs.
                out.push(FieldError::invalid(&name_path, name, t));
            }
            Some(_) => {}
        }
        required(out, d, "devicePath", &p);
        if paths.contains(device) {
            out.push(FieldError::invalid(&device_path, device, "must be unique"));
        }
        let mut back = Errors::new();
        no_backsteps(&mut back, device, path);
        if back.is_empty() {
            paths.insert(device);
        } else {
            out.push(FieldError::invalid(&device_path, device, "can not contain backsteps ('..')"));
        }
        if mounts.contains_key(name) {
            out.push(FieldError::invalid(&name_path, name, "must not already exist in volumeMounts"));
        }
        if mounts.values().any(|m| *m == device) {
            let t = "must not already exist as a path in volumeMounts";
            out.push(FieldError::invalid(&device_path, device, t));
        }
        if !name.is_empty() {
            names.insert(name);
        }
    }
}

fn resize_policy(out: &mut Errors, c: &Struct, pod: &Pod, path: &Path) {
    let mut seen = BTreeSet::new();
    for (i, r) in c.structs_at("resizePolicy").enumerate() {
        let (resource, policy) = (r.str_at("resourceName"), r.str_at("restartPolicy"));
        if !seen.insert(resource) {
            out.push(FieldError::duplicate(&path.index(i), named(resource)));
        }
        required_one_of(out, resource, &["cpu", "memory"], path);
        required_one_of(out, policy, &["NotRequired", "RestartContainer"], path);
        if pod.restart_policy == "Never" && policy != "NotRequired" {
            let t = "must be 'NotRequired' when pod `restartPolicy` is 'Never'";
            out.push(FieldError::invalid(path, named(policy), t));
        }
    }
}

/// `validateContainerRestartPolicy`
fn restart_policy(out: &mut Errors, c: &Struct, path: &Path) {
    let rules = c.list_at("restartPolicyRules");
    let p = path.child("restartPolicy");
    if !c.has("restartPolicy") {
        if rules.is_empty() {
            return;
        }
        out.push(FieldError::required(&p, "must specify restartPolicy when restart rules are used"));
    } else {
        super::util::one_of(out, c.str_at("restartPolicy"), &["Always", "Never", "OnFailure"], &p);
    }
    let p = path.child("restartPolicyRules");
    if rules.len() > 20 {
        out.push(FieldError::too_many(&p, rules.len() as i64, 20));
    }
    for (i, r) in rules.iter().filter_map(Value::as_struct).enumerate() {
        let p = p.index(i);
        super::util::one_of(
            out,
            r.str_at("action"),
            &["Restart", "RestartAllContainers"],
            &p.child("action"),
        );
        let p = p.child("exitCodes");
        match r.struct_at("exitCodes") {
            None => out.push(FieldError::required(&p, "must be specified")),
            Some(e) => {
                super::util::one_of(out, e.str_at("operator"), &["In", "NotIn"], &p.child("operator"));
                let n = e.list_at("values").len();
                if n > 255 {
                    out.push(FieldError::too_many(&p.child("values"), n as i64, 255));
                }
            }
        }
    }
}

fn host_port_conflicts<'a>(out: &mut Errors, containers: impl Iterator<Item = &'a Struct>, path: &Path) {
    let mut seen = BTreeSet::new();
    for (i, c) in containers.enumerate() {
        for (j, port) in c.structs_at("ports").enumerate() {
            let n = port.int_at("hostPort").unwrap_or(0);
            if n == 0 {
                continue;
            }
            let key = format!("{}/{}/{n}", port.str_at("protocol"), port.str_at("hostIP"));
            let p = path.index(i).child("ports").index(j).child("hostPort");
            if seen.contains(&key) {
                out.push(FieldError::duplicate(&p, key));
            } else {
                seen.insert(key);
            }
        }
    }
}

/// `validateContainers`
pub(super) fn containers(out: &mut Errors, pod: &Pod, path: &Path) {
    let list = pod.spec.structs_at("containers");
    if list.len() == 0 {
        out.push(FieldError::required(path, ""));
        return;
    }
    let mut names = BTreeSet::new();
    for (i, c) in list.enumerate() {
        let p = path.index(i);
        common(out, c, &p, pod);
        if !names.insert(c.str_at("name")) {
            out.push(FieldError::duplicate(&p.child("name"), c.str_at("name")));
        }
        if let Some(l) = c.struct_at("lifecycle") {
            lifecycle(out, l, pod, &p.child("lifecycle"));
        }
        probes(out, c, pod, &p);
        restart_policy(out, c, &p);
    }
    host_port_conflicts(out, pod.spec.structs_at("containers"), path);
}

/// `validateInitContainers`
pub(super) fn init_containers(out: &mut Errors, pod: &Pod, path: &Path) {
    let mut names: BTreeSet<&str> =
        pod.spec.structs_at("containers").map(|c| c.str_at("name")).collect_tree();
    for (i, c) in pod.spec.structs_at("initContainers").enumerate() {
        let p = path.index(i);
        common(out, c, &p, pod);
        if c.has("restartPolicy") {
            restart_policy(out, c, &p);
        } else if !c.list_at("restartPolicyRules").is_empty() {
            let t = "must specify restartPolicy when restart rules are used";
            out.push(FieldError::required(&p.child("restartPolicy"), t));
        }
        let name = c.str_at("name");
        if names.contains(name) {
            out.push(FieldError::duplicate(&p.child("name"), name));
        } else if !name.is_empty() {
            names.insert(name);
        }
        host_port_conflicts(out, std::iter::once(c), path);
        let always = c.str_at("restartPolicy") == "Always";
        if always {
            if let Some(l) = c.struct_at("lifecycle") {
                lifecycle(out, l, pod, &p.child("lifecycle"));
            }
            probes(out, c, pod, &p);
        } else {
            for f in ["lifecycle", "livenessProbe", "readinessProbe", "startupProbe"] {
                if c.has(f) {
                    let t = "may not be set for init containers without restartPolicy=Always";
                    out.push(FieldError::forbidden(&p.child(f), t));
                }
            }
            if !pod.opts.allow_restart_container_of_init {
                for (j, r) in c.structs_at("resizePolicy").enumerate() {
                    let policy = r.str_at("restartPolicy");
                    if policy == "RestartContainer" {
                        let p = p.child("resizePolicy").index(j).child("restartPolicy");
                        let t = "must not be set to 'RestartContainer' for non-sidecar initContainers";
                        out.push(FieldError::invalid(&p, named(policy), t));
                    }
                }
            }
        }
    }
}

/// Fields of a container in Go's order that an ephemeral one may not have.
const NOT_EPHEMERAL: [&str; 9] = [
    "ports",
    "resources",
    "resizePolicy",
    "restartPolicy",
    "restartPolicyRules",
    "livenessProbe",
    "readinessProbe",
    "startupProbe",
    "lifecycle",
];

/// `validateEphemeralContainers`
pub(super) fn ephemeral_containers(out: &mut Errors, pod: &Pod, path: &Path) {
    let others: BTreeSet<&str> = ["containers", "initContainers"]
        .iter()
        .flat_map(|l| pod.spec.structs_at(l).map(|c| c.str_at("name")))
        .collect_tree();
    let mut names = others.clone();
    for (i, c) in pod.spec.structs_at("ephemeralContainers").enumerate() {
        let p = path.index(i);
        common(out, c, &p, pod);
        only_for_pod(out, c, &p);
        let name = c.str_at("name");
        if !names.insert(name) {
            out.push(FieldError::duplicate(&p.child("name"), name));
        }
        let target = c.str_at("targetContainerName");
        if !target.is_empty() && !others.contains(target) {
            out.push(FieldError::not_found(&p.child("targetContainerName"), target));
        }
        for f in NOT_EPHEMERAL.iter().filter(|f| c.has(f)) {
            out.push(FieldError::forbidden(&p.child(f), "cannot be set for an Ephemeral Container"));
        }
        for (j, m) in c.structs_at("volumeMounts").enumerate() {
            for f in ["subPath", "subPathExpr"] {
                if !m.str_at(f).is_empty() {
                    let p = p.child("volumeMounts").index(j).child(f);
                    out.push(FieldError::forbidden(&p, "cannot be set for an Ephemeral Container"));
                }
            }
        }
    }
}

/// `validateContainerOnlyForPod`
pub(super) fn only_for_pod(out: &mut Errors, c: &Struct, path: &Path) {
    let image = c.str_at("image");
    if image.len() != image.trim().len() {
        out.push(FieldError::invalid(
            &path.child("image"),
            image,
            "must not have leading or trailing whitespace",
        ));
    }
}
