//! The part of the bar that follows a request about many objects, and reports its outcome.

use i18n::{Msg, T, backup, msg, num, say, size, verification};
use protocol::ViewKind;
use protocol::backup::{APPLY_COMMAND, ExportReport, Identity};
use protocol::snapshot::{MAX_BYTES, Refusal};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::state::shell::quoted;
use crate::state::view::snapshot::{Snapshot, SnapshotAction, Work};
use crate::ui::{Icon, Ui, icon};

/// The number of unreadable values that are named.
const MAX_FAILURES: usize = 20;

pub fn panel(ui: &Ui, file: &Snapshot, work: &Work) -> Html {
    let (t, at) = (ui.t, file.keys.at);
    let command = |text: String| html! { <p><code lang="en">{ text }</code></p> };
    let content = match work {
        Work::Busy => return html! { <p role="status">{ t.s(msg::SNAPSHOT_BUSY) }</p> },
        Work::ReadingOther(name, percent) => {
            return html! {
                <div class="snapshot-form">
                    <span role="status">
                        <code class="name">{ name }</code>
                        { t.s(msg::SNAPSHOT_READING) }
                    </span>
                    <progress max="100" value={percent.to_string()} aria-label={t.s(msg::SNAPSHOT_PROGRESS)} />
                </div>
            };
        }
        Work::OtherFailed(name, error) => html! {
            <p class="bad">
                <code class="name">{ name }</code>
                { t.s(msg::SNAPSHOT_FAILED) }
                { " " }
                <code lang="en">{ error }</code>
            </p>
        },
        Work::Decrypted => match &file.verification {
            None => html! { <p>{ t.s(msg::SNAPSHOT_DECRYPTING) }</p> },
            Some(verification) => {
                let (lead, left) = verification::decryption(t, verification);
                // Overview lists what is left in its verdict.
                let left = left.iter().filter(|_| file.view_kind != ViewKind::Overview);
                html! { <p><b>{ lead }</b>for sentence in left { { " " }{ sentence } }</p> }
            }
        },
        Work::Exported(name, report) => exported(t, name, report, file.exports_as_stored),
        Work::NotExported(Refusal::Failed(error)) | Work::NotCopied(Refusal::Failed(error)) => {
            html! { <p class="bad"><code lang="en">{ error }</code></p> }
        }
        Work::NotExported(Refusal::TooLarge { size, .. }) => html! {
            <>
                { too_large(t, *size) }
                { command(format!("etcdscope snapshot export {} --dir DIR", quoted(&file.name))) }
            </>
        },
        Work::NotCopied(Refusal::TooLarge { size, namespaces }) => {
            let revision = at.map(|revision| format!(" --revision {revision}")).unwrap_or_default();
            html! {
                <>
                    { too_large(t, *size) }
                    { command(format!("etcdscope snapshot kubectl {}{revision} -- get ns", quoted(&file.name))) }
                    if !namespaces.is_empty() {
                        <OneNamespace ui={ui.clone()} {at} namespaces={namespaces.clone()} />
                    }
                </>
            }
        }
    };
    let closer = ui.clone();
    let close = move |_| {
        closer.dispatch(SnapshotAction::Work(None));
        crate::dom::focus("#region-main");
    };
    html! {
        <div class="snapshot-outcome" data-cell="snapshot-outcome">
            <div role="alert">{ content }</div>
            <button class="button quiet small" aria-label={t.s(msg::PANEL_CLOSE)} onclick={close}>
                { icon(Icon::X) }
            </button>
        </div>
    }
}

fn too_large(t: T, bytes: u64) -> Html {
    html! { <p>{ say!(t, msg::SNAPSHOT_TOO_LARGE, size = size(bytes), limit = size(MAX_BYTES)) }</p> }
}

#[derive(Properties, PartialEq)]
struct Props {
    ui: Ui,
    at: Option<i64>,
    namespaces: Vec<String>,
}

/// Offers to start a cluster with one of the namespaces.
#[component(OneNamespace)]
fn one_namespace(Props { ui, at, namespaces }: &Props) -> Html {
    let (t, select) = (ui.t, use_node_ref());
    let (ui, at, chosen) = (ui.clone(), *at, select.clone());
    let onclick = move |_| {
        ui.dispatch(protocol::snapshot::Request::Copy {
            revision: at,
            namespace: chosen.cast::<HtmlSelectElement>().map(|s| s.value()),
        })
    };
    html! {
        <p class="snapshot-form">
            <label for="one-namespace">{ t.s(msg::SNAPSHOT_ONE_NAMESPACE) }</label>
            <select autocomplete="off" id="one-namespace" lang="en" ref={select}>
                for (index, name) in namespaces.iter().enumerate() {
                    <option value={name.clone()} selected={index == 0}>{ name }</option>
                }
            </select>
            <button class="button small" data-do="kubectl-namespace" {onclick}>
                { t.s(msg::SNAPSHOT_KUBECTL) }
            </button>
        </p>
    }
}

fn exported(t: T, file: &str, report: &ExportReport, as_stored: bool) -> Html {
    let item = |message: Msg, objects: &[Identity]| {
        html! {
            <li>{ t.s(message) }{ " " }<span class="ink2" lang="en">{ backup::objects(objects) }</span></li>
        }
    };
    let failures = report.failures.len();
    html! {
        <>
            <p>
                if report.written == 0 {
                    <b>{ t.s(msg::SNAPSHOT_EXPORTED_NOTHING) }</b>
                } else {
                    <b>{ say!(t, msg::SNAPSHOT_EXPORTED, n = num(report.written), file) }</b>
                    if !as_stored {
                        { " " }
                        { t.s(msg::SNAPSHOT_EXPORTED_APPLY) }
                        { " " }
                        <code lang="en">{ format!("{APPLY_COMMAND} {file}") }</code>
                    }
                }
            </p>
            if failures > 0 {
                <p class="bad">
                    <b>{ say!(t, msg::SNAPSHOT_EXPORTED_INCOMPLETE, n = num(failures as u64)) }</b>
                </p>
            }
            <ul>
                for failure in report.failures.iter().take(MAX_FAILURES) {
                    <li class="bad">
                        { format!("{}: {}", failure.object, backup::error(t, &failure.error)) }
                    </li>
                }
                { for report.notes.iter().map(|(note, objects)| item(backup::note(*note), objects)) }
                { for report.left_out.iter().map(|(reason, objects)| item(backup::omission(*reason), objects)) }
                if let Some(sentence) = backup::skipped(t, report) { <li>{ sentence }</li> }
            </ul>
        </>
    }
}
