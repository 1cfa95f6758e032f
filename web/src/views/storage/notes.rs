//! What needs attention in a file: alarms, larger files of other members, and what a snapshot gives away.

use i18n::{Msg, msg, num, say, size, vars};
use protocol::query::Member;
use protocol::query::storage::{AlarmKind, Database};
use yew::prelude::*;

use super::{Props, etcdctl};
use crate::state::frame::parts::Tool;
use crate::state::page::CommandIntent;
use crate::state::views::storage::{Listing, StorageAction};
use crate::ui::Ui;

/// Renders the notes above the figure. An alarm can be the cause of an incident, so it goes with the headline.
pub fn notes(Props { ui, cluster, .. }: &Props, database: &Database) -> Html {
    let members = if database.owner.is_some() { &cluster.members[..] } else { &[] };
    // Defragmentation is per member, and any full member raises the alarm.
    let is_other = |m: &&Member| database.owner.as_ref().is_some_and(|owner| owner.name != m.name);
    let larger = members.iter().filter(is_other).filter(|m| m.db_size > 2 * database.file.size);
    let larger: Vec<_> = larger.map(|m| format!("{} {}", m.name, size(m.db_size))).collect();
    html! {
        <div class="storage-notes" role="status">
            if ui.parts.headline && !database.alarms.is_empty() { { alarms(ui, database, members) } }
            if !larger.is_empty() {
                <p class="warn" data-cell="larger">
                    { say!(ui.t, msg::STORAGE_LARGER, members = larger.join(", ")) }
                </p>
            }
            if database.owner.is_none() {
                { findings(ui, database) }
            }
        </div>
    }
}

fn alarms(ui: &Ui, database: &Database, members: &[Member]) -> Html {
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
    let owner = database.owner.as_ref().filter(|_| ui.parts.offers(Tool::Operations));
    html! {
        <p class="bad row wrap" data-cell="alarm">
            for (kind, text) in active { <span>{ say!(ui.t, text, members = raised_by(kind)) }</span> }
            if let Some(command) = owner.map(|owner| etcdctl(owner, "alarm disarm")) {
                <button
                    class="link"
                    data-do="disarm"
                    title={command.clone()}
                    onclick={ui.on(CommandIntent::Run(command.clone()))}
                >
                    { ui.t.s(msg::STORAGE_DISARM) }
                </button>
            }
        </p>
    }
}

/// Renders links to the lists of unencrypted Secrets and undecodable values.
fn findings(ui: &Ui, database: &Database) -> Html {
    let t = ui.t;
    let link = |listing, text: Msg<vars::N>, count: u64| {
        html! {
            if count > 0 {
                <button class="link finding" onclick={ui.on(StorageAction::Listing(listing))}>
                    { say!(t, text, n = num(count)) }
                </button>
            }
        }
    };
    let leftovers = database.unused_space.as_ref().map_or(0, |space| space.copies);
    html! {
        <>
            { link(Listing::UnencryptedSecrets, msg::STORAGE_FOUND_SECRETS, database.unencrypted_secrets.count) }
            { link(Listing::UnencryptedSecrets, msg::STORAGE_FOUND_LEFTOVERS, leftovers) }
            { link(Listing::Undecodable, msg::STORAGE_FOUND_UNDECODABLE, database.undecodable.count) }
        </>
    }
}
