//! Security contexts of Pods and containers: users, sysctls, seccomp, AppArmor, SELinux, Windows.

use super::Errors;
use super::options::{Options, visit};
use super::util::{all, all_int, child2, named, one_of};
use super::volumes::local_descending_path;
use crate::internal;
use apimachinery::field::{BadValue, FieldError, Path};
use apimachinery::meta::{is_dns1123_subdomain, is_valid_user_id};
use apimachinery::object::{Struct, Value};
use regex::Regex;
use std::collections::BTreeSet;
use std::sync::OnceLock;

/// Users and groups: `path: Invalid value: -1: must be between 0 and 2147483647, inclusive`.
fn id(out: &mut Errors, s: &Struct, name: &str, path: &Path) {
    if let Some(n) = s.int_at(name) {
        all_int(out, &path.child(name), n, is_valid_user_id(n));
    }
}

/// `validatePodSpecSecurityContext`
pub(super) fn pod(out: &mut Errors, spec: &Struct, path: &Path, opts: &Options) {
    let Some(sc) = spec.struct_at("securityContext") else { return };
    for f in ["fsGroup", "runAsUser", "runAsGroup"] {
        id(out, sc, f, path);
    }
    for (i, g) in sc.list_at("supplementalGroups").iter().filter_map(Value::as_int).enumerate() {
        all_int(out, &path.child("supplementalGroups").index(i), g, is_valid_user_id(g));
    }
    sysctls(out, spec, &path.child("sysctls"), opts);
    let among = |out: &mut Errors, name: &str, valid: &[&str]| {
        if sc.has(name) {
            one_of(out, sc.str_at(name), valid, &path.child(name));
        }
    };
    among(out, "fsGroupChangePolicy", &["Always", "OnRootMismatch"]);
    profiles(out, sc, path);
    among(out, "supplementalGroupsPolicy", &["Merge", "Strict"]);
    among(out, "seLinuxChangePolicy", &["MountOption", "Recursive"]);
}

fn profiles(out: &mut Errors, sc: &Struct, path: &Path) {
    if let Some(p) = sc.struct_at("seccompProfile") {
        seccomp(out, p, &path.child("seccompProfile"));
    }
    if let Some(w) = sc.struct_at("windowsOptions") {
        windows_options(out, w, &path.child("windowsOptions"));
    }
    if let Some(p) = sc.struct_at("appArmorProfile") {
        app_armor(out, p, &path.child("appArmorProfile"));
    }
}

/// `ValidateSecurityContext`; privileged containers are allowed, as with `--allow-privileged`.
pub(super) fn container(out: &mut Errors, sc: &Struct, path: &Path, host_users: bool, opts: &Options) {
    for f in ["runAsUser", "runAsGroup"] {
        id(out, sc, f, path);
    }
    if sc.has("procMount") {
        let (mount, p) = (sc.str_at("procMount"), path.child("procMount"));
        one_of(out, mount, &["Default", "Unmasked"], &p);
        if host_users && mount == "Unmasked" {
            let m = "`hostUsers` must be false to use `Unmasked`";
            out.push(FieldError::invalid(&p, named(mount), m));
        }
    }
    if let Some(p) = sc.struct_at("seccompProfile") {
        seccomp(out, p, &path.child("seccompProfile"));
    }
    if sc.bool_at("allowPrivilegeEscalation") == Some(false) {
        let value = || BadValue::Raw(internal::json(sc));
        if sc.bool_at("privileged") == Some(true) {
            let m = "cannot set `allowPrivilegeEscalation` to false and `privileged` to true";
            out.push(FieldError::invalid(path, value(), m));
        }
        for _ in sc
            .strs_at("capabilities.add")
            .filter(|c| *c == "CAP_SYS_ADMIN" && !opts.allow_sys_admin_without_escalation)
        {
            let m = "cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN";
            out.push(FieldError::invalid(path, value(), m));
        }
    }
    if let Some(w) = sc.struct_at("windowsOptions") {
        windows_options(out, w, &path.child("windowsOptions"));
    }
    if let Some(p) = sc.struct_at("appArmorProfile") {
        app_armor(out, p, &path.child("appArmorProfile"));
    }
}

