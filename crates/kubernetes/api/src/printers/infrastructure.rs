//! Printers for cluster infrastructure: networking, RBAC, storage, admission, scheduling and API server
//! configuration.

use super::core::name;
use super::{
    AGE, Cells, ColumnSpec, NAME, age, column, int, labels_text, none_if_empty, selector_text, since, text,
    wide,
};
use apimachinery::json::Json;
use apimachinery::types::apiextensionsv1::CustomResourceDefinition;
use apimachinery::types::certificatesv1::{ClusterTrustBundle, PodCertificateRequest};
use apimachinery::types::storagemigrationv1::StorageVersionMigration;
use std::cmp::Reverse;

pub(super) fn lookup(group: &str, kind: &str) -> Option<(Vec<ColumnSpec>, Cells)> {
    match group {
        "networking.k8s.io" | "discovery.k8s.io" | "coordination.k8s.io" => network(kind),
        "rbac.authorization.k8s.io" => rbac(kind),
        "storage.k8s.io" => storage(kind),
        "admissionregistration.k8s.io" => admission(kind),
        "apiextensions.k8s.io" => Some(definition()),
        "certificates.k8s.io" => certificates(kind),
        "storagemigration.k8s.io" => Some(migration()),
        _ => control_plane(group, kind),
    }
}

const NAME_AGE: &[ColumnSpec] = &[NAME, AGE];

fn name_age(o: &Json, now: i64) -> Vec<Json> {
    vec![name(o), age(o, now)]
}

fn list_with_more(list: &[String], count: usize, max: usize) -> String {
    if list.is_empty() {
        return "<unset>".to_owned();
    }
    let listed = list.iter().take(max).cloned().collect::<Vec<_>>().join(",");
    if count > max { format!("{listed} + {} more...", count - max) } else { listed }
}

fn is_default(o: &Json, annotations: &[&str]) -> bool {
    let map = o.at("metadata.annotations");
    annotations.iter().any(|a| map.and_then(|m| m.get(a)).and_then(Json::as_str) == Some("true"))
}

fn name_with_default(o: &Json, default: bool) -> Json {
    let n = o.str_at("metadata.name");
    if default { text(&format!("{n} (default)")) } else { text(n) }
}

fn network(kind: &str) -> Option<(Vec<ColumnSpec>, Cells)> {
    Some(match kind {
        "Ingress" => (
            vec![NAME, column("Class"), column("Hosts"), column("Address"), column("Ports"), AGE],
            |o, now| {
                let rules = o.items_at("spec.rules");
                let hosts: Vec<String> = rules
                    .iter()
                    .take(3)
                    .map(|r| r.str_at("host").to_owned())
                    .filter(|h| !h.is_empty())
                    .collect();
                let listed = match (hosts.is_empty(), rules.len() > 3) {
                    (true, _) => "*".to_owned(),
                    (false, true) => format!("{} + {} more...", hosts.join(","), rules.len() - 3),
                    (false, false) => hosts.join(","),
                };
                let mut addresses: Vec<&str> = o
                    .items_at("status.loadBalancer.ingress")
                    .iter()
                    .map(|i| match i.str_at("ip") {
                        "" => i.str_at("hostname"),
                        ip => ip,
                    })
                    .filter(|a| !a.is_empty())
                    .collect();
                addresses.sort_unstable();
                addresses.dedup();
                let ports = if o.items_at("spec.tls").is_empty() { "80" } else { "80, 443" };
                vec![
                    name(o),
                    text(&none_if_empty(o.str_at("spec.ingressClassName"))),
                    text(&listed),
                    text(&addresses.join(",")),
                    text(ports),
                    age(o, now),
                ]
            },
        ),
        "IngressClass" => (vec![NAME, column("Controller"), column("Parameters"), AGE], |o, now| {
            let parameters = match o.at("spec.parameters") {
                Some(p) if !p.is_null() => {
                    let group = match p.str_at("apiGroup") {
                        "" => String::new(),
                        g => format!(".{g}"),
                    };
                    format!("{}{group}/{}", p.str_at("kind"), p.str_at("name"))
                }
                _ => "<none>".to_owned(),
            };
            let default = is_default(o, &["ingressclass.kubernetes.io/is-default-class"]);
            vec![
                name_with_default(o, default),
                text(o.str_at("spec.controller")),
                text(&parameters),
                age(o, now),
            ]
        }),
        "NetworkPolicy" => (vec![NAME, column("Pod-Selector"), AGE], |o, now| {
            vec![name(o), text(&selector_text(o.at("spec.podSelector"))), age(o, now)]
        }),
        "ServiceCIDR" => (vec![NAME, column("CIDRs"), AGE], |o, now| {
            let list: Vec<&str> = o.items_at("spec.cidrs").iter().filter_map(Json::as_str).collect();
            vec![name(o), text(&list.join(",")), age(o, now)]
        }),
        "IPAddress" => (vec![NAME, column("ParentRef")], |o, _| {
            let parent = match o.at("spec.parentRef") {
                Some(p) if !p.is_null() => {
                    let resource = apimachinery::errors::qualified(p.str_at("group"), p.str_at("resource"));
                    let ns = match p.str_at("namespace") {
                        "" => String::new(),
                        n => format!("/{n}"),
                    };
                    format!("{}{ns}/{}", resource.to_lowercase(), p.str_at("name"))
                }
                _ => "<none>".to_owned(),
            };
            vec![name(o), text(&parent)]
        }),
        "Lease" => (vec![NAME, column("Holder"), AGE], |o, now| {
            vec![name(o), text(o.str_at("spec.holderIdentity")), age(o, now)]
        }),
        "EndpointSlice" => {
            (vec![NAME, column("AddressType"), column("Ports"), column("Endpoints"), AGE], |o, now| {
                let ports: Vec<String> = o
                    .items_at("ports")
                    .iter()
                    .map(|p| match (p.int_at("port"), p.str_at("name")) {
                        (Some(n), _) => n.to_string(),
                        (None, "") => "*".to_owned(),
                        (None, n) => n.to_owned(),
                    })
                    .collect();
                let addresses: Vec<String> = o
                    .items_at("endpoints")
                    .iter()
                    .flat_map(|e| e.items_at("addresses"))
                    .filter_map(Json::as_str)
                    .map(str::to_owned)
                    .collect();
                vec![
                    name(o),
                    text(o.str_at("addressType")),
                    text(&list_with_more(&ports, ports.len(), 3)),
                    text(&list_with_more(&addresses, addresses.len(), 3)),
                    age(o, now),
                ]
            })
        }
        _ => return None,
    })
}

