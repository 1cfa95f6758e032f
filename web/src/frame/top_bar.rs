//! The top bar: the three places, the search, the cluster's status, Share, the language and the menu.

use i18n::msg;
use protocol::ViewKind;
use yew::prelude::*;

use super::menu::{Menu, focus_toggle, language_select, places};
use crate::components::search_field::search_field;
use crate::effects::prefs::Prefs;
use crate::state::frame::place::Place;
use crate::state::page::{ClusterIntent, SteppingIntent};
use crate::state::view::frame::FrameAction;
use crate::ui::{Icon, Ui, icon, logo};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub place: Place,
    /// `None` while Learn or the teacher's tools are shown.
    pub view_kind: Option<ViewKind>,
    /// The text of the search.
    pub query: AttrValue,
    /// The cluster's status, unless a lesson's step does not need it.
    pub children: Html,
    pub prefs: UseReducerHandle<Prefs>,
    /// The last revision saved in the browser.
    pub saved: Option<u64>,
    /// The places, Share and the language are in the menu.
    pub narrow: bool,
    /// Whether the controls that a lesson's step does not use are hidden; `None` if the step cannot hide them.
    pub is_focused: Option<bool>,
}

#[component(TopBar)]
pub fn top_bar(props: &Props) -> Html {
    let Props { ui, narrow, is_focused, .. } = props;
    let (t, share) = (ui.t, ui.on(ClusterIntent::Share));
    let shows_all = *is_focused != Some(true);
    html! {
        <header class="top" id="region-top">
            <div class="top-start">
                <h1 class="brand">
                    <button
                        data-do="home"
                        title={t.s(msg::START_SHOW)}
                        onclick={ui.on(SteppingIntent::ShowStart)}
                    >
                        { logo() }
                        <span class="brand-name" lang="en">{ "etcdscope" }</span>
                    </button>
                </h1>
                if !narrow {
                    <nav class="places" aria-label={t.s(msg::PLACE_LABEL)}>
                        for (place, name, title, open) in places(ui) {
                            <button
                                class="place"
                                data-do={name}
                                aria-current={(place == props.place).then_some("page")}
                                onclick={open.reform(|_| ())}
                            >
                                { t.s(title) }
                            </button>
                        }
                    </nav>
                }
            </div>
            if shows_all {
                <div class="search" role="search">
                    { icon(Icon::Search) }
                    { search_field(ui, &props.query) }
                </div>
            }
            <div
                class="top-end"
            >
                { props.children.clone() }
                if !narrow {
                    if let Some((name, title)) = is_focused.map(focus_toggle) {
                        <button
                            class="button quiet"
                            data-do={name}
                            onclick={ui.on(FrameAction::ToggleAllControls)}
                        >
                            { t.s(title) }
                        </button>
                    }
                    if shows_all {
                        <button class="button quiet" data-do="share" onclick={share.reform(|_| ())}>
                            { icon(Icon::Share2) }
                            <span>{ t.s(msg::CLUSTER_SHARE) }</span>
                        </button>
                    }
                    { language_select(t, &props.prefs) }
                }
                <Menu
                    ui={ui.clone()}
                    prefs={props.prefs.clone()}
                    saved={props.saved}
                    view_kind={props.view_kind}
                    {share}
                    {narrow}
                    {is_focused}
                />
            </div>
        </header>
    }
}
