//! kube-controller-manager: one process with shared informers and a ServiceAccount per controller.
//!
//! Some controllers also work periodically, which repairs what no event reports. The periods are upstream's: 15 seconds
//! for volumes and claims, 20 seconds for the Pods of missing nodes, and five minutes for quota usage and terminating
//! namespaces.

mod autoscaler;
mod consistency;
mod controller_ref;
mod cron_job;
mod daemon_set;
mod deployment;
mod disruption;
mod endpoints;
mod expectations;
mod gc;
mod history;
mod indexes;
mod job;
mod namespace;
mod node_health;
mod node_lifecycle;
mod owners;
mod pod_gc;
mod pods;
mod replica_set;
mod resource_quota;
mod role_aggregation;
mod root_ca;
mod service_account;
mod stateful_set;
mod storage_migration;
mod taint_eviction;
mod tokens;
mod ttl_after_finished;
mod volumes;

use apimachinery::types::corev1::{ConfigMap, Namespace, ServiceAccount};
use apimachinery::types::{ApiKind, ApiType};
use kube_client::{Client, Identity, Informer, RateLimit, Resource};
use sim::{Duration, Process};
use std::cell::RefCell;
use std::rc::Rc;
use upstream::KUBERNETES;

/// Dependencies shared by the controllers.
pub(crate) struct Context {
    process: Process,
    addr: String,
    root: Client,
    shared: Client,
    informers: RefCell<Vec<Informer>>,
}

/// A running controller manager.
pub struct Manager {
    context: Rc<Context>,
}

/// Returns the rate limit of a controller's client: `--kube-api-qps` and `--kube-api-burst`, which upstream
/// multiplies for the controllers that write in bulk.
fn rate_limit(account: &str) -> Option<RateLimit> {
    match account {
        "generic-garbage-collector" => Some(RateLimit::per_second(40, 30)),
        "namespace-controller" | storage_migration::ACCOUNT => Some(RateLimit::per_second(400, 3000)),
        // Upstream limits these too. Here nodes register and kubectl creates namespaces almost at once, so they
        // would be unusable for a long time. Their work is a few requests per object.
        "node-controller" | "ttl-controller" | "service-account-controller" | "root-ca-cert-publisher" => {
            None
        }
        _ => Some(RateLimit::per_second(20, 30)),
    }
}

fn agent(client: &str) -> String {
    format!("kube-controller-manager/v{KUBERNETES} (linux/amd64) kubernetes/{client}")
}

impl Context {
    /// Returns the shared informer for a kind, starting it if needed.
    pub fn informer<T: ApiKind>(&self) -> Informer<T> {
        let found = self.informers.borrow().iter().find_map(Informer::downcast);
        found.unwrap_or_else(|| self.start_informer(Informer::new(&self.shared, "")))
    }

    /// Returns a shared informer that provides at least object metadata.
    pub fn metadata_informer(&self, resource: Resource) -> Informer {
        let found = self.informers.borrow().iter().find(|informer| *informer.resource() == resource).cloned();
        found.unwrap_or_else(|| self.start_informer(Informer::metadata_only(&self.shared, resource)))
    }

    fn start_informer<T: ApiType>(&self, informer: Informer<T>) -> Informer<T> {
        informer.start();
        self.informers.borrow_mut().push(informer.untyped());
        informer
    }

    /// Returns a client for a controller's ServiceAccount, waiting until the account exists.
    pub async fn client(&self, account: &str) -> Client {
        let agent = agent(&format!("system:serviceaccount:kube-system:{account}"));
        let identity = Identity::ServiceAccount(account.to_owned(), self.root.clone());
        let api = Client::new(&self.process, &self.addr, &agent, identity);
        while api.ensure_account().await.is_err() {
            self.process.sim().sleep(Duration::from_secs(1)).await;
        }
        rate_limit(account).map_or_else(|| api.clone(), |limit| api.with_rate_limit(limit))
    }
}

