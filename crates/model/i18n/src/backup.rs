//! The sentences about a backup: an export's report, a comparison, how values are stored, and a cluster on a copy.

use crate::{Msg, T, msg, num, say};
use protocol::backup::{
    Census, Change, ChangeKind, ComparisonSummary, ExportReport, Gap, Identity, KeyUse, KeyVerdict, Note,
    OldObject, Omission, RemovedKind, ResourceVersions, Startup, Totals, ValueError, WriteKind,
};

/// Above this many startup writes of one kind to one resource, they are counted instead of named.
const MAX_NAMED: usize = 5;

/// Says why objects were left out of an export.
pub fn omission(reason: Omission) -> Msg {
    match reason {
        Omission::ExistsAgain => msg::BACKUP_OMIT_EXISTS,
        Omission::Recreated => msg::BACKUP_OMIT_RECREATED,
        Omission::Finished => msg::BACKUP_OMIT_FINISHED,
        Omission::Record => msg::BACKUP_OMIT_RECORD,
        Omission::NotAnObject => msg::BACKUP_OMIT_OTHER,
        Omission::Removed => msg::BACKUP_OMIT_REMOVED,
    }
}

/// Counts the keys that an export has skipped, because it is unknown which namespace they belong to.
pub fn skipped(t: T, report: &ExportReport) -> Option<String> {
    (report.foreign_keys > 0).then(|| say!(t, msg::BACKUP_OMIT_FOREIGN, n = num(report.foreign_keys)))
}

/// Says what to know about exported objects.
pub fn note(note: Note) -> Msg {
    match note {
        Note::VolumeData => msg::BACKUP_NOTE_VOLUME,
        Note::Owners => msg::BACKUP_NOTE_OWNERS,
        Note::Addresses => msg::BACKUP_NOTE_ADDRESSES,
        Note::JobSelector => msg::BACKUP_NOTE_JOB,
        Note::Placement => msg::BACKUP_NOTE_PLACEMENT,
        Note::HiddenVariables => msg::BACKUP_NOTE_VARIABLES,
        Note::NeedsCreate => msg::BACKUP_NOTE_CREATE,
        Note::VersionChanged => msg::BACKUP_NOTE_CONVERTED,
        Note::BetaSettings => msg::BACKUP_NOTE_BETA,
        Note::Token => msg::BACKUP_NOTE_TOKEN,
        Note::Definition => msg::BACKUP_NOTE_DEFINITION,
        Note::VersionNotServed => msg::BACKUP_NOTE_VERSION,
        Note::UnknownFields => msg::BACKUP_NOTE_FIELDS,
        Note::RemovedFields => msg::BACKUP_NOTE_REMOVED_FIELDS,
    }
}

/// Says how to store an old version of an object again, which is open in the editor.
pub fn how_to_store(old: &OldObject) -> Msg {
    match (old.exists, old.is_too_large_to_apply) {
        (false, false) => msg::VERSIONS_OLD_APPLY,
        (true, false) => msg::VERSIONS_OLD_MERGE,
        (false, true) => msg::VERSIONS_OLD_CREATE,
        (true, true) => msg::VERSIONS_OLD_REPLACE,
    }
}

/// Says what to know before applying an old version of an object; can be empty.
pub fn cautions(t: T, old: &OldObject) -> String {
    let omission = old.omission.and_then(|reason| match reason {
        Omission::Recreated => Some(msg::VERSIONS_OLD_RECREATED),
        Omission::Finished => Some(msg::VERSIONS_OLD_FINISHED),
        Omission::Record | Omission::ExistsAgain | Omission::NotAnObject | Omission::Removed => None,
    });
    let notes = old
        .notes
        .iter()
        .map(|kind| say!(t, msg::SENTENCE, text = format!("{} {}", t.s(note(*kind)), old.object)));
    let namespace =
        old.lacks_namespace.then(|| say!(t, msg::VERSIONS_OLD_NAMESPACE, name = old.object.namespace));
    let all: Vec<String> =
        namespace.into_iter().chain(omission.map(|text| t.s(text).into())).chain(notes).collect();
    t.join(&all.iter().map(String::as_str).collect::<Vec<_>>())
}

