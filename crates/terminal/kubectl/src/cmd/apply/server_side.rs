//! `kubectl apply --server-side`, including the migration of field ownership from client-side apply.

use super::Apply;
use crate::errors::KubectlError;
use crate::options::{LAST_APPLIED, last_applied};
use crate::resource::builder::Info;
use apimachinery::errors::StatusReason;
use apimachinery::json::Json;
use apimachinery::managedfields::{PathElement, Set};
use trace::ObjectResult;

const MANAGER: &str = "kubectl";
/// Field manager that owns the last-applied annotation.
const ANNOTATION_MANAGER: &str = "kubectl-last-applied";
const CONTENT: &str = "application/apply-patch+yaml";
const RETRIES: u32 = 5;

const HOW_TO_RESOLVE: &str = "
Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the `--force-conflicts` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts";

impl Apply<'_> {
    /// Sends an apply patch and returns the resulting object.
    async fn send(
        &self,
        info: &Info,
        manifest: &Json,
        query: &[(&'static str, &str)],
    ) -> Result<Json, KubectlError> {
        let mut q = self.call.write_query(MANAGER, self.validation, self.dry);
        q.retain(|(name, _)| query.iter().all(|(other, _)| other != name));
        q.extend(query.iter().copied());
        self.call.http.put("PATCH", &info.target(&q), CONTENT, manifest, &info.text, info).await
    }

    /// Sends the apply patch and returns the merged object.
    pub(super) async fn send_apply_patch(&self, info: &Info) -> Result<Json, KubectlError> {
        let force = if self.call.flags.on("force-conflicts") { "true" } else { "false" };
        self.send(info, &info.object, &[("force", force)]).await
    }

    /// Applies one object.
    pub(super) async fn on_server(&self, info: &mut Info) -> Result<(), KubectlError> {
        let manifest = info.object.clone();
        info.object = self.send_apply_patch(info).await.map_err(|p| {
            if p.is(StatusReason::Conflict) { KubectlError::text(p.message() + HOW_TO_RESOLVE) } else { p }
        })?;
        if let Err(p) = self.keep_annotation(info).await {
            let text = format!(
                "Warning: failed to migrate {LAST_APPLIED} for Server-Side Apply. This is non-fatal and will be retried \
                 next time you apply. Error: {}",
                p.message()
            );
            self.call.note(text).await?;
        } else {
            match self.migrate_ownership(info).await {
                Ok(false) => {}
                // Apply again: fields dropped from the manifest can only be removed after the migration.
                Ok(true) => match self.send_apply_patch(&Info { object: manifest, ..info.clone() }).await {
                    Ok(o) => info.object = o,
                    Err(p) => {
                        let text = format!(
                            "Warning: failed to re-apply configuration after performing Server-Side Apply migration. This is \
                             non-fatal and will be retried next time you apply. Error: {}",
                            p.message()
                        );
                        self.call.note(text).await?;
                    }
                },
                Err(p) => {
                    let text = format!(
                        "Warning: server rejected managed fields migration to Server-Side Apply. This is non-fatal and will \
                         be retried next time you apply. Error: {}",
                        p.message()
                    );
                    self.call.note(text).await?;
                }
            }
        }
        self.warn_if_deleting(info).await?;
        self.print_result(info, (ObjectResult::Updated, "serverside-applied")).await
    }

    fn manager(&self) -> &str {
        self.call.flags.get("field-manager").filter(|m| !m.is_empty()).unwrap_or(MANAGER)
    }

    /// Preserves the last-applied annotation by assigning it to a dedicated field manager.
    async fn keep_annotation(&self, info: &mut Info) -> Result<(), KubectlError> {
        let Some(text) = last_applied(&info.object).filter(|_| self.manager() == MANAGER) else {
            return Ok(());
        };
        if !owners(&info.object, "Apply").is_empty() {
            return Ok(());
        }
        let mut only = Json::obj();
        only.set_at("apiVersion", info.resource.api_version());
        only.set_at("kind", info.resource.kind.as_str());
        only.set_at("metadata.annotations", Json::from_iter([(LAST_APPLIED, Json::from(text))]));
        only.set_at("metadata.name", info.name.as_str());
        if !info.namespace.is_empty() {
            only.set_at("metadata.namespace", info.namespace.as_str());
        }
        info.object = self.send(info, &only, &[("fieldManager", ANNOTATION_MANAGER)]).await?;
        Ok(())
    }

    /// Transfers the fields owned by client-side apply to this manager. Returns false if there are none.
    async fn migrate_ownership(&self, info: &mut Info) -> Result<bool, KubectlError> {
        let old = owners(&info.object, "Update");
        let mut attempt = 0;
        loop {
            let before = info.object.items_at("metadata.managedFields").to_vec();
            let after = old.iter().fold(before.clone(), |list, name| upgraded(list, name, self.manager()));
            if before == after {
                return Ok(false);
            }
            let step = |path: &str, value: Json| {
                let mut s = Json::obj();
                s.set_at("op", "replace");
                s.set_at("path", path);
                s.set_at("value", value);
                s
            };
            let version = Json::from(info.object.str_at("metadata.resourceVersion"));
            let patch = Json::Arr(vec![
                step("/metadata/managedFields", Json::Arr(after)),
                step("/metadata/resourceVersion", version),
            ]);
            let to = info.target(&self.call.write_query(MANAGER, self.validation, self.dry));
            let content = "application/json-patch+json";
            match self.call.http.put("PATCH", &to, content, &patch, &info.text, info).await {
                Ok(o) => {
                    info.object = o;
                    return Ok(true);
                }
                Err(p) if p.is(StatusReason::Conflict) && attempt + 1 < RETRIES => {
                    attempt += 1;
                    info.object = self.call.get_object(info).await?;
                }
                Err(p) => return Err(p),
            }
        }
    }
}

/// Returns the managers that own the last-applied annotation through `operation`.
fn owners(object: &Json, operation: &str) -> Vec<String> {
    let path = ["metadata", "annotations", LAST_APPLIED].map(PathElement::field);
    let mut wanted = Set::default();
    wanted.insert(&path);
    let mut names: Vec<String> = object
        .items_at("metadata.managedFields")
        .iter()
        .filter(|e| e.str_at("operation") == operation && wanted.clone().difference(&fields(e)).is_empty())
        .map(|e| e.str_at("manager").to_owned())
        .collect();
    names.sort();
    names.dedup();
    names
}

fn fields(entry: &Json) -> Set {
    entry.get("fieldsV1").and_then(Set::from_json).unwrap_or_default()
}

/// Transfers the fields of the Update manager `old` to the Apply manager `new`.
fn upgraded(mut list: Vec<Json>, old: &str, new: &str) -> Vec<Json> {
    let is = |e: &Json, manager: &str, operation: &str| {
        e.str_at("manager") == manager
            && e.str_at("operation") == operation
            && e.str_at("subresource").is_empty()
    };
    let at = match list.iter().position(|e| is(e, new, "Apply")) {
        Some(at) => at,
        None => {
            let Some(at) = list.iter().position(|e| is(e, old, "Update")) else { return list };
            list[at].set_at("operation", "Apply");
            list[at].set_at("manager", new);
            at
        }
    };
    let version = list[at].str_at("apiVersion").to_owned();
    let same = list.iter().find(|e| is(e, old, "Update") && e.str_at("apiVersion") == version);
    let both = same.map_or_else(|| fields(&list[at]), |s| fields(&list[at]).union(fields(s)));
    list[at].set_at("fieldsV1", Json::parse(&both.to_text()).unwrap_or_default());
    list.retain(|e| !is(e, old, "Update"));
    list
}
