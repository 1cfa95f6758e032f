//! etcdctl's flag definitions, defaults and `ETCDCTL_*` environment variables.

use crate::{ExitError, GENERIC};
use gocompat::pflag::{self, Flag, FlagSet, FlagType};
use gocompat::strconv::parse_bool;
use gocompat::time::parse_std_duration;
use sim::Duration;
use std::collections::BTreeMap;

/// A flag with its default value and help text.
#[derive(Clone, Copy)]
pub(crate) struct Spec {
    pub(crate) name: &'static str,
    pub(crate) short: char,
    pub(crate) default: &'static str,
    kind: FlagType,
    pub(crate) usage: &'static str,
}

impl Spec {
    pub(crate) const fn flag(name: &'static str, usage: &'static str) -> Spec {
        Spec { name, short: ' ', default: "false", kind: FlagType::Bool, usage }
    }
    pub(crate) const fn int(name: &'static str, default: &'static str, usage: &'static str) -> Spec {
        Spec { name, short: ' ', default, kind: FlagType::Int, usage }
    }
    pub(crate) const fn text(name: &'static str, default: &'static str, usage: &'static str) -> Spec {
        Spec { name, short: ' ', default, kind: FlagType::String, usage }
    }
    const fn time(name: &'static str, default: &'static str, usage: &'static str) -> Spec {
        Spec { name, short: ' ', default, kind: FlagType::Duration, usage }
    }
    pub(crate) const fn short(self, short: char) -> Spec {
        Spec { short, ..self }
    }
    /// Makes a boolean flag default to true.
    pub(crate) const fn on(self) -> Spec {
        Spec { default: "true", ..self }
    }

    pub(crate) fn definition(&self) -> Flag {
        (self.name, self.short, self.kind)
    }

    /// Returns `--name type` and the `(default …)` suffix, for pflag's usage format.
    pub(crate) fn plain(&self) -> (String, String) {
        let (kind, zero) = match self.kind {
            _ if self.name == "endpoints" => {
                return ("--endpoints strings".into(), format!(" (default [{}])", self.default));
            }
            FlagType::Bool => ("", "false"),
            FlagType::Int => (" int", "0"),
            FlagType::Duration => (" duration", "0s"),
            _ => (" string", ""),
        };
        let quoted =
            if self.kind == FlagType::String { format!("\"{}\"", self.default) } else { self.default.into() };
        let default = if self.default == zero { String::new() } else { format!(" (default {quoted})") };
        (format!("--{}{kind}", self.name), default)
    }
}

pub(crate) const HELP: Spec = Spec::flag("help", "").short('h');

/// The flags of all commands, sorted by name.
pub(crate) const GLOBAL: &[Spec] = &[
    Spec::text(
        "auth-jwt-token",
        "",
        "JWT token used for authentication (if this option is used, --user and --password should not be set)",
    ),
    Spec::text("cacert", "", "verify certificates of TLS-enabled secure servers using this CA bundle"),
    Spec::text("cert", "", "identify secure client using this TLS certificate file"),
    Spec::time("command-timeout", "5s", "timeout for short running command (excluding dial timeout)"),
    Spec::flag("debug", "enable client-side debug logging"),
    Spec::time("dial-timeout", "2s", "dial timeout for client connections"),
    Spec::text("discovery-srv", "", "domain name to query for SRV records describing cluster endpoints")
        .short('d'),
    Spec::text("discovery-srv-name", "", "service name to query when using DNS discovery"),
    Spec::text("endpoints", "127.0.0.1:2379", "gRPC endpoints"),
    Spec::flag("hex", "print byte strings as hex encoded strings"),
    Spec::flag("insecure-discovery", "accept insecure SRV records describing cluster endpoints").on(),
    Spec::flag(
        "insecure-skip-tls-verify",
        "skip server certificate verification (CAUTION: this option should be enabled only for testing purposes)",
    ),
    Spec::flag("insecure-transport", "disable transport security for client connections").on(),
    Spec::time("keepalive-time", "2s", "keepalive time for client connections"),
    Spec::time("keepalive-timeout", "6s", "keepalive timeout for client connections"),
    Spec::text("key", "", "identify secure client using this TLS key file"),
    Spec::int(
        "max-recv-bytes",
        "0",
        "client-side response receive limit in bytes (if 0, it defaults to \"math.MaxInt32\")",
    ),
    Spec::int(
        "max-request-bytes",
        "0",
        "client-side request send limit in bytes (if 0, it defaults to 2.0 MiB (2 * 1024 * 1024).)",
    ),
    Spec::text(
        "password",
        "",
        "password for authentication (if this option is used, --user option shouldn't include password)",
    ),
    Spec::text("user", "", "username[:password] for authentication (prompt if password is not supplied)"),
    Spec::text("write-out", "simple", "set the output format (fields, json, protobuf, simple, table)")
        .short('w'),
];

