//! Steps through each kind of request, as the page's Next button does.

use crate::common::Page;
use protocol::query::{
    ClientFilter, NowQuery, Path, RequestsQuery, Role, StageDetail, StageQuery, Steps, Stride, ValueQuery,
};
use protocol::view::{Breakpoint, Follow};
use protocol::{Command, Config, Fault, Input, Run, ViewCommand};
use trace::{Attribute, Phase, ProviderResult, RouteReason, Stage, find};

fn encryption(providers: &str) -> String {
    format!(
        "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\n\
         resources: [{{resources: [secrets], providers: [{providers}]}}]"
    )
}

const AESCBC: &str = "{aescbc: {keys: [{name: key1, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}";
const AESGCM: &str = "{aesgcm: {keys: [{name: key2, secret: ZmVkY2JhOTg3NjU0MzIxMA==}]}}";
const SECRETS: &str = "/api/v1/namespaces/default/secrets";

/// Starts a cluster with the Secrets s1 to s3, and a key `/k` that has been deleted and created again.
fn cluster(encrypted: bool, apiserver_flags: &str) -> Page {
    let encryption = encrypted.then(|| encryption(AESCBC));
    let config = Config {
        nodes: 0,
        controllers: false,
        encryption,
        apiserver_flags: apiserver_flags.into(),
        ..Config::default()
    };
    let mut page = Page::new(config, 2);
    page.enter(
        1,
        "for s in s1 s2 s3; do kubectl create secret generic $s --from-literal=password=hunter2; done",
    );
    page.enter(1, "R=$(etcdctl put /k 1 -w json | jq .header.revision); etcdctl del /k; etcdctl put /k 2");
    // A restart empties the watch cache's history.
    page.fault(Fault::Crash { process: "kube-apiserver".into() });
    page.fault(Fault::Restart { process: "kube-apiserver".into() });
    page.pass(10);
    page
}

impl Page {
    /// Enters a command in terminal 1 and stops on the first step of its main request.
    fn begin(&mut self, command: &str, stride: Stride) -> usize {
        self.follow(1);
        self.type_line(1, command);
        self.advance(0, stride)
    }

    /// Makes a move that includes step `index`, and returns the step that it ends on.
    fn advance(&mut self, index: usize, stride: Stride) -> usize {
        self.run(Run::UntilStep { index, stride });
        let steps = self.path(None).steps;
        steps.landing(index, stride).unwrap_or_else(|| panic!("stuck before step {index}: {steps:#?}"))
    }

    /// Steps from `at` to the end, and checks that each move goes where it was announced to go.
    fn walk(&mut self, mut at: usize, stride: Stride) -> Vec<usize> {
        let mut stops = vec![at];
        loop {
            let before = self.path(None).steps;
            let Some(announced) = before.at(at + 1) else {
                assert!(before.finished, "no label after {}", names(&before));
                return stops;
            };
            let landing = self.advance(at + 1, stride);
            let after = self.path(None).steps;
            assert_eq!(after.at(at + 1), Some(announced), "after step {at} of {}", names(&after));
            assert_eq!(after.passed[landing].phase, announced.1);
            assert_eq!(
                after.passed[..=at].iter().map(|s| s.span).collect::<Vec<_>>(),
                before.passed[..=at].iter().map(|s| s.span).collect::<Vec<_>>()
            );
            at = landing;
            stops.push(at);
        }
    }

    /// Steps through a command stage by stage, and lets it finish.
    fn step_through(&mut self, command: &str) -> Path {
        let at = self.begin(command, Stride::Stage);
        self.walk(at, Stride::Stage);
        let path = self.path(None);
        self.idle(1);
        self.input(Input::TermInterrupt { term: 1 });
        self.idle(1);
        path
    }

    /// Runs a command without stepping, and returns its main request.
    fn trace_of(&mut self, command: &str) -> Path {
        self.enter(1, command);
        let now = self.query(NowQuery {});
        self.path(Some(now.typed.expect("the command sent a request")))
    }

    fn detail(&mut self, path: &Path, stage: Stage) -> StageDetail {
        let span =
            path.steps.passed.iter().find(|step| step.stage == stage).expect("the stage is a step").span;
        self.query(StageQuery { trace: Some(path.request.trace), span, at: 0, len: 65_536 })
    }
}

