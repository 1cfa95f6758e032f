//! The head of an opened file's card: its name, what can be done with it, and the form or the outcome of that.

use i18n::{msg, say, verification};
use protocol::ViewKind;
use protocol::snapshot::Request;
use protocol::verification::Verdict;
use yew::prelude::*;

use super::compare_form::CompareForm;
use super::decrypt_form::{self, DecryptForm};
use super::work;
use crate::dom;
use crate::state::view::snapshot::{Form, Snapshot, SnapshotAction};
use crate::ui::{Icon, Ui, icon};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub file: Snapshot,
}

#[component(SnapshotBar)]
pub fn snapshot_bar(Props { ui, file }: &Props) -> Html {
    let (t, at) = (ui.t, file.keys.at);
    // The control that has the focus can disappear with the form, or with the keys.
    use_effect_with((matches!(file.form, Some(Form::Decrypt(..))), file.has_keys), |_| {
        || _ = dom::exists(".snapshot-screen :focus") || dom::focus("[data-do=snapshot-decrypt]")
    });
    let toggle = |own: Form, id: &'static str, label| {
        let is_open = file.form.as_ref().map(std::mem::discriminant) == Some(std::mem::discriminant(&own));
        let onclick = ui.on(SnapshotAction::Form((!is_open).then_some(own)));
        html! {
            <button class="button small" data-do={id} aria-expanded={is_open.to_string()} {onclick}>
                { t.s(label) }
            </button>
        }
    };
    // What is read or exported in another view can be wrong, so the damage is named in each.
    let is_damaged = file.verification.as_ref().is_some_and(|found| found.verdict() == Verdict::Damaged);
    let forget = ui.on(Request::Configure(String::new()));
    let kubectl = ui.on(Request::Copy { revision: at, namespace: None });
    html! {
        <section class="snapshot-bar" aria-label={t.s(msg::SNAPSHOT_LABEL)}>
            <div class="about">
                { icon(Icon::Archive) }
                <h2>{ &file.name }</h2>
                if is_damaged && file.view_kind != ViewKind::Overview {
                    <button
                        class="link bad"
                        data-do="show-damage"
                        onclick={ui.on(SnapshotAction::Show(ViewKind::Overview))}
                    >
                        { verification::verdict(t, Verdict::Damaged).1 }
                    </button>
                } else {
                    <span class="ink2">{ t.s(msg::SNAPSHOT_READ_ONLY) }</span>
                }
            </div>
            if let Some(info) = file.info() {
                { toggle(decrypt_form::blank(), "snapshot-decrypt", decrypt_form::label(file)) }
                if file.has_keys {
                    <button class="button small" data-do="snapshot-forget" onclick={forget}>
                        { t.s(msg::SNAPSHOT_KEYS_FORGET) }
                    </button>
                }
                { toggle(Form::Compare, "snapshot-compare", msg::SNAPSHOT_COMPARE) }
                <button
                    class="button small"
                    data-do="snapshot-kubectl"
                    disabled={file.is_busy()}
                    onclick={kubectl}
                >
                    if let Some(revision) = at {
                        { say!(t, msg::SNAPSHOT_KUBECTL_AT, revision) }
                    } else {
                        { t.s(msg::SNAPSHOT_KUBECTL) }
                    }
                </button>
                if let Some(Form::Decrypt(text, error)) = file.form.clone() {
                    <DecryptForm ui={ui.clone()} {text} {error} />
                } else if file.form == Some(Form::Compare) && !file.is_busy() {
                    <CompareForm ui={ui.clone()} info={info.clone()} />
                } else if let Some(work) = &file.work {
                    { work::panel(ui, file, work) }
                }
            }
        </section>
    }
}
