//! The interface between the shell and the programs it runs.

use crate::exec::Flow;
use crate::signal::Group;
use crate::{Exit, Fs, Io, Shell, Signals};
use futures::future::LocalBoxFuture;
use sim::{Process, Sim};
use std::collections::BTreeMap;
use std::rc::Rc;

/// An exit status, or [`Exit`] if the command was cut short, for example by a broken pipe.
pub type CommandResult = Result<i32, Exit>;

/// A program's entry point.
pub type CommandFn = fn(Cmd) -> LocalBoxFuture<'static, CommandResult>;

/// Commands by name.
pub type Commands = BTreeMap<&'static str, CommandFn>;

/// Services of the user interface.
pub trait Host {
    /// Opens `text` in an editor. Returns `None` if the user does not save or there is no editor.
    fn edit(&self, name: &str, text: &str) -> LocalBoxFuture<'static, Option<String>>;
    /// Whether [`Host::edit`] can show an editor.
    fn has_editor(&self) -> bool;
    /// Clears the terminal.
    fn clear(&self);
    /// Shows or hides what the user types for the running command.
    fn set_echo(&self, _on: bool) {}
}

/// A host without a user interface, for scripts.
pub struct NoHost;

impl Host for NoHost {
    fn edit(&self, _: &str, _: &str) -> LocalBoxFuture<'static, Option<String>> {
        Box::pin(async { None })
    }
    fn has_editor(&self) -> bool {
        false
    }
    fn clear(&self) {}
}

/// Joins a program's name and its arguments, quoted as by `set -x`.
pub fn command_line<'a>(words: impl IntoIterator<Item = &'a String>) -> String {
    words.into_iter().map(|word| crate::exec::quoted(word)).collect::<Vec<_>>().join(" ")
}

/// One run of a command.
pub struct Cmd {
    /// The name it was called by.
    pub name: String,
    /// Its arguments, without the name.
    pub args: Vec<String>,
    /// Exported variables.
    pub env: BTreeMap<String, String>,
    /// Working directory.
    pub cwd: String,
    /// Its streams.
    pub io: Io,
    /// A copy of the shell that started it, to run other commands with.
    pub shell: Shell,
}

impl Cmd {
    /// Returns the name and the arguments, quoted as by `set -x`.
    pub fn line(&self) -> String {
        command_line(std::iter::once(&self.name).chain(&self.args))
    }

    /// Returns the simulator.
    pub fn sim(&self) -> &Sim {
        &self.shell.shared.sim
    }

    /// Returns the simulated process.
    pub fn process(&self) -> &Process {
        &self.shell.shared.process
    }

    /// Returns the file system.
    pub fn fs(&self) -> &Fs {
        &self.shell.shared.fs
    }

    /// Returns the user interface services.
    pub fn host(&self) -> &dyn Host {
        &*self.shell.shared.host
    }

    /// Returns the path in [`Cmd::fs`] of the file that the program opens as `path`.
    pub fn path(&self, path: &str) -> String {
        self.shell.path(&Fs::resolve(&self.cwd, path))
    }

    /// Prints to standard output.
    pub async fn out(&self, text: impl Into<bytes::Bytes>) -> Result<(), Exit> {
        self.io.stdout.write(text).await
    }

    /// Prints to standard error. Most programs flush standard output first.
    pub async fn err(&self, text: impl Into<bytes::Bytes>) -> Result<(), Exit> {
        if !matches!(self.name.as_str(), "awk" | "jq" | "sed") {
            self.io.stdout.flush().await?;
        }
        self.io.stderr.write(text).await
    }

    /// Prints `NAME: text` to standard error and ends with `status`.
    pub async fn fail(&self, status: i32, text: &str) -> CommandResult {
        self.err(format!("{}: {text}\n", self.name)).await?;
        Ok(status)
    }

    /// Reads a file, or standard input for `-`. The error is `file: reason`.
    pub async fn read_file(&self, file: &str) -> Result<bytes::Bytes, String> {
        match file {
            "-" | "/dev/stdin" => Ok(self.io.stdin.read_all().await.into()),
            f => self.fs().read(&self.path(f)).map_err(|e| format!("{f}: {e}")),
        }
    }

    /// Reports whether a program, builtin or function has this name.
    pub fn exists(&self, name: &str) -> bool {
        self.shell.has_command(name)
    }

    /// Installs a signal handler. Without one, a signal drops the command's future.
    pub fn signals(&self) -> Rc<Signals> {
        self.shell.signals()
    }

    /// Runs another command by name with the given streams.
    pub async fn run(&self, name: &str, args: Vec<String>, io: &Io) -> i32 {
        self.run_in(&self.shell.group, name, args, io).await
    }

    /// Like [`Cmd::run`], in the process group `group`.
    pub async fn run_in(&self, group: &Group, name: &str, args: Vec<String>, io: &Io) -> i32 {
        let sub = self.shell.fork().in_group(group);
        sub.invoke(name, args, io).await.unwrap_or_else(Flow::status)
    }
}

/// Wraps an async function as a [`crate::CommandFn`].
#[macro_export]
macro_rules! command {
    ($f:path) => {
        |cmd| Box::pin($f(cmd))
    };
}
