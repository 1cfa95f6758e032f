//! Encryption: whether it is on, and what someone with the disk can read. Its tools configure it and rotate keys.

mod configuration;
mod counts;
mod key_picker;
mod kms;
mod providers;
mod rotation;
mod servers;
mod value;

use i18n::{Msg, T, headline, msg};
use protocol::lesson::EncryptionTab;
use protocol::query::encryption::{Encryption, Outdated};
use protocol::query::{Cluster, EncryptionQuery, Written};
use yew::prelude::*;

pub use self::configuration::ConfigurationInForce;
use self::value::StoredValue;
use crate::components::size::Size;
use crate::components::view_layout::{MenuItem, OpenTool, ViewLayout};
use crate::effects::query::use_query;
use crate::state::frame::parts::Tool;
use crate::state::page::ClusterIntent;
use crate::state::ptr::Ptr;
use crate::state::view::ViewAction;
use crate::state::views::encryption::{EncryptionAction, EncryptionSelection};
use crate::ui::Ui;

/// The least width of a value beside another, in px.
const MIN_VALUE_WIDTH: i32 = 300;
/// The height of a row of counts, in px.
const ROW_HEIGHT: i32 = 29;

#[derive(Properties, PartialEq, Clone)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    pub selection: EncryptionSelection,
    /// What the followed command has written.
    pub written: Option<Written>,
}

fn title(tab: EncryptionTab) -> Msg {
    match tab {
        EncryptionTab::Values => msg::ENCRYPTION_STORED,
        EncryptionTab::Configuration => msg::ENCRYPTION_TAB_CONFIGURATION,
        EncryptionTab::Rotation => msg::ENCRYPTION_ROTATION,
        EncryptionTab::Kms => msg::ENCRYPTION_KMS,
    }
}

#[component(EncryptionView)]
pub fn encryption_view(props: &Props) -> Html {
    let Props { ui, cluster, selection, .. } = props;
    let (t, tab, target) = (ui.t, selection.tab, ui.server.encryption_target());
    let encryption =
        use_query(Some(EncryptionQuery { draft: selection.draft.as_deref().map(String::from) })).found();
    // A new configuration ends the edit. Without any, the draft starts as an example.
    let view = ui.dispatcher.clone();
    use_effect_with(encryption.as_ref().map(|e| e.text.clone()), move |text| {
        if let Some(text) = text {
            view.dispatch(ViewAction::Encryption(EncryptionAction::Draft(
                text.is_empty().then(|| predict::turn_on::EXAMPLE.into()),
            )));
        }
    });
    let Some(e) = encryption.filter(|_| !cluster.is_loading()) else { return Html::default() };
    let open = |tab| {
        let view = ui.dispatcher.clone();
        Callback::from(move |()| view.dispatch(ViewAction::Encryption(EncryptionAction::Tab(tab))))
    };
    let item =
        |name, tab| MenuItem { tool: Tool::Tabs, name, label: title(tab), is_on: None, choose: open(tab) };
    let turn_on = selection.draft.clone().filter(|_| e.text.is_empty()).map(|draft| {
        let page = ui.dispatcher.clone();
        let onclick = move |_| {
            // The button is about to disappear.
            crate::dom::focus("#region-main");
            page.dispatch(ClusterIntent::Encrypt(Some(draft.to_string()), target));
        };
        html! {
            <button class="button small" data-do="encryption-on" title={servers::restart_note(ui)} {onclick}>
                { t.s(msg::ENCRYPTION_ON) }
            </button>
        }
    });
    // The button disappears, so the menu beside it takes the focus.
    let is_configuring = tab == EncryptionTab::Configuration;
    let onclick = open(EncryptionTab::Configuration).reform(|_| _ = crate::dom::focus(".tool-menu > button"));
    let configure = html! {
        if !is_configuring {
            <button class="button small" data-do="configuration" {onclick}>
                { t.s(title(EncryptionTab::Configuration)) }
            </button>
        }
    };
    let open_tool = (tab != EncryptionTab::Values && ui.parts.offers(Tool::Tabs)).then(|| OpenTool {
        name: title(tab),
        back: title(EncryptionTab::Values),
        close: open(EncryptionTab::Values),
    });
    let notes = html! {
        <div class="encryption-notes">
            if !e.error.is_empty() {
                <p class="err">
                    <b>{ t.s(msg::ENCRYPTION_DOWN) }</b>
                    { " " }
                    <code lang="en">{ &e.error }</code>
                </p>
            }
            if ui.parts.headline {
                { for e.outdated.iter().map(|reason| outdated(t, reason)) }
                { servers::alerts(t, &e) }
            }
        </div>
    };
    let (own, shown) = (props.clone(), e.clone());
    html! {
        <div class="encryption">
            <ViewLayout
                ui={ui.clone()}
                headline={headline::encryption(t, &cluster.source, &e)}
                cluster={cluster.clone()}
                {open_tool}
                tools={vec![(Tool::Operations, turn_on.unwrap_or_default()), (Tool::Tabs, configure)]}
                menu={vec![item("rotation", EncryptionTab::Rotation), item("kms", EncryptionTab::Kms)]}
                {notes}
                figure={move |size| figure(&own, &shown, size)}
                detail={counts::detail(ui, &e).filter(|_| !is_configuring)}
            />
        </div>
    }
}

