//! Records the revision at which a migration began (`resourceversion.go`).

use super::{Migration, RUNNING, discover, failed, has_ended, is_true, set_conditions};
use kube_client::{Client, RequestError};

/// No namespace can have this name, so a list of it returns only a resourceVersion. It is `@fake:svm_ns!`, escaped.
const EMPTY_NAMESPACE: &str = "@fake:svm_ns%21";
const VERBS: [&str; 3] = ["update", "patch", "list"];

/// Sets `status.resourceVersion` of a running migration, or fails it if its resource cannot be migrated.
pub(super) async fn sync(api: &Client, migration: Option<Migration>) -> Result<(), RequestError> {
    let is_due =
        |m: &Migration| is_true(m, RUNNING) && !has_ended(m) && m.status().resource_version().is_empty();
    let Some(mut migration) = migration.filter(is_due) else { return Ok(()) };
    let Some(found) = discover(api, &migration).await? else {
        return set_conditions(api, &migration, vec![failed("resource does not exist in discovery")]).await;
    };
    let resource = &found.resource;
    if !found.supports(&VERBS) {
        let message = format!(
            "resource \"{}/{}, Resource={}\" does not support discovery operations: [{}]",
            resource.group,
            resource.version,
            resource.plural,
            VERBS.join(" ")
        );
        return set_conditions(api, &migration, vec![failed(&message)]).await;
    }
    let list = api.metadata(resource, EMPTY_NAMESPACE).list_first().await?;
    migration.status_mut().set_resource_version(list.metadata().resource_version());
    api.update_status(&migration).await.map(drop)
}
