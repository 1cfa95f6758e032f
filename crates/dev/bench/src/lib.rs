//! The benchmark workload: closed-loop clients that create Pods through the whole write path, and a rollout.
//!
//! The caller measures time: `benches/write_path.rs` natively, and `tests/bench/engine.bench.ts` in Chromium.

#![warn(missing_docs)]

use cluster::{ScriptStatus, World};
use kube_client::transport::HttpClient;
use protocol::Config;
use protocol::sizing::{Plan, Tier};
use sim::Detail;
use wire::http::Request;

/// Number of concurrent clients in the throughput benchmark.
pub const CLIENTS: u32 = 64;

/// Starts a three-member cluster, either with controllers and a node or with only an API server.
pub fn world(controllers: bool, detail: Detail) -> World {
    // Without controllers, nothing creates the default ServiceAccount.
    let flags = if controllers { "" } else { "--disable-admission-plugins=ServiceAccount" };
    let config = Config {
        controllers,
        nodes: u16::from(controllers),
        apiserver_flags: flags.to_owned(),
        ..Config::default()
    };
    let world = World::start(config, None).expect("valid configuration");
    world.sim().trace().set_detail(detail);
    world
}

/// Builds a create request for a Pod whose stored size is about 1.5 KB.
fn pod(name: &str) -> Request {
    let note = "x".repeat(700);
    let body = format!(
        r#"{{"apiVersion":"v1","kind":"Pod","metadata":{{"name":"{name}","labels":{{"app":"bench"}},"annotations":{{"note":"{note}"}}}},"spec":{{"automountServiceAccountToken":false,"containers":[{{"name":"c","image":"registry.k8s.io/pause:3.10"}}]}}}}"#
    );
    Request::new("POST", "/api/v1/namespaces/default/pods")
        .with_header("Content-Type", "application/json")
        .with_body(body.into_bytes())
}

/// Runs `clients` concurrent clients that create `each` Pods in sequence. `round` keeps the names unique.
pub fn create(w: &World, round: u32, clients: u32, each: u32) {
    send(w, round, clients, each, pod);
}

/// Starts a three-member cluster with only an API server, which encrypts Secrets with `provider` (YAML in flow style).
pub fn encrypting_world(provider: &str) -> World {
    let encryption = Some(format!(
        "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\n\
         resources: [{{resources: [secrets], providers: [{provider}]}}]"
    ));
    let config = Config { controllers: false, nodes: 0, encryption, ..Config::default() };
    let world = World::start(config, None).expect("valid configuration");
    world.sim().trace().set_detail(Detail::Summary);
    world
}

/// Runs `clients` concurrent clients that each create `each` Secrets of 300 bytes.
pub fn create_secrets(w: &World, clients: u32, each: u32) {
    send(w, 0, clients, each, |name| {
        let body =
            format!(r#"{{"metadata":{{"name":"{name}"}},"data":{{"token":"{}"}}}}"#, "eHh4".repeat(100));
        Request::new("POST", "/api/v1/namespaces/default/secrets")
            .with_header("Content-Type", "application/json")
            .with_body(body.into_bytes())
    });
}

/// Sends `request` for `clients` × `each` names, and checks that each creates an object.
fn send(w: &World, round: u32, clients: u32, each: u32, request: fn(&str) -> Request) {
    let client = |c| {
        let process = w.sim().process(&format!("client-{c}"));
        let http = HttpClient::new(w.sim(), &process, "127.0.0.1:6443")
            .with_tls()
            .with_certificate("CN=bench,O=system:masters");
        process.spawn(async move {
            for i in 0..each {
                let response =
                    http.request(None, request(&format!("p-{round}-{c}-{i}"))).await.expect("request failed");
                assert_eq!(response.status, 201, "{}", String::from_utf8_lossy(&response.body));
            }
        })
    };
    let tasks: Vec<_> = (0..clients).map(client).collect();
    w.sim().block_on(async move {
        for t in tasks {
            t.await.expect("client was cancelled");
        }
    });
}

/// Starts a three-member cluster with controllers and 50 hollow nodes.
pub fn rollout_world() -> World {
    World::start(Config { nodes: 50, hollow: true, ..Config::default() }, None).expect("valid configuration")
}

/// Creates a Deployment with kubectl and waits until its `replicas` are available.
pub fn rollout(w: &World, replicas: u32) {
    let script =
        format!("kubectl create deploy w --image=x --replicas={replicas} && kubectl rollout status deploy w");
    let (output, status) = w.script_output(&script);
    assert_eq!(status, ScriptStatus::Exited(0), "{output}");
}

/// Runs a tier of the sizing lab: the load, then ten virtual minutes.
pub fn size(tier: Tier) {
    let plan = Plan { parameters: tier.parameters(), divisor: 1 };
    let report = sizing::SizingRun::start(plan).expect("valid parameters").finish();
    assert_eq!(report.measured.first_error, None);
}
