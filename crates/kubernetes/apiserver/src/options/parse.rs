//! Reads typed values from kube-apiserver's command line.

use super::known_flags;
use gocompat::pflag::{FlagSet, Flags};
use gocompat::strconv::{parse_bool, parse_int};
use gocompat::time::parse_std_duration;
use std::time::Duration;

/// The parsed flags. The typed readers leave their target unchanged if the flag was not given.
pub(super) struct Raw(Flags);

pub(super) fn parse(args: &[String]) -> Result<Raw, String> {
    let flags = FlagSet { local: &known_flags::definitions(), global: &[], normalize: true }.parse(args)?;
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

    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        self.0.given().map(|(name, _)| name)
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
            *into = f(v).map_err(|e| format!("invalid argument {v:?} for \"--{name}\" flag: {e}"))?;
        }
        Ok(())
    }
}
