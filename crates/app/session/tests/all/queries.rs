//! Query results after commands, steps and faults.

use crate::common::Page;
use protocol::explanation::{Share, Summary};
use protocol::query::{
    CacheQuery, EncryptionQuery, Form, KeyQuery, KeysQuery, Origin, Role, Source, StageDetail, StageQuery,
    Value, ValueQuery,
};
use protocol::{Command, Config, Event, Fault, Input, ViewCommand};
use trace::Stage;

const COLOR: &str = "apiVersion: v1
kind: ConfigMap
metadata:
  name: color
data:
  color: teal
";

const AESCBC: &str = "apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [configmaps]
  providers:
  - aescbc:
      keys:
      - name: key1
        secret: MTIzNDU2Nzg5MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTI=
  - identity: {}
";

impl Page {
    fn stored(&mut self, key: &str) -> Value {
        let source = Source::Stored { key: key.as_bytes().to_vec(), revision: None };
        self.query(ValueQuery { source, outline: true, len: 65_536 })
    }

    fn stage(&mut self, stage: Stage) -> StageDetail {
        let path = self.path(None);
        let stop = path.spans.iter().find(|s| s.stage == stage).unwrap_or_else(|| panic!("no {stage:?}"));
        self.query(StageQuery { trace: None, span: stop.span, at: 0, len: 65_536 })
    }
}

fn page_with_configmap(encryption: Option<&str>) -> Page {
    let encryption = encryption.map(str::to_owned);
    let mut page = Page::new(Config { nodes: 0, controllers: false, encryption, ..Config::default() }, 1);
    page.follow(1);
    page.input(Input::WriteFile { path: "~/color.yaml".into(), data: COLOR.as_bytes().to_vec() });
    let out = page.enter(1, "kubectl apply -f color.yaml");
    assert!(out.contains("configmap/color created"), "{out}");
    page
}

/// The bytes of a layer that belong to a field.
fn bytes(v: &Value, layer: usize, path: &str, role: Role) -> Vec<u8> {
    let field = v.fields.iter().position(|f| f.path == path).expect(path) as u32;
    let l = &v.layers[layer];
    let m = l.marks.iter().find(|m| m.field == field && m.role == role).expect("a mark");
    l.data[m.start as usize..m.end as usize].to_vec()
}

#[test]
fn words_complete_from_commands_resources_and_what_is_stored() {
    let mut page = page_with_configmap(None);
    let mut complete = |line: &str| {
        page.session.handle(Command::View(ViewCommand::Complete {
            request_id: 1,
            term: 1,
            line: line.to_owned(),
            at: line.len() as u32,
        }));
        let found = page.session.take_events().into_iter().find_map(|e| match e {
            Event::Completions { from, list, .. } => Some((from, list)),
            _ => None,
        });
        let (from, list) = found.expect("an answer");
        (from, list.into_iter().map(|s| s.text).collect::<Vec<_>>())
    };
    assert_eq!(complete("kubectl get configmaps col"), (23, vec!["color".to_owned()]));
    assert_eq!(complete("k get replicas"), (6, vec!["replicasets".to_owned()]));
    assert_eq!(complete("cat col"), (4, vec!["color.yaml".to_owned()]));
    assert_eq!(
        complete("etcdctl get /registry/configmaps/def"),
        (12, vec!["/registry/configmaps/default/color".to_owned()])
    );
    assert_eq!(complete("etcdctl get --keys"), (12, vec!["--keys-only".to_owned()]));
    assert_eq!(complete("echo x | hexd"), (9, vec!["hexdump".to_owned()]));
}

#[test]
fn a_request_is_shown_as_it_was_at_each_stage() {
    let mut page = page_with_configmap(Some(AESCBC));
    let mut layers = |stage: Stage| {
        let path = page.path(None);
        let span = path.spans.iter().find(|s| s.stage == stage).map(|s| s.span);
        let source = Source::Request { trace: None, span };
        let value = page.query(ValueQuery { source, outline: true, len: 65_536 });
        value.layers.into_iter().map(|l| l.name).collect::<Vec<_>>()
    };
    let ciphertext = "k8s:enc:aescbc:v1:key1:";
    assert_eq!(layers(Stage::Http), ["HTTP/2"]);
    assert_eq!(layers(Stage::Mutate), ["YAML", "JSON"]);
    assert_eq!(layers(Stage::Codec), ["YAML", "v1.ConfigMap"]);
    assert_eq!(layers(Stage::Transformer), ["YAML", "v1.ConfigMap", ciphertext]);
    assert_eq!(layers(Stage::ClientTxn), ["YAML", "v1.ConfigMap", ciphertext, "etcdserverpb.TxnRequest"]);
    assert_eq!(layers(Stage::Mvcc), ["YAML", "v1.ConfigMap", ciphertext, "mvccpb.KeyValue"]);
    assert_eq!(layers(Stage::Response), ["YAML", "JSON"]);
}

