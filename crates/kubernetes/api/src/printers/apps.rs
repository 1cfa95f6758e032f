//! Printers for the apps, batch, autoscaling and policy groups.

use super::core::{name, wide_containers};
use super::{
    AGE, Cells, ColumnSpec, NAME, age, column, int, joined_containers, labels_text, none_if_empty,
    selector_text, since, text, wide,
};
use apimachinery::json::Json;

/// Columns shared by ReplicaSets and ReplicationControllers.
pub(super) const REPLICAS: &[ColumnSpec] = &[
    NAME,
    ("Desired", "integer", false),
    ("Current", "integer", false),
    ("Ready", "integer", false),
    AGE,
    wide("Containers"),
    wide("Images"),
    wide("Selector"),
];

pub(super) fn replicas(o: &Json, now: i64) -> Vec<Json> {
    vec![
        name(o),
        Json::Int(int(o, "spec.replicas")),
        Json::Int(int(o, "status.replicas")),
        Json::Int(int(o, "status.readyReplicas")),
        age(o, now),
    ]
}

const CONTAINERS: &str = "spec.template.spec.containers";

pub(super) fn lookup(group: &str, kind: &str) -> Option<(Vec<ColumnSpec>, Cells)> {
    Some(match (group, kind) {
        ("apps", "ReplicaSet") => (REPLICAS.to_vec(), |o, now| {
            let mut out = replicas(o, now);
            out.extend(wide_containers(o, CONTAINERS, "spec.selector"));
            out
        }),
        ("apps", "Deployment") => (
            vec![
                NAME,
                column("Ready"),
                column("Up-to-date"),
                column("Available"),
                AGE,
                wide("Containers"),
                wide("Images"),
                wide("Selector"),
            ],
            |o, now| {
                let ready = format!("{}/{}", int(o, "status.readyReplicas"), int(o, "spec.replicas"));
                let (names, images) = joined_containers(o.items_at(CONTAINERS));
                let selector = match selector_text(o.at("spec.selector")) {
                    s if s == "<none>" => String::new(),
                    s => s,
                };
                vec![
                    name(o),
                    text(&ready),
                    Json::Int(int(o, "status.updatedReplicas")),
                    Json::Int(int(o, "status.availableReplicas")),
                    age(o, now),
                    text(&names),
                    text(&images),
                    text(&selector),
                ]
            },
        ),
        ("apps", "StatefulSet") => {
            (vec![NAME, column("Ready"), AGE, wide("Containers"), wide("Images")], |o, now| {
                let (names, images) = joined_containers(o.items_at(CONTAINERS));
                let ready = format!("{}/{}", int(o, "status.readyReplicas"), int(o, "spec.replicas"));
                vec![name(o), text(&ready), age(o, now), text(&names), text(&images)]
            })
        }
        ("apps", "DaemonSet") => (
            vec![
                NAME,
                ("Desired", "integer", false),
                ("Current", "integer", false),
                ("Ready", "integer", false),
                ("Up-to-date", "integer", false),
                ("Available", "integer", false),
                column("Node Selector"),
                AGE,
                wide("Containers"),
                wide("Images"),
                wide("Selector"),
            ],
            |o, now| {
                let n = |f: &str| Json::Int(int(o, &format!("status.{f}")));
                let mut out = vec![
                    name(o),
                    n("desiredNumberScheduled"),
                    n("currentNumberScheduled"),
                    n("numberReady"),
                    n("updatedNumberScheduled"),
                    n("numberAvailable"),
                    text(&labels_text(o.at("spec.template.spec.nodeSelector"))),
                    age(o, now),
                ];
                out.extend(wide_containers(o, CONTAINERS, "spec.selector"));
                out
            },
        ),
        ("apps", "ControllerRevision") => {
            (vec![NAME, column("Controller"), column("Revision"), AGE], |o, now| {
                let owner = o
                    .items_at("metadata.ownerReferences")
                    .iter()
                    .find(|r| r.bool_at("controller") == Some(true));
                let owner = owner.map_or("<none>".to_owned(), |r| {
                    let group = r.str_at("apiVersion").split_once('/').map_or("", |(g, _)| g);
                    let kind = r.str_at("kind").to_lowercase();
                    let kind = if group.is_empty() { kind } else { format!("{kind}.{group}") };
                    format!("{kind}/{}", r.str_at("name"))
                });
                vec![name(o), text(&owner), Json::Int(int(o, "revision")), age(o, now)]
            })
        }
        ("batch", "Job") => (
            vec![
                NAME,
                column("Status"),
                column("Completions"),
                column("Duration"),
                AGE,
                wide("Containers"),
                wide("Images"),
                wide("Selector"),
            ],
            job,
        ),
        ("batch", "CronJob") => (
            vec![
                NAME,
                column("Schedule"),
                column("Timezone"),
                ("Suspend", "boolean", false),
                ("Active", "integer", false),
                column("Last Schedule"),
                AGE,
                wide("Containers"),
                wide("Images"),
                wide("Selector"),
            ],
            |o, now| {
                let last = match o.str_at("status.lastScheduleTime") {
                    "" => text("<none>"),
                    t => since(t, now),
                };
                let suspend = match o.bool_at("spec.suspend") {
                    Some(true) => "True",
                    Some(false) => "False",
                    None => "<unset>",
                };
                let mut out = vec![
                    name(o),
                    text(o.str_at("spec.schedule")),
                    text(&none_if_empty(o.str_at("spec.timeZone"))),
                    text(suspend),
                    Json::Int(o.items_at("status.active").len() as i64),
                    last,
                    age(o, now),
                ];
                let spec = "spec.jobTemplate.spec";
                out.extend(wide_containers(
                    o,
                    &format!("{spec}.template.spec.containers"),
                    &format!("{spec}.selector"),
                ));
                out
            },
        ),
        ("autoscaling", "HorizontalPodAutoscaler") => (
            vec![
                NAME,
                column("Reference"),
                column("Targets"),
                column("MinPods"),
                column("MaxPods"),
                column("Replicas"),
                AGE,
            ],
            |o, now| {
                let min = o.int_at("spec.minReplicas").map_or("<unset>".to_owned(), |n| n.to_string());
                vec![
                    name(o),
                    text(&format!(
                        "{}/{}",
                        o.str_at("spec.scaleTargetRef.kind"),
                        o.str_at("spec.scaleTargetRef.name")
                    )),
                    text(&hpa_metrics(o)),
                    text(&min),
                    Json::Int(int(o, "spec.maxReplicas")),
                    Json::Int(int(o, "status.currentReplicas")),
                    age(o, now),
                ]
            },
        ),
        ("autoscaling", "Scale") => {
            (vec![NAME, ("Desired", "integer", false), ("Available", "integer", false), AGE], |o, now| {
                vec![
                    name(o),
                    Json::Int(int(o, "spec.replicas")),
                    Json::Int(int(o, "status.replicas")),
                    age(o, now),
                ]
            })
        }
        ("policy", "PodDisruptionBudget") => (
            vec![
                NAME,
                column("Min Available"),
                column("Max Unavailable"),
                ("Allowed Disruptions", "integer", false),
                AGE,
            ],
            |o, now| {
                let bound = |path: &str| match o.at(path) {
                    Some(Json::Str(s)) => s.clone(),
                    Some(Json::Int(n)) => n.to_string(),
                    _ => "N/A".to_owned(),
                };
                vec![
                    name(o),
                    text(&bound("spec.minAvailable")),
                    text(&bound("spec.maxUnavailable")),
                    Json::Int(int(o, "status.disruptionsAllowed")),
                    age(o, now),
                ]
            },
        ),
        _ => return None,
    })
}

