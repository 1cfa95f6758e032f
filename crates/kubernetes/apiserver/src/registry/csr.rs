//! Sets the requester and the condition timestamps of CertificateSigningRequests
//! (`pkg/registry/certificates/certificates/strategy.go`).

use super::ResourceInfo;
use crate::authentication::User;
use apimachinery::object::{Struct, Value};
use apimachinery::time::Time;
use storage::Object;

fn request<'a>(info: &ResourceInfo, obj: &'a mut Object) -> Option<&'a mut Struct> {
    match obj {
        Object::Typed(s) if info.resource == "certificatesigningrequests" => Some(s),
        _ => None,
    }
}

/// Records `user` as the requester.
pub(super) fn created(info: &ResourceInfo, obj: &mut Object, user: &User) {
    let Some(s) = request(info, obj) else { return };
    s.remove("status");
    s.remove_at("spec.extra");
    s.set_at("spec.username", user.name.as_str());
    s.set_at("spec.uid", user.uid.as_str());
    let groups: Vec<Value> = user.groups.iter().map(|g| g.as_str().into()).collect();
    s.set_at("spec.groups", groups);
}

/// Restricts `/approval` to the Approved and Denied conditions and `/status` to the rest, and sets
/// timestamps.
pub(super) fn updated(info: &ResourceInfo, obj: &mut Object, old: &Object, subresource: &str, now: Time) {
    let Some(s) = request(info, obj) else { return };
    let Some(before) = old.typed().filter(|_| ["approval", "status"].contains(&subresource)) else { return };
    let is_decision = |c: &&Struct| ["Approved", "Denied"].contains(&c.str_at("type"));
    let approves = subresource == "approval";
    let own: Vec<Struct> =
        s.structs_at("status.conditions").filter(|c| is_decision(c) == approves).cloned().collect();
    let kept: Vec<Struct> =
        before.structs_at("status.conditions").filter(|c| is_decision(c) != approves).cloned().collect();
    let certificate = if approves { before } else { &*s }.str_at("status.certificate").to_owned();
    if let Some(spec) = before.at("spec").cloned() {
        s.set_at("spec", spec);
    }
    let (first, second) = if approves { (kept, own) } else { (own, kept) };
    let mut conditions = [first, second].concat();
    for c in &mut conditions {
        let same =
            |o: &&Struct| o.str_at("type") == c.str_at("type") && o.str_at("status") == c.str_at("status");
        let known = before.structs_at("status.conditions").find(same);
        let since = known.and_then(|o| o.time_at("lastTransitionTime")).unwrap_or(now);
        if c.time_at("lastUpdateTime").is_none() {
            c.set("lastUpdateTime", now);
        }
        if c.time_at("lastTransitionTime").is_none() {
            c.set("lastTransitionTime", since);
        }
    }
    s.remove("status");
    if !conditions.is_empty() {
        s.set_at("status.conditions", conditions);
    }
    if !certificate.is_empty() {
        s.set_at("status.certificate", certificate.as_str());
    }
}
