//! Finds out whether a StorageVersionMigration can rewrite the stale values, and whether one already tries to.

use crate::store;
use apimachinery::types::metav1::Condition;
use apimachinery::types::storagemigrationv1::StorageVersionMigration;
use apiserver::ApiServer;
use apiserver::registry::Registry;
use cluster::World;
use protocol::query::encryption::{Migration, StoredState, StoredValues};

/// Returns the state of each resource that has stale values in `stored`, in that order.
pub(super) fn states(world: &World, server: &ApiServer, stored: &[StoredValues]) -> Vec<(String, Migration)> {
    let stale = stored.iter().filter(|group| group.state == StoredState::Stale);
    let mut names: Vec<&str> = stale.map(|group| group.resource.as_str()).collect();
    names.dedup();
    let registries = server.registries();
    let registry = |name: &str| registries.iter().find(|registry| registry.qualified() == name);
    let all = registry("storageversionmigrations.storagemigration.k8s.io")
        .filter(|_| world.config().controllers && !names.is_empty())
        .map(|registry| list(world, server, registry));
    let of = |name: &str| match (registry(name), &all) {
        // The migrator waits until the garbage collector's watch has reached the migration's revision. Only a watch
        // cache sends the bookmark for that, and the collector does not watch Events.
        (Some(registry), Some(all)) if registry.storage.cacher.is_some() && name != "events" => {
            state(registry, all)
        }
        _ => Migration::Impossible,
    };
    names.into_iter().map(|name| (name.to_owned(), of(name))).collect()
}

/// Returns the readable migrations, oldest first.
fn list(world: &World, server: &ApiServer, registry: &Registry) -> Vec<StorageVersionMigration> {
    let storage = &registry.storage.store;
    let mut values = world.with_store(|store| store::list(store, &storage.etcd_prefix())).unwrap_or_default();
    values.sort_by_key(|kv| kv.create_revision);
    let decoded = values.iter().filter_map(|kv| {
        let plain = store::decrypt_with(server, &kv.key, &kv.value).ok()?;
        StorageVersionMigration::from_json(&storage.codec.decode(&plain).ok()?.to_json()).ok()
    });
    decoded.collect()
}

fn state(registry: &Registry, all: &[StorageVersionMigration]) -> Migration {
    let mut own = all.iter().filter(|migration| {
        let resource = migration.spec().resource();
        resource.group() == registry.info.group && resource.resource() == registry.info.resource
    });
    if let Some(first) = own.clone().find(|m| condition(m, "Succeeded").or(condition(m, "Failed")).is_none())
    {
        return Migration::Unfinished(first.name().to_owned());
    }
    let failure = own.next_back().and_then(|last| Some((last.name(), condition(last, "Failed")?.message())));
    failure.map_or(Migration::Possible, |(name, message)| Migration::Failed {
        name: name.to_owned(),
        message: message.to_owned(),
    })
}

/// Returns the condition of a type, if it is true.
fn condition<'a>(migration: &'a StorageVersionMigration, kind: &str) -> Option<&'a Condition> {
    migration.status().conditions().iter().find(|c| c.r#type() == kind && c.status() == "True")
}
