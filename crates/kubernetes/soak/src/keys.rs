//! Writes the EncryptionConfiguration that the API servers share.

use crate::Provider;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;

/// Returns a configuration for Secrets. A local provider gets the numbered `keys`, of which the first encrypts.
pub(crate) fn configuration(provider: Provider, keys: &[u8]) -> String {
    let key = |number: &u8| format!("{{name: key{number}, secret: \"{}\"}}", STANDARD.encode([*number; 32]));
    let local = |name| format!("{name}: {{keys: [{}]}}", keys.iter().map(key).collect::<Vec<_>>().join(", "));
    let provider = match provider {
        Provider::AesCbc => local("aescbc"),
        Provider::AesGcm => local("aesgcm"),
        Provider::Secretbox => local("secretbox"),
        Provider::Kms => {
            format!("kms: {{apiVersion: v2, name: soak, endpoint: \"{}\", timeout: 1s}}", kms::ENDPOINT)
        }
    };
    format!(
        "apiVersion: apiserver.config.k8s.io/v1\n\
         kind: EncryptionConfiguration\n\
         resources: [{{resources: [secrets], providers: [{{{provider}}}]}}]\n"
    )
}
