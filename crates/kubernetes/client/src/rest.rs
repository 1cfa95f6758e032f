//! An API client as client-go has it: one per component and identity, real requests over HTTP, JSON bodies.
//!
//! Every request begins a trace with the component's process as its client. A ServiceAccount's token is asked for by the
//! owner of the process (`--use-service-account-credentials`), which first makes the ServiceAccount; after a 401 it is asked
//! for once more.

use crate::resource::{Resource, resources};
use crate::transport::{ClientError, HttpClient, ResponseStream};
use apimachinery::json::{Json, Map};
use sim::{Process, Sim};
use std::cell::RefCell;
use std::rc::Rc;
use wire::http::Request;

/// Why a request did not do what it was to do.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct Fault {
    /// HTTP status, or 0 when there was no answer.
    pub code: u16,
    /// The Status' reason, as `Conflict`.
    pub reason: String,
    /// The Status' message, or what was wrong with the connection.
    pub message: String,
}

impl Fault {
    /// Whether the object is not there: 404.
    pub fn not_found(&self) -> bool {
        self.code == 404
    }

    /// 409 of a write against an older version, or of a precondition.
    pub fn conflict(&self) -> bool {
        self.code == 409 && self.reason == "Conflict"
    }

    /// Whether an object of that name is there already: 409 of a create.
    pub fn exists(&self) -> bool {
        self.code == 409 && self.reason == "AlreadyExists"
    }

    /// 403 of a create in a namespace that is being deleted.
    pub fn namespace_terminating(&self) -> bool {
        self.code == 403 && self.message.contains("because it is being terminated")
    }

    /// A failure that is not the server's.
    pub fn unanswered(message: impl Into<String>) -> Fault {
        Fault { code: 0, reason: String::new(), message: message.into() }
    }

    fn lost(e: &ClientError) -> Fault {
        Fault::unanswered(e.to_string())
    }
}

/// Who a client says it is.
#[derive(Clone)]
pub enum Identity {
    /// The subject of a certificate.
    Certificate(String),
    /// A ServiceAccount in kube-system, whose token the other client gets.
    ServiceAccount(String, Api),
}

struct Inner {
    sim: Sim,
    process: Process,
    http: HttpClient,
    identity: Identity,
    token: RefCell<String>,
    name: String,
}

/// A client. Clones share its credentials.
#[derive(Clone)]
pub struct Api(Rc<Inner>);

impl Api {
    /// A client in a process for a server's address, with the User-Agent that the original sends.
    pub fn new(process: &Process, addr: &str, agent: &str, identity: Identity) -> Api {
        let sim = process.sim().clone();
        let mut http = HttpClient::new(&sim, process, addr)
            .with_tls()
            .with_header("Accept", "application/json")
            .with_header("User-Agent", agent);
        if let Identity::Certificate(subject) = &identity {
            http = http.with_certificate(subject);
        }
        let name = agent.split('/').next().unwrap_or(agent).to_owned();
        Api(Rc::new(Inner { sim, process: process.clone(), http, identity, token: RefCell::default(), name }))
    }

    /// The machine.
    pub fn sim(&self) -> &Sim {
        &self.0.sim
    }

    /// The process it belongs to.
    pub fn process(&self) -> &Process {
        &self.0.process
    }

    /// The first part of its User-Agent, which is also its field manager.
    pub fn name(&self) -> &str {
        &self.0.name
    }

    /// Gets a token if this client is a ServiceAccount: makes the account if need be, then asks for its token.
    ///
    /// # Errors
    /// Those of the requests.
    pub async fn log_in(&self) -> Result<(), Fault> {
        let Identity::ServiceAccount(name, by) = &self.0.identity else { return Ok(()) };
        let accounts = resources::service_accounts();
        match Box::pin(by.get(&accounts, "kube-system", name)).await {
            Err(f) if f.not_found() => {
                let mut account = apimachinery::json!({"kind": "ServiceAccount", "apiVersion": "v1"});
                account.set_at("metadata.name", name);
                account.set_at("metadata.namespace", "kube-system");
                match Box::pin(by.create(&accounts, "kube-system", &account)).await {
                    Err(f) if !f.exists() => return Err(f),
                    _ => {}
                }
            }
            other => {
                other?;
            }
        }
        let path = accounts.path("kube-system", name, "token");
        let mut request = apimachinery::json!({"kind": "TokenRequest", "apiVersion": "authentication.k8s.io/v1", "spec": {"expirationSeconds": 3600}});
        request.set_at("metadata.name", name);
        request.set_at("metadata.namespace", "kube-system");
        let answer = Box::pin(by.send("POST", &path, Some(("application/json", &request)))).await?;
        *self.0.token.borrow_mut() = answer.str_at("status.token").to_owned();
        Ok(())
    }

    fn request(&self, method: &str, target: &str, body: Option<(&str, &Json)>) -> Request {
        let mut req = Request::new(method, target);
        let token = self.0.token.borrow();
        if !token.is_empty() {
            req = req.with_header("Authorization", format!("Bearer {token}"));
        }
        if let Some((content_type, body)) = body {
            req = req.with_header("Content-Type", content_type).with_body(body.to_vec());
        }
        req
    }

    /// Sends a request and reads the answer.
    ///
    /// # Errors
    /// No answer, or one of status 400 and above.
    pub async fn send(&self, method: &str, target: &str, body: Option<(&str, &Json)>) -> Result<Json, Fault> {
        self.exchange(method, target, body, None).await
    }

    /// GET with another `Accept` header than usual.
    ///
    /// # Errors
    /// As [`Api::send`].
    pub async fn get_as(&self, target: &str, accept: &str) -> Result<Json, Fault> {
        self.exchange("GET", target, None, Some(accept)).await
    }

