//! `kubectl get`.

mod watch;

use crate::errors::{KubectlError, done};
use crate::http::TABLE;
use crate::printers::age::since;
use crate::printers::sort;
use crate::printers::table::{TableOptions, TablePrinter};
use crate::resource::builder::{Builder, Found, Info, bad_name};
use crate::resource::type_name;
use crate::{Call, ExitError, RunResult};
use apimachinery::catalog::Resource;
use apimachinery::errors::StatusReason;
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;
use gocompat::tabwriter::TabWriter;
use wire::http::Request;

pub(crate) use crate::printers::ObjectPrinter;

pub(crate) const FLAGS: &[Flag] = &[
    ("all-namespaces", 'A', FlagType::Bool),
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("chunk-size", ' ', FlagType::Int),
    ("field-selector", ' ', FlagType::String),
    ("filename", 'f', FlagType::String),
    ("ignore-not-found", ' ', FlagType::Bool),
    ("kustomize", 'k', FlagType::String),
    ("label-columns", 'L', FlagType::String),
    ("no-headers", ' ', FlagType::Bool),
    ("output", 'o', FlagType::String),
    ("output-watch-events", ' ', FlagType::Bool),
    ("raw", ' ', FlagType::String),
    ("recursive", 'R', FlagType::Bool),
    ("selector", 'l', FlagType::String),
    ("server-print", ' ', FlagType::Bool),
    ("show-kind", ' ', FlagType::Bool),
    ("show-labels", ' ', FlagType::Bool),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("sort-by", ' ', FlagType::String),
    ("subresource", ' ', FlagType::String),
    ("template", ' ', FlagType::String),
    ("watch", 'w', FlagType::Bool),
    ("watch-only", ' ', FlagType::Bool),
];

/// The error when no resource is specified.
pub(crate) const NO_RESOURCE_SPECIFIED: &str = "You must specify the type of resource to get. Use \"kubectl api-resources\" for a complete \
    list of supported resources.\n";

pub(crate) async fn get(call: &Call) -> RunResult {
    let flags = &call.flags;
    let output = flags.get("output").unwrap_or("");
    let watch = flags.on("watch") || flags.on("watch-only");
    let raw = flags.get("raw").unwrap_or("");
    if !raw.is_empty() && !flags.args.is_empty() {
        return Err(ExitError::error("arguments may not be passed when --raw is specified"));
    }
    if raw.is_empty() {
        call.http.usable()?;
        if watch && flags.get("sort-by").is_some_and(|s| !s.is_empty()) {
            call.note(if flags.on("watch") {
                "warning: --watch requested, --sort-by will be ignored for watch events received"
            } else {
                "warning: --watch-only requested, --sort-by will be ignored"
            })
            .await?;
        }
        if !watch
            && flags.args.is_empty()
            && flags.get("filename").is_none()
            && flags.get("kustomize").is_none()
        {
            call.note(NO_RESOURCE_SPECIFIED).await?;
            return Err(call.usage(
                "Required resource not specified.\nUse \"kubectl explain <resource>\" for a detailed description of that \
                 resource (e.g. kubectl explain pods).",
            ));
        }
    } else {
        check_raw(raw, output, watch || flags.get("selector").is_some())?;
        let req = Request::new("GET", raw).with_header("Accept", "application/json, */*");
        call.http.copy(req, &call.cmd.io.stdout).await?;
        return Ok(0);
    }
    if flags.on("show-labels") && !output.is_empty() && output != "wide" {
        return Err(ExitError::error(format!("--show-labels option cannot be used with {output} printer")));
    }
    if flags.get("label-columns").is_some_and(|list| !list.is_empty()) && output.starts_with("custom-columns")
    {
        return Err(ExitError::error(format!("--label-columns option cannot be used with {output} printer")));
    }
    if flags.on("output-watch-events") && !watch {
        return Err(ExitError::error(
            "--output-watch-events option can only be used with --watch or --watch-only",
        ));
    }
    let mut builder = Builder::of(call);
    builder.allow_empty_selector = true;
    builder.single_type = watch;
    let found = match builder.find(call).await {
        Ok(f) => f,
        Err(errors) => return done(errors),
    };
    if watch {
        return watch::watch(call, found).await;
    }
    let template = flags.get("template").is_some_and(|t| !t.is_empty());
    if output.is_empty() && !template || output == "wide" {
        tables(call, found).await
    } else {
        objects(call, found).await
    }
}

