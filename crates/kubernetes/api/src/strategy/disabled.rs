//! Drops the fields of features that are off by default (`dropDisabledFields` and its like).

use apimachinery::object::{Struct, Value};

/// The feature gate, a type and the path of its field.
const FIELDS: &[(&str, &str, &str)] = &[
    ("AtomicWriteVolumeUserFields", "core/v1.ClusterTrustBundleProjection", "user"),
    ("AtomicWriteVolumeUserFields", "core/v1.ConfigMapVolumeSource", "defaultUser"),
    ("AtomicWriteVolumeUserFields", "core/v1.DownwardAPIVolumeFile", "user"),
    ("AtomicWriteVolumeUserFields", "core/v1.DownwardAPIVolumeSource", "defaultUser"),
    ("AtomicWriteVolumeUserFields", "core/v1.KeyToPath", "user"),
    ("AtomicWriteVolumeUserFields", "core/v1.PodCertificateProjection", "user"),
    ("AtomicWriteVolumeUserFields", "core/v1.ProjectedVolumeSource", "defaultUser"),
    ("AtomicWriteVolumeUserFields", "core/v1.SecretVolumeSource", "defaultUser"),
    ("AtomicWriteVolumeUserFields", "core/v1.ServiceAccountTokenProjection", "user"),
    ("CSIVolumeHealth", "core/v1.PersistentVolumeClaimStatus", "healthStatus"),
    ("CSIVolumeHealth", "core/v1.PodStatus", "volumeHealth"),
    ("CSIVolumeHealth", "storage/v1.CSINodeStatus", "storageHealth"),
    ("ContainerStopSignals", "core/v1.Container", "lifecycle.stopSignal"),
    ("ContainerStopSignals", "core/v1.EphemeralContainer", "lifecycle.stopSignal"),
    ("DRADerivedAttributes", "resource/v1.DeviceSubRequest", "derivedAttributes"),
    ("DRADerivedAttributes", "resource/v1.ExactDeviceRequest", "derivedAttributes"),
    ("DRADeviceCompatibilityGroups", "resource/v1.DeviceCounterConsumption", "compatibilityGroups"),
    ("DRANodeAllocatableResources", "core/v1.PodStatus", "nodeAllocatableResourceClaimStatuses"),
    ("DRANodeAllocatableResources", "resource/v1.Device", "nodeAllocatableResources"),
    ("DRAOptionalNodeOperations", "resource/v1.DeviceRequestAllocationResult", "skipNodeOperations"),
    ("DRAOptionalNodeOperations", "resource/v1.ResourceSliceSpec", "skipNodeOperations"),
    ("DRAPartitionableDevicesType", "resource/v1.ResourceSliceSpec", "partitionTypeAttribute"),
    ("EmptyDirVolumeMode", "core/v1.EmptyDirVolumeSource", "mode"),
    ("EvictionRequestAPI", "core/v1.PodSpec", "evictionResponders"),
    ("GRPCContainerProbeTLS", "core/v1.GRPCAction", "mode"),
    ("GenericWorkload", "core/v1.PodSpec", "schedulingGroup"),
    ("H2CContainerProbe", "core/v1.HTTPGetAction", "protocol"),
    ("InPlacePodVerticalScalingSchedulerPreemption", "core/v1.NodeSpec", "podPreemptionPolicy"),
    ("VolumeBindMountOptions", "core/v1.VolumeMount", "bindMountOptions"),
    ("WorkloadWithJob", "batch/v1.JobSpec", "scheduling"),
];

/// Removes the fields of each disabled feature, unless the old object already uses that feature.
pub(super) fn drop_fields(new: &mut Struct, old: Option<&Struct>) {
    let (mut gates, mut kept) = (Vec::new(), Vec::new());
    find_gates(new, &mut gates);
    if gates.is_empty() {
        return;
    }
    old.inspect(|old| find_gates(old, &mut kept));
    gates.retain(|gate| !kept.contains(gate));
    remove(new, &gates);
}

/// Returns the gates and paths of the gated fields of a struct's type.
fn fields_of(s: &Struct) -> impl Iterator<Item = (&'static str, &'static str)> + use<> {
    let name = s.ty().name;
    FIELDS.iter().filter(move |(_, ty, _)| *ty == name).map(|&(gate, _, path)| (gate, path))
}

/// Appends the gate of each gated field that is set, at any depth.
fn find_gates(s: &Struct, out: &mut Vec<&'static str>) {
    out.extend(fields_of(s).filter(|(_, path)| s.has(path)).map(|(gate, _)| gate));
    for (_, value) in s.iter() {
        let values = if let Value::List(list) = value { list } else { std::slice::from_ref(value) };
        values.iter().filter_map(Value::as_struct).for_each(|inner| find_gates(inner, out));
    }
}

/// Removes the fields of `gates` at any depth. A struct in a field's path goes with it if nothing else is left.
fn remove(s: &mut Struct, gates: &[&str]) {
    for (_, path) in fields_of(s).filter(|(gate, _)| gates.contains(gate)) {
        if s.remove_at(path).is_some()
            && let Some((parent, _)) = path.split_once('.')
            && s.struct_at(parent).is_some_and(Struct::is_empty)
        {
            s.remove(parent);
        }
    }
    for (_, value) in s.iter_mut() {
        let values = if let Value::List(list) = value { list } else { std::slice::from_mut(value) };
        values.iter_mut().filter_map(Value::as_struct_mut).for_each(|inner| remove(inner, gates));
    }
}

#[test]
fn the_table_has_only_known_fields() {
    for (_, ty, path) in FIELDS {
        let field = path.split('.').next().unwrap();
        assert!(Struct::named(ty).expect(ty).field(field).is_some(), "{ty} {path}");
    }
}
