//! The containers of a Pod or of a template.

use super::common::{date, int, or_none, plain, truth};
use super::prefix_writer::{PrefixWriter, put};
use crate::printers::sort::sort_by_strings;
use crate::resource::escape;
use apimachinery::catalog::Gvk;
use apimachinery::json::Json;
use apimachinery::jsonpath::go_print;
use apimachinery::quantity::Quantity;
use gocompat::strconv::quote;

/// Describes containers. `pod` is `None` for a template.
pub(crate) fn containers(
    w: &mut PrefixWriter,
    title: &str,
    containers: &[Json],
    statuses: &[Json],
    pod: Option<&Json>,
) {
    let space = if pod.is_some() { "" } else { "  " };
    put!(w, 0, "{space}{title}:{}\n", if containers.is_empty() { " <none>" } else { "" });
    for c in containers {
        let status = statuses.iter().rev().find(|s| s.str_at("name") == c.str_at("name"));
        put!(w, 1, "{}{}:\n", if space.is_empty() { "" } else { " " }, c.str_at("name"));
        basics(w, c, status);
        if let Some(s) = status {
            state(w, "State", s.get("state"));
            if s.at("lastState.terminated").is_some() {
                state(w, "Last State", s.get("lastState"));
            }
            w.row(2, "Ready", truth(s.bool_at("ready") == Some(true)));
            w.row(2, "Restart Count", int(s, "restartCount"));
        }
        if let Some(r) = c.get("resources") {
            resources(w, r, 2);
        }
        for (title, field) in
            [("Liveness", "livenessProbe"), ("Readiness", "readinessProbe"), ("Startup", "startupProbe")]
        {
            w.some(2, title, c.get(field).map(probe));
        }
        environment(w, c, pod);
        mounts(w, c);
    }
}

fn basics(w: &mut PrefixWriter, c: &Json, status: Option<&Json>) {
    w.some(2, "Container ID", status.map(|s| s.str_at("containerID")));
    w.row(2, "Image", c.str_at("image"));
    w.some(2, "Image ID", status.map(|s| s.str_at("imageID")));
    for (title, field) in [("Port", "containerPort"), ("Host Port", "hostPort")] {
        let one = |p: &Json| {
            let name = p.str_at("name");
            let name = if name.is_empty() { String::new() } else { format!(" ({name})") };
            format!("{}/{}{name}", int(p, field), p.str_at("protocol"))
        };
        let ports: Vec<String> = c.items_at("ports").iter().map(one).collect();
        let many = if ports.len() > 1 { "s" } else { "" };
        put!(w, 2, "{title}{many}:\t{}\n", or_none(&ports.join(", ")));
    }
    if let Some(p) = c.at("securityContext.seccompProfile") {
        w.row(2, "SeccompProfile", p.str_at("type"));
        if p.str_at("type") == "Localhost" {
            w.row(3, "LocalhostProfile", p.str_at("localhostProfile"));
        }
    }
    for (title, field) in [("Command", "command"), ("Args", "args")] {
        let words = c.items_at(field);
        if !words.is_empty() {
            put!(w, 2, "{title}:\n");
        }
        for line in words.iter().filter_map(Json::as_str).flat_map(|s| s.split('\n')) {
            put!(w, 3, "{line}\n");
        }
    }
}

pub(crate) fn resources(w: &mut PrefixWriter, r: &Json, level: usize) {
    for (title, field) in [("Limits", "limits"), ("Requests", "requests")] {
        let Some(all) = r.get(field).and_then(Json::as_obj).filter(|m| !m.is_empty()) else { continue };
        put!(w, level, "{title}:\n");
        for (k, v) in all {
            w.row(level + 1, k, plain(Some(v)));
        }
    }
}

fn state(w: &mut PrefixWriter, title: &str, state: Option<&Json>) {
    let part = |p: &str| state.and_then(|s| s.get(p));
    if let Some(r) = part("running") {
        w.row(2, title, "Running");
        w.row(3, "Started", date(r, "startedAt"));
    } else if let Some(t) = part("terminated") {
        w.row(2, title, "Terminated");
        for (title, field) in [("Reason", "reason"), ("Message", "message")] {
            w.some(3, title, Some(t.str_at(field)).filter(|s| !s.is_empty()));
        }
        w.row(3, "Exit Code", int(t, "exitCode"));
        w.some(3, "Signal", t.int_at("signal").filter(|s| *s > 0));
        w.row(3, "Started", date(t, "startedAt"));
        w.row(3, "Finished", date(t, "finishedAt"));
    } else {
        w.row(2, title, "Waiting");
        let reason = part("waiting").map(|s| s.str_at("reason")).filter(|r| !r.is_empty());
        w.some(3, "Reason", reason);
    }
}

/// `http-get http://:80/ delay=0s timeout=1s period=10s successThreshold=1 failureThreshold=3`
fn probe(p: &Json) -> String {
    let n = |f: &str| int(p, f);
    let how = format!(
        "delay={}s timeout={}s period={}s successThreshold={} failureThreshold={}",
        n("initialDelaySeconds"),
        n("timeoutSeconds"),
        n("periodSeconds"),
        n("successThreshold"),
        n("failureThreshold")
    );
    if let Some(e) = p.get("exec") {
        return format!("exec {} {how}", e.get("command").map_or("[]".into(), go_print));
    }
    if let Some(h) = p.get("httpGet") {
        let (host, port) = (h.str_at("host"), plain(h.get("port")));
        let host = if host.contains(':') { format!("[{host}]") } else { host.to_owned() };
        let scheme = h.str_at("scheme").to_lowercase();
        let scheme = if scheme.is_empty() { scheme } else { format!("{scheme}:") };
        return format!("http-get {scheme}//{host}:{port}{} {how}", url_path(h.str_at("path")));
    }
    if let Some(t) = p.get("tcpSocket") {
        return format!("tcp-socket {}:{} {how}", t.str_at("host"), plain(t.get("port")));
    }
    if let Some(g) = p.get("grpc") {
        return format!("grpc <pod>:{} {} {how}", int(g, "port"), g.str_at("service"));
    }
    format!("unknown {how}")
}

