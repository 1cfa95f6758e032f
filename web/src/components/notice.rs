//! The notices above the view.

use protocol::Input;
use protocol::query::{Outage, OutageCause};
use protocol::worker::ClusterKind;
use protocol::worker::Request;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::components::fault_failure::FailureMessage;
use crate::components::text_field::TextField;
use crate::state::components::notice::{Remedy, Topic, unresponsive_text};
use crate::state::frame::rewind::action_name;
use crate::state::page::{ClusterIntent, FileIntent};
use crate::state::session::{Fork, Session, SessionAction, Share};
use crate::state::view::{View, ViewAction};
use crate::ui::{Icon, Ui, icon};
use i18n::{Msg, msg, say, terms};

/// Renders all notices, followed by `extra`.
pub fn notices(ui: &Ui, session: &Session, extra: Html) -> Html {
    let guest = session.kind == ClusterKind::Link && session.scenario.is_none() && !crate::host::embedded();
    html! {
        <div class="notices">
            { unresponsive(ui, session) }
            { download_error(ui, session) }
            { safeguards(ui, session) }
            { outages(ui, session) }
            { not_modelled(ui, session) }
            { for session.visible_notices().map(|(topic, detail)| notice(ui, *topic, detail)) }
            if guest { { self::guest(ui) } }
            if session.kind == ClusterKind::Connected { { super::connection::bar(ui, session) } }
            { super::snapshot::guest_notice(ui, session) }
            { fork(ui, session) }
            { share(ui, session) }
            { extra }
            <FailureMessage ui={ui.clone()} failure={session.notices.fault_failure.clone()} />
        </div>
    }
}

/// Says that what the user has chosen waits for the engine, unless the start screen says so.
pub fn launch(ui: &Ui, session: &Session, view: &View) -> Option<Html> {
    view.launch.as_ref().filter(|launch| !launch.is_on_start_screen() && !session.has_cluster())?;
    let t = ui.t;
    Some(html! {
        <div class="notice left" data-cell="launch">
            <span role="status">{ t.s(msg::LEARN_QUEUED) }</span>
            <progress
                max="100"
                value={session.download.percent.to_string()}
                aria-label={t.s(msg::NOW_LOADING)}
            />
            <span class="spacer" />
            <button class="button small" onclick={ui.on(ViewAction::Launch(None))}>
                { t.s(msg::COURSE_RESET_CANCEL) }
            </button>
        </div>
    })
}

/// Says that the cluster does not respond. After *Wait*, the watchdog reports it again later.
fn unresponsive(ui: &Ui, session: &Session) -> Html {
    let Some(cluster) = session.notices.unresponsive else { return Html::default() };
    let waiter = ui.clone();
    let wait = move |_| dismiss(&waiter, SessionAction::DismissUnresponsive);
    html! {
        <div class="notice warning" role="alert" data-cell="unresponsive">
            <span>{ unresponsive_text(ui.t, cluster) }</span>
            <span class="spacer" />
            <button class="button small" data-do="wait" onclick={wait}>
                { ui.t.s(msg::NOTICE_UNRESPONSIVE_WAIT) }
            </button>
            <button class="button small" data-do="stop-cluster" onclick={ui.on(ClusterIntent::Stop)}>
                { ui.t.s(msg::NOTICE_UNRESPONSIVE_STOP) }
            </button>
        </div>
    }
}

/// Shows a failed engine download. It cannot be dismissed, because nothing works without the engine.
fn download_error(ui: &Ui, session: &Session) -> Html {
    let Some(error) = &session.download.error else { return Html::default() };
    html! {
        <div class="notice err" role="alert">
            <span>{ ui.t.s(msg::NOTICE_DOWNLOAD) }{ " " }<code lang="en">{ error }</code></span>
            <button class="button" data-do="retry" onclick={ui.on(Request::RetryDownload)}>
                { ui.t.s(msg::DO_RETRY) }
            </button>
        </div>
    }
}

