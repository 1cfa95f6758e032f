//! Flags as pflag reads them, and etcdctl's environment variables.

use crate::{ExitError, GENERIC};
use sim::Duration;
use std::collections::{BTreeMap, BTreeSet};

/// A flag's name, short form, default and kind.
#[derive(Clone, Copy)]
pub(crate) struct Spec {
    pub(crate) name: &'static str,
    pub(crate) short: char,
    pub(crate) default: &'static str,
    kind: Kind,
    /// What it does, as usage texts have it.
    pub(crate) usage: &'static str,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Bool,
    Int,
    Text,
    Duration,
}

impl Spec {
    pub(crate) const fn flag(name: &'static str, usage: &'static str) -> Spec {
        Spec { name, short: '\0', default: "false", kind: Kind::Bool, usage }
    }
    pub(crate) const fn int(name: &'static str, default: &'static str, usage: &'static str) -> Spec {
        Spec { name, short: '\0', default, kind: Kind::Int, usage }
    }
    pub(crate) const fn text(name: &'static str, default: &'static str, usage: &'static str) -> Spec {
        Spec { name, short: '\0', default, kind: Kind::Text, usage }
    }
    const fn time(name: &'static str, default: &'static str, usage: &'static str) -> Spec {
        Spec { name, short: '\0', default, kind: Kind::Duration, usage }
    }
    pub(crate) const fn short(self, short: char) -> Spec {
        Spec { short, ..self }
    }
    /// A switch that is on unless it is turned off.
    pub(crate) const fn on(self) -> Spec {
        Spec { default: "true", ..self }
    }

    /// Whether it can stand alone: only switches can.
    pub(crate) fn alone(&self) -> bool {
        self.kind == Kind::Bool
    }

    /// The flag with the type of its value, and its default unless that is nothing, as pflag shows them.
    pub(crate) fn plain(&self) -> (String, String) {
        let (kind, nothing) = match self.kind {
            Kind::Bool => ("", "false"),
            Kind::Int => (" int", "0"),
            Kind::Text => (" string", ""),
            Kind::Duration => (" duration", "0s"),
        };
        let quoted =
            if self.kind == Kind::Text { format!("\"{}\"", self.default) } else { self.default.into() };
        let default = if self.default == nothing { String::new() } else { format!(" (default {quoted})") };
        (format!("--{}{kind}", self.name), default)
    }

    /// The default as usage texts show it.
    pub(crate) fn shown_default(&self) -> String {
        match self.kind {
            _ if self.name == "endpoints" => format!("=[{}]", self.default),
            Kind::Bool => format!("[={}]", self.default),
            Kind::Text => format!("={}", crate::printer::quote(self.default.as_bytes())),
            Kind::Int | Kind::Duration => format!("={}", self.default),
        }
    }
}

/// The flag that every command has of its own.
pub(crate) const HELP: Spec = Spec::flag("help", "").short('h');

