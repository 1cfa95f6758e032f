//! The test fixture: an etcd cluster, an API server, and a client with an administrator's certificate.

use apimachinery::json::Json;
use apiserver::{ApiServer, Files, Flags};
use bytes::Bytes;
use etcd_server::{Cluster, ClusterConfig};
use kube_client::transport::{HttpClient, ResponseStream};
use sim::Sim;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;
use wire::etcdserverpb::RangeRequest;
use wire::http::{Request, Response};

#[derive(Default)]
pub struct TestFiles(pub RefCell<BTreeMap<String, Vec<u8>>>);

impl Files for TestFiles {
    fn read(&self, path: &str) -> Option<Vec<u8>> {
        self.0.borrow().get(path).cloned()
    }
}

pub struct World {
    pub sim: Sim,
    pub cluster: Cluster,
    pub server: Rc<ApiServer>,
    pub client: HttpClient,
    pub files: Rc<TestFiles>,
}

pub const ADMIN: &str = "CN=kubernetes-admin,O=system:masters";

impl World {
    pub fn new() -> World {
        World::with(&[], &[])
    }

    /// Starts with additional flags and the files that they refer to.
    pub fn with(args: &[&str], files: &[(&str, &str)]) -> World {
        let sim = Sim::new(1);
        let cluster = Cluster::start(&sim, ClusterConfig { members: 1, ..ClusterConfig::default() });
        let store = Rc::new(TestFiles::default());
        for (path, text) in files {
            store.0.borrow_mut().insert((*path).to_owned(), text.as_bytes().to_vec());
        }
        let server = start(&sim, args, store.clone());
        let address = server.flags().listen_address().to_string();
        let client = HttpClient::new(&sim, &sim.process("kubectl"), &address)
            .with_tls()
            .with_certificate(ADMIN)
            .with_header("User-Agent", "t/1");
        let world = World { sim, cluster, server, client, files: store };
        world.until_ready();
        world
    }

    /// Restarts the server with other flags, without waiting for it.
    pub fn restart(&mut self, args: &[&str]) {
        let process = self.sim.process("kube-apiserver");
        process.stop();
        process.restart();
        self.server = start(&self.sim, args, self.files.clone());
    }

    pub fn until_ready(&self) {
        let deadline = self.sim.now() + Duration::from_secs(60);
        self.sim.run_while(|s| !self.server.ready() && s.now() < deadline);
        assert!(self.server.ready(), "not ready: {:?}", self.server.not_ready());
    }

    pub fn request(&self, req: Request) -> Response {
        let client = self.client.clone();
        self.sim
            .block_on(async move { client.request(None, req).await })
            .expect("the simulation stalled")
            .expect("a response")
    }

    pub fn call(&self, method: &str, target: &str, body: &str) -> (u16, Json) {
        self.call_as(method, target, "application/json", body)
    }

    pub fn call_as(&self, method: &str, target: &str, content_type: &str, body: &str) -> (u16, Json) {
        let mut req = Request::new(method, target).with_header("Accept", "application/json");
        if !body.is_empty() {
            req = req
                .with_header("Content-Type", content_type)
                .with_body(Bytes::copy_from_slice(body.as_bytes()));
        }
        let resp = self.request(req);
        let text = String::from_utf8_lossy(&resp.body).into_owned();
        let json = Json::parse(&resp.body).unwrap_or(Json::Str(text));
        (resp.status, json)
    }

    pub fn get(&self, target: &str) -> Json {
        let (status, json) = self.call("GET", target, "");
        assert_eq!(status, 200, "{target}: {}", json.to_text());
        json
    }

    pub fn post(&self, target: &str, body: &str) -> Json {
        let (status, json) = self.call("POST", target, body);
        assert_eq!(status, 201, "{target}: {}", json.to_text());
        json
    }

    pub fn put(&self, target: &str, body: &Json) -> (u16, Json) {
        self.call("PUT", target, &body.to_text())
    }

    /// Returns the stored value and its `mod_revision`.
    pub fn stored(&self, key: &str) -> Option<(Bytes, i64)> {
        let client = self.cluster.client(&self.sim.process("etcdctl"));
        let req = RangeRequest { key: Bytes::copy_from_slice(key.as_bytes()), ..RangeRequest::default() };
        let resp = self
            .sim
            .block_on(async move { client.range(None, req).await })
            .expect("the simulation stalled")
            .expect("a range");
        resp.kvs.first().map(|kv| (kv.value.clone(), kv.mod_revision))
    }

    /// Opens a watch and collects `n` events, or fewer if it is idle for ten seconds.
    pub fn watch(&self, target: &str, n: usize, while_watching: impl FnOnce(&World)) -> Vec<Json> {
        let client = self.client.clone();
        let req = Request::new("GET", target).with_header("Accept", "application/json");
        let mut stream: ResponseStream = self
            .sim
            .block_on(async move { client.stream(None, req).await })
            .expect("the simulation stalled")
            .expect("a stream");
        assert_eq!(stream.head.status, 200);
        while_watching(self);
        let sim = self.sim.clone();
        self.sim
            .block_on(async move {
                let mut out = Vec::new();
                while out.len() < n {
                    match sim.timeout(Duration::from_secs(10), stream.next()).await {
                        Ok(Ok(Some(part))) => {
                            for line in part.split(|b| *b == b'\n').filter(|l| !l.is_empty()) {
                                out.push(Json::parse(line).expect("JSON"));
                            }
                        }
                        _ => break,
                    }
                }
                out
            })
            .expect("the simulation stalled")
    }

    pub fn namespace(&self, name: &str) {
        let body = format!(r#"{{"apiVersion":"v1","kind":"Namespace","metadata":{{"name":"{name}"}}}}"#);
        let (status, json) = self.call("POST", "/api/v1/namespaces", &body);
        assert!(status == 201 || status == 409, "{}", json.to_text());
    }

    pub fn sleep(&self, seconds: u64) {
        let t = self.sim.now() + Duration::from_secs(seconds);
        self.sim.run_until_time(t);
    }
}

fn start(sim: &Sim, args: &[&str], files: Rc<TestFiles>) -> Rc<ApiServer> {
    // Repeating these flags would add to their lists.
    let mode = (!args.iter().any(|a| a.starts_with("--authorization-mode")))
        .then_some("--authorization-mode=Node,RBAC");
    let etcd = (!args.iter().any(|a| a.starts_with("--etcd-servers")))
        .then_some("--etcd-servers=http://127.0.0.1:2379");
    let base = ["--service-cluster-ip-range=10.96.0.0/12"];
    let all: Vec<String> =
        base.iter().chain(&mode).chain(&etcd).chain(args).map(|a| (*a).to_owned()).collect();
    let flags = Flags::parse(&all).expect("flags");
    ApiServer::start(sim, sim.process("kube-apiserver"), flags, files).expect("a server")
}
