//! The Pod printer (`printPod`).

use super::{age, int, none_if_empty, text};
use apimachinery::json::Json;

fn restartable(pod: &Json, container: &str) -> bool {
    pod.items_at("spec.initContainers")
        .iter()
        .any(|c| c.str_at("name") == container && c.str_at("restartPolicy") == "Always")
}

fn condition(pod: &Json, kind: &str, status: &str) -> bool {
    pod.items_at("status.conditions").iter().any(|c| c.str_at("type") == kind && c.str_at("status") == status)
}

fn has<'a>(c: &'a Json, path: &str) -> Option<&'a Json> {
    c.at(path).filter(|v| !v.is_null())
}

/// The total restart count and the time of the latest restart.
#[derive(Default)]
struct Restarts {
    count: i64,
    last: String,
}

impl Restarts {
    fn add(&mut self, container: &Json) {
        self.count += int(container, "restartCount");
        let finished = container.str_at("lastState.terminated.finishedAt");
        if *finished > *self.last {
            finished.clone_into(&mut self.last);
        }
    }
}

fn termination_reason(t: &Json) -> String {
    match (t.str_at("reason"), int(t, "signal")) {
        ("", 0) => format!("ExitCode:{}", int(t, "exitCode")),
        ("", s) => format!("Signal:{s}"),
        (r, _) => r.to_owned(),
    }
}

pub(super) fn cells(pod: &Json, now: i64) -> Vec<Json> {
    let init = pod.items_at("spec.initContainers");
    let mut total = pod.items_at("spec.containers").len();
    total += init.iter().filter(|c| c.str_at("restartPolicy") == "Always").count();
    let mut ready = 0;
    let phase = pod.str_at("status.phase");
    let mut reason = match pod.str_at("status.reason") {
        "" => phase.to_owned(),
        r => r.to_owned(),
    };
    for c in pod.items_at("status.conditions") {
        if c.str_at("type") == "PodScheduled" && c.str_at("reason") == "SchedulingGated" {
            reason = "SchedulingGated".to_owned();
        }
    }
    let mut restarts = Restarts::default();
    let mut sidecars = Restarts::default();
    let mut initializing = false;
    for (i, c) in pod.items_at("status.initContainerStatuses").iter().enumerate() {
        let sidecar = restartable(pod, c.str_at("name"));
        restarts.add(c);
        if sidecar {
            sidecars.add(c);
        }
        let terminated = has(c, "state.terminated");
        if terminated.is_some_and(|t| int(t, "exitCode") == 0) {
            continue;
        }
        if sidecar && c.bool_at("started") == Some(true) {
            ready += usize::from(c.bool_at("ready") == Some(true));
            continue;
        }
        let waiting = c.str_at("state.waiting.reason");
        reason = match terminated {
            Some(t) => format!("Init:{}", termination_reason(t)),
            None if !waiting.is_empty() && waiting != "PodInitializing" => format!("Init:{waiting}"),
            None => format!("Init:{i}/{}", init.len()),
        };
        initializing = true;
        break;
    }
    if !initializing || condition(pod, "Initialized", "True") {
        restarts = sidecars;
        let mut running = false;
        let mut error = String::new();
        for c in pod.items_at("status.containerStatuses").iter().rev() {
            restarts.add(c);
            let waiting = c.str_at("state.waiting.reason");
            if !waiting.is_empty() {
                waiting.clone_into(&mut reason);
            } else if let Some(t) = has(c, "state.terminated") {
                reason = termination_reason(t);
                if int(t, "exitCode") != 0 {
                    error.clone_from(&reason);
                }
            } else if c.bool_at("ready") == Some(true) && has(c, "state.running").is_some() {
                running = true;
                ready += 1;
            }
        }
        if reason == "Completed" {
            if running && condition(pod, "Ready", "True") {
                reason = "Running".to_owned();
            } else if !error.is_empty() {
                reason = error;
            } else if running {
                reason = "NotReady".to_owned();
            }
        }
    }
    if has(pod, "metadata.deletionTimestamp").is_some() {
        if pod.str_at("status.reason") == "NodeLost" {
            reason = "Unknown".to_owned();
        } else if !["Succeeded", "Failed"].contains(&phase) {
            reason = "Terminating".to_owned();
        }
    }
    let restarts_text = if restarts.count != 0 && !restarts.last.is_empty() {
        let ago = super::since(&restarts.last, now);
        format!("{} ({} ago)", restarts.count, ago.as_str().unwrap_or(""))
    } else {
        restarts.count.to_string()
    };
    let gates = pod.items_at("spec.readinessGates");
    let passed = gates.iter().filter(|g| condition(pod, g.str_at("conditionType"), "True")).count();
    let gates = if gates.is_empty() { "<none>".to_owned() } else { format!("{passed}/{}", gates.len()) };
    vec![
        text(pod.str_at("metadata.name")),
        text(&format!("{ready}/{total}")),
        text(&reason),
        text(&restarts_text),
        age(pod, now),
        text(&none_if_empty(pod.str_at("status.podIPs[0].ip"))),
        text(&none_if_empty(pod.str_at("spec.nodeName"))),
        text(&none_if_empty(pod.str_at("status.nominatedNodeName"))),
        text(&gates),
    ]
}

/// Returns the row conditions of a completed Pod.
pub(super) fn row_condition(pod: &Json) -> Option<&'static str> {
    match pod.str_at("status.phase") {
        "Succeeded" => Some(
            r#"[{"type":"Completed","status":"True","reason":"Succeeded","message":"The pod has completed successfully."}]"#,
        ),
        "Failed" => {
            Some(r#"[{"type":"Completed","status":"True","reason":"Failed","message":"The pod failed."}]"#)
        }
        _ => None,
    }
}