#[test]
fn a_field_is_found_in_every_form_of_a_stored_value() {
    let mut page = page_with_configmap(None);
    let v = page.stored("/registry/configmaps/default/color");
    let forms: Vec<Form> = v.layers.iter().map(|l| l.form).collect();
    assert_eq!(forms, [Form::Yaml, Form::Protobuf, Form::Message]);
    assert_eq!(v.layers[1].name, "v1.ConfigMap");
    for layer in 0..3 {
        assert_eq!(bytes(&v, layer, "data.color", Role::Value), b"teal", "layer {layer}");
    }
    let origin = |path: &str| v.fields.iter().find(|f| f.path == path).map(|f| f.origin);
    assert_eq!(origin("data.color"), Some(Origin::User));
    assert_eq!(origin("metadata.uid"), Some(Origin::System));
    assert_eq!(origin("metadata.managedFields[0].manager"), Some(Origin::ManagedFields));
}

#[test]
fn in_ciphertext_a_field_is_the_blocks_that_hold_it() {
    let mut page = page_with_configmap(Some(AESCBC));
    let v = page.stored("/registry/configmaps/default/color");
    assert_eq!(v.error, None);
    let forms: Vec<Form> = v.layers.iter().map(|l| l.form).collect();
    assert_eq!(forms, [Form::Yaml, Form::Protobuf, Form::Stored, Form::Message]);
    let ciphertext = &v.layers[2];
    assert_eq!(ciphertext.name, "k8s:enc:aescbc:v1:key1:");
    assert_eq!(ciphertext.data[..23], *b"k8s:enc:aescbc:v1:key1:");
    assert_eq!((ciphertext.block, ciphertext.block_start), (16, 23 + 16));
    let names: Vec<&str> = ciphertext.parts.iter().map(|p| p.name.as_str()).collect();
    assert_eq!(names, ["prefix", "key", "iv", "ciphertext"]);
    // These blocks cover the field's value, without its tag and its key.
    let field = v.fields.iter().position(|f| f.path == "data.color").expect("the field") as u32;
    let mine = |l: &protocol::query::Layer, role| {
        l.marks
            .iter()
            .filter(|m| m.field == field && m.role == role)
            .map(|m| (m.start, m.end))
            .collect::<Vec<_>>()
    };
    let plain = &v.layers[1];
    let (start, end) = mine(plain, Role::Value)[0];
    let block = |byte: u32| 39 + byte / 16 * 16;
    assert_eq!(mine(ciphertext, Role::Covers), [(block(start), block(end - 1) + 16)]);
}

#[test]
fn stages_report_changes_and_origins() {
    let mut page = page_with_configmap(None);
    let s = page.stage(Stage::Strategy);
    let uid = s.changes.iter().find(|c| c.path == "metadata.uid").expect("the uid is new");
    assert_eq!((uid.before.as_deref(), uid.origin), (None, Origin::System));
    assert_eq!(uid.after.as_ref().map(String::len), Some(36));

    let s = page.stage(Stage::Codec);
    let after = s.after.expect("bytes");
    assert_eq!((after.form, &after.data[..4]), (Form::Protobuf, b"k8s\0".as_slice()));
    let explanation = page.path(None).explanation;
    let Some(Summary::Encode(codec)) = explanation.summary(trace::Phase::Encode) else {
        panic!("not encoded")
    };
    assert_eq!(codec.shares.iter().map(|(_, n)| n).sum::<usize>(), after.total as usize);
    assert!(codec.shares.iter().any(|(share, n)| *share == Share::Annotation && *n > 100));

    for (stage, side) in [(Stage::ClientTxn, 0), (Stage::Propose, 1), (Stage::Append, 1), (Stage::Mvcc, 1)] {
        let s = page.stage(stage);
        let l = if side == 0 { s.before } else { s.after }.expect("a message");
        assert_eq!(l.form, Form::Message);
        let field = s.fields.iter().position(|f| f.path == "data.color").expect("the field") as u32;
        let m = l.marks.iter().find(|m| m.field == field && m.role == Role::Value).expect("a mark");
        assert_eq!(&l.data[m.start as usize..m.end as usize], b"teal", "{stage:?} {}", l.name);
    }
    let s = page.stage(Stage::Kubectl);
    let manifest = s.before.expect("the manifest");
    assert!(String::from_utf8_lossy(&manifest.data).contains("teal"));
    assert_eq!(s.after.map(|l| l.form), Some(Form::Http));
}

