//! The effects of the flags and feature gates that `data/settings.tsv` lists as implemented.

use crate::common::World;
use apimachinery::json::Json;
use apiserver::{ApiServer, Flags};
use kube_client::jwt;
use kube_client::transport::HttpClient;
use std::time::Duration;
use wire::etcdserverpb::{PutRequest, RangeRequest};
use wire::http::Request;

const CONFIGMAPS: &str = "/api/v1/namespaces/default/configmaps";
const CONFIGMAP: &str = r#"{"metadata":{"name":"a"}}"#;
const PODS: &str = "/api/v1/namespaces/default/pods";
const POD: &str = r#"{"metadata":{"name":"a"},"spec":{"containers":[{"name":"c","image":"i","securityContext":{"privileged":true}}]}}"#;

fn world(args: &[&str]) -> World {
    World::with(args, &[])
}

/// Sends a GET without the administrator's certificate.
fn get_as(w: &World, path: &str, token: Option<&str>) -> (u16, Json) {
    let mut client = HttpClient::new(&w.sim, &w.sim.process("curl"), "127.0.0.1:6443").with_tls();
    if let Some(token) = token {
        client = client.with_header("Authorization", &format!("Bearer {token}"));
    }
    let request = Request::new("GET", path);
    let response = w.sim.block_on(async move { client.request(None, request).await }).unwrap().unwrap();
    (response.status, Json::parse(&response.body).unwrap_or_default())
}

/// Returns the status of a GET and the whole seconds that it took.
fn timed_get(w: &World, path: &str) -> (u16, u64) {
    let start = w.sim.now();
    let (status, _) = w.call("GET", path, "");
    (status, w.sim.now().since(start).as_secs())
}

fn metric(w: &World, series: &str) -> Option<String> {
    let text = w.server.metrics().render();
    text.lines().find_map(|line| Some(line.strip_prefix(series)?.trim().to_owned()))
}

fn encryption_config(provider: &str) -> String {
    format!(
        "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\n\
         resources: [{{resources: [configmaps], providers: [{provider}, identity: {{}}]}}]"
    )
}

#[test]
fn advertised_address_and_port() {
    let w = world(&["--advertise-address=10.1.2.3", "--secure-port=8443"]);
    let endpoints = w.get("/api/v1/namespaces/default/endpoints/kubernetes");
    assert_eq!(endpoints.str_at("subsets[0].addresses[0].ip"), "10.1.2.3");
    assert_eq!(endpoints.int_at("subsets[0].ports[0].port"), Some(8443));
    assert!(w.stored("/registry/masterleases/10.1.2.3").is_some());
}

#[test]
fn bind_address() {
    let w = world(&["--bind-address=127.0.0.9"]);
    let listening = ["127.0.0.9:6443", "127.0.0.1:6443"].map(|address| w.sim.net().listening(address));
    assert_eq!(listening, [true, false]);
}

#[test]
fn privileged_containers_are_allowed() {
    let pod = world(&["--allow-privileged", "--disable-admission-plugins=ServiceAccount"]).post(PODS, POD);
    assert_eq!(pod.at("spec.containers[0].securityContext.privileged"), Some(&Json::Bool(true)));
}

#[test]
fn disabled_admission_plugin() {
    let target = "/api/v1/namespaces/missing/configmaps";
    assert_eq!(world(&[]).call("POST", target, CONFIGMAP).0, 404);
    assert_eq!(
        world(&["--disable-admission-plugins=NamespaceLifecycle"]).call("POST", target, CONFIGMAP).0,
        201
    );
}

#[test]
fn anonymous_auth() {
    assert_eq!(get_as(&world(&[]), "/version", None).0, 200);
    assert_eq!(get_as(&world(&["--anonymous-auth=false"]), "/version", None).0, 401);
}

