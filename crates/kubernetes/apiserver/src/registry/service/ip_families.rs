//! Defaults and validates `ipFamilyPolicy` and `ipFamilies` against the cluster IPs.

use super::{
    family_of, headless_without_selector, invalid, keep, kind, list_text, needs_cluster_ip, same_strs,
    set_strs, strs,
};
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::object::Struct;
use gocompat::strconv::quote;

fn valid_ip(ip: &str) -> bool {
    ip.parse::<std::net::IpAddr>().is_ok()
}

/// Validates the interdependent IP fields before allocation.
fn check_ip_fields(s: &Struct) -> Vec<StatusCause> {
    let mut errors = Vec::new();
    if !needs_cluster_ip(s) {
        return errors;
    }
    let ip = s.str_at("spec.clusterIP");
    let ips = strs(s, "spec.clusterIPs");
    let families = strs(s, "spec.ipFamilies");
    let field = "spec.clusterIPs";
    if !ip.is_empty() {
        match ips.first() {
            None => errors.push(StatusCause::required(field, "")),
            Some(first) if first != ip => errors.push(StatusCause::invalid(
                field,
                &list_text(&ips),
                "first value must match `clusterIP`",
            )),
            Some(_) => {}
        }
    } else if !ips.is_empty() {
        errors.push(StatusCause::invalid(
            field,
            &list_text(&ips),
            "must be empty when `clusterIP` is not specified",
        ));
    }
    for (i, f) in families.iter().enumerate() {
        let path = format!("spec.ipFamilies[{i}]");
        if f != "IPv4" && f != "IPv6" {
            errors.push(StatusCause::not_supported(&path, &quote(f), &["IPv4", "IPv6"]));
        }
        if families[..i].contains(f) {
            errors.push(StatusCause {
                field: path,
                reason: "FieldValueDuplicate".into(),
                message: format!("Duplicate value: {}", quote(f)),
            });
        }
    }
    let policy = s.str_at("spec.ipFamilyPolicy");
    let policies = ["PreferDualStack", "RequireDualStack", "SingleStack"];
    if s.has("spec.ipFamilyPolicy") && !policies.contains(&policy) {
        errors.push(StatusCause::not_supported("spec.ipFamilyPolicy", &quote(policy), &policies));
    }
    let mut bad = false;
    for (i, ip) in ips.iter().enumerate() {
        if i == 0 && ip == "None" {
            if ips.len() > 1 {
                bad = true;
                let detail = "'None' must be the first and only value";
                errors.push(StatusCause::invalid(field, &list_text(&ips), detail));
            }
        } else if !valid_ip(ip) {
            bad = true;
            errors.push(StatusCause::invalid(
                &format!("spec.clusterIPs[{i}]"),
                &quote(ip),
                "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)",
            ));
        }
    }
    if ips.len() > 2 {
        errors.push(StatusCause::invalid(field, &list_text(&ips), "may only hold up to 2 values"));
    }
    if bad {
        return errors;
    }
    let count = |f: &str| ips.iter().filter(|ip| family_of(ip) == f).count();
    if ips.len() > 1 && (count("IPv4") != 1 || count("IPv6") != 1) {
        let detail = "may specify no more than one IP for each IP family";
        errors.push(StatusCause::invalid(field, &list_text(&ips), detail));
    }
    if ip != "None" {
        for (i, (ip, family)) in ips.iter().zip(&families).enumerate() {
            if family_of(ip) != family && ["IPv4", "IPv6"].contains(&family.as_str()) {
                errors.push(StatusCause::invalid(
                    &format!("spec.clusterIPs[{i}]"),
                    &quote(ip),
                    &format!("expected an {family} value as indicated by `ipFamilies[{i}]`"),
                ));
            }
        }
    }
    errors
}

