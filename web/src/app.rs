//! The root component. It owns the page's state and arranges the frame.

use std::cell::RefCell;

use yew::prelude::*;

use crate::components::files::FileDialog;
use crate::components::glossary::{Glossary, use_glossary};
use crate::components::lesson::LessonPanel;
use crate::components::lesson::name::NameDialog;
use crate::components::notice;
use crate::components::presenter::{KeyHint, Presenter};
use crate::components::upload;
use crate::effects;
use crate::effects::prefs::{self, Prefs};
use crate::effects::query;
use crate::effects::terminals;
use crate::frame::dock::Dock;
use crate::frame::main_area::MainArea;
use crate::frame::navigation::{self, Rail, ViewMenu};
use crate::frame::palette::Palette;
use crate::frame::panels::Sheet;
use crate::frame::snapshot_screen::SnapshotScreen;
use crate::frame::status;
use crate::frame::top_bar::TopBar;
use crate::highlight::DefaultField;
use crate::host;
use crate::keys::Keys;
use crate::learn::Learn;
use crate::learn::scenario::ScenarioBar;
use crate::state::components::api_server::SelectedServer;
use crate::state::components::files::upload::UploadTarget;
use crate::state::frame::layout::{self, Layout, Mode};
use crate::state::frame::parts::ViewParts;
use crate::state::frame::place::Place;
use crate::state::frame::teaching::Teaching;
use crate::state::highlight::Highlight;
use crate::state::learn::Guidance;
use crate::state::ptr::Ptr;
use crate::state::view::frame::Tab;
use crate::store::{Setter, Store, use_page};
use crate::teach::editor::ExerciseEditor;
use crate::teach::slide::SlidePanels;
use crate::teach::{self, Teach};
use crate::ui::Ui;
use i18n::{T, msg, terms};

