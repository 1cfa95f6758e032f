//! The command-line flags of kube-apiserver.
//!
//! `data/settings.tsv` lists the flags and feature gates that are implemented or irrelevant to the simulation.
//! Upstream's other settings are accepted, and reported in [`Flags::not_modelled`] unless they have their
//! default value. Unknown flags are an error.

mod feature_gates;
mod files;
mod parse;
mod retired;
mod table;
mod unmodelled;
mod validation;

use crate::admission::plugins;
use collect::CollectTree;
pub use feature_gates::FeatureGates;
use feature_gates::GateSettings;
pub use files::{Files, NoFiles};
use parse::Raw;
pub use retired::successor;
use std::collections::BTreeSet;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::time::Duration;
use storage::MediaType;
pub use unmodelled::UnmodelledSetting;

/// A failure to start, with upstream's message.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum StartError {
    /// The command line is malformed. Printed after `Error: `.
    #[error("{0}")]
    Usage(String),
    /// Validation or initialization failed. Logged as `"command failed"`.
    #[error("{0}")]
    Failed(String),
}

/// The parsed flags. Durations are in virtual time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flags {
    /// `--etcd-servers`
    pub etcd_servers: Vec<String>,
    /// `--etcd-cafile`, `--etcd-certfile` and `--etcd-keyfile`
    pub etcd_tls: tls::TlsInfo,
    /// `--etcd-prefix` with a leading slash and none at the end.
    pub etcd_prefix: String,
    /// `--etcd-compaction-interval`; zero disables compaction.
    pub etcd_compaction_interval: Duration,
    /// `--etcd-count-metric-poll-period`; zero disables polling.
    pub etcd_count_metric_poll_period: Duration,
    /// `--etcd-healthcheck-timeout`
    pub etcd_healthcheck_timeout: Duration,
    /// `--etcd-readycheck-timeout`
    pub etcd_readycheck_timeout: Duration,
    /// `--lease-reuse-duration-seconds`
    pub lease_reuse_duration_seconds: i64,
    /// `--storage-media-type`
    pub storage_media_type: MediaType,
    /// `--storage-initialization-timeout`
    pub storage_initialization_timeout: Duration,
    /// `--enable-garbage-collector`
    pub enable_garbage_collector: bool,
    /// `--event-ttl`
    pub event_ttl: Duration,
    /// `--encryption-provider-config`; empty if unset.
    pub encryption_provider_config: String,
    /// `--encryption-provider-config-automatic-reload`
    pub encryption_provider_config_automatic_reload: bool,
    /// `--feature-gates`
    pub feature_gates: FeatureGates,
    /// `--watch-cache`
    pub watch_cache: bool,
    /// Resources (`pods`, `deployments.apps`) whose `--watch-cache-sizes` entry is 0, as it is by default for `events`.
    pub uncached: BTreeSet<String>,
    /// `--request-timeout`
    pub request_timeout: Duration,
    /// `--min-request-timeout`, in seconds.
    pub min_request_timeout: i64,
    /// `--enable-admission-plugins`
    pub enable_admission_plugins: BTreeSet<String>,
    /// `--disable-admission-plugins`
    pub disable_admission_plugins: BTreeSet<String>,
    /// `--authorization-mode`
    pub authorization_mode: Vec<String>,
    /// `--anonymous-auth`
    pub anonymous_auth: bool,
    /// `--service-cluster-ip-range`
    pub service_cluster_ip_range: String,
    /// `--service-node-port-range`: first and last port.
    pub service_node_port_range: (u16, u16),
    /// `--advertise-address`
    pub advertise_address: String,
    /// `--bind-address`
    pub bind_address: IpAddr,
    /// `--secure-port`
    pub secure_port: u16,
    /// `--allow-privileged`
    pub allow_privileged: bool,
    /// `--token-auth-file`; empty if unset.
    pub token_auth_file: String,
    /// `--service-account-issuer`, never empty. The first issues new tokens; all are accepted.
    pub service_account_issuers: Vec<String>,
    /// `--service-account-key-file`. If there is none, the signing key verifies tokens.
    pub service_account_key_files: Vec<String>,
    /// `--service-account-signing-key-file`. If it is empty, the default key is used.
    pub service_account_signing_key_file: String,
    /// Whether the server only serves, so that etcd changes only at a client's request. It then creates, repairs and
    /// collects nothing, and holds no lease. Upstream has no such mode, so no flag sets it.
    pub is_passive: bool,
    /// The settings that have no effect here, but would have one upstream.
    pub not_modelled: Vec<UnmodelledSetting>,
    /// The warnings that upstream logs for these flags.
    pub warnings: Vec<String>,
}

