//! The configuration of each side of a connection, and how etcd's flags produce it (etcd
//! `client/pkg/transport`).

use crate::{Certificate, KeyPair, LoadError, Subject};
use bytes::Bytes;
use std::rc::Rc;

/// Returns the content of the file at a path, or `None` if it does not exist.
pub type ReadFile = Rc<dyn Fn(&str) -> Option<Bytes>>;

fn open(read: &ReadFile, path: &str) -> Result<Bytes, LoadError> {
    read(path).ok_or_else(|| LoadError::NotFound(path.to_owned()))
}

/// A certificate file and its key file. As in etcd, they are read again for every handshake, so replacing them needs
/// no restart.
#[derive(Clone)]
pub struct KeyPairFiles {
    read: ReadFile,
    cert: String,
    key: String,
}

impl KeyPairFiles {
    /// Checks that the files hold a key pair now.
    ///
    /// # Errors
    /// A file is missing or malformed, or the key does not match.
    pub fn new(read: &ReadFile, cert: &str, key: &str) -> Result<KeyPairFiles, LoadError> {
        let files = KeyPairFiles { read: read.clone(), cert: cert.to_owned(), key: key.to_owned() };
        files.load().map(|_| files)
    }

    pub(crate) fn load(&self) -> Result<KeyPair, LoadError> {
        KeyPair::from_pem(&open(&self.read, &self.cert)?, &open(&self.read, &self.key)?)
    }
}

/// The server certificates that a client accepts.
#[derive(Clone, Default)]
pub enum Trust {
    /// Those issued by public CAs, of which the simulation has none.
    #[default]
    System,
    /// Those issued by one of these CAs.
    Roots(Rc<[Certificate]>),
    /// All, without verification.
    Any,
}

/// What a client presents when the server requests a certificate.
#[derive(Clone, Default)]
pub enum ClientIdentity {
    /// No certificate.
    #[default]
    None,
    /// The certificate in a file.
    Files(KeyPairFiles),
    /// A Kubernetes component's certificate, represented by its subject because generating a key for each kubelet
    /// would take too long. Only [`ServerConfig::kubernetes`] accepts it, and no terminal command can present one.
    Component(Subject),
}

/// Restricts the other side's verified certificate to certain names. The default allows all.
#[derive(Clone, Default)]
pub struct AllowedNames {
    common_names: Vec<String>,
    hostnames: Vec<String>,
}

impl AllowedNames {
    pub(crate) fn allows(&self, certificate: &Certificate) -> bool {
        (self.common_names.is_empty() && self.hostnames.is_empty())
            || self.common_names.contains(&certificate.subject.common_name)
            || self.hostnames.iter().any(|host| certificate.check_name(host).is_ok())
    }
}

/// The client side of a handshake.
#[derive(Clone, Default)]
pub struct ClientConfig {
    /// How the server is verified.
    pub trust: Trust,
    /// The client certificate.
    pub identity: ClientIdentity,
    /// The names that the server's certificate may have.
    pub allowed: AllowedNames,
}

/// The server side of a handshake.
#[derive(Clone, Default)]
pub struct ServerConfig {
    /// `None` for the API server, whose certificates are not modelled.
    pub(crate) certificate: Option<KeyPairFiles>,
    /// The CAs of the client certificates, which are required if this is set.
    pub(crate) client_roots: Option<Vec<Certificate>>,
    pub(crate) allowed: AllowedNames,
    pub(crate) accepts_plaintext: bool,
}

impl ServerConfig {
    /// Returns the API server's configuration. Its certificate counts as self-signed, and as issued by any CA that a
    /// client names. It accepts every client, and learns the subject of a [`ClientIdentity::Component`].
    pub fn kubernetes() -> ServerConfig {
        ServerConfig::default()
    }

    /// Also accepts clients that do not use TLS, like an etcd that listens on one address with both schemes.
    #[must_use]
    pub fn or_plaintext(self) -> ServerConfig {
        ServerConfig { accepts_plaintext: true, ..self }
    }
}

