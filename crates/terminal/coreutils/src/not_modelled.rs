//! Common programs that are not modelled. Each reports that and names an alternative.

use shell::{Cmd, CommandResult};

/// Program names, and what to use instead.
pub(crate) const ALTERNATIVES: [(&str, &str); 6] = [
    ("bc", "$((...)) or awk"),
    ("expr", "$((...))"),
    ("python", "jq for JSON"),
    ("python3", "jq for JSON"),
    ("split", "head and tail"),
    ("wget", "curl"),
];

/// Returns the alternative to `program` if it is one of [`ALTERNATIVES`].
pub(crate) fn alternative(program: &str) -> Option<&'static str> {
    ALTERNATIVES.iter().find(|(name, _)| *name == program).map(|(_, alternative)| *alternative)
}

/// Fails with the exit status of a command that is not found.
pub(crate) async fn report(cmd: Cmd) -> CommandResult {
    let alternative = alternative(&cmd.name).unwrap_or_default();
    cmd.err(format!("not modelled here: {} (use {alternative})\n", cmd.name)).await?;
    Ok(127)
}
