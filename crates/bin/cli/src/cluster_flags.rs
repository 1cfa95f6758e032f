//! The flags that configure a new cluster.

use crate::output::report;
use crate::snapshot_file::{SnapshotFile, now};
use backup::{CopyOptions, Settings};
use clap::builder::ArgPredicate::IsPresent;
use cluster::World;
use i18n::{Lang, T};
use inspect::snapshot::Decrypter;
use protocol::{Config, Profile, Topology};

#[derive(clap::Args)]
#[command(next_help_heading = "Cluster")]
pub struct ClusterFlags {
    /// Start on a copy of this snapshot's keys. The defaults are then one member, no nodes and no controllers
    #[arg(long, value_name = "FILE")]
    pub snapshot: Option<String>,
    /// With --snapshot: copy the keys as of this revision instead of the latest
    #[arg(long, value_name = "N", requires = "snapshot", value_parser = clap::value_parser!(i64).range(1..))]
    revision: Option<i64>,
    /// Random seed; the same seed and script give the same output
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u64,
    /// Number of etcd members, from 1 to 5
    #[arg(long, value_name = "N", default_value_t = 3)]
    #[arg(default_value_if("snapshot", IsPresent, "1"))]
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
    #[arg(default_value_if("snapshot", IsPresent, "0"))]
    nodes: u16,
    /// A hollow kubelet, like kubemark's, starts Pods immediately and emits no events
    #[arg(long, value_parser = ["full", "hollow"], default_value = "full")]
    kubelet: String,
    /// Whether to run the scheduler and the controllers
    #[arg(long, value_parser = ["on", "off"], default_value = "on")]
    #[arg(default_value_if("snapshot", IsPresent, "off"))]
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
            encryption: self.encryption_config.as_deref().map(read_text).transpose()?,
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

    /// Boots a cluster with the result of [`ClusterFlags::config`], on the snapshot if there is one, and warns of the
    /// settings that are not modelled. `prepare` runs before its first event.
    pub fn start(&self, config: Config, prepare: impl FnOnce(&World)) -> Result<World, String> {
        let (world, copy) = match &self.snapshot {
            Some(path) => {
                let (world, name, settings) =
                    boot_on_copy(path, self.revision, self.encryption_config.as_deref(), config)?;
                (world, Some((name, settings)))
            }
            None => (World::boot(config, None)?, None),
        };
        warn_of_settings(&world);
        prepare(&world);
        let Some((name, settings)) = copy else {
            world.run_until_ready();
            return Ok(world);
        };
        let (t, startup) = (T(Lang::En), settings.finish_start(&world)?);
        let gaps = startup.gaps.iter().map(|gap| format!("warning: {}", i18n::backup::gap(t, gap)));
        let lines = [i18n::backup::copy(t, &name, &startup)].into_iter();
        lines.chain(i18n::backup::startup_writes(t, &startup)).chain(gaps).for_each(|line| report(&line));
        Ok(world)
    }
}

/// Boots a cluster on a copy of a snapshot's revision, by default the latest. `keys` is the path of its
/// EncryptionConfiguration. Returns the cluster, what to call the file, and what is known of the copy.
pub fn boot_on_copy(
    path: &str,
    revision: Option<i64>,
    keys: Option<&str>,
    config: Config,
) -> Result<(World, String, Settings), String> {
    let encryption = config.encryption.clone().map(Ok).or_else(|| keys.map(read_text)).transpose()?;
    let decrypter = Decrypter::new(encryption.as_deref().unwrap_or_default());
    let decrypter = decrypter.map_err(|e| format!("{}: {e}", keys.unwrap_or_default()))?;
    let file = SnapshotFile::open(path)?;
    crate::progress::show_now("Copying the keys");
    let is_rehearsal = config.kube && (config.controllers || config.nodes > 0);
    let options = CopyOptions { namespace: None, is_rehearsal, encryption };
    let copy = now(file.state(revision, &decrypter)?.copy(&options));
    let copy = copy.map_err(|e| format!("{}: {e}", file.name))?;
    drop(file.backup);
    let wants_kubernetes = config.kube;
    let world = copy.boot(config)?;
    if wants_kubernetes && !world.config().kube {
        return Err(format!(
            "{}: it has no Kubernetes cluster; to run only etcd on it, add --world etcd to `run` or `serve`",
            file.name
        ));
    }
    Ok((world, file.name, copy.settings))
}

fn read_text(path: &str) -> Result<String, String> {
    let bytes = std::fs::read(path).map_err(|e| format!("{path}: {e}"))?;
    String::from_utf8(bytes).map_err(|_| format!("{path}: not UTF-8 text"))
}

/// Reports each setting that has no effect, including those that are later added to a manifest.
pub fn warn_of_settings(world: &World) {
    for pod in world.static_pods() {
        let server = pod.name().to_owned();
        pod.on_not_modelled(move |setting| {
            report(&format!("warning: not modelled here: {server} {setting}"))
        });
    }
}
