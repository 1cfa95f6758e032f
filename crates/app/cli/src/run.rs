//! `etcdscope run`: runs a shell script in a new cluster.

use crate::cluster_flags::{ClusterFlags, warn};
use crate::output::{Reports, print};
use cluster::ScriptStatus;
use std::io::Read;

#[derive(clap::Args)]
pub struct Options {
    #[command(flatten)]
    cluster: ClusterFlags,
    #[command(flatten)]
    reports: Reports,
    /// The script; standard input if omitted or -
    file: Option<String>,
}

fn read_script(file: Option<&str>) -> Result<String, String> {
    let mut bytes = Vec::new();
    match file {
        None | Some("-") => {
            std::io::stdin().read_to_end(&mut bytes).map(drop).map_err(|e| format!("standard input: {e}"))?
        }
        Some(f) => bytes = std::fs::read(f).map_err(|e| format!("{f}: {e}"))?,
    }
    String::from_utf8(bytes).map_err(|_| "the script is not UTF-8 text".to_owned())
}

/// Runs the script and returns its exit status.
pub fn run(options: Options) -> Result<i32, String> {
    let config = options.cluster.config()?;
    let traced = options.reports.are_requested()?;
    let text = read_script(options.file.as_deref())?;
    let (outcome, world) = session::run_script(config, &text, traced, print, warn)?;
    options.reports.write(&world)?;
    match outcome {
        ScriptStatus::Exited(s) => Ok(s),
        ScriptStatus::StillRunning => {
            Err("the script was still running after three days of virtual time".to_owned())
        }
    }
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
