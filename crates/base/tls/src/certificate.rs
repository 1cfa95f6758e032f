//! Parses certificates and key pairs from PEM files.

use crate::keyutil::{PrivateKey, PublicKey, pem_blocks};
use core::net::IpAddr;
use core::time::Duration;
use x509_cert::der::Decode;
use x509_cert::der::oid::ObjectIdentifier;
use x509_cert::ext::pkix::{SubjectAltName, name::GeneralName};

const COMMON_NAME: ObjectIdentifier = ObjectIdentifier::new_unwrap("2.5.4.3");
const ORGANIZATION: ObjectIdentifier = ObjectIdentifier::new_unwrap("2.5.4.10");

/// A certificate or key file that cannot be used. Except for `NotRsa`, the messages are Go's and etcd's.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs)]
pub enum LoadError {
    #[error("open {0}: no such file or directory")]
    NotFound(String),
    #[error("KeyFile and CertFile must both be present[key: {key}, cert: {cert}]")]
    Incomplete { key: String, cert: String },
    #[error(
        "ClientKeyFile and ClientCertFile must both be present or both absent: key: {key}, cert: {cert}]"
    )]
    IncompleteClientPair { key: String, cert: String },
    #[error("AllowedCNs and AllowedHostnames are mutually exclusive (cns={cns}, hostnames={hostnames})")]
    ConflictingNames { cns: String, hostnames: String },
    #[error("tls: failed to find any PEM data in certificate input")]
    NoCertificatePem,
    #[error("tls: failed to find any PEM data in key input")]
    NoKeyPem,
    #[error(
        "tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may \
         have been switched"
    )]
    KeyAsCertificate,
    #[error("tls: found a certificate rather than a key in the PEM for the private key")]
    CertificateAsKey,
    #[error(
        "tls: failed to find \"CERTIFICATE\" PEM block in certificate input after skipping PEM blocks of the following \
         types: [{0}]"
    )]
    NoCertificateBlock(String),
    #[error(
        "tls: failed to find PEM block with type ending in \"PRIVATE KEY\" in key input after skipping PEM blocks of \
         the following types: [{0}]"
    )]
    NoKeyBlock(String),
    #[error("x509: malformed certificate")]
    Malformed,
    /// The outer structure is DER, but not that of a certificate.
    #[error("x509: malformed tbs certificate")]
    MalformedContent,
    #[error("tls: failed to parse private key")]
    MalformedKey,
    #[error("tls: private key type does not match public key type")]
    KeyTypeMismatch,
    #[error("tls: private key does not match public key")]
    KeyMismatch,
    #[error("not modelled here: certificates with keys other than RSA")]
    NotRsa,
}

/// The attributes of a certificate's subject that identify a user.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Subject {
    /// `CN`: the user name in etcd and Kubernetes. Empty if absent.
    pub common_name: String,
    /// Every `O`: the user's groups in Kubernetes.
    pub organizations: Vec<String>,
}

impl Subject {
    /// Parses a name such as `CN=kubernetes-admin,O=system:masters`, ignoring other attributes.
    pub fn parse(name: &str) -> Subject {
        let values =
            |prefix| name.split(',').filter_map(move |part| part.strip_prefix(prefix)).map(str::to_owned);
        Subject {
            common_name: values("CN=").next_back().unwrap_or_default(),
            organizations: values("O=").collect(),
        }
    }
}

/// A parsed X.509 certificate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Certificate {
    pub(crate) der: Vec<u8>,
    pub(crate) subject: Subject,
    pub(crate) self_issued: bool,
    /// The validity period, inclusive, since the Unix epoch.
    pub(crate) not_before: Duration,
    pub(crate) not_after: Duration,
    pub(crate) dns_names: Vec<String>,
    pub(crate) ip_addresses: Vec<IpAddr>,
}