const PROFILES: [&str; 3] = ["Localhost", "RuntimeDefault", "Unconfined"];

fn seccomp(out: &mut Errors, p: &Struct, path: &Path) {
    match p.str_at("type") {
        "" => {
            let m = "type is required when seccompProfile is set";
            out.push(FieldError::required(&path.child("type"), m));
        }
        t => one_of(out, t, &PROFILES, &path.child("type")),
    }
    let local = path.child("localhostProfile");
    match (p.str_at("type") == "Localhost", p.has("localhostProfile")) {
        (true, false) => {
            out.push(FieldError::required(&local, "must be set when seccomp type is Localhost"));
        }
        (true, true) => local_descending_path(out, p.str_at("localhostProfile"), &local),
        (false, true) => out.push(FieldError::invalid(
            &local,
            BadValue::Raw(internal::json(p)),
            "can only be set when seccomp type is Localhost",
        )),
        (false, false) => {}
    }
}

/// `ValidateAppArmorProfileField`
pub(super) fn app_armor(out: &mut Errors, p: &Struct, path: &Path) {
    let local = path.child("localhostProfile");
    let name = p.str_at("localhostProfile");
    match p.str_at("type") {
        "Localhost" if !p.has("localhostProfile") => {
            out.push(FieldError::required(&local, "must be set when AppArmor type is Localhost"));
        }
        "Localhost" => {
            let trimmed = name.trim();
            if trimmed != name {
                out.push(FieldError::invalid(&local, name, "must not be padded with whitespace"));
            } else if trimmed.is_empty() {
                out.push(FieldError::required(&local, "must be set when AppArmor type is Localhost"));
            }
            if name.len() > 4095 {
                out.push(FieldError::too_long(&local, 4095));
            }
        }
        "RuntimeDefault" | "Unconfined" => {
            if p.has("localhostProfile") {
                let m = "can only be set when AppArmor type is Localhost";
                out.push(FieldError::invalid(&local, name, m));
            }
        }
        "" => {
            let m = "type is required when appArmorProfile is set";
            out.push(FieldError::required(&path.child("type"), m));
        }
        t => out.push(FieldError::not_supported(&path.child("type"), named(t), &PROFILES)),
    }
}

const SYSCTL: &str = r"([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?";

fn valid_sysctl(name: &str) -> bool {
    let edge = |c: u8| c.is_ascii_lowercase() || c.is_ascii_digit();
    name.len() <= 253
        && name.split(['.', '/']).all(|s| {
            let b = s.as_bytes();
            match (b.first(), b.last()) {
                (Some(f), Some(l)) => {
                    edge(*f) && edge(*l) && b.iter().all(|c| edge(*c) || matches!(c, b'-' | b'_'))
                }
                _ => false,
            }
        })
}

fn sysctls(out: &mut Errors, spec: &Struct, path: &Path, opts: &Options) {
    let mut names = BTreeSet::new();
    for (i, s) in spec.structs_at("securityContext.sysctls").enumerate() {
        let (name, p) = (s.str_at("name"), path.index(i).child("name"));
        if name.is_empty() {
            out.push(FieldError::required(&p, ""));
        } else if !valid_sysctl(name) {
            let m = format!("must have at most 253 characters and match regex ^{SYSCTL}$");
            out.push(FieldError::invalid(&p, name, m));
        } else if names.contains(name) {
            out.push(FieldError::duplicate(&p, name));
        }
        if !opts.allow_namespaced_sysctls {
            out.extend(host_sysctl(name, spec, &p));
        }
        names.insert(name);
    }
}