fn names(steps: &Steps) -> String {
    steps.passed.iter().map(|step| step.stage.id()).collect::<Vec<_>>().join(" ")
}

fn attributes(path: &Path, stage: Stage) -> &trace::Attributes {
    &path.spans.iter().find(|span| span.stage == stage).expect("the stage ran").attributes
}

/// Expands the abbreviations in a list of stages.
fn expand(stages: &str) -> String {
    [
        ("REQUEST", "kubectl http authn authz"),
        ("FROM_ETCD", "route read-index range decrypt deserialize"),
        ("ADMISSION", "mutate strategy validate admit"),
        ("WRITE", "storage convert codec transformer client-txn RAFT"),
        ("RAFT", "propose append quorum commit apply mvcc txn-response"),
        ("EVENT", "etcd-watch decrypt deserialize reflector watch-cache"),
    ]
    .iter()
    .fold(stages.to_owned(), |text, (name, value)| text.replace(name, value))
}

#[rustfmt::skip]
const REQUESTS: &[(&str, &str)] = &[
    ("kubectl get secret s1", "REQUEST FROM_ETCD response"),
    ("kubectl get --raw $S/s1?resourceVersion=0", "REQUEST route cache-read response"),
    ("kubectl get --raw $S/s1?resourceVersion=2", "REQUEST route cache-wait cache-read response"),
    ("kubectl get secrets", "REQUEST route read-index range cache-wait cache-read response"),
    ("kubectl get --raw $S?resourceVersion=0", "REQUEST route cache-read response"),
    ("kubectl get --raw \"$S?resourceVersion=2&resourceVersionMatch=Exact\"", "REQUEST route read-index range response"),
    ("kubectl get secrets --watch", "REQUEST route cache-read response"),
    ("kubectl create secret generic new --from-literal=a=b", "REQUEST decode default ADMISSION WRITE response EVENT db-page"),
    ("kubectl create service clusterip web --tcp=80", "REQUEST decode default ADMISSION WRITE response EVENT db-page"),
    ("kubectl label secret s1 a=1", "REQUEST route cache-read decode default ADMISSION WRITE response EVENT db-page"),
    ("kubectl get secret s1 -o json > s; sed -i s/aHVudGVyMg==/eA==/ s", "REQUEST FROM_ETCD response"),
    ("kubectl replace -f s", "REQUEST decode default route cache-read ADMISSION WRITE response EVENT db-page"),
    ("kubectl patch secret s1 -p {}", "REQUEST route cache-read decode default ADMISSION storage convert codec FROM_ETCD response"),
    ("kubectl delete secret new", "REQUEST mutate FROM_ETCD route cache-read admit storage client-txn RAFT response EVENT db-page"),
    ("etcdctl get /registry/namespaces/default", "etcdctl read-index range response"),
    ("etcdctl get /k --consistency=s", "etcdctl range response"),
    ("etcdctl get /k --rev=$R", "etcdctl read-index range response"),
    ("etcdctl put /a b", "etcdctl RAFT response db-page"),
    ("etcdctl del /a", "etcdctl RAFT response db-page"),
    ("etcdctl del /missing", "etcdctl RAFT response"),
    ("printf '\\nput /t 1\\n\\n\\n' | etcdctl txn", "etcdctl RAFT response db-page"),
    ("printf '\\nget /t\\n\\n\\n' | etcdctl txn", "etcdctl read-index range txn-response response"),
    ("etcdctl watch /k", "etcdctl etcd-watch response"),
    ("etcdctl member list", "etcdctl read-index txn-response response"),
];

#[test]
fn every_request_is_stepped_to_its_end() {
    for encrypted in [false, true] {
        let mut page = cluster(encrypted, "");
        page.enter(1, &format!("S={SECRETS}"));
        for (command, stages) in REQUESTS {
            let path = page.step_through(command);
            assert_eq!(names(&path.steps), expand(stages), "{command}, encrypted: {encrypted}");
            assert_eq!(path.steps.failure, None, "{command}");
            assert!(!path.request.outcome.expect("a response").failed, "{command}");
        }
    }
}