/// Says why a value cannot be read. A decoder's message is not translated.
pub fn error(t: T, error: &ValueError) -> String {
    match error {
        ValueError::NoConfiguration(_) => t.s(msg::BACKUP_ERROR_CONFIG).into(),
        ValueError::Kms(_) => t.s(msg::BACKUP_ERROR_KMS).into(),
        ValueError::MissingKey { .. } | ValueError::Ciphertext { .. } | ValueError::NotModelled(_) => {
            error.to_string()
        }
        ValueError::Foreign => t.s(msg::BACKUP_ERROR_FOREIGN).into(),
        ValueError::OtherResource { .. } => t.s(msg::BACKUP_ERROR_OTHER_RESOURCE).into(),
        ValueError::Removed(kind) => removed(t, kind),
        ValueError::Invalid(message) => message.clone(),
    }
}

fn removed(t: T, RemovedKind { kind, api_version, removed_in }: &RemovedKind) -> String {
    say!(t, msg::BACKUP_ERROR_REMOVED, kind = kind, version = api_version, release = removed_in.to_string())
}

/// Names objects: a few by name, and the resources that have more by their number, as in `12 pods`.
pub fn objects<'a>(objects: impl IntoIterator<Item = &'a Identity>) -> String {
    let mut groups: Vec<Vec<&Identity>> = Vec::new();
    for object in objects {
        match groups.iter_mut().rfind(|group| group[0].resource == object.resource) {
            Some(group) => group.push(object),
            None => groups.push(vec![object]),
        }
    }
    let names = |group: &Vec<&Identity>| match group.len() {
        ..=MAX_NAMED => group.iter().map(ToString::to_string).collect(),
        count => vec![format!("{} {}", num(count as u64), group[0].resource)],
    };
    groups.iter().flat_map(names).collect::<Vec<_>>().join(", ")
}

/// Counts changes, as in `4 changed, 1 added`.
pub fn totals(t: T, totals: &Totals) -> String {
    let part = |n: u64, text: fn(T, String) -> String| (n > 0).then(|| text(t, num(n)));
    let parts = [
        part(totals.deleted, |t, n| say!(t, msg::BACKUP_N_DELETED, n = n)),
        part(totals.changed, |t, n| say!(t, msg::BACKUP_N_CHANGED, n = n)),
        part(totals.added, |t, n| say!(t, msg::BACKUP_N_ADDED, n = n)),
        part(totals.unreadable, |t, n| say!(t, msg::BACKUP_N_UNREADABLE, n = n)),
    ];
    parts.into_iter().flatten().collect::<Vec<_>>().join(t.s(msg::BACKUP_COMMA))
}

/// Returns the outcome of a comparison, and what it leaves out.
pub fn comparison(t: T, summary: &ComparisonSummary) -> [String; 2] {
    let Totals { deleted, changed, added, unreadable } = summary.totals;
    let outcome = match summary.totals.sum() {
        0 => t.s(msg::BACKUP_EQUAL).into(),
        _ => {
            say!(t, msg::BACKUP_DIFFERENT, deleted = num(deleted), changed = num(changed), added = num(added))
        }
    };
    let unreadable = (unreadable > 0).then(|| say!(t, msg::BACKUP_INCOMPLETE, n = num(unreadable)));
    let folded = (summary.folded > 0).then(|| say!(t, msg::BACKUP_FOLDED, n = num(summary.folded)));
    [outcome, t.join(&[&unreadable.unwrap_or_default(), &folded.unwrap_or_default()])]
}

