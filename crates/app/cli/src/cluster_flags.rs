//! The flags that configure a new cluster.

use cluster::UnmodelledSetting;
use protocol::{Config, Profile, Topology};

#[derive(clap::Args)]
#[command(next_help_heading = "Cluster")]
pub struct ClusterFlags {
    /// Random seed; the same seed and script give the same output
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u64,
    /// Number of etcd members, from 1 to 5
    #[arg(long, value_name = "N", default_value_t = 3)]
    members: u8,
    /// Number of API servers; inside the cluster, the second is 127.0.0.2:6443 and the third 127.0.0.3:6443
    #[arg(long, value_name = "1|2|3", default_value_t = 1)]
    apiservers: u8,
    /// kube: etcd with an API server; etcd: an empty etcd cluster at revision 1
    #[arg(long, value_parser = ["kube", "etcd"], default_value = "kube")]
    world: String,
    /// basic: plaintext etcd on 127.0.0.1; kubeadm: etcd in static Pods, with data directories and TLS
    #[arg(long, value_parser = Profile::NAMES, default_value = "basic")]
    #[arg(default_value_if("leader_elect", "true", "kubeadm"))]
    profile: String,
    /// Run the scheduler and the controller manager as static Pods with leader election; implies --profile kubeadm
    #[arg(long)]
    leader_elect: bool,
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
}

impl ClusterFlags {
    pub fn config(&self) -> Result<Config, String> {
        let read = |path: &String| {
            let bytes = std::fs::read(path).map_err(|e| format!("{path}: {e}"))?;
            String::from_utf8(bytes).map_err(|_| format!("{path}: not UTF-8 text"))
        };
        let config = Config {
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
            leader_elect: self.leader_elect,
            ..Config::default()
        };
        if config.leader_elect && !config.can_elect_leaders() {
            return Err("--leader-elect needs --profile kubeadm, --world kube and --controllers on".into());
        }
        Ok(config)
    }
}

/// Reports that a setting of the process `server` has no effect.
pub fn warn(server: &str, setting: &UnmodelledSetting) {
    crate::output::report(&format!("warning: not modelled here: {server} {setting}"));
}
