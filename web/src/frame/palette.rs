//! The command palette (Ctrl K): a searchable list of all actions and their shortcuts, followed by what Learn's
//! search finds.

use predict::turn_on::EXAMPLE;
use protocol::query::RaftRole;
use protocol::worker::ClusterKind;
use protocol::worker::Request;
use protocol::{Fault, ViewKind};
use wasm_bindgen::JsCast;
use yew::prelude::*;

use crate::components::text_field::TextField;
use crate::components::upload;
use crate::dom::{self, reveal};
use crate::effects::prefs::{Prefs, PrefsAction, Theme};
use crate::highlight::use_highlight;
use crate::host::{self, learn::use_search};
use crate::keys::{Keys, VIEW_KEYS};
use crate::links;
use crate::state::components::files::samples;
use crate::state::components::files::upload::UploadTarget;
use crate::state::frame::palette::fits;
use crate::state::frame::rewind::fault_name;
use crate::state::frame::transport::SPEEDS;
use crate::state::frame::transport::primary::Primary;
use crate::state::learn::catalog::{Hit, HitKind};
use crate::state::learn::{Launch, LearnPage};
use crate::state::page::{ClusterIntent, CommandIntent, FileIntent, SteppingIntent};
use crate::state::session::Session;
use crate::state::view::frame::FrameAction;
use crate::state::view::{Panel, View, ViewAction};
use crate::state::views::bytes::{BytesAction, Subject};
use crate::store::Handle;
use crate::ui::{Ui, typed};
use i18n::{Lang, Msg, T, msg, num, say, terms};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub session: Handle<Session>,
    pub view: Handle<View>,
    pub prefs: UseReducerHandle<Prefs>,
    pub keys: Keys,
}

/// Shortcuts: the label, the `KeyboardEvent.key`, whether Shift is held, and the locale key of the action.
const SHORTCUTS: [(&str, &str, bool, Msg); 18] = [
    ("→", "ArrowRight", false, msg::KEY_NEXT),
    ("←", "ArrowLeft", false, msg::KEY_PREVIOUS),
    (".", ".", false, msg::KEY_EVENT),
    (",", ",", false, msg::KEY_BACK),
    ("Home", "Home", false, msg::KEY_FIRST),
    ("End", "End", false, msg::KEY_LAST),
    ("Space", " ", false, msg::KEY_RUN),
    ("T", "t", false, msg::KEY_TABLE),
    ("`", "`", false, msg::KEY_TERMINAL),
    ("F", "f", false, msg::KEY_FIELD),
    ("Shift F", "f", true, msg::KEY_FIELD_BACK),
    ("C", "c", false, msg::PALETTE_COPY),
    ("Shift C", "c", true, msg::PALETTE_COPY_PATH),
    ("[", "[", false, msg::PALETTE_OUT),
    ("]", "]", false, msg::PALETTE_INTO),
    ("G", "g", false, msg::KEY_GO),
    ("Y", "y", false, msg::KEY_PANEL),
    ("P", "p", false, msg::PRESENT_START),
];

/// The shortcuts of buttons, by `data-do` attribute.
const BUTTONS: [(&str, &str); 5] =
    [("save", "Ctrl S"), ("deliver", "D"), ("drop", "X"), ("duplicate", "U"), ("link", "K")];

/// An entry of the palette.
struct Action {
    name: String,
    /// Additional search keywords.
    find: String,
    key: &'static str,
    act: Callback<()>,
}

