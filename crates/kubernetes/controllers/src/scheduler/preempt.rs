//! Evicts lower-priority Pods so that a pending Pod fits (DefaultPreemption).
//!
//! Not modelled here: PodDisruptionBudgets in victim selection.

use super::filter::NodeState;
use super::{Scheduler, about, known};
use apimachinery::json::Json;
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

fn priority(pod: &Json) -> i64 {
    pod.int_at("spec.priority").unwrap_or(0)
}

/// Picks the node with the least important victims. `fits` filters a node, given all nodes and its index.
pub fn choose(
    pod: &Json,
    nodes: &[NodeState],
    fits: impl Fn(&[NodeState], usize) -> bool,
) -> Option<Preemption> {
    let leaving = |p: &Rc<Json>| p.at("metadata.deletionTimestamp").is_some() && priority(p) < priority(pod);
    let nominated = pod.str_at("status.nominatedNodeName");
    let waits = nodes.iter().any(|n| n.name() == nominated && n.pods().iter().any(leaving));
    if pod.str_at("spec.preemptionPolicy") == "Never" || waits {
        return None;
    }
    let candidate = |(i, node): (usize, &NodeState)| {
        let mut lower: Vec<Rc<Json>> =
            node.pods().iter().filter(|p| priority(p) < priority(pod)).cloned().collect();
        let without = |gone: &[Rc<Json>]| {
            let mut all = nodes.to_vec();
            all[i] = node.without(gone);
            fits(&all, i)
        };
        if lower.is_empty() || !without(&lower) {
            return None;
        }
        // Reprieve victims, most important first, while the Pod still fits.
        lower.sort_by(|a, b| {
            priority(b)
                .cmp(&priority(a))
                .then_with(|| a.str_at("status.startTime").cmp(b.str_at("status.startTime")))
        });
        let mut victims = lower.clone();
        for p in &lower {
            let fewer: Vec<Rc<Json>> = victims.iter().filter(|v| !Rc::ptr_eq(v, p)).cloned().collect();
            if without(&fewer) {
                victims = fewer;
            }
        }
        Some(Preemption { node: node.name().to_owned(), victims })
    };
    nodes.iter().enumerate().filter_map(candidate).min_by_key(|p| {
        let all = p.victims.iter().map(|v| priority(v));
        (all.clone().max(), all.sum::<i64>(), p.victims.len())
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
