//! The size of the file against what is in use, and against the quota.

use protocol::lesson::Part;
use protocol::query::Member;
use protocol::query::storage::{AlarmKind, Database};
use yew::prelude::*;

use super::{etcdctl, select};
use crate::actions::command;
use crate::state::views::storage::{Listing, StorageAction};
use crate::ui::Ui;
use i18n::{Msg, T, msg, num, percent, say, size, vars};

/// Renders one segment of a meter.
pub fn segment(class: &'static str, part: u64, whole: u64) -> Html {
    html! {
        if part > 0 {
            <i {class} style={format!("width:{:.2}%", 100.0 * part as f64 / whole.max(part) as f64)} />
        }
    }
}

/// Renders the file's size, divided into current values, old revisions, overhead and free pages.
pub fn file(ui: &Ui, database: &Database) -> Html {
    let (t, file, rows) = (ui.t, &database.file, &database.total);
    let parts = [
        ("current", msg::STORAGE_PART_CURRENT, rows.current_bytes),
        ("old", msg::STORAGE_PART_OLD, rows.old_bytes),
        ("overhead", msg::STORAGE_PART_OVERHEAD, file.size_in_use.saturating_sub(rows.bytes())),
        ("free", msg::STORAGE_PART_FREE, file.size.saturating_sub(file.size_in_use)),
    ];
    html! {
        <section class="file-size" data-part={Part::Sizes.name()}>
            <p class="figures">
                <span>{ t.s(msg::STORAGE_IN_USE) }</span>
                <b data-cell="in-use" data-bytes={file.size_in_use.to_string()}>{ size(file.size_in_use) }</b>
                <span class="dim-text share">
                    { say!(t, msg::STORAGE_OF_FILE, percent = percent(file.size_in_use, file.size)) }
                </span>
                <span class="spacer" />
                <span>{ t.s(msg::STORAGE_SIZE) }</span>
                <b data-cell="size" data-bytes={file.size.to_string()}>{ size(file.size) }</b>
            </p>
            <div class="space-meter" aria-hidden="true">
                { for parts.map(|(class, _, bytes)| segment(class, bytes, file.size)) }
            </div>
            <ul class="space-legend label">
                for (class, text, bytes) in parts {
                    <li title={(class == "overhead").then(|| t.s(msg::STORAGE_OVERHEAD))}>
                        <i {class} />
                        { say!(t, text, size = size(bytes)) }
                    </li>
                }
            </ul>
        </section>
    }
}

/// Renders a member's quota and alarms, or what a snapshot file contains.
pub fn limits(ui: &Ui, database: &Database, members: &[Member], paused: bool) -> Html {
    let (t, file_size) = (ui.t, database.file.size);
    let Some(owner) = &database.owner else {
        return html! {
            <section class="limits" data-part={Part::Sizes.name()}>
                <p class="figures">
                    <span>{ t.s(msg::STORAGE_REVISION) }</span>
                    <b data-cell="revision">{ num(database.revision.unsigned_abs()) }</b>
                    <span>{ t.s(msg::STORAGE_KEYS) }</span>
                    <b data-cell="keys">{ num(database.keys) }</b>
                </p>
                { alarms(t, database, &[], paused) }
                { findings(ui, database) }
            </section>
        };
    };
    // Defragmentation is per member, and any full member raises the alarm.
    let larger = members.iter().filter(|m| m.name != owner.name && m.db_size > 2 * file_size);
    let larger: Vec<_> = larger.map(|m| format!("{} {}", m.name, size(m.db_size))).collect();
    html! {
        <section class="limits" data-part={Part::Sizes.name()}>
            if let Some(quota) = owner.quota {
                <p class="figures">
                    <span>{ t.s(msg::STORAGE_QUOTA) }</span>
                    <b>{ size(quota) }</b>
                    <span class="dim-text share">
                        { say!(t, msg::STORAGE_QUOTA_SHARE, percent = percent(file_size, quota)) }
                    </span>
                </p>
                <div class="space-meter" aria-hidden="true">
                    { segment(if file_size >= quota { "exceeded" } else { "taken" }, file_size, quota) }
                </div>
                if database.alarms.is_empty() && larger.is_empty() {
                    <p class="label">{ t.s(msg::STORAGE_QUOTA_EFFECT) }</p>
                }
            } else {
                <p class="figures"><span>{ t.s(msg::STORAGE_QUOTA_NONE) }</span></p>
            }
            if !ui.in_incident() { { alarms(t, database, members, paused) } }
            if !larger.is_empty() {
                <p class="label larger" data-cell="larger">
                    { say!(t, msg::STORAGE_LARGER, members = larger.join(", ")) }
                </p>
            }
        </section>
    }
}

fn alarms(t: T, database: &Database, members: &[Member], paused: bool) -> Html {
    let kinds =
        [(AlarmKind::NoSpace, msg::STORAGE_ALARM_NOSPACE), (AlarmKind::Corrupt, msg::STORAGE_ALARM_CORRUPT)];
    let active =
        kinds.into_iter().filter(|(kind, _)| database.alarms.iter().any(|alarm| alarm.kind == *kind));
    // A snapshot's members are known only by their IDs.
    let name =
        |id: u64| members.iter().find(|m| m.id == id).map_or_else(|| format!("{id:x}"), |m| m.name.clone());
    let raised_by = |kind| {
        let alarms = database.alarms.iter().filter(|alarm| alarm.kind == kind);
        alarms.map(|alarm| name(alarm.member)).collect::<Vec<_>>().join(", ")
    };
    let disarm = database.owner.as_ref().map(|owner| etcdctl(owner, "alarm disarm"));
    html! {
        <div role="status">
            if !database.alarms.is_empty() {
                <p class="alarm" data-cell="alarm">
                    <span>
                        for (kind, text) in active { <b>{ say!(t, text, members = raised_by(kind)) }</b> }
                    </span>
                    if let Some(command) = disarm {
                        <button
                            class="link"
                            data-do="disarm"
                            title={command.clone()}
                            onclick={move |_| command::run(&command, paused)}
                        >
                            { t.s(msg::STORAGE_DISARM) }
                        </button>
                    }
                </p>
            }
        </div>
    }
}

/// Renders links to the lists of unencrypted Secrets and undecodable values.
fn findings(ui: &Ui, database: &Database) -> Html {
    let t = ui.t;
    let link = |listing, text: Msg<vars::N>, count: u64| {
        let ui = ui.clone();
        html! {
            if count > 0 {
                <li>
                    <button class="link" onclick={move |_| select(&ui, StorageAction::Listing(listing))}>
                        { say!(t, text, n = num(count)) }
                    </button>
                </li>
            }
        }
    };
    let leftovers = database.unused_space.as_ref().map_or(0, |space| space.copies);
    html! {
        <ul class="findings">
            { link(Listing::UnencryptedSecrets, msg::STORAGE_FOUND_SECRETS, database.unencrypted_secrets.count) }
            { link(Listing::UnencryptedSecrets, msg::STORAGE_FOUND_LEFTOVERS, leftovers) }
            { link(Listing::Undecodable, msg::STORAGE_FOUND_UNDECODABLE, database.undecodable.count) }
        </ul>
    }
}
