//! What the page shows of the controllers' requests, which are protobuf.

use crate::common::Page;
use protocol::Config;
use protocol::explanation::{ResponseBody, Summary};
use protocol::query::{Form, Path, Source, StageQuery, ValueQuery};
use sim::TraceId;
use trace::{Phase, Stage};

/// Runs `script`, and returns the last request with this method whose path contains `resource`.
fn request(script: &str, method: &str, resource: &str) -> (Page, Path) {
    let mut page = Page::new(Config::default(), 1);
    page.enter(1, script);
    page.pass(5);
    let trace = page.session.world().sim().trace().scan(TraceId(0), |all| {
        all.rev().find(|t| t.request.verb() == method && t.request.path().contains(resource)).map(|t| t.id.0)
    });
    let path = page.path(Some(trace.unwrap()));
    (page, path)
}

fn span(path: &Path, stage: Stage) -> u64 {
    path.spans.iter().find(|span| span.stage == stage).unwrap().span
}

#[test]
fn a_binary_body_is_decoded_in_the_summary_and_separate_from_the_head() {
    let (mut page, path) = request("kubectl run web --image=nginx", "POST", "/binding");
    let Some(Summary::Request(summary)) = path.explanation.summary(Phase::Request) else { panic!() };
    let body = summary.body.as_ref().unwrap();
    assert_eq!(body.form, Form::Protobuf);
    assert!(body.head.starts_with(r#"{"kind":"Binding","apiVersion":"v1","metadata":{"name":"web""#));

    let query =
        StageQuery { trace: Some(path.request.trace), span: span(&path, Stage::Http), at: 0, len: 4096 };
    let stage = page.query(query);
    let head = String::from_utf8(stage.before.unwrap().data).unwrap();
    assert!(
        head.contains("application/vnd.kubernetes.protobuf, */*") && head.ends_with("\r\n\r\n"),
        "{head}"
    );
    assert_eq!(
        stage.body.map(|layer| (layer.name, layer.total as usize)),
        Some(("v1.Binding".into(), body.bytes))
    );
}

#[test]
fn bytes_shows_the_object_in_a_watch_event_and_not_the_stored_one() {
    let (mut page, path) = request("kubectl create role r --verb=get --resource=pods", "POST", "/roles");
    let source = Source::Request { trace: Some(path.request.trace), span: Some(span(&path, Stage::Watcher)) };
    let value = page.query(ValueQuery { source, outline: true, len: 4096 });
    let names: Vec<_> = value.layers.iter().map(|layer| &layer.name).collect();
    assert_eq!(names, ["YAML", "v1.PartialObjectMetadata", "v1.WatchEvent"]);
    assert!(value.layers[2].data.ends_with(&value.layers[1].data));
}

#[test]
fn bytes_shows_a_json_watch_event_as_it_was_sent() {
    let script = "kubectl get configmaps -w -o json & sleep 1; kubectl create configmap c";
    let (mut page, path) = request(script, "POST", "/configmaps");
    let watchers = path.spans.iter().filter(|span| span.stage == Stage::Watcher);
    let events = watchers.map(|span| {
        let source = Source::Request { trace: Some(path.request.trace), span: Some(span.span) };
        let value = page.query(ValueQuery { source, outline: true, len: 4096 });
        value.layers[1].data.clone()
    });
    assert_eq!(events.filter(|event| event.starts_with(br#"{"type":"ADDED","object":"#)).count(), 1);
}

#[test]
fn the_garbage_collector_receives_only_metadata() {
    let script =
        "kubectl create deployment web --image=nginx; sleep 1; kubectl delete deploy web --cascade=orphan";
    let (_, path) = request(script, "PATCH", "/replicasets/");
    let Some(Summary::Respond(respond)) = path.explanation.summary(Phase::Respond) else { panic!() };
    assert!(matches!(respond.body, ResponseBody::Object { metadata_only: true, .. }), "{respond:?}");
}
