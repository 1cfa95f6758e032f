//! `sleep`.

use crate::getopt::OptError;
use shell::{Cmd, CommandResult};
use sim::Duration;

/// `1.5`, `2s`, `3m`, `4h`, `5d`.
pub(crate) fn duration(text: &str) -> Option<Duration> {
    if text == "infinity" || text == "inf" {
        return Some(Duration::from_secs(1 << 32));
    }
    let (number, unit) = match text.char_indices().next_back() {
        Some((at, 's')) => (&text[..at], 1.0),
        Some((at, 'm')) => (&text[..at], 60.0),
        Some((at, 'h')) => (&text[..at], 3600.0),
        Some((at, 'd')) => (&text[..at], 86_400.0),
        _ => (text, 1.0),
    };
    if !number.starts_with(|c: char| c.is_ascii_digit() || c == '.') {
        return None;
    }
    let seconds = number.parse::<f64>().ok()? * unit;
    Some(Duration::from_secs_f64(seconds.clamp(0.0, 4e9)))
}

pub(crate) async fn sleep(cmd: Cmd) -> CommandResult {
    if cmd.args.is_empty() {
        return OptError("missing operand".into()).report(&cmd, 1).await;
    }
    let mut total = Duration::ZERO;
    for text in &cmd.args {
        if let Some(flag) = text.strip_prefix('-').filter(|f| !f.is_empty()) {
            let first = flag.chars().next().unwrap_or('-');
            return OptError(format!("invalid option -- '{first}'")).report(&cmd, 1).await;
        }
        match duration(text) {
            Some(d) => total = total.saturating_add(d),
            None => return OptError(format!("invalid time interval ‘{text}’")).report(&cmd, 1).await,
        }
    }
    cmd.sim().sleep(total).await;
    Ok(0)
}
