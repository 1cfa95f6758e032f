//! The status of each client command (`tests/golden/commands.tsv`), and the calls that a replay makes to it.

use serde::{Deserialize, Serialize};
use shell::{Cmd, CommandResult, Commands, Exit, command};
use std::cell::RefCell;
use std::rc::Rc;

/// How much of an upstream command works.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Status {
    Implemented,
    Partial,
    NotModelled,
}

impl Status {
    pub const ALL: [Status; 3] = [Status::Implemented, Status::Partial, Status::NotModelled];

    pub fn name(self) -> &'static str {
        match self {
            Status::Implemented => "implemented",
            Status::Partial => "partial",
            Status::NotModelled => "not modelled",
        }
    }
}

/// Returns the name, status and known gaps of every upstream command.
pub fn all() -> impl Iterator<Item = (&'static str, Status, &'static str)> {
    let lines = include_str!("../../../../tests/golden/commands.tsv").lines();
    lines.filter(|line| !line.starts_with('#')).map(|line| {
        let mut columns = line.split('\t');
        let [name, status, gaps] = [(); 3].map(|()| columns.next().unwrap_or_default());
        let status = Status::ALL.into_iter().find(|s| s.name() == status);
        (name, status.unwrap_or_else(|| panic!("commands.tsv: invalid status: {line}")), gaps)
    })
}

/// One call of kubectl, etcdctl or etcdutl.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invocation {
    /// The command with aliases resolved, such as `kubectl create configmap`.
    pub command: String,
    /// Whether it exited with an error. A watch that runs until it is interrupted has not failed.
    pub failed: bool,
}

thread_local! {
    static PROGRAMS: Commands = cluster::commands();
    static INVOCATIONS: RefCell<Vec<Rc<RefCell<Invocation>>>> = RefCell::default();
}

/// Returns the terminal's programs, with the clients wrapped to record their calls. The text and exit status
/// of a step would not do: a step can run many commands, through aliases, functions and pipes.
pub fn instrumented() -> Commands {
    let mut programs = cluster::commands();
    for name in ["kubectl", "k", "etcdctl", "etcdutl"] {
        programs.insert(name, command!(record));
    }
    programs
}

/// Removes and returns the calls recorded so far.
pub fn take_invocations() -> Vec<Invocation> {
    INVOCATIONS.take().iter().map(|invocation| invocation.borrow().clone()).collect()
}

async fn record(cmd: Cmd) -> CommandResult {
    let has = |word: &str| cmd.args.iter().any(|arg| arg == word);
    let command = match cmd.name.as_str() {
        "etcdctl" => etcdctl::command_path(&cmd.args),
        "etcdutl" => all()
            .map(|(name, ..)| name)
            .find(|name| name.strip_prefix("etcdutl ").is_some_and(|words| words.split(' ').all(has)))
            .unwrap_or_default()
            .to_owned(),
        _ => kubectl::command_path(&cmd.args),
    };
    let invocation = Rc::new(RefCell::new(Invocation { command, failed: false }));
    if !has("--help") && !has("-h") {
        INVOCATIONS.with_borrow_mut(|all| all.push(invocation.clone()));
    }
    let result = PROGRAMS.with(|programs| programs[cmd.name.as_str()])(cmd).await;
    let (Ok(status) | Err(Exit(status))) = result;
    // A status above 128 reports a signal.
    invocation.borrow_mut().failed = (1..=128).contains(&status);
    result
}

#[test]
fn every_command_has_a_status() {
    let mut pending = vec![vec!["kubectl".to_owned()], vec!["etcdctl".to_owned()]];
    while let Some(words) = pending.pop() {
        let complete = if words[0] == "kubectl" { kubectl::completions } else { etcdctl::completions };
        let (children, _) = complete(&words[1..]);
        assert!(!children.is_empty() || all().any(|(name, ..)| name == words.join(" ")), "{words:?}");
        pending.extend(children.into_iter().map(|child| [&words[..], &[child.to_owned()]].concat()));
    }
}
