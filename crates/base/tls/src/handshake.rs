//! The handshake, and the functions that apply it to simulated connections.

use crate::verify::{Role, verify};
use crate::{ClientConfig, ClientIdentity, LoadError, ServerConfig, Subject, Trust, VerifyError};
use core::cell::OnceCell;
use core::time::Duration;
use sim::{Conn, ConnectError, Listener, Process};
use std::rc::Rc;

/// What the server knows about an established connection.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Session {
    /// Whether the connection uses TLS.
    pub tls: bool,
    /// The subject of the client certificate, if the server verified one.
    pub client: Option<Subject>,
}

/// The alert with which a server ends a handshake. `Display` is Go's description.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs)]
pub enum Alert {
    #[error("bad certificate")]
    BadCertificate,
    #[error("expired certificate")]
    CertificateExpired,
    #[error("unknown certificate authority")]
    UnknownCa,
    #[error("internal error")]
    InternalError,
    #[error("certificate required")]
    CertificateRequired,
}

/// A failed handshake. `Display` is the error that a Go client sees.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HandshakeError {
    /// Only the server uses TLS.
    #[error("EOF")]
    PlaintextClient,
    /// Only the client uses TLS.
    #[error("EOF")]
    PlaintextServer,
    /// The server's files have become invalid since it started.
    #[error("remote error: tls: {}", Alert::InternalError)]
    ServerFiles(LoadError),
    /// The client's files have become invalid since it started.
    #[error("{0}")]
    ClientFiles(LoadError),
    /// The client rejected the server's certificate.
    #[error("tls: failed to verify certificate: {0}")]
    ServerCertificate(VerifyError),
    /// The server's certificate is valid, but has none of the allowed names.
    #[error("client certificate authentication failed")]
    ServerNotAllowed,
    /// The server requires a certificate and the client has none.
    #[error("remote error: tls: {}", Alert::CertificateRequired)]
    NoClientCertificate,
    /// The server rejected the client's certificate.
    #[error("remote error: tls: {}", alert_for(.0))]
    ClientCertificate(VerifyError),
    /// The client's certificate is valid, but has none of the allowed names.
    #[error("remote error: tls: {}", Alert::BadCertificate)]
    ClientNotAllowed,
}

fn alert_for(error: &VerifyError) -> Alert {
    match error {
        VerifyError::Expired { .. } | VerifyError::NotYetValid { .. } => Alert::CertificateExpired,
        VerifyError::UnknownAuthority | VerifyError::SelfSigned | VerifyError::Signature { .. } => {
            Alert::UnknownCa
        }
        VerifyError::Name { .. } | VerifyError::KeyUsage | VerifyError::NotModelled(_) => {
            Alert::BadCertificate
        }
    }
}

impl HandshakeError {
    /// Returns the alert if the server rejected the client. In TLS 1.3, the client considers the handshake complete
    /// by then, and receives the alert with its first read.
    pub fn client_rejected(&self) -> Option<Alert> {
        match self {
            HandshakeError::NoClientCertificate => Some(Alert::CertificateRequired),
            HandshakeError::ClientCertificate(error) => Some(alert_for(error)),
            HandshakeError::ClientNotAllowed => Some(Alert::BadCertificate),
            _ => None,
        }
    }

    /// Returns the error that a Go server logs.
    pub fn server_message(&self) -> String {
        match self {
            HandshakeError::PlaintextClient => {
                "tls: first record does not look like a TLS handshake".to_owned()
            }
            HandshakeError::PlaintextServer => "EOF".to_owned(),
            HandshakeError::ServerFiles(error) => error.to_string(),
            HandshakeError::ClientFiles(_) => format!("remote error: tls: {}", Alert::InternalError),
            HandshakeError::ServerCertificate(_) | HandshakeError::ServerNotAllowed => {
                format!("remote error: tls: {}", Alert::BadCertificate)
            }
            HandshakeError::NoClientCertificate => "tls: client didn't provide a certificate".to_owned(),
            HandshakeError::ClientCertificate(error) => format!("tls: failed to verify certificate: {error}"),
            HandshakeError::ClientNotAllowed => "client certificate authentication failed".to_owned(),
        }
    }
}

