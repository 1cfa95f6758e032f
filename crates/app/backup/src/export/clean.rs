//! Removes the fields of an object that belong to its earlier life.
//!
//! Objects are edited as JSON, because a custom resource has no other form, and the user is told each path.

use apimachinery::json::{Json, Map};
use apimachinery::types::apiextensionsv1::CustomResourceDefinition;
use apimachinery::types::batchv1::Job;
use apimachinery::types::corev1::{Secret, Service};
use protocol::backup::Note;
use std::collections::BTreeSet;

/// The fields of `metadata` that the API server sets.
const SYSTEM_METADATA: &str = "uid resourceVersion generation creationTimestamp deletionTimestamp \
    deletionGracePeriodSeconds managedFields selfLink";
/// The resources that have containers.
const WORKLOADS: &str = "pods podtemplates replicationcontrollers replicasets deployments statefulsets daemonsets \
    jobs cronjobs";
/// The annotations in which a resource's controller keeps its progress.
const PROGRESS: [(&str, &str); 6] = [
    ("deployments", "deployment.kubernetes.io/revision"),
    ("daemonsets", "deprecated.daemonset.template.generation"),
    ("persistentvolumeclaims", "pv.kubernetes.io/bind-completed"),
    ("persistentvolumeclaims", "pv.kubernetes.io/bound-by-controller"),
    ("persistentvolumeclaims", "volume.kubernetes.io/selected-node"),
    ("persistentvolumes", "pv.kubernetes.io/bound-by-controller"),
];

struct Cleaner<'a> {
    object: &'a mut Json,
    removed: Vec<String>,
    notes: Vec<Note>,
}

/// Returns the paths of the removed fields, and the changes that the user should know of.
pub(super) fn clean(resource: &str, object: &mut Json, keeps_status: bool) -> (Vec<String>, Vec<Note>) {
    let mut cleaner = Cleaner { object, removed: Vec::new(), notes: Vec::new() };
    match resource {
        "services" => cleaner.service(),
        "jobs" => cleaner.job(),
        "secrets" => cleaner.secret(),
        "pods" => cleaner.pod(),
        "customresourcedefinitions" | "mutatingwebhookconfigurations" | "validatingwebhookconfigurations" => {
            cleaner.notes.extend(has_beta_settings(cleaner.object).then_some(Note::BetaSettings));
        }
        "persistentvolumeclaims" => cleaner.notes.push(Note::VolumeData),
        "persistentvolumes" => {
            // With only the claim's name left, the volume binds to the claim's successor.
            cleaner.remove("spec.claimRef.uid");
            cleaner.remove("spec.claimRef.resourceVersion");
            cleaner.notes.push(Note::VolumeData);
        }
        _ => {}
    }
    if WORKLOADS.split(' ').any(|name| name == resource) {
        cleaner.hidden_variables();
    }
    cleaner.remove_with(Note::Owners, &["metadata.ownerReferences"]);
    for (_, name) in PROGRESS.iter().filter(|(own, _)| *own == resource) {
        cleaner.remove(&format!("metadata.annotations[{name:?}]"));
    }
    SYSTEM_METADATA.split(' ').for_each(|field| cleaner.remove(&format!("metadata.{field}")));
    if !keeps_status {
        cleaner.remove("status");
    }
    cleaner.deletion_finalizers();
    if let Some(metadata) = cleaner.object.get_mut("metadata").and_then(Json::as_obj_mut) {
        metadata.retain(|_, value| value.as_obj().is_none_or(|map| !map.is_empty()));
    }
    (cleaner.removed, cleaner.notes)
}

/// Reports whether a CustomResourceDefinition or a webhook configuration has one of the common settings that only
/// v1beta1 accepted. An object keeps them through every upgrade.
fn has_beta_settings(object: &Json) -> bool {
    if let Ok(definition) = CustomResourceDefinition::from_json(object)
        && !definition.spec().group().is_empty()
    {
        let (spec, group) = (definition.spec(), format!(".{}", definition.spec().group()));
        let needs_approval = group.ends_with(".k8s.io") || group.ends_with(".kubernetes.io");
        return spec.preserve_unknown_fields()
            || spec.versions().iter().any(|version| version.schema().is_none())
            || needs_approval
                && definition.metadata().annotations().get("api-approved.kubernetes.io").is_none();
    }
    let mut names = BTreeSet::new();
    object.get("webhooks").and_then(Json::as_arr).into_iter().flatten().any(|webhook| {
        let [name, side_effects] =
            ["name", "sideEffects"].map(|field| webhook.get(field).and_then(Json::as_str));
        !names.insert(name) || matches!(side_effects, Some("Unknown" | "Some"))
    })
}

/// Calls `visit` for every map in a value.
fn for_each_map(value: &mut Json, visit: &mut dyn FnMut(&mut Map)) {
    match value {
        Json::Obj(map) => {
            visit(map);
            map.values_mut().for_each(|member| for_each_map(member, visit));
        }
        Json::Arr(items) => items.iter_mut().for_each(|item| for_each_map(item, visit)),
        _ => {}
    }
}