#[test]
fn a_write_and_its_read_back_take_few_moves_by_phase() {
    use Phase::*;
    let mut page = Page::new(Config::page(), 1);
    let phases = |page: &mut Page, command: &str| {
        let at = page.begin(command, Stride::Phase);
        let stops = page.walk(at, Stride::Phase);
        let path = page.path(None);
        page.idle(5);
        (stops.iter().map(|i| path.steps.passed[*i].phase).collect::<Vec<_>>(), path)
    };
    let (write, path) = phases(&mut page, "kubectl apply -f dnsutils.yaml");
    assert_eq!(write, [Request, Admission, Key, Encode, Encrypt, Replicate, Store, Respond, Notify, Store]);
    assert!(names(&path.steps).ends_with("watch-cache watcher db-page"));
    assert_eq!(page.detail(&path, Stage::DbPage).after.expect("the row").name, "mvccpb.KeyValue");
    let row = find!(attributes(&path, Stage::DbPage), Attribute::DbRow(row) => row.clone()).unwrap();
    let source = protocol::query::Source::Stored { key: row.etcd_key.clone(), revision: Some(row.revision) };
    let value = page.query(ValueQuery { source, outline: true, len: 0 });
    assert_eq!(value.placement.unwrap().row.value.len(), row.value.len());
    assert_eq!(path.read_back.as_deref(), Some("kubectl get pods dnsutils -o yaml"));
    let (read, _) = phases(&mut page, &path.read_back.unwrap());
    assert_eq!(read, [Request, Route, ReadIndex, Range, Decrypt, Decode, Respond]);
}

#[test]
fn a_list_from_etcd_has_one_span_per_stage_and_page() {
    for encrypted in [false, true] {
        let mut page = cluster(encrypted, "--watch-cache=false");
        let path = page.step_through(&format!("kubectl get --raw {SECRETS}?limit=2"));
        assert_eq!(names(&path.steps), expand("REQUEST FROM_ETCD response"));
        assert_eq!(
            find!(attributes(&path, Stage::Route), Attribute::Route(r) => *r),
            Some(RouteReason::NoCache)
        );
        assert_eq!(
            find!(attributes(&path, Stage::Range), Attribute::Range(r) => (r.count, r.returned)),
            Some((3, 2))
        );
        assert_eq!(
            find!(attributes(&path, Stage::Decrypt), Attribute::Decrypt { values, .. } => *values),
            Some(2)
        );
        // A selector that leaves the page short makes the server read another one.
        let path = page.step_through(&format!("kubectl get --raw '{SECRETS}?limit=1&labelSelector=none'"));
        assert_eq!(
            names(&path.steps),
            expand("REQUEST FROM_ETCD read-index range decrypt deserialize response")
        );
        let path = page.step_through("kubectl label secret s1 a=1");
        assert_eq!(
            names(&path.steps),
            expand("REQUEST FROM_ETCD decode default ADMISSION WRITE response db-page")
        );
    }
}

#[test]
fn a_continue_token_is_served_from_a_snapshot() {
    let mut page = cluster(false, "");
    let first = page.trace_of("kubectl get secrets --chunk-size=2");
    assert_eq!(first.request.target, format!("{SECRETS}?limit=2"));
    let query = RequestsQuery { count: 1, writes: false, by: ClientFilter::Users };
    let latest = page.query(query);
    let path = page.path(Some(latest[0].trace));
    assert_eq!(names(&path.steps), expand("REQUEST route cache-read response"));
    assert!(
        find!(attributes(&path, Stage::Route), Attribute::Route(RouteReason::Snapshot(_)) => ()).is_some()
    );
    assert_eq!(
        find!(attributes(&path, Stage::CacheRead), Attribute::CacheRead { returned, .. } => *returned),
        Some(1)
    );
}

#[test]
fn a_conflict_continues_with_the_value_that_the_transaction_read() {
    let mut page = cluster(true, "");
    page.begin("kubectl label secret s1 a=1", Stride::Stage);
    page.run(Run::UntilStage { stage: Stage::Transformer });
    let trace = Some(page.path(None).request.trace);
    page.input(Input::Hold { trace, stage: Stage::ClientTxn, process: None });
    page.type_line(2, "kubectl label secret s1 b=2");
    page.pass(1);
    page.input(Input::Release { trace, stage: Stage::ClientTxn, process: None });
    let at = page.path(None).steps.passed.len() - 1;
    page.walk(at, Stride::Stage);
    let attempt = "decode default ADMISSION WRITE";
    let expected =
        format!("REQUEST route cache-read {attempt} decrypt deserialize {attempt} response EVENT db-page");
    assert_eq!(names(&page.path(None).steps), expand(&expected));
}

