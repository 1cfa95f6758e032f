//! `etcdctl`: the commands, their flags, outputs, messages and exit codes.
//!
//! Exit codes (pkg/cobrautl): 0 done, 1 an error of the server or of cobra, 2 connection, 3 invalid input, 4 an
//! unsupported format or option value, 5 interrupted, 128 bad arguments.

mod cmd;
mod connect;
mod flags;
pub mod log;
pub mod printer;
mod settings;
mod usage;

use cmd::Command;
use connect::Connector;
use flags::Flags;
use futures::future::LocalBoxFuture;
use log::Log;
use printer::Format;
use shell::{Cmd, CommandResult, Commands};
use std::rc::Rc;
use upstream::ETCD;
use usage::Found;
use wire::rpc::{Code, Status};

/// Registers `etcdctl`.
pub fn register(c: &mut Commands) {
    c.insert("etcdctl", etcdctl);
}

/// Exit status of a server error or an unknown command.
pub const GENERIC: i32 = 1;
pub(crate) const CONNECTION: i32 = 2;
pub(crate) const INVALID_INPUT: i32 = 3;
pub const UNSUPPORTED: i32 = 4;
pub(crate) const INTERRUPTED: i32 = 5;
/// Exit status of invalid arguments.
pub const BAD_ARGS: i32 = 128;

/// The context of one etcdctl invocation.
pub(crate) struct Call {
    pub(crate) cmd: Cmd,
    pub(crate) flags: Flags,
    pub(crate) client: etcd_client::Client,
    connector: Connector,
    log: Rc<Log>,
}

/// Ends a command with a message and a status.
pub(crate) struct ExitError(pub(crate) i32, pub(crate) String);

pub(crate) type RunResult = Result<i32, ExitError>;

impl From<shell::Exit> for ExitError {
    fn from(e: shell::Exit) -> ExitError {
        ExitError(e.0, String::new())
    }
}

/// Formats an error as clientv3 does: the gRPC code is omitted for etcd's own errors.
pub(crate) fn error_text(s: &Status) -> String {
    let own = s.message.starts_with("etcdserver: ")
        || (s.code == Code::DeadlineExceeded && s.message == "context deadline exceeded");
    if own { s.message.clone() } else { format!("rpc error: code = {} desc = {}", s.code.name(), s.message) }
}

impl From<Status> for ExitError {
    fn from(s: Status) -> ExitError {
        ExitError(GENERIC, error_text(&s))
    }
}

impl Call {
    pub(crate) fn format(&self) -> Format {
        Format::parse(self.flags.get("write-out")).unwrap_or(Format::Simple)
    }

    pub(crate) fn hex(&self) -> bool {
        self.flags.on("hex")
    }

    pub(crate) async fn print(&self, text: impl Into<bytes::Bytes>) -> Result<(), ExitError> {
        self.log.flush().await?;
        Ok(self.cmd.out(text).await?)
    }

    pub(crate) async fn eprint(&self, text: String) -> Result<(), ExitError> {
        self.log.flush().await?;
        Ok(self.cmd.err(text).await?)
    }

    pub(crate) fn note(&self, finding: trace::Finding) {
        self.cmd.sim().note(trace::Note::Finding(finding));
    }

    pub(crate) fn args(&self) -> &[String] {
        &self.flags.parsed.args
    }
}

/// Returns the full name of the command that `args` select, such as `etcdctl member list`.
pub fn command_path(args: &[String]) -> String {
    let command = usage::find(args).ok().and_then(|found| found.command);
    command.map_or("etcdctl".to_owned(), |command| format!("etcdctl {}", command.path))
}

/// Returns the subcommands and flag names (without dashes) that may follow `words`.
pub fn completions(words: &[String]) -> (Vec<&'static str>, Vec<&'static str>) {
    let Ok(Found { command, args }) = usage::find(words) else { return (Vec::new(), Vec::new()) };
    let flags = match command {
        Some(c) => c.flags.iter().map(|s| s.name).chain(usage::inherited(c).iter().map(|s| s.name)).collect(),
        None => flags::GLOBAL.iter().map(|s| s.name).collect(),
    };
    let names = if args.is_empty() { usage::below(command).map(Command::name).collect() } else { Vec::new() };
    (names, flags)
}