/// The TLS flags of an etcd listener or client (`transport.TLSInfo`). An empty path is an unset flag.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TlsInfo {
    /// The certificate chain.
    pub cert_file: String,
    /// Its private key.
    pub key_file: String,
    /// Replaces `cert_file` for outgoing connections.
    pub client_cert_file: String,
    /// Replaces `key_file` for outgoing connections.
    pub client_key_file: String,
    /// The CAs that verify the other side. A server with one requires client certificates.
    pub trusted_ca_file: String,
    /// Makes a server require client certificates.
    pub client_cert_auth: bool,
    /// Makes a client accept any server certificate.
    pub insecure_skip_verify: bool,
    /// If not empty, the other side's certificate must have one of these Common Names.
    pub allowed_cns: Vec<String>,
    /// If not empty, the other side's certificate must be valid for one of these names.
    pub allowed_hostnames: Vec<String>,
}

impl TlsInfo {
    /// Reports whether neither a certificate nor a key is set.
    pub fn is_empty(&self) -> bool {
        self.cert_file.is_empty() && self.key_file.is_empty()
    }

    /// Loads the configuration of a listener (`TLSInfo.ServerConfig`).
    ///
    /// # Errors
    /// The flags are inconsistent, or a file is missing or invalid.
    pub fn server_config(&self, read: &ReadFile) -> Result<ServerConfig, LoadError> {
        let (certificate, _) = self.key_pairs(read)?;
        Ok(ServerConfig {
            certificate: Some(certificate),
            client_roots: self.roots(read)?.or_else(|| self.client_cert_auth.then(Vec::new)),
            allowed: self.allowed_names(),
            accepts_plaintext: false,
        })
    }

    /// Loads the configuration of outgoing connections (`TLSInfo.ClientConfig`).
    ///
    /// # Errors
    /// The flags are inconsistent, or a file is missing or invalid.
    pub fn client_config(&self, read: &ReadFile) -> Result<ClientConfig, LoadError> {
        let identity = if self.is_empty() {
            ClientIdentity::None
        } else {
            ClientIdentity::Files(self.key_pairs(read)?.1)
        };
        let trust = match self.roots(read)? {
            _ if self.insecure_skip_verify => Trust::Any,
            Some(roots) => Trust::Roots(roots.into()),
            None => Trust::System,
        };
        Ok(ClientConfig { trust, identity, allowed: self.allowed_names() })
    }

    fn allowed_names(&self) -> AllowedNames {
        AllowedNames { common_names: self.allowed_cns.clone(), hostnames: self.allowed_hostnames.clone() }
    }

    /// Returns the key pairs for incoming and for outgoing connections.
    fn key_pairs(&self, read: &ReadFile) -> Result<(KeyPairFiles, KeyPairFiles), LoadError> {
        if self.cert_file.is_empty() || self.key_file.is_empty() {
            return Err(LoadError::Incomplete { key: self.key_file.clone(), cert: self.cert_file.clone() });
        }
        let incoming = KeyPairFiles::new(read, &self.cert_file, &self.key_file)?;
        let outgoing = match (self.client_cert_file.as_str(), self.client_key_file.as_str()) {
            ("", "") => incoming.clone(),
            (cert @ "", key) | (cert, key @ "") => {
                return Err(LoadError::IncompleteClientPair { key: key.to_owned(), cert: cert.to_owned() });
            }
            (cert, key) => KeyPairFiles::new(read, cert, key)?,
        };
        if !self.allowed_cns.is_empty() && !self.allowed_hostnames.is_empty() {
            let [cns, hostnames] = [&self.allowed_cns, &self.allowed_hostnames]
                .map(|names| format!("[\"{}\"]", names.join("\" \"")));
            return Err(LoadError::ConflictingNames { cns, hostnames });
        }
        Ok((incoming, outgoing))
    }

    fn roots(&self, read: &ReadFile) -> Result<Option<Vec<Certificate>>, LoadError> {
        if self.trusted_ca_file.is_empty() {
            return Ok(None);
        }
        Certificate::bundle(&open(read, &self.trusted_ca_file)?).map(Some)
    }
}
