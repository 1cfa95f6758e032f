//! EncryptionConfiguration files, and the transformers that they describe.

use encryption::{EncryptionConfiguration, Transformer, TransformerMap};
use std::task::{Context, Poll, Waker};

/// The etcd key of every value, which AES-GCM authenticates.
pub const KEY: &str = "/registry/events/default/a";

/// A configuration with every provider.
pub const CONFIG: &str = r#"apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  providers:
  - aescbc: &keys
      keys:
      - {name: a, secret: MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=}
      - {name: b, secret: ZmVkY2JhOTg3NjU0MzIxMGZlZGNiYTk4NzY1NDMyMTA=}
  - kms: {apiVersion: v2, name: vault, endpoint: "unix:///kms.sock", timeout: 1.5s}
- resources: [configmaps, "*.apps"]
  providers: [aesgcm: *keys, identity: {}]
- resources: [pods]
  providers:
  - secretbox: *keys
  - kms: {name: vault1, endpoint: "unix:///kms.sock", cachesize: 10}
"#;

pub fn run(data: &[u8]) {
    let _ = EncryptionConfiguration::load("encryption.yaml", Some(data), true);
    let Ok(config) = EncryptionConfiguration::load("encryption.yaml", Some(data), false) else { return };
    let Ok(transformers) = TransformerMap::none().with_config(&config) else { return };
    for (_, transformer) in transformers.entries() {
        // A KMS provider cannot encrypt without its plugin.
        if !transformer.write_prefix().starts_with("k8s:enc:kms:") {
            encryption::layout(&encrypt(transformer, b"k8s\0value"), None);
        }
    }
}

/// Encrypts a value, and checks that it decrypts to the same bytes.
pub fn encrypt(transformer: &Transformer, plain: &[u8]) -> Vec<u8> {
    let mut random = |nonce: &mut [u8]| nonce.fill(7);
    let future = std::pin::pin!(transformer.transform_to_storage(plain, KEY.as_bytes(), &mut random));
    let Poll::Ready(output) = future.poll(&mut Context::from_waker(Waker::noop())) else {
        panic!("only a KMS provider waits")
    };
    let stored = output.result.expect("only a KMS provider fails");
    if transformer.is_chain() {
        let read = transformer.decrypt_locally(&stored, KEY.as_bytes()).result;
        assert_eq!(read.expect("the key that wrote a value reads it"), (plain.to_vec(), false));
    }
    stored
}

pub fn seeds() -> Vec<Vec<u8>> {
    let json = apimachinery::yaml::to_json(CONFIG.as_bytes()).expect("it is valid").to_vec();
    vec![CONFIG.into(), json, include_str!("../../../../static/manifests/encryption.yaml").into()]
}
