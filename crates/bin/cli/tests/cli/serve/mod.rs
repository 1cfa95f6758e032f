//! `etcdscope serve` and `replay`, through real sockets. The tests wait only for responses, never for the clock.

mod page;
pub mod server;

use bytes::Bytes;
use http_body_util::BodyExt;
use hyper::Response;
use hyper::body::Incoming;
use serde_json::Value;
use server::{Server, command, empty_dir, exchange};
use std::io::Write;
use std::path::Path;
use tokio::net::TcpStream;
use wire::etcdserverpb::{PutRequest, RangeRequest, RangeResponse};
use wire::grpc::{self, encode_message};

const KUBE: &str = "--nodes 0 --controllers off";
const ETCD: &str = "--world etcd";
const CONFIGMAPS: &str = "/api/v1/namespaces/default/configmaps";
const GREETING: &str = r#"{"metadata":{"name":"greeting"}}"#;
const VERSION: &str = "GET /version HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";

async fn json(response: Response<Incoming>) -> Value {
    serde_json::from_slice(&response.collect().await.unwrap().to_bytes()).unwrap()
}

/// Returns the exit status, and standard output followed by standard error.
fn run(dir: &Path, arguments: &str) -> (i32, String) {
    let output = command(dir, arguments).output().unwrap();
    (output.status.code().unwrap(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
}

#[track_caller]
fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "{part:?} is not in {text:?}");
}

#[tokio::test]
async fn the_api_server_serves_a_thousand_watches_after_bad_requests() {
    let server = Server::start(empty_dir("api"), KUBE);
    let mut client = server.http2().await;
    assert_has(&exchange(server.tls(Some(&server), "http/1.1").await, "\0\r\n\r\n").await, "HTTP/1.1 400");
    exchange(server.tls(Some(&server), "h2").await, VERSION).await;
    let oversized = json(client.rest("POST", CONFIGMAPS, vec![b' '; 5 << 20]).await).await;
    assert_eq!(oversized["message"], "Request entity too large: limit is 3145728");

    let mut watches = Vec::new();
    for _ in 0..1000 {
        watches.push(client.rest("GET", &format!("{CONFIGMAPS}?watch=1&resourceVersion=0"), "").await);
    }
    let created = client.rest("POST", CONFIGMAPS, GREETING).await;
    assert_eq!(created.status(), 201);
    let created = json(created).await;
    for mut watch in watches {
        let mut line = Vec::new();
        while !line.ends_with(b"\n") {
            line.extend(watch.frame().await.unwrap().unwrap().into_data().unwrap());
        }
        assert_eq!(serde_json::from_slice::<Value>(&line).unwrap()["object"], created);
    }
}

#[tokio::test]
async fn a_member_serves_grpc_until_it_is_killed() {
    let mut server = Server::start(empty_dir("etcd"), &format!("{ETCD} --profile kubeadm --terminal"));
    let mut client = server.http2().await;
    let value = Bytes::from(vec![7; 100_000]);
    let put = PutRequest { key: "a".into(), value: value.clone(), ..Default::default() };
    let response = client.grpc("KV/Put", encode_message(&put)).await.collect().await.unwrap();
    assert_eq!(response.trailers().unwrap()["grpc-status"], "0");
    // Internal for a malformed message and for a missing one, and ResourceExhausted for an oversized one.
    for (bad, code) in [(&b"\0\0\0\0\x01\xff"[..], "13"), (b"", "13"), (b"\0\xff\xff\xff\xff", "8")] {
        assert_eq!(client.grpc("KV/Put", bad.into()).await.headers()["grpc-status"], code);
    }
    let range = encode_message(&RangeRequest { key: "a".into(), ..Default::default() });
    let response = client.grpc("KV/Range", range).await.collect().await.unwrap().to_bytes();
    let kv = &grpc::decode::<RangeResponse>(response.slice(grpc::PREFIX_LEN..)).unwrap().kvs[0];
    assert_eq!((kv.mod_revision, &kv.value), (2, &value));

    // A create request for the key "a".
    let watch = client.grpc("Watch/Watch", Bytes::from_static(b"\0\0\0\0\x05\x0a\x03\x0a\x01a")).await;
    writeln!(server.process.stdin.as_mut().unwrap(), "pkill -9 etcd").unwrap();
    assert!(watch.collect().await.is_err());
    assert!(TcpStream::connect(&server.address).await.is_ok(), "only the member has ended");
}

