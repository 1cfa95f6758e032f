//! A world for tests: an etcd cluster, one API server, the components, a client with an administrator's certificate.

use apimachinery::json::Json;
use apiserver::{ApiServer, Flags, NoFiles};
use bytes::Bytes;
use controllers::{Config, Controllers};
use etcd_server::{Cluster, ClusterConfig};
use kube_client::transport::HttpClient;
use sim::Sim;
use std::rc::Rc;
use std::time::Duration;
use wire::http::Request;

pub struct World {
    pub sim: Sim,
    _cluster: Cluster,
    pub server: Rc<ApiServer>,
    pub controllers: Controllers,
    pub client: HttpClient,
}

impl World {
    pub fn new(config: Config) -> World {
        let sim = Sim::new(1);
        let _cluster = Cluster::start(&sim, ClusterConfig { members: 1, ..ClusterConfig::default() });
        let args = [
            "--etcd-servers=http://127.0.0.1:2379",
            "--authorization-mode=Node,RBAC",
            "--service-cluster-ip-range=10.96.0.0/12",
        ]
        .map(str::to_owned);
        let flags = Flags::parse(&args).expect("flags");
        let process = sim.process("kube-apiserver");
        let server = ApiServer::start(&sim, process, flags, std::rc::Rc::new(NoFiles)).expect("a server");
        let controllers = Controllers::start(&sim, config, "127.0.0.1:6443");
        let client = HttpClient::new(&sim, &sim.process("kubectl"), "127.0.0.1:6443")
            .with_tls()
            .with_certificate("CN=kubernetes-admin,O=system:masters")
            .with_header("User-Agent", "kubectl/v1.36.2");
        let w = World { sim, _cluster, server, controllers, client };
        w.until("ready", |w| w.server.ready() && w.controllers.ready());
        w
    }

    /// Runs until the condition holds, at most two virtual minutes.
    pub fn until(&self, what: &str, holds: impl Fn(&World) -> bool) {
        let deadline = self.sim.now() + Duration::from_secs(120);
        self.sim.run_while(|s| !holds(self) && s.now() < deadline);
        assert!(holds(self), "not in two minutes: {what}");
    }

    pub fn call(&self, method: &str, target: &str, body: &str) -> (u16, Json) {
        let mut req = Request::new(method, target).with_header("Accept", "application/json");
        if !body.is_empty() {
            let kind = match method {
                "PATCH" => "application/merge-patch+json",
                _ => "application/json",
            };
            req = req.with_header("Content-Type", kind).with_body(Bytes::copy_from_slice(body.as_bytes()));
        }
        let client = self.client.clone();
        let resp = self.sim.block_on(async move { client.request(None, req).await });
        let resp = resp.expect("the world goes on").expect("an answer");
        (resp.status, Json::parse(&resp.body).unwrap_or_default())
    }

    pub fn get(&self, target: &str) -> Json {
        let (status, json) = self.call("GET", target, "");
        assert_eq!(status, 200, "{target}: {json}");
        json
    }

    pub fn post(&self, target: &str, body: &str) -> Json {
        let (status, json) = self.call("POST", target, body);
        assert_eq!(status, 201, "{target}: {json}");
        json
    }

    pub fn delete(&self, target: &str, options: &str) -> Json {
        let (status, json) = self.call("DELETE", target, options);
        assert!(status == 200 || status == 202, "{target}: {json}");
        json
    }

    pub fn sleep(&self, millis: u64) {
        let t = self.sim.now() + Duration::from_millis(millis);
        self.sim.run_until_time(t);
    }

    /// Polls every 50 ms of virtual time until the response matches, for at most a minute.
    pub fn poll(&self, target: &str, wanted: impl Fn(&Json) -> bool) -> Json {
        let mut last = Json::Null;
        for _ in 0..1200 {
            last = self.call("GET", target, "").1;
            if wanted(&last) {
                return last;
            }
            self.sleep(50);
        }
        panic!("not in a minute: {target}: {}", last.pretty("  "));
    }

    /// A Pod as kubectl would send it.
    pub fn pod(&self, name: &str, spec: &str) -> Json {
        let body =
            format!(r#"{{"apiVersion":"v1","kind":"Pod","metadata":{{"name":"{name}"}},"spec":{{{spec}}}}}"#);
        self.post("/api/v1/namespaces/default/pods", &body)
    }

    /// Titles of the traces of a component's requests.
    pub fn requests_of(&self, process: &str) -> Vec<String> {
        let mut out = Vec::new();
        self.sim.trace().for_each(|t| {
            if t.client.name() == process {
                out.push(t.request.to_string());
            }
        });
        out
    }
}
