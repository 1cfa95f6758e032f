//! Builds each resource's transformer from a configuration. Lookup tries the exact name, the group wildcard,
//! then `*.*`.

use crate::cipher::{AesCbc, AesGcmKey, Cipher, SecretBox};
use crate::config::{ConfigError, EncryptionConfiguration, Key, ProviderChoice, ProviderConfiguration};
use crate::envelope::{KmsEnv, KmsProvider};
use crate::provider::Provider;
use crate::transformer::Transformer;
use base64::Engine;
use collect::CollectTree;
use indexmap::IndexMap;
use std::collections::BTreeMap;
use std::fmt;
use std::rc::Rc;

/// A resource of a group, as a configuration names it (`secrets`, `deployments.apps`, `*.`, `*.*`).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct GroupResource {
    /// Empty for the core group.
    pub group: String,
    /// Plural name, or `*`.
    pub resource: String,
}

impl GroupResource {
    /// Splits at the first dot.
    pub fn parse(text: &str) -> GroupResource {
        let (resource, group) = text.split_once('.').unwrap_or((text, ""));
        GroupResource { group: group.to_owned(), resource: resource.to_owned() }
    }

    fn any_of(group: &str) -> GroupResource {
        GroupResource { group: group.to_owned(), resource: "*".to_owned() }
    }
}

impl fmt::Display for GroupResource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.group.as_str(), self.resource.as_str()) {
            ("", "*") => f.write_str("*."),
            ("", r) => f.write_str(r),
            (g, r) => write!(f, "{r}.{g}"),
        }
    }
}

/// The transformers of every resource a configuration names.
#[derive(Clone, Default)]
pub struct TransformerMap {
    transformers: BTreeMap<GroupResource, Transformer>,
    kms_providers: Vec<Rc<KmsProvider>>,
    env: Option<KmsEnv>,
}

impl TransformerMap {
    /// Returns an empty map, in which no resource is encrypted.
    pub fn none() -> TransformerMap {
        TransformerMap::default()
    }

    /// Returns an empty map from which configurations with working KMS providers can be built.
    pub fn with_kms_env(env: KmsEnv) -> TransformerMap {
        TransformerMap { env: Some(env), ..TransformerMap::default() }
    }

    /// Builds the transformers of a configuration, for the same API server as `self`. Its KMS providers are not
    /// started.
    ///
    /// # Errors
    /// The message begins with `error while building transformers: `.
    pub fn with_config(&self, config: &EncryptionConfiguration) -> Result<TransformerMap, ConfigError> {
        let mut kms_providers = Vec::new();
        let mut lists: IndexMap<GroupResource, Vec<Rc<Provider>>> = IndexMap::new();
        for entry in &config.resources {
            let providers = entry
                .providers
                .iter()
                .map(|p| build_provider(p, self.env.as_ref()).map(Rc::new))
                .collect::<Result<Vec<_>, _>>()
                .map_err(|e| ConfigError::new(format!("error while building transformers: {e}")))?;
            for provider in &providers {
                if let Provider::Kms(kms) = &**provider {
                    kms_providers.push(kms.clone());
                }
            }
            for name in &entry.resources {
                let gr = GroupResource::parse(name);
                for rule in [GroupResource::any_of(&gr.group), GroupResource::any_of("*")] {
                    if lists.contains_key(&rule) {
                        return Err(ConfigError::new(format!(
                            "error while building transformers: resource {:?} is masked by earlier rule {:?}",
                            gr.to_string(),
                            rule.to_string()
                        )));
                    }
                }
                lists.entry(gr).or_default().extend(providers.iter().cloned());
            }
        }
        let transformers = lists.into_iter().map(|(gr, list)| (gr, Transformer::new(list))).collect_tree();
        Ok(TransformerMap { transformers, kms_providers, env: self.env.clone() })
    }

    /// Returns the KMS providers in file order.
    pub fn kms_providers(&self) -> &[Rc<KmsProvider>] {
        &self.kms_providers
    }

    /// Returns the transformer of `resource` (plural) in `group`.
    pub fn lookup(&self, group: &str, resource: &str) -> Transformer {
        let exact = GroupResource { group: group.to_owned(), resource: resource.to_owned() };
        [exact, GroupResource::any_of(group), GroupResource::any_of("*")]
            .iter()
            .find_map(|gr| self.transformers.get(gr))
            .cloned()
            .unwrap_or_else(Transformer::identity)
    }

    /// Iterates over the configured resources, sorted by group and name.
    pub fn entries(&self) -> impl Iterator<Item = (&GroupResource, &Transformer)> {
        self.transformers.iter()
    }
}

fn build_provider(provider: &ProviderConfiguration, env: Option<&KmsEnv>) -> Result<Provider, String> {
    match provider.single() {
        Some(ProviderChoice::Identity) => Ok(Provider::Identity),
        Some(ProviderChoice::AesCbc(keys)) => Ok(Provider::Keyed {
            prefix: "k8s:enc:aescbc:v1:",
            keys: ciphers(keys, |k| AesCbc::new(k).map(|c| Cipher::AesCbc(Box::new(c))))?,
            family: "AES",
        }),
        Some(ProviderChoice::AesGcm(keys)) => Ok(Provider::Keyed {
            prefix: "k8s:enc:aesgcm:v1:",
            keys: ciphers(keys, |k| AesGcmKey::new(k).map(Cipher::AesGcm))?,
            family: "AES",
        }),
        Some(ProviderChoice::Secretbox(keys)) => Ok(Provider::Keyed {
            prefix: "k8s:enc:secretbox:v1:",
            keys: ciphers(keys, |k| SecretBox::new(k).map(Cipher::SecretBox))?,
            family: "Secretbox",
        }),
        Some(ProviderChoice::Kms(c)) if c.api_version == "v1" && env.is_some_and(|env| !env.v1_enabled) => Err(
            "KMSv1 is deprecated and will only receive security \
            updates going forward. Use KMSv2 instead.  Set --feature-gates=KMSv1=true to use the deprecated KMSv1 \
            feature."
            .to_owned()),
        Some(ProviderChoice::Kms(c)) => Ok(Provider::Kms(Rc::new(KmsProvider::new(c, env)))),
        None => Err("provider does not contain any of the expected providers: KMS, AESGCM, AESCBC, Secretbox, \
            Identity"
            .to_owned()),
    }
}

fn ciphers(keys: &[Key], make: impl Fn(&[u8]) -> Option<Cipher>) -> Result<Vec<(String, Cipher)>, String> {
    keys.iter()
        .map(|key| {
            let secret = base64::engine::general_purpose::STANDARD
                .decode(&key.secret)
                .map_err(|_| format!("could not obtain secret for named key {}", key.name))?;
            let cipher = make(&secret).ok_or_else(|| {
                format!(
                    "error while creating cipher for named key {}: crypto/aes: invalid key size {}",
                    key.name,
                    secret.len()
                )
            })?;
            Ok((format!("{}:", key.name), cipher))
        })
        .collect()
}
