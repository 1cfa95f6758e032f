//! What a trace records about its request: what it can change, and which command sent it.

use crate::common::Page;
use protocol::Config;
use sim::{TraceId, TraceRecord};
use trace::Modifies::{Keys, Member, Metadata, Nothing};

fn etcd(terminals: u32) -> Page {
    Page::new(Config { kube: false, ..Config::default() }, terminals)
}

/// Returns the newest request of the user.
fn newest(page: &Page) -> TraceRecord {
    let recorder = page.session.world().sim().trace();
    recorder.scan(TraceId(0), |all| all.rfind(|t| t.client.is_user()).cloned()).expect("a request")
}

#[test]
fn a_command_is_classified_by_the_methods_that_it_calls() {
    let mut page = etcd(1);
    for (command, modifies) in [
        ("id=$(etcdctl lease grant 60 | cut -d' ' -f2)", Metadata),
        ("etcdctl lease keep-alive --once $id", Member),
        ("etcdctl lease list", Nothing),
        ("etcdctl lease revoke $id", Keys),
        ("etcdctl snapshot save backup.db", Nothing),
        ("etcdctl del list", Keys),
        ("etcdctl get put", Nothing),
        ("printf '\\nget a\\n\\n\\n' | etcdctl txn", Nothing),
        ("printf '\\nget a\\n\\nput a 1\\n\\n' | etcdctl txn", Keys),
        ("etcdctl alarm list", Nothing),
        ("etcdctl endpoint health", Nothing),
        ("etcdctl role add reader", Metadata),
        ("etcdctl role get reader", Nothing),
        ("etcdctl defrag", Member),
    ] {
        page.enter(1, command);
        assert_eq!(newest(&page).modifies, modifies, "{command}");
    }
}
