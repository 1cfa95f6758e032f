//! Changes the EncryptionConfiguration. kube-apiserver reads it only at startup, so each change restarts the server.

use protocol::{Input, Run, Tamper};

use crate::host;

/// The suggested configuration: aescbc for Secrets, ConfigMaps and Pods, with identity to read existing plaintext.
pub const EXAMPLE: &str = include_str!("../../../static/manifests/encryption.yaml");

/// Returns a random 256-bit key in base64, like `head -c 32 /dev/urandom | base64`.
pub fn secret() -> String {
    host::random(32)
}

/// Sets the configuration of the server with this index, or of all. `None` turns encryption off.
pub fn configure(config: Option<String>, server: Option<usize>, paused: bool) {
    host::input(Input::Encryption { config, server });
    if paused {
        host::run(Run::Go { speed: 1000 });
    }
}

/// Changes stored values directly in etcd. A paused cluster resumes, so that the transaction can commit.
pub fn tamper(tamper: Tamper, paused: bool) {
    host::input(Input::Tamper(tamper));
    if paused {
        host::run(Run::Go { speed: 1000 });
    }
}
