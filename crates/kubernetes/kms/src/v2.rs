//! The messages of KMS v2 (`k8s.io/kms/apis/v2/api.proto`).

use crate::Request;
use std::collections::BTreeMap;

/// Requests the plugin's health and its current key.
#[derive(Clone, PartialEq, prost::Message)]
pub struct StatusRequest {}

/// The state of a plugin.
#[derive(Clone, PartialEq, prost::Message)]
pub struct StatusResponse {
    /// `v2` or `v2beta1`.
    #[prost(string, tag = "1")]
    pub version: String,
    /// `ok`, or a description of the problem.
    #[prost(string, tag = "2")]
    pub healthz: String,
    /// The KEK that Encrypt uses. A change makes the API server generate a new seed.
    #[prost(string, tag = "3")]
    pub key_id: String,
}

/// Requests encryption with the current KEK.
#[derive(Clone, PartialEq, prost::Message)]
pub struct EncryptRequest {
    /// The seed.
    #[prost(bytes = "vec", tag = "1")]
    pub plaintext: Vec<u8>,
    /// Identifies the request in logs.
    #[prost(string, tag = "2")]
    pub uid: String,
}

/// An encrypted seed. The API server stores all fields with each value.
#[derive(Clone, PartialEq, prost::Message)]
pub struct EncryptResponse {
    /// At most 1,024 bytes.
    #[prost(bytes = "vec", tag = "1")]
    pub ciphertext: Vec<u8>,
    /// The KEK that was used.
    #[prost(string, tag = "2")]
    pub key_id: String,
    /// Data that the plugin needs for decryption. It is not encrypted.
    #[prost(btree_map = "string, bytes", tag = "3")]
    pub annotations: BTreeMap<String, Vec<u8>>,
}

/// Requests the decryption of a stored seed.
#[derive(Clone, PartialEq, prost::Message)]
pub struct DecryptRequest {
    /// From [`EncryptResponse`].
    #[prost(bytes = "vec", tag = "1")]
    pub ciphertext: Vec<u8>,
    /// Identifies the request in logs.
    #[prost(string, tag = "2")]
    pub uid: String,
    /// From [`EncryptResponse`].
    #[prost(string, tag = "3")]
    pub key_id: String,
    /// From [`EncryptResponse`].
    #[prost(btree_map = "string, bytes", tag = "4")]
    pub annotations: BTreeMap<String, Vec<u8>>,
}

/// A decrypted seed.
#[derive(Clone, PartialEq, prost::Message)]
pub struct DecryptResponse {
    /// The seed.
    #[prost(bytes = "vec", tag = "1")]
    pub plaintext: Vec<u8>,
}

impl Request for StatusRequest {
    const METHOD: &'static str = "/v2.KeyManagementService/Status";
    type Response = StatusResponse;
}

impl Request for EncryptRequest {
    const METHOD: &'static str = "/v2.KeyManagementService/Encrypt";
    type Response = EncryptResponse;
}

impl Request for DecryptRequest {
    const METHOD: &'static str = "/v2.KeyManagementService/Decrypt";
    type Response = DecryptResponse;
}
