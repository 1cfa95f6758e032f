//! `kubectl wait`: waits for creation, deletion, a condition or a JSONPath value.
//!
//! Objects are handled sequentially under one deadline: a GET, then a list and watch for each `--for`.

use crate::http::status_text;
use crate::resource::select::{Info, Select, Selection, joined};
use crate::resource::{escape, target};
use crate::{Call, ExitError, RunResult};
use apimachinery::errors::StatusReason;
use apimachinery::json::Json;
use apimachinery::jsonpath::Template;
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;
use sim::{Duration, Time};
use trace::ObjectResult;
use wire::http::Request;

pub(crate) const FLAGS: &[Flag] = &[
    ("filename", 'f', FlagType::String),
    ("recursive", 'R', FlagType::Bool),
    ("selector", 'l', FlagType::String),
    ("field-selector", ' ', FlagType::String),
    ("all", ' ', FlagType::Bool),
    ("all-namespaces", 'A', FlagType::Bool),
    ("local", ' ', FlagType::Bool),
    ("output", 'o', FlagType::String),
    ("timeout", ' ', FlagType::Duration),
    ("for", ' ', FlagType::String),
];

const WEEK: i64 = 168 * 3600 * 1_000_000_000;

enum WaitCondition {
    Create,
    Delete,
    Condition { name: String, status: String },
    Path { template: Template, value: String },
}

/// Splits at single `=` signs: `a==b=c` becomes `a==b` and `c`.
fn split(input: &str) -> Vec<String> {
    let (mut out, mut now) = (Vec::new(), String::new());
    let mut chars = input.chars().peekable();
    while let Some(c) = chars.next() {
        if c != '=' {
            now.push(c);
        } else if chars.next_if_eq(&'=').is_some() {
            now += "==";
        } else {
            out.push(core::mem::take(&mut now));
        }
    }
    out.push(now);
    out
}

/// Normalizes a JSONPath whose braces and leading dot are optional.
pub(crate) fn relaxed(path: &str) -> Result<String, ExitError> {
    if path.is_empty() {
        return Ok(String::new());
    }
    let inner = path.strip_prefix('{').and_then(|p| p.strip_suffix('}'));
    let inner = match inner {
        Some(i) => i,
        None if path.starts_with('{') || path.ends_with('}') => {
            return Err(ExitError::error(
                "unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'",
            ));
        }
        None => path,
    };
    Ok(if inner.starts_with('.') || inner.is_empty() {
        format!("{{{inner}}}")
    } else {
        format!("{{.{inner}}}")
    })
}

fn parse(condition: &str) -> Result<WaitCondition, ExitError> {
    match condition.to_lowercase().as_str() {
        "create" => return Ok(WaitCondition::Create),
        "delete" => return Ok(WaitCondition::Delete),
        _ => {}
    }
    if let Some(c) = condition.strip_prefix("condition=") {
        let (name, status) = c.split_once('=').unwrap_or((c, "true"));
        return Ok(WaitCondition::Condition { name: name.to_owned(), status: status.to_owned() });
    }
    let Some(path) = condition.strip_prefix("jsonpath=") else {
        return Err(ExitError::error(format!("unrecognized condition: {}", quote(condition))));
    };
    let parts = split(path);
    if parts.len() > 2 {
        return Err(ExitError::error(
            "jsonpath wait format must be --for=jsonpath='{.status.readyReplicas}'=3 or \
             --for=jsonpath='{.status.readyReplicas}'",
        ));
    }
    let text = relaxed(&parts[0])?;
    let value = parts.get(1).map(|v| v.trim_matches(['\'', '"']).to_owned());
    if value.as_deref() == Some("") {
        return Err(ExitError::error(
            "jsonpath wait has to have a value after equal sign, like --for=jsonpath='{.status.readyReplicas}'=3",
        ));
    }
    if text.is_empty() {
        return Err(ExitError::error("jsonpath expression cannot be empty"));
    }
    let template = Template::parse(&text).map_err(ExitError::error)?;
    Ok(WaitCondition::Path { template, value: value.unwrap_or_default() })
}

