//! A REST client with one identity. Every request starts a trace.
//!
//! With a ServiceAccount identity (`--use-service-account-credentials`), a parent client creates the account
//! and requests its token. As upstream, the token is requested on first use. It is renewed once after a 401.

use crate::rate_limit::{RateLimit, TokenBucket};
use crate::resource::Resource;
use crate::transport::{HttpClient, ResponseStream};
use apimachinery::catalog::Gvk;
use apimachinery::codec::{json, proto};
use apimachinery::errors::StatusReason;
use apimachinery::json::Json;
use apimachinery::object::Struct;
use apimachinery::types::authenticationv1::TokenRequest;
use apimachinery::types::corev1::ServiceAccount;
use apimachinery::types::metav1::{DeleteOptions, ObjectMeta, Status};
use apimachinery::types::{ApiKind, ApiType};
use bytes::Bytes;
use futures::FutureExt;
use futures::future::{LocalBoxFuture, Map};
use futures::lock::Mutex;
use sim::{Process, Sim, Writer};
use std::pin::pin;
use std::rc::Rc;
use wire::http::Request;

const PROTOBUF: &str = "application/vnd.kubernetes.protobuf";
/// What client-go accepts when its content type is protobuf, which is the default of every Kubernetes component.
pub(crate) const ACCEPT_PROTOBUF: &str = "application/vnd.kubernetes.protobuf, */*";

/// A transport failure or an error response.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct RequestError {
    /// HTTP status code, or 0 if there was no response.
    pub code: u16,
    /// The Status reason, such as `Conflict`.
    pub reason: StatusReason,
    /// The Status message, or a description of the client-side failure.
    pub message: String,
}

impl RequestError {
    /// Returns whether the object does not exist.
    pub fn is_not_found(&self) -> bool {
        self.code == 404
    }

    /// Returns whether a write had a stale resourceVersion or failed a precondition.
    pub fn is_conflict(&self) -> bool {
        self.reason == StatusReason::Conflict
    }

    /// Returns whether a create failed because the name is taken.
    pub fn is_already_exists(&self) -> bool {
        self.reason == StatusReason::AlreadyExists
    }

    /// Returns whether a create was denied because the namespace is terminating.
    pub fn is_namespace_terminating(&self) -> bool {
        self.code == 403 && self.message.contains("because it is being terminated")
    }

    /// Creates an error that did not come from the server.
    pub fn client_side(message: impl ToString) -> RequestError {
        RequestError { code: 0, reason: StatusReason::Unknown, message: message.to_string() }
    }
}

impl From<&Status> for RequestError {
    fn from(status: &Status) -> RequestError {
        RequestError {
            code: status.code().try_into().unwrap_or(500),
            reason: StatusReason::parse(status.reason()),
            message: status.message().to_owned(),
        }
    }
}

/// An encoded request body.
pub struct Body {
    /// The `Content-Type` header.
    pub content_type: &'static str,
    /// The payload.
    pub bytes: Bytes,
}

impl Body {
    /// Encodes an object as protobuf.
    pub fn protobuf<T: ApiKind>(object: &T) -> Body {
        Body { content_type: PROTOBUF, bytes: proto::encode(&T::registered_gvk(), object).into() }
    }

    /// Encodes an object as JSON.
    pub fn json<T: ApiKind>(object: &T) -> Body {
        Body { content_type: "application/json", bytes: json::to_vec(&T::registered_gvk(), object).into() }
    }

    /// Encodes a JSON merge patch.
    pub fn merge_patch(patch: &Json) -> Body {
        Body { content_type: "application/merge-patch+json", bytes: patch.to_vec().into() }
    }

    /// Encodes a strategic merge patch.
    pub fn strategic_merge_patch(patch: &Json) -> Body {
        Body { content_type: "application/strategic-merge-patch+json", bytes: patch.to_vec().into() }
    }

    /// Encodes the object of a server-side apply.
    pub fn apply_patch(object: &Json) -> Body {
        Body { content_type: "application/apply-patch+yaml", bytes: object.to_vec().into() }
    }

    /// Encodes options in the version of the resource, as a typed client does.
    pub(crate) fn delete_options(resource: &Resource, options: &DeleteOptions) -> Body {
        let gvk = Gvk::new(&resource.group, &resource.version, "DeleteOptions");
        Body { content_type: PROTOBUF, bytes: proto::encode(&gvk, options).into() }
    }
}

type Decoded<T> = Result<T, RequestError>;