fn figure(props: &Props, e: &Ptr<Encryption>, size: Size) -> Html {
    let Props { ui, selection, .. } = props;
    let has_kms = e.kms.as_ref().is_some_and(|kms| !kms.providers.is_empty());
    match selection.tab {
        EncryptionTab::Values => values(props, e, size),
        EncryptionTab::Configuration => html! {
            <div class="encryption-panes">
                { configuration::editor(ui, e, &selection.draft) }
                <div>{ providers::tables(ui.t, e, selection.draft.as_deref()) }{ servers::table(ui, e) }</div>
            </div>
        },
        // A KMS provider's key is rotated in the plugin, not in the file.
        EncryptionTab::Rotation if e.stopped || !e.rotation.is_empty() || !has_kms => html! {
            <div class="encryption-panes"><div>{ rotation::steps(ui, e) }{ servers::table(ui, e) }</div></div>
        },
        EncryptionTab::Rotation | EncryptionTab::Kms => kms::panel(ui, e),
    }
}

/// Explains why the configuration file is not in force.
fn outdated(t: T, reason: &Outdated) -> Html {
    match reason {
        Outdated::NeedsRestart => {
            html! { <p class="warn" role="status">{ t.s(msg::ENCRYPTION_OUTDATED_RESTART) }</p> }
        }
        Outdated::ReloadPending => {
            html! { <p class="warn" role="status">{ t.s(msg::ENCRYPTION_OUTDATED_PENDING) }</p> }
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

/// Renders one or two stored values, side by side if they fit.
fn values(props: &Props, e: &Ptr<Encryption>, size: Size) -> Html {
    let (ui, selection) = (&props.ui, &props.selection);
    let keys = selection.compared_keys(e, props.written.as_ref());
    let count = keys.iter().flatten().count() as i32;
    if props.cluster.source.copy().is_none() {
        return Html::default();
    } else if count == 0 {
        return html! { <p class="pad ink2">{ ui.t.s(msg::ENCRYPTION_VALUE_NONE) }</p> };
    }
    // The layout leaves room for one row of counts, and a fifth of the figure makes way for more.
    let rows = e.stored.iter().flatten().skip(1).filter(|_| ui.parts.detail).count() as i32;
    let size = Size { height: size.height - (rows * ROW_HEIGHT).min(size.height / 5), ..size };
    let size = match size.width >= count * MIN_VALUE_WIDTH {
        true => Size { width: size.width / count, ..size },
        false => Size { height: size.height / count, ..size },
    };
    html! {
        <div class="stored-values">
            for (side, key_name) in keys.into_iter().enumerate().filter_map(|(side, key)| Some((side, key?))) {
                <StoredValue
                    ui={ui.clone()}
                    {side}
                    {key_name}
                    pinned={selection.compared[side].is_some()}
                    encryption={e.clone()}
                    search={selection.compare_search.clone()}
                    {size}
                />
            }
        </div>
    }
}
