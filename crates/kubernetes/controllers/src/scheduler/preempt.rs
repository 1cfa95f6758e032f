//! Evicts lower-priority Pods so that a pending Pod fits (DefaultPreemption).
//!
//! Not modelled here: PodDisruptionBudgets in victim selection.

use super::node_info::{NodeInfo, PodInfo};
use super::placement::Placement;
use super::{Scheduler, about, known};
use apimachinery::json::Json;
use apimachinery::view::Pod;
use kube_client::{RequestError, now_text, object};
use std::rc::Rc;

/// A preemption candidate.
#[derive(Clone, Debug, PartialEq)]
pub struct Preemption {
    /// The nominated node.
    pub node: String,
    /// The Pods to evict.
    pub victims: Vec<Rc<Json>>,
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
    let nominated = Pod::of(&pod.pod).status().nominated_node_name();
    let terminating = |p: &Rc<PodInfo>| p.pod.metadata().deletion_timestamp().is_some();
    let waits = candidates().any(|node| node.name() == nominated && lower(node).any(terminating));
    if Pod::of(&pod.pod).spec().preemption_policy() == Some("Never") || waits {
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
            lower.sort_by_key(|p| (-p.priority, p.pod.str_at("status.startTime")));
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
    pub(super) async fn preempt(&self, pod: &Json, p: &Preemption) -> Result<(), RequestError> {
        let pods = known::pods();
        for v in &p.victims {
            let (ns, name) = (v.str_at("metadata.namespace"), v.str_at("metadata.name"));
            if v.at("metadata.deletionTimestamp").is_some() {
                continue;
            }
            let mut conditions = v.items_at("status.conditions").to_vec();
            let mut new = object([
                ("type", "DisruptionTarget".into()),
                ("status", "True".into()),
                ("lastTransitionTime", now_text(self.api.sim()).into()),
                ("reason", "PreemptionByScheduler".into()),
                ("message", "default-scheduler: preempting to accommodate a higher priority pod".into()),
                ("observedGeneration", v.int_at("metadata.generation").map_or(Json::Null, Json::from)),
            ]);
            new.set_at("lastProbeTime", Json::Null);
            conditions.push(new);
            let patch = crate::patch::status(v, "conditions", Json::Arr(conditions));
            self.api.patch(&pods, ns, name, "status", &patch).await?;
            self.api.delete(&pods, ns, name, object([])).await?;
            let note = format!("Preempted by pod {} on node {}", pod.str_at("metadata.uid"), p.node);
            self.recorder.event(about(v), true, "Preempted", "Preempting", &note);
        }
        let patch = crate::patch::status(pod, "nominatedNodeName", p.node.as_str().into());
        let (ns, name) = (pod.str_at("metadata.namespace"), pod.str_at("metadata.name"));
        self.api.patch(&pods, ns, name, "status", &patch).await.map(drop)
    }
}
