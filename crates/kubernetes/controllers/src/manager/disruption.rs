//! Computes the disruptions that each PodDisruptionBudget allows (`pkg/controller/disruption`).

use super::pods::{condition, controller_of, deleting, ready_since, scaled, seconds, selected, strings};
use super::{Context, indexes, spawn};
use apimachinery::json::{Json, Map};
use apimachinery::selector::labels::Selector;
use kube_client::{
    Change, Client, CoreRecorder, Informer, RequestError, WorkQueue, key_of, now_text, object, reference,
    resources, split_key,
};
use sim::Duration;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Seconds for which an evicted Pod counts as disrupted.
const DELETION_TIMEOUT: i64 = 2 * 60;

struct Controller {
    budgets: Rc<Informer>,
    pods: Rc<Informer>,
    deployments: Rc<Informer>,
    /// ReplicaSets and StatefulSets.
    sets: [Rc<Informer>; 2],
    queue: WorkQueue,
}

pub(super) fn start(context: &Rc<Context>) {
    let me = Rc::new(Controller {
        budgets: context.informer(resources::disruption_budgets()),
        pods: context.informer(resources::pods()),
        deployments: context.informer(resources::deployments()),
        sets: [context.informer(resources::replica_sets()), context.informer(resources::stateful_sets())],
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
            let mut budgets = c.budgets.list_in(pod.str_at("metadata.namespace")).into_iter();
            if let Some(budget) = budgets.find(|b| selects(b, pod)) {
                c.queue.add(&key_of(&budget));
            }
        }
    });
    let [replica_sets, stateful_sets] = me.sets.clone();
    let informers =
        vec![me.budgets.clone(), me.pods.clone(), me.deployments.clone(), replica_sets, stateful_sets];
    spawn(context, "disruption-controller", informers, |_, api| async move {
        let events = CoreRecorder::new(&api, "controllermanager", "");
        let queue = me.queue.clone();
        queue
            .work(|key| {
                let (me, api, events) = (me.clone(), api.clone(), events.clone());
                async move { me.sync(&api, &events, &key).await }
            })
            .await;
    });
}

/// A selector as Go prints it.
fn go_text(selector: Option<&Json>) -> String {
    let empty = Json::Null;
    let selector = selector.unwrap_or(&empty);
    let labels: String = strings(selector, "matchLabels").iter().map(|(k, v)| format!("{k}: {v},")).collect();
    let expressions: String = selector
        .items_at("matchExpressions")
        .iter()
        .map(|e| {
            let values: Vec<&str> = e.items_at("values").iter().filter_map(Json::as_str).collect();
            let (key, operator, values) = (e.str_at("key"), e.str_at("operator"), values.join(" "));
            format!("LabelSelectorRequirement{{Key:{key},Operator:{operator},Values:[{values}],}},")
        })
        .collect();
    format!(
        "&LabelSelector{{MatchLabels:map[string]string{{{labels}}},MatchExpressions:[]LabelSelectorRequirement{{{expressions}}},}}"
    )
}

fn selects(budget: &Json, pod: &Json) -> bool {
    let selector = Selector::from_json(budget.at("spec.selector"));
    selector.is_ok_and(|s| selected(&s, pod))
}

impl Controller {
    /// Sums the owners' desired replicas (`getExpectedScale`). Fails with the name of a Pod whose owner has
    /// no scale.
    fn scale(&self, pods: &[Rc<Json>]) -> Result<i64, String> {
        let mut owners: BTreeMap<String, i64> = BTreeMap::new();
        for pod in pods {
            let Some(r) = controller_of(pod) else { continue };
            let namespace = pod.str_at("metadata.namespace");
            let named = |all: &Informer, r: &Json| {
                let o = all.get(&format!("{namespace}/{}", r.str_at("name")))?;
                (o.str_at("metadata.uid") == r.str_at("uid")).then_some(o)
            };
            let kind = |all: &&Rc<Informer>| all.resource().kind == r.str_at("kind");
            let mut owner = self.sets.iter().find(kind).and_then(|all| named(all, r));
            if let Some(above) =
                owner.as_ref().and_then(|o| controller_of(o)).and_then(|r| named(&self.deployments, r))
            {
                owner = Some(above);
            }
            let Some(owner) = owner else {
                return Err(format!("found no controllers for pod {:?}", pod.str_at("metadata.name")));
            };
            let wanted = owner.int_at("spec.replicas").unwrap_or(1);
            owners.insert(owner.str_at("metadata.uid").to_owned(), wanted);
        }
        Ok(owners.values().sum())
    }