impl WaitCondition {
    /// Returns whether an existing object satisfies the condition.
    fn holds(&self, object: &Json) -> Result<bool, ExitError> {
        match self {
            WaitCondition::Create => Ok(true),
            WaitCondition::Delete => Ok(false),
            WaitCondition::Condition { name, status } => {
                let same = |a: &str, b: &str| a.to_lowercase() == b.to_lowercase();
                let found =
                    object.items_at("status.conditions").iter().find(|c| same(c.str_at("type"), name));
                let Some(c) = found else { return Ok(false) };
                let observed =
                    c.int_at("observedGeneration").or_else(|| object.int_at("status.observedGeneration"));
                if let (Some(g), Some(o)) = (object.int_at("metadata.generation"), observed)
                    && o < g
                {
                    return Ok(false);
                }
                Ok(same(c.str_at("status"), status))
            }
            WaitCondition::Path { template, value } => {
                let found = template.values(object);
                match found.as_slice() {
                    [] => Ok(false),
                    [_, _, ..] => {
                        Err(ExitError::error("given jsonpath expression matches more than one value"))
                    }
                    _ if value.is_empty() => Ok(true),
                    [Json::Obj(_) | Json::Arr(_)] => Err(ExitError::error(
                        "jsonpath leads to a nested object or list which is not supported",
                    )),
                    [v] => Ok(crate::printers::table::cell(v).trim() == value.trim()),
                }
            }
        }
    }
}

pub(crate) async fn wait(call: &Call) -> RunResult {
    let output = call.flags.get("output").unwrap_or("");
    let form = super::get::ObjectPrinter::parse(call, output)?;
    let timeout = call.flags.duration("timeout").unwrap_or(30_000_000_000);
    let timeout = Duration::from_nanos(u64::try_from(if timeout < 0 { WEEK } else { timeout }).unwrap_or(0));
    let conditions: Vec<WaitCondition> =
        call.flags.all("for").into_iter().map(parse).collect::<Result<_, _>>()?;
    if conditions.is_empty() {
        return Err(ExitError::error("unrecognized condition: []"));
    }
    let deadline = call.cmd.sim().now() + timeout;
    if conditions.iter().any(|c| matches!(c, WaitCondition::Create)) {
        created(call, deadline).await?;
    }
    let deletes = conditions.iter().any(|c| matches!(c, WaitCondition::Delete));
    let (mut visited, mut errors) = (false, Vec::new());
    for w in call.wanted(&call.flags.args, Select::default()).await? {
        let infos = match w {
            Selection::One(i) => match call.http.get(&i.path()).await? {
                Ok(object) => vec![Info { object, ..i }],
                Err(s) if deletes && StatusReason::of(&s) == StatusReason::NotFound => continue,
                Err(s) => {
                    errors.push(ExitError(1, status_text(&s, "")));
                    continue;
                }
            },
            Selection::All(r) => call.list(&r).await?,
        };
        for mut info in infos {
            visited = true;
            for c in &conditions {
                match one(call, &mut info, c, timeout, deadline).await {
                    Ok(()) => {
                        super::apply::print_result(
                            call,
                            form.as_ref(),
                            &info,
                            (ObjectResult::ConditionMet, "condition met"),
                        )
                        .await?;
                    }
                    Err(e) => {
                        errors.push(e);
                        break;
                    }
                }
            }
        }
    }
    joined(errors)?;
    if !visited && !deletes {
        return Err(ExitError::error("no matching resources found"));
    }
    Ok(0)
}

/// Polls twice a second until at least one object exists.
async fn created(call: &Call, deadline: Time) -> Result<(), ExitError> {
    loop {
        let mut found = false;
        let mut absent = false;
        for w in call.wanted(&call.flags.args, Select::default()).await? {
            match w {
                Selection::One(i) => match call.http.get(&i.path()).await? {
                    Ok(_) => found = true,
                    Err(s) if StatusReason::of(&s) == StatusReason::NotFound => absent = true,
                    Err(s) => return Err(ExitError(1, status_text(&s, ""))),
                },
                Selection::All(r) => found |= !call.list(&r).await?.is_empty(),
            }
        }
        if found && !absent {
            return Ok(());
        }
        let now = call.cmd.sim().now();
        if now >= deadline {
            return Err(ExitError::error("timed out waiting for the condition"));
        }
        call.cmd.sim().sleep(deadline.since(now).min(Duration::from_millis(500))).await;
    }
}

