//! The `changes` variable of a lesson's expressions.

use cel::Value;
use session::Session;
use sim::journal::Change;
use std::collections::VecDeque;

/// Limit on the length of the list.
const MAX_CHANGES: usize = 10_000;

/// The changed keys since the lesson started, as in `etcdscope run --changes`. Only new ones are read on each update.
pub struct Changes {
    /// Whether any expression uses the list.
    pub enabled: bool,
    newest: u64,
    all: VecDeque<Value>,
    pub list: Value,
}

impl Changes {
    pub fn new(session: &Session) -> Changes {
        let newest = session.world().sim().journal().records().changes().back().map_or(0, |change| change.id);
        Changes { enabled: false, newest, all: VecDeque::new(), list: Value::list([]) }
    }

    pub fn update(&mut self, session: &Session) {
        let journal = session.world().sim().journal().records();
        let Some(last) = journal.changes().back().filter(|last| self.enabled && last.id > self.newest) else {
            return;
        };
        let known = journal.changes().partition_point(|change| change.id <= self.newest);
        self.all.extend(journal.changes().range(known..).filter_map(value));
        self.all.drain(..self.all.len().saturating_sub(MAX_CHANGES));
        (self.newest, self.list) = (last.id, Value::list(self.all.iter().cloned()));
    }
}

/// Returns an element of the list; `None` for an attempt that wrote nothing.
pub fn value(change: &Change) -> Option<Value> {
    let causes = change.cause.triggers().iter().map(|trigger| Value::Int(trigger.revision));
    Some(Value::map([
        ("revision", Value::Int(change.revision)),
        ("key", String::from_utf8_lossy(&change.subject.key).as_ref().into()),
        ("type", explain::change::effect_name(&change.effect)?.into()),
        ("writer", (*change.writer.name).into()),
        ("origin", change.cause.origin().name().into()),
        ("causes", Value::list(causes)),
    ]))
}
