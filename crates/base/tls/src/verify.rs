//! Verifies a certificate with `rustls-webpki`, in the order and with the errors of Go's `x509.Certificate.Verify`.

use crate::signature::ALGORITHMS;
use crate::{Certificate, KeyPair};
use core::net::IpAddr;
use core::time::Duration;
use rustls_pki_types::{CertificateDer, ServerName, UnixTime};
use webpki::{EndEntityCert, Error, KeyUsage};
use x509_cert::der::DateTime;

/// Why a certificate was rejected. Except for `NotModelled`, the messages are Go's. Times are since the Unix epoch.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs)]
pub enum VerifyError {
    #[error("x509: certificate has expired or is not yet valid: current time {} is after {}", date(.now), date(.end))]
    Expired { now: Duration, end: Duration },
    #[error("x509: certificate has expired or is not yet valid: current time {} is before {}", date(.now), date(.start))]
    NotYetValid { now: Duration, start: Duration },
    /// `valid` lists the certificate's IP addresses if `host` is one, and otherwise its DNS names.
    #[error("x509: {}", mismatch(.host, .valid))]
    Name { host: String, valid: Vec<String> },
    #[error("x509: certificate signed by unknown authority")]
    UnknownAuthority,
    /// The issuer is unknown, and is the certificate itself or was sent with it.
    #[error("x509: certificate signed by unknown authority")]
    SelfSigned,
    /// A trusted CA has the issuer's name, but another key.
    #[error(
        "x509: certificate signed by unknown authority (possibly because of \"crypto/rsa: verification error\" while \
         trying to verify candidate authority certificate {authority:?})"
    )]
    Signature { authority: String },
    #[error("x509: certificate specifies an incompatible key usage")]
    KeyUsage,
    /// `rustls-webpki` does not support the certificate, or rejects it for a reason that has no equivalent above.
    #[error("not modelled here: this certificate ({0})")]
    NotModelled(String),
}

fn date(time: &Duration) -> String {
    DateTime::from_unix_duration(*time).map_or_else(|_| time.as_secs().to_string(), |date| date.to_string())
}

fn mismatch(host: &str, valid: &[String]) -> String {
    match valid {
        [] if host.parse::<IpAddr>().is_ok() => {
            format!("cannot validate certificate for {host} because it doesn't contain any IP SANs")
        }
        [] => format!("certificate is not valid for any names, but wanted to match {host}"),
        _ => format!("certificate is valid for {}, not {host}", valid.join(", ")),
    }
}

/// The side of the connection that a certificate authenticates.
#[derive(Clone, Copy)]
pub(crate) enum Role<'a> {
    /// The server that the client dialed as this host.
    Server(&'a str),
    Client,
}

impl Certificate {
    fn check_validity(&self, now: Duration) -> Result<(), VerifyError> {
        if now < self.not_before {
            return Err(VerifyError::NotYetValid { now, start: self.not_before });
        }
        if now > self.not_after { Err(VerifyError::Expired { now, end: self.not_after }) } else { Ok(()) }
    }

    /// Checks that a subject alternative name matches `host`, a DNS name or an IP address.
    pub(crate) fn check_name(&self, host: &str) -> Result<(), VerifyError> {
        let der = CertificateDer::from(self.der.as_slice());
        if let (Ok(certificate), Ok(name)) = (EndEntityCert::try_from(&der), ServerName::try_from(host))
            && certificate.verify_is_valid_for_subject_name(&name).is_ok()
        {
            return Ok(());
        }
        let valid = match host.parse::<IpAddr>() {
            Ok(_) => self.ip_addresses.iter().map(IpAddr::to_string).collect(),
            Err(_) => self.dns_names.clone(),
        };
        Err(VerifyError::Name { host: host.to_owned(), valid })
    }
}

/// Verifies that `pair` may act in `role` at the time `now`, and that it leads to one of `roots`.
pub(crate) fn verify(
    pair: &KeyPair,
    role: Role<'_>,
    roots: &[Certificate],
    now: Duration,
) -> Result<(), VerifyError> {
    let leaf = &pair.leaf;
    leaf.check_validity(now)?;
    let usage = match role {
        Role::Server(host) => leaf.check_name(host).map(|()| KeyUsage::server_auth())?,
        Role::Client => KeyUsage::client_auth(),
    };
    if roots.contains(leaf) {
        return Ok(());
    }
    let der = CertificateDer::from(leaf.der.as_slice());
    let end_entity = EndEntityCert::try_from(&der).map_err(|e| VerifyError::NotModelled(e.to_string()))?;
    let intermediates: Vec<_> =
        pair.intermediates.iter().map(|der| CertificateDer::from(der.as_slice())).collect();
    let time = UnixTime::since_unix_epoch(now);
    let mut error = if leaf.self_issued { VerifyError::SelfSigned } else { VerifyError::UnknownAuthority };
    // One root at a time, because `rustls-webpki` does not check a root's validity and its errors do not name the root.
    for root in roots {
        let der = CertificateDer::from(root.der.as_slice());
        let Ok(anchor) = webpki::anchor_from_trusted_cert(&der) else { continue };
        let anchors = [anchor];
        let path = end_entity.verify_for_usage(ALGORITHMS, &anchors, &intermediates, time, usage, None, None);
        error = match path.map(|_| root.check_validity(now)) {
            Ok(Ok(())) => return Ok(()),
            Ok(Err(error)) => error,
            Err(Error::UnknownIssuer) => continue,
            Err(Error::CaUsedAsEndEntity) if leaf.self_issued => continue,
            Err(Error::InvalidSignatureForPublicKey) => {
                VerifyError::Signature { authority: root.subject.common_name.clone() }
            }
            Err(Error::RequiredEkuNotFoundContext(_)) => VerifyError::KeyUsage,
            Err(Error::CertExpired { not_after, .. }) => {
                VerifyError::Expired { now, end: Duration::from_secs(not_after.as_secs()) }
            }
            Err(Error::CertNotValidYet { not_before, .. }) => {
                VerifyError::NotYetValid { now, start: Duration::from_secs(not_before.as_secs()) }
            }
            Err(Error::UnsupportedSignatureAlgorithmContext(_)) => {
                VerifyError::NotModelled("its signature is not RSA PKCS #1 with SHA-2".to_owned())
            }
            Err(other) => VerifyError::NotModelled(other.to_string()),
        };
    }
    Err(error)
}
