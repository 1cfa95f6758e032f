//! Loads the `EncryptionConfiguration` file named by `--encryption-provider-config`.

mod decode;
mod validate;

use apimachinery::json::Json;

/// An invalid configuration. Holds upstream's message text.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct ConfigError(String);

impl ConfigError {
    pub(crate) fn new(text: impl Into<String>) -> ConfigError {
        ConfigError(text.into())
    }
}

/// The whole configuration (`apiserver.config.k8s.io/v1`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EncryptionConfiguration {
    /// Rules in file order, which determines masking and provider order.
    pub resources: Vec<ResourceConfiguration>,
}

/// The providers for a set of resources.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ResourceConfiguration {
    /// `secrets`, `deployments.apps`, `*.apps`, `*.` (core group), `*.*`.
    pub resources: Vec<String>,
    /// The first provider encrypts; any of them may decrypt.
    pub providers: Vec<ProviderConfiguration>,
}

/// One entry of a provider list. Exactly one field must be set.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProviderConfiguration {
    /// Keys of AES-GCM; the first one writes.
    pub aesgcm: Option<Vec<Key>>,
    /// Keys of AES-CBC with PKCS #7 padding; the first one writes.
    pub aescbc: Option<Vec<Key>>,
    /// Keys of XSalsa20 and Poly1305; the first one writes.
    pub secretbox: Option<Vec<Key>>,
    /// `identity: {}`: values are stored as plaintext.
    pub identity: bool,
    /// A KMS plugin.
    pub kms: Option<KmsConfiguration>,
}

/// The provider selected by a [`ProviderConfiguration`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProviderChoice<'a> {
    /// Plaintext.
    Identity,
    /// AES-CBC with these keys.
    AesCbc(&'a [Key]),
    /// AES-GCM with these keys.
    AesGcm(&'a [Key]),
    /// Secretbox with these keys.
    Secretbox(&'a [Key]),
    /// A plugin.
    Kms(&'a KmsConfiguration),
}

impl ProviderConfiguration {
    /// Returns the configured provider, if any.
    pub fn single(&self) -> Option<ProviderChoice<'_>> {
        if let Some(c) = &self.kms {
            return Some(ProviderChoice::Kms(c));
        }
        self.aesgcm
            .as_deref()
            .map(ProviderChoice::AesGcm)
            .or_else(|| self.aescbc.as_deref().map(ProviderChoice::AesCbc))
            .or_else(|| self.secretbox.as_deref().map(ProviderChoice::Secretbox))
            .or_else(|| self.identity.then_some(ProviderChoice::Identity))
    }
}

/// A named key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Key {
    /// Stored in the prefix of every value that the key encrypts.
    pub name: String,
    /// Base64, standard alphabet, padded: 16, 24 or 32 bytes for AES, 32 for secretbox.
    pub secret: String,
}

/// A KMS plugin.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KmsConfiguration {
    /// `v1` (the default) or `v2`.
    pub api_version: String,
    /// Name of the provider.
    pub name: String,
    /// Only v1; 1000 by default.
    pub cache_size: Option<i64>,
    /// `unix://…`
    pub endpoint: String,
    /// A Go duration; `3s` by default.
    pub timeout: String,
    /// `timeout` in nanoseconds.
    pub timeout_nanos: i64,
}

impl EncryptionConfiguration {
    /// Returns the content of the file at `path`, or an error if it is missing (`None`) or empty.
    pub fn check_file<'a>(path: &str, content: Option<&'a [u8]>) -> Result<&'a [u8], ConfigError> {
        let file = format!("encryption provider configuration file {path:?}");
        match content {
            None => {
                Err(ConfigError::new(format!("error reading {file}: open {path}: no such file or directory")))
            }
            Some([]) => Err(ConfigError::new(format!("{file} is empty"))),
            Some(content) => Ok(content),
        }
    }

    /// Reads and validates the file at `path`; `content` is `None` if there is no such file. `reload` is
    /// `--encryption-provider-config-automatic-reload`. Errors begin with `error while parsing file: `.
    pub fn load(
        path: &str,
        content: Option<&[u8]>,
        reload: bool,
    ) -> Result<EncryptionConfiguration, ConfigError> {
        let wrap = |text: String| ConfigError::new(format!("error while parsing file: {text}"));
        let content =
            Self::check_file(path, content).map_err(|e| wrap(format!("error while loading file: {e}")))?;
        let decoding =
            |text: String| format!("error decoding encryption provider configuration file {path:?}: {text}");
        let json = if content.trim_ascii_start().starts_with(b"{") {
            let syntax_error =
                |e| wrap(decoding(format!("couldn't get version/kind; json parse error: {e}")));
            Json::parse(content).map_err(syntax_error)?
        } else {
            apimachinery::yaml::to_json(content).map_err(|e| wrap(decoding(e.to_string())))?
        };
        let config = decode::configuration(&json, content).map_err(|e| match e {
            decode::DecodeError::OtherKind(gvk) => wrap(format!("got unexpected config type: {gvk}")),
            decode::DecodeError::Decode(text) => wrap(decoding(text)),
        })?;
        config.validate(reload).map_err(|e| wrap(e.to_string()))?;
        Ok(config)
    }

    /// Checks the rules of the type; several errors are joined as `[a, b]`.
    pub fn validate(&self, reload: bool) -> Result<(), ConfigError> {
        validate::configuration(self, reload)
    }
}
