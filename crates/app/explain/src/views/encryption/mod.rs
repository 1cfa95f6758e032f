//! Summarizes encryption at rest, as one API server sees it.

mod census;
mod examples;
mod kms;
mod migration;
mod rotation;

pub use census::CensusCache;

use self::examples::examples;
use self::rotation::ServerConfig;
use cluster::{ApiServerSupervisor, World};
use encryption::{EncryptionConfiguration, TransformerMap};
use protocol::query::encryption::{Encryption, EncryptionRule, Outdated, ServerKeys, StoredState, count};

/// The key prefix of Secrets without `--etcd-prefix`.
const DEFAULT_SECRETS: &[u8] = b"/registry/secrets/";

fn rules(map: &TransformerMap) -> Vec<EncryptionRule> {
    map.entries()
        .map(|(name, t)| EncryptionRule { resource: name.to_string(), prefixes: t.prefixes() })
        .collect()
}

/// Builds the transformers of a draft configuration, or returns the server's startup error.
fn draft(supervisor: &ApiServerSupervisor, text: &str) -> Result<TransformerMap, String> {
    let config = EncryptionConfiguration::load(
        &supervisor.instance().encryption_config(),
        Some(text.as_bytes()),
        false,
    );
    let active = supervisor.with_server(|server| server.transformers().clone()).unwrap_or_default();
    config.and_then(|c| active.with_config(&c)).map_err(|e| e.to_string())
}

/// Describes a server's encryption, and the effect that the draft configuration `text` would have.
pub fn encryption(
    world: &World,
    censuses: &CensusCache,
    supervisor: Option<&ApiServerSupervisor>,
    text: Option<&str>,
) -> Encryption {
    let Some(supervisor) = supervisor else {
        let (examples, fallback) = examples(world, DEFAULT_SECRETS, &[]);
        return Encryption { examples, fallback, ..Encryption::default() };
    };
    let draft = text.map(|text| draft(supervisor, text));
    let draft_rules = draft.as_ref().map(|d| d.as_ref().map(rules).map_err(String::clone));
    let mut out = Encryption { draft: draft_rules, ..Encryption::default() };
    if let all @ [_, _, ..] = world.apiservers() {
        out.servers = all.iter().map(|server| server_keys(world, censuses, server)).collect();
    }
    let next = draft.as_ref().and_then(|d| d.as_ref().ok());
    let snapshot = supervisor.with_server(|server| {
        let transformers = server.transformers();
        // The name and key prefix of each resource, and whether a rule matches it.
        let resources: Vec<_> = server
            .registries()
            .iter()
            .map(|r| (r.qualified(), r.storage.store.etcd_prefix(), r.storage.store.transformer().is_chain()))
            .collect();
        (
            resources,
            rules(&transformers),
            supervisor.pod().host_path(&server.flags().encryption_provider_config),
        )
    });
    let Some((resources, rules, path)) = snapshot else {
        out.stopped = true;
        out.error = supervisor.pod().error().unwrap_or_default();
        out.path = supervisor.pod().host_path(&supervisor.encryption_config());
        out.text = read(world, &out.path);
        (out.examples, out.fallback) = examples(world, DEFAULT_SECRETS, &[]);
        out.kms = self::kms::kms(world, supervisor, &out.text, None);
        return out;
    };
    out.rules = rules;
    let secrets = resources.iter().find(|(name, ..)| name == "secrets");
    let secrets = secrets.map_or(DEFAULT_SECRETS, |(_, prefix, _)| prefix.as_bytes());
    let configured: Vec<_> =
        resources.iter().filter_map(|(_, prefix, has_rule)| has_rule.then_some(prefix.as_bytes())).collect();
    (out.examples, out.fallback) = examples(world, secrets, &configured);
    if !path.is_empty() {
        out.text = read(world, &path);
        out.path = path;
        out.outdated = supervisor.with_server(|server| outdated(server, &out.text)).flatten();
    }
    let census = censuses.get(world, supervisor, text.zip(next));
    // A key that no value of a stale copy needs may be needed by one that it lacks.
    let complete = census.as_ref().filter(|_| crate::source::of(world).is_current());
    let groups = complete.map(|census| census.groups.as_slice());
    let configs: Vec<_> = world.apiservers().iter().map(|s| effective_config(world, s)).collect();
    out.rotation = rotation::plan(&configs, supervisor.instance().0, groups).unwrap_or_default();
    out.kms = self::kms::kms(world, supervisor, &out.text, groups);
    let migrations =
        groups.and_then(|groups| supervisor.with_server(|s| migration::states(world, s, groups)));
    out.migrations = migrations.unwrap_or_default();
    out.lost = complete.map(|census| census.lost);
    out.stored = census.map(|census| census.groups);
    out
}

/// Returns the reason why the server does not use `text`, the content of its configuration file.
fn outdated(server: &apiserver::ApiServer, text: &str) -> Option<Outdated> {
    (server.encryption_config() != text).then(|| {
        match server.flags().encryption_provider_config_automatic_reload {
            true => server.reload_error().map_or(Outdated::ReloadPending, Outdated::ReloadFailed),
            false => Outdated::NeedsRestart,
        }
    })
}

/// Returns the configuration that a server runs with, or would start with.
pub(crate) fn effective_config(world: &World, supervisor: &ApiServerSupervisor) -> ServerConfig {
    let running =
        supervisor.with_server(|s| ServerConfig { text: s.encryption_config(), starting: !s.ready() });
    running.unwrap_or_else(|| {
        let path =
            supervisor.flags().map(|flags| supervisor.pod().host_path(&flags.encryption_provider_config));
        let text = read(world, &path.unwrap_or_else(|_| supervisor.encryption_config()));
        ServerConfig { text, starting: false }
    })
}

/// Counts the values that a server cannot decrypt.
fn server_keys(world: &World, censuses: &CensusCache, supervisor: &ApiServerSupervisor) -> ServerKeys {
    let mut out = ServerKeys { server: supervisor.instance().name(), ..ServerKeys::default() };
    supervisor.with_server(|server| {
        out.rules = Some(rules(&server.transformers()));
        out.starting = !server.ready();
    });
    let census = censuses.get(world, supervisor, None);
    out.unreadable =
        census.map(|census| count(&census.groups, |group| group.state == StoredState::Unreadable));
    out
}

fn read(world: &World, path: &str) -> String {
    world.files().read(path).map(|b| String::from_utf8_lossy(&b).into_owned()).unwrap_or_default()
}
