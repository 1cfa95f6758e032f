//! Assembles the server from its components and serves HTTP.

mod connection;
mod flow_control;
mod handler_chain;
mod impersonation;
mod metrics;
mod nonresource;
mod refusal;
mod routes;
mod shutdown;

use crate::admission;
use crate::authentication::Authenticator;
use crate::authentication::service_account::ServiceAccountTokens;
use crate::authorization::Authorizer;
use crate::controlplane::{self, ControlPlane, LoopbackClient};
use crate::encryption_config::EncryptionConfig;
use crate::endpoints::HandlerDeps;
use crate::healthz::Health;
use crate::options::{Files, Flags, StartError};
use crate::registry::service::Allocator;
use crate::registry::{Registries, Registry, StorageFactory, WriteHooks};
use apimachinery::{catalog, klog};
use encryption::TransformerMap;
use etcd_client::Client;
use kube_client::jwt::{self, SigningKey, VerifyingKey};
use sim::{Process, Sim};
use std::rc::Rc;
use storage::Env;
use storage::cacher::CacheView;
use upstream::KUBERNETES;

/// A running kube-apiserver. It stops when its process does.
pub struct ApiServer {
    deps: Rc<HandlerDeps>,
    health: Rc<Health>,
    encryption: Rc<EncryptionConfig>,
    flow_schemas: flow_control::FlowSchemas,
    control_plane: Rc<ControlPlane>,
    lifecycle: shutdown::Lifecycle,
}

impl ApiServer {
    /// Starts a server in `process`, listening on [`Flags::listen_address`].
    ///
    /// # Errors
    /// Fails if the address is in use, or the encryption configuration, the token file, a ServiceAccount key or a
    /// certificate for etcd is missing or invalid.
    pub fn start(
        sim: &Sim,
        process: Process,
        flags: Flags,
        files: Rc<dyn Files>,
    ) -> Result<Rc<ApiServer>, StartError> {
        let (address, hostname) = (flags.listen_address().to_string(), files.hostname());
        if sim.net().listening(&address) {
            return Err(StartError::Failed(format!(
                "failed to create listener: failed to listen on {address}: listen tcp {address}: bind: address already in use"
            )));
        }
        let log_files = files.clone();
        let log = Rc::new(move |line: &str| log_files.log(line));
        let env = Env { sim: sim.clone(), process: process.clone(), metrics: metrics::new_registry(), log };
        let encryption =
            EncryptionConfig::start(&env, &controlplane::identity(&hostname), &flags, files.clone())?;
        let mut authenticator = load_authenticator(&flags, &*files)?;
        let token = format!("{:016x}", env.rng("loopback token").next_u64());
        authenticator.add_loopback_token(&token);
        let identity = kube_client::Identity::Token(token);
        let agent = format!("kube-apiserver/v{KUBERNETES} (linux/amd64)");
        let event_sink = kube_client::Client::new(&process, &address, &agent, identity);
        let flags = Rc::new(flags);
        let etcd = connect_to_etcd(&process, &flags, &files)?;

        let factory = StorageFactory {
            env: env.clone(),
            flags: flags.clone(),
            client: etcd.clone(),
            transformers: encryption.transformers.clone(),
        };
        let registries = Rc::new(Registries::new(factory.clone()));
        let authorizer =
            Rc::new(Authorizer { modes: flags.authorization_mode.clone(), lister: registries.clone() });
        let admission = Rc::new(admission::Chain {
            env: env.clone(),
            lister: registries.clone(),
            quotas: registries.clone(),
            disabled: flags.disable_admission_plugins.clone(),
        });
        let allocator = Allocator::new(&factory, registries.clone());
        let hooks =
            Rc::new(WriteHooks { admission: admission.clone(), authorizer: authorizer.clone(), allocator });
        let health = Rc::new(Health::new(&factory, registries.clone(), encryption.clone()));
        let loopback = Rc::new(LoopbackClient {
            env: env.clone(),
            registries: registries.clone(),
            hooks: hooks.clone(),
        });
        let renewals = Default::default();
        let control_plane = Rc::new(ControlPlane {
            factory,
            loopback,
            event_sink,
            health: health.clone(),
            hostname,
            renewals,
        });

        let listener = sim.net().listen(&process, &address);
        tls::secure(&listener, tls::ServerConfig::kubernetes());
        let deps = HandlerDeps {
            env,
            flags,
            etcd,
            registries,
            authenticator,
            authorizer,
            admission,
            hooks,
            events: Default::default(),
            openapi: Default::default(),
            tracking_error_logged: Default::default(),
        };
        let server = Rc::new(ApiServer {
            deps: Rc::new(deps),
            health,
            encryption,
            flow_schemas: flow_control::FlowSchemas::default(),
            control_plane: control_plane.clone(),
            lifecycle: shutdown::Lifecycle::new(),
        });
        server.lifecycle.listener.set(Some(process.spawn(connection::accept(server.clone(), listener))));
        control_plane.start();
        Ok(server)
    }

    /// Returns whether `/readyz` succeeds.
    pub fn ready(&self) -> bool {
        self.not_ready().is_empty()
    }

    /// Returns the names of the failing `/readyz` checks.
    pub fn not_ready(&self) -> Vec<String> {
        self.health.failing()
    }

    /// Returns the connection error that has kept the server from reaching etcd since it started, if there is one.
    pub fn etcd_startup_error(&self) -> Option<String> {
        self.deps.etcd.connection_error().filter(|_| !self.health.etcd_checked.get())
    }

