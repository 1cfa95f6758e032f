//! Volumes of a `PodSpec`: names, one source each, and what each source needs.

use super::options::Options;
use super::util::{all, dns_label, named, required, required_one_of};
use super::{Errors, claim, projected, volumes_legacy as legacy};
use apimachinery::field::{FieldError, Path};
use apimachinery::meta::{inclusive_range_error, is_dns1123_subdomain, name_is_dns_subdomain};
use apimachinery::object::Struct;
use collect::CollectTree;
use gocompat::strconv::quote;
use indexmap::IndexMap;
use std::collections::BTreeSet;

const FILE_MODE: &str = "must be a number between 0 and 0777 (octal), both inclusive";

/// Sources of the valid volumes, by name.
pub(super) type Sources<'a> = IndexMap<&'a str, &'a Struct>;

/// The name of the Pod whose volumes these are; empty for a template.
pub(super) fn validate<'a>(
    out: &mut Errors,
    spec: &'a Struct,
    pod_name: &str,
    path: &Path,
    opts: &Options,
) -> Sources<'a> {
    let mut names = BTreeSet::new();
    let mut sources = Sources::new();
    let claims: BTreeSet<String> = spec
        .structs_at("volumes")
        .filter(|v| !pod_name.is_empty() && v.has("ephemeral"))
        .map(|v| format!("{pod_name}-{}", v.str_at("name")))
        .collect_tree();
    for (i, v) in spec.structs_at("volumes").enumerate() {
        let p = path.index(i);
        let name = v.str_at("name");
        let mut el = Errors::new();
        source(&mut el, v, &p, pod_name, opts);
        if required(&mut el, v, "name", &p) {
            dns_label(&mut el, name, &p.child("name"));
        }
        if names.contains(name) {
            el.push(FieldError::duplicate(&p.child("name"), name));
        }
        if el.is_empty() {
            names.insert(name);
            sources.insert(name, v);
        }
        out.append(&mut el);
        let claim = v.str_at("persistentVolumeClaim.claimName");
        if v.has("persistentVolumeClaim") && claims.contains(claim) {
            out.push(FieldError::invalid(
                &p.child("persistentVolumeClaim").child("claimName"),
                claim,
                "must not reference a PVC that gets created for an ephemeral volume",
            ));
        }
    }
    sources
}

type Check = fn(&mut Errors, &Struct, &Path);

/// Volume sources in validation order: JSON name, name in the duplicate-source error, path segment, and
/// check.
const SOURCES: &[(&str, &str, &str, Check)] = &[
    ("hostPath", "hostPath", "hostPath", host_path),
    ("gitRepo", "gitRepo", "gitRepo", legacy::git_repo),
    ("gcePersistentDisk", "gcePersistentDisk", "persistentDisk", legacy::gce_persistent_disk),
    ("awsElasticBlockStore", "awsElasticBlockStore", "awsElasticBlockStore", legacy::aws_elastic_block_store),
    ("secret", "secret", "secret", secret),
    ("nfs", "nfs", "nfs", nfs),
    ("iscsi", "iscsi", "iscsi", legacy::iscsi),
    ("glusterfs", "glusterfs", "glusterfs", legacy::glusterfs),
    ("flocker", "flocker", "flocker", legacy::flocker),
    ("persistentVolumeClaim", "persistentVolumeClaim", "persistentVolumeClaim", claim_source),
    ("rbd", "rbd", "rbd", legacy::rbd),
    ("cinder", "cinder", "cinder", legacy::cinder),
    ("cephfs", "cephFS", "cephfs", legacy::cephfs),
    ("quobyte", "quobyte", "quobyte", legacy::quobyte),
    ("downwardAPI", "downwarAPI", "downwardAPI", projected::downward_api),
    ("fc", "fc", "fc", legacy::fc),
    ("flexVolume", "flexVolume", "flexVolume", legacy::flex_volume),
    ("configMap", "configMap", "configMap", config_map),
    ("azureFile", "azureFile", "azureFile", legacy::azure_file),
    ("vsphereVolume", "vsphereVolume", "vsphereVolume", legacy::vsphere),
    ("photonPersistentDisk", "photonPersistentDisk", "photonPersistentDisk", legacy::photon),
    ("portworxVolume", "portworxVolume", "portworxVolume", legacy::portworx),
    ("azureDisk", "azureDisk", "azureDisk", legacy::azure_disk),
    ("storageos", "storageos", "storageos", legacy::storage_os),
    ("projected", "projected", "projected", none),
    ("scaleIO", "scaleIO", "scaleIO", legacy::scale_io),
    ("csi", "csi", "csi", csi),
    ("ephemeral", "ephemeral", "ephemeral", none),
    ("image", "image", "image", none),
];

fn none(_: &mut Errors, _: &Struct, _: &Path) {}

fn source(out: &mut Errors, v: &Struct, path: &Path, pod_name: &str, opts: &Options) {
    let mut n = 0;
    if let Some(e) = v.struct_at("emptyDir") {
        n += 1;
        if e.quantity_at("sizeLimit").is_some_and(|q| q.sign() < 0) {
            out.push(FieldError::forbidden(
                &path.child("emptyDir").child("sizeLimit"),
                "SizeLimit field must be a valid resource quantity",
            ));
        }
    }
    for (name, second, own, check) in SOURCES {
        let Some(s) = v.struct_at(name) else { continue };
        if n > 0 {
            out.push(FieldError::forbidden(&path.child(second), "may not specify more than 1 volume type"));
        } else {
            n += 1;
            let p = path.child(own);
            check(out, s, &p);
            match *name {
                "projected" => projected::validate(out, s, &p, opts),
                "ephemeral" => ephemeral(out, s, v.str_at("name"), pod_name, path),
                "image" => {
                    if !opts.allow_empty_image_reference {
                        required(out, s, "reference", &p);
                    }
                    pull_policy(out, s.str_at("pullPolicy"), &p.child("pullPolicy"));
                }
                _ => {}
            }
        }
        if *name == "iscsi" {
            let name = v.str_at("name");
            if s.has("initiatorName") && name.len() + 1 + s.str_at("targetPortal").len() > 64 {
                out.push(FieldError::invalid(&path.child("name"), name, "Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is specified."));
            }
        }
    }
    if n == 0 {
        out.push(FieldError::required(path, "must specify a volume type"));
    }
}

