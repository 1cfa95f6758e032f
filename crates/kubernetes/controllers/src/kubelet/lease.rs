//! The node's lease in kube-node-lease, renewed every ten seconds.

use super::Kubelet;
use apimachinery::json::Json;
use kube_client::{RequestError, now_micro, object, resources};
use sim::Duration;
use std::rc::Rc;

const NAMESPACE: &str = "kube-node-lease";
const LEASE_SECONDS: i64 = 40;
/// A quarter of [`LEASE_SECONDS`], before up to 4% jitter.
const RENEW: Duration = Duration::from_secs(10);

impl Kubelet {
    pub(super) async fn run_lease(self: Rc<Kubelet>) {
        let rng = self.api.sim().rng(&format!("{} lease", self.api.process().name()));
        let mut latest: Option<Json> = None;
        loop {
            latest = match latest.take() {
                Some(lease) => self.renew(lease).await.ok(),
                None => self.ensure().await.ok(),
            };
            let jitter = Duration::from_millis(rng.below(400));
            self.api.sim().tick(RENEW + jitter).await;
        }
    }

    /// Creates or renews the lease once the Node exists.
    async fn ensure(&self) -> Result<Json, RequestError> {
        let leases = resources::leases();
        let path = format!("{}?timeout=10s", leases.path(NAMESPACE, &self.name, ""));
        match self.api.send("GET", &path, None).await {
            Ok(lease) => self.renew(lease).await,
            Err(f) if f.is_not_found() => {
                let node = resources::nodes().path("", &self.name, "");
                let node = self.api.send("GET", &format!("{node}?timeout=10s"), None).await?;
                let owner = object([
                    ("apiVersion", "v1".into()),
                    ("kind", "Node".into()),
                    ("name", self.name.as_str().into()),
                    ("uid", node.str_at("metadata.uid").into()),
                ]);
                let metadata = object([
                    ("name", self.name.as_str().into()),
                    ("namespace", NAMESPACE.into()),
                    ("ownerReferences", Json::Arr(vec![owner])),
                ]);
                let spec = object([
                    ("holderIdentity", self.name.as_str().into()),
                    ("leaseDurationSeconds", LEASE_SECONDS.into()),
                    ("renewTime", now_micro(self.api.sim()).into()),
                ]);
                let lease = object([
                    ("kind", "Lease".into()),
                    ("apiVersion", "coordination.k8s.io/v1".into()),
                    ("metadata", metadata),
                    ("spec", spec),
                ]);
                let target = format!("{}?timeout=10s", leases.collection(NAMESPACE));
                self.api.send("POST", &target, Some(("application/json", &lease))).await
            }
            Err(f) => Err(f),
        }
    }

    async fn renew(&self, mut lease: Json) -> Result<Json, RequestError> {
        lease.set_at("spec.renewTime", now_micro(self.api.sim()));
        let target = format!("{}?timeout=10s", resources::leases().path(NAMESPACE, &self.name, ""));
        self.api.send("PUT", &target, Some(("application/json", &lease))).await
    }
}
