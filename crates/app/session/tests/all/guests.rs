//! A member that is added and started in a terminal appears beside those of the cluster.

use crate::common::Page;
use protocol::query::{ClusterQuery, RaftRole, ReplicationQuery, Standing};
use protocol::{Config, Fault};

fn rows(page: &mut Page) -> Vec<(String, RaftRole)> {
    let cluster = page.query(ClusterQuery {});
    let replication = page.query(ReplicationQuery { selected: None });
    assert!(cluster.members.iter().map(|m| &m.name).eq(replication.members.iter().map(|m| &m.name)));
    cluster.members.into_iter().map(|member| (member.name, member.role)).collect()
}

#[test]
fn a_member_in_a_terminal_is_listed_and_takes_faults() {
    let mut page = Page::new(Config { kube: false, members: 1, ..Config::default() }, 2);
    let id = page.enter(
        1,
        "etcdctl member add n --learner --peer-urls http://127.0.0.1:3380 | awk 'NR==1 {print $2}'",
    );
    assert_eq!(rows(&mut page)[1], (id.trim().to_owned(), RaftRole::Stopped));
    assert_eq!(page.query(ClusterQuery {}).members[1].standing, Standing::Learner);
    page.enter(
        2,
        "etcd --name n --listen-client-urls http://127.0.0.1:3379 --advertise-client-urls http://127.0.0.1:3379 \
         --listen-peer-urls http://127.0.0.1:3380 --initial-cluster m1=http://127.0.0.1:2380,n=http://127.0.0.1:3380 \
         --initial-cluster-state existing 2> log & sleep 2",
    );
    assert_eq!(rows(&mut page)[1], ("n@1".to_owned(), RaftRole::Learner));
    page.enter(1, &format!("etcdctl member promote {}; sleep 1", id.trim()));
    page.fault(Fault::Lead { process: "n@1".into() });
    page.pass(1);
    assert_eq!(
        rows(&mut page),
        [("m1".to_owned(), RaftRole::Follower), ("n@1".to_owned(), RaftRole::Leader)]
    );
    assert_eq!(page.enter(1, "etcdctl put a 1").trim(), "OK");
    let trace = page.writes()[0].trace;
    assert!(page.path(Some(trace)).spans.iter().any(|span| span.process == "n@1"));

    page.fault(Fault::Crash { process: "n@1".into() });
    assert_eq!(rows(&mut page)[1], ("n@1".to_owned(), RaftRole::Stopped));
    let logs = page.query(ReplicationQuery { selected: None });
    let entry = logs.write.unwrap().entry;
    assert_eq!(logs.members[1].term_at(entry.index), Some(entry.term), "its log is read from its WAL");
    page.fault(Fault::Restart { process: "n@1".into() });
    page.pass(5);
    assert_eq!(page.enter(1, "etcdctl put a 2").trim(), "OK");
    page.enter(2, "kill %1; sleep 1");
    assert_eq!(rows(&mut page)[1], ("n".to_owned(), RaftRole::Stopped));
}
