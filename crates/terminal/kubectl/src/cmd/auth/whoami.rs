//! `kubectl auth whoami`.

use super::review;
use crate::printers::ObjectPrinter;
use crate::{Call, ExitError, RunResult};
use apimachinery::errors::StatusReason;
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};
use gocompat::tabwriter::TabWriter;

pub(crate) const WHOAMI: &[Flag] = &[
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("output", 'o', FlagType::String),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("template", ' ', FlagType::String),
];

pub(crate) async fn whoami(call: &Call) -> RunResult {
    let mut form = ObjectPrinter::of_objects(call)?;
    if let Some(f) = &mut form {
        f.typed = true;
    }
    let response = match review(call, "authentication.k8s.io/v1", "SelfSubjectReview", None).await {
        Err(p) if p.is(StatusReason::Forbidden) => {
            return Err(ExitError::error(
                "the selfsubjectreviews API is not enabled in the cluster or you do not have permission to call it",
            ));
        }
        Err(p) if p.is(StatusReason::NotFound) => {
            return Err(ExitError::error("the selfsubjectreviews API is not enabled in the cluster"));
        }
        response => response?,
    };
    if let Some(f) = form {
        call.show(f.try_text(&response, "selfsubjectreview.authentication.k8s.io/")).await?;
        return Ok(0);
    }
    let user = response.at("status.userInfo").cloned().unwrap_or_default();
    let mut rows = vec![vec!["ATTRIBUTE".to_owned(), "VALUE".to_owned()]];
    let list = |l: &Json| {
        let all: Vec<&str> = l.as_arr().into_iter().flatten().filter_map(Json::as_str).collect();
        format!("[{}]", all.join(" "))
    };
    for (name, field) in [("Username", "username"), ("UID", "uid")] {
        if !user.str_at(field).is_empty() {
            rows.push(vec![name.to_owned(), user.str_at(field).to_owned()]);
        }
    }
    if let Some(g) = user.get("groups").filter(|_| !user.items_at("groups").is_empty()) {
        rows.push(vec!["Groups".to_owned(), list(g)]);
    }
    for (k, v) in user.get("extra").and_then(Json::as_obj).into_iter().flatten() {
        rows.push(vec![format!("Extra: {k}"), list(v)]);
    }
    call.cmd.out(TabWriter::table().format_rows(&rows)).await?;
    Ok(0)
}
