//! Parses etcd's command line and `ETCD_*` variables (etcd `server/etcdmain/config.go`, `pkg/flags`).
//!
//! `data/flags.tsv` lists every flag of etcd with its type, its default and one of these kinds of support:
//!
//! | Support | Meaning |
//! |---|---|
//! | implemented | [`MemberConfig`](crate::MemberConfig) reads it |
//! | irrelevant | It has no observable effect in the simulation |
//! | not modelled | The member starts, and reports a value other than the default |
//! | rejected | Not modelled, and the member would join the wrong cluster without it |
//!
//! The syntax is that of Go's `flag` package: one dash is the same as two, and a boolean value needs `=`.

use crate::ConfigError;
use core::time::Duration;
use gocompat::strconv::{parse_bool, parse_int, parse_uint};
use gocompat::time::parse_duration;
use std::collections::BTreeMap;

const TABLE: &str = include_str!("../data/flags.tsv");
/// The flags of earlier releases, each with its replacement, if that has an effect here.
const REMOVED: &str = include_str!("../data/removed-flags.tsv");

/// A row of the flag table.
#[derive(Clone, Copy)]
struct Definition {
    name: &'static str,
    value_type: &'static str,
    default: &'static str,
    support: &'static str,
    effect: &'static str,
}

fn definitions() -> impl Iterator<Item = Definition> {
    TABLE.lines().filter_map(Definition::parse)
}

fn definition(name: &str) -> Option<Definition> {
    let is_named = |row: &&str| row[2..].strip_prefix(name).is_some_and(|rest| rest.starts_with('\t'));
    TABLE.lines().find(is_named).and_then(Definition::parse)
}

impl Definition {
    fn parse(row: &'static str) -> Option<Definition> {
        let mut columns = row.strip_prefix("--")?.split('\t');
        let [name, value_type, default, support, effect] =
            [(); 5].map(|()| columns.next().unwrap_or_default());
        Some(Definition { name, value_type, default, support, effect })
    }

    /// Checks a value and returns its canonical form, or Go's description of the problem.
    fn canonical(self, value: &str) -> Result<String, String> {
        let number_error = |e: String| {
            if e.ends_with("out of range") { "value out of range" } else { "parse error" }.to_owned()
        };
        match self.value_type {
            "bool" => parse_bool(value).map(|b| b.to_string()).map_err(number_error),
            "int" => parse_int(value, 10).map(|n| n.to_string()).map_err(number_error),
            "uint" => parse_uint(value, 10).map(|n| n.to_string()).map_err(number_error),
            "duration" => parse_duration(value).map(gocompat::time::format_duration).map_err(number_error),
            "state" if !matches!(value, "new" | "existing") => Err("invalid value".to_owned()),
            "urls" if !value.is_empty() => {
                let urls: Vec<String> = value.split(',').map(str::to_owned).collect();
                let mut urls = etcd_client::parse_urls(&urls).map_err(|e| e.to_string())?;
                urls.dedup();
                Ok(urls.join(","))
            }
            _ => Ok(value.to_owned()),
        }
    }

    fn variable(self) -> String {
        format!("ETCD_{}", self.name.to_uppercase().replace('-', "_"))
    }
}

/// Returns the text of `etcd --help`: each flag that has an effect here, with its default.
pub fn usage() -> String {
    let describe = |d: Definition| format!("  --{} '{}'\n    {}.\n", d.name, d.default, d.effect);
    let flags: String = definitions().filter(|d| d.support == "implemented").map(describe).collect();
    format!(
        "Usage:\n\n  etcd [flags]\n    Start an etcd server.\n\nFlags that are implemented here:\n{flags}"
    )
}

/// Translates an argument of an earlier release's command line, such as `--experimental-corrupt-check-time=1m`. The
/// result is empty if the flag has no successor that has an effect here, and `None` if the argument needs no change.
pub fn successor(argument: &str) -> Option<String> {
    let (name, value) = argument.split_at(argument.find('=').unwrap_or(argument.len()));
    let name = name.strip_prefix('-')?.trim_start_matches('-');
    let mut rows = REMOVED.lines().filter_map(|row| row.strip_prefix("--"));
    let rest =
        rows.find_map(|row| row.strip_prefix(name).filter(|rest| rest.is_empty() || rest.starts_with('\t')))?;
    Some(match rest.trim_start() {
        "" => String::new(),
        gate if gate.contains('=') && value.is_empty() => format!("{gate}=true"),
        flag => format!("{flag}{value}"),
    })
}

