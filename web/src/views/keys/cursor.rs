//! The handle that moves the revision at which all keys are read.

use i18n::{T, msg, say};
use protocol::query::versions::Versions;
use yew::prelude::*;

use crate::components::text_field::TextField;
use crate::state::views::keys::{KeysAction, RevisionError, parse_revision};
use crate::ui::{Icon, Ui, icon};

/// etcd's error for a read after its newest revision.
const FUTURE: &str = "etcdserver: mvcc: required revision is a future revision";

/// Returns a callback that moves the cursor. At the latest revision, it follows new writes.
fn mover(ui: &Ui, versions: &Versions) -> Callback<i64> {
    let (ui, latest) = (ui.clone(), versions.latest);
    Callback::from(move |revision| {
        ui.dispatch(KeysAction::At((1..latest).contains(&revision).then_some(revision)))
    })
}

/// Returns an event handler that moves the cursor to a revision.
pub fn move_to<E: 'static>(ui: &Ui, versions: &Versions, revision: i64) -> Callback<E> {
    mover(ui, versions).reform(move |_| revision)
}

/// Renders the revision as a field, between buttons for the adjacent columns. The arrow keys work on either button.
pub fn handle(ui: &Ui, versions: &Versions) -> Html {
    let (t, go) = (ui.t, mover(ui, versions));
    let ([previous, next], cursor) = (versions.neighbours, versions.cursor);
    let onkeydown = go.filter_reform(move |e: KeyboardEvent| {
        let to = match e.key().as_str() {
            "ArrowLeft" if !e.alt_key() => previous,
            "ArrowRight" if !e.alt_key() => next,
            _ => return None,
        };
        e.prevent_default();
        to
    });
    let onkeydown = Callback::from(move |e| _ = onkeydown.emit(e));
    let button = |name: &'static str, picture, label, to: Option<i64>| {
        html! {
            <button
                data-do={format!("cursor-{name}")}
                aria-label={t.s(label)}
                aria-disabled={to.is_none().to_string()}
                onclick={move_to(ui, versions, to.unwrap_or(cursor))}
                onkeydown={onkeydown.clone()}
            >
                { icon(picture) }
            </button>
        }
    };
    // The button disappears.
    let to_latest =
        move_to(ui, versions, versions.latest).reform(|_| _ = crate::dom::focus("[data-do=cursor-left]"));
    html! {
        <div class={classes!("cursor-handle", next.map(|_| "past"))}>
            { button("left", Icon::ChevronLeft, msg::VERSIONS_PREVIOUS, previous) }
            <span id="revision-label">{ t.s(msg::VERSIONS_CURSOR) }</span>
            <RevisionField {t} {cursor} latest={versions.latest} {go} />
            { button("right", Icon::ChevronRight, msg::VERSIONS_NEXT, next) }
            if next.is_some() {
                <button class="link" data-do="latest" onclick={to_latest}>
                    { t.s(msg::VERSIONS_LATEST) }
                </button>
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct FieldProps {
    t: T,
    cursor: i64,
    latest: i64,
    go: Callback<i64>,
}

/// Keeps what is being typed while other writes move the latest revision.
#[component(RevisionField)]
fn revision_field(FieldProps { t, cursor, latest, go }: &FieldProps) -> Html {
    let draft = use_state(|| None::<String>);
    let value = (*draft).clone().unwrap_or_else(|| cursor.to_string());
    let parsed = draft.as_ref().filter(|text| !text.is_empty()).map(|text| parse_revision(text, *latest));
    let (go, setter, newest) = (go.clone(), draft.setter(), *latest);
    let onchange = move |e: Event| {
        let text = e.target_unchecked_into::<web_sys::HtmlInputElement>().value();
        if let Ok(revision) = parse_revision(&text, newest) {
            setter.set(None);
            go.emit(revision);
        }
    };
    let (style, leave) = (format!("width:{}ch", value.len().clamp(2, 19) + 1), draft.setter());
    html! {
        <>
            <TextField>
                <input
                    id="revision"
                    inputmode="numeric"
                    aria-labelledby="revision-label"
                    {style}
                    {value}
                    {onchange}
                    onblur={move |_| leave.set(None)}
                    oninput={move |e| draft.set(Some(crate::ui::typed(&e)))}
                />
            </TextField>
            if let Some(Err(error)) = parsed {
                <span class="revision-error" role="alert">
                    if error == RevisionError::Future { <code lang="en">{ FUTURE }</code> }
                    { say!(t, msg::VERSIONS_RANGE, revision = latest) }
                </span>
            }
        </>
    }
}