#[test]
fn etcd_certificates() {
    let flags = |ca: &str, client: &str| {
        let files =
            [format!("cafile={ca}.crt"), format!("certfile={client}.crt"), format!("keyfile={client}.key")];
        let servers = "--etcd-servers=https://localhost:2379".to_owned();
        files.map(|flag| format!("--etcd-{flag}")).into_iter().chain([servers]).collect::<Vec<_>>()
    };
    let mut w = World::with(&[], &tls::fixtures::FILES);
    for (ca, client, ready) in [
        ("ca", "apiserver-etcd-client", true),
        ("front-proxy-ca", "apiserver-etcd-client", false),
        ("ca", "front-proxy-client", false),
    ] {
        w.restart(&flags(ca, client).iter().map(String::as_str).collect::<Vec<_>>());
        w.sim.run_until_time(w.sim.now() + Duration::from_secs(10));
        assert_eq!(w.server.ready(), ready, "{ca}, {client}");
    }

    let missing = Flags::parse(&flags("/nope", "peer")).unwrap();
    let flags = Flags { secure_port: 8443, etcd_tls: missing.etcd_tls, ..Flags::default() };
    let error = ApiServer::start(&w.sim, w.sim.process("second"), flags, w.files.clone()).err().unwrap();
    assert_eq!(
        error.to_string(),
        "error creating storage factory: open /nope.crt: no such file or directory"
    );
}

#[test]
fn token_auth_file() {
    let w = World::with(&["--token-auth-file=/t"], &[("/t", "secret,jane,1,system:masters")]);
    assert_eq!([Some("secret"), Some("wrong")].map(|token| get_as(&w, PODS, token).0), [200, 401]);
}

