//! The simple picture: kubectl, the API server and etcd. The start screen has it, and a lesson can choose it.
//!
//! `web/site/templates/first-screen.eta` shows the same boxes while the page is downloaded.

use i18n::{T, msg, say, terms};
use predict::network::Network;
use protocol::lesson::{OverviewTab, Part};
use protocol::query::picture::{FieldValue, ListedKey, Listing, Picture};
use protocol::query::{
    ListingQuery, Member, PictureQuery, ProcessState, RaftRole, ReplicationQuery, Startup,
};
use yew::prelude::*;

use crate::components::member::MemberRow;
use crate::effects::query::{QueryState, use_query};
use crate::state::components::member::MemberLook;
use crate::state::frame::parts::Tools;
use crate::state::page::ClusterIntent;
use crate::state::session::Session;
use crate::state::views::overview::picture::{self, Ballot, Mark, PictureSelection};
use crate::state::views::raft::faults::MemberAction;
use crate::store::Handle;
use crate::ui::{Icon, Seg, Ui, icon};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub session: Handle<Session>,
    /// With the default, the box for etcd lists the members.
    #[prop_or_default]
    pub selection: PictureSelection,
    /// The index of the lesson's step.
    #[prop_or_default]
    pub step: Option<usize>,
}

#[component(SimplePicture)]
pub fn simple_picture(Props { ui, session, selection, step }: &Props) -> Html {
    let (t, network) = (ui.t, session.network());
    let (state, is_stuck) = picture::state(t, network);
    // Members that cannot work matter more than what they store, and their buttons are the way out.
    let has_members = matches!(selection.tab, OverviewTab::Phases | OverviewTab::Election);
    let tab = if is_stuck && !has_members { OverviewTab::Copies } else { selection.tab };
    let replication =
        use_query((tab == OverviewTab::Election).then_some(ReplicationQuery { selected: None })).found();
    let query = || PictureQuery { key: selection.key.clone().into(), field: selection.field.clone() };
    let lists = selection.tab.is_listing();
    let values = use_query((!lists && !selection.field.is_empty()).then(query)).found();
    // A write to the listed keys, or another step, returns the cursor to where the picture opens.
    let cursor = use_state(|| None);
    let PictureSelection { key: prefix, field, cache, .. } = selection.clone();
    let listed = use_query(lists.then(|| ListingQuery { prefix, field, at: *cursor, cache }));
    let listing = listed.found();
    let (move_to, newest) =
        (cursor.setter(), listing.as_ref().and_then(|listing| listing.stops.last().copied()));
    use_effect_with((*step, selection.clone(), newest), move |(_, selection, _)| {
        move_to.set(selection.revision)
    });
    let (note, content) = match tab {
        OverviewTab::Phases => (state, members(ui, session, &|m| copy_note(t, network, m))),
        OverviewTab::Copies | OverviewTab::Election => {
            let rows = members(ui, session, &|m| copy(ui, m, selection, values.as_deref()));
            let votes = replication.iter().flat_map(|replication| picture::election(t, network, replication));
            (state, html! { <>{ rows }{ for votes.map(ballot) }</> })
        }
        OverviewTab::Versions => {
            let content = values.map(|values| versions(t, selection, &values));
            (t.s(msg::PICTURE_DATABASE).into(), content.unwrap_or_default())
        }
        OverviewTab::Keys | OverviewTab::History => (
            selection.key.clone(),
            match &listing {
                Some(listing) => keys(t, selection, listing, cursor.setter()),
                None if listed == QueryState::Loading => Html::default(),
                None => html! { <li>{ label(t.s(msg::LINE_UNAVAILABLE)) }</li> },
            },
        ),
    };
    let servers = &session.cluster.apiservers;
    let is_up = |state| matches!(state, ProcessState::Starting | ProcessState::Ready);
    let down = servers.first().filter(|_| !servers.iter().any(|server| is_up(server.process.state)));
    let is_kubernetes = session.has_api_server();
    html! {
        <div class={classes!("picture", (!is_kubernetes).then_some("direct"))}>
            <div class="process client part-client">
                { icon(Icon::SquareTerminal) }
                <b lang="en">{ if is_kubernetes { "kubectl" } else { "etcdctl" } }</b>
                { label(t.s(if is_kubernetes { msg::PICTURE_KUBECTL } else { msg::PICTURE_ETCDCTL })) }
            </div>
            if is_kubernetes {
                <i class="picture-arrow part-api" />
                <div
                    class={classes!("process", "client", "picture-server", "part-api", down.map(|_| "down"))}
                >
                    { icon(if down.is_some() { Icon::CircleX } else { Icon::ShieldCheck }) }
                    <b>{ t.s(msg::PICTURE_SERVER) }</b>
                    { label(t.s(down.map_or(msg::PICTURE_SERVER_TEXT, |s| terms::process_state(s.process.state)))) }
                    if !selection.cache.is_empty() && lists { { watch_cache(t, session, listing.as_deref()) } }
                    if let Some(name) = listing.as_ref().and_then(|listing| listing.encryption_key.as_ref()) {
                        <div class="picture-cache" data-cell="encryption-key">
                            <b>{ icon(Icon::KeyRound) }{ " " }{ t.s(msg::PICTURE_KEY) }</b>
                            <span class="mono cut" lang="en">{ name }</span>
                        </div>
                    }
                </div>
            }
            <i
                class="picture-arrow last part-etcd"
            />
            <div class="process picture-etcd part-etcd" data-part={Part::Picture.name()}>
                <div class="picture-title">
                    { icon(Icon::Database) }
                    <b lang="en">{ "etcd" }</b>
                    <span class={classes!("label", is_stuck.then_some("stuck"))} role="status">{ note }</span>
                </div>
                <ul class="plain">{ content }</ul>
            </div>
        </div>
    }
}