    /// Returns the state of its connection to each of `--etcd-servers`.
    pub fn etcd_connections(&self) -> Vec<etcd_client::Connection> {
        self.deps.etcd.connections()
    }

    /// Returns the flags that the server was started with.
    pub fn flags(&self) -> &Flags {
        &self.deps.flags
    }

    /// Returns the metrics behind `/metrics`.
    pub fn metrics(&self) -> ::metrics::Registry {
        self.deps.env.metrics.clone()
    }

    /// Returns the transformers of the active encryption configuration.
    pub fn transformers(&self) -> std::cell::Ref<'_, TransformerMap> {
        self.encryption.transformers.borrow()
    }

    /// Returns the text of the active encryption configuration. The file may have changed since it was read.
    pub fn encryption_config(&self) -> String {
        String::from_utf8_lossy(&self.encryption.content.borrow()).into_owned()
    }

    /// Returns the error of the last automatic reload of the encryption configuration, if it failed.
    pub fn reload_error(&self) -> Option<String> {
        self.encryption.reload_error.borrow().clone()
    }

    /// Returns the registry of a built-in or custom resource.
    pub fn registry(&self, group: &str, resource: &str) -> Option<Rc<Registry>> {
        self.deps.registries.get(group, resource)
    }

    /// Returns all registries, ordered by group and resource.
    pub fn registries(&self) -> Vec<Rc<Registry>> {
        self.deps.registries.all()
    }

    /// Returns each served version of each custom resource, with the names by which discovery lists it.
    pub fn custom_resources(&self) -> Vec<catalog::Resource> {
        self.deps.registries.crds().iter().flat_map(|crd| crd.resources()).collect()
    }

    /// Describes every watch cache, without its events and objects.
    pub fn watch_caches(&self) -> Vec<CacheView> {
        self.registries().iter().filter_map(|r| r.storage.cacher.as_ref()).map(|c| c.view(0, 0)).collect()
    }

    /// Describes one watch cache, with at most `events` events and `objects` objects.
    pub fn watch_cache(
        &self,
        group: &str,
        resource: &str,
        events: usize,
        objects: usize,
    ) -> Option<CacheView> {
        Some(self.registry(group, resource)?.storage.cacher.as_ref()?.view(events, objects))
    }
}

/// Creates the etcd client, which logs every failed attempt to connect (`storagebackend/factory.newETCD3Client`).
fn connect_to_etcd(process: &Process, flags: &Flags, files: &Rc<dyn Files>) -> Result<Client, StartError> {
    let (sim, reader, log) = (process.sim().clone(), files.clone(), files.clone());
    let read: tls::ReadFile = Rc::new(move |path| reader.read(path).map(Into::into));
    let config = flags.etcd_tls.client_config(&read);
    let config = config.map_err(|e| StartError::Failed(format!("error creating storage factory: {e}")))?;
    let on_dial_error = move |addr: &str, error: &str| {
        let text = format!(
            "[core] grpc: addrConn.createTransport failed to connect to {{Addr: \"{addr}\", ServerName: \"{addr}\", }}. \
             Err: {error}"
        );
        log.log(&klog::line('W', sim.unix_nanos(), "logging.go:55", &text));
    };
    let options = etcd_client::Options {
        tls: (flags.etcd_tls != tls::TlsInfo::default()).then_some(config),
        on_dial_error: Some(Rc::new(on_dial_error)),
        ..etcd_client::Options::default()
    };
    Ok(Client::with_options(process.sim(), process, flags.etcd_servers.clone(), options))
}

fn load_authenticator(flags: &Flags, files: &dyn Files) -> Result<Authenticator, StartError> {
    let path = &flags.token_auth_file;
    let missing = || StartError::Failed(format!("open {path}: no such file or directory"));
    let tokens = if path.is_empty() { Vec::new() } else { files.read(path).ok_or_else(missing)? };
    let service_accounts = load_token_keys(flags, files).map_err(StartError::Failed)?;
    Authenticator::new(&String::from_utf8_lossy(&tokens), service_accounts, flags.anonymous_auth)
        .map_err(|e| StartError::Failed(e.to_string()))
}

/// Reads the ServiceAccount keys that the flags name. The error is upstream's message for a missing or invalid file.
fn load_token_keys(flags: &Flags, files: &dyn Files) -> Result<ServiceAccountTokens, String> {
    let read = |path: &str| files.read(path).ok_or_else(|| format!("open {path}: no such file or directory"));
    let path = &flags.service_account_signing_key_file;
    let pem = if path.is_empty() { Ok(jwt::DEFAULT_PRIVATE_KEY.into()) } else { read(path) };
    let signing_key = pem
        .and_then(|pem| {
            SigningKey::from_pem(&pem).map_err(|e| format!("error reading private key file {path}: {e}"))
        })
        .map_err(|e| format!("failed to parse service-account-issuer-key-file: {e}"))?;
    let mut verifying_keys = Vec::new();
    for path in &flags.service_account_key_files {
        let keys = VerifyingKey::all_from_pem(&read(path)?);
        verifying_keys.extend(keys.map_err(|e| format!("error reading public key file {path}: {e}"))?);
    }
    Ok(ServiceAccountTokens::new(flags.service_account_issuers.clone(), signing_key, verifying_keys))
}
