//! One terminal tab: the xterm.js screen, and a note when its command cannot proceed.

use i18n::{msg, say};
use protocol::Input;
use protocol::TermId;
use protocol::query::CommandWritesQuery;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

use crate::effects::query::use_query;
use crate::effects::terminals;
use crate::host::{self, Hooks};
use crate::state::components::documents::DocumentAction;
use crate::state::page::SteppingIntent;
use crate::state::view::ViewAction;
use crate::state::view::frame::FrameAction;
use crate::state::views::changes::ChangesAction;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub id: TermId,
    pub visible: bool,
    /// A command is running.
    pub busy: bool,
    pub paused: bool,
    /// The command waits for a document that the editor is not showing.
    pub waits_for_editor: bool,
    /// The name and endpoint of a member that can serve, while etcdctl's default endpoint is stopped.
    pub other_endpoint: Option<(String, String)>,
}

#[component(TerminalPane)]
pub fn terminal_pane(props: &Props) -> Html {
    let (t, id) = (props.ui.t, props.id);
    let writes =
        use_query((props.visible && !props.ui.in_lesson()).then_some(CommandWritesQuery { term: id }));
    let writes = writes.found().filter(|_| !props.busy);
    let name = say!(t, msg::TERMINAL_NAME, n = id);
    html! {
        <div
            class={classes!("terminal", (!props.visible).then_some("inactive"))}
            role="tabpanel"
            data-theme="dark"
            aria-label={name.clone()}
        >
            <Screen ui={props.ui.clone()} {id} label={name} />
            if let Some((member, endpoint)) = props.other_endpoint.as_ref().filter(|_| !props.busy) {
                <p class="command-writes" role="note">
                    { say!(t, msg::TERMINAL_UNREACHED, endpoint, member) }
                </p>
            } else if let Some(totals) = writes {
                <p class="command-writes">
                    { i18n::changes::after_command(t, &totals) }
                    { " " }
                    <button
                        class="link"
                        data-do="show-changes"
                        onclick={props.ui.on(SteppingIntent::OpenChanges(ChangesAction::Scope(Some(totals.scope))))}
                    >
                        { t.s(msg::CHANGES_SHOW) }
                    </button>
                </p>
            }
            if let Some(note) = note(props) { { note } }
        </div>
    }
}

fn note(props: &Props) -> Option<Html> {
    let id = props.id;
    let t = props.ui.t;
    let content = match props.busy {
        true if props.waits_for_editor => html! {
            <button
                class="link"
                data-do="asked"
                onclick={props.ui.on(ViewAction::Editor(DocumentAction::ShowQueued(id)))}
            >
                { t.s(msg::TERMINAL_ASKED) }
            </button>
        },
        true if props.paused => html! {
            <>
                { t.s(msg::TERMINAL_PAUSED) }
                { " " }
                <button class="link" data-do="run-terminal" onclick={props.ui.on(SteppingIntent::Run)}>
                    { t.s(msg::DO_RESUME) }
                </button>
            </>
        },
        _ => return None,
    };
    Some(html! { <p class="terminal-note">{ content }</p> })
}

#[derive(Properties, PartialEq)]
struct ScreenProps {
    ui: Ui,
    id: TermId,
    label: AttrValue,
}

/// The closures a terminal calls; they live as long as it does.
struct Closures {
    _line: Closure<dyn FnMut(String)>,
    _interrupt: Closure<dyn FnMut()>,
    _eof: Closure<dyn FnMut()>,
    _complete: Closure<dyn FnMut(String, u32)>,
    _leave: Closure<dyn FnMut(bool)>,
    _used: Closure<dyn FnMut(u16)>,
}

#[component(Screen)]
fn screen(props: &ScreenProps) -> Html {
    let node = use_node_ref();
    let closures = use_mut_ref(|| None::<Closures>);
    // The terminal fills these in.
    let printed = say!(props.ui.t, msg::TERMINAL_PRINTED, n = "{n}", last = "{last}");
    let ended = say!(props.ui.t, msg::TERMINAL_ENDED, list = "{list}");
    {
        let (node, id, label, ui) = (node.clone(), props.id, props.label.clone(), props.ui.clone());
        use_effect_with((), move |_| {
            let [page, interrupter, ender] = [(); 3].map(|()| ui.dispatcher.clone());
            let line = Closure::<dyn FnMut(String)>::new(move |line| terminals::enter(&page, id, line));
            let interrupt =
                Closure::<dyn FnMut()>::new(move || interrupter.dispatch(Input::TermInterrupt { term: id }));
            let eof = Closure::<dyn FnMut()>::new(move || ender.dispatch(Input::TermEof { term: id }));
            let complete =
                Closure::<dyn FnMut(String, u32)>::new(move |line, at| terminals::complete(id, line, at));
            let leave = Closure::<dyn FnMut(bool)>::new(crate::dom::next_region);
            let used = Closure::<dyn FnMut(u16)>::new(move |rows| ui.dispatch(FrameAction::Rows(id, rows)));
            if let Some(element) = node.cast::<web_sys::HtmlElement>() {
                let hooks = Hooks::new()
                    .function("line", line.as_ref().unchecked_ref())
                    .function("interrupt", interrupt.as_ref().unchecked_ref())
                    .function("eof", eof.as_ref().unchecked_ref())
                    .function("complete", complete.as_ref().unchecked_ref())
                    .function("leave", leave.as_ref().unchecked_ref())
                    .function("used", used.as_ref().unchecked_ref())
                    .value("label", label.as_str())
                    .value("printed", printed)
                    .value("ended", ended)
                    .js();
                host::then(host::open_term(&element, &hooks), move |term| {
                    terminals::attach(id, term.unchecked_into())
                });
            }
            *closures.borrow_mut() = Some(Closures {
                _line: line,
                _interrupt: interrupt,
                _eof: eof,
                _complete: complete,
                _leave: leave,
                _used: used,
            });
            move || {
                terminals::detach(id);
                drop(closures.borrow_mut().take());
            }
        });
    }
    html! { <div class="terminal-screen" ref={node} data-term={props.id.to_string()} /> }
}
