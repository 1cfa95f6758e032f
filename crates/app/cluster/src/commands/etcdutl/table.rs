//! The commands and flags of `etcdutl`, read from `data/etcdutl.tsv`, and their usage text in cobra's layout.

use gocompat::pflag::{Flag, FlagSet, FlagType, Flags};
use gocompat::strconv::parse_uint;

const TABLE: &str = include_str!("../../../data/etcdutl.tsv");

/// A command if `flag` is empty, else one of its flags. The root command's path is empty.
#[derive(Clone, Copy)]
struct Row {
    path: &'static str,
    flag: &'static str,
    /// The type of a flag, or the arguments of a command.
    syntax: &'static str,
    default: &'static str,
    description: &'static str,
}

fn rows() -> impl Iterator<Item = Row> {
    TABLE.lines().skip(1).map(|line| {
        let mut columns = line.split('\t');
        let [path, flag, syntax, default, _support, description] =
            [(); 6].map(|()| columns.next().unwrap_or_default());
        Row { path, flag: flag.trim_start_matches('-'), syntax, default, description }
    })
}

fn flags_of(path: &str) -> impl Iterator<Item = Row> {
    rows().filter(move |row| row.path == path && !row.flag.is_empty())
}

/// Returns the subcommands of the command at `path`, with their names.
fn children(path: &str) -> impl Iterator<Item = (&'static str, Row)> {
    rows().filter(|row| row.flag.is_empty()).filter_map(move |row| {
        let (parent, name) = row.path.rsplit_once(' ').unwrap_or(("", row.path));
        (parent == path).then_some((name, row))
    })
}

const GLOBAL: &[Flag] = &[
    ("timeout", ' ', FlagType::Duration),
    ("write-out", 'w', FlagType::String),
    ("help", 'h', FlagType::Bool),
];

/// Removes the words that name a command from `args` and returns its path. A unique prefix of a name is enough.
pub(super) fn find_command(args: &mut Vec<String>) -> &'static str {
    let mut path = "";
    while let Some(at) = (FlagSet { global: GLOBAL, ..FlagSet::default() }).first_positional(args) {
        let matches: Vec<_> = children(path).filter(|(name, _)| name.starts_with(&args[at])).collect();
        let [(_, only)] = matches[..] else { break };
        path = only.path;
        args.remove(at);
    }
    path
}

/// Returns whether the command only groups others.
pub(super) fn is_group(path: &str) -> bool {
    children(path).next().is_some()
}

/// The flags and arguments of one call.
pub(super) struct Invocation {
    path: &'static str,
    pub flags: Flags,
}

impl Invocation {
    /// Parses the arguments of the command at `path`. The error is pflag's.
    pub fn parse(path: &'static str, args: &[String]) -> Result<Invocation, String> {
        let definition = |row: Row| match row.syntax {
            "bool" => (row.flag, ' ', FlagType::Bool),
            "int" => (row.flag, ' ', FlagType::Int),
            _ => (row.flag, ' ', FlagType::String),
        };
        let local: Vec<Flag> = flags_of(path).filter(|_| !path.is_empty()).map(definition).collect();
        let call = Invocation {
            path,
            flags: (FlagSet { local: &local, global: GLOBAL, normalize: false }).parse(args)?,
        };
        for row in flags_of(path).filter(|row| row.syntax == "uint") {
            let Some(value) = call.flags.get(row.flag) else { continue };
            parse_uint(value, 10)
                .map_err(|e| format!("invalid argument {value:?} for \"--{}\" flag: {e}", row.flag))?;
        }
        Ok(call)
    }

    /// Returns how long to wait for the lock on a database; `None` is for ever.
    pub fn timeout(&self) -> Option<sim::Duration> {
        gocompat::time::parse_std_duration(self.get("timeout")).ok().filter(|timeout| !timeout.is_zero())
    }

    /// Returns the value of a flag, or its default.
    pub fn get(&self, flag: &str) -> &str {
        let default =
            || flags_of(self.path).chain(flags_of("")).find(|row| row.flag == flag).map(|row| row.default);
        self.flags.get(flag).or_else(default).unwrap_or_default()
    }
}

/// Returns the usage text of the command at `path`.
pub(super) fn usage(path: &str) -> String {
    let command = format!("etcdutl {path}").trim_end().to_owned();
    let mut text = format!("Usage:\n  {command} ");
    if is_group(path) {
        text += "[command]\n\nAvailable Commands:\n";
        text.extend(children(path).map(|(name, row)| format!("  {name:11} {}\n", row.description)));
    } else {
        let arguments = rows().find(|row| row.path == path).map_or("", |row| row.syntax);
        text += format!("{arguments} [flags]\n").trim_start();
    }
    let help =
        ("-h, --help".to_owned(), format!("help for {}", command.rsplit(' ').next().unwrap_or_default()));
    let mut local: Vec<_> = flags_of(path).map(describe).chain([help]).collect();
    local.sort_by(|(a, _), (b, _)| a[4..].cmp(&b[4..]));
    text += &section("Flags", &local);
    if !path.is_empty() {
        text += &section("Global Flags", &flags_of("").map(describe).collect::<Vec<_>>());
    }
    if is_group(path) {
        text += &format!("\nUse \"{command} [command] --help\" for more information about a command.\n");
    }
    text
}

/// Returns the two columns that describe a flag.
fn describe(row: Row) -> (String, String) {
    let shorthand = GLOBAL
        .iter()
        .find(|flag| flag.0 == row.flag && flag.1 != ' ')
        .map_or("   ".to_owned(), |flag| format!("-{},", flag.1));
    let default = match (row.default, row.syntax) {
        ("", _) => String::new(),
        (default, "string") => format!(" (default {default:?})"),
        (default, _) => format!(" (default {default})"),
    };
    let syntax = format!("{shorthand} --{} {}", row.flag, row.syntax);
    (syntax.trim_end_matches(" bool").to_owned(), format!("{}{default}", row.description))
}

fn section(title: &str, flags: &[(String, String)]) -> String {
    let width = flags.iter().map(|(syntax, _)| syntax.len()).max().unwrap_or(0);
    let lines: String = flags.iter().map(|(syntax, text)| format!("  {syntax:width$}   {text}\n")).collect();
    format!("\n{title}:\n{lines}")
}
