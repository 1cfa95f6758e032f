//! `kubectl top`, which fails as on any cluster without a metrics server.

use crate::{Call, ExitError, RunResult};
use gocompat::pflag::{Flag, FlagType};

pub(crate) const NODE: &[Flag] = &[
    ("no-headers", ' ', FlagType::Bool),
    ("selector", 'l', FlagType::String),
    ("show-capacity", ' ', FlagType::Bool),
    ("show-swap", ' ', FlagType::Bool),
    ("sort-by", ' ', FlagType::String),
    ("use-protocol-buffers", ' ', FlagType::Bool),
];
pub(crate) const POD: &[Flag] = &[
    ("all-namespaces", 'A', FlagType::Bool),
    ("containers", ' ', FlagType::Bool),
    ("field-selector", ' ', FlagType::String),
    ("no-headers", ' ', FlagType::Bool),
    ("selector", 'l', FlagType::String),
    ("show-swap", ' ', FlagType::Bool),
    ("sort-by", ' ', FlagType::String),
    ("sum", ' ', FlagType::Bool),
    ("use-protocol-buffers", ' ', FlagType::Bool),
];

/// `kubectl top node`, `kubectl top pod`
pub(crate) async fn top(call: &Call) -> RunResult {
    let flags = &call.flags;
    if flags.args.len() > 1 {
        return Err(call.usage(format!("{} [NAME | -l label]", call.command.word())));
    }
    if !matches!(flags.get("sort-by").unwrap_or(""), "" | "cpu" | "memory") {
        return Err(ExitError::error("--sort-by accepts only cpu or memory"));
    }
    let selects = |f: &str| flags.get(f).is_some_and(|s| !s.is_empty());
    if !flags.args.is_empty() && (selects("selector") || selects("field-selector")) {
        let selector = if call.command.word() == "node" { "--selector" } else { "selector" };
        return Err(ExitError::error(format!("only one of NAME or {selector} can be provided")));
    }
    call.discovery(1).await?;
    Err(ExitError::error("Metrics API not available"))
}
