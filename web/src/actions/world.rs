//! Resets, exports and imports the cluster.

use protocol::Config;
use protocol::host::Boot;
use serde_bytes::Bytes;

use crate::host::{self, messages::Request};

/// Starts a new cluster with this configuration.
pub fn reset(config: Config) {
    let boot = protocol::encode(&Boot { config, ..Boot::default() });
    host::post(Request::Reset { boot: Bytes::new(&boot) });
}

/// Downloads the cluster as a file.
pub fn export() {
    host::post(Request::ExportCluster);
}

/// Lets the user choose a file, and continues with the cluster in it.
pub fn import() {
    host::then(host::pick(), |file| {
        if !file.is_null() {
            let bytes = js_sys::Uint8Array::new(&file).to_vec();
            host::post(Request::ImportCluster { bytes: Bytes::new(&bytes) });
        }
    });
}