/// The flags that were set, by name without dashes. Their values are valid for their types.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Flags(BTreeMap<&'static str, String>);

impl Flags {
    /// Parses the arguments after the program name, then the variables in `env`.
    pub(crate) fn parse(args: &[String], env: &BTreeMap<String, String>) -> Result<Flags, ConfigError> {
        let mut flags = Flags::from_args(args)?;
        if flags.on("version") {
            return Err(ConfigError::VersionRequested);
        }
        for (variable, value) in env.iter().filter(|(variable, _)| variable.starts_with("ETCD_")) {
            let Some(d) = definitions().find(|d| d.variable() == *variable && d.name != "version") else {
                continue;
            };
            if flags.is_set(d.name) {
                return Err(ConfigError::ShadowedVariable(variable.clone()));
            }
            if !value.is_empty() {
                let invalid = |problem| ConfigError::InvalidVariable {
                    variable: variable.clone(),
                    value: value.clone(),
                    problem,
                };
                flags.0.insert(d.name, d.canonical(value).map_err(invalid)?);
            }
        }
        match flags.changed("rejected").first() {
            Some((name, _)) => Err(ConfigError::NotModelled(name.clone())),
            None => Ok(flags),
        }
    }

    fn from_args(args: &[String]) -> Result<Flags, ConfigError> {
        let mut flags = Flags::default();
        let mut args = args.iter().map(String::as_str).peekable();
        while let Some(arg) = args.next_if(|arg| arg.len() > 1 && arg.starts_with('-')) {
            if arg == "--" {
                break;
            }
            let word = arg.strip_prefix("--").unwrap_or(&arg[1..]);
            if word.starts_with(['-', '=']) {
                return Err(ConfigError::Syntax(arg.to_owned()));
            }
            let (name, value) =
                word.split_once('=').map_or((word, None), |(name, value)| (name, Some(value)));
            let d = definition(name).ok_or_else(|| match name {
                "h" | "help" => ConfigError::HelpRequested,
                _ => ConfigError::UnknownFlag(name.to_owned()),
            })?;
            let implied = matches!(d.value_type, "bool" | "ignored").then_some("true");
            let value = value.or(implied).or_else(|| args.next()).ok_or(ConfigError::MissingValue(d.name))?;
            let invalid = |problem| match d.value_type {
                "bool" => ConfigError::InvalidBoolean { flag: d.name, value: value.to_owned() },
                _ => ConfigError::InvalidValue { flag: d.name, value: value.to_owned(), problem },
            };
            let value = d.canonical(value).map_err(invalid)?;
            let earlier = flags.0.get(d.name).filter(|_| d.name == "feature-gates");
            flags.0.insert(
                d.name,
                earlier.map_or_else(|| value.clone(), |earlier| format!("{earlier},{value}")),
            );
        }
        args.next().map_or(Ok(flags), |arg| Err(ConfigError::Positional(arg.to_owned())))
    }

    /// Returns the flags of one kind of support that differ from their defaults, with their values.
    pub(crate) fn changed(&self, support: &str) -> Vec<(String, String)> {
        let differs =
            |name, value| definition(name).is_some_and(|d| d.support == support && d.default != value);
        let changed = self.0.iter().filter(|(name, value)| differs(name, value.as_str()));
        changed.map(|(name, value)| ((*name).to_owned(), value.clone())).collect()
    }