impl Certificate {
    fn from_der(der: Vec<u8>) -> Result<Certificate, LoadError> {
        let parsed =
            x509_cert::Certificate::from_der(&der).map_err(|_| match crate::keyutil::elements(&der)[..] {
                [(crate::keyutil::SEQUENCE, _)] => LoadError::MalformedContent,
                _ => LoadError::Malformed,
            })?;
        let tbs = parsed.tbs_certificate();
        let values = |oid| {
            let attributes = tbs.subject().iter().filter(move |a| a.oid == oid);
            attributes.map(|a| String::from_utf8_lossy(a.value.value()).into_owned())
        };
        let subject = Subject {
            common_name: values(COMMON_NAME).last().unwrap_or_default(),
            organizations: values(ORGANIZATION).collect(),
        };
        let (mut dns_names, mut ip_addresses) = (Vec::new(), Vec::new());
        let names = tbs.get_extension::<SubjectAltName>().map_err(|_| LoadError::Malformed)?;
        for name in names.into_iter().flat_map(|(_, names)| names.0) {
            match name {
                GeneralName::DnsName(name) => dns_names.push(name.to_string()),
                GeneralName::IpAddress(octets) => {
                    let v4 = <[u8; 4]>::try_from(octets.as_bytes()).map(IpAddr::from);
                    let address = v4.or_else(|_| <[u8; 16]>::try_from(octets.as_bytes()).map(IpAddr::from));
                    ip_addresses.push(address.map_err(|_| LoadError::Malformed)?);
                }
                _ => {}
            }
        }
        Ok(Certificate {
            self_issued: tbs.subject() == tbs.issuer(),
            not_before: tbs.validity().not_before.to_unix_duration(),
            not_after: tbs.validity().not_after.to_unix_duration(),
            der,
            subject,
            dns_names,
            ip_addresses,
        })
    }

    /// Parses every PEM block of a CA bundle as a certificate (etcd `tlsutil.NewCertPool`). A file without PEM data
    /// is an empty bundle.
    ///
    /// # Errors
    /// A block is not a certificate.
    pub fn bundle(pem: &[u8]) -> Result<Vec<Certificate>, LoadError> {
        pem_blocks(pem).into_iter().map(|(_, der)| Certificate::from_der(der)).collect()
    }
}

/// A certificate chain whose private key was found to match.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyPair {
    pub(crate) leaf: Certificate,
    /// The DER of the certificates that follow the first in the file.
    pub(crate) intermediates: Vec<Vec<u8>>,
}

impl KeyPair {
    /// Parses a certificate chain and its private key (Go `tls.X509KeyPair`).
    ///
    /// # Errors
    /// Either input is malformed, or the key is not that of the first certificate.
    pub fn from_pem(cert: &[u8], key: &[u8]) -> Result<KeyPair, LoadError> {
        let is_key = |label: &str| label == "PRIVATE KEY" || label.ends_with(" PRIVATE KEY");
        let labels = |blocks: Vec<(String, Vec<u8>)>| blocks.into_iter().map(|b| b.0).collect::<Vec<_>>();
        let (chain, skipped): (Vec<_>, Vec<_>) =
            pem_blocks(cert).into_iter().partition(|b| b.0 == "CERTIFICATE");
        let mut chain = chain.into_iter().map(|(_, der)| der);
        let leaf = chain.next().ok_or_else(|| match labels(skipped).as_slice() {
            [] => LoadError::NoCertificatePem,
            [label] if is_key(label) => LoadError::KeyAsCertificate,
            labels => LoadError::NoCertificateBlock(labels.join(" ")),
        })?;
        match labels(pem_blocks(key)).as_slice() {
            labels if labels.iter().any(|label| is_key(label)) => {}
            [] => return Err(LoadError::NoKeyPem),
            [label] if label == "CERTIFICATE" => return Err(LoadError::CertificateAsKey),
            labels => return Err(LoadError::NoKeyBlock(labels.join(" "))),
        }
        let leaf = Certificate::from_der(leaf)?;
        let public = PublicKey::from_certificate(cert).ok_or(LoadError::Malformed)?;
        if public.rsa_components().is_none() {
            return Err(LoadError::NotRsa);
        }
        match PrivateKey::from_pem(key).ok_or(LoadError::MalformedKey)? {
            private if !private.is_rsa() => Err(LoadError::KeyTypeMismatch),
            private if private.public != public => Err(LoadError::KeyMismatch),
            _ => Ok(KeyPair { leaf, intermediates: chain.collect() }),
        }
    }
}
