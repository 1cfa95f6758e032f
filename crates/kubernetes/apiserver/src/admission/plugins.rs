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

/// Upstream's remaining default plugins, which admit everything here.
const PASS_THROUGH: &[&str] = &[
    "PodGroupProtection",
    "CertificateApproval",
    "CertificateSigning",
    "ClusterTrustBundleAttest",
    "CertificateSubjectRestriction",
    "PodTopologyLabels",
    "NodeDeclaredFeatureValidator",
    "PodResizeValidator",
    "MutatingAdmissionPolicy",
];

/// The plugins that are off by default. None of them is modelled.
const OPTIONAL: &[&str] = &[
    "AlwaysAdmit",
    "NodeRestriction",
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

/// Returns whether upstream enables the plugin by default.
pub fn is_default(name: &str) -> bool {
    [MUTATING, VALIDATING, PASS_THROUGH].iter().any(|list| list.contains(&name))
}

/// Returns whether upstream has a plugin of this name.
pub fn is_known(name: &str) -> bool {
    is_default(name) || OPTIONAL.contains(&name)
}
