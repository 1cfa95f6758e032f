//! Reads the initial state from the URL, as in `?embed=raft&lang=ko&theme=dark` or `#view=keys&key=%2Fregistry…`.
//! Invalid values are ignored. [`page_state::address`] writes the parameters.

use std::rc::Rc;

use protocol::ViewKind;
use protocol::lesson::{BytesTab, EncryptionTab};
use protocol::slides::Script;
use trace::Stage;

use crate::host;
use crate::state::components::documents::DocumentAction;
use crate::state::components::files::samples;
use crate::state::learn::{Launch, LearnPage, LessonSource, LinkedLesson};
use crate::state::stepper::{StepperAction, StepperPosition};
use crate::state::teach::TeachTab;
use crate::state::view::{Panel, View, ViewAction};
use crate::state::views::bytes::Subject;
use crate::state::views::sizing::Form;

/// The key of the presented script in the tab's storage.
const SCRIPT: &str = "presentation";

/// Returns the view that the URL names.
pub fn named() -> Option<ViewKind> {
    host::param("view").and_then(|name| ViewKind::from_id(&name))
}

/// Returns the page of Learn that the URL names. The lessons used to be in a panel.
pub fn learn_page() -> Option<LearnPage> {
    let panel = (host::param("panel").as_deref() == Some("lesson")).then_some(LearnPage::Index);
    host::param("learn").map(|value| LearnPage::from_param(&value)).or(panel)
}

/// Keeps the script of a presentation in this tab, so that the URL needs only the number of its slide.
pub fn keep_script(script: &Script) {
    host::set_tab_value(SCRIPT, &protocol::encode(script).into_iter().map(char::from).collect::<String>());
}

/// Returns the slide that was on screen before a reload.
fn reloaded_slide() -> Option<LessonSource> {
    let index = host::param("slide")?.parse::<usize>().ok()?.checked_sub(1)?;
    let bytes: Vec<u8> = host::tab_value(SCRIPT)?.chars().map(|c| c as u8).collect();
    Some(LessonSource::Slide(protocol::decode(&bytes).ok()?, index))
}

/// Returns the lesson that the URL names. A URL that the page wrote also names a view.
pub fn linked_lesson() -> Option<LinkedLesson> {
    let named =
        || host::param("pack").map(LessonSource::Packed).or(host::param("lesson").map(LessonSource::Id));
    let source = reloaded_slide().or_else(named)?;
    Some(LinkedLesson {
        source,
        is_shared: host::param("view").is_none(),
        is_presented: host::param("present").is_some(),
    })
}

/// Returns the answer that the URL names, or else what was clicked on the first screen (`web/js/first-screen.ts`).
fn launch() -> Option<Launch> {
    // A URL that the page wrote also names a view.
    let linked =
        host::param("answer").map(|answer| Launch::Scenario { answer, keep_running: named().is_some() });
    linked
        .or_else(|| Launch::from_first_screen(&gloo::utils::document_element().get_attribute("data-start")?))
}

/// Applies the URL to the initial state.
pub fn read(view: View) -> View {
    let mut v = view;
    if let Some(view_kind) =
        host::param("view").or(host::param("embed")).and_then(|name| ViewKind::from_id(&name))
    {
        v.view_kind = view_kind;
    }
    // The configuration used to have a panel of its own.
    if host::param("panel").as_deref() == Some("configuration") {
        (v.view_kind, v.cluster.encryption.tab) = (ViewKind::Encryption, EncryptionTab::Configuration);
    }
    let step = host::param("step").and_then(|n| n.parse::<usize>().ok()?.checked_sub(1));
    v.lesson_step = host::param("lesson").zip(step);
    // A file that is already open keeps its unsaved text.
    if let Some(path) =
        host::param("open").map(|name| format!("~/{name}")).filter(|path| *path != v.editor.doc.path)
    {
        match samples::text(&path) {
            Some(text) => {
                v = (*Rc::new(v).reduce(ViewAction::Editor(DocumentAction::Open(path, text.into(), None))))
                    .clone()
            }
            None => v.editor.opening = Some(path),
        }
    }
    if let Some(key) = host::param("key").filter(|k| !k.is_empty()) {
        v.cluster.keys.list.reveal(key.as_bytes());
        v.cluster.keys.key = Some(key.as_bytes().into());
    }
    v.cluster.keys.at = host::param("at").and_then(|n| n.parse().ok()).filter(|n| *n > 0);
    v.cluster.keys.revision =
        host::param("rev").and_then(|n| n.parse().ok()).filter(|n| *n > 0).or(v.cluster.keys.at);
    if let Some(cache) = host::param("cache").filter(|c| !c.is_empty()) {
        v.cluster.cache.resource = cache;
    }
    if v.view_kind == ViewKind::Sizing {
        v.sizing.form = Form::from_params(host::param);
    }
    v.presentation_mut().table = host::param("table").is_some();
    v.bytes.tab = host::param("hex").map(|_| BytesTab::Hex);
    let subject = host::param("source");
    v.bytes.subject =
        Subject::ALL.into_iter().find(|s| subject.as_deref() == Some(s.name())).unwrap_or(v.bytes.subject);
    let panel = host::param("panel");
    v.panel =
        Panel::NAMES.into_iter().find(|(name, _)| panel.as_deref() == Some(name)).map(|(_, panel)| panel);
    let teach = host::param("teach");
    v.teach = TeachTab::ALL.into_iter().find(|tab| teach.as_deref() == Some(tab.id()) && !host::embedded());
    v.learn = learn_page().filter(|_| v.teach.is_none());
    v.launch = launch();
    v.glossary_term = host::param("word");
    if let Some(stage) = host::param("stage").and_then(|id| Stage::from_id(&id)) {
        v.stepper.apply(StepperAction::Go(None, StepperPosition::Stage(stage)));
    }
    v
}