/// Describes one change in a few words.
pub fn change(t: T, change: &Change) -> String {
    match &change.kind {
        ChangeKind::Deleted => t.s(msg::BACKUP_DELETED).into(),
        ChangeKind::Added => t.s(msg::BACKUP_ADDED).into(),
        ChangeKind::Changed(fields) if fields.is_recreated => t.s(msg::BACKUP_RECREATED).into(),
        ChangeKind::Changed(fields) => match (&fields.paths[..], &fields.values) {
            ([], _) => t.s(msg::BACKUP_CHANGED).into(),
            ([path], Some([before, after])) if !fields.is_masked => format!("{path}: {before} → {after}"),
            (paths, _) => t.list(paths),
        },
        ChangeKind::Rewritten([before, after]) if before == after => t.s(msg::BACKUP_REWRITTEN).into(),
        ChangeKind::Rewritten([before, after]) => {
            let [before, after] = [before, after].map(|prefix| stored_as(t, prefix));
            say!(t, msg::BACKUP_REENCRYPTED, before = before, after = after)
        }
        ChangeKind::Unreadable(reason) => say!(t, msg::BACKUP_UNREADABLE, reason = error(t, reason)),
    }
}

/// Names the provider and the key of a prefix, or plaintext.
pub fn stored_as(t: T, prefix: &str) -> String {
    match prefix.starts_with("k8s:enc:") {
        true => prefix.strip_suffix(':').unwrap_or(prefix).to_owned(),
        false => t.s(msg::BACKUP_PLAINTEXT).into(),
    }
}

/// Returns whether a file is free of Secrets in plaintext, the sentence that says so, and where they are.
pub fn census(t: T, census: &Census) -> (bool, [String; 2]) {
    let secrets = census.encryption.iter().find(|used| used.resource == "secrets" && used.prefix.is_empty());
    let exposure = secrets.and_then(|used| match used.verdict {
        KeyVerdict::Rewrite => Some(say!(t, msg::BACKUP_EXPOSED_CURRENT, n = num(used.current))),
        KeyVerdict::Compact => Some(say!(t, msg::BACKUP_EXPOSED_OLD, n = num(used.old))),
        KeyVerdict::Defragment => Some(say!(t, msg::BACKUP_EXPOSED_FREE, n = num(used.in_free_pages?))),
        _ => None,
    });
    let lead = t.s(if exposure.is_some() { msg::BACKUP_EXPOSED } else { msg::BACKUP_NOT_EXPOSED });
    (exposure.is_none(), [lead.into(), exposure.unwrap_or_default()])
}

/// Says what is left to do about a key or about plaintext, and how many of its values have failed.
pub fn key_use(t: T, used: &KeyUse) -> [String; 2] {
    let verdict = match used.verdict {
        KeyVerdict::Needed => t.s(msg::BACKUP_KEY_NEEDED),
        KeyVerdict::NeededElsewhere => t.s(msg::BACKUP_KEY_ELSEWHERE),
        KeyVerdict::Unknown => t.s(msg::BACKUP_KEY_UNKNOWN),
        KeyVerdict::OnlyOldRevisions => t.s(msg::BACKUP_KEY_OLD),
        KeyVerdict::Unused if used.prefix.is_empty() => "",
        KeyVerdict::Unused => t.s(msg::BACKUP_KEY_UNUSED),
        KeyVerdict::Rewrite => t.s(msg::BACKUP_KEY_REWRITE),
        KeyVerdict::Compact => t.s(msg::BACKUP_KEY_COMPACT),
        KeyVerdict::Defragment => t.s(msg::BACKUP_KEY_DEFRAGMENT),
    };
    let failed = (used.failed > 0).then(|| say!(t, msg::BACKUP_KEY_FAILED, n = num(used.failed)));
    let ambiguous = (used.ambiguous > 0).then(|| say!(t, msg::BACKUP_KEY_AMBIGUOUS, n = num(used.ambiguous)));
    [t.join(&[verdict, &ambiguous.unwrap_or_default()]), failed.unwrap_or_default()]
}