impl Default for Flags {
    fn default() -> Flags {
        let secs = Duration::from_secs;
        Flags {
            etcd_servers: vec!["127.0.0.1:2379".into()],
            etcd_tls: tls::TlsInfo::default(),
            etcd_prefix: "/registry".into(),
            etcd_compaction_interval: secs(300),
            etcd_count_metric_poll_period: secs(60),
            etcd_healthcheck_timeout: secs(2),
            etcd_readycheck_timeout: secs(2),
            lease_reuse_duration_seconds: 60,
            storage_media_type: MediaType::Protobuf,
            storage_initialization_timeout: secs(60),
            enable_garbage_collector: true,
            event_ttl: secs(3600),
            encryption_provider_config: String::new(),
            encryption_provider_config_automatic_reload: false,
            feature_gates: FeatureGates::default(),
            watch_cache: true,
            uncached: std::iter::once("events".to_owned()).collect_tree(),
            request_timeout: secs(60),
            min_request_timeout: 1800,
            enable_admission_plugins: BTreeSet::new(),
            disable_admission_plugins: BTreeSet::new(),
            authorization_mode: vec!["AlwaysAllow".into()],
            anonymous_auth: true,
            service_cluster_ip_range: "10.0.0.0/24".into(),
            service_node_port_range: (30000, 32767),
            advertise_address: "192.168.0.10".into(),
            bind_address: Ipv4Addr::UNSPECIFIED.into(),
            secure_port: 6443,
            allow_privileged: false,
            token_auth_file: String::new(),
            service_account_issuers: vec!["https://kubernetes.default.svc".into()],
            service_account_key_files: Vec::new(),
            service_account_signing_key_file: String::new(),
            is_passive: false,
            not_modelled: Vec::new(),
            warnings: Vec::new(),
        }
    }
}

impl Flags {
    /// Parses and validates the arguments, which exclude the program name.
    pub fn parse(args: &[String]) -> Result<Flags, StartError> {
        let raw = parse::parse(args).map_err(StartError::Usage)?;
        let mut flags = Flags { etcd_servers: Vec::new(), ..Flags::default() };
        flags.read(&raw).map_err(StartError::Usage)?;
        let gates = GateSettings::parse(&raw.list("feature-gates")).map_err(StartError::Failed)?;
        flags.feature_gates = FeatureGates::new(&gates);
        flags.not_modelled = unmodelled::find(&raw, &flags, &gates).map_err(StartError::Usage)?;
        validation::service_cluster_ip_range(&flags.service_cluster_ip_range).map_err(StartError::Failed)?;
        flags.validate(&raw)?;
        validation::runtime_config(&raw.list("runtime-config")).map_err(StartError::Failed)?;
        Ok(flags)
    }

    /// Returns the address that clients connect to. A server that binds to all interfaces is reached at 127.0.0.1.
    pub fn listen_address(&self) -> SocketAddr {
        let ip =
            if self.bind_address.is_unspecified() { Ipv4Addr::LOCALHOST.into() } else { self.bind_address };
        SocketAddr::new(ip, self.secure_port)
    }

