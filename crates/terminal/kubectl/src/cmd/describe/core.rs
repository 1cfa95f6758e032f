//! Descriptions of ConfigMaps, Secrets, ServiceAccounts and Namespaces.

use super::Describer;
use super::common::date;
use super::prefix_writer::{PrefixWriter, put};
use crate::errors::KubectlError;
use crate::printers::sort::sort_by_strings;
use apimachinery::codec::base64_decode;
use apimachinery::json::Json;
use apimachinery::quantity::{Format, Quantity};

/// Returns the decoded length of a base64 value.
fn size(v: &Json) -> usize {
    base64_decode(v.as_str().unwrap_or_default().as_bytes()).map_or(0, |b| b.len())
}

fn entries<'a>(o: &'a Json, path: &str) -> impl Iterator<Item = (&'a String, &'a Json)> {
    o.at(path).and_then(Json::as_obj).into_iter().flatten()
}

pub(crate) async fn config_map(a: &Describer<'_>) -> Result<String, KubectlError> {
    let write = |w: &mut PrefixWriter, o: &Json| {
        w.head(o);
        w.write(0, "\nData\n====\n");
        for (k, v) in entries(o, "data") {
            put!(w, 0, "{k}:\n----\n");
            put!(w, 0, "{}\n\n", v.as_str().unwrap_or_default());
        }
        w.write(0, "\nBinaryData\n====\n");
        for (k, v) in entries(o, "binaryData") {
            put!(w, 0, "{k}: {} bytes\n", size(v));
        }
        w.write(0, "\n");
    };
    a.simple(write).await
}

pub(crate) async fn secret(a: &Describer<'_>) -> Result<String, KubectlError> {
    let o = a.object().await?;
    let mut w = PrefixWriter::default();
    w.head(&o);
    let ty = o.str_at("type");
    put!(w, 0, "\nType:\t{ty}\n");
    w.write(0, "\nData\n====\n");
    for (k, v) in entries(&o, "data") {
        if k == "token" && ty == "kubernetes.io/service-account-token" {
            let token = base64_decode(v.as_str().unwrap_or_default().as_bytes()).unwrap_or_default();
            w.row(0, k, String::from_utf8_lossy(&token));
        } else {
            w.row(0, k, format_args!("{} bytes", size(v)));
        }
    }
    Ok(w.finish())
}

pub(crate) async fn service_account(a: &Describer<'_>) -> Result<String, KubectlError> {
    let write = |w: &mut PrefixWriter, o: &Json| {
        w.head(o);
        let mut title = "Image pull secrets:";
        for s in o.items_at("imagePullSecrets") {
            put!(w, 0, "{title}\t{}\n", s.str_at("name"));
            title = "                   ";
        }
        if o.items_at("imagePullSecrets").is_empty() {
            put!(w, 0, "{title}\t<none>\n");
        }
    };
    a.simple(write).await
}

pub(crate) async fn namespace(a: &Describer<'_>) -> Result<String, KubectlError> {
    let o = a.object().await?;
    let name = o.str_at("metadata.name");
    let mut quotas = a.list("/v1/resourcequotas", name, &[]).await?;
    let ranges = a.list("/v1/limitranges", name, &[]).await?;
    let mut w = PrefixWriter::default();
    w.row(0, "Name", name);
    w.labels_and_annotations(&o);
    w.row(0, "Status", o.str_at("status.phase"));
    conditions(&mut w, &o);
    w.write(0, "\n");
    if quotas.is_empty() {
        w.write(0, "No resource quota.\n");
    } else {
        w.write(0, "Resource Quotas\n");
        sort_by_strings(&mut quotas, &["metadata.name"]);
        for q in &quotas {
            w.row(1, "Name", q.str_at("metadata.name"));
            scopes(&mut w, q, 1, "* ");
            w.write(1, "Resource\tUsed\tHard\n");
            w.write(1, "--------\t---\t---\n");
            for (k, hard) in entries(q, "status.hard") {
                let used = q.at("status.used").and_then(|u| u.get(k)).and_then(Json::as_str).unwrap_or("0");
                put!(w, 1, "{k}\t{used}\t{}\n", hard.as_str().unwrap_or("0"));
            }
        }
    }
    w.write(0, "\n");
    if ranges.is_empty() {
        w.write(0, "No LimitRange resource.\n");
    } else {
        w.write(0, "Resource Limits\n Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio\n");
        w.write(0, " ----\t--------\t---\t---\t---------------\t-------------\t-----------------------\n");
        for r in &ranges {
            limits(&mut w, r, " ");
        }
    }
    Ok(w.finish())
}

