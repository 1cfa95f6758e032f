//! Creates a StatefulSet's PersistentVolumeClaims and applies its retention policy.

use super::identity::{in_range, ordinal};
use super::update::Update;
use apimachinery::object::Struct;
use apimachinery::types::OrZero;
use apimachinery::types::appsv1::StatefulSet;
use apimachinery::types::corev1::{PersistentVolumeClaim, Pod};
use apimachinery::types::metav1::OwnerReference;
use kube_client::{RequestError, owner_reference};

/// Returns the volume and claim names for an ordinal.
pub(super) fn names(set: &StatefulSet, n: i64) -> impl Iterator<Item = (&str, String)> {
    set.spec().volume_claim_templates().iter().map(move |t| {
        let name = t.name();
        (name, format!("{name}-{}-{n}", set.name()))
    })
}

/// Builds the claim for an ordinal from a template.
fn make(set: &StatefulSet, template: &PersistentVolumeClaim, name: &str) -> PersistentVolumeClaim {
    let mut metadata = template.metadata().clone().with_name(name).with_namespace(set.namespace());
    metadata.labels_mut().extend(set.spec().selector().or_zero().match_labels());
    template.clone().with_metadata(metadata)
}

fn refers_to(r: &OwnerReference, object: &Struct) -> bool {
    r.name() == object.name() && r.kind() == object.kind() && r.api_version() == object.api_version()
}

/// The result of checking a claim's owner references.
struct Owned {
    /// The desired owner references, if they differ.
    change: Option<Vec<OwnerReference>>,
    /// Another controller owns it, so the set's policy cannot hold.
    conflict: bool,
}

/// `isClaimOwnerUpToDate`, `updateClaimOwnerRefForSetAndPod`
fn owners(claim: &PersistentVolumeClaim, set: &StatefulSet, pod: &Pod) -> Owned {
    let refs = claim.metadata().owner_references();
    let ours = |r: &OwnerReference| refers_to(r, set) || refers_to(r, pod);
    let uids = [set.uid(), pod.uid()];
    if refs.iter().any(|r| ours(r) && !uids.contains(&r.uid())) {
        return Owned { change: None, conflict: false }; // of a former set or Pod: the garbage collector's business
    }
    let policy = set.spec().persistent_volume_claim_retention_policy().or_zero();
    let (scaled, deleted) = (policy.when_scaled() == "Delete", policy.when_deleted() == "Delete");
    let conflict = (scaled || deleted) && refs.iter().any(|r| r.controller() == Some(true) && !ours(r));
    let gone = !in_range(set, pod);
    let owner = if conflict {
        None
    } else if scaled && gone {
        Some(owner_reference(pod))
    } else {
        deleted.then(|| owner_reference(set))
    };
    let present = refs.iter().filter(|r| ours(r)).map(|r| (r.uid(), r.controller()));
    let same = present.eq(owner.iter().map(|r| (r.uid(), Some(true))));
    let new = refs.iter().filter(|r| !ours(r)).cloned().chain(owner).collect();
    Owned { change: (!same).then_some(new), conflict }
}

impl Update<'_> {
    /// Returns whether the owners of the Pod's claims match the retention policy.
    pub(super) fn claims_match(&self, pod: &Pod) -> bool {
        self.claims_of(pod).all(|c| owners(&c, self.set, pod).change.is_none())
    }

    fn claims_of(&self, pod: &Pod) -> impl Iterator<Item = PersistentVolumeClaim> {
        let namespace = self.set.namespace();
        names(self.set, ordinal(pod))
            .filter_map(move |(_, name)| self.me.claims.get(&format!("{namespace}/{name}")))
    }

    /// Returns whether a claim is still owned by an earlier Pod of the same name.
    pub(super) fn claim_is_stale(&self, pod: &Pod) -> bool {
        self.set.spec().persistent_volume_claim_retention_policy().or_zero().when_scaled() == "Delete"
            && self.claims_of(pod).any(|c| {
                c.metadata().owner_references().iter().any(|r| refers_to(r, pod) && r.uid() != pod.uid())
            })
    }

    /// Sets the owner references that the retention policy requires.
    pub(super) async fn own_claims(&self, pod: &Pod) -> Result<(), RequestError> {
        for mut claim in self.claims_of(pod).collect::<Vec<_>>() {
            let Owned { change, conflict } = owners(&claim, self.set, pod);
            if conflict {
                let text = format!(
                    "PersistentVolumeClaim {} has a conflicting OwnerReference that acts as a manging controller, \
                     the retention policy is ignored for this claim",
                    claim.name()
                );
                self.event(false, "ConflictingController", &text);
            }
            if let Some(refs) = change {
                claim.metadata_mut().set_owner_references(refs);
                let updated = self.api.update(&claim).await?;
                self.wrote(self.me.claims.untyped(), &updated);
            }
        }
        Ok(())
    }

    pub(super) async fn create_claims(&self, pod: &Pod) -> Result<(), RequestError> {
        let namespace = self.set.namespace();
        let mut wrong = Vec::new();
        let templates = self.set.spec().volume_claim_templates();
        for (template, (_, name)) in templates.iter().zip(names(self.set, ordinal(pod))) {
            match self.me.claims.get(&format!("{namespace}/{name}")) {
                Some(claim) if claim.is_terminating() => wrong.push(format!("pvc {name} is being deleted")),
                Some(_) => {}
                None => {
                    let made = self.api.create(namespace, &make(self.set, template, &name)).await;
                    let who = format!("Claim {name}");
                    let (pod_name, set_name) = (pod.name(), self.set.name());
                    match made {
                        Ok(claim) => {
                            self.wrote(self.me.claims.untyped(), &claim);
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