impl Manager {
    /// Runs all controllers in `process`, against the API server at `addr`.
    pub fn start(process: &Process, addr: &str, config: &crate::Config) -> Manager {
        let certificate = Identity::Certificate("CN=system:kube-controller-manager".to_owned());
        let root = Client::new(process, addr, &agent("kube-controller-manager"), certificate.clone());
        let shared = Client::new(process, addr, &agent("shared-informers"), certificate);
        let context = Rc::new(Context {
            process: process.clone(),
            addr: addr.to_owned(),
            root,
            shared,
            informers: RefCell::default(),
        });
        // The order decides that of their first requests, and so is part of the replay version.
        service_account::start(&context);
        tokens::start(&context, &config.root_ca, &config.service_account_key);
        role_aggregation::start(&context);
        root_ca::start(&context, &config.root_ca);
        node_lifecycle::start(&context);
        node_health::start(&context);
        taint_eviction::start(&context);
        replica_set::start(&context);
        deployment::start(&context);
        stateful_set::start(&context);
        daemon_set::start(&context);
        job::start(&context);
        cron_job::start(&context);
        ttl_after_finished::start(&context);
        pod_gc::start(&context);
        volumes::start(&context);
        disruption::start(&context);
        autoscaler::start(&context);
        resource_quota::start(&context);
        endpoints::start(&context);
        namespace::start(&context);
        let monitors = gc::start(&context);
        storage_migration::start(&context, monitors);
        let c = context.clone();
        process.spawn(async move {
            for account in OTHER_ACCOUNTS {
                c.client(account).await;
            }
            volumes::class_protection::run(&c).await;
        });
        Manager { context }
    }

    /// Returns the sum of [`Informer::objects_listed`] for the shared informers.
    pub fn objects_listed(&self) -> u64 {
        self.context.informers.borrow().iter().map(Informer::objects_listed).sum()
    }

    /// Returns the shared informers, without those that only the garbage collector and quotas need.
    pub fn informers(&self) -> Vec<Informer> {
        self.context
            .informers
            .borrow()
            .iter()
            .filter(|informer| !informer.is_metadata_only())
            .cloned()
            .collect()
    }

    /// Returns whether every namespace has its default objects.
    pub fn settled(&self) -> bool {
        let c = &self.context;
        let namespaces = c.informer::<Namespace>();
        let everywhere = |there: Informer, name: &str| {
            there.has_synced()
                && namespaces.list().iter().all(|ns| there.get(&format!("{}/{name}", ns.name())).is_some())
        };
        // The API server creates four system namespaces.
        everywhere(c.informer::<ServiceAccount>().untyped(), "default")
            && everywhere(c.informer::<ConfigMap>().untyped(), root_ca::NAME)
            && role_aggregation::settled(c)
            && namespaces.list().len() >= 4
    }
}

/// ServiceAccounts of upstream's controllers that are not modelled here; a cluster has them all the same.
const OTHER_ACCOUNTS: [&str; 13] = [
    "attachdetach-controller",
    "certificate-controller",
    "device-taint-eviction-controller",
    "endpointslicemirroring-controller",
    "ephemeral-volume-controller",
    "expand-controller",
    "kube-apiserver-serving-clustertrustbundle-publisher",
    "legacy-service-account-token-cleaner",
    "podcertificaterequestcleaner",
    "replication-controller",
    "resource-claim-controller",
    "service-cidrs-controller",
    "validatingadmissionpolicy-status-controller",
];

/// Spawns a controller: it logs in, waits for its informers, then runs.
fn spawn<F, Fut>(context: &Rc<Context>, account: &'static str, informers: Vec<Informer>, run: F)
where
    F: FnOnce(Rc<Context>, Client) -> Fut + 'static,
    Fut: Future<Output = ()> + 'static,
{
    let context = context.clone();
    context.process.clone().spawn(async move {
        let api = context.client(account).await;
        for i in informers {
            i.synced().await;
        }
        run(context, api).await;
    });
}
