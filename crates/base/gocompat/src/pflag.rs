//! Command-line parsing with the grammar and error messages of `spf13/pflag`.
//!
//! Accepts `--name value`, `--name=value`, `-n value`, `-nvalue` and grouped shorthands (`-wo yaml`). Flags and
//! positional arguments may be interleaved; everything after `--` is positional.

use crate::strconv::{parse_bool, parse_int, quote};
use crate::time::parse_duration;
use core::slice::Iter;

/// The type of a flag's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FlagType {
    /// A boolean. The bare flag means `true`; an explicit value needs `=`.
    Bool,
    /// Any string.
    String,
    /// A string that needs `=`. The bare flag means the given value (pflag's `NoOptDefVal`).
    Optional(&'static str),
    /// A decimal integer.
    Int,
    /// A duration such as `1m30s`.
    Duration,
    /// An upstream flag with a value. Setting it fails with "not modelled here".
    NotModelled,
    /// An upstream boolean flag. Enabling it fails with "not modelled here".
    NotModelledBool,
}

impl FlagType {
    /// Returns the value of the bare flag, or `None` if the flag requires an argument.
    fn implicit_value(self) -> Option<&'static str> {
        match self {
            FlagType::Bool | FlagType::NotModelledBool => Some("true"),
            FlagType::Optional(value) => Some(value),
            _ => None,
        }
    }
}

/// A flag definition: name, shorthand (a space for none) and type.
pub type Flag = (&'static str, char, FlagType);

/// The flags that one command accepts.
#[derive(Default)]
pub struct FlagSet<'a> {
    /// The command's own flags, which shadow global flags.
    pub local: &'a [Flag],
    /// Flags inherited from parent commands.
    pub global: &'a [Flag],
    /// Whether `--a_b` is read as `--a-b` (Kubernetes' `WordSepNormalizeFunc`).
    pub normalize: bool,
}

impl FlagSet<'_> {
    fn by_name(&self, name: &str) -> Option<Flag> {
        self.local.iter().chain(self.global).find(|flag| flag.0 == name).copied()
    }

    fn by_shorthand(&self, c: char) -> Option<Flag> {
        self.local.iter().chain(self.global).find(|flag| flag.1 == c && c != ' ').copied()
    }

    /// Parses `args`, which exclude the command name. Fails at the first unknown flag or bad value.
    pub fn parse(&self, args: &[String]) -> Result<Flags, FlagError> {
        let mut flags = Flags { local: self.local.iter().map(|flag| flag.0).collect(), ..Flags::default() };
        let mut rest = args.iter();
        while let Some(arg) = rest.next() {
            if arg == "--" {
                flags.dash = Some(flags.args.len());
                flags.args.extend(rest.by_ref().cloned());
            } else if let Some(long) = arg.strip_prefix("--") {
                self.parse_long(long, &mut rest, &mut flags)?;
            } else if arg.len() > 1 && arg.starts_with('-') {
                self.parse_shorthands(&arg[1..], &mut rest, &mut flags)?;
            } else {
                flags.args.push(arg.clone());
            }
        }
        Ok(flags)
    }

    fn parse_long(&self, long: &str, rest: &mut Iter<String>, flags: &mut Flags) -> Result<(), FlagError> {
        if long.starts_with(['-', '=']) {
            return Err(format!("bad flag syntax: --{long}").into());
        }
        let (name, value) = long.split_once('=').map_or((long, None), |(name, value)| (name, Some(value)));
        let name = if self.normalize { &name.replace('_', "-") } else { name };
        let flag = self.by_name(name).ok_or_else(|| format!("unknown flag: --{name}"))?;
        let value = value.or(flag.2.implicit_value()).or_else(|| rest.next().map(String::as_str));
        flags.set(flag, value.ok_or_else(|| format!("flag needs an argument: --{name}"))?)
    }

    fn parse_shorthands(
        &self,
        group: &str,
        rest: &mut Iter<String>,
        flags: &mut Flags,
    ) -> Result<(), FlagError> {
        for (at, c) in group.char_indices() {
            let error = |message: &str| format!("{message}: '{c}' in -{}", &group[at..]);
            let flag = self.by_shorthand(c).ok_or_else(|| error("unknown shorthand flag"))?;
            let tail = &group[at + c.len_utf8()..];
            if let Some(value) = tail.strip_prefix('=').filter(|value| !value.is_empty()) {
                return flags.set(flag, value);
            }
            match flag.2.implicit_value() {
                Some(value) => flags.set(flag, value)?,
                None if !tail.is_empty() => return flags.set(flag, tail),
                None => return flags.set(flag, rest.next().ok_or_else(|| error("flag needs an argument"))?),
            }
        }
        Ok(())
    }

    /// Returns the index of the first positional argument, where cobra looks for a subcommand. Like cobra's
    /// `stripFlags`, it assumes that an unknown flag takes a value.
    pub fn first_positional(&self, args: &[String]) -> Option<usize> {
        let mut rest = args.iter().enumerate();
        while let Some((index, arg)) = rest.next() {
            let flag = match arg.as_str() {
                "--" => break,
                "" => continue,
                _ if !arg.starts_with('-') => return Some(index),
                _ if arg.contains('=') => continue,
                _ if arg.starts_with("--") => self.by_name(&arg[2..]),
                _ if arg.chars().count() == 2 => self.by_shorthand(arg.chars().nth(1)?),
                _ => continue,
            };
            if flag.is_none_or(|flag| flag.2.implicit_value().is_none()) {
                rest.next();
            }
        }
        None
    }
}

