//! Requests from programs outside the simulation, as the relay passes them on.
//!
//! An input is `METHOD TARGET`, header lines, an empty line and a body. With the method `GRPC`, the body is one
//! message for a new member, and with `RAW` it has its own framing. Other requests go to an API server, which takes too
//! long to start for each input: a finding there can depend on earlier inputs.

use crate::etcd;
use prost::Message as _;
use protocol::external::{ADMIN_TOKEN, Headers, Message, Server};
use protocol::host::Boot;
use protocol::{Command, Config, Input};
use session::Session;
use std::cell::RefCell;
use std::mem::ManuallyDrop;
use wire::etcdserverpb::{LeaseGrantRequest, PutRequest, RangeRequest};

/// The virtual time for which a request runs, in nanoseconds.
const DURATION: u64 = 20_000_000;

thread_local! {
    static KUBERNETES: ManuallyDrop<RefCell<Session>> =
        ManuallyDrop::new(boot(Config { kube: true, nodes: 0, controllers: false, ..etcd::config() }).into());
}

fn boot(config: Config) -> Session {
    Session::boot(Boot { config, ..Boot::default() }).expect("the configuration is valid")
}

pub fn run(data: &[u8]) {
    let Some(end) = data.windows(2).position(|pair| pair == b"\n\n") else { return };
    let (head, body) = (String::from_utf8_lossy(&data[..end]), data[end + 2..].to_vec());
    let mut lines =
        head.lines().filter_map(|line| line.split_once(' ')).map(|(a, b)| (a.to_owned(), b.to_owned()));
    let Some((method, target)) = lines.next() else { return };
    let mut headers: Headers = lines.collect();
    let data = match method.as_str() {
        "GRPC" => [&[0][..], &(body.len() as u32).to_be_bytes(), &body].concat(),
        "RAW" => body,
        _ => {
            headers.push(("authorization".into(), format!("Bearer {ADMIN_TOKEN}")));
            let request =
                Message::Http { server: Server::ApiServer(0), connection: 0, method, target, headers, body };
            return KUBERNETES.with(|session| call(&mut session.borrow_mut(), vec![request]));
        }
    };
    let mut session = boot(etcd::config());
    call(
        &mut session,
        vec![Message::GrpcOpen { member: 0, path: target, headers }, Message::GrpcData { data, end: true }],
    );
}

fn call(session: &mut Session, messages: Vec<Message>) {
    messages.into_iter().for_each(|message| session.handle(Command::Input(Input::External(1, message))));
    session.run(u64::MAX, session.progress().now + DURATION, true);
    session.handle(Command::Input(Input::External(1, Message::Close)));
    session.take_replies();
}

pub fn seeds() -> Vec<Vec<u8>> {
    const PODS: &str = "/api/v1/namespaces/default/pods";
    const MAPS: &str = "/api/v1/namespaces/default/configmaps";
    const PROTOBUF: &str = "application/vnd.kubernetes.protobuf";
    let http = [
        format!("POST {MAPS}\ncontent-type application/yaml\n\nmetadata: {{name: a}}\ndata: {{b: c}}"),
        format!(
            "POST {MAPS}\ncontent-type {PROTOBUF}\n\nk8s\0\n\x0f\n\x02v1\x12\tConfigMap\x12\x05\n\x03\n\x01b"
        ),
        format!(
            "PATCH {MAPS}/a?fieldManager=m\ncontent-type application/apply-patch+yaml\n\napiVersion: v1\nkind: ConfigMap"
        ),
        format!(
            "PATCH {MAPS}/a\ncontent-type application/json-patch+json\n\n[{{\"op\":\"remove\",\"path\":\"/data/b\"}}]"
        ),
        format!(
            "GET {MAPS}?limit=1&labelSelector=a!=b\naccept {PROTOBUF};as=PartialObjectMetadataList;g=meta.k8s.io;v=v1\n\n"
        ),
        format!("GET {PODS}?watch=1&resourceVersion=1&timeoutSeconds=1\nimpersonate-user u\n\n"),
        format!("GET {PODS}/a/exec\nupgrade websocket\n\n"),
        format!("DELETE {MAPS}?timeout=1s\nuser-agent a/1\n\n{{\"gracePeriodSeconds\":1}}"),
    ];
    let grpc = wire::grpc::METHODS.iter().map(|method| {
        let message = match method.name {
            "Put" => PutRequest { key: "a".into(), value: "b".into(), ..Default::default() }.encode_to_vec(),
            "Range" => {
                RangeRequest { key: "a".into(), limit: 1, revision: 1, ..Default::default() }.encode_to_vec()
            }
            "LeaseGrant" => LeaseGrantRequest { ttl: 1, id: 1 }.encode_to_vec(),
            // A create request for a key, and a transaction that writes it.
            "Watch" => b"\n\x03\n\x01a".into(),
            "Txn" => b"\x12\x05\x12\x03\n\x01a".into(),
            _ => Vec::new(),
        };
        [format!("GRPC {}\ngrpc-timeout 1S\n\n", method.path).into_bytes(), message].concat()
    });
    let raw = b"RAW /etcdserverpb.Watch/Watch\n\n\0\0\0\0\x02\n\0\0\0\0\0\x02\x1a\0".to_vec();
    http.map(String::into_bytes).into_iter().chain(grpc).chain([raw]).collect()
}
