//! Concurrent writes to one object: responses and retries.

use crate::common::World;
use apimachinery::json::Json;
use futures::future::join;
use sim::{Ctx, Duration};
use wire::http::Request;

const PATH: &str = "/api/v1/namespaces/default/configmaps/c";

/// Sends two requests concurrently, and returns their statuses, bodies and traces, ordered by status.
fn race(w: &World, method: &str, kind: &str, bodies: [String; 2]) -> Vec<(u16, Json, Ctx)> {
    let send = |body: &String| {
        let ctx = w.sim.trace().begin(trace::Request::http(method, PATH), trace::Client::Kubectl);
        let req = Request::new(method, PATH)
            .with_header("Content-Type", kind)
            .with_header("Accept", "application/json")
            .with_body(body.as_bytes().to_vec());
        let client = w.client.clone();
        async move {
            let resp = client.request(Some(ctx), req).await.expect("a response");
            (resp.status, Json::parse(&resp.body).expect("JSON"), ctx)
        }
    };
    let (a, b) = (send(&bodies[0]), send(&bodies[1]));
    let (a, b) = w.sim.block_on(async move { join(a, b).await }).expect("the simulation stalled");
    let mut both = vec![a, b];
    both.sort_by_key(|(status, ..)| *status);
    both
}

/// Returns the highest attempt number in a trace.
fn attempts(w: &World, ctx: Ctx) -> u32 {
    let trace = w.sim.trace().get(ctx.trace).expect("a trace");
    trace.spans.iter().map(|span| span.attributes.attempt()).max().unwrap_or(0)
}

#[test]
fn concurrent_put_conflicts_and_patch_retries() {
    let w = World::new();
    w.namespace("default");
    let body = r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"c"},"data":{"n":"0"}}"#;
    let created = w.post("/api/v1/namespaces/default/configmaps", body);
    let with = |n: &str| {
        let mut o = created.clone();
        o.set_at("data.n", n);
        o.to_text()
    };
    let replaced = race(&w, "PUT", "application/json", [with("1"), with("2")]);
    assert_eq!((replaced[0].0, replaced[1].0), (200, 409));
    assert_eq!(
        replaced[1].1.str_at("message"),
        "Operation cannot be fulfilled on configmaps \"c\": the object has been modified; please apply your \
         changes to the latest version and try again"
    );
    assert_eq!((attempts(&w, replaced[0].2), attempts(&w, replaced[1].2)), (1, 2));

    let patch = |name: &str| format!(r#"{{"data":{{"{name}":"x"}}}}"#);
    let patched = race(&w, "PATCH", "application/merge-patch+json", [patch("a"), patch("b")]);
    assert_eq!((patched[0].0, patched[1].0), (200, 200));
    let mut tries: Vec<u32> = patched.iter().map(|(_, _, ctx)| attempts(&w, *ctx)).collect();
    tries.sort_unstable();
    assert_eq!(tries, [1, 2]);
    let data = w.get(PATH).at("data").cloned().expect("data");
    assert_eq!((data.str_at("a"), data.str_at("b")), ("x", "x"));
}

#[test]
fn the_precondition_of_a_deletion_holds_until_the_key_is_removed() {
    let w = World::new();
    let mut rejected_by_storage = 0;
    for delay in (0..3000).step_by(250) {
        let name = format!("c{delay}");
        let body = format!(r#"{{"apiVersion":"v1","kind":"ConfigMap","metadata":{{"name":"{name}"}}}}"#);
        let created = w.post("/api/v1/namespaces/default/configmaps", &body);
        let path = format!("/api/v1/namespaces/default/configmaps/{name}");
        let version = created.str_at("metadata.resourceVersion");
        let delete = Request::new("DELETE", format!("{path}?resourceVersion={version}"));
        let patch = Request::new("PATCH", path)
            .with_header("Content-Type", "application/merge-patch+json")
            .with_body(r#"{"data":{"a":"b"}}"#);
        let (sim, client) = (w.sim.clone(), w.client.clone());
        let both = w.sim.block_on(async move {
            let patch = async {
                sim.sleep(Duration::from_micros(delay)).await;
                client.request(None, patch).await.expect("a response")
            };
            join(client.request(None, delete), patch).await
        });
        let (deleted, patched) = both.expect("the simulation stalled");
        let deleted = deleted.expect("a response");
        let statuses = (deleted.status, patched.status);
        assert!(matches!(statuses, (200, 404) | (409, 200)), "{statuses:?} after {delay} µs");
        rejected_by_storage +=
            u32::from(String::from_utf8_lossy(&deleted.body).contains("Precondition failed"));
    }
    assert!(rejected_by_storage > 0, "no patch came between the deletion's read and its transaction");
}

#[test]
fn marking_a_pod_for_deletion_does_not_fail_its_own_precondition() {
    let w = World::new();
    w.post("/api/v1/namespaces/default/serviceaccounts", r#"{"metadata":{"name":"default"}}"#);
    let pod = r#"{"metadata":{"name":"p"},"spec":{"containers":[{"name":"c","image":"i"}]}}"#;
    let created = w.post("/api/v1/namespaces/default/pods", pod);
    let version = created.str_at("metadata.resourceVersion");
    let (status, _) =
        w.call("DELETE", &format!("/api/v1/namespaces/default/pods/p?resourceVersion={version}"), "");
    assert_eq!((status, w.stored("/registry/pods/default/p")), (200, None));
}