fn label(text: &str) -> Html {
    html! { <span class="label">{ text }</span> }
}

fn ballot((ballot, text): (Ballot, String)) -> Html {
    let (class, sign) = match ballot {
        Ballot::Granted => ("granted", Icon::CircleCheck),
        Ballot::Refused => ("refused", Icon::CircleX),
        Ballot::Awaited => ("awaited", Icon::Hourglass),
    };
    html! { <li class={classes!("picture-ballot", class)}>{ icon(sign) }{ text }</li> }
}

fn copy_note(t: T, network: Network, m: &Member) -> Html {
    picture::copy(network, m).map(|note| label(t.s(note))).unwrap_or_default()
}

/// Renders a row for each member. Until they are known, three rows without names keep their place.
fn members(ui: &Ui, session: &Handle<Session>, rest: &dyn Fn(&Member) -> Html) -> Html {
    let (t, network) = (ui.t, session.network());
    let row = |m: &Member| {
        html! {
            <li>
                <MemberRow
                    ui={ui.clone()}
                    cluster={session.cluster.clone()}
                    holds={session.messages.rules.clone()}
                    member={MemberLook::of(network, m)}
                >
                    { rest(m) }
                </MemberRow>
            </li>
        }
    };
    html! {
        if network.cluster.members.is_empty() {
            for _ in 0..3 {
                <li>
                    <div class="member"><span class="member-name" />{ label(t.s(msg::PICTURE_COPY)) }</div>
                </li>
            }
        } else {
            { for network.cluster.members.iter().filter(|m| m.is_member()).map(row) }
        }
    }
}

/// Renders a member's copy of the field, and the button that crashes or restarts it, if that can be done.
fn copy(ui: &Ui, m: &Member, selection: &PictureSelection, values: Option<&Picture>) -> Html {
    let t = ui.t;
    let action = if m.role == RaftRole::Stopped && m.startup != Startup::Underway {
        MemberAction::Restart
    } else {
        MemberAction::Crash
    };
    let text = t.s(action.label_key());
    let own = values.and_then(|values| values.copies.iter().find(|(name, _)| *name == m.name));
    let name = selection.key.rsplit('/').next().unwrap_or_default();
    html! {
        <>
            if own.is_some_and(|(_, found)| *found == FieldValue::NoKey) {
                { label(&match m.has_pending(&selection.key) {
                        true => say!(t, msg::PICTURE_PENDING, name),
                        false => say!(t, msg::PICTURE_NO_FIELD, name),
                    }) }
            } else if let Some((values, (_, found))) = values.zip(own) {
                { value(t, selection, found, Mark::of_copy(values, m, found)) }
            } else if values.is_some() {
                { label(t.s(msg::STATE_UNDECIDED)) }
            }
            if m.startup != Startup::Impossible && ui.parts.tools != Tools::None {
                <button
                    class="button"
                    data-do={format!("{}-{}", action.name(), m.name)}
                    aria-label={format!("{text}: {}", m.name)}
                    onclick={ui.on(ClusterIntent::Member(m.name.clone(), action))}
                >
                    { text }
                </button>
            }
        </>
    }
}