/// `ValidateHostSysctl`: no sysctl of a namespace that the Pod shares with its host.
pub(super) fn host_sysctl(name: &str, spec: &Struct, path: &Path) -> Option<FieldError> {
    let first = name.find(['.', '/']).map(|i| name.as_bytes()[i]);
    let dotted: String = if first == Some(b'/') {
        name.chars()
            .map(|c| match c {
                '.' => '/',
                '/' => '.',
                c => c,
            })
            .collect()
    } else {
        name.to_owned()
    };
    let base = dotted.split('*').next().unwrap_or("");
    const IPC: [&str; 9] = [
        "kernel.sem",
        "kernel.shmall",
        "kernel.shmmax",
        "kernel.shmmni",
        "kernel.shm_rmid_forced",
        "kernel.shm",
        "kernel.msgmax",
        "kernel.msgmnb",
        "kernel.msgmni",
    ];
    let ipc = IPC.contains(&base) || base == "kernel.msg" || base.starts_with("fs.mqueue.");
    let host = |f: &str| spec.bool_at(f) == Some(true);
    let m = if base.starts_with("net.") && host("hostNetwork") {
        "may not be specified when 'hostNetwork' is true"
    } else if ipc && host("hostIPC") {
        "may not be specified when 'hostIPC' is true"
    } else {
        return None;
    };
    Some(FieldError::invalid(path, name, m))
}

fn is_match(cell: &'static OnceLock<Regex>, pattern: &str, text: &str) -> bool {
    cell.get_or_init(|| Regex::new(pattern).expect("a pattern of Windows user names")).is_match(text)
}

fn windows_options(out: &mut Errors, w: &Struct, path: &Path) {
    let p = path.child("gmsaCredentialSpecName");
    if w.has("gmsaCredentialSpecName") {
        let v = w.str_at("gmsaCredentialSpecName");
        out.extend(is_dns1123_subdomain(v).into_iter().map(|m| FieldError::invalid(&p, named(v), m)));
    }
    if w.has("gmsaCredentialSpec") {
        let (v, p) = (w.str_at("gmsaCredentialSpec"), path.child("gmsaCredentialSpec"));
        if v.is_empty() {
            out.push(FieldError::invalid(&p, named(v), "gmsaCredentialSpec cannot be an empty string"));
        } else if v.len() > 64 * 1024 {
            out.push(FieldError::invalid(&p, named(v), "gmsaCredentialSpec size must be under 64 KiB"));
        }
    }
    if w.has("runAsUserName") {
        let v = w.str_at("runAsUserName");
        for m in user_name_errors(v) {
            out.push(FieldError::invalid(&path.child("runAsUserName"), named(v), m));
        }
    }
}

fn user_name_errors(name: &str) -> Vec<&'static str> {
    static NET_BIOS: OnceLock<Regex> = OnceLock::new();
    static DNS: OnceLock<Regex> = OnceLock::new();
    if name.is_empty() {
        return vec!["runAsUserName cannot be an empty string"];
    }
    if name.chars().any(|c| c.is_ascii_control()) {
        return vec!["runAsUserName cannot contain control characters"];
    }
    let parts: Vec<&str> = name.split('\\').collect();
    let (domain, user) = match parts[..] {
        [user] => (None, user),
        [domain, user] => (Some(domain), user),
        _ => return vec!["runAsUserName cannot contain more than one backslash"],
    };
    let mut out = Vec::new();
    if domain.unwrap_or("").len() >= 256 {
        out.push("runAsUserName's Domain length must be under 256 characters");
    }
    if let Some(d) = domain {
        let label = "[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?";
        if !is_match(&NET_BIOS, r#"^[^\\/:\*\?"<>|\.][^\\/:\*\?"<>|]{0,14}$"#, d)
            && !is_match(&DNS, &format!(r"^{label}(?:\.{label})*$"), d)
        {
            out.push("runAsUserName's Domain doesn't match the NetBios nor the DNS format");
        }
    }
    if user.is_empty() {
        out.push("runAsUserName's User cannot be empty");
    } else if user.len() > 104 {
        out.push("runAsUserName's User length must not be longer than 104 characters");
    }
    if !user.is_empty() && user.bytes().all(|c| matches!(c, b'.' | b' ')) {
        out.push("runAsUserName's User cannot contain only periods or spaces");
    }
    if user.contains(|c| "\"/\\:;|=,+*?<>@[]".contains(c)) {
        out.push("runAsUserName's User cannot contain the following characters: \"/\\:;|=,+*?<>@[]");
    }
    out
}