fn subjects(o: &Json, kind: &str) -> Json {
    let list: Vec<String> = o
        .items_at("subjects")
        .iter()
        .filter(|s| s.str_at("kind") == kind)
        .map(|s| match (kind, s.str_at("namespace")) {
            ("ServiceAccount", ns) if !ns.is_empty() => format!("{ns}/{}", s.str_at("name")),
            _ => s.str_at("name").to_owned(),
        })
        .collect();
    text(&list.join(", "))
}

fn rbac(kind: &str) -> Option<(Vec<ColumnSpec>, Cells)> {
    match kind {
        "RoleBinding" | "ClusterRoleBinding" => Some((
            vec![NAME, column("Role"), AGE, wide("Users"), wide("Groups"), wide("ServiceAccounts")],
            |o, now| {
                vec![
                    name(o),
                    text(&format!("{}/{}", o.str_at("roleRef.kind"), o.str_at("roleRef.name"))),
                    age(o, now),
                    subjects(o, "User"),
                    subjects(o, "Group"),
                    subjects(o, "ServiceAccount"),
                ]
            },
        )),
        _ => None,
    }
}

fn bool_or(o: &Json, path: &str, default: bool) -> Json {
    Json::Bool(o.bool_at(path).unwrap_or(default))
}

/// Marks the StorageClass that claims get by default: the newest with the annotation, and then the first by name.
pub(super) fn mark_default_class(classes: &[Json], rows: &mut [Vec<Json>]) {
    const ANNOTATIONS: [&str; 2] =
        ["storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class"];
    let defaults = classes.iter().zip(rows).filter(|(o, _)| is_default(o, &ANNOTATIONS));
    let newest = defaults
        .max_by_key(|(o, _)| (o.str_at("metadata.creationTimestamp"), Reverse(o.str_at("metadata.name"))));
    if let Some((class, row)) = newest {
        row[0] = name_with_default(class, true);
    }
}