    /// Returns the names of the flags that were set.
    pub fn names(&self) -> impl Iterator<Item = &'static str> {
        self.0.keys().copied()
    }

    /// Returns whether an argument or a variable set the flag.
    pub fn is_set(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    /// Returns the value of a flag, or its default.
    ///
    /// # Panics
    /// If etcd has no such flag.
    pub fn get(&self, name: &str) -> &str {
        self.0
            .get(name)
            .map_or_else(|| definition(name).expect("a flag of the table").default, String::as_str)
    }

    /// Returns the value of a boolean flag.
    pub fn on(&self, name: &str) -> bool {
        self.get(name) == "true"
    }

    /// Splits the value of a flag at commas.
    pub fn list(&self, name: &str) -> Vec<String> {
        self.get(name).split(',').filter(|item| !item.is_empty()).map(str::to_owned).collect()
    }

    /// Returns the value of an integer flag. A negative number counts as 0.
    pub(crate) fn number(&self, name: &str) -> u64 {
        self.get(name).parse().unwrap_or(0)
    }

    /// Returns the value of a duration flag, or `None` if it is not positive, which selects etcd's default.
    pub(crate) fn duration(&self, name: &str) -> Option<Duration> {
        let nanos = u64::try_from(parse_duration(self.get(name)).ok()?).ok()?;
        (nanos > 0).then(|| Duration::from_nanos(nanos))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str, env: &[(&str, &str)]) -> Result<Flags, String> {
        let args: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
        let env = env.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect();
        Flags::parse(&args, &env).map_err(|e| e.to_string())
    }

    #[test]
    fn table_is_sorted_and_consistent() {
        assert!(definitions().map(|d| d.name).is_sorted());
        for d in definitions() {
            assert!(["implemented", "irrelevant", "not modelled", "rejected"].contains(&d.support));
            let types = ["bool", "duration", "ignored", "int", "state", "string", "uint", "urls"];
            assert!(types.contains(&d.value_type), "{}", d.name);
            assert!(d.default.is_empty() || d.canonical(d.default).as_deref() == Ok(d.default), "{}", d.name);
            assert!(!d.effect.is_empty(), "{}", d.name);
        }
    }

    #[test]
    fn syntax_of_go() {
        let flags = parse("-name a --pre-vote=0 --force-new-cluster --data-dir=--x", &[]).unwrap();
        assert_eq!((flags.get("name"), flags.get("data-dir")), ("a", "--x"));
        assert_eq!((flags.on("pre-vote"), flags.on("force-new-cluster")), (false, true));
        for (line, error) in [
            ("--pre-vote false", "\"false\" is not a valid flag"),
            ("--pre-vote=no", "invalid boolean value \"no\" for -pre-vote: parse error"),
            ("--name", "flag needs an argument: -name"),
            ("---name", "bad flag syntax: ---name"),
            ("--nope=1", "flag provided but not defined: -nope"),
            ("--snapshot-count=-1", "invalid value \"-1\" for flag -snapshot-count: parse error"),
            ("--discovery-srv=example.com", "not modelled here: the flag --discovery-srv of etcd"),
        ] {
            assert_eq!(parse(line, &[]), Err(error.into()));
        }
    }

    #[test]
    fn variables() {
        assert_eq!(parse("", &[("ETCD_DATA_DIR", "d"), ("ETCD_VERSION", "3")]).unwrap().get("data-dir"), "d");
        assert!(parse("--name a", &[("ETCD_NAME", "a")]).unwrap_err().starts_with("conflicting environment"));
    }

    #[test]
    fn removed_flags_are_unknown_and_have_successors() {
        for flag in REMOVED.lines().skip(1).filter_map(|row| row.split('\t').next()) {
            assert_eq!(parse(flag, &[]), Err(format!("flag provided but not defined: {}", &flag[1..])));
        }
        for (old, new) in [
            ("--experimental-compaction-batch-limit=7", Some("--compaction-batch-limit=7")),
            ("-experimental-initial-corrupt-check", Some("--feature-gates=InitialCorruptCheck=true")),
            ("--experimental-enable-lease-checkpoint=false", Some("")),
            ("--discovery-srv=example.com", None),
        ] {
            assert_eq!(successor(old).as_deref(), new);
        }
        let gates = parse("--feature-gates=A=true --feature-gates=B=false", &[]).unwrap();
        assert_eq!(gates.get("feature-gates"), "A=true,B=false");
    }

    #[test]
    fn a_default_value_is_not_reported() {
        let flags = parse("--auto-tls=false --raft-read-timeout=5000ms --bcrypt-cost=4", &[]).unwrap();
        assert_eq!(flags.changed("not modelled"), [("bcrypt-cost".to_owned(), "4".to_owned())]);
    }
}
