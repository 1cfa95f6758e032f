//! The checks of the Pod Security Standards, with the order and messages of
//! `k8s.io/pod-security-admission/policy`.

use apimachinery::object::Struct;
use std::collections::{BTreeMap, BTreeSet};

/// Checks a Pod against one control, as defined in a Kubernetes minor version.
type Check = fn(&PodLike<'_>, u32) -> Option<Violation>;

/// A Pod or a Pod template.
pub struct PodLike<'a> {
    /// May name AppArmor profiles and, before Kubernetes 1.19, seccomp profiles.
    pub annotations: BTreeMap<String, String>,
    pub spec: &'a Struct,
}

/// A reason and its detail, which may be empty.
pub type Violation = (&'static str, String);

/// Newest minor version that changed a check.
const LATEST_MINOR: u32 = 35;

/// Returns the violations of the baseline or else the restricted level, as of Kubernetes 1.`minor`.
pub fn violations(pod: &PodLike<'_>, baseline: bool, minor: u32) -> Vec<Violation> {
    let v = minor.min(LATEST_MINOR);
    let strict = !baseline;
    // Some checks exempt Windows Pods (since 1.25) and Pods with a user namespace (since 1.35).
    let windows = v >= 25 && pod.spec.str_at("os.name") == "windows";
    let user_namespace = v >= 35 && pod.spec.bool_at("hostUsers") == Some(false);
    let checks: [(bool, Check); 19] = [
        (true, app_armor),
        (baseline || v < 22, capabilities),
        (true, host_namespaces),
        (baseline, host_path),
        (true, host_ports),
        (v >= 34, host_probes),
        (true, privileged),
        (!user_namespace && (baseline || v < 35), proc_mount),
        (true, se_linux),
        (baseline || v < 19, |p, v| seccomp(p, v, false)),
        (true, sysctls),
        (true, host_process),
        (strict && v >= 8 && !windows, privilege_escalation),
        (strict && v >= 22 && !windows, restricted_capabilities),
        (strict && v >= 35, proc_mount),
        (strict, volumes),
        (strict && !user_namespace, non_root),
        (strict && v >= 23 && !user_namespace, root_user),
        (strict && v >= 19 && !windows, |p, v| seccomp(p, v, true)),
    ];
    checks.iter().filter(|c| c.0).filter_map(|c| c.1(pod, v)).collect()
}

impl PodLike<'_> {
    fn containers(&self) -> impl Iterator<Item = &Struct> {
        ["initContainers", "containers", "ephemeralContainers"]
            .into_iter()
            .flat_map(|l| self.spec.structs_at(l))
    }

    /// Returns the names of the containers for which `bad` is true.
    fn container_names(&self, mut bad: impl FnMut(&Struct) -> bool) -> Vec<&str> {
        self.containers().filter(|c| bad(c)).map(|c| c.str_at("name")).collect()
    }
}

fn quoted<'a>(items: impl IntoIterator<Item = &'a str>) -> String {
    let all: Vec<String> = items.into_iter().map(|i| format!("\"{i}\"")).collect();
    all.join(", ")
}

fn plural(one: &str, n: usize) -> String {
    if n == 1 { one.to_owned() } else { format!("{one}s") }
}

/// Formats `containers "a", "b"`.
fn containers(names: &[&str]) -> String {
    format!("{} {}", plural("container", names.len()), quoted(names.iter().copied()))
}

/// Formats `pod and container "a"`, or returns `None` if there is neither.
fn setters(pod: bool, names: &[&str]) -> Option<String> {
    let own = pod.then(|| "pod".to_owned());
    let all: Vec<String> = own.into_iter().chain((!names.is_empty()).then(|| containers(names))).collect();
    (!all.is_empty()).then(|| all.join(" and "))
}

/// Returns the type of the profile in a field of `securityContext`.
fn profile(s: &Struct, field: &str) -> Option<String> {
    s.struct_at(&format!("securityContext.{field}")).map(|p| p.str_at("type").to_owned())
}

/// Returns where profiles other than RuntimeDefault and Localhost are set, and their types.
fn forbidden_profiles(pod: &PodLike<'_>, field: &str) -> (Option<String>, BTreeSet<String>) {
    let forbidden =
        |s: &Struct| profile(s, field).filter(|t| !matches!(t.as_str(), "Localhost" | "RuntimeDefault"));
    let subjects = setters(forbidden(pod.spec).is_some(), &pod.container_names(|c| forbidden(c).is_some()));
    (subjects, std::iter::once(pod.spec).chain(pod.containers()).filter_map(forbidden).collect())
}

