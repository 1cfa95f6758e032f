//! Sends requests to the API servers and records them.

use crate::findings::Findings;
use crate::secret::{self, COLLECTION};
use crate::servers::{self, Servers};
use crate::{Operation, Outcome, Reached, Request, Secret};
use apimachinery::json;
use apimachinery::json::Json;
use kube_client::{Body, Client, Identity, RequestError};
use sim::{Duration, Process};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

const TIMEOUT: Duration = Duration::from_secs(1);
/// A list waits three seconds for the watch cache before it falls back to etcd.
const LIST_TIMEOUT: Duration = Duration::from_secs(4);

/// The operations of all clients.
pub(crate) struct History {
    pub servers: Rc<Servers>,
    pub findings: Rc<Findings>,
    pub operations: RefCell<Vec<Operation>>,
    /// The number of operations that have not failed.
    pub succeeded: Cell<u32>,
}

pub(crate) const JSON: &str = "application/json";

/// Creates an administrator's client of one server.
pub(crate) fn client(process: &Process, server: u32) -> Client {
    let identity = Identity::Certificate("CN=soak,O=system:masters".to_owned());
    Client::new(process, &servers::address(server), "soak", identity)
}

impl History {
    /// Sends a request for the Secret `name` from `process`, and returns its outcome.
    pub async fn call(&self, process: &Process, server: u32, name: &str, request: Request) -> Outcome {
        let (sim, index) = (process.sim(), self.operations.borrow().len());
        let no_response = Outcome::Failed("no response".to_owned());
        self.operations.borrow_mut().push(Operation {
            client: process.name().to_owned(),
            server,
            name: name.to_owned(),
            request: request.clone(),
            outcome: no_response.clone(),
            start: sim.now().0,
            end: None,
        });
        let timeout = if matches!(request, Request::List(_)) { LIST_TIMEOUT } else { TIMEOUT };
        let outcome = match sim.timeout(timeout, send(&client(process, server), name, &request)).await {
            Ok(Ok(outcome)) => outcome,
            Ok(Err(error)) if error.is_not_found() => Outcome::NotFound,
            Ok(Err(error)) if error.is_already_exists() => Outcome::AlreadyExists,
            Ok(Err(error)) if error.is_conflict() => Outcome::Conflict,
            Ok(Err(error)) => Outcome::Failed(error.message),
            Err(_) => no_response,
        };
        let failed = matches!(outcome, Outcome::Failed(_));
        self.succeeded.set(self.succeeded.get() + u32::from(!failed));
        if failed && self.servers.is_isolated(server) {
            self.findings.count(Reached::ApiServerIsolated);
        } else if outcome == Outcome::Conflict {
            self.findings.count(Reached::Conflict);
        }
        let operation = &mut self.operations.borrow_mut()[index];
        (operation.outcome, operation.end) = (outcome.clone(), Some(sim.now().0));
        outcome
    }
}

async fn send(client: &Client, name: &str, request: &Request) -> Result<Outcome, RequestError> {
    let path = format!("{COLLECTION}/{name}");
    let object = match request {
        Request::Get => send_json(client, "GET", &path, None).await?,
        Request::Create(data) => {
            send_json(client, "POST", COLLECTION, Some((JSON, &secret::manifest(name, data)))).await?
        }
        Request::Update(Secret { revision, data }) => {
            let mut body = secret::manifest(name, data);
            body.set_at("metadata.resourceVersion", revision.to_string());
            send_json(client, "PUT", &path, Some((JSON, &body))).await?
        }
        Request::Patch(data) => {
            let body = secret::manifest(name, data);
            send_json(client, "PATCH", &path, Some(("application/merge-patch+json", &body))).await?
        }
        Request::Delete(revision) => {
            let mut options = json!({"apiVersion": "v1", "kind": "DeleteOptions"});
            if let Some(revision) = revision {
                options.set_at("preconditions.resourceVersion", revision.to_string());
            }
            return send_json(client, "DELETE", &path, Some((JSON, &options)))
                .await
                .map(|_| Outcome::Deleted);
        }
        Request::List(limit) => return list(client, &format!("limit={limit}")).await,
        Request::ListCached => return list(client, "resourceVersion=0").await,
    };
    Ok(Outcome::Secret(Secret::from_json(&object)))
}

/// Sends a request as kubectl does, in JSON. `body` has the content type and the payload.
async fn send_json(
    client: &Client,
    method: &str,
    target: &str,
    body: Option<(&'static str, &Json)>,
) -> Result<Json, RequestError> {
    let body = body.map(|(content_type, json)| Body { content_type, bytes: json.to_vec().into() });
    Json::parse(&client.exchange(method, target, body, JSON).await?).map_err(RequestError::client_side)
}

/// Reads every page of a list. They all belong to the resourceVersion of the first.
async fn list(client: &Client, query: &str) -> Result<Outcome, RequestError> {
    let mut page = send_json(client, "GET", &format!("{COLLECTION}?{query}"), None).await?;
    let (revision, mut secrets) = (secret::resource_version(&page), BTreeMap::new());
    loop {
        for item in page.items_at("items") {
            secrets.insert(item.str_at("metadata.name").to_owned(), Secret::from_json(item));
        }
        let target = match page.str_at("metadata.continue") {
            "" => return Ok(Outcome::List(revision, secrets)),
            token => format!("{COLLECTION}?{query}&continue={token}"),
        };
        page = send_json(client, "GET", &target, None).await?;
    }
}
