//! The dock's editor tab: the editor, its diagnostics, its buttons and the highlighted field.

use protocol::Diagnostic;
use protocol::query::Value;
use yew::prelude::*;

use super::editor::{EditorBar, ManifestEditor};
use super::field_footer::FieldFooter;
use crate::state::Ptr;
use crate::state::view::Doc;
use crate::ui::{Ui, icon};

/// How many diagnostics are listed.
const LISTED: usize = 3;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub doc: Doc,
    /// The parsed text.
    pub text: Option<Ptr<Value>>,
    /// The same object as it is sent or stored, or else the parsed text.
    pub value: Option<Ptr<Value>>,
    pub diagnostics: Ptr<Vec<Diagnostic>>,
    pub ready: bool,
    pub paused: bool,
    pub visible: bool,
}

#[component(EditorPane)]
pub fn editor_pane(props: &Props) -> Html {
    let Props { ui, doc, .. } = props;
    let name = doc.path.strip_prefix("~/").unwrap_or(&doc.path).to_string();
    html! {
        <div class="editor-pane" role="tabpanel" aria-label={ui.t.s("editor.title")} hidden={!props.visible}>
            <ManifestEditor ui={ui.clone()} doc={doc.clone()} text={props.text.clone()} diagnostics={props.diagnostics.clone()} label={name} seen={props.visible} />
            { problems(props) }
            if props.visible { <FieldFooter ui={ui.clone()} value={props.value.clone()} /> }
            <EditorBar ui={ui.clone()} doc={doc.clone()} ready={props.ready} paused={props.paused} />
        </div>
    }
}

/// Lists the first diagnostics as text, which the editor only underlines.
fn problems(Props { ui, diagnostics, .. }: &Props) -> Html {
    let t = ui.t;
    if diagnostics.is_empty() {
        return Html::default();
    }
    html! {
        <ul class="problems plain" aria-label={t.s("editor.problems")} aria-live="polite" tabindex="0">
            { for diagnostics.iter().take(LISTED).map(|d| html! {
                <li>{ icon("cross") }<span>{ t.f("editor.line", &[("n", d.line.to_string())]) }{ " " }<code lang="en">{ &d.message }</code></span></li>
            }) }
            if diagnostics.len() > LISTED { <li class="lab">{ t.f("editor.more", &[("n", (diagnostics.len() - LISTED).to_string())]) }</li> }
        </ul>
    }
}
