//! Encryption at rest: stored values side by side, the configuration and its providers, and a guided key rotation.

mod configuration;
mod counts;
mod key_picker;
mod kms;
mod providers;
mod rotation;
mod servers;
mod value;

use protocol::lesson::EncryptionTab;
use protocol::query::encryption::{Encryption, Outdated};
use protocol::query::{Cluster, EncryptionQuery};
use yew::prelude::*;

pub use self::configuration::ConfigurationInForce;
use self::value::StoredValue;
use crate::actions::encrypt;
use crate::components::headline_bar::headline_bar;
use crate::components::size::Size;
use crate::query::use_query;
use crate::state::Ptr;
use crate::state::view::ViewAction;
use crate::state::views::encryption::{EncryptionAction, EncryptionSelection};
use crate::ui::{Seg, Ui};
use i18n::{Msg, T, headline, msg, say};

/// The tabs and the locale keys of their titles.
const TABS: [(EncryptionTab, Msg); 4] = [
    (EncryptionTab::Values, msg::ENCRYPTION_STORED),
    (EncryptionTab::Configuration, msg::ENCRYPTION_TAB_CONFIGURATION),
    (EncryptionTab::Rotation, msg::ENCRYPTION_ROTATION),
    (EncryptionTab::Kms, msg::ENCRYPTION_KMS),
];

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    pub selection: EncryptionSelection,
    pub paused: bool,
    pub size: Size,
}

#[component(EncryptionView)]
pub fn encryption_view(props: &Props) -> Html {
    let Props { ui, selection, .. } = props;
    let (t, paused, target) = (ui.t, props.paused, ui.server.encryption_target());
    let encryption =
        use_query(Some(EncryptionQuery { draft: selection.draft.as_deref().map(String::from) })).found();
    // A new configuration ends the edit. Without any, the draft starts as an example.
    let view = ui.view.clone();
    use_effect_with(encryption.as_ref().map(|e| e.text.clone()), move |text| {
        if let Some(text) = text {
            view.dispatch(ViewAction::Encryption(EncryptionAction::Draft(
                text.is_empty().then(|| encrypt::EXAMPLE.into()),
            )));
        }
    });
    let Some(e) = &encryption else { return Html::default() };
    let options: Vec<AttrValue> = TABS.iter().map(|(_, title)| t.s(*title).into()).collect();
    let chosen = TABS.iter().position(|(tab, _)| *tab == selection.tab).unwrap_or(0);
    let view = ui.view.clone();
    let choose = move |i: usize| view.dispatch(ViewAction::Encryption(EncryptionAction::Tab(TABS[i].0)));
    let warning = |text| html! { <div class="section"><p class="warn" role="status">{ t.s(text) }</p></div> };
    let content = match selection.tab {
        EncryptionTab::Values if props.cluster.source.copy().is_none() => Html::default(),
        EncryptionTab::Values => {
            html! { <>{ values(props, e) }{ counts::table(ui, e) }</> }
        }
        EncryptionTab::Rotation if e.stopped => {
            html! { <>{ warning(msg::ENCRYPTION_UNCOUNTED) }{ servers::table(ui, e) }</> }
        }
        EncryptionTab::Configuration => {
            html! {
                <div class="configuration-panes">
                    { configuration::editor(ui, e, &selection.draft, paused) }
                    <div>
                        <div class="section">{ providers::tables(t, e, selection.draft.as_deref()) }</div>
                        { servers::table(ui, e) }
                    </div>
                </div>
            }
        }
        // A KMS provider's key is rotated in the plugin, not in the file.
        EncryptionTab::Rotation
            if e.rotation.is_empty() && e.kms.as_ref().is_some_and(|kms| !kms.providers.is_empty()) =>
        {
            kms::panel(ui, e, props.paused)
        }
        EncryptionTab::Kms => kms::panel(ui, e, props.paused),
        EncryptionTab::Rotation => {
            html! {
                <>
                    <div class="section">{ rotation::steps(ui, e, props.paused) }</div>
                    { servers::table(ui, e) }
                    { counts::table(ui, e) }
                </>
            }
        }
    };
    html! {
        <div class={classes!("encryption", e.text.is_empty().then_some("off"))}>
            <div class="panel-head">
                <span class="summary">{ summary(ui, e) }</span>
                if let Some(draft) = selection.draft.clone().filter(|_| e.text.is_empty()) {
                    <button
                        class="button small"
                        data-do="encryption-on"
                        title={servers::restart_note(ui)}
                        onclick={move |_| encrypt::configure(Some(draft.to_string()), target, paused)}
                    >
                        { t.s(msg::ENCRYPTION_ON) }
                    </button>
                }
                <Seg
                    label={t.s(msg::VIEW_SECTION)}
                    {options}
                    {chosen}
                    {choose}
                />
            </div>
            { headline_bar(ui, &props.cluster, headline::encryption(t, &props.cluster.source, e)) }
            if !e.error.is_empty() {
                <p class="err">
                    <b>{ t.s(msg::ENCRYPTION_DOWN) }</b>
                    <br />
                    <code lang="en">{ &e.error }</code>
                </p>
            }
            { for e.outdated.iter().filter(|_| !ui.in_incident()).map(|reason| outdated(t, reason)) }
            { servers::alerts(ui, e) }
            <div
                class="encryption-sections scroll"
                tabindex="0"
                role="group"
                aria-label={t.s(TABS[chosen].1)}
            >
                { content }
            </div>
        </div>
    }
}

