//! What a controller wrote and its informers have not shown yet (`pkg/controller/util/consistency`): until they do, it would
//! look at a world without its own work.

use apimachinery::json::Json;
use kube_client::{Fault, Informer};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// An informer and the version that it must have seen.
type Awaited = (Rc<Informer>, u64);

/// By the owners' keys: informers and the versions that they must have seen.
#[derive(Default)]
pub(super) struct Written(RefCell<BTreeMap<String, Vec<Awaited>>>);

impl Written {
    /// The server answered a write for this owner with this object, which the informer will show.
    pub fn wrote(&self, owner: &str, informer: &Rc<Informer>, answer: &Json) {
        let version = answer.str_at("metadata.resourceVersion").parse().unwrap_or(0);
        self.0.borrow_mut().entry(owner.to_owned()).or_default().push((informer.clone(), version));
    }

    /// Whether everything was seen.
    ///
    /// # Errors
    /// Something was not; the owner comes again after a moment.
    pub fn seen(&self, owner: &str) -> Result<(), Fault> {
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
                Err(Fault::unanswered(message))
            }
        }
    }

    /// The owner is gone.
    pub fn forget(&self, owner: &str) {
        self.0.borrow_mut().remove(owner);
    }
}