#[tokio::test]
async fn a_client_without_this_starts_certificate_is_refused() {
    let (api, etcd) =
        (Server::start(empty_dir("refuse-api"), KUBE), Server::start(empty_dir("refuse-etcd"), ETCD));
    for (server, other) in [(&api, &etcd), (&etcd, &api)] {
        assert_has(&exchange(server.tls(Some(server), "http/1.1").await, VERSION).await, "HTTP/1.1 200 OK");
        for identity in [None, Some(other)] {
            assert!(!exchange(server.tls(identity, "http/1.1").await, VERSION).await.contains("HTTP"));
        }
        assert!(
            !exchange(TcpStream::connect(&server.address).await.unwrap(), VERSION).await.contains("HTTP")
        );
        assert!(server.address.starts_with("127.0.0.1:"));
    }
    // The certificate alone does not identify a user.
    let anonymous = VERSION.replace("/version", CONFIGMAPS);
    assert_has(&exchange(api.tls(Some(&api), "http/1.1").await, &anonymous).await, "HTTP/1.1 403");
}

#[tokio::test]
async fn a_plaintext_port_does_not_respond_to_a_browser() {
    let server = Server::start(empty_dir("plaintext"), &format!("{ETCD} --etcd-plaintext"));
    assert!(!exchange(TcpStream::connect(&server.address).await.unwrap(), VERSION).await.contains("HTTP"));
}

#[test]
fn a_port_a_directory_or_a_file_in_use_is_an_error() {
    let (server, dir) =
        (Server::start(empty_dir("first"), &format!("{ETCD} --record run")), empty_dir("second"));
    let fails = |dir: &Path, flags: &str, reason: &str| {
        let (status, text) = run(dir, &format!("serve --dir . {flags}"));
        assert_has(&text, reason);
        assert_eq!(status, 2);
    };
    let port = server.address.split_once(':').unwrap().1;
    fails(&dir, &format!("{ETCD} --etcd-port {port}"), &format!("cannot listen on {}: ", server.address));
    fails(&server.dir, ETCD, "another etcdscope serve is using it");
    fails(&dir, &format!("{ETCD} --record ../serve-first/run"), "run: another etcdscope serve is using it");
    std::fs::write(dir.join("client.key"), "mine").unwrap();
    fails(&dir, ETCD, "client.key: it exists, and has other contents");
    assert_eq!(std::fs::read(dir.join("client.key")).unwrap(), b"mine");
    // The files of an earlier start are replaced.
    let dir = server.dir.clone();
    drop(server);
    Server::start(dir, ETCD);
}

#[test]
fn credentials_that_were_added_to_a_generated_file_are_kept() {
    let dir = Server::start(empty_dir("edited"), KUBE).dir.clone();
    let read = |name: &str| std::fs::read_to_string(dir.join(name)).unwrap();
    for (name, added) in [
        ("kubeconfig", "- name: production\n  user:\n    token: piyo\n"),
        ("kubeconfig", "    password: piyo\n"),
        ("etcd.env", "export ETCDCTL_USER=root:piyo\n"),
    ] {
        let generated = read(name);
        std::fs::write(dir.join(name), generated.clone() + added).unwrap();
        let (status, text) = run(&dir, &format!("serve --dir . --members 1 {KUBE}"));
        assert_has(&text, &format!("{name}: line {} was added or changed", generated.lines().count() + 1));
        assert_eq!((status, read(name)), (2, generated.clone() + added));
        std::fs::write(dir.join(name), generated).unwrap();
    }
    // `kubectl config set-context --current --namespace shop` sorts the fields, and drops the comment.
    let edited =
        read("kubeconfig").replace("  context:\n", "  context:\n    namespace: shop\n") + "preferences: {}\n";
    let edited = apimachinery::yaml::to_json_strict(edited.as_bytes()).unwrap();
    std::fs::write(dir.join("kubeconfig"), apimachinery::yaml::from_json(&edited)).unwrap();
    Server::start(dir, &format!("{KUBE} --etcd-plaintext"));
}

