//! Signer names, and the objects and volume sources that have them (`pkg/apis/certificates/validation`).
//! Certificates and keys are not parsed.

use super::Errors;
use super::util::{all, dns_subdomain, label_selector, named, required};
use super::volumes::local_non_reserved_path;
use crate::internal;
use apimachinery::field::{BadValue, FieldError, Path};
use apimachinery::meta::{is_dns1123_label, is_dns1123_subdomain};
use apimachinery::object::Struct;
use apimachinery::types::certificatesv1::{ClusterTrustBundle, PodCertificateRequestSpec};
use apimachinery::types::corev1::{ClusterTrustBundleProjection, PodCertificateProjection};
use gocompat::strconv::quote;
use std::collections::BTreeSet;

const HOUR: i64 = 3600;

/// `ValidateSignerName`, without the limits on length.
fn signer_name(out: &mut Errors, name: &str, path: &Path) {
    let Some((domain, signer)) = name.split_once('/').filter(|(_, signer)| !signer.contains('/')) else {
        let m = "must be a fully qualified domain and path of the form 'example.com/signer-name'";
        return out.push(match name {
            "" => FieldError::required(path, ""),
            _ => FieldError::invalid(path, name, m),
        });
    };
    let first_bad_label = |part: &str, check: fn(&str) -> Vec<String>| {
        let messages =
            |label| check(label).iter().map(|m| format!("validating label {}: {m}", quote(label))).collect();
        part.split('.').map(messages).find(|found: &Vec<String>| !found.is_empty()).unwrap_or_default()
    };
    all(out, path, domain, first_bad_label(domain, is_dns1123_label));
    if !domain.contains('.') {
        let m = "should be a domain with at least two segments separated by dots";
        out.push(FieldError::invalid(path, domain, m));
    }
    all(out, path, signer, first_bad_label(signer, is_dns1123_subdomain));
}

/// Returns the longest lifetime that a Pod may request of a signer, in seconds.
fn max_lifetime(signer: &str) -> i64 {
    let domain = signer.split('/').next().unwrap_or_default();
    let is_built_in = domain == "kubernetes.io" || domain.ends_with(".kubernetes.io");
    24 * HOUR * if is_built_in { 1 } else { 91 }
}

/// Checks the name of a ClusterTrustBundle, which starts with that of its signer, if any.
fn bundle_name(name: &str, signer: &str) -> Vec<String> {
    let prefix = format!("{}:", signer.replace('/', ":"));
    match (signer, name.strip_prefix(&prefix)) {
        ("", _) if name.contains(':') => {
            vec!["ClusterTrustBundle without signer name must not have \":\" in its name".to_owned()]
        }
        ("", _) => is_dns1123_subdomain(name),
        (_, Some(rest)) => is_dns1123_subdomain(rest),
        (_, None) => {
            vec![format!("ClusterTrustBundle for signerName {signer} must be named with prefix {prefix}")]
        }
    }
}

pub(super) fn trust_bundle(out: &mut Errors, s: &Struct, _: &Path) {
    let Some(s) = s.downcast::<ClusterTrustBundle>() else { return };
    let (signer, spec) = (s.spec().signer_name(), Path::new("spec"));
    if !s.name().is_empty() {
        all(out, &Path::new("metadata.name"), s.name(), bundle_name(s.name(), signer));
    }
    if !signer.is_empty() {
        signer_name(out, signer, &spec.child("signerName"));
    }
    if !s.spec().trust_bundle().contains("-----BEGIN ") {
        let m = "at least one trust anchor must be provided";
        out.push(FieldError::invalid(&spec.child("trustBundle"), "<value omitted>", m));
    }
}

pub(super) fn pod_request(out: &mut Errors, s: &Struct, path: &Path) {
    let Some(s) = s.downcast::<PodCertificateRequestSpec>() else { return };
    let signer = s.signer_name();
    signer_name(out, signer, &path.child("signerName"));
    for (of, name, uid) in [
        ("pod", s.pod_name(), s.pod_uid()),
        ("serviceAccount", s.service_account_name(), s.service_account_uid()),
        ("node", s.node_name(), s.node_uid()),
    ] {
        dns_subdomain(out, name, &path.child(&format!("{of}Name")));
        if uid.is_empty() {
            out.push(FieldError::invalid(&path.child(&format!("{of}UID")), named(""), "must not be empty"));
        }
    }
    let most = max_lifetime(signer);
    if let Some(seconds) = s.max_expiration_seconds().filter(|n| !(HOUR..=most).contains(n)) {
        let m = format!("must be in the range [{HOUR}, {most}]");
        out.push(FieldError::invalid(&path.child("maxExpirationSeconds"), seconds, m));
    }
    if s.stub_pkcs10_request().is_empty() {
        let m = "exactly one of (stubPKCS10Request) or (pkixPublicKey, proofOfPossession) must be set";
        out.push(FieldError::invalid(path, BadValue::Omit, m));
    }
}

