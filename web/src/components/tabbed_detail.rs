//! A view's detail, with tabs for its other subjects at the end of its header.

use i18n::{Msg, msg};
use yew::prelude::*;

use crate::state::frame::parts::Tool;
use crate::ui::{Seg, Ui};

/// Renders a detail. `selected` is one of `tabs`.
pub fn tabbed_detail<T: Copy + PartialEq + 'static>(
    ui: &Ui,
    tabs: Vec<(T, Msg)>,
    selected: T,
    select: impl Fn(T) + 'static,
    (heading, body): (Html, Html),
) -> Html {
    let options: Vec<AttrValue> = tabs.iter().map(|(_, title)| ui.t.s(*title).into()).collect();
    let chosen = tabs.iter().position(|(tab, _)| *tab == selected).unwrap_or(0);
    let choose = move |index: usize| select(tabs[index].0);
    html! {
        <section class="detail-panel tabbed-detail" aria-labelledby="detail-title">
            <header>
                <h2 id="detail-title">{ heading }</h2>
                if ui.parts.offers(Tool::Tabs) {
                    <Seg label={ui.t.s(msg::VIEW_SECTION)} {options} {chosen} {choose} />
                }
            </header>
            <div class="scroll" tabindex="0" role="group" aria-labelledby="detail-title">{ body }</div>
        </section>
    }
}
