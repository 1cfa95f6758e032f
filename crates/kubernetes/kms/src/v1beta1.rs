//! The messages of KMS v1 (`k8s.io/kms/apis/v1beta1/api.proto`). They have no key ID.

use crate::Request;

/// The only version of this API.
pub const VERSION: &str = "v1beta1";

/// Requests the plugin's API version.
#[derive(Clone, PartialEq, prost::Message)]
pub struct VersionRequest {
    /// [`VERSION`].
    #[prost(string, tag = "1")]
    pub version: String,
}

/// The versions of a plugin.
#[derive(Clone, PartialEq, prost::Message)]
pub struct VersionResponse {
    /// [`VERSION`].
    #[prost(string, tag = "1")]
    pub version: String,
    /// The plugin's name.
    #[prost(string, tag = "2")]
    pub runtime_name: String,
    /// The plugin's own version.
    #[prost(string, tag = "3")]
    pub runtime_version: String,
}

/// Requests the encryption of a data encryption key (DEK).
#[derive(Clone, PartialEq, prost::Message)]
pub struct EncryptRequest {
    /// [`VERSION`].
    #[prost(string, tag = "1")]
    pub version: String,
    /// The DEK.
    #[prost(bytes = "vec", tag = "2")]
    pub plain: Vec<u8>,
}

/// An encrypted DEK.
#[derive(Clone, PartialEq, prost::Message)]
pub struct EncryptResponse {
    /// The ciphertext.
    #[prost(bytes = "vec", tag = "1")]
    pub cipher: Vec<u8>,
}

/// Requests the decryption of a stored DEK.
#[derive(Clone, PartialEq, prost::Message)]
pub struct DecryptRequest {
    /// [`VERSION`].
    #[prost(string, tag = "1")]
    pub version: String,
    /// The ciphertext.
    #[prost(bytes = "vec", tag = "2")]
    pub cipher: Vec<u8>,
}

/// A decrypted DEK.
#[derive(Clone, PartialEq, prost::Message)]
pub struct DecryptResponse {
    /// The DEK.
    #[prost(bytes = "vec", tag = "1")]
    pub plain: Vec<u8>,
}

impl Request for VersionRequest {
    const METHOD: &'static str = "/v1beta1.KeyManagementService/Version";
    type Response = VersionResponse;
}

impl Request for EncryptRequest {
    const METHOD: &'static str = "/v1beta1.KeyManagementService/Encrypt";
    type Response = EncryptResponse;
}

impl Request for DecryptRequest {
    const METHOD: &'static str = "/v1beta1.KeyManagementService/Decrypt";
    type Response = DecryptResponse;
}
