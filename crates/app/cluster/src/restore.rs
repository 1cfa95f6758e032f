//! Gives the members of a new cluster a database to start on, as `etcdutl snapshot restore` on each host would.

use crate::kubeadm::EtcdInstance;
use cluster_types::{Config, Profile};
use etcd_server::ClusterConfig;
use etcd_server::restore::RestoreTarget;
use mvcc::Backend;
use shell::Fs;
use sim::Sim;

/// Writes the data directory of every member. No process may have started.
pub(crate) fn restore_members(
    sim: &Sim,
    fs: &Fs,
    config: &Config,
    etcd: &ClusterConfig,
    database: &Backend,
) -> Result<(), String> {
    let mut members = Vec::new();
    for index in 0..etcd.members {
        let member = etcd.member(index).map_err(|e| e.to_string())?;
        let peer_url = match config.profile {
            Profile::Basic => member.advertise_peer_urls.join(","),
            Profile::Kubeadm => EtcdInstance(index as usize).peer_url(),
        };
        members.push((member, peer_url));
    }
    let cluster =
        Vec::from_iter(members.iter().map(|(member, url)| format!("{}={url}", member.name))).join(",");
    for (index, (member, peer_url)) in members.iter().enumerate() {
        let token = member.flags.get("initial-cluster-token");
        let target = RestoreTarget::new(&sim.net(), &member.name, peer_url, &cluster, token);
        let target = target.map_err(|e| e.to_string())?;
        let disk = sim.disk(&member.name);
        let (own_disk, database) = (disk.clone(), database.clone());
        sim.block_on(async move { target.install(&database, &own_disk).await }).expect("writing a disk ends");
        if config.profile == Profile::Kubeadm {
            for (file, parts) in disk.export() {
                let path = format!("{}/{file}", EtcdInstance(index).data_dir());
                fs.write_all(&path, &parts.concat()).map_err(|e| format!("{path}: {e}"))?;
            }
            disk.import(Vec::new());
        }
    }
    Ok(())
}
