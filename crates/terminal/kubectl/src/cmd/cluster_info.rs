//! `kubectl cluster-info`.

use crate::errors::{KubectlError, done};
use crate::resource::builder::Builder;
use crate::{Call, RunResult};
use apimachinery::json::Json;

pub(crate) async fn cluster_info(call: &Call) -> RunResult {
    let end = "\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.";
    let builder = Builder {
        selector: Some("kubernetes.io/cluster-service=true".into()),
        args: vec!["services".into()],
        ..Builder::default()
    };
    let mut found = match builder.find(call).await {
        Ok(f) => f.infos,
        Err(errors) => {
            call.line(end).await?;
            return done(errors);
        }
    };
    let given = call.flags.get("namespace").filter(|n| !n.is_empty()).unwrap_or("kube-system");
    for i in found.iter_mut().flatten() {
        i.namespace = given.to_owned();
    }
    let mut errors = Vec::new();
    let services = match found.pop() {
        Some(Ok(i)) => call.get_pages(&i, "application/json", 500, &[]).await,
        Some(Err(p)) => Err(p),
        None => Ok(Vec::new()),
    };
    match services {
        Ok(pages) => {
            let url = call.http.url();
            call.line(format!("Kubernetes control plane is running at {url}")).await?;
            for s in pages.iter().flat_map(|p| p.items_at("items")) {
                let labels = s.at("metadata.labels");
                let name = labels.and_then(|l| l.get("kubernetes.io/name")).and_then(Json::as_str);
                let name = name.filter(|n| !n.is_empty()).unwrap_or(s.str_at("metadata.name"));
                call.line(format!("{name} is running at {}", link(s, url))).await?;
            }
        }
        Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
        Err(p) => errors.push(p),
    }
    call.line(end).await?;
    done(errors)
}

/// Returns a Service's load balancer URLs, or else its API server proxy URL.
fn link(service: &Json, url: &str) -> String {
    let ports = service.items_at("spec.ports");
    if let Some(ingress) = service.items_at("status.loadBalancer.ingress").first() {
        let ip =
            if ingress.str_at("ip").is_empty() { ingress.str_at("hostname") } else { ingress.str_at("ip") };
        return ports.iter().map(|p| format!("http://{ip}:{} ", p.int_at("port").unwrap_or(0))).collect();
    }
    let (name, ns) = (service.str_at("metadata.name"), service.str_at("metadata.namespace"));
    let name = match ports.first() {
        None => name.to_owned(),
        Some(p) => {
            let port = p.str_at("name");
            let https = port == "https" || p.int_at("port") == Some(443);
            match (https, port) {
                (true, port) => format!("https:{name}:{port}"),
                (false, "") => name.to_owned(),
                (false, port) => format!("{name}:{port}"),
            }
        }
    };
    format!("{url}/api/v1/namespaces/{ns}/services/{name}/proxy")
}
