//! The HorizontalPodAutoscaler controller (`pkg/controller/podautoscaler`). As in a cluster without a metrics
//! server, it only enforces the replica limits.
//!
//! Not modelled here: scaling on metrics.

use super::{Context, spawn};
use apimachinery::types::OrZero;
use apimachinery::types::appsv1::{Deployment, ReplicaSet, StatefulSet};
use apimachinery::types::autoscalingv1::Scale;
use apimachinery::types::autoscalingv2::{
    HorizontalPodAutoscaler, HorizontalPodAutoscalerCondition, MetricStatus,
};
use kube_client::{
    Body, Change, Client, CoreRecorder, RequestError, Resource, WorkQueue, key_of, now, reference,
};
use sim::Duration;
use std::rc::Rc;

/// `--horizontal-pod-autoscaler-sync-period`
const PERIOD: Duration = Duration::from_secs(15);

pub(super) fn start(context: &Rc<Context>) {
    let all = context.informer::<HorizontalPodAutoscaler>();
    let queue = WorkQueue::new(&context.process);
    let q = queue.clone();
    all.add_handler(move |change| match change {
        Change::Updated(old, new) if old.metadata().generation() == new.metadata().generation() => {
            q.add_after(&key_of(new), PERIOD);
        }
        Change::Added(new) | Change::Updated(_, new) => q.add(&key_of(new)),
        Change::Deleted(_) => {}
    });
    spawn(context, "horizontal-pod-autoscaler", vec![all.untyped()], |_, api| async move {
        let events = CoreRecorder::new(&api, "horizontal-pod-autoscaler", "");
        let sync = async |key: String| {
            let Some(scaler) = all.get(&key) else { return Ok(()) };
            let mut reconciler = Reconciler { api: &api, events: &events, scaler: scaler.clone() };
            let _ = reconciler.run().await; // the status and events say what went wrong
            queue.add_after(&key, PERIOD);
            if reconciler.scaler != scaler {
                api.update_status(&reconciler.scaler).await?;
            }
            Ok(())
        };
        queue.work(sync).await;
    });
}

struct Reconciler<'a> {
    api: &'a Client,
    events: &'a CoreRecorder,
    /// A working copy with the new status.
    scaler: HorizontalPodAutoscaler,
}

impl Reconciler<'_> {
    fn event(&self, normal: bool, reason: &str, message: &str) {
        self.events.event(reference(&self.scaler), normal, reason, message);
    }

    fn set_condition(&mut self, kind: &str, is: bool, reason: &str, message: &str) {
        let status = if is { "True" } else { "False" };
        let new = HorizontalPodAutoscalerCondition::new()
            .with_type(kind)
            .with_status(status)
            .with_last_transition_time(now(self.api.sim()))
            .with_reason(reason)
            .with_message(message);
        let old = self.scaler.status_mut().conditions_mut().iter_mut().find(|c| c.r#type() == kind);
        match old {
            None => self.scaler.status_mut().conditions_mut().push(new),
            Some(old) if old.status() != status => *old = new,
            Some(old) => *old = new.with_last_transition_time(old.last_transition_time()),
        }
    }

    /// The resource that the target's kind belongs to.
    async fn target(&self) -> Result<Resource, RequestError> {
        let target = self.scaler.spec().scale_target_ref();
        let (group, kind) = (target.api_version().split_once('/').map_or("", |v| v.0), target.kind());
        let known =
            [Resource::of::<Deployment>(), Resource::of::<StatefulSet>(), Resource::of::<ReplicaSet>()];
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
        let scale = async {
            let target = self.target().await?;
            let path =
                target.path(self.scaler.namespace(), self.scaler.spec().scale_target_ref().name(), "scale");
            self.api.send::<Scale>("GET", &path, None).await.map(|scale| (path, scale))
        };
        let (path, mut scale) = match scale.await {
            Ok(found) => found,
            Err(f) => {
                self.event(false, "FailedGetScale", &f.message);
                let text = format!("the HPA controller was unable to get the target's current scale: {f}");
                self.set_condition("AbleToScale", false, "FailedGetScale", &text);
                return Err(f);
            }
        };
        let text = "the HPA controller was able to get the target's current scale";
        self.set_condition("AbleToScale", true, "SucceededGetScale", text);
        let current = scale.spec().replicas();
        let least = self.scaler.spec().min_replicas().unwrap_or(1);
        let most = self.scaler.spec().max_replicas();
        let generation = self.scaler.metadata().generation();
        self.scaler.status_mut().set_observed_generation(generation);
        self.scaler.status_mut().set_current_replicas(current);
        self.scaler.status_mut().current_metrics_mut().clear();
        let (wanted, why) = if current == 0 {
            let text = "scaling is disabled since the replica count of the target is zero";
            self.set_condition("ScalingActive", false, "ScalingDisabled", text);
            self.scaler.status_mut().set_desired_replicas(0);
            return Ok(());
        } else if current > most {
            (most, "Current number of replicas above Spec.MaxReplicas")
        } else if current < least {
            (least, "Current number of replicas below Spec.MinReplicas")
        } else {
            self.no_metrics();
            return Ok(());
        };
        scale.spec_mut().set_replicas(wanted);
        if let Err(f) = self.api.send::<Scale>("PUT", &path, Some(Body::json(&scale))).await {
            self.event(false, "FailedRescale", &format!("New size: {wanted}; reason: {why}; error: {f}"));
            let text = format!("the HPA controller was unable to update the target scale: {f}");
            self.set_condition("AbleToScale", false, "FailedUpdateScale", &text);
            return Err(f);
        }
        let text = format!("the HPA controller was able to update the target scale to {wanted}");
        self.set_condition("AbleToScale", true, "SucceededRescale", &text);
        self.event(true, "SuccessfulRescale", &format!("New size: {wanted}; reason: {why}"));
        let text = "the HPA controller did not scale the workload to zero";
        self.set_condition("ScaledToZero", false, "NotScaledToZero", text);
        self.scaler.status_mut().set_desired_replicas(wanted);
        self.scaler.status_mut().set_last_scale_time(now(self.api.sim()));
        Ok(())
    }

    fn no_metrics(&mut self) {
        let metrics = self.scaler.spec().metrics();
        let reasons: Vec<(String, String, String)> = metrics
            .iter()
            .map(|m| match m.r#type() {
                "Resource" => {
                    let (name, target) = (m.resource().or_zero().name(), m.resource().or_zero().target());
                    let what = if target.r#type() == "Utilization" { "utilization" } else { "usage" };
                    let text = format!(
                        "failed to get {name} {what}: unable to get metrics for resource {name}: unable to \
                         fetch metrics from resource metrics API: the server could not find the requested resource \
                         (get pods.metrics.k8s.io)"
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
        self.set_condition(
            "ScalingActive",
            false,
            reason,
            &format!("the HPA was unable to compute the replica count: {text}"),
        );
        let n = reasons.len();
        let text = format!("invalid metrics ({n} invalid out of {n}), first error is: {first}");
        self.event(false, "FailedComputeMetricsReplicas", &text);
        self.scaler.status_mut().set_current_metrics(vec![MetricStatus::new(); n]);
    }
}
