//! Recognizes files that contain encryption keys or private keys.

/// The providers of an EncryptionConfiguration that hold their keys in a `secret` field.
const PROVIDERS: [&str; 3] = ["aescbc:", "aesgcm:", "secretbox:"];

/// The length in base64, without padding, of the shortest key: 16 bytes.
const MIN_KEY_LENGTH: usize = 22;

/// The end of a PEM private key's header, without its space.
const PEM: &str = "PRIVATEKEY-----";

/// `PRIVATE KEY--` and `EncryptionConfig` in base64 at each of the three alignments, as in a Secret or a kubeconfig.
const BASE64: [[&str; 3]; 2] = [
    ["UFJJVkFURSBLRVkt", "BSSVZBVEUgS0VZLS", "QUklWQVRFIEtFWS0t"],
    ["RW5jcnlwdGlvbkNvbmZp", "VuY3J5cHRpb25Db25maW", "FbmNyeXB0aW9uQ29uZmln"],
];

/// Reports whether `text` contains the keys of an EncryptionConfiguration or a PEM private key.
///
/// It searches instead of parsing, because a key is just as secret in a fragment, a malformed document, a script or
/// a string inside another object. A false positive costs only a confirmation.
pub fn contains_keys(text: &str) -> bool {
    // Without spacing and quoting, YAML, JSON and escaped JSON spell a field alike.
    let text = text.replace(|c: char| c.is_whitespace() || matches!(c, '"' | '\'' | '\\'), "");
    has_secret_field(&text.to_ascii_lowercase().replace('=', ":"))
        || text.contains(PEM)
        || BASE64.as_flattened().iter().any(|marker| text.contains(marker))
}

/// Reports whether a `secret` field occurs together with a provider, or has a value that could be a key.
fn has_secret_field(text: &str) -> bool {
    let has_provider = PROVIDERS.iter().any(|provider| text.contains(provider));
    let is_base64 = |byte: &u8| byte.is_ascii_alphanumeric() || b"+/".contains(byte);
    let is_key = |value: &str| {
        let after_block_indicator = value.trim_start_matches(['|', '>', '-']);
        after_block_indicator.bytes().take_while(is_base64).count() >= MIN_KEY_LENGTH
    };
    text.split("secret:").skip(1).any(|value| has_provider || is_key(value))
}

#[cfg(test)]
mod tests {
    use super::contains_keys;

    #[test]
    fn finds_keys_in_any_notation() {
        for text in [
            include_str!("../../../../../../static/manifests/encryption.yaml"),
            "kind: Pod\n---\nproviders:\n- secretbox:\n    keys:\n    - 'secret' : eA==",
            r#"{"providers": [{"aesgcm": {"keys": [{"name": "k", "secret": "eA=="}]}}]}"#,
            r#"{"data": {"config": "{\"aescbc\":{\"keys\":[{\"secret\":\"eA==\"}]}}"}}"#,
            r#"{"AESCBC": {"Keys": [{"Secret": "eA=="}]}}"#,
            r#"aescbc = { keys = [{ secret = "eA==" }] }"#,
            "- name: key1\n  secret: MTIzNDU2Nzg5MDEyMzQ1Ng==",
            "- name: key1\n  secret: >-\n    MTIzNDU2Nzg5MDEyMzQ1Ng==",
            "-----BEGIN EC PRIVATE KEY-----\nMHcCAQEE",
            // The headers of PKCS #8, RSA and OpenSSH keys.
            "tls.key: LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0t",
            "client-key-data: LS0tLS1CRUdJTiBSU0EgUFJJVkFURSBLRVktLS0tLQ==",
            "ssh-privatekey: LS0tLS1CRUdJTiBPUEVOU1NIIFBSSVZB\n  VEUgS0VZLS0tLS0=",
            // `kind: EncryptionConfiguration` after zero, one and two newlines.
            "config: a2luZDogRW5jcnlwdGlvbkNvbmZpZ3VyYXRpb24=",
            "config: CmtpbmQ6IEVuY3J5cHRpb25Db25maWd1cmF0aW9u",
            "config: CgpraW5kOiBFbmNyeXB0aW9uQ29uZmlndXJhdGlvbg==",
        ] {
            assert!(contains_keys(text), "{text}");
        }
    }

    #[test]
    fn ignores_files_without_keys() {
        for text in [
            "kind: EncryptionConfiguration\nresources:\n- resources: [secrets]\n  providers: [kms: {name: a}]",
            "kind: Pod\nspec:\n  volumes:\n  - secret: {secretName: db}",
            "etcdctl get /registry/secrets/default/db | grep k8s:enc:aescbc:v1:",
            "-----BEGIN CERTIFICATE-----\n-----BEGIN PUBLIC KEY-----",
        ] {
            assert!(!contains_keys(text), "{text}");
        }
    }
}
