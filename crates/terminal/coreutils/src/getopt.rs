//! Command-line options as GNU's `getopt_long` reads them: clusters, attached values, abbreviated long names, `--`.

use shell::{Cmd, CommandResult};

/// Whether an option takes a value.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Takes {
    Nothing,
    Value,
    /// Only attached: `-Ix`, `--iso=x`.
    Optional,
}

/// An option definition. The short name is optional.
#[derive(Clone, Copy)]
pub(crate) struct Opt {
    letter: char,
    long: &'static str,
    takes: Takes,
}

impl Opt {
    pub const fn flag(letter: char, long: &'static str) -> Opt {
        Opt { letter, long, takes: Takes::Nothing }
    }
    pub const fn value(letter: char, long: &'static str) -> Opt {
        Opt { letter, long, takes: Takes::Value }
    }
    pub const fn optional(letter: char, long: &'static str) -> Opt {
        Opt { letter, long, takes: Takes::Optional }
    }
}

/// Options and operands of one call.
#[derive(Default)]
pub(crate) struct Opts {
    /// Letter, long name, value, in order.
    pub given: Vec<(char, &'static str, String)>,
    pub operands: Vec<String>,
}

/// An option error, with GNU's message.
pub(crate) struct OptError(pub String);

impl OptError {
    /// Writes the message and the hint; ends with `status`.
    pub async fn report(&self, cmd: &Cmd, status: i32) -> CommandResult {
        cmd.err(format!("{0}: {1}\nTry '{0} --help' for more information.\n", cmd.name, self.0)).await?;
        Ok(status)
    }
}

impl Opts {
    /// Reads options anywhere between the operands.
    pub fn parse(args: &[String], known: &[Opt]) -> Result<Opts, OptError> {
        Opts::read(args, known, false)
    }

    /// Reads options up to the first operand.
    pub fn parse_first(args: &[String], known: &[Opt]) -> Result<Opts, OptError> {
        Opts::read(args, known, true)
    }

    fn read(args: &[String], known: &[Opt], stop: bool) -> Result<Opts, OptError> {
        let mut opts = Opts::default();
        let mut args = args.iter();
        while let Some(arg) = args.next() {
            if arg == "--" {
                opts.operands.extend(args.cloned());
                break;
            }
            if let Some(long) = arg.strip_prefix("--") {
                let (name, value) = match long.split_once('=') {
                    Some((name, value)) => (name, Some(value.to_string())),
                    None => (long, None),
                };
                let exact = known.iter().find(|o| !o.long.is_empty() && o.long == name);
                let close: Vec<&Opt> =
                    known.iter().filter(|o| !o.long.is_empty() && o.long.starts_with(name)).collect();
                let opt = match (exact, close.as_slice()) {
                    (Some(opt), _) => opt,
                    (None, [one]) => one,
                    (None, []) => return Err(OptError(format!("unrecognized option '{arg}'"))),
                    (None, many) => {
                        let names: Vec<String> = many.iter().map(|o| format!("'--{}'", o.long)).collect();
                        return Err(OptError(format!(
                            "option '{arg}' is ambiguous; possibilities: {}",
                            names.join(" ")
                        )));
                    }
                };
                let value = match (opt.takes, value) {
                    (Takes::Nothing, Some(_)) => {
                        return Err(OptError(format!("option '--{}' doesn't allow an argument", opt.long)));
                    }
                    (Takes::Value, None) => match args.next() {
                        Some(value) => value.clone(),
                        None => {
                            return Err(OptError(format!("option '--{}' requires an argument", opt.long)));
                        }
                    },
                    (_, value) => value.unwrap_or_default(),
                };
                opts.given.push((opt.letter, opt.long, value));
                continue;
            }
            let cluster = arg.strip_prefix('-').filter(|c| !c.is_empty());
            let Some(cluster) = cluster else {
                opts.operands.push(arg.clone());
                if stop {
                    opts.operands.extend(args.cloned());
                    break;
                }
                continue;
            };
            for (at, letter) in cluster.char_indices() {
                let Some(opt) = known.iter().find(|o| o.letter == letter && letter != '\0') else {
                    return Err(OptError(format!("invalid option -- '{letter}'")));
                };
                let rest = &cluster[at + letter.len_utf8()..];
                let value = match opt.takes {
                    Takes::Nothing => {
                        opts.given.push((letter, opt.long, String::new()));
                        continue;
                    }
                    Takes::Optional => rest.to_string(),
                    Takes::Value if !rest.is_empty() => rest.to_string(),
                    Takes::Value => match args.next() {
                        Some(value) => value.clone(),
                        None => return Err(OptError(format!("option requires an argument -- '{letter}'"))),
                    },
                };
                opts.given.push((letter, opt.long, value));
                break;
            }
        }
        Ok(opts)
    }

    pub fn has(&self, letter: char) -> bool {
        self.given.iter().any(|(l, _, _)| *l == letter)
    }

    pub fn has_long(&self, long: &str) -> bool {
        self.given.iter().any(|(_, l, _)| *l == long)
    }

    /// The last value of an option.
    pub fn get(&self, letter: char) -> Option<&str> {
        self.given.iter().rev().find(|(l, _, _)| *l == letter).map(|(_, _, v)| v.as_str())
    }

    /// The last value of an option known by its long name.
    pub fn long(&self, long: &str) -> Option<&str> {
        self.given.iter().rev().find(|(_, l, _)| *l == long).map(|(_, _, v)| v.as_str())
    }

    /// The operands, or `-` if there are none.
    pub fn files(&self) -> Vec<String> {
        if self.operands.is_empty() { vec!["-".into()] } else { self.operands.clone() }
    }
}

/// Parses the options, or exits with the GNU program's usage status.
macro_rules! opts {
    ($cmd:expr, $known:expr, $status:expr) => {
        match $crate::getopt::Opts::parse(&$cmd.args, $known) {
            Ok(opts) => opts,
            Err(error) => return error.report(&$cmd, $status).await,
        }
    };
}
pub(crate) use opts;