    /// How many Pods there should be, and how many of them must be ready.
    fn expected(&self, budget: &Json, pods: &[Rc<Json>]) -> Result<(i64, i64), String> {
        let there = i64::try_from(pods.len()).unwrap_or(i64::MAX);
        match (budget.at("spec.maxUnavailable"), budget.at("spec.minAvailable")) {
            (Some(most @ (Json::Int(_) | Json::Str(_))), _) => {
                let all = self.scale(pods)?;
                Ok((all, (all - scaled(Some(most), all, true)).max(0)))
            }
            (_, Some(Json::Int(least))) => Ok((there, *least)),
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
            events.event(reference(&budget, "policy/v1", "PodDisruptionBudget"), normal, reason, message);
        };
        let selector =
            Selector::from_json(budget.at("spec.selector")).unwrap_or_else(|_| Selector::nothing());
        let mut pods = match strings(&budget, "spec.selector.matchLabels").first_key_value() {
            Some((key, value)) => indexes::labelled(&self.pods, &budget, (key, value)),
            None => self.pods.list_in(split_key(key).0),
        };
        pods.retain(|p| selected(&selector, p));
        if pods.is_empty() {
            record_event(true, "NoPods", "No matching pods found");
        }
        let mut status = budget.get("status").cloned().unwrap_or_else(Json::obj);
        let (expected, wanted) = match self.expected(&budget, &pods) {
            Ok(counts) => counts,
            Err(why) => {
                let text = format!("Failed to calculate the number of expected pods: {why}");
                record_event(false, "CalculateExpectedPodCountFailed", &text);
                status.set_at("disruptionsAllowed", 0);
                return write(api, &budget, status, "SyncFailed", &why).await;
            }
        };
        let counts_owners = !matches!(budget.at("spec.minAvailable"), Some(Json::Int(_)));
        if counts_owners && pods.iter().any(|p| controller_of(p).is_none()) {
            let text = format!(
                "Pods selected by this PodDisruptionBudget (selector: {}) were found to be unmanaged. As a result, the \
                 status of the PDB cannot be calculated correctly, which may result in undefined behavior. To account for \
                 these pods please set \".spec.minAvailable\" field of the PDB to an integer value.",
                go_text(budget.at("spec.selector"))
            );
            record_event(false, "UnmanagedPods", &text);
        }
        let now = api.sim().unix_nanos() / 1_000_000_000;
        let evicted = budget.at("status.disruptedPods").and_then(Json::as_obj).cloned().unwrap_or_default();
        let still: Map = evicted
            .into_iter()
            .filter(|(name, at)| {
                let there = pods.iter().any(|p| p.str_at("metadata.name") == name && !deleting(p));
                there && seconds(at.as_str().unwrap_or("")) + DELETION_TIMEOUT >= now
            })
            .collect();
        let healthy = pods.iter().filter(|p| {
            !deleting(p) && ready_since(p).is_some() && !still.contains_key(p.str_at("metadata.name"))
        });
        let healthy = i64::try_from(healthy.count()).unwrap_or(i64::MAX);
        let allowed = if expected > 0 { (healthy - wanted).max(0) } else { 0 };
        if !still.is_empty() {
            self.queue.add_after(key, Duration::from_secs(DELETION_TIMEOUT.unsigned_abs()));
        }
        for (field, n) in [
            ("currentHealthy", healthy),
            ("desiredHealthy", wanted),
            ("expectedPods", expected),
            ("disruptionsAllowed", allowed),
            ("observedGeneration", budget.int_at("metadata.generation").unwrap_or(0)),
        ] {
            status.set_at(field, n);
        }
        if still.is_empty() {
            status.remove_at("disruptedPods");
        } else {
            status.set_at("disruptedPods", Json::Obj(still));
        }
        write(api, &budget, status, if allowed > 0 { "SufficientPods" } else { "InsufficientPods" }, "").await
    }
}

/// Writes a status that changed, with the condition DisruptionAllowed.
async fn write(
    api: &Client,
    budget: &Json,
    mut status: Json,
    reason: &str,
    message: &str,
) -> Result<(), RequestError> {
    let is = if reason == "SufficientPods" { "True" } else { "False" };
    let old = condition(budget, "DisruptionAllowed");
    let since = old.filter(|c| c.str_at("status") == is).map(|c| c.str_at("lastTransitionTime").to_owned());
    let new = object([
        ("type", "DisruptionAllowed".into()),
        ("status", is.into()),
        ("observedGeneration", status.at("observedGeneration").cloned().unwrap_or_default()),
        ("lastTransitionTime", since.unwrap_or_else(|| now_text(api.sim())).into()),
        ("reason", reason.into()),
        ("message", message.into()),
    ]);
    status.set_at("conditions", vec![new]);
    if budget.get("status") == Some(&status) {
        return Ok(());
    }
    let mut copy = budget.clone();
    copy.set_at("status", status);
    api.update(&resources::disruption_budgets(), &copy, "status").await.map(|_| ())
}