fn storage(kind: &str) -> Option<(Vec<ColumnSpec>, Cells)> {
    Some(match kind {
        "StorageClass" => (
            vec![
                NAME,
                column("Provisioner"),
                column("ReclaimPolicy"),
                column("VolumeBindingMode"),
                column("AllowVolumeExpansion"),
                AGE,
            ],
            |o, now| {
                let or = |path: &str, default: &str| match o.str_at(path) {
                    "" => text(default),
                    s => text(s),
                };
                vec![
                    name(o),
                    text(o.str_at("provisioner")),
                    or("reclaimPolicy", "Delete"),
                    or("volumeBindingMode", "Immediate"),
                    bool_or(o, "allowVolumeExpansion", false),
                    age(o, now),
                ]
            },
        ),
        "VolumeAttributesClass" => (vec![NAME, column("DriverName"), AGE], |o, now| {
            vec![name(o), text(o.str_at("driverName")), age(o, now)]
        }),
        "VolumeAttachment" => (
            vec![NAME, column("Attacher"), column("PV"), column("Node"), ("Attached", "boolean", false), AGE],
            |o, now| {
                vec![
                    name(o),
                    text(o.str_at("spec.attacher")),
                    text(o.str_at("spec.source.persistentVolumeName")),
                    text(o.str_at("spec.nodeName")),
                    bool_or(o, "status.attached", false),
                    age(o, now),
                ]
            },
        ),
        "CSINode" => (vec![NAME, ("Drivers", "integer", false), AGE], |o, now| {
            vec![name(o), Json::Int(o.items_at("spec.drivers").len() as i64), age(o, now)]
        }),
        "CSIDriver" => (
            vec![
                NAME,
                ("AttachRequired", "boolean", false),
                ("PodInfoOnMount", "boolean", false),
                ("StorageCapacity", "boolean", false),
                column("TokenRequests"),
                ("RequiresRepublish", "boolean", false),
                column("Modes"),
                AGE,
            ],
            |o, now| {
                let list = |path: &str, f: fn(&Json) -> &str| {
                    o.items_at(path).iter().map(f).collect::<Vec<_>>().join(",")
                };
                let modes = list("spec.volumeLifecycleModes", |m| m.as_str().unwrap_or(""));
                let tokens = match o.at("spec.tokenRequests") {
                    Some(Json::Arr(_)) => list("spec.tokenRequests", |t| t.str_at("audience")),
                    _ => "<unset>".to_owned(),
                };
                vec![
                    name(o),
                    bool_or(o, "spec.attachRequired", true),
                    bool_or(o, "spec.podInfoOnMount", false),
                    bool_or(o, "spec.storageCapacity", false),
                    text(&tokens),
                    bool_or(o, "spec.requiresRepublish", false),
                    text(&none_if_empty(&modes)),
                    age(o, now),
                ]
            },
        ),
        "CSIStorageCapacity" => (vec![NAME, column("StorageClassName"), column("Capacity")], |o, _| {
            let capacity = match o.str_at("capacity") {
                "" => "<unset>",
                c => c,
            };
            vec![name(o), text(o.str_at("storageClassName")), text(capacity)]
        }),
        _ => return None,
    })
}

fn param_kind(o: &Json) -> Json {
    match o.at("spec.paramKind") {
        Some(p) if !p.is_null() => text(&format!("{}/{}", p.str_at("apiVersion"), p.str_at("kind"))),
        _ => text("<unset>"),
    }
}

fn param_ref(o: &Json) -> Json {
    match o.at("spec.paramRef") {
        Some(p) if !p.str_at("name").is_empty() => {
            let ns = match p.str_at("namespace") {
                "" => "*",
                n => n,
            };
            text(&format!("{ns}/{}", p.str_at("name")))
        }
        Some(p) if p.get("selector").is_some() => text(&selector_text(p.get("selector"))),
        _ => text("<unset>"),
    }
}

fn admission(kind: &str) -> Option<(Vec<ColumnSpec>, Cells)> {
    Some(match kind {
        "MutatingWebhookConfiguration" | "ValidatingWebhookConfiguration" => {
            (vec![NAME, ("Webhooks", "integer", false), AGE], |o, now| {
                vec![name(o), Json::Int(o.items_at("webhooks").len() as i64), age(o, now)]
            })
        }
        "ValidatingAdmissionPolicy" => {
            (vec![NAME, ("Validations", "integer", false), column("ParamKind"), AGE], |o, now| {
                let n = o.items_at("spec.validations").len() as i64;
                vec![name(o), Json::Int(n), param_kind(o), age(o, now)]
            })
        }
        "MutatingAdmissionPolicy" => {
            (vec![NAME, ("Mutations", "integer", false), column("ParamKind"), AGE], |o, now| {
                let n = o.items_at("spec.mutations").len() as i64;
                vec![name(o), Json::Int(n), param_kind(o), age(o, now)]
            })
        }
        "ValidatingAdmissionPolicyBinding" | "MutatingAdmissionPolicyBinding" => {
            (vec![NAME, column("PolicyName"), column("ParamRef"), AGE], |o, now| {
                vec![name(o), text(o.str_at("spec.policyName")), param_ref(o), age(o, now)]
            })
        }
        _ => return None,
    })
}