    async fn exchange(
        &self,
        method: &str,
        target: &str,
        body: Option<(&str, &Json)>,
        accept: Option<&str>,
    ) -> Result<Json, Fault> {
        let mut renewed = false;
        loop {
            let mut req = self.request(method, target, body);
            if let Some(accept) = accept {
                req = req.with_header("Accept", accept);
            }
            let client = trace::Client::Component(self.0.process.name().to_owned());
            let ctx = self.0.sim.trace().begin(trace::Request::http(method, target), client);
            let resp = self.0.http.request(Some(ctx), req).await.map_err(|e| Fault::lost(&e))?;
            if resp.status == 401 && !renewed && matches!(self.0.identity, Identity::ServiceAccount(..)) {
                renewed = true;
                self.log_in().await?;
                continue;
            }
            let json = Json::parse(&resp.body).unwrap_or_default();
            return if resp.status >= 400 { Err(fault(resp.status, &json, &resp.body)) } else { Ok(json) };
        }
    }

    /// Opens a stream, for a watch, perhaps with another `Accept` header than usual.
    ///
    /// # Errors
    /// As [`Api::send`].
    pub async fn open(&self, target: &str, accept: Option<&str>) -> Result<ResponseStream, Fault> {
        let mut req = self.request("GET", target, None);
        if let Some(accept) = accept {
            req = req.with_header("Accept", accept);
        }
        let client = trace::Client::Component(self.0.process.name().to_owned());
        let ctx = self.0.sim.trace().begin(trace::Request::http("GET", target), client);
        let mut stream = self.0.http.stream(Some(ctx), req).await.map_err(|e| Fault::lost(&e))?;
        if stream.head.status < 400 {
            return Ok(stream);
        }
        let mut body = Vec::new();
        while let Ok(Some(part)) = stream.next().await {
            body.extend_from_slice(&part);
        }
        let json = Json::parse(&body).unwrap_or_default();
        if stream.head.status == 401 && matches!(self.0.identity, Identity::ServiceAccount(..)) {
            self.log_in().await?; // the reflector tries again
        }
        Err(fault(stream.head.status, &json, &body))
    }

    /// GET of an object.
    ///
    /// # Errors
    /// As [`Api::send`].
    pub async fn get(&self, r: &Resource, namespace: &str, name: &str) -> Result<Json, Fault> {
        self.send("GET", &r.path(namespace, name, ""), None).await
    }

    /// GET of a collection.
    ///
    /// # Errors
    /// As [`Api::send`].
    pub async fn list(&self, r: &Resource, namespace: &str) -> Result<Json, Fault> {
        self.send("GET", &r.collection(namespace), None).await
    }

    /// POST to a collection.
    ///
    /// # Errors
    /// As [`Api::send`].
    pub async fn create(&self, r: &Resource, namespace: &str, obj: &Json) -> Result<Json, Fault> {
        self.send("POST", &r.collection(namespace), Some(("application/json", obj))).await
    }

    /// PUT of an object or of a subresource; the object names itself.
    ///
    /// # Errors
    /// As [`Api::send`].
    pub async fn update(&self, r: &Resource, obj: &Json, subresource: &str) -> Result<Json, Fault> {
        let (ns, name) = (obj.str_at("metadata.namespace"), obj.str_at("metadata.name"));
        let mut whole = obj.clone();
        whole.set_at("apiVersion", r.api_version());
        whole.set_at("kind", r.kind.as_str());
        self.send("PUT", &r.path(ns, name, subresource), Some(("application/json", &whole))).await
    }

    /// A JSON merge patch.
    ///
    /// # Errors
    /// As [`Api::send`].
    pub async fn merge(&self, r: &Resource, ns: &str, name: &str, patch: &Json) -> Result<Json, Fault> {
        self.send("PATCH", &r.path(ns, name, ""), Some(("application/merge-patch+json", patch))).await
    }

    /// A strategic merge patch.
    ///
    /// # Errors
    /// As [`Api::send`].
    pub async fn patch(
        &self,
        r: &Resource,
        ns: &str,
        name: &str,
        sub: &str,
        patch: &Json,
    ) -> Result<Json, Fault> {
        let path = r.path(ns, name, sub);
        self.send("PATCH", &path, Some(("application/strategic-merge-patch+json", patch))).await
    }

    /// DELETE with options; members that are null are left out.
    ///
    /// # Errors
    /// As [`Api::send`].
    pub async fn delete(
        &self,
        r: &Resource,
        namespace: &str,
        name: &str,
        options: Json,
    ) -> Result<Json, Fault> {
        let path = r.path(namespace, name, "");
        self.send("DELETE", &path, Some(("application/json", &delete_options(options)))).await
    }

    /// DELETE of a collection.
    ///
    /// # Errors
    /// As [`Api::send`].
    pub async fn delete_collection(
        &self,
        r: &Resource,
        namespace: &str,
        options: Json,
    ) -> Result<Json, Fault> {
        let path = r.collection(namespace);
        self.send("DELETE", &path, Some(("application/json", &delete_options(options)))).await
    }
}

fn delete_options(options: Json) -> Json {
    let mut body: Map = match options {
        Json::Obj(m) => m,
        _ => Map::new(),
    };
    body.retain(|_, v| !v.is_null());
    body.insert("kind".to_owned(), "DeleteOptions".into());
    body.insert("apiVersion".to_owned(), "v1".into());
    Json::Obj(body)
}

fn fault(code: u16, status: &Json, body: &[u8]) -> Fault {
    let message = match status.str_at("message") {
        "" => String::from_utf8_lossy(body).trim().to_owned(),
        m => m.to_owned(),
    };
    Fault { code, reason: status.str_at("reason").to_owned(), message }
}