/// Flags that every command has, by name.
pub(crate) const GLOBAL: &[Spec] = &[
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

/// The flags and operands of one call.
pub(crate) struct Flags {
    values: BTreeMap<&'static str, String>,
    given: BTreeSet<&'static str>,
    /// What is left, without the command's own words.
    pub(crate) operands: Vec<String>,
    /// How many of the operands stood before `--`; `None` without one.
    pub(crate) dash: Option<usize>,
}

fn bad(text: String) -> ExitError {
    ExitError(GENERIC, text)
}

impl Flags {
    /// Reads the arguments that follow the command's own words.
    pub(crate) fn parse(args: &[String], own: &[Spec]) -> Result<Flags, ExitError> {
        let specs: Vec<Spec> = own.iter().chain([&HELP]).chain(GLOBAL).copied().collect();
        let values = specs.iter().map(|s| (s.name, s.default.to_owned())).collect();
        let mut f = Flags { values, given: BTreeSet::new(), operands: Vec::new(), dash: None };
        let mut it = args.iter();
        while let Some(a) = it.next() {
            if a == "--" {
                f.dash = Some(f.operands.len());
                f.operands.extend(it.cloned());
                break;
            }
            if let Some(long) = a.strip_prefix("--") {
                let (name, value) =
                    long.split_once('=').map_or((long, None), |(n, v)| (n, Some(v.to_owned())));
                let Some(s) = specs.iter().find(|s| s.name == name) else {
                    return Err(bad(format!("unknown flag: --{name}")));
                };
                let value = match (value, s.kind) {
                    (Some(v), _) => v,
                    (None, Kind::Bool) => "true".to_owned(),
                    (None, _) => {
                        it.next().cloned().ok_or_else(|| bad(format!("flag needs an argument: --{name}")))?
                    }
                };
                f.set(*s, value, a)?;
                continue;
            }
            if a.len() > 1 && a.starts_with('-') {
                let mut rest = a[1..].chars();
                while let Some(c) = rest.next() {
                    let Some(s) = specs.iter().find(|s| s.short == c) else {
                        return Err(bad(format!("unknown shorthand flag: '{c}' in {a}")));
                    };
                    if s.kind == Kind::Bool {
                        f.set(*s, "true".to_owned(), a)?;
                        continue;
                    }
                    let tail = rest.as_str().strip_prefix('=').unwrap_or(rest.as_str()).to_owned();
                    let value = if tail.is_empty() {
                        it.next()
                            .cloned()
                            .ok_or_else(|| bad(format!("flag needs an argument: '{c}' in {a}")))?
                    } else {
                        tail
                    };
                    f.set(*s, value, a)?;
                    break;
                }
                continue;
            }
            f.operands.push(a.clone());
        }
        Ok(f)
    }

    fn set(&mut self, s: Spec, value: String, _arg: &str) -> Result<(), ExitError> {
        let name =
            if s.short == '\0' { format!("--{}", s.name) } else { format!("-{}, --{}", s.short, s.name) };
        let invalid = |why: String| bad(format!("invalid argument \"{value}\" for \"{name}\" flag: {why}"));
        let syntax = |f: &str| format!("strconv.{f}: parsing \"{value}\": invalid syntax");
        match s.kind {
            Kind::Bool
                if !["true", "false", "1", "0", "t", "f", "T", "F", "TRUE", "FALSE", "True", "False"]
                    .contains(&value.as_str()) =>
            {
                return Err(invalid(syntax("ParseBool")));
            }
            Kind::Int if value.parse::<i64>().is_err() => return Err(invalid(syntax("ParseInt"))),
            Kind::Duration if duration(&value).is_none() => {
                let number = value.parse::<f64>().is_ok();
                let what = if number { "missing unit in" } else { "invalid" };
                return Err(invalid(format!("time: {what} duration \"{value}\"")));
            }
            _ => {}
        }
        self.given.insert(s.name);
        self.values.insert(s.name, value);
        Ok(())
    }

    /// Takes `ETCDCTL_*` variables for flags that were not given: those that nobody knows, and the name of one whose flag was
    /// given too, at which it ends.
    pub(crate) fn environment(&mut self, env: &BTreeMap<String, String>) -> (Vec<String>, Option<String>) {
        let mut unknown = Vec::new();
        let from = "ETCDCTL_".to_owned();
        for (name, value) in env.range(from..).take_while(|(name, _)| name.starts_with("ETCDCTL_")) {
            let flag = name["ETCDCTL_".len()..].to_lowercase().replace('_', "-");
            match GLOBAL.iter().find(|s| s.name == flag) {
                Some(s) if self.given.contains(s.name) => return (unknown, Some(name.clone())),
                Some(s) if !value.is_empty() => {
                    let _ = self.set(*s, value.clone(), ""); // invalid values are ignored
                }
                _ => unknown.push(format!("{name}={value}")),
            }
        }
        (unknown, None)
    }

    /// The global flags as variables would set them, as `--debug` shows them.
    pub(crate) fn as_environment(&self) -> String {
        let mut names: Vec<&str> = GLOBAL.iter().map(|s| s.name).collect();
        names.sort_unstable();
        let line = |n: &&str| format!("ETCDCTL_{}={}\n", n.to_uppercase().replace('-', "_"), self.get(n));
        names.iter().map(line).collect()
    }

    pub(crate) fn get(&self, name: &str) -> &str {
        self.values.get(name).map_or("", String::as_str)
    }

    pub(crate) fn on(&self, name: &str) -> bool {
        matches!(self.get(name), "true" | "1" | "t" | "T" | "TRUE" | "True")
    }

    pub(crate) fn int(&self, name: &str) -> i64 {
        self.get(name).parse().unwrap_or(0)
    }

    /// Takes over the output format of an enclosing command.
    pub(crate) fn inherit(&mut self, outer: &Flags) {
        for name in ["write-out", "hex"] {
            self.values.insert(name, outer.get(name).to_owned());
        }
    }

    pub(crate) fn was_given(&self, name: &str) -> bool {
        self.given.contains(name)
    }
}

/// A Go duration (`1m30s`, `500ms`).
pub(crate) fn duration(s: &str) -> Option<Duration> {
    let mut rest = s;
    let mut total = 0f64;
    if s == "0" {
        return Some(Duration::ZERO);
    }
    while !rest.is_empty() {
        let digits = rest.find(|c: char| !c.is_ascii_digit() && c != '.')?;
        let n: f64 = rest[..digits].parse().ok()?;
        rest = &rest[digits..];
        let (unit, scale) =
            [("ns", 1e-9), ("us", 1e-6), ("µs", 1e-6), ("ms", 1e-3), ("s", 1.0), ("m", 60.0), ("h", 3600.0)]
                .into_iter()
                .find(|(u, _)| rest.starts_with(u))?;
        total += n * scale;
        rest = &rest[unit.len()..];
    }
    (!s.is_empty() && total < 1e12).then(|| Duration::from_nanos((total * 1e9) as u64))
}
