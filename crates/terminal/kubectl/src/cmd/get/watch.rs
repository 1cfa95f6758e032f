//! `kubectl get --watch`: lists, then watches from the list's resourceVersion.

use super::{ObjectPrinter, check_name, shown};
use crate::errors::KubectlError;
use crate::http::TABLE;
use crate::printers::table::TablePrinter;
use crate::resource::builder::{Found, Info};
use crate::resource::type_name;
use crate::{Call, ExitError, RunResult};
use apimachinery::errors::StatusReason;
use apimachinery::json::Json;
use gocompat::tabwriter::TabWriter;
use wire::http::Request;

struct Printer {
    form: Option<ObjectPrinter>,
    table: TablePrinter,
    tabs: TabWriter,
    events: bool,
    /// Whether to print rows; if false, only the columns are recorded.
    output: bool,
    info: Info,
}

impl Printer {
    fn text(&mut self, event: &str, object: &Json) -> Result<String, KubectlError> {
        let Some(form) = &self.form else {
            let mut table = object.clone();
            if !self.output {
                table.set_at("rows", Vec::new());
            }
            let rows = self.table.rows(&table, self.events.then_some(event));
            return Ok(self.tabs.format_rows(&rows));
        };
        if !self.output {
            return Ok(String::new());
        }
        let name = format!("{}/{}", type_name(&self.info.resource), object.str_at("metadata.name"));
        if !self.events || form.is_name() {
            return form.try_text(object, &name);
        }
        let mut e = Json::obj();
        e.set_at("type", event);
        e.set_at("object", object.clone());
        form.try_text(&e, &name)
    }
}

pub(crate) async fn watch(call: &Call, mut found: Found) -> RunResult {
    if found.infos.is_empty() {
        return Err(ExitError::error("no resources found"));
    }
    let info = found.infos.remove(0)?;
    check_name(&info)?;
    // Only the first object is watched, but all must exist.
    for other in found.infos {
        call.get_object(&other?).await?;
    }
    let form = ObjectPrinter::of_get(call)?;
    let accept = if form.is_some() { "application/json" } else { TABLE };
    let mut p = Printer {
        form,
        table: TablePrinter::new(shown(call, &info.resource, false)),
        tabs: TabWriter::table(),
        events: call.flags.on("output-watch-events"),
        output: !call.flags.on("watch-only"),
        info: info.clone(),
    };
    // Print the initial list at once so that its columns align.
    let together = !p.events && p.output && p.form.as_ref().is_some_and(ObjectPrinter::align);
    let mut version = "0".to_owned();
    if info.list {
        let chunk = call.flags.int("chunk-size").unwrap_or(500);
        for page in call.get_pages(&info, accept, chunk, &[]).await? {
            version = page.str_at("metadata.resourceVersion").to_owned();
            if p.form.is_none() {
                let text = p.text("ADDED", &page)?;
                call.cmd.out(text).await?;
                continue;
            }
            let mut items = page.items_at("items").to_vec();
            for o in &mut items {
                o.set_at("apiVersion", info.resource.api_version());
                o.set_at("kind", info.resource.kind.as_str());
            }
            if together {
                items = vec![Json::from_iter([("items", Json::Arr(items))])];
            }
            for o in &items {
                let text = p.text("ADDED", o)?;
                call.cmd.out(text).await?;
            }
        }
        p.output = true;
    } else {
        match call.get_as(&info, accept, &[]).await {
            Ok(o) => {
                let text = p.text("ADDED", &o)?;
                call.cmd.out(text).await?;
            }
            Err(e) if e.is(StatusReason::NotFound) && call.flags.on("ignore-not-found") => return Ok(0),
            Err(e) => return Err(e.into()),
        }
        // Skip the synthetic ADDED event that starts a single-object watch.
        p.output = false;
    }
    let only = format!("metadata.name={}", info.name);
    let mut q = vec![("resourceVersion", version.as_str()), ("watch", "true")];
    if !info.list {
        q.push(("fieldSelector", &only));
    }
    let mut to = info.clone();
    to.list = true;
    let req = Request::new("GET", to.target(&q)).with_header("Accept", accept);
    let mut stream = call.http.stream(req).await?;
    let mut buf = Vec::new();
    while let Some(part) = call.http.part(&mut stream).await? {
        buf.extend_from_slice(&part);
        while let Some(end) = buf.iter().position(|b| *b == b'\n') {
            let line: Vec<u8> = buf.drain(..=end).collect();
            let Ok(event) = Json::parse(&line) else { continue };
            if event.str_at("kind") == "Status" {
                return Err(KubectlError::Status(event).into());
            }
            let object = event.get("object").cloned().unwrap_or_default();
            match event.str_at("type") {
                "BOOKMARK" => continue,
                "ERROR" => return Err(KubectlError::Status(object).into()),
                kind => {
                    let text = p.text(kind, &object)?;
                    call.cmd.out(text).await?;
                    p.output = true;
                }
            }
        }
    }
    Ok(0)
}
