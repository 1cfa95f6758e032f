//! `kubectl top`, which fails as on any cluster without a metrics server.

use crate::flags::{Spec, Takes};
use crate::{Call, ExitError, RunResult};

pub(crate) const NODE: &[Spec] = &[
    ("no-headers", ' ', Takes::Switch),
    ("selector", 'l', Takes::Value),
    ("show-capacity", ' ', Takes::Switch),
    ("show-swap", ' ', Takes::Switch),
    ("sort-by", ' ', Takes::Value),
    ("use-protocol-buffers", ' ', Takes::Switch),
];
pub(crate) const POD: &[Spec] = &[
    ("all-namespaces", 'A', Takes::Switch),
    ("containers", ' ', Takes::Switch),
    ("field-selector", ' ', Takes::Value),
    ("no-headers", ' ', Takes::Switch),
    ("selector", 'l', Takes::Value),
    ("show-swap", ' ', Takes::Switch),
    ("sort-by", ' ', Takes::Value),
    ("sum", ' ', Takes::Switch),
    ("use-protocol-buffers", ' ', Takes::Switch),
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
