//! Sets the requester and the condition timestamps of CertificateSigningRequests
//! (`pkg/registry/certificates/certificates/strategy.go`).

use super::ResourceInfo;
use crate::authentication::User;
use apimachinery::errors::StatusCause;
use apimachinery::time::Time;
use apimachinery::types::certificatesv1::{CertificateSigningRequest, CertificateSigningRequestStatus};
use storage::Object;

fn request<'a>(info: &ResourceInfo, obj: &'a mut Object) -> Option<&'a mut CertificateSigningRequest> {
    obj.downcast_mut().filter(|_| info.resource == "certificatesigningrequests")
}

/// Records `user` as the requester.
pub(super) fn created(info: &ResourceInfo, obj: &mut Object, user: &User) {
    let Some(csr) = request(info, obj) else { return };
    csr.set_status(CertificateSigningRequestStatus::new());
    let spec = csr.spec_mut();
    spec.extra_mut().clear();
    spec.set_username(&user.name);
    spec.set_uid(&user.uid);
    spec.set_groups(&user.groups);
}

/// Restricts `/approval` to the Approved and Denied conditions and `/status` to the rest, and sets
/// timestamps.
pub(super) fn updated(info: &ResourceInfo, obj: &mut Object, old: &Object, subresource: &str, now: Time) {
    let Some(csr) = request(info, obj) else { return };
    let Some(old) = old.downcast::<CertificateSigningRequest>() else { return };
    let (decisions, mut status) = match subresource {
        "approval" => (csr.status().conditions(), old.status().clone()),
        "status" => (old.status().conditions(), csr.status().clone()),
        _ => return,
    };
    let is_decision = |kind: &str| matches!(kind, "Approved" | "Denied");
    status.conditions_mut().retain(|c| !is_decision(c.r#type()));
    status.conditions_mut().extend(decisions.iter().filter(|c| is_decision(c.r#type())));
    for c in status.conditions_mut().iter_mut() {
        let known =
            old.status().conditions().iter().find(|o| o.r#type() == c.r#type() && o.status() == c.status());
        let since = c.last_transition_time().or_else(|| known?.last_transition_time());
        c.set_last_update_time(c.last_update_time().unwrap_or(now));
        c.set_last_transition_time(since.unwrap_or(now));
    }
    csr.set_spec(old.spec());
    csr.set_status(status);
}

/// Allows `status.certificate` to be set once, to PEM data. Upstream also parses each certificate.
pub(super) fn validate_certificate(new: &Object, old: &Object) -> Option<StatusCause> {
    let [new, old] =
        [new, old].map(|csr| Some(csr.downcast::<CertificateSigningRequest>()?.status().certificate()));
    if new == old {
        return None;
    }
    if !old?.is_empty() {
        return Some(StatusCause::forbidden(
            "status.certificate",
            "updates may not modify existing certificate content",
        ));
    }
    let blocks = tls::keyutil::pem_blocks(new?);
    let detail = match blocks.iter().find(|(kind, _)| kind != "CERTIFICATE") {
        Some((kind, _)) => format!("only CERTIFICATE PEM blocks are allowed, found {kind:?}"),
        None if blocks.is_empty() => "must contain at least one CERTIFICATE PEM block".to_owned(),
        None => return None,
    };
    Some(StatusCause::invalid("status.certificate", "\"<certificate data>\"", &detail))
}

#[test]
fn a_certificate_is_pem_and_is_set_once() {
    let csr = |certificate: &str| {
        let status = CertificateSigningRequestStatus::new().with_certificate(certificate);
        Object::from(CertificateSigningRequest::new().with_status(status))
    };
    let pem = "-----BEGIN CERTIFICATE-----\nYWJj\n-----END CERTIFICATE-----\n";
    let reasons = [("", pem), (pem, pem), ("", "abc"), (pem, "")]
        .map(|(old, new)| validate_certificate(&csr(new), &csr(old)).unwrap_or_default().reason);
    assert_eq!(reasons, ["", "", "FieldValueInvalid", "FieldValueForbidden"]);
}
