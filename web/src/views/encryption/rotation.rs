//! The four steps of a key rotation. Each is applied to the running cluster.

use protocol::lesson::Part;
use protocol::query::encryption::{
    ActionState, Encryption, Migration, Rotation, RotationAction, RotationStep, StoredState,
};
use yew::prelude::*;

use crate::components::turn_on_encryption::with_new_key;
use crate::state::frame::parts::Tool;
use crate::state::page::{ClusterIntent, CommandIntent};
use crate::state::views::encryption::{migration_command, rewrite_command};
use crate::ui::{Icon, Ui, icon};
use i18n::{msg, num, say};

/// Renders the steps, or the reason that no key can be rotated.
pub fn steps(ui: &Ui, e: &Encryption) -> Html {
    if ui.in_challenge() {
        return html! { <p class="ink2">{ ui.t.s(msg::ENCRYPTION_ROTATION_CHALLENGE) }</p> };
    }
    if e.stopped {
        return html! { <p class="warn" role="status">{ ui.t.s(msg::ENCRYPTION_UNCOUNTED) }</p> };
    }
    if e.rotation.is_empty() {
        let reason = if ui.server.encryption_differs {
            msg::ENCRYPTION_ROTATION_DIFFER
        } else {
            msg::ENCRYPTION_ROTATION_NONE
        };
        return html! { <p class="ink2">{ ui.t.s(reason) }</p> };
    }
    let order = match e.servers.iter().find(|server| server.starting) {
        Some(server) => say!(ui.t, msg::ROTATE_WAITING, name = server.server),
        None => ui.t.s(msg::ROTATE_ORDER).into(),
    };
    let has_unreadable = e.stored.iter().flatten().any(|group| group.state == StoredState::Unreadable);
    html! {
        <>
            if has_unreadable { <p class="warn">{ ui.t.s(msg::ROTATE_UNREADABLE) }</p> }
            if ui.server.several { <p class="label">{ order }</p> }
            <ol class="rotation" data-part={Part::Rotation.name()}>
                { for (1..).zip(&e.rotation).map(|(n, s)| step(ui, e, n, s)) }
            </ol>
        </>
    }
}

fn is_possible(action: &RotationAction) -> bool {
    matches!(action.state, ActionState::Available | ActionState::Premature)
}

/// Renders the migrations that have been started and have left stale values.
fn started_migrations(ui: &Ui, e: &Encryption) -> Html {
    let (mut unfinished, mut failures) = (Vec::new(), Vec::new());
    for (_, state) in &e.migrations {
        match state {
            Migration::Impossible | Migration::Possible => {}
            Migration::Unfinished(name) => unfinished.push(name.as_str()),
            Migration::Failed { name, message } => {
                failures.push(say!(ui.t, msg::ROTATE_MIGRATE_FAILED, name, message));
            }
        }
    }
    html! {
        <>
            if !unfinished.is_empty() {
                <span class="label warn">
                    { say!(ui.t, msg::ROTATE_MIGRATE_UNFINISHED, names = unfinished.join(", ")) }
                </span>
            }
            for failure in failures {
                <span class="label bad">{ format!("✕ {failure}") }</span>
            }
        </>
    }
}

fn step(ui: &Ui, e: &Encryption, n: usize, s: &RotationStep) -> Html {
    let t = ui.t;
    let (id, what) = match s.kind {
        Rotation::Add => ("rotate.add", msg::ROTATE_ADD),
        Rotation::Promote => ("rotate.promote", msg::ROTATE_PROMOTE),
        Rotation::Rewrite => ("rotate.rewrite", msg::ROTATE_REWRITE),
        Rotation::Remove => ("rotate.remove", msg::ROTATE_REMOVE),
    };
    let (tone, after) = match (s.kind, s.values) {
        (Rotation::Add, _) => (None, t.s(msg::ROTATE_ADD_AFTER).into()),
        (Rotation::Promote, _) => (None, t.s(msg::ROTATE_PROMOTE_AFTER).into()),
        (Rotation::Rewrite | Rotation::Remove, None) => (Some("warn"), t.s(msg::ROTATE_UNKNOWN).into()),
        (Rotation::Rewrite, Some(n)) => (None, say!(t, msg::ROTATE_REWRITE_AFTER, n = num(n))),
        (Rotation::Remove, Some(0)) => (None, t.s(msg::ROTATE_REMOVE_AFTER).into()),
        (Rotation::Remove, Some(n)) => {
            (Some("bad"), format!("✕ {}", say!(t, msg::ROTATE_REMOVE_BREAKS, n = num(n))))
        }
    };
    let possible = s.actions.iter().any(is_possible);
    let command = rewrite_command(&ui.server, e).filter(|_| s.kind == Rotation::Rewrite && possible);
    let can_act = ui.parts.offers(Tool::Operations);
    let migration = command.as_ref().filter(|_| can_act).and_then(|_| migration_command(&ui.server, e));
    let recommended = s.actions.iter().find(|action| s.next && action.state != ActionState::Done);
    let button = |action: &RotationAction| {
        let (RotationAction { server, config, state }, command) = (action.clone(), command.clone());
        let ui = ui.clone();
        let onclick = move |_| {
            // The button is about to be disabled.
            crate::dom::focus("#region-main");
            match &command {
                Some(command) => ui.dispatch(CommandIntent::Run(command.clone())),
                None => ui.dispatch(ClusterIntent::Encrypt(Some(with_new_key(&config)), Some(server))),
            }
        };
        let per_server = s.actions.len() > 1;
        html! {
            <button
                class="button small"
                disabled={!is_possible(action)}
                data-do={id}
                data-server={server.to_string()}
                {onclick}
            >
                if recommended == Some(action) { { icon(Icon::ChevronRight) } }
                if per_server && state == ActionState::Done {
                    { icon(Icon::Check) }
                    <span class="visually-hidden">{ t.s(msg::ROTATE_DONE) }</span>
                }
                if per_server {
                    { say!(t, msg::ROTATE_ON, n = server + 1) }
                } else {
                    { t.s(msg::ROTATE_DO) }
                }
            </button>
        }
    };
    html! {
        <li
            class={(!possible).then_some("ink2")}
            data-status={s.next.then_some("current")}
            aria-current={s.next.then_some("step")}
        >
            <span class="task-mark">{ n }</span>
            <span class="what">
                <b>{ say!(t, what, key = s.key) }</b>
                <span class={classes!("label", tone)}>{ after }</span>
                if s.actions.iter().any(|action| action.state == ActionState::Premature) {
                    <span class="label bad" data-cell="premature">
                        { "✕ " }
                        { t.s(msg::ROTATE_PREMATURE) }
                    </span>
                }
                if let Some(command) = &command {
                    <code class="label" lang="en">{ command }</code>
                }
                if command.is_some() { { started_migrations(ui, e) } }
                if let Some(migration) = migration {
                    <span class="row wrap">
                        <button
                            class="button small"
                            data-do="rotate.migrate"
                            onclick={ui.on(CommandIntent::Run(migration))}
                        >
                            { t.s(msg::ROTATE_MIGRATE) }
                        </button>
                        <span class="label">{ t.s(msg::ROTATE_MIGRATE_AFTER) }</span>
                    </span>
                }
                if s.actions.len() > 1 && can_act {
                    <span class="row wrap">{ for s.actions.iter().map(button) }</span>
                }
            </span>
            if let ([action], true) = (s.actions.as_slice(), can_act) { { button(action) } }
        </li>
    }
}
