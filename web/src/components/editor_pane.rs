//! The dock's editor tab: the editor, its diagnostics, its buttons and the highlighted field.

use i18n::{msg, say};
use protocol::Diagnostic;
use protocol::query::Value;
use yew::prelude::*;

use super::editor::ManifestEditor;
use super::editor_bar::editor_bar;
use super::field_footer::FieldFooter;
use super::files::files_button;
use crate::state::components::documents::Doc;
use crate::state::ptr::Ptr;
use crate::ui::{Icon, Ui, icon};

/// How many diagnostics are listed.
const LISTED: usize = 3;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub doc: Doc,
    /// The line to move the cursor to.
    pub line: Option<u32>,
    /// The parsed text.
    pub text: Option<Ptr<Value>>,
    /// The same object as it is sent or stored, or else the parsed text.
    pub value: Option<Ptr<Value>>,
    /// Whether the followed value is not in the text, which has another object or an older value.
    pub lacks_followed: bool,
    pub diagnostics: Ptr<Vec<Diagnostic>>,
    /// The file buttons, unless they are in the tab bar.
    pub buttons: Option<Html>,
    pub visible: bool,
}

#[component(EditorPane)]
pub fn editor_pane(props: &Props) -> Html {
    let Props { ui, doc, .. } = props;
    let name = doc.path.strip_prefix("~/").unwrap_or(&doc.path).to_string();
    html! {
        <div
            class="editor-pane"
            role="tabpanel"
            aria-label={ui.t.s(msg::EDITOR_TITLE)}
            hidden={!props.visible}
        >
            if let Some(buttons) = &props.buttons {
                <div class="editor-head">
                    { files_button(ui) }
                    <b class="cut" lang="en">{ &name }</b>
                    { buttons.clone() }
                </div>
            }
            <ManifestEditor
                line={props.line}
                ui={ui.clone()}
                doc={doc.clone()}
                text={props.text.clone()}
                lacks_followed={props.lacks_followed}
                diagnostics={props.diagnostics.clone()}
                label={name}
                seen={props.visible}
            />
            if props.visible { <FieldFooter ui={ui.clone()} value={props.value.clone()} /> }
            { problems(props) }
            { editor_bar(ui, doc) }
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
        <ul class="problems plain" aria-label={t.s(msg::EDITOR_PROBLEMS)} aria-live="polite" tabindex="0">
            for d in diagnostics.iter().take(LISTED) {
                <li>
                    { icon(Icon::X) }
                    <span>
                        { say!(t, msg::EDITOR_LINE, n = d.line) }
                        { " " }
                        <code lang="en">{ &d.message }</code>
                    </span>
                </li>
            }
            if diagnostics.len() > LISTED {
                <li class="label">{ say!(t, msg::EDITOR_MORE, n = diagnostics.len() - LISTED) }</li>
            }
        </ul>
    }
}
