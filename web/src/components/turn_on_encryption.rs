//! The button that turns encryption on for a resource.

use i18n::msg;
use protocol::ViewKind;
use protocol::query::EncryptionQuery;
use protocol::query::encryption::SECRET;
use yew::prelude::*;

use crate::effects::query::use_query;
use crate::state::page::ClusterIntent;
use crate::state::view::ViewAction;
use crate::ui::Ui;
use predict::turn_on::TurnOn;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// For example `secrets` or `deployments.apps`.
    pub resource: AttrValue,
    /// What to say once the resource's new writes are encrypted.
    #[prop_or_default]
    pub done: Option<AttrValue>,
}

/// Puts a random 256-bit key into a configuration, like `head -c 32 /dev/urandom | base64`.
pub fn with_new_key(config: &str) -> String {
    config.replace(SECRET, &crate::host::random(32))
}

/// Renders no button if the resource's new writes are encrypted already.
#[component(TurnOnEncryption)]
pub fn turn_on_encryption(props: &Props) -> Html {
    let Some(current) = use_query(Some(EncryptionQuery { draft: None })).found() else {
        return Html::default();
    };
    let ui = props.ui.clone();
    let (label, config) = match TurnOn::plan(&current, &props.resource) {
        TurnOn::Done => return html! { if let Some(text) = &props.done { <p role="status">{ text }</p> } },
        TurnOn::Configure(config) => (ui.t.s(msg::ENCRYPTION_OPEN), Some(config)),
        TurnOn::Edit => (ui.t.s(msg::ENCRYPTION_CONFIGURE), None),
    };
    let onclick = move |_| match &config {
        Some(config) => {
            ui.dispatch(ClusterIntent::Encrypt(Some(with_new_key(config)), ui.server.encryption_target()))
        }
        None => {
            ui.dispatch(ViewAction::Panel(None));
            ui.dispatch(ViewAction::Open(ViewKind::Encryption));
        }
    };
    html! { <button class="button" data-do="turn-on-encryption" {onclick}>{ label }</button> }
}
