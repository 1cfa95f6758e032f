//! `kubectl rollout history` and `undo`: old Pod templates, kept in ReplicaSets and ControllerRevisions.

use super::workloads;
use crate::errors::{KubectlError, done};
use crate::options::{DryRun, LAST_APPLIED, last_applied, shown};
use crate::printers::ObjectPrinter;
use crate::resource::builder::Info;
use crate::{Call, ExitError, RunResult};
use apimachinery::catalog::{self, Gvr};
use apimachinery::json::{Json, Map};
use collect::CollectTree;
use std::collections::BTreeMap;
use trace::ObjectResult;

const REVISION: &str = "deployment.kubernetes.io/revision";
const CAUSE: &str = "kubernetes.io/change-cause";
const HASH: &str = "pod-template-hash";
/// Deployment annotations that a rollback leaves unchanged.
const PRESERVED_ANNOTATIONS: [&str; 6] = [
    LAST_APPLIED,
    REVISION,
    "deployment.kubernetes.io/revision-history",
    "deployment.kubernetes.io/desired-replicas",
    "deployment.kubernetes.io/max-replicas",
    "deprecated.deployment.rollback.to",
];

/// A workload's revisions and the objects that store them.
struct History {
    /// Whether revisions are stored in ReplicaSets rather than ControllerRevisions.
    sets: bool,
    revisions: BTreeMap<i64, Json>,
}

fn annotation<'a>(o: &'a Json, name: &str) -> &'a str {
    o.at("metadata.annotations").and_then(|a| a.get(name)).and_then(Json::as_str).unwrap_or("")
}

impl History {
    /// Lists the workload's revisions. `what` names the operation in errors.
    async fn of(call: &Call, info: &Info, what: &str) -> Result<History, KubectlError> {
        let (group, kind) = (info.resource.group.as_str(), info.resource.kind.as_str());
        let resource = match (group, kind) {
            ("apps", "Deployment") => "replicasets",
            ("apps", "DaemonSet" | "StatefulSet") => "controllerrevisions",
            _ => {
                let dot = if group.is_empty() { "" } else { "." };
                let pods = ["CronJob", "Job", "Pod", "ReplicaSet", "ReplicationController"].contains(&kind);
                return Err(KubectlError::text(if pods {
                    format!("no {what} has been implemented for \"{kind}{dot}{group}\"")
                } else {
                    let what = if what == "rollbacker" { what } else { "history" };
                    format!(
                        "error retrieving {what} for \"{kind}{dot}{group}\", no visitor method exists for {{{group} {kind}}}"
                    )
                }));
            }
        };
        let Some(r) = catalog::by_gvr(&Gvr::new("apps", "v1", resource)) else {
            return Err(call.not_modelled(resource));
        };
        let selector = apimachinery::selector::labels::Selector::from_json(info.object.at("spec.selector"))
            .map_err(KubectlError::Text)?;
        let mut list = info.clone();
        (list.list, list.resource, list.name) = (true, r.clone(), String::new());
        list.query = vec![("labelSelector", selector.to_string())];
        let uid = info.object.str_at("metadata.uid");
        let mut revisions = BTreeMap::new();
        for page in call.get_pages(&list, "application/json", 0, &[]).await? {
            for o in page.items_at("items") {
                let owner = |w: &Json| w.str_at("uid") == uid && w.bool_at("controller") == Some(true);
                if !o.items_at("metadata.ownerReferences").iter().any(owner) {
                    continue;
                }
                let n = if resource == "replicasets" {
                    annotation(o, REVISION).parse().unwrap_or(0)
                } else {
                    o.int_at("revision").unwrap_or(0)
                };
                let mut o = o.clone();
                o.set_at("apiVersion", "apps/v1");
                o.set_at("kind", r.kind.as_str());
                revisions.insert(n, o);
            }
        }
        Ok(History { sets: resource == "replicasets", revisions })
    }

    /// Returns the revision's ReplicaSet, or the workload with the ControllerRevision applied.
    fn object(&self, info: &Info, kept: &Json) -> Result<Json, KubectlError> {
        if self.sets {
            return Ok(kept.clone());
        }
        let data = kept.get("data").cloned().unwrap_or_default();
        apimachinery::patch::strategic_merge(&info.resource.gvk(), &info.object, &data).map_err(|_| {
            KubectlError::text(format!("unable to parse history {}", kept.str_at("metadata.name")))
        })
    }
}

/// `kubectl rollout history`
pub(crate) async fn history(call: &Call) -> RunResult {
    let revision = call.flags.int("revision").unwrap_or(0);
    if revision < 0 {
        return Err(ExitError::error(format!("revision must be a positive integer: {revision}")));
    }
    let found = workloads(call).await?;
    let mut form = ObjectPrinter::of_objects(call)?;
    if let Some(f) = &mut form {
        f.typed = true;
    }
    let mut errors = Vec::new();
    for info in found {
        let shown = match info {
            Err(p) => Err(p),
            Ok(i) => show(call, &i, form.as_ref(), revision).await,
        };
        match shown {
            Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
            r => errors.extend(r.err()),
        }
    }
    done(errors)
}

