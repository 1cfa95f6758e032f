//! The load that `cargo xtask bench` measures: clients that create Pods through the whole path, each as fast as it is answered.
//! Clocks belong to the caller: `benches/path.rs` natively, `tests/e2e/bench.mjs` around this crate as a module.

#![warn(missing_docs)]

use kube_client::transport::HttpClient;
use protocol::Config;
use session::World;
use sim::Detail;
use wire::http::Request;

/// Clients that create at the same time.
pub const CLIENTS: u32 = 64;

/// A cluster of three members that is ready for commands: with controllers and a node, or a bare API server.
pub fn world(controllers: bool, detail: Detail) -> World {
    // Without controllers no namespace has the ServiceAccount that Pods are given.
    let flags = if controllers { "" } else { "--disable-admission-plugins=ServiceAccount" };
    let config = Config {
        controllers,
        nodes: u8::from(controllers),
        apiserver_flags: flags.to_owned(),
        ..Config::default()
    };
    let world = World::start(config, None).expect("a plain configuration");
    world.sim().trace().set_detail(detail);
    world
}

/// A Pod of about 1.5 KB once it is stored.
fn pod(name: &str) -> Request {
    let note = "x".repeat(700);
    let body = format!(
        r#"{{"apiVersion":"v1","kind":"Pod","metadata":{{"name":"{name}","labels":{{"app":"bench"}},"annotations":{{"note":"{note}"}}}},"spec":{{"automountServiceAccountToken":false,"containers":[{{"name":"c","image":"registry.k8s.io/pause:3.10"}}]}}}}"#
    );
    Request::new("POST", "/api/v1/namespaces/default/pods")
        .with_header("Content-Type", "application/json")
        .with_body(body.into_bytes())
}

/// Creates `each` Pods by each client, one after another; `round` makes their names new.
pub fn create(w: &World, round: u32, clients: u32, each: u32) {
    let client = |c| {
        let process = w.sim().process(&format!("client-{c}"));
        let http = HttpClient::new(w.sim(), &process, "127.0.0.1:6443")
            .with_tls()
            .with_certificate("CN=bench,O=system:masters");
        process.spawn(async move {
            for i in 0..each {
                let answer = http.request(None, pod(&format!("p-{round}-{c}-{i}"))).await.expect("an answer");
                assert_eq!(answer.status, 201, "{}", String::from_utf8_lossy(&answer.body));
            }
        })
    };
    let tasks: Vec<_> = (0..clients).map(client).collect();
    w.sim().block_on(async move {
        for t in tasks {
            t.await.expect("no client ends early");
        }
    });
}

/// The module's functions: a world is kept between calls, so that the caller may look at its clock.
#[cfg(target_arch = "wasm32")]
mod module {
    use super::*;
    use engine as _; // its allocator
    use std::cell::RefCell;

    thread_local!(static WORLD: RefCell<Option<World>> = const { RefCell::new(None) });

    /// [`super::world`] with everything traced, or summaries only.
    #[unsafe(no_mangle)]
    extern "C" fn world(controllers: bool, summary: bool) {
        let detail = if summary { Detail::Summary } else { Detail::Full };
        WORLD.set(None);
        WORLD.set(Some(super::world(controllers, detail)));
    }

    /// [`super::create`] in that world.
    #[unsafe(no_mangle)]
    extern "C" fn create(round: u32, clients: u32, each: u32) {
        WORLD.with_borrow(|w| super::create(w.as_ref().expect("a world"), round, clients, each));
    }
}
