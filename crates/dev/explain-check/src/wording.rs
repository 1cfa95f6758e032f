//! Every sentence is complete in three languages, and its numbers and names are those of the trace.

use crate::case::Case;
use crate::verdict::Verdict;
use i18n::{Lang, T, conclusion};
use protocol::explanation::{PhaseState, Summary};
use std::collections::BTreeSet;
use trace::{Attribute, StorageOp, StrategyStep};
use wire::Message;
use wire::etcdserverpb::InternalRaftRequest;

pub fn check(case: &Case) -> Verdict {
    let [en, ko, ja] = Lang::ALL.map(|lang| texts(T(lang), case));
    for (index, ((en, ko), ja)) in en.iter().zip(&ko).zip(&ja).enumerate() {
        for text in [en, ko, ja] {
            ensure!(!text.is_empty() && is_filled(case, text), "incomplete: {text:?}");
        }
        let expected = facts(en);
        for text in [ko, ja] {
            ensure!(facts(text) == expected, "{text:?} has other numbers or names than {en:?}");
        }
        // The numbers of a reply are binary in the response.
        if index == 0 && case.e.call.as_ref().is_some_and(|call| !call.is_about_keys) {
            continue;
        }
        let words: Vec<_> = words(en).collect();
        for (i, word) in words.iter().enumerate() {
            let (before, after) = (words[i.saturating_sub(1)], words.get(i + 1).copied().unwrap_or_default());
            ensure!(
                is_supported(case, before, word, after),
                "the trace has no {before} {word} {after}: {en:?}"
            );
        }
    }
    for report in case.e.phases.iter().filter(|report| report.state == PhaseState::Done) {
        let t = T(Lang::En);
        let (label, panel) = (conclusion::label(t, report), conclusion::phase(t, case.e, report).text(t));
        // These panels list what the box counts.
        let lists = matches!(report.summary, Some(Summary::Notify(_) | Summary::Range(_)));
        let agrees = lists || facts(&label).is_subset(&facts(&panel));
        ensure!(agrees, "the box says {label:?}, and the panel {panel:?}");
    }
    Ok(())
}

/// Returns the outcome, and each phase's label and conclusion.
fn texts(t: T, case: &Case) -> Vec<String> {
    let e = case.e;
    let mut texts = vec![i18n::outcome::sentence(t, e)];
    for report in &e.phases {
        texts.extend([conclusion::label(t, report), conclusion::phase(t, e, report).text(t)]);
    }
    for attempt in &e.earlier {
        texts.extend(attempt.phases.iter().map(|report| conclusion::phase(t, attempt, report).text(t)));
    }
    texts.extend(e.disk.iter().map(|disk| conclusion::disk(t, disk).text(t)));
    texts
}

/// Splits a text into its Latin words and numbers, such as `m1`, `1,024` and `1.2`.
fn words(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|c: char| !matches!(c, 'a'..='z' | 'A'..='Z' | '0'..='9' | ',' | '.' | '-' | '_'));
    words.map(|word| word.trim_matches([',', '.'])).filter(|word| !word.is_empty())
}

/// Returns the words that have a digit: the numbers and the members' names.
pub fn facts(text: &str) -> BTreeSet<&str> {
    words(text).filter(|word| word.bytes().any(|b| b.is_ascii_digit())).collect()
}

/// Reports whether the request or its trace has this text, as it has a name or an error message.
fn is_quoted(case: &Case, text: &str) -> bool {
    let has_text = |payload: &bytes::Bytes| String::from_utf8_lossy(payload).contains(text);
    let mut payloads = case.t.spans.iter().flat_map(|span| [span.input(), span.output()]).flatten();
    case.t.request.target().contains(text)
        || case.t.client.name().contains(text)
        || case.t.spans.iter().any(|span| span.process.contains(text))
        || case.e.call.iter().flat_map(|call| call.deliveries()).any(|(member, _)| member == text)
        || case.t.spans.iter().any(|span| span.attributes.key().is_some_and(|key| key.contains(text)))
        || case.t.spans.iter().any(|span| format!("{:?}", span.attributes).contains(text))
        || payloads.any(has_text)
}

/// Reports whether a text has neither a placeholder nor a locale key in place of its sentence.
fn is_filled(case: &Case, text: &str) -> bool {
    let is_key = |word: &str| {
        let groups = ["conclusion", "outcome", "label", "progress", "purpose", "state", "say"];
        word.split_once('.').is_some_and(|(group, _)| groups.contains(&group))
    };
    (!text.contains('{') || quotes(case))
        && words(text).filter(|word| is_key(word)).all(|word| is_quoted(case, word))
}

/// Reports whether a brace can be the user's: in a key, a name or an error message.
fn quotes(case: &Case) -> bool {
    let messages = case.e.phases.iter().filter_map(|report| report.failure.as_ref()?.message());
    messages.chain([case.t.request.target()]).any(|text| text.contains('{'))
}