fn job(o: &Json, now: i64) -> Vec<Json> {
    let done = int(o, "status.succeeded");
    let completions = match (o.int_at("spec.completions"), o.int_at("spec.parallelism").unwrap_or(0)) {
        (Some(n), _) => format!("{done}/{n}"),
        (None, p) if p > 1 => format!("{done}/1 of {p}"),
        (None, _) => format!("{done}/1"),
    };
    let time = |path: &str| {
        let t = apimachinery::time::Time::parse(o.str_at(path)).ok()?;
        Some(t.unix_nanos().div_euclid(1_000_000_000))
    };
    let duration = match (time("status.startTime"), time("status.completionTime")) {
        (None, _) => String::new(),
        (Some(s), None) => super::human(now - s),
        (Some(s), Some(e)) => super::human(e - s),
    };
    let has = |kind: &str| {
        o.items_at("status.conditions")
            .iter()
            .any(|c| c.str_at("type") == kind && c.str_at("status") == "True")
    };
    let status = if has("Complete") {
        "Complete"
    } else if has("Failed") {
        "Failed"
    } else if o.at("metadata.deletionTimestamp").is_some() {
        "Terminating"
    } else if has("Suspended") {
        "Suspended"
    } else if has("FailureTarget") {
        "FailureTarget"
    } else if has("SuccessCriteriaMet") {
        "SuccessCriteriaMet"
    } else {
        "Running"
    };
    let mut out = vec![name(o), text(status), text(&completions), text(&duration), age(o, now)];
    out.extend(wide_containers(o, CONTAINERS, "spec.selector"));
    out
}

/// Formats the current and target values of the first two metrics.
fn hpa_metrics(o: &Json) -> String {
    const MAX_LISTED: usize = 2;
    let specs = o.items_at("spec.metrics");
    let statuses = o.items_at("status.currentMetrics");
    if specs.is_empty() {
        return "<none>".to_owned();
    }
    let unknown = |s: &str| if s.is_empty() { "<unknown>".to_owned() } else { s.to_owned() };
    let list: Vec<String> = specs
        .iter()
        .enumerate()
        .map(|(i, m)| {
            let member = match m.str_at("type") {
                "External" => "external",
                "Pods" => "pods",
                "Object" => "object",
                "Resource" => "resource",
                "ContainerResource" => "containerResource",
                _ => return "<unknown type>".to_owned(),
            };
            let current = |f: &str| {
                statuses.get(i).map_or("", |s| s.str_at(&format!("{member}.current.{f}"))).to_owned()
            };
            let target = |f: &str| m.str_at(&format!("{member}.target.{f}")).to_owned();
            let average = target("averageValue");
            match member {
                "resource" | "containerResource" => {
                    let resource = m.str_at(&format!("{member}.name"));
                    if !average.is_empty() {
                        return format!("{resource}: {}/{average}", unknown(&current("averageValue")));
                    }
                    let percent = |s: Option<&Json>, path: String, none: &str| {
                        s.and_then(|s| s.int_at(&path)).map_or(none.to_owned(), |n| format!("{n}%"))
                    };
                    let now =
                        percent(statuses.get(i), format!("{member}.current.averageUtilization"), "<unknown>");
                    let desired = percent(Some(m), format!("{member}.target.averageUtilization"), "<auto>");
                    format!("{resource}: {now}/{desired}")
                }
                "pods" => format!("{}/{average}", unknown(&current("averageValue"))),
                _ if !average.is_empty() => format!("{}/{average} (avg)", unknown(&current("averageValue"))),
                _ => format!("{}/{}", unknown(&current("value")), target("value")),
            }
        })
        .collect();
    if list.len() > MAX_LISTED {
        return format!("{} + {} more...", list[..MAX_LISTED].join(", "), list.len() - MAX_LISTED);
    }
    list.join(", ")
}
