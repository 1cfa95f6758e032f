//! `kubectl rollout status`: watches a workload and reports progress until the rollout completes.

use super::{nothing_found, workloads};
use crate::errors::{KubectlError, done};
use crate::resource::builder::Info;
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use gocompat::strconv::quote;
use sim::Duration;
use wire::http::Request;

pub(crate) async fn status(call: &Call) -> RunResult {
    if let Some(r) = call.flags.int("revision").filter(|r| *r < 0) {
        return Err(ExitError::error(format!("revision must be a positive integer: {r}")));
    }
    let found = workloads(call).await?;
    if found.is_empty() {
        return nothing_found(call).await;
    }
    let timeout = call.flags.duration("timeout").and_then(|t| u64::try_from(t).ok());
    let mut errors = Vec::new();
    for info in found {
        let ended = match info {
            Err(p) => Err(p),
            Ok(i) => {
                let watching = follow(call, &i);
                match timeout.filter(|t| *t > 0) {
                    None => watching.await,
                    Some(t) => match call.cmd.sim().timeout(Duration::from_nanos(t), watching).await {
                        Ok(r) => r,
                        Err(_) => Err(KubectlError::text("timed out waiting for the condition")),
                    },
                }
            }
        };
        match ended {
            Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
            r => errors.extend(r.err()),
        }
    }
    done(errors)
}

async fn follow(call: &Call, info: &Info) -> Result<(), KubectlError> {
    let view = match (info.resource.group.as_str(), info.resource.kind.as_str()) {
        ("apps", "Deployment") => deployment,
        ("apps", "DaemonSet") => daemon_set,
        ("apps", "StatefulSet") => stateful_set,
        (group, kind) => {
            let dot = if group.is_empty() { "" } else { "." };
            return Err(KubectlError::text(format!(
                "no status viewer has been implemented for {kind}{dot}{group}"
            )));
        }
    };
    let revision = call.flags.int("revision").unwrap_or(0);
    let mut of = info.clone();
    of.list = true;
    let only = format!("metadata.name={}", info.name);
    loop {
        let q = [("allowWatchBookmarks", "true"), ("fieldSelector", &only), ("watch", "true")];
        let req = Request::new("GET", of.target(&q)).with_header("Accept", "application/json");
        call.http.concern(info);
        let mut events = call.events(req).await?;
        while let Some(event) = events.next(call).await? {
            let object = event.get("object").cloned().unwrap_or_default();
            match event.str_at("type") {
                "ADDED" | "MODIFIED" => {
                    let (text, ready) = view(&object, revision).map_err(KubectlError::Text)?;
                    call.cmd.out(text).await?;
                    if ready {
                        call.note_result(&info.resource, &object, trace::ObjectResult::ConditionMet);
                    }
                    if ready || !call.flags.bool_or("watch", true) {
                        return Ok(());
                    }
                }
                "DELETED" => return Err(KubectlError::text("object has been deleted")),
                "BOOKMARK" => {}
                _ => break,
            }
        }
        // The watch ended; upstream's informer restarts after a delay.
        call.cmd.sim().sleep(Duration::from_millis(800)).await;
    }
}

type Progress = Result<(String, bool), String>;

fn int(o: &Json, path: &str) -> i64 {
    o.int_at(path).unwrap_or(0)
}

fn waiting(text: String) -> Progress {
    Ok((text, false))
}

fn deployment(o: &Json, revision: i64) -> Progress {
    let name = quote(o.str_at("metadata.name"));
    if revision > 0 {
        let annotations = o.at("metadata.annotations");
        let text =
            annotations.and_then(|a| a.get("deployment.kubernetes.io/revision")).and_then(Json::as_str);
        let running: i64 = text.and_then(|t| t.parse().ok()).unwrap_or(0);
        if running != revision {
            return Err(format!(
                "desired revision ({revision}) is different from the running revision ({running})"
            ));
        }
    }
    if int(o, "metadata.generation") > int(o, "status.observedGeneration") {
        return waiting("Waiting for deployment spec update to be observed...\n".into());
    }
    let late =
        |c: &&Json| c.str_at("type") == "Progressing" && c.str_at("reason") == "ProgressDeadlineExceeded";
    if o.items_at("status.conditions").iter().any(|c| late(&c)) {
        return Err(format!("deployment {name} exceeded its progress deadline"));
    }
    let (want, all) = (int(o, "spec.replicas"), int(o, "status.replicas"));
    let (updated, available) = (int(o, "status.updatedReplicas"), int(o, "status.availableReplicas"));
    let head = format!("Waiting for deployment {name} rollout to finish:");
    if updated < want {
        return waiting(format!("{head} {updated} out of {want} new replicas have been updated...\n"));
    }
    if all > updated {
        return waiting(format!("{head} {} old replicas are pending termination...\n", all - updated));
    }
    if available < updated {
        return waiting(format!("{head} {available} of {updated} updated replicas are available...\n"));
    }
    Ok((format!("deployment {name} successfully rolled out\n"), true))
}

const ONLY_ROLLING: &str = "rollout status is only available for RollingUpdate strategy type";

fn daemon_set(o: &Json, _: i64) -> Progress {
    let name = quote(o.str_at("metadata.name"));
    if o.str_at("spec.updateStrategy.type") != "RollingUpdate" {
        return Err(ONLY_ROLLING.into());
    }
    if int(o, "metadata.generation") > int(o, "status.observedGeneration") {
        return waiting("Waiting for daemon set spec update to be observed...\n".into());
    }
    let want = int(o, "status.desiredNumberScheduled");
    let (updated, available) = (int(o, "status.updatedNumberScheduled"), int(o, "status.numberAvailable"));
    let head = format!("Waiting for daemon set {name} rollout to finish:");
    if updated < want {
        return waiting(format!("{head} {updated} out of {want} new pods have been updated...\n"));
    }
    if available < want {
        return waiting(format!("{head} {available} of {want} updated pods are available...\n"));
    }
    Ok((format!("daemon set {name} successfully rolled out\n"), true))
}

fn stateful_set(o: &Json, _: i64) -> Progress {
    if o.str_at("spec.updateStrategy.type") != "RollingUpdate" {
        return Err(ONLY_ROLLING.into());
    }
    let seen = int(o, "status.observedGeneration");
    if seen == 0 || int(o, "metadata.generation") > seen {
        return waiting("Waiting for statefulset spec update to be observed...\n".into());
    }
    let (want, ready) = (int(o, "spec.replicas"), int(o, "status.readyReplicas"));
    if ready < want {
        return waiting(format!("Waiting for {} pods to be ready...\n", want - ready));
    }
    let updated = int(o, "status.updatedReplicas");
    if let Some(rolling) = o.at("spec.updateStrategy.rollingUpdate").filter(|r| !r.is_null()) {
        let rest = want - rolling.int_at("partition").unwrap_or(0);
        if rolling.int_at("partition").is_some() && updated < rest {
            return waiting(format!(
                "Waiting for partitioned roll out to finish: {updated} out of {rest} new pods have been updated...\n"
            ));
        }
        return Ok((
            format!("partitioned roll out complete: {updated} new pods have been updated...\n"),
            true,
        ));
    }
    let (new, current) = (o.str_at("status.updateRevision"), o.str_at("status.currentRevision"));
    if new != current {
        return waiting(format!(
            "waiting for statefulset rolling update to complete {updated} pods at revision {new}...\n"
        ));
    }
    let n = int(o, "status.currentReplicas");
    Ok((format!("statefulset rolling update complete {n} pods at revision {current}...\n"), true))
}
