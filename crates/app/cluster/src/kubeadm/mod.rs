//! The kubeadm profile: etcd members in static Pods, with data directories, host names and mutual TLS.
//!
//! All hosts share one file system and one loopback network, so each member has its own paths and addresses:
//!
//! | process | host name | loopback | manifest | data directory | log |
//! |---|---|---|---|---|---|
//! | `m1` | `etcd1` | `127.0.0.1` | `etcd.yaml` | `/var/lib/etcd` | `/var/log/etcd.log` |
//! | `m2` | `etcd2` | `127.0.0.2` | `etcd-2.yaml` | `/var/lib/etcd-2` | `/var/log/etcd-2.log` |
//!
//! As upstream, these members serve clients only once they have joined a quorum. Those of the basic profile serve at
//! once.

mod daemon_flags;
pub(crate) mod daemon_program;
mod etcd_instance;
mod etcd_program;
pub(crate) mod etcdctl;
mod exec;
mod kubelet_api;
pub(crate) mod nodes;

pub(crate) use self::etcd_instance::EtcdInstance;
use self::etcd_program::EtcdProgram;
use crate::static_pod::{PodSpec, StaticPod};
use cluster_types::Config;
use etcd_server::Cluster;
use shell::Fs;
use sim::Sim;
use std::rc::Rc;

/// The number of members that have a manifest path, a host name and a certificate: five and a replacement.
const MAX_MEMBERS: usize = 6;

/// Returns the client URLs of the initial members.
pub(crate) fn client_urls(config: &Config) -> Vec<String> {
    (0..usize::from(config.members)).map(|index| EtcdInstance(index).client_url()).collect()
}

/// Writes the manifests of the initial members, unless the cluster is `restored` from a save, and starts every member
/// that has one. Returns the static Pod of each possible member, by index.
///
/// # Errors
/// A message for the user if a member of a new cluster cannot start. A saved cluster always opens, so that the user
/// can repair it.
pub(crate) fn install_etcd(
    sim: &Sim,
    fs: &Fs,
    etcd: &Cluster,
    config: &Config,
    restored: bool,
) -> Result<Vec<Rc<StaticPod>>, String> {
    fs.set_clock(sim.unix_nanos());
    crate::pki::install(fs)?;
    // Runbooks commonly save snapshots here.
    for folder in ["/opt", "/srv", "/var/backups"].into_iter().filter(|_| !restored) {
        fs.mkdir_all(folder).map_err(|e| format!("{folder}: {e}"))?;
    }
    if fs.lstat("/etc/hostname").is_err() {
        let _ = fs.write("/etc/hostname", b"cp1\n"); // the user may have removed /etc
    }
    let mut pods = Vec::new();
    for instance in (0..MAX_MEMBERS).map(EtcdInstance) {
        for name in [instance.name(), instance.host_name()] {
            sim.net().add_host_name(&name, &instance.ip(config));
        }
        let (manifest, program) = (instance.manifest_path(), EtcdProgram::new(sim, fs, etcd, instance));
        if instance.0 < usize::from(config.members) {
            program.add_slot();
            if !restored {
                let text = instance.manifest(config);
                fs.write_all(&manifest, text.as_bytes()).map_err(|e| format!("{manifest}: {e}"))?;
            }
        }
        let spec = PodSpec {
            process: instance.name(),
            host: instance.host(config),
            manifest,
            log: instance.log(),
            profile: config.profile,
        };
        pods.push(StaticPod::new(sim, fs, spec, program));
    }
    for pod in &pods {
        pod.start().or_else(|error| if restored { Ok(()) } else { Err(error) })?;
    }
    Ok(pods)
}
