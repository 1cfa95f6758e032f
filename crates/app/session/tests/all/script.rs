//! Scripts on an etcd-only cluster, and their traces.

use cluster::{ScriptStatus, World};
use protocol::Config;
use session::traces_data;
use trace::{Attribute, Client, Request, Stage};

fn world(seed: u64) -> World {
    let config = Config { seed, kube: false, ..Config::default() };
    World::start(config, None).expect("a plain configuration")
}

const PIYO: &str = "etcdctl put /test/piyo piyo
etcdctl put /test/piyo2 piyo2
etcdctl put /test/piyo3 piyo3
etcdctl put /test/piyo again
etcdctl get --prefix /test --sort-by=CREATE
etcdctl get /test/piyo --rev 2 --print-value-only
etcdctl get --prefix /test --keys-only
etcdctl get /none
etcdctl get /test/piyo -w fields | tail -n +5
";

#[test]
fn the_articles_keys_in_an_empty_store() {
    let script = PIYO.lines().take(8).collect::<Vec<_>>().join("\n");
    let (out, ended) = world(1).script_output(&script);
    assert_eq!(ended, ScriptStatus::Exited(0));
    let expected = "OK\nOK\nOK\nOK\n/test/piyo\nagain\n/test/piyo2\npiyo2\n/test/piyo3\npiyo3\npiyo\n/test/piyo\n\n/test/piyo2\n\n/test/piyo3\n\n";
    assert_eq!(out, expected);
}

#[test]
fn the_same_seed_gives_the_same_bytes() {
    let run = |seed| {
        let w = world(seed);
        let (out, _) = w.script_output(PIYO);
        (out, w.save().to_bytes(), traces_data(w.sim()), w.sim().event())
    };
    for seed in 0..10 {
        assert!(run(seed) == run(seed), "seed {seed}");
    }
}

#[test]
fn a_trace_is_a_line_of_otlp() {
    let sim = sim::Sim::new(1);
    let request = sim.trace().begin(Request::etcdctl("put", "\"a\""), Client::Etcdctl);
    let outer = sim.trace().stage_span(&request, Stage::Response, "m1");
    outer.record(|| Attribute::Warning("a".into()));
    outer.record(|| Attribute::Response { code: 201, content_type: None });
    outer.record(|| Attribute::Warning("b".into()));
    sim.trace().span(&outer.ctx(), "inner", "m2").record_output(|| b"k8s".to_vec());
    let line: serde_json::Value = serde_json::from_str(&traces_data(&sim)).expect("JSON");
    let at = |path: &str| line.pointer(&format!("/resourceSpans/0/{path}")).and_then(|v| v.as_str());
    let span = |path: &str| at(&format!("scopeSpans/0/spans/{path}"));
    assert_eq!(at("resource/attributes/1/value/stringValue"), Some("etcdctl put \"a\""));
    assert_eq!(span("0/name"), Some("response"));
    assert_eq!(span("0/attributes/1/key"), Some("warning"));
    assert_eq!(span("0/attributes/2/key"), Some("status"));
    assert_eq!(span("0/attributes/2/value/stringValue"), Some("201"));
    assert_eq!(span("0/startTimeUnixNano"), Some("1767225600000000000"));
    assert_eq!(span("0/attributes/1/value/arrayValue/values/1/stringValue"), Some("b"));
    assert_eq!(span("1/parentSpanId"), Some("0000000000000001"));
    assert_eq!(span("1/attributes/1/value/intValue"), Some("3"));
    assert_eq!(span("1/attributes/2/value/stringValue"), Some("azhz"));
}
