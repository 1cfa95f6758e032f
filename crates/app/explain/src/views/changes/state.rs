//! What is stored now at the keys that a scope wrote.

use super::describe::target;
use super::tree::{Node, Role, Tree};
use crate::compare::Decrypt;
use apimachinery::json::Json;
use bytes::Bytes;
use cluster::World;
use protocol::explanation::changes::{Health, Outcome, State};

/// Of more objects than this in one row, only the existence is looked up.
const MAX_DECODED: usize = 30;

/// Reads the newest member's store.
pub(super) struct States<'a> {
    /// `None` if the members form separate clusters, because the writes can be of another.
    world: Option<&'a World>,
    decrypt: Decrypt<'a>,
}

impl<'a> States<'a> {
    pub fn new(world: &'a World, decrypt: Decrypt<'a>) -> States<'a> {
        States { world: crate::source::separate_clusters(world).is_empty().then_some(world), decrypt }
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
        inspect::decode::object_json(&plain).ok().flatten().ok_or(State::Unknown)
    }

    fn existence(&self, node: &Node) -> State {
        self.value(&node.subject.key, last_revision(node)).err().unwrap_or(State::Stored)
    }

    /// Returns the state of one object.
    fn of(&self, node: &Node) -> State {
        if node.object.kind.is_empty() {
            return self.existence(node);
        }
        let object = match self.object(&node.subject.key, last_revision(node)) {
            Ok(object) => object,
            Err(state) => return state,
        };
        // A custom resource can have any kind.
        let is_built_in = matches!(object.str_at("apiVersion"), "v1" | "apps/v1" | "batch/v1");
        match &*node.object.kind {
            _ if !object.str_at("metadata.deletionTimestamp").is_empty() => State::Terminating,
            _ if !is_built_in => State::Stored,
            "Deployment" | "ReplicaSet" | "StatefulSet" | "ReplicationController" => {
                workload(&object, "status.readyReplicas", "spec.replicas")
            }
            "DaemonSet" => workload(&object, "status.numberReady", "status.desiredNumberScheduled"),
            "Pod" => pod(&object),
            "PersistentVolumeClaim" => phase(object.str_at("status.phase")),
            "Job" => ["Complete", "Failed"]
                .into_iter()
                .find(|end| holds(&object, end))
                .map_or(State::Stored, phase),
            "Service" if object.at("spec.selector").is_some() => self.endpoints(node),
            _ => State::Stored,
        }
    }

    fn endpoints(&self, service: &Node) -> State {
        let key = String::from_utf8_lossy(&service.subject.key).replacen("/specs/", "/endpoints/", 1);
        let is_ready = |subset: &Json| !subset.items_at("addresses").is_empty();
        match self.object(key.as_bytes(), 0) {
            Ok(endpoints) => State::Endpoints(endpoints.items_at("subsets").iter().any(is_ready)),
            Err(State::Deleted) => State::Endpoints(false),
            Err(state) => state,
        }
    }

    /// Returns the state of a row, and how many of its objects are in it unless all are.
    pub fn of_row(&self, tree: &Tree, nodes: &[usize]) -> (State, Option<usize>) {
        let is_background = |node: &&Node| node.role == Role::Background;
        let (background, others): (Vec<_>, Vec<_>) =
            nodes.iter().map(|i| &tree.nodes[*i]).partition(is_background);
        let decodes = others.len() <= MAX_DECODED;
        let states = others.iter().map(|node| if decodes { self.of(node) } else { self.existence(node) });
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

fn workload(object: &Json, ready: &str, wanted: &str) -> State {
    let count = |path| object.int_at(path).unwrap_or(0).unsigned_abs();
    let (ready, wanted, updated) = (count(ready), count(wanted), count("status.updatedReplicas"));
    if count("status.observedGeneration") < count("metadata.generation") {
        State::Unobserved
    } else if object.str_at("kind") == "Deployment" && ready >= wanted && updated < wanted {
        State::Updated(updated, wanted)
    } else {
        State::Ready(ready, wanted)
    }
}

fn pod(object: &Json) -> State {
    let containers = object.items_at("status.containerStatuses").iter();
    let waiting =
        containers.map(|status| status.str_at("state.waiting.reason")).find(|reason| !reason.is_empty());
    match waiting.unwrap_or(object.str_at("status.phase")) {
        "Running" if !holds(object, "Ready") => phase("NotReady"),
        word => phase(word),
    }
}

fn phase(word: &str) -> State {
    let health = match word {
        "" => return State::Stored,
        "Running" | "Succeeded" | "Complete" | "Bound" => Health::Good,
        "Pending" | "ContainerCreating" | "PodInitializing" | "NotReady" | "Unknown" => Health::Pending,
        _ => Health::Failed,
    };
    State::Phase(crate::diff::shorten(word, 40), health)
}

/// Reports whether a condition of an object is true.
fn holds(object: &Json, condition: &str) -> bool {
    let is_true = |c: &Json| c.str_at("type") == condition && c.str_at("status") == "True";
    object.items_at("status.conditions").iter().any(is_true)
}
