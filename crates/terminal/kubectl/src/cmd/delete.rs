//! `kubectl delete`: DELETE with background propagation, then waiting until the objects are gone.

use crate::errors::{KubectlError, done};
use crate::options::DryRun;
use crate::resource::builder::{Builder, Found, Info, bad_name};
use crate::resource::type_name;
use crate::{Call, ExitError, RunResult};
use apimachinery::errors::StatusReason;
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;
use sim::Duration;
use trace::{Note, ObjectResult};
use wire::http::Request;

pub(crate) const FLAGS: &[Flag] = &[
    ("all", ' ', FlagType::Bool),
    ("all-namespaces", 'A', FlagType::Bool),
    ("cascade", ' ', FlagType::Optional("background")),
    ("dry-run", ' ', FlagType::Optional("unchanged")),
    ("field-selector", ' ', FlagType::String),
    ("filename", 'f', FlagType::String),
    ("force", ' ', FlagType::Bool),
    ("grace-period", ' ', FlagType::Int),
    ("ignore-not-found", ' ', FlagType::Bool),
    ("interactive", 'i', FlagType::Bool),
    ("kustomize", 'k', FlagType::String),
    ("now", ' ', FlagType::Bool),
    ("output", 'o', FlagType::String),
    ("raw", ' ', FlagType::String),
    ("recursive", 'R', FlagType::Bool),
    ("selector", 'l', FlagType::String),
    ("timeout", ' ', FlagType::Duration),
    ("wait", ' ', FlagType::Bool),
];

/// Deletion options.
pub(crate) struct Delete {
    /// Grace period in seconds; `None` uses the object's default.
    pub(crate) grace: Option<i64>,
    pub(crate) policy: &'static str,
    pub(crate) force: bool,
    pub(crate) ignore_not_found: bool,
    pub(crate) wait: bool,
    pub(crate) timeout: Option<Duration>,
    pub(crate) dry: DryRun,
    pub(crate) name_only: bool,
    pub(crate) quiet: bool,
}

impl Delete {
    /// Reads the options from the flags.
    pub(crate) async fn of(call: &Call) -> Result<Delete, KubectlError> {
        let flags = &call.flags;
        let policy = match flags.get("cascade").unwrap_or("background") {
            "background" => "Background",
            "foreground" => "Foreground",
            "orphan" => "Orphan",
            old @ ("true" | "false") => {
                let (new, policy) =
                    if old == "true" { ("background", "Background") } else { ("orphan", "Orphan") };
                let text = format!(
                    "warning: --cascade={old} is deprecated (boolean value) and can be replaced with --cascade={new}."
                );
                call.http.log.line(&text).await?;
                policy
            }
            other => {
                return Err(KubectlError::text(format!(
                    "invalid cascade value ({other}). Must be \"background\", \"foreground\", or \"orphan\""
                )));
            }
        };
        let selecting =
            ["selector", "field-selector"].iter().any(|f| flags.get(f).is_some_and(|v| !v.is_empty()));
        let ignore = match flags.get("ignore-not-found") {
            Some(_) => flags.on("ignore-not-found"),
            None => flags.on("all") || selecting,
        };
        let mut grace = flags.int("grace-period").unwrap_or(-1);
        if flags.on("now") {
            if grace != -1 {
                return Err(KubectlError::text("--now and --grace-period cannot be specified together"));
            }
            grace = 1;
        }
        let force = flags.on("force");
        if grace == 0 && !force {
            grace = 1;
        }
        if force && grace < 0 {
            grace = 0;
        }
        let timeout = flags.duration("timeout").filter(|t| *t > 0);
        Ok(Delete {
            grace: (grace >= 0).then_some(grace),
            policy,
            force,
            ignore_not_found: ignore,
            wait: flags.bool_or("wait", true),
            timeout: timeout.and_then(|t| u64::try_from(t).ok()).map(Duration::from_nanos),
            dry: call.dry_run_mode().await?,
            name_only: flags.get("output") == Some("name"),
            quiet: false,
        })
    }
}

