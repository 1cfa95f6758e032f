//! What is stored now at the keys that a scope wrote.

use super::refusals;
use super::tree::{Node, Role, Tree};
use crate::change::{describe, target};
use crate::compare::Decrypt;
use apimachinery::json::Json;
use apimachinery::types::appsv1::{DaemonSet, Deployment};
use apimachinery::types::batchv1::Job;
use apimachinery::types::corev1::{Endpoints, PersistentVolumeClaim, Pod, PodCondition, Service};
use apimachinery::types::metav1::PartialObjectMetadata;
use apimachinery::types::{Marker, Typed};
use bytes::Bytes;
use cluster::World;
use controllers::Daemon;
use protocol::explanation::changes::{Health, Outcome, State};
use sim::journal::{Change, Records, Subject};

/// Of more objects than this in one row, only the existence is looked up, unless they are Pods.
const MAX_DECODED: usize = 30;

/// Reads the newest member's store.
pub(super) struct States<'a> {
    /// `None` if the members form separate clusters, because the writes can be of another.
    world: Option<&'a World>,
    decrypt: Decrypt<'a>,
    journal: &'a Records,
}

impl<'a> States<'a> {
    pub fn new(world: &'a World, decrypt: Decrypt<'a>, journal: &'a Records) -> States<'a> {
        let world = crate::source::separate_clusters(world).is_empty().then_some(world);
        States { world, decrypt, journal }
    }

    /// Returns the state that a change gives its object, if it is a refusal that still matters.
    pub fn of_refusal(&self, change: &Change) -> Option<State> {
        let refusal = change.refusal().filter(|refusal| refusal.is_open(&change.subject))?;
        refusals::state(self.world?, self.journal, change, refusal)
    }

    /// Returns the state of an object whose write is refused, whichever command that follows from.
    fn refused(&self, subject: &Subject) -> Option<State> {
        let own = self.journal.open_refusals().filter(|(change, _)| core::ptr::eq(&*change.subject, subject));
        own.filter_map(|(change, _)| self.of_refusal(change)).max_by_key(State::health)
    }

    /// Returns the scheduler's message, if the object of a change is a Pod for which it has found no node.
    pub fn unschedulable(&self, change: &Change) -> Option<String> {
        let pod = self.pod(&change.subject, change.revision).filter(|pod| !pod.is_terminating())?;
        Some(unscheduled(&pod).filter(|c| c.reason() == "Unschedulable")?.message().to_owned())
    }

    /// Returns the scheduler's latest write of each Pod that it still cannot place.
    fn unschedulable_pods<'c>(&self, tree: &Tree<'c>) -> impl Iterator<Item = &'c Change> {
        let nodes = tree.below(&tree.roots).into_iter();
        nodes.filter_map(|node| tree.nodes[node].changes.last().copied()).filter(|change| {
            *change.writer.process == *Daemon::Scheduler.name() && self.unschedulable(change).is_some()
        })
    }

    /// Returns the change that shows what holds up a command: a refused creation, another refusal, or else the
    /// scheduler's report on a Pod.
    pub fn setback<'c>(&self, tree: &Tree<'c>, changes: &[&'c Change]) -> Option<&'c Change> {
        let refused = changes.iter().copied().filter(|change| self.of_refusal(change).is_some());
        let first = refused.min_by_key(|change| describe(change).child.is_none());
        first.or_else(|| self.unschedulable_pods(tree).next())
    }

    /// Returns what has come of a command that has a [setback](States::setback).
    pub fn outcome_of(&self, tree: &Tree, setback: &Change) -> Outcome {
        match setback.refusal() {
            Some(refusal) => Outcome::Refused(target(&setback.subject), refusal.child.clone()),
            None => Outcome::Unschedulable(self.unschedulable_pods(tree).count()),
        }
    }

    /// Returns the value of a key, unless it lacks one or the store has not reached `revision`.
    fn value(&self, key: &[u8], revision: i64) -> Result<Bytes, State> {
        let read = |store: &mvcc::Store| {
            if store.revision() < revision {
                return Err(State::Unknown);
            }
            let put = store
                .key_index(key)
                .and_then(|index| index.put_at(store.revision()))
                .ok_or(State::Deleted)?;
            store.row(put).map(|row| row.kv.value.clone()).ok_or(State::Unknown)
        };
        self.world.and_then(|world| world.with_store(read)).ok_or(State::Unknown)?
    }

    fn object(&self, key: &[u8], revision: i64) -> Result<Json, State> {
        let plain = (self.decrypt)(key, &self.value(key, revision)?).or(Err(State::Unknown))?;
        inspect::object_json(&plain).ok().flatten().ok_or(State::Unknown)
    }

    /// Returns a Pod that is stored as protobuf. A row can have thousands, so this avoids JSON.
    fn pod(&self, subject: &Subject, revision: i64) -> Option<Pod> {
        subject.object.borrow().as_ref().filter(|object| object.kind == "Pod")?;
        let plain = (self.decrypt)(&subject.key, &self.value(&subject.key, revision).ok()?).ok()?;
        apimachinery::codec::proto::decode(&plain).ok()?.1.downcast().cloned()
    }

    fn of_pod(&self, node: &Node) -> Option<State> {
        let stored = self.pod(node.subject, last_revision(node))?;
        Some(if stored.is_terminating() { State::Terminating } else { pod(&stored) })
    }

    fn existence(&self, node: &Node) -> State {
        self.value(&node.subject.key, last_revision(node)).err().unwrap_or(State::Stored)
    }

    /// Returns the state of one object.
    fn of(&self, node: &Node) -> State {
        if node.object.kind.is_empty() {
            return self.existence(node);
        }
        let state =
            self.object(&node.subject.key, last_revision(node)).and_then(|json| self.of_object(node, &json));
        state.unwrap_or_else(|state| state)
    }

    fn of_object(&self, node: &Node, json: &Json) -> Result<State, State> {
        let head: PartialObjectMetadata = typed(json)?;
        if head.metadata().deletion_timestamp().is_some() {
            return Ok(State::Terminating);
        }
        let workload = |observed: i64, ready: i64, wanted: i64| {
            if observed < head.metadata().generation() {
                return State::Unobserved;
            }
            State::Ready(ready.unsigned_abs(), wanted.unsigned_abs())
        };
        // A ReplicaSet and a StatefulSet have these fields of a Deployment too.
        let replicated = |object: &Deployment| {
            let status = object.status();
            workload(
                status.observed_generation(),
                status.ready_replicas(),
                object.spec().replicas().unwrap_or(0),
            )
        };
        Ok(match (json.get("apiVersion").and_then(Json::as_str).unwrap_or(""), &*node.object.kind) {
            ("apps/v1", "Deployment") => {
                let deployment: Deployment = typed(json)?;
                let updated = deployment.status().updated_replicas().unsigned_abs();
                match replicated(&deployment) {
                    State::Ready(ready, wanted) if ready >= wanted && updated < wanted => {
                        State::Updated(updated, wanted)
                    }
                    state => state,
                }
            }
            ("apps/v1", "ReplicaSet" | "StatefulSet") => replicated(&typed(json)?),
            ("apps/v1", "DaemonSet") => {
                let set: DaemonSet = typed(json)?;
                let status = set.status();
                workload(
                    status.observed_generation(),
                    status.number_ready(),
                    status.desired_number_scheduled(),
                )
            }
            ("batch/v1", "Job") => job(&typed(json)?),
            ("v1", "Pod") => pod(&typed(json)?),
            ("v1", "PersistentVolumeClaim") => {
                phase(PersistentVolumeClaim::from_json(json).or(Err(State::Unknown))?.status().phase())
            }
            ("v1", "Service")
                if !Service::from_json(json).or(Err(State::Unknown))?.spec().selector().is_empty() =>
            {
                self.endpoints(node)?
            }
            _ => State::Stored,
        })
    }

    fn endpoints(&self, service: &Node) -> Result<State, State> {
        let key = String::from_utf8_lossy(&service.subject.key).replacen("/specs/", "/endpoints/", 1);
        let endpoints: Endpoints = match self.object(key.as_bytes(), 0) {
            Err(State::Deleted) => Endpoints::new(),
            json => typed(&json?)?,
        };
        Ok(State::Endpoints(endpoints.subsets().iter().any(|subset| !subset.addresses().is_empty())))
    }

    /// Returns the state of a row, and how many of its objects are in it unless all are.
    pub fn of_row(&self, tree: &Tree, nodes: &[usize]) -> (State, Option<usize>) {
        let is_background = |node: &&Node| node.role == Role::Background;
        let (background, others): (Vec<_>, Vec<_>) =
            nodes.iter().map(|i| &tree.nodes[*i]).partition(is_background);
        let has_state = others.first().is_some_and(|first| self.of(first) != State::Stored);
        let states = others.iter().map(|node| match self.existence(node) {
            _ if let Some(state) = self.refused(node.subject).or_else(|| self.of_pod(node)) => state,
            _ if others.len() <= MAX_DECODED => self.of(node),
            State::Stored if has_state => State::Unknown,
            state => state,
        });
        let states: Vec<_> = states.chain(background.iter().map(|node| self.existence(node))).collect();
        let is_urgent = |state: &&State| state.health() >= Health::Pending;
        let common = Some(states[0].clone()).filter(|first| states.iter().all(|state| state == first));
        let sum = ready_pods(&states)
            .filter(|_| states.len() > 1)
            .map(|(ready, wanted)| State::Ready(ready, wanted));
        if let Some(state) = sum.or(common) {
            return (state, None);
        }
        let urgent = states.iter().filter(is_urgent).max_by_key(|state| state.health());
        let absent = || [&State::Unknown, &State::Deleted].into_iter().find(|state| states.contains(state));
        match urgent.or_else(absent) {
            Some(state) => (state.clone(), Some(states.iter().filter(|other| *other == state).count())),
            None => (State::Stored, None),
        }
    }

    /// Returns the object that is open by default, and what came of the command. That object is the first with a
    /// problem, or else the first, which is a workload if there is one.
    pub fn outcome(&self, tree: &Tree) -> Option<(usize, Option<Outcome>)> {
        let first = *tree.roots.first()?;
        let roots: Vec<_> =
            tree.roots.iter().filter(|i| tree.nodes[**i].role == tree.nodes[first].role).collect();
        let states: Vec<_> = roots.iter().take(MAX_DECODED).map(|i| self.of(&tree.nodes[**i])).collect();
        let index = states.iter().position(|state| state.health() >= Health::Pending).unwrap_or(0);
        let (node, state) = (*roots[index], states[index].clone());
        let outcome = match state {
            State::Unknown | State::Stored => None,
            State::Deleted => {
                let nodes = tree.below(&tree.roots).into_iter().map(|i| &tree.nodes[i]);
                Some(Outcome::Deleted(nodes.filter(|node| self.existence(node) == State::Deleted).count()))
            }
            State::Ready(..) if state.health() == Health::Good && roots.len() <= MAX_DECODED => {
                let ready = |state: &State| if let State::Ready(ready, _) = state { *ready } else { 0 };
                Some(Outcome::Ready(states.iter().map(ready).sum()))
            }
            _ => Some(Outcome::Object(target(tree.nodes[node].subject), state)),
        };
        Some((node, outcome))
    }
}

