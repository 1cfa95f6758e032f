//! `kubectl apply --prune`: deletes selected, previously applied objects that are no longer in the files.

use super::Apply;
use crate::errors::KubectlError;
use crate::options::{DryRun, last_applied};
use crate::resource::builder::Info;
use apimachinery::catalog::{self, Gvk, Resource};
use apimachinery::json::Json;
use trace::ObjectResult;

/// Namespaced kinds that are pruned by default, in order.
const NAMESPACED: [(&str, &str); 14] = [
    ("v1", "ConfigMap"),
    ("v1", "Endpoints"),
    ("v1", "PersistentVolumeClaim"),
    ("v1", "Pod"),
    ("v1", "ReplicationController"),
    ("v1", "Secret"),
    ("v1", "Service"),
    ("batch/v1", "Job"),
    ("batch/v1", "CronJob"),
    ("networking.k8s.io/v1", "Ingress"),
    ("apps/v1", "DaemonSet"),
    ("apps/v1", "Deployment"),
    ("apps/v1", "ReplicaSet"),
    ("apps/v1", "StatefulSet"),
];

const OTHERS: [(&str, &str); 2] = [("v1", "Namespace"), ("v1", "PersistentVolume")];

const DEPRECATED: &str = "Deprecated: kubectl apply will no longer prune non-namespaced resources by default when used with \
    the --namespace flag in a future release. To preserve the current behaviour, list the resources you want to target \
    explicitly in the --prune-allowlist flag.";

/// Parses the `group/version/kind` values of `--prune-allowlist`.
pub(super) fn allowed(list: &[String]) -> Result<Vec<Resource>, KubectlError> {
    let one = |text: &String| {
        let parts: Vec<&str> = text.split('/').collect();
        let [group, version, kind] = parts[..] else {
            return Err(KubectlError::text(format!(
                "invalid GroupVersionKind format: {text}, please follow <group/version/kind>"
            )));
        };
        let group = if group == "core" { "" } else { group };
        catalog::by_kind(&Gvk::new(group, version, kind)).cloned().ok_or_else(|| {
            let version = if group.is_empty() { version.to_owned() } else { format!("{group}/{version}") };
            KubectlError::text(format!("no matches for kind \"{kind}\" in version \"{version}\""))
        })
    };
    list.iter().map(one).collect()
}

impl Apply<'_> {
    /// Deletes previously applied objects that are not in `applied`.
    pub(super) async fn prune(&self, applied: &[Info]) -> Result<(), KubectlError> {
        let call = self.call;
        let list = call.comma_list("prune-allowlist");
        let kinds = if list.is_empty() {
            call.http.log.klog('W', "prune.go:71", DEPRECATED).await?;
            let known = |(v, k): &(&str, &str)| catalog::by_kind(&Gvk::from_api_version(v, k)).cloned();
            NAMESPACED.iter().chain(&OTHERS).filter_map(known).collect()
        } else {
            allowed(&list)?
        };
        let mut namespaces: Vec<&str> =
            applied.iter().map(|i| i.namespace.as_str()).filter(|n| !n.is_empty()).collect();
        namespaces.sort_unstable();
        namespaces.dedup();
        for namespace in namespaces {
            for kind in kinds.iter().filter(|k| k.namespaced) {
                self.prune_kind(kind, namespace, applied).await?;
            }
        }
        for kind in kinds.iter().filter(|k| !k.namespaced) {
            self.prune_kind(kind, "", applied).await?;
        }
        Ok(())
    }

    async fn prune_kind(
        &self,
        kind: &Resource,
        namespace: &str,
        applied: &[Info],
    ) -> Result<(), KubectlError> {
        let call = self.call;
        let all = Info {
            resource: kind.clone(),
            namespace: namespace.to_owned(),
            name: String::new(),
            list: true,
            query: vec![("labelSelector", call.flags.get("selector").unwrap_or("").to_owned())],
            subresource: String::new(),
            object: Json::Null,
            source: String::new(),
            text: String::new(),
        };
        for page in call.get_pages(&all, "application/json", 0, &[]).await? {
            for object in page.items_at("items") {
                let uid = object.str_at("metadata.uid");
                let kept = applied.iter().any(|i| i.object.str_at("metadata.uid") == uid);
                if kept || last_applied(object).is_none() {
                    continue;
                }
                let mut object = object.clone();
                object.set_at("apiVersion", kind.api_version());
                object.set_at("kind", kind.kind.as_str());
                let name = object.str_at("metadata.name").to_owned();
                let one = Info { list: false, query: Vec::new(), name, object, ..all.clone() };
                if self.dry != DryRun::Client {
                    let cascade = match call.flags.get("cascade") {
                        Some("orphan" | "false") => "Orphan",
                        Some("foreground") => "Foreground",
                        _ => "Background",
                    };
                    let mut options = Json::obj();
                    options.set_at("propagationPolicy", cascade);
                    if let Some(grace) = call.flags.int("grace-period").filter(|g| *g >= 0) {
                        options.set_at("gracePeriodSeconds", grace);
                    }
                    if self.dry == DryRun::Server {
                        options.set_at("dryRun", vec![Json::from("All")]);
                    }
                    call.http.put("DELETE", &one.target(&[]), "application/json", &options, "", &one).await?;
                }
                self.print_result(&one, (ObjectResult::Pruned, "pruned")).await?;
            }
        }
        Ok(())
    }
}
