//! The checks of the Pod Security Standards, with the order and messages of
//! `k8s.io/pod-security-admission/policy`.

use apimachinery::types::corev1::{
    Container, ContainerPort, EphemeralContainer, PodSpec, SecurityContext, Sysctl, Volume,
};
use apimachinery::types::metav1::ObjectMeta;
use apimachinery::types::{Map, OrZero};
use collect::CollectTree;
use std::collections::BTreeSet;

/// Checks a Pod against one control, as defined in a Kubernetes minor version.
type Check = fn(&PodLike<'_>, u32) -> Option<Violation>;

/// A Pod or a Pod template.
pub struct PodLike<'a> {
    /// May name AppArmor profiles and, before Kubernetes 1.19, seccomp profiles.
    annotations: Map<'a, String>,
    spec: &'a PodSpec,
    /// The Pod's values of the settings that containers can override.
    context: SecurityContext,
    /// The init, regular and ephemeral containers.
    containers: Vec<Container>,
}

/// A reason and its detail, which may be empty.
pub type Violation = (&'static str, String);

/// Newest minor version that changed a check.
const LATEST_MINOR: u32 = 37;

/// Returns the violations of the baseline or else the restricted level, as of Kubernetes 1.`minor`.
pub fn violations(pod: &PodLike<'_>, baseline: bool, minor: u32) -> Vec<Violation> {
    let v = minor.min(LATEST_MINOR);
    let strict = !baseline;
    // Some checks exempt Windows Pods (since 1.25) and Pods with a user namespace (since 1.35).
    let windows = v >= 25 && pod.spec.os().or_zero().name() == "windows";
    let user_namespace = v >= 35 && pod.spec.host_users() == Some(false);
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

impl<'a> PodLike<'a> {
    /// Collects the fields that the checks read.
    pub fn new(metadata: &'a ObjectMeta, spec: &'a PodSpec) -> Self {
        let own = spec.security_context().or_zero();
        let context = SecurityContext::new()
            .with_app_armor_profile(own.app_armor_profile().cloned())
            .with_seccomp_profile(own.seccomp_profile().cloned())
            .with_se_linux_options(own.se_linux_options().cloned())
            .with_windows_options(own.windows_options().cloned())
            .with_run_as_non_root(own.run_as_non_root())
            .with_run_as_user(own.run_as_user());
        let convert = |c: &EphemeralContainer| {
            Container::new().with_name(c.name()).with_security_context(c.security_context().cloned())
        };
        let mut containers = [spec.init_containers().to_vec(), spec.containers().to_vec()].concat();
        // Validation has rejected ports, probes and lifecycle hooks in ephemeral containers.
        containers.extend(spec.ephemeral_containers().iter().map(convert));
        PodLike { annotations: metadata.annotations(), spec, context, containers }
    }

    /// Returns the names of the containers whose security context is `bad`.
    fn container_names(&'a self, mut bad: impl FnMut(&'a SecurityContext) -> bool) -> Vec<&'a str> {
        self.containers.iter().filter(|c| bad(c.security_context().or_zero())).map(Container::name).collect()
    }

    /// Formats `pod and container "a"` for the security contexts that are `bad`, if any are.
    fn setters(&'a self, mut bad: impl FnMut(&'a SecurityContext) -> bool) -> Option<String> {
        match (bad(&self.context), self.container_names(bad).as_slice()) {
            (pod, []) => pod.then(|| "pod".to_owned()),
            (true, names) => Some(format!("pod and {}", containers(names))),
            (false, names) => Some(containers(names)),
        }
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

/// Adds the forbidden `values` to `found`, and returns whether there are any.
fn record<T: Ord>(found: &mut BTreeSet<T>, values: impl IntoIterator<Item = T>) -> bool {
    let mut any = false;
    found.extend(values.into_iter().inspect(|_| any = true));
    any
}

/// Returns where profiles other than RuntimeDefault and Localhost are set, and their types.
fn forbidden_profiles<'a>(
    pod: &'a PodLike<'_>,
    profile: fn(&SecurityContext) -> Option<&str>,
) -> (Option<String>, BTreeSet<&'a str>) {
    let mut types = BTreeSet::new();
    let forbidden = |s| profile(s).filter(|t| !matches!(*t, "Localhost" | "RuntimeDefault"));
    (pod.setters(|s| record(&mut types, forbidden(s))), types)
}

