//! curl's TLS options, and the errors that it reports when built with OpenSSL 3.0.

use crate::getopt::Opts;
use kube_client::url::Url;
use shell::{Cmd, Fs};
use std::rc::Rc;
use tls::{
    Alert, Certificate, ClientConfig, ClientIdentity, HandshakeError, KeyPairFiles, LoadError, ReadFile,
    Trust, VerifyError,
};

/// The exit status of a server certificate that was rejected.
pub(super) const PEER_FAILED_VERIFICATION: i32 = 60;

/// Reads `--cacert`, `--insecure`, `--cert` and `--key`. Fails with an exit status and a message.
pub(super) fn client_config(cmd: &Cmd, o: &Opts) -> Result<ClientConfig, (i32, String)> {
    let (fs, directory) = (cmd.fs().clone(), cmd.path("."));
    let read: ReadFile = Rc::new(move |path| fs.read(&Fs::resolve(&directory, path)).ok());
    let mut config = ClientConfig::default();
    if let Some(value) = o.get('E') {
        let cert = value.split_once(':').map_or(value, |(file, _password)| file);
        let key = o.long("key").unwrap_or(cert);
        let files = KeyPairFiles::new(&read, cert, key).map_err(|e| (58, key_pair_error(&e, cert, key)))?;
        config.identity = ClientIdentity::Files(files);
    }
    if o.has('k') {
        config.trust = Trust::Any;
    } else if let Some(file) = o.long("cacert") {
        let roots =
            read(file).and_then(|pem| Certificate::bundle(&pem).ok()).filter(|roots| !roots.is_empty());
        let roots = roots.ok_or_else(|| (77, format!("error setting certificate file: {file}")))?;
        config.trust = Trust::Roots(roots.into());
    }
    Ok(config)
}

fn key_pair_error(error: &LoadError, cert: &str, key: &str) -> String {
    let reason = match error {
        LoadError::NotRsa => return error.to_string(),
        LoadError::NotFound(path) if path == cert => "80000002:system library::No such file or directory",
        LoadError::NoCertificatePem | LoadError::KeyAsCertificate | LoadError::NoCertificateBlock(_) => {
            "0480006C:PEM routines::no start line"
        }
        LoadError::Malformed | LoadError::MalformedContent => "068000A8:asn1 encoding routines::wrong tag",
        _ => return format!("unable to set private key file: '{key}' type PEM"),
    };
    format!(
        "could not load PEM client certificate from {cert}, OpenSSL error error:{reason}, (no key found, wrong pass \
         phrase, or wrong file format?)"
    )
}

/// Returns the exit status and message for a failed handshake with `url`.
pub(super) fn handshake_error(error: &HandshakeError, url: &Url) -> (i32, String) {
    if let Some(alert) = error.client_rejected() {
        return (56, format!("OpenSSL SSL_read: OpenSSL/3.0.19: {}, errno 0", alert_text(alert)));
    }
    match error {
        HandshakeError::ServerCertificate(error) => (PEER_FAILED_VERIFICATION, verify_error(error)),
        HandshakeError::ServerFiles(_) => {
            (35, format!("OpenSSL/3.0.19: {}", alert_text(Alert::InternalError)))
        }
        _ => (
            35,
            format!("OpenSSL SSL_connect: SSL_ERROR_SYSCALL in connection to {}:{} ", url.host, url.port),
        ),
    }
}

fn alert_text(alert: Alert) -> String {
    let (code, name) = match alert {
        Alert::BadCertificate => ("412", "sslv3 alert bad certificate"),
        Alert::CertificateExpired => ("415", "sslv3 alert certificate expired"),
        Alert::UnknownCa => ("418", "tlsv1 alert unknown ca"),
        Alert::InternalError => ("438", "tlsv1 alert internal error"),
        Alert::CertificateRequired => ("45C", "tlsv13 alert certificate required"),
    };
    format!("error:0A000{code}:SSL routines::{name}")
}

fn verify_error(error: &VerifyError) -> String {
    let problem = match error {
        VerifyError::Name { host, .. } => {
            return format!("SSL: no alternative certificate subject name matches target host name '{host}'");
        }
        VerifyError::NotModelled(_) => return error.to_string(),
        VerifyError::Expired { .. } => "certificate has expired",
        VerifyError::NotYetValid { .. } => "certificate is not yet valid",
        VerifyError::UnknownAuthority | VerifyError::Signature { .. } => {
            "unable to get local issuer certificate"
        }
        VerifyError::SelfSigned => "self-signed certificate in certificate chain",
        VerifyError::KeyUsage => "unsuitable certificate purpose",
    };
    format!("SSL certificate problem: {problem}")
}
