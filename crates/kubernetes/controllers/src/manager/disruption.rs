//! Computes the disruptions that each PodDisruptionBudget allows (`pkg/controller/disruption`).

use super::pods::{ready_since, scaled, seconds, selected};
use super::{Context, indexes, spawn};
use apimachinery::object::Struct;
use apimachinery::selector::labels::Selector;
use apimachinery::types::appsv1::{Deployment, ReplicaSet, StatefulSet};
use apimachinery::types::corev1::Pod;
use apimachinery::types::metav1::{Condition, LabelSelector};
use apimachinery::types::policyv1::{PodDisruptionBudget, PodDisruptionBudgetStatus};
use apimachinery::types::{ApiKind, IntOrString, OrZero};
use kube_client::{Change, Client, CoreRecorder, Informer, RequestError, WorkQueue, key_of, now, reference};
use sim::Duration;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Seconds for which an evicted Pod counts as disrupted.
const DELETION_TIMEOUT: i64 = 2 * 60;

struct Controller {
    budgets: Informer<PodDisruptionBudget>,
    pods: Informer<Pod>,
    deployments: Informer<Deployment>,
    replica_sets: Informer<ReplicaSet>,
    stateful_sets: Informer<StatefulSet>,
    queue: WorkQueue,
}

pub(super) fn start(context: &Rc<Context>) {
    let me = Rc::new(Controller {
        budgets: context.informer(),
        pods: context.informer(),
        deployments: context.informer(),
        replica_sets: context.informer(),
        stateful_sets: context.informer(),
        queue: WorkQueue::new(&context.process),
    });
    let queue = me.queue.clone();
    me.budgets.add_handler(move |change| queue.add(&key_of(change.object())));
    let c = me.clone();
    me.pods.add_handler(move |change| {
        let mut pods = vec![change.object()];
        if let Change::Updated(old, _) = change {
            pods.push(old);
        }
        for pod in pods {
            let mut budgets = c.budgets.list_in(pod.namespace()).into_iter();
            if let Some(budget) = budgets.find(|b| selects(b, pod)) {
                c.queue.add(&key_of(&budget));
            }
        }
    });
    let informers = vec![
        me.budgets.untyped(),
        me.pods.untyped(),
        me.deployments.untyped(),
        me.replica_sets.untyped(),
        me.stateful_sets.untyped(),
    ];
    spawn(context, "disruption-controller", informers, |_, api| async move {
        let events = CoreRecorder::new(&api, "controllermanager", "");
        me.queue.work(async |key| me.sync(&api, &events, &key).await).await;
    });
}

/// A selector as Go prints it.
fn go_text(selector: &LabelSelector) -> String {
    let labels: String = selector.match_labels().iter().map(|(k, v)| format!("{k}: {v},")).collect();
    let expressions = selector.match_expressions().iter().map(|e| {
        let (key, operator, values) = (e.key(), e.operator(), e.values().to_vec().join(" "));
        format!("LabelSelectorRequirement{{Key:{key},Operator:{operator},Values:[{values}],}},")
    });
    let expressions: String = expressions.collect();
    format!(
        "&LabelSelector{{MatchLabels:map[string]string{{{labels}}},\
         MatchExpressions:[]LabelSelectorRequirement{{{expressions}}},}}"
    )
}

fn selects(budget: &PodDisruptionBudget, pod: &Pod) -> bool {
    Selector::from_label_selector(budget.spec().selector()).is_ok_and(|s| selected(&s, pod))
}

/// Returns the controller of `object`, if it is one of `owners`.
fn controller<T: ApiKind>(owners: &Informer<T>, object: &Struct) -> Option<T> {
    let r = object.metadata().controller().filter(|r| r.kind() == owners.resource().kind)?;
    owners.get(&[object.namespace(), r.name()].join("/")).filter(|owner| owner.uid() == r.uid())
}

impl Controller {
    /// Sums the owners' desired replicas (`getExpectedScale`). Fails with the name of a Pod whose owner has
    /// no scale.
    fn scale(&self, pods: &[Pod]) -> Result<i64, String> {
        let mut owners: BTreeMap<String, i64> = BTreeMap::new();
        for pod in pods.iter().filter(|pod| pod.metadata().controller().is_some()) {
            let (uid, replicas) = if let Some(set) = controller(&self.replica_sets, pod) {
                match controller(&self.deployments, &set) {
                    Some(deployment) => (deployment.uid().to_owned(), deployment.spec().replicas()),
                    None => (set.uid().to_owned(), set.spec().replicas()),
                }
            } else if let Some(set) = controller(&self.stateful_sets, pod) {
                (set.uid().to_owned(), set.spec().replicas())
            } else {
                return Err(format!("found no controllers for pod {:?}", pod.name()));
            };
            owners.insert(uid, replicas.unwrap_or(1));
        }
        Ok(owners.values().sum())
    }