/// Lists the safeguards that are off. It cannot be dismissed, because the cluster then differs from upstream.
fn safeguards(ui: &Ui, session: &Session) -> Html {
    let (t, disabled) = (ui.t, session.cluster.safeguards.disabled.clone());
    if disabled.is_empty() {
        return Html::default();
    }
    let names: Vec<_> = disabled.iter().map(|s| t.s(terms::safeguard(*s))).collect();
    let ui = ui.clone();
    let restore = move |_| {
        disabled.iter().for_each(|&safeguard| ui.dispatch(Input::Safeguard { safeguard, enabled: true }))
    };
    html! {
        <div class="notice warning safeguards" role="status" data-cell="safeguards">
            <p>
                <b>{ say!(t, msg::NOTICE_SAFEGUARDS, names = names.join(", ")) }</b>
                { " " }
                <span>{ t.s(msg::NOTICE_SAFEGUARDS_EFFECT) }</span>
            </p>
            <button class="button small" data-do="restore-safeguards" onclick={restore}>
                { t.s(msg::NOTICE_SAFEGUARDS_RESTORE) }
            </button>
        </div>
    }
}

/// Says which static Pods are down or misconfigured, and why. Once closed, it returns with a new cause.
fn outages(ui: &Ui, session: &Session) -> Html {
    let (t, outages) = (ui.t, &session.cluster.outages);
    // A lesson lets the learner find out what a restore does to the caches.
    let is_hidden = |o: &Outage| session.lesson.is_some() && matches!(o.cause, OutageCause::MissedRestore);
    if outages.iter().all(is_hidden) || session.notices.outages_dismissed || ui.in_incident() {
        return Html::default();
    }
    let line = |Outage { process, cause }: &Outage| match cause {
        OutageCause::ManifestMissing { manifest } => html! {
            <p>
                { say!(t, msg::NOTICE_MANIFEST_MISSING, process) }
                { " " }
                <code lang="en">{ manifest }</code>
            </p>
        },
        OutageCause::NotMounted { path } => {
            html! { <p>{ say!(t, msg::NOTICE_NOT_MOUNTED, path, process) }</p> }
        }
        OutageCause::DataNotMounted { path } => {
            html! { <p>{ say!(t, msg::NOTICE_DATA_NOT_MOUNTED, path, process) }</p> }
        }
        OutageCause::MissedRestore => {
            html! {
                <p>
                    { say!(t, msg::NOTICE_MISSED_RESTORE, process) }
                    { " " }
                    <code lang="en">{ "pkill 'kube-|kubelet'" }</code>
                </p>
            }
        }
        OutageCause::ClusterIdMismatch { clusters, is_forced } => html! {
            <>
                <p>
                    <b>{ t.s(msg::NOTICE_CLUSTER_ID) }</b>
                    for (i, (id, members)) in clusters.iter().enumerate() {
                        { if i == 0 { " " } else { " · " } }
                        <code lang="en">{ format!("{id:x} ({})", members.join(", ")) }</code>
                    }
                </p>
                <p>
                    { t.s(if *is_forced { msg::NOTICE_CLUSTER_ID_FORCED } else { msg::NOTICE_CLUSTER_ID_TEXT }) }
                </p>
            </>
        },
        OutageCause::Failed { error, log } => {
            let onclick = ui.on(FileIntent::Open(log.clone(), None));
            html! {
                <p>
                    { say!(t, msg::NOTICE_PROCESS_FAILED, process) }
                    { " " }
                    <code lang="en">{ error }</code>
                    { " " }
                    <button class="link" lang="en" {onclick}>{ log }</button>
                </p>
            }
        }
    };
    html! {
        <div class="notice warning outages" role="status" data-cell="outages">
            <div>{ for outages.iter().map(line) }</div>
            { close(ui, || SessionAction::DismissOutages) }
        </div>
    }
}

/// Lists the static Pods' settings that are not modelled. Once closed, it returns when the list changes.
fn not_modelled(ui: &Ui, session: &Session) -> Html {
    let settings = &session.cluster.not_modelled;
    if settings.is_empty() || session.notices.not_modelled_dismissed {
        return Html::default();
    }
    html! {
        <div class="notice warning" role="status" data-cell="not-modelled">
            <span>{ ui.t.s(msg::NOTICE_NOT_MODELLED) }</span>
            for s in settings.iter() {
                <code lang="en">{ format!("{} --{}={}", s.program, s.flag, s.value) }</code>
            }
            <span class="spacer" />
            { close(ui, || SessionAction::DismissNotModelled) }
        </div>
    }
}