/// Says what the verdicts on a file's keys do not cover.
pub fn caveats(t: T, census: &Census) -> Vec<String> {
    let has =
        |verdict| census.encryption.iter().any(|used| used.verdict == verdict && !used.prefix.is_empty());
    let sentences = [
        has(KeyVerdict::Unknown).then(|| say!(t, msg::BACKUP_UNACCOUNTED, n = num(census.unaccounted))),
        (census.foreign_keys > 0).then(|| say!(t, msg::BACKUP_FOREIGN, n = num(census.foreign_keys))),
        (has(KeyVerdict::Unused) || has(KeyVerdict::OnlyOldRevisions)).then(|| t.s(msg::BACKUP_SCOPE).into()),
    ];
    sentences.into_iter().flatten().collect()
}

/// Says what is left to do before a resource's older versions can be removed.
pub fn versions(t: T, resource: &ResourceVersions) -> String {
    let advice = resource.older().map(|(version, count)| match (*count, resource.unknown) {
        (0, 0) => say!(t, msg::BACKUP_VERSION_UNUSED, version = version),
        (0, _) => String::new(),
        _ => say!(t, msg::BACKUP_VERSION_REWRITE, n = num(*count), version = version),
    });
    let unknown =
        (resource.unknown > 0).then(|| say!(t, msg::BACKUP_VERSION_UNKNOWN, n = num(resource.unknown)));
    let sentences: Vec<String> = advice.chain(unknown).collect();
    t.join(&sentences.iter().map(String::as_str).collect::<Vec<_>>())
}

/// Says what a cluster has been started on.
pub fn copy(t: T, file: &str, startup: &Startup) -> String {
    let copy = say!(t, msg::BACKUP_COPY, file = file, revision = startup.revision, n = num(startup.keys));
    let namespace = startup.namespace.as_ref().map(|name| say!(t, msg::BACKUP_COPY_NAMESPACE, name = name));
    let changes = if startup.is_rehearsal { msg::BACKUP_COPY_REHEARSAL } else { msg::BACKUP_COPY_STILL };
    t.join(&[&copy, &namespace.unwrap_or_default(), t.s(changes)])
}

/// Says what the API server wrote while it started: a sentence for each kind of write.
pub fn startup_writes(t: T, startup: &Startup) -> Vec<String> {
    let sentence = |kind| {
        let names = objects(startup.writes.iter().filter(|(_, own)| *own == kind).map(|(object, _)| object));
        (!names.is_empty()).then(|| match kind {
            WriteKind::Created => say!(t, msg::BACKUP_STARTUP_CREATED, names = names),
            WriteKind::Updated => say!(t, msg::BACKUP_STARTUP_UPDATED, names = names),
            WriteKind::Deleted => say!(t, msg::BACKUP_STARTUP_DELETED, names = names),
        })
    };
    [WriteKind::Created, WriteKind::Updated, WriteKind::Deleted].into_iter().filter_map(sentence).collect()
}

/// Says what does not work.
pub fn gap(t: T, gap: &Gap) -> String {
    match gap {
        Gap::Unreadable { count, first } => say!(
            t,
            msg::BACKUP_GAP_UNREADABLE,
            n = num(*count),
            resource = first.object.resource,
            name = first.object.to_string(),
            reason = error(t, &first.error)
        ),
        Gap::Removed { kind, objects: all } => {
            say!(t, msg::BACKUP_GAP_REMOVED, reason = removed(t, kind), names = objects(all))
        }
        Gap::NotServed { resource, count } => {
            say!(t, msg::BACKUP_GAP_NOT_SERVED, resource = resource, n = num(*count))
        }
        Gap::ConversionWebhook { resource } => say!(t, msg::BACKUP_GAP_WEBHOOK, resource = resource),
        Gap::WrongChecksum => t.s(msg::SNAPSHOT_CHECKSUM).into(),
        Gap::AdmissionWebhooks => t.s(msg::BACKUP_GAP_ADMISSION).into(),
        Gap::Aggregated { name } => say!(t, msg::BACKUP_GAP_AGGREGATED, name = name),
    }
}
