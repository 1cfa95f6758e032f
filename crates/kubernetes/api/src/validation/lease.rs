//! Leases (pkg/apis/coordination/validation).

use super::Errors;
use super::util::named;
use apimachinery::field::{FieldError, Path};
use apimachinery::meta::{
    is_qualified_name, name_is_dns_subdomain, validate_object_meta, validate_object_meta_update,
};
use apimachinery::object::Struct;

/// `ValidateLease`
pub(super) fn create(s: &Struct) -> Errors {
    let mut out = validate_object_meta(s, true, name_is_dns_subdomain, &Path::new("metadata"));
    spec(&mut out, s);
    out
}

/// `ValidateLeaseUpdate`
pub(super) fn update(new: &Struct, old: &Struct, _: &str) -> Errors {
    let mut out = validate_object_meta_update(new, old, &Path::new("metadata"));
    spec(&mut out, new);
    out
}

fn spec(out: &mut Errors, s: &Struct) {
    let path = Path::new("spec");
    if let Some(n) = s.int_at("spec.leaseDurationSeconds").filter(|n| *n <= 0) {
        out.push(FieldError::invalid(&path.child("leaseDurationSeconds"), n, "must be greater than 0"));
    }
    if let Some(n) = s.int_at("spec.leaseTransitions").filter(|n| *n < 0) {
        let m = "must be greater than or equal to 0";
        out.push(FieldError::invalid(&path.child("leaseTransitions"), n, m));
    }
    let strategy = s.str_at("spec.strategy");
    if s.has("spec.strategy") {
        // upstream names the field twice
        let p = path.child("strategy").child("strategy");
        if !strategy.contains('/') {
            if strategy != "OldestEmulationVersion" {
                out.push(FieldError::not_supported(&p, named(strategy), &["OldestEmulationVersion"]));
            }
        } else {
            let found = is_qualified_name(strategy);
            out.extend(found.into_iter().map(|m| FieldError::invalid(&p, named(strategy), m)));
        }
    }
    if !s.str_at("spec.preferredHolder").is_empty() && strategy.is_empty() {
        let m = "may only be specified if `strategy` is defined";
        out.push(FieldError::forbidden(&path.child("preferredHolder"), m));
    }
}
