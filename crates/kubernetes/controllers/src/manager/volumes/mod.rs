//! The PersistentVolume binder and the protection controllers (`pkg/controller/volume`).
//!
//! Not modelled here: dynamic provisioning, deleting or recycling released volumes, and
//! `WaitForFirstConsumer` binding.

pub(super) mod class_protection;
mod matching;
mod protection;

use super::consistency::ConsistencyStore;
use super::{Context, spawn};
use apimachinery::object::Struct;
use apimachinery::types::corev1::{PersistentVolume, PersistentVolumeClaim as Claim};
use apimachinery::types::storagev1::StorageClass;
use apimachinery::types::{ApiKind, OrZero};
use kube_client::{
    Change, Client, CoreRecorder, Informer, RequestError, WorkQueue, key_of, reference, split_key,
};
use sim::Duration;
use std::rc::Rc;

/// `--pvclaimbinder-sync-period`. A waiting or Lost claim notices a new volume or class only at a resync.
const RESYNC: Duration = Duration::from_secs(15);
/// Delay before a new volume is Available, so a claim from the same manifest is synced first.
const SETTLE: Duration = Duration::from_millis(15);
const COMPLETED: &str = "pv.kubernetes.io/bind-completed";
const BY_CONTROLLER: &str = "pv.kubernetes.io/bound-by-controller";

const PROVISIONER: [&str; 2] =
    ["volume.beta.kubernetes.io/storage-provisioner", "volume.kubernetes.io/storage-provisioner"];

struct Binder {
    claims: Informer<Claim>,
    volumes: Informer<PersistentVolume>,
    classes: Informer<StorageClass>,
    volume_queue: WorkQueue,
    claim_queue: WorkQueue,
    written: ConsistencyStore,
}

pub(super) fn start(context: &Rc<Context>) {
    protection::start(context);
    let me = Rc::new(Binder {
        claims: context.informer(),
        volumes: context.informer(),
        classes: context.informer(),
        volume_queue: WorkQueue::new(&context.process),
        claim_queue: WorkQueue::new(&context.process),
        written: ConsistencyStore::default(),
    });
    let c = me.clone();
    me.claims.add_handler(move |change| {
        let claim = change.object();
        match change {
            Change::Deleted(_) if !claim.spec().volume_name().is_empty() => {
                c.volume_queue.add(claim.spec().volume_name());
            }
            Change::Deleted(_) => {}
            _ => c.claim_queue.add(&key_of(claim)),
        }
    });
    let (volumes, claims) = (me.volume_queue.clone(), me.claim_queue.clone());
    me.volumes.add_handler(move |change| {
        let volume = change.object();
        if !matches!(change, Change::Deleted(_)) {
            volumes.add(volume.name());
        } else if volume.spec().claim_ref().is_some() {
            claims.add(&owner_key(volume));
        }
    });
    let (volumes, claims) = (me.volume_queue.clone(), me.claim_queue.clone());
    me.volumes.add_resync_handler(RESYNC, move |volume| volumes.add(volume.name()));
    me.claims.add_resync_handler(RESYNC, move |claim| claims.add(&key_of(claim)));
    let informers = vec![me.claims.untyped(), me.volumes.untyped(), me.classes.untyped()];
    spawn(context, "persistent-volume-binder", informers, |_, api| async move {
        let events = CoreRecorder::new(&api, "persistentvolume-controller", "");
        let work = async |queue: &WorkQueue, owner| {
            let reconciler = Reconciler { me: &me, api: &api, events: &events, owner };
            queue.work(async |key| reconciler.sync(&key).await).await;
        };
        futures::future::join(work(&me.volume_queue, "volumes"), work(&me.claim_queue, "claims")).await;
    });
}

/// The key of the claim that a volume belongs to.
fn owner_key(volume: &PersistentVolume) -> String {
    let claim = volume.spec().claim_ref().or_zero();
    [claim.namespace(), claim.name()].join("/")
}

struct Reconciler<'a> {
    me: &'a Binder,
    api: &'a Client,
    events: &'a CoreRecorder,
    /// Identifies the worker, which waits only for its own writes.
    owner: &'static str,
}