fn value(t: T, selection: &PictureSelection, value: &FieldValue, mark: Mark) -> Html {
    let class = classes!(
        "picture-value",
        match mark {
            Mark::Followed => Some("value-pill"),
            Mark::Stale => Some("stale"),
            Mark::Plain => None,
        }
    );
    let name = selection.field.rsplit('.').next().unwrap_or_default();
    match value {
        FieldValue::Entries(all) => {
            let entry = |(name, text): &(String, String)| match text.as_str() {
                "" => format!("{name}: \"\""),
                _ => format!("{name}: {text}"),
            };
            let text = all.iter().map(entry).collect::<Vec<_>>().join(", ");
            html! { <code {class} title={text.clone()}>{ text }</code> }
        }
        FieldValue::Encrypted(start) => {
            let bytes: String = start.iter().map(|byte| format!(" {byte:02x}")).collect();
            html! {
                <span {class}>
                    { icon(Icon::Lock) }
                    { t.s(msg::PICTURE_ENCRYPTED) }
                    <span class="mono" lang="en">{ bytes }{ "…" }</span>
                </span>
            }
        }
        FieldValue::NoField => label(&say!(t, msg::PICTURE_NO_FIELD, name)),
        FieldValue::NoKey => label(t.s(msg::PICTURE_NO_KEY)),
        FieldValue::Unreadable => label(t.s(msg::PICTURE_UNREADABLE)),
    }
}

fn versions(t: T, selection: &PictureSelection, values: &Picture) -> Html {
    let Some(all) = &values.versions else { return html! { <li>{ label(t.s(msg::LINE_UNAVAILABLE)) }</li> } };
    let version = |(index, (revision, found)): (usize, &(i64, FieldValue))| {
        html! {
            <li class={classes!("picture-card", (index == 0).then_some("newest"))}>
                <span class="mono label cut" lang="en">{ &selection.key }</span>
                { value(t, selection, found, if index == 0 { Mark::Followed } else { Mark::Stale }) }
                { label(&say!(t, msg::PICTURE_REVISION, n = revision)) }
            </li>
        }
    };
    html! {
        <>
            { for all.iter().enumerate().map(version) }
            if all.is_empty() { <li>{ label(t.s(msg::PICTURE_NOT_YET)) }</li> }
            if values.older > 0 { <li>{ label(&say!(t, msg::PICTURE_OLDER, n = values.older)) }</li> }
        </>
    }
}

/// Renders a row for each listed key, and in the history the revisions to read at.
fn keys(t: T, selection: &PictureSelection, listing: &Listing, move_to: UseStateSetter<Option<i64>>) -> Html {
    let is_history = selection.tab == OverviewTab::History;
    let row = |key: &ListedKey| {
        let is_stored = key.value != FieldValue::NoKey;
        let when = match key.revision {
            Some(n) if is_stored => say!(t, msg::PICTURE_WRITTEN, n),
            Some(n) => say!(t, msg::PICTURE_DELETED, n),
            None => t.s(msg::PICTURE_LATER).into(),
        };
        let is_newest = is_history && key.revision == Some(listing.at);
        (is_stored || is_history).then(|| html! {
            <li
                class={classes!("picture-key", is_newest.then_some("newest"), (!is_stored).then_some("absent"))}
            >
                <span class="mono cut" lang="en" title={key.name.clone()}>{ &key.name }</span>
                if is_stored && !selection.field.is_empty() {
                    { value(t, selection, &key.value, Mark::Plain) }
                }
                { label(&when) }
            </li>
        })
    };
    let (rows, stops): (Vec<_>, _) = (listing.keys.iter().filter_map(row).collect(), listing.stops.clone());
    html! {
        <>
            if is_history && !stops.is_empty() {
                <li class="picture-cursor">
                    <b>{ t.s(msg::PICTURE_READ_AT) }</b>
                    <Seg
                        label={t.s(msg::PICTURE_READ_AT)}
                        options={stops.iter().map(|stop| stop.to_string().into()).collect::<Vec<AttrValue>>()}
                        chosen={stops.iter().position(|stop| *stop == listing.at).unwrap_or_default()}
                        choose={move |index: usize| move_to.set(stops.get(index).copied())}
                    />
                    if listing.compacted > 0 {
                        { label(&say!(t, msg::PICTURE_COMPACTED, n = listing.compacted)) }
                    }
                </li>
            }
            if rows.is_empty() {
                <li>{ label(t.s(msg::PICTURE_NOT_YET)) }</li>
            }
            { for rows }
            if listing.more > 0 { <li>{ label(&say!(t, msg::CHANGES_MORE, n = listing.more)) }</li> }
        </>
    }
}

/// Renders the names in the watch cache, inside the API server.
fn watch_cache(t: T, session: &Session, listing: Option<&Listing>) -> Html {
    let is_held = session.now.holds.iter().any(|held| held.stage == trace::Stage::Reflector);
    html! {
        <div class="picture-cache">
            <b>{ t.s(msg::VIEW_CACHE) }</b>
            if is_held { <span class="label stuck">{ t.s(msg::PICTURE_CACHE_HELD) }</span> }
            if let Some(names) = listing.and_then(|listing| listing.cached.as_ref()) {
                for name in names { <span class="mono cut" lang="en">{ name }</span> }
            } else if listing.is_some() {
                { label(t.s(msg::PICTURE_UNREADABLE)) }
            }
        </div>
    }
}
