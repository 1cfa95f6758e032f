//! The checks behind `/healthz`, `/livez` and `/readyz`.

use crate::encryption_config::EncryptionConfig;
use crate::registry::{Registries, StorageFactory};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;
use storage::CacheDelegator;
use storage::etcd3::HealthCheck;

/// Upstream's checks in order, and whether each is a post-start hook. Those that are not modelled pass as
/// soon as hooks may run.
const CHECKS: [(&str, bool); 30] = [
    ("start-apiserver-admission-initializer", true),
    ("generic-apiserver-start-informers", true),
    ("priority-and-fairness-config-consumer", true),
    ("priority-and-fairness-filter", true),
    ("storage-object-count-tracker-hook", true),
    ("start-apiextensions-informers", true),
    ("start-apiextensions-controllers", true),
    ("crd-informer-synced", true),
    ("start-system-namespaces-controller", true),
    ("peer-endpoint-reconciler-controller", true),
    ("start-cluster-authentication-info-controller", true),
    ("start-kube-apiserver-identity-lease-controller", true),
    ("start-kube-apiserver-identity-lease-garbage-collector", true),
    ("storage-readiness", true),
    ("start-legacy-token-tracking-controller", true),
    ("start-service-ip-repair-controllers", true),
    ("rbac/bootstrap-roles", true),
    ("scheduling/bootstrap-system-priority-classes", true),
    ("priority-and-fairness-config-producer", true),
    ("bootstrap-controller", true),
    ("start-kubernetes-service-cidr-controller", true),
    ("start-kube-aggregator-informers", true),
    ("apiservice-status-local-available-controller", true),
    ("apiservice-status-remote-available-controller", true),
    ("apiservice-registration-controller", true),
    ("apiservice-discovery-controller", true),
    ("kube-apiserver-autoregistration", true),
    ("autoregister-completion", false),
    ("apiservice-openapi-controller", true),
    ("apiservice-openapiv3-controller", true),
];

/// A health endpoint.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Endpoint {
    Healthz,
    Livez,
    Readyz,
}

impl Endpoint {
    /// Every endpoint with its path.
    pub const ALL: [(&str, Endpoint); 3] =
        [("/healthz", Endpoint::Healthz), ("/livez", Endpoint::Livez), ("/readyz", Endpoint::Readyz)];
}

/// Startup progress, which the control plane reports and the health endpoints read.
pub struct Health {
    sim: sim::Sim,
    started: sim::Time,
    registries: Rc<Registries>,
    encryption: Rc<EncryptionConfig>,
    /// The checks `etcd` and `etcd-readiness`, which differ only in their timeouts.
    etcd: HealthCheck,
    etcd_readiness: HealthCheck,
    /// How long readiness waits for watch caches to initialize.
    storage_initialization_timeout: Duration,
    /// Whether etcd has responded to a probe since the start.
    pub etcd_checked: Cell<bool>,
    /// Whether a graceful shutdown has begun, which fails the check `shutdown`.
    pub is_shutting_down: Cell<bool>,
    /// Whether each modelled post-start hook has finished.
    pub hooks: RefCell<BTreeMap<&'static str, bool>>,
}

impl Health {
    pub fn new(
        factory: &StorageFactory,
        registries: Rc<Registries>,
        encryption: Rc<EncryptionConfig>,
    ) -> Health {
        let (sim, flags) = (&factory.env.sim, &factory.flags);
        let check = |timeout| HealthCheck::new(sim, factory.client.clone(), &flags.etcd_prefix, timeout);
        Health {
            sim: sim.clone(),
            started: sim.now(),
            registries,
            encryption,
            etcd: check(flags.etcd_healthcheck_timeout),
            etcd_readiness: check(flags.etcd_readycheck_timeout),
            storage_initialization_timeout: flags.storage_initialization_timeout,
            etcd_checked: Cell::new(false),
            is_shutting_down: Cell::new(false),
            hooks: RefCell::default(),
        }
    }