/// `validateWindowsHostProcessPod`
pub(super) fn host_process(out: &mut Errors, spec: &Struct, path: &Path) {
    let of_pod = spec.bool_at("securityContext.windowsOptions.hostProcess");
    let (mut all, mut n) = (0, 0);
    for (c, p) in visit(spec, path) {
        all += 1;
        let own = c.bool_at("securityContext.windowsOptions.hostProcess");
        if let (Some(a), Some(b)) = (of_pod, own)
            && a != b
        {
            let p = child2(&p.child("securityContext"), "windowsOptions", "hostProcess");
            let m = format!("pod hostProcess value must be identical if both are specified, was {a}");
            out.push(FieldError::invalid(&p, b, m));
        }
        if own.or(of_pod) == Some(true) {
            n += 1;
        }
    }
    if n == 0 {
        return;
    }
    if n != all {
        let m =
            "If pod contains any hostProcess containers then all containers must be HostProcess containers";
        out.push(FieldError::invalid(path, "", m));
    }
    if spec.bool_at("hostNetwork") != Some(true) {
        let m = "hostNetwork must be true if pod contains any hostProcess containers";
        out.push(FieldError::invalid(&path.child("hostNetwork"), false, m));
    }
}

/// `validateLinux`
pub(super) fn linux(out: &mut Errors, spec: &Struct, path: &Path) {
    let mut refuse = |s: &Struct, p: &Path| {
        if s.has("securityContext.windowsOptions") {
            let p = child2(p, "securityContext", "windowsOptions");
            out.push(FieldError::forbidden(&p, "windows options cannot be set for a linux pod"));
        }
    };
    refuse(spec, path);
    visit(spec, path).iter().for_each(|(c, p)| refuse(c, p));
}

/// `validateWindows`
pub(super) fn windows(out: &mut Errors, spec: &Struct, path: &Path) {
    const M: &str = "cannot be set for a windows pod";
    let context = path.child("securityContext");
    if let Some(sc) = spec.struct_at("securityContext") {
        const FIELDS: [&str; 11] = [
            "appArmorProfile",
            "seLinuxOptions",
            "seccompProfile",
            "fsGroup",
            "fsGroupChangePolicy",
            "sysctls",
            "runAsUser",
            "runAsGroup",
            "supplementalGroups",
            "supplementalGroupsPolicy",
            "seLinuxChangePolicy",
        ];
        // An empty list of sysctls counts as not set, unlike one of groups.
        for f in FIELDS.into_iter().filter(|f| sc.has(f) && (*f != "sysctls" || !sc.list_at(f).is_empty())) {
            out.push(FieldError::forbidden(&context.child(f), M));
        }
    }
    for f in ["hostUsers", "hostPID", "hostIPC", "shareProcessNamespace"].iter().filter(|f| spec.has(f)) {
        out.push(FieldError::forbidden(&path.child(f), M));
    }
    for (c, p) in visit(spec, path) {
        let Some(sc) = c.struct_at("securityContext") else { continue };
        const FIELDS: [&str; 10] = [
            "appArmorProfile",
            "seLinuxOptions",
            "seccompProfile",
            "capabilities",
            "readOnlyRootFilesystem",
            "privileged",
            "allowPrivilegeEscalation",
            "procMount",
            "runAsUser",
            "runAsGroup",
        ];
        for f in FIELDS.iter().filter(|f| sc.has(f)) {
            out.push(FieldError::forbidden(&p.child("securityContext").child(f), M));
        }
    }
}

/// Validates a legacy seccomp annotation (`ValidateSeccompProfile`).
pub(super) fn seccomp_annotation(out: &mut Errors, profile: &str, path: &Path) {
    match profile {
        "runtime/default" | "docker/default" | "unconfined" => {}
        p => match p.strip_prefix("localhost/") {
            Some(rest) => local_descending_path(out, rest, path),
            None => all(out, path, p, vec!["must be a valid seccomp profile".into()]),
        },
    }
}
