//! Calls from programs outside the simulation.

use crate::common::Page;
use explain_check::{Checker, Scope};
use protocol::external::{CallId, Message, Reply, Server};
use protocol::query::{ChangesQuery, ClientFilter, ClusterQuery, NowQuery, Program, RequestsQuery};
use protocol::{Config, Fault, Input};
use std::collections::BTreeMap;
use wire::etcdserverpb::{
    PutRequest, RangeRequest, WatchCreateRequest, WatchRequest, watch_request::RequestUnion,
};

const API: Server = Server::ApiServer(0);
const CONFIGMAPS: &str = "/api/v1/namespaces/default/configmaps";
const GREETING: &str = r#"{"metadata":{"name":"greeting"}}"#;

fn http(method: &str, target: &str, body: &str) -> Vec<Message> {
    http_with(&[("user-agent", "Helm/4.2.0")], method, target, body)
}

fn http_with(headers: &[(&str, &str)], method: &str, target: &str, body: &str) -> Vec<Message> {
    let headers = headers.iter().chain(&[("authorization", "Bearer etcdscope-admin")]);
    let headers = headers.map(|&(name, value)| (name.into(), value.into())).collect();
    vec![Message::Http {
        server: API,
        connection: 0,
        method: method.into(),
        target: target.into(),
        headers,
        body: body.into(),
    }]
}

/// Sends the request one byte at a time.
fn grpc(method: &str, request: &impl wire::Message) -> Vec<Message> {
    let open = Message::GrpcOpen { member: 0, path: format!("/etcdserverpb.{method}"), headers: Vec::new() };
    let data = wire::grpc::encode_message(request)
        .into_iter()
        .map(|byte| Message::GrpcData { data: vec![byte], end: false });
    std::iter::once(open).chain(data).collect()
}

fn etcd_watch() -> Vec<Message> {
    let create = WatchCreateRequest { key: "a".into(), ..Default::default() };
    grpc("Watch/Watch", &WatchRequest { request_union: Some(RequestUnion::CreateRequest(create)) })
}

/// Sends messages, and returns the replies to all calls within a second.
fn send(page: &mut Page, id: CallId, messages: Vec<Message>) -> Vec<(CallId, Reply)> {
    messages.into_iter().for_each(|message| page.input(Input::External(id, message)));
    page.pass(1);
    page.session.take_replies()
}

