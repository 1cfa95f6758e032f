//! `kubectl` as a client of the simulated API server.
//!
//! Like upstream, it handles unstructured JSON and leaves tables, defaulting and validation to the server.
//! `cmd` holds the command table and the commands, `resource` resolves arguments and files to objects, and
//! `printers` implements `-o`.

mod cmd;
mod errors;
mod flags;
mod http;
mod klog;
mod kubeconfig;
mod notes;
mod options;
mod printers;
mod record;
mod resource;
#[cfg(test)]
mod tests;
mod watch;

use cmd::{Command, Run};
use gocompat::pflag::{FlagError, Flags};
use gocompat::strconv::quote;
use http::Http;
use shell::{Cmd, CommandResult, Commands, Exit, command};

/// Returns the subcommands and flag names (without dashes) that may follow `words`.
pub fn completions(words: &[String]) -> (Vec<&'static str>, Vec<&'static str>) {
    let (command, _) = cmd::find(words);
    let flags = command.flags.iter().chain(flags::GLOBAL).map(|s| s.0).collect();
    (command.children().map(cmd::Command::word).collect(), flags)
}

/// Returns the full name of the command that `args` select, such as `kubectl create configmap`.
pub fn command_path(args: &[String]) -> String {
    cmd::find(args).0.path()
}

/// Registers `kubectl`.
pub fn register(c: &mut Commands) {
    c.insert("kubectl", command!(kubectl));
}

/// An exit status and a message for standard error, which may be empty.
pub(crate) struct ExitError(pub(crate) i32, pub(crate) String);

impl ExitError {
    /// `error: …`, status 1.
    pub(crate) fn error(text: impl Into<String>) -> ExitError {
        ExitError(1, format!("error: {}", text.into()))
    }
}

impl From<Exit> for ExitError {
    fn from(e: Exit) -> ExitError {
        ExitError(e.0, String::new())
    }
}

pub(crate) type RunResult = Result<i32, ExitError>;

/// The context of a kubectl invocation.
pub(crate) struct Call {
    pub(crate) cmd: Cmd,
    pub(crate) command: &'static Command,
    pub(crate) flags: Flags,
    pub(crate) http: Http,
    /// The namespace from `-n` or the current context.
    pub(crate) namespace: String,
}

impl Call {
    pub(crate) async fn line(&self, text: impl AsRef<str>) -> Result<(), ExitError> {
        Ok(self.cmd.io.stdout.line(text.as_ref()).await?)
    }
    pub(crate) async fn note(&self, text: impl AsRef<str>) -> Result<(), ExitError> {
        Ok(self.cmd.io.stderr.line(text.as_ref()).await?)
    }

    /// Builds a usage error that points to the command's help.
    pub(crate) fn usage(&self, text: impl AsRef<str>) -> ExitError {
        usage(self.command, text.as_ref())
    }
}

fn usage(command: &Command, text: &str) -> ExitError {
    ExitError(1, format!("error: {text}\nSee '{} -h' for help and examples", command.path()))
}

async fn kubectl(cmd: Cmd) -> CommandResult {
    let (stderr, sim) = (cmd.io.stderr.clone(), cmd.sim().clone());
    sim.begin_client();
    match run(cmd).await {
        Ok(status) => Ok(status),
        Err(ExitError(status, text)) => {
            if !text.is_empty() {
                sim.note(trace::Note::Error(notes::excerpt(&text)));
                let end = if text.ends_with('\n') { "" } else { "\n" };
                stderr.write(format!("{text}{end}")).await?;
            }
            Ok(status)
        }
    }
}

async fn run(mut cmd: Cmd) -> RunResult {
    let (command, args) = cmd::find(&cmd.args);
    if matches!(command.run, Run::Missing) {
        return Err(ExitError(1, cmd.sim().not_modelled(command.path())));
    }
    if command.name.is_empty()
        && let Some(word) = cmd::unknown(&args)
    {
        if let Some(flag) = cmd.args.first().filter(|a| a.starts_with('-')) {
            return Err(ExitError(1, format!("Error: flags cannot be placed before plugin name: {flag}")));
        }
        let mut text = format!("error: unknown command {} for \"kubectl\"", quote(word));
        let similar = cmd::similar(word);
        if !similar.is_empty() {
            text += &format!("\n\nDid you mean this?\n\t{}", similar.join("\n\t"));
        }
        return Err(ExitError(1, text));
    }
    let flags = flags::flag_set(command.flags).parse(&args).map_err(|e| {
        let e = match e {
            FlagError::Invalid(message) => message,
            FlagError::NotModelled(flag) => {
                return ExitError(1, cmd.sim().not_modelled(format!("--{flag} ({})", command.path())));
            }
        };
        match usage(command, &e) {
            // For `diff`, status 1 means that there are differences.
            ExitError(_, text) if command.name == "diff" => ExitError(2, text),
            _ => ExitError(1, format!("error: {e}\nSee '{} --help' for usage.", command.path())),
        }
    })?;
    if flags.on("help") {
        cmd.out(cmd::help::text(command)).await?;
        return Ok(0);
    }
    if flags.get("record").is_some() {
        cmd.err(record::DEPRECATED).await?;
    }
    let Run::Do(run) = &command.run else {
        if command.name.is_empty() {
            cmd.out(cmd::help::text(command)).await?;
            return Ok(0);
        }
        return Err(match flags.args.as_slice() {
            [] => ExitError(1, cmd::help::text(command)),
            words => usage(command, &format!("unknown command {}", quote(&words.join(" ")))),
        });
    };
    cmd.args = args;
    let purpose = match command.word() {
        _ if flags.get("raw").is_some_and(|url| url.starts_with('/')) => http::Purpose::Any,
        "get" | "events" if flags.on("watch") || flags.on("watch-only") => http::Purpose::Watch,
        "get" | "events" | "describe" | "history" | "view-last-applied" | "cluster-info" => {
            http::Purpose::Read
        }
        _ => http::Purpose::Write,
    };
    let (http, context) = Http::open(&cmd, &flags, purpose);
    let namespace = flags.get("namespace").filter(|n| !n.is_empty()).map_or(context, str::to_owned);
    let call = Call { cmd, command, flags, http, namespace };
    if call.flags.on("local") {
        call.add_note(trace::Note::DryRun(trace::DryRun::Client));
    }
    let ended = run(&call).await;
    if matches!(&ended, Err(ExitError(_, text)) if text.starts_with("Error from server")) {
        call.http.log.refused().await?;
    }
    if ended.is_ok() && call.flags.on("warnings-as-errors") {
        match call.http.warnings() {
            0 => {}
            1 => return Err(ExitError::error("1 warning received")),
            n => return Err(ExitError::error(format!("{n} warnings received"))),
        }
    }
    ended
}
