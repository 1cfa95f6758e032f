//! `etcdscope serve`: runs a cluster in real time, behind the relay's ports.
//!
//! One thread alternates between the sockets and the simulation. As in the page, an input enters at the last event, so
//! a run depends on the wall clock only through the event indexes of its inputs.

#![expect(clippy::disallowed_methods, reason = "virtual time follows the wall clock here")]

mod engine;
mod page;
mod recording;
pub mod replay;

use crate::cluster_flags::ClusterFlags;
use crate::output::{print, report};
use engine::Engine;
use protocol::{Config, Input};
use recording::Recorder;
use relay::{Ports, Relay};
use sim::Detail;
use std::io::{BufRead, IsTerminal};
use std::path::PathBuf;
use std::time::{Duration, SystemTime};
use tokio::sync::mpsc;
use tokio::time::Instant;

/// A cluster needs up to this much virtual time to start, and less real time. Its date begins that much earlier, so
/// that no timestamp is in the clients' future.
const STARTUP: Duration = Duration::from_secs(3);
/// The most events that run before the sockets get a turn.
const SLICE: u64 = 2000;
const TERMINAL: protocol::TermId = 1;

const EXAMPLES: &str = "\
Examples:
  etcdscope serve --dir cluster
  kubectl --kubeconfig cluster/kubeconfig get nodes    # in another terminal

  # Serve a copy of a real cluster's snapshot
  etcdscope serve --dir cluster --snapshot backup.db";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    /// Write the kubeconfig, etcd.env and the client certificate here
    #[arg(long)]
    dir: PathBuf,
    /// Port of the first API server, which the others follow; 0 picks free ones
    #[arg(long, default_value_t = 0)]
    port: u16,
    /// Port of the first etcd member, which the others follow; 0 picks free ones
    #[arg(long, value_name = "PORT", default_value_t = 0)]
    etcd_port: u16,
    /// Serve etcd without TLS, for test suites; any local user can then connect
    #[arg(long)]
    etcd_plaintext: bool,
    /// Write every request, including its secrets, for `etcdscope replay`
    #[arg(long, value_name = "FILE")]
    record: Option<PathBuf>,
    /// Run standard input in the cluster's own terminal, where `kill` crashes a member of --profile kubeadm
    #[arg(long)]
    terminal: bool,
    /// Serve the built site in this directory, and run the cluster in the browser tab that opens it
    #[arg(long, value_name = "DIR", conflicts_with_all = ["record", "terminal"])]
    page: Option<PathBuf>,
    /// Port of the page; 0 picks a free one
    #[arg(long, value_name = "PORT", default_value_t = 0, requires = "page")]
    page_port: u16,
    #[command(flatten)]
    cluster: ClusterFlags,
}

/// Serves until the process is interrupted or terminated.
pub fn run(options: &Options) -> Result<(), String> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let config = options.cluster.config()?;
    if options.port != 0 && !config.kube {
        return Err("--port: this cluster runs only etcd (use --etcd-port)".into());
    }
    if options.cluster.snapshot.is_some() {
        let refusals = [
            (options.etcd_plaintext, "--etcd-plaintext would show its data to every local user"),
            (options.record.is_some(), "a recording of --record could not be replayed without it"),
            (options.page.is_some(), "instead of --page, open it in the page and select Open with kubectl"),
        ];
        if let Some((_, reason)) = refusals.iter().find(|(is_given, _)| *is_given) {
            return Err(format!("--snapshot: {reason}"));
        }
    }
    runtime.map_err(|e| e.to_string())?.block_on(async {
        match &options.page {
            Some(site) => page::serve(options, config, site).await,
            None => serve(options, config).await,
        }
    })
}

fn date() -> Duration {
    SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default()
}

/// Returns the [`Config::start_date`] of a cluster that starts now.
fn start_date() -> u32 {
    date().saturating_sub(STARTUP).as_secs().try_into().unwrap_or(u32::MAX)
}

async fn start_relay(options: &Options, config: &Config) -> Result<Relay, String> {
    let options = relay::Options {
        dir: options.dir.clone(),
        apiservers: Ports { count: if config.kube { config.apiservers } else { 0 }, first: options.port },
        members: Ports { count: config.members, first: options.etcd_port },
        etcd_plaintext: options.etcd_plaintext,
    };
    Relay::start(&options).await.map_err(|e| e.to_string())
}

