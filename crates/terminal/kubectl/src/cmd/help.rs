//! `kubectl help`, `options` and `--help`. The layout is upstream's; the descriptions are not.

use super::{Command, Run};
use crate::flags::GLOBAL;
use crate::{Call, ExitError, RunResult};
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;

pub(crate) const NONE: &[Flag] = &[];

/// Command groups, in upstream's order.
const GROUPS: &[(&str, &[&str])] = &[
    ("Basic Commands (Beginner):", &["create", "expose", "run", "set"]),
    ("Basic Commands (Intermediate):", &["explain", "get", "edit", "delete"]),
    ("Deploy Commands:", &["rollout", "scale", "autoscale"]),
    (
        "Cluster Management Commands:",
        &["certificate", "cluster-info", "top", "cordon", "uncordon", "drain", "taint"],
    ),
    (
        "Troubleshooting and Debugging Commands:",
        &["describe", "logs", "attach", "exec", "port-forward", "proxy", "cp", "auth", "debug", "events"],
    ),
    ("Advanced Commands:", &["diff", "apply", "patch", "replace", "wait", "kustomize"]),
    ("Settings Commands:", &["label", "annotate", "completion"]),
    ("Subcommands provided by plugins:", &[]),
    ("Other Commands:", &["api-resources", "api-versions", "config", "kuberc", "plugin", "version"]),
];

/// Path and usage line of every command of kubectl, as its `--help` prints it.
const USAGE: &str = include_str!("usage.tsv");

fn usage(command: &Command) -> String {
    let path = command.name.split('|').next().unwrap_or_default();
    let line = USAGE.lines().filter_map(|l| l.split_once('\t')).find(|l| l.0 == path);
    line.map_or_else(|| format!("{} [flags] [options]", command.path()), |l| l.1.to_owned())
}

/// Returns a command's position in [`GROUPS`].
pub(crate) fn place(word: &str) -> usize {
    let mut all = GROUPS.iter().flat_map(|g| g.1);
    all.position(|w| *w == word).unwrap_or(usize::MAX)
}

fn list(head: &str, commands: &[&Command], width: usize) -> String {
    let mut out = format!("\n{head}\n");
    for c in commands {
        let missing = if matches!(c.run, Run::Missing) { " (not modelled here)" } else { "" };
        out += &format!("  {:width$}   {}{missing}\n", c.word(), c.about);
    }
    out
}

fn flags(specs: &[Flag]) -> String {
    let mut out = String::new();
    for (name, letter, takes) in specs.iter().filter(|s| s.0 != "record") {
        let letter = if *letter == ' ' { String::new() } else { format!("-{letter}, ") };
        let value = match takes {
            FlagType::String => " VALUE".to_owned(),
            FlagType::Int => " NUMBER".to_owned(),
            FlagType::Duration => " DURATION".to_owned(),
            FlagType::Optional(d) => format!("[={d}]"),
            FlagType::NotModelled | FlagType::NotModelledBool => continue,
            FlagType::Bool if *name == "help" => continue,
            FlagType::Bool => String::new(),
        };
        out += &format!("    {letter}--{name}{value}\n");
    }
    out
}

pub(crate) fn text(command: &Command) -> String {
    let path = command.path();
    let root = command.name.is_empty();
    let mut out = format!("{}.\n", command.about);
    let mut children: Vec<&Command> = command.children().collect();
    children.sort_by_key(|c| c.word());
    let aliases: Vec<&str> = command.name.split('|').skip(1).collect();
    if !aliases.is_empty() {
        out += &format!("\nAliases:\n{}, {}\n", command.word(), aliases.join(", "));
    }
    let width = children.iter().map(|c| c.word().len()).max().unwrap_or(0).max(11);
    if root {
        for (head, words) in GROUPS {
            let of = |w: &&str| children.iter().find(|c| c.word() == *w).copied();
            out += &list(head, &words.iter().filter_map(of).collect::<Vec<_>>(), width);
        }
    } else if !children.is_empty() {
        out += &list("Available Commands:", &children, width);
    }
    let own = flags(command.flags);
    if !own.is_empty() {
        out += &format!("\nOptions:\n{own}");
    }
    out += &format!("\nUsage:\n  {}\n\n", usage(command));
    if !children.is_empty() {
        out += &format!("Use \"{path} <command> --help\" for more information about a given command.\n");
    }
    out + "Use \"kubectl options\" for a list of global command-line options (applies to all commands).\n"
}

/// `kubectl options`
pub(crate) async fn options(call: &Call) -> RunResult {
    if !call.flags.args.is_empty() {
        return Err(ExitError::error(format!("unknown command {}", quote(&call.flags.args.join(" ")))));
    }
    let text = format!("The following options can be passed to any command:\n\n{}", flags(GLOBAL));
    call.cmd.out(text).await?;
    Ok(0)
}

/// `kubectl help [command]`
pub(crate) async fn about(call: &Call) -> RunResult {
    let words = &call.flags.args;
    let (command, rest) = super::find(words);
    let text = text(command);
    if rest.is_empty() {
        call.cmd.out(text).await?;
        return Ok(0);
    }
    call.note(format!("Unknown help topic [`{}`]\n", words.join("` `"))).await?;
    call.cmd.err(text.split_once('\n').map_or("", |t| t.1).to_owned()).await?;
    Ok(0)
}