/// A request that is sent when it is awaited. Its work is boxed, so that it is compiled once for all kinds.
pub type Pending<T> = Map<LocalBoxFuture<'static, Decoded<Struct>>, fn(Decoded<Struct>) -> Decoded<T>>;

/// The credentials of a client.
#[derive(Clone)]
pub enum Identity {
    /// The subject of a certificate.
    Certificate(String),
    /// A bearer token that does not expire.
    Token(String),
    /// A ServiceAccount in kube-system, and the client that requests its token.
    ServiceAccount(String, Client),
}

struct Inner {
    sim: Sim,
    process: Process,
    http: HttpClient,
    identity: Identity,
    /// The ServiceAccount token, if there is a valid one. The lock is held while one is requested.
    token: Mutex<Option<String>>,
    name: String,
    /// The ServiceAccount's name, or else `name`.
    writer: Rc<Writer>,
}

/// An API client. Requests fail on transport errors and on status 400 or above. Clones share credentials.
#[derive(Clone)]
pub struct Client(Rc<Inner>, Option<Rc<TokenBucket>>);

impl Client {
    /// Creates a client in `process` for the server at `addr`, with `agent` as its User-Agent.
    pub fn new(process: &Process, addr: &str, agent: &str, identity: Identity) -> Client {
        let sim = process.sim().clone();
        let mut http = HttpClient::new(&sim, process, addr).with_tls().with_header("User-Agent", agent);
        match &identity {
            Identity::Certificate(subject) => http = http.with_certificate(subject),
            Identity::Token(token) => http = http.with_header("Authorization", &format!("Bearer {token}")),
            Identity::ServiceAccount(..) => {}
        }
        let name = agent.split('/').next().unwrap_or(agent).to_owned();
        let writer = process.writer(match &identity {
            Identity::ServiceAccount(account, _) => account,
            Identity::Certificate(_) | Identity::Token(_) => &name,
        });
        Client(
            Rc::new(Inner {
                sim,
                process: process.clone(),
                http,
                identity,
                token: Mutex::default(),
                name,
                writer,
            }),
            None,
        )
    }

    /// Returns a client with the same credentials whose requests, except watches, wait for a new token bucket.
    /// Its clones share that bucket.
    #[must_use]
    pub fn with_rate_limit(&self, limit: RateLimit) -> Client {
        Client(self.0.clone(), Some(Rc::new(TokenBucket::new(limit))))
    }

    /// Returns the simulation handle.
    pub fn sim(&self) -> &Sim {
        &self.0.sim
    }

    /// Returns the process that owns the client.
    pub fn process(&self) -> &Process {
        &self.0.process
    }

    /// Returns the URL of a path and query.
    pub(crate) fn url(&self, target: &str) -> String {
        format!("https://{}{target}", self.0.http.addr())
    }

    /// Returns the User-Agent prefix, which is also the field manager name.
    pub fn name(&self) -> &str {
        &self.0.name
    }

    /// Creates the client's ServiceAccount if it does not exist. Does nothing for other identities.
    pub async fn ensure_account(&self) -> Result<(), RequestError> {
        let Identity::ServiceAccount(name, parent) = &self.0.identity else { return Ok(()) };
        match parent.get::<ServiceAccount>("kube-system", name).await {
            Err(e) if e.is_not_found() => {
                let account = ServiceAccount::new().with_metadata(ObjectMeta::named("kube-system", name));
                match parent.create("kube-system", &account).await {
                    Err(e) if !e.is_already_exists() => Err(e),
                    _ => Ok(()),
                }
            }
            other => other.map(drop),
        }
    }

    /// Returns the ServiceAccount's token, requesting one if needed, or `None` for other identities.
    async fn token(&self) -> Result<Option<String>, RequestError> {
        let Identity::ServiceAccount(name, parent) = &self.0.identity else { return Ok(None) };
        let mut token = self.0.token.lock().await;
        if token.is_none() {
            let path = Resource::of::<ServiceAccount>().path("kube-system", name, "token");
            let mut request = TokenRequest::new().with_metadata(ObjectMeta::named("kube-system", name));
            request.spec_mut().set_expiration_seconds(3600);
            self.ensure_account().await?;
            let response: TokenRequest = parent.send("POST", &path, Some(Body::protobuf(&request))).await?;
            *token = Some(response.status().token().to_owned());
        }
        Ok(token.clone())
    }