async fn one(
    call: &Call,
    info: &mut Info,
    until: &WaitCondition,
    timeout: Duration,
    deadline: Time,
) -> Result<(), ExitError> {
    if matches!(until, WaitCondition::Create) {
        return Ok(());
    }
    let late = || {
        ExitError::error(format!("timed out waiting for the condition on {}/{}", info.r.resource, info.name))
    };
    if timeout.is_zero() {
        let now = call.http.get(&info.path()).await?;
        return match (now, until) {
            (Err(s), WaitCondition::Delete) if StatusReason::of(&s) == StatusReason::NotFound => Ok(()),
            (Err(s), _) => Err(ExitError(1, status_text(&s, ""))),
            (Ok(o), u) if u.holds(&o)? => Ok(()),
            _ => Err(ExitError::error(format!("condition not met for {}/{}", info.r.resource, info.name))),
        };
    }
    let left = deadline.since(call.cmd.sim().now());
    let watching = watch(call, info.clone(), until);
    match call.cmd.sim().timeout(left, watching).await {
        Ok(done) => {
            if let Some(o) = done? {
                info.object = o;
            }
            Ok(())
        }
        Err(_) => Err(late()),
    }
}

/// Lists and watches an object until the condition holds. Returns it, or `None` if it was deleted.
async fn watch(call: &Call, info: Info, until: &WaitCondition) -> Result<Option<Json>, ExitError> {
    let base = target(&info.r, Some(&info.namespace), None);
    let only = format!("fieldSelector={}", escape(&format!("metadata.name={}", info.name)));
    let deletes = matches!(until, WaitCondition::Delete);
    loop {
        let list = call.http.get(&format!("{base}?{only}&limit=500")).await?;
        let list = list.map_err(|s| ExitError(1, status_text(&s, "")))?;
        match list.items_at("items").first() {
            None if deletes => return Ok(None),
            None => {
                let mut name = info.r.resource.clone();
                if !info.r.group.is_empty() {
                    name = format!("{name}.{}", info.r.group);
                }
                return Err(ExitError(
                    1,
                    format!("Error from server (NotFound): {name} \"{}\" not found", info.name),
                ));
            }
            Some(o) if until.holds(o)? => {
                let mut o = o.clone();
                o.set_at("apiVersion", info.r.api_version());
                o.set_at("kind", info.r.kind.as_str());
                return Ok(Some(o));
            }
            Some(_) => {}
        }
        let rv = list.str_at("metadata.resourceVersion");
        let to = format!("{base}?allowWatchBookmarks=true&{only}&resourceVersion={rv}&watch=true");
        let mut events =
            call.events(Request::new("GET", to).with_header("Accept", "application/json")).await?;
        while let Some(event) = events.next(call).await? {
            let object = event.get("object").cloned().unwrap_or_default();
            match event.str_at("type") {
                "ADDED" | "MODIFIED" if until.holds(&object)? => return Ok(Some(object)),
                "DELETED" if deletes => return Ok(Some(object)),
                "ERROR" => break,
                _ => {}
            }
        }
        // The watch ended; upstream's informer relists after a delay.
        call.cmd.sim().sleep(Duration::from_millis(800)).await;
    }
}

#[cfg(test)]
mod tests {
    use super::{relaxed, split};

    #[test]
    fn one_equals_sign_separates() {
        assert_eq!(split("a.b.c====d.e.f===g.h.i==="), ["a.b.c====d.e.f==", "g.h.i==", ""]);
        assert_eq!(split("{.status.phase}=Running"), ["{.status.phase}", "Running"]);
    }

    #[test]
    fn paths_with_and_without_braces() {
        for p in ["a.b", ".a.b", "{a.b}", "{.a.b}"] {
            assert_eq!(relaxed(p).ok().as_deref(), Some("{.a.b}"));
        }
        assert!(relaxed("{.a").is_err());
    }
}