fn app_armor(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    const PREFIX: &str = "container.apparmor.security.beta.kubernetes.io/";
    let (subjects, values) = forbidden_profiles(pod, "appArmorProfile");
    let is_allowed = |v: &str| v.is_empty() || v == "runtime/default" || v.starts_with("localhost/");
    let bad = pod.annotations.iter().filter(|(k, v)| k.starts_with(PREFIX) && !is_allowed(v));
    let annotations: Vec<String> = bad.map(|(k, v)| format!("{k}={v:?}")).collect();
    let mut subjects: Vec<String> = subjects.into_iter().collect();
    if !annotations.is_empty() {
        subjects.push(plural("annotation", annotations.len()));
    }
    let detail: Vec<&str> = values.iter().chain(&annotations).map(String::as_str).collect();
    let reason = if detail.len() == 1 { "forbidden AppArmor profile" } else { "forbidden AppArmor profiles" };
    (!subjects.is_empty()).then(|| {
        (
            reason,
            format!("{} must not set AppArmor profile type to {}", subjects.join(" and "), quoted(detail)),
        )
    })
}

/// Describes the capabilities that containers add beyond `allowed`.
fn added<'a>(pod: &'a PodLike<'_>, allowed: &[&str]) -> Option<String> {
    let mut found: BTreeSet<&'a str> = BTreeSet::new();
    let names: Vec<&str> = pod
        .containers()
        .filter(|c| {
            let bad: Vec<&str> =
                c.strs_at("securityContext.capabilities.add").filter(|a| !allowed.contains(a)).collect();
            found.extend(&bad);
            !bad.is_empty()
        })
        .map(|c| c.str_at("name"))
        .collect();
    (!names.is_empty()).then(|| {
        format!(
            "{} must not include {} in securityContext.capabilities.add",
            containers(&names),
            quoted(found)
        )
    })
}

fn capabilities(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    const ALLOWED: [&str; 13] = [
        "AUDIT_WRITE",
        "CHOWN",
        "DAC_OVERRIDE",
        "FOWNER",
        "FSETID",
        "KILL",
        "MKNOD",
        "NET_BIND_SERVICE",
        "SETFCAP",
        "SETGID",
        "SETPCAP",
        "SETUID",
        "SYS_CHROOT",
    ];
    Some(("non-default capabilities", added(pod, &ALLOWED)?))
}

fn restricted_capabilities(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let keeps = pod.container_names(|c| !c.strs_at("securityContext.capabilities.drop").any(|d| d == "ALL"));
    let drop = (!keeps.is_empty())
        .then(|| format!("{} must set securityContext.capabilities.drop=[\"ALL\"]", containers(&keeps)));
    let all: Vec<String> = drop.into_iter().chain(added(pod, &["NET_BIND_SERVICE"])).collect();
    (!all.is_empty()).then(|| ("unrestricted capabilities", all.join("; ")))
}

fn host_namespaces(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let on = |f: &&str| pod.spec.bool_at(f) == Some(true);
    let found: Vec<String> =
        ["hostNetwork", "hostPID", "hostIPC"].iter().filter(|f| on(f)).map(|f| format!("{f}=true")).collect();
    (!found.is_empty()).then(|| ("host namespaces", found.join(", ")))
}

fn host_path(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let names: Vec<&str> =
        pod.spec.structs_at("volumes").filter(|v| v.has("hostPath")).map(|v| v.str_at("name")).collect();
    let text = || format!("{} {}", plural("volume", names.len()), quoted(names.iter().copied()));
    (!names.is_empty()).then(|| ("hostPath volumes", text()))
}

fn uses(names: &[&str]) -> String {
    format!("{} {}", containers(names), if names.len() == 1 { "uses" } else { "use" })
}

fn host_ports(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let mut ports: BTreeSet<String> = BTreeSet::new();
    let names = pod.container_names(|c| {
        let own = c.structs_at("ports").filter_map(|p| p.int_at("hostPort")).filter(|p| *p != 0);
        let own: Vec<String> = own.map(|p| p.to_string()).collect();
        ports.extend(own.iter().cloned());
        !own.is_empty()
    });
    let list: Vec<String> = ports.iter().cloned().collect();
    let text = || format!("{} {} {}", uses(&names), plural("hostPort", ports.len()), list.join(", "));
    (!names.is_empty()).then(|| ("hostPort", text()))
}