/// Validates `--raw` and rejects flags that conflict with it.
pub(crate) fn check_raw(raw: &str, output: &str, filtered: bool) -> Result<(), ExitError> {
    if filtered {
        return Err(ExitError::error(
            "--raw may not be specified with other flags that filter the server request or alter the output",
        ));
    }
    if !output.is_empty() {
        return Err(ExitError::error("--raw and --output are mutually exclusive"));
    }
    if !raw.starts_with('/') {
        return Err(ExitError::error(format!(
            "--raw must be a valid URL path: parse {}: invalid URI for request",
            quote(raw)
        )));
    }
    Ok(())
}

/// Reads the table options from the flags.
pub(crate) fn shown(call: &Call, r: &Resource, with_kind: bool) -> TableOptions {
    let labels = call.flags.all("label-columns");
    TableOptions {
        wide: call.flags.get("output") == Some("wide"),
        namespace: call.flags.on("all-namespaces") && r.namespaced,
        labels: call.flags.on("show-labels"),
        label_columns: labels.iter().flat_map(|l| l.split(',')).map(str::to_owned).collect(),
        no_headers: call.flags.on("no-headers"),
        kind: (with_kind || call.flags.on("show-kind")).then(|| type_name(r)),
    }
}

async fn tables(call: &Call, found: Found) -> RunResult {
    let sort_by = call.flags.get("sort-by").filter(|s| !s.is_empty());
    let ignore = call.flags.on("ignore-not-found");
    let more: &[(&str, &str)] = if sort_by.is_some() { &[("includeObject", "Object")] } else { &[] };
    let chunk = if sort_by.is_some() { 0 } else { call.flags.int("chunk-size").unwrap_or(500) };
    let mut errors: Vec<KubectlError> = Vec::new();
    let files = call.flags.get("filename").is_some();
    let printed = call.flags.bool_or("server-print", true);
    let accept = if printed { TABLE } else { "application/json" };
    let mut tables: Vec<(Info, Json)> = Vec::new();
    for info in found.infos {
        let response = match info {
            Err(p) => Err(p),
            Ok(i) if i.list => call.get_pages(&i, accept, chunk, more).await.map(|p| (i, p)),
            Ok(i) => call.get_as(&i, accept, more).await.map(|t| (i, vec![t])),
        };
        let response = response.map(|(i, mut pages)| {
            if !printed {
                pages = pages.iter().map(|page| names_and_ages(call, page)).collect();
            }
            (i, pages)
        });
        match response {
            Ok((i, pages)) => tables.extend(pages.into_iter().map(|p| (i.clone(), p))),
            Err(p) if ignore && p.is(StatusReason::NotFound) => {}
            Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
            // Upstream nests file errors in an aggregate, which prints without a prefix.
            Err(KubectlError::Text(t)) if files => errors.push(KubectlError::Raw(t)),
            Err(p) => errors.push(p),
        }
    }
    let with_kind = tables.windows(2).any(|w| w[0].0.resource != w[1].0.resource);
    if let Some(path) = sort_by
        && tables.len() > 1
    {
        // Upstream evaluates the path against the tables themselves.
        sort::sort(&mut tables, path, |t| t.1.clone())?;
    }
    let mut here = !call.flags.on("all-namespaces");
    let (mut out, mut at) = (String::new(), 0);
    while at < tables.len() {
        let r = tables[at].0.resource.clone();
        let end = tables[at..].iter().position(|t| t.0.resource != r).map_or(tables.len(), |n| at + n);
        here &= r.namespaced;
        let mut printer = TablePrinter::new(shown(call, &r, with_kind));
        let mut rows = Vec::new();
        for (_, t) in &mut tables[at..end] {
            if let Some(path) = sort_by
                && let Some(list) = t.get_mut("rows").and_then(Json::as_arr_mut)
                && sort::sort(list, path, |r| r.get("object").cloned().unwrap_or_default()).is_err()
            {
                // As upstream, a table that cannot be sorted is not printed.
                continue;
            }
            rows.extend(printer.rows(t, None));
        }
        let text = TabWriter::table().format_rows(&rows);
        if !text.is_empty() && !out.is_empty() && !call.flags.on("no-headers") {
            out.push('\n');
        }
        out += &text;
        at = end;
    }
    if !out.is_empty() {
        call.cmd.out(out).await?;
    } else if !ignore && errors.is_empty() {
        call.note(if here {
            format!("No resources found in {} namespace.", call.namespace)
        } else {
            "No resources found".into()
        })
        .await?;
    }
    done(errors)
}