fn last_revision(node: &Node) -> i64 {
    node.changes.last().map_or(0, |change| change.revision)
}

/// Adds up the ready and the wanted Pods, if all are workloads and none has too many.
fn ready_pods(states: &[State]) -> Option<(u64, u64)> {
    states.iter().try_fold((0, 0), |sum, state| match state {
        State::Ready(ready, wanted) if ready <= wanted => Some((sum.0 + ready, sum.1 + wanted)),
        _ => None,
    })
}

fn typed<M: Marker>(json: &Json) -> Result<Typed<M>, State> {
    Typed::from_json(json).or(Err(State::Unknown))
}

fn job(job: &Job) -> State {
    let mut conditions =
        job.status().conditions().iter().filter(|c| c.status() == "True").map(|c| c.r#type());
    conditions.find(|name| matches!(*name, "Complete" | "Failed")).map_or(State::Stored, phase)
}

/// Returns the condition that says why a Pod has no node.
fn unscheduled(pod: &Pod) -> Option<&PodCondition> {
    pod.status().conditions().iter().find(|c| c.r#type() == "PodScheduled" && c.status() == "False")
}

fn pod(pod: &Pod) -> State {
    if let Some(condition) = unscheduled(pod) {
        return phase(condition.reason());
    }
    let waiting = pod.status().container_statuses().iter().find_map(|status| status.state().waiting());
    let is_ready = pod.status().conditions().iter().any(|c| c.r#type() == "Ready" && c.status() == "True");
    match waiting.map_or(pod.status().phase(), |waiting| waiting.reason()) {
        "Running" if !is_ready => phase("NotReady"),
        word => phase(word),
    }
}

fn phase(word: &str) -> State {
    let health = match word {
        "" => return State::Stored,
        "Running" | "Succeeded" | "Complete" | "Bound" => Health::Good,
        "Pending" | "ContainerCreating" | "PodInitializing" | "NotReady" | "SchedulingGated" | "Unknown" => {
            Health::Pending
        }
        _ => Health::Failed,
    };
    State::Phase(crate::diff::shorten(word, 40), health)
}
