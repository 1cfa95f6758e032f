//! `etcdscope run --changes`: the writer and the causes of every revision, as JSON lines.

use cluster::World;
use explain::change::{describe, effect_name};
use i18n::{Lang, T};
use serde::Serialize;
use std::borrow::Cow;

#[derive(Serialize)]
struct Line<'a> {
    revision: i64,
    key: Cow<'a, str>,
    /// `create`, `update` or `delete`.
    r#type: &'static str,
    writer: &'a str,
    process: &'a str,
    origin: &'static str,
    /// The revisions that led to it, in ascending order.
    causes: Vec<i64>,
    /// The command line, if a command wrote it itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    command: Option<&'a str>,
    description: String,
}

/// Returns one line for each changed key of each revision, in the order in which they were applied.
pub fn lines(world: &World) -> String {
    let journal = world.sim().journal().records();
    let mut out = String::new();
    for change in journal.replaced().iter().chain(journal.changes()) {
        let Some(r#type) = effect_name(&change.effect) else { continue };
        let line = Line {
            revision: change.revision,
            key: String::from_utf8_lossy(&change.subject.key),
            r#type,
            writer: &change.writer.name,
            process: &change.writer.process,
            origin: change.cause.origin().name(),
            causes: change.cause.triggers().iter().map(|trigger| trigger.revision).collect(),
            command: change.cause.command().map(|command| command.line.as_str()),
            description: i18n::changes::write(T(Lang::En), &describe(change)),
        };
        out += &serde_json::to_string(&line).expect("strings and numbers are serializable");
        out.push('\n');
    }
    out
}
