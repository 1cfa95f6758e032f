//! Evicts lower-priority Pods so that a pending Pod fits (DefaultPreemption).
//!
//! Not modelled here: PodDisruptionBudgets in victim selection.

use super::Scheduler;
use super::node_info::{NodeInfo, PodInfo};
use super::placement::Placement;
use apimachinery::types::corev1::Pod;
use apimachinery::types::metav1::DeleteOptions;
use kube_client::{RequestError, reference};
use std::rc::Rc;

/// A preemption candidate.
#[derive(Clone, Debug, PartialEq)]
pub struct Preemption {
    /// The nominated node.
    pub node: String,
    /// The Pods to evict.
    pub victims: Vec<Pod>,
}

/// Picks the node with the least important victims. `fits` filters a node from which Pods have been removed.
pub fn choose<'a>(
    pod: &PodInfo,
    nodes: &[&'a NodeInfo],
    placement: &mut Placement<'a>,
    fits: impl Fn(&Placement, &NodeInfo) -> bool,
) -> Option<Preemption> {
    let lower = |node: &'a NodeInfo| node.pods.values().filter(|p| p.priority < pod.priority);
    let candidates = || nodes.iter().copied().filter(|node| node.has_victims(pod));
    let nominated = pod.pod.status().nominated_node_name();
    let terminating = |p: &Rc<PodInfo>| p.pod.is_terminating();
    let waits = candidates().any(|node| node.name() == nominated && lower(node).any(terminating));
    if pod.pod.spec().preemption_policy() == Some("Never") || waits {
        return None;
    }
    let select_victims = |node: &'a NodeInfo| {
        let mut lower: Vec<&Rc<PodInfo>> = lower(node).collect();
        let mut rest = node.clone();
        for p in &lower {
            rest.remove(&p.key);
            placement.count(node, &[p], -1);
        }
        let mut victims = Vec::new();
        if fits(placement, &rest) {
            // Reprieve victims, most important first, while the Pod still fits.
            lower.sort_by_key(|p| (-p.priority, p.pod.status().start_time()));
            lower.retain(|p| {
                rest.add(p);
                placement.count(node, &[p], 1);
                let victim = !fits(placement, &rest);
                if victim {
                    rest.remove(&p.key);
                    placement.count(node, &[p], -1);
                }
                victim
            });
            victims.clone_from(&lower);
        }
        lower.iter().for_each(|p| placement.count(node, &[p], 1));
        (!victims.is_empty()).then_some((node, victims))
    };
    let (node, victims) = candidates().filter_map(select_victims).min_by_key(|(_, victims)| {
        let priorities = victims.iter().map(|v| v.priority);
        (priorities.clone().max(), priorities.sum::<i64>(), victims.len())
    })?;
    Some(Preemption {
        node: node.name().to_owned(),
        victims: victims.iter().map(|v| v.pod.clone()).collect(),
    })
}

impl Scheduler {
    /// Deletes the victims and nominates the node.
    pub(super) async fn preempt(&self, pod: &Pod, preemption: &Preemption) -> Result<(), RequestError> {
        for victim in preemption.victims.iter().filter(|victim| !victim.is_terminating()) {
            let condition = self
                .condition(victim, "DisruptionTarget", "True")
                .with_reason("PreemptionByScheduler")
                .with_message("default-scheduler: preempting to accommodate a higher priority pod");
            let mut status = victim.status().clone();
            status.conditions_mut().push(condition);
            self.patch_status(victim, &status).await?;
            self.api.delete(victim, &DeleteOptions::new()).await?;
            let note = format!("Preempted by pod {} on node {}", pod.uid(), preemption.node);
            self.recorder.event(reference(victim), true, "Preempted", "Preempting", &note);
        }
        self.patch_status(pod, &pod.status().clone().with_nominated_node_name(&preemption.node)).await
    }
}