fn actions(props: &Props, field: bool) -> Vec<Action> {
    let (ui, t) = (&props.ui, props.ui.t);
    let mut all: Vec<Action> = Vec::new();
    let mut add = |name: String, key: &'static str, act: Callback<()>| {
        all.push(Action { name, find: String::new(), key, act });
    };
    let view = |action: fn() -> ViewAction| {
        let view = props.ui.dispatcher.clone();
        Callback::from(move |()| view.dispatch(action()))
    };
    let name = Primary::of(&props.session, &props.view).label(t, &props.session, &props.view);
    add(name, "Ctrl ⏎", ui.on(SteppingIntent::Primary));
    for (at, view_kind) in ViewKind::ALL.into_iter().enumerate() {
        let view = props.ui.dispatcher.clone();
        let key = VIEW_KEYS.get(at).copied().unwrap_or_default();
        let name = say!(t, msg::PALETTE_VIEW, view = t.s(terms::view(view_kind)));
        add(name, key, Callback::from(move |()| view.dispatch(ViewAction::Open(view_kind))));
    }
    add(t.s(msg::START_SHOW).to_string(), "", ui.on(SteppingIntent::ShowStart));
    // Copying a field and moving to its neighbours require a highlighted field.
    let about_field = [msg::PALETTE_COPY, msg::PALETTE_COPY_PATH, msg::PALETTE_OUT, msg::PALETTE_INTO];
    for (shown, key, shift, name) in
        SHORTCUTS.into_iter().filter(|(.., name)| field || !about_field.contains(name))
    {
        let keys = props.keys.clone();
        add(t.s(name).into(), shown, Callback::from(move |()| _ = keys.press(key, shift)));
    }
    let keys = props.keys.clone();
    add(t.s(msg::KEY_TERMINAL_NEXT).into(), "Ctrl `", Callback::from(move |()| keys.terminal(Some(0))));
    let keys = props.keys.clone();
    add(t.s(msg::KEY_ESCAPE).into(), "Esc", Callback::from(move |()| keys.escape()));
    add(t.s(msg::KEY_REGION).into(), "F6", Callback::from(|()| dom::next_region(true)));
    add(t.s(msg::SOURCE_OWN).to_string(), "", {
        let view = props.ui.dispatcher.clone();
        Callback::from(move |()| {
            view.dispatch(ViewAction::Bytes(BytesAction::Subject(Subject::Pasted)));
            view.dispatch(ViewAction::Show(ViewKind::Bytes));
        })
    });
    let panels = [
        (Panel::Files, msg::PANEL_FILES, ""),
        (Panel::Cluster, msg::CLUSTER_TITLE, ""),
        (Panel::Glossary, msg::GLOSSARY_TITLE, ""),
        (Panel::Help, msg::HELP_TITLE, "?"),
    ];
    for (panel, name, key) in panels {
        let view = props.ui.dispatcher.clone();
        add(t.s(name).into(), key, Callback::from(move |()| view.dispatch(ViewAction::Panel(Some(panel)))));
    }
    for (name, what) in samples::all() {
        let label = say!(t, msg::PALETTE_OPEN, name, what = t.s(what));
        add(label, "", ui.on(FileIntent::Open(format!("~/{name}"), None)));
    }
    let server = &ui.server;
    let target = server.encryption_target();
    match props.session.cluster.encryption.is_empty() {
        _ if !props.session.has_api_server() => {}
        true => add(
            t.s(msg::ENCRYPTION_OPEN).to_string(),
            "",
            ui.on(ClusterIntent::Encrypt(Some(EXAMPLE.into()), target)),
        ),
        false => add(t.s(msg::ENCRYPTION_OFF).to_string(), "", ui.on(ClusterIntent::Encrypt(None, target))),
    }
    add(say!(t, msg::CACHE_RESTART, name = server.name), "", ui.on(ClusterIntent::RestartServer));
    add(t.s(msg::TERMINAL_NEW).to_string(), "", view(|| ViewAction::Frame(FrameAction::NewTerminal)));
    add(t.s(msg::LESSON_FILE).to_string(), "", upload::on_click(ui, UploadTarget::Exercise));
    add(t.s(msg::UNDO_ACTION).to_string(), "", ui.on(Request::UndoAction));
    if props.session.is_copy() {
        add(t.s(msg::TABS_TAKE_OVER).to_string(), "", ui.on(Request::TakeOver));
    }
    if props.session.lesson.is_some() {
        add(t.s(msg::LESSON_LEAVE).to_string(), "", ui.on(Request::LeaveGuest));
    } else if !matches!(props.session.kind, ClusterKind::Own | ClusterKind::StandIn) {
        add(t.s(msg::CLUSTER_OWN).to_string(), "", ui.on(Request::LeaveGuest));
    }
    for lang in Lang::ALL.into_iter().filter(|l| *l != props.prefs.lang) {
        let prefs = props.prefs.dispatcher();
        add(
            lang.own_name().to_string(),
            "",
            Callback::from(move |()| prefs.dispatch(PrefsAction::Lang(lang))),
        );
    }
    for theme in Theme::ALL.into_iter().filter(|theme| *theme != props.prefs.theme) {
        let prefs = props.prefs.dispatcher();
        let name = say!(t, msg::THEME_LABEL, name = t.s(theme.key()));
        add(name, "", Callback::from(move |()| prefs.dispatch(PrefsAction::Theme(theme))));
    }
    all.extend(keyword_actions(props));
    all
}

