//! Decides whether a TLS handshake succeeds, with the errors of Go's `crypto/tls` and `crypto/x509`.
//!
//! A listener and a connecting client each attach their configuration to the simulated connection. Both then see the
//! outcome of one handshake, evaluated at the current virtual time:
//!
//! ```text
//!   client: dial(address, ClientConfig)            server: secure(listener, ServerConfig), accept(connection)
//!      1. Do both sides use TLS?
//!      2. The client verifies the server's certificate: validity, name, chain and key usage.
//!      3. If the server trusts a CA, it requires a client certificate and verifies validity, chain and key usage.
//! ```
//!
//! Certificates are real X.509, and `rustls-webpki` verifies them. There is no key exchange and no record encryption:
//! frames travel as plaintext, and a handshake takes no additional round trip. A peer proves that it holds a
//! certificate's key by loading the matching key file. Only RSA keys are supported.
//!
//! The simulated cluster's certificates are committed files, which `data/generate.sh` creates.

#![warn(missing_docs)]

mod certificate;
mod config;
pub mod fixtures;
mod handshake;
pub mod keyutil;
mod signature;
mod verify;

pub use certificate::{Certificate, KeyPair, LoadError, Subject};
pub use config::{
    AllowedNames, ClientConfig, ClientIdentity, KeyPairFiles, ReadFile, ServerConfig, TlsInfo, Trust,
};
pub use handshake::{Alert, DialError, HandshakeError, Session, accept, dial, secure};
pub use verify::VerifyError;

#[cfg(test)]
mod tests;
