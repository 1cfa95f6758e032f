//! Defaults and validates `ipFamilyPolicy` and `ipFamilies` against the cluster IPs.

use super::{family_of, headless_without_selector, invalid, list_text, needs_cluster_ip};
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::types::corev1::ServiceSpec;
use gocompat::strconv::quote;

fn valid_ip(ip: &str) -> bool {
    ip.parse::<std::net::IpAddr>().is_ok()
}

/// Validates the interdependent IP fields before allocation.
fn check_ip_fields(spec: &ServiceSpec) -> Vec<StatusCause> {
    let mut errors = Vec::new();
    if !needs_cluster_ip(spec) {
        return errors;
    }
    let ip = spec.cluster_ip();
    let ips = spec.cluster_ips().to_vec();
    let families = spec.ip_families().to_vec();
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
    let policies = ["PreferDualStack", "RequireDualStack", "SingleStack"];
    if let Some(policy) = spec.ip_family_policy()
        && !policies.contains(&policy)
    {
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
pub(super) fn unchanged_preference(new: &ServiceSpec, old: &ServiceSpec) -> bool {
    new.r#type() == old.r#type()
        && needs_cluster_ip(new)
        && new.ip_family_policy() == Some("PreferDualStack")
        && matches!(old.ip_family_policy(), None | Some("PreferDualStack"))
        && old.cluster_ips() == new.cluster_ips()
        && old.ip_families() == new.ip_families()
}

pub(super) fn init_families(
    name: &str,
    spec: &mut ServiceSpec,
    old: Option<&ServiceSpec>,
) -> Result<(), ApiError> {
    if !needs_cluster_ip(spec) || old.is_some_and(|o| unchanged_preference(spec, o)) {
        return Ok(());
    }
    let default = if headless_without_selector(spec) { "RequireDualStack" } else { "SingleStack" };
    let policy =
        spec.ip_family_policy().or(old.and_then(ServiceSpec::ip_family_policy)).unwrap_or(default).to_owned();
    spec.set_ip_family_policy(policy.as_str());
    invalid(name, check_ip_fields(spec))?;
    let single = policy == "SingleStack";
    let policy_error = |detail: &str| StatusCause::invalid("spec.ipFamilyPolicy", &quote(&policy), detail);
    let mut errors = Vec::new();
    let (mut ips, mut families) = (spec.cluster_ips().to_vec(), spec.ip_families().to_vec());
    if let Some(old) = old {
        for (now, before, what) in
            [(&mut ips, old.cluster_ips(), "cluster IP"), (&mut families, old.ip_families(), "IP family")]
        {
            if single && *now == before.to_vec() {
                now.truncate(1);
            } else if !single && !now.is_empty() && now.len() < before.len() {
                errors.push(policy_error(&format!("must be 'SingleStack' to release the secondary {what}")));
            }
        }
    }
    if single {
        for (list, what) in [(&ips, "cluster IPs"), (&families, "IP families")] {
            if list.len() == 2 {
                errors.push(policy_error(&format!(
                    "must be 'RequireDualStack' or 'PreferDualStack' when multiple {what} are specified"
                )));
            }
        }
    }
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
    spec.set_cluster_ips(ips);
    spec.set_ip_families(families.clone());
    invalid(name, std::mem::take(&mut errors))?;
    if headless_without_selector(spec) {
        if families.is_empty() {
            families.push("IPv4".to_owned());
        }
        if families.len() < 2 && !single {
            let other = if families[0] == "IPv4" { "IPv6" } else { "IPv4" };
            families.push(other.to_owned());
        }
        spec.set_ip_families(families);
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
    invalid(name, errors)?;
    if families.is_empty() {
        spec.set_ip_families(["IPv4"]);
    }
    Ok(())
}