/// Returns the actions that have search keywords, in both the current language and English.
fn keyword_actions(props: &Props) -> Vec<Action> {
    let (ui, t) = (&props.ui, props.ui.t);
    let mut all = Vec::new();
    let words = |find: Msg| [t, T(Lang::En)].map(|t| t.s(find)).join(" ");
    let lessons = props.ui.dispatcher.clone();
    all.push(Action {
        name: t.s(msg::LEARN_TITLE).to_string(),
        find: words(msg::FIND_LEARN),
        key: "L",
        act: Callback::from(move |()| lessons.dispatch(ViewAction::Learn(Some(LearnPage::Index)))),
    });
    let mut add = |find: Msg, name: String, act: Callback<()>| {
        all.push(Action { name, find: words(find), key: "", act });
    };
    add(msg::FIND_SHARE, t.s(msg::CLUSTER_SHARE).to_string(), ui.on(ClusterIntent::Share));
    add(msg::FIND_EXPORT, t.s(msg::CLUSTER_EXPORT).to_string(), ui.on(Request::ExportCluster));
    add(msg::FIND_IMPORT, t.s(msg::CLUSTER_IMPORT).to_string(), upload::on_click(ui, UploadTarget::Cluster));
    // Resetting deletes the cluster, so this only opens the panel that has the warning and the button.
    let view = props.ui.dispatcher.clone();
    let open_panel = move |()| view.dispatch(ViewAction::Panel(Some(Panel::Cluster)));
    add(msg::FIND_RESET, t.s(msg::CLUSTER_RESET).to_string(), open_panel.into());
    if props.view.shows_view() {
        add(msg::FIND_PICTURE, t.s(msg::MENU_PICTURE).into(), ui.on(ClusterIntent::SavePicture));
    }
    if host::has_links() {
        let (name, code) = match &props.session.scenario {
            Some(scenario) => (msg::PALETTE_EMBED_ANSWER, links::scenario_embed_code(&scenario.answer, t.0)),
            None => (msg::PALETTE_EMBED, links::view_embed_code(props.view.view_kind)),
        };
        add(
            msg::FIND_EMBED,
            t.s(name).into(),
            Callback::from(move |()| host::then(host::copy(&code), |_| {})),
        );
    }
    let cluster = &props.session.cluster;
    if let Some(revision) = cluster.source.copy().map(|copy| copy.revision) {
        let compact = format!("etcdctl compact {revision}");
        add(
            msg::FIND_COMPACT,
            say!(t, msg::PALETTE_COMPACT, n = num(revision)),
            ui.on(CommandIntent::Run(compact)),
        );
    }
    let leader = cluster.leader().map(|m| &m.name);
    let mut add_fault = |find, fault: Fault| {
        let name = match &fault {
            Fault::Crash { process } if leader == Some(process) => say!(t, msg::FAULT_LEADER, process),
            _ => fault_name(t, &fault),
        };
        add(find, name, ui.on(fault));
    };
    for p in &cluster.processes {
        let process = p.name.clone();
        add_fault(
            msg::FIND_CRASH,
            if p.alive { Fault::Crash { process } } else { Fault::Restart { process } },
        );
    }
    for host in &cluster.hosts {
        add_fault(msg::FIND_CRASH, super::hosts::toggle(t, host).1);
    }
    for p in cluster.processes.iter().filter(|p| p.alive) {
        let process = p.name.clone();
        add_fault(
            msg::FIND_PAUSE,
            if p.paused { Fault::Resume { process } } else { Fault::Pause { process } },
        );
    }
    for m in cluster.members.iter().filter(|m| m.role == RaftRole::Follower) {
        add_fault(msg::FIND_LEAD, Fault::Lead { process: m.name.clone() });
    }
    // These act on both directions of a link. The Raft view can cut a single direction.
    for l in cluster.links.iter().filter(|l| l.from < l.to) {
        let (from, to, both) = (l.from.clone(), l.to.clone(), true);
        let is_cut = l.cut || cluster.links.iter().any(|b| b.from == l.to && b.to == l.from && b.cut);
        add_fault(
            msg::FIND_NETWORK,
            if is_cut { Fault::Heal { from, to, both } } else { Fault::Cut { from, to, both } },
        );
    }
    for (speed, shown) in SPEEDS.into_iter().filter(|(speed, _)| *speed != props.view.cluster.speed) {
        let name = format!("{}: {shown}", t.s(msg::CLOCK_SPEED));
        add(msg::FIND_SPEED, name, ui.on(SteppingIntent::Speed(speed)));
    }
    all
}

