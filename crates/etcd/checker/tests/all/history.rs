//! Recording and checking the operations of real clients.

use bytes::Bytes;
use checker::history::{History, LinearizabilityError};
use etcd_server::{Cluster, ClusterConfig};
use sim::{Duration, Sim};

#[test]
fn detects_stale_reads() {
    let sim = Sim::new(1);
    let cluster = Cluster::start(&sim, ClusterConfig::default());
    sim.run_until_time(sim::Time(3_000_000_000));
    let leader = cluster.leader().unwrap();
    let behind = (leader + 1) % 3;
    let history = History::new(&sim);
    let process = sim.process("client");
    let member_client =
        |i: usize| etcd_client::Client::new(&sim, &process, vec![cluster.client_urls()[i].clone()]);
    let (writer, reader) =
        (history.client(1, member_client(leader)), history.client(2, member_client(behind)));
    sim.run_until_time(sim.now() + Duration::from_millis(100));
    sim.net().cut(&format!("m{}", leader + 1), &format!("m{}", behind + 1));
    let k = Bytes::from_static(b"k");
    sim.block_on(async move {
        writer.write(&k, "1".into()).await.unwrap();
        assert_eq!(reader.read_serializable(&k).await.unwrap(), None);
    })
    .unwrap();
    assert_eq!(history.check_linearizable(1000, |_| true), Err(LinearizabilityError::Impossible(1)));
    assert_eq!(history.check_linearizable(1, |_| true), Err(LinearizabilityError::Unknown));
    assert!(history.check_revisions().is_err());
}