pub(crate) async fn delete(call: &Call) -> RunResult {
    let d = Delete::of(call).await?;
    let raw = call.flags.get("raw").filter(|r| !r.is_empty());
    let found = match raw {
        Some(_) => Found::default(),
        None => match Builder::of(call).find(call).await {
            Ok(f) => f,
            Err(errors) => return done(errors),
        },
    };
    let output = call.flags.get("output").unwrap_or("");
    if !matches!(output, "" | "name") {
        return Err(ExitError::error(format!(
            "unexpected -o output mode: {output}. We only support '-o name'"
        )));
    }
    if d.force && d.grace == Some(0) {
        call.note(
            "Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The \
             resource may continue to run on the cluster indefinitely.",
        )
        .await?;
    } else if d.force {
        return Err(ExitError::error(
            "--force and --grace-period greater than 0 cannot be specified together",
        ));
    }
    if let Some(raw) = raw {
        return super::create::send_raw(call, "DELETE", raw).await;
    }
    if call.flags.on("interactive") {
        return d.confirmed(call, found).await;
    }
    d.all(call, found).await
}

impl Delete {
    /// Lists the objects and prompts for confirmation (`--interactive`).
    async fn confirmed(&self, call: &Call, found: Found) -> RunResult {
        let mut errors = Vec::new();
        let listed = self.listed(call, found, &mut errors).await;
        if !errors.is_empty() {
            return done(errors);
        }
        if listed.is_empty() {
            call.line("No resources found").await?;
            return Ok(0);
        }
        let mut text = format!("You are about to delete the following {} resource(s):\n", listed.len());
        listed.iter().for_each(|i| text += &format!("{}/{}\n", type_name(&i.resource), i.name));
        call.cmd.out(text + "Do you want to continue? (y/N): ").await?;
        let response = call.cmd.io.stdin.line().await.unwrap_or_default();
        if !response.trim_ascii().eq_ignore_ascii_case(b"y") {
            call.line("deletion is cancelled").await?;
            return Ok(0);
        }
        self.all(call, Found { infos: listed.into_iter().map(Ok).collect(), single: false }).await
    }

    /// Deletes the objects and waits for their removal.
    pub(crate) async fn all(&self, call: &Call, found: Found) -> RunResult {
        let mut errors = Vec::new();
        let (mut count, mut gone) = (0, Vec::new());
        let mut warn_scope =
            call.flags.get("namespace").is_some_and(|n| !n.is_empty()) && !call.flags.on("all-namespaces");
        // List each kind lazily, so that objects removed by an earlier cascading deletion are skipped.
        for info in found.infos {
            let one = Found { infos: vec![info], single: false };
            for info in self.listed(call, one, &mut errors).await {
                count += 1;
                if warn_scope && !info.resource.namespaced {
                    call.note(
                        "Warning: deleting cluster-scoped resources, not scoped to the provided namespace",
                    )
                    .await?;
                    warn_scope = false;
                }
                if self.dry == DryRun::Client {
                    self.print_result(call, &info).await?;
                    continue;
                }
                match self.one(call, &info).await {
                    Ok(uid) => gone.push((info, uid)),
                    Err(p) if self.ignore_not_found && p.is(StatusReason::NotFound) => {}
                    Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
                    Err(p) => errors.push(p.sourced("deleting", &info.source)),
                }
            }
        }
        if !errors.is_empty() {
            return done(errors);
        }
        if count == 0 {
            if !self.ignore_not_found || !self.quiet {
                call.line("No resources found").await?;
            }
            return Ok(0);
        }
        if self.wait && self.dry == DryRun::None {
            self.wait(call, gone).await?;
        }
        Ok(0)
    }

    /// Expands lists into their items.
    async fn listed(&self, call: &Call, found: Found, errors: &mut Vec<KubectlError>) -> Vec<Info> {
        let mut out = Vec::new();
        for info in found.infos {
            match info {
                Ok(i) if i.list => {
                    for o in call.objects(vec![Ok(i)], false).await {
                        match o {
                            Ok(o) => out.push(o),
                            Err(p) if self.ignore_not_found && p.is(StatusReason::NotFound) => {}
                            Err(p) => errors.push(p),
                        }
                    }
                }
                Ok(i) => out.push(i),
                Err(p) => errors.push(p),
            }
        }
        out
    }