/// A failure of [`dial`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DialError {
    /// No connection was established.
    Connect(ConnectError),
    /// The connection was established and closed again.
    Handshake(HandshakeError),
}

/// The credentials that a TLS client attaches to its connection.
struct ClientHello {
    config: ClientConfig,
    /// The host that the client dialed.
    server_name: String,
    /// Set by the side that looks first, so that both agree.
    outcome: OnceCell<Result<Session, HandshakeError>>,
}

/// Makes `listener` require TLS.
pub fn secure(listener: &Listener, config: ServerConfig) {
    listener.set_credentials(Rc::new(config));
}

/// Connects to `address` (`host:port`), with TLS if there is a `config`. The server's certificate must name the host.
///
/// # Errors
/// The server is unreachable, only one side uses TLS, or either side rejects the other.
pub async fn dial(
    process: &Process,
    address: &str,
    config: Option<&ClientConfig>,
) -> Result<Conn, DialError> {
    let server_name = address.rsplit_once(':').map_or(address, |(host, _)| host).trim_matches(['[', ']']);
    let hello = config.map(|config| {
        let (config, server_name) = (config.clone(), server_name.to_owned());
        Rc::new(ClientHello { config, server_name, outcome: OnceCell::new() }) as _
    });
    let conn = process.sim().net().connect_with(process, address, hello).await.map_err(DialError::Connect)?;
    accept(&conn).map_err(DialError::Handshake)?;
    Ok(conn)
}

/// Returns the outcome of a connection's handshake. A connection on which neither side uses TLS is accepted.
///
/// # Errors
/// Only one side uses TLS, or either side rejects the other. The server must then close the connection.
pub fn accept(conn: &Conn) -> Result<Session, HandshakeError> {
    match (conn.client_credentials::<ClientHello>(), conn.server_credentials::<ServerConfig>()) {
        (None, Some(server)) if !server.accepts_plaintext => Err(HandshakeError::PlaintextClient),
        (None, _) => Ok(Session::default()),
        (Some(_), None) => Err(HandshakeError::PlaintextServer),
        (Some(client), Some(server)) => {
            let now = Duration::from_secs(conn.sim().unix_nanos().unsigned_abs() / 1_000_000_000);
            client.outcome.get_or_init(|| handshake(&client.config, &client.server_name, server, now)).clone()
        }
    }
}

/// Lets each side verify the other at the time `now`, since the Unix epoch.
pub(crate) fn handshake(
    client: &ClientConfig,
    server_name: &str,
    server: &ServerConfig,
    now: Duration,
) -> Result<Session, HandshakeError> {
    let Some(files) = &server.certificate else {
        return match (&client.trust, &client.identity) {
            (Trust::System, _) => Err(HandshakeError::ServerCertificate(VerifyError::SelfSigned)),
            (_, ClientIdentity::Component(subject)) => {
                Ok(Session { tls: true, client: Some(subject.clone()) })
            }
            _ => Ok(Session { tls: true, client: None }),
        };
    };
    let pair = files.load().map_err(HandshakeError::ServerFiles)?;
    match &client.trust {
        Trust::System => verify(&pair, Role::Server(server_name), &[], now),
        Trust::Roots(roots) => verify(&pair, Role::Server(server_name), roots, now),
        Trust::Any => Ok(()),
    }
    .map_err(HandshakeError::ServerCertificate)?;
    if !matches!(client.trust, Trust::Any) && !client.allowed.allows(&pair.leaf) {
        return Err(HandshakeError::ServerNotAllowed);
    }

    let Some(roots) = &server.client_roots else {
        return Ok(Session { tls: true, client: None });
    };
    let pair = match &client.identity {
        ClientIdentity::None => return Err(HandshakeError::NoClientCertificate),
        ClientIdentity::Component(_) => {
            return Err(HandshakeError::ClientCertificate(VerifyError::UnknownAuthority));
        }
        ClientIdentity::Files(files) => files.load().map_err(HandshakeError::ClientFiles)?,
    };
    verify(&pair, Role::Client, roots, now).map_err(HandshakeError::ClientCertificate)?;
    if !server.allowed.allows(&pair.leaf) {
        return Err(HandshakeError::ClientNotAllowed);
    }
    Ok(Session { tls: true, client: Some(pair.leaf.subject) })
}
