//! `kubectl api-resources`.

use crate::printers::in_order;
use crate::printers::sort::sort_by_strings;
use crate::{Call, ExitError, RunResult};
use apimachinery::json::{Json, indent_text};
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;
use gocompat::tabwriter::TabWriter;

pub(crate) const RESOURCES: &[Flag] = &[
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("api-group", ' ', FlagType::String),
    ("cached", ' ', FlagType::Bool),
    ("categories", ' ', FlagType::String),
    ("namespaced", ' ', FlagType::Bool),
    ("no-headers", ' ', FlagType::Bool),
    ("output", 'o', FlagType::String),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("sort-by", ' ', FlagType::String),
    ("verbs", ' ', FlagType::String),
];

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

/// Converts aggregated discovery to `APIResource`s, each in its group's preferred version.
fn preferred(lists: &[Json]) -> Vec<Json> {
    let mut out: Vec<Json> = Vec::new();
    for group in lists.iter().flat_map(|l| l.items_at("items")) {
        let name = group.str_at("metadata.name");
        for version in group.items_at("versions") {
            for r in version.items_at("resources") {
                let plural = r.str_at("resource");
                // A group lists its preferred version first.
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

pub(crate) async fn resources(call: &Call) -> RunResult {
    let flags = &call.flags;
    if !flags.args.is_empty() {
        return Err(call.usage(format!("unexpected arguments: [{}]", flags.args.join(" "))));
    }
    let output = flags.get("output").unwrap_or("");
    if !matches!(output, "" | "wide" | "name" | "json" | "yaml" | "kyaml") {
        return Err(ExitError::error(format!(
            "unable to match a printer suitable for the output format {}, allowed formats are: json,kyaml,name,wide,yaml",
            quote(output)
        )));
    }
    let sort = flags.get("sort-by").unwrap_or("");
    if !matches!(sort, "" | "name" | "kind") {
        return Err(ExitError::error("--sort-by accepts only name or kind"));
    }
    let lists = call.fetch_discovery().await?;
    let (verbs, categories) = (call.comma_list("verbs"), call.comma_list("categories"));
    let mut all = preferred(&lists);
    all.retain(|r| {
        flags.get("api-group").is_none_or(|g| g == r.str_at("group"))
            && (flags.get("namespaced").is_none() || Some(flags.on("namespaced")) == r.bool_at("namespaced"))
            && has_all(r, "verbs", &verbs)
            && has_all(r, "categories", &categories)
    });
    let by = if sort.is_empty() { "group" } else { sort };
    sort_by_strings(&mut all, &[by, "name"]);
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
            TabWriter::table().format_rows(&rows)
        }
    };
    call.cmd.out(text).await?;
    Ok(0)
}