fn host_probes(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let mut hosts: BTreeSet<&str> = BTreeSet::new();
    let mut names: BTreeSet<&str> = BTreeSet::new();
    for c in pod.containers() {
        for handler in
            ["livenessProbe", "readinessProbe", "startupProbe", "lifecycle.postStart", "lifecycle.preStop"]
        {
            for host in ["httpGet", "tcpSocket"].map(|kind| c.str_at(&format!("{handler}.{kind}.host"))) {
                if !host.is_empty() {
                    hosts.insert(host);
                    names.insert(c.str_at("name"));
                }
            }
        }
    }
    let names: Vec<&str> = names.into_iter().collect();
    let detail = plural("probe or lifecycle host", hosts.len());
    (!names.is_empty())
        .then(|| ("probe or lifecycle host", format!("{} {detail} {}", uses(&names), quoted(hosts))))
}

fn privileged(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let names = pod.container_names(|c| c.bool_at("securityContext.privileged") == Some(true));
    let text = || format!("{} must not set securityContext.privileged=true", containers(&names));
    (!names.is_empty()).then(|| ("privileged", text()))
}

fn proc_mount(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let mount = |c: &Struct| c.str_at("securityContext.procMount").to_owned();
    let names = pod.container_names(|c| !matches!(mount(c).as_str(), "" | "Default"));
    let types: BTreeSet<String> =
        pod.containers().map(mount).filter(|m| !matches!(m.as_str(), "" | "Default")).collect();
    let types = quoted(types.iter().map(String::as_str));
    let text = || format!("{} must not set securityContext.procMount to {types}", containers(&names));
    (!names.is_empty()).then(|| ("procMount", text()))
}

fn se_linux(pod: &PodLike<'_>, minor: u32) -> Option<Violation> {
    let mut allowed = vec!["", "container_t", "container_init_t", "container_kvm_t"];
    if minor >= 31 {
        allowed.push("container_engine_t");
    }
    let (mut types, mut user, mut role) = (BTreeSet::new(), false, false);
    let mut bad = |s: &Struct| {
        let Some(o) = s.struct_at("securityContext.seLinuxOptions") else { return false };
        let ty = o.str_at("type");
        let forbidden = !allowed.contains(&ty);
        if forbidden {
            types.insert(ty.to_owned());
        }
        let (u, r) = (!o.str_at("user").is_empty(), !o.str_at("role").is_empty());
        (user, role) = (user || u, role || r);
        forbidden || u || r
    };
    let pod_level = bad(pod.spec);
    let names = pod.container_names(&mut bad);
    let subjects = setters(pod_level, &names)?;
    let mut detail = Vec::new();
    if !types.is_empty() {
        detail.push(format!("{} {}", plural("type", types.len()), quoted(types.iter().map(String::as_str))));
    }
    detail.extend(user.then(|| "user may not be set".to_owned()));
    detail.extend(role.then(|| "role may not be set".to_owned()));
    Some((
        "seLinuxOptions",
        format!("{subjects} set forbidden securityContext.seLinuxOptions: {}", detail.join("; ")),
    ))
}

/// Checks seccomp profiles. If `strict`, the Pod or each container must have one.
fn seccomp(pod: &PodLike<'_>, minor: u32, strict: bool) -> Option<Violation> {
    const REASON: &str = "seccompProfile";
    if minor < 19 {
        return seccomp_annotations(pod);
    }
    if let (Some(subjects), values) = forbidden_profiles(pod, REASON) {
        let values = quoted(values.iter().map(String::as_str));
        return Some((
            REASON,
            format!("{subjects} must not set securityContext.seccompProfile.type to {values}"),
        ));
    }
    let without =
        pod.container_names(|c| profile(pod.spec, REASON).is_none() && profile(c, REASON).is_none());
    (strict && !without.is_empty()).then(|| {
        let subjects = containers(&without);
        let text = "must set securityContext.seccompProfile.type to \"RuntimeDefault\" or \"Localhost\"";
        (REASON, format!("pod or {subjects} {text}"))
    })
}

