//! Words apply's decision for each field.

use protocol::explanation::merge::{Merge, MergeAction, MergeRow, Owner, OwnerResult};

use crate::conclusion::Conclusion;
use crate::{Msg, T, msg, say};

/// Returns the conclusion of a client-side apply's merge.
pub fn conclusion(t: T, merge: &Merge) -> Conclusion {
    let (lead, rest) = match merge {
        Merge { is_unchanged: true, .. } => (msg::MERGE_SAME, msg::MERGE_SAME_REST),
        Merge { has_last_applied: false, .. } => (msg::MERGE_FIRST, msg::MERGE_FIRST_REST),
        _ if merge.rows.iter().all(|row| !row.action.is_change()) => {
            (msg::MERGE_NO_FIELD, msg::MERGE_NO_FIELD_REST)
        }
        _ => (msg::MERGE_LEAD, msg::MERGE_REST),
    };
    let rest = if merge.has_string_data { msg::MERGE_STRING_DATA } else { rest };
    Conclusion { lead: t.s(lead).into(), rest: t.s(rest).into() }
}

/// Returns what a patch does with a field, and the reason if the values do not show it at a glance.
pub fn action(merge: &Merge, row: &MergeRow) -> (Msg, Option<Msg>) {
    match row.action {
        MergeAction::Deletes if row.live.is_none() => (msg::MERGE_DELETES, Some(msg::MERGE_WHY_MOOT)),
        MergeAction::Restores if row.live.is_none() => (msg::MERGE_SETS, Some(msg::MERGE_WHY_MISSING)),
        MergeAction::Leaves if !merge.has_last_applied || merge.has_string_data => {
            (msg::MERGE_LEAVES, Some(msg::MERGE_WHY_UNNAMED))
        }
        MergeAction::Reorders => (msg::MERGE_REORDERS, None),
        MergeAction::Deletes => (msg::MERGE_DELETES, Some(msg::MERGE_WHY_REMOVED)),
        MergeAction::Clears => (msg::MERGE_DELETES, Some(msg::MERGE_WHY_NULL)),
        MergeAction::Drops => (msg::MERGE_DELETES, Some(msg::MERGE_WHY_RETAIN)),
        MergeAction::Sets => (msg::MERGE_SETS, None),
        MergeAction::Restores => (msg::MERGE_SETS, Some(msg::MERGE_WHY_DRIFT)),
        MergeAction::Leaves => (msg::MERGE_LEAVES, Some(msg::MERGE_WHY_NEVER)),
        MergeAction::Equal => (msg::MERGE_LEAVES, None),
    }
}

/// Names the owner of a field for `manager`, who applies.
pub fn owner(t: T, owner: &Owner, manager: &str) -> String {
    let name = &owner.manager;
    match owner.subresource.as_str() {
        "" if name != manager => name.clone(),
        "" if owner.has_applied => say!(t, msg::OWNER_YOU, name),
        "" => say!(t, msg::OWNER_UPDATE, name),
        subresource => format!("{name} ({subresource})"),
    }
}

/// Returns what a server-side apply does with a field. `is_applied` is false if one of the fields conflicts.
pub fn result(result: OwnerResult, is_applied: bool) -> Msg {
    match result {
        OwnerResult::Conflict => msg::OWNER_CONFLICT,
        OwnerResult::Equal => msg::OWNER_EQUAL,
        OwnerResult::Removes if !is_applied => msg::OWNER_WOULD_REMOVE,
        OwnerResult::Releases if !is_applied => msg::OWNER_EQUAL,
        _ if !is_applied => msg::OWNER_WOULD_CHANGE,
        OwnerResult::Removes => msg::OWNER_REMOVES,
        OwnerResult::Resets => msg::OWNER_RESETS,
        OwnerResult::Takes => msg::OWNER_TAKES,
        OwnerResult::Sets => msg::OWNER_SETS,
        OwnerResult::Releases => msg::OWNER_RELEASES,
    }
}
