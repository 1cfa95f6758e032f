//! The form for decoding bytes from elsewhere: paste, drop or choose a file, with the key and configuration to decrypt it.

use std::rc::Rc;

use yew::prelude::*;

use crate::actions::decoder;
use crate::state::view::{Own, ViewAction};
use crate::ui::{Ui, typed};
use i18n::num;

/// The longest input shown in the text area, in bytes. A browser lays all of it out on every key press.
const MAX_SHOWN: usize = 64 * 1024;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub own: Rc<Own>,
    /// Leaves room for the decoded value below.
    pub small: bool,
}

#[component(DecoderForm)]
pub fn decoder_form(props: &Props) -> Html {
    let t = props.ui.t;
    let set = {
        let (view, own) = (props.ui.view.clone(), props.own.clone());
        move |f: &dyn Fn(&mut Own)| {
            let mut next = (*own).clone();
            f(&mut next);
            view.dispatch(ViewAction::Own(next.into()));
        }
    };
    let load = {
        let set = set.clone();
        move |data: Rc<[u8]>| set(&|o| (o.data, o.number) = (data.clone(), o.number + 1))
    };
    let write = {
        let load = load.clone();
        Callback::from(move |e: InputEvent| load(typed(&e).as_bytes().into()))
    };
    // A long paste bypasses the text area.
    let paste = {
        let load = load.clone();
        Callback::from(move |e: Event| {
            let data = decoder::pasted(&e);
            if data.len() > MAX_SHOWN {
                e.prevent_default();
                load(data.into());
            }
        })
    };
    let key = {
        let set = set.clone();
        Callback::from(move |e: InputEvent| {
            let text = typed(&e);
            set(&|o| o.key = text.clone());
        })
    };
    let config = {
        let set = set.clone();
        Callback::from(move |e: InputEvent| {
            let text = typed(&e);
            set(&|o| o.config = text.clone());
        })
    };
    let take = move |data: Vec<u8>| load(data.into());
    let drop = {
        let (ui, take) = (props.ui.clone(), take.clone());
        Callback::from(move |e: DragEvent| decoder::read_dropped(&ui, &e, take.clone()))
    };
    let over = Callback::from(|e: DragEvent| e.prevent_default());
    let ui = props.ui.clone();
    let pick = Callback::from(move |_: MouseEvent| decoder::read_chosen(&ui, take.clone()));
    // Only the length of long or binary input is shown.
    let short = Some(&*props.own.data).filter(|d| d.len() <= MAX_SHOWN);
    let text = short
        .and_then(|d| std::str::from_utf8(d).ok())
        .filter(|t| !t.contains('\0'))
        .unwrap_or_default()
        .to_string();
    let file = text.is_empty() && !props.own.data.is_empty();
    html! {
        <div class={classes!("own", props.small.then_some("small"))} data-dropzone="" ondrop={drop} ondragover={over}>
            <label><span class="lab">{ t.s("own.bytes") }{ if file { format!(" · {}", t.f("own.file", &[("n", num(props.own.data.len() as u64))])) } else { String::new() } }</span>
                <textarea class="mono area" data-do="paste" lang="en" spellcheck="false" autocomplete="off" value={text} oninput={write} onpaste={paste} placeholder={"00000000  6b 38 73 00 …  |k8s.…|"} /></label>
            <div class="more">
                <button class="btn sm" onclick={pick}>{ t.s("own.open") }</button>
                <label><span class="lab">{ t.s("own.key") }</span><input class="mono" lang="en" spellcheck="false" autocomplete="off" value={props.own.key.clone()} oninput={key} placeholder={"/registry/secrets/default/…"} /></label>
                <label><span class="lab">{ t.s("own.config") }</span><textarea class="mono area" data-do="config" lang="en" spellcheck="false" autocomplete="off" value={props.own.config.clone()} oninput={config} placeholder={"kind: EncryptionConfiguration"} /></label>
            </div>
        </div>
    }
}