#[test]
fn a_watch_lists_its_events() {
    let mut page = cluster(false, "");
    for (watch, write, stage) in [
        ("kubectl get secrets --watch", "kubectl label secret s1 a=1", Stage::Watcher),
        ("etcdctl watch /k", "etcdctl put /k 3", Stage::EtcdWatch),
    ] {
        let at = page.begin(watch, Stride::Stage);
        page.walk(at, Stride::Stage);
        let watch = page.path(None).request.trace;
        page.session.handle(Command::View(ViewCommand::Follow(Follow::NextCommand(2))));
        page.type_line(2, write);
        let at = page.advance(0, Stride::Stage);
        page.walk(at, Stride::Stage);
        let (write, events) = (page.path(None), page.path(Some(watch)).watch_events);
        assert_eq!(events.iter().map(|event| event.request.trace).collect::<Vec<_>>(), [write.request.trace]);
        assert!(write.steps.passed.iter().any(|step| (step.span, step.stage) == (events[0].span, stage)));
        page.input(Input::TermInterrupt { term: 1 });
        page.idle(1);
    }
}

/// Returns the stage at which a request failed, and the message of its response.
fn failure(path: &Path) -> (Stage, &str) {
    assert!(
        path.steps.finished && path.steps.failure.is_some(),
        "{}: {}",
        path.request.target,
        names(&path.steps)
    );
    let step = path.steps.passed[path.steps.failure.unwrap()];
    (step.stage, &path.request.outcome.as_ref().expect("a response").message)
}

#[test]
fn a_failure_stops_at_its_stage() {
    let mut page = cluster(true, "");
    page.enter(
        1,
        &format!(
            "S={SECRETS}; etcdctl compaction $((R + 2)); etcdctl put /registry/configmaps/default/bad '{{'"
        ),
    );
    let compacted = "etcdserver: mvcc: required revision has been compacted";
    for (command, stage, message) in [
        ("kubectl get secret none", Stage::Range, "secrets \"none\" not found"),
        ("kubectl get --raw $S/none?resourceVersion=0", Stage::CacheRead, "secrets \"none\" not found"),
        ("kubectl get --raw \"$S?resourceVersion=2&resourceVersionMatch=Exact\"", Stage::Range, "too old"),
        ("kubectl get --raw $S/s1?resourceVersion=99999", Stage::CacheWait, "Too large resource version"),
        ("kubectl get --raw \"$S?watch=1&resourceVersion=1\"", Stage::CacheRead, ""),
        ("kubectl get configmap bad", Stage::Deserialize, "unexpected end of JSON input"),
        ("kubectl get secret s1 --as nobody", Stage::Authz, "is forbidden"),
        ("kubectl create secret generic s1", Stage::Mvcc, "already exists"),
        ("kubectl create secret generic S", Stage::Validate, "is invalid"),
        ("etcdctl get /k --rev=$R", Stage::Range, compacted),
        ("etcdctl watch /k --rev=$R", Stage::EtcdWatch, ""),
    ] {
        let path = page.step_through(command);
        let failure = failure(&path);
        assert!(failure.0 == stage && failure.1.contains(message), "{command}: {failure:?}");
    }
}

#[test]
fn decrypt_lists_the_providers_that_it_tried() {
    use ProviderResult::*;
    let mut page = cluster(true, "");
    let mut get_with = |providers: &str| {
        page.input(Input::Encryption { config: Some(encryption(providers)), server: None });
        page.pass(30);
        let path = page.step_through("kubectl get secret s1");
        let tried = find!(attributes(&path, Stage::Decrypt), Attribute::Decrypt { providers, stale, .. } => {
            (providers.iter().map(|provider| provider.result).collect::<Vec<_>>(), *stale)
        });
        (tried.unwrap(), path.steps.failure.map(|i| path.steps.passed[i].stage))
    };
    assert_eq!(
        get_with(&format!("{AESGCM}, {AESCBC}, {{identity: {{}}}}")),
        ((vec![NoMatch, Succeeded, NotTried], 1), None)
    );
    assert_eq!(get_with(AESGCM), ((vec![NoMatch], 0), Some(Stage::Decrypt)));
    assert_eq!(get_with(&AESCBC.replace("MDEy", "AAAA")), ((vec![Failed], 0), Some(Stage::Decrypt)));
}

