//! Projected and downwardAPI volumes.

use super::Errors;
use super::certificates::{self, Files};
use super::env::{container_resource_selector, object_field_selector};
use super::options::Options;
use super::util::required;
use super::volumes::{key_to_path, local_non_reserved_path, mode};
use apimachinery::field::{FieldError, Path};
use apimachinery::object::Struct;
use apimachinery::types::OrZero;
use apimachinery::types::corev1::VolumeProjection;
use std::collections::BTreeSet;

const FIELDS: &[&str] =
    &["metadata.annotations", "metadata.labels", "metadata.name", "metadata.namespace", "metadata.uid"];

pub(super) fn downward_api(out: &mut Errors, s: &Struct, path: &Path) {
    mode(out, s, "defaultMode", path);
    for f in s.structs_at("items") {
        downward_file(out, f, path);
    }
}

fn downward_file(out: &mut Errors, f: &Struct, path: &Path) {
    required(out, f, "path", path);
    local_non_reserved_path(out, f.str_at("path"), &path.child("path"));
    if let Some(r) = f.struct_at("fieldRef") {
        object_field_selector(out, r, FIELDS, &path.child("fieldRef"));
        if f.has("resourceFieldRef") {
            let m = "fieldRef and resourceFieldRef can not be specified simultaneously";
            out.push(FieldError::invalid(path, "resource", m));
        }
    } else if let Some(r) = f.struct_at("resourceFieldRef") {
        container_resource_selector(out, r, true, &path.child("resourceFieldRef"));
    } else {
        out.push(FieldError::required(path, "one of fieldRef and resourceFieldRef is required"));
    }
    mode(out, f, "mode", path);
}

pub(super) fn validate(out: &mut Errors, s: &Struct, path: &Path, opts: &Options) {
    mode(out, s, "defaultMode", path);
    let mut paths: BTreeSet<String> = BTreeSet::new();
    for (i, source) in s.structs_at("sources").enumerate() {
        let p = path.child("sources").index(i);
        let mut n = 0;
        for name in ["secret", "configMap"] {
            let Some(x) = source.struct_at(name) else { continue };
            n += 1;
            let p = p.child(name);
            required(out, x, "name", &p);
            for (i, k) in x.structs_at("items").enumerate() {
                key_to_path(out, k, &p.child("items").index(i));
                let target = k.str_at("path");
                if !target.is_empty() && !paths.insert(target.to_owned()) {
                    out.push(FieldError::invalid(path, x.str_at("name"), "conflicting duplicate paths"));
                }
            }
        }
        if let Some(x) = source.struct_at("downwardAPI") {
            n += 1;
            for f in x.structs_at("items") {
                downward_file(out, f, &p.child("downwardAPI"));
                let target = f.str_at("path");
                if !target.is_empty() && !paths.insert(target.to_owned()) {
                    out.push(FieldError::invalid(path, target, "conflicting duplicate paths"));
                }
            }
        }
        if let Some(x) = source.struct_at("serviceAccountToken") {
            n += 1;
            let seconds = x.int_at("expirationSeconds").unwrap_or(0);
            let p = p.child("serviceAccountToken").child("expirationSeconds");
            if seconds < 600 {
                let m = "may not specify a duration less than 10 minutes";
                out.push(FieldError::invalid(&p, seconds, m));
            }
            if seconds > 1 << 32 {
                let m = "may not specify a duration larger than 2^32 seconds";
                out.push(FieldError::invalid(&p, seconds, m));
            }
            let target = x.str_at("path");
            if required(out, x, "path", path) && !opts.allow_non_local_token_path {
                local_non_reserved_path(out, target, &path.child("path"));
            }
        }
        let typed = source.downcast::<VolumeProjection>().or_zero();
        let files = &mut Files { taken: &mut paths, volume: path };
        if let Some(x) = typed.cluster_trust_bundle() {
            n += 1;
            certificates::trust_bundle_source(out, x, &p.child("clusterTrustBundle"), files);
        }
        if let Some(x) = typed.pod_certificate() {
            n += 1;
            certificates::pod_certificate_source(out, x, &p.child("podCertificate"), files);
        }
        if n > 1 {
            out.push(FieldError::forbidden(&p, "may not specify more than 1 volume type per source"));
        }
    }
}
