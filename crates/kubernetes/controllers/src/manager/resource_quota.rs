//! Recalculates ResourceQuota usage periodically, and when a quota changes or resources are released
//! (`pkg/controller/resourcequota`). Admission charges new objects.

use super::pods::terminal;
use super::{Context, spawn};
use api::quota;
use api::resources::ResourceList;
use apimachinery::object::Struct;
use apimachinery::quantity::{Format, Quantity};
use apimachinery::types::OrZero;
use apimachinery::types::corev1::{PersistentVolumeClaim, Pod, ResourceQuota, Service};
use kube_client::{Change, Client, Informer, RequestError, Resource, WorkQueue, key_of, now};
use sim::Duration;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// `--resource-quota-sync-period`. Only a resync releases what admission charged for a request that then failed.
const RESYNC: Duration = Duration::from_secs(300);

struct Controller {
    quotas: Informer<ResourceQuota>,
    queue: WorkQueue,
    /// Informers for the resources that quotas count.
    counted: RefCell<BTreeMap<Resource, Informer>>,
}

pub(super) fn start(context: &Rc<Context>) {
    let quotas = context.informer();
    let queue = WorkQueue::new(&context.process);
    let me = Rc::new(Controller { quotas, queue, counted: RefCell::default() });
    let queue = me.queue.clone();
    me.quotas.add_handler(move |change| {
        // Changes of the status come from here and from admission.
        if !matches!(change, Change::Updated(old, new) if old.spec() == new.spec()) {
            queue.add(&key_of(change.object()));
        }
    });
    let queue = me.queue.clone();
    me.quotas.add_resync_handler(RESYNC, move |quota| queue.add(&key_of(quota)));
    // Usage of these depends on their contents, not only their count.
    me.follow(context.informer::<Pod>().untyped());
    me.follow(context.informer::<Service>().untyped());
    me.follow(context.informer::<PersistentVolumeClaim>().untyped());
    spawn(context, "resourcequota-controller", vec![me.quotas.untyped()], |context, api| async move {
        me.queue.work(async |key| me.sync(&context, &api, &key).await).await;
    });
}

/// Returns whether a change releases quota without passing through admission.
fn releases_quota(change: &Change) -> bool {
    match change {
        Change::Added(_) => false,
        Change::Deleted(_) => true,
        Change::Updated(old, new) => {
            let ended = |object: &Struct| object.downcast().is_some_and(terminal);
            let [old_type, new_type] = [old, new].map(|o| o.downcast::<Service>().or_zero().spec().r#type());
            ended(old) != ended(new) || old_type != new_type
        }
    }
}

impl Controller {
    fn follow(self: &Rc<Controller>, informer: Informer) {
        let me = Rc::downgrade(self);
        informer.add_handler(move |change| {
            if let Some(me) = me.upgrade().filter(|_| releases_quota(change)) {
                let namespace = change.object().namespace();
                me.quotas.list_in(namespace).iter().for_each(|q| me.queue.add(&key_of(q)));
            }
        });
        self.counted.borrow_mut().insert(informer.resource().clone(), informer);
    }

    /// Starts informers for newly tracked resources.
    async fn follow_all(
        self: &Rc<Controller>,
        context: &Context,
        api: &Client,
        names: &[&str],
    ) -> Result<(), RequestError> {
        let tracked = |r: &Resource, name: &str| quota::tracks(&r.group, &r.plural, name);
        let known = |name: &&str| self.counted.borrow().keys().any(|r| tracked(r, name));
        if names.iter().all(known) {
            return Ok(());
        }
        for found in api.discover().await? {
            let r = found.resource.clone();
            let new =
                r.namespaced && found.supports(&["list", "watch"]) && !self.counted.borrow().contains_key(&r);
            if new && names.iter().any(|n| tracked(&r, n)) {
                self.follow(context.metadata_informer(r));
            }
        }
        Ok(())
    }

    async fn sync(
        self: &Rc<Controller>,
        context: &Context,
        api: &Client,
        key: &str,
    ) -> Result<(), RequestError> {
        let Some(quota) = self.quotas.get(key) else { return Ok(()) };
        let hard = quota.spec().hard();
        self.follow_all(context, api, &hard.keys().collect::<Vec<_>>()).await?;
        let counted: Vec<Informer> = self.counted.borrow().values().cloned().collect();
        let now = now(api.sim());
        let mut used = ResourceList::new();
        for informer in counted {
            let r = informer.resource();
            let names: Vec<&str> = hard.keys().filter(|n| quota::tracks(&r.group, &r.plural, n)).collect();
            if names.is_empty() {
                continue;
            }
            informer.synced().await;
            for name in names {
                used.entry(name.to_owned()).or_insert_with(|| Quantity::from_int(0, Format::DecimalSI));
            }
            for object in informer.list_in(quota.namespace()) {
                let object = r.group.is_empty().then_some(&object);
                if !quota::in_scope(quota.spec().as_struct(), &r.plural, object) {
                    continue;
                }
                for (name, amount) in quota::usage(&r.group, &r.plural, object, now) {
                    if let Some(sum) = used.get_mut(&name) {
                        *sum = sum.add(&amount);
                    }
                }
            }
        }
        let mut new = quota.clone();
        new.status_mut().set_hard(hard);
        new.status_mut().set_used(used);
        // As upstream, a quota without usage counts as never synced.
        if new != quota || quota.status().used().is_empty() {
            api.update_status(&new).await?;
        }
        Ok(())
    }
}
