//! The writes as a table, for screen readers and phones.

use i18n::msg;
use protocol::explanation::changes::{Changes, Mark};
use yew::prelude::*;

use crate::actions::changes;
use crate::state::Ptr;
use crate::state::views::changes::ChangesAction;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub changes: Ptr<Changes>,
}

#[component(Table)]
pub fn table(Props { ui, changes }: &Props) -> Html {
    let (t, selected) = (ui.t, changes.detail.as_ref().map(|detail| detail.write.id));
    use_effect_with(selected, |_| {
        crate::dom::follow_selection(".writes button");
        crate::dom::reveal(".writes .selected-row");
    });
    let row = |Mark { write, origin, causes, more_causes, is_waiting, .. }: &Mark| {
        let on = Some(write.id) == selected;
        let older = (*more_causes > 0).then(|| "…".to_owned());
        let causes: Vec<_> = older.into_iter().chain(causes.iter().map(i64::to_string)).collect();
        html! {
            <tr
                key={write.id}
                class={classes!(on.then_some("selected-row"), is_waiting.then_some("waiting"))}
                onclick={changes::on_click(ui, ChangesAction::Select(write.id))}
            >
                <td class="numeric">
                    <button
                        class="link mono"
                        data-write={write.id.to_string()}
                        aria-label={i18n::changes::label(t, write)}
                        aria-pressed={on.to_string()}
                    >
                        if write.verb.is_conflict() { { "–" } } else { { write.revision } }
                    </button>
                </td>
                <td class="what">{ i18n::changes::brief(t, write) }</td>
                <td class="origin-cell">{ i18n::changes::origin(t, *origin) }{ " " }{ causes.join(", ") }</td>
            </tr>
        }
    };
    html! {
        <div class="writes">
            <table class="table">
                <thead>
                    <tr>
                        <th class="numeric">{ t.s(msg::START_REVISION) }</th>
                        <th>{ t.s(msg::CHANGES_WRITE) }</th>
                        <th class="origin-cell">{ t.s(msg::CHANGES_BECAUSE) }</th>
                    </tr>
                </thead>
                <tbody>{ for changes.marks.iter().map(row) }</tbody>
            </table>
        </div>
    }
}