#[test]
fn requests_without_a_quorum_fail_where_they_wait() {
    for (command, stage) in [
        ("etcdctl get /k", Stage::ReadIndex),
        ("kubectl get secret s1", Stage::ReadIndex),
        ("etcdctl put /k 3", Stage::Quorum),
        ("kubectl create secret generic new", Stage::Quorum),
    ] {
        let mut page = cluster(false, "--etcd-servers=http://m1:2379");
        let leader = page.leader().expect("a leader");
        page.fault(Fault::Lead { process: "m1".into() });
        page.pass(if leader == "m1" { 0 } else { 2 });
        let at = page.begin(command, Stride::Stage);
        for process in ["m2", "m3"] {
            page.fault(Fault::Crash { process: process.into() });
        }
        page.walk(at, Stride::Stage);
        assert_eq!(failure(&page.path(None)).0, stage, "{command}");
    }
}

#[test]
fn a_read_that_is_retried_after_an_election_keeps_its_labels_true() {
    for stride in [Stride::Stage, Stride::Phase] {
        let mut page = cluster(false, "");
        let leader = page.leader().expect("a leader");
        page.begin("kubectl get secret s1", Stride::Stage);
        page.run(Run::UntilStage { stage: Stage::Route });
        for peer in ["m1", "m2", "m3"].into_iter().filter(|peer| *peer != leader) {
            page.fault(Fault::Cut { from: leader.clone(), to: peer.into(), both: true });
        }
        let at = page.path(None).steps.passed.len() - 1;
        page.walk(at, stride);
        let path = page.path(None);
        assert_eq!(
            names(&path.steps),
            expand("REQUEST route read-index read-index range decrypt deserialize response")
        );
        assert!(path.steps.passed[at + 1].failed && path.steps.failure.is_none());
    }
}

#[test]
fn an_interrupt_or_a_crash_at_any_step_ends_the_walk() {
    let mut page = cluster(false, "");
    for command in ["kubectl get secret s1", "kubectl create secret generic n$RANDOM", "etcdctl put /a b"] {
        for crash in [false, true] {
            for stop in [0, 2, 5, 8, 15, 19] {
                page.begin(command, Stride::Stage);
                page.run(Run::UntilStep { index: stop, stride: Stride::Stage });
                let process = if command.starts_with("etcdctl") { "m1" } else { "kube-apiserver" }.to_owned();
                match crash {
                    true => page.fault(Fault::Crash { process: process.clone() }),
                    false => page.input(Input::TermInterrupt { term: 1 }),
                }
                (0..30).for_each(|_| page.run(Run::StepStage));
                let steps = page.path(None).steps;
                assert!(steps.finished, "{command}, crash: {crash}, at {stop}: {}", names(&steps));
                if crash {
                    page.fault(Fault::Restart { process });
                    page.pass(15);
                }
                page.idle(60);
            }
        }
    }
}

#[test]
fn read_stages_can_be_held_and_have_breakpoints() {
    let mut page = cluster(true, "");
    for stage in [Stage::Route, Stage::ReadIndex, Stage::Range, Stage::Decrypt, Stage::Deserialize] {
        page.begin("kubectl get secret s1", Stride::Stage);
        let trace = Some(page.path(None).request.trace);
        page.input(Input::Hold { trace, stage, process: None });
        page.pass(2);
        let path = page.path(None);
        assert!(path.request.held && path.steps.next.is_some_and(|next| next.0 == stage), "{stage:?}");
        page.input(Input::Release { trace, stage, process: None });
        let breakpoint = Breakpoint { stage, trace, verb: String::new(), resource: String::new() };
        page.session.handle(Command::View(ViewCommand::Breakpoints(vec![breakpoint])));
        page.run(Run::Fast);
        assert_eq!(page.path(None).steps.passed.last().map(|step| step.stage), Some(stage));
        assert!(page.session.progress().at_breakpoint);
        page.idle(1);
        assert!(!page.session.progress().at_breakpoint);
    }
}

