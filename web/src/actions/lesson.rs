//! Lessons: loading their files, beginning one, and bringing the stage to what a step is about.

use js_sys::Array;
use protocol::host::Boot;
use protocol::lesson::{Lang as Language, LessonAction, Step, ViewSelection};
use protocol::{View as Ask, view::Breakpoint};
use serde_bytes::Bytes;
use yew::UseReducerDispatcher;

use crate::host::{self, messages::Request};
use crate::i18n::Lang;
use crate::state::frame::{FrameAction, Tab};
use crate::state::link::LinkAction;
use crate::state::session::{Notice, Session, SessionAction};
use crate::state::stepper::{Position, StepperAction};
use crate::state::view::{KeysAction, Select, ViewAction, ViewKind};
use crate::ui::Ui;

/// The language as the engine names it.
pub fn language(lang: Lang) -> Language {
    match lang {
        Lang::En => Language::En,
        Lang::Ko => Language::Ko,
        Lang::Ja => Language::Ja,
    }
}

/// The texts of all lessons that come with the page.
pub fn load(done: impl FnOnce(Vec<String>) + 'static) {
    host::then(host::lessons(), move |list| {
        done(Array::from(&list).iter().filter_map(|text| text.as_string()).collect());
    });
}

/// Asks what each says of itself; the responses come numbered from 0.
pub fn ask(texts: &[String], lang: Lang) {
    for (request_id, text) in (0..).zip(texts) {
        host::view(Ask::Lesson { request_id, text: text.clone(), lang: language(lang) });
    }
}

/// Begins a lesson in a world of its own; the person's own world is kept.
pub fn begin(text: &str) {
    start(text, false);
}

fn start(text: &str, linked: bool) {
    let boot = protocol::encode(&Boot { lesson: Some(text.to_string()), ..Boot::default() });
    host::post(Request::StartLesson { boot: Bytes::new(&boot), keep_running: linked });
}

/// The text of the lesson that follows this one, if one does.
pub fn after(id: &str, done: impl FnOnce(Option<String>) + 'static) {
    let id = id.to_string();
    load(move |all| done(all.into_iter().skip_while(|text| !is(text, &id)).nth(1)));
}

/// Whether a lesson's text has this id.
fn is(text: &str, id: &str) -> bool {
    text.lines().any(|line| line.strip_prefix("id: ").is_some_and(|it| it.trim() == id))
}

/// What a link says of a lesson.
#[derive(Debug, PartialEq, Eq)]
pub enum Linked {
    /// One that comes with the page.
    Id(String),
    /// Any other, as its packed file.
    Packed(String),
}

/// The lesson of the page's address. What the page wrote there itself names a view too: that lesson may be one's own file, and is
/// running.
pub fn linked() -> Option<(Linked, bool)> {
    let given = host::param("view").is_none();
    let linked = host::param("pack").map(Linked::Packed).or_else(|| host::param("lesson").map(Linked::Id));
    linked.map(|linked| (linked, given))
}

/// Begins the lesson of a link.
pub fn follow(ui: &Ui, (linked, given): &(Linked, bool)) {
    let (session, given) = (ui.session.clone(), *given);
    let begin = move |text: Option<String>, key| match text {
        Some(text) => start(&text, true),
        None if given => session.dispatch(SessionAction::Notice(Notice { key, text: String::new() })),
        None => {}
    };
    match linked {
        Linked::Packed(packed) => {
            host::then(host::unpack(packed), move |text| begin(text.as_string(), "notice.cut"));
        }
        Linked::Id(id) => {
            let id = id.clone();
            load(move |all| begin(all.into_iter().find(|text| is(text, &id)), "notice.nolesson"));
        }
    }
}