#[test]
fn requests_are_explained_under_their_programs_name() {
    let config = Config { nodes: 0, controllers: false, start_date: Some(2_000_000_000), ..Config::page() };
    let page = &mut Page::new(config, 0);
    let mut checker = Checker::start(page.session.world(), Scope::All);
    let replies = send(page, 1, http("POST", CONFIGMAPS, GREETING));
    let [(1, Reply::Head { status: 201, .. }), (1, Reply::Data(body)), (1, Reply::End { .. })] = &replies[..]
    else {
        panic!("{replies:?}")
    };
    assert!(String::from_utf8_lossy(body).contains(r#""creationTimestamp":"2033-05-18T03:33:2"#));
    send(page, 2, http("POST", CONFIGMAPS, GREETING));
    send(page, 3, etcd_watch());
    send(page, 4, grpc("KV/Put", &PutRequest { key: "a".into(), ..Default::default() }));
    send(page, 5, grpc("KV/Range", &RangeRequest { key: "a".into(), revision: 9999, ..Default::default() }));
    let world = page.session.world();
    assert_eq!(checker.finish(world).violations, [""; 0]);
    let describe = |t| {
        let (e, journal) = (explain::request(world, &t), world.sim().journal().records());
        let writer = e.change.map_or("nobody", |id| &journal.get(id).unwrap().writer.name);
        format!("{}: {}, failed: {}, stored by {writer}", e.client, t.request, e.outcome.is_failure())
    };
    assert_eq!(
        explain::user_requests(world).into_iter().map(describe).collect::<Vec<_>>(),
        [
            &format!("Helm: POST {CONFIGMAPS}, failed: false, stored by Helm"),
            &format!("Helm: POST {CONFIGMAPS}, failed: true, stored by nobody"),
            "client: Watch a, failed: false, stored by nobody",
            "client: Put a, failed: false, stored by client",
            "client: Range a, failed: true, stored by nobody",
        ]
    );
}

#[test]
fn a_crash_aborts_calls_and_invents_no_status() {
    let page = &mut Page::bare(1, 0);
    let watch = http("GET", &format!("{CONFIGMAPS}?watch=1"), "");
    for (process, server, watch) in [("kube-apiserver", API, watch), ("m1", Server::Member(0), etcd_watch())]
    {
        assert_eq!(send(page, 1, vec![Message::Connect(server)]), [(1, Reply::Connected)]);
        assert!(matches!(send(page, 2, watch.clone())[0], (2, Reply::Head { status: 200, end: false, .. })));
        page.fault(Fault::Crash { process: process.into() });
        let mut replies = send(page, 3, watch);
        replies.extend(send(page, 4, vec![Message::Connect(server)]));
        replies.sort_by_key(|(id, _)| *id);
        assert_eq!(replies, [1, 2, 3, 4].map(|id| (id, Reply::Aborted)), "{process}");
    }
    assert_eq!(send(page, 5, vec![Message::Connect(Server::Member(9))]), [(5, Reply::Aborted)]);
}

#[test]
fn closing_a_call_removes_its_watcher() {
    let page = &mut Page::new(Config { kube: false, ..Config::default() }, 1);
    let count = "curl -s 127.0.0.1:2379/metrics | grep ^etcd_debugging_mvcc_watcher_total | cut -d' ' -f2";
    for (id, close) in [(1, Message::Close), (0, Message::CloseAll)] {
        send(page, 1, etcd_watch());
        assert_eq!(page.enter(1, count), "1\n");
        assert_eq!(send(page, id, vec![close]), []);
        assert_eq!(page.enter(1, count), "0\n");
    }
}

/// Returns the method and the target of the request that the page follows by itself.
fn followed(page: &mut Page) -> String {
    let now = page.query(NowQuery {});
    let request = page.path(now.typed).request;
    format!("{} {}", request.verb, request.target.trim_start_matches(CONFIGMAPS))
}

fn commands(page: &Page) -> Vec<String> {
    page.session.world().sim().journal().records().commands().iter().map(|c| c.line.clone()).collect()
}

#[test]
fn a_burst_of_requests_is_one_command_whose_first_write_is_followed() {
    let page = &mut Page::bare(1, 0);
    let create = |name| http("POST", &format!("{CONFIGMAPS}?{name}"), &GREETING.replace("greeting", name));
    let burst = [http("GET", "/apis", ""), http("GET", CONFIGMAPS, ""), create("a"), create("b")];
    (1..).zip(burst.concat()).for_each(|(id, message)| page.input(Input::External(id, message)));
    page.pass(2);
    send(page, 5, http("GET", "/apis/coordination.k8s.io/v1/namespaces/default/leases/helm", ""));
    assert_eq!(followed(page), "POST ?a");
    assert_eq!(commands(page), ["Helm #1"]);
    let changes = page.query(ChangesQuery { selection: Default::default() });
    assert_eq!((changes.totals.unwrap().own, changes.detail.unwrap().is_external), (2, true));
    let listed = page.query(RequestsQuery { count: 9, writes: false, by: ClientFilter::Users });
    assert_eq!(listed.len(), 3, "without discovery and the lease");

    // kubectl names each of its runs, however close together they are.
    for (id, session) in (6..).zip(["x", "y", "y"]) {
        let headers =
            [("user-agent", "kubectl"), ("kubectl-command", "kubectl get"), ("kubectl-session", session)];
        page.input(Input::External(id, http_with(&headers, "GET", CONFIGMAPS, "").remove(0)));
    }
    page.pass(1);
    assert_eq!(commands(page), ["Helm #1", "kubectl get #1", "kubectl get #2"]);
}

#[test]
fn a_controller_at_work_does_not_replace_the_request_on_screen() {
    let page = &mut Page::bare(1, 1);
    let headers = &[("user-agent", "my-operator")];
    send(page, 1, http_with(headers, "GET", &format!("{CONFIGMAPS}?watch=1"), ""));
    page.enter(1, "sleep 1; kubectl get cm none");
    send(page, 2, http_with(headers, "POST", CONFIGMAPS, GREETING));
    assert_eq!(followed(page), "GET /none");
    assert_eq!(commands(page).last().unwrap(), "my-operator #2");
}

#[test]
fn one_run_of_helm_is_one_command_however_long_it_waits() {
    let page = &mut Page::bare(1, 0);
    for (id, run) in (1..).zip([100, 100, 200, 100]) {
        let mut request = http("GET", CONFIGMAPS, "");
        let Message::Http { connection, .. } = &mut request[0] else { unreachable!() };
        *connection = run;
        send(page, id, request);
        page.pass(5);
    }
    assert_eq!(commands(page), ["Helm #1", "Helm #2"]);
}

#[test]
fn a_delay_holds_back_only_the_watches_of_one_program() {
    const DELAY: u64 = 10_000_000_000;
    let page = &mut Page::bare(1, 0);
    let watch = format!("{CONFIGMAPS}?watch=true");
    send(page, 1, http("GET", &watch, ""));
    send(page, 2, http_with(&[("user-agent", "k9s")], "GET", &watch, ""));
    send(page, 3, etcd_watch());
    for program in ["Helm", "client"] {
        page.input(Input::DelayWatches { program: program.into(), delay: DELAY });
    }
    let cluster = page.query(ClusterQuery {});
    let programs = [("Helm", DELAY), ("client", DELAY), ("k9s", 0)];
    assert_eq!(
        cluster.programs,
        programs.map(|(name, watch_delay)| Program { name: name.into(), watch_delay })
    );

    let calls = |replies: Vec<(CallId, Reply)>| Vec::from_iter(BTreeMap::from_iter(replies).into_keys());
    assert_eq!(calls(send(page, 4, http("POST", CONFIGMAPS, GREETING))), [2, 4]);
    assert_eq!(
        calls(send(page, 5, grpc("KV/Put", &PutRequest { key: "a".into(), ..Default::default() }))),
        [5]
    );
    page.pass(7);
    assert_eq!(page.session.take_replies(), []);
    page.pass(3);
    assert_eq!(calls(page.session.take_replies()), [1, 3]);
}