fn app_armor(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    const PREFIX: &str = "container.apparmor.security.beta.kubernetes.io/";
    let (subjects, values) = forbidden_profiles(pod, |s| Some(s.app_armor_profile()?.r#type()));
    let is_allowed = |v: &str| v.is_empty() || v == "runtime/default" || v.starts_with("localhost/");
    let bad = pod.annotations.iter().filter(|(k, v)| k.starts_with(PREFIX) && !is_allowed(v));
    let annotations: Vec<String> = bad.map(|(k, v)| format!("{k}={v:?}")).collect();
    let mut subjects: Vec<String> = subjects.into_iter().collect();
    if !annotations.is_empty() {
        subjects.push(plural("annotation", annotations.len()));
    }
    let detail: Vec<&str> = values.into_iter().chain(annotations.iter().map(String::as_str)).collect();
    let reason = if detail.len() == 1 { "forbidden AppArmor profile" } else { "forbidden AppArmor profiles" };
    (!subjects.is_empty()).then(|| {
        (
            reason,
            format!("{} must not set AppArmor profile type to {}", subjects.join(" and "), quoted(detail)),
        )
    })
}

/// Describes the capabilities that containers add beyond `allowed`.
fn added(pod: &PodLike<'_>, allowed: &[&str]) -> Option<String> {
    let mut found = BTreeSet::new();
    let names = pod.container_names(|s| {
        record(&mut found, s.capabilities().or_zero().add().iter().filter(|a| !allowed.contains(a)))
    });
    let text = format!("must not include {} in securityContext.capabilities.add", quoted(found));
    (!names.is_empty()).then(|| format!("{} {text}", containers(&names)))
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
    let keeps = pod.container_names(|s| !s.capabilities().or_zero().drop().contains("ALL"));
    let drop = (!keeps.is_empty())
        .then(|| format!("{} must set securityContext.capabilities.drop=[\"ALL\"]", containers(&keeps)));
    let all: Vec<String> = drop.into_iter().chain(added(pod, &["NET_BIND_SERVICE"])).collect();
    (!all.is_empty()).then(|| ("unrestricted capabilities", all.join("; ")))
}

fn host_namespaces(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let spec = pod.spec;
    let all =
        [("hostNetwork", spec.host_network()), ("hostPID", spec.host_pid()), ("hostIPC", spec.host_ipc())];
    let found: Vec<String> = all.iter().filter(|(_, on)| *on).map(|(f, _)| format!("{f}=true")).collect();
    (!found.is_empty()).then(|| ("host namespaces", found.join(", ")))
}

fn host_path(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let names: Vec<&str> =
        pod.spec.volumes().iter().filter(|v| v.host_path().is_some()).map(Volume::name).collect();
    let text = || format!("{} {}", plural("volume", names.len()), quoted(names.iter().copied()));
    (!names.is_empty()).then(|| ("hostPath volumes", text()))
}

fn uses(names: &[&str]) -> String {
    format!("{} {}", containers(names), if names.len() == 1 { "uses" } else { "use" })
}

fn host_ports(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let mut ports: BTreeSet<String> = BTreeSet::new();
    let has_host_port = |c: &&Container| {
        let own = c.ports().iter().map(ContainerPort::host_port).filter(|port| *port != 0);
        record(&mut ports, own.map(|port| port.to_string()))
    };
    let names: Vec<&str> = pod.containers.iter().filter(has_host_port).map(Container::name).collect();
    let list: Vec<String> = ports.iter().cloned().collect();
    let text = || format!("{} {} {}", uses(&names), plural("hostPort", ports.len()), list.join(", "));
    (!names.is_empty()).then(|| ("hostPort", text()))
}

fn host_probes(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let mut hosts: BTreeSet<&str> = BTreeSet::new();
    let mut names: BTreeSet<&str> = BTreeSet::new();
    for c in &pod.containers {
        let lifecycle = c.lifecycle().or_zero();
        let probes = [c.liveness_probe(), c.readiness_probe(), c.startup_probe()].into_iter().flatten();
        let hooks = [lifecycle.post_start(), lifecycle.pre_stop()].into_iter().flatten();
        let probes = probes.map(|probe| (probe.http_get(), probe.tcp_socket()));
        let actions = probes.chain(hooks.map(|hook| (hook.http_get(), hook.tcp_socket())));
        let own = actions.flat_map(|(http, tcp)| [http.or_zero().host(), tcp.or_zero().host()]);
        if record(&mut hosts, own.filter(|host| !host.is_empty())) {
            names.insert(c.name());
        }
    }
    let names: Vec<&str> = names.into_iter().collect();
    let detail = plural("probe or lifecycle host", hosts.len());
    (!names.is_empty())
        .then(|| ("probe or lifecycle host", format!("{} {detail} {}", uses(&names), quoted(hosts))))
}

fn privileged(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let names = pod.container_names(|s| s.privileged() == Some(true));
    let text = || format!("{} must not set securityContext.privileged=true", containers(&names));
    (!names.is_empty()).then(|| ("privileged", text()))
}

fn proc_mount(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let mut types = BTreeSet::new();
    let names =
        pod.container_names(|s| record(&mut types, s.proc_mount().filter(|m| !matches!(*m, "" | "Default"))));
    let types = quoted(types);
    let text = || format!("{} must not set securityContext.procMount to {types}", containers(&names));
    (!names.is_empty()).then(|| ("procMount", text()))
}

fn se_linux(pod: &PodLike<'_>, minor: u32) -> Option<Violation> {
    let mut allowed = vec!["", "container_t", "container_init_t", "container_kvm_t"];
    if minor >= 31 {
        allowed.push("container_engine_t");
    }
    let (mut types, mut user, mut role) = (BTreeSet::new(), false, false);
    let subjects = pod.setters(|s| {
        let options = s.se_linux_options().or_zero();
        let (has_user, has_role) = (!options.user().is_empty(), !options.role().is_empty());
        (user, role) = (user || has_user, role || has_role);
        record(&mut types, Some(options.r#type()).filter(|t| !allowed.contains(t))) || has_user || has_role
    })?;
    let mut detail = Vec::new();
    if !types.is_empty() {
        detail.push(format!("{} {}", plural("type", types.len()), quoted(types)));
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
    if let (Some(subjects), values) = forbidden_profiles(pod, |s| Some(s.seccomp_profile()?.r#type())) {
        let text = "must not set securityContext.seccompProfile.type to";
        return Some((REASON, format!("{subjects} {text} {}", quoted(values))));
    }
    let without = pod.container_names(|s| s.seccomp_profile().or(pod.context.seccomp_profile()).is_none());
    (strict && !without.is_empty()).then(|| {
        let subjects = containers(&without);
        let text = "must set securityContext.seccompProfile.type to \"RuntimeDefault\" or \"Localhost\"";
        (REASON, format!("pod or {subjects} {text}"))
    })
}

fn seccomp_annotations(pod: &PodLike<'_>) -> Option<Violation> {
    let keys =
        pod.containers.iter().map(|c| format!("container.seccomp.security.alpha.kubernetes.io/{}", c.name()));
    let is_allowed =
        |v: &str| matches!(v, "runtime/default" | "docker/default") || v.starts_with("localhost/");
    let found: BTreeSet<String> = std::iter::once("seccomp.security.alpha.kubernetes.io/pod".to_owned())
        .chain(keys)
        .filter_map(|k| Some((pod.annotations.get(&k)?, k)))
        .filter(|(v, _)| !is_allowed(v))
        .map(|(v, k)| format!("{k}={v:?}"))
        .collect_tree();
    let list: Vec<String> = found.into_iter().collect();
    let text = || format!("forbidden {} {}", plural("annotation", list.len()), list.join(", "));
    (!list.is_empty()).then(|| ("seccompProfile", text()))
}

fn sysctls(pod: &PodLike<'_>, minor: u32) -> Option<Violation> {
    /// Each sysctl with the minor version that first allowed it.
    const ALLOWED: [(&str, u32); 14] = [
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
        ("net.ipv4.tcp_slow_start_after_idle", 37),
        ("net.ipv4.tcp_notsent_lowat", 37),
    ];
    let allowed = |n: &str| ALLOWED.iter().any(|(name, since)| *name == n && minor >= *since);
    let all = pod.spec.security_context().or_zero().sysctls().iter().map(Sysctl::name);
    let bad: Vec<&str> = all.filter(|n| !allowed(n)).collect();
    (!bad.is_empty()).then(|| ("forbidden sysctls", bad.join(", ")))
}

fn host_process(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let subjects = pod.setters(|s| s.windows_options().or_zero().host_process() == Some(true))?;
    Some(("hostProcess", format!("{subjects} must not set securityContext.windowsOptions.hostProcess=true")))
}

fn privilege_escalation(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let names = pod.container_names(|s| s.allow_privilege_escalation() != Some(false));
    let text = || format!("{} must set securityContext.allowPrivilegeEscalation=false", containers(&names));
    (!names.is_empty()).then(|| ("allowPrivilegeEscalation != false", text()))
}

fn volumes(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let allowed = |v: &Volume| {
        v.config_map().is_some()
            || v.csi().is_some()
            || v.downward_api().is_some()
            || v.empty_dir().is_some()
            || v.ephemeral().is_some()
            || v.image().is_some()
            || v.persistent_volume_claim().is_some()
            || v.projected().is_some()
            || v.secret().is_some()
    };
    let kind = |v: &Volume| v.as_struct().iter().map(|(f, _)| f.name).find(|n| *n != "name");
    let bad: Vec<&Volume> = pod.spec.volumes().iter().filter(|v| !allowed(v)).collect();
    let types: BTreeSet<&str> = bad.iter().map(|v| kind(v).unwrap_or("unknown")).collect_tree();
    (!bad.is_empty()).then(|| {
        let names = quoted(bad.iter().map(|v| v.name()));
        let verb = if bad.len() == 1 { "uses" } else { "use" };
        let detail = plural("restricted volume type", types.len());
        let text = format!("{} {names} {verb} {detail} {}", plural("volume", bad.len()), quoted(types));
        ("restricted volume types", text)
    })
}

fn non_root(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    const REASON: &str = "runAsNonRoot != true";
    if let Some(subjects) = pod.setters(|s| s.run_as_non_root() == Some(false)) {
        return Some((REASON, format!("{subjects} must not set securityContext.runAsNonRoot=false")));
    }
    let unset = pod.container_names(|s| s.run_as_non_root().or(pod.context.run_as_non_root()).is_none());
    let text = || format!("pod or {} must set securityContext.runAsNonRoot=true", containers(&unset));
    (!unset.is_empty()).then(|| (REASON, text()))
}

fn root_user(pod: &PodLike<'_>, _: u32) -> Option<Violation> {
    let subjects = pod.setters(|s| s.run_as_user() == Some(0))?;
    Some(("runAsUser=0", format!("{subjects} must not set runAsUser=0")))
}
