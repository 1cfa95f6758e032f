//! Command lookup and usage texts (spf13/cobra `command.go`, etcd `pkg/cobrautl/help.go`).

use crate::cmd::{COMMANDS, Command};
use crate::flags::{GLOBAL, HELP, Spec};
use gocompat::pflag::FlagSet;
use gocompat::tabwriter::TabWriter;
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

pub(crate) fn inherited(command: &Command) -> Vec<Spec> {
    let group = command.path.split_once(' ').and_then(|(g, _)| COMMANDS.iter().find(|c| c.path == g));
    sorted_flags(group.map_or(&[], |g| g.flags), GLOBAL)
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

fn columns(rows: &[Vec<String>]) -> String {
    TabWriter::new(1, '\t').format_rows(rows)
}

fn options(specs: &[Spec], name: &str) -> String {
    let row = |s: &Spec| {
        let short = if s.short == ' ' { "      ".to_owned() } else { format!("  -{}, ", s.short) };
        let about = if s.name == HELP.name { format!("help for {name}") } else { s.usage.to_owned() };
        vec![format!("{short}--{}{}", s.name, s.shown_default()), about]
    };
    columns(&specs.iter().map(row).collect::<Vec<_>>())
}

/// Returns the default usage text for a request inside a transaction.
pub(crate) fn request(command: &Command) -> String {
    let specs = sorted_flags(command.flags, &[HELP]);
    let rows: Vec<_> = specs.iter().map(|s| (s, s.plain())).collect();
    let width = rows.iter().map(|r| r.1.0.len()).max().unwrap_or(0) + 3;
    let mut out = format!("Usage:\n   {} [flags]\n\nFlags:\n", command.usage);
    for (s, (flag, default)) in rows {
        let short = if s.short == ' ' { "   ".to_owned() } else { format!("-{},", s.short) };
        let about =
            if s.name == HELP.name { format!("help for {}", command.name()) } else { s.usage.to_owned() };
        out += &format!("  {short} {flag:width$}{about}{default}\n");
    }
    out + "\n"
}

/// The usage text of a command; of etcdctl itself for `None`.
pub(crate) fn usage(command: Option<&'static Command>) -> String {
    let (path, line, short) = command
        .map_or(("etcdctl", "", "A simple command line client for etcd3."), |c| (c.path, c.usage, c.short));
    let space = if line.is_empty() { "" } else { " " };
    let tail = if path == "completion" { "" } else { " [flags]" };
    let mut out = format!("NAME:\n  {path} - {short}\n\nUSAGE:\n  etcdctl{space}{line}{tail}\n");
    if command.is_none() {
        out += "\nVERSION:\n  3.6.14\n";
    }
    if command.is_none_or(Command::is_group) {
        out += "\nAPI VERSION:\n  3.6\n\n";
        if path == "snapshot" {
            out += "Examples:\n  # All keys of one member, as one file\n  etcdctl --endpoints=127.0.0.1:2379 snapshot save backup.db\n\n";
        }
        out += "COMMANDS:\n";
        let group = command.map(|c| format!("{} ", c.path)).unwrap_or_default();
        let mut all: Vec<_> =
            COMMANDS.iter().filter(|c| c.path.starts_with(&group) && !c.is_group()).collect();
        all.sort_by_key(|c| c.path);
        let row = |c: &&Command| vec![format!("  {}", &c.path[group.len()..]), c.short.to_owned()];
        out += &columns(&all.iter().map(row).collect::<Vec<_>>());
    }
    if let Some(c) = command.filter(|c| !c.long.is_empty()) {
        out += "\nDESCRIPTION:\n";
        c.long.lines().for_each(|l| out += &format!("  {l}\n"));
    }
    let own = sorted_flags(command.map_or(GLOBAL, |c| c.flags), &[HELP]);
    out += &format!("\nOPTIONS:\n{}", options(&own, command.map_or("etcdctl", Command::name)));
    if let Some(c) = command {
        out += &format!("\nGLOBAL OPTIONS:\n{}", options(&inherited(c), ""));
    }
    out + "\n"
}