/// Explains why the configuration file is not in force.
fn outdated(t: T, reason: &Outdated) -> Html {
    match reason {
        Outdated::NeedsRestart => {
            html! { <p class="outdated warn" role="status">{ t.s(msg::ENCRYPTION_OUTDATED_RESTART) }</p> }
        }
        Outdated::ReloadPending => {
            html! { <p class="outdated warn" role="status">{ t.s(msg::ENCRYPTION_OUTDATED_PENDING) }</p> }
        }
        Outdated::ReloadFailed(error) => {
            html! {
                <p class="err" role="status">
                    <b>{ t.s(msg::ENCRYPTION_OUTDATED_FAILED) }</b>
                    <br />
                    <code lang="en">{ error }</code>
                </p>
            }
        }
    }
}

/// Names the resources whose new writes are encrypted, and their provider and key if they share them.
fn summary(ui: &Ui, e: &Encryption) -> String {
    let t = ui.t;
    if e.stopped {
        return say!(t, msg::SERVERS_STOPPED, name = ui.server.name);
    }
    let rules =
        e.rules.iter().filter_map(|rule| Some((rule.resource.as_str(), rule.prefixes.first()?.as_str())));
    let (resources, mut prefixes): (Vec<&str>, Vec<&str>) =
        rules.filter(|(_, prefix)| !prefix.is_empty()).unzip();
    prefixes.dedup();
    let resources = resources.join(", ");
    let shared = prefixes.first().filter(|_| prefixes.len() == 1);
    match shared.and_then(|prefix| trace::provider_and_key(prefix)) {
        Some((provider, key)) => {
            say!(t, msg::ENCRYPTION_SUMMARY_KEY, key, provider, resources)
        }
        None if prefixes.is_empty() => t.s(msg::ENCRYPTION_SUMMARY_OFF).into(),
        None => say!(t, msg::ENCRYPTION_SUMMARY_ON, resources),
    }
}

fn values(props: &Props, e: &Ptr<Encryption>) -> Html {
    let rows = if props.size.height < 520 { 3 } else { 5 };
    let value = |(side, key_name): (usize, _)| {
        html! {
            <StoredValue
                ui={props.ui.clone()}
                {side}
                {key_name}
                pinned={props.selection.compared[side].is_some()}
                encryption={e.clone()}
                search={props.selection.compare_search.clone()}
                {rows}
            />
        }
    };
    let keys = props.selection.compared_keys(&e.examples);
    let count = if keys.iter().any(Option::is_some) { 2 } else { 1 };
    html! { <div class="stored-values">{ for keys.into_iter().enumerate().take(count).map(value) }</div> }
}