/// The files of one projected volume.
pub(super) struct Files<'a> {
    pub taken: &'a mut BTreeSet<String>,
    pub volume: &'a Path,
}

impl Files<'_> {
    fn add(&mut self, out: &mut Errors, file: &str, path: &Path) {
        local_non_reserved_path(out, file, path);
        if !self.taken.insert(file.to_owned()) {
            out.push(FieldError::invalid(self.volume, file, "conflicting duplicate paths"));
        }
    }
}

/// Validates the `clusterTrustBundle` source of a projected volume.
pub(super) fn trust_bundle_source(
    out: &mut Errors,
    s: &ClusterTrustBundleProjection,
    path: &Path,
    files: &mut Files,
) {
    let selector = s.label_selector().map(|selector| selector.as_struct());
    match (s.name(), s.signer_name()) {
        (Some(_), Some(_)) => {
            let m = "only one of name and signerName may be used";
            out.push(FieldError::invalid(path, BadValue::Raw(internal::json(s.as_struct())), m));
        }
        (Some(name), None) => {
            let p = path.child("name");
            out.extend(name.is_empty().then(|| FieldError::required(&p, "must be a valid object name")));
            let signer =
                name.rsplit_once(':').map(|(signer, _)| signer.replace(':', "/")).unwrap_or_default();
            for m in bundle_name(name, &signer) {
                out.push(FieldError::invalid(&p, name, format!("not a valid clustertrustbundlename: {m}")));
            }
            let m = "labelSelector must be unset if name is specified";
            out.extend(
                selector.map(|selector| FieldError::invalid(&path.child("labelSelector"), selector, m)),
            );
        }
        (None, Some(signer)) => {
            let p = path.child("signerName");
            out.extend(signer.is_empty().then(|| FieldError::required(&p, "must be a valid signer name")));
            signer_name(out, signer, &p);
            label_selector(out, selector, false, &path.child("labelSelector"));
        }
        (None, None) => out.push(FieldError::required(path, "either name or signerName must be specified")),
    }
    required(out, s.as_struct(), "path", path);
    files.add(out, s.path(), &path.child("path"));
}

/// Validates the `podCertificate` source of a projected volume, except for its `userAnnotations`.
pub(super) fn pod_certificate_source(
    out: &mut Errors,
    s: &PodCertificateProjection,
    path: &Path,
    files: &mut Files,
) {
    const KEY_TYPES: [&str; 6] = ["RSA3072", "RSA4096", "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519"];
    let (signer, key_type) = (s.signer_name(), s.key_type());
    signer_name(out, signer, &path.child("signerName"));
    if !KEY_TYPES.contains(&key_type) {
        out.push(FieldError::not_supported(&path.child("keyType"), key_type, &KEY_TYPES));
    }
    let most = max_lifetime(signer);
    if let Some(seconds) = s.max_expiration_seconds().filter(|n| !(HOUR..=most).contains(n)) {
        let bound = if seconds < HOUR { format!(">= {HOUR}") } else { format!("<= {most}") };
        let m = format!("if provided, maxExpirationSeconds must be {bound}");
        out.push(FieldError::invalid(&path.child("maxExpirationSeconds"), seconds, m));
    }
    let wanted = [
        ("credentialBundlePath", s.credential_bundle_path()),
        ("keyPath", s.key_path()),
        ("certificateChainPath", s.certificate_chain_path()),
    ];
    for (field, file) in wanted.iter().filter(|(_, file)| !file.is_empty()) {
        files.add(out, file, &path.child(field));
    }
    if wanted.iter().all(|(_, file)| file.is_empty()) {
        let m = "specify at least one of credentialBundlePath, keyPath, and certificateChainPath";
        out.push(FieldError::required(path, m));
    }
}
