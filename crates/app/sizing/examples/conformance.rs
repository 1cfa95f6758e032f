//! The simulated side of `tests/conformance/cmd/sizing`, for the small tier. Prints JSON.
//!
//! `conformance requests` prints the load. `conformance result` runs it and prints what etcd then stores.

use protocol::sizing::{Plan, Tier};
use serde_json::{Value, json};
use sizing::workload::Workload;
use wire::http::Request;

fn encode(requests: impl IntoIterator<Item = Request>) -> Vec<Value> {
    let encode = |r: Request| {
        let body = String::from_utf8_lossy(&r.body);
        json!({"method": r.method, "target": r.target, "headers": r.headers, "body": body})
    };
    requests.into_iter().map(encode).collect()
}

fn requests(workload: Workload) -> Value {
    let steps =
        workload.steps().map(|s| json!({"nanos": s.at.as_nanos() as u64, "requests": encode(s.requests)}));
    json!({
        "members": workload.0.members,
        "seconds": workload.0.duration_minutes * 60,
        "setup": encode(workload.setup()),
        "objects": encode(workload.objects()),
        "watches": encode(workload.watches()),
        "steps": steps.collect::<Vec<_>>(),
    })
}

fn result(workload: Workload) -> Value {
    let mut run =
        sizing::SizingRun::start(Plan { parameters: workload.0, divisor: 1 }).expect("a tier is valid");
    let measured = run.finish().measured;
    assert_eq!(measured.first_error, None);
    let world = run.world();
    let script = format!("etcdctl compact --physical {} && etcdctl defrag", world.revision());
    let (output, status) = world.script_output(&script);
    assert_eq!(status, cluster::ScriptStatus::Exited(0), "{output}");
    let resources = measured.resources.iter().map(|r| {
        let prefix = sizing::key_prefix(r.resource);
        json!({"name": r.resource.name(), "prefix": prefix, "keys": r.keys, "bytes": r.stored_bytes})
    });
    json!({
        "resources": resources.collect::<Vec<_>>(),
        "size": measured.summary.db_size_bytes,
        "defragmented": world.etcd().with_backend(0, mvcc::Backend::size_in_use),
    })
}

fn main() {
    let workload = Workload(Tier::Small.parameters());
    match std::env::args().nth(1).as_deref() {
        Some("requests") => println!("{}", requests(workload)),
        Some("result") => println!("{}", result(workload)),
        _ => panic!("usage: conformance requests|result"),
    }
}
