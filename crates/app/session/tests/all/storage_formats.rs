//! Storage formats and versions as the page shows them: CBOR, the comparison of encodings, and changes on read.

use crate::common::Page;
use protocol::query::StorageSupport::{ByDefault, Never, WithFeatureGate, WithFlag};
use protocol::query::{Form, NowQuery, Origin, Role, Source, StageDetail, StageQuery, Value, ValueQuery};
use protocol::{Command, ViewCommand};
use trace::Stage;

const KEY: &str = "/registry/t.io/jars/default/a";
const CREATE: &str = r#"echo '{"apiVersion":"t.io/v1","kind":"Jar","metadata":{"name":"a"},"spec":{"color":"teal"}}' | kubectl create -f -"#;

/// Defines `jars` in the versions v1, which is stored, and v2. `extra` is added to the CRD's spec.
fn define(page: &mut Page, properties: &str, extra: &str) {
    let version = |name: &str, storage: bool| {
        format!(
            r#"{{"name":"{name}","served":true,"storage":{storage},"schema":{{"openAPIV3Schema":{{"type":"object","properties":{{"spec":{{"type":"object","properties":{{{properties}}}}}}}}}}}}}"#
        )
    };
    let (v1, v2) = (version("v1", true), version("v2", false));
    let out = page.enter(1, &format!(
        r#"echo '{{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{{"name":"jars.t.io"}},"spec":{{"group":"t.io","scope":"Namespaced","names":{{"plural":"jars","kind":"Jar"}},"versions":[{v1},{v2}]{extra}}}}}' | kubectl apply -f -; sleep 3"#
    ));
    assert!(out.contains("customresourcedefinition.apiextensions.k8s.io/jars.t.io c"), "{out}");
}

