//! The heading of a stored value, which becomes a search field for choosing another key.

use std::rc::Rc;

use i18n::{key_text, msg};
use protocol::lesson::Part;
use protocol::query::Keys;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use crate::components::text_field::TextField;
use crate::state::ptr::Ptr;
use crate::state::view::ViewAction;
use crate::state::views::encryption::EncryptionAction;
use crate::ui::{Icon, Ui, icon, typed};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub side: usize,
    pub key_name: Rc<[u8]>,
    /// The user chose the key. Submitting an empty field returns to the automatic choice.
    pub pinned: bool,
    pub suggestions: Option<Ptr<Keys>>,
}

#[component(KeyPicker)]
pub fn key_picker(props: &Props) -> Html {
    let (t, side) = (props.ui.t, props.side);
    let searching = use_state_eq(|| false);
    let (field, button, refocus) = (use_node_ref(), use_node_ref(), use_mut_ref(|| false));
    use_effect_with(*searching, {
        let (field, button, refocus) = (field.clone(), button.clone(), refocus.clone());
        move |&searching| {
            let target = if searching { Some(field) } else { refocus.take().then_some(button) };
            if let Some(element) = target.and_then(|node| node.cast::<HtmlElement>()) {
                _ = element.focus();
            }
        }
    });
    let view = props.ui.dispatcher.clone();
    let select = Callback::from(move |action| view.dispatch(ViewAction::Encryption(action)));

    if !*searching {
        let name = key_text(&props.key_name);
        let (folder, name) = name.split_at(name.rfind('/').map_or(0, |slash| slash + 1));
        // The first suggestions are the key's neighbours.
        let neighbours = folder.to_owned();
        let onclick = move |_| {
            select.emit(EncryptionAction::CompareSearch(neighbours.clone()));
            searching.set(true);
        };
        return html! {
            <button
                class="key-picker"
                data-part={Part::Values.name()}
                ref={button}
                title={t.s(msg::ENCRYPTION_VALUE_CHOOSE)}
                data-do="choose-value"
                {onclick}
            >
                <span class="visually-hidden">{ t.s(msg::ENCRYPTION_VALUE_CHOOSE) }{ ": " }</span>
                <code class="cut" lang="en"><bdi>{ folder }<b>{ name }</b></bdi></code>
                { icon(Icon::ChevronDown) }
            </button>
        };
    }

    let close = {
        let searching = searching.clone();
        Callback::from(move |()| {
            refocus.replace(true);
            searching.set(false);
        })
    };
    let submit = {
        let (select, close, field, suggestions) =
            (select.clone(), close.clone(), field.clone(), props.suggestions.clone());
        Callback::from(move |()| {
            let Some(text) = field.cast::<HtmlInputElement>().map(|field| field.value()) else { return };
            // Part of a key selects the first suggestion that contains it.
            let keys = || suggestions.iter().flat_map(|keys| &keys.rows).map(|row| row.key.as_slice());
            let found = keys()
                .find(|key| key_text(key) == text)
                .or_else(|| keys().find(|key| key_text(key).contains(&text)));
            select.emit(EncryptionAction::Compare(
                side,
                (!text.is_empty()).then(|| found.unwrap_or(text.as_bytes()).into()),
            ));
            close.emit(());
        })
    };
    let oninput = {
        let submit = submit.clone();
        move |e: InputEvent| {
            // Choosing a suggestion replaces the text, without typing.
            let picked = js_sys::Reflect::get(&e, &"inputType".into()).ok().and_then(|kind| kind.as_string());
            match picked.as_deref() {
                None | Some("insertReplacementText") => submit.emit(()),
                Some(_) => select.emit(EncryptionAction::CompareSearch(typed(&e))),
            }
        }
    };
    let onkeydown = move |e: KeyboardEvent| {
        match e.key().as_str() {
            "Enter" => submit.emit(()),
            "Escape" => close.emit(()),
            _ => return,
        }
        e.prevent_default();
        e.stop_propagation();
    };
    let list = format!("compare-{side}");
    let placeholder =
        t.s(if props.pinned { msg::ENCRYPTION_VALUE_SEARCH_RESET } else { msg::ENCRYPTION_VALUE_SEARCH });
    html! {
        <span class="key-picker" data-part={Part::Values.name()}>
            <TextField>
                <input
                    class="fill"
                    ref={field}
                    list={list.clone()}
                    aria-label={t.s(msg::ENCRYPTION_VALUE_CHOOSE)}
                    {placeholder}
                    {oninput}
                    {onkeydown}
                    onblur={move |_| searching.set(false)}
                />
            </TextField>
            <datalist id={list}>
                for row in props.suggestions.iter().flat_map(|keys| &keys.rows) {
                    <option value={key_text(&row.key)} />
                }
            </datalist>
        </span>
    }
}
