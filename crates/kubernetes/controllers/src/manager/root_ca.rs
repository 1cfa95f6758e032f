//! Publishes the `kube-root-ca.crt` ConfigMap in every active namespace.

use super::service_account::terminating;
use super::{Context, spawn};
use apimachinery::types::corev1::{ConfigMap, Namespace};
use apimachinery::types::metav1::ObjectMeta;
use kube_client::{Change, WorkQueue};
use std::rc::Rc;

pub(super) const NAME: &str = "kube-root-ca.crt";
const DESCRIPTION: &str = "Contains a CA bundle that can be used to verify the kube-apiserver when using internal \
                           endpoints such as the internal service IP or kubernetes.default.svc. No other usage is \
                           guaranteed across distributions of Kubernetes clusters.";

pub(super) fn start(context: &Rc<Context>, certificate: &str) {
    let queue = WorkQueue::new(&context.process);
    let (namespaces, config_maps) = (context.informer::<Namespace>(), context.informer::<ConfigMap>());
    let q = queue.clone();
    namespaces.add_handler(move |c| {
        if !matches!(c, Change::Deleted(_)) {
            q.add(c.object().name());
        }
    });
    let q = queue.clone();
    config_maps.add_handler(move |c| {
        let o = c.object();
        if o.name() == NAME && !matches!(c, Change::Added(_)) {
            q.add(o.namespace());
        }
    });
    let certificate = certificate.to_owned();
    let informers = vec![namespaces.untyped(), config_maps.untyped()];
    spawn(context, "root-ca-cert-publisher", informers, |_, api| async move {
        let sync = async |namespace: String| {
            let old = config_maps.get(&format!("{namespace}/{NAME}"));
            let empty = || ConfigMap::new().with_metadata(ObjectMeta::new().with_name(NAME));
            let mut new = old.clone().unwrap_or_else(empty).with_data([("ca.crt", &certificate)]);
            new.metadata_mut().annotations_mut().insert("kubernetes.io/description", DESCRIPTION);
            match old {
                None => match api.create(&namespace, &new).await {
                    Err(f) if !f.is_already_exists() && !terminating(&f) => Err(f),
                    _ => Ok(()),
                },
                Some(old) if old == new => Ok(()),
                Some(_) => match api.update(&new).await {
                    Err(f) if !f.is_not_found() => Err(f),
                    _ => Ok(()),
                },
            }
        };
        queue.work(sync).await;
    });
}