#[test]
fn enabling_encryption_affects_later_writes() {
    let mut page = page_with_configmap(None);
    page.input(Input::Encryption { config: Some(AESCBC.to_owned()), server: None });
    let out = page.enter(1, "sleep 20; kubectl get cm color -o yaml | kubectl replace -f -");
    assert!(out.contains("configmap/color replaced"), "{out}");
    let v = page.stored("/registry/configmaps/default/color");
    assert_eq!(v.layers.len(), 4, "{:?}", v.error);
    assert_eq!(v.layers[2].name, "k8s:enc:aescbc:v1:key1:");
}

#[test]
fn a_get_reports_the_revision_that_was_read_and_not_the_objects() {
    let mut page = page_with_configmap(None);
    let version = |page: &mut Page, name: &str| -> u64 {
        let command = format!("kubectl get configmap {name} -o jsonpath={{.metadata.resourceVersion}}");
        page.enter(1, &command).trim().parse().unwrap()
    };
    page.enter(1, "kubectl create configmap later");
    let (color, later) = (version(&mut page, "color"), version(&mut page, "later"));
    assert!(color < later);
    for (query, source) in
        [("", trace::ReadSource::Etcd), ("?resourceVersion=0", trace::ReadSource::WatchCache)]
    {
        page.enter(1, &format!("kubectl get --raw '/api/v1/namespaces/default/configmaps/color{query}'"));
        let cache = page.query(CacheQuery { name: "configmaps".into(), window: Default::default() });
        let read = &cache.reads[0];
        assert_eq!(read.source, Some(source));
        assert!((later..=page.session.world().revision()).contains(&read.revision.unwrap()), "{read:?}");
    }
}

#[test]
fn reads_report_their_source_and_revision() {
    use protocol::query::watch_cache::{Closed, Rule};
    let mut page = page_with_configmap(None);
    let cache = |page: &mut Page| {
        page.query(CacheQuery { name: "configmaps".to_owned(), window: Default::default() })
    };
    page.enter(1, "kubectl get configmaps");
    let c = cache(&mut page);
    let r = &c.reads[0];
    assert_eq!(
        (r.verb.as_str(), r.source, r.rule),
        ("list", Some(trace::ReadSource::WatchCache), Rule::Latest)
    );
    assert!(r.revision >= r.etcd && r.etcd.is_some(), "{r:?}");
    assert!(c.store.iter().any(|(key, _)| key == "/configmaps/default/color"), "{:?}", c.store);

    page.enter(1, "kubectl get configmap color");
    let r = cache(&mut page).reads.remove(0);
    assert_eq!((r.verb.as_str(), r.source, r.rule), ("get", Some(trace::ReadSource::Etcd), Rule::Quorum));

    page.enter(1, "timeout 1 kubectl get configmaps -w; sleep 1");
    let gone = cache(&mut page).watchers.remove(0);
    assert_eq!((gone.client.as_str(), gone.closed.map(|c| c.0)), ("terminal 1", Some(Closed::Client)));

    // A restarted server lists at the latest revision, so earlier ones have expired.
    for fault in [
        Fault::Crash { process: "kube-apiserver".to_owned() },
        Fault::Restart { process: "kube-apiserver".to_owned() },
    ] {
        page.input(Input::Fault(fault));
    }
    page.enter(1, "sleep 20");
    page.enter(1, "kubectl get --raw '/api/v1/configmaps?watch=1&resourceVersion=1&timeoutSeconds=1'");
    let c = cache(&mut page);
    let r = &c.reads[0];
    assert_eq!((r.status().as_str(), r.rule), ("200, ERROR 410", Rule::Events));
    assert_eq!(r.error, format!("too old resource version: 1 ({})", c.oldest));
}

