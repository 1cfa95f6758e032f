//! The state of the KMS plugin and of the providers that use it.

use apimachinery::json::Json;
use apimachinery::yaml;
use cluster::{ApiServerSupervisor, World};
use protocol::query::encryption::{Kek, KekState, Kms, KmsProvider, StoredValues, count};

const PROVIDER_NAME: &str = "my-kms-plugin";

/// Describes the plugin. `config` is the text of the EncryptionConfiguration, or empty.
pub(super) fn kms(
    world: &World,
    server: &ApiServerSupervisor,
    config: &str,
    stored: Option<&[StoredValues]>,
) -> Option<Kms> {
    let plugin = world.kms_plugin()?;
    let (existing, current) = (plugin.key_ids(), plugin.current_key_id());
    let mut ids: Vec<&String> = stored
        .into_iter()
        .flatten()
        .map(|group| &group.key_id)
        .filter(|id| !id.is_empty())
        .chain(&existing)
        .collect();
    ids.sort_by_key(|id| (id.len(), *id));
    ids.dedup();
    // KMS v1 values do not name their key.
    let countable =
        stored.filter(|groups| !groups.iter().any(|group| group.prefix.starts_with("k8s:enc:kms:v1:")));
    let kek = |id: &String| Kek {
        id: id.clone(),
        state: match existing.contains(id) {
            true if *id == current => KekState::Current,
            true => KekState::Old,
            false => KekState::Destroyed,
        },
        values: countable.map(|groups| count(groups, |group| group.key_id == *id)),
    };
    let now = world.sim().now();
    let providers = server.with_server(|server| {
        let describe = |provider: &encryption::envelope::KmsProvider| KmsProvider {
            name: provider.config().name.clone(),
            v1: provider.is_v1(),
            seed: provider.write_key().map(|key| (key.key_id, key.expires.since(now).as_secs())),
            error: provider.last_check().and_then(|(_, result)| result.err()).unwrap_or_default(),
        };
        server.transformers().kms_providers().iter().map(|provider| describe(provider)).collect()
    });
    Some(Kms {
        running: plugin.process().alive(),
        delay: plugin.delay().as_nanos() as u64,
        keys: ids.into_iter().map(kek).collect(),
        providers: providers.unwrap_or_default(),
        enable: if config.is_empty() { Some(first_configuration()) } else { with_kms_first(config) },
    })
}

/// Returns the configuration for a cluster that has none. It encrypts Secrets and still reads plaintext.
fn first_configuration() -> String {
    format!(
        "apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources:
  - secrets
  providers:
  - kms:
      apiVersion: v2
      name: {PROVIDER_NAME}
      endpoint: {}
  - identity: {{}}
",
        kms::ENDPOINT
    )
}

/// Puts a KMS v2 provider before those of the first rule, so that existing values stay readable. Returns `None` if the
/// configuration is invalid or already has one.
fn with_kms_first(config: &str) -> Option<String> {
    let mut config = yaml::to_json(config.as_bytes()).ok()?;
    let has_kms =
        |rule: &Json| rule.items_at("providers").iter().any(|provider| provider.at("kms").is_some());
    if config.items_at("resources").iter().any(has_kms) {
        return None;
    }
    let mut kms = Json::obj();
    for (field, value) in
        [("kms.apiVersion", "v2"), ("kms.name", PROVIDER_NAME), ("kms.endpoint", kms::ENDPOINT)]
    {
        kms.set_at(field, value);
    }
    let path = "resources[0].providers";
    config.at(path)?;
    let providers = [kms].into_iter().chain(config.items_at(path).iter().cloned()).collect();
    config.set_at(path, Json::Arr(providers));
    Some(yaml::from_json(&config))
}