    async fn request(&self, method: &str, target: &str, accept: &str) -> Result<Request, RequestError> {
        let mut req = Request::new(method, target).with_header("Accept", accept);
        if let Some(token) = self.token().await? {
            req = req.with_header("Authorization", format!("Bearer {token}"));
        }
        Ok(req)
    }

    /// Sends a request and decodes the response, which must be a `T`.
    pub fn send<T: ApiType>(&self, method: &'static str, target: &str, body: Option<Body>) -> Pending<T> {
        self.send_accepting(method, target, body, ACCEPT_PROTOBUF)
    }

    pub(crate) fn send_accepting<T: ApiType>(
        &self,
        method: &'static str,
        target: &str,
        body: Option<Body>,
        accept: &'static str,
    ) -> Pending<T> {
        self.send_untyped(method, target, body, accept).map(|response| {
            let object = response?;
            object.downcast().cloned().ok_or_else(|| unexpected_kind(&object))
        })
    }

    fn send_untyped(
        &self,
        method: &'static str,
        target: &str,
        body: Option<Body>,
        accept: &'static str,
    ) -> LocalBoxFuture<'static, Decoded<Struct>> {
        let (client, target) = (self.clone(), target.to_owned());
        Box::pin(async move { decode(&client.exchange(method, &target, body, accept).await?) })
    }

    /// Sends a request with the given `Accept` header, and returns the body of the response.
    pub async fn exchange(
        &self,
        method: &str,
        target: &str,
        body: Option<Body>,
        accept: &str,
    ) -> Result<Bytes, RequestError> {
        let delay = self.1.as_ref().map(|bucket| bucket.reserve(self.0.sim.now())).unwrap_or_default();
        if !delay.is_zero() {
            self.0.sim.sleep(delay).await;
        }
        let mut renewed = false;
        loop {
            let mut req = self.request(method, target, accept).await?;
            if let Some(body) = &body {
                req = req.with_header("Content-Type", body.content_type).with_body(body.bytes.clone());
            }
            let send = async {
                let client = trace::Client::Component(self.0.process.name().to_owned());
                let ctx = self.0.sim.trace().begin(trace::Request::http(method, target), client);
                self.0.http.request(Some(ctx), req).await.map_err(RequestError::client_side)
            };
            let resp = self.0.sim.write_as(self.0.writer.clone(), pin!(send)).await?;
            if resp.status == 401 && !renewed && matches!(self.0.identity, Identity::ServiceAccount(..)) {
                renewed = true;
                self.0.token.lock().await.take();
                continue;
            }
            return if resp.status >= 400 {
                Err(response_error(resp.status, &resp.body))
            } else {
                Ok(resp.body)
            };
        }
    }

    /// Starts a watch request with the given `Accept` header.
    pub async fn watch(&self, target: &str, accept: &str) -> Result<ResponseStream, RequestError> {
        let req = self.request("GET", target, accept).await?;
        let client = trace::Client::Component(self.0.process.name().to_owned());
        let ctx = self.0.sim.trace().begin(trace::Request::http("GET", target), client);
        let mut stream = self.0.http.stream(Some(ctx), req).await.map_err(RequestError::client_side)?;
        if stream.head.status < 400 {
            return Ok(stream);
        }
        let mut body = Vec::new();
        while let Ok(Some(part)) = stream.next().await {
            body.extend_from_slice(&part);
        }
        if stream.head.status == 401 && matches!(self.0.identity, Identity::ServiceAccount(..)) {
            self.0.token.lock().await.take(); // the reflector tries again
        }
        Err(response_error(stream.head.status, &body))
    }
}

/// Decodes an object of a built-in kind from protobuf or JSON.
fn decode(body: &[u8]) -> Decoded<Struct> {
    if body.starts_with(&proto::MAGIC) {
        return Ok(proto::decode(body).map_err(RequestError::client_side)?.1);
    }
    let object = Json::parse(body).map_err(RequestError::client_side)?;
    let gvk = Gvk::from_api_version(object.str_at("apiVersion"), object.str_at("kind"));
    Ok(json::decode(&gvk, &object, json::FieldValidation::Ignore).map_err(RequestError::client_side)?.0)
}

fn unexpected_kind(object: &Struct) -> RequestError {
    RequestError::client_side(format!("unexpected kind in the response: {}", object.kind()))
}

fn response_error(code: u16, body: &[u8]) -> RequestError {
    let status = decode(body).ok().and_then(|object| object.downcast::<Status>().map(RequestError::from));
    RequestError {
        code,
        ..status.unwrap_or_else(|| RequestError::client_side(String::from_utf8_lossy(body).trim()))
    }
}