/// Says that the cluster is a guest, and offers to return to the user's own.
fn guest(ui: &Ui) -> Html {
    html! {
        <div class="notice left" data-cell="guest">
            <span>{ ui.t.s(msg::CLUSTER_GUEST) }</span>
            <span class="spacer" />
            <button class="button small" data-do="own" onclick={ui.on(Request::LeaveGuest)}>
                { ui.t.s(msg::CLUSTER_OWN) }
            </button>
        </div>
    }
}

/// Closes a notice, and moves the focus from its button to the view.
fn dismiss(ui: &Ui, action: SessionAction) {
    ui.dispatch(action);
    crate::dom::focus("#region-main");
}

/// Renders the button that closes a notice.
fn close(ui: &Ui, action: impl Fn() -> SessionAction + 'static) -> Html {
    let closer = ui.clone();
    let onclick = move |_| dismiss(&closer, action());
    html! {
        <button class="button quiet small" aria-label={ui.t.s(msg::PANEL_CLOSE)} {onclick}>
            { icon(Icon::X) }
        </button>
    }
}

/// Renders a notice with its untranslated detail and its remedies.
fn notice(ui: &Ui, topic: Topic, detail: &str) -> Html {
    let button = |(remedy, label): (Remedy, Msg)| {
        // A notice can appear under the pointer between the two clicks of a double click.
        let first = |click: MouseEvent| (click.detail() <= 1).then_some(());
        let (label, onclick) =
            (ui.t.s(label), ui.on(ClusterIntent::Remedy(topic, remedy)).filter_reform(first));
        let onclick = move |click| _ = onclick.emit(click);
        html! { <button class="button small" {onclick}>{ label }</button> }
    };
    html! {
        <div class={classes!("notice", topic.class())} role="alert" key={format!("{topic:?}")}>
            <span>{ ui.t.s(topic.key()) }</span>
            <code
                lang="en"
                class={classes!(matches!(topic, Topic::InvalidExercise | Topic::Upgraded).then_some("lines"))}
            >
                { detail }
            </code>
            <span class="spacer" />
            { for topic.remedies().into_iter().map(button) }
            if topic.has_close_button() { { close(ui, move || SessionAction::Dismiss(topic)) } }
        </div>
    }
}

/// Reports the outcome of Share.
fn share(ui: &Ui, session: &Session) -> Html {
    let Some(share) = &session.persistence.share else { return Html::default() };
    let (t, (key, link)) = (ui.t, share.report(session.lesson.is_some()));
    html! {
        <div class="notice left" data-link={link.map(str::to_owned)}>
            <span role="alert">{ t.s(key) }</span>
            <span class="spacer" />
            if let Share::Uncopied(link) = share {
                <TextField>
                    <input
                        readonly=true
                        aria-label={t.s(msg::CLUSTER_LINK)}
                        value={link.clone()}
                        onfocus={|e: FocusEvent| e.target_unchecked_into::<HtmlInputElement>().select()}
                    />
                </TextField>
                <button
                    class="button small"
                    data-do="copy-link"
                    onclick={ui.on(ClusterIntent::CopyLink(link.clone()))}
                >
                    { t.s(msg::HANDOUT_COPY) }
                </button>
            } else if *share == Share::Unavailable {
                <button class="button small" onclick={ui.on(Request::ExportCluster)}>
                    { t.s(msg::CLUSTER_EXPORT) }
                </button>
            }
            { close(ui, || SessionAction::DismissShare) }
        </div>
    }
}

/// Offers to switch to the abandoned branch of the timeline.
fn fork(ui: &Ui, session: &Session) -> Html {
    let (t, timeline) = (ui.t, &session.timeline);
    let Some(Fork { first_line, undone, .. }) = &timeline.fork else { return Html::default() };
    let action = timeline.undone.as_ref().map_or_else(|| first_line.clone(), |input| action_name(t, input));
    html! {
        <div class="notice left" role="status" data-cell="fork">
            <span>
                { t.s(if *undone { msg::UNDO_DONE } else { msg::FORK_TEXT }) }
                if !action.is_empty() {
                    { " " }
                    if !undone { { t.s(msg::FORK_FIRST_INPUT) }{ " " } }
                    <code>{ action }</code>
                }
            </span>
            <span class="spacer" />
            <button class="button small" data-do="reopen" onclick={ui.on(Request::SwitchTimeline)}>
                { ui.t.s(msg::FORK_RESTORE) }
            </button>
            { close(ui, || SessionAction::DismissFork) }
        </div>
    }
}
