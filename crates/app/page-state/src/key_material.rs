//! Recognizes files that contain encryption keys or private keys.

/// The providers of an EncryptionConfiguration that hold their keys in a `secret` field.
const PROVIDERS: [&str; 3] = ["aescbc:", "aesgcm:", "secretbox:"];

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
    let has = |marker: &&str| text.contains(marker);
    (has(&"secret:") && PROVIDERS.iter().any(has)) || has(&PEM) || BASE64.as_flattened().iter().any(has)
}

#[cfg(test)]
mod tests {
    use super::contains_keys;

    #[test]
    fn finds_keys_in_any_notation() {
        for text in [
            include_str!("../../../../static/manifests/encryption.yaml"),
            "kind: Pod\n---\nproviders:\n- secretbox:\n    keys:\n    - 'secret' : eA==",
            r#"{"providers": [{"aesgcm": {"keys": [{"name": "k", "secret": "eA=="}]}}]}"#,
            r#"{"data": {"config": "{\"aescbc\":{\"keys\":[{\"secret\":\"eA==\"}]}}"}}"#,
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
