//! `kubectl cluster-info dump`.

use crate::{Call, ExitError, RunResult};
use apimachinery::json::{Json, indent_text};
use gocompat::pflag::{Flag, FlagType};
use wire::http::Request;

pub(crate) const FLAGS: &[Flag] = &[
    ("all-namespaces", 'A', FlagType::Bool),
    ("namespaces", ' ', FlagType::String),
    ("output", 'o', FlagType::String),
    ("output-directory", ' ', FlagType::String),
    ("pod-running-timeout", ' ', FlagType::Duration),
];

/// Output file name and API path of each namespaced resource.
const LISTS: [(&str, &str); 7] = [
    ("events", "/api/v1/namespaces/{}/events"),
    ("replication-controllers", "/api/v1/namespaces/{}/replicationcontrollers"),
    ("services", "/api/v1/namespaces/{}/services"),
    ("daemonsets", "/apis/apps/v1/namespaces/{}/daemonsets"),
    ("deployments", "/apis/apps/v1/namespaces/{}/deployments"),
    ("replicasets", "/apis/apps/v1/namespaces/{}/replicasets"),
    ("pods", "/api/v1/namespaces/{}/pods"),
];

/// Removes managedFields, preserving key order.
fn without_managers(text: &[u8]) -> Vec<u8> {
    const KEY: &[u8] = b",\"managedFields\":[";
    let mut out = Vec::with_capacity(text.len());
    let (mut i, mut quoted) = (0, false);
    while let Some(c) = text.get(i) {
        if !quoted && text[i..].starts_with(KEY) {
            let (mut depth, mut inside) = (1, false);
            i += KEY.len();
            while depth > 0 && i < text.len() {
                match text[i] {
                    b'\\' => i += 1,
                    b'"' => inside = !inside,
                    b'[' if !inside => depth += 1,
                    b']' if !inside => depth -= 1,
                    _ => {}
                }
                i += 1;
            }
            continue;
        }
        out.push(*c);
        match c {
            b'"' => quoted = !quoted,
            b'\\' => {
                i += 1;
                out.extend(text.get(i));
            }
            _ => {}
        }
        i += 1;
    }
    out
}

impl Call {
    /// Writes to a file in the output directory, or to standard output.
    async fn dump(&self, name: &str, text: Vec<u8>) -> Result<(), ExitError> {
        match self.flags.get("output-directory").filter(|d| !d.is_empty() && *d != "-") {
            None => Ok(self.cmd.out(text).await?),
            Some(dir) => {
                let path = self.cmd.path(&format!("{dir}/{name}"));
                self.cmd
                    .fs()
                    .write_all(&path, &text)
                    .map_err(|e| ExitError::error(format!("open {dir}/{name}: {e}")))
            }
        }
    }
}

pub(crate) async fn dump(call: &Call) -> RunResult {
    if let Some(other) = call.flags.get("output").filter(|o| !matches!(*o, "" | "json")) {
        return Err(call.not_modelled(format!("kubectl cluster-info dump -o {other}")).into());
    }
    let list = async |path: &str| -> Result<Vec<u8>, ExitError> {
        let body = call.http.raw(Request::new("GET", path).with_header("Accept", "application/json")).await?;
        Ok(without_managers(&body))
    };
    let text = |body: &[u8]| [indent_text(body, "    "), b"\n".to_vec()].concat();
    call.dump("nodes.json", text(&list("/api/v1/nodes").await?)).await?;
    let given = call.flags.get("namespaces").unwrap_or("");
    let namespaces: Vec<String> = if call.flags.on("all-namespaces") {
        let all = Json::parse(&list("/api/v1/namespaces").await?).unwrap_or_default();
        all.items_at("items").iter().map(|n| n.str_at("metadata.name").to_owned()).collect()
    } else if given.is_empty() {
        vec!["kube-system".to_owned(), call.namespace.clone()]
    } else {
        given.split(',').map(str::to_owned).collect()
    };
    for ns in namespaces {
        let mut pods = Json::Null;
        for (file, path) in LISTS {
            let body = list(&path.replace("{}", &crate::resource::escape(&ns))).await?;
            if file == "pods" {
                pods = Json::parse(&body).unwrap_or_default();
            }
            call.dump(&format!("{ns}/{file}.json"), text(&body)).await?;
        }
        for pod in pods.items_at("items") {
            let name = pod.str_at("metadata.name");
            let mut out = String::new();
            for c in pod.items_at("spec.initContainers").iter().chain(pod.items_at("spec.containers")) {
                let of = format!("logs for container {} of pod {ns}/{name}", c.str_at("name"));
                let path = format!("/api/v1/namespaces/{ns}/pods/{name}/log?container={}", c.str_at("name"));
                let log = match call.http.raw(Request::new("GET", path)).await {
                    Ok(log) => String::from_utf8_lossy(&log).into_owned(),
                    Err(error) => format!("Request log error: {}\n", ExitError::from(error).1),
                };
                out += &format!("==== START {of} ====\n{log}==== END {of} ====\n");
            }
            call.dump(&format!("{ns}/{name}/logs.txt"), out.into_bytes()).await?;
        }
    }
    if let Some(dir) = call.flags.get("output-directory").filter(|d| !d.is_empty() && *d != "-") {
        call.line(format!("Cluster info dumped to {dir}")).await?;
    }
    Ok(0)
}
