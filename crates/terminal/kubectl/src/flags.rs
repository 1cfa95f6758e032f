//! Flags as pflag reads them: `--name value`, `--name=value`, `-nvalue`, `-n value`, grouped letters, `--`.

/// What a flag takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Takes {
    /// Nothing, or `=true` / `=false`.
    Switch,
    /// A value.
    Value,
    /// A value only after `=`; alone it means this.
    Default(&'static str),
    /// A whole number.
    Int,
    /// A duration such as `1m30s`.
    Duration,
    /// What the original takes and is not modelled here: setting it says so by name.
    Missing,
    /// The same, as a switch.
    MissingSwitch,
}

/// One flag: long name, letter (or a blank), what it takes.
pub(crate) type Spec = (&'static str, char, Takes);

/// Flags of every command.
pub(crate) const GLOBAL: &[Spec] = &[
    ("as", ' ', Takes::Value),
    ("as-group", ' ', Takes::Value),
    ("as-uid", ' ', Takes::Value),
    ("as-user-extra", ' ', Takes::Missing),
    ("cache-dir", ' ', Takes::Value),
    ("certificate-authority", ' ', Takes::Missing),
    ("client-certificate", ' ', Takes::Missing),
    ("client-key", ' ', Takes::Missing),
    ("cluster", ' ', Takes::Value),
    ("context", ' ', Takes::Value),
    ("disable-compression", ' ', Takes::Switch),
    ("insecure-skip-tls-verify", ' ', Takes::Switch),
    ("kubeconfig", ' ', Takes::Value),
    ("kuberc", ' ', Takes::Missing),
    ("log-flush-frequency", ' ', Takes::Duration),
    ("match-server-version", ' ', Takes::Switch),
    ("namespace", 'n', Takes::Value),
    ("password", ' ', Takes::Missing),
    ("profile", ' ', Takes::Missing),
    ("profile-output", ' ', Takes::Missing),
    ("request-timeout", ' ', Takes::Value),
    ("server", 's', Takes::Value),
    ("tls-server-name", ' ', Takes::Value),
    ("token", ' ', Takes::Value),
    ("user", ' ', Takes::Value),
    ("username", ' ', Takes::Missing),
    ("v", 'v', Takes::Int),
    ("vmodule", ' ', Takes::Missing),
    ("warnings-as-errors", ' ', Takes::Switch),
];

/// `-h`
const HELP: Spec = ("help", 'h', Takes::Switch);

/// The flags and operands of one call.
#[derive(Debug, Default)]
pub(crate) struct Flags {
    set: Vec<(&'static str, String)>,
    /// What the command takes itself.
    own: &'static [Spec],
    /// What is no flag.
    pub(crate) args: Vec<String>,
    /// How many of `args` stood before `--`, if it stood there.
    pub(crate) dash: Option<usize>,
}

/// Go's `strconv.ParseBool`
fn boolean(v: &str) -> Option<bool> {
    match v {
        "1" | "t" | "T" | "true" | "TRUE" | "True" => Some(true),
        "0" | "f" | "F" | "false" | "FALSE" | "False" => Some(false),
        _ => None,
    }
}

impl Flags {
    /// Reads `args`; the error is pflag's text.
    pub(crate) fn parse(args: &[String], specs: &'static [Spec]) -> Result<Flags, String> {
        let mut f = Flags { own: specs, ..Flags::default() };
        let help = [HELP];
        let all = || specs.iter().chain(GLOBAL).chain(&help);
        let mut it = args.iter();
        while let Some(a) = it.next() {
            if a == "--" {
                f.dash = Some(f.args.len());
                f.args.extend(it.by_ref().cloned());
            } else if let Some(long) = a.strip_prefix("--") {
                if long.starts_with(['-', '=']) {
                    return Err(format!("bad flag syntax: {a}"));
                }
                let (name, value) =
                    long.split_once('=').map_or((long, None), |(n, v)| (n, Some(v.to_owned())));
                let Some(spec) = all().find(|s| s.0 == name) else {
                    return Err(format!("unknown flag: --{name}"));
                };
                let value = match (value, spec.2) {
                    (Some(v), _) => v,
                    (None, Takes::Switch | Takes::MissingSwitch) => "true".into(),
                    (None, Takes::Default(d)) => d.into(),
                    (None, _) => {
                        it.next().cloned().ok_or_else(|| format!("flag needs an argument: --{name}"))?
                    }
                };
                f.put(*spec, value)?;
            } else if a.len() > 1 && a.starts_with('-') {
                f.letters(&a[1..], &mut it, &all)?;
            } else {
                f.args.push(a.clone());
            }
        }
        Ok(f)
    }

    fn letters<'a, 's, I: Iterator<Item = &'s Spec>>(
        &mut self,
        group: &str,
        it: &mut impl Iterator<Item = &'a String>,
        all: &impl Fn() -> I,
    ) -> Result<(), String> {
        for (at, c) in group.char_indices() {
            let left = &group[at..];
            let Some(spec) = all().find(|s| s.1 == c && c != ' ') else {
                return Err(format!("unknown shorthand flag: '{c}' in -{left}"));
            };
            let rest = &left[c.len_utf8()..];
            if let Some(value) = rest.strip_prefix('=').filter(|v| !v.is_empty()) {
                return self.put(*spec, value.to_owned());
            }
            match spec.2 {
                Takes::Switch | Takes::MissingSwitch => self.put(*spec, "true".to_owned())?,
                Takes::Default(d) => self.put(*spec, d.to_owned())?,
                _ if !rest.is_empty() => return self.put(*spec, rest.to_owned()),
                _ => {
                    let value =
                        it.next().ok_or_else(|| format!("flag needs an argument: '{c}' in -{left}"))?;
                    return self.put(*spec, value.clone());
                }
            }
        }
        Ok(())
    }

    fn put(&mut self, (name, letter, takes): Spec, value: String) -> Result<(), String> {
        let wrong = match takes {
            Takes::Switch if boolean(&value).is_none() => {
                Some(format!("strconv.ParseBool: parsing {}: invalid syntax", quote(&value)))
            }
            Takes::Int => match value.parse::<i64>() {
                Ok(_) => None,
                Err(e) => {
                    let out = matches!(
                        e.kind(),
                        core::num::IntErrorKind::PosOverflow | core::num::IntErrorKind::NegOverflow
                    );
                    let why = if out { "value out of range" } else { "invalid syntax" };
                    Some(format!("strconv.ParseInt: parsing {}: {why}", quote(&value)))
                }
            },
            Takes::Duration if apimachinery::time::parse_duration(&value).is_err() => {
                Some(format!("time: invalid duration {}", quote(&value)))
            }
            _ => None,
        };
        if let Some(why) = wrong {
            let shown = if letter == ' ' { format!("--{name}") } else { format!("-{letter}, --{name}") };
            return Err(format!("invalid argument {} for \"{shown}\" flag: {why}", quote(&value)));
        }
        if matches!(takes, Takes::Missing) || takes == Takes::MissingSwitch && boolean(&value) != Some(false)
        {
            return Err(format!("not modelled here: --{name}"));
        }
        self.set.push((name, value));
        Ok(())
    }

    /// The last value of a flag.
    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        self.set.iter().rev().find(|s| s.0 == name).map(|s| s.1.as_str())
    }

    /// The last value of a flag of every command, unless this command means something else by it.
    pub(crate) fn global(&self, name: &str) -> Option<&str> {
        if self.own.iter().any(|s| s.0 == name) { None } else { self.get(name) }
    }

    /// Flags with their values, as they were given.
    pub(crate) fn given(&self) -> impl Iterator<Item = (&str, &str)> {
        self.set.iter().map(|(name, value)| (*name, value.as_str()))
    }

    /// All values of a flag.
    pub(crate) fn all(&self, name: &str) -> Vec<&str> {
        self.set.iter().filter(|s| s.0 == name).map(|s| s.1.as_str()).collect()
    }

    /// Whether a switch is on.
    pub(crate) fn on(&self, name: &str) -> bool {
        self.get(name).and_then(boolean) == Some(true)
    }

    /// A switch that is on unless told otherwise.
    pub(crate) fn not_off(&self, name: &str) -> bool {
        self.get(name).and_then(boolean) != Some(false)
    }

    /// The number of an [`Takes::Int`] flag.
    pub(crate) fn int(&self, name: &str) -> Option<i64> {
        self.get(name)?.parse().ok()
    }
}

/// A text in quotes, as Go's `%q` for texts without control characters.
pub(crate) fn quote(s: &str) -> String {
    format!("\"{}\"", s.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n").replace('\t', "\\t"))
}