    fn read(&mut self, raw: &Raw) -> Result<(), String> {
        raw.duration("etcd-compaction-interval", &mut self.etcd_compaction_interval)?;
        raw.duration("etcd-count-metric-poll-period", &mut self.etcd_count_metric_poll_period)?;
        raw.duration("etcd-healthcheck-timeout", &mut self.etcd_healthcheck_timeout)?;
        raw.duration("etcd-readycheck-timeout", &mut self.etcd_readycheck_timeout)?;
        raw.duration("storage-initialization-timeout", &mut self.storage_initialization_timeout)?;
        raw.duration("event-ttl", &mut self.event_ttl)?;
        raw.duration("request-timeout", &mut self.request_timeout)?;
        raw.int("lease-reuse-duration-seconds", &mut self.lease_reuse_duration_seconds)?;
        raw.int("min-request-timeout", &mut self.min_request_timeout)?;
        raw.bool("enable-garbage-collector", &mut self.enable_garbage_collector)?;
        raw.bool("watch-cache", &mut self.watch_cache)?;
        raw.bool("anonymous-auth", &mut self.anonymous_auth)?;
        raw.bool("allow-privileged", &mut self.allow_privileged)?;
        raw.bool(
            "encryption-provider-config-automatic-reload",
            &mut self.encryption_provider_config_automatic_reload,
        )?;
        raw.text("encryption-provider-config", &mut self.encryption_provider_config);
        raw.text("etcd-cafile", &mut self.etcd_tls.trusted_ca_file);
        raw.text("etcd-certfile", &mut self.etcd_tls.cert_file);
        raw.text("etcd-keyfile", &mut self.etcd_tls.key_file);
        raw.text("service-cluster-ip-range", &mut self.service_cluster_ip_range);
        raw.text("advertise-address", &mut self.advertise_address);
        raw.text("token-auth-file", &mut self.token_auth_file);
        raw.text("service-account-signing-key-file", &mut self.service_account_signing_key_file);
        raw.array("service-account-key-file", &mut self.service_account_key_files);
        raw.array("service-account-issuer", &mut self.service_account_issuers);
        if let Some(text) = raw.last("bind-address").filter(|text| !text.is_empty()) {
            self.bind_address = text.trim().parse().map_err(|_| {
                format!("invalid argument {text:?} for \"--bind-address\" flag: failed to parse IP: {text:?}")
            })?;
        }
        let mut port = i64::from(self.secure_port);
        raw.int("secure-port", &mut port)?;
        self.secure_port = u16::try_from(port).map_err(|_| {
            format!(
                "--secure-port {port} must be between 1 and 65535, inclusive. It cannot be turned off with 0"
            )
        })?;
        if let Some(p) = raw.last("etcd-prefix") {
            let p = p.trim_matches('/');
            self.etcd_prefix = if p.is_empty() { String::new() } else { format!("/{p}") };
        }
        for (name, into) in [
            ("enable-admission-plugins", &mut self.enable_admission_plugins),
            ("disable-admission-plugins", &mut self.disable_admission_plugins),
        ] {
            into.extend(raw.list(name));
        }
        if raw.given("authorization-mode") {
            self.authorization_mode = raw.list("authorization-mode");
        }
        self.etcd_servers = raw.list("etcd-servers");
        if raw.given("default-watch-cache-size") {
            self.warnings.push(
                "Flag --default-watch-cache-size has been deprecated, watch caches are sized automatically and this \
                 flag will be removed in a future version"
                    .into(),
            );
        }
        if self.anonymous_auth && self.authorization_mode.iter().any(|mode| mode == "AlwaysAllow") {
            self.anonymous_auth = false;
            self.warnings.push(
                "AnonymousAuth is not allowed with the AlwaysAllow authorizer. Resetting AnonymousAuth to false. \
                 You should use a different authorizer"
                    .into(),
            );
        }
        Ok(())
    }

