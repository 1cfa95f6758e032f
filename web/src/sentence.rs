//! Sentences about the previous and the next stage. [`crate::decision`] describes the current one.

use protocol::query::StageSpan;

use crate::i18n::{T, num};
use crate::path;
use trace::{Attribute, MvccResult, Stage};

/// Describes a stage in the past tense.
pub fn did(t: T, span: &StageSpan) -> String {
    let say = |key: &str, values: &[(&str, &dyn ToString)]| crate::decision::format(t, span, key, values);
    if span.attributes.error().is_some() {
        return say("did.refused", &[("station", &span.stage.name())]);
    }
    if let Some(key) = span.attributes.key() {
        return say("did.storage.key", &[("v", &key)]);
    }
    let specific = trace::find!(span.attributes,
        Attribute::Authn { user, .. } => say("did.authn.user", &[("v", user)]),
        Attribute::Mvcc { result: MvccResult::Read { .. }, .. } => say("did.mvcc.count", &[]),
        Attribute::Mvcc { revision, .. } => say("did.mvcc.revision", &[("v", &num(revision.unsigned_abs()))]),
    );
    specific.unwrap_or_else(|| match (span.stage, span.before, span.after) {
        (Stage::Transformer, Some(before), Some(after)) if before != after => say("did.transformer.ba", &[]),
        (Stage::Codec, _, Some(_)) => say("did.codec.a", &[]),
        (Stage::Append, _, Some(_)) => say("did.append.a", &[]),
        (stage, ..) => say(&format!("did.{}", stage.id()), &[]),
    })
}

/// Describes what a stage will do.
pub fn next(t: T, stage: Stage) -> String {
    t.f(&format!("next.{}", stage.id()), &[])
}

/// Returns the stage's position, such as "14 of 22", if it is part of the write pipeline.
pub fn place(t: T, stage: Stage) -> Option<String> {
    path::number(stage)
        .map(|n| t.f("station.place", &[("n", n.to_string()), ("of", path::WRITE.len().to_string())]))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::Lang;

    #[test]
    fn sizes_are_said_where_they_are_known() {
        let stop =
            StageSpan { stage: Stage::Codec, before: Some(1773), after: Some(1815), ..StageSpan::default() };
        assert_eq!(did(T(Lang::En), &stop), "codec wrote 1,815 bytes");
    }
}
