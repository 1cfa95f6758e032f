//! The KMS plugin: its key encryption keys, the API server's seed, and controls that type `kms-plugin` commands.

use protocol::lesson::Part;
use protocol::query::encryption::{Encryption, Kek, KekState, Kms, KmsProvider};
use yew::prelude::*;

use super::servers::restart_note;
use crate::state::frame::parts::Tool;
use crate::state::page::{ClusterIntent, CommandIntent};
use crate::state::views::encryption::rewrite_command;
use crate::ui::Ui;
use i18n::{T, duration, msg, num, say};

/// The delays on offer, in seconds. The provider's default timeout is 3.
const DELAYS: [u64; 3] = [0, 1, 5];

/// Renders a button that types a command.
fn command(ui: &Ui, name: &'static str, label: String, command: String) -> Html {
    html! {
        <button
            class="button small"
            data-do={name}
            title={command.clone()}
            onclick={ui.on(CommandIntent::Run(command.clone()))}
        >
            { label }
        </button>
    }
}

/// Renders the plugin's state and controls, or a note if there is no plugin.
pub fn panel(ui: &Ui, e: &Encryption) -> Html {
    let (t, target) = (ui.t, ui.server.encryption_target());
    let Some(kms) = &e.kms else { return html! { <p class="pad ink2">{ t.s(msg::KMS_NONE) }</p> } };
    let (toggle, verb) = if kms.running { (msg::KMS_STOP, "stop") } else { (msg::KMS_START, "start") };
    let can_act = ui.parts.offers(Tool::Operations);
    let can_write =
        kms.providers.iter().all(|provider| provider.v1 || matches!(provider.seed, Some((_, 1..))));
    let rewrite = rewrite_command(&ui.server, e).filter(|_| can_write && !ui.in_challenge());
    let wait = ui.on(CommandIntent::SkipMinute);
    let delay = |seconds: u64| {
        let chosen = kms.delay == seconds * 1_000_000_000;
        html! {
            <button
                aria-pressed={chosen.to_string()}
                onclick={ui.on(CommandIntent::Run(format!("kms-plugin delay {seconds}s")))}
            >
                { format!("{seconds} s") }
            </button>
        }
    };
    html! {
        <div class="encryption-panes">
            <section>
                <h3 lang="en">{ &*ui.server.name }</h3>
                { for kms.providers.iter().map(|provider| self::provider(t, kms, provider)) }
                if let Some(config) = kms.enable.clone().filter(|_| can_act) {
                    <p>{ t.s(msg::KMS_INTRO) }</p>
                    <div class="row wrap">
                        <button
                            class="button small"
                            data-do="kms-on"
                            onclick={ui.on(ClusterIntent::Encrypt(Some(config.clone()), target))}
                        >
                            { t.s(msg::KMS_ON) }
                        </button>
                        <span class="label">{ restart_note(ui) }</span>
                    </div>
                } else if can_act {
                    <div class="row wrap">
                        <button class="button small" data-do="kms-wait" onclick={wait}>
                            { t.s(msg::KMS_WAIT) }
                        </button>
                        if let Some(rewrite) = rewrite {
                            { command(ui, "kms-rewrite", t.s(msg::KMS_REWRITE).into(), rewrite) }
                        }
                        <button
                            class="button small"
                            data-do="kms-restart"
                            onclick={ui.on(ClusterIntent::RestartServer)}
                        >
                            { say!(t, msg::CACHE_RESTART, name = ui.server.name) }
                        </button>
                    </div>
                }
            </section>
            <section>
                <h3>
                    <span lang="en">{ "kms-plugin" }</span>
                    { " " }
                    <span class={if kms.running { "label" } else { "bad" }} data-cell="kms-state">
                        { t.s(if kms.running { msg::PROCESS_READY } else { msg::PROCESS_DOWN }) }
                    </span>
                </h3>
                <table class="table" data-part={Part::Kms.name()}>
                    <thead>
                        <tr>
                            <th>{ t.s(msg::KMS_KEK) }</th>
                            <th class="numeric">{ t.s(msg::ENCRYPTION_VALUES) }</th>
                            <th>{ t.s(msg::START_STATE) }</th>
                        </tr>
                    </thead>
                    <tbody>{ for kms.keys.iter().map(|key| kek(ui, kms, key)) }</tbody>
                </table>
                if e.lost.is_none() { <p class="label warn">{ t.s(msg::ENCRYPTION_UNCOUNTED) }</p> }
                if can_act {
                    <div class="row wrap">
                        { command(ui, "kms-rotate", t.s(msg::KMS_ROTATE).into(), "kms-plugin rotate".into()) }
                        { command(ui, "kms-toggle", t.s(toggle).into(), format!("kms-plugin {verb}")) }
                    </div>
                    <div class="row wrap">
                        <span>{ t.s(msg::KMS_DELAY) }</span>
                        <div class="segmented" role="group" aria-label={t.s(msg::KMS_DELAY)}>
                            { for DELAYS.map(delay) }
                        </div>
                        if !DELAYS.map(|seconds| seconds * 1_000_000_000).contains(&kms.delay) {
                            <span>{ duration(kms.delay) }</span>
                        }
                    </div>
                }
            </section>
        </div>
    }
}

