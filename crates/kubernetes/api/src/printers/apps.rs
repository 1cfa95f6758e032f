//! apps, batch, autoscaling, policy.

use super::core::{name, wide_containers};
use super::{
    Cells, Short, age, int, joined_containers, labels_text, none_if_empty, selector_text, since, text,
};
use apimachinery::json::Json;

/// Columns of what has desired, current and ready replicas.
pub(super) const REPLICAS: &[Short] = &[
    ("Name", "string", false),
    ("Desired", "integer", false),
    ("Current", "integer", false),
    ("Ready", "integer", false),
    ("Age", "string", false),
    ("Containers", "string", true),
    ("Images", "string", true),
    ("Selector", "string", true),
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

pub(super) fn lookup(group: &str, kind: &str) -> Option<(&'static [Short], Cells)> {
    Some(match (group, kind) {
        ("apps", "ReplicaSet") => (REPLICAS, |o, now| {
            let mut out = replicas(o, now);
            out.extend(wide_containers(o, CONTAINERS, "spec.selector"));
            out
        }),
        ("apps", "Deployment") => (
            &[
                ("Name", "string", false),
                ("Ready", "string", false),
                ("Up-to-date", "string", false),
                ("Available", "string", false),
                ("Age", "string", false),
                ("Containers", "string", true),
                ("Images", "string", true),
                ("Selector", "string", true),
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
        ("apps", "StatefulSet") => (
            &[
                ("Name", "string", false),
                ("Ready", "string", false),
                ("Age", "string", false),
                ("Containers", "string", true),
                ("Images", "string", true),
            ],
            |o, now| {
                let (names, images) = joined_containers(o.items_at(CONTAINERS));
                let ready = format!("{}/{}", int(o, "status.readyReplicas"), int(o, "spec.replicas"));
                vec![name(o), text(&ready), age(o, now), text(&names), text(&images)]
            },
        ),
        ("apps", "DaemonSet") => (
            &[
                ("Name", "string", false),
                ("Desired", "integer", false),
                ("Current", "integer", false),
                ("Ready", "integer", false),
                ("Up-to-date", "integer", false),
                ("Available", "integer", false),
                ("Node Selector", "string", false),
                ("Age", "string", false),
                ("Containers", "string", true),
                ("Images", "string", true),
                ("Selector", "string", true),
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
        ("apps", "ControllerRevision") => (
            &[
                ("Name", "string", false),
                ("Controller", "string", false),
                ("Revision", "string", false),
                ("Age", "string", false),
            ],
            |o, now| {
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
            },
        ),
        ("batch", "Job") => (
            &[
                ("Name", "string", false),
                ("Status", "string", false),
                ("Completions", "string", false),
                ("Duration", "string", false),
                ("Age", "string", false),
                ("Containers", "string", true),
                ("Images", "string", true),
                ("Selector", "string", true),
            ],
            job,
        ),
        ("batch", "CronJob") => (
            &[
                ("Name", "string", false),
                ("Schedule", "string", false),
                ("Timezone", "string", false),
                ("Suspend", "boolean", false),
                ("Active", "integer", false),
                ("Last Schedule", "string", false),
                ("Age", "string", false),
                ("Containers", "string", true),
                ("Images", "string", true),
                ("Selector", "string", true),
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
            &[
                ("Name", "string", false),
                ("Reference", "string", false),
                ("Targets", "string", false),
                ("MinPods", "string", false),
                ("MaxPods", "string", false),
                ("Replicas", "string", false),
                ("Age", "string", false),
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
        ("autoscaling", "Scale") => (
            &[
                ("Name", "string", false),
                ("Desired", "integer", false),
                ("Available", "integer", false),
                ("Age", "string", false),
            ],
            |o, now| {
                vec![
                    name(o),
                    Json::Int(int(o, "spec.replicas")),
                    Json::Int(int(o, "status.replicas")),
                    age(o, now),
                ]
            },
        ),
        ("policy", "PodDisruptionBudget") => (
            &[
                ("Name", "string", false),
                ("Min Available", "string", false),
                ("Max Unavailable", "string", false),
                ("Allowed Disruptions", "integer", false),
                ("Age", "string", false),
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

/// Current and target of each metric, at most two.
fn hpa_metrics(o: &Json) -> String {
    const MOST: usize = 2;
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
                    let aim = percent(Some(m), format!("{member}.target.averageUtilization"), "<auto>");
                    format!("{resource}: {now}/{aim}")
                }
                "pods" => format!("{}/{average}", unknown(&current("averageValue"))),
                _ if !average.is_empty() => format!("{}/{average} (avg)", unknown(&current("averageValue"))),
                _ => format!("{}/{}", unknown(&current("value")), target("value")),
            }
        })
        .collect();
    if list.len() > MOST {
        return format!("{} + {} more...", list[..MOST].join(", "), list.len() - MOST);
    }
    list.join(", ")
}
