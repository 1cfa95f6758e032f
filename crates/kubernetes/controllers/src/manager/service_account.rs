//! Creates the `default` ServiceAccount in every active namespace.

use super::{Context, spawn};
use apimachinery::types::corev1::{Namespace, ServiceAccount};
use apimachinery::types::metav1::ObjectMeta;
use kube_client::{Change, WorkQueue};
use std::rc::Rc;

const NAME: &str = "default";

pub(super) fn start(context: &Rc<Context>) {
    let queue = WorkQueue::new(&context.process);
    let (namespaces, accounts) = (context.informer::<Namespace>(), context.informer::<ServiceAccount>());
    let q = queue.clone();
    namespaces.add_handler(move |c| {
        if !matches!(c, Change::Deleted(_)) {
            q.add(c.object().name());
        }
    });
    let q = queue.clone();
    accounts.add_handler(move |c| {
        if let Change::Deleted(o) = c {
            q.add(o.namespace());
        }
    });
    let informers = vec![namespaces.untyped(), accounts.untyped()];
    spawn(context, "service-account-controller", informers, |_, api| async move {
        let sync = async |namespace: String| {
            let active = namespaces.get(&namespace).is_some_and(|ns| ns.status().phase() != "Terminating");
            if !active || accounts.get(&format!("{namespace}/{NAME}")).is_some() {
                return Ok(());
            }
            let account = ServiceAccount::new().with_metadata(ObjectMeta::named(&namespace, NAME));
            match api.create(&namespace, &account).await {
                Err(f) if !f.is_already_exists() && !terminating(&f) => Err(f),
                _ => Ok(()),
            }
        };
        queue.work(sync).await;
    });
}

/// Returns whether the namespace is terminating or deleted.
pub(super) fn terminating(f: &kube_client::RequestError) -> bool {
    f.is_not_found() || f.is_namespace_terminating()
}
