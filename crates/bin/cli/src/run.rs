//! `etcdscope run`: runs a command, a shell script or a prompt in a new cluster.

mod file_hints;
mod files;
mod line_editor;
mod prompt;

use crate::cluster_flags::ClusterFlags;
use crate::output::{Reports, print_raw, report};
use crate::progress;
use cluster::{ScriptStatus, World};
pub use file_hints::FileHints;
pub use files::HostFiles;
use shell::{Input, Io, Output};
use std::io::{BufRead, IsTerminal, Read, stderr, stdin, stdout};
use std::path::PathBuf;
use std::time::Duration;

const EXAMPLES: &str = "\
Examples:
  # Open a prompt, with a copy of a folder
  etcdscope run --file manifests

  # Apply a manifest, and print the stored bytes
  etcdscope run --file pod.yaml -c 'kubectl apply -f pod.yaml &&
    etcdctl get /registry/pods/ --prefix --print-value-only | hexdump -C'

  # Run kubectl against a copy of a real cluster's snapshot
  etcdscope run --snapshot backup.db -c 'kubectl get all -n shop'

  # Run a script with five members, and exit with its status
  etcdscope run --members 5 script.sh";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    /// The script, or - for standard input [default: a prompt on a terminal, otherwise standard input]
    script: Option<String>,
    /// Run this command instead of a script; repeatable. It can read standard input
    #[arg(short, long, conflicts_with = "script")]
    command: Vec<String>,
    /// Copy a file or folder into the cluster's home directory; repeatable. Nothing is copied back
    #[arg(long = "file", value_name = "PATH")]
    files: Vec<PathBuf>,
    #[command(flatten)]
    reports: Reports,
    #[command(flatten)]
    cluster: ClusterFlags,
}

impl Options {
    /// Returns the text to run, or `None` if a person enters it at a prompt.
    fn read_script(&self) -> Result<Option<String>, String> {
        let mut bytes = Vec::new();
        match self.script.as_deref() {
            None if !self.command.is_empty() => return Ok(Some(self.command.join("\n"))),
            None if stdin().is_terminal() && stdout().is_terminal() => return Ok(None),
            None | Some("-") => {
                if stdin().is_terminal() {
                    report("reading the script from the terminal; end it with Ctrl-D");
                }
                stdin().read_to_end(&mut bytes).map_err(|e| format!("standard input: {e}"))?;
            }
            Some(f) => {
                let advice = if f.contains(' ') { "; to run a command, use -c" } else { "" };
                bytes = std::fs::read(f).map_err(|e| format!("{f}: {e}{advice}"))?;
            }
        }
        String::from_utf8(bytes).map(Some).map_err(|_| "the script is not UTF-8 text".to_owned())
    }
}

/// Returns the exit status of the shell.
pub fn run(options: Options) -> Result<i32, String> {
    let config = options.cluster.config()?;
    let traced = options.reports.are_requested()?;
    let files = HostFiles::read(&options.files)?;
    match options.cluster.snapshot.as_deref() {
        Some("-")
            if options.command.is_empty() && options.script.as_deref().is_none_or(|path| path == "-") =>
        {
            return Err("standard input cannot be both the snapshot and the script; use -c".into());
        }
        Some(path) if path != "-" && options.reports.would_replace(path) => {
            return Err(format!("{path}: a report would replace the snapshot"));
        }
        _ => {}
    }
    if let Some(file) = options.reports.trace.as_ref().filter(|_| options.cluster.snapshot.is_some()) {
        report(&format!(
            "warning: {file} will contain the snapshot's Secrets that are read or written, decrypted"
        ));
    }
    let script = options.read_script()?;
    progress::show_now("Starting the cluster");
    let world = options.cluster.start(config, |world| {
        if traced {
            world.sim().trace().keep_all();
        }
    });
    progress::clear();
    let world = world?;
    let hints = FileHints::watch(world.files(), files.copy_into(&world)?);
    let status = match script {
        Some(text) => {
            let stdin = if options.command.is_empty() { Input::empty() } else { host_input() };
            let io = Io { stdin, stdout: Output::sink(print_raw), stderr: Output::sink(print_raw) };
            let status = run_script(&world, &text, io);
            // The log of a script without `--file` must not depend on the host's files.
            if !options.command.is_empty() || !options.files.is_empty() || stderr().is_terminal() {
                hints.report(&text);
            }
            status
        }
        None => {
            // What a person types cannot be run again with another path.
            options.reports.check_writable()?;
            prompt::run(&world, &hints)
        }
    };
    options.reports.write(&world)?;
    status
}

/// Runs a script to its end, and returns its exit status.
pub fn run_script(world: &World, text: &str, io: Io) -> Result<i32, String> {
    let start = world.sim().now();
    let describe = || {
        let elapsed = Duration::from_secs((world.sim().now() - start).as_secs());
        let elapsed = gocompat::time::format_std_duration(elapsed);
        format!("Running: {elapsed} of virtual time, revision {}", world.revision())
    };
    let outcome = world.run_script_with(text, io, || progress::show(describe));
    progress::clear();
    match outcome {
        ScriptStatus::Exited(s) => Ok(s),
        ScriptStatus::StillRunning => {
            Err("the script was still running after three days of virtual time".to_owned())
        }
    }
}

/// Returns the program's own standard input, for a script.
pub fn host_input() -> Input {
    Input::from_fn(read_line)
}

/// Reads standard input by lines, so that a run does not depend on when the data arrives. Virtual time waits meanwhile.
fn read_line() -> Vec<u8> {
    progress::clear();
    let mut line = Vec::new();
    if let Err(error) = stdin().lock().take(shell::PIPE_BYTES as u64).read_until(b'\n', &mut line) {
        report(&format!("standard input: {error}"));
    }
    line
}

#[cfg(test)]
mod tests {
    use crate::{Cli, Command};
    use clap::Parser;
    use protocol::{Config, Profile, Topology};

    fn config(flags: &[&str]) -> Config {
        match Cli::try_parse_from(["etcdscope", "run"].iter().chain(flags)).unwrap().command {
            Some(Command::Run(options)) => options.cluster.config().unwrap(),
            _ => unreachable!(),
        }
    }

    #[test]
    fn flags_set_the_configuration() {
        assert_eq!(config(&[]), Config::default());
        let c = config(&["--seed=2", "-", "--seed", "7", "--members=5", "--nodes=0", "--apiservers=2"]);
        assert_eq!((c.seed, c.members, c.nodes, c.apiservers), (7, 5, 0, 2));
        let c = config(&["--world=etcd", "--kubelet=hollow", "--controllers=off"]);
        assert_eq!((c.kube, c.hollow, c.controllers), (false, true, false));
        let c = config(&["--profile", "kubeadm", "--topology=external"]);
        assert_eq!((c.profile, c.topology), (Profile::Kubeadm, Some(Topology::External)));
        let c = config(&["--apiserver-flags", "--x=y --z", "--etcd-flags=--a=b"]);
        assert_eq!([c.apiserver_flags, c.etcd_flags], ["--x=y --z", "--a=b"]);
    }
}