fn control_plane(group: &str, kind: &str) -> Option<(Vec<ColumnSpec>, Cells)> {
    Some(match (group, kind) {
        ("scheduling.k8s.io", "PriorityClass") => (
            vec![
                NAME,
                ("Value", "integer", false),
                ("Global-Default", "boolean", false),
                AGE,
                column("PreemptionPolicy"),
            ],
            |o, now| {
                vec![
                    name(o),
                    Json::Int(int(o, "value")),
                    bool_or(o, "globalDefault", false),
                    age(o, now),
                    text(o.str_at("preemptionPolicy")),
                ]
            },
        ),
        ("node.k8s.io", "RuntimeClass") => (vec![NAME, column("Handler"), AGE], |o, now| {
            vec![name(o), text(o.str_at("handler")), age(o, now)]
        }),
        ("resource.k8s.io", "DeviceClass" | "ResourceClaimTemplate") => (NAME_AGE.to_vec(), name_age),
        ("resource.k8s.io", "DeviceTaintRule") => (
            vec![NAME, column("Key"), column("Value"), column("Effect"), column("TimeAdded"), AGE],
            |o, now| {
                let [key, value, effect, added] = ["key", "value", "effect", "timeAdded"]
                    .map(|field| o.str_at(&format!("spec.taint.{field}")));
                vec![name(o), text(key), text(value), text(effect), since(added, now), age(o, now)]
            },
        ),
        ("resource.k8s.io", "ResourceClaim") => (vec![NAME, column("State"), AGE], |o, now| {
            let mut states = Vec::new();
            if o.at("metadata.deletionTimestamp").is_some() {
                states.push("deleted");
            }
            if o.at("status.allocation").is_none_or(Json::is_null) {
                if o.at("metadata.deletionTimestamp").is_none() {
                    states.push("pending");
                }
            } else {
                states.push("allocated");
                states.push(if o.items_at("status.reservedFor").is_empty() { "" } else { "reserved" });
            }
            states.retain(|s| !s.is_empty());
            vec![name(o), text(&states.join(",")), age(o, now)]
        }),
        ("resource.k8s.io", "ResourceSlice") => {
            (vec![NAME, column("Node"), column("Driver"), column("Pool"), AGE], |o, now| {
                let node = match o.str_at("spec.nodeName") {
                    "" => "<unset>",
                    n => n,
                };
                vec![
                    name(o),
                    text(node),
                    text(o.str_at("spec.driver")),
                    text(o.str_at("spec.pool.name")),
                    age(o, now),
                ]
            })
        }
        ("flowcontrol.apiserver.k8s.io", "FlowSchema") => (
            vec![
                NAME,
                column("PriorityLevel"),
                column("MatchingPrecedence"),
                column("DistinguisherMethod"),
                AGE,
                column("MissingPL"),
            ],
            |o, now| {
                let dangling =
                    o.items_at("status.conditions").iter().find(|c| c.str_at("type") == "Dangling");
                vec![
                    name(o),
                    text(o.str_at("spec.priorityLevelConfiguration.name")),
                    Json::Int(int(o, "spec.matchingPrecedence")),
                    text(&none_if_empty(o.str_at("spec.distinguisherMethod.type"))),
                    age(o, now),
                    text(dangling.map_or("?", |c| c.str_at("status"))),
                ]
            },
        ),
        ("flowcontrol.apiserver.k8s.io", "PriorityLevelConfiguration") => (
            vec![
                NAME,
                column("Type"),
                column("NominalConcurrencyShares"),
                column("Queues"),
                column("HandSize"),
                column("QueueLengthLimit"),
                AGE,
            ],
            |o, now| {
                let n = |path: &str| o.int_at(path).map_or_else(|| text("<none>"), Json::Int);
                let q = |f: &str| n(&format!("spec.limited.limitResponse.queuing.{f}"));
                vec![
                    name(o),
                    text(o.str_at("spec.type")),
                    n("spec.limited.nominalConcurrencyShares"),
                    q("queues"),
                    q("handSize"),
                    q("queueLengthLimit"),
                    age(o, now),
                ]
            },
        ),
        ("apiregistration.k8s.io", "APIService") => {
            (vec![NAME, column("Service"), column("Available"), AGE], |o, now| {
                let service = match o.at("spec.service") {
                    Some(s) if !s.is_null() => format!("{}/{}", s.str_at("namespace"), s.str_at("name")),
                    _ => "Local".to_owned(),
                };
                let available =
                    o.items_at("status.conditions").iter().find(|c| c.str_at("type") == "Available");
                let available = match available {
                    None => "Unknown".to_owned(),
                    Some(c) if c.str_at("status") == "True" => "True".to_owned(),
                    Some(c) => format!("{} ({})", c.str_at("status"), c.str_at("reason")),
                };
                vec![name(o), text(&service), text(&available), age(o, now)]
            })
        }
        _ => return None,
    })
}

