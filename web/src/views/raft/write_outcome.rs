//! What has become of the user's selected or latest write.

use protocol::TraceId;
use protocol::lesson::Part;
use protocol::query::PathQuery;
use protocol::query::network::{Network, Outlook};
use protocol::query::raft::{Replication, WriteState};
use yew::prelude::*;

use crate::query::use_query;
use i18n::{T, msg, num, say};

#[derive(Properties, PartialEq)]
struct SentenceProps {
    t: T,
    trace: TraceId,
}

/// The outcome of a request, in Overview's words.
#[component(OutcomeSentence)]
fn outcome_sentence(&SentenceProps { t, trace }: &SentenceProps) -> Html {
    let path =
        use_query(Some(PathQuery { trace: Some(trace) })).found().filter(|path| path.request.trace == trace);
    html! { <p>{ path.map(|path| i18n::outcome::sentence(t, &path.explanation)) }</p> }
}

/// Renders the outcome of the write, and what its client knows.
pub fn summary(t: T, network: Network, replication: &Replication) -> Html {
    if !network.cluster.separate_clusters().is_empty() {
        return html! { <p class="write-outcome">{ t.s(msg::RAFT_OUTCOME_SEPARATE) }</p> };
    }
    let Some(write) = &replication.write else {
        return html! {
            <section class="write-outcome">
                <h3 data-part={Part::Commit.name()}>{ t.s(msg::RAFT_OUTCOME_NONE) }</h3>
                <p class="ink2 needs-toolbar">{ t.s(msg::RAFT_OUTCOME_NONE_TEXT) }</p>
            </section>
        };
    };
    let (holders, outcome) = (&write.holders, write.state);
    let with_outcome = |name: &'static str, class: &'static str, title| {
        html! {
            <section class="write-outcome" data-outcome={name}>
                <h3 data-part={Part::Commit.name()} {class} aria-live="polite">{ t.s(title) }</h3>
                <OutcomeSentence {t} trace={write.trace} />
            </section>
        }
    };
    let leader = write.leader.clone().unwrap_or_default();
    let replicating =
        matches!(network.outlook(), Outlook::Commits { leader: current, .. } if current == leader);
    let (n, all) = (holders.len(), network.cluster.size());
    let (index, quorum) = (num(write.entry.index), network.quorum());
    let ((name, class, mark), title, text) = match outcome {
        WriteState::NotAppended => (
            ("not_appended", "warn", ""),
            t.s(msg::RAFT_OUTCOME_NOT_APPENDED).into(),
            say!(t, msg::RAFT_OUTCOME_NOT_APPENDED_TEXT, proposer = write.proposer),
        ),
        WriteState::Uncommitted if replicating => (
            ("replicating", "", ""),
            say!(t, msg::RAFT_OUTCOME_REPLICATING, all, n),
            say!(t, msg::RAFT_OUTCOME_REPLICATING_TEXT, index, leader, quorum),
        ),
        WriteState::Uncommitted => (
            ("uncommitted", "warn", ""),
            say!(t, msg::RAFT_OUTCOME_UNCOMMITTED, all, n),
            say!(t, msg::RAFT_OUTCOME_UNCOMMITTED_TEXT, index, leader, quorum),
        ),
        WriteState::Committed if write.rejected => {
            return with_outcome("rejected", "warn", msg::RAFT_OUTCOME_REJECTED);
        }
        WriteState::Committed if write.took_failure_branch => {
            return with_outcome("failure_branch", "warn", msg::RAFT_OUTCOME_FAILURE_BRANCH);
        }
        WriteState::Committed => (
            ("committed", "good", "✓ "),
            say!(t, msg::RAFT_OUTCOME_COMMITTED, all, n),
            say!(t, msg::RAFT_OUTCOME_COMMITTED_TEXT, index),
        ),
        WriteState::Superseded(term) => (
            ("superseded", "bad", "✕ "),
            say!(t, msg::RAFT_OUTCOME_SUPERSEDED, all, n),
            say!(
                t,
                msg::RAFT_OUTCOME_SUPERSEDED_TEXT,
                holders = holders.join(", "),
                index,
                leader,
                term = num(term)
            ),
        ),
        WriteState::Overwritten(term) => (
            ("overwritten", "bad", "✕ "),
            t.s(msg::RAFT_OUTCOME_OVERWRITTEN).into(),
            say!(t, msg::RAFT_OUTCOME_OVERWRITTEN_TEXT, index, leader, term = num(term)),
        ),
        WriteState::NotProposed => return with_outcome("not_proposed", "", msg::RAFT_OUTCOME_NOT_PROPOSED),
        WriteState::LogReplaced => return with_outcome("replaced", "", msg::RAFT_OUTCOME_REPLACED),
        WriteState::Discarded => return with_outcome("discarded", "bad", msg::RAFT_OUTCOME_DISCARDED),
    };
    let error = write.outcome.as_ref().filter(|outcome| outcome.failed);
    let lost = matches!(outcome, WriteState::Superseded(_) | WriteState::Overwritten(_));
    let client = match &write.outcome {
        Some(outcome) if !outcome.failed => msg::RAFT_CLIENT_ACKNOWLEDGED,
        _ if lost => msg::RAFT_CLIENT_NEVER_ACKNOWLEDGED,
        Some(_) if outcome == WriteState::Committed => msg::RAFT_CLIENT_FAILED_BUT_COMMITTED,
        Some(_) => msg::RAFT_CLIENT_FAILED,
        None => msg::RAFT_CLIENT_WAITING,
    };
    html! {
        <section class="write-outcome" data-outcome={name}>
            <h3 data-part={Part::Commit.name()} {class} aria-live="polite">
                <span aria-hidden="true">{ mark }</span>
                { title }
            </h3>
            <p class="label mono cut" lang="en" title={write.entry.summary.clone()}>
                { &write.entry.summary }
            </p>
            <p>{ text }</p>
            <p class="ink2">
                { say!(t, client, client = write.client.name()) }
                if let Some(error) = error { { " " }<code class="label" lang="en">{ &error.message }</code> }
            </p>
        </section>
    }
}
