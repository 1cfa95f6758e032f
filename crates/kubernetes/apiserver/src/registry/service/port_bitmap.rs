//! The allocated node ports, stored as one RangeAllocation (`pkg/registry/core/service/allocator/storage`).
//!
//! Its `data` is a big-endian integer without leading zeros, in which bit `i` is the `i`th port of its `range`. Only
//! the repair loop creates the object or changes its range; allocations fail until it has.

use super::AllocationError;
use crate::registry::StorageFactory;
use apimachinery::errors::ApiError;
use apimachinery::types::corev1::RangeAllocation;
use collect::CollectTree;
use sim::Ctx;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::pin::pin;
use std::rc::Rc;
use storage::etcd3::Store;
use storage::{Object, Operation, UpdateOptions, UpdatedObject};

const KEY: &str = "/ranges/servicenodeports";
const RESOURCE: &str = "servicenodeportallocations";

/// The allocated ports at one revision.
pub(crate) struct PortSnapshot {
    pub ports: BTreeSet<u16>,
    /// `None` if the bitmap does not exist.
    pub revision: Option<u64>,
}

/// Reads and writes the bitmap.
pub(crate) struct PortBitmap {
    store: Store,
    first: u16,
    /// `--service-node-port-range`, as it is stored.
    range: String,
}

impl PortBitmap {
    pub fn new(factory: &StorageFactory) -> PortBitmap {
        let (first, last) = factory.flags.service_node_port_range;
        let store = factory.internal("RangeAllocation", RESOURCE, "/ranges");
        PortBitmap { store, first, range: format!("{first}-{last}") }
    }

    /// Reads the bitmap, which may have been written for another range.
    pub async fn get(&self, ctx: Option<Ctx>) -> Result<PortSnapshot, ApiError> {
        let stored =
            self.store.get(ctx, KEY).await.map_err(|e| e.interpret(Operation::Get, "", RESOURCE, ""))?;
        Ok(PortSnapshot {
            ports: stored.as_deref().and_then(Object::downcast).map(|s| self.decode(s)).unwrap_or_default(),
            revision: stored.map(|stored| stored.resource_version()),
        })
    }

    /// Stores a snapshot (`CreateOrUpdate`). It conflicts if the bitmap has changed since the snapshot's revision.
    pub async fn replace(&self, snapshot: &PortSnapshot) -> Result<(), ApiError> {
        let replace = |stored: Option<&RangeAllocation>| {
            if stored.is_some_and(|stored| stored.resource_version().parse().ok() != snapshot.revision) {
                let detail = "the provided resource version does not match";
                return Err(ApiError::conflict("", RESOURCE, "", detail));
            }
            Ok(snapshot.ports.clone())
        };
        self.update(None, replace).await
    }

    /// Marks a port as allocated or free, and returns the ports that were allocated before (`tryUpdate`).
    pub async fn set(
        &self,
        ctx: Option<Ctx>,
        port: u16,
        allocated: bool,
    ) -> Result<BTreeSet<u16>, AllocationError> {
        let before = RefCell::new(Ok(BTreeSet::new()));
        let change = |stored: Option<&RangeAllocation>| {
            let ports = match stored {
                Some(stored) if stored.range() == self.range => Ok(self.decode(stored)),
                Some(_) => Err("the provided range does not match the current range".to_owned()),
                None => Err(format!("cannot allocate resources of type {RESOURCE} at this time")),
            };
            before.borrow_mut().clone_from(&ports);
            let mut ports = ports.map_err(ApiError::raw)?;
            if allocated {
                ports.insert(port);
            } else {
                ports.remove(&port);
            }
            Ok(ports)
        };
        let updated = self.update(ctx, change).await;
        let before = before.into_inner().map_err(AllocationError::Field)?;
        updated.map(|()| before).map_err(AllocationError::Other)
    }

    async fn update(
        &self,
        ctx: Option<Ctx>,
        ports: impl Fn(Option<&RangeAllocation>) -> Result<BTreeSet<u16>, ApiError>,
    ) -> Result<(), ApiError> {
        let try_update = async |existing: Option<Rc<Object>>, _: u32| {
            let stored = existing.as_deref().and_then(Object::downcast);
            let data = bits_of(&ports(stored)?, self.first);
            let updated = stored.cloned().unwrap_or_default().with_range(&self.range).with_data(data);
            Ok(UpdatedObject { object: updated.into(), ttl: 0 })
        };
        let options = UpdateOptions { ignore_not_found: true, ..UpdateOptions::default() };
        let update = self.store.guaranteed_update(ctx, KEY, options, try_update);
        let updated = self.store.env.own_write(pin!(update)).await;
        updated.map(drop).map_err(|e| e.interpret(Operation::Update, "", RESOURCE, ""))
    }

    fn decode(&self, stored: &RangeAllocation) -> BTreeSet<u16> {
        let first = stored.range().split('-').next().and_then(|first| first.parse().ok());
        ports_of(stored.data(), first.unwrap_or(self.first))
    }
}

fn ports_of(bits: &[u8], first: u16) -> BTreeSet<u16> {
    let flags = bits.iter().rev().flat_map(|byte| (0..8).map(move |bit| byte >> bit & 1 == 1));
    (first..=u16::MAX).zip(flags).filter_map(|(port, allocated)| allocated.then_some(port)).collect_tree()
}

fn bits_of(ports: &BTreeSet<u16>, first: u16) -> Vec<u8> {
    let mut bits = Vec::new();
    for offset in ports.range(first..).map(|port| usize::from(port - first)) {
        bits.resize(offset / 8 + 1, 0u8);
        bits[offset / 8] |= 1 << (offset % 8);
    }
    bits.reverse();
    bits
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn port_bitmaps() {
        assert_eq!(bits_of(&BTreeSet::from([30000]), 30000), [1]);
        assert_eq!(bits_of(&BTreeSet::from([30009]), 30000), [2, 0]);
        assert_eq!(ports_of(&[2, 1], 30000), BTreeSet::from([30000, 30009]));
        assert!(bits_of(&BTreeSet::new(), 30000).is_empty());
        assert_eq!(ports_of(&[255; 9000], 65535), BTreeSet::from([65535]));
    }
}
