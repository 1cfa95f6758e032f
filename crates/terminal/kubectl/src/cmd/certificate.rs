//! `kubectl certificate approve` and `deny`: add a condition to a CertificateSigningRequest.

use crate::errors::{KubectlError, done};
use crate::options::DryRun;
use crate::printers::ObjectPrinter;
use crate::resource::builder::{Builder, Info};
use crate::{Call, ExitError, RunResult};
use apimachinery::errors::StatusReason;
use apimachinery::json::Json;
use apimachinery::time::Time;
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;
use trace::ObjectResult;

pub(crate) const FLAGS: &[Flag] = &[
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("filename", 'f', FlagType::String),
    ("force", ' ', FlagType::Bool),
    ("kustomize", 'k', FlagType::String),
    ("output", 'o', FlagType::String),
    ("recursive", 'R', FlagType::Bool),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("template", ' ', FlagType::String),
];

const RETRIES: u32 = 10;

/// `kubectl certificate approve`
pub(crate) async fn approve(call: &Call) -> RunResult {
    add_condition(call, "Approved", "Denied").await
}

/// `kubectl certificate deny`
pub(crate) async fn deny(call: &Call) -> RunResult {
    add_condition(call, "Denied", "Approved").await
}

async fn add_condition(call: &Call, verdict: &str, other: &str) -> RunResult {
    let names = &call.flags.args;
    if names.is_empty() && call.flags.get("filename").is_none() {
        return Err(ExitError::error("one or more CSRs must be specified as <name> or -f <filename>"));
    }
    let form = ObjectPrinter::of_objects(call)?;
    let mut builder = Builder::of(call);
    if !names.is_empty() {
        builder.args = [vec!["certificatesigningrequests".to_owned()], names.clone()].concat();
    }
    let found = match builder.find(call).await {
        Ok(f) => call.objects(f.infos, true).await,
        Err(errors) => return done(errors),
    };
    let mut errors = Vec::new();
    for info in found {
        let judged = match info {
            Ok(i) => one(call, i, form.as_ref(), verdict, other).await,
            Err(p) => Err(p),
        };
        match judged {
            Ok(()) => {}
            Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
            Err(p) => errors.push(p),
        }
    }
    done(errors)
}

async fn one(
    call: &Call,
    info: Info,
    form: Option<&ObjectPrinter>,
    verdict: &str,
    other: &str,
) -> Result<(), KubectlError> {
    if info.resource.kind != "CertificateSigningRequest" {
        return Err(KubectlError::text(format!(
            "can only handle CertificateSigningRequest.certificates.k8s.io objects, got {}",
            info.resource.gvk().kind
        )));
    }
    let mut to = info.clone();
    to.subresource = "approval".to_owned();
    for attempt in 0.. {
        let mut csr = call.get_plain(&info).await?;
        let mut conditions = csr.items_at("status.conditions").to_vec();
        let is = |c: &Json, ty: &str| c.str_at("type") == ty;
        if conditions.iter().any(|c| is(c, other)) {
            let text = format!("certificate signing request {} is already {other}", quote(&info.name));
            return Err(KubectlError::text(text));
        }
        let there = conditions.iter().any(|c| is(c, verdict));
        if there && !call.flags.on("force") {
            break;
        }
        if !there {
            let command = call.command.word();
            let mut c = Json::obj();
            let reason = if verdict == "Approved" { "KubectlApprove" } else { "KubectlDeny" };
            let message =
                format!("This CSR was {} by kubectl certificate {command}.", verdict.to_lowercase());
            let now = Time::from_unix_nanos(call.cmd.sim().unix_nanos()).to_rfc3339();
            for (field, value) in [
                ("type", verdict),
                ("status", "True"),
                ("reason", reason),
                ("message", &message),
                ("lastUpdateTime", &now),
            ] {
                c.set_at(field, value);
            }
            conditions.push(c);
        }
        csr.set_at("status.conditions", conditions);
        match call.http.put("PUT", &to.target(&[]), "application/json", &csr, &info.text, &info).await {
            Err(p) if p.is(StatusReason::Conflict) && attempt < RETRIES => {}
            r => {
                r?;
                break;
            }
        }
    }
    call.report(
        form,
        &info.resource,
        &info.object,
        (ObjectResult::Updated, &verdict.to_lowercase()),
        DryRun::None,
    )
    .await
}