#[test]
fn bytes_from_elsewhere_are_decoded_or_the_failing_stage_is_named() {
    let mut page = page_with_configmap(Some(AESCBC));
    page.enter(1, "etcdctl get /registry/configmaps/default/color -w json > color.json");
    let json =
        page.session.world().files().read(&cluster::home_path("color.json")).expect("written").to_vec();
    page.session.handle(Command::View(ViewCommand::SetDecoderInput { data: json }));
    let mut own = |config: &str| {
        let source = Source::DecoderInput { number: 1, key: String::new(), config: config.to_owned() };
        page.query(ValueQuery { source, outline: true, len: 65_536 })
    };
    let found = |v: &Value| v.steps.iter().map(|s| s.found.clone()).collect::<Vec<_>>();
    let v = own(AESCBC);
    let all = ["etcdctl get -w json", "k8s:enc:aescbc:v1:key1:", "k8s\\0 runtime.Unknown", "v1 ConfigMap"];
    assert_eq!(found(&v), all);
    assert_eq!(v.title, "/registry/configmaps/default/color");
    assert_eq!(bytes(&v, 1, "data.color", Role::Value), b"teal");
    // By default, the cluster's configuration is used.
    assert_eq!(found(&own("")), all);
    let v = own(&AESCBC.replace("key1", "key2"));
    assert_eq!(v.error.as_deref(), Some("no matching key was found for the provided AES transformer"));
    assert_eq!(v.steps.last().map(|s| s.stage), Some(protocol::query::DecodeStage::Transformer));
    // A truncated dump is decoded partially.
    let head = own("").layers[1].data[..100].to_vec();
    page.session.handle(Command::View(ViewCommand::SetDecoderInput { data: head.clone() }));
    let source = Source::DecoderInput { number: 2, key: String::new(), config: String::new() };
    let v = page.query(ValueQuery { source, outline: true, len: 65_536 });
    assert_eq!(v.error.as_deref(), Some("unexpected EOF"));
    assert_eq!(bytes(&v, 1, "metadata.name", Role::Value), b"color");
    assert!(head.starts_with(&v.layers[1].data), "what was given is shown");
}

#[test]
fn stored_values_are_classified_by_staleness() {
    use protocol::query::encryption::{Rotation, StoredState};
    let mut page = page_with_configmap(None);
    page.input(Input::Encryption { config: Some(AESCBC.to_owned()), server: None });
    page.enter(1, "sleep 20");
    let query = EncryptionQuery { draft: Some(AESCBC.replace("key1", "key2")) };
    let encryption = |page: &mut Page| page.query(query.clone());
    let e = encryption(&mut page);
    assert_eq!(e.rules[0].prefixes, ["k8s:enc:aescbc:v1:key1:", ""]);
    let draft = e.draft.clone().expect("the query has a draft").expect("it is valid");
    assert_eq!(draft[0].prefixes, ["k8s:enc:aescbc:v1:key2:", ""]);
    let of = |e: &protocol::query::encryption::Encryption| {
        e.stored
            .iter()
            .flatten()
            .filter(|s| s.resource == "configmaps")
            .map(|s| (s.prefix.clone(), s.state))
            .collect::<Vec<_>>()
    };
    assert_eq!(of(&e), [("k8s\\0".to_owned(), StoredState::Stale)]);
    assert_eq!(e.rotation.iter().find(|s| s.next).map(|s| s.kind), Some(Rotation::Rewrite));
    page.enter(1, "kubectl get configmaps --all-namespaces -o json | kubectl replace -f -");
    let e = encryption(&mut page);
    assert_eq!(of(&e), [("k8s:enc:aescbc:v1:key1:".to_owned(), StoredState::Current)]);
}

#[test]
fn encryption_examples_contrast_the_users_values() {
    let mut page = page_with_configmap(None);
    let examples = |page: &mut Page| {
        let examples = page.query(EncryptionQuery { draft: None }).examples;
        examples.iter().map(|k| String::from_utf8_lossy(k).into_owned()).collect::<Vec<_>>()
    };
    let fallback = page.query(EncryptionQuery { draft: None }).fallback;
    assert!(examples(&mut page).is_empty() && fallback.is_some_and(|key| key.starts_with(b"/registry/")));
    page.enter(1, "kubectl create secret generic s");
    assert_eq!(examples(&mut page), ["/registry/secrets/default/s"]);
    page.enter(1, "kubectl delete secret s");
    page.input(Input::Encryption { config: Some(AESCBC.to_owned()), server: None });
    page.enter(1, "sleep 20; kubectl create configmap a; kubectl create configmap b");
    let key = |name| format!("/registry/configmaps/default/{name}");
    assert_eq!(examples(&mut page), [key("color"), key("b")]);
    page.enter(1, "kubectl label configmap color rewritten=yes");
    assert_eq!(examples(&mut page), [key("a"), key("b")]);
}

