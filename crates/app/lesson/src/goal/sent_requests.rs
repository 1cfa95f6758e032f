//! Identifies a command by its requests, so that `kubectl get cm` counts as `kubectl get configmaps`.
//!
//! The exercise editor writes the requests of a recorded command into its action:
//!
//! ```yaml
//! - run: kubectl create configmap demo
//!   requests:
//!   - {verb: POST, target: /api/v1/namespaces/default/configmaps, body: "sha256:4f1c9a02be77", status: "201"}
//! ```

use apimachinery::codec;
use apimachinery::json::Json;
use protocol::lesson::SentRequest;
use session::{RequestSummary, Session};
use sha2::{Digest, Sha256};
use wire::rpc::Code;

/// The number of a command's requests that are looked at, and the number that identify it.
const MAX_SCANNED: usize = 200;
const MAX_KEPT: usize = 20;
/// The query parameters that only say how a client sends its request.
const INCIDENTAL: [&str; 6] =
    ["fieldManager", "fieldValidation", "limit", "timeout", "timeoutSeconds", "allowWatchBookmarks"];

/// Returns the writes of the command with this ID, or its reads if it has none, each once.
pub fn of_command(id: u64, session: &Session) -> Vec<SentRequest> {
    let all = session.probe().requests_of(id, MAX_SCANNED);
    let writes = all.iter().any(|(request, _)| request.modifies.is_write());
    let mut kept = Vec::new();
    for (request, payload) in all.iter().filter(|(request, _)| request.modifies.is_write() == writes) {
        let sent = identify(request, payload);
        if !kept.contains(&sent) && kept.len() < MAX_KEPT {
            kept.push(sent);
        }
    }
    kept
}

fn identify(request: &RequestSummary, payload: &[u8]) -> SentRequest {
    let is_http = request.client != trace::Client::Etcdctl;
    let digest: String =
        Sha256::digest(essential_body(payload))[..6].iter().map(|byte| format!("{byte:02x}")).collect();
    SentRequest {
        verb: request.verb.clone(),
        target: if is_http { essential_target(&request.target) } else { request.target.clone() },
        body: if payload.is_empty() { String::new() } else { format!("sha256:{digest}") },
        status: if request.code > 0 { request.code.to_string() } else { request.reason.clone() },
    }
}

/// Returns a body without the namespace of its object. The path has that too, and kubectl repeats it only after `-n`.
fn essential_body(payload: &[u8]) -> Vec<u8> {
    let object = codec::proto::decode(payload).map(|(_, object)| codec::json::encode(&object)).ok();
    object.or_else(|| Json::parse(payload).ok()).map_or(payload.to_vec(), |mut object| {
        object.get_mut("metadata").and_then(Json::as_obj_mut).and_then(|fields| fields.remove("namespace"));
        object.to_text().into_bytes()
    })
}

/// Returns a path and query without the [`INCIDENTAL`] parameters, and without the revision at which a watch starts.
fn essential_target(target: &str) -> String {
    let (path, query) = target.split_once('?').unwrap_or((target, ""));
    let is_watch = query.split('&').any(|parameter| parameter == "watch=true");
    let is_essential = |parameter: &&str| {
        let name = parameter.split('=').next().unwrap_or_default();
        !(name.is_empty() || INCIDENTAL.contains(&name) || is_watch && name == "resourceVersion")
    };
    let kept: Vec<&str> = query.split('&').filter(is_essential).collect();
    if kept.is_empty() { path.to_owned() } else { format!("{path}?{}", kept.join("&")) }
}

/// Reports whether there are `recorded` requests, and each of them was `sent`. An empty field of theirs matches any.
pub fn includes(sent: &[SentRequest], recorded: &[SentRequest]) -> bool {
    let fits = |wanted: &String, found: &String| wanted.is_empty() || wanted == found;
    let is_sent = |wanted: &SentRequest| {
        sent.iter().any(|found| {
            (&wanted.verb, &wanted.target) == (&found.verb, &found.target)
                && fits(&wanted.body, &found.body)
                && fits(&wanted.status, &found.status)
        })
    };
    !recorded.is_empty() && recorded.iter().all(is_sent)
}

/// Reports whether a text is the HTTP status code of an error, or the name of such a gRPC code.
pub fn is_error_code(text: &str) -> bool {
    text.len() == 3 && matches!(text.parse::<u16>(), Ok(400..600))
        || (1..=Code::Unauthenticated as u32).any(|number| Code::from_number(number).name() == text)
}

/// Returns the code of the last request that the server rejected.
pub fn error_code(requests: &[SentRequest]) -> Option<&str> {
    requests.iter().map(|request| request.status.as_str()).rfind(|status| is_error_code(status))
}

/// Reports whether each error among the `recorded` responses has occurred again.
pub fn repeats_errors(sent: &[SentRequest], recorded: &[SentRequest]) -> bool {
    let is_error = |status: &&String| !(status.is_empty() || *status == "OK" || status.starts_with('2'));
    let mut errors = recorded.iter().map(|request| &request.status).filter(is_error);
    errors.all(|status| sent.iter().any(|request| request.status == *status))
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_target_keeps_the_parameters_that_change_its_meaning() {
        let targets = [
            "/a?fieldManager=kubectl&dryRun=All",
            "/a?limit=500",
            "/a?resourceVersion=0",
            "/a?resourceVersion=7&watch=true",
        ];
        assert_eq!(
            targets.map(super::essential_target),
            ["/a?dryRun=All", "/a", "/a?resourceVersion=0", "/a?watch=true"]
        );
    }
}