pub(crate) fn conditions(w: &mut PrefixWriter, o: &Json) {
    if o.items_at("status.conditions").is_empty() {
        return;
    }
    w.write(0, "Conditions:\n");
    w.write(1, "Type\tStatus\tLastTransitionTime\tReason\tMessage\n");
    w.write(1, "----\t------\t------------------\t------\t-------\n");
    for c in o.items_at("status.conditions") {
        let (ty, status, at) = (c.str_at("type"), c.str_at("status"), date(c, "lastTransitionTime"));
        put!(w, 1, "{ty}\t{status}\t{at}\t{}\t{}\n", c.str_at("reason"), c.str_at("message"));
    }
}

fn scopes(w: &mut PrefixWriter, quota: &Json, level: usize, mark: &str) {
    let mut all: Vec<&str> = quota.items_at("spec.scopes").iter().filter_map(Json::as_str).collect();
    if all.is_empty() {
        return;
    }
    all.sort_unstable();
    w.row(level, "Scopes", all.join(", "));
    for s in all {
        let help = match s {
            "Terminating" => {
                "Matches all pods that have an active deadline. These pods have a limited lifespan on a node before being \
                 actively terminated by the system."
            }
            "NotTerminating" => {
                "Matches all pods that do not have an active deadline. These pods usually include long running pods whose \
                 container command is not expected to terminate."
            }
            "BestEffort" => {
                "Matches all pods that do not have resource requirements set. These pods have a best effort quality of \
                 service."
            }
            "NotBestEffort" => {
                "Matches all pods that have at least one resource requirement set. These pods have a burstable or \
                 guaranteed quality of service."
            }
            _ => continue,
        };
        put!(w, level, "{mark}{help}\n");
    }
}

fn limits(w: &mut PrefixWriter, range: &Json, prefix: &str) {
    for item in range.items_at("spec.limits") {
        let columns = ["min", "max", "defaultRequest", "default", "maxLimitRequestRatio"];
        let mut names: Vec<&String> = columns.iter().flat_map(|c| entries(item, c)).map(|e| e.0).collect();
        names.sort_unstable();
        names.dedup();
        for n in names {
            let cell = |c: &&str| {
                item.get(c).and_then(|m| m.get(n)).and_then(Json::as_str).unwrap_or("-").to_owned()
            };
            let cells: Vec<String> = columns.iter().map(cell).collect();
            put!(w, 0, "{prefix}{}\t{n}\t{}\n", item.str_at("type"), cells.join("\t"));
        }
    }
}

pub(crate) async fn limit_range(a: &Describer<'_>) -> Result<String, KubectlError> {
    let o = a.object().await?;
    let mut w = PrefixWriter::default();
    w.name(&o);
    w.write(0, "Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio\n");
    w.write(0, "----\t--------\t---\t---\t---------------\t-------------\t-----------------------\n");
    limits(&mut w, &o, "");
    Ok(w.finish())
}

pub(crate) async fn quota(a: &Describer<'_>) -> Result<String, KubectlError> {
    let o = a.object().await?;
    let mut w = PrefixWriter::default();
    w.name(&o);
    scopes(&mut w, &o, 0, " * ");
    w.write(0, "Resource\tUsed\tHard\n");
    w.write(0, "--------\t----\t----\n");
    for (k, hard) in entries(&o, "status.hard") {
        let hard = hard.as_str().unwrap_or("0");
        let used = o.at("status.used").and_then(|u| u.get(k)).and_then(Json::as_str).unwrap_or("0");
        put!(w, 0, "{k}\t{}\t{hard}\n", format_like(used, hard));
    }
    Ok(w.finish())
}

/// Formats `used` in the quantity format of `hard`.
fn format_like(used: &str, hard: &str) -> String {
    let (Ok(u), Ok(h)) = (Quantity::parse(used), Quantity::parse(hard)) else { return used.to_owned() };
    let (uf, hf): (Format, Format) = (u.amount().format, h.amount().format);
    if uf == hf { used.to_owned() } else { Quantity::from_int(u.value(), hf).as_str().to_owned() }
}
