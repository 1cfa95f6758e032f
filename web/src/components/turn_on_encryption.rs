//! The button that turns encryption on for a resource.

use i18n::msg;
use protocol::query::EncryptionQuery;
use yew::prelude::*;

use crate::actions::encrypt;
use crate::query::use_query;
use crate::ui::Ui;
use protocol::query::turn_on::TurnOn;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// For example `secrets` or `deployments.apps`.
    pub resource: AttrValue,
    /// The cluster has to be resumed for the API server to restart.
    pub paused: bool,
    /// What to say once the resource's new writes are encrypted.
    #[prop_or_default]
    pub done: Option<AttrValue>,
}

/// Renders no button if the resource's new writes are encrypted already.
#[component(TurnOnEncryption)]
pub fn turn_on_encryption(props: &Props) -> Html {
    let Some(current) = use_query(Some(EncryptionQuery { draft: None })).found() else {
        return Html::default();
    };
    let (ui, resource, paused) = (props.ui.clone(), props.resource.clone(), props.paused);
    let label = match TurnOn::plan(&current, &resource) {
        TurnOn::Done => return html! { if let Some(text) = &props.done { <p role="status">{ text }</p> } },
        TurnOn::Configure(_) => ui.t.s(msg::ENCRYPTION_OPEN),
        TurnOn::Edit => ui.t.s(msg::ENCRYPTION_CONFIGURE),
    };
    let onclick = move |_| encrypt::turn_on(&ui, &current, &resource, paused);
    html! { <button class="button" data-do="turn-on-encryption" {onclick}>{ label }</button> }
}
