//! Resource names, URL paths, cache keys and owner references.

use crate::object;
use apimachinery::json::Json;

/// A resource of the API.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Resource {
    /// API group, empty for the core.
    pub group: String,
    /// API version, such as `v1`.
    pub version: String,
    /// Plural name, such as `pods`.
    pub plural: String,
    /// Kind, such as `Pod`.
    pub kind: String,
    /// Whether the resource is namespace-scoped.
    pub namespaced: bool,
}

impl Resource {
    /// Returns the `apiVersion`, such as `apps/v1`.
    pub fn api_version(&self) -> String {
        if self.group.is_empty() { self.version.clone() } else { format!("{}/{}", self.group, self.version) }
    }

    /// Returns the path of a collection; an empty namespace means all of them.
    pub fn collection(&self, namespace: &str) -> String {
        let root = if self.group.is_empty() {
            format!("/api/{}", self.version)
        } else {
            format!("/apis/{}/{}", self.group, self.version)
        };
        if self.namespaced && !namespace.is_empty() {
            format!("{root}/namespaces/{namespace}/{}", self.plural)
        } else {
            format!("{root}/{}", self.plural)
        }
    }

    /// Returns the path of an object, or of its subresource when that is not empty.
    pub fn path(&self, namespace: &str, name: &str, subresource: &str) -> String {
        let mut path = format!("{}/{name}", self.collection(namespace));
        if !subresource.is_empty() {
            path.push('/');
            path.push_str(subresource);
        }
        path
    }
}

/// The built-in resources used by the controllers.
pub mod resources {
    use crate::Resource;

    fn make(group: &str, version: &str, plural: &str, kind: &str, namespaced: bool) -> Resource {
        Resource {
            group: group.to_owned(),
            version: version.to_owned(),
            plural: plural.to_owned(),
            kind: kind.to_owned(),
            namespaced,
        }
    }

    macro_rules! known {
        ($($name:ident: $group:literal $version:literal $plural:literal $kind:literal $namespaced:literal;)*) => {
            $(#[doc = concat!("`", $group, "/", $version, ", Kind=", $kind, "`")]
            pub fn $name() -> Resource { make($group, $version, $plural, $kind, $namespaced) })*
        };
    }

    known! {
        pods: "" "v1" "pods" "Pod" true;
        nodes: "" "v1" "nodes" "Node" false;
        namespaces: "" "v1" "namespaces" "Namespace" false;
        services: "" "v1" "services" "Service" true;
        endpoints: "" "v1" "endpoints" "Endpoints" true;
        config_maps: "" "v1" "configmaps" "ConfigMap" true;
        secrets: "" "v1" "secrets" "Secret" true;
        service_accounts: "" "v1" "serviceaccounts" "ServiceAccount" true;
        events: "" "v1" "events" "Event" true;
        events_v1: "events.k8s.io" "v1" "events" "Event" true;
        deployments: "apps" "v1" "deployments" "Deployment" true;
        replica_sets: "apps" "v1" "replicasets" "ReplicaSet" true;
        stateful_sets: "apps" "v1" "statefulsets" "StatefulSet" true;
        daemon_sets: "apps" "v1" "daemonsets" "DaemonSet" true;
        controller_revisions: "apps" "v1" "controllerrevisions" "ControllerRevision" true;
        jobs: "batch" "v1" "jobs" "Job" true;
        cron_jobs: "batch" "v1" "cronjobs" "CronJob" true;
        claims: "" "v1" "persistentvolumeclaims" "PersistentVolumeClaim" true;
        volumes: "" "v1" "persistentvolumes" "PersistentVolume" false;
        storage_classes: "storage.k8s.io" "v1" "storageclasses" "StorageClass" false;
        disruption_budgets: "policy" "v1" "poddisruptionbudgets" "PodDisruptionBudget" true;
        autoscalers: "autoscaling" "v2" "horizontalpodautoscalers" "HorizontalPodAutoscaler" true;
        quotas: "" "v1" "resourcequotas" "ResourceQuota" true;
        leases: "coordination.k8s.io" "v1" "leases" "Lease" true;
        endpoint_slices: "discovery.k8s.io" "v1" "endpointslices" "EndpointSlice" true;
        cluster_roles: "rbac.authorization.k8s.io" "v1" "clusterroles" "ClusterRole" false;
        definitions: "apiextensions.k8s.io" "v1" "customresourcedefinitions" "CustomResourceDefinition" false;
        csi_nodes: "storage.k8s.io" "v1" "csinodes" "CSINode" false;
    }
}

/// Returns the cache key: `namespace/name`, or `name` for a cluster-scoped object.
pub fn key_of(obj: &Json) -> String {
    let metadata = obj.metadata();
    match metadata.namespace() {
        "" => metadata.name().to_owned(),
        namespace => [namespace, "/", metadata.name()].concat(),
    }
}

/// Splits a cache key into namespace and name.
pub fn split_key(key: &str) -> (&str, &str) {
    key.split_once('/').unwrap_or(("", key))
}

/// Builds a controller owner reference to `owner`.
pub fn owner_reference(owner: &Json, resource: &Resource) -> Json {
    object([
        ("apiVersion", resource.api_version().into()),
        ("kind", resource.kind.as_str().into()),
        ("name", owner.str_at("metadata.name").into()),
        ("uid", owner.str_at("metadata.uid").into()),
        ("controller", true.into()),
        ("blockOwnerDeletion", true.into()),
    ])
}