    /// Deletes an object and returns its UID.
    async fn one(&self, call: &Call, info: &Info) -> Result<String, KubectlError> {
        if let Some(p) = bad_name(&info.name) {
            return Err(p);
        }
        let mut body = Json::obj();
        body.set_at("propagationPolicy", self.policy);
        if let Some(g) = self.grace {
            body.set_at("gracePeriodSeconds", g);
        }
        if self.dry == DryRun::Server {
            body.set_at("dryRun", vec![Json::from("All")]);
        }
        let to = info.target(&[]);
        let response = call.http.put("DELETE", &to, "application/json", &body, "", info).await?;
        self.print_result(call, info).await?;
        Ok([response.str_at("details.uid"), response.str_at("metadata.uid")].concat())
    }

    async fn print_result(&self, call: &Call, info: &Info) -> Result<(), KubectlError> {
        let object = crate::notes::object_ref(&info.resource, &info.namespace, &info.name);
        call.add_note(Note::Result(object, ObjectResult::Deleted));
        if self.quiet {
            return Ok(());
        }
        let ty = type_name(&info.resource);
        if self.name_only {
            return Ok(call.cmd.out(format!("{ty}/{}\n", info.name)).await?);
        }
        let how = if self.grace == Some(0) { "force deleted" } else { "deleted" };
        let from = if info.namespace.is_empty() {
            String::new()
        } else {
            format!(" from {} namespace", info.namespace)
        };
        Ok(call.cmd.out(format!("{ty} {} {how}{from}{}\n", quote(&info.name), self.dry.suffix())).await?)
    }

    /// Gets and then watches each object, identified by UID, until it is gone.
    async fn wait(&self, call: &Call, gone: Vec<(Info, String)>) -> Result<(), ExitError> {
        let deadline = self.timeout.map(|t| call.cmd.sim().now() + t);
        for (info, uid) in gone {
            loop {
                let live = match call.get_plain(&info).await {
                    Ok(o) => o,
                    Err(p) if p.is(StatusReason::NotFound) => break,
                    Err(p) if p.is(StatusReason::MethodNotAllowed) || p.is(StatusReason::Forbidden) => break,
                    Err(p) => return Err(p.into()),
                };
                if !uid.is_empty() && live.str_at("metadata.uid") != uid {
                    break;
                }
                if deadline.is_some_and(|d| call.cmd.sim().now() >= d) {
                    return Err(ExitError::error(format!(
                        "timed out waiting for the condition on {}/{}",
                        info.resource.resource, info.name
                    )));
                }
                if deadline.is_some() {
                    call.cmd.sim().sleep(Duration::from_millis(100)).await;
                } else {
                    self.watch_end(call, &info, live.str_at("metadata.resourceVersion")).await?;
                }
            }
        }
        Ok(())
    }

    /// Watches an object until it is deleted or the watch ends.
    async fn watch_end(&self, call: &Call, info: &Info, version: &str) -> Result<(), ExitError> {
        let only = format!("metadata.name={}", info.name);
        let mut list = info.clone();
        list.list = true;
        list.subresource.clear();
        let to = list.target(&[("fieldSelector", &only), ("resourceVersion", version), ("watch", "true")]);
        let req = Request::new("GET", to).with_header("Accept", "application/json");
        call.http.concern(info);
        let mut stream = call.http.stream(req).await?;
        let mut buf = Vec::new();
        while let Some(part) = call.http.part(&mut stream).await? {
            buf.extend_from_slice(&part);
            while let Some(end) = buf.iter().position(|b| *b == b'\n') {
                let line: Vec<u8> = buf.drain(..=end).collect();
                let event = Json::parse(&line).unwrap_or_default();
                if matches!(event.str_at("type"), "DELETED" | "ERROR" | "") {
                    return Ok(());
                }
            }
        }
        Ok(())
    }
}