/// Describes what a provider writes with, and for how long it still can.
fn provider(t: T, kms: &Kms, provider: &KmsProvider) -> Html {
    let current = kms.keys.iter().find(|key| key.state == KekState::Current).map(|key| &key.id);
    let healthy = provider.error.is_empty();
    let (text, failing) = match &provider.seed {
        _ if provider.v1 => (t.s(msg::KMS_V1).into(), false),
        None => (t.s(msg::KMS_SEED_NONE).into(), !healthy),
        Some((_, 0)) => (t.s(msg::KMS_SEED_EXPIRED).into(), true),
        Some((id, seconds)) => (say!(t, msg::KMS_SEED, key = id, n = seconds), false),
    };
    let behind = provider.seed.as_ref().zip(current).filter(|((id, _), current)| id != *current);
    html! {
        <div>
            <code lang="en">{ &provider.name }</code>
            <p class={failing.then_some("bad")} data-cell="kms-seed">{ text }</p>
            if let Some((_, current)) = behind {
                <p class="warn">{ say!(t, msg::KMS_BEHIND, key = current) }</p>
            }
            if !healthy {
                <p class="bad">
                    { t.s(msg::KMS_CHECK_FAILED) }
                    { " " }
                    <code lang="en">{ &provider.error }</code>
                </p>
            }
        </div>
    }
}

fn kek(ui: &Ui, kms: &Kms, key: &Kek) -> Html {
    let t = ui.t;
    let in_use =
        kms.providers.iter().any(|provider| provider.seed.as_ref().is_some_and(|(id, _)| *id == key.id));
    let warning = match key.state {
        KekState::Current => None,
        _ if let Some(n @ 1..) = key.values => Some(say!(
            t,
            if key.state == KekState::Old { msg::KMS_DESTROY_BREAKS } else { msg::KMS_DESTROYED_BREAKS },
            n = num(n)
        )),
        _ => (key.values.is_none() || in_use).then(|| t.s(msg::KMS_DESTROY_IN_USE).into()),
    };
    let state = match key.state {
        KekState::Current => msg::KMS_CURRENT,
        KekState::Old => msg::KMS_OLD,
        KekState::Destroyed => msg::KMS_DESTROYED,
    };
    let destroy = format!("kms-plugin destroy {}", key.id);
    html! {
        <tr key={key.id.clone()} data-kek={key.id.clone()}>
            <td lang="en"><code>{ &key.id }</code></td>
            <td class="numeric">{ key.values.map_or("?".into(), num) }</td>
            <td>
                <div class="row wrap">
                    { t.s(state) }
                    if key.state == KekState::Old && ui.parts.offers(Tool::Operations) {
                        { command(ui, "kms-destroy", t.s(msg::KMS_DESTROY).into(), destroy) }
                    }
                </div>
                if let Some(warning) = warning { <p class="bad">{ warning }</p> }
            </td>
        </tr>
    }
}
