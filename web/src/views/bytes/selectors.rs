//! The selectors of a key and its revision, or of a request's stage.

use std::rc::Rc;

use i18n::{key_text, msg, say};
use protocol::query::{Key, Keys, Path, StageSpan};
use trace::Stage;
use yew::prelude::*;

use super::Props;
use crate::components::text_field::TextField;
use crate::evidence::Item;
use crate::state::view::ViewAction;
use crate::state::views::bytes::{BytesAction, Subject};
use crate::state::views::keys::KeysAction;
use crate::ui::typed;

/// Names a span by its stage. A repeated stage is qualified by its process, watcher or attempt.
fn stage(path: &Path, span: &StageSpan) -> String {
    let others = || path.spans.iter().filter(|s| s.stage == span.stage);
    let name = span.stage.name();
    match (others().any(|s| s.process != span.process), span.attributes.watcher(), span.attributes.attempt())
    {
        (true, ..) => format!("{name}, {}", span.process),
        (_, Some(client), _) if others().count() > 1 => format!("{name}, {client}"),
        (.., 2..) => format!("{name}, {}", span.attributes.attempt()),
        _ => name.into(),
    }
}

/// Returns the spans that have a payload, one for each name.
fn stages(path: &Path) -> Vec<(String, &StageSpan)> {
    let has_payload = |s: &&StageSpan| {
        s.passed && (s.stage == Stage::DbPage || s.before.or(s.after).is_some_and(|n| n > 0))
    };
    let mut out: Vec<(String, &StageSpan)> = Vec::new();
    for span in path.spans.iter().filter(has_payload) {
        let name = stage(path, span);
        if out.iter().all(|(known, _)| *known != name) {
            out.push((name, span));
        }
    }
    out
}

/// Renders the selector of the request's stage.
pub fn request(props: &Props) -> Html {
    let (t, view, shown) = (props.ui.t, props.ui.dispatcher.clone(), &props.path.request);
    if shown.trace == 0 {
        return Html::default();
    }
    let at = move |e: Event| {
        let span = e.target_unchecked_into::<web_sys::HtmlSelectElement>().value().parse().ok();
        view.dispatch(ViewAction::Bytes(BytesAction::Span(span)));
    };
    html! {
        <label class="label">
            { t.s(msg::BYTES_STAGE) }
            { " " }
            <select autocomplete="off" class="pick mono" data-do="stage" onchange={at}>
                <option value="" selected={props.span.is_none()}>{ t.s(msg::BYTES_STAGE_LAST) }</option>
                for (name, s) in stages(&props.path) {
                    <option lang="en" value={s.span.to_string()} selected={props.span == Some(s.span)}>
                        { name }
                    </option>
                }
            </select>
        </label>
    }
}

/// Says where the bytes are from, if that is not to be chosen.
pub fn fixed(props: &Props) -> Html {
    let (t, value) = (props.ui.t, props.value.as_ref());
    let key = match props.subject {
        Subject::Stored => props.key_name.as_deref().map(key_text),
        _ => value.filter(|value| value.row.is_some()).map(|value| value.title.clone()),
    };
    let revision = value.and_then(|value| value.revision).map(|n| say!(t, msg::LABEL_REVISION, n));
    html! {
        if let Some(key) = key {
            <code lang="en" data-part={Item::Key.name()}>{ key }</code>
            <span class="label">{ revision }</span>
        } else if value.is_some_and(|value| props.is_stage(value)) {
            <span class="label">{ t.s(msg::BYTES_AT_STAGE) }</span>
        }
    }
}

/// Renders the selectors for the key and its revision.
pub fn stored(props: &Props, history: Option<&Key>, suggestions: Option<&Keys>) -> Html {
    let t = props.ui.t;
    let view = props.ui.dispatcher.clone();
    let key = Callback::from(move |e: Event| {
        if let Some(input) = e.target_dyn_into::<web_sys::HtmlInputElement>() {
            let text = input.value();
            let key = (!text.is_empty()).then(|| Rc::from(text.as_bytes()));
            view.dispatch(KeysAction::Select(key));
        }
    });
    let view = props.ui.dispatcher.clone();
    let at = Callback::from(move |e: Event| {
        if let Some(select) = e.target_dyn_into::<web_sys::HtmlSelectElement>() {
            view.dispatch(KeysAction::Revision(select.value().parse().ok()));
        }
    });
    let view = props.ui.dispatcher.clone();
    let typing = Callback::from(move |e| view.dispatch(KeysAction::Typing(typed(&e))));
    let name = props.typing.clone().or(props.key_name.as_deref().map(key_text)).unwrap_or_default();
    let history = history.filter(|k| Some(k.key.as_slice()) == props.key_name.as_deref());
    let revisions: Vec<_> = history.iter().flat_map(|k| k.history.iter().rev()).collect();
    // The row that was current at the selected revision.
    let shown = revisions.iter().map(|r| r.mod_revision).find(|r| props.revision.is_none_or(|at| *r <= at));
    html! {
        <>
            <TextField>
                <input
                    class="prefix mono"
                    data-part={Item::Key.name()}
                    lang="en"
                    aria-label={t.s(msg::KEYS_KEY)}
                    value={name}
                    oninput={typing}
                    onchange={key}
                    list="suggestions"
                    placeholder="/registry/…"
                />
            </TextField>
            <datalist id="suggestions">
                for row in suggestions.iter().flat_map(|keys| &keys.rows) {
                    <option value={key_text(&row.key)} />
                }
            </datalist>
            if !revisions.is_empty() {
                <label class="label">
                    { t.s(msg::BYTES_REVISION) }
                    { " " }
                    <select autocomplete="off" class="pick mono" onchange={at}>
                        for r in revisions.iter() {
                            <option
                                value={r.mod_revision.to_string()}
                                selected={Some(r.mod_revision) == shown}
                            >
                                if r.version > 0 {
                                    { r.mod_revision }
                                } else {
                                    { say!(t, msg::BYTES_REVISION_DELETED, revision = r.mod_revision) }
                                }
                            </option>
                        }
                        // The selected revision is older than every version.
                        if let Some(revision) = props.revision.filter(|_| shown.is_none()) {
                            <option selected=true>{ revision }</option>
                        }
                    </select>
                </label>
            }
        </>
    }
}
