//! `etcdscope run`: runs a shell script in a new cluster.

use cluster::{ScriptStatus, UnmodelledSetting};
use protocol::{Config, Profile, Topology};
use std::io::{Read, Write};

#[derive(clap::Args)]
pub struct Options {
    /// Random seed; the same seed and script give the same output
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u64,
    /// Number of etcd members
    #[arg(long, value_name = "1|3|5", default_value_t = 3)]
    members: u8,
    /// Number of API servers; the second listens on 127.0.0.2:6443, the third on 127.0.0.3:6443
    #[arg(long, value_name = "1|2|3", default_value_t = 1)]
    apiservers: u8,
    /// kube: etcd with an API server; etcd: an empty etcd cluster at revision 1
    #[arg(long, value_parser = ["kube", "etcd"], default_value = "kube")]
    world: String,
    /// basic: plaintext etcd on 127.0.0.1; kubeadm: etcd in static Pods, with data directories and TLS
    #[arg(long, value_parser = Profile::NAMES, default_value = "basic")]
    profile: String,
    /// Whether etcd shares the API servers' hosts or has its own [default with --profile kubeadm: stacked]
    #[arg(long, value_parser = Topology::NAMES)]
    topology: Option<String>,
    /// Number of nodes with a kubelet, at most 1000; with 0, Pods stay Pending
    #[arg(long, value_name = "N", default_value_t = 1)]
    nodes: u16,
    /// A hollow kubelet, like kubemark's, starts Pods immediately and emits no events
    #[arg(long, value_parser = ["full", "hollow"], default_value = "full")]
    kubelet: String,
    /// Whether to run the scheduler and the controllers
    #[arg(long, value_parser = ["on", "off"], default_value = "on")]
    controllers: String,
    /// Start with this EncryptionConfiguration
    #[arg(long, value_name = "FILE", allow_hyphen_values = true)]
    encryption_config: Option<String>,
    /// Additional flags for kube-apiserver
    #[arg(long, value_name = "FLAGS", allow_hyphen_values = true)]
    apiserver_flags: Option<String>,
    /// Additional flags for etcd
    #[arg(long, value_name = "FLAGS", allow_hyphen_values = true)]
    etcd_flags: Option<String>,
    /// Write the trace of every request, in the OTLP file format
    #[arg(long, value_name = "FILE", allow_hyphen_values = true)]
    trace: Option<String>,
    /// Write the outcome and phases of each request of the script's commands, as one JSON object per line
    #[arg(long, value_name = "FILE", allow_hyphen_values = true)]
    explain: Option<String>,
    /// Write the writer and the causes of every revision, as one JSON object per changed key
    #[arg(long, value_name = "FILE", allow_hyphen_values = true)]
    changes: Option<String>,
    /// The script; standard input if omitted or -
    file: Option<String>,
}

impl Options {
    fn config(&self) -> Result<Config, String> {
        let read = |path: &String| {
            let bytes = std::fs::read(path).map_err(|e| format!("{path}: {e}"))?;
            String::from_utf8(bytes).map_err(|_| format!("{path}: not UTF-8 text"))
        };
        Ok(Config {
            seed: self.seed,
            members: self.members,
            apiservers: self.apiservers,
            kube: self.world == "kube",
            profile: Profile::from_name(&self.profile).unwrap_or_default(),
            topology: self.topology.as_deref().and_then(Topology::from_name),
            nodes: self.nodes,
            hollow: self.kubelet == "hollow",
            controllers: self.controllers == "on",
            encryption: self.encryption_config.as_ref().map(read).transpose()?,
            apiserver_flags: self.apiserver_flags.clone().unwrap_or_default(),
            etcd_flags: self.etcd_flags.clone().unwrap_or_default(),
            ..Config::default()
        })
    }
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
    let config = options.config()?;
    let files =
        [("--changes", &options.changes), ("--explain", &options.explain), ("--trace", &options.trace)];
    for (i, (flag, file)) in files.iter().enumerate().filter(|(_, (_, file))| file.is_some()) {
        if let Some((other, _)) = files[i + 1..].iter().find(|(_, other)| other == file) {
            return Err(format!("{flag} and {other} need different files"));
        }
    }
    let text = read_script(options.file.as_deref())?;
    let print = |d: &[u8]| {
        let mut out = std::io::stdout();
        let _ = out.write_all(d).and_then(|()| out.flush()); // ignore a closed pipe
    };
    let warn = |server: &str, setting: &UnmodelledSetting| {
        // Ignore a closed pipe.
        let _ = writeln!(std::io::stderr(), "etcdscope: warning: not modelled here: {server} {setting}");
    };
    let traced = files.iter().any(|(_, file)| file.is_some());
    let (outcome, world) = session::run_script(config, &text, traced, print, warn)?;
    if let Some(f) = options.trace {
        std::fs::write(&f, session::traces_data(world.sim())).map_err(|e| format!("{f}: {e}"))?;
    }
    if let Some(f) = options.changes {
        std::fs::write(&f, crate::changes::lines(&world)).map_err(|e| format!("{f}: {e}"))?;
    }
    if let Some(f) = options.explain {
        std::fs::write(&f, crate::explain::lines(&world)).map_err(|e| format!("{f}: {e}"))?;
    }
    match outcome {
        ScriptStatus::Exited(s) => Ok(s),
        ScriptStatus::StillRunning => {
            Err("the script was still running after three days of virtual time".to_owned())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Cli, Command};
    use clap::Parser;

    fn config(flags: &[&str]) -> Config {
        match Cli::try_parse_from(["etcdscope", "run"].iter().chain(flags)).unwrap().command {
            Some(Command::Run(options)) => options.config().unwrap(),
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