fn seccomp_annotations(pod: &PodLike<'_>) -> Option<Violation> {
    let keys = pod
        .containers()
        .map(|c| format!("container.seccomp.security.alpha.kubernetes.io/{}", c.str_at("name")));
    let is_allowed =
        |v: &str| matches!(v, "runtime/default" | "docker/default") || v.starts_with("localhost/");
    let found: BTreeSet<String> = std::iter::once("seccomp.security.alpha.kubernetes.io/pod".to_owned())
        .chain(keys)
        .filter_map(|k| Some((pod.annotations.get(&k)?, k)))
        .filter(|(v, _)| !is_allowed(v))
        .map(|(v, k)| format!("{k}={v:?}"))
        .collect();
    let list: Vec<String> = found.into_iter().collect();
    let text = || format!("forbidden {} {}", plural("annotation", list.len()), list.join(", "));
    (!list.is_empty()).then(|| ("seccompProfile", text()))
}

fn sysctls(pod: &PodLike<'_>, minor: u32) -> Option<Violation> {
    /// Each sysctl with the minor version that first allowed it.
    const ALLOWED: [(&str, u32); 12] = [
        ("kernel.shm_rmid_forced", 0),
        ("net.ipv4.ip_local_port_range", 0),
        ("net.ipv4.tcp_syncookies", 0),
        ("net.ipv4.ping_group_range", 0),
        ("net.ipv4.ip_unprivileged_port_start", 0),
        ("net.ipv4.ip_local_reserved_ports", 27),
        ("net.ipv4.tcp_keepalive_time", 29),
        ("net.ipv4.tcp_fin_timeout", 29),
        ("net.ipv4.tcp_keepalive_intvl", 29),
        ("net.ipv4.tcp_keepalive_probes", 29),
        ("net.ipv4.tcp_rmem", 32),
        ("net.ipv4.tcp_wmem", 32),
    ];
    let allowed = |n: &str| ALLOWED.iter().any(|(name, since)| *name == n && minor >= *since);
    let all = pod.spec.structs_at("securityContext.sysctls").map(|s| s.str_at("name"));
    let bad: Vec<&str> = all.filter(|n| !allowed(n)).collect();
    (!bad.is_empty()).then(|| ("forbidden sysctls", bad.join(", ")))
}

fn host_process(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let bad = |s: &Struct| s.bool_at("securityContext.windowsOptions.hostProcess") == Some(true);
    let subjects = setters(bad(pod.spec), &pod.container_names(bad))?;
    Some(("hostProcess", format!("{subjects} must not set securityContext.windowsOptions.hostProcess=true")))
}

fn privilege_escalation(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let names = pod.container_names(|c| c.bool_at("securityContext.allowPrivilegeEscalation") != Some(false));
    let text = || format!("{} must set securityContext.allowPrivilegeEscalation=false", containers(&names));
    (!names.is_empty()).then(|| ("allowPrivilegeEscalation != false", text()))
}

fn volumes(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    const ALLOWED: [&str; 9] = [
        "configMap",
        "csi",
        "downwardAPI",
        "emptyDir",
        "ephemeral",
        "image",
        "persistentVolumeClaim",
        "projected",
        "secret",
    ];
    let kind = |v: &Struct| v.iter().map(|(f, _)| f.name).find(|n| *n != "name").unwrap_or("unknown");
    let bad: Vec<&Struct> =
        pod.spec.structs_at("volumes").filter(|v| !ALLOWED.iter().any(|a| v.has(a))).collect();
    let types: BTreeSet<&str> = bad.iter().map(|v| kind(v)).collect();
    (!bad.is_empty()).then(|| {
        let names = quoted(bad.iter().map(|v| v.str_at("name")));
        let verb = if bad.len() == 1 { "uses" } else { "use" };
        let detail = plural("restricted volume type", types.len());
        let text = format!("{} {names} {verb} {detail} {}", plural("volume", bad.len()), quoted(types));
        ("restricted volume types", text)
    })
}

fn non_root(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    const REASON: &str = "runAsNonRoot != true";
    let setting = |s: &Struct| s.bool_at("securityContext.runAsNonRoot");
    let own = setting(pod.spec);
    if let Some(subjects) = setters(own == Some(false), &pod.container_names(|c| setting(c) == Some(false))) {
        return Some((REASON, format!("{subjects} must not set securityContext.runAsNonRoot=false")));
    }
    let unset = pod.container_names(|c| own != Some(true) && setting(c).is_none());
    let text = || format!("pod or {} must set securityContext.runAsNonRoot=true", containers(&unset));
    (!unset.is_empty()).then(|| (REASON, text()))
}

fn root_user(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let root = |s: &Struct| s.int_at("securityContext.runAsUser") == Some(0);
    let subjects = setters(root(pod.spec), &pod.container_names(root))?;
    Some(("runAsUser=0", format!("{subjects} must not set runAsUser=0")))
}
