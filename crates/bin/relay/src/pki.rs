//! A certificate authority that signs one server and one client certificate. Its key is then discarded.

use rcgen::{
    BasicConstraints, CertificateParams, CertifiedIssuer, DnType, ExtendedKeyUsagePurpose, IsCa, KeyPair,
    KeyUsagePurpose,
};
use std::sync::Arc;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::pki_types::PrivatePkcs8KeyDer;
use tokio_rustls::rustls::server::WebPkiClientVerifier;
use tokio_rustls::rustls::{RootCertStore, ServerConfig};

/// What a client needs, in PEM.
pub struct Credentials {
    pub authority: String,
    pub certificate: String,
    pub key: String,
}

/// Returns a client's credentials, and an acceptor that admits only that client.
pub fn generate() -> Result<(Credentials, TlsAcceptor), Box<dyn std::error::Error>> {
    let mut params = CertificateParams::default();
    params.distinguished_name.push(DnType::CommonName, "etcdscope-ca");
    params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    params.key_usages = vec![KeyUsagePurpose::KeyCertSign];
    let authority = CertifiedIssuer::self_signed(params, KeyPair::generate()?)?;
    let issue = |name: &str, usage| {
        let mut params = CertificateParams::new(["127.0.0.1".to_owned(), "localhost".to_owned()])?;
        params.distinguished_name.push(DnType::CommonName, name);
        params.extended_key_usages = vec![usage];
        // Python's strict verification requires it.
        params.use_authority_key_identifier_extension = true;
        let key = KeyPair::generate()?;
        params.signed_by(&key, &authority).map(|certificate| (certificate, key))
    };
    let (server, server_key) = issue("etcdscope", ExtendedKeyUsagePurpose::ServerAuth)?;
    let (client, client_key) = issue("etcdscope-client", ExtendedKeyUsagePurpose::ClientAuth)?;

    let mut roots = RootCertStore::empty();
    roots.add(authority.der().clone())?;
    #[expect(deprecated, reason = "loopback needs no post-quantum key exchange, and ring is a small build")]
    let provider = Arc::new(tokio_rustls::rustls::crypto::ring::default_provider());
    let mut config = ServerConfig::builder_with_provider(provider.clone())
        .with_safe_default_protocol_versions()?
        .with_client_cert_verifier(
            WebPkiClientVerifier::builder_with_provider(roots.into(), provider).build()?,
        )
        .with_single_cert(
            vec![server.der().clone()],
            PrivatePkcs8KeyDer::from(server_key.serialize_der()).into(),
        )?;
    config.alpn_protocols = vec![b"h2".into(), b"http/1.1".into()];
    let credentials = Credentials {
        authority: authority.pem(),
        certificate: client.pem(),
        key: client_key.serialize_pem(),
    };
    Ok((credentials, Arc::new(config).into()))
}
