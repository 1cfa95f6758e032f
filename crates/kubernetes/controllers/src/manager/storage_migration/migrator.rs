//! Writes each object of a migration again (`storageversionmigrator.go`).
//!
//! The patch changes nothing. Storage encodes the object, and writes it only if the bytes differ from the stored ones
//! or these were encrypted with another key than the first.

use super::{
    ACCOUNT, Migration, SUCCEEDED, condition, discover, failed, has_ended, running, set_conditions,
    wait_for_discovery,
};
use crate::manager::gc::Monitors;
use apimachinery::json;
use apimachinery::object::Struct;
use apimachinery::types::metav1::Condition;
use kube_client::{Body, Client, Informer, RequestError, Resource};
use sim::Duration;

/// How long one attempt waits for the garbage collector's first list of the resource.
const SYNC_TIMEOUT: Duration = Duration::from_secs(10);

/// Migrates the objects of a migration that has its resourceVersion. An error retries it from the start.
pub(super) async fn sync(
    api: &Client,
    monitors: &Monitors,
    migration: Option<Migration>,
) -> Result<(), RequestError> {
    let Some(migration) = migration.filter(|migration| !has_ended(migration)) else { return Ok(()) };
    let Ok(version) = migration.status().resource_version().parse::<u64>() else { return Ok(()) };
    let fail = |error| set_conditions(api, &migration, vec![unhandled("", error)]);
    let Some(found) = discover(api, &migration).await? else {
        return fail("unable to obtain GVR from discovery").await;
    };
    // The garbage collector does not watch Events, so their migration never ends.
    let monitor = monitors.borrow().get(&found.resource).cloned();
    let monitor = monitor.ok_or_else(|| RequestError::client_side("no monitor found"))?;
    if api.sim().timeout(SYNC_TIMEOUT, monitor.synced()).await.is_err() {
        wait_for_discovery(api, &migration)?;
        // Upstream formats an error that is nil.
        return fail("resource does not exist in GC: %!w(<nil>)").await;
    }
    // If the resource does not change, only a bookmark advances the cache, and those come once a minute.
    if !monitor.has_seen(version) {
        return Err(RequestError::client_side("GC cache is not up to date"));
    }
    migrate(api, &migration, &monitor, version).await
}

/// Patches the objects that were last written at or before `version`, and reports the result in the status.
async fn migrate(
    api: &Client,
    migration: &Migration,
    monitor: &Informer,
    version: u64,
) -> Result<(), RequestError> {
    let mut objects = monitor.list();
    let total = objects.len();
    objects.retain(|object| object.resource_version().parse().is_ok_and(|written: u64| written <= version));
    for (done, object) in objects.iter().enumerate() {
        // An object that has changed or gone in the meantime needs no migration.
        let error = match patch(api, monitor.resource(), object).await {
            Err(error) if !error.is_conflict() && !error.is_not_found() => error,
            _ => continue,
        };
        let left = objects.len() - done;
        let progress = format!(", {left}/{total} objects not yet migrated");
        if is_transient(&error) {
            let retrying = running(&format!("{progress}; transient error: {error}"));
            set_conditions(api, migration, vec![retrying]).await?;
            return Err(error);
        }
        let failure = unhandled(&format!("{left}/{total} not yet migrated. "), &error.message);
        return set_conditions(api, migration, vec![running(&progress), failure]).await;
    }
    let progress = if total == 0 { String::new() } else { format!(", {total} objects verified migrated") };
    let succeeded = condition(SUCCEEDED, "StorageVersionMigrationSucceeded", "Migration completed");
    set_conditions(api, migration, vec![running(&progress), succeeded]).await
}

/// Sends a merge patch that has only the object's type, and its resourceVersion as a precondition.
async fn patch(api: &Client, resource: &Resource, object: &Struct) -> Result<(), RequestError> {
    let patch = json!({
        "kind": (resource.kind.as_str()),
        "apiVersion": (resource.api_version()),
        "metadata": {"resourceVersion": (object.resource_version())},
    });
    let target = format!("{}?fieldManager={ACCOUNT}", resource.path(object.namespace(), object.name(), ""));
    api.exchange("PATCH", &target, Some(Body::merge_patch(&patch)), "application/json").await.map(drop)
}

/// Returns whether the connection was lost, or the server is overloaded or has failed (`isRetriableError`).
fn is_transient(error: &RequestError) -> bool {
    matches!(error.code, 0 | 429 | 500 | 503 | 504)
}

fn unhandled(progress: &str, error: &str) -> Condition {
    failed(&format!("{progress}migration encountered unhandled error: {error}"))
}
