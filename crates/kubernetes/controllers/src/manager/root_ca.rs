//! Publishes the `kube-root-ca.crt` ConfigMap in every active namespace.

use super::service_account::terminating;
use super::{Context, spawn};
use apimachinery::json::Json;
use kube_client::{Change, WorkQueue, object, resources};
use std::rc::Rc;

pub(super) const NAME: &str = "kube-root-ca.crt";
const DESCRIPTION: &str = "Contains a CA bundle that can be used to verify the kube-apiserver when using internal \
                           endpoints such as the internal service IP or kubernetes.default.svc. No other usage is \
                           guaranteed across distributions of Kubernetes clusters.";

pub(super) fn start(context: &Rc<Context>, certificate: &str) {
    let queue = WorkQueue::new(&context.process);
    let q = queue.clone();
    context.informer(resources::namespaces()).add_handler(move |c| {
        if !matches!(c, Change::Deleted(_)) {
            q.add(c.object().str_at("metadata.name"));
        }
    });
    let q = queue.clone();
    context.informer(resources::config_maps()).add_handler(move |c| {
        let o = c.object();
        if o.str_at("metadata.name") == NAME && !matches!(c, Change::Added(_)) {
            q.add(o.str_at("metadata.namespace"));
        }
    });
    let data: Json = [("ca.crt".to_owned(), Json::from(certificate))].into_iter().collect();
    let informers = vec![
        context.informer(resources::namespaces()).clone(),
        context.informer(resources::config_maps()).clone(),
    ];
    spawn(context, "root-ca-cert-publisher", informers, |context, api| async move {
        queue
            .work(|ns| {
                let (context, api, data) = (context.clone(), api.clone(), data.clone());
                async move {
                    let annotations: Json =
                        [("kubernetes.io/description".to_owned(), Json::from(DESCRIPTION))]
                            .into_iter()
                            .collect();
                    let config_maps = resources::config_maps();
                    let Some(there) = context.informer(resources::config_maps()).get(&format!("{ns}/{NAME}"))
                    else {
                        let map = object([
                            ("kind", "ConfigMap".into()),
                            ("apiVersion", "v1".into()),
                            ("metadata", object([("name", NAME.into()), ("annotations", annotations)])),
                            ("data", data),
                        ]);
                        return match api.create(&config_maps, &ns, &map).await {
                            Err(f) if !f.is_already_exists() && !terminating(&f) => Err(f),
                            _ => Ok(()),
                        };
                    };
                    if there.get("data") == Some(&data) && there.str_at(PATH) == DESCRIPTION {
                        return Ok(());
                    }
                    let mut map = (*there).clone();
                    map.set_at("data", data);
                    map.set_at(PATH, DESCRIPTION);
                    match api.update(&config_maps, &map, "").await {
                        Err(f) if !f.is_not_found() => Err(f),
                        _ => Ok(()),
                    }
                }
            })
            .await;
    });
}

const PATH: &str = "metadata.annotations[\"kubernetes.io/description\"]";
