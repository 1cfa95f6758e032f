//! The writes as a table, for screen readers.

use i18n::msg;
use protocol::explanation::changes::{Changes, Listed};
use yew::prelude::*;

use crate::state::ptr::Ptr;
use crate::state::views::changes::ChangesAction;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub changes: Ptr<Changes>,
    /// The most that it may take, in px.
    pub height: i32,
}

#[component(Table)]
pub fn table(Props { ui, changes, height }: &Props) -> Html {
    let (t, selected) = (ui.t, changes.detail.as_ref().map(|detail| detail.write.id));
    use_effect_with(selected, |_| {
        crate::dom::follow_selection(".writes button");
        crate::dom::reveal(".writes .selected-row");
    });
    let row = |Listed { write, origin, causes, more_causes, is_waiting, .. }: &Listed| {
        let on = Some(write.id) == selected;
        let older = (*more_causes > 0).then(|| "…".to_owned());
        let causes: Vec<_> = older.into_iter().chain(causes.iter().map(i64::to_string)).collect();
        html! {
            <tr
                key={write.id}
                class={classes!(on.then_some("selected-row"), is_waiting.then_some("waiting"))}
                onclick={ui.on(ChangesAction::Select(write.id))}
            >
                <td class="numeric">
                    <button
                        class="link mono"
                        data-write={write.id.to_string()}
                        aria-label={i18n::changes::label(t, write)}
                        aria-pressed={on.to_string()}
                    >
                        if write.verb.is_attempt() { { "–" } } else { { write.revision } }
                    </button>
                </td>
                <td class="what">{ i18n::changes::brief(t, write) }</td>
                <td class="origin-cell">{ i18n::changes::origin(t, *origin) }{ " " }{ causes.join(", ") }</td>
            </tr>
        }
    };
    let page = |id: Option<u64>, key| {
        let onclick = ui.on(ChangesAction::Select(id?));
        Some(html! { <button class="link" {onclick}>{ t.s(key) }</button> })
    };
    html! {
        <div class="writes" style={format!("max-height:{}px", height * 4 / 5)}>
            { page(changes.earlier, msg::CHANGES_EARLIER) }
            <table class="table">
                <thead>
                    <tr>
                        <th class="numeric">{ t.s(msg::START_REVISION) }</th>
                        <th>{ t.s(msg::CHANGES_WRITE) }</th>
                        <th class="origin-cell">{ t.s(msg::CHANGES_BECAUSE) }</th>
                    </tr>
                </thead>
                <tbody>{ for changes.listed.iter().map(row) }</tbody>
            </table>
            { page(changes.later, msg::CHANGES_LATER) }
        </div>
    }
}
