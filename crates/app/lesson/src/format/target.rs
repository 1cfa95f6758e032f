//! What a find action accepts and what evidence names, and the selections in the cluster that match it.

use super::diagnostics::Node;
use crate::goal::changes;
use crate::goal::expression::{Expression, Template};
use crate::goal::scope::GoalScope;
use cel::Value;
use protocol::lesson::{Selected, Selection, SelectionKind};
use protocol::query::storage::PageRef;
use script::{Page, WriteFilter};
use session::Session;
use sim::journal::Change;
use std::ops::RangeInclusive;
use trace::Phase;

/// A description of one or more selections. Its placeholders are evaluated whenever it is used.
#[derive(Clone, Debug, PartialEq)]
pub enum Target {
    Phase(Phase),
    Write(WriteFilter<Expression>),
    /// A key, or with a final `*` any key that starts with the rest.
    Key(Template),
    Revision {
        key: Template,
        revision: Template,
    },
    /// A field, or any field inside it.
    Field(Template),
    /// Any byte between two offsets, inclusive.
    Bytes(Template, Template),
    Member(Template),
    Page(Template),
    /// Any of the pages that hold a key's value at a revision, by default its latest.
    Row {
        key: Template,
        revision: Option<Template>,
    },
    Metric(&'static str),
}

fn key_matches(pattern: &str, key: &[u8]) -> bool {
    pattern.strip_suffix('*').map_or(key == pattern.as_bytes(), |prefix| key.starts_with(prefix.as_bytes()))
}

fn number<T: std::str::FromStr>(scope: &GoalScope, template: &Template) -> Result<T, String> {
    let text = scope.fill(template)?;
    text.parse().map_err(|_| format!("{text:?} is not a number"))
}

/// Returns the IDs of the matching writes, oldest first.
fn write_ids(filter: &WriteFilter<Expression>, scope: &GoalScope) -> Result<Vec<u64>, String> {
    let fill = |template: &Option<Template>| template.as_ref().map(|t| scope.fill(t)).transpose();
    let (key, writer) = (fill(&filter.key)?, fill(&filter.writer)?);
    let revision = filter.revision.as_ref().map(|t| number::<i64>(scope, t)).transpose()?;
    let matches = |change: &&Change| {
        key.as_ref().is_none_or(|pattern| key_matches(pattern, &change.subject.key))
            && writer.as_ref().is_none_or(|pattern| key_matches(pattern, change.writer.name.as_bytes()))
            && revision.is_none_or(|revision| revision == change.revision)
            // An attempt that lost a conflict has the revision of another write.
            && filter.verb.map_or(change.is_write(), |verb| verb.0 == explain::change::describe(change).verb)
    };
    let journal = scope.session.world().sim().journal().records();
    Ok(journal.changes().iter().filter(matches).map(|change| change.id).collect())
}

impl Target {
    /// Returns everything that an object names, in the order of [`SelectionKind::ALL`]. A revision includes its key.
    pub fn all(named: script::Target<Expression>, node: &Node) -> Vec<Target> {
        let script::Target { mut key, metric, member, phase, write, revision, page, field, bytes } = named;
        node.require(revision.is_none() || key.is_some(), "key", "is missing");
        let revision = revision.and_then(|revision| Some(Target::Revision { key: key.take()?, revision }));
        let page = page.map(|page| match page {
            Page::Id(id) => Target::Page(id),
            Page::Row { key, revision } => Target::Row { key, revision },
        });
        let all = [
            key.map(Target::Key),
            metric.map(|metric| Target::Metric(metric.0)),
            member.map(Target::Member),
            phase.map(|phase| Target::Phase(phase.0)),
            write.map(Target::Write),
            revision,
            page,
            field.map(Target::Field),
            bytes.map(|range| Target::Bytes(range.from, range.to)),
        ];
        all.into_iter().flatten().collect()
    }

    /// Returns the kind of the selections that match.
    pub fn kind(&self) -> SelectionKind {
        match self {
            Target::Phase(_) => SelectionKind::Phase,
            Target::Write(_) => SelectionKind::Write,
            Target::Key(_) => SelectionKind::Key,
            Target::Revision { .. } => SelectionKind::Revision,
            Target::Field(_) => SelectionKind::Field,
            Target::Bytes(..) => SelectionKind::Bytes,
            Target::Member(_) => SelectionKind::Member,
            Target::Page(_) | Target::Row { .. } => SelectionKind::Page,
            Target::Metric(_) => SelectionKind::Metric,
        }
    }

    /// Returns the phase that it names, if any.
    pub fn phase(&self) -> Option<Phase> {
        if let Target::Phase(phase) = self { Some(*phase) } else { None }
    }

    /// Returns the placeholder expressions.
    pub fn programs(&self) -> impl Iterator<Item = &Expression> {
        let templates: Vec<&Template> = match self {
            Target::Phase(_) | Target::Metric(_) => Vec::new(),
            Target::Write(write) => {
                [&write.key, &write.writer, &write.revision].into_iter().flatten().collect()
            }
            Target::Key(one) | Target::Field(one) | Target::Member(one) | Target::Page(one) => vec![one],
            Target::Revision { key: a, revision: b } | Target::Bytes(a, b) => vec![a, b],
            Target::Row { key, revision } => revision.iter().chain([key]).collect(),
        };
        templates.into_iter().flat_map(Template::placeholders)
    }