impl Cleaner<'_> {
    fn remove(&mut self, path: &str) {
        self.removed.extend(self.object.remove_at(path).map(|_| path.to_owned()));
    }

    /// Removes fields, and makes a note if the object had any of them.
    fn remove_with(&mut self, note: Note, paths: &[impl AsRef<str>]) {
        let before = self.removed.len();
        paths.iter().for_each(|path| self.remove(path.as_ref()));
        self.notes.extend((self.removed.len() > before).then_some(note));
    }

    /// Removes the finalizers that a deletion has added. They would decide how the next one propagates.
    fn deletion_finalizers(&mut self) {
        let Some(list) = self.object.at_mut("metadata.finalizers").and_then(Json::as_arr_mut) else { return };
        let added =
            list.extract_if(.., |name| matches!(name.as_str(), Some("foregroundDeletion" | "orphan")));
        self.removed.extend(added.map(|name| format!("the finalizer {}", name.to_text())));
    }

    /// Removes the addresses and ports that were allocated. One that a client asked for has a field manager, and stays.
    fn service(&mut self) {
        let Ok(service) = Service::from_json(self.object) else { return };
        let entries = self.object.items_at("metadata.managedFields").iter();
        let managed: Vec<&Map> =
            entries.filter_map(|entry| entry.get("fieldsV1")?.get("f:spec")?.as_obj()).collect();
        let is_chosen = |field: &str| managed.iter().any(|spec| spec.contains_key(field));
        let mut paths = Vec::new();
        if service.spec().cluster_ip() != "None" && !is_chosen("f:clusterIP") && !is_chosen("f:clusterIPs") {
            paths.extend(["spec.clusterIP", "spec.clusterIPs"].map(String::from));
        }
        paths.extend((!is_chosen("f:healthCheckNodePort")).then(|| "spec.healthCheckNodePort".to_owned()));
        for (index, port) in service.spec().ports().iter().enumerate() {
            let item = format!(r#"k:{{"port":{},"protocol":"{}"}}"#, port.port(), port.protocol());
            if !managed.iter().any(|spec| (|| spec.get("f:ports")?.get(&item)?.get("f:nodePort"))().is_some())
            {
                paths.push(format!("spec.ports[{index}].nodePort"));
            }
        }
        self.remove_with(Note::Addresses, &paths);
    }

    /// Removes the node, and the expressions that the server has derived from `matchLabelKeys` and would derive again.
    fn pod(&mut self) {
        self.remove_with(Note::Placement, &["spec.nodeName", "spec.ephemeralContainers"]);
        for_each_map(self.object, &mut |term| {
            let lists =
                ["matchLabelKeys", "mismatchLabelKeys"].map(|name| term.get(name).and_then(Json::as_arr));
            let keys: Vec<Json> = lists.into_iter().flatten().flatten().cloned().collect();
            let expressions =
                term.get_mut("labelSelector").and_then(|selector| selector.get_mut("matchExpressions"));
            let Some(expressions) = expressions.and_then(Json::as_arr_mut) else { return };
            for derived in
                expressions.extract_if(.., |item| item.get("key").is_some_and(|key| keys.contains(key)))
            {
                self.removed.push(format!("the expression {}", derived.to_text()));
            }
        });
    }

    /// Removes each environment variable that a later one of the same name hides, unless a value refers to it. A
    /// client-side apply accepts those, but a server-side one does not.
    fn hidden_variables(&mut self) {
        let before = self.removed.len();
        for_each_map(self.object, &mut |container| {
            let Some(variables) = container.get_mut("env").and_then(Json::as_arr_mut) else { return };
            let text =
                |variable: &Json, field| variable.get(field).and_then(Json::as_str).unwrap_or("").to_owned();
            for index in (0..variables.len()).rev() {
                let (name, later) = (text(&variables[index], "name"), &variables[index + 1..]);
                let Some(next) = later.iter().position(|other| text(other, "name") == name) else { continue };
                if later[..=next].iter().all(|other| !text(other, "value").contains(&format!("$({name})"))) {
                    variables.remove(index);
                    self.removed.push(format!("the hidden variable {name}"));
                }
            }
        });
        self.notes.extend((self.removed.len() > before).then_some(Note::HiddenVariables));
    }

    /// Removes the selector and the labels that have the Job's UID.
    fn job(&mut self) {
        if Job::from_json(self.object).is_ok_and(|job| job.spec().manual_selector() != Some(true)) {
            let labels = |metadata: &str| {
                ["controller-uid", "batch.kubernetes.io/controller-uid"]
                    .map(|name| format!("{metadata}.labels[{name:?}]"))
            };
            let paths =
                [&["spec.selector".to_owned()][..], &labels("metadata"), &labels("spec.template.metadata")];
            self.remove_with(Note::JobSelector, &paths.concat());
        }
    }

    /// Removes a ServiceAccount's UID and its token. The token controller deletes a Secret that has another UID.
    fn secret(&mut self) {
        if Secret::from_json(self.object).is_ok_and(|s| s.r#type() == "kubernetes.io/service-account-token") {
            let uid = r#"metadata.annotations["kubernetes.io/service-account.uid"]"#;
            self.remove_with(Note::Token, &[uid, "data.token"]);
        }
    }
}