    fn validate(&mut self, raw: &Raw) -> Result<(), StartError> {
        let mut errors = Vec::new();
        if self.etcd_servers.is_empty() {
            errors.push("--etcd-servers must be specified".to_owned());
        }
        match raw.last("storage-backend") {
            None | Some("" | "etcd3") => {}
            Some(_) => errors.push(
                "--storage-backend invalid, allowed values: etcd3. If not specified, it will default to 'etcd3'"
                    .to_owned(),
            ),
        }
        match raw.last("storage-media-type") {
            None | Some("application/vnd.kubernetes.protobuf") => {}
            Some("application/json") => self.storage_media_type = MediaType::Json,
            Some("application/yaml") => self.storage_media_type = MediaType::Yaml,
            Some(other) => errors.push(format!(
                "--storage-media-type {other:?} invalid, allowed values: application/json, \
                 application/vnd.kubernetes.protobuf, application/yaml"
            )),
        }
        if self.encryption_provider_config_automatic_reload && self.encryption_provider_config.is_empty() {
            errors.push(
                "--encryption-provider-config-automatic-reload must be set with --encryption-provider-config"
                    .to_owned(),
            );
        }
        for entry in raw.list("watch-cache-sizes") {
            match watch_cache_size(&entry) {
                Ok((resource, 0)) => {
                    self.uncached.insert(resource);
                }
                Ok((resource, _)) => {
                    self.uncached.remove(&resource);
                    self.warnings.push(format!(
                        "Dropping watch-cache-size for {resource} - watchCache size is now dynamic"
                    ));
                }
                Err(e) => errors.push(e),
            }
        }
        if let Some(range) = raw.last("service-node-port-range") {
            match port_range(range) {
                Some(r) => self.service_node_port_range = r,
                None => {
                    return Err(StartError::Usage(format!(
                        "invalid argument {range:?} for \"--service-node-port-range\" flag: {range:?} is not a valid \
                         port range"
                    )));
                }
            }
        }
        for entry in raw.list("etcd-servers-overrides") {
            if entry.split('#').count() != 2
                || entry.split('#').next().is_none_or(|r| r.split('/').count() != 2)
            {
                errors.push(
                    "--etcd-servers-overrides invalid, must be of format: group/resource#servers, where servers are \
                     URLs, semicolon separated"
                        .to_owned(),
                );
            }
        }
        errors.extend(validation::authorization(&self.authorization_mode, raw));
        for name in &self.enable_admission_plugins {
            if !plugins::is_known(name) {
                errors.push(format!("enable-admission-plugins plugin {name:?} is unknown"));
            }
        }
        for name in &self.disable_admission_plugins {
            if !plugins::is_known(name) {
                errors.push(format!("disable-admission-plugins plugin {name:?} is unknown"));
            }
        }
        let both = self.enable_admission_plugins.intersection(&self.disable_admission_plugins);
        let both: Vec<&str> = both.map(String::as_str).collect();
        if !both.is_empty() {
            let names = both.join(" ");
            errors.push(format!(
                "[{names}] in enable-admission-plugins and disable-admission-plugins overlapped"
            ));
        }
        aggregate(errors).map_err(StartError::Failed)
    }
}

/// Joins errors as `utilerrors.NewAggregate` does.
fn aggregate(mut errors: Vec<String>) -> Result<(), String> {
    match errors.len() {
        0 => Ok(()),
        1 => Err(errors.remove(0)),
        _ => Err(format!("[{}]", errors.join(", "))),
    }
}

fn watch_cache_size(entry: &str) -> Result<(String, i64), String> {
    let Some((resource, size)) = entry.split_once('#').filter(|(_, s)| !s.contains('#')) else {
        return Err(format!("invalid value of watch cache size: {entry}"));
    };
    let size: i64 = size.parse().map_err(|_| format!("invalid size of watch cache size: {entry}"))?;
    if size < 0 {
        return Err(format!("watch cache size cannot be negative: {entry}"));
    }
    Ok((resource.to_owned(), size))
}

