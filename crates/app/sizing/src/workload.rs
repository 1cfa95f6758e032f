//! The requests of a run and their times, as a pure function of the parameters, so that they can also be sent
//! to a real cluster.

use crate::objects::{self, SHARED_NAMESPACE};
use protocol::sizing::{Parameters, Resource};
use sim::Duration;
use wire::http::Request;

const PODS_PER_NAMESPACE: u32 = 100;
/// Rates are counted per this period, in which a percentage per minute is a whole number.
const PERIOD_MINUTES: u64 = 100;
const LEASE_RENEWALS_PER_MINUTE: u64 = 6;
const LISTS_PER_MINUTE: u64 = 6;

/// A recurring action of the steady load.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Renews a Lease, replaces a Pod, or updates a ConfigMap or a Secret.
    Change(Resource),
    /// Reads one Node.
    GetNode,
    /// Lists the Pods of one namespace.
    ListPods,
}

const ACTIONS: [Action; 6] = [
    Action::Change(Resource::Leases),
    Action::Change(Resource::Pods),
    Action::Change(Resource::ConfigMaps),
    Action::Change(Resource::Secrets),
    Action::GetNode,
    Action::ListPods,
];

/// One occurrence of an action.
pub struct Occurrence {
    /// The time since the steady load began.
    pub at: Duration,
    /// What the requests do.
    pub action: Action,
    /// Each is sent when the previous one has succeeded.
    pub requests: Vec<Request>,
}

/// The load on a cluster with these parameters.
#[derive(Clone, Copy)]
pub struct Workload(pub Parameters);

impl Workload {
    /// Returns the requests that must succeed, in this order, before the objects are created.
    pub fn setup(self) -> Vec<Request> {
        let mut requests = vec![objects::create_namespace(SHARED_NAMESPACE)];
        requests.extend((self.0.custom_resources > 0).then(objects::create_widget_definition));
        for name in (0..self.namespaces()).map(objects::pod_namespace) {
            requests.extend([objects::create_namespace(&name), objects::create_service_account(&name)]);
        }
        requests
    }

    /// Returns the number of objects of a resource.
    pub fn count(self, resource: Resource) -> u32 {
        match resource {
            Resource::Nodes | Resource::Leases => self.0.nodes,
            Resource::Pods => self.0.pods,
            Resource::ConfigMaps => self.0.configmap_updates,
            Resource::Secrets => self.0.secret_updates,
            Resource::Widgets => self.0.custom_resources,
        }
    }

    /// Returns the number of objects of all resources.
    pub fn total_objects(self) -> u32 {
        Resource::ALL.into_iter().map(|resource| self.count(resource)).sum()
    }

    /// Returns the requests that create the objects, which may be sent concurrently. One object of each resource
    /// comes first, so that its size is known even if the rest exceed the quota.
    pub fn objects(self) -> impl Iterator<Item = Request> {
        let first = Resource::ALL.into_iter().filter(move |r| self.count(*r) > 0).map(|r| (r, 0));
        let rest = Resource::ALL.into_iter().flat_map(move |r| (1..self.count(r)).map(move |i| (r, i)));
        first.chain(rest).map(move |(resource, index)| match resource {
            Resource::Nodes => objects::create_node(index),
            Resource::Leases => objects::create_lease(index),
            Resource::Pods => self.create_pod(index.into()),
            Resource::ConfigMaps | Resource::Secrets => objects::create_data(resource, index),
            Resource::Widgets => objects::create_widget(index, self.0.custom_resource_bytes),
        })
    }

    /// Returns the watches that stay open during the steady load.
    pub fn watches(self) -> impl Iterator<Item = Request> {
        (0..self.0.nodes).map(Some).chain((0..self.0.watchers).map(|_| None)).map(objects::watch_pods)
    }

    /// Returns the steady load in order of time. Each action is spread evenly and takes its objects in turn.
    pub fn steps(self) -> impl Iterator<Item = Occurrence> {
        let end = Duration::from_secs(u64::from(self.0.duration_minutes) * 60);
        let mut counts = ACTIONS.map(|action| (action, 0));
        std::iter::from_fn(move || {
            let upcoming =
                counts.iter_mut().filter_map(|(action, n)| Some((self.time(*action, *n)?, *action, n)));
            let (at, action, n) = upcoming.min_by_key(|(at, ..)| *at).filter(|(at, ..)| *at < end)?;
            let requests = self.requests(action, *n, at);
            *n += 1;
            Some(Occurrence { at, action, requests })
        })
    }

    /// Returns how often an action occurs.
    pub fn per_second(self, action: Action) -> f64 {
        self.per_period(action) as f64 / (PERIOD_MINUTES * 60) as f64
    }

    /// Returns the number of steps, to within one per action.
    pub fn total_steps(self) -> u64 {
        let per_period: u64 = ACTIONS.into_iter().map(|action| self.per_period(action)).sum();
        per_period * u64::from(self.0.duration_minutes) / PERIOD_MINUTES
    }

    fn per_period(self, action: Action) -> u64 {
        let count = |resource| u64::from(self.count(resource));
        match action {
            Action::Change(Resource::Nodes | Resource::Widgets) => 0,
            Action::Change(r @ Resource::Leases) => count(r) * LEASE_RENEWALS_PER_MINUTE * PERIOD_MINUTES,
            Action::Change(r @ Resource::Pods) => count(r) * u64::from(self.0.pod_churn_percent),
            Action::Change(r @ (Resource::ConfigMaps | Resource::Secrets)) => count(r) * PERIOD_MINUTES,
            Action::GetNode => count(Resource::Nodes) * PERIOD_MINUTES,
            Action::ListPods => count(Resource::Pods).min(1) * LISTS_PER_MINUTE * PERIOD_MINUTES,
        }
    }

    /// Returns the time of an action's `n`th occurrence, which is the middle of its interval.
    fn time(self, action: Action, n: u64) -> Option<Duration> {
        let micros = ((2 * n + 1) * PERIOD_MINUTES * 30_000_000).checked_div(self.per_period(action))?;
        Some(Duration::from_micros(micros))
    }

    fn requests(self, action: Action, n: u64, at: Duration) -> Vec<Request> {
        let turn = |count: u32| (n % u64::from(count)) as u32;
        match action {
            Action::Change(Resource::Leases) => vec![objects::renew_lease(turn(self.0.nodes), at)],
            Action::Change(Resource::Pods) => {
                vec![
                    objects::delete_pod(&self.placement(n).0, n),
                    self.create_pod(n + u64::from(self.0.pods)),
                ]
            }
            Action::Change(resource) => {
                vec![objects::update_data(resource, turn(self.count(resource)), n + 1)]
            }
            Action::GetNode => vec![objects::get_node(turn(self.0.nodes))],
            Action::ListPods => vec![objects::list_pods(&objects::pod_namespace(turn(self.namespaces())))],
        }
    }

    fn namespaces(self) -> u32 {
        self.0.pods.div_ceil(PODS_PER_NAMESPACE)
    }

    /// Returns a Pod's namespace and node. Pod `id + pods` replaces Pod `id` in the same place.
    fn placement(self, id: u64) -> (String, u32) {
        let slot = (id % u64::from(self.0.pods)) as u32;
        (objects::pod_namespace(slot / PODS_PER_NAMESPACE), slot % self.0.nodes)
    }

    fn create_pod(self, id: u64) -> Request {
        let (namespace, node) = self.placement(id);
        objects::create_pod(&namespace, id, node)
    }
}