#[test]
fn range_shows_the_generations_and_the_chosen_revision() {
    let mut page = cluster(false, "");
    let first: i64 = page.enter(1, "echo $R").trim().parse().unwrap();
    for (flag, chosen) in [("", Some(first + 2)), ("--rev=$R", Some(first)), ("--rev=$((R + 1))", None)] {
        let path = page.trace_of(&format!("etcdctl get /k {flag}"));
        let index = find!(attributes(&path, Stage::Range), Attribute::Range(range) => range.index.clone())
            .flatten()
            .unwrap();
        let revisions: Vec<_> =
            index.revisions.iter().map(|r| (r.generation, r.revision - first, r.tombstone)).collect();
        assert_eq!((revisions, index.chosen), (vec![(1, 0, false), (1, 1, true), (2, 2, false)], chosen));
    }
}

#[test]
fn a_field_is_linked_from_ciphertext_to_response() {
    let mut page = cluster(true, "");
    let path = page.trace_of("kubectl get secret s1 -o yaml");
    let mut marked = |stage, output: bool, role| {
        let detail = page.detail(&path, stage);
        let field = detail.fields.iter().position(|field| field.path == "data.password").expect("the field");
        let layer = if output { detail.after } else { detail.before }.expect("a payload");
        let mark = layer.marks.iter().find(|m| (m.field as usize, m.role) == (field, role)).expect("a mark");
        layer.data[mark.start as usize..mark.end as usize].to_vec()
    };
    let blocks = marked(Stage::Decrypt, false, Role::Covers);
    assert_eq!((blocks.len() % 16, marked(Stage::Range, true, Role::Covers)), (0, blocks));
    assert_eq!(marked(Stage::Decrypt, true, Role::Value), b"hunter2");
    assert_eq!(marked(Stage::Deserialize, true, Role::Value), b"aHVudGVyMg==");
    assert_eq!(marked(Stage::Response, true, Role::Value), b"\"aHVudGVyMg==\"");
}

#[test]
fn payloads_are_decoded_as_what_they_are() {
    let mut page = cluster(false, "");
    let path = page.trace_of("kubectl label secret s1 new=1");
    let changed: Vec<_> =
        page.detail(&path, Stage::Decode).changes.into_iter().map(|change| change.path).collect();
    assert_eq!(changed, ["metadata.labels.new"]);
    for (command, stage, message) in [
        ("etcdctl get /k", Stage::Etcdctl, "etcdserverpb.RangeRequest"),
        ("etcdctl get /k", Stage::Response, "etcdserverpb.RangeResponse"),
        ("etcdctl put /k 3", Stage::TxnResponse, "etcdserverpb.PutResponse"),
    ] {
        let path = page.trace_of(command);
        assert_eq!(page.detail(&path, stage).after.expect("a payload").name, message);
    }
}

#[test]
fn keys_are_split_into_their_parts() {
    let mut page = cluster(false, "--etcd-prefix=/my/prefix");
    let crd = "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: tabs.example.com}, \
        spec: {group: example.com, scope: Namespaced, names: {plural: tabs, kind: Tab}, versions: [{name: v1, \
        served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}";
    let create = |manifest: &str| format!("printf -- '---\\n{manifest}' | kubectl create -f -");
    page.enter(1, &format!("{}; sleep 6", create(crd)));
    for (command, resource, namespace, name) in [
        ("kubectl create service clusterip web --tcp=80", "services/specs", Some("default"), Some("web")),
        (&create("{apiVersion: v1, kind: Node, metadata: {name: n1}}"), "minions", None, Some("n1")),
        (
            &create("{apiVersion: example.com/v1, kind: Tab, metadata: {name: t}}"),
            "example.com/tabs",
            Some("default"),
            Some("t"),
        ),
        ("kubectl get secrets", "secrets", Some("default"), None),
        ("kubectl get secrets -A", "secrets", None, None),
    ] {
        let path = page.trace_of(command);
        let parts = path.spans.iter().rev().find_map(|span| span.attributes.key_parts());
        let expected =
            trace::KeyParts { path_prefix: "/my/prefix", resource_prefix: resource, namespace, name };
        assert_eq!(parts, Some(expected), "{command}");
    }
}
