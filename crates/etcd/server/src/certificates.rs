//! Applies a member's TLS flags to its listeners and outgoing connections (etcd `server/embed/etcd.go`).
//!
//! CA files are read once, when the member starts. Certificates and keys are read again for every handshake.

use crate::api::Port;
use crate::member::Slot;
use crate::{ExitReason, MemberConfig};
use tls::{ClientConfig, LoadError, ServerConfig, TlsInfo};

/// The TLS configuration of a member's outgoing connections.
#[derive(Default)]
pub(crate) struct Outgoing {
    /// For https peer URLs.
    pub peer: ClientConfig,
    /// For the gateway's connection to the first client URL, if that uses https.
    pub gateway: Option<ClientConfig>,
}

impl From<LoadError> for ExitReason {
    fn from(error: LoadError) -> ExitReason {
        ExitReason::Tls(error.to_string())
    }
}

pub(crate) fn is_https(url: &str) -> bool {
    url.starts_with("https://")
}

/// Collects the flags of the peer URLs, or those of the client and metrics URLs.
fn info(config: &MemberConfig, port: Port) -> TlsInfo {
    let (flags, is_peer) = (&config.flags, port == Port::Peer);
    let prefix = if is_peer { "peer-" } else { "" };
    let path = |name: &str| flags.get(&format!("{prefix}{name}")).to_owned();
    TlsInfo {
        cert_file: path("cert-file"),
        key_file: path("key-file"),
        client_cert_file: path("client-cert-file"),
        client_key_file: path("client-key-file"),
        trusted_ca_file: path("trusted-ca-file"),
        client_cert_auth: flags.on(&format!("{prefix}client-cert-auth")),
        insecure_skip_verify: false,
        allowed_cns: if is_peer { flags.list("peer-cert-allowed-cn") } else { Vec::new() },
        allowed_hostnames: flags.list(if is_peer {
            "peer-cert-allowed-hostname"
        } else {
            "client-cert-allowed-hostname"
        }),
    }
}

/// Loads the configuration of the listener for `url`, or returns `None` and logs the ignored flags if it is plaintext.
///
/// # Errors
/// The URL uses https, and the certificate or key is unset, missing or invalid.
pub(crate) fn listener(
    slot: &Slot,
    config: &MemberConfig,
    port: Port,
    url: &str,
) -> Result<Option<ServerConfig>, ExitReason> {
    let info = info(config, port);
    if !is_https(url) {
        let (scheme, field, flag) = match port {
            Port::Peer => ("HTTP", "peer-url", "--peer-client-cert-auth"),
            Port::Client => ("http or unix", "client-url", "--client-cert-auth"),
            Port::Metrics => return Ok(None),
        };
        let warn = |text: &str| {
            slot.log("warn", format!("scheme is {scheme} while {text}"), vec![(field, url.into())])
        };
        if !info.is_empty() {
            warn("key and cert files are present; ignoring key and cert files");
        }
        if info.client_cert_auth {
            warn(&format!("{flag} is enabled; ignoring client cert auth for this URL"));
        }
        let accepts_tls = port == Port::Client && config.accepts_both_schemes;
        return Ok(accepts_tls.then(|| tls::fixtures::server_config().or_plaintext()));
    }
    if info.is_empty() {
        let required = "TLS key/cert (--cert-file, --key-file) must be provided for";
        return Err(ExitReason::Tls(match port {
            Port::Peer => {
                let address = crate::transport::address(&slot.process.sim().net(), url);
                format!("cannot listen on TLS for {address}: KeyFile and CertFile are not presented")
            }
            Port::Client => format!("{required} client url {url} with HTTPS scheme"),
            Port::Metrics => format!("client {required} metrics secure url"),
        }));
    }
    Ok(Some(info.server_config(&config.read_file)?))
}

impl Outgoing {
    /// Reads the files that `config` names.
    ///
    /// # Errors
    /// A file is missing or invalid.
    pub(crate) fn load(config: &MemberConfig) -> Result<Outgoing, ExitReason> {
        // The gateway trusts its own member.
        let gateway = TlsInfo { insecure_skip_verify: true, ..info(config, Port::Client) };
        let uses_tls = config.listen_client_urls.first().is_some_and(|url| is_https(url));
        Ok(Outgoing {
            peer: info(config, Port::Peer).client_config(&config.read_file)?,
            gateway: uses_tls.then(|| gateway.client_config(&config.read_file)).transpose()?,
        })
    }
}
