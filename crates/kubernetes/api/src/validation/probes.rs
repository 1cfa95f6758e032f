//! Probes, lifecycle handlers and stop signals.

use super::Errors;
use super::containers::Pod;
use super::util::{all, all_int, named, non_negative, one_of, required};
use apimachinery::field::{FieldError, Path};
use apimachinery::meta::{is_http_header_name, is_valid_port_name, is_valid_port_num};
use apimachinery::object::{Struct, Value};

/// A container's three probes.
pub(super) fn probes(out: &mut Errors, c: &Struct, pod: &Pod, path: &Path) {
    for name in ["livenessProbe", "readinessProbe", "startupProbe"] {
        let Some(p) = c.struct_at(name) else { continue };
        let path = path.child(name);
        probe(out, p, pod, &path);
        if name == "readinessProbe" {
            if let Some(n) = p.int_at("terminationGracePeriodSeconds") {
                let t = "must not be set for readinessProbes";
                out.push(FieldError::invalid(&path.child("terminationGracePeriodSeconds"), n, t));
            }
            continue;
        }
        let n = p.int_at("successThreshold").unwrap_or(0);
        if n != 1 {
            out.push(FieldError::invalid(&path.child("successThreshold"), n, "must be 1"));
        }
    }
}

fn probe(out: &mut Errors, p: &Struct, pod: &Pod, path: &Path) {
    handler(out, p, &["exec", "httpGet", "tcpSocket", "grpc"], pod, path);
    for f in
        ["initialDelaySeconds", "timeoutSeconds", "periodSeconds", "successThreshold", "failureThreshold"]
    {
        non_negative(out, p.int_at(f).unwrap_or(0), &path.child(f));
    }
    if let Some(n) = p.int_at("terminationGracePeriodSeconds").filter(|n| *n <= 0) {
        out.push(FieldError::invalid(
            &path.child("terminationGracePeriodSeconds"),
            n,
            "must be greater than 0",
        ));
    }
}

/// `validateHandler`
fn handler(out: &mut Errors, h: &Struct, kinds: &[&str], pod: &Pod, path: &Path) {
    let mut n = 0;
    for kind in kinds {
        let Some(a) = h.struct_at(kind) else { continue };
        let p = path.child(kind);
        if n > 0 {
            out.push(FieldError::forbidden(&p, "may not specify more than 1 handler type"));
            continue;
        }
        n += 1;
        match *kind {
            "exec" => {
                if a.list_at("command").is_empty() {
                    out.push(FieldError::required(&p.child("command"), ""));
                }
            }
            "httpGet" => http_get(out, a, &p),
            "sleep" => sleep(out, a, pod, &p),
            _ => port(out, a.at("port"), &p.child("port")),
        }
    }
    if n == 0 {
        out.push(FieldError::required(path, "must specify a handler type"));
    }
}

fn http_get(out: &mut Errors, a: &Struct, path: &Path) {
    required(out, a, "path", path);
    port(out, a.at("port"), &path.child("port"));
    one_of(out, a.str_at("scheme"), &["HTTP", "HTTPS"], &path.child("scheme"));
    for h in a.structs_at("httpHeaders") {
        let name = h.str_at("name");
        all(out, &path.child("httpHeaders"), name, is_http_header_name(name));
    }
}

/// `ValidatePortNumOrName`
fn port(out: &mut Errors, v: Option<&Value>, path: &Path) {
    match v {
        Some(Value::Str(s)) => all(out, path, s, is_valid_port_name(s)),
        v => {
            let n = v.and_then(Value::as_int).unwrap_or(0);
            all_int(out, path, n, is_valid_port_num(n));
        }
    }
}

fn sleep(out: &mut Errors, a: &Struct, pod: &Pod, path: &Path) {
    let n = a.int_at("seconds").unwrap_or(0);
    if let Some(grace) = pod.grace
        && (n < 0 || n > grace)
    {
        let t = format!("must be non-negative and less than terminationGracePeriodSeconds ({grace})");
        out.push(FieldError::invalid(path, n, t));
    }
}

/// `validateLifecycle`
pub(super) fn lifecycle(out: &mut Errors, l: &Struct, pod: &Pod, path: &Path) {
    for name in ["postStart", "preStop"] {
        if let Some(h) = l.struct_at(name) {
            handler(out, h, &["exec", "httpGet", "tcpSocket", "sleep"], pod, &path.child(name));
        }
    }
    if l.has("stopSignal") {
        stop_signal(out, l.str_at("stopSignal"), pod, &path.child("stopSignal"));
    }
}

fn stop_signal(out: &mut Errors, signal: &str, pod: &Pod, path: &Path) {
    let windows = ["SIGKILL", "SIGTERM"];
    match pod.spec.struct_at("os") {
        None => {
            let t = "may not be set for containers with empty `spec.os.name`";
            out.push(FieldError::forbidden(path, t));
        }
        Some(os) if os.str_at("name") == "windows" => one_of(out, signal, &windows, path),
        Some(os) if os.str_at("name") == "linux" => {
            let valid = linux_signals();
            let names: Vec<&str> = valid.iter().map(String::as_str).collect();
            if !names.contains(&signal) {
                out.push(FieldError::not_supported(path, named(signal), &names));
            }
        }
        Some(_) => {}
    }
}

/// The signals of Linux by name, sorted.
fn linux_signals() -> Vec<String> {
    let mut out: Vec<String> = [
        "ABRT", "ALRM", "BUS", "CHLD", "CLD", "CONT", "FPE", "HUP", "ILL", "INT", "IO", "IOT", "KILL",
        "PIPE", "POLL", "PROF", "PWR", "QUIT", "SEGV", "STKFLT", "STOP", "SYS", "TERM", "TRAP", "TSTP",
        "TTIN", "TTOU", "URG", "USR1", "USR2", "VTALRM", "WINCH", "XCPU", "XFSZ", "RTMIN", "RTMAX",
    ]
    .iter()
    .map(|s| format!("SIG{s}"))
    .collect();
    out.extend((1..=15).map(|n| format!("SIGRTMIN+{n}")));
    out.extend((1..=14).map(|n| format!("SIGRTMAX-{n}")));
    out.sort_unstable();
    out
}