#[test]
fn files_are_renamed_and_removed() {
    let mut page = Page::bare(1, 1);
    page.enter(1, "echo a > a; echo b > b; mkdir d");
    let mut error = |input| {
        page.input(input);
        page.session.take_events().into_iter().find_map(|event| match event {
            Event::Rejected { reason, .. } => Some(reason),
            _ => None,
        })
    };
    let rename = |from: &str, to: &str| Input::RenameFile { from: from.into(), to: to.into() };
    assert_eq!(error(rename("~/a", "~/b")).as_deref(), Some("File exists"));
    assert_eq!(error(Input::RemoveFile { path: "~/d".into() }).as_deref(), Some("Is a directory"));
    assert_eq!(error(Input::RemoveFile { path: "~/b".into() }), None);
    assert_eq!(error(rename("~/a", "~/b")), None);
    assert_eq!(page.enter(1, "ls -d a b d 2>/dev/null; cat b"), "b\nd\na\n");
}

#[test]
fn revisions_list_changed_fields() {
    let mut page = page_with_configmap(None);
    let color = "/registry/configmaps/default/color";
    page.enter(1, "kubectl patch cm color -p 'data: {color: navy}'");
    page.enter(
        1,
        "kubectl label cm color example.com/tier=a b=c; etcdctl del /registry/configmaps/default/color",
    );
    let key = page.query(KeyQuery { key: color.into(), around: None, with_fields: true });
    let reported: Vec<_> = key
        .writes
        .iter()
        .map(|w| (w.recorded.as_ref().unwrap().writer.as_str(), w.fields.as_str()))
        .collect();
    assert_eq!(
        reported,
        [("etcdctl", ""), ("kubectl", "metadata.labels"), ("kubectl", "data.color"), ("kubectl", "")]
    );
}

#[test]
fn only_what_changes_a_disk_or_a_file_needs_saving() {
    let config = Config { kube: false, ..Config::default() };
    let mut page = Page::new(config, 1);
    page.enter(1, "sleep 5");
    for (line, dirty) in [("sleep 5; etcdctl get a", false), ("mkdir a", true), ("etcdctl put a 1", true)] {
        while !page.session.save().is_empty() {}
        page.enter(1, line);
        assert_eq!(page.session.progress().dirty, dirty, "{line}");
    }
}

#[test]
fn only_background_traces_are_evicted() {
    let mut page = Page::new(Config::default(), 1);
    page.enter(1, "kubectl get lease -n kube-node-lease node-1");
    page.session.run(u64::MAX, 610_000_000_000, true);
    let mut early = Vec::new();
    page.session.world().sim().trace().for_each(|t| {
        if t.request.target().contains("/leases/") && t.start.0 < 290_000_000_000 {
            early.push(t.client == trace::Client::Kubectl);
        }
    });
    assert_eq!(early, [true]);
}

#[test]
fn a_key_search_matches_substrings() {
    let mut page = Page::new(Config { kube: false, ..Config::default() }, 1);
    page.enter(1, "for key in /a/web /db /web/a; do etcdctl put $key 1; done");
    let query = KeysQuery { search: "web".into(), first: 0, count: 10, at: None, find: None, open: None };
    let keys = page.query(query);
    assert_eq!(keys.rows.iter().map(|row| &row.key).collect::<Vec<_>>(), [b"/a/web", b"/web/a"]);
}

#[test]
fn keys_are_listed_as_they_were_at_a_revision() {
    let mut page = Page::new(Config { kube: false, ..Config::default() }, 1);
    page.enter(1, "etcdctl put a 1; etcdctl put b 1; etcdctl del a; etcdctl put a 2; etcdctl del b");
    let listed = [Some(1), Some(3), Some(4), Some(5), None].map(|at| {
        let query = KeysQuery { search: String::new(), first: 0, count: 10, at, find: None, open: None };
        let keys = page.query(query);
        keys.rows
            .iter()
            .map(|row| format!("{}{}", char::from(row.key[0]), row.mod_revision))
            .collect::<String>()
    });
    assert_eq!(listed, ["", "a2b3", "b3", "a5b3", "a5"]);
}

#[test]
fn the_items_of_a_list_do_not_each_keep_its_text() {
    let list = r#"{"apiVersion":"v1","kind":"List","items":[{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"}}]}"#;
    let mut page = Page::bare(1, 1);
    page.enter(1, &format!("echo '{list}' | kubectl create -f -"));
    let trace = page.writes().iter().find(|request| request.client.is_user()).expect("the create").trace;
    assert_eq!(page.path(Some(trace)).spans[0].before, Some(0));
}
