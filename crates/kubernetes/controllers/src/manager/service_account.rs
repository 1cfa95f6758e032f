//! Creates the `default` ServiceAccount in every active namespace.

use super::{Context, spawn};
use kube_client::{Change, WorkQueue, object, resources};
use std::rc::Rc;

const NAME: &str = "default";

pub(super) fn start(context: &Rc<Context>) {
    let queue = WorkQueue::new(&context.process);
    let q = queue.clone();
    context.informer(resources::namespaces()).add_handler(move |c| {
        if !matches!(c, Change::Deleted(_)) {
            q.add(c.object().str_at("metadata.name"));
        }
    });
    let q = queue.clone();
    context.informer(resources::service_accounts()).add_handler(move |c| {
        if let Change::Deleted(o) = c {
            q.add(o.str_at("metadata.namespace"));
        }
    });
    let informers = vec![
        context.informer(resources::namespaces()).clone(),
        context.informer(resources::service_accounts()).clone(),
    ];
    spawn(context, "service-account-controller", informers, |context, api| async move {
        queue
            .work(|ns| {
                let (context, api) = (context.clone(), api.clone());
                async move {
                    let Some(namespace) = context.informer(resources::namespaces()).get(&ns) else {
                        return Ok(());
                    };
                    let there = context
                        .informer(resources::service_accounts())
                        .get(&format!("{ns}/{NAME}"))
                        .is_some();
                    if namespace.str_at("status.phase") == "Terminating" || there {
                        return Ok(());
                    }
                    let account = object([
                        ("kind", "ServiceAccount".into()),
                        ("apiVersion", "v1".into()),
                        ("metadata", object([("name", NAME.into()), ("namespace", ns.as_str().into())])),
                    ]);
                    match api.create(&resources::service_accounts(), &ns, &account).await {
                        Err(f) if !f.is_already_exists() && !terminating(&f) => Err(f),
                        _ => Ok(()),
                    }
                }
            })
            .await;
    });
}

/// Returns whether the namespace is terminating or deleted.
pub(super) fn terminating(f: &kube_client::RequestError) -> bool {
    f.is_not_found() || f.is_namespace_terminating()
}
