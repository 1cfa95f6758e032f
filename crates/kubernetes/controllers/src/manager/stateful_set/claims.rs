//! Creates a StatefulSet's PersistentVolumeClaims and applies its retention policy.

use super::identity::{in_range, ordinal};
use super::update::Update;
use crate::manager::pods::deleting;
use apimachinery::json::{Json, Map};
use kube_client::{RequestError, Resource, owner_reference, resources};

const RETENTION: &str = "spec.persistentVolumeClaimRetentionPolicy";

/// Returns the volume and claim names for an ordinal.
pub(super) fn names(set: &Json, n: i64) -> impl Iterator<Item = (&str, String)> {
    set.items_at("spec.volumeClaimTemplates").iter().map(move |t| {
        let name = t.str_at("metadata.name");
        (name, format!("{name}-{}-{n}", set.str_at("metadata.name")))
    })
}

/// Builds the claim for an ordinal from a template.
fn make(set: &Json, template: &Json, name: &str) -> Json {
    let mut claim = template.clone();
    let mut labels = template.at("metadata.labels").and_then(Json::as_obj).cloned().unwrap_or_default();
    let selected: Map =
        set.at("spec.selector.matchLabels").and_then(Json::as_obj).cloned().unwrap_or_default();
    labels.extend(selected);
    claim.set_at("metadata.name", name);
    claim.set_at("metadata.namespace", set.str_at("metadata.namespace"));
    if !labels.is_empty() {
        claim.set_at("metadata.labels", Json::Obj(labels));
    }
    claim
}

fn names_object(r: &Json, o: &Json, resource: &Resource) -> bool {
    r.str_at("apiVersion") == resource.api_version()
        && r.str_at("kind") == resource.kind
        && r.str_at("name") == o.str_at("metadata.name")
}

fn deletes(set: &Json, when: &str) -> bool {
    set.str_at(&format!("{RETENTION}.{when}")) == "Delete"
}

/// The result of checking a claim's owner references.
struct Owned {
    /// The desired owner references, if they differ.
    change: Option<Vec<Json>>,
    /// Another controller owns it, so the set's policy cannot hold.
    conflict: bool,
}

/// `isClaimOwnerUpToDate`, `updateClaimOwnerRefForSetAndPod`
fn owners(claim: &Json, set: &Json, pod: &Json, resource: &Resource) -> Owned {
    let pods = resources::pods();
    let refs = claim.items_at("metadata.ownerReferences");
    let ours = |r: &Json| names_object(r, set, resource) || names_object(r, pod, &pods);
    let uids = [set.str_at("metadata.uid"), pod.str_at("metadata.uid")];
    if refs.iter().any(|r| ours(r) && !uids.contains(&r.str_at("uid"))) {
        return Owned { change: None, conflict: false }; // of a former set or Pod: the garbage collector's business
    }
    let (scaled, deleted) = (deletes(set, "whenScaled"), deletes(set, "whenDeleted"));
    let controlled = |r: &&Json| r.bool_at("controller") == Some(true);
    let conflict = (scaled || deleted) && refs.iter().filter(controlled).any(|r| !ours(r));
    let gone = !in_range(set, pod);
    let owner = if conflict {
        None
    } else if scaled && gone {
        Some(owner_reference(pod, &pods))
    } else {
        deleted.then(|| owner_reference(set, resource))
    };
    let mut new: Vec<Json> = refs.iter().filter(|r| !ours(r)).cloned().collect();
    let uid = owner.as_ref().map(|r| r.str_at("uid").to_owned());
    let has: Vec<(&str, bool)> =
        refs.iter().filter(|r| ours(r)).map(|r| (r.str_at("uid"), controlled(&r))).collect();
    let same = has.iter().copied().eq(uid.iter().map(|u| (u.as_str(), true)));
    new.extend(owner);
    Owned { change: (!same).then_some(new), conflict }
}

impl Update<'_> {
    /// Returns whether the owners of the Pod's claims match the retention policy.
    pub(super) fn claims_match(&self, pod: &Json) -> bool {
        self.claims_of(pod).all(|c| owners(&c, self.set, pod, self.resource()).change.is_none())
    }

    fn claims_of(&self, pod: &Json) -> impl Iterator<Item = std::rc::Rc<Json>> {
        let namespace = self.set.str_at("metadata.namespace");
        names(self.set, ordinal(pod))
            .filter_map(move |(_, name)| self.me.claims.get(&format!("{namespace}/{name}")))
    }

    /// Returns whether a claim is still owned by an earlier Pod of the same name.
    pub(super) fn claim_is_stale(&self, pod: &Json) -> bool {
        let pods = resources::pods();
        deletes(self.set, "whenScaled")
            && self.claims_of(pod).any(|c| {
                let refs = c.items_at("metadata.ownerReferences").iter();
                refs.filter(|r| names_object(r, pod, &pods))
                    .any(|r| r.str_at("uid") != pod.str_at("metadata.uid"))
            })
    }

    /// Sets the owner references that the retention policy requires.
    pub(super) async fn own_claims(&self, pod: &Json) -> Result<(), RequestError> {
        for claim in self.claims_of(pod).collect::<Vec<_>>() {
            let Owned { change, conflict } = owners(&claim, self.set, pod, self.resource());
            if conflict {
                let text = format!(
                    "PersistentVolumeClaim {} has a conflicting OwnerReference that acts as a manging controller, \
                     the retention policy is ignored for this claim",
                    claim.str_at("metadata.name")
                );
                self.event(false, "ConflictingController", &text);
            }
            if let Some(refs) = change {
                let mut claim = (*claim).clone();
                claim.set_at("metadata.ownerReferences", refs);
                self.wrote(&self.me.claims, &self.api.update(&resources::claims(), &claim, "").await?);
            }
        }
        Ok(())
    }

    pub(super) async fn create_claims(&self, pod: &Json) -> Result<(), RequestError> {
        let namespace = self.set.str_at("metadata.namespace");
        let mut wrong = Vec::new();
        let templates = self.set.items_at("spec.volumeClaimTemplates");
        for (template, (_, name)) in templates.iter().zip(names(self.set, ordinal(pod))) {
            match self.me.claims.get(&format!("{namespace}/{name}")) {
                Some(claim) if deleting(&claim) => wrong.push(format!("pvc {name} is being deleted")),
                Some(_) => {}
                None => {
                    let made = self
                        .api
                        .create(&resources::claims(), namespace, &make(self.set, template, &name))
                        .await;
                    let who = format!("Claim {name}");
                    let pod_name = pod.str_at("metadata.name");
                    let set_name = self.set.str_at("metadata.name");
                    match made {
                        Ok(claim) => {
                            self.wrote(&self.me.claims, &claim);
                            let text =
                                format!("Create {who} Pod {pod_name} in StatefulSet {set_name} success");
                            self.event(true, "SuccessfulCreate", &text);
                        }
                        Err(f) => {
                            if !f.is_already_exists() {
                                let text = format!(
                                    "Create {who} for Pod {pod_name} in StatefulSet {set_name} failed error: {f}"
                                );
                                self.event(false, "FailedCreate", &text);
                            }
                            wrong.push(format!("failed to create PVC {name}: {f}"));
                        }
                    }
                }
            }
        }
        let message = match wrong.as_slice() {
            [] => return Ok(()),
            [one] => one.clone(),
            many => format!("[{}]", many.join(", ")),
        };
        Err(RequestError::client_side(message))
    }
}
