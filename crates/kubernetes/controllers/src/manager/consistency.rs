//! Keeps a controller from syncing until its informers reflect its own writes
//! (`pkg/controller/util/consistency`).

use apimachinery::object::Struct;
use kube_client::{Informer, RequestError};
use std::cell::RefCell;
use std::collections::BTreeMap;

/// An informer and the version that it must have seen.
type PendingWrite = (Informer, u64);

/// Writes that the informers have yet to observe, by owner key.
#[derive(Default)]
pub(super) struct ConsistencyStore(RefCell<BTreeMap<String, Vec<PendingWrite>>>);

impl ConsistencyStore {
    /// Records the resourceVersion of a write made for an owner.
    pub fn wrote(&self, owner: &str, informer: Informer, response: &Struct) {
        let version = response.resource_version().parse().unwrap_or(0);
        self.0.borrow_mut().entry(owner.to_owned()).or_default().push((informer, version));
    }

    /// Fails if an informer is still behind, so that the sync is retried.
    pub fn seen(&self, owner: &str) -> Result<(), RequestError> {
        let mut all = self.0.borrow_mut();
        let Some(open) = all.get_mut(owner) else { return Ok(()) };
        open.retain(|(informer, version)| !informer.has_seen(*version));
        match open.first() {
            None => {
                all.remove(owner);
                Ok(())
            }
            Some((informer, _)) => {
                let plural = &informer.resource().plural;
                let message = format!("{owner}: the newest {plural} have not been seen");
                Err(RequestError::client_side(message))
            }
        }
    }

    /// Drops the records of a deleted owner.
    pub fn forget(&self, owner: &str) {
        self.0.borrow_mut().remove(owner);
    }
}
