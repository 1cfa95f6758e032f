//! Calls from programs outside the simulation.

use crate::common::Page;
use explain_check::{Checker, Scope};
use protocol::external::{CallId, Message, Reply, Server};
use protocol::{Config, Fault, Input};
use wire::etcdserverpb::{
    PutRequest, RangeRequest, WatchCreateRequest, WatchRequest, watch_request::RequestUnion,
};

const API: Server = Server::ApiServer(0);
const CONFIGMAPS: &str = "/api/v1/namespaces/default/configmaps";
const GREETING: &str = r#"{"metadata":{"name":"greeting"}}"#;

fn http(method: &str, target: &str, body: &str) -> Vec<Message> {
    let headers = [("user-agent", "Helm/4.2.0"), ("authorization", "Bearer etcdscope-admin")];
    let headers = headers.map(|(name, value)| (name.into(), value.into())).into();
    vec![Message::Http {
        server: API,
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
    send(page, 1, etcd_watch());
    assert_eq!(page.enter(1, count), "1\n");
    assert_eq!(send(page, 1, vec![Message::Close]), []);
    assert_eq!(page.enter(1, count), "0\n");
}