/// Runs `etcdctl`. The future is boxed, or each calling crate would compile the whole program again.
pub fn etcdctl(cmd: Cmd) -> LocalBoxFuture<'static, CommandResult> {
    Box::pin(run_and_report(cmd))
}

async fn run_and_report(cmd: Cmd) -> CommandResult {
    let (io, sim) = (cmd.io.clone(), cmd.sim().clone());
    sim.begin_client();
    let log = Log::new(cmd.sim(), &io);
    let ended = run(cmd, log.clone()).await;
    log.flush().await?;
    match ended {
        Ok(s) => Ok(s),
        Err(ExitError(s, text)) => {
            if !text.is_empty() {
                sim.note(trace::Note::Error(text.clone()));
                let panics = text.starts_with("panic: ");
                io.stderr.write(if panics { text } else { format!("Error: {text}\n") }).await?;
            }
            Ok(s)
        }
    }
}

/// Prints the usage text after an invalid flag.
async fn usage_error(cmd: &Cmd, command: Option<&'static Command>, text: &str) -> RunResult {
    cmd.sim().note(trace::Note::Error(text.to_owned()));
    cmd.err(format!("Error: {text}\n{}\n", usage::usage(command))).await?;
    Ok(GENERIC)
}

async fn run(cmd: Cmd, log: Rc<Log>) -> RunResult {
    let Found { command, args } = usage::find(&cmd.args).map_err(|text| ExitError(GENERIC, text))?;
    let own = command.map_or_else(Vec::new, |c| {
        let mut all = usage::inherited(c);
        all.extend(c.flags);
        all
    });
    let mut flags = match Flags::parse(&args, &own) {
        Ok(f) => f,
        Err(ExitError(_, text)) => return usage_error(&cmd, command, &text).await,
    };
    let Some(command) = command.filter(|c| !c.is_group() && !flags.on("help")) else {
        cmd.out(usage::help(command)).await?;
        return Ok(0);
    };
    let name = command.path;
    if name == "help" {
        match usage::find(&flags.parsed.args) {
            Ok(topic) => cmd.out(usage::help(topic.command)).await?,
            Err(_) => {
                let topic = flags.parsed.args.join("` `");
                cmd.err(format!("Unknown help topic [`{topic}`]\n{}", usage::usage(None))).await?
            }
        }
        return Ok(0);
    }
    if name == "options" {
        cmd.out(usage::options()).await?;
        return Ok(0);
    }
    if name == "version" {
        cmd.out(format!("etcdctl version: {ETCD}\nAPI version: {}\n", ETCD.series())).await?;
        return Ok(0);
    }
    let (unknown, shadowed) = flags.environment(&cmd.env);
    // Upstream `watch` unsets these before this check.
    let taken = |v: &str| ["ETCDCTL_WATCH_KEY=", "ETCDCTL_WATCH_RANGE_END="].iter().any(|n| v.starts_with(n));
    for variable in unknown.iter().filter(|v| name != "watch" || !taken(v)) {
        let more = [("environment-variable", variable.as_str())];
        let text = "unrecognized environment variable";
        cmd.err(log::line(&cmd, "warn", "flags/flag.go:94", text, &more)).await?;
    }
    if let Some(name) = shadowed {
        let text = "conflicting environment variable is shadowed by corresponding command-line flag (either unset \
                    environment variable or disable flag))";
        let more = [("environment-variable", name.as_str()), ("stacktrace", "not modelled here")];
        cmd.err(log::line(&cmd, "fatal", "flags/flag.go:86", text, &more)).await?;
        return Ok(GENERIC);
    }
    let warnings = settings::warnings(name, &flags);
    if !warnings.is_empty() {
        cmd.err(warnings).await?;
    }
    if !flags.get("discovery-srv").is_empty() {
        cmd.sim().not_modelled("etcdctl --discovery-srv"); // one of the warnings has said so
        return Ok(GENERIC); // --endpoints could be another cluster than the intended one
    }
    let endpoints = flags.endpoints();
    if endpoints.is_empty() {
        return Err(ExitError(CONNECTION, "etcdclient: no available endpoints".to_owned()));
    }
    if Format::parse(flags.get("write-out")).is_none() {
        return Err(ExitError(UNSUPPORTED, "unsupported output format".to_owned()));
    }
    if flags.on("debug") {
        cmd.err(flags.as_environment() + "not modelled here: gRPC's debug log\n").await?;
    }
    let user = match flags.get("auth-jwt-token") {
        "" => cmd::auth::credentials(&cmd, flags.get("user"), flags.get("password"), "Password: ").await?,
        _ => None,
    };
    let line = format!("{name} {}", flags.parsed.args.join(" "));
    let (group, operands) = line.split_once(' ').unwrap_or_default();
    let connector = Connector::new(&cmd, &flags, user, trace::Request::etcdctl(group, operands.trim_end()))?;
    let mut client = connector.dial(&cmd, &log, log::LIBRARY, endpoints);
    // These commands log in at each endpoint.
    if !matches!(group, "endpoint" | "defrag" | "snapshot") {
        client = connector.login(&client).await?;
    }
    // Upstream gives these commands no deadline.
    if !matches!(group, "watch" | "txn" | "user" | "role" | "lock" | "elect" | "make-mirror")
        && !matches!(name, "lease keep-alive" | "lease timetolive" | "lease list")
    {
        client = client.with_timeout(flags.duration("command-timeout"));
    }
    let call = Call { cmd, flags, client, connector, log };
    match name {
        "put" => cmd::put::put(&call).await,
        "get" => cmd::get::get(&call).await,
        "del" => cmd::del::del(&call).await,
        "txn" => cmd::txn::txn(&call).await,
        "watch" => cmd::watch::watch(&call).await,
        "compaction" => cmd::compaction::compaction(&call).await,
        "member list" => cmd::member::list(&call).await,
        "endpoint status" => cmd::endpoint::status(&call).await,
        "endpoint health" => cmd::endpoint::health(&call).await,
        "endpoint hashkv" => cmd::endpoint::hashkv(&call).await,
        "lease grant" => cmd::lease::grant(&call).await,
        "lease revoke" => cmd::lease::revoke(&call).await,
        "lease timetolive" => cmd::lease::time_to_live(&call).await,
        "lease list" => cmd::lease::list(&call).await,
        "lease keep-alive" => cmd::lease::keep_alive(&call).await,
        "alarm list" => cmd::alarm::alarm(&call, false).await,
        "alarm disarm" => cmd::alarm::alarm(&call, true).await,
        "defrag" => cmd::defrag::defrag(&call).await,
        "move-leader" => cmd::move_leader::move_leader(&call).await,
        "member add" => cmd::member::add(&call).await,
        "member remove" => cmd::member::remove(&call).await,
        "member update" => cmd::member::update(&call).await,
        "member promote" => cmd::member::promote(&call).await,
        "snapshot save" => cmd::snapshot::save(&call).await,
        "lock" => cmd::lock_elect::lock(&call).await,
        "elect" => cmd::lock_elect::elect(&call).await,
        "make-mirror" => cmd::make_mirror::make(&call).await,
        "downgrade validate" | "downgrade enable" | "downgrade cancel" => {
            cmd::downgrade::downgrade(&call, name).await
        }
        _ => match name.split_once(' ') {
            Some(("auth", what)) => cmd::auth::auth(&call, what).await,
            Some(("user", what)) => cmd::auth::user(&call, what).await,
            Some(("role", what)) => cmd::auth::role(&call, what).await,
            _ => Err(ExitError(GENERIC, call.cmd.sim().not_modelled(format!("etcdctl {name}")))),
        },
    }
}
