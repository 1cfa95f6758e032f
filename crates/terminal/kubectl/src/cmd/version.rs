//! `kubectl version`.

use crate::http::status_text;
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};
use upstream::KUBERNETES;

pub(crate) const FLAGS: &[Flag] = &[("client", ' ', FlagType::Bool), ("output", 'o', FlagType::String)];

const KUSTOMIZE: &str = "v5.8.1";

pub(crate) async fn version(call: &Call) -> RunResult {
    if !call.flags.args.is_empty() {
        return Err(ExitError::error(format!("extra arguments: [{}]", call.flags.args.join(" "))));
    }
    let output = call.flags.get("output").unwrap_or("");
    if !matches!(output, "" | "yaml" | "json") {
        return Err(ExitError::error("--output must be 'yaml' or 'json'"));
    }
    let server = if call.flags.on("client") { None } else { Some(call.http.get("/version").await) };
    let (server, failed) = match server {
        None => (None, None),
        Some(Ok(Ok(v))) => (Some(v), None),
        Some(Ok(Err(s))) => (None, Some(ExitError(1, status_text(&s, "")))),
        Some(Err(f)) => (None, Some(f)),
    };
    if output.is_empty() {
        call.line(format!("Client Version: v{KUBERNETES}\nKustomize Version: {KUSTOMIZE}")).await?;
        if let Some(v) = &server {
            call.line(format!("Server Version: {}", v.str_at("gitVersion"))).await?;
        }
    } else {
        let mut client = Json::obj();
        for (field, value) in [
            ("major", KUBERNETES.major.to_string().as_str()),
            ("minor", &KUBERNETES.minor.to_string()),
            ("gitVersion", &format!("v{KUBERNETES}")),
            ("gitCommit", ""),
            ("gitTreeState", ""),
            ("buildDate", ""),
            ("goVersion", ""),
            ("compiler", "gc"),
            ("platform", "linux/amd64"),
        ] {
            client.set_at(field, value);
        }
        let mut all = Json::obj();
        all.set_at("clientVersion", client);
        all.set_at("kustomizeVersion", KUSTOMIZE);
        if let Some(v) = server {
            all.set_at("serverVersion", v);
        }
        let text = if output == "yaml" {
            apimachinery::yaml::from_json(&all)
        } else {
            format!("{}\n", ordered(&all))
        };
        call.cmd.out(text).await?;
    }
    failed.map_or(Ok(0), Err)
}

/// Formats JSON in upstream's field order.
fn ordered(all: &Json) -> String {
    const ORDER: &[&str] = &[
        "major",
        "minor",
        "emulationMajor",
        "emulationMinor",
        "minCompatibilityMajor",
        "minCompatibilityMinor",
        "gitVersion",
        "gitCommit",
        "gitTreeState",
        "buildDate",
        "goVersion",
        "compiler",
        "platform",
    ];
    let mut parts = Vec::new();
    for key in ["clientVersion", "kustomizeVersion", "serverVersion"] {
        let Some(v) = all.get(key) else { continue };
        if v.as_str().is_some() {
            parts.push(format!("  \"{key}\": {}", v.to_text()));
            continue;
        }
        let fields: Vec<String> =
            ORDER.iter().filter_map(|f| Some(format!("    \"{f}\": {}", v.get(f)?.to_text()))).collect();
        parts.push(format!("  \"{key}\": {{\n{}\n  }}", fields.join(",\n")));
    }
    format!("{{\n{}\n}}", parts.join(",\n"))
}
