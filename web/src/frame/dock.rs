//! The dock: the editor, the view's *Details* and the terminals.
//!
//! [`Dock`](layout::Dock) lists their arrangements. The editor and the terminals stay mounted, so they keep
//! their history.

use i18n::{msg, say};
use yew::prelude::*;

use crate::components::editor_pane::EditorPane;
use crate::components::files::{FileButtons, files_button};
use crate::components::splitter::Splitter;
use crate::components::tabs::{TabItem, TabList};
use crate::components::terminal_pane::TerminalPane;
use crate::effects::terminals;
use crate::state::frame::layout::{self, Layout, Mode};
use crate::state::inspected::{Inspected, is_outdated};
use crate::state::page::CommandIntent;
use crate::state::session::{Lifecycle, Session};
use crate::state::view::View;
use crate::state::view::frame::{FrameAction, MAX_TERMINALS, Tab};
use crate::store::Handle;
use crate::ui::{Icon, Ui, icon};
use crate::{dom, views};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub session: Handle<Session>,
    pub view: Handle<View>,
    pub inspected: Inspected,
    pub layout: Layout,
}

#[component(Dock)]
pub fn dock(props: &Props) -> Html {
    let Props { ui, session, view, inspected, layout } = props;
    let (t, frame, column) = (ui.t, &view.frame, layout.dock == layout::Dock::Column);
    let shares_tabs = layout.dock == layout::Dock::Tabs;
    let is_closed = !column && !frame.drawer_open;
    let terminal = Tab::Terminal(frame.terminal);
    let (side_tab, front) = (frame.side_tab, frame.drawer_tab);
    let visible = |tab| {
        let beside =
            layout.two_terminals && [front, tab].iter().all(|tab| matches!(tab, Tab::Terminal(1 | 2)));
        match layout.dock {
            _ if is_closed => false,
            layout::Dock::Column | layout::Dock::Row => tab == side_tab || tab == terminal,
            layout::Dock::Tabs | layout::Dock::Pages => tab == front || beside,
        }
    };

    // The focus follows `vi` or `kubectl edit` to the editor and back. In the drawer, the two swap places.
    let editing = use_mut_ref(|| None);
    use_effect_with(view.editor.doc.terminal(), move |now| match (editing.replace(*now), now) {
        (_, Some(_)) if !column || dom::exists(".xterm:focus-within") => _ = dom::focus(".cm-content"),
        (Some(id), None) if !column || dom::exists(".editor-pane:focus-within") => terminals::focus(id),
        _ => {}
    });

    let detail_title = t.s(msg::DETAIL_TITLE);
    // Until a step's file has arrived, the one before it would pass for it.
    let awaited =
        view.editor.opening.as_deref().filter(|path| ui.in_lesson() && !view.editor.doc.is_file(path));
    let file = awaited.unwrap_or(&view.editor.doc.path).rsplit('/').next().unwrap_or_default();
    let editor = TabItem {
        tab: Tab::Editor,
        title: if !shares_tabs || frame.lesson.needs.file && !layout.narrow {
            file
        } else {
            t.s(msg::EDITOR_TITLE)
        }
        .into(),
        abbreviation: None,
        badge: view.editor.doc.edited.then(|| t.s(msg::EDITOR_UNSAVED)),
    };
    let detail = TabItem { tab: Tab::Detail, title: detail_title.into(), abbreviation: None, badge: None };
    let panels = vec![editor, detail];
    let mut tabs: Vec<TabItem> = (frame.terminals.iter())
        .map(|&id| TabItem {
            tab: Tab::Terminal(id),
            title: say!(t, msg::TERMINAL_NAME, n = id),
            abbreviation: (id > 1).then(|| id.to_string()),
            badge: session.busy(id).then(|| t.s(msg::TERMINAL_BUSY)),
        })
        .collect();
    if shares_tabs {
        tabs.extend(panels.iter().cloned());
    }
    let waiting = |id| view.editor.effects().any(|(_, terminal)| terminal == id);
    let shown_in_editor = |id| visible(Tab::Editor) && view.editor.doc.terminal() == Some(id);
    let other_endpoint = session
        .network()
        .other_endpoint()
        .filter(|_| !session.in_focused_lesson())
        .map(|m| (m.name.clone(), m.client_url.clone()));
    let file_buttons = visible(Tab::Editor).then(|| {
        html! { <FileButtons ui={ui.clone()} doc={view.editor.doc.clone()} ready={session.has_cluster()} /> }
    });
    // A value that the user is changing keeps its mark.
    let unedited = inspected.text.as_ref().filter(|_| !view.editor.doc.edited);
    let is_outdated = unedited.is_some_and(|text| is_outdated(text, &session.path.explanation));
    let editor_value =
        inspected.value.found().filter(|_| !inspected.is_other_object()).or_else(|| inspected.text.clone());
    let covers_view = layout.expanded || layout.dock == layout::Dock::Pages && !is_closed;
    let is_dark = !shares_tabs || matches!(front, Tab::Terminal(_));
    html! {
        <div
            role={if covers_view { "main" } else { "complementary" }}
            class={classes!("dock", is_closed.then_some("closed"), awaited.map(|_| "awaits-file"))}
            aria-label={t.s(msg::DOCK_LABEL)}
            inert={session.lifecycle == Lifecycle::Reopening}
        >
            if column { { width_splitter(props) } }
            <div
                class="card dock-panels"
                id="region-panel"
                hidden={layout.dock != layout::Dock::Row && !panels.iter().any(|panel| visible(panel.tab))}
            >
                if !shares_tabs {
                    <div class="card-head tab-bar">
                        { files_button(ui) }
                        <TabList
                            ui={ui.clone()}
                            label={t.s(msg::DOCK_PANELS)}
                            items={panels.clone()}
                            selected={side_tab}
                        />
                        { file_buttons.clone() }
                    </div>
                }
                <EditorPane
                    ui={ui.clone()}
                    doc={view.editor.doc.clone()}
                    line={view.editor.line_to_show()}
                    text={inspected.text.clone()}
                    value={editor_value}
                    lacks_followed={inspected.is_other_object() || is_outdated}
                    diagnostics={session.diagnostics.clone()}
                    buttons={file_buttons.filter(|_| shares_tabs)}
                    visible={visible(Tab::Editor)}
                />
                if visible(Tab::Detail) {
                    <div class="detail" role="tabpanel" aria-label={detail_title}>
                        { views::detail(ui, session, view, inspected) }
                    </div>
                }
            </div>
            <div class="card dock-terminals" id="region-terminals" data-theme={is_dark.then_some("dark")}>
                if !is_closed && layout.dock != layout::Dock::Pages && !layout.expanded {
                    { height_splitter(props) }
                }
                <div
                    class="card-head tab-bar"
                >
                    if !shares_tabs { { icon(Icon::SquareTerminal) } }
                    <TabList
                        ui={ui.clone()}
                        label={t.s(if shares_tabs { msg::DOCK_LABEL } else { msg::TERMINALS })}
                        items={tabs}
                        selected={if shares_tabs { front } else { terminal }}
                    />
                    { buttons(props, visible(terminal)) }
                </div>
                <div class="terminals">
                    for &id in &frame.terminals {
                        <TerminalPane
                            key={id}
                            ui={ui.clone()}
                            {id}
                            visible={visible(Tab::Terminal(id))}
                            busy={session.busy(id)}
                            paused={session.paused()}
                            waits_for_editor={waiting(id) && !shown_in_editor(id)}
                            other_endpoint={other_endpoint.clone()}
                        />
                    }
                </div>
            </div>
        </div>
    }
}