#[cfg(unix)]
#[test]
fn a_directory_that_others_control_is_refused() {
    use std::os::unix::fs::{PermissionsExt, lchown, symlink};
    let dir = empty_dir("shared");
    let modes =
        [("open", 0o777), ("sticky", 0o1777), ("sticky/mine", 0o755), ("group", 0o770), ("theirs", 0o755)];
    for (name, mode) in modes {
        std::fs::create_dir(dir.join(name)).unwrap();
        std::fs::set_permissions(dir.join(name), PermissionsExt::from_mode(mode)).unwrap();
    }
    let refuses = |path: &str, reason: &str| {
        let (status, text) = run(&dir, &format!("serve --dir {path} {ETCD}"));
        assert_has(&text, reason);
        assert_eq!((status, dir.join(path).join("etcd.env").exists()), (2, false));
    };
    refuses("open", "/open is writable by other users");
    refuses("open/mine", "/open is writable by other users");
    refuses("sticky", "/sticky is writable by other users");
    symlink("../sticky/mine", dir.join("open/link")).unwrap();
    symlink("open/link", dir.join("link")).unwrap();
    refuses("link/", "/open is writable by other users");
    // Only root can give a directory away.
    if lchown(dir.join("theirs"), Some(12345), None).is_ok() {
        refuses("theirs", "/theirs belongs to another user");
        refuses("theirs/mine", "/theirs belongs to another user");
        lchown(dir.join("group"), None, Some(12345)).unwrap();
        refuses("group", "/group is writable by other users");
    }
    let lock = dir.join("sticky/mine/.etcdscope.lock");
    symlink("../../victim", &lock).unwrap();
    refuses("sticky/mine", ".etcdscope.lock in it is not a regular file");
    assert!(!dir.join("victim").exists());
    std::fs::remove_file(lock).unwrap();
    Server::start(dir.join("sticky/mine"), ETCD);
}

#[cfg(unix)]
#[tokio::test]
async fn a_recording_is_private_and_replays_without_its_client() {
    use std::os::unix::fs::PermissionsExt;
    let mut server = Server::start(empty_dir("record"), &format!("{KUBE} --record run"));
    let created = json(server.http2().await.rest("POST", CONFIGMAPS, GREETING).await).await;
    std::process::Command::new("sh").args(["-c", &format!("kill {}", server.process.id())]).status().unwrap();
    assert!(server.process.wait().unwrap().success());
    let dir = &server.dir;
    for file in ["kubeconfig", "etcd.env", "client.key", "run"] {
        assert_eq!(dir.join(file).metadata().unwrap().permissions().mode() & 0o777, 0o600, "{file}");
    }
    let (status, text) = run(dir, "replay run --explain explained");
    assert_has(&text, "The responses are the same. Requests: 1.");
    assert_eq!(status, 0);
    let explained: Value = serde_json::from_slice(&std::fs::read(dir.join("explained")).unwrap()).unwrap();
    assert_eq!(explained["command"], "my-operator");
    assert_eq!(created["metadata"]["resourceVersion"], explained["revision"].to_string());

    assert_has(&run(dir, "replay run --changes ./run").1, "would replace the recording");
    let bytes = std::fs::read(dir.join("run")).unwrap();
    let replay = |bytes: &[u8], expected, reason| {
        std::fs::write(dir.join("edited"), bytes).unwrap();
        let (status, text) = run(dir, "replay edited");
        assert_has(&text, reason);
        assert_eq!(status, expected, "{text}");
        text
    };
    // An early end adds no revisions that the recorded cluster did not have.
    let revision =
        |text: &str| -> u64 { text.split(": ").nth(2).unwrap().split('.').next().unwrap().parse().unwrap() };
    assert!(revision(&replay(&bytes[..bytes.len() - 1], 0, "ends early")) <= revision(&text));
    replay(&bytes[1..], 2, "not a recording");
    // Changes the first byte of a record, with or without correcting its checksum.
    let edit = |record: usize, corrected: bool| {
        let (mut bytes, body) = (bytes.clone(), record + 12..record + 12 + usize::from(bytes[record]));
        bytes[body.start] += 1;
        if corrected {
            let checksum = crc32c::crc32c(&bytes[body]);
            bytes[record + 8..record + 12].copy_from_slice(&checksum.to_le_bytes());
        }
        bytes
    };
    let (version, seed) = (20, 33);
    replay(&[&bytes[..seed + 3], &[1], &bytes[seed + 4..]].concat(), 2, "the recording is damaged");
    replay(&edit(version, true), 2, "recorded with replay version");
    replay(&edit(seed, false), 2, "the recording is damaged");
    replay(&edit(seed, true), 1, "a response differs");
}