impl Reconciler<'_> {
    fn event(&self, about: &Struct, normal: bool, reason: &str, message: &str) {
        self.events.event(reference(about), normal, reason, message);
    }

    async fn write<T: ApiKind>(&self, object: &T, subresource: &str) -> Result<T, RequestError> {
        let response = self.api.update_subresource(object, subresource).await?;
        let informer =
            if object.namespace().is_empty() { self.me.volumes.untyped() } else { self.me.claims.untyped() };
        self.me.written.wrote(self.owner, informer, &response);
        Ok(response)
    }

    async fn sync(&self, key: &str) -> Result<(), RequestError> {
        self.me.written.seen(self.owner)?;
        if !key.contains('/') {
            return match self.me.volumes.get(key) {
                Some(volume) => self.volume(&volume).await,
                None => Ok(()),
            };
        }
        let Some(claim) = self.me.claims.get(key) else { return Ok(()) };
        let unbound = claim.annotation(COMPLETED).is_none_or(str::is_empty);
        if unbound { self.unbound(&claim).await } else { self.bound(&claim).await }
    }

    async fn volume_phase(
        &self,
        volume: &PersistentVolume,
        phase: &str,
    ) -> Result<PersistentVolume, RequestError> {
        if volume.status().phase() == phase {
            return Ok(volume.clone());
        }
        let mut new = volume.clone();
        new.status_mut().set_phase(phase);
        self.write(&new, "status").await
    }

    async fn volume(&self, volume: &PersistentVolume) -> Result<(), RequestError> {
        let uid = volume.spec().claim_ref().or_zero().uid();
        if uid.is_empty() {
            if matches!(volume.status().phase(), "" | "Pending") {
                self.api.sim().sleep(SETTLE).await;
            }
            return self.volume_phase(volume, "Available").await.map(drop);
        }
        let key = owner_key(volume);
        let mut claim = self.me.claims.get(&key).filter(|c| c.uid() == uid);
        let over = matches!(volume.status().phase(), "Released" | "Failed");
        if claim.is_none() && !over {
            let (ns, name) = split_key(&key);
            claim = match self.api.get::<Claim>(ns, name).await {
                Ok(c) => Some(c).filter(|c| c.uid() == uid),
                Err(f) if f.is_not_found() => None,
                Err(f) => return Err(f),
            };
        }
        let Some(claim) = claim else {
            if !over {
                self.volume_phase(volume, "Released").await?;
                let policy = volume.spec().persistent_volume_reclaim_policy();
                if policy != "Retain" {
                    let text = format!("not modelled here: persistentVolumeReclaimPolicy {policy}");
                    self.event(volume, false, "VolumeFailedDelete", &text);
                }
            }
            return Ok(());
        };
        match claim.spec().volume_name() {
            "" => self.me.claim_queue.add(&key),
            name if name == volume.name() => self.volume_phase(volume, "Bound").await.map(drop)?,
            // The claim is bound to another volume.
            _ => {
                let mut free = volume.clone();
                if volume.annotation(BY_CONTROLLER).is_none_or(str::is_empty) {
                    free.spec_mut().claim_ref_mut().set_uid("");
                } else {
                    free.spec_mut().set_claim_ref(None);
                    free.metadata_mut().annotations_mut().remove(BY_CONTROLLER);
                }
                let free = self.write(&free, "").await?;
                self.volume_phase(&free, "Available").await?;
            }
        }
        Ok(())
    }

    async fn bound(&self, claim: &Claim) -> Result<(), RequestError> {
        let volume = self.me.volumes.get(claim.spec().volume_name());
        match volume {
            Some(v) if v.spec().claim_ref().is_none_or(|r| r.uid() == claim.uid()) => {
                self.bind(&v, claim).await
            }
            other => {
                let what = match other {
                    Some(_) => "Two claims are bound to the same volume, this one is bound incorrectly",
                    None if claim.spec().volume_name().is_empty() => {
                        "Bound claim has lost reference to PersistentVolume. Data on the volume is lost!"
                    }
                    None => "Bound claim has lost its PersistentVolume. Data on the volume is lost!",
                };
                if claim.status().phase() != "Lost" {
                    self.claim_status(claim, "Lost", None).await?;
                    let reason = if other.is_some() { "ClaimMisbound" } else { "ClaimLost" };
                    self.event(claim, false, reason, what);
                }
                Ok(())
            }
        }
    }

    async fn unbound(&self, claim: &Claim) -> Result<(), RequestError> {
        let class = matching::claim_class(claim);
        let wanted = claim.spec().volume_name();
        let (normal, reason, message) = if wanted.is_empty() {
            let definition = self.me.classes.get(class);
            let waits = definition.as_ref().or_zero().volume_binding_mode() == Some("WaitForFirstConsumer");
            if let Some(volume) = matching::best(&self.me.volumes.list(), claim, waits) {
                return self.bind(&volume, claim).await;
            }
            if let Some(default) = matching::default_class(&self.me.classes.list(), claim) {
                let mut new = claim.clone();
                new.spec_mut().set_storage_class_name(default.name());
                return self.write(&new, "").await.map(drop);
            }
            let provisioner = definition.as_ref().or_zero().provisioner();
            match class {
                _ if waits => {
                    let text = "waiting for first consumer to be created before binding";
                    (true, "WaitForFirstConsumer", text.to_owned())
                }
                "" => {
                    let text = "no persistent volumes available for this claim and no storage class is set";
                    (true, "FailedBinding", text.to_owned())
                }
                _ if definition.is_none() => {
                    (false, "ProvisioningFailed", format!("storageclass.storage.k8s.io {class:?} not found"))
                }
                _ if provisioner.starts_with("kubernetes.io/") => {
                    (false, "ProvisioningFailed", format!("no volume plugin matched name: {provisioner}"))
                }
                _ => {
                    self.name_provisioner(claim, provisioner).await?;
                    let text = format!(
                        "Waiting for a volume to be created either by the external provisioner '{provisioner}' or \
                         manually by the system administrator. If volume creation is delayed, please verify that the \
                         provisioner is running and correctly registered."
                    );
                    (true, "ExternalProvisioning", text)
                }
            }
        } else {
            let Some(volume) = self.me.volumes.get(wanted) else { return Ok(()) };
            let free = volume.spec().claim_ref().is_none();
            match matching::mismatch(&volume, claim).filter(|_| free) {
                Some(why) => {
                    (false, "VolumeMismatch", format!("Cannot bind to requested volume {wanted:?}: {why}"))
                }
                None if free || matching::belongs(&volume, claim) => return self.bind(&volume, claim).await,
                None => {
                    (false, "FailedBinding", format!("volume {wanted:?} already bound to a different claim."))
                }
            }
        };
        self.event(claim, normal, reason, &message);
        Ok(())
    }

    /// Sets the annotation by which a provisioner finds its claims.
    async fn name_provisioner(&self, claim: &Claim, provisioner: &str) -> Result<(), RequestError> {
        if PROVISIONER.iter().all(|key| claim.annotation(key) == Some(provisioner)) {
            return Ok(());
        }
        let mut new = claim.clone();
        new.metadata_mut().annotations_mut().extend(PROVISIONER.map(|key| (key, provisioner)));
        self.write(&new, "").await.map(drop)
    }

    async fn claim_status(
        &self,
        claim: &Claim,
        phase: &str,
        volume: Option<&PersistentVolume>,
    ) -> Result<(), RequestError> {
        let mut new = claim.clone();
        if new.status().phase() != phase {
            new.status_mut().set_capacity(volume.or_zero().spec().capacity());
        }
        new.status_mut().set_phase(phase);
        new.status_mut().set_access_modes(volume.or_zero().spec().access_modes());
        if new.status() != claim.status() {
            self.write(&new, "status").await?;
        }
        Ok(())
    }

    /// Updates the volume's `claimRef`, then the claim.
    async fn bind(&self, volume: &PersistentVolume, claim: &Claim) -> Result<(), RequestError> {
        let mut new = volume.clone();
        if !matching::belongs(volume, claim) {
            new.metadata_mut().annotations_mut().insert(BY_CONTROLLER, "yes");
        }
        if volume.spec().claim_ref().or_zero().uid() != claim.uid() {
            new.spec_mut().set_claim_ref(reference(claim));
        }
        if new != *volume {
            new = self.write(&new, "").await?;
        }
        let volume = self.volume_phase(&new, "Bound").await?;
        let mut new = claim.clone();
        if claim.spec().volume_name().is_empty() {
            new.spec_mut().set_volume_name(volume.name());
            new.metadata_mut().annotations_mut().insert(BY_CONTROLLER, "yes");
        }
        new.metadata_mut().annotations_mut().insert(COMPLETED, "yes");
        if new != *claim {
            new = self.write(&new, "").await?;
        }
        self.claim_status(&new, "Bound", Some(&volume)).await
    }
}