fn buttons(Props { ui, view, layout, .. }: &Props, terminal_visible: bool) -> Html {
    let (t, frame, id) = (ui.t, &view.frame, view.frame.terminal);
    let button = |name: &'static str, label: AttrValue, picture, onclick: Callback<MouseEvent>| {
        html! {
            <button class="button quiet small" data-do={name} aria-label={&label} title={&label} {onclick}>
                { icon(picture) }
            </button>
        }
    };
    let action = |name, label, picture, action| button(name, t.s(label).into(), picture, ui.on(action));
    let close = ui.on(CommandIntent::CloseTerminal(id));
    let is_drawer = matches!(layout.dock, layout::Dock::Row | layout::Dock::Tabs);
    let (expand, expand_icon) = match layout.expanded {
        true => (msg::TERMINAL_SHRINK, Icon::Minimize2),
        false => (msg::TERMINAL_EXPAND, Icon::Maximize2),
    };
    html! {
        <>
            if frame.terminals.len() < MAX_TERMINALS {
                { action("new-terminal", msg::TERMINAL_NEW, Icon::Plus, FrameAction::NewTerminal) }
            }
            // Lessons and actions type into the first two.
            if id > 2 && terminal_visible {
                { button("close-terminal", say!(t, msg::TERMINAL_CLOSE, n = id).into(), Icon::X, close) }
            }
            <span class="spacer" />
            if terminal_visible && layout.dock != layout::Dock::Pages {
                { action("expand", expand, expand_icon, FrameAction::Expand(!layout.expanded)) }
            }
            if is_drawer {
                <button
                    class="button quiet small"
                    data-do="drawer"
                    aria-label={t.s(msg::DOCK_LABEL)}
                    aria-expanded={frame.drawer_open.to_string()}
                    onclick={ui.on(FrameAction::Drawer(!frame.drawer_open))}
                >
                    { icon(if frame.drawer_open { Icon::ChevronDown } else { Icon::ChevronUp }) }
                </button>
            }
        </>
    }
}

fn width_splitter(Props { ui, layout, .. }: &Props) -> Html {
    let resize = ui.clone();
    let onchange = Callback::from(move |width| resize.dispatch(FrameAction::SideWidth(width)));
    html! {
        <Splitter
            label={ui.t.s(msg::DOCK_WIDTH)}
            vertical=true
            value={layout.side_width}
            range={layout.side_range.clone()}
            {onchange}
        />
    }
}

fn height_splitter(Props { ui, layout, .. }: &Props) -> Html {
    let (resize, in_lesson) = (ui.clone(), layout.mode == Mode::Lesson);
    let onchange = Callback::from(move |height| {
        resize.dispatch(if in_lesson {
            FrameAction::LessonHeight(height)
        } else {
            FrameAction::TerminalHeight(height)
        })
    });
    html! {
        <Splitter
            label={ui.t.s(msg::TERMINAL_HEIGHT)}
            value={layout.terminal_height}
            range={layout.terminal_range.clone()}
            {onchange}
        />
    }
}
