//! `PodValidationOptions`: rules relaxed because the old object already violates them. Assumes the default
//! feature gates.

use super::affinity;
use super::resources::{divides_huge_pages, has_indivisible};
use super::security::host_sysctl;
use super::volumes::local_non_reserved_path;
use super::{Errors, util};
use crate::resources;
use apimachinery::field::Path;
use apimachinery::object::Struct;

/// Lists of containers in the order upstream visits them.
pub(super) const CONTAINER_LISTS: [&str; 3] = ["initContainers", "containers", "ephemeralContainers"];

/// All containers with their paths.
pub(super) fn visit(spec: &Struct, path: &Path) -> Vec<(Struct, Path)> {
    let mut out = Vec::new();
    for list in CONTAINER_LISTS {
        let p = path.child(list);
        out.extend(spec.structs_at(list).enumerate().map(|(i, c)| (c.clone(), p.index(i))));
    }
    out
}

#[derive(Default)]
pub(super) struct Options {
    /// A Pod, not a template.
    pub is_pod: bool,
    pub allow_invalid_deletion_cost: bool,
    pub allow_invalid_label_value_in_selector: bool,
    pub allow_indivisible_huge_pages: bool,
    pub allow_invalid_spread_selector: bool,
    pub allow_non_local_token_path: bool,
    pub allow_namespaced_sysctls: bool,
    pub allow_empty_image_reference: bool,
    pub allow_sys_admin_without_escalation: bool,
    pub allow_invalid_label_value_in_node_affinity: bool,
    pub old_violates_match_label_keys: bool,
    pub allow_user_namespaces_with_devices: bool,
    pub allow_user_namespaces_with_host_network: bool,
    pub allow_toleration_comparison: bool,
    pub allow_restart_container_of_init: bool,
}

impl Options {
    /// Derives the options from the old object, if any (`GetValidationOptionsFromPodSpecAndMeta`).
    pub fn new(is_pod: bool, old: Option<(&Struct, &Struct)>) -> Options {
        let mut o = Options { is_pod, ..Options::default() };
        let Some((spec, holder)) = old else { return o };
        let none = Path::default();
        let found = |f: &dyn Fn(&mut Errors)| {
            let mut e = Errors::new();
            f(&mut e);
            !e.is_empty()
        };
        let containers: Vec<Struct> = visit(spec, &none).into_iter().map(|(c, _)| c).collect();
        o.allow_indivisible_huge_pages = containers.iter().any(has_indivisible)
            || resources::list_at(spec, "overhead").iter().any(|(k, q)| !divides_huge_pages(k, q));
        o.allow_invalid_label_value_in_selector = affinity::has_invalid_label_value(spec);
        o.allow_invalid_label_value_in_node_affinity =
            found(&|e| affinity::required_node_affinity_values(e, spec));
        o.allow_invalid_spread_selector = found(&|e| {
            for c in spec.structs_at("topologySpreadConstraints") {
                util::label_selector(e, c.struct_at("labelSelector"), false, &none);
            }
        });
        o.old_violates_match_label_keys = found(&|e| {
            for c in spec.structs_at("topologySpreadConstraints") {
                affinity::match_label_keys(e, c, &[], &none);
            }
        });
        o.allow_non_local_token_path = found(&|e| {
            for v in spec.structs_at("volumes") {
                for s in v.structs_at("projected.sources") {
                    if let Some(t) = s.struct_at("serviceAccountToken") {
                        local_non_reserved_path(e, t.str_at("path"), &none);
                    }
                }
            }
        });
        o.allow_namespaced_sysctls = found(&|e| {
            for s in spec.structs_at("securityContext.sysctls") {
                e.extend(host_sysctl(s.str_at("name"), spec, &none));
            }
        });
        o.allow_empty_image_reference =
            spec.structs_at("volumes").any(|v| v.has("image") && v.str_at("image.reference").is_empty());
        o.allow_sys_admin_without_escalation = containers.iter().any(|c| {
            c.bool_at("securityContext.allowPrivilegeEscalation") != Some(true)
                && c.strs_at("securityContext.capabilities.add").any(|name| name == "CAP_SYS_ADMIN")
        });
        o.allow_user_namespaces_with_devices = spec.bool_at("hostUsers") == Some(false)
            && containers.iter().any(|c| !c.list_at("volumeDevices").is_empty());
        o.allow_user_namespaces_with_host_network =
            spec.bool_at("hostUsers") == Some(false) && spec.bool_at("hostNetwork") == Some(true);
        o.allow_toleration_comparison =
            spec.structs_at("tolerations").any(|t| matches!(t.str_at("operator"), "Lt" | "Gt"));
        o.allow_restart_container_of_init = spec.structs_at("initContainers").any(|c| {
            c.str_at("restartPolicy") != "Always"
                && c.structs_at("resizePolicy").any(|p| p.str_at("restartPolicy") == "RestartContainer")
        });
        o.allow_invalid_deletion_cost = !super::podmeta::valid_deletion_cost(&holder.annotations());
        o
    }
}
