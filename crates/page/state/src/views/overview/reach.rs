//! What Overview draws for a call to etcd that is not about keys, and for etcdutl. Neither has the phases of a read or
//! a write.
//!
//! ```text
//!   s.db ◀── etcdctl ── Snapshot ──▶ m1   revision 302
//!                                    m2
//! ```

use i18n::{T, call, msg, say};
use protocol::explanation::Explanation;
use protocol::explanation::call::{CallStatus, EtcdCall, Reply};
use protocol::explanation::command::{CommandExplanation, CommandResult};
use protocol::format_size;
use trace::Finding;

use super::diagram::Diagram;
use crate::components::member::{MemberLook, MemberState};
use crate::stepper::Screen;

/// The figure.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reach {
    /// The file that the program has read or written.
    pub file: Option<File>,
    /// The data directory that it has made from that.
    pub directory: Option<File>,
    /// The members. There are none for etcdutl, or for a request of curl that is not traced.
    pub rows: Vec<Row>,
    /// Whether none of them is in the cluster, as with a mistyped endpoint or an etcd in a terminal.
    pub is_elsewhere: bool,
}

/// A file or a directory.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct File {
    /// Its path, as typed.
    pub name: String,
    /// What it holds, in lines of a few words.
    pub facts: Vec<String>,
    /// Whether the program has written it.
    pub is_written: bool,
}

/// A member, and its part in the calls.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// Its name and its state.
    pub look: MemberLook,
    /// The method that was called on it, and how that went.
    pub line: Option<(String, CallStatus)>,
    /// Whether the line points to the program, which has received the member's database.
    pub is_download: bool,
    /// What it has replied, or what has changed in it. It is empty if the calls have not reached it.
    pub result: String,
    /// Whether that is a failure or a problem.
    pub has_problem: bool,
}

impl Reach {
    /// Returns the figure for a command's own screen, or else for its `request`; `None` if phases are drawn. `diagram`
    /// has the members' looks.
    pub fn of(
        t: T,
        command: Option<&CommandExplanation>,
        request: &Explanation,
        screen: Screen,
        diagram: &Diagram,
    ) -> Option<Reach> {
        let has_figure = |e: &&CommandExplanation| {
            !e.calls.is_empty() || !e.is_traced() || e.is_direct() && e.selection.is_none()
        };
        let calls = match command.filter(|_| screen == Screen::Client).filter(has_figure) {
            Some(command) => &command.calls,
            None => std::slice::from_ref(request.call.as_ref().filter(|call| !call.is_about_keys)?),
        };
        let mut reach = match command.map(|command| &command.result) {
            Some(CommandResult::Finding(finding)) => Reach::of_files(t, finding),
            _ => Reach::default(),
        };
        if command.is_none_or(CommandExplanation::is_traced) {
            reach.add_members(t, calls, diagram);
        }
        Some(reach)
    }

    fn of_files(t: T, finding: &Finding) -> Reach {
        let new = |name: &str, facts, is_written| Some(File { name: name.to_owned(), facts, is_written });
        let at = |n: &i64| say!(t, msg::LABEL_REVISION, n);
        let (file, directory) = match finding {
            Finding::Saved { file, bytes } => (new(file, vec![format_size(*bytes)], true), None),
            Finding::Inspected { file, revision } => (new(file, vec![at(revision)], false), None),
            Finding::Defragmented { file, after, .. } => (new(file, vec![format_size(*after)], true), None),
            Finding::Restored { file, revision, directory, cluster_id, members, start } => {
                let cluster = say!(t, msg::FINDING_NEW_CLUSTER, n = members);
                (
                    new(file, vec![at(revision)], false),
                    new(directory, vec![at(start), cluster, format!("ID {cluster_id:x}")], true),
                )
            }
            Finding::Queued { .. } | Finding::LeaseLost | Finding::Mirrors(_) => (None, None),
        };
        Reach { file, directory, ..Reach::default() }
    }

    fn add_members(&mut self, t: T, calls: &[EtcdCall], diagram: &Diagram) {
        let reached = || calls.iter().flat_map(|call| call.members.iter().map(move |member| (call, member)));
        let mut looks: Vec<_> = diagram.rows.iter().map(|row| row.look.clone()).collect();
        let is_listed = |looks: &[MemberLook], name: &str| looks.iter().any(|look| look.name == name);
        self.is_elsewhere = diagram.is_elsewhere;
        if reached().next().is_some() && !reached().any(|(_, member)| is_listed(&looks, &member.name)) {
            (looks, self.is_elsewhere) = (Vec::new(), true);
        }
        for (_, member) in reached() {
            if !is_listed(&looks, &member.name) {
                let name = member.name.clone();
                looks.push(MemberLook { name, caption: msg::ROLE_MEMBER, state: MemberState::Plain });
            }
        }
        let row = |look: MemberLook| {
            let own = reached().filter(|(_, member)| member.name == look.name);
            let own = own.max_by_key(|(_, member)| member.delivery.is_some());
            let line = own.and_then(|(call, member)| Some((call.method.clone(), member.delivery.clone()?)));
            Row {
                result: own.map(|(call, member)| call::label(t, call, member)).unwrap_or_default(),
                has_problem: line.is_some() && own.is_some_and(|(call, _)| call::has_problem(call)),
                is_download: own.is_some_and(|(call, _)| matches!(call.reply, Some(Reply::Snapshot(_)))),
                line,
                look,
            }
        };
        self.rows = looks.into_iter().map(row).collect();
    }
}
