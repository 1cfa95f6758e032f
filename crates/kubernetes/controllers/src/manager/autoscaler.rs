//! The HorizontalPodAutoscaler controller (`pkg/controller/podautoscaler`). As in a cluster without a metrics
//! server, it only enforces the replica limits.
//!
//! Not modelled here: scaling on metrics.

use super::pods::condition;
use super::{Context, spawn};
use apimachinery::json::Json;
use kube_client::{
    Change, Client, CoreRecorder, RequestError, Resource, WorkQueue, key_of, now_text, object, reference,
    resources,
};
use sim::Duration;
use std::rc::Rc;

/// `--horizontal-pod-autoscaler-sync-period`
const PERIOD: Duration = Duration::from_secs(15);

pub(super) fn start(context: &Rc<Context>) {
    let all = context.informer(resources::autoscalers());
    let queue = WorkQueue::new(&context.process);
    let q = queue.clone();
    all.add_handler(move |change| {
        if !matches!(change, Change::Deleted(_)) {
            q.add_after(&key_of(change.object()), PERIOD);
        }
    });
    spawn(context, "horizontal-pod-autoscaler", vec![all.clone()], |_, api| async move {
        let events = CoreRecorder::new(&api, "horizontal-pod-autoscaler", "");
        queue
            .work(|key| {
                let (all, api, events, queue) = (all.clone(), api.clone(), events.clone(), queue.clone());
                async move {
                    let Some(scaler) = all.get(&key) else { return Ok(()) };
                    let mut reconciler = Reconciler { api: &api, events: &events, scaler: (*scaler).clone() };
                    let _ = reconciler.run().await; // the status and events say what went wrong
                    queue.add_after(&key, PERIOD);
                    if reconciler.scaler != *scaler {
                        api.update(&resources::autoscalers(), &reconciler.scaler, "status").await?;
                    }
                    Ok(())
                }
            })
            .await;
    });
}

struct Reconciler<'a> {
    api: &'a Client,
    events: &'a CoreRecorder,
    /// A working copy with the new status.
    scaler: Json,
}

