//! Sets the requester and the condition timestamps of CertificateSigningRequests
//! (`pkg/registry/certificates/certificates/strategy.go`).

use super::ResourceInfo;
use crate::authentication::User;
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
