//! The first thing that the page says about a file: whether it is a good backup, or why that is not known yet.

use i18n::{backup, msg, num, say, verification};
use protocol::ViewKind;
use protocol::backup::Failure;
use protocol::verification::{Damage, Passed, Unchecked, Verdict, Verification};
use yew::prelude::*;

use super::decrypt_form;
use crate::components::upload;
use crate::state::components::files::upload::UploadTarget;
use crate::state::shell::quoted;
use crate::state::view::ViewAction;
use crate::state::view::snapshot::{FileStatus, Snapshot, SnapshotAction, Work};
use crate::state::views::keys::KeysAction;
use crate::ui::{Icon, Ui, icon};

/// The number of objects that are named for one finding.
const MAX_OBJECTS: usize = 10;

pub fn verdict(ui: &Ui, file: &Snapshot) -> Html {
    let (t, verification) = (ui.t, file.verification.as_deref());
    let passed = verification.and_then(|verification| verification.passed.clone()).map(|passed| {
        // The bar says how many values were decrypted, until that is dismissed.
        let decrypted = if file.work == Some(Work::Decrypted) { 0 } else { passed.decrypted };
        verification::passed(t, &Passed { decrypted, ..passed })
    });
    let (main, small_print) = passed.as_ref().and_then(|sentences| sentences.split_first()).unzip();
    let (state, sign, lead) = match (&file.status, verification.map(Verification::verdict)) {
        (FileStatus::Reading(_), _) => ("reading", Icon::Hourglass, t.s(msg::SNAPSHOT_READING)),
        (FileStatus::Failed(_), _) => ("failed", Icon::CircleQuestionMark, t.s(msg::SNAPSHOT_UNOPENED)),
        (_, None) => ("checking", Icon::Hourglass, t.s(msg::SNAPSHOT_CHECKING)),
        (_, Some(verdict)) => {
            let (state, sign) = match verdict {
                Verdict::Good => ("good", Icon::CircleCheck),
                Verdict::Damaged => ("damaged", Icon::CircleX),
                Verdict::NotFullyChecked => ("not-fully-checked", Icon::TriangleAlert),
            };
            (state, sign, verification::verdict(t, verdict).1)
        }
    };
    let rest = match &file.status {
        FileStatus::Reading(percent) => {
            html! {
                <progress max="100" value={percent.to_string()} aria-label={t.s(msg::SNAPSHOT_PROGRESS)} />
            }
        }
        FileStatus::Failed(error) => html! { <p><code lang="en">{ error }</code></p> },
        FileStatus::Damaged => Html::default(),
        FileStatus::Open(_) => html! { <p>{ main.map_or(t.s(msg::SNAPSHOT_MEANWHILE), String::as_str) }</p> },
    };
    html! {
        <div class="backup-verdict" data-cell="verdict" data-state={state}>
            <div class="verdict-lead" role="status">
                <span class="verdict-sign">{ icon(sign) }</span>
                <div><h2>{ lead }</h2>{ rest }</div>
            </div>
            if let Some(verification) = verification { { findings(ui, file, verification) } }
            if file.status == FileStatus::Damaged { { salvage(ui, &file.name) } }
            if !file.is_usable() {
                <button
                    class="button"
                    data-do="snapshot-another"
                    onclick={upload::on_click(ui, UploadTarget::Snapshot)}
                >
                    { t.s(msg::SNAPSHOT_ANOTHER) }
                </button>
            }
            if let Some(sentences) = small_print {
                <footer>for sentence in sentences { <p>{ sentence }</p> }</footer>
            }
        </div>
    }
}

/// Names the command that reads what is left of a file. Its line breaks only between words.
fn salvage(ui: &Ui, name: &str) -> Html {
    let command = format!("etcdscope snapshot list {} --salvage", quoted(name));
    html! {
        <section>
            <h3>{ ui.t.s(msg::SNAPSHOT_SALVAGE) }</h3>
            <code class="command" lang="en">
                for word in command.split_inclusive(' ') { <span>{ word }</span> }
            </code>
        </section>
    }
}

/// Renders what has failed, and then what was not checked.
fn findings(ui: &Ui, file: &Snapshot, Verification { damage, unchecked, .. }: &Verification) -> Html {
    let t = ui.t;
    let section = |title, items: Vec<Html>| {
        html! {
            if !items.is_empty() {
                <section><h3>{ t.s(title) }</h3><ul class="findings">{ for items }</ul></section>
            }
        }
    };
    let decrypt = || {
        let onclick = ui.on(SnapshotAction::Form(Some(decrypt_form::blank())));
        let class = classes!("button", "small", (!file.has_keys && file.form.is_none()).then_some("primary"));
        html! { <button {class} data-do="supply-keys" {onclick}>{ t.s(decrypt_form::label(file)) }</button> }
    };
    let failed = damage.iter().map(|damage| {
        let more = match damage {
            Damage::Values(failures) => objects(ui, failures),
            _ => Html::default(),
        };
        html! { <li><p>{ verification::damage(t, damage) }</p>{ more }</li> }
    });
    let skipped = unchecked.iter().map(|unchecked| {
        let more = match unchecked {
            Unchecked::NotModelled(failures) => objects(ui, failures),
            Unchecked::NoConfiguration(_) | Unchecked::MissingKey { .. } | Unchecked::WrongKey { .. } => {
                decrypt()
            }
            _ => Html::default(),
        };
        html! { <li><p>{ verification::unchecked(t, unchecked) }</p>{ more }</li> }
    });
    html! {
        <>
            { section(msg::SNAPSHOT_FINDINGS_FAILED, failed.collect()) }
            { section(msg::SNAPSHOT_FINDINGS_UNCHECKED, skipped.collect()) }
        </>
    }
}

/// Renders the first objects with their errors. Each opens in Keys.
fn objects(ui: &Ui, failures: &[Failure]) -> Html {
    let object = |Failure { object, error }: &Failure| {
        let select = KeysAction::Select(Some(object.key.as_slice().into()));
        let open = ui.on_each([ViewAction::Keys(select), ViewAction::Show(ViewKind::Keys)]);
        let onclick = open.reform(|_| _ = crate::dom::focus("#region-main"));
        html! {
            <li>
                <button class="link" lang="en" {onclick}>{ object.to_string() }</button>
                { " " }
                <span class="ink2">{ backup::error(ui.t, error) }</span>
            </li>
        }
    };
    html! {
        <ul class="objects">
            { for failures.iter().take(MAX_OBJECTS).map(object) }
            if let Some(more @ 1..) = failures.len().checked_sub(MAX_OBJECTS) {
                <li class="ink2">{ say!(ui.t, msg::STORAGE_BY_MORE, n = num(more as u64)) }</li>
            }
        </ul>
    }
}