/// Returns the action that opens a result of the search.
fn open_hit(ui: &Ui, Hit { kind, id, title, .. }: Hit) -> Action {
    let (label, action): (_, fn(String) -> ViewAction) = match kind {
        HitKind::Answer => (msg::SEARCH_ANSWER, |id| ViewAction::Learn(Some(LearnPage::Answer(id)))),
        HitKind::Lesson => (msg::SEARCH_LESSON, |id| ViewAction::Launch(Some(Launch::Lesson(id)))),
        HitKind::Term => (msg::GLOSSARY_TITLE, ViewAction::Glossary),
    };
    let (name, view) = (format!("{}: {title}", ui.t.s(label)), ui.dispatcher.clone());
    Action {
        name,
        find: String::new(),
        key: "",
        act: Callback::from(move |()| view.dispatch(action(id.clone()))),
    }
}

/// A visible button, with its label and the label of its region.
#[derive(Clone, PartialEq)]
struct Button {
    name: String,
    place: String,
    key: &'static str,
    element: web_sys::HtmlElement,
}

/// Returns the visible, enabled buttons. Those that share a label are ambiguous and are omitted.
fn buttons() -> Vec<Button> {
    let document = web_sys::window().and_then(|w| w.document());
    let all = document
        .and_then(|d| d.query_selector_all("button.button:enabled:not(.quiet),button[data-do]:enabled").ok());
    let aria_label = |e: &web_sys::Element| e.get_attribute("aria-label");
    let read = |at| {
        let element: web_sys::HtmlElement = all.as_ref()?.item(at)?.dyn_into().ok()?;
        let excluded = element.closest("#region-transport,.top,.view-menu").ok()?.is_some()
            || element.offset_width() == 0;
        let place = element.parent_element().and_then(|e| e.closest("[aria-label]").ok()?);
        let name = aria_label(&element).or_else(|| element.text_content())?;
        let what = element.get_attribute("data-do");
        let key = BUTTONS.iter().find(|(it, _)| what.as_deref() == Some(it)).map_or("", |(_, key)| key);
        let place = place.and_then(|e| aria_label(&e)).unwrap_or_default();
        (!excluded).then_some(Button { name, place, key, element })
    };
    let found: Vec<Button> = (0..all.as_ref().map_or(0, |all| all.length())).filter_map(read).collect();
    found.iter().filter(|a| found.iter().filter(|b| a.name == b.name).count() == 1).cloned().collect()
}

