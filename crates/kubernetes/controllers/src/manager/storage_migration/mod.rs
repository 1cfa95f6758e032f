//! The storage version migrator (`pkg/controller/storageversionmigrator`).
//!
//! A stored value keeps its API version and encryption key until the object is written again. Creating a
//! StorageVersionMigration writes every object of one resource again:
//!
//! ```yaml
//! apiVersion: storagemigration.k8s.io/v1
//! kind: StorageVersionMigration
//! metadata: {name: rotate}
//! spec:
//!   resource: {group: "", resource: secrets}
//! ```
//!
//! Three controllers take turns, and each leaves its result in the migration's status:
//!
//! | Controller | Does | Status |
//! |---|---|---|
//! | [`runner`] | starts the oldest migration of the resource | `Running` |
//! | [`resource_version`] | finds etcd's current revision; newer objects need no migration | `resourceVersion` |
//! | [`migrator`] | sends an empty patch for each older object | `Succeeded` or `Failed` |
//! | [`runner`] | reduces the `storedVersions` of a custom resource | `Running` is false |

mod migrator;
mod resource_version;
mod runner;

use super::gc::Monitors;
use super::pods::seconds;
use super::{Context, spawn};
use apimachinery::types::metav1::Condition;
use apimachinery::types::storagemigrationv1::StorageVersionMigration as Migration;
use kube_client::{ApiResource, Change, Client, RequestError, WorkQueue, now};
use std::rc::Rc;

/// The ServiceAccount of all three controllers.
pub(super) const ACCOUNT: &str = "storage-version-migrator-controller";

const RUNNING: &str = "Running";
const SUCCEEDED: &str = "Succeeded";
const FAILED: &str = "Failed";

/// How long a migration waits for an unknown resource, whose definition may be new.
const DISCOVERY_SECONDS: i64 = 60;
/// How many migrations, each of another resource, send patches at a time.
const WORKERS: usize = 5;

pub(super) fn start(context: &Rc<Context>, monitors: Monitors) {
    let migrations = context.informer::<Migration>();
    let queues = [(); 3].map(|()| WorkQueue::new(&context.process));
    let [resources, unversioned, unmigrated] = queues.clone();
    migrations.add_handler(move |change| {
        resources.add(&runner::resource_name(change.object()));
        if !matches!(change, Change::Deleted(_)) {
            unversioned.add(change.object().name());
            unmigrated.add(change.object().name());
        }
    });
    spawn(context, ACCOUNT, vec![migrations.untyped()], |context, api| async move {
        let [resources, unversioned, unmigrated] = queues;
        let (a, m) = (api.clone(), migrations.clone());
        context
            .process
            .spawn(async move { resources.work(async |name| runner::sync(&a, &m, &name).await).await });
        let (a, m) = (api.clone(), migrations.clone());
        context.process.spawn(async move {
            unversioned.work(async |name| resource_version::sync(&a, m.get(&name)).await).await;
        });
        let migrate = async |name: String| migrator::sync(&api, &monitors, migrations.get(&name)).await;
        unmigrated.work_concurrently(WORKERS, migrate).await;
    });
}

fn is_true(migration: &Migration, kind: &str) -> bool {
    let conditions = migration.status().conditions();
    conditions.iter().any(|condition| condition.r#type() == kind && condition.status() == "True")
}

fn has_ended(migration: &Migration) -> bool {
    is_true(migration, SUCCEEDED) || is_true(migration, FAILED)
}

/// Returns a condition that is true.
fn condition(kind: &str, reason: &str, message: &str) -> Condition {
    Condition::new().with_type(kind).with_status("True").with_reason(reason).with_message(message)
}

fn running(progress: &str) -> Condition {
    condition(RUNNING, "MigrationRunning", &format!("The migration is running{progress}"))
}

fn failed(message: &str) -> Condition {
    condition(FAILED, "StorageVersionMigrationFailed", message)
}

/// Adds or replaces `conditions`, and updates the status if that changes it (`meta.SetStatusCondition`).
async fn set_conditions(
    api: &Client,
    migration: &Migration,
    conditions: Vec<Condition>,
) -> Result<(), RequestError> {
    let mut all: Vec<Condition> = migration.status().conditions().iter().cloned().collect();
    for new in conditions {
        match all.iter_mut().find(|old| old.r#type() == new.r#type()) {
            Some(old) if old.status() == new.status() => {
                *old = new.with_last_transition_time(old.last_transition_time());
            }
            Some(old) => *old = new.with_last_transition_time(now(api.sim())),
            None => all.push(new.with_last_transition_time(now(api.sim()))),
        }
    }
    let mut next = migration.clone();
    next.status_mut().set_conditions(all);
    if next != *migration {
        api.update_status(&next).await?;
    }
    Ok(())
}

/// Fails, so that the caller is retried, while the migration is too young to give up on its resource.
fn wait_for_discovery(api: &Client, migration: &Migration) -> Result<(), RequestError> {
    if seconds(Some(now(api.sim()))) < seconds(migration.metadata().creation_timestamp()) + DISCOVERY_SECONDS
    {
        return Err(RequestError::client_side("the resource is not known yet"));
    }
    Ok(())
}

/// Finds the migration's resource in its preferred version. Returns `None` if it is still unknown after a minute.
async fn discover(api: &Client, migration: &Migration) -> Result<Option<ApiResource>, RequestError> {
    let wanted = migration.spec().resource();
    let is_wanted = |found: &ApiResource| {
        found.resource.group == wanted.group() && found.resource.plural == wanted.resource()
    };
    let found = api.discover().await?.into_iter().find(is_wanted);
    if found.is_none() {
        wait_for_discovery(api, migration)?;
    }
    Ok(found)
}