    /// How many Pods there should be, and how many of them must be ready.
    fn expected(&self, budget: &PodDisruptionBudget, pods: &[Pod]) -> Result<(i64, i64), String> {
        let there = i64::try_from(pods.len()).unwrap_or(i64::MAX);
        match (budget.spec().max_unavailable(), budget.spec().min_available()) {
            (Some(most), _) => {
                let all = self.scale(pods)?;
                Ok((all, (all - scaled(Some(most), all, true)).max(0)))
            }
            (_, Some(IntOrString::Int(least))) => Ok((there, least)),
            (_, Some(least)) => {
                let all = self.scale(pods)?;
                Ok((all, scaled(Some(least), all, true)))
            }
            _ => Ok((0, 0)),
        }
    }

    async fn sync(&self, api: &Client, events: &CoreRecorder, key: &str) -> Result<(), RequestError> {
        let Some(budget) = self.budgets.get(key) else { return Ok(()) };
        let record_event = |normal: bool, reason: &str, message: &str| {
            events.event(reference(&budget), normal, reason, message);
        };
        let selector =
            Selector::from_label_selector(budget.spec().selector()).unwrap_or_else(|_| Selector::nothing());
        let mut pods = match budget.spec().selector().or_zero().match_labels().iter().next() {
            Some(label) => indexes::labelled(&self.pods, &budget, label),
            None => self.pods.list_in(budget.namespace()),
        };
        pods.retain(|p| selected(&selector, p));
        if pods.is_empty() {
            record_event(true, "NoPods", "No matching pods found");
        }
        let mut status = budget.status().clone();
        let (expected, wanted) = match self.expected(&budget, &pods) {
            Ok(counts) => counts,
            Err(why) => {
                let text = format!("Failed to calculate the number of expected pods: {why}");
                record_event(false, "CalculateExpectedPodCountFailed", &text);
                status.set_disruptions_allowed(0);
                return write(api, &budget, status, "SyncFailed", &why).await;
            }
        };
        let counts_owners = !matches!(budget.spec().min_available(), Some(IntOrString::Int(_)));
        if counts_owners && pods.iter().any(|p| p.metadata().controller().is_none()) {
            let text = format!(
                "Pods selected by this PodDisruptionBudget (selector: {}) were found to be unmanaged. As a result, the \
                 status of the PDB cannot be calculated correctly, which may result in undefined behavior. To \
                 account for these pods please set \".spec.minAvailable\" field of the PDB to an integer value.",
                go_text(budget.spec().selector().or_zero())
            );
            record_event(false, "UnmanagedPods", &text);
        }
        let now = api.sim().unix_nanos() / 1_000_000_000;
        status.set_disrupted_pods(budget.status().disrupted_pods().iter().filter(|&(name, evicted)| {
            let exists = pods.iter().any(|p| p.name() == name && !p.is_terminating());
            exists && seconds(Some(evicted)) + DELETION_TIMEOUT >= now
        }));
        let disrupted = status.disrupted_pods();
        let healthy = pods
            .iter()
            .filter(|p| !p.is_terminating() && ready_since(p).is_some() && !disrupted.contains_key(p.name()));
        let healthy = i64::try_from(healthy.count()).unwrap_or(i64::MAX);
        let allowed = if expected > 0 { (healthy - wanted).max(0) } else { 0 };
        if !disrupted.is_empty() {
            self.queue.add_after(key, Duration::from_secs(DELETION_TIMEOUT.unsigned_abs()));
        }
        status.set_current_healthy(healthy);
        status.set_desired_healthy(wanted);
        status.set_expected_pods(expected);
        status.set_disruptions_allowed(allowed);
        status.set_observed_generation(budget.metadata().generation());
        write(api, &budget, status, if allowed > 0 { "SufficientPods" } else { "InsufficientPods" }, "").await
    }
}

/// Writes a status that changed, with the condition DisruptionAllowed.
async fn write(
    api: &Client,
    budget: &PodDisruptionBudget,
    mut status: PodDisruptionBudgetStatus,
    reason: &str,
    message: &str,
) -> Result<(), RequestError> {
    let allowed = if reason == "SufficientPods" { "True" } else { "False" };
    let old = status.conditions().iter().find(|c| c.r#type() == "DisruptionAllowed");
    let since = old.filter(|c| c.status() == allowed).and_then(Condition::last_transition_time);
    let new = Condition::new()
        .with_type("DisruptionAllowed")
        .with_status(allowed)
        .with_observed_generation(status.observed_generation())
        .with_last_transition_time(since.unwrap_or(now(api.sim())))
        .with_reason(reason)
        .with_message(message);
    status.set_conditions([new]);
    if *budget.status() == status {
        return Ok(());
    }
    api.update_status(&budget.clone().with_status(status)).await.map(drop)
}
