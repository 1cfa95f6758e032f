//! What the store adds to the simulation's journal: which object a key holds, and the attempts that lost a conflict.

use super::Store;
use crate::object::Object;
use sim::Ctx;

impl Store {
    /// Records which object is stored at `etcd_key`. One that is orphaned keeps its last owner.
    pub(super) fn name_in_journal(&self, etcd_key: &str, object: &Object) {
        self.env.sim.journal().name(etcd_key.as_bytes(), |known| {
            let metadata = object.metadata();
            if known.kind.is_empty() {
                known.kind = object.gvk().kind.to_string();
                (known.namespace, known.name) = (metadata.namespace().into(), metadata.name().into());
            }
            let owners = metadata.owner_references();
            if let Some(owner) = owners.iter().min_by_key(|owner| owner.controller() != Some(true))
                && known.owner.as_ref().is_none_or(|(_, name)| name != owner.name())
            {
                known.owner = Some((owner.kind().into(), owner.name().into()));
            }
        });
    }

    /// Records that a request is rejected because the object at `key` has a newer resourceVersion.
    pub fn record_conflict(&self, ctx: Option<Ctx>, key: &str) {
        self.env.sim.journal().conflict(self.etcd_key(key).as_bytes(), ctx, false);
    }
}
