//! `kubectl events`.

use crate::errors::KubectlError;
use crate::printers::ObjectPrinter;
use crate::printers::age::{seen, time};
use crate::resource::builder::with_query;
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};
use gocompat::tabwriter::TabWriter;
use wire::http::Request;

pub(crate) const FLAGS: &[Flag] = &[
    ("all-namespaces", 'A', FlagType::Bool),
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("chunk-size", ' ', FlagType::Int),
    ("for", ' ', FlagType::String),
    ("no-headers", ' ', FlagType::Bool),
    ("output", 'o', FlagType::String),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("template", ' ', FlagType::String),
    ("types", ' ', FlagType::String),
    ("watch", 'w', FlagType::Bool),
];

/// Builds the field selector for `--for`.
async fn about(call: &Call, of: &str) -> Result<String, KubectlError> {
    let (word, name) = match of.split('/').collect::<Vec<_>>().as_slice() {
        [_] => return Err(KubectlError::text("--for must be in resource/name form")),
        [word, name] => ((*word).to_lowercase(), (*name).to_owned()),
        _ => {
            return Err(KubectlError::text(
                "arguments in resource/name form may not have more than one slash",
            ));
        }
    };
    let r = call.map_word(&word).await.map_err(|p| match p {
        KubectlError::Text(t) => KubectlError::Raw(t),
        p => p,
    })?;
    let (kind, version) = (&r.kind, r.api_version());
    Ok(format!("involvedObject.kind={kind},involvedObject.apiVersion={version},involvedObject.name={name}"))
}

/// Prints events incrementally under a single header.
struct Printer {
    form: Option<ObjectPrinter>,
    tabs: TabWriter,
    header: bool,
    everywhere: bool,
}

impl Printer {
    fn rows(&mut self, call: &Call, events: &[Json]) -> String {
        let mut rows: Vec<Vec<String>> = Vec::new();
        if core::mem::take(&mut self.header) {
            rows.push(["LAST SEEN", "TYPE", "REASON", "OBJECT", "MESSAGE"].map(str::to_owned).into());
        }
        for e in events {
            let of = format!("{}/{}", e.str_at("involvedObject.kind"), e.str_at("involvedObject.name"));
            let age = seen(call.cmd.sim().unix_nanos(), e);
            let cells = [&age, e.str_at("type"), e.str_at("reason"), &of, e.str_at("message").trim()];
            rows.push(cells.map(|c| c.replace('\x1b', "^[").replace('\r', "\\r")).into());
        }
        if self.everywhere {
            let first = rows.len() - events.len();
            for (i, r) in rows.iter_mut().enumerate() {
                let namespace = i.checked_sub(first).map(|i| events[i].str_at("metadata.namespace"));
                r.insert(0, namespace.unwrap_or("NAMESPACE").to_owned());
            }
        }
        self.tabs.format_rows(&rows)
    }
}

pub(crate) async fn events(call: &Call) -> RunResult {
    let flags = &call.flags;
    let everywhere = flags.on("all-namespaces");
    let mut fields = String::new();
    if let Some(of) = flags.get("for").filter(|f| !f.is_empty()) {
        fields = about(call, of).await?;
    }
    let mut form = ObjectPrinter::of_objects(call)?;
    if let Some(f) = &mut form {
        f.typed = true;
    }
    let types = call.comma_list("types");
    if types.iter().any(|t| !t.eq_ignore_ascii_case("normal") && !t.eq_ignore_ascii_case("warning")) {
        return Err(ExitError::error("valid --types are Normal or Warning"));
    }
    let wanted =
        |e: &Json| types.is_empty() || types.iter().any(|t| t.eq_ignore_ascii_case(e.str_at("type")));
    let base = if everywhere {
        "/api/v1/events".to_owned()
    } else {
        format!("/api/v1/namespaces/{}/events", crate::resource::escape(&call.namespace))
    };
    let mut p = Printer { form, tabs: TabWriter::table(), header: !flags.on("no-headers"), everywhere };
    if flags.on("watch") {
        let to = with_query(base, &mut vec![("fieldSelector", &fields), ("limit", "500"), ("watch", "true")]);
        return watch(call, to, &mut p, wanted).await;
    }
    let (mut all, mut next) = (Vec::new(), String::new());
    loop {
        let mut q = vec![("fieldSelector", fields.as_str()), ("limit", "500"), ("continue", next.as_str())];
        let req =
            Request::new("GET", with_query(base.clone(), &mut q)).with_header("Accept", "application/json");
        let page = call.http.call(req, "", None).await?;
        all.extend(page.items_at("items").iter().filter(|e| wanted(e)).cloned());
        next = page.str_at("metadata.continue").to_owned();
        if next.is_empty() {
            break;
        }
    }
    if all.is_empty() {
        let here = format!("No events found in {} namespace.", call.namespace);
        call.note(if everywhere { "No events found." } else { &here }).await?;
        return Ok(0);
    }
    let when = |e: &Json| match e.get("series").filter(|s| !s.is_null()) {
        Some(s) => time(s, "lastObservedTime"),
        None => time(e, "lastTimestamp").or(time(e, "eventTime")),
    };
    all.sort_by_key(when);
    let text = match &p.form {
        None => p.rows(call, &all),
        // Upstream prints no names for a list.
        Some(f) if f.is_name() => String::new(),
        Some(f) => {
            for e in &mut all {
                e.set_at("apiVersion", "v1");
                e.set_at("kind", "Event");
            }
            let mut list = Json::obj();
            list.set_at("apiVersion", "v1");
            list.set_at("kind", "EventList");
            list.set_at("metadata", Json::obj());
            list.set_at("items", all);
            f.try_text(&list, "")?
        }
    };
    call.cmd.out(text).await?;
    Ok(0)
}

async fn watch(call: &Call, to: String, p: &mut Printer, wanted: impl Fn(&Json) -> bool) -> RunResult {
    let req = Request::new("GET", to).with_header("Accept", "application/json");
    let mut stream = call.events(req).await?;
    while let Some(event) = stream.next(call).await? {
        let Some(e) = event.get("object").filter(|e| event.str_at("type") != "DELETED" && wanted(e)) else {
            continue;
        };
        if event.str_at("type") == "ERROR" {
            return Err(KubectlError::Status(e.clone()).into());
        }
        let text = match &p.form {
            None => p.rows(call, core::slice::from_ref(e)),
            Some(f) => f.try_text(e, &format!("event/{}", e.str_at("metadata.name")))?,
        };
        call.cmd.out(text).await?;
    }
    Ok(0)
}
