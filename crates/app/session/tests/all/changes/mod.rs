//! The causes of writes, and what Changes says about them.
//!
//! After an intended change, run with `INSTA_UPDATE=always` and read the difference in `snapshots`.

mod chains;
mod figure;
mod limits;
mod migration;
mod refusals;

use crate::common::Page;
use i18n::{T, changes as words};
use protocol::Config;
use protocol::explanation::changes::{
    Changes, Detail, Figure, Focus, Objects, Scope, Selection, Space, Verb, Write,
};
use protocol::explanation::{Comparison, LineKind};
use protocol::query::{ChangesFigureQuery, ChangesQuery};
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
        self.query(ChangesQuery { selection: Selection { scope, write, ..Selection::default() } })
    }

    /// Returns a figure that is as wide as on a laptop.
    fn figure(&mut self, selection: Selection, rows: usize) -> Figure {
        self.query(ChangesFigureQuery { selection, space: Space { rows, width: 400 } })
    }

    fn writes_of(&mut self, scope: Scope) -> Vec<Write> {
        self.changes(Some(scope), None)
            .listed
            .into_iter()
            .filter(|w| !w.is_background)
            .map(|w| w.write)
            .collect()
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
        let headline = words::summary(t, &changes).expect("there is a scope");
        let mut out = format!("{} {}\n\n", headline.lead, headline.rest);
        let figure = self.figure(Selection { scope: Some(scope), ..Selection::default() }, 10);
        rows(&figure).iter().for_each(|row| writeln!(out, "{row}").unwrap());
        for listed in changes.listed.iter().filter(|listed| !listed.is_background) {
            let revision =
                if listed.write.verb.is_attempt() { "  -".into() } else { listed.write.revision.to_string() };
            let (write, origin) = (words::write(t, &listed.write), words::origin(t, listed.origin));
            write!(out, "\n{revision} {write}  <- {origin} {:?}", listed.causes).unwrap();
        }
        out.replace('\u{a0}', " ")
    }
}

/// Returns the rows of a figure, each with its state.
fn rows(figure: &Figure) -> Vec<String> {
    let row = |row: &protocol::explanation::changes::Row| {
        let name = match &row.objects {
            Objects::One(target, _) => format!("{} {}", target.kind, target.short_name),
            Objects::Several(kinds) => words::kinds(T::default(), kinds),
        };
        format!("{}{}: {}", "  ".repeat(row.depth), name.trim(), words::now(T::default(), row))
    };
    figure.rows.iter().map(row).collect()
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
