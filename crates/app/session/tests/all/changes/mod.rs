//! The causes of writes, and what Changes says about them.
//!
//! After an intended change, run with `INSTA_UPDATE=always` and read the difference in `snapshots`.

mod chains;
mod limits;
mod migration;

use crate::common::Page;
use i18n::{T, changes as words};
use protocol::Config;
use protocol::explanation::changes::{Changes, Detail, Scope, Selection, Verb, Write};
use protocol::explanation::{Comparison, LineKind};
use protocol::query::ChangesQuery;
use std::fmt::Write as _;

const APPLY: &str = "kubectl apply -f web.yaml";

/// Starts a cluster with a node, the controllers and the sample files.
fn cluster() -> Page {
    Page::new(Config { samples: true, ..Config::default() }, 2)
}

impl Page {
    /// Runs a command, lets its effects happen, and returns its scope.
    fn cause(&mut self, line: &str) -> Scope {
        self.enter(1, line);
        self.pass(20);
        Scope::Command(self.session.last_command(1).expect("a line was entered").id)
    }

    fn changes(&mut self, scope: Option<Scope>, write: Option<u64>) -> Changes {
        self.query(ChangesQuery { selection: Selection { scope, write, unfolded: Vec::new() } })
    }

    fn writes_of(&mut self, scope: Scope) -> Vec<Write> {
        self.changes(Some(scope), None).marks.into_iter().map(|mark| mark.write).collect()
    }

    /// Selects the first write of a scope that does this to an object of a kind.
    fn select(&mut self, scope: Scope, verb: Verb, kind: &str) -> Detail {
        let write = self.writes_of(scope).into_iter().find(|w| w.verb == verb && w.target.kind == kind);
        let id = write.unwrap_or_else(|| panic!("no {kind} is {verb:?}")).id;
        self.changes(Some(scope), Some(id)).detail.expect("a write is selected")
    }

    /// Describes a scope as its totals, its rows and its table.
    fn describe(&mut self, scope: Scope) -> String {
        let (t, changes) = (T::default(), self.changes(Some(scope), None));
        let (main, rest) = words::totals(t, &changes.totals.expect("there is a scope"));
        let mut out = format!("{main} {rest}\n\n");
        for lane in &changes.lanes {
            let name =
                if lane.count > 1 { format!("× {}", lane.count) } else { lane.target.short_name.clone() };
            writeln!(out, "{}{} {name}", "  ".repeat(lane.depth), lane.target.kind).unwrap();
        }
        changes
            .folds
            .iter()
            .for_each(|folded| writeln!(out, "{}", words::fold(t, folded.fold, folded.count)).unwrap());
        for mark in &changes.marks {
            let revision = changes.columns[mark.column].map_or("  -".into(), |revision| revision.to_string());
            let (write, origin) = (words::write(t, &mark.write), words::origin(t, mark.origin));
            write!(out, "\n{revision} {write}  <- {origin} {:?}", mark.causes).unwrap();
        }
        out.replace('\u{a0}', " ")
    }
}

/// Returns the added and removed lines of a comparison.
fn lines(comparison: &Comparison) -> Vec<String> {
    let Comparison::Diff(diff) = comparison else { panic!("{comparison:?}") };
    let line = |line: &protocol::explanation::DiffLine| match line.kind {
        LineKind::Added => Some(format!("+{}", line.text.trim())),
        LineKind::Removed => Some(format!("-{}", line.text.trim())),
        _ => None,
    };
    diff.lines.iter().filter_map(line).collect()
}