/// Why a command line cannot be used. It converts into its message.
#[derive(Debug, PartialEq, Eq)]
pub enum FlagError {
    /// pflag rejects it, with this message.
    Invalid(String),
    /// The flag with this name is not modelled.
    NotModelled(&'static str),
}

impl From<String> for FlagError {
    fn from(message: String) -> FlagError {
        FlagError::Invalid(message)
    }
}

impl From<FlagError> for String {
    fn from(error: FlagError) -> String {
        match error {
            FlagError::Invalid(message) => message,
            FlagError::NotModelled(name) => format!("not modelled here: --{name}"),
        }
    }
}

/// A parsed command line.
#[derive(Debug, Default)]
pub struct Flags {
    values: Vec<(&'static str, String)>,
    local: Vec<&'static str>,
    /// Positional arguments.
    pub args: Vec<String>,
    /// The number of positional arguments before `--`, if it was present.
    pub dash: Option<usize>,
}

impl Flags {
    /// Checks `value` against the flag's type and records it.
    pub fn set(&mut self, (name, shorthand, flag_type): Flag, value: &str) -> Result<(), FlagError> {
        let error = match flag_type {
            FlagType::Bool => parse_bool(value).err(),
            FlagType::Int => parse_int(value, 10).err(),
            FlagType::Duration => parse_duration(value).err(),
            FlagType::String | FlagType::Optional(_) => None,
            FlagType::NotModelledBool if parse_bool(value) == Ok(false) => None,
            FlagType::NotModelled | FlagType::NotModelledBool => {
                return Err(FlagError::NotModelled(name));
            }
        };
        if let Some(error) = error {
            let short = if shorthand == ' ' { String::new() } else { format!("-{shorthand}, ") };
            let value = quote(value);
            return Err(format!("invalid argument {value} for \"{short}--{name}\" flag: {error}").into());
        }
        self.values.push((name, value.to_owned()));
        Ok(())
    }

    /// Returns the last value given for a flag.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.values.iter().rev().find(|v| v.0 == name).map(|v| v.1.as_str())
    }

    /// Returns the value of a global flag, or `None` if a local flag shadows it.
    pub fn global(&self, name: &str) -> Option<&str> {
        if self.local.contains(&name) { None } else { self.get(name) }
    }

    /// Iterates over names and values in command-line order.
    pub fn given(&self) -> impl Iterator<Item = (&str, &str)> {
        self.values.iter().map(|(name, value)| (*name, value.as_str()))
    }

    /// Returns every value of a repeatable flag.
    pub fn all(&self, name: &str) -> Vec<&str> {
        self.given().filter(|v| v.0 == name).map(|v| v.1).collect()
    }

    /// Returns a boolean flag that defaults to false.
    pub fn on(&self, name: &str) -> bool {
        self.bool_or(name, false)
    }

    /// Returns a boolean flag, or `default` if it was not given.
    pub fn bool_or(&self, name: &str, default: bool) -> bool {
        self.get(name).and_then(|value| parse_bool(value).ok()).unwrap_or(default)
    }

    /// Returns an integer flag.
    pub fn int(&self, name: &str) -> Option<i64> {
        self.get(name)?.parse().ok()
    }

    /// Returns a duration flag in nanoseconds.
    pub fn duration(&self, name: &str) -> Option<i64> {
        parse_duration(self.get(name)?).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SET: FlagSet = FlagSet {
        local: &[
            ("output", 'o', FlagType::String),
            ("watch", 'w', FlagType::Bool),
            ("dry-run", ' ', FlagType::Optional("client")),
        ],
        global: &[("v", 'v', FlagType::Int), ("tty", ' ', FlagType::NotModelledBool)],
        normalize: true,
    };

    fn split(line: &str) -> Vec<String> {
        line.split(' ').map(str::to_owned).collect()
    }

    #[test]
    fn parses_interleaved_flags_and_arguments() {
        let flags = SET.parse(&split("pods -woyaml -v 6 --dry_run x -o=json --tty=0 -- -w")).unwrap();
        assert_eq!(
            (flags.on("watch"), flags.int("v"), flags.get("dry-run")),
            (true, Some(6), Some("client"))
        );
        assert_eq!(flags.all("output"), ["yaml", "json"]);
        assert_eq!((flags.global("output"), flags.global("v")), (None, Some("6")));
        assert_eq!((flags.args, flags.dash), (split("pods x -w"), Some(2)));
    }

    #[test]
    fn errors_match_pflag() {
        for (line, error) in [
            ("--foo", "unknown flag: --foo"),
            ("---foo", "bad flag syntax: ---foo"),
            ("-wzo", "unknown shorthand flag: 'z' in -zo"),
            ("-o", "flag needs an argument: 'o' in -o"),
            ("--output", "flag needs an argument: --output"),
            (
                "-vx",
                r#"invalid argument "x" for "-v, --v" flag: strconv.ParseInt: parsing "x": invalid syntax"#,
            ),
            ("--tty", "not modelled here: --tty"),
        ] {
            assert_eq!(String::from(SET.parse(&split(line)).unwrap_err()), error);
        }
    }

    #[test]
    fn finds_the_subcommand() {
        assert_eq!(SET.first_positional(&split("-o yaml --unknown x --v=1 -w get")), Some(6));
        assert_eq!(SET.first_positional(&split("-- get")), None);
    }
}