    /// Returns the names of the failing readiness checks.
    pub fn failing(&self) -> Vec<String> {
        self.checks(Endpoint::Readyz).into_iter().filter(|(_, ok)| !ok).map(|(n, _)| n).collect()
    }

    /// Runs a check that contacts another process. Returns `None` for the others, whose state [`Health::checks`] has.
    pub async fn probe(&self, name: &str) -> Option<Result<(), String>> {
        Some(match name {
            "etcd" => self.etcd.run().await,
            "etcd-readiness" => self.etcd_readiness.run().await,
            _ => self.encryption.health_checks().into_iter().find(|check| check.name == name)?.run().await,
        })
    }

    /// Returns the checks of an endpoint in order, each with its last known result. Without a probe, etcd
    /// counts as available while the watch caches that the server itself reads hold their watches.
    pub fn checks(&self, endpoint: Endpoint) -> Vec<(String, bool)> {
        let ready = endpoint == Endpoint::Readyz;
        let mut out = vec![("ping".to_owned(), true), ("log".to_owned(), true)];
        if !ready {
            out.push(("loopback-serving-certificate".to_owned(), true));
        }
        let etcd = self.etcd_checked.get();
        let available = etcd && self.own_caches_are(CacheDelegator::ready);
        out.push(("etcd".to_owned(), available));
        if ready {
            out.push(("etcd-readiness".to_owned(), available));
        }
        if endpoint != Endpoint::Livez {
            out.extend(
                self.encryption.health_checks().into_iter().map(|check| (check.name.clone(), check.passed())),
            );
        }
        if ready {
            out.push(("informer-sync".to_owned(), self.informers_synced()));
        }
        if self.encryption.reloads {
            out.push(("poststarthook/start-encryption-provider-config-automatic-reload".to_owned(), true));
        }
        let (synced, initialized) = (etcd && self.can_run_hooks(), etcd && self.registries.caches_synced());
        let hooks = self.hooks.borrow();
        for (name, hook) in &CHECKS {
            let default = if *name == "storage-readiness" {
                initialized || self.has_run_for(self.storage_initialization_timeout)
            } else {
                synced
            };
            let done = hooks.get(name).copied().unwrap_or(default);
            out.push((if *hook { format!("poststarthook/{name}") } else { (*name).to_owned() }, done));
        }
        if ready {
            out.push(("shutdown".to_owned(), !self.is_shutting_down.get()));
        }
        out
    }

    /// Returns whether the caches of the resources that the server itself reads have been initialized.
    fn informers_synced(&self) -> bool {
        let secrets = self.registries.get("", "secrets").is_some_and(|r| r.storage.has_synced());
        secrets && self.registries.informers_synced() && self.own_caches_are(CacheDelegator::has_synced)
    }

    /// Checks the caches that the post-start hooks need. They run even if a Secret cannot be decrypted.
    fn own_caches_are(&self, condition: fn(&CacheDelegator) -> bool) -> bool {
        let needed = [
            ("", "namespaces"),
            ("", "serviceaccounts"),
            ("rbac.authorization.k8s.io", "clusterroles"),
            ("rbac.authorization.k8s.io", "clusterrolebindings"),
            ("rbac.authorization.k8s.io", "roles"),
            ("rbac.authorization.k8s.io", "rolebindings"),
            ("apiextensions.k8s.io", "customresourcedefinitions"),
        ];
        needed.iter().all(|(g, r)| self.registries.get(g, r).is_some_and(|r| condition(&r.storage)))
    }

    /// Returns whether the post-start hooks may run. After two seconds, only the caches that the server
    /// itself needs are awaited: others may never initialize, for example if their values cannot be
    /// decrypted.
    pub(crate) fn can_run_hooks(&self) -> bool {
        self.registries.caches_synced()
            || self.has_run_for(Duration::from_secs(2)) && self.own_caches_are(CacheDelegator::has_synced)
    }

    fn has_run_for(&self, time: Duration) -> bool {
        self.sim.now().since(self.started) >= time
    }
}
