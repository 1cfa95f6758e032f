//! The admission plugins of kube-apiserver (`pkg/kubeapiserver/options/plugins.go`).

/// The modelled mutating plugins, in execution order. All are enabled by default.
pub(super) const MUTATING: &[&str] = &[
    "NamespaceLifecycle",
    "LimitRanger",
    "ServiceAccount",
    "TaintNodesByCondition",
    "Priority",
    "DefaultTolerationSeconds",
    "DefaultStorageClass",
    "StorageObjectInUseProtection",
    "RuntimeClass",
    "DefaultIngressClass",
    "MutatingAdmissionWebhook",
];

/// The modelled validating plugins, in execution order. All are enabled by default.
pub(super) const VALIDATING: &[&str] = &[
    "LimitRanger",
    "ServiceAccount",
    "PodSecurity",
    "Priority",
    "PersistentVolumeClaimResize",
    "RuntimeClass",
    "ValidatingAdmissionPolicy",
    "ValidatingAdmissionWebhook",
    "ResourceQuota",
];

/// Plugins that may be enabled but admit everything here: upstream's remaining defaults, AlwaysAdmit, and
/// NodeRestriction, which kubeadm enables and which forbids nothing that the simulated kubelets do.
const PASS_THROUGH: &[&str] = &[
    "AlwaysAdmit",
    "NodeRestriction",
    "PodGroupProtection",
    "CertificateApproval",
    "CertificateSigning",
    "ClusterTrustBundleAttest",
    "CertificateSubjectRestriction",
    "PodTopologyLabels",
    "PodGroupWorkloadExists",
    "NodeDeclaredFeatureValidator",
    "JobValidation",
    "PodResizeValidator",
    "MutatingAdmissionPolicy",
];

/// Plugins that cannot be enabled because they are not modelled.
pub const NOT_MODELLED: &[&str] = &[
    "NamespaceAutoProvision",
    "NamespaceExists",
    "LimitPodHardAntiAffinityTopology",
    "AlwaysPullImages",
    "ImagePolicyWebhook",
    "PodNodeSelector",
    "PodTolerationRestriction",
    "EventRateLimit",
    "ExtendedResourceToleration",
    "OwnerReferencesPermissionEnforcement",
    "DenyServiceExternalIPs",
    "AlwaysDeny",
];

/// Returns whether upstream has a plugin of this name.
pub fn is_known(name: &str) -> bool {
    [MUTATING, VALIDATING, PASS_THROUGH, NOT_MODELLED].iter().any(|list| list.contains(&name))
}