fn port_range(text: &str) -> Option<(u16, u16)> {
    if let Some((first, size)) = text.split_once('+') {
        let first: u16 = first.trim().parse().ok()?;
        let size: u16 = size.trim().parse().ok()?;
        return Some((first, first.checked_add(size)?));
    }
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    let (first, last) = (first.trim().parse().ok()?, last.trim().parse().ok()?);
    (first <= last).then_some((first, last))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(args: &[&str]) -> Result<Flags, String> {
        Flags::parse(&args.iter().map(|a| (*a).to_owned()).collect::<Vec<_>>()).map_err(|e| e.to_string())
    }

    #[test]
    fn both_forms_and_defaults() {
        let f = parse(&[
            "--etcd-servers=https://127.0.0.1:2379,https://127.0.0.1:22379",
            "--watch-cache-sizes",
            "pods#0,services#10",
            "--etcd-prefix=registry/",
            "--watch-cache=false",
            "--event-ttl=1h30m",
            "--authorization-mode=RBAC",
        ])
        .unwrap();
        assert_eq!(f.etcd_servers, ["https://127.0.0.1:2379", "https://127.0.0.1:22379"]);
        assert!(f.uncached.contains("pods") && !f.uncached.contains("services"));
        assert_eq!(f.etcd_prefix, "/registry");
        assert!(!f.watch_cache);
        assert_eq!(f.event_ttl, Duration::from_secs(5400));
        assert_eq!(f.warnings, ["Dropping watch-cache-size for services - watchCache size is now dynamic"]);
    }

    #[test]
    fn error_messages() {
        let e = "--etcd-servers=a:1";
        for (args, text) in [
            (vec!["--nope"], "unknown flag: --nope"),
            (vec![e, "-x"], "unknown shorthand flag: 'x' in -x"),
            (vec![e, "--etcd-prefix"], "flag needs an argument: --etcd-prefix"),
            (
                vec![e, "--watch-cache=maybe"],
                "invalid argument \"maybe\" for \"--watch-cache\" flag: strconv.ParseBool: parsing \"maybe\": invalid syntax",
            ),
            (
                vec![e, "--event-ttl=5"],
                "invalid argument \"5\" for \"--event-ttl\" flag: time: missing unit in duration \"5\"",
            ),
            (
                vec![e, "--min-request-timeout=x"],
                "invalid argument \"x\" for \"--min-request-timeout\" flag: strconv.ParseInt: parsing \"x\": invalid syntax",
            ),
            (vec![], "--etcd-servers must be specified"),
            (
                vec![e, "--storage-backend=etcd2"],
                "--storage-backend invalid, allowed values: etcd3. If not specified, it will default to 'etcd3'",
            ),
            (
                vec![e, "--storage-media-type=x"],
                "--storage-media-type \"x\" invalid, allowed values: application/json, application/vnd.kubernetes.protobuf, application/yaml",
            ),
            (
                vec![e, "--encryption-provider-config-automatic-reload"],
                "--encryption-provider-config-automatic-reload must be set with --encryption-provider-config",
            ),
            (vec![e, "--watch-cache-sizes=pods"], "invalid value of watch cache size: pods"),
            (vec![e, "--target-ram-mb=5"], "unknown flag: --target-ram-mb"),
            (vec![e, "--authorization-mode=Foo"], "authorization-mode \"Foo\" is not a valid mode"),
            (
                vec![e, "--authorization-mode=RBAC,RBAC"],
                "authorization-mode [\"RBAC\" \"RBAC\"] has mode specified more than once",
            ),
            (
                vec![e, "--max-requests-inflight=x"],
                "invalid argument \"x\" for \"--max-requests-inflight\" flag: strconv.ParseInt: parsing \"x\": invalid syntax",
            ),
            (
                vec![e, "--service-cluster-ip-range=10.96.0.0"],
                "service-cluster-ip-range[0] is not a valid cidr",
            ),
            (vec![e, "--runtime-config=a,b=true"], "runtime-config invalid key b"),
            (vec![e, "--runtime-config=foo/v1=true"], "unknown api groups foo/v1"),
            (
                vec![e, "--runtime-config=autoscaling/v9=true"],
                "group version autoscaling/v9 that has not been registered",
            ),
        ] {
            assert_eq!(parse(&args).unwrap_err(), text, "{args:?}");
        }
    }
}