/// Prints the line that says that the ports are ready, and tells a person how to use them.
fn announce(options: &Options, relay: &Relay) -> Result<(), String> {
    if options.etcd_plaintext {
        report("warning: with --etcd-plaintext, any local user can read and write this etcd");
    }
    print(&(serde_json::to_string(&relay.addresses).map_err(|e| e.to_string())? + "\n"))?;
    if std::io::stderr().is_terminal() {
        let setup = relay.addresses.setup_command();
        report(&format!(
            "serving until Ctrl-C. To connect your programs, run this in another terminal:\n\n  {setup}\n"
        ));
    }
    Ok(())
}

async fn serve(options: &Options, config: Config) -> Result<(), String> {
    let config = Config { start_date: Some(start_date()), ..config };
    // Without traces, Raft's stages take no events, so the run could not be replayed with them.
    let detail = if options.record.is_some() { Detail::Summary } else { Detail::Off };
    let mut engine = match options.cluster.snapshot {
        // A damaged value can keep its API server from ever being ready.
        Some(_) => Engine::new(options.cluster.start(config.clone(), |_| ())?, detail),
        None => Engine::start(config.clone(), detail)?,
    };
    // A snapshot can be from the future.
    let start = engine.world().config().start_date.unwrap_or_default();
    let mut relay = start_relay(options, &config).await?;
    let mut recorder = options.record.as_deref().map(|path| Recorder::create(path, &config)).transpose()?;
    let mut record = |engine: &Engine, input: Option<&Input>| {
        recorder.as_mut().map_or(Ok(()), |recorder| recorder.append(engine.position(), input))
    };
    let mut stopped = std::pin::pin!(stop_signal().map_err(|e| e.to_string())?);
    let mut typed = read_terminal(options.terminal);
    announce(options, &relay)?;

    let origin = Instant::now();
    let at_origin = date().saturating_sub(Duration::from_secs(start.into())).max(engine.now());
    loop {
        let next = engine.run(SLICE, at_origin + origin.elapsed());
        engine.take_replies().into_iter().for_each(|(id, reply)| relay.router.deliver(id, reply));
        let next_event = async {
            match next.map(|next| origin + next.saturating_sub(at_origin)) {
                // A timer would add up to a millisecond to each slice.
                Some(due) if due <= Instant::now() => tokio::task::yield_now().await,
                Some(due) => tokio::time::sleep_until(due).await,
                None => std::future::pending().await,
            }
        };
        let mut messages = Vec::new();
        let line = tokio::select! {
            biased;
            () = &mut stopped => return record(&engine, None),
            Some(input) = typed.recv() => Some(input),
            _ = relay.messages.recv_many(&mut messages, usize::MAX) => None,
            () = next_event => None,
        };
        let external = messages.into_iter().map(|(id, message)| Input::External(id, message));
        for input in engine.close_editor().into_iter().chain(line).chain(external) {
            // Recording comes first, so that an input that causes a panic can be replayed.
            record(&engine, Some(&input))?;
            engine.handle(input);
        }
    }
}

/// Returns the inputs of a terminal that reads standard input, or none unless it is `enabled`.
fn read_terminal(enabled: bool) -> mpsc::Receiver<Input> {
    let (sender, receiver) = mpsc::channel(1);
    if enabled {
        std::thread::spawn(move || {
            let lines =
                std::io::stdin().lock().split(b'\n').map_while(Result::ok).map(|line| Input::TermLine {
                    term: TERMINAL,
                    line: String::from_utf8_lossy(&line).trim_end_matches('\r').into(),
                });
            let open = Input::TermOpen { term: TERMINAL, cols: 80, rows: 24 };
            std::iter::once(open).chain(lines).all(|input| sender.blocking_send(input).is_ok())
        });
    }
    receiver
}

/// Installs the signal handlers, and returns a future that ends at SIGINT or SIGTERM.
#[cfg(unix)]
fn stop_signal() -> std::io::Result<impl Future<Output = ()>> {
    use tokio::signal::unix::{SignalKind, signal};
    let (mut interrupt, mut terminate) = (signal(SignalKind::interrupt())?, signal(SignalKind::terminate())?);
    Ok(async move {
        tokio::select! {
            _ = interrupt.recv() => {}
            _ = terminate.recv() => {}
        }
    })
}

#[cfg(windows)]
fn stop_signal() -> std::io::Result<impl Future<Output = ()>> {
    let mut interrupt = tokio::signal::windows::ctrl_c()?;
    Ok(async move { interrupt.recv().await.unwrap_or_default() })
}