#[test]
fn service_account_key_rotation() {
    let keys = [("/old", jwt::DEFAULT_PRIVATE_KEY), ("/new", include_str!("../data/second.key"))];
    let mut w =
        World::with(&["--service-account-signing-key-file=/old", "--service-account-key-file=/old"], &keys);
    w.post("/api/v1/namespaces/default/serviceaccounts", r#"{"metadata":{"name":"a"}}"#);
    let issue = |w: &World| {
        w.post("/api/v1/namespaces/default/serviceaccounts/a/token", "{}").str_at("status.token").to_owned()
    };
    let old = issue(&w);
    let new_key = ["--service-account-signing-key-file=/new", "--service-account-key-file=/new"];

    w.restart(&[new_key[0], new_key[1], "--service-account-key-file=/old"]);
    w.until_ready();
    let new = issue(&w);
    assert_eq!([&old, &new].map(|token| get_as(&w, "/api", Some(token)).0), [200, 200]);

    w.restart(&new_key);
    w.until_ready();
    assert_eq!([&old, &new].map(|token| get_as(&w, "/api", Some(token)).0), [401, 200]);

    // The token is valid for an hour, and one more minute allows for clock skew.
    w.sleep(3680);
    assert_eq!(get_as(&w, "/api", Some(&new)).0, 401);
}

#[test]
fn authorization_modes() {
    // The statuses of jane's requests for pods and for /version, and of an anonymous one for /version.
    for (mode, expected) in
        [("RBAC", [403, 200, 200]), ("AlwaysAllow", [200, 200, 401]), ("AlwaysDeny", [403, 403, 403])]
    {
        let flag = format!("--authorization-mode={mode}");
        let w = World::with(&["--token-auth-file=/t", &flag], &[("/t", "secret,jane,1")]);
        let requests = [(PODS, Some("secret")), ("/version", Some("secret")), ("/version", None)];
        assert_eq!(requests.map(|(path, token)| get_as(&w, path, token).0), expected, "{mode}");
    }
}

#[test]
fn garbage_collector_off() {
    for (flag, kept) in
        [("--enable-garbage-collector=true", true), ("--enable-garbage-collector=false", false)]
    {
        let w = world(&[flag]);
        w.post(CONFIGMAPS, CONFIGMAP);
        w.call("DELETE", &format!("{CONFIGMAPS}/a?propagationPolicy=Foreground"), "");
        assert_eq!(w.stored("/registry/configmaps/default/a").is_some(), kept, "{flag}");
    }
}

#[test]
fn encryption_config_reload() {
    let key = |name| format!("aescbc: {{keys: [{{name: {name}, secret: MDEyMzQ1Njc4OWFiY2RlZg==}}]}}");
    for (reload, expected) in [(false, "old"), (true, "new")] {
        let flag = format!("--encryption-provider-config-automatic-reload={reload}");
        let w = World::with(
            &["--encryption-provider-config=/e", &flag],
            &[("/e", &encryption_config(&key("old")))],
        );
        w.files.0.borrow_mut().insert("/e".into(), encryption_config(&key("new")).into());
        w.sleep(70);
        w.post(CONFIGMAPS, CONFIGMAP);
        let (value, _) = w.stored("/registry/configmaps/default/a").unwrap();
        assert!(value.starts_with(format!("k8s:enc:aescbc:v1:{expected}:").as_bytes()), "{flag}");
    }
}

#[test]
fn kms_v1_gate() {
    let w = World::with(&[], &[("/e", &encryption_config("kms: {name: k, endpoint: 'unix:///k.sock'}"))]);
    let start = |gate: &str| {
        let args = ["--etcd-servers=a:1", "--secure-port=1", "--encryption-provider-config=/e", gate];
        let flags = Flags::parse(&args.map(str::to_owned)).unwrap();
        ApiServer::start(&w.sim, w.sim.process("second"), flags, w.files.clone()).map(drop)
    };
    let error = start("--feature-gates=AllAlpha=true,GenericWorkload=true").unwrap_err().to_string();
    assert!(error.contains("KMSv1 is deprecated"), "{error}");
    assert_eq!(start("--feature-gates=KMSv1=true"), Ok(()));
}

#[test]
fn all_beta_turns_off_implemented_gates() {
    let w = world(&["--feature-gates=AllBeta=false"]);
    let target = format!("{PODS}?watch=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan");
    assert_eq!(w.call("GET", &target, "").0, 422);
}

#[test]
fn count_metric_poll_period() {
    const SERIES: &str = r#"apiserver_resource_objects{group="",resource="configmaps"}"#;
    let count_after = |period: &str| {
        let w = world(&[&format!("--etcd-count-metric-poll-period={period}")]);
        w.post(CONFIGMAPS, CONFIGMAP);
        w.sleep(10);
        metric(&w, SERIES)
    };
    assert_eq!(count_after("0"), None);
    assert_eq!(count_after("1m").as_deref(), Some("0"));
    // Bootstrap creates one ConfigMap.
    assert_eq!(count_after("5s").as_deref(), Some("2"));
}

#[test]
fn etcd_checks_follow_quorum() {
    let w = world(&["--etcd-healthcheck-timeout=1s", "--etcd-readycheck-timeout=4s"]);
    assert_eq!(timed_get(&w, "/readyz"), (200, 0));
    w.cluster.process(0).pause();
    assert_eq!(timed_get(&w, "/readyz"), (200, 0), "a recent result is reused");
    w.sleep(3);
    assert_eq!(timed_get(&w, "/livez/etcd"), (500, 1));
    assert_eq!(timed_get(&w, "/readyz/etcd-readiness"), (500, 4));
    w.cluster.process(0).resume();
    w.sleep(5);
    assert_eq!(timed_get(&w, "/readyz"), (200, 0));
}

#[test]
fn request_timeout() {
    let w = world(&["--request-timeout=3s"]);
    w.cluster.process(0).pause();
    assert_eq!(timed_get(&w, &format!("{CONFIGMAPS}/a")), (504, 3));
}

#[test]
fn min_request_timeout() {
    let w = world(&["--min-request-timeout=4"]);
    let start = w.sim.now();
    assert_eq!(w.watch(&format!("{PODS}?watch=1"), 1, |_| ()).len(), 0);
    assert!((4..8).contains(&w.sim.now().since(start).as_secs()));
}

#[test]
fn etcd_prefix() {
    let w = world(&["--etcd-prefix=/other/"]);
    assert!(w.stored("/other/namespaces/default").is_some());
    assert!(w.stored("/registry/namespaces/default").is_none());
}

#[test]
fn storage_media_type() {
    let (value, _) =
        world(&["--storage-media-type=application/json"]).stored("/registry/namespaces/default").unwrap();
    assert!(value.starts_with(br#"{"kind":"Namespace""#));
}

#[test]
fn event_ttl_and_lease_reuse() {
    // A lease is reused for at most 5% of the TTL.
    for (reuse, shared) in [(5, true), (1, false)] {
        let w = world(&["--event-ttl=100s", &format!("--lease-reuse-duration-seconds={reuse}")]);
        let lease_of_new_event = |name: &str| {
            let event =
                format!(r#"{{"metadata":{{"name":"{name}"}},"involvedObject":{{"namespace":"default"}}}}"#);
            w.post("/api/v1/namespaces/default/events", &event);
            let client = w.cluster.client(&w.sim.process("etcdctl"));
            let request =
                RangeRequest { key: format!("/registry/events/default/{name}").into(), ..Default::default() };
            w.sim.block_on(async move { client.range(None, request).await }).unwrap().unwrap().kvs[0].lease
        };
        let first = lease_of_new_event("a");
        w.sleep(3);
        assert_eq!(lease_of_new_event("b") == first, shared);
        w.sleep(95);
        assert!(w.stored("/registry/events/default/a").is_some());
        w.sleep(10);
        assert!(w.stored("/registry/events/default/a").is_none());
    }
}

#[test]
fn service_ranges() {
    let w = world(&["--service-cluster-ip-range=172.20.0.0/24", "--service-node-port-range=40000-40000"]);
    let body = r#"{"metadata":{"name":"s"},"spec":{"type":"NodePort","ports":[{"port":80}]}}"#;
    let service = w.post("/api/v1/namespaces/default/services", body);
    assert!(service.str_at("spec.clusterIP").starts_with("172.20.0."));
    assert_eq!(service.int_at("spec.ports[0].nodePort"), Some(40000));
}

#[test]
fn storage_initialization_timeout() {
    let mut w = world(&[]);
    // An undecodable value keeps one watch cache from initializing.
    let client = w.cluster.client(&w.sim.process("etcdctl"));
    let put =
        PutRequest { key: "/registry/pods/default/a".into(), value: "junk".into(), ..Default::default() };
    w.sim.block_on(async move { client.put(None, put).await }).unwrap().unwrap();
    w.restart(&["--storage-initialization-timeout=10s"]);
    w.sim.run_until_time(w.sim.now() + Duration::from_millis(9900));
    assert_eq!(w.server.not_ready(), ["poststarthook/storage-readiness"]);
    w.sleep(1);
    assert!(w.server.ready());
}

#[test]
fn watch_cache_sizes() {
    let cached =
        |w: &World| ["pods", "events"].map(|resource| w.server.watch_cache("", resource, 0, 0).is_some());
    assert_eq!(cached(&world(&[])), [true, false]);
    assert_eq!(cached(&world(&["--watch-cache-sizes=pods#0,events#100"])), [false, true]);
}

#[test]
fn admission_does_not_read_namespaces_from_etcd_without_a_watch_cache() {
    let w = world(&["--watch-cache=false"]);
    w.sim.run_until_time(w.sim.now() + Duration::from_secs(1));
    let gets = || metric(&w, r#"etcd_requests_total{group="",operation="get",resource="namespaces"}"#);
    let before = gets();
    assert_eq!(w.call("POST", CONFIGMAPS, CONFIGMAP).0, 201);
    assert_eq!(gets(), before);
}