/// Builds the client-side table for `--server-print=false`.
fn names_and_ages(call: &Call, page: &Json) -> Json {
    let text = |s: &str| Json::Str(s.to_owned());
    let object = |fields: &[(&str, Json)]| {
        let mut o = Json::obj();
        for (key, value) in fields {
            o.set_at(key, value.clone());
        }
        o
    };
    let column =
        |name, format| object(&[("name", text(name)), ("type", text("string")), ("format", text(format))]);
    let now = call.cmd.sim().unix_nanos();
    let row = |o: &Json| {
        let age = since(now, o, "metadata.creationTimestamp");
        object(&[
            ("cells", Json::Arr(vec![text(o.str_at("metadata.name")), text(&age)])),
            ("object", o.clone()),
        ])
    };
    let items = if is_list(page) { page.items_at("items") } else { core::slice::from_ref(page) };
    object(&[
        ("columnDefinitions", Json::Arr(vec![column("Name", "name"), column("Age", "")])),
        ("rows", Json::Arr(items.iter().map(row).collect())),
    ])
}

fn is_list(o: &Json) -> bool {
    o.get("items").and_then(Json::as_arr).is_some()
}

async fn objects(call: &Call, found: Found) -> RunResult {
    let ignore = call.flags.on("ignore-not-found");
    let (single, chunk) = (found.single, call.flags.int("chunk-size").unwrap_or(500));
    let mut errors: Vec<KubectlError> = Vec::new();
    let mut got: Vec<(Resource, Json)> = Vec::new();
    for info in found.infos {
        let response = match info {
            Err(p) => Err(p),
            Ok(i) if i.list => call.get_pages(&i, "application/json", chunk, &[]).await.map(|p| (i, p)),
            Ok(i) => call.get_object(&i).await.map(|t| (i, vec![t])),
        };
        match response {
            Ok((i, pages)) => {
                for p in pages {
                    if !i.list {
                        got.push((i.resource.clone(), p));
                        continue;
                    }
                    for o in p.items_at("items") {
                        let mut o = o.clone();
                        o.set_at("apiVersion", i.resource.api_version());
                        o.set_at("kind", i.resource.kind.as_str());
                        got.push((i.resource.clone(), o));
                    }
                }
            }
            Err(p) if ignore && p.is(StatusReason::NotFound) => {}
            Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
            Err(p) if single => return Err(p.into()),
            Err(p) => errors.push(p),
        }
    }
    if got.is_empty() && ignore {
        return done(errors);
    }
    let Some(form) = ObjectPrinter::of_get(call)? else { return Ok(0) };
    if let Some(path) = call.flags.get("sort-by").filter(|s| !s.is_empty() && !single)
        && !got.is_empty()
    {
        sort::sort(&mut got, path, |g| g.1.clone())?;
    }
    let name = |r: &Resource, o: &Json| {
        let kind = o.str_at("kind").to_lowercase();
        let group = o.str_at("apiVersion").split_once('/').map_or("", |g| g.0);
        let ty = if kind.is_empty() {
            type_name(r)
        } else if group.is_empty() {
            kind
        } else {
            format!("{kind}.{group}")
        };
        format!("{ty}/{}", o.str_at("metadata.name"))
    };
    let printed = if form.is_name() {
        let lines: String = got.iter().map(|(r, o)| form.text(o, &name(r, o))).collect();
        Ok(lines)
    } else if single && got.len() == 1 && !is_list(&got[0].1) {
        form.try_text(&got[0].1, "")
    } else {
        let mut list = Json::obj();
        list.set_at("apiVersion", "v1");
        list.set_at("kind", "List");
        list.set_at("metadata.resourceVersion", "");
        list.set_at("items", got.into_iter().map(|o| o.1).collect::<Vec<_>>());
        form.try_text(&list, "")
    };
    match call.show(printed).await {
        Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
        shown => errors.extend(shown.err()),
    }
    done(errors)
}

/// Validates a name for use in a request path.
pub(crate) fn check_name(info: &Info) -> Result<(), KubectlError> {
    bad_name(&info.name).filter(|_| !info.list).map_or(Ok(()), Err)
}