/// Returns whether a PreferDualStack Service keeps its IP fields, so that its allocations stay as they are.
pub(super) fn unchanged_preference(new: &Struct, old: &Struct) -> bool {
    let prefers = |s: &Struct| s.str_at("spec.ipFamilyPolicy") == "PreferDualStack";
    new.has("spec.ipFamilyPolicy")
        && kind(new) == kind(old)
        && needs_cluster_ip(new)
        && prefers(new)
        && (prefers(old) || !old.has("spec.ipFamilyPolicy"))
        && same_strs(old, new, "spec.clusterIPs")
        && same_strs(old, new, "spec.ipFamilies")
}

pub(super) fn init_families(s: &mut Struct, old: Option<&Struct>) -> Result<(), ApiError> {
    if !needs_cluster_ip(s) || old.is_some_and(|o| unchanged_preference(s, o)) {
        return Ok(());
    }
    let name = s.name().to_owned();
    if !s.has("spec.ipFamilyPolicy") {
        match old.filter(|o| o.has("spec.ipFamilyPolicy")) {
            Some(o) => keep(s, o, "spec.ipFamilyPolicy"),
            None => {
                let dual = headless_without_selector(s);
                s.set_at("spec.ipFamilyPolicy", if dual { "RequireDualStack" } else { "SingleStack" });
            }
        }
    }
    invalid(&name, check_ip_fields(s))?;
    let policy = s.str_at("spec.ipFamilyPolicy").to_owned();
    let single = policy == "SingleStack";
    let policy_error = |detail: &str| StatusCause::invalid("spec.ipFamilyPolicy", &quote(&policy), detail);
    let mut errors = Vec::new();
    if let Some(old) = old {
        for (path, what) in
            [("spec.clusterIPs", "secondary cluster IP"), ("spec.ipFamilies", "secondary IP family")]
        {
            let (mut now, before) = (strs(s, path), old.strs_at(path).count());
            if single && same_strs(old, s, path) && now.len() > 1 {
                now.truncate(1);
                set_strs(s, path, now);
            } else if !single && !now.is_empty() && now.len() < before {
                errors.push(policy_error(&format!("must be 'SingleStack' to release the {what}")));
            }
        }
    }
    if single {
        for (path, what) in [("spec.clusterIPs", "cluster IPs"), ("spec.ipFamilies", "IP families")] {
            if s.list_at(path).len() == 2 {
                errors.push(policy_error(&format!(
                    "must be 'RequireDualStack' or 'PreferDualStack' when multiple {what} are specified"
                )));
            }
        }
    }
    let ips = strs(s, "spec.clusterIPs");
    let mut families = strs(s, "spec.ipFamilies");
    for (i, ip) in ips.iter().enumerate() {
        if ip == "None" {
            break;
        }
        if i >= families.len() {
            if family_of(ip) == "IPv4" {
                families.push("IPv4".to_owned());
            } else {
                errors.push(StatusCause::invalid(
                    &format!("spec.clusterIPs[{i}]"),
                    &list_text(&ips),
                    "IPv6 is not configured on this cluster",
                ));
            }
        }
    }
    set_strs(s, "spec.ipFamilies", families.clone());
    invalid(&name, std::mem::take(&mut errors))?;
    if headless_without_selector(s) {
        if families.is_empty() {
            families.push("IPv4".to_owned());
        }
        if families.len() < 2 && !single {
            let other = if families[0] == "IPv4" { "IPv6" } else { "IPv4" };
            families.push(other.to_owned());
        }
        set_strs(s, "spec.ipFamilies", families);
        return Ok(());
    }
    if policy == "RequireDualStack" {
        errors.push(policy_error("this cluster is not configured for dual-stack services"));
    }
    for (i, f) in families.iter().enumerate().filter(|(_, f)| *f != "IPv4") {
        errors.push(StatusCause::invalid(
            &format!("spec.ipFamilies[{i}]"),
            &quote(f),
            "not configured on this cluster",
        ));
    }
    invalid(&name, errors)?;
    if families.is_empty() {
        s.set_at("spec.ipFamilies", vec!["IPv4".to_owned()]);
    }
    Ok(())
}