/// Escapes a path like Go's `URL.String`.
fn url_path(path: &str) -> String {
    let slash = if path.is_empty() || path.starts_with('/') { "" } else { "/" };
    let mut out = slash.to_owned();
    for c in path.chars() {
        if "$&+,/:;=@".contains(c) { out.push(c) } else { out += &escape(c.encode_utf8(&mut [0; 4])) }
    }
    out
}

fn environment(w: &mut PrefixWriter, c: &Json, pod: Option<&Json>) {
    let optional = |o: &Json| o.bool_at("optional") == Some(true);
    if !c.items_at("envFrom").is_empty() {
        w.write(2, "Environment Variables from:\n");
    }
    for e in c.items_at("envFrom") {
        let none = Json::Null;
        let (kind, from) = match (e.get("configMapRef"), e.get("secretRef")) {
            (Some(m), _) => ("ConfigMap", m),
            (None, Some(s)) => ("Secret", s),
            _ => ("", &none),
        };
        let prefix = match e.str_at("prefix") {
            "" => String::new(),
            p => format!(" with prefix '{p}'"),
        };
        put!(w, 3, "{}\t{kind}{prefix}\tOptional: {}\n", from.str_at("name"), optional(from));
    }
    let none = if c.items_at("env").is_empty() { "\t<none>" } else { "" };
    put!(w, 2, "Environment:{none}\n");
    for e in c.items_at("env") {
        let name = e.str_at("name");
        let Some(from) = e.get("valueFrom") else {
            let mut lines = e.str_at("value").split('\n');
            w.row(3, name, lines.next().unwrap_or_default());
            for l in lines {
                put!(w, 3, "\t{l}\n");
            }
            continue;
        };
        if let Some(f) = from.get("fieldRef") {
            let value = pod.map(|p| pod_field(p, f)).unwrap_or_default();
            w.row(3, name, format!("{value} ({}:{})", f.str_at("apiVersion"), f.str_at("fieldPath")));
        } else if let Some(r) = from.get("resourceFieldRef") {
            let resource = r.str_at("resource");
            let mut value = amount(c, r);
            if value == "0" && matches!(resource, "limits.cpu" | "limits.memory") {
                value = "node allocatable".into();
            }
            w.row(3, name, format!("{value} ({resource})"));
        } else {
            for (field, place) in [("secretKeyRef", "in secret"), ("configMapKeyRef", "of config map")] {
                if let Some(r) = from.get(field) {
                    let (key, of) = (r.str_at("key"), r.str_at("name"));
                    w.row(
                        3,
                        name,
                        format!("<set to the key '{key}' {place} '{of}'>\tOptional: {}", optional(r)),
                    );
                }
            }
        }
    }
}

/// Resolves a `fieldRef`. The client supports only name and namespace.
fn pod_field(pod: &Json, f: &Json) -> String {
    let known = Gvk::from_api_version(f.str_at("apiVersion"), "Pod") == Gvk::new("", "v1", "Pod");
    match f.str_at("fieldPath") {
        path @ ("metadata.name" | "metadata.namespace") if known => pod.str_at(path).to_owned(),
        _ => String::new(),
    }
}

/// Returns a container resource in units of the divisor, rounded up.
fn amount(c: &Json, r: &Json) -> String {
    let Some((side, name)) = r.str_at("resource").split_once('.') else { return String::new() };
    let known = matches!(name, "cpu" | "memory" | "ephemeral-storage") || name.starts_with("hugepages-");
    if !matches!(side, "limits" | "requests") || !known {
        return String::new();
    }
    let number = |text: &str| {
        let q = Quantity::parse(text).ok()?;
        Some(if name == "cpu" { q.milli_value() } else { q.value() })
    };
    let have = c.at("resources").and_then(|r| r.get(side)).and_then(|s| s.get(name)).and_then(Json::as_str);
    let have = have.and_then(number).unwrap_or(0);
    let one = if name == "cpu" { 1000 } else { 1 };
    let unit = number(r.str_at("divisor")).filter(|d| *d != 0).unwrap_or(one);
    (have / unit + i64::from(have % unit > 0)).to_string()
}

fn mounts(w: &mut PrefixWriter, c: &Json) {
    let sorted = |field: &str, by: &'static str| {
        let mut all: Vec<Json> = c.items_at(field).to_vec();
        sort_by_strings(&mut all, &[by]);
        all
    };
    let mounts = sorted("volumeMounts", "mountPath");
    let none = if mounts.is_empty() { "\t<none>" } else { "" };
    put!(w, 2, "Mounts:{none}\n");
    for m in mounts {
        let mut how = if m.bool_at("readOnly") == Some(true) { "ro" } else { "rw" }.to_owned();
        if !m.str_at("subPath").is_empty() {
            how += &format!(",path={}", quote(m.str_at("subPath")));
        }
        put!(w, 3, "{} from {} ({how})\n", m.str_at("mountPath"), m.str_at("name"));
    }
    let devices = sorted("volumeDevices", "devicePath");
    if !devices.is_empty() {
        put!(w, 2, "Devices:{none}\n");
    }
    for d in devices {
        put!(w, 3, "{} from {}\n", d.str_at("devicePath"), d.str_at("name"));
    }
}
