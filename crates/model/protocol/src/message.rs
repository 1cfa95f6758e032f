//! What the page sends to the engine, and what it receives.

use crate::{
    Diagnostic, Input, QueryResult, Replacement, Run, SubscriptionId, Suggestion, TermId, ViewCommand,
    backup, lesson,
};
use serde::{Deserialize, Serialize};

/// A message from the page to the engine.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Command {
    /// Changes the cluster; logged.
    Input(Input),
    /// Read-only; not logged.
    View(ViewCommand),
    /// Starts, stops or steps time; not logged.
    Run(Run),
}

/// A message from the engine to the page. A response repeats the `request_id` of its [`ViewCommand`] command.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Event {
    /// Terminal output: standard output and standard error in the order written, with LF line endings.
    Term { term: TermId, data: Vec<u8> },
    /// The shell is waiting for a line. `more` is set if it continues an incomplete command.
    Prompt { term: TermId, prompt: String, more: bool },
    /// The command with this `id` has started. Further lines go to its standard input.
    Busy { term: TermId, command: String, id: u64 },
    /// The command that runs in a terminal has been given this line, which ends with a line feed.
    Stdin { term: TermId, text: String },
    /// Clears a terminal's screen.
    Clear { term: TermId },
    /// The commands running in a terminal have changed. The foreground command is listed first.
    Running { term: TermId, commands: Vec<String> },
    /// The complete new result of a subscription.
    QueryResult { id: SubscriptionId, result: QueryResult },
    /// The response to [`ViewCommand::Check`], in source order.
    Diagnostics { request_id: u32, list: Vec<Diagnostic> },
    /// The response to [`ViewCommand::Complete`]. A suggestion replaces the text from byte `from` to the cursor.
    Completions { request_id: u32, from: u32, list: Vec<Suggestion> },
    /// The response to [`ViewCommand::Suggest`], in the same form.
    Suggestions { request_id: u32, from: u32, list: Vec<Suggestion> },
    /// A program such as `kubectl edit` opens the file `name` in the editor and waits for [`Input::Edited`].
    Edit { effect: u64, term: TermId, name: String, text: String },
    /// A command about `subject`, such as a process or path, failed. `reason` is for display.
    Rejected { subject: String, reason: String },
    /// A [`crate::Fault`] has not had its effect on this process, at once or within a few seconds.
    FaultFailed { process: String, reason: FaultFailure },
    /// The response to a [`lesson::LessonAction::Select`].
    Selected(lesson::Selected),
    /// A command has ended in a lesson's cluster with this exit status. `requests` are its writes, or else its reads.
    /// It has left the last `unread` bytes of its [`Event::Stdin`] to the shell.
    Ended { id: u64, status: i32, unread: usize, requests: Vec<lesson::SentRequest> },
    /// The cluster was saved with earlier releases of Kubernetes or etcd, and this has been changed to open it.
    Upgraded(Vec<Replacement>),
    /// The cluster has started on a copy of a backup.
    Restored(backup::Startup),
    /// A terminal is to show or hide what is typed for its running command, as `read -s` asks.
    Echo { term: TermId, on: bool },
}

/// Why a process has not started, or has not become the leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum FaultFailure {
    /// It has yet to finish a graceful shutdown.
    ShuttingDown,
    /// Its static Pod has no manifest.
    NoManifest,
    /// It has exited with `error`, which is also in the file at the path `log`.
    Exited { error: String, log: Option<String> },
    /// No member has the leadership to transfer.
    NoLeader,
    /// Raft has aborted the transfer, after an election timeout.
    TransferAborted,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Query, decode, encode, query};

    #[test]
    fn events_round_trip() {
        let events = vec![
            Event::Term { term: 1, data: b"ok\n".to_vec() },
            Event::QueryResult {
                id: SubscriptionId(3),
                result: query::ClusterQuery {}.found(Default::default()),
            },
        ];
        assert_eq!(decode::<Vec<Event>>(&encode(&events)), Ok(events));
    }

    #[test]
    fn bad_bytes_are_an_error() {
        assert!(decode::<Command>(&[9, 9, 9]).is_err());
        assert!(decode::<Command>(&[]).is_err());
    }
}
