//! `envsubst`.

use shell::{Cmd, CommandResult};

/// Substitutes `$NAME` and `${NAME}` in standard input. A FORMAT operand restricts the variables.
pub(crate) async fn envsubst(cmd: Cmd) -> CommandResult {
    let input = cmd.io.stdin.read_all().await;
    let text = String::from_utf8_lossy(&input).into_owned();
    let mut only = Vec::new();
    if let Some(format) = cmd.args.first() {
        variables(format, |name| {
            only.push(name.to_owned());
            None
        });
    }
    let out = variables(&text, |name| {
        let wanted = cmd.args.is_empty() || only.iter().any(|n| n == name);
        wanted.then(|| cmd.env.get(name).cloned().unwrap_or_default())
    });
    cmd.out(out).await?;
    Ok(0)
}

/// Replaces each variable for which `value` returns `Some`.
fn variables(text: &str, mut value: impl FnMut(&str) -> Option<String>) -> String {
    let mut out = String::new();
    let mut rest = text;
    while let Some(at) = rest.find('$') {
        out.push_str(&rest[..at]);
        rest = &rest[at..];
        let braced = rest.starts_with("${");
        let from = if braced { 2 } else { 1 };
        let word = |c: char| c.is_ascii_alphanumeric() || c == '_';
        let length = rest[from..].find(|c| !word(c)).unwrap_or(rest.len() - from);
        let name = &rest[from..from + length];
        let closed = !braced || rest[from + length..].starts_with('}');
        if name.is_empty() || name.starts_with(|c: char| c.is_ascii_digit()) || !closed {
            out.push('$');
            rest = &rest[1..];
            continue;
        }
        let end = from + length + usize::from(braced);
        match value(name) {
            Some(v) => out.push_str(&v),
            None => out.push_str(&rest[..end]),
        }
        rest = &rest[end..];
    }
    out + rest
}