/// Reports whether the trace supports a word of an English sentence. Its neighbours say what a number stands for.
fn is_supported(case: &Case, before: &str, word: &str, after: &str) -> bool {
    if !word.bytes().any(|b| b.is_ascii_digit()) {
        return true;
    }
    let Ok(n) = word.replace(',', "").parse::<u64>() else {
        return matches!(after, "ms" | "s") || is_quoted(case, word);
    };
    let spans = || case.t.spans.iter();
    let has =
        |f: fn(&Attribute) -> Vec<u64>| spans().flat_map(|s| &s.attributes.0).any(|a| f(a).contains(&n));
    let in_message = || {
        let mut messages = case.e.phases.iter().filter_map(|report| report.failure.as_ref()?.message());
        messages.any(|message| message.contains(word))
    };
    let is_size = || {
        let mut payloads = spans().flat_map(|span| [span.input(), span.output()]).flatten();
        has(sizes) || payloads.any(|payload| payload.len() as u64 == n)
    };
    match (before.to_lowercase().as_str(), after) {
        ("attempt", _) => spans().any(|span| u64::from(span.attributes.attempt()) == n),
        ("revision" | "mod_revision" | "resourceversion", _) => {
            has(revisions) || is_stored(case, n) || in_message() || is_compaction_to(case, word)
        }
        ("the", "members") if has(voter_counts) => true,
        ("entry" | "index", _) => has(indexes) || in_message(),
        (_, "byte" | "bytes") => {
            is_size()
                || spans().any(|s| s.attributes.key().is_some_and(|k| k.len() as u64 == n))
                || in_message()
        }
        // These are derived, and are compared with the store and the response where they are summarized.
        (
            _,
            "field" | "fields" | "changed" | "more" | "client" | "clients" | "watcher" | "watchers"
            | "attempts" | "earlier" | "ns" | "s" | "of" | "and",
        ) => true,
        ("take" | "deleted" | "marked", _) | (_, "calls" | "Range") => true,
        (_, "keys") if case.t.spans_of(trace::Stage::Range).count() > 1 => true,
        (_, "objects") if case.t.spans_of(trace::Stage::Deserialize).count() > 1 => true,
        _ => is_size() || is_quoted(case, &n.to_string()),
    }
}

fn voter_counts(attribute: &Attribute) -> Vec<u64> {
    match attribute {
        Attribute::Acknowledged { voters, .. } => vec![voters.len() as u64],
        _ => Vec::new(),
    }
}

fn is_compaction_to(case: &Case, revision: &str) -> bool {
    let requests =
        case.proposals().into_iter().filter_map(|entry| InternalRaftRequest::decode(entry.clone()).ok());
    requests
        .filter_map(|request| request.compaction)
        .any(|compaction| compaction.revision.to_string() == revision)
}

/// Reports whether a cached object that the request read can have this resourceVersion.
fn is_stored(case: &Case, revision: u64) -> bool {
    let reads = case.t.spans_of(trace::Stage::CacheRead).filter_map(|span| span.output());
    reads.into_iter().any(|object| {
        String::from_utf8_lossy(object).contains(&format!("\"resourceVersion\":\"{revision}\""))
    })
}

fn revisions(attribute: &Attribute) -> Vec<u64> {
    use trace::RouteReason::{NoSnapshot, NotOlderThan, Snapshot};
    match attribute {
        Attribute::Mvcc { revision, .. }
        | Attribute::TxnResult { revision, .. }
        | Attribute::Deserialize { mod_revision: revision, .. }
        | Attribute::EtcdWatchCreated { start_revision: revision, .. }
        | Attribute::Storage(
            StorageOp::GuaranteedUpdate { expected_revision: revision, .. }
            | StorageOp::Delete { expected_revision: revision, .. },
        ) => vec![*revision as u64],
        Attribute::Range(range) => {
            let chosen = range.index.as_ref().and_then(|index| index.chosen);
            [range.read_revision, range.store_revision].into_iter().chain(chosen).map(|r| r as u64).collect()
        }
        Attribute::CacheRead { revision, .. }
        | Attribute::Served { resource_version: Some(revision), .. }
        | Attribute::Route(NotOlderThan(revision) | Snapshot(revision) | NoSnapshot(revision)) => {
            vec![*revision]
        }
        Attribute::CacheWait { revision: a, required: b }
        | Attribute::Strategy(StrategyStep::Conflict { given: a, current: b }) => vec![*a, *b],
        Attribute::Route(trace::RouteReason::AnyVersion) => vec![0],
        _ => Vec::new(),
    }
}

fn indexes(attribute: &Attribute) -> Vec<u64> {
    match attribute {
        Attribute::Append { index, .. } | Attribute::ReadIndexConfirmed { index } => vec![*index],
        _ => Vec::new(),
    }
}

fn sizes(attribute: &Attribute) -> Vec<u64> {
    match attribute {
        Attribute::Codec { bytes, .. } => vec![*bytes as u64],
        _ => Vec::new(),
    }
}