/// A parsed command line, with defaults for the flags that were not given.
pub(crate) struct Flags {
    defaults: Vec<(&'static str, String)>,
    pub(crate) parsed: pflag::Flags,
}

impl Flags {
    /// Parses the arguments that follow the command name.
    pub(crate) fn parse(args: &[String], local: &[Spec]) -> Result<Flags, ExitError> {
        let specs = local.iter().chain([&HELP]).chain(GLOBAL);
        let definitions: Vec<Flag> = specs.clone().map(Spec::definition).collect();
        let set = FlagSet { local: &definitions, ..FlagSet::default() };
        let parsed = set.parse(args).map_err(|e| ExitError(GENERIC, e.into()))?;
        Ok(Flags { defaults: specs.map(|s| (s.name, s.default.to_owned())).collect(), parsed })
    }

    /// Applies `ETCDCTL_*` variables. Returns the unrecognized ones, and the first one that conflicts with a flag.
    pub(crate) fn environment(&mut self, env: &BTreeMap<String, String>) -> (Vec<String>, Option<String>) {
        let mut unknown = Vec::new();
        let from = "ETCDCTL_".to_owned();
        for (name, value) in env.range(from..).take_while(|(name, _)| name.starts_with("ETCDCTL_")) {
            let flag = name["ETCDCTL_".len()..].to_lowercase().replace('_', "-");
            match GLOBAL.iter().find(|s| s.name == flag) {
                Some(s) if self.was_given(s.name) => return (unknown, Some(name.clone())),
                Some(s) if !value.is_empty() => {
                    let _ = self.parsed.set(s.definition(), value); // invalid values are ignored
                }
                _ => unknown.push(format!("{name}={value}")),
            }
        }
        (unknown, None)
    }

    /// Formats the global flags as environment variables, for `--debug`.
    pub(crate) fn as_environment(&self) -> String {
        let mut names: Vec<&str> = GLOBAL.iter().map(|s| s.name).collect();
        names.sort_unstable();
        let line = |n: &&str| format!("ETCDCTL_{}={}\n", n.to_uppercase().replace('-', "_"), self.get(n));
        names.iter().map(line).collect()
    }

    pub(crate) fn get(&self, name: &str) -> &str {
        let default = || self.defaults.iter().rfind(|d| d.0 == name).map_or("", |d| &d.1);
        self.parsed.get(name).unwrap_or_else(default)
    }

    /// Reports whether a flag was omitted or given its default value.
    pub(crate) fn is_default(&self, name: &str) -> bool {
        self.defaults.iter().any(|(flag, default)| *flag == name && default == self.get(name))
    }

    /// Returns the items of every `--endpoints`.
    pub(crate) fn endpoints(&self) -> Vec<String> {
        let lists = if self.was_given("endpoints") {
            self.parsed.all("endpoints")
        } else {
            vec![self.get("endpoints")]
        };
        let items = lists.into_iter().filter(|list| !list.is_empty()).flat_map(|list| list.split(','));
        items.map(|item| item.trim().to_owned()).collect()
    }

    pub(crate) fn on(&self, name: &str) -> bool {
        parse_bool(self.get(name)) == Ok(true)
    }

    pub(crate) fn duration(&self, name: &str) -> Duration {
        parse_std_duration(self.get(name)).unwrap_or_default()
    }

    pub(crate) fn int(&self, name: &str) -> i64 {
        self.get(name).parse().unwrap_or(0)
    }

    /// Inherits the output format of an enclosing command.
    pub(crate) fn inherit(&mut self, outer: &Flags) {
        for name in ["write-out", "hex"] {
            self.defaults.push((name, outer.get(name).to_owned()));
        }
    }

    pub(crate) fn was_given(&self, name: &str) -> bool {
        self.parsed.get(name).is_some()
    }
}
