//! Starts one migration of a resource at a time, and keeps the status of its CustomResourceDefinition
//! (`migrationrunner.go`).

use super::{Migration, RUNNING, SUCCEEDED, condition, has_ended, is_true, running, set_conditions};
use apimachinery::json;
use apimachinery::types::apiextensionsv1::{CustomResourceDefinition, CustomResourceDefinitionCondition};
use kube_client::{Body, Client, Informer, RequestError, Resource, now};

const FIELD_MANAGER: &str = "migration-runner-controller";
/// The condition of a definition whose objects are being migrated.
const MIGRATING: &str = "StorageMigrating";

/// Returns `RESOURCE.GROUP`, which is also the name of a custom resource's definition.
pub(super) fn resource_name(migration: &Migration) -> String {
    let resource = migration.spec().resource();
    format!("{}.{}", resource.resource(), resource.group())
}

/// Completes the migrations of the resource `name` that have ended, and starts the oldest one that waits.
pub(super) async fn sync(
    api: &Client,
    migrations: &Informer<Migration>,
    name: &str,
) -> Result<(), RequestError> {
    let mut all = migrations.list();
    all.retain(|migration| resource_name(migration) == name);
    for migration in all.iter().filter(|migration| has_ended(migration) && is_true(migration, RUNNING)) {
        complete(api, migration).await?;
    }
    all.retain(|migration| !has_ended(migration));
    if all.iter().any(|migration| is_true(migration, RUNNING)) {
        return Ok(());
    }
    // The list is in the order of names, which breaks a tie.
    match all.iter().min_by_key(|migration| migration.metadata().creation_timestamp()) {
        Some(oldest) => begin(api, oldest).await,
        None => Ok(()),
    }
}

async fn begin(api: &Client, migration: &Migration) -> Result<(), RequestError> {
    if let Some(definition) = definition(api, migration).await? {
        let message = format!("Migration {} is running", migration.name());
        apply_status(api, &definition, migrating("True", "MigrationRunning", &message), None).await?;
    }
    set_conditions(api, migration, vec![running("")]).await
}

async fn complete(api: &Client, migration: &Migration) -> Result<(), RequestError> {
    if let Some(definition) = definition(api, migration).await? {
        // If the definition has changed since the migration began, objects may be stored in any of its versions.
        let is_unchanged = definition.status().conditions().iter().any(|condition| {
            condition.r#type() == MIGRATING
                && condition.observed_generation() == definition.metadata().generation()
        });
        let (reason, message) = match (is_true(migration, SUCCEEDED), is_unchanged) {
            (true, true) => (
                "MigrationSucceeded",
                "The migration has succeeded and the stored versions have been updated",
            ),
            (true, false) => (
                "MigrationSucceeded",
                "The migration has succeeded but the stored versions have not been updated due to a generation \
                 mismatch",
            ),
            (false, _) => ("MigrationFailed", "The migration has failed"),
        };
        // Upstream does this after a failed migration too, although old objects remain. Kubernetes 1.38 fixes that.
        let storage = definition.spec().versions().iter().find(|version| is_unchanged && version.storage());
        let stored = storage.map(|version| version.name());
        apply_status(api, &definition, migrating("False", reason, message), stored).await?;
    }
    let completed = condition(RUNNING, "MigrationCompleted", "Migration completed")
        .with_status("False")
        .with_observed_generation(migration.metadata().generation());
    set_conditions(api, migration, vec![completed]).await
}

/// Returns the definition of the migration's resource, or `None` if it is not a custom resource.
async fn definition(
    api: &Client,
    migration: &Migration,
) -> Result<Option<CustomResourceDefinition>, RequestError> {
    match api.get("", &resource_name(migration)).await {
        Err(error) if error.is_not_found() => Ok(None),
        result => result.map(Some),
    }
}

fn migrating(status: &str, reason: &str, message: &str) -> CustomResourceDefinitionCondition {
    let condition = CustomResourceDefinitionCondition::new().with_type(MIGRATING).with_status(status);
    condition.with_reason(reason).with_message(message)
}

/// Applies `condition`, and `stored` as the only stored version. Fails if the definition has changed since it was read.
async fn apply_status(
    api: &Client,
    definition: &CustomResourceDefinition,
    condition: CustomResourceDefinitionCondition,
    stored: Option<&str>,
) -> Result<(), RequestError> {
    let condition = condition
        .with_last_transition_time(now(api.sim()))
        .with_observed_generation(definition.metadata().generation());
    let conditions = vec![condition.to_json()];
    let status = match stored {
        Some(version) => json!({"conditions": conditions, "storedVersions": [version]}),
        None => json!({"conditions": conditions}),
    };
    let resource = Resource::of::<CustomResourceDefinition>();
    let patch = json!({
        "kind": (resource.kind.as_str()),
        "apiVersion": (resource.api_version()),
        "metadata": {"name": (definition.name()), "resourceVersion": (definition.resource_version())},
        "status": status,
    });
    let path = resource.path("", definition.name(), "status");
    let target = format!("{path}?fieldManager={FIELD_MANAGER}&force=true");
    api.send::<CustomResourceDefinition>("PATCH", &target, Some(Body::apply_patch(&patch))).await.map(drop)
}
