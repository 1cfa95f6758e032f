//! The sentences around a stage: what just happened, what is next, which number it has. What it decided says
//! [`crate::decision`].

use protocol::query::Stop;

use crate::i18n::{T, num};
use crate::path;

/// What a stage did, after the fact. For stage `codec` the first of these keys that exists and whose values are known is
/// used: `did.codec.FACT` (for each fact in order, value `{v}`), `did.codec.ba` (`{before}`, `{after}`), `did.codec.a`
/// (`{after}`), `did.codec`.
pub fn did(t: T, stop: &Stop) -> String {
    if stop.error.is_some() {
        return t.f("did.refused", &[("station", path::name(&stop.stage))]);
    }
    let base = format!("did.{}", stop.stage);
    for (name, value) in &stop.facts {
        let key = format!("{base}.{name}");
        if t.get(&key).is_some() {
            return t.f(&key, &[("v", pretty(value))]);
        }
    }
    let (before, after) = (stop.before.map(num), stop.after.map(num));
    if let (Some(before), Some(after)) = (&before, &after) {
        let key = format!("{base}.ba");
        if before != after && t.get(&key).is_some() {
            return t.f(&key, &[("before", before.clone()), ("after", after.clone())]);
        }
    }
    if let Some(after) = after {
        let key = format!("{base}.a");
        if t.get(&key).is_some() {
            return t.f(&key, &[("after", after), ("process", stop.process.clone())]);
        }
    }
    t.f(&base, &[("process", stop.process.clone())])
}

/// What the next stage will do; nothing is known of it yet.
pub fn next(t: T, stage: &str) -> String {
    t.f(&format!("next.{stage}"), &[])
}

/// Numbers get their commas; everything else stays as it is.
fn pretty(value: &str) -> String {
    match value.parse::<u64>() {
        Ok(n) if value.len() > 3 => num(n),
        _ => value.to_string(),
    }
}

/// `stage 14 of 22`, or nothing on the way back.
pub fn place(t: T, stage: &str) -> Option<String> {
    path::number(stage)
        .map(|n| t.f("station.place", &[("n", n.to_string()), ("of", path::WRITE.len().to_string())]))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::Lang;

    #[test]
    fn sizes_are_said_where_they_are_known() {
        let stop = Stop { stage: "codec".into(), before: Some(1773), after: Some(1815), ..Stop::default() };
        assert_eq!(did(T(Lang::En), &stop), "codec wrote 1,815 bytes");
    }
}