async fn show(
    call: &Call,
    info: &Info,
    form: Option<&ObjectPrinter>,
    revision: i64,
) -> Result<(), KubectlError> {
    let past = History::of(call, info, "history viewer").await?;
    let one = past.revisions.get(&revision);
    if revision > 0 && one.is_none() && (form.is_some() || !past.revisions.is_empty()) {
        return Err(KubectlError::text("unable to find the specified revision"));
    }
    if let Some(form) = form {
        for (_, kept) in past.revisions.iter().filter(|r| revision == 0 || *r.0 == revision) {
            let o = past.object(info, kept)?;
            call.show(form.try_text(&o, &shown(info, &o))).await?;
        }
        return Ok(());
    }
    let text = match one {
        _ if past.revisions.is_empty() => "No rollout history found.".to_owned(),
        Some(kept) if revision > 0 => template_text(&past.object(info, kept)?),
        _ => {
            let width = past.revisions.keys().map(|n| n.to_string().len()).max().unwrap_or(0).max(8) + 2;
            let mut out = format!("{:width$}CHANGE-CAUSE\n", "REVISION");
            for (n, kept) in &past.revisions {
                let cause = annotation(kept, CAUSE);
                out += &format!("{n:<width$}{}\n", if cause.is_empty() { "<none>" } else { cause });
            }
            out
        }
    };
    let with = if revision > 0 { format!("with revision #{revision}") } else { String::new() };
    call.print(None, &info.object, &shown(info, &info.object), &format!("{with}\n{text}"), DryRun::None).await
}

/// Describes a revision's Pod template, adding a ReplicaSet's change cause as an annotation.
fn template_text(o: &Json) -> String {
    let mut t = o.at("spec.template").cloned().unwrap_or_default();
    let cause = annotation(o, CAUSE);
    if !cause.is_empty() && o.str_at("kind") == "ReplicaSet" {
        let mut all = t.at("metadata.annotations").and_then(Json::as_obj).cloned().unwrap_or_default();
        all.insert(CAUSE.to_owned(), cause.into());
        t.set_at("metadata.annotations", all);
    }
    crate::cmd::describe::template_text(Some(&t))
}

/// `kubectl rollout undo`
pub(crate) async fn undo(call: &Call) -> RunResult {
    let dry = call.dry_run_mode().await?;
    let found = workloads(call).await?;
    let form = ObjectPrinter::of_objects(call)?;
    let mut errors = Vec::new();
    for info in found {
        let back = match info {
            Err(p) => Err(p),
            Ok(i) => roll_back(call, &i, form.as_ref(), dry).await,
        };
        match back {
            Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
            r => errors.extend(r.err()),
        }
    }
    done(errors)
}

async fn roll_back(
    call: &Call,
    info: &Info,
    form: Option<&ObjectPrinter>,
    dry: DryRun,
) -> Result<(), KubectlError> {
    if last_applied(&info.object).is_some() {
        let text = format!(
            "Warning: resource {}/{} was previously managed with 'kubectl apply'. Rolling back will not update the \
             {LAST_APPLIED} annotation, which may cause unexpected behavior on future 'kubectl apply' operations. Consider \
             using 'kubectl apply' with your previous configuration file instead.",
            info.resource.resource, info.name
        );
        call.note(text).await?;
    }
    let past = History::of(call, info, "rollbacker").await?;
    let to = call.flags.int("to-revision").unwrap_or(0);
    let kept = match to {
        0 if past.revisions.len() < 2 => {
            return Err(KubectlError::text(if past.sets {
                format!("no rollout history found for deployment \"{}\"", info.name)
            } else {
                "no last revision to roll back to".to_owned()
            }));
        }
        0 => past.revisions.values().rev().nth(1),
        n => past.revisions.get(&n),
    };
    let Some(kept) = kept else {
        return Err(KubectlError::text(format!("unable to find specified revision {to} in history")));
    };
    if dry == DryRun::Client {
        let will = if past.sets { "" } else { "will roll back to " };
        let text = template_text(&past.object(info, kept)?);
        return call
            .report(
                form,
                &info.resource,
                &info.object,
                (ObjectResult::Updated, &format!("{will}{text}")),
                dry,
            )
            .await;
    }
    if past.sets && info.object.bool_at("spec.paused") == Some(true) {
        return Err(KubectlError::text(
            "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again",
        ));
    }
    let old = past.object(info, kept)?;
    let template = without_hash(&old);
    if template == without_hash(&info.object) {
        let what = format!("skipped rollback (current template already matches revision {to})");
        return call.report(form, &info.resource, &info.object, (ObjectResult::Unchanged, &what), dry).await;
    }
    let (content, patch) = if past.sets {
        let own = info.object.at("metadata.annotations").and_then(Json::as_obj).cloned().unwrap_or_default();
        let then = kept.at("metadata.annotations").and_then(Json::as_obj).cloned().unwrap_or_default();
        let mut all: Map =
            own.into_iter().filter(|(k, _)| PRESERVED_ANNOTATIONS.contains(&k.as_str())).collect_tree();
        all.extend(then.into_iter().filter(|(k, _)| !PRESERVED_ANNOTATIONS.contains(&k.as_str())));
        let replace = |path: &str, value: Json| {
            Json::from_iter([("op", Json::from("replace")), ("path", path.into()), ("value", value)])
        };
        let patch = vec![replace("/spec/template", template), replace("/metadata/annotations", all.into())];
        ("application/json-patch+json", Json::from(patch))
    } else {
        ("application/strategic-merge-patch+json", kept.get("data").cloned().unwrap_or_default())
    };
    let server = if dry == DryRun::Server { "All" } else { "" };
    let target = info.target(&[("dryRun", server)]);
    let sent = call.http.put("PATCH", &target, content, &patch, "", info).await;
    sent.map_err(|p| match p {
        KubectlError::Closed(_) => p,
        p => KubectlError::text(format!("failed restoring revision {to}: {}", p.message())),
    })?;
    call.report(form, &info.resource, &info.object, (ObjectResult::Updated, "rolled back"), dry).await
}

/// Returns the Pod template without the `pod-template-hash` label.
fn without_hash(o: &Json) -> Json {
    let mut t = o.at("spec.template").cloned().unwrap_or_default();
    if let Some(l) = t.at_mut("metadata.labels").and_then(Json::as_obj_mut) {
        l.remove(HASH);
    }
    t
}