impl Reconciler<'_> {
    fn event(&self, normal: bool, reason: &str, message: &str) {
        let about = reference(&self.scaler, "autoscaling/v2", "HorizontalPodAutoscaler");
        self.events.event(about, normal, reason, message);
    }

    fn set(&mut self, kind: &str, is: bool, reason: &str, message: &str) {
        let status = if is { "True" } else { "False" };
        let old = condition(&self.scaler, kind).filter(|c| c.str_at("status") == status);
        let since = old.map(|c| c.str_at("lastTransitionTime").to_owned());
        let new = object([
            ("type", kind.into()),
            ("status", status.into()),
            ("lastTransitionTime", since.unwrap_or_else(|| now_text(self.api.sim())).into()),
            ("reason", reason.into()),
            ("message", message.into()),
        ]);
        let mut all = self.scaler.items_at("status.conditions").to_vec();
        match all.iter_mut().find(|c| c.str_at("type") == kind) {
            Some(c) => *c = new,
            None => all.push(new),
        }
        self.scaler.set_at("status.conditions", all);
    }

    /// The resource that the target's kind belongs to.
    async fn target(&self) -> Result<Resource, RequestError> {
        let at = |path: &str| self.scaler.str_at(&format!("spec.scaleTargetRef.{path}")).to_owned();
        let (version, kind) = (at("apiVersion"), at("kind"));
        let group = version.split_once('/').map_or("", |v| v.0);
        let known = [resources::deployments(), resources::stateful_sets(), resources::replica_sets()];
        if let Some(r) = known.into_iter().find(|r| r.group == group && r.kind == kind) {
            return Ok(r);
        }
        let found = self.api.discover().await?.into_iter().map(|d| d.resource);
        let mut found = found.filter(|r| r.group == group && r.kind == kind);
        let missing =
            || RequestError::client_side(format!("no matches for kind {kind:?} in group {group:?}"));
        found.next().ok_or_else(missing)
    }

    async fn run(&mut self) -> Result<(), RequestError> {
        let namespace = self.scaler.str_at("metadata.namespace").to_owned();
        let name = self.scaler.str_at("spec.scaleTargetRef.name").to_owned();
        let scale = async {
            let target = self.target().await?;
            let path = target.path(&namespace, &name, "scale");
            self.api.send("GET", &path, None).await.map(|scale| (path, scale))
        };
        let (path, mut scale) = match scale.await {
            Ok(found) => found,
            Err(f) => {
                self.event(false, "FailedGetScale", &f.message);
                let text = format!("the HPA controller was unable to get the target's current scale: {f}");
                self.set("AbleToScale", false, "FailedGetScale", &text);
                return Err(f);
            }
        };
        let text = "the HPA controller was able to get the target's current scale";
        self.set("AbleToScale", true, "SucceededGetScale", text);
        let current = scale.int_at("spec.replicas").unwrap_or(0);
        let least = self.scaler.int_at("spec.minReplicas").unwrap_or(1);
        let most = self.scaler.int_at("spec.maxReplicas").unwrap_or(1);
        self.scaler.set_at("status.currentReplicas", current);
        self.scaler.set_at("status.currentMetrics", Json::Null);
        let (wanted, why) = if current == 0 {
            let text = "scaling is disabled since the replica count of the target is zero";
            self.set("ScalingActive", false, "ScalingDisabled", text);
            self.scaler.set_at("status.desiredReplicas", 0);
            return Ok(());
        } else if current > most {
            (most, "Current number of replicas above Spec.MaxReplicas")
        } else if current < least {
            (least, "Current number of replicas below Spec.MinReplicas")
        } else {
            self.no_metrics();
            return Ok(());
        };
        scale.set_at("spec.replicas", wanted);
        if let Err(f) = self.api.send("PUT", &path, Some(("application/json", &scale))).await {
            self.event(false, "FailedRescale", &format!("New size: {wanted}; reason: {why}; error: {f}"));
            let text = format!("the HPA controller was unable to update the target scale: {f}");
            self.set("AbleToScale", false, "FailedUpdateScale", &text);
            return Err(f);
        }
        let text = format!("the HPA controller was able to update the target scale to {wanted}");
        self.set("AbleToScale", true, "SucceededRescale", &text);
        self.event(true, "SuccessfulRescale", &format!("New size: {wanted}; reason: {why}"));
        self.scaler.set_at("status.desiredReplicas", wanted);
        self.scaler.set_at("status.lastScaleTime", now_text(self.api.sim()));
        Ok(())
    }

    fn no_metrics(&mut self) {
        let metrics = self.scaler.items_at("spec.metrics").to_vec();
        let reasons: Vec<(String, String, String)> = metrics
            .iter()
            .map(|m| match m.str_at("type") {
                "Resource" => {
                    let name = m.str_at("resource.name");
                    let what = if m.str_at("resource.target.type") == "Utilization" { "utilization" } else { "usage" };
                    let text = format!(
                        "failed to get {name} {what}: unable to get metrics for resource {name}: unable to fetch metrics \
                         from resource metrics API: the server could not find the requested resource (get \
                         pods.metrics.k8s.io)"
                    );
                    let first = format!("failed to get {name} resource metric value: {text}");
                    ("FailedGetResourceMetric".to_owned(), text, first)
                }
                kind => {
                    let text = format!("not modelled here: metrics of type {kind}");
                    (format!("FailedGet{kind}Metric"), text.clone(), text)
                }
            })
            .collect();
        for (reason, text, _) in &reasons {
            self.event(false, reason, text);
        }
        let Some((reason, text, first)) = reasons.first() else { return };
        self.set(
            "ScalingActive",
            false,
            reason,
            &format!("the HPA was unable to compute the replica count: {text}"),
        );
        let n = reasons.len();
        let text = format!("invalid metrics ({n} invalid out of {n}), first error is: {first}");
        self.event(false, "FailedComputeMetricsReplicas", &text);
        let none = object([("type", "".into())]);
        self.scaler.set_at("status.currentMetrics", vec![none; n]);
        let wanted = self.scaler.int_at("status.desiredReplicas").unwrap_or(0);
        self.scaler.set_at("status.desiredReplicas", wanted);
    }
}
