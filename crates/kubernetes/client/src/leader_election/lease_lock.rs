//! The requests for a leader's Lease (`resourcelock.LeaseLock`).

use crate::{Body, Client, RequestError, Resource};
use apimachinery::types::coordinationv1::{Lease, LeaseSpec};
use apimachinery::types::metav1::ObjectMeta;
use gocompat::time::format_std_duration;
use sim::{Duration, Time};

pub(super) const NAMESPACE: &str = "kube-system";

/// A Lease in `kube-system`. Each request ends after `timeout`, or at its `deadline` if that is earlier.
pub(super) struct LeaseLock {
    pub api: Client,
    pub name: String,
    pub timeout: Duration,
}

impl LeaseLock {
    pub async fn get(&self, deadline: Option<Time>) -> Result<Lease, RequestError> {
        self.send("GET", self.path(), None, deadline).await
    }

    pub async fn create(&self, spec: LeaseSpec, deadline: Option<Time>) -> Result<Lease, RequestError> {
        let lease = Lease::new().with_metadata(ObjectMeta::named(NAMESPACE, &self.name)).with_spec(spec);
        self.send("POST", Resource::of::<Lease>().collection(NAMESPACE), Some(lease), deadline).await
    }

    /// Fails if the Lease has changed since it was read, so that only one of several candidates succeeds.
    pub async fn update(&self, lease: Lease, deadline: Option<Time>) -> Result<Lease, RequestError> {
        self.send("PUT", self.path(), Some(lease), deadline).await
    }

    fn path(&self) -> String {
        Resource::of::<Lease>().path(NAMESPACE, &self.name, "")
    }

    /// Sends a request. A failure without a response is worded as by Go's `net/http`.
    async fn send(
        &self,
        method: &'static str,
        path: String,
        lease: Option<Lease>,
        deadline: Option<Time>,
    ) -> Result<Lease, RequestError> {
        let (sim, target) = (self.api.sim(), format!("{path}?timeout={}", format_std_duration(self.timeout)));
        let left = deadline.map(|deadline| deadline.since(sim.now())).filter(|left| *left <= self.timeout);
        if left == Some(Duration::ZERO) {
            return Err(RequestError::client_side(
                "client rate limiter Wait returned an error: context deadline exceeded",
            ));
        }
        let request = self.api.send(method, &target, lease.as_ref().map(Body::protobuf));
        let cause = match sim.timeout(left.unwrap_or(self.timeout), request).await {
            Ok(Err(error)) if error.code == 0 => error.message,
            Ok(response) => return response,
            Err(_) if left.is_some() => "context deadline exceeded".into(),
            Err(_) => "net/http: request canceled (Client.Timeout exceeded while awaiting headers)".into(),
        };
        let (initial, rest) = method.split_at(1);
        Err(RequestError::client_side(format!(
            "{initial}{} {:?}: {cause}",
            rest.to_lowercase(),
            self.api.url(&target)
        )))
    }
}
