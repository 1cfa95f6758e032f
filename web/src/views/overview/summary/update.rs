//! An update: the object that Read starts from, and the comparisons in Store.

use i18n::conclusion::update::{author, source};
use i18n::{T, msg, num, say};
use protocol::explanation::{
    Attempt, AttemptResult, Author, KeySummary, ReadFrom, ReadSummary, ReadVerdict, Winner,
};
use protocol::query::CompareQuery;
use yew::prelude::*;

use super::parts::{Part, head, parts, path};
use crate::components::diff::comparison;
use crate::effects::query::use_query;
use crate::highlight::other_object;
use crate::ui::Ui;

/// The lines of a missed write's diff that are shown at first.
const MISSED_ROWS: usize = 4;

/// Renders the key and its revision, or the writes that a stale request has missed.
pub fn read(ui: &Ui, read: &ReadSummary, error: Option<Html>) -> Html {
    let t = ui.t;
    let Some(key) = &read.key else { return error.unwrap_or_default() };
    if let ReadVerdict::Stale { given, current, writes, omitted } = &read.verdict {
        return if writes.is_empty() {
            versions(t, *given, *current)
        } else {
            missed(ui, key, writes, *omitted)
        };
    }
    let found = read.found().filter(|_| error.is_none());
    let revision = found.map(|(_, n)| Part::new(n, "mod_revision").note(t.s(msg::UPDATE_COMPARE)));
    html! {
        <>
            { parts("", [Part::new(path(&key.key), t.s(msg::PHASE_KEY))].into_iter().chain(revision)) }
            { error }
            if let Some((ReadFrom::WatchCache, revision)) = found {
                <p class="figure-facts">{ say!(t, msg::UPDATE_CACHED, revision) }</p>
            }
        </>
    }
}

fn versions(t: T, given: u64, current: u64) -> Html {
    let version = |n: u64, caption| Part::new(format!("resourceVersion: {n}"), t.s(caption));
    parts("unequal", [version(given, msg::ADMISSION_GIVEN), version(current, msg::ADMISSION_CURRENT)])
}

fn missed(ui: &Ui, key: &KeySummary, writes: &[(i64, Author)], omitted: usize) -> Html {
    let t = ui.t;
    html! {
        <table class="summary-table missed" data-cell="missed">
            { head(t, &[msg::UPDATE_REVISION, msg::UPDATE_WRITER, msg::UPDATE_MISSED]) }
            <tbody>
                if omitted > 0 {
                    <tr>
                        <td colspan="3" class="label">
                            { say!(t, msg::UPDATE_OMITTED, n = num(omitted as u64)) }
                        </td>
                    </tr>
                }
                for (revision, writer) in writes {
                    <tr>
                        <th scope="row">{ *revision }</th>
                        <td>{ author(t, writer) }</td>
                        <td class="wide">
                            <Difference ui={ui.clone()} name={key.key.clone()} revision={*revision} />
                        </td>
                    </tr>
                }
            </tbody>
        </table>
    }
}

#[derive(Properties, PartialEq)]
struct DifferenceProps {
    ui: Ui,
    name: String,
    revision: i64,
}

#[component(Difference)]
fn difference(props: &DifferenceProps) -> Html {
    let query = CompareQuery { key: props.name.clone().into_bytes(), from: None, to: props.revision };
    let found = use_query(Some(query)).found();
    found.map(|found| other_object(comparison(&props.ui, &found, MISSED_ROWS, None))).unwrap_or_default()
}

fn who_wrote(t: T, winner: &Winner) -> String {
    match winner {
        Winner::SameRequest => t.s(msg::UPDATE_OWN_WRITE).into(),
        Winner::Other(other) => say!(t, msg::UPDATE_WINNER, name = author(t, other)),
    }
}

/// Renders what each transaction compared.
pub fn attempts(t: T, attempts: &[Attempt]) -> Html {
    let row = |attempt: &Attempt| {
        let revision = attempt.expected;
        let (compared, result) = match &attempt.result {
            AttemptResult::Stored(revision) => (
                t.s(msg::UPDATE_HOLDS).into(),
                html! { <b class="good">{ say!(t, msg::UPDATE_STORED, revision) }</b> },
            ),
            AttemptResult::Lost { current, winner } => (
                match current {
                    Some(0) => t.s(msg::UPDATE_DELETED).into(),
                    Some(revision) => say!(t, msg::UPDATE_IS, revision),
                    None => "✕".to_owned(),
                },
                html! {
                    <>
                        <span class="warn">{ t.s(msg::UPDATE_LOST) }</span>
                        { " " }
                        { winner.as_ref().map(|winner| who_wrote(t, winner)) }
                    </>
                },
            ),
        };
        let origin =
            attempt.from.as_ref().map(|from| say!(t, msg::UPDATE_ORIGIN, revision, source = source(t, from)));
        html! {
            <tr class={(Some(attempt) == attempts.last()).then_some("selected-row")}>
                <th scope="row">{ attempt.number }</th>
                <td>{ origin.unwrap_or_else(|| revision.to_string()) }</td>
                <td><code lang="en">{ format!("mod_revision = {revision}?") }</code>{ " " }{ compared }</td>
                <td>{ result }</td>
            </tr>
        }
    };
    html! {
        <table class="summary-table" data-cell="attempts">
            { head(t, &[msg::UPDATE_ATTEMPT, msg::UPDATE_STARTED, msg::UPDATE_COMPARED, msg::UPDATE_RESULT]) }
            <tbody>{ for attempts.iter().map(row) }</tbody>
        </table>
    }
}