    /// Returns the first selection that matches. Of writes, it is the first of the newest command that has one.
    ///
    /// # Errors
    /// Says what is missing in the cluster, or which placeholder has no value.
    pub fn resolve(&self, scope: &GoalScope) -> Result<Selection, String> {
        let probe = scope.session.probe();
        Ok(match self {
            Target::Phase(phase) => Selection::Phase(*phase),
            Target::Metric(name) => Selection::Metric((*name).to_owned()),
            Target::Field(path) => Selection::Field(scope.fill(path)?),
            Target::Bytes(from, to) => {
                Selection::Bytes { from: number(scope, from)?, to: number(scope, to)? }
            }
            Target::Page(id) => Selection::Page(PageRef::Id(number(scope, id)?)),
            Target::Write(filter) => {
                let journal = scope.session.world().sim().journal().records();
                let command = |id: &u64| journal.get(*id).and_then(|change| change.commands.last().copied());
                let best = write_ids(filter, scope)?.into_iter().rev().max_by_key(command);
                Selection::Write(best.ok_or("no write matches")?)
            }
            Target::Key(pattern) => {
                let pattern = scope.fill(pattern)?;
                let key = match pattern.strip_suffix('*') {
                    Some(prefix) => probe.key_names(prefix).into_iter().next(),
                    None => probe.had_key(&pattern).then(|| pattern.clone()),
                };
                Selection::Key(key.ok_or_else(|| format!("there is no key {pattern}"))?)
            }
            Target::Revision { key, revision } => {
                let (key, revision) = (scope.fill(key)?, number(scope, revision)?);
                if !probe.history(&key).contains(&revision) {
                    return Err(format!("{key} has no revision {revision}"));
                }
                Selection::Revision { key, revision }
            }
            Target::Member(name) => {
                let name = scope.fill(name)?;
                if !probe.members().iter().any(|member| member.name == name) {
                    return Err(format!("there is no member {name:?}"));
                }
                Selection::Member(name)
            }
            Target::Row { key, revision } => {
                let revision = revision.as_ref().map(|t| number(scope, t)).transpose()?;
                let row = PageRef::Row { key: scope.fill(key)?.into(), revision };
                pages(&row, scope.session).ok_or("no page holds that value")?;
                Selection::Page(row)
            }
        })
    }

    /// Reports whether this is a key that only earlier revisions have.
    pub fn is_deleted(&self, scope: &GoalScope) -> bool {
        let Target::Key(key) = self else { return false };
        let probe = scope.session.probe();
        scope.fill(key).is_ok_and(|key| probe.had_key(&key) && matches!(probe.key_at(&key, None), Ok(None)))
    }

    /// Reports whether a selection matches. Fails like [`Target::resolve`].
    pub fn accepts(&self, selection: &Selection, scope: &GoalScope) -> Result<bool, String> {
        Ok(match (self, selection, self.resolve(scope)?) {
            (Target::Write(filter), Selection::Write(id), _) => write_ids(filter, scope)?.contains(id),
            (Target::Key(pattern), Selection::Key(key), _) => {
                key_matches(&scope.fill(pattern)?, key.as_bytes())
            }
            (_, Selection::Field(path), Selection::Field(outer)) => {
                path.strip_prefix(&outer).is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
            }
            (_, Selection::Bytes { from, to }, Selection::Bytes { from: first, to: last }) => {
                first <= *from && *to <= last
            }
            (_, Selection::Page(selected), Selection::Page(wanted)) => {
                let both = pages(selected, scope.session).zip(pages(&wanted, scope.session));
                both.is_some_and(|(selected, wanted)| wanted.contains(selected.start()))
            }
            (Target::Phase(phase), ..) => selection.is_phase(*phase),
            (_, _, wanted) => *selection == wanted,
        })
    }
}

/// Returns the IDs of a page and its overflow pages in the first member's file.
pub fn pages(page: &PageRef, session: &Session) -> Option<RangeInclusive<u64>> {
    match page {
        PageRef::Id(id) => Some(*id..=*id),
        PageRef::Row { key, revision } => {
            let at = session.probe().locate(&String::from_utf8_lossy(key), *revision)?;
            Some(at.page..=at.page + u64::from(at.overflow))
        }
    }
}

/// Adds what the page needs to name a selection.
pub fn describe(selection: Selection, session: &Session) -> Selected {
    let journal = session.world().sim().journal().records();
    let change = if let Selection::Write(id) = selection { journal.get(id) } else { None };
    let write =
        change.map(|c| (explain::change::describe(c), String::from_utf8_lossy(&c.subject.key).into_owned()));
    let selection = match &selection {
        Selection::Page(page) => {
            pages(page, session).map_or(selection.clone(), |ids| Selection::Page(PageRef::Id(*ids.start())))
        }
        _ => selection,
    };
    let (version, role) = match &selection {
        Selection::Revision { key, revision } => {
            let stored = session.probe().key_at(key, Some(*revision)).ok();
            (stored.map(|stored| stored.map_or(0, |stored| stored.kv.version)), None)
        }
        Selection::Member(name) => (None, session.probe().role(name)),
        _ => (None, None),
    };
    Selected { selection, write, version, role }
}

/// Returns a selection as the value of the variable `selected`.
pub fn value(selection: &Selection, session: &Session) -> Value {
    let text = |name, text: &str| Value::map([(name, text.into())]);
    match selection {
        Selection::Write(id) => {
            let journal = session.world().sim().journal().records();
            journal.get(*id).and_then(changes::value).unwrap_or(Value::Null)
        }
        Selection::Phase(phase) => text("name", phase.id()),
        Selection::Member(name) | Selection::Metric(name) => text("name", name),
        Selection::Key(key) => text("key", key),
        Selection::Field(path) => text("path", path),
        Selection::Revision { key, revision } => {
            Value::map([("key", key.as_str().into()), ("revision", Value::Int(*revision))])
        }
        Selection::Bytes { from, .. } => Value::map([("offset", Value::Int((*from).into()))]),
        Selection::Page(page) => pages(page, session)
            .map_or(Value::Null, |ids| Value::map([("id", Value::Int(*ids.start() as i64))])),
    }
}