/// Copies a link to the running lesson, from the message that it began with.
pub fn share(session: UseReducerDispatcher<Session>, boot: &[u8]) {
    let Some(text) = protocol::decode::<Boot>(boot).ok().and_then(|boot| boot.lesson) else { return };
    let done = move |link: String| {
        host::then(host::copy(&link), |_| {});
        session.dispatch(SessionAction::Linked(Some(link)));
    };
    load(move |all| {
        let id = text.lines().find_map(|line| line.strip_prefix("id: ")).map(str::trim);
        match id.filter(|_| all.contains(&text)) {
            Some(id) => done(format!("{}#lesson={id}", host::place())),
            None => host::then(host::pack(&text), move |packed| {
                done(format!("{}#pack={}", host::place(), packed.as_string().unwrap_or_default()));
            }),
        }
    });
}

/// Begins a lesson from a file.
pub fn pick() {
    host::read_chosen_file(|bytes| begin(&String::from_utf8_lossy(&bytes)));
}

/// Takes over the progress of a file.
pub fn import() {
    host::read_chosen_file(|bytes| host::post(Request::ImportProgress { bytes: Bytes::new(&bytes) }));
}

/// Requests the stored progress of all lessons.
pub fn load_progress() {
    host::post(Request::LoadProgress);
}

/// Downloads the progress of all lessons.
pub fn export_progress() {
    host::post(Request::ExportProgress);
}

/// Downloads the running lesson's result.
pub fn export_result(learner: &str) {
    host::post(Request::ExportResult { learner });
}

/// Returns the name last entered for a result.
pub fn learner() -> String {
    host::pref("name").unwrap_or_default()
}

pub fn set_learner(name: &str) {
    host::set_pref("name", name);
}

pub fn act(action: LessonAction) {
    host::input(protocol::Input::Lesson(action));
}

/// Returns to the start of a step, given as an event and a number of inputs, and resumes the cluster.
pub fn restart_step(event: u64, inputs: u32) {
    host::post(Request::Undo { event, inputs });
    super::world::run(1000);
}

/// Brings the page to what a step is about, and sets its breakpoint.
pub fn show(ui: &Ui, step: &Step) {
    let stop = step.stop.iter().map(|s| Breakpoint {
        trace: None,
        stage: s.stage,
        verb: s.verb.clone(),
        resource: s.resource.clone(),
    });
    ui.view.dispatch(ViewAction::Breakpoints(stop.collect()));
    let stage = step.view.as_ref().and_then(|view| view.stage);
    ui.stepper(StepperAction::Go(None, stage.map_or(Position::Latest, Position::Stage)));
    if let Some(place) = &step.view {
        select(ui, place);
    }
    // A step that opens a file and offers no command is about editing that file.
    let edits = step.command.is_empty() && step.view.as_ref().is_some_and(|place| !place.open.is_empty());
    ui.frame(FrameAction::Show(if edits { Tab::Editor } else { Tab::Terminal(1) }));
}

fn select(ui: &Ui, place: &ViewSelection) {
    if place.key.is_empty() {
        ui.view.dispatch(ViewAction::Keys(KeysAction::FollowWrites));
    } else {
        ui.view.dispatch(ViewAction::Keys(KeysAction::Select(Some(place.key.as_bytes().into()))));
        ui.view.dispatch(ViewAction::Keys(KeysAction::Revision(place.revision)));
    }
    if !place.cache.is_empty() {
        ui.view.dispatch(ViewAction::Select(Select::Cache(place.cache.clone())));
    }
    if let Some(tab) = place.tab {
        ui.view.dispatch(ViewAction::Select(Select::EncryptionTab(tab)));
    }
    if !place.open.is_empty() {
        ui.view.dispatch(ViewAction::Opening(Some(place.open.clone())));
    }
    if let Some(view_kind) = ViewKind::from_id(&place.view) {
        ui.view.dispatch(ViewAction::Show(view_kind));
    }
    if !place.field.is_empty() {
        ui.link.dispatch(LinkAction::Pin(Some(place.field.as_str().into())));
    }
}
