//! Command lookup and usage texts (spf13/cobra `command.go`, etcd `etcdctl/ctlv3/ctl.go`).

use crate::cmd::{COMMANDS, Command};
use crate::flags::{GLOBAL, HELP, Spec};
use gocompat::pflag::FlagSet;
use strsim::levenshtein;

/// A resolved command (`None`: etcdctl itself) and its remaining arguments.
pub(crate) struct Found {
    pub(crate) command: Option<&'static Command>,
    pub(crate) args: Vec<String>,
}

/// Returns the subcommands of `parent` in registration order.
pub(crate) fn below(parent: Option<&'static Command>) -> impl Iterator<Item = &'static Command> {
    COMMANDS.iter().filter(move |c| match (parent, c.path.rsplit_once(' ')) {
        (None, None) => true,
        (Some(p), Some((group, _))) => p.path == group,
        _ => false,
    })
}

/// Returns the flags of two lists, sorted by name.
fn sorted_flags(first: &[Spec], second: &[Spec]) -> Vec<Spec> {
    let mut all = [first, second].concat();
    all.sort_by_key(|s| s.name);
    all
}

/// Returns the flags that a subcommand has from its group.
fn group_flags(command: &Command) -> &'static [Spec] {
    let group = command.path.split_once(' ').and_then(|(g, _)| COMMANDS.iter().find(|c| c.path == g));
    group.map_or(&[], |g| g.flags)
}

pub(crate) fn inherited(command: &Command) -> Vec<Spec> {
    sorted_flags(group_flags(command), GLOBAL)
}

/// Resolves a command by exact name, then by unique prefix. Fails with the unknown-command message.
pub(crate) fn find(args: &[String]) -> Result<Found, String> {
    let mut found = Found { command: None, args: args.to_vec() };
    loop {
        let Some(at) = first_positional(&found) else { return Ok(found) };
        let word = found.args[at].clone();
        let all: Vec<_> = below(found.command).filter(|c| c.name().starts_with(&word)).collect();
        let next = all.iter().find(|c| c.name() == word).or(if all.len() == 1 { all.first() } else { None });
        match next {
            Some(c) => {
                found.command = Some(c);
                found.args.remove(at);
            }
            None if found.command.is_none() => return Err(unknown(&word)),
            None => return Ok(found),
        }
    }
}

/// Returns the index of the argument that could name a subcommand.
fn first_positional(found: &Found) -> Option<usize> {
    let mut specs = found.command.map_or_else(|| GLOBAL.to_vec(), inherited);
    specs.extend(found.command.map_or(&[][..], |c| c.flags));
    let definitions: Vec<_> = specs.iter().map(Spec::definition).collect();
    FlagSet { local: &definitions, ..FlagSet::default() }.first_positional(&found.args)
}

fn unknown(word: &str) -> String {
    let mut text = format!("unknown command \"{word}\" for \"etcdctl\"");
    let lower = word.to_lowercase();
    let near = |c: &&Command| levenshtein(c.name(), &lower) <= 2 || c.name().starts_with(&lower);
    let near: String = below(None).filter(near).map(|c| format!("\t{}\n", c.name())).collect();
    if !near.is_empty() {
        text += &format!("\n\nDid you mean this?\n{near}");
    }
    text + "\nRun 'etcdctl --help' for usage."
}

/// The headings of etcdctl's own usage text, each with its commands.
const SECTIONS: [(&str, &[&str]); 5] = [
    ("Key-value commands", &["compaction", "del", "get", "lease", "put", "txn", "watch"]),
    (
        "Cluster maintenance commands",
        &["alarm", "defrag", "downgrade", "endpoint", "member", "move-leader", "snapshot"],
    ),
    ("Concurrency commands", &["elect", "lock"]),
    ("Authentication commands", &["auth", "role", "user"]),
    ("Utility commands", &["check", "completion", "help", "make-mirror", "options", "version"]),
];

/// Formats flags as pflag does. `name` is the command that `--help` is for.
fn flag_lines(specs: &[Spec], name: &str) -> String {
    let width = specs.iter().map(|s| s.plain().0.len()).max().unwrap_or(0) + 3;
    let line = |s: &Spec| {
        let (flag, default) = s.plain();
        let short = if s.short == ' ' { "   ".to_owned() } else { format!("-{},", s.short) };
        let about = if s.name == HELP.name { format!("help for {name}") } else { s.usage.to_owned() };
        format!("  {short} {flag:width$}{about}{default}\n")
    };
    specs.iter().map(line).collect()
}

fn own_flags(command: &Command) -> String {
    format!("\nFlags:\n{}", flag_lines(&sorted_flags(command.flags, &[HELP]), command.name()))
}

/// Returns the output of `etcdctl options`.
pub(crate) fn options() -> String {
    format!("The following options can be passed to any command:\n\n{}", flag_lines(GLOBAL, ""))
}

/// Returns the usage text for a request inside a transaction.
pub(crate) fn request(command: &Command) -> String {
    format!("Usage:\n   {} [flags]\n{}\n", command.usage, own_flags(command))
}

/// Returns the help of a command; of etcdctl itself for `None`.
pub(crate) fn help(command: Option<&'static Command>) -> String {
    let short = command.map_or("A simple command line client for etcd3.", |c| c.short);
    let long = command.map(|c| c.long.trim_end()).filter(|long| !long.is_empty());
    format!(
        "{short}\n\n{}{}Use \"etcdctl options\" for a list of global command-line options (applies to all commands).\n",
        long.map(|long| format!("{long}\n\n")).unwrap_or_default(),
        usage(command)
    )
}

/// Returns the part of the help that follows an error.
pub(crate) fn usage(command: Option<&'static Command>) -> String {
    let Some(command) = command else {
        let section = |(title, names): (&str, &[&str])| {
            format!("\n{title}\n{}", command_lines(below(None).filter(|c| names.contains(&c.path))))
        };
        return group_usage("etcdctl", &SECTIONS.map(section).concat());
    };
    if command.is_group() {
        let examples = match command.path {
            "snapshot" => {
                "\nExamples:\n  # All keys of one member, as one file\n  etcdctl snapshot save backup.db\n"
            }
            _ => "",
        };
        let (commands, flags) = (command_lines(below(Some(command))), own_flags(command));
        let name = format!("etcdctl {}", command.path);
        return group_usage(&name, &format!("{examples}\nAvailable Commands:\n{commands}{flags}"));
    }
    let tail = if command.path == "completion" { "" } else { " [flags]" };
    let inherited = match group_flags(command) {
        [] => String::new(),
        flags => format!("\nGlobal Flags:\n{}", flag_lines(flags, "")),
    };
    format!("Usage:\n  etcdctl {}{tail}\n{}{inherited}", command.usage, own_flags(command))
}

fn group_usage(name: &str, body: &str) -> String {
    format!(
        "Usage:\n  {name} [command]\n{body}\nUse \"{name} [command] --help\" for more information about a command.\n"
    )
}

/// Lists commands in alphabetical order.
fn command_lines(commands: impl Iterator<Item = &'static Command>) -> String {
    let mut commands: Vec<_> = commands.collect();
    commands.sort_by_key(|c| c.path);
    let width = commands.iter().map(|c| c.name().len()).fold(11, usize::max);
    let line = |c: &&Command| match c.is_group() && c.path != "snapshot" {
        true => format!("  {0:width$} {1}. Use `etcdctl {0} --help` to see subcommands\n", c.name(), c.short),
        false => format!("  {:width$} {}\n", c.name(), c.short),
    };
    commands.iter().map(line).collect()
}
