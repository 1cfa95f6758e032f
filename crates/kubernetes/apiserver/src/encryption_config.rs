//! The active EncryptionConfiguration, its health checks and its automatic reload (`server/options/encryptionconfig`).
//!
//! A reload replaces all transformers at once, and only after the new KMS providers are healthy. The watch caches
//! hold decrypted objects and are not affected.

use crate::options::{Files, Flags, StartError};
use apimachinery::errors::aggregate;
use encryption::envelope::{KmsEnv, KmsProvider, sha256_label};
use encryption::{EncryptionConfiguration, TransformerMap};
use std::cell::RefCell;
use std::rc::Rc;
use std::time::Duration;
use storage::Env;
use storage::etcd3::SharedTransformers;

const POLL_INTERVAL: Duration = Duration::from_secs(60);
/// The first delay before a failed reload is retried. It doubles with every failure and is never reset.
const FIRST_RETRY: Duration = Duration::from_millis(5);
/// New providers have at least this long to become healthy.
const MIN_GRACE_PERIOD: Duration = Duration::from_secs(10);
const HEALTH_INTERVAL: Duration = Duration::from_millis(100);

/// A named health check of KMS providers.
pub(crate) struct KmsCheck {
    pub name: String,
    providers: Vec<Rc<KmsProvider>>,
    /// Whether the errors name the provider's position.
    combined: bool,
}

impl KmsCheck {
    fn combining(providers: &[Rc<KmsProvider>]) -> KmsCheck {
        KmsCheck { name: "kms-providers".to_owned(), providers: providers.to_vec(), combined: true }
    }

    /// Checks the plugins, unless they have been checked recently.
    pub async fn run(&self) -> Result<(), String> {
        let mut errors = Vec::new();
        for (i, provider) in self.providers.iter().enumerate() {
            if let Err(error) = provider.check().await {
                errors.push(if self.combined { format!("kms-provider-{i}: {error}") } else { error });
            }
        }
        if errors.is_empty() { Ok(()) } else { Err(aggregate(errors)) }
    }

    /// Reports whether the last check of every provider succeeded.
    pub fn passed(&self) -> bool {
        self.providers.iter().all(|provider| matches!(provider.last_check(), Some((_, Ok(())))))
    }
}

/// The transformers that are in force, and the file that they came from.
pub(crate) struct EncryptionConfig {
    pub transformers: SharedTransformers,
    /// Whether `--encryption-provider-config-automatic-reload` is set.
    pub reloads: bool,
    /// Why the file in its present state is not in force.
    pub reload_error: RefCell<Option<String>>,
    /// The content that is in force.
    pub content: RefCell<Vec<u8>>,
    path: String,
    files: Rc<dyn Files>,
    env: Env,
    server_id_hash: String,
}

impl EncryptionConfig {
    /// Loads the file, if the flags name one, and starts its KMS providers and the reload controller.
    pub fn start(
        env: &Env,
        server_id: &str,
        flags: &Flags,
        files: Rc<dyn Files>,
    ) -> Result<Rc<Self>, StartError> {
        let (server_id_hash, uids) = (sha256_label(server_id.as_bytes()), env.clone());
        let log = files.clone();
        let empty = TransformerMap::with_kms_env(KmsEnv {
            process: env.process.clone(),
            metrics: env.metrics.clone(),
            server_id_hash: server_id_hash.clone(),
            v1_enabled: flags.feature_gates.kms_v1,
            new_uid: Rc::new(move || uids.uuid()),
            log: Rc::new(move |line: &str| log.log(line)),
        });
        let config = Rc::new(EncryptionConfig {
            transformers: Rc::new(RefCell::new(empty)),
            reloads: flags.encryption_provider_config_automatic_reload,
            reload_error: RefCell::default(),
            content: RefCell::default(),
            path: flags.encryption_provider_config.clone(),
            files,
            env: env.clone(),
            server_id_hash,
        });
        if !config.path.is_empty() {
            let content = config.files.read(&config.path);
            config.activate(config.build(content.as_deref()).map_err(StartError::Failed)?, content);
        }
        if config.reloads {
            env.process.spawn(config.clone().poll());
        }
        Ok(config)
    }

