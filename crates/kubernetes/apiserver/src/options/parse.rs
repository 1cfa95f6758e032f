//! Reads typed values from kube-apiserver's command line.

use super::table::rows;
use gocompat::pflag::{Flag, FlagSet, FlagType, Flags};
use gocompat::strconv::{parse_bool, parse_int};
use gocompat::time::{parse_duration, parse_std_duration};
use std::time::Duration;

/// Upstream's flags: name, pflag type and default.
pub(super) const FLAGS: &str = include_str!("../../data/flags.tsv");

fn definition([name, kind]: [&'static str; 2]) -> Flag {
    let shorthand = match name {
        "help" => 'h',
        "v" => 'v',
        _ => ' ',
    };
    (
        name,
        shorthand,
        if matches!(kind, "bool" | "version") { FlagType::Optional("true") } else { FlagType::String },
    )
}

/// Returns one spelling for all equal values of a type, such as `120s` and `2m`.
fn normalize(kind: &str, value: &str) -> Result<String, String> {
    Ok(match kind {
        "bool" => parse_bool(value)?.to_string(),
        "int" | "int64" => parse_int(value, 10)?.to_string(),
        "duration" => parse_duration(value)?.to_string(),
        _ => value.to_owned(),
    })
}

fn invalid_argument(name: &str, value: &str, error: &str) -> String {
    format!("invalid argument {value:?} for \"--{name}\" flag: {error}")
}

/// The parsed flags. The typed readers leave their target unchanged if the flag was not given.
pub(super) struct Raw(Flags);

pub(super) fn parse(args: &[String]) -> Result<Raw, String> {
    let definitions: Vec<Flag> = rows(FLAGS).map(definition).collect();
    let flags = FlagSet { local: &definitions, global: &[], normalize: true }.parse(args)?;
    match flags.args.first().filter(|_| flags.dash != Some(0)) {
        Some(arg) => Err(format!("unknown command {arg:?} for \"kube-apiserver\"")),
        None => Ok(Raw(flags)),
    }
}

impl Raw {
    pub(super) fn given(&self, name: &str) -> bool {
        self.0.get(name).is_some()
    }

    pub(super) fn last(&self, name: &str) -> Option<&str> {
        self.0.get(name)
    }

    /// Returns the flags whose value is not the default, sorted by name.
    ///
    /// # Errors
    /// Fails if a boolean, integer or duration is malformed.
    pub(super) fn non_default(&self) -> Result<Vec<(&'static str, String)>, String> {
        let mut found = Vec::new();
        for [name, kind, default] in rows(FLAGS) {
            let Some(last) = self.last(name) else { continue };
            let accumulates = ["Slice", "Array", "String"].iter().any(|suffix| kind.ends_with(suffix));
            let value = if accumulates { self.0.all(name).join(",") } else { last.to_owned() };
            let normalized = normalize(kind, &value).map_err(|e| invalid_argument(name, &value, &e))?;
            if Ok(normalized) != normalize(kind, default) {
                found.push((name, value));
            }
        }
        Ok(found)
    }

    /// Returns the items of a repeatable, comma-separated flag.
    pub(super) fn list(&self, name: &str) -> Vec<String> {
        let items = self.0.all(name).into_iter().flat_map(|value| value.split(','));
        items.map(str::trim).filter(|item| !item.is_empty()).map(str::to_owned).collect()
    }

    pub(super) fn text(&self, name: &str, into: &mut String) {
        if let Some(v) = self.last(name) {
            v.clone_into(into);
        }
    }

    /// Reads a repeatable flag whose values may contain commas.
    pub(super) fn array(&self, name: &str, into: &mut Vec<String>) {
        if self.given(name) {
            *into = self.0.all(name).into_iter().map(str::to_owned).collect();
        }
    }

    pub(super) fn bool(&self, name: &str, into: &mut bool) -> Result<(), String> {
        self.read(name, into, parse_bool)
    }

    pub(super) fn int(&self, name: &str, into: &mut i64) -> Result<(), String> {
        self.read(name, into, |value| parse_int(value, 10))
    }

    pub(super) fn duration(&self, name: &str, into: &mut Duration) -> Result<(), String> {
        self.read(name, into, parse_std_duration)
    }

    fn read<T>(&self, name: &str, into: &mut T, f: impl Fn(&str) -> Result<T, String>) -> Result<(), String> {
        for v in self.0.all(name) {
            *into = f(v).map_err(|e| invalid_argument(name, v, &e))?;
        }
        Ok(())
    }
}