fn page_with_jars(cbor: bool) -> Page {
    let mut page = Page::bare(1, 1);
    if cbor {
        let flag = "--feature-gates=CBORServingAndStorage=true";
        page.enter(1, &format!(r"sed -i '/etcd-servers/a\    - {flag}' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 60"));
    }
    define(&mut page, r#""color":{"type":"string"}"#, "");
    page
}

/// Runs a command and returns the first `stage` of its request.
fn stage_of(page: &mut Page, command: &str, stage: Stage) -> StageDetail {
    page.enter(1, command);
    let now = page.query(NowQuery {});
    let span = page.path(now.typed).spans.iter().find(|span| span.stage == stage).expect("the stage").span;
    page.query(StageQuery { trace: now.typed, span, at: 0, len: 65_536 })
}

fn value(page: &mut Page, source: Source) -> Value {
    page.query(ValueQuery { source, outline: true, len: 65_536 })
}

fn pasted(page: &mut Page, command: &str) -> Value {
    page.enter(1, &format!("{command} > pasted"));
    let data = page.session.world().files().read(&cluster::home_path("pasted")).expect("written").to_vec();
    page.session.handle(Command::View(ViewCommand::SetDecoderInput { data }));
    value(page, Source::DecoderInput { number: 1, key: String::new(), config: String::new() })
}

/// Returns the key and header, and the content, of `spec.color` in the CBOR layer.
fn color_bytes(value: &Value) -> [&[u8]; 2] {
    let field = value.fields.iter().position(|field| field.path == "spec.color").expect("the field");
    assert_eq!(value.fields[field].value, "teal");
    let layer = value.layers.iter().find(|layer| layer.form == Form::Cbor).expect("a CBOR layer");
    [Role::Tag, Role::Value].map(|role| {
        let mark = layer.marks.iter().find(|m| m.field as usize == field && m.role == role).expect("a mark");
        &layer.data[mark.start as usize..mark.end as usize]
    })
}

#[test]
fn cbor_fields_are_linked_to_their_bytes() {
    let mut page = page_with_jars(true);
    let codec = stage_of(&mut page, CREATE, Stage::Codec);
    let output = codec.after.expect("the encoded object");
    let used = codec.encodings.iter().find(|encoding| encoding.used).expect("the format in use");
    assert_eq!((output.form, used.form, used.size), (Form::Cbor, Form::Cbor, Some(output.total)));

    let expected = [&b"\x45color\x44"[..], b"teal"];
    assert_eq!(color_bytes(&value(&mut page, Source::Stored { key: KEY.into(), revision: None })), expected);
    for output in ["", "-w json", "--print-value-only | hexdump -C", "--print-value-only | base64"] {
        let value = pasted(&mut page, &format!("etcdctl get {KEY} {output}"));
        assert_eq!((color_bytes(&value), &value.error), (expected, &None), "{output}");
    }
    let truncated = pasted(&mut page, &format!("etcdctl get {KEY} --print-value-only | head -c 40"));
    assert_eq!(truncated.error.as_deref(), Some("unable to determine group/version/kind: unexpected EOF"));
}

#[test]
fn cbor_in_http_is_reported() {
    let mut page = page_with_jars(true);
    for (header, expected) in [
        ("Accept: application/cbor", "501"),
        ("Content-Type: application/cbor", "501"),
        ("Accept: application/cbor, application/json", "JarList"),
    ] {
        let url = "https://127.0.0.1:6443/apis/t.io/v1/jars";
        let out = page
            .enter(1, &format!("curl -ski -H 'Authorization: Bearer etcdscope-admin' -H '{header}' {url}"));
        assert!(
            out.contains("not modelled here: CBOR requests and responses") && out.contains(expected),
            "{out}"
        );
    }
}

#[test]
fn encodings_say_what_each_resource_can_be_stored_as() {
    let mut page = page_with_jars(false);
    for (command, support, used) in [
        ("kubectl create configmap a", [ByDefault, WithFlag, Never], Form::Protobuf),
        ("kubectl label crd jars.t.io a=b", [Never, ByDefault, Never], Form::Json),
        (CREATE, [Never, ByDefault, WithFeatureGate], Form::Json),
    ] {
        let codec = stage_of(&mut page, command, Stage::Codec);
        let found: Vec<_> = codec.encodings.iter().map(|encoding| encoding.support).collect();
        assert_eq!(found, support, "{command}");
        let in_use: Vec<_> = codec.encodings.iter().filter(|e| e.used).map(|e| (e.form, e.size)).collect();
        assert_eq!(in_use, [(used, codec.span.after)], "{command}");
        assert_eq!(codec.encodings[0].size.is_none(), command == CREATE);
    }
}

#[test]
fn a_read_shows_what_was_defaulted_and_pruned() {
    let mut page = page_with_jars(false);
    page.enter(1, CREATE);
    page.enter(1, "kubectl create configmap a");
    define(&mut page, r#""lid":{"type":"string","default":"tin"}"#, "");
    let changes = stage_of(&mut page, "kubectl get jar a", Stage::Deserialize).changes;
    let found: Vec<_> = changes[1..].iter().map(|c| (&*c.path, c.after.as_deref(), c.origin)).collect();
    assert_eq!(found, [("spec.color", None, Origin::System), ("spec.lid", Some("tin"), Origin::Defaults)]);

    let changes = stage_of(&mut page, "kubectl get configmap a", Stage::Deserialize).changes;
    assert_eq!(changes.iter().map(|c| &*c.path).collect::<Vec<_>>(), ["metadata.resourceVersion"]);
}

#[test]
fn a_conversion_webhook_is_reported_instead_of_skipped() {
    let mut page = page_with_jars(false);
    page.enter(1, CREATE);
    let webhook = r#","conversion":{"strategy":"Webhook","webhook":{"conversionReviewVersions":["v1"],"clientConfig":{"url":"https://example.com/convert"}}}"#;
    define(&mut page, r#""color":{"type":"string"}"#, webhook);
    assert!(page.enter(1, "kubectl get jars.v1.t.io a -o name").contains("jar.t.io/a"));
    let create = CREATE.replace("t.io/v1", "t.io/v2").replace(r#""a""#, r#""b""#);
    for command in [
        "kubectl get jars.v2.t.io a",
        "kubectl get jars.v2.t.io",
        "kubectl label jars.v2.t.io a x=y",
        &create,
    ] {
        let out = page.enter(1, command);
        assert!(out.contains("Kind=Jar failed: not modelled here: conversion webhooks"), "{command}: {out}");
    }
}