fn certificates(kind: &str) -> Option<(Vec<ColumnSpec>, Cells)> {
    Some(match kind {
        "CertificateSigningRequest" => (
            vec![
                NAME,
                AGE,
                column("SignerName"),
                column("Requestor"),
                column("RequestedDuration"),
                column("Condition"),
            ],
            |o, now| {
                let has =
                    |kind: &str| o.items_at("status.conditions").iter().any(|c| c.str_at("type") == kind);
                let mut status = if has("Denied") {
                    "Denied".to_owned()
                } else if has("Approved") {
                    "Approved".to_owned()
                } else {
                    "Pending".to_owned()
                };
                if has("Failed") {
                    status.push_str(",Failed");
                }
                if !o.str_at("status.certificate").is_empty() {
                    status.push_str(",Issued");
                }
                let duration = o.int_at("spec.expirationSeconds").map_or("<none>".to_owned(), super::human);
                vec![
                    name(o),
                    age(o, now),
                    text(&none_if_empty(o.str_at("spec.signerName"))),
                    text(o.str_at("spec.username")),
                    text(&duration),
                    text(&status),
                ]
            },
        ),
        "ClusterTrustBundle" => (vec![NAME, column("SignerName")], |o, _| {
            let bundle = ClusterTrustBundle::from_json(o).unwrap_or_default();
            vec![name(o), text(&none_if_empty(bundle.spec().signer_name()))]
        }),
        "PodCertificateRequest" => (
            vec![
                NAME,
                column("PodName"),
                column("ServiceAccountName"),
                column("NodeName"),
                column("SignerName"),
                column("State"),
                wide("UnverifiedUserAnnotations"),
            ],
            |o, _| {
                let request = PodCertificateRequest::from_json(o).unwrap_or_default();
                let (spec, types) =
                    (request.spec(), request.status().conditions().iter().map(|c| c.r#type()));
                let state = types.rev().find(|kind| ["Issued", "Denied", "Failed"].contains(kind));
                vec![
                    name(o),
                    text(spec.pod_name()),
                    text(spec.service_account_name()),
                    text(spec.node_name()),
                    text(spec.signer_name()),
                    text(state.unwrap_or("Pending")),
                    text(&labels_text(o.at("spec.unverifiedUserAnnotations"))),
                ]
            },
        ),
        _ => return None,
    })
}

fn migration() -> (Vec<ColumnSpec>, Cells) {
    (vec![NAME, column("Resource"), column("Status")], |o, _| {
        let migration = StorageVersionMigration::from_json(o).unwrap_or_default();
        let (target, conditions) = (migration.spec().resource(), migration.status().conditions());
        let resource = apimachinery::errors::qualified(target.group(), target.resource());
        let types = conditions.iter().filter(|c| c.status() == "True").map(|c| c.r#type());
        let status = types.rev().find(|kind| ["Running", "Succeeded", "Failed"].contains(kind));
        vec![name(o), text(&resource), text(status.unwrap_or("Unknown"))]
    })
}

fn definition() -> (Vec<ColumnSpec>, Cells) {
    let columns = vec![
        NAME,
        column("Scope"),
        column("Versions"),
        ("Created At", "date", false),
        wide("Group"),
        wide("Kind"),
        wide("ShortNames"),
        ("Established", "boolean", true),
    ];
    (columns, |o, _| {
        let definition = CustomResourceDefinition::from_json(o).unwrap_or_default();
        let (spec, conditions) = (definition.spec(), definition.status().conditions());
        let served = spec.versions().iter().filter(|v| v.served());
        let mut versions: Vec<String> =
            served.map(|v| [v.name(), if v.storage() { "(storage)" } else { "" }].concat()).collect();
        versions.sort_unstable();
        vec![
            name(o),
            text(spec.scope()),
            text(&versions.join(",")),
            text(o.str_at("metadata.creationTimestamp")),
            text(spec.group()),
            text(spec.names().kind()),
            text(&spec.names().short_names().to_vec().join(",")),
            Json::Bool(conditions.iter().any(|c| c.r#type() == "Established" && c.status() == "True")),
        ]
    })
}
