//! The health check of a KMS provider, and its polling (`kmsv2PluginProbe`, `kmsPluginProbe`).
//!
//! For KMS v2 the check also renews or replaces the seed, so polling is what keeps writes working.

use super::{KmsEnv, KmsProvider, Version};
use futures::lock::Mutex;
use sim::{Duration, Time};
use std::cell::RefCell;
use std::rc::{Rc, Weak};

/// How long the result of a check is reused.
const HEALTHY_TTL: Duration = Duration::from_secs(20);
const UNHEALTHY_TTL: Duration = Duration::from_secs(3);
/// The intervals of polling.
const HEALTHY_INTERVAL: Duration = Duration::from_secs(60);
const UNHEALTHY_INTERVAL: Duration = Duration::from_secs(10);

/// A failed call to the plugin. A cached result is reported without the `context`, as upstream does.
pub(super) struct CheckError {
    pub context: String,
    pub cause: String,
}

#[derive(Default)]
pub(super) struct Probe {
    /// Held during a check, so that concurrent checks share its result.
    running: Mutex<()>,
    last: RefCell<Option<(Time, Result<(), String>)>>,
}

impl KmsProvider {
    fn env(&self) -> Option<&KmsEnv> {
        Some(match self.version.as_ref()? {
            Version::V1(envelope) => &envelope.env,
            Version::V2(envelope) => &envelope.env,
        })
    }

    /// Returns the time and result of the last health check.
    pub fn last_check(&self) -> Option<(Time, Result<(), String>)> {
        self.probe.last.borrow().clone()
    }

    /// Checks the plugin, unless there is a recent result.
    ///
    /// # Errors
    /// Upstream's message, which `/healthz/kms-providers` shows.
    pub async fn check(&self) -> Result<(), String> {
        let (Some(version), Some(env)) = (&self.version, self.env()) else { return Ok(()) };
        let _running = self.probe.running.lock().await;
        if let Some((at, result)) = self.last_check()
            && env.sim().now().since(at) < if result.is_ok() { HEALTHY_TTL } else { UNHEALTHY_TTL }
        {
            return result;
        }
        let result = match version {
            Version::V1(envelope) => envelope.check(&self.config.name).await,
            Version::V2(envelope) => envelope.check().await,
        };
        let cached = result.as_ref().map(|_| ()).map_err(|error| error.cause.clone());
        self.probe.last.replace(Some((env.sim().now(), cached)));
        result.map_err(|error| error.context + &error.cause)
    }

    /// Polls the plugin in the API server's process until the provider is dropped. Upstream: `primeAndProbeKMSv2`.
    pub fn start(self: &Rc<Self>) {
        if let Some(env) = self.env() {
            env.process.spawn(poll(Rc::downgrade(self), env.sim().clone()));
        }
    }
}

/// Upstream does not poll a KMS v1 plugin. Here its failed check is repeated, in place of the kubelet's readiness
/// probe.
async fn poll(provider: Weak<KmsProvider>, sim: sim::Sim) {
    while let Some(provider) = provider.upgrade() {
        let start = sim.now();
        let skip = provider.is_v1() && matches!(provider.last_check(), Some((_, Ok(()))));
        let healthy = skip || provider.check().await.is_ok();
        drop(provider);
        sim.sleep_until(start + if healthy { HEALTHY_INTERVAL } else { UNHEALTHY_INTERVAL }).await;
    }
}
