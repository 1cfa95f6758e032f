//! kubectl's global flags.

use gocompat::pflag::{Flag, FlagSet, FlagType};

/// The flags that every command accepts.
pub(crate) const GLOBAL: &[Flag] = &[
    ("as", ' ', FlagType::String),
    ("as-group", ' ', FlagType::String),
    ("as-uid", ' ', FlagType::String),
    ("as-user-extra", ' ', FlagType::NotModelled),
    ("cache-dir", ' ', FlagType::String),
    ("certificate-authority", ' ', FlagType::NotModelled),
    ("client-certificate", ' ', FlagType::NotModelled),
    ("client-key", ' ', FlagType::NotModelled),
    ("cluster", ' ', FlagType::String),
    ("context", ' ', FlagType::String),
    ("disable-compression", ' ', FlagType::Bool),
    ("insecure-skip-tls-verify", ' ', FlagType::Bool),
    ("kubeconfig", ' ', FlagType::String),
    ("kuberc", ' ', FlagType::NotModelled),
    ("log-flush-frequency", ' ', FlagType::Duration),
    ("match-server-version", ' ', FlagType::Bool),
    ("namespace", 'n', FlagType::String),
    ("password", ' ', FlagType::NotModelled),
    ("profile", ' ', FlagType::NotModelled),
    ("profile-output", ' ', FlagType::NotModelled),
    ("proxy-url", ' ', FlagType::NotModelled),
    ("request-timeout", ' ', FlagType::String),
    ("server", 's', FlagType::String),
    ("tls-server-name", ' ', FlagType::String),
    ("token", ' ', FlagType::String),
    ("user", ' ', FlagType::String),
    ("username", ' ', FlagType::NotModelled),
    ("v", 'v', FlagType::Int),
    ("vmodule", ' ', FlagType::NotModelled),
    ("warnings-as-errors", ' ', FlagType::Bool),
    ("help", 'h', FlagType::Bool),
];

/// Returns the flag set of a command with the given local flags.
pub(crate) fn flag_set(local: &[Flag]) -> FlagSet<'_> {
    FlagSet { local, global: GLOBAL, normalize: false }
}
