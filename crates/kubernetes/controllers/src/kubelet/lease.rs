//! The node's lease in kube-node-lease, renewed every ten seconds.

use super::Kubelet;
use super::node::TIMEOUT;
use apimachinery::types::coordinationv1::{Lease, LeaseSpec};
use apimachinery::types::corev1::Node;
use apimachinery::types::metav1::ObjectMeta;
use kube_client::{Body, RequestError, Resource, now};
use sim::Duration;
use std::rc::Rc;

const NAMESPACE: &str = "kube-node-lease";
const LEASE_SECONDS: i64 = 40;
/// A quarter of [`LEASE_SECONDS`], before up to 4% jitter.
const RENEW: Duration = Duration::from_secs(10);

impl Kubelet {
    pub(super) async fn run_lease(self: Rc<Kubelet>) {
        let rng = self.api.sim().rng(&format!("{} lease", self.api.process().name()));
        let mut latest: Option<Lease> = None;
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
    async fn ensure(&self) -> Result<Lease, RequestError> {
        let leases = Resource::of::<Lease>();
        match self.api.send("GET", &(leases.path(NAMESPACE, &self.name, "") + TIMEOUT), None).await {
            Ok(lease) => self.renew(lease).await,
            Err(f) if f.is_not_found() => {
                let target = Resource::of::<Node>().path("", &self.name, "") + TIMEOUT;
                let owner = self.node_owner(self.api.send::<Node>("GET", &target, None).await?.uid());
                let metadata = ObjectMeta::named(NAMESPACE, &self.name).with_owner_references([owner]);
                let spec = LeaseSpec::new()
                    .with_holder_identity(self.name.as_str())
                    .with_lease_duration_seconds(LEASE_SECONDS)
                    .with_renew_time(now(self.api.sim()));
                let lease = Body::protobuf(&Lease::new().with_metadata(metadata).with_spec(spec));
                self.api.send("POST", &(leases.collection(NAMESPACE) + TIMEOUT), Some(lease)).await
            }
            Err(f) => Err(f),
        }
    }

    async fn renew(&self, mut lease: Lease) -> Result<Lease, RequestError> {
        lease.spec_mut().set_renew_time(now(self.api.sim()));
        let target = Resource::of::<Lease>().path(NAMESPACE, &self.name, "") + TIMEOUT;
        self.api.send("PUT", &target, Some(Body::protobuf(&lease))).await
    }
}