/// Owns the highlighted field outside the frame, so that moving the pointer renders only the components that show
/// fields.
#[component(App)]
pub fn app() -> Html {
    let highlight = use_reducer(Store::<Highlight>::default);
    let latest = use_memo((), |()| Ptr::<RefCell<Highlight>>::default());
    latest.replace((*highlight).clone());
    html! {
        <ContextProvider<Highlight> context={(*highlight).clone()}>
            <Frame highlight={highlight.dispatcher()} latest={(*latest).clone()} />
        </ContextProvider<Highlight>>
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    highlight: Setter<Highlight>,
    /// The highlighted field, for keyboard shortcuts.
    latest: Ptr<RefCell<Highlight>>,
}

#[component(Frame)]
fn frame(props: &Props) -> Html {
    let prefs = use_reducer(Prefs::load);
    let (session, view, dispatcher) = use_page(props.highlight.clone(), effects::load_page, effects::perform);
    use_effect_with(dispatcher.clone(), effects::listen);
    prefs::use_saved_sizes(&view.frame);
    let (t, embedded) = (T(prefs.lang), view.environment.is_embedded);
    let glossary = use_glossary(prefs.lang.tag());
    let server = SelectedServer::new(&session.cluster, view.cluster.api_server);
    let Teaching {
        mode,
        guidance,
        parts,
        panel,
        slide,
        is_learner,
        controls_clock,
        is_focused,
        hides_controls,
    } = Teaching::of(&session, &view);
    let ui = Ui { t, server, guidance, parts, dispatcher };

    query::set_context(query::QueryContext::new(&session, &view));
    let inspected = effects::editor::use_inspected(&session, &view);
    let file = view.cluster.snapshot.as_ref();
    let shown = effects::editor::use_inspected_in_file(file).unwrap_or_else(|| inspected.clone());
    let keys = Keys {
        ui: ui.clone(),
        session: session.clone(),
        view: view.clone(),
        inspected: shown.clone(),
        highlight: props.latest.clone(),
    };

    let own = !embedded && session.saves_documents();
    effects::browser::use_window(&ui, !embedded && session.saves_terminals());
    effects::browser::use_prefs(&ui, &prefs);
    crate::keys::use_shortcuts(&keys);
    effects::browser::use_address(&ui, &session, &view, embedded);
    crate::learn::article::use_links(&ui);
    effects::highlight::use_pin(&ui, &session, &view, &shown);
    // The control that opens or closes a file disappears with its screen.
    use_effect_with(file.is_some(), |_| || _ = crate::dom::focus("#region-main"));
    effects::stepping::use_play(&ui, &session, &view);
    effects::sizing::use_run(&ui, &view);
    effects::editor::use_documents(&ui, &view, own);

    let followed = DefaultField(crate::state::inspected::followed(&session, &view, &shown).map(Into::into));
    let slides = &session.slides;
    let bars = i32::from(ui.server.several) + i32::from(session.kind.is_for_teacher());
    let layout = Layout::new(view.environment.window, mode, &view.frame, bars, controls_clock);
    // These follow the clock, so they need updates from an idle cluster too (web/js/worker-client.ts).
    let live = match view.active_scenario().is_some() {
        true => Some("always"),
        false => (view.view_kind == protocol::ViewKind::Raft).then_some("visible"),
    };
    let has_menu = view.shows_view() && !(layout.has_rail() || layout.presenting || embedded || is_focused);
    // Under a lesson, a phone has no height to spare for it.
    let menu_in_top_bar = layout.narrow && mode == Mode::Lesson;
    let status = status::button(&ui, &session, &view);
    let class = classes!(
        "app",
        is_focused.then_some("focused"),
        layout.classes(),
        session.is_rewound().then_some("past"),
        session.paused().then_some("paused"),
        view.learn.is_some().then_some("in-learn"),
        session.scenario.is_some().then_some("in-scenario"),
        view.teach.map(|tab| format!("teach-{}", tab.id()))
    );
    let extra_notices = html! {
        <>
            { notice::launch(&ui, &session, &view) }
            if layout.presenting && slides.show.is_none() {
                <KeyHint
                    {t}
                    activity={(view.view_kind, view.frame.size, view.frame.drawer_open, session.trace())}
                />
            }
            if let Some(scenario) = session.scenario.clone() {
                <ScenarioBar ui={ui.clone()} {scenario} cluster={session.cluster_number} view={view.clone()} />
            }
            { teach::bar(&ui, &session, &view) }
        </>
    };
    let answer =
        session.scenario.as_ref().map(|scenario| format!("#answer={}&lang={}", scenario.answer, t.0.tag()));
    html! {
        <ContextProvider<Glossary> context={glossary}>
            <ContextProvider<DefaultField> context={followed}>
                // It comes first, so that a region is found here, and not among the hidden ones.
                if let Some(file) = file.cloned() {
                    <SnapshotScreen
                        ui={Ui { guidance: Guidance::Free, parts: ViewParts::ALL, ..ui.clone() }}
                        {file}
                        value={shown.value}
                        prefs={prefs.clone()}
                        narrow={layout.narrow}
                    />
                    <FileDialog ui={ui.clone()} view={view.clone()} />
                }
                // Behind a file, the editor, the terminals and a lesson stay mounted, and keep their state.
                <div
                    {class}
                    hidden={file.is_some()}
                    style={layout.style()}
                    data-drop={upload::hint(&ui, &UploadTarget::Editor)}
                    ondrop={upload::on_drop(&ui, UploadTarget::Editor)}
                    data-selects={view.frame.lesson.needs.selects.map(|kind| kind.name())}
                    data-live={live}
                    data-now={session.progress.now.to_string()}
                    data-event={session.progress.event.to_string()}
                    data-ready={session.has_cluster().to_string()}
                    data-revision={session.progress.revision.to_string()}
                    data-saved={session.saved_revision().map(|r| r.to_string())}
                >
                    if layout.presenting {
                        <Presenter
                            ui={ui.clone()}
                            show={slides.show.clone()}
                            is_needed={view.frame.shows_cues || slide.is_none()}
                            command={terminals::last_command(view.frame.terminal).filter(|_| !slides.is_pending())}
                        >
                            if slide.is_none() && !embedded { { status.clone() } }
                        </Presenter>
                    } else if !embedded && file.is_none() {
                        <TopBar
                            ui={ui.clone()}
                            view_kind={view.shows_view().then_some(view.view_kind)}
                            place={Place::of(&session, &view)}
                            query={view.search.clone()}
                            prefs={prefs.clone()}
                            saved={session.saved_revision()}
                            narrow={layout.narrow}
                            is_focused={hides_controls}
                        >
                            if has_menu && menu_in_top_bar {
                                <ViewMenu ui={ui.clone()} current={view.view_kind} />
                            }
                            if !is_focused || layout.transport || view.frame.lesson.needs.status {
                                { status.clone() }
                            }
                        </TopBar>
                    }
                    { notice::notices(&ui, &session, extra_notices) }
                    if let Some(panel) = view.panel {
                        <Sheet ui={ui.clone()} {panel} session={session.clone()} view={view.clone()} />
                    }
                    if let Some((lesson, index)) = panel {
                        <LessonPanel
                            ui={ui.clone()}
                            {index}
                            {lesson}
                            course={is_learner.then(|| session.course.clone())}
                            shows_editor={layout.dock == layout::Dock::Row || view.frame.drawer_tab == Tab::Editor}
                            session={session.clone()}
                            view={view.clone()}
                        />
                    }
                    <Teach
                        ui={ui.clone()}
                        tab={view.teach}
                        results={session.teach.results.clone()}
                        narrow={layout.narrow}
                    />
                    <ExerciseEditor
                        ui={ui.clone()}
                        visible={mode == Mode::Editor}
                        editor={session.teach.editor.clone()}
                        lessons={session.course.built_in.clone()}
                        preview={session.lesson.clone().filter(|_| session.runs_preview())}
                        is_library_stored={session.teach.is_library_stored}
                    />
                    // The two above can render nothing. Yew then inserts a new panel before the node that last followed
                    // them, and panics if the same render has removed it. This empty text always stays.
                    { "" }
                    if let Some(page) = view.learn.clone() {
                        <Learn
                            ui={ui.clone()}
                            {page}
                            query={view.search.clone()}
                            course={session.course.clone()}
                            scenario={session.scenario.as_ref().map(|running| running.answer.clone())}
                        />
                    }
                    if view.shows_view() && file.is_none() {
                        if layout.has_rail() { <Rail ui={ui.clone()} current={view.view_kind} /> }
                        <MainArea
                            ui={ui.clone()}
                            session={session.clone()}
                            view={view.clone()}
                            inspected={inspected.clone()}
                            has_menu={has_menu && !menu_in_top_bar}
                            has_footer={layout.transport}
                        />
                    }
                    <Dock
                        ui={ui.clone()}
                        session={session.clone()}
                        view={view.clone()}
                        {inspected}
                        layout={layout.clone()}
                    />
                    if layout.dock == layout::Dock::Pages && file.is_none() {
                        { navigation::pages(&ui, &view) }
                    }
                    if slides.is_pending() && layout.presenting {
                        { teach::slide::preparing(t) }
                    } else if let Some(show) = slide.clone() {
                        <SlidePanels ui={ui.clone()} {show} view={view.clone()} />
                    }
                    if file.is_none() { <FileDialog ui={ui.clone()} view={view.clone()} /> }
                    if let Some((assignment, _)) = session.course.naming.clone() {
                        <NameDialog ui={ui.clone()} {assignment} learner={session.course.learner.clone()} />
                    }
                    if view.frame.palette {
                        <Palette
                            ui={ui.clone()}
                            session={session.clone()}
                            view={view.clone()}
                            prefs={prefs.clone()}
                            {keys}
                        />
                    }
                    if embedded {
                        <footer class="embed-footer">
                            <h1 class="visually-hidden">{ t.s(terms::view(view.view_kind)) }</h1>
                            if slide.is_none() { { status } }
                            <a
                                href={host::place() + &answer.unwrap_or_default()}
                                target="_blank"
                                rel="noopener"
                            >
                                { t.s(msg::EMBED_OPEN) }
                            </a>
                        </footer>
                    }
                </div>
            </ContextProvider<DefaultField>>
        </ContextProvider<Glossary>>
    }
}
