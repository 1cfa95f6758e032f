//! `kubectl api-resources`, `api-versions` and `cluster-info`: what the server has and where it is.

use super::builder::Builder;
use super::errors::{Problem, done};
use super::flags::{Spec, Takes};
use super::form::in_order;
use super::printers::Tabs;
use super::{Call, Done, Fail};
use apimachinery::json::{Json, go_quote, indent_text};

pub(crate) const RESOURCES: &[Spec] = &[
    ("allow-missing-template-keys", ' ', Takes::Switch),
    ("api-group", ' ', Takes::Value),
    ("cached", ' ', Takes::Switch),
    ("categories", ' ', Takes::Value),
    ("namespaced", ' ', Takes::Switch),
    ("no-headers", ' ', Takes::Switch),
    ("output", 'o', Takes::Value),
    ("show-managed-fields", ' ', Takes::Switch),
    ("sort-by", ' ', Takes::Value),
    ("verbs", ' ', Takes::Value),
];
pub(crate) const VERSIONS: &[Spec] = &[];

/// The fields of an `APIResourceList` in Go's order.
const ORDER: &[&str] = &[
    "kind",
    "apiVersion",
    "groupVersion",
    "resources",
    "name",
    "singularName",
    "namespaced",
    "group",
    "version",
    "verbs",
    "shortNames",
    "categories",
];

/// The resources of aggregated discovery, each in the version that its group prefers, as `APIResource`s.
fn preferred(lists: &[Json]) -> Vec<Json> {
    let mut out: Vec<Json> = Vec::new();
    for group in lists.iter().flat_map(|l| l.items_at("items")) {
        let name = group.str_at("metadata.name");
        for version in group.items_at("versions") {
            for r in version.items_at("resources") {
                let plural = r.str_at("resource");
                // The first version of a group is the one it prefers.
                if r.items_at("verbs").is_empty()
                    || out.iter().any(|o| o.str_at("group") == name && o.str_at("name") == plural)
                {
                    continue;
                }
                let mut one = Json::obj();
                one.set_at("name", plural);
                one.set_at("singularName", r.str_at("singularResource"));
                one.set_at("namespaced", r.str_at("scope") == "Namespaced");
                one.set_at("version", version.str_at("version"));
                one.set_at("kind", r.str_at("responseKind.kind"));
                if !name.is_empty() {
                    one.set_at("group", name);
                }
                for list in ["verbs", "shortNames", "categories"] {
                    if let Some(l) = r.get(list) {
                        one.set_at(list, l.clone());
                    }
                }
                out.push(one);
            }
        }
    }
    out
}

fn has_all(r: &Json, list: &str, wanted: &[String]) -> bool {
    wanted.iter().all(|w| r.items_at(list).iter().any(|v| v.as_str() == Some(w)))
}

fn joined(r: &Json, list: &str) -> String {
    r.items_at(list).iter().filter_map(Json::as_str).collect::<Vec<_>>().join(",")
}

fn row(r: &Json, wide: bool) -> Vec<String> {
    let group = r.str_at("group");
    let slash = if group.is_empty() { "" } else { "/" };
    let mut row = vec![
        r.str_at("name").to_owned(),
        joined(r, "shortNames"),
        format!("{group}{slash}{}", r.str_at("version")),
        (r.bool_at("namespaced") == Some(true)).to_string(),
        r.str_at("kind").to_owned(),
    ];
    if wide {
        row.extend([joined(r, "verbs"), joined(r, "categories")]);
    }
    row
}

/// `kubectl api-resources`
pub(crate) async fn resources(call: &Call) -> Done {
    let flags = &call.flags;
    if !flags.args.is_empty() {
        return Err(call.usage(format!("unexpected arguments: [{}]", flags.args.join(" "))));
    }
    let output = flags.get("output").unwrap_or("");
    if !matches!(output, "" | "wide" | "name" | "json" | "yaml" | "kyaml") {
        return Err(Fail::error(format!(
            "unable to match a printer suitable for the output format {}, allowed formats are: json,kyaml,name,wide,yaml",
            go_quote(output)
        )));
    }
    let sort = flags.get("sort-by").unwrap_or("");
    if !matches!(sort, "" | "name" | "kind") {
        return Err(Fail::error("--sort-by accepts only name or kind"));
    }
    let lists = call.ask_discovery().await?;
    let (verbs, categories) = (call.comma_list("verbs"), call.comma_list("categories"));
    let mut all = preferred(&lists);
    all.retain(|r| {
        flags.get("api-group").is_none_or(|g| g == r.str_at("group"))
            && (flags.get("namespaced").is_none() || Some(flags.on("namespaced")) == r.bool_at("namespaced"))
            && has_all(r, "verbs", &verbs)
            && has_all(r, "categories", &categories)
    });
    let by = if sort.is_empty() { "group" } else { sort };
    all.sort_by(|a, b| (a.str_at(by), a.str_at("name")).cmp(&(b.str_at(by), b.str_at("name"))));
    let text = match output {
        "name" => {
            let name = |r: &Json| match r.str_at("group") {
                "" => format!("{}\n", r.str_at("name")),
                g => format!("{}.{g}\n", r.str_at("name")),
            };
            all.iter().map(name).collect()
        }
        "json" | "yaml" | "kyaml" => {
            let mut list = Json::obj();
            list.set_at("kind", "APIResourceList");
            list.set_at("apiVersion", "v1");
            list.set_at("groupVersion", "");
            list.set_at("resources", if all.is_empty() { Json::Null } else { all.into() });
            let text = in_order(&list, ORDER);
            match output {
                "yaml" => apimachinery::yaml::from_json(&list),
                "kyaml" => apimachinery::yaml::kyaml(text.as_bytes()),
                _ => {
                    let text = indent_text(text.as_bytes(), "    ");
                    format!("{}\n", String::from_utf8_lossy(&text).trim_end())
                }
            }
        }
        _ => {
            let mut rows = Vec::new();
            if !flags.on("no-headers") {
                let names = ["NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND", "VERBS", "CATEGORIES"];
                let shown = if output == "wide" { 7 } else { 5 };
                rows.push(names[..shown].iter().map(|n| (*n).to_owned()).collect());
            }
            rows.extend(all.iter().map(|r| row(r, output == "wide")));
            Tabs::default().text(&rows)
        }
    };
    call.cmd.out(text).await?;
    Ok(0)
}

/// `kubectl api-versions`
pub(crate) async fn versions(call: &Call) -> Done {
    if !call.flags.args.is_empty() {
        return Err(call.usage(format!("unexpected arguments: [{}]", call.flags.args.join(" "))));
    }
    let lists = call.ask_discovery().await.map_err(|p| match p {
        Problem::Closed(_) | Problem::Raw(_) => p,
        p => Problem::text(format!("couldn't get available api versions from server: {}", p.message())),
    })?;
    let mut all: Vec<String> = Vec::new();
    for group in lists.iter().flat_map(|l| l.items_at("items")) {
        for v in group.items_at("versions") {
            let version = v.str_at("version");
            all.push(match group.str_at("metadata.name") {
                "" => version.to_owned(),
                g => format!("{g}/{version}"),
            });
        }
    }
    all.sort();
    for v in all {
        call.line(v).await?;
    }
    Ok(0)
}

/// `kubectl cluster-info`
pub(crate) async fn cluster_info(call: &Call) -> Done {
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
        Err(p @ Problem::Closed(_)) => return Err(p.into()),
        Err(p) => errors.push(p),
    }
    call.line(end).await?;
    done(errors)
}

/// Where a service can be reached: its load balancer, or through the server's proxy.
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