/// `validatePullPolicy`
pub(super) fn pull_policy(out: &mut Errors, policy: &str, path: &Path) {
    required_one_of(out, policy, &["Always", "IfNotPresent", "Never"], path);
}

fn ephemeral(out: &mut Errors, s: &Struct, volume: &str, pod_name: &str, path: &Path) {
    let p = path.child("ephemeral").child("volumeClaimTemplate");
    match s.struct_at("volumeClaimTemplate") {
        None => out.push(FieldError::required(&p, "")),
        Some(t) => claim::template(out, t, &p),
    }
    if !pod_name.is_empty() && !volume.is_empty() {
        let claim = format!("{pod_name}-{volume}");
        for m in name_is_dns_subdomain(&claim, false) {
            out.push(FieldError::invalid(
                &path.child("name"),
                volume,
                format!("PVC name {}: {m}", quote(&claim)),
            ));
        }
    }
}

fn host_path(out: &mut Errors, s: &Struct, path: &Path) {
    if !required(out, s, "path", path) {
        return;
    }
    no_backsteps(out, s.str_at("path"), &path.child("path"));
    const TYPES: &[&str] = &[
        "",
        "BlockDevice",
        "CharDevice",
        "Directory",
        "DirectoryOrCreate",
        "File",
        "FileOrCreate",
        "Socket",
    ];
    if s.has("type") && !TYPES.contains(&s.str_at("type")) {
        out.push(FieldError::not_supported(&path.child("type"), named(s.str_at("type")), TYPES));
    }
}

/// `defaultMode` and the like.
pub(super) fn mode(out: &mut Errors, s: &Struct, name: &str, path: &Path) {
    if let Some(m) = s.int_at(name)
        && !(0..=0o777).contains(&m)
    {
        out.push(FieldError::invalid(&path.child(name), m, FILE_MODE));
    }
}

fn items(out: &mut Errors, s: &Struct, path: &Path) {
    for (i, k) in s.structs_at("items").enumerate() {
        key_to_path(out, k, &path.child("items").index(i));
    }
}

/// `validateKeyToPath`
pub(super) fn key_to_path(out: &mut Errors, k: &Struct, path: &Path) {
    required(out, k, "key", path);
    required(out, k, "path", path);
    local_non_reserved_path(out, k.str_at("path"), &path.child("path"));
    mode(out, k, "mode", path);
}

fn secret(out: &mut Errors, s: &Struct, path: &Path) {
    required(out, s, "secretName", path);
    mode(out, s, "defaultMode", path);
    items(out, s, path);
}

fn config_map(out: &mut Errors, s: &Struct, path: &Path) {
    required(out, s, "name", path);
    mode(out, s, "defaultMode", path);
    items(out, s, path);
}

fn claim_source(out: &mut Errors, s: &Struct, path: &Path) {
    required(out, s, "claimName", path);
}

fn nfs(out: &mut Errors, s: &Struct, path: &Path) {
    required(out, s, "server", path);
    required(out, s, "path", path);
    if !s.str_at("path").starts_with('/') {
        out.push(FieldError::invalid(&path.child("path"), s.str_at("path"), "must be an absolute path"));
    }
}

fn csi(out: &mut Errors, s: &Struct, path: &Path) {
    let driver = s.str_at("driver");
    if required(out, s, "driver", path) {
        if driver.len() > 63 {
            out.push(FieldError::too_long(&path.child("driver"), 63));
        }
        all(out, &path.child("driver"), driver, is_dns1123_subdomain(&driver.to_lowercase()));
    }
    if let Some(r) = s.struct_at("nodePublishSecretRef")
        && required(out, r, "name", &path.child("nodePublishSecretRef"))
    {
        let name = r.str_at("name");
        all(out, &path.child("name"), name, name_is_dns_subdomain(name, false));
    }
}

/// `validatePathNoBacksteps`
pub(super) fn no_backsteps(out: &mut Errors, target: &str, path: &Path) {
    if target.split('/').any(|e| e == "..") {
        out.push(FieldError::invalid(path, target, "must not contain '..'"));
    }
}

/// `validateLocalDescendingPath`
pub(super) fn local_descending_path(out: &mut Errors, target: &str, path: &Path) {
    if target.starts_with('/') {
        out.push(FieldError::invalid(path, target, "must be a relative path"));
    }
    no_backsteps(out, target, path);
}

/// `ValidateLocalNonReservedPath`
pub(super) fn local_non_reserved_path(out: &mut Errors, target: &str, path: &Path) {
    local_descending_path(out, target, path);
    if target.starts_with("..") && !target.starts_with("../") {
        out.push(FieldError::invalid(path, target, "must not start with '..'"));
    }
}

/// Checks that a partition or LUN is in `0..=255`.
pub(super) fn byte(out: &mut Errors, n: i64, lo: i64, path: &Path) {
    if !(0..=255).contains(&n) {
        out.push(FieldError::invalid(path, n, inclusive_range_error(lo, 255)));
    }
}
