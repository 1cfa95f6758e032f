//! `--cacert`, `--cert` and `--key` (client/v3 `config.go`, client/pkg `transport`).
//!
//! Members accept plaintext connections and clients with the cluster's certificates. TLS is not modelled;
//! only the conditions that decide a handshake are checked.

use crate::flags::Flags;
use crate::{BAD_ARGS, ExitError};
use shell::Cmd;

/// Paths of the cluster's certificates, starting with the CA.
const AUTHORITY: &str = "/etc/kubernetes/pki/etcd/ca.crt";
const CERTIFICATES: [&str; 4] = [
    "/etc/kubernetes/pki/etcd/server",
    "/etc/kubernetes/pki/etcd/peer",
    "/etc/kubernetes/pki/etcd/healthcheck-client",
    "/etc/kubernetes/pki/apiserver-etcd-client",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Transport {
    Plain,
    Secure,
    /// Every handshake fails.
    Refused,
}

impl Transport {
    /// Selects the transport from the flags. Fails if a file is missing or invalid.
    pub(crate) fn of(cmd: &Cmd, flags: &Flags) -> Result<Transport, ExitError> {
        let bad = |text: String| ExitError(BAD_ARGS, text);
        for name in ["cert", "key", "cacert"] {
            if flags.was_given(name) && flags.get(name).is_empty() {
                return Err(bad(format!("empty string is passed to --{name} option")));
            }
        }
        let (cert, key, authority) = (flags.get("cert"), flags.get("key"), flags.get("cacert"));
        if cert.is_empty() != key.is_empty() {
            return Err(bad(format!("KeyFile and CertFile must both be present[key: {key}, cert: {cert}]")));
        }
        let read = |path: &str| match path {
            "" => Ok(None),
            p => match cmd.fs().read(&cmd.path(p)) {
                Ok(text) => Ok(Some(text)),
                Err(_) => Err(bad(format!("open {path}: no such file or directory"))),
            },
        };
        let (cert, key) = (read(cert)?, read(key)?);
        for (text, what) in [(&cert, "certificate"), (&key, "key")] {
            let pem = |t: &bytes::Bytes| t.windows(10).any(|w| w == b"-----BEGIN");
            if text.as_ref().is_some_and(|t| !pem(t)) {
                return Err(bad(format!("tls: failed to find any PEM data in {what} input")));
            }
        }
        let authority = read(authority)?;
        let secure = flags.get("endpoints").contains("https://");
        if !secure && cert.is_none() && authority.is_none() {
            return Ok(Transport::Plain);
        }
        let Ok(ours) = cmd.fs().read(AUTHORITY) else { return Ok(Transport::Refused) };
        let known = |path: &&str| {
            let file = |end: &str| cmd.fs().read(&format!("{path}.{end}")).ok();
            file("crt") == cert && file("key") == key
        };
        let trusted = flags.on("insecure-skip-tls-verify") || authority.is_some_and(|a| a == ours);
        let shown = cert.is_some() && CERTIFICATES.iter().any(known);
        Ok(if trusted && shown { Transport::Secure } else { Transport::Refused })
    }

    /// Returns the address to dial, which is unreachable if the handshake would fail.
    pub(crate) fn address(self, endpoint: String) -> String {
        let (scheme, host) = endpoint.split_once("://").map_or(("", endpoint.as_str()), |(s, h)| (s, h));
        // `localhost` or a bare port means the local host.
        let local = host.strip_prefix("localhost").unwrap_or(host);
        let endpoint = match (local.starts_with(':'), scheme) {
            (false, _) => endpoint,
            (true, "") => format!("127.0.0.1{local}"),
            (true, scheme) => format!("{scheme}://127.0.0.1{local}"),
        };
        if self == Transport::Refused { format!("{endpoint}0") } else { endpoint }
    }
}
