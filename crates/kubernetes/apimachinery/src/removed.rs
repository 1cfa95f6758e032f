//! What earlier releases of Kubernetes could store, and the modelled release no longer has.
//!
//! The tables come from comparing the `generated.proto` files of `k8s.io/api` since v0.19. They omit versions that were
//! only served, such as `autoscaling/v2beta2`, and the fields of alpha versions.

use crate::catalog::Gvk;

/// An API version, its kinds that cannot be decoded, and the minor release that removed them.
const KINDS: &[(&str, &str, u8)] = &[
    ("batch/v2alpha1", "CronJob", 21),
    ("certificates.k8s.io/v1alpha1", "PodCertificateRequest", 35),
    ("coordination.k8s.io/v1alpha1", "LeaseCandidate", 32),
    ("discovery.k8s.io/v1alpha1", "EndpointSlice", 21),
    ("extensions/v1beta1", "PodSecurityPolicy", 25),
    ("flowcontrol.apiserver.k8s.io/v1alpha1", "FlowSchema PriorityLevelConfiguration", 29),
    ("networking.k8s.io/v1alpha1", "ClusterCIDR", 29),
    ("networking.k8s.io/v1alpha1", "IPAddress ServiceCIDR", 34),
    ("policy/v1beta1", "PodSecurityPolicy", 25),
    ("resource.k8s.io/v1alpha1", "PodScheduling ResourceClaim ResourceClaimTemplate ResourceClass", 27),
    (
        "resource.k8s.io/v1alpha2",
        "PodSchedulingContext ResourceClaim ResourceClaimTemplate ResourceClass",
        31,
    ),
    ("resource.k8s.io/v1alpha2", "ResourceClaimParameters ResourceClassParameters ResourceSlice", 31),
    ("resource.k8s.io/v1alpha3", "PodSchedulingContext", 32),
    ("resource.k8s.io/v1alpha3", "DeviceClass ResourceClaim ResourceClaimTemplate ResourceSlice", 34),
    ("scheduling.k8s.io/v1alpha1", "PriorityClass Workload", 36),
    ("scheduling.k8s.io/v1alpha2", "PodGroup Workload", 37),
    ("settings.k8s.io/v1alpha1", "PodPreset", 20),
    ("storagemigration.k8s.io/v1alpha1", "StorageVersionMigration", 35),
];

/// A type of the [`schema`](crate::schema), a protobuf number that it reserves, and the name that the field had.
const FIELDS: &[(&str, u32, &str)] = &[
    ("core/v1.EphemeralVolumeSource", 2, "readOnly"),
    ("core/v1.NodeAllocatableResourceClaimStatus", 3, "resources"),
    ("core/v1.PersistentVolumeClaimStatus", 6, "resizeStatus"),
    ("core/v1.PodResourceClaim", 2, "source"),
    ("core/v1.PodSpec", 42, "workloadRef"),
    ("core/v1.ServiceSpec", 15, "ipFamily"),
    ("core/v1.ServiceSpec", 16, "topologyKeys"),
    ("core/v1.VolumeResourceRequirements", 3, "claims"),
    ("meta/v1.ManagedFieldsEntry", 5, "fields"),
    ("meta/v1.ObjectMeta", 15, "clusterName"),
    ("meta/v1.ObjectMeta", 16, "initializers"),
    ("networking/v1.NetworkPolicy", 3, "status"),
    ("resource/v1.Device", 13, "nodeAllocatableResourceMappings"),
];

/// A resource that no longer exists in any version.
#[derive(Debug, PartialEq, Eq)]
pub struct Resource {
    /// The segment of its keys that follows the etcd prefix.
    pub key_segment: &'static str,
    /// The plural name.
    pub resource: &'static str,
    /// The kind of its objects.
    pub kind: &'static str,
}

impl Resource {
    /// Reports whether kubectl took a lowercase name for it, other than its plural.
    pub fn is_called(&self, name: &str) -> bool {
        self.kind.eq_ignore_ascii_case(name) || (self.kind, name) == ("PodSecurityPolicy", "psp")
    }
}

const fn resource(resource: &'static str, kind: &'static str) -> Resource {
    Resource { key_segment: resource, resource, kind }
}

/// The resources that no longer exist in any version.
pub const RESOURCES: &[Resource] = &[
    Resource { key_segment: "podsecuritypolicy", ..resource("podsecuritypolicies", "PodSecurityPolicy") },
    resource("clustercidrs", "ClusterCIDR"),
    resource("podpresets", "PodPreset"),
    resource("podschedulingcontexts", "PodSchedulingContext"),
    resource("podschedulings", "PodScheduling"),
    resource("resourceclaimparameters", "ResourceClaimParameters"),
    resource("resourceclasses", "ResourceClass"),
    resource("resourceclassparameters", "ResourceClassParameters"),
];

/// Returns the minor release that removed a kind or its version, such as 25 for 1.25.
pub fn minor_release(gvk: &Gvk) -> Option<u8> {
    let rows = KINDS.iter().filter(|row| row.0.split_once('/') == Some((&gvk.group, &gvk.version)));
    rows.filter(|row| row.1.split(' ').any(|kind| kind == gvk.kind)).map(|row| row.2).next()
}

/// Returns the JSON name of the removed field that had this protobuf number in a type, such as `core/v1.PodSpec`.
pub(crate) fn field(type_name: &str, number: u32) -> Option<&'static str> {
    FIELDS.iter().find(|row| (row.0, row.1) == (type_name, number)).map(|row| row.2)
}
