//! The notices above the view.

use protocol::query::{Outage, OutageCause};
use protocol::worker::NoticeKind;
use yew::prelude::*;

use crate::actions::{cluster, files, page};
use crate::state::notice::Topic;
use crate::state::session::{Fork, Owner, Session, SessionAction};
use crate::ui::{Ui, icon};
use i18n::num;

/// Renders all notices, followed by `extra`.
pub fn notices(ui: &Ui, session: &Session, extra: Html) -> Html {
    let guest = session.owner == Owner::Guest && !crate::state::address::embedded();
    html! {
        <div class="notices">
            { download_error(ui, session) }
            { safeguards(ui, session) }
            { outages(ui, session) }
            { not_modelled(ui, session) }
            { for session.notices.list.iter().map(|(topic, detail)| notice(ui, *topic, detail)) }
            if guest { { self::guest(ui) } }
            { fork(ui, session) }
            { extra }
        </div>
    }
}

/// Shows a failed engine download. It cannot be dismissed, because nothing works without the engine.
fn download_error(ui: &Ui, session: &Session) -> Html {
    let Some(error) = &session.download.error else { return Html::default() };
    html! {
        <div class="notice err" role="alert">
            <span>{ ui.t.s("notice.download") }{ " " }<code lang="en">{ error }</code></span>
            <button class="btn strong" data-do="retry" onclick={|_| page::retry_download()}>
                { ui.t.s("do.retry") }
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
    let names: Vec<_> = disabled.iter().map(|s| t.f(&format!("safeguard.{}", s.name()), &[])).collect();
    let restore = move |_| disabled.iter().for_each(|safeguard| cluster::set_safeguard(*safeguard, true));
    html! {
        <div class="notice warning safeguards" role="status" data-cell="safeguards">
            <p>
                <b>{ t.f("notice.safeguards", &[("names", names.join(", "))]) }</b>
                { " " }
                <span>{ t.s("notice.safeguards.effect") }</span>
            </p>
            <button class="btn sm" data-do="restore-safeguards" onclick={restore}>
                { t.s("notice.safeguards.restore") }
            </button>
        </div>
    }
}

/// Says which static Pods are down and why. Once closed, it returns when another goes down.
fn outages(ui: &Ui, session: &Session) -> Html {
    let (t, outages) = (ui.t, &session.cluster.outages);
    if outages.is_empty() || session.notices.outages_dismissed || ui.in_incident() {
        return Html::default();
    }
    let line = |Outage { process, cause }: &Outage| {
        let name = [("process", process.clone())];
        match cause {
            OutageCause::ManifestMissing { manifest } => html! {
                <p>{ t.f("notice.manifest-missing", &name) }{ " " }<code lang="en">{ manifest }</code></p>
            },
            OutageCause::Failed { error, log } => {
                let (ui, path) = (ui.clone(), log.clone());
                html! {
                    <p>
                        { t.f("notice.process-failed", &name) }
                        { " " }
                        <code lang="en">{ error }</code>
                        { " " }
                        <button class="l" lang="en" onclick={move |_| files::open(&ui, &path)}>
                            { log }
                        </button>
                    </p>
                }
            }
        }
    };
    let dispatch = ui.session.clone();
    html! {
        <div class="notice warning outages" role="status" data-cell="outages">
            <div>{ for outages.iter().map(line) }</div>
            <button
                class="tool sm"
                aria-label={t.s("panel.close")}
                onclick={move |_| dispatch.dispatch(SessionAction::DismissOutages)}
            >
                { icon("cross") }
            </button>
        </div>
    }
}

/// Lists the static Pods' settings that are not modelled. Once closed, it returns when the list changes.
fn not_modelled(ui: &Ui, session: &Session) -> Html {
    let settings = &session.cluster.not_modelled;
    if settings.is_empty() || session.notices.not_modelled_dismissed {
        return Html::default();
    }
    let dispatch = ui.session.clone();
    let close = Callback::from(move |_: MouseEvent| dispatch.dispatch(SessionAction::DismissNotModelled));
    html! {
        <div class="notice warning" role="status" data-cell="not-modelled">
            <span>{ ui.t.s("notice.not-modelled") }</span>
            for s in settings.iter() {
                <code lang="en">{ format!("{} --{}={}", s.program, s.flag, s.value) }</code>
            }
            <span class="sp" />
            <button class="tool sm" aria-label={ui.t.s("panel.close")} onclick={close}>
                { icon("cross") }
            </button>
        </div>
    }
}

/// Says that the cluster is from a link, and offers to return to the user's own.
fn guest(ui: &Ui) -> Html {
    html! {
        <div class="notice left" data-cell="guest">
            <span>{ ui.t.s("cluster.guest") }</span>
            <span class="sp" />
            <button
                class="btn sm"
                data-do="own"
                onclick={Callback::from(|_: MouseEvent| cluster::leave_guest())}
            >
                { ui.t.s("cluster.own") }
            </button>
        </div>
    }
}

/// Renders a notice with its untranslated detail, and a button for the remedy if there is one.
fn notice(ui: &Ui, topic: Topic, detail: &str) -> Html {
    let (dispatch, key) = (ui.session.clone(), topic.key());
    let close = Callback::from(move |_: MouseEvent| dispatch.dispatch(SessionAction::Dismiss(topic)));
    let help: Option<(_, fn())> = match topic {
        Topic::Worker(NoticeKind::SaveFailed) => Some(("cluster.export", cluster::export)),
        Topic::Worker(NoticeKind::ScriptUnavailable) => Some(("do.reload", page::reload)),
        Topic::Worker(NoticeKind::ClusterReplaced) => {
            Some(("cluster.restore_backup", cluster::restore_backup))
        }
        Topic::Worker(NoticeKind::SavedClusterDamaged | NoticeKind::SavedProgressDamaged) => {
            Some(("notice.damaged.download", cluster::export_unreadable))
        }
        _ => None,
    };
    html! {
        <div
            class={classes!("notice", if topic == Topic::Worker(NoticeKind::ClusterReplaced) { "left" } else { "err" })}
            role="alert"
            key={key}
        >
            <span>{ ui.t.f(key, &[]) }</span>
            <code lang="en" class={classes!((topic == Topic::InvalidExercise).then_some("lines"))}>
                { detail }
            </code>
            <span class="sp" />
            if let Some((name, act)) = help {
                <button class="btn sm" onclick={Callback::from(move |_: MouseEvent| act())}>
                    { ui.t.f(name, &[]) }
                </button>
            }
            <button
                class="tool sm"
                aria-label={ui.t.s("panel.close")}
                onclick={close}
            >
                { icon("cross") }
            </button>
        </div>
    }
}

/// Offers to switch to the abandoned branch of the timeline.
fn fork(ui: &Ui, session: &Session) -> Html {
    let Some(Fork { end, first_line }) = &session.timeline.fork else {
        return Html::default();
    };
    let dispatch = ui.session.clone();
    let close = Callback::from(move |_: MouseEvent| dispatch.dispatch(SessionAction::Forked(None)));
    html! {
        <div class="notice left">
            <span>{ ui.t.f("fork.text", &[("event", num(*end))]) }</span>
            if !first_line.is_empty() {
                <span class="lab">{ ui.t.s("fork.first-input") }</span>
                <code lang="en">{ first_line }</code>
            }
            <span
                class="sp"
            />
            <button
                class="btn sm"
                data-do="reopen"
                onclick={Callback::from(|_: MouseEvent| cluster::switch_timeline())}
            >
                { ui.t.s("fork.restore") }
            </button>
            <button class="tool sm" aria-label={ui.t.s("panel.close")} onclick={close}>
                { icon("cross") }
            </button>
        </div>
    }
}