    /// Returns the checks for `/healthz` and `/readyz`. Only KMS v1 without reload has one check for each provider.
    pub fn health_checks(&self) -> Vec<KmsCheck> {
        let transformers = self.transformers.borrow();
        let providers = transformers.kms_providers();
        if self.reloads || !providers.is_empty() && !providers.iter().any(|provider| provider.is_v1()) {
            return vec![KmsCheck::combining(providers)];
        }
        let single = |(i, provider): (usize, &Rc<KmsProvider>)| KmsCheck {
            name: format!("kms-provider-{i}"),
            providers: vec![provider.clone()],
            combined: false,
        };
        providers.iter().enumerate().map(single).collect()
    }

    fn build(&self, content: Option<&[u8]>) -> Result<TransformerMap, String> {
        let config = EncryptionConfiguration::load(&self.path, content, self.reloads);
        config.and_then(|config| self.transformers.borrow().with_config(&config)).map_err(|e| e.to_string())
    }

    fn activate(&self, transformers: TransformerMap, content: Option<Vec<u8>>) {
        transformers.kms_providers().iter().for_each(KmsProvider::start);
        self.transformers.replace(transformers);
        self.content.replace(content.unwrap_or_default());
        let labels = vec![
            ("apiserver_id_hash", self.server_id_hash.clone()),
            ("hash", sha256_label(&self.content.borrow())),
        ];
        let metric = "apiserver_encryption_config_controller_last_config_info";
        self.env.metrics.reset(metric);
        self.env.metrics.set(metric, labels, 1.0);
    }

    /// Reloads the file every minute, and sooner after a failure.
    async fn poll(self: Rc<Self>) {
        let (sim, mut retry) = (&self.env.sim, FIRST_RETRY);
        let mut next_poll = sim.now();
        loop {
            let error = self.reload().await.err();
            while next_poll <= sim.now() {
                next_poll = next_poll + POLL_INTERVAL;
            }
            let mut wake = next_poll;
            if let Some(error) = &error {
                self.count_reload("failure");
                let text = format!("error processing encryption config file {}: {error}", self.path);
                self.env.log_unhandled("controller.go:182", &text);
                wake = wake.min(sim.now() + retry);
                retry = (retry * 2).min(POLL_INTERVAL);
            }
            self.reload_error.replace(error);
            sim.sleep_until(wake).await;
        }
    }

    /// Puts the file in force if it has changed. After an error, the previous configuration stays in force.
    async fn reload(&self) -> Result<(), String> {
        let content = self.files.read(&self.path);
        EncryptionConfiguration::check_file(&self.path, content.as_deref()).map_err(|e| e.to_string())?;
        if content.as_ref() == Some(&self.content.borrow()) {
            return Ok(());
        }
        let transformers = self.build(content.as_deref())?;
        self.wait_until_healthy(transformers.kms_providers()).await?;
        self.activate(transformers, content);
        self.count_reload("success");
        Ok(())
    }

    async fn wait_until_healthy(&self, providers: &[Rc<KmsProvider>]) -> Result<(), String> {
        let timeout = |provider: &Rc<KmsProvider>| {
            Duration::from_nanos(provider.config().timeout_nanos.unsigned_abs())
                * if provider.is_v1() { 2 } else { 1 }
        };
        let grace_period = (providers.iter().map(timeout).sum::<Duration>() * 2).max(MIN_GRACE_PERIOD);
        let (sim, check) = (&self.env.sim, KmsCheck::combining(providers));
        // Loading a v2 provider calls Status once, before the grace period begins. A failure is reported below.
        for provider in providers.iter().filter(|provider| !provider.is_v1()) {
            let _ = provider.check().await;
        }
        let start = sim.now();
        while let Err(error) = check.run().await {
            if sim.now().since(start) >= grace_period {
                return Err(format!(
                    "health check for new transformers failed, polling error timed out waiting for the condition: {error}"
                ));
            }
            sim.sleep(HEALTH_INTERVAL).await;
        }
        Ok(())
    }

    fn count_reload(&self, status: &str) {
        let labels = vec![("apiserver_id_hash", self.server_id_hash.clone()), ("status", status.to_owned())];
        let (metrics, now) = (&self.env.metrics, self.env.sim.unix_nanos() as f64 / 1e9);
        metrics.inc("apiserver_encryption_config_controller_automatic_reloads_total", labels.clone());
        metrics.set(
            "apiserver_encryption_config_controller_automatic_reload_last_timestamp_seconds",
            labels,
            now,
        );
    }
}
