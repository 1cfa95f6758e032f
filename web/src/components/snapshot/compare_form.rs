//! The form that asks what to compare the open file with.

use i18n::{msg, say};
use protocol::snapshot::FileInfo;
use yew::prelude::*;

use crate::components::text_field::TextField;
use crate::components::upload;
use crate::state::components::files::upload::UploadTarget;
use crate::state::view::snapshot::SnapshotAction;
use crate::ui::{Ui, typed};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub info: FileInfo,
}

#[component(CompareForm)]
pub fn compare_form(Props { ui, info }: &Props) -> Html {
    let (t, [first, last]) = (ui.t, info.revisions);
    let text = use_state(|| first.to_string());
    let (submitter, revision, setter) = (ui.clone(), text.parse().ok(), text.setter());
    // The browser has checked the range.
    let onsubmit = move |e: SubmitEvent| {
        e.prevent_default();
        submitter.dispatch(SnapshotAction::CompareWith(revision));
    };
    html! {
        <form class="snapshot-form" {onsubmit}>
            <button
                type="button"
                class="button small"
                data-do="compare-file"
                onclick={upload::on_click(ui, UploadTarget::OtherSnapshot)}
            >
                { t.s(msg::SNAPSHOT_COMPARE_FILE) }
            </button>
            if first < last {
                <label for="compare-revision">
                    { say!(t, msg::SNAPSHOT_COMPARE_REVISION, first, last = last - 1) }
                </label>
                <TextField>
                    <input
                        id="compare-revision"
                        type="number"
                        required=true
                        min={first.to_string()}
                        max={(last - 1).to_string()}
                        value={(*text).clone()}
                        oninput={move |e| setter.set(typed(&e))}
                    />
                </TextField>
                <button class="button small" data-do="compare-revision">
                    { t.s(msg::SNAPSHOT_COMPARE_START) }
                </button>
            }
        </form>
    }
}