#[component(Palette)]
pub fn palette(props: &Props) -> Html {
    let t = props.ui.t;
    let highlight = use_highlight();
    let text = use_state(String::new);
    let chosen = use_state(|| 0usize);
    let field = use_node_ref();
    // The palette takes the focus, and restores it on closing.
    {
        let field = field.clone();
        use_effect_with((), move |_| {
            let active = web_sys::window().and_then(|w| w.document()).and_then(|d| d.active_element());
            if let Some(field) = field.cast::<web_sys::HtmlElement>() {
                let _ = field.focus();
            }
            move || {
                // An action may have moved the focus.
                let here = web_sys::window().and_then(|w| w.document()).and_then(|d| d.active_element());
                let free = here
                    .is_none_or(|e| e.tag_name() == "BODY" || e.closest(".palette").ok().flatten().is_some());
                let back = active.filter(|_| free).and_then(|a| a.dyn_into::<web_sys::HtmlElement>().ok());
                if let Some(element) = back {
                    let _ = element.focus();
                }
            }
        });
    }
    use_effect_with(*chosen, |at| reveal(&format!("#do-{at}")));
    let buttons = use_memo((), |()| buttons());
    let mut all = actions(props, highlight.chosen().is_some());
    let others = buttons.iter().filter(|b| !all.iter().any(|a| a.name == b.name)).map(|b| {
        let element = b.element.clone();
        let name = format!("{}: {}", b.place, b.name);
        Action { name, find: String::new(), key: b.key, act: Callback::from(move |()| element.click()) }
    });
    let others: Vec<Action> = others.collect();
    all.extend(others);
    let mut list: Vec<Action> =
        all.into_iter().filter(|a| fits(&format!("{} {}", a.name, a.find), &text)).collect();
    let hits = use_search(t.0, (*text).clone().into());
    list.extend(hits.iter().flat_map(|hits| hits.iter()).map(|hit| open_hit(&props.ui, hit.clone())));
    if list.is_empty() && hits.is_some() {
        let view = props.ui.dispatcher.clone();
        let act = Callback::from(move |()| view.dispatch(ViewAction::Learn(Some(LearnPage::Answers))));
        list.push(Action { name: t.s(msg::PALETTE_NONE).into(), find: String::new(), key: "", act });
    }
    let count = list.len();
    let at = (*chosen).min(count.saturating_sub(1));
    let close = {
        let view = props.ui.dispatcher.clone();
        move || view.dispatch(FrameAction::Palette(false))
    };
    let oninput = {
        let (text, chosen) = (text.clone(), chosen.clone());
        Callback::from(move |e: InputEvent| {
            text.set(typed(&e));
            chosen.set(0);
        })
    };
    let names: Vec<(String, &'static str)> = list.iter().map(|a| (a.name.clone(), a.key)).collect();
    let list = std::rc::Rc::new(list);
    let act = {
        let (close, list) = (close.clone(), list.clone());
        Callback::from(move |at: usize| {
            close();
            if let Some(action) = list.get(at) {
                action.act.emit(());
            }
        })
    };
    let onkeydown = {
        let (act, close, chosen) = (act.clone(), close.clone(), chosen.clone());
        Callback::from(move |e: KeyboardEvent| {
            if e.is_composing() {
                return;
            }
            match e.key().as_str() {
                "ArrowDown" => chosen.set((at + 1) % count.max(1)),
                "ArrowUp" => chosen.set((at + count.max(1) - 1) % count.max(1)),
                "Enter" => act.emit(at),
                "Escape" | "Tab" => close(),
                _ => return,
            }
            e.prevent_default();
            e.stop_propagation();
        })
    };
    let away = Callback::from(move |_: FocusEvent| close());
    html! {
        <div class="palette" role="dialog" aria-label={t.s(msg::PALETTE_TITLE)} onfocusout={away}>
            <TextField>
                <input
                    ref={field}
                    type="text"
                    role="combobox"
                    aria-expanded="true"
                    aria-controls="do"
                    aria-autocomplete="list"
                    aria-activedescendant={format!("do-{at}")}
                    aria-label={t.s(msg::PALETTE_TITLE)}
                    placeholder={t.s(msg::PALETTE_HINT)}
                    value={(*text).clone()}
                    {oninput}
                    {onkeydown}
                />
            </TextField>
            <ul id="do" role="listbox" aria-label={t.s(msg::PALETTE_TITLE)}>
                { for names.into_iter().enumerate().map(|(i, (name, key))| {
                    let act = act.clone();
                    // Keep the focus in the input, because losing it closes the palette.
                    let pick = Callback::from(move |e: MouseEvent| { e.prevent_default(); act.emit(i); });
                    html! {
                        <li
                            id={format!("do-{i}")}
                            role="option"
                            aria-selected={(i == at).to_string()}
                            onmousedown={pick}
                        >
                            <span>{ name }</span>
                            if !key.is_empty() { <kbd>{ key }</kbd> }
                        </li>
                    }
                }) }
            </ul>
        </div>
    }
}
