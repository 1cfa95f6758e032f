//! Describes the volume sources of Pods and PersistentVolumes.

use super::common::{cut, int, joined, or_none};
use super::prefix_writer::{PrefixWriter, pairs, put};
use super::storage::claim;
use FieldFormat::{List, Map, Maybe, Number, Secret, Switch, Text, Texts};
use apimachinery::json::Json;
use apimachinery::jsonpath::go_print;

#[derive(Clone, Copy)]
enum FieldFormat {
    Text,
    Number,
    Switch,
    /// A string, or `<none>` if unset.
    Maybe,
    /// Comma-separated strings.
    Texts,
    /// Go's `[a b]`.
    List,
    /// Go's `map[a:b]`.
    Map,
    /// A Secret reference.
    Secret,
}

/// A volume source's field name, description and rows.
type Source = (&'static str, &'static str, &'static [(&'static str, &'static str, FieldFormat)]);

const FS: (&str, &str, FieldFormat) = ("FSType:", "fsType", Text);
const READ_ONLY: (&str, &str, FieldFormat) = ("ReadOnly:", "readOnly", Switch);
const SECRET: (&str, &str, FieldFormat) = ("SecretRef:", "secretRef", Secret);

#[rustfmt::skip]
const SOURCES: &[Source] = &[
    ("hostPath", "HostPath (bare host directory volume)",
        &[("Path:", "path", Text), ("HostPathType:", "type", Maybe)]),
    ("gcePersistentDisk", "GCEPersistentDisk (a Persistent Disk resource in Google Compute Engine)",
        &[("PDName:", "pdName", Text), FS, ("Partition:", "partition", Number), READ_ONLY]),
    ("awsElasticBlockStore", "AWSElasticBlockStore (a Persistent Disk resource in AWS)",
        &[("VolumeID:", "volumeID", Text), FS, ("Partition:", "partition", Number), READ_ONLY]),
    ("gitRepo", "GitRepo (a volume that is pulled from git when the pod is created)",
        &[("Repository:", "repository", Text), ("Revision:", "revision", Text)]),
    ("secret", "Secret (a volume populated by a Secret)",
        &[("SecretName:", "secretName", Text), ("Optional:", "optional", Switch)]),
    ("configMap", "ConfigMap (a volume populated by a ConfigMap)",
        &[("Name:", "name", Text), ("Optional:", "optional", Switch)]),
    ("nfs", "NFS (an NFS mount that lasts the lifetime of a pod)",
        &[("Server:", "server", Text), ("Path:", "path", Text), READ_ONLY]),
    ("iscsi", "ISCSI (an ISCSI Disk resource that is attached to a kubelet's host machine and then exposed to the pod)",
        &[("TargetPortal:", "targetPortal", Text), ("IQN:", "iqn", Text), ("Lun:", "lun", Number),
          ("ISCSIInterface", "iscsiInterface", Text), FS, READ_ONLY, ("Portals:", "portals", List),
          ("DiscoveryCHAPAuth:", "chapAuthDiscovery", Switch), ("SessionCHAPAuth:", "chapAuthSession", Switch), SECRET,
          ("InitiatorName:", "initiatorName", Maybe)]),
    ("persistentVolumeClaim", "PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)",
        &[("ClaimName:", "claimName", Text), READ_ONLY]),
    ("rbd", "RBD (a Rados Block Device mount on the host that shares a pod's lifetime)",
        &[("CephMonitors:", "monitors", List), ("RBDImage:", "image", Text), FS, ("RBDPool:", "pool", Text),
          ("RadosUser:", "user", Text), ("Keyring:", "keyring", Text), SECRET, READ_ONLY]),
    ("quobyte", "Quobyte (a Quobyte mount on the host that shares a pod's lifetime)",
        &[("Registry:", "registry", Text), ("Volume:", "volume", Text), READ_ONLY]),
    ("azureDisk", "AzureDisk (an Azure Data Disk mount on the host and bind mount to the pod)",
        &[("DiskName:", "diskName", Text), ("DiskURI:", "diskURI", Text), ("Kind: ", "kind", Text), FS,
          ("CachingMode:", "cachingMode", Text), READ_ONLY]),
    ("vsphereVolume", "vSphereVolume (a Persistent Disk resource in vSphere)",
        &[("VolumePath:", "volumePath", Text), FS, ("StoragePolicyName:", "storagePolicyName", Text)]),
    ("cinder", "Cinder (a Persistent Disk resource in OpenStack)",
        &[("VolumeID:", "volumeID", Text), FS, READ_ONLY, SECRET]),
    ("photonPersistentDisk", "PhotonPersistentDisk (a Persistent Disk resource in photon platform)",
        &[("PdID:", "pdID", Text), FS]),
    ("portworxVolume", "PortworxVolume (a Portworx Volume resource)", &[("VolumeID:", "volumeID", Text)]),
    ("cephfs", "CephFS (a CephFS mount on the host that shares a pod's lifetime)",
        &[("Monitors:", "monitors", List), ("Path:", "path", Text), ("User:", "user", Text),
          ("SecretFile:", "secretFile", Text), SECRET, READ_ONLY]),
    ("storageos", "StorageOS (a StorageOS Persistent Disk resource)",
        &[("VolumeName:", "volumeName", Text), ("VolumeNamespace:", "volumeNamespace", Text), FS, READ_ONLY]),
    ("fc", "FC (a Fibre Channel disk)",
        &[("TargetWWNs:", "targetWWNs", Texts), ("LUN:", "lun", Maybe), FS, READ_ONLY]),
    ("flexVolume", "FlexVolume (a generic volume resource that is provisioned/attached using an exec based plugin)",
        &[("Driver:", "driver", Text), FS, SECRET, READ_ONLY, ("Options:", "options", Map)]),
    ("flocker", "Flocker (a Flocker volume mounted by the Flocker agent)",
        &[("DatasetName:", "datasetName", Text), ("DatasetUUID:", "datasetUUID", Text)]),
    ("image", "Image (a container image or OCI artifact)",
        &[("Reference:", "reference", Text), ("PullPolicy:", "pullPolicy", Text)]),
    ("local", "LocalVolume (a persistent volume backed by local storage on a node)", &[("Path:", "path", Text)]),
];

const GLUSTERFS: &str = "Glusterfs (a Glusterfs mount on the host that shares a pod's lifetime)";
const SCALEIO: &str = "ScaleIO (a persistent volume backed by a block device in ScaleIO)";
const AZURE_FILE: &str = "AzureFile (an Azure File Service mount on the host and bind mount to the pod)";
const SCALEIO_HEAD: [(&str, &str, FieldFormat); 6] = [
    ("Gateway:", "gateway", Text),
    ("System:", "system", Text),
    ("Protection Domain:", "protectionDomain", Text),
    ("Storage Pool:", "storagePool", Text),
    ("Storage Mode:", "storageMode", Text),
    ("VolumeName:", "volumeName", Text),
];

/// Pod volume sources that differ from their PersistentVolume counterparts.
#[rustfmt::skip]
const POD_SOURCES: &[Source] = &[
    ("glusterfs", GLUSTERFS, &[("EndpointsName:", "endpoints", Text), ("Path:", "path", Text), READ_ONLY]),
    ("scaleIO", SCALEIO, &[SCALEIO_HEAD[0], SCALEIO_HEAD[1], SCALEIO_HEAD[2], SCALEIO_HEAD[3], SCALEIO_HEAD[4],
        SCALEIO_HEAD[5], FS, READ_ONLY]),
    ("azureFile", AZURE_FILE, &[("SecretName:", "secretName", Text), ("ShareName:", "shareName", Text), READ_ONLY]),
];

/// The sources of PersistentVolumes.
#[rustfmt::skip]
const PV_SOURCES: &[Source] = &[
    ("glusterfs", GLUSTERFS, &[("EndpointsName:", "endpoints", Text),
        ("EndpointsNamespace:", "endpointsNamespace", Maybe), ("Path:", "path", Text), READ_ONLY]),
    ("scaleIO", SCALEIO, &[SCALEIO_HEAD[0], SCALEIO_HEAD[1], SCALEIO_HEAD[2], SCALEIO_HEAD[3], SCALEIO_HEAD[4],
        SCALEIO_HEAD[5], ("SecretName:", "secretRef.name", Text), ("SecretNamespace:", "secretRef.namespace", Text), FS,
        READ_ONLY]),
    ("azureFile", AZURE_FILE, &[("SecretName:", "secretName", Text), ("SecretNamespace:", "secretNamespace", Text),
        ("ShareName:", "shareName", Text), READ_ONLY]),
];

fn shown(source: &Json, path: &str, show: FieldFormat) -> String {
    let v = source.at(path);
    match show {
        Text => source.str_at(path).to_owned(),
        Number => int(source, path).to_string(),
        Switch => (source.bool_at(path) == Some(true)).to_string(),
        Maybe => match v {
            None if path == "endpointsNamespace" => "<unset>".into(),
            v => v.map_or("<none>".into(), |v| super::common::plain(Some(v))),
        },
        Texts => joined(source, path, ", "),
        List => v.map_or("[]".into(), go_print),
        Map => v.map_or("map[]".into(), go_print),
        Secret => match v {
            None => "nil".into(),
            Some(s) if s.get("namespace").is_some() => {
                format!("&SecretReference{{Name:{},Namespace:{},}}", s.str_at("name"), s.str_at("namespace"))
            }
            Some(s) => format!("&LocalObjectReference{{Name:{},}}", s.str_at("name")),
        },
    }
}

/// Writes CSI volume attributes as `a=b`, truncating long ones.
fn attributes(w: &mut PrefixWriter, map: Option<&Json>) {
    w.write(2, "VolumeAttributes:\t");
    let all = pairs(map);
    if all.is_empty() {
        w.line("<none>");
    }
    for (i, a) in all.iter().enumerate() {
        if i != 0 {
            w.write(2, "");
            w.write(2, "\t");
        }
        let (text, more) = if a.len() > 140 { (cut(a, 140), "...") } else { (a.as_str(), "") };
        put!(w, 2, "{text}{more}\n");
    }
}

/// Describes the source of a Pod volume or, if `persistent`, of a PersistentVolume.
pub(crate) fn source(w: &mut PrefixWriter, volume: &Json, persistent: bool) {
    let other = if persistent { PV_SOURCES } else { POD_SOURCES };
    if let Some((field, about, rows)) = SOURCES.iter().chain(other).find(|s| volume.get(s.0).is_some()) {
        let source = &volume.at(field).cloned().unwrap_or_default();
        w.row(2, "Type", about);
        for (title, path, show) in *rows {
            put!(w, 2, "{title}\t{}\n", shown(source, path, *show));
        }
    } else if let Some(e) = volume.get("emptyDir") {
        w.row(2, "Type", "EmptyDir (a temporary directory that shares a pod's lifetime)");
        w.row(2, "Medium", e.str_at("medium"));
        let limit = e.str_at("sizeLimit");
        let none =
            limit.is_empty() || apimachinery::quantity::Quantity::parse(limit).is_ok_and(|q| q.sign() <= 0);
        w.row(2, "SizeLimit", if none { "<unset>" } else { limit });
    } else if let Some(p) = volume.get("projected") {
        w.row(2, "Type", "Projected (a volume that contains injected data from multiple sources)");
        for s in p.items_at("sources") {
            let optional = |o: &Json| o.bool_at("optional") == Some(true);
            if let Some(s) = s.get("secret") {
                w.row(2, "SecretName", s.str_at("name"));
                w.row(2, "Optional", optional(s));
            } else if s.get("downwardAPI").is_some() {
                w.row(2, "DownwardAPI", true);
            } else if let Some(c) = s.get("configMap") {
                w.row(2, "ConfigMapName", c.str_at("name"));
                w.row(2, "Optional", optional(c));
            } else if let Some(t) = s.get("serviceAccountToken") {
                w.row(2, "TokenExpirationSeconds", int(t, "expirationSeconds"));
            }
        }
    } else if let Some(d) = volume.get("downwardAPI") {
        w.row(2, "Type", "DownwardAPI (a volume populated by information about the pod)");
        w.write(2, "Items:\n");
        for i in d.items_at("items") {
            for from in ["fieldRef.fieldPath", "resourceFieldRef.resource"] {
                if i.at(from).is_some() {
                    put!(w, 3, "{} -> {}\n", i.str_at(from), i.str_at("path"));
                }
            }
        }
    } else if let Some(e) = volume.get("ephemeral") {
        w.row(2, "Type", "EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)");
        if let Some(template) = e.get("volumeClaimTemplate") {
            w.indent += 2;
            claim(w, template, None);
            w.indent -= 2;
        }
    } else if let Some(c) = volume.get("csi") {
        w.row(2, "Type", "CSI (a Container Storage Interface (CSI) volume source)");
        w.row(2, "Driver", c.str_at("driver"));
        w.row(2, "FSType", c.str_at("fsType"));
        if persistent {
            w.row(2, "VolumeHandle", c.str_at("volumeHandle"));
        }
        w.row(2, "ReadOnly", c.bool_at("readOnly") == Some(true));
        attributes(w, c.get("volumeAttributes"));
    } else {
        w.write(1, "<unknown>\n");
    }
}

/// Describes the volumes of a Pod spec, indented by `space`.
pub(crate) fn volumes(w: &mut PrefixWriter, spec: &Json, space: &str) {
    let all = spec.items_at("volumes");
    if all.is_empty() {
        put!(w, 0, "{space}Volumes:\t{}\n", or_none(""));
        return;
    }
    put!(w, 0, "{space}Volumes:\n");
    for v in all {
        put!(w, 1, "{}{}:\n", if space.is_empty() { "" } else { " " }, v.str_at("name"));
        source(w, v, false);
    }
}
